/* Restores the terminal on every exit path, and preserves the output on stderr.
 *
 * Crash signals end the process immediately. Termination signals are passed to the main loop, so
 * that it can save its files; if it does not exit in time, an alarm ends the process.
 *
 * A handler may use only async-signal-safe calls. It writes a fixed string that turns every mode
 * off, restores the termios settings, prints the tail of the captured stderr, and re-raises the
 * signal. */
#define _GNU_SOURCE
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "internal.h"

static const char reset_modes[] =
  "\033[?2026l\033[?1006l\033[?1002l\033[?1000l\033[?1004l\033[?2004l"
  "\033[0m\033(B\033[?7h\033[?1l\033>\033[?25h\033[?1049l\r\033[0m";

/* Crash signals first (BUG_COUNT of them), then termination signals, then the timeout alarm. */
static const int fatal_signals[] = {
  SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGABRT, SIGFPE, SIGSYS,
  SIGQUIT, SIGTERM, SIGHUP, SIGINT, SIGALRM,
};
enum {
  SIGNAL_COUNT = sizeof fatal_signals / sizeof fatal_signals[0],
  BUG_COUNT = 7,
  TAIL = 8192,
  GRACE_SECONDS = 3, /* grace period after a termination signal */
};

static struct sigaction old_actions[SIGNAL_COUNT];
static volatile sig_atomic_t asked; /* the pending termination signal, or 0 */
static volatile sig_atomic_t listening; /* a main loop is polling `asked` */
static char note[1024];             /* extra text to print on a crash */
static struct termios saved_settings;
static volatile sig_atomic_t armed;
static bool has_handlers;
static int tty = -1;
static int captured = -1;    /* the temporary file that replaces stderr */
static int real_stderr = -1; /* the original stderr */
static char tail[TAIL];

void orrery_write_all(int descriptor, const char *bytes, size_t count) {
  while (count > 0) {
    ssize_t n = write(descriptor, bytes, count);
    if (n < 0 && errno == EAGAIN) {
      struct pollfd wait = {.fd = descriptor, .events = POLLOUT};
      if (poll(&wait, 1, 1000) <= 0) return;
      continue;
    }
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return;
    bytes += n;
    count -= (size_t)n;
  }
}

/* Copies the tail of the captured output to the original stderr. */
static void show_captured(void) {
  if (captured < 0) return;
  off_t end = lseek(captured, 0, SEEK_END);
  if (end <= 0) return;
  off_t start = end > TAIL ? end - TAIL : 0;
  ssize_t n = pread(captured, tail, TAIL, start);
  if (n > 0) orrery_write_all(real_stderr >= 0 ? real_stderr : tty, tail, (size_t)n);
}

static void say(const char *text) { orrery_write_all(STDERR_FILENO, text, strlen(text)); }

static void say_bug(int number) {
  char digits[] = "00";
  digits[0] = (char)('0' + number / 10 % 10);
  digits[1] = (char)('0' + number % 10);
  say("orrery: a bug in the program ended it (signal ");
  say(number < 10 ? digits + 1 : digits);
  say(")");
  if (note[0] != 0) say("; ");
  say(note);
  say("\n");
}

/* The kernel drops a signal to a container's process 1 unless the process has a handler for it. */
static bool is_process_one(void) { return getpid() == 1; }

/* Exits with the status that a shell reports for a signal. */
static void exit_as_if_by(int number) { _exit(128 + number); }

void orrery_end_as_process_one(void) {
  if (!is_process_one()) return;
  static const int ending[] = {SIGTERM, SIGHUP, SIGINT, SIGQUIT};
  for (size_t i = 0; i < sizeof ending / sizeof ending[0]; i++)
    if (signal(ending[i], exit_as_if_by) == SIG_IGN) signal(ending[i], SIG_IGN);
}

static void on_fatal(int number) {
  int saved = errno;
  if (armed) {
    armed = 0;
    orrery_write_all(tty, reset_modes, sizeof reset_modes - 1);
    tcsetattr(tty, TCSANOW, &saved_settings);
    show_captured();
    if (real_stderr >= 0) dup2(real_stderr, STDERR_FILENO);
    for (int i = 0; i < BUG_COUNT; i++)
      if (fatal_signals[i] == number) say_bug(number);
  }
  /* The grace period expired, so exit with the original termination signal. */
  if (number == SIGALRM && asked != 0) number = asked;
  for (int i = 0; i < SIGNAL_COUNT; i++)
    if (fatal_signals[i] == number) sigaction(number, &old_actions[i], NULL);
  /* ncurses' handler would call exit(1), hiding from the parent which signal ended the process. */
  if (number == SIGTERM || number == SIGINT || number == SIGALRM) signal(number, SIG_DFL);
  sigset_t mine;
  sigemptyset(&mine);
  sigaddset(&mine, number);
  errno = saved;
  raise(number);
  sigprocmask(SIG_UNBLOCK, &mine, NULL);
  if (is_process_one()) exit_as_if_by(number);
}

static void (*wake_main_loop)(void);

/* Wakes the main loop and starts the grace period. A second signal ends the process at once. */
static void on_asked(int number) {
  if (asked != 0 || !listening) return on_fatal(number);
  asked = number;
  alarm(GRACE_SECONDS);
  if (wake_main_loop != NULL) wake_main_loop();
}

int orrery_crash_asked(void) { return asked; }

void orrery_end_listen(void) {
  static const int asking[] = {SIGTERM, SIGHUP, SIGINT, SIGALRM};
  struct sigaction action, old;
  memset(&action, 0, sizeof action);
  action.sa_handler = on_asked;
  sigemptyset(&action.sa_mask);
  listening = 1;
  for (size_t i = 0; i < sizeof asking / sizeof asking[0]; i++) {
    if (asking[i] == SIGALRM) action.sa_handler = on_fatal;
    sigaction(asking[i], NULL, &old);
    if (old.sa_handler != SIG_IGN) sigaction(asking[i], &action, NULL);
  }
}

void orrery_crash_note(const char *text) {
  /* Write the first byte last, so that a signal handler on this thread never sees a partial
   * note. */
  note[0] = 0;
  atomic_signal_fence(memory_order_seq_cst);
  strncpy(note + 1, text + (text[0] != 0), sizeof note - 2);
  atomic_signal_fence(memory_order_seq_cst);
  note[0] = text[0];
}

void orrery_end_by(int number) {
  if (number == 0) return;
  alarm(0);
  signal(number, SIG_DFL);
  /* The signal may be blocked in the mask inherited from the parent. */
  sigset_t mine;
  sigemptyset(&mine);
  sigaddset(&mine, number);
  sigprocmask(SIG_UNBLOCK, &mine, NULL);
  raise(number);
  if (is_process_one()) exit_as_if_by(number);
}

void orrery_crash_obey(void) { orrery_end_by(asked); }

static void on_exit_restore(void) {
  if (!armed) return;
  armed = 0;
  orrery_write_all(tty, reset_modes, sizeof reset_modes - 1);
  tcsetattr(tty, TCSANOW, &saved_settings);
  show_captured();
}

static void capture_stderr(void) {
  if (!isatty(STDERR_FILENO)) return;
  FILE *file = tmpfile();
  if (file == NULL) return;
  captured = dup(fileno(file));
  fclose(file);
  if (captured < 0) return;
  real_stderr = dup(STDERR_FILENO);
  dup2(captured, STDERR_FILENO);
}

void orrery_crash_arm(int output, const struct termios *settings, bool handlers, void (*wake)(void)) {
  wake_main_loop = wake;
  tty = output;
  saved_settings = *settings;
  has_handlers = handlers;
  if (handlers) {
    static bool registered = false;
    if (!registered) {
      registered = true;
      atexit(on_exit_restore);
    }
    capture_stderr();
    /* Use an alternate stack, so that the handler can run after a stack overflow. */
    static char stack[65536];
    stack_t alternate = {.ss_sp = stack, .ss_size = sizeof stack};
    sigaltstack(&alternate, NULL);
    struct sigaction action;
    memset(&action, 0, sizeof action);
    action.sa_flags = SA_ONSTACK;
    sigemptyset(&action.sa_mask);
    for (int i = 0; i < SIGNAL_COUNT; i++) {
      int number = fatal_signals[i];
      bool asks = number == SIGTERM || number == SIGHUP || number == SIGINT;
      action.sa_handler = asks ? on_asked : on_fatal;
      sigaction(fatal_signals[i], NULL, &old_actions[i]);
      /* Signals that the parent ignored (as nohup does) stay ignored. */
      if (old_actions[i].sa_handler != SIG_IGN) sigaction(fatal_signals[i], &action, NULL);
    }
  }
  armed = 1;
  listening = handlers;
}

void orrery_crash_disarm(void) {
  armed = 0;
  listening = 0;
  if (has_handlers) {
    /* Cancel the alarm before removing its handler. */
    alarm(0);
    for (int i = 0; i < SIGNAL_COUNT; i++) sigaction(fatal_signals[i], &old_actions[i], NULL);
    has_handlers = false;
  }
  if (captured >= 0) {
    show_captured();
    if (real_stderr >= 0) {
      dup2(real_stderr, STDERR_FILENO);
      close(real_stderr);
    }
    close(captured);
    captured = real_stderr = -1;
  }
}
