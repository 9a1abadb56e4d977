#include "LessonFiles.h"

#if defined(__has_embed)
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char lesson_html[] = {
#embed "page/lesson.html" suffix(, 0)
};
static const unsigned char lesson_js[] = {
#embed "page/lesson.js" suffix(, 0)
};
static const unsigned char lesson_paper_js[] = {
#embed "page/paper.js" suffix(, 0)
};
static const unsigned char lesson_parts_js[] = {
#embed "../../Gateways/CClass/page/parts.js" suffix(, 0)
};
static const unsigned char lesson_grid_js[] = {
#embed "../../Gateways/CClass/page/grid.js" suffix(, 0)
};

#else

// See LessonFiles.c.
#define EMBED(id, path)                                                  \
  __asm__(".data\n" #id ":\n.incbin \"../" path "\"\n.byte 0\n.text"); \
  extern const unsigned char id[] __asm__(#id) __attribute__((visibility("hidden")));

EMBED(lesson_html, "page/lesson.html")
EMBED(lesson_js, "page/lesson.js")
EMBED(lesson_paper_js, "page/paper.js")
EMBED(lesson_parts_js, "../../Gateways/CClass/page/parts.js")
EMBED(lesson_grid_js, "../../Gateways/CClass/page/grid.js")

#endif

static const unsigned char *const scripts[] = {
    lesson_parts_js, lesson_grid_js, lesson_paper_js, lesson_js};

const char *orrery_lesson_page(void) { return (const char *)lesson_html; }
long orrery_lesson_script_count(void) { return sizeof scripts / sizeof scripts[0]; }
const char *orrery_lesson_script(long index) { return (const char *)scripts[index]; }
