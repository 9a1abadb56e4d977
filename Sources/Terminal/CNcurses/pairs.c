/* A hash table of colour pairs on top of init_extended_pair.
 *
 * When its table is full, alloc_pair reuses the oldest pair without saying so, which recolours the
 * cells that still have it. With direct colours, ncurses 6.4 fails from then on instead. This table
 * reports that it is full, so that the caller can reset it and draw everything again. */
#include "internal.h"
#include "pairs.h"

#define NCURSES_WIDECHAR 1
#include <ncurses.h>

enum { SLOTS = 1 << 17, MAX_PAIRS = 65000 };

static struct {
  uint64_t key; /* 0: free */
  int pair;
} table[SLOTS];
static int used;
static int limit;
static bool direct;
static int colors;

void orrery_pairs_reset(bool is_direct) {
  for (int i = 0; i < SLOTS; i++) table[i].key = 0;
  used = 0;
  direct = is_direct;
  colors = has_colors() ? COLORS : 0;
  limit = COLOR_PAIRS < MAX_PAIRS ? COLOR_PAIRS : MAX_PAIRS;
}

int orrery_pairs_colors(void) { return colors; }

/* Converts a cell colour to the terminfo entry's colour number; -1 is the default colour. */
static int convert(uint32_t color) {
  int value = (int)(color & 0xFFFFFF);
  switch (color >> 24) {
  case 1:
    if (direct) return 0x1000000 + value;
    if (value < colors) return value;
    return value < 16 && value - 8 < colors ? value - 8 : -1;
  case 2: return direct ? value : -1;
  default: return -1;
  }
}

int orrery_pairs_find(uint32_t foreground, uint32_t background) {
  if (colors < 8 || (foreground == 0 && background == 0)) return 0;
  int fg = convert(foreground), bg = convert(background);
  if (fg < 0 && bg < 0) return 0;
  uint64_t key = ((uint64_t)(uint32_t)(fg + 1) << 32 | (uint32_t)(bg + 1)) + 1;
  uint64_t at = key * 0x9E3779B97F4A7C15ull >> 47;
  while (table[at].key != 0) {
    if (table[at].key == key) return table[at].pair;
    at = (at + 1) & (SLOTS - 1);
  }
  if (used + 1 >= limit) return -1;
  if (init_extended_pair(used + 1, fg, bg) == ERR) return 0;
  used += 1;
  table[at].key = key;
  table[at].pair = used;
  return used;
}
