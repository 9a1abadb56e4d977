#include "ManualFiles.h"

// A new example also needs its #embed below.
#define EXAMPLES(X) \
  X(shop_example, "k8s/shop.yaml", "Manifests: a small shop with a web front and a cart") \
  X(lose_a_worker_example, "lose-a-worker.yaml", "Scenario: a worker loses power, and its pods are replaced") \
  X(lose_the_leader_example, "lose-the-leader.yaml", "Scenario: one master fails, and then a second") \
  X(replace_a_member_example, "replace-a-member.yaml", "Scenario: a dead etcd member is replaced") \
  X(etcd_restore_example, "etcd-restore.yaml", "Scenario: etcd is restored from a snapshot") \
  X(etcd_disaster_example, "etcd-disaster.yaml", "Scenario: two of three etcd disks are lost")

#if defined(__has_embed)

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char shop_example[] = {
#embed "../../Examples/k8s/shop.yaml" suffix(, 0)
};
static const unsigned char lose_a_worker_example[] = {
#embed "../../Examples/lose-a-worker.yaml" suffix(, 0)
};
static const unsigned char lose_the_leader_example[] = {
#embed "../../Examples/lose-the-leader.yaml" suffix(, 0)
};
static const unsigned char replace_a_member_example[] = {
#embed "../../Examples/replace-a-member.yaml" suffix(, 0)
};
static const unsigned char etcd_restore_example[] = {
#embed "../../Examples/etcd-restore.yaml" suffix(, 0)
};
static const unsigned char etcd_disaster_example[] = {
#embed "../../Examples/etcd-disaster.yaml" suffix(, 0)
};

#else

// Compilers before Clang 19 have no #embed. The path is relative to the include folder.
#define EMBED(name, path, summary)                                                      \
  __asm__(".data\n" #name ":\n.incbin \"../../../Examples/" path "\"\n.byte 0\n.text"); \
  extern const unsigned char name[] __asm__(#name) __attribute__((visibility("hidden")));

EXAMPLES(EMBED)

#endif

#define ENTRY(name, path, summary) {path, summary, (const char *)name},

static const orrery_example examples[] = {EXAMPLES(ENTRY)};

long orrery_example_count(void) { return sizeof examples / sizeof examples[0]; }
orrery_example orrery_example_at(long index) { return examples[index]; }
