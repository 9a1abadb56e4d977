// Nothing calls this target by name. The linker connects it: see ReferenceCounts.c.
