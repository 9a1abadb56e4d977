#include "CClass.h"

#include <dlfcn.h>

// The library is loaded on demand, so that Orrery runs without it.
struct code {
  int version, width;
  unsigned char *modules;
};

int orrery_qr_code(const char *text, bool *modules, int capacity) {
  void *library = dlopen("libqrencode.so.4", RTLD_NOW);
  if (!library) return 0;
  struct code *(*encode)(const char *, int version, int level) =
      dlsym(library, "QRcode_encodeString8bit");
  void (*release)(struct code *) = dlsym(library, "QRcode_free");
  struct code *code = encode && release ? encode(text, 0, 0) : 0;
  if (!code) return 0;
  int width = code->width * code->width <= capacity ? code->width : 0;
  for (int index = 0; index < width * width; index++) modules[index] = code->modules[index] & 1;
  release(code);
  return width;
}
