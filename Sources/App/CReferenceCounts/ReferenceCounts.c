// Counts references without atomic instructions while the process has only one thread.
//
// Swift always counts atomically, which takes a quarter of a large simulation's time. Its runtime
// also exports plain versions, and the two can be mixed as long as no other thread exists. glibc
// clears `__libc_single_threaded` before it starts the second thread; libstdc++ uses that flag for
// `shared_ptr` in the same way.
//
// Package.swift passes `--wrap=swift_NAME` to the linker for each function below. Every call of
// `swift_NAME` then comes here, and `__real_swift_NAME` is the runtime's own function.
#ifdef __linux__

#if __has_include(<sys/single_threaded.h>)
#include <sys/single_threaded.h>
#define HAS_ONE_THREAD __libc_single_threaded
#else
#define HAS_ONE_THREAD 0
#endif

#define WRAP(Result, name, parameters, arguments)            \
  Result __real_swift_##name parameters;                     \
  Result swift_nonatomic_##name parameters;                  \
  Result __wrap_swift_##name parameters {                    \
    return HAS_ONE_THREAD ? swift_nonatomic_##name arguments \
                          : __real_swift_##name arguments;   \
  }

WRAP(void *, retain, (void *object), (object))
WRAP(void *, retain_n, (void *object, unsigned count), (object, count))
WRAP(void, release, (void *object), (object))
WRAP(void, release_n, (void *object, unsigned count), (object, count))
WRAP(void *, bridgeObjectRetain, (void *object), (object))
WRAP(void *, bridgeObjectRetain_n, (void *object, int count), (object, count))
WRAP(void, bridgeObjectRelease, (void *object), (object))
WRAP(void, bridgeObjectRelease_n, (void *object, int count), (object, count))

#endif
