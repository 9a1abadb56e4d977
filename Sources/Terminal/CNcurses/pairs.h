#ifndef ORRERY_PAIRS_H
#define ORRERY_PAIRS_H
#include <stdbool.h>
#include <stdint.h>

/* Clears the table. Call after start_color and whenever the table is full. It must be called on
 * every open, because a new screen may reuse the address of an old one. */
void orrery_pairs_reset(bool is_direct);
int orrery_pairs_colors(void);
/* The pair number for a cell's colours; -1 if the table is full. */
int orrery_pairs_find(uint32_t foreground, uint32_t background);
#endif
