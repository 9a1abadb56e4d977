// SwiftPM's embedInCode generates an array literal that is slow to compile; these forms are not.
#include "LessonFiles.h"

// In teaching order: each lesson needs only those before it. A new lesson also needs its #embed below.
#define LESSONS(X)                                                             \
  X(tour) X(tour2) X(tour3) X(architecture3) X(failures) X(lab)                \
  X(L01) X(L02) X(L10) X(L11) X(L27) X(L28) X(L03) X(L04) X(L25)               \
  X(L13) X(L22) X(L24) X(L21) X(L26) X(L16) X(L08) X(L17) X(L05) X(L06) X(L12) \
  X(L09) X(L15) X(L18) X(L07) X(L14) X(L19) X(L23) X(L20)

#if defined(__has_embed)
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char tour[] = {
#embed "data/tour.yaml" suffix(, 0)
};
static const unsigned char tour2[] = {
#embed "data/tour2.yaml" suffix(, 0)
};
static const unsigned char tour3[] = {
#embed "data/tour3.yaml" suffix(, 0)
};
static const unsigned char answer_key[] = {
#embed "data/answer_key.yaml" suffix(, 0)
};
static const unsigned char architecture3[] = {
#embed "data/architecture3.yaml" suffix(, 0)
};
static const unsigned char failures[] = {
#embed "data/failures.yaml" suffix(, 0)
};
static const unsigned char lab[] = {
#embed "data/lab.yaml" suffix(, 0)
};
static const unsigned char glossary[] = {
#embed "data/glossary.yaml" suffix(, 0)
};
static const unsigned char L01[] = {
#embed "data/L01.yaml" suffix(, 0)
};
static const unsigned char L02[] = {
#embed "data/L02.yaml" suffix(, 0)
};
static const unsigned char L03[] = {
#embed "data/L03.yaml" suffix(, 0)
};
static const unsigned char L04[] = {
#embed "data/L04.yaml" suffix(, 0)
};
static const unsigned char L05[] = {
#embed "data/L05.yaml" suffix(, 0)
};
static const unsigned char L06[] = {
#embed "data/L06.yaml" suffix(, 0)
};
static const unsigned char L07[] = {
#embed "data/L07.yaml" suffix(, 0)
};
static const unsigned char L08[] = {
#embed "data/L08.yaml" suffix(, 0)
};
static const unsigned char L09[] = {
#embed "data/L09.yaml" suffix(, 0)
};
static const unsigned char L10[] = {
#embed "data/L10.yaml" suffix(, 0)
};
static const unsigned char L11[] = {
#embed "data/L11.yaml" suffix(, 0)
};
static const unsigned char L12[] = {
#embed "data/L12.yaml" suffix(, 0)
};
static const unsigned char L13[] = {
#embed "data/L13.yaml" suffix(, 0)
};
static const unsigned char L14[] = {
#embed "data/L14.yaml" suffix(, 0)
};
static const unsigned char L15[] = {
#embed "data/L15.yaml" suffix(, 0)
};
static const unsigned char L16[] = {
#embed "data/L16.yaml" suffix(, 0)
};
static const unsigned char L17[] = {
#embed "data/L17.yaml" suffix(, 0)
};
static const unsigned char L18[] = {
#embed "data/L18.yaml" suffix(, 0)
};
static const unsigned char L21[] = {
#embed "data/L21.yaml" suffix(, 0)
};
static const unsigned char L19[] = {
#embed "data/L19.yaml" suffix(, 0)
};
static const unsigned char L20[] = {
#embed "data/L20.yaml" suffix(, 0)
};
static const unsigned char L23[] = {
#embed "data/L23.yaml" suffix(, 0)
};
static const unsigned char L24[] = {
#embed "data/L24.yaml" suffix(, 0)
};
static const unsigned char L22[] = {
#embed "data/L22.yaml" suffix(, 0)
};
static const unsigned char L25[] = {
#embed "data/L25.yaml" suffix(, 0)
};
static const unsigned char L26[] = {
#embed "data/L26.yaml" suffix(, 0)
};
static const unsigned char L27[] = {
#embed "data/L27.yaml" suffix(, 0)
};
static const unsigned char L28[] = {
#embed "data/L28.yaml" suffix(, 0)
};

#else

// Compilers before Clang 19 have no #embed, and do not rebuild this file when a lesson changes.
// The assembler finds the files relative to the include folder.
#define EMBED(id)                                                                      \
  __asm__(".data\nlesson_" #id ":\n.incbin \"../data/" #id ".yaml\"\n.byte 0\n.text"); \
  extern const unsigned char id[] __asm__("lesson_" #id) __attribute__((visibility("hidden")));

LESSONS(EMBED)
EMBED(glossary)
EMBED(answer_key)

#endif

#define ENTRY(id) {#id, id},

static const struct {
  const char *id;
  const unsigned char *text;
} lessons[] = {LESSONS(ENTRY)};

const char *orrery_glossary_text(void) { return (const char *)glossary; }
const char *orrery_answer_key_text(void) { return (const char *)answer_key; }
long orrery_lesson_count(void) { return sizeof lessons / sizeof lessons[0]; }
const char *orrery_lesson_id(long index) { return lessons[index].id; }
const char *orrery_lesson_text(long index) { return (const char *)lessons[index].text; }
