/* Declarations shared by the .c files. */
#ifndef ORRERY_INTERNAL_H
#define ORRERY_INTERNAL_H

#include "CNcurses.h"

extern const char orrery_terminfo_direct[];
extern const char orrery_terminfo_256[];

/* In crash.c. Restores the terminal to the given settings if the process dies. A signal that
 * asks it to end calls `wake`. */
struct termios;
void orrery_crash_arm(int output, const struct termios *settings, bool handlers, void (*wake)(void));
void orrery_crash_disarm(void);
/* Writes all bytes, waiting up to a second at a time for a slow terminal. Async-signal-safe. */
void orrery_write_all(int descriptor, const char *bytes, size_t count);

#endif
