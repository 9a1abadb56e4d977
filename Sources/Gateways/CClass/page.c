#include "CClass.h"

#if defined(__has_embed)
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char class_html[] = {
#embed "page/index.html" suffix(, 0)
};
static const unsigned char class_css[] = {
#embed "page/class.css" suffix(, 0)
};
static const unsigned char class_script[] = {
#embed "page/class.js" suffix(, 0)
};

#else

// Compilers before Clang 19 have no #embed. The path is relative to the include folder.
#define EMBED(name, file)                                                      \
  __asm__(".data\n" #name ":\n.incbin \"../page/" file "\"\n.byte 0\n.text"); \
  extern const unsigned char name[] __asm__(#name) __attribute__((visibility("hidden")));

EMBED(class_html, "index.html")
EMBED(class_css, "class.css")
EMBED(class_script, "class.js")

#endif

const char *orrery_class_html(void) { return (const char *)class_html; }
const char *orrery_class_css(void) { return (const char *)class_css; }
const char *orrery_class_script(void) { return (const char *)class_script; }
