#define _GNU_SOURCE
#include "CClass.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

typedef union {
  struct cmsghdr header;
  char bytes[CMSG_SPACE(sizeof(int))];
} Attachment;

/// Returns false unless the whole request was sent. It never waits.
static bool send_request(int starter, int64_t number, int socket) {
  struct iovec body = {&number, sizeof number};
  struct msghdr message = {.msg_iov = &body, .msg_iovlen = 1};
  Attachment attachment = {0};
  if (socket >= 0) {
    message.msg_control = &attachment;
    message.msg_controllen = sizeof attachment;
    attachment.header.cmsg_len = CMSG_LEN(sizeof socket);
    attachment.header.cmsg_level = SOL_SOCKET;
    attachment.header.cmsg_type = SCM_RIGHTS;
    memcpy(CMSG_DATA(&attachment.header), &socket, sizeof socket);
  }
  return sendmsg(starter, &message, MSG_DONTWAIT | MSG_NOSIGNAL) == sizeof number;
}

int orrery_seat_request_start(int starter, int64_t number) {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return -1;
  bool is_sent = send_request(starter, number, ends[1]);
  int error = errno;
  close(ends[1]);
  if (is_sent) return ends[0];
  close(ends[0]);
  errno = error;
  return -1;
}

void orrery_seat_request_end(int starter, int64_t number) { send_request(starter, number, -1); }

bool orrery_seat_next_request(int64_t *number, int *socket) {
  struct iovec body = {number, sizeof *number};
  Attachment attachment = {0};
  struct msghdr message = {
      .msg_iov = &body,
      .msg_iovlen = 1,
      .msg_control = &attachment,
      .msg_controllen = sizeof attachment,
  };
  ssize_t count;
  do count = recvmsg(0, &message, 0);
  while (count < 0 && errno == EINTR);
  *socket = -1;
  if (count != sizeof *number) return false;
  if (CMSG_FIRSTHDR(&message)) memcpy(socket, CMSG_DATA(&attachment.header), sizeof *socket);
  return true;
}

int orrery_seat_fork(int socket) {
  pid_t process = fork();
  // The seat's own socket replaces the starter's, so a seat can make no requests.
  if (process == 0 && dup2(socket, 0) != 0) _exit(1);
  close(socket);
  return process;
}
