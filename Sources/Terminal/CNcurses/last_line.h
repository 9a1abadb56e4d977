/* Cleanup for terminals without an alternate screen. */
#ifndef ORRERY_LAST_LINE_H
#define ORRERY_LAST_LINE_H

#include <stdio.h>

/* Call after endwin. Without an alternate screen the last frame stays visible and later output
 * starts on its last line, so this clears that line. */
void orrery_clear_last_line(FILE *out);

#endif
