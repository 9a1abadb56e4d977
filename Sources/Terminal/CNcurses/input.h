#ifndef ORRERY_INPUT_H
#define ORRERY_INPUT_H
#include <stdbool.h>

void orrery_input_open(int input, int output);
void orrery_input_close(void);
/* Installs or removes the handlers for SIGWINCH, SIGTSTP and SIGCONT. */
void orrery_input_signals(bool on);
/* Rechecks the window size at the next event. Call after resuming. */
void orrery_input_check_size(void);
/* Sleeps until orrery_term_wake or the timeout, without reading the terminal. */
void orrery_input_sleep(int timeout_ms);
/* In screen.c. Restores the terminal and suspends this process or its whole job. */
void orrery_screen_stop(bool whole_job);
/* Reclaims the terminal after a suspend or after another program used it. */
void orrery_screen_return(void);
#endif
