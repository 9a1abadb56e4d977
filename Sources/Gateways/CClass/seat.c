#define _GNU_SOURCE
#include "CClass.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <signal.h>
#include <spawn.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

int orrery_seat_spawn(const char *program, int *socket) {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return -1;
  // A full class may ask for its seats while the starter is still busy.
  int request_bytes = 1 << 20;
  setsockopt(ends[0], SOL_SOCKET, SO_SNDBUF, &request_bytes, sizeof request_bytes);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, ends[1], 0);
  posix_spawn_file_actions_addclosefrom_np(&files, 1);

  // A session of its own keeps the teacher's terminal, and its Ctrl-C, from the seats.
  posix_spawnattr_t attributes;
  sigset_t none, all;
  sigemptyset(&none);
  sigfillset(&all);
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setsigdefault(&attributes, &all);
  posix_spawnattr_setflags(
      &attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);

  char *arguments[] = {"orrery", "class-seat", NULL}, *environment[] = {NULL};
  pid_t process;
  int error = posix_spawn(&process, program, &files, &attributes, arguments, environment);
  posix_spawn_file_actions_destroy(&files);
  posix_spawnattr_destroy(&attributes);
  close(ends[1]);
  if (error != 0) {
    close(ends[0]);
    errno = error;
    return -1;
  }
  *socket = ends[0];
  return process;
}

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#else
#define ARCHITECTURE 0
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(action) BPF_STMT(BPF_RET | BPF_K, action)
#define ON(call, action) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_##call, 0, 1), RETURN(action)
#define ALLOW(call) ON(call, SECCOMP_RET_ALLOW)

#ifdef SYS_poll
#define ALLOW_POLL ALLOW(poll), ALLOW(ppoll)
#define ALLOW_DUP ALLOW(dup2), ALLOW(dup3)
#else
#define ALLOW_POLL ALLOW(ppoll)
#define ALLOW_DUP ALLOW(dup3)
#endif

// What it takes to compute, and to talk through a socket that is already open.
#define ALLOW_COMPUTING                                                                          \
  LOAD(arch), BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARCHITECTURE, 1, 0),                           \
  RETURN(SECCOMP_RET_KILL_PROCESS),                                                              \
  LOAD(nr),                                                                                      \
  ALLOW(read), ALLOW(write), ALLOW_POLL,                                                         \
  ALLOW(brk), ALLOW(mmap), ALLOW(munmap), ALLOW(mremap), ALLOW(mprotect), ALLOW(madvise),        \
  ALLOW(clock_gettime), ALLOW(clock_nanosleep), ALLOW(gettimeofday), ALLOW(setitimer),           \
  ALLOW(futex), ALLOW(rseq), ALLOW(set_robust_list), ALLOW(sched_yield),                         \
  ALLOW(sched_getaffinity), ALLOW(rt_sigprocmask), ALLOW(rt_sigreturn), ALLOW(restart_syscall),  \
  ALLOW(getpid), ALLOW(gettid), ALLOW(getrandom), ALLOW(exit), ALLOW(exit_group),                \
  /* A filter cannot read clone3's flags. This error makes glibc fall back to clone. */          \
  ON(clone3, SECCOMP_RET_ERRNO | ENOSYS)

static const struct sock_filter starter_filter[] = {
    ALLOW_COMPUTING,
    ALLOW(recvmsg), ALLOW(recvfrom), ALLOW(close), ALLOW_DUP,
    ALLOW(clone), ALLOW(kill), ALLOW(wait4), ALLOW(seccomp),
    RETURN(SECCOMP_RET_ERRNO | EPERM),
};

// A seat has both filters, and the stricter answer counts.
static const struct sock_filter seat_filter[] = {
    ALLOW_COMPUTING,
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_clone, 0, 3),
    LOAD(args[0]),
    BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_THREAD, 0, 1),
    RETURN(SECCOMP_RET_ALLOW),
    RETURN(SECCOMP_RET_ERRNO | EPERM),
};

static bool add_filter(const struct sock_filter *rules, size_t bytes) {
  struct sock_fprog filter = {bytes / sizeof *rules, (struct sock_filter *)rules};
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, &filter) == 0;
}

static bool lower(int resource, rlim_t value) {
  struct rlimit limit;
  if (getrlimit(resource, &limit) != 0) return false;
  limit.rlim_cur = limit.rlim_max = value < limit.rlim_max ? value : limit.rlim_max;
  return setrlimit(resource, &limit) == 0;
}

bool orrery_starter_confine(long memory_bytes) {
  setpriority(PRIO_PROCESS, 0, 10);
  // When memory runs out, the kernel should end a seat and not the server.
  int score = open("/proc/self/oom_score_adj", O_WRONLY);
  if (score >= 0) {
    (void)!write(score, "500", 3);
    close(score);
  }
  return ARCHITECTURE != 0 && chdir("/") == 0 && lower(RLIMIT_DATA, memory_bytes) &&
         lower(RLIMIT_CORE, 0) && lower(RLIMIT_FSIZE, 0) &&
         prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         add_filter(starter_filter, sizeof starter_filter);
}

bool orrery_seat_confine(void) { return add_filter(seat_filter, sizeof seat_filter); }

void orrery_seat_allow(int cpu_seconds) {
  setitimer(ITIMER_PROF, &(struct itimerval){.it_value.tv_sec = cpu_seconds}, NULL);
}

void orrery_raise_file_limit(void) {
  struct rlimit limit;
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= 8192) return;
  limit.rlim_cur = limit.rlim_max < 8192 ? limit.rlim_max : 8192;
  setrlimit(RLIMIT_NOFILE, &limit);
}
