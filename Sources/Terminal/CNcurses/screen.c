/* The screen: opening, drawing, closing. */
#define _GNU_SOURCE
#define NCURSES_WIDECHAR 1
#include <errno.h>
#include <langinfo.h>
#include <locale.h>
#include <ncurses.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>
#include <wchar.h>

extern char **environ;

#include "input.h"
#include "internal.h"
#include "last_line.h"
#include "pairs.h"

static SCREEN *screen;
static FILE *in_stream, *out_stream;
static int out_descriptor = -1;
static bool is_direct;
static bool wants_mouse;
static bool can_own_modes; /* the terminal safely ignores unknown private modes */
static struct termios settings;

static void return_to_screen(void);
static void stop_process(bool whole_job);

bool orrery_locale_utf8(void) {
  setlocale(LC_CTYPE, "");
  if (strcmp(nl_langinfo(CODESET), "UTF-8") == 0) return true;
  return setlocale(LC_CTYPE, "C.UTF-8") != NULL || setlocale(LC_CTYPE, "C.utf8") != NULL;
}

int orrery_width(uint32_t scalar) { return wcwidth((wchar_t)scalar); }

bool orrery_term_is_open(void) { return screen != NULL; }

static void write_text(const char *text) {
  orrery_write_all(out_descriptor, text, strlen(text));
}

static void own_modes(bool on) {
  if (can_own_modes) write_text(on ? "\033[?2004h\033[?1004h" : "\033[?1004l\033[?2004l");
}

/* ncurses only turns the reports on and off. It reads no input. */
static void report_mouse(bool on) {
  mousemask(on ? ALL_MOUSE_EVENTS | REPORT_MOUSE_POSITION : 0, NULL);
  wants_mouse = on;
}

static void close_streams(void) {
  if (out_stream != NULL) fclose(out_stream);
  if (in_stream != NULL) fclose(in_stream);
  in_stream = out_stream = NULL;
}

/* Calls newterm with TERMINFO temporarily set to `entry`. */
static SCREEN *new_screen(const char *type, const char *entry) {
  char *old = getenv("TERMINFO") != NULL ? strdup(getenv("TERMINFO")) : NULL;
  if (entry != NULL) setenv("TERMINFO", entry, 1);
  SCREEN *made = newterm(type, out_stream, in_stream);
  if (entry != NULL) {
    if (old != NULL) setenv("TERMINFO", old, 1);
    else unsetenv("TERMINFO");
  }
  free(old);
  return made;
}

static orrery_open_status open_screen(const orrery_open_options *options) {
  /* Some shells export these, which makes ncurses ignore resizes. */
  unsetenv("LINES");
  unsetenv("COLUMNS");
  is_direct = false;
  if (options->embedded && options->colors > 256) {
    screen = new_screen("orrery-direct", orrery_terminfo_direct);
    is_direct = screen != NULL;
  } else if (options->embedded) {
    screen = new_screen("orrery-256", orrery_terminfo_256);
  }
  if (screen == NULL) screen = new_screen(options->type, NULL);
  if (screen == NULL) return ORRERY_OPEN_UNKNOWN;
  if (orrery_term_capability("cup")[0] == 0) {
    endwin();
    delscreen(screen);
    screen = NULL;
    return ORRERY_OPEN_NOT_A_SCREEN;
  }
  return ORRERY_OPEN_OK;
}

static void set_modes(void) {
  raw();
  noecho();
  nonl();
  intrflush(stdscr, FALSE);
  keypad(stdscr, TRUE);
  meta(stdscr, TRUE);
  leaveok(stdscr, TRUE);
  /* Without it doupdate stops half way when a key is waiting. */
  typeahead(-1);
  curs_set(0);
}

orrery_open_status orrery_term_open(const orrery_open_options *options) {
  if (screen != NULL) return ORRERY_OPEN_BUSY;
  orrery_locale_utf8();
  in_stream = fdopen(dup(options->input), "r");
  out_stream = fdopen(dup(options->output), "w");
  if (in_stream == NULL || out_stream == NULL ||
      tcgetattr(fileno(out_stream), &settings) != 0) {
    close_streams();
    return ORRERY_OPEN_UNKNOWN;
  }
  out_descriptor = fileno(out_stream);
  /* Install our handlers first: ncurses installs its own only for unhandled signals. */
  orrery_input_signals(true);
  orrery_open_status status = open_screen(options);
  if (status != ORRERY_OPEN_OK) {
    orrery_input_signals(false);
    close_streams();
    return status;
  }
  orrery_crash_arm(out_descriptor, &settings, options->crash_handlers, orrery_term_wake);
  set_modes();
  if (options->colors >= 8 && has_colors()) {
    start_color();
    use_default_colors();
  }
  orrery_pairs_reset(is_direct);
  can_own_modes = options->embedded;
  orrery_input_open(fileno(in_stream), fileno(out_stream), stop_process, return_to_screen);
  report_mouse(options->mouse);
  own_modes(true);
  return ORRERY_OPEN_OK;
}

/* Ends ncurses' screen. */
static void end_screen(void) {
  endwin();
  orrery_clear_last_line(out_stream);
}

void orrery_term_close(void) {
  if (screen == NULL) return;
  own_modes(false);
  /* Disable mouse mode 1006 explicitly: ncurses leaves it on if no input was read. */
  report_mouse(false);
  curs_set(1);
  orrery_input_close();
  end_screen();
  delscreen(screen);
  screen = NULL;
  tcsetattr(out_descriptor, TCSANOW, &settings);
  orrery_input_signals(false);
  orrery_crash_disarm();
  close_streams();
}

/* Reclaims the terminal after a suspend or after another program used it. */
static void return_to_screen(void) {
  bool mouse = wants_mouse;
  reset_prog_mode();
  /* Another program has drawn on the terminal, so the next flush must redraw everything. */
  clearok(curscr, TRUE);
  /* Toggle the mouse mode, because the other program may have disabled it behind ncurses' back. */
  report_mouse(false);
  report_mouse(mouse);
  own_modes(true);
  orrery_input_check_size();
}

/* Releases the terminal until return_to_screen. */
static void leave_screen(void) {
  bool mouse = wants_mouse;
  own_modes(false);
  report_mouse(false);
  wants_mouse = mouse;
  curs_set(1);
  end_screen();
}

static void handle_signal(int number, void (*handler)(int), struct sigaction *old) {
  struct sigaction action;
  memset(&action, 0, sizeof action);
  action.sa_handler = handler;
  sigaction(number, &action, old);
}

/* Restores the terminal and suspends this process or its whole job. */
static void stop_process(bool whole_job) {
  leave_screen();
  struct sigaction old;
  handle_signal(SIGTSTP, SIG_DFL, &old);
  if (whole_job) kill(0, SIGTSTP);
  else raise(SIGTSTP);
  /* Execution resumes here after SIGCONT. */
  sigaction(SIGTSTP, &old, NULL);
  return_to_screen();
}

void orrery_term_suspend(void) {
  if (screen != NULL) stop_process(true);
}

/* Starts a program on the terminal with default signal handling. Returns 0 on failure. */
static pid_t start_program(const char *const argv[]) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, fileno(in_stream), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&files, out_descriptor, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, out_descriptor, STDERR_FILENO);
  /* The gateways' sockets are not close-on-exec, and a child would keep their ports open. */
  short flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF;
#ifdef __APPLE__
  flags |= POSIX_SPAWN_CLOEXEC_DEFAULT;
#else
  posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
#endif
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t none, usual;
  sigemptyset(&none);
  sigemptyset(&usual);
  sigaddset(&usual, SIGINT);
  sigaddset(&usual, SIGQUIT);
  sigaddset(&usual, SIGPIPE);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setsigdefault(&attributes, &usual);
  posix_spawnattr_setflags(&attributes, flags);
  pid_t pid = 0;
  int problem = posix_spawnp(&pid, argv[0], &files, &attributes, (char *const *)argv, environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  return problem == 0 ? pid : 0;
}

static pid_t program;
static struct sigaction old_interrupt, old_quit, old_stop;

static void return_from_program(void) {
  /* A shell that was killed leaves its own process group in the foreground. */
  struct sigaction old_output;
  handle_signal(SIGTTOU, SIG_IGN, &old_output);
  if (program > 0 && tcgetpgrp(out_descriptor) == program) tcsetpgrp(out_descriptor, getpgrp());
  sigaction(SIGTTOU, &old_output, NULL);
  sigaction(SIGTSTP, &old_stop, NULL);
  sigaction(SIGQUIT, &old_quit, NULL);
  sigaction(SIGINT, &old_interrupt, NULL);
  return_to_screen();
}

bool orrery_term_spawn(const char *const argv[]) {
  if (screen == NULL) return false;
  leave_screen();
  /* Ctrl-C and Ctrl-\ should affect only the child; Ctrl-Z should stop the whole job. */
  handle_signal(SIGINT, SIG_IGN, &old_interrupt);
  handle_signal(SIGQUIT, SIG_IGN, &old_quit);
  handle_signal(SIGTSTP, SIG_DFL, &old_stop);
  program = start_program(argv);
  if (program == 0) return_from_program();
  return program != 0;
}

bool orrery_term_reap(int timeout_ms, int *code) {
  enum { POLL_MS = 50 };
  orrery_input_sleep(timeout_ms < 0 || timeout_ms > POLL_MS ? POLL_MS : timeout_ms);
  /* Ending the dashboard ends the program too. An interactive shell ignores SIGTERM. */
  if (orrery_crash_asked() != 0) kill(program, getpgid(program) == program ? SIGHUP : SIGTERM);
  int status = 0;
  if (waitpid(program, &status, WNOHANG) == 0) return false;
  return_from_program();
  *code = WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
  return true;
}

void orrery_term_size(int *columns, int *rows) {
  *columns = screen != NULL ? COLS : 0;
  *rows = screen != NULL ? LINES : 0;
}

int orrery_term_colors(void) { return orrery_pairs_colors(); }

static attr_t convert_attributes(uint16_t bits) {
  attr_t result = 0;
  if (bits & ORRERY_BOLD) result |= WA_BOLD;
  if (bits & ORRERY_DIM) result |= WA_DIM;
  if (bits & ORRERY_ITALIC) result |= WA_ITALIC;
  if (bits & ORRERY_UNDERLINE) result |= WA_UNDERLINE;
  if (bits & ORRERY_REVERSE) result |= WA_REVERSE;
  if (bits & ORRERY_BLINK) result |= WA_BLINK;
  return result;
}

bool orrery_term_put_row(int y, const orrery_cell *cells, int count) {
  enum { MAX_COLUMNS = 2048 };
  static cchar_t row[MAX_COLUMNS];
  if (screen == NULL || y < 0 || y >= LINES) return true;
  if (count > COLS) count = COLS;
  if (count > MAX_COLUMNS) count = MAX_COLUMNS;
  int length = 0;
  uint32_t fg = 0, bg = 0;
  int pair = 0;
  for (int x = 0; x < count; x++) {
    const orrery_cell *cell = &cells[x];
    if (cell->width == 0) continue;
    /* Fast path for repeated cells: most of a frame is runs of blanks and lines. */
    if (cell->width == 1 && x > 0 && length < MAX_COLUMNS &&
        memcmp(cell, cell - 1, sizeof *cell) == 0) {
      row[length] = row[length - 1];
      length++;
      continue;
    }
    if (cell->foreground != fg || cell->background != bg) {
      fg = cell->foreground;
      bg = cell->background;
      pair = orrery_pairs_find(fg, bg);
      if (pair < 0) {
        reset_color_pairs();
        orrery_pairs_reset(is_direct);
        clearok(curscr, TRUE);
        return false;
      }
    }
    wchar_t text[3] = {(wchar_t)cell->scalar, (wchar_t)cell->mark, 0};
    int repeat = 1;
    if (cell->scalar >= 0x7F && wcwidth((wchar_t)cell->scalar) != cell->width) {
      /* libc disagrees about the width. Draw '?' instead, to keep the columns aligned. */
      text[0] = L'?';
      text[1] = 0;
      repeat = cell->width;
    }
    attr_t attributes = convert_attributes(cell->attributes);
    for (int i = 0; i < repeat && length < MAX_COLUMNS; i++)
      setcchar(&row[length++], text, attributes, 0, &pair);
  }
  mvwadd_wchnstr(stdscr, y, 0, row, length);
  return true;
}

void orrery_term_flush(int cursor_x, int cursor_y, bool may_scroll) {
  if (screen == NULL) return;
  idlok(stdscr, may_scroll);
  if (can_own_modes) write_text("\033[?2026h");
  bool visible = cursor_x >= 0 && cursor_x < COLS && cursor_y >= 0 && cursor_y < LINES;
  leaveok(stdscr, !visible);
  if (visible) wmove(stdscr, cursor_y, cursor_x);
  curs_set(visible ? 1 : 0);
  wnoutrefresh(stdscr);
  doupdate();
  if (can_own_modes) write_text("\033[?2026l");
}

void orrery_term_redraw(void) {
  if (screen != NULL) clearok(curscr, TRUE);
}

const char *orrery_term_capability(const char *name) {
  const char *text = screen != NULL ? tigetstr(name) : NULL;
  return text == NULL || text == (char *)-1 ? "" : text;
}

void orrery_term_write(const char *bytes, size_t count) {
  if (screen != NULL) orrery_write_all(out_descriptor, bytes, count);
}
