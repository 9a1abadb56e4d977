#ifndef ORRERY_INPUT_H
#define ORRERY_INPUT_H
#include <stdbool.h>

/* Calls `stop` after SIGTSTP, and `resume` after a SIGCONT that no SIGTSTP preceded. */
void orrery_input_open(int input, int output, void (*stop)(bool whole_job), void (*resume)(void));
void orrery_input_close(void);
/* Installs or removes the handlers for SIGWINCH, SIGTSTP and SIGCONT. */
void orrery_input_signals(bool on);
/* Rechecks the window size at the next event. Call after resuming. */
void orrery_input_check_size(void);
/* Sleeps until orrery_term_wake or the timeout, without reading the terminal. */
void orrery_input_sleep(int timeout_ms);
#endif
