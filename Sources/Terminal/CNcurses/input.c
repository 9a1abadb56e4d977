/* Input: waiting for the terminal's bytes, for signals and for wakes. */
#define _GNU_SOURCE
#define NCURSES_WIDECHAR 1
#include <errno.h>
#include <fcntl.h>
#include <ncurses.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#include "input.h"
#include "internal.h"

static int in_descriptor = -1, out_descriptor = -1;
static int wake_read = -1, wake_write = -1;
static volatile sig_atomic_t size_changed;
static volatile sig_atomic_t stop_asked, was_continued;
static struct sigaction old_winch, old_stop, old_continue;
static void (*stop_screen)(bool whole_job), (*resume_screen)(void);

void orrery_term_wake(void) {
  int saved = errno;
  if (wake_write >= 0) {
    ssize_t ignored = write(wake_write, "", 1);
    (void)ignored;
  }
  errno = saved;
}

static void drain_wakes(void) {
  char drain[64];
  while (read(wake_read, drain, sizeof drain) > 0) {}
}

void orrery_input_sleep(int timeout_ms) {
  struct pollfd wake = {.fd = wake_read, .events = POLLIN};
  if (poll(&wake, 1, timeout_ms) > 0) drain_wakes();
}

static void on_winch(int number) {
  (void)number;
  size_changed = 1;
  orrery_term_wake();
}

static void on_stop(int number) {
  (void)number;
  stop_asked = 1;
  orrery_term_wake();
}

static void on_continue(int number) {
  (void)number;
  was_continued = 1;
  orrery_term_wake();
}

void orrery_input_check_size(void) {
  size_changed = 1;
  was_continued = 0;
}

static void catch_signal(int number, void (*handler)(int), struct sigaction *old) {
  struct sigaction action;
  memset(&action, 0, sizeof action);
  action.sa_handler = handler;
  sigemptyset(&action.sa_mask);
  sigaction(number, NULL, old);
  /* Keep an ignored signal ignored: a shell without job control could not resume us. */
  if (old->sa_handler != SIG_IGN) sigaction(number, &action, NULL);
}

void orrery_input_signals(bool on) {
  if (!on) {
    sigaction(SIGWINCH, &old_winch, NULL);
    sigaction(SIGTSTP, &old_stop, NULL);
    sigaction(SIGCONT, &old_continue, NULL);
    return;
  }
  catch_signal(SIGWINCH, on_winch, &old_winch);
  catch_signal(SIGTSTP, on_stop, &old_stop);
  catch_signal(SIGCONT, on_continue, &old_continue);
}

/* The pipe is never closed, because a thread may write to it while the screen closes. */
static void open_pipe(void) {
  if (wake_read >= 0) return;
  int ends[2];
  if (pipe(ends) != 0) return;
  for (int end = 0; end < 2; end++) {
    fcntl(ends[end], F_SETFD, FD_CLOEXEC);
    fcntl(ends[end], F_SETFL, O_NONBLOCK);
  }
  wake_read = ends[0];
  wake_write = ends[1];
}

void orrery_input_open(int input, int output, void (*stop)(bool), void (*resume)(void)) {
  stop_screen = stop;
  resume_screen = resume;
  in_descriptor = input;
  out_descriptor = output;
  open_pipe();
  size_changed = 0;
}

void orrery_input_close(void) { in_descriptor = out_descriptor = -1; }

int64_t orrery_milliseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void take_bytes(orrery_event *event) {
  static uint8_t bytes[4096];
  int waiting = 0;
  /* Readable but empty means a hangup; poll would otherwise spin. */
  bool has_bytes = ioctl(in_descriptor, FIONREAD, &waiting) == 0 && waiting > 0;
  ssize_t count = has_bytes ? read(in_descriptor, bytes, sizeof bytes) : 0;
  if (count > 0) {
    event->kind = ORRERY_EVENT_BYTES;
    event->bytes = bytes;
    event->count = (size_t)count;
  } else if (count == 0 || (errno != EINTR && errno != EAGAIN)) {
    event->kind = ORRERY_EVENT_HANGUP;
  }
}

static bool take_resize(orrery_event *event) {
  if (!size_changed) return false;
  size_changed = 0;
  struct winsize size;
  if (ioctl(out_descriptor, TIOCGWINSZ, &size) != 0 || size.ws_row == 0 || size.ws_col == 0)
    return false;
  if (size.ws_row == LINES && size.ws_col == COLS) return false;
  resizeterm(size.ws_row, size.ws_col);
  /* The terminal's contents are undefined after a resize, so force a full redraw. */
  clearok(curscr, TRUE);
  event->kind = ORRERY_EVENT_RESIZE;
  event->columns = size.ws_col;
  event->rows = size.ws_row;
  return true;
}

/* Handles pending signals. Resuming after a stop emits a resize event to force a redraw. */
static bool take_signal(orrery_event *event) {
  if (orrery_crash_asked() != 0) {
    event->kind = ORRERY_EVENT_HANGUP;
    return true;
  }
  if (!stop_asked && !was_continued) return false;
  if (stop_asked) {
    stop_asked = 0;
    stop_screen(false);
  } else {
    /* Resumed after SIGSTOP: the shell may have changed the terminal modes. */
    was_continued = 0;
    resume_screen();
  }
  if (take_resize(event)) return true;
  event->kind = ORRERY_EVENT_RESIZE;
  event->columns = COLS;
  event->rows = LINES;
  return true;
}

void orrery_term_next_event(int timeout_ms, orrery_event *event) {
  memset(event, 0, sizeof *event);
  if (in_descriptor < 0) {
    event->kind = ORRERY_EVENT_HANGUP;
    return;
  }
  if (take_signal(event) || take_resize(event)) return;
  struct pollfd sources[2] = {
    {.fd = in_descriptor, .events = POLLIN}, {.fd = wake_read, .events = POLLIN},
  };
  int ready = poll(sources, wake_read >= 0 ? 2 : 1, timeout_ms);
  /* A wake stays pending behind bytes, which may not complete an event. */
  if (ready > 0 && sources[0].revents == 0) drain_wakes();
  if (take_signal(event) || take_resize(event)) return;
  if (ready == 0) {
    event->kind = ORRERY_EVENT_TIMEOUT;
  } else if (sources[0].revents & POLLIN) {
    take_bytes(event);
  } else if (sources[0].revents & (POLLHUP | POLLERR | POLLNVAL)) {
    event->kind = ORRERY_EVENT_HANGUP;
  }
}
