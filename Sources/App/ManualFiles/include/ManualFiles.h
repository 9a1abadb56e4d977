#ifndef ORRERY_MANUAL_FILES_H
#define ORRERY_MANUAL_FILES_H

/// The pages in Sources/Manual, as NUL-terminated UTF-8. `index` must be below the count.
long orrery_page_count(void);
const char *_Nonnull orrery_page_topic(long index);
const char *_Nonnull orrery_page_text(long index);

#endif
