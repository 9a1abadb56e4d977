#pragma once
#include <stdbool.h>
#include <stdint.h>

/// Starts the seats' starter, `program class-seat`, with no environment and a socket as its only
/// open file. Returns the process ID and stores the other end of the socket, or returns -1.
int orrery_seat_spawn(const char *_Nonnull program, int *_Nonnull socket);

/// Asks the starter for a seat with this number. Returns the seat's socket, or -1.
int orrery_seat_request_start(int starter, int64_t number);

/// Asks the starter to end the seat with this number.
void orrery_seat_request_end(int starter, int64_t number);

/// In the starter, waits for a request. `socket` becomes the new seat's, or -1 for a seat to end.
/// Returns false once the server has gone.
bool orrery_seat_next_request(int64_t *_Nonnull number, int *_Nonnull socket);

/// In the starter, forks a seat whose only open file is `socket`, and returns as `fork` does.
int orrery_seat_fork(int socket);

/// Gives up, for good, every system call that opens a file, starts a program or makes a connection.
/// The seats inherit this, and the limit. Returns false if the kernel cannot enforce it.
bool orrery_starter_confine(long memory_bytes);

/// Also gives up every system call that forks, or touches another process.
bool orrery_seat_confine(void);

/// Ends the process if it uses this much CPU time before the next call. 0 means no limit.
void orrery_seat_allow(int cpu_seconds);

/// Lets the process open as many files as the system allows it.
void orrery_raise_file_limit(void);

/// Writes the modules of a QR code, row by row, and returns its width. Returns 0 if libqrencode is
/// not installed, or the code has more than `capacity` modules.
int orrery_qr_code(const char *_Nonnull text, bool *_Nonnull modules, int capacity);

/// The text of the page's file that is served at this path, or NULL.
const char *_Nullable orrery_class_file(const char *_Nonnull path);
