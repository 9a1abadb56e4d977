// SwiftPM's embedInCode generates an array literal that is slow to compile; #embed is not.
#include "LessonFiles.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const struct {
  const char *id;
  const unsigned char *text;
} lessons[] = {
  {"tour", (const unsigned char[]){
#embed "data/tour.yaml" suffix(, 0)
  }},
  {"L01", (const unsigned char[]){
#embed "data/L01.yaml" suffix(, 0)
  }},
  {"L02", (const unsigned char[]){
#embed "data/L02.yaml" suffix(, 0)
  }},
  {"L03", (const unsigned char[]){
#embed "data/L03.yaml" suffix(, 0)
  }},
  {"L04", (const unsigned char[]){
#embed "data/L04.yaml" suffix(, 0)
  }},
  {"L05", (const unsigned char[]){
#embed "data/L05.yaml" suffix(, 0)
  }},
  {"L06", (const unsigned char[]){
#embed "data/L06.yaml" suffix(, 0)
  }},
  {"L07", (const unsigned char[]){
#embed "data/L07.yaml" suffix(, 0)
  }},
  {"L09", (const unsigned char[]){
#embed "data/L09.yaml" suffix(, 0)
  }},
  {"L10", (const unsigned char[]){
#embed "data/L10.yaml" suffix(, 0)
  }},
  {"L11", (const unsigned char[]){
#embed "data/L11.yaml" suffix(, 0)
  }},
  {"L12", (const unsigned char[]){
#embed "data/L12.yaml" suffix(, 0)
  }},
  {"L13", (const unsigned char[]){
#embed "data/L13.yaml" suffix(, 0)
  }},
  {"L14", (const unsigned char[]){
#embed "data/L14.yaml" suffix(, 0)
  }},
  {"L15", (const unsigned char[]){
#embed "data/L15.yaml" suffix(, 0)
  }},
  {"L17", (const unsigned char[]){
#embed "data/L17.yaml" suffix(, 0)
  }},
  {"L18", (const unsigned char[]){
#embed "data/L18.yaml" suffix(, 0)
  }},
  {"L19", (const unsigned char[]){
#embed "data/L19.yaml" suffix(, 0)
  }},
};

long orrery_lesson_count(void) { return sizeof lessons / sizeof lessons[0]; }
const char *orrery_lesson_id(long index) { return lessons[index].id; }
const char *orrery_lesson_text(long index) { return (const char *)lessons[index].text; }
