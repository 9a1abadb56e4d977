#ifndef ORRERY_MANUAL_FILES_H
#define ORRERY_MANUAL_FILES_H

/// The pages in Sources/Manual, as NUL-terminated UTF-8. `index` must be below the count.
long orrery_page_count(void);
const char *_Nonnull orrery_page_topic(long index);
const char *_Nonnull orrery_page_text(long index);

/// A file in Sources/Examples.
typedef struct {
  const char *_Nonnull path;
  const char *_Nonnull summary;
  const char *_Nonnull text;
} orrery_example;

long orrery_example_count(void);
orrery_example orrery_example_at(long index);

#endif
