/* A small C wrapper around ncurses that Swift can import.
 *
 * Only the .c files include the ncurses header: Swift 6 cannot import its mutable globals or its
 * macros, and its short names (box, move, filter) would become global functions. The wrapper
 * supports one screen at a time, and is single-threaded except for orrery_term_wake. */
#ifndef CNCURSES_H
#define CNCURSES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A cell as TerminalCore's `Cell` lays it out. Colours: 0 default, 0x0100_00NN palette slot,
 * 0x02RR_GGBB. `width` 0 is the right half of a wide character. */
typedef struct {
  uint32_t scalar;
  uint32_t mark;
  uint32_t foreground;
  uint32_t background;
  uint16_t attributes;
  uint8_t width;
  uint8_t reserved;
} orrery_cell;

enum { /* bits of orrery_cell.attributes */
  ORRERY_BOLD = 1, ORRERY_DIM = 2, ORRERY_ITALIC = 4, ORRERY_UNDERLINE = 8,
  ORRERY_REVERSE = 16, ORRERY_BLINK = 32
};

typedef enum {
  ORRERY_EVENT_WAKE = 0, /* orrery_term_wake, or a signal */
  ORRERY_EVENT_TIMEOUT,
  ORRERY_EVENT_BYTES,
  ORRERY_EVENT_RESIZE,
  ORRERY_EVENT_HANGUP /* the terminal is gone, or a signal asks the process to end */
} orrery_event_kind;

typedef struct {
  orrery_event_kind kind;
  const uint8_t *bytes; /* what the terminal sent; valid until the next event */
  size_t count;
  int32_t columns, rows; /* the new size */
} orrery_event;

typedef enum {
  ORRERY_OPEN_OK = 0,
  ORRERY_OPEN_BUSY,        /* already open */
  ORRERY_OPEN_UNKNOWN,     /* the terminal type is not known, or the stream cannot be opened */
  ORRERY_OPEN_NOT_A_SCREEN /* the terminal cannot place its cursor, as TERM=dumb */
} orrery_open_status;

typedef struct {
  int input, output;    /* file descriptors of the terminal; duplicated */
  const char *type;     /* TERM */
  int colors;           /* 1 mono, 8, 16, 256, or 1 << 24 */
  bool embedded;        /* use the built-in entry: the terminal is one of xterm's family */
  bool mouse;
  bool crash_handlers;  /* also redirects stderr to a file while the screen is open */
} orrery_open_options;

/* Chooses a UTF-8 locale for character output; false when there is none. */
bool orrery_locale_utf8(void);
/* A character's width according to libc, which ncurses uses; -1 if it is not printable. */
int orrery_width(uint32_t scalar);

orrery_open_status orrery_term_open(const orrery_open_options *options);
/* Restores the terminal. Does nothing if the screen is not open. */
void orrery_term_close(void);
bool orrery_term_is_open(void);
/* Restores the terminal and suspends the process (Ctrl-Z). Returns after it resumes. */
void orrery_term_suspend(void);
/* Hands the terminal to another program; false if it can't be started. */
bool orrery_term_spawn(const char *const argv[]);
/* Waits for the spawned program, orrery_term_wake or the timeout. If the program has exited,
 * reclaims the terminal, sets `code` to the exit status or 128 + the signal, and returns true. */
bool orrery_term_reap(int timeout_ms, int *code);

void orrery_term_size(int *columns, int *rows);
/* The number of colours that the open terminal supports; 0 for none. */
int orrery_term_colors(void);
/* Draws cells into row y of ncurses' buffer, from column 0. Returns false if the colour pair table
 * had to be reset, in which case the caller must redraw every row. */
bool orrery_term_put_row(int y, const orrery_cell *cells, int count);
/* Sends the buffer to the terminal and places the cursor (x < 0 hides it). If may_scroll is false,
 * an xterm-family terminal is not sent scrolling commands. */
void orrery_term_flush(int cursor_x, int cursor_y, bool may_scroll);
/* Makes the next flush clear the terminal and send everything. */
void orrery_term_redraw(void);
/* Writes bytes as they are (clipboard, title); only between flushes. */
void orrery_term_write(const char *bytes, size_t count);

/* Waits up to timeout_ms (-1: for ever) for the next event. */
void orrery_term_next_event(int timeout_ms, orrery_event *event);
/* A string of the open terminal's terminfo entry; empty if it has none of that name. */
const char *orrery_term_capability(const char *name);
/* A monotonic clock. */
int64_t orrery_milliseconds(void);
/* Ends a wait from any thread or signal handler. */
void orrery_term_wake(void);

/* Lets termination signals end the process even if it is process 1, as in a container. */
void orrery_end_as_process_one(void);
/* Records termination signals when no screen is open. A second signal ends the process. */
void orrery_end_listen(void);
/* The signal that asked the process to end, or 0. */
int orrery_crash_asked(void);
/* Sets extra text to print on stderr, after the signal number, if the process crashes. */
void orrery_crash_note(const char *text);
/* Re-raises the pending termination signal, if any. Call after closing the screen. */
void orrery_crash_obey(void);
/* Raises a signal with its default action. Does nothing if `number` is 0. */
void orrery_end_by(int number);

bool orrery_is_tty(int descriptor);

/* Pseudo terminals, for tests: false when the system gives none. */
bool orrery_pty_open(int columns, int rows, int *master, int *slave);
bool orrery_pty_resize(int master, int columns, int rows);
/* Reads the available bytes. Returns 0 after timeout_ms, or -1 if the other end has closed. */
long orrery_pty_read(int master, char *bytes, size_t count, int timeout_ms);
long orrery_pty_write(int master, const char *bytes, size_t count);
/* Runs argv[0] on a new pseudo terminal; returns its process id, or -1. */
int orrery_pty_spawn(int columns, int rows, const char *const argv[], int *master);
/* The process group in the foreground of a pseudo terminal, or -1. */
int orrery_pty_foreground(int master);
/* Waits for a child: its exit status, or 128 + the signal that ended it. */
int orrery_pty_wait(int pid);
void orrery_close(int descriptor);

#endif
