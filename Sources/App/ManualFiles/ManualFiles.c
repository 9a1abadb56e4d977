#include "ManualFiles.h"

// In reading order; ManualCommand names the first page of each group. A new page also needs its
// #embed below.
#define PAGES(X) \
  X(install_page, "install") \
  X(how_it_works_page, "how-it-works") \
  X(keys_page, "keys") \
  X(overview_page, "overview") \
  X(views_page, "views") \
  X(why_page, "why") \
  X(lessons_page, "lessons") \
  X(course_page, "course") \
  X(class_page, "class") \
  X(roles_page, "roles") \
  X(writing_lessons_page, "writing-lessons") \
  X(writing_drills_page, "writing-drills") \
  X(drills_page, "drills") \
  X(terminal_page, "terminal") \
  X(workstation_page, "workstation") \
  X(node_shell_page, "node-shell") \
  X(kubeadm_page, "kubeadm") \
  X(etcd_page, "etcd") \
  X(clients_page, "clients") \
  X(what_if_page, "what-if") \
  X(faults_page, "faults") \
  X(scenarios_page, "scenarios") \
  X(recordings_page, "recordings") \
  X(limits_page, "limits") \
  X(dashboard_page, "dashboard") \
  X(workloads_page, "workloads") \
  X(containers_page, "containers") \
  X(images_page, "images") \
  X(kube_system_page, "kube-system") \
  X(network_page, "network") \
  X(files_page, "files") \
  X(configuration_page, "configuration") \
  X(upgrading_page, "upgrading") \
  X(accuracy_page, "accuracy") \
  X(performance_page, "performance")

#if defined(__has_embed)
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char install_page[] = {
#embed "../../Manual/install.md" suffix(, 0)
};
static const unsigned char upgrading_page[] = {
#embed "../../Manual/upgrading.md" suffix(, 0)
};
static const unsigned char how_it_works_page[] = {
#embed "../../Manual/how-it-works.md" suffix(, 0)
};
static const unsigned char course_page[] = {
#embed "../../Manual/course.md" suffix(, 0)
};
static const unsigned char accuracy_page[] = {
#embed "../../Manual/accuracy.md" suffix(, 0)
};
static const unsigned char keys_page[] = {
#embed "../../Manual/keys.md" suffix(, 0)
};
static const unsigned char overview_page[] = {
#embed "../../Manual/overview.md" suffix(, 0)
};
static const unsigned char dashboard_page[] = {
#embed "../../Manual/dashboard.md" suffix(, 0)
};
static const unsigned char views_page[] = {
#embed "../../Manual/views.md" suffix(, 0)
};
static const unsigned char why_page[] = {
#embed "../../Manual/why.md" suffix(, 0)
};
static const unsigned char lessons_page[] = {
#embed "../../Manual/lessons.md" suffix(, 0)
};
static const unsigned char class_page[] = {
#embed "../../Manual/class.md" suffix(, 0)
};
static const unsigned char roles_page[] = {
#embed "../../Manual/roles.md" suffix(, 0)
};
static const unsigned char writing_lessons_page[] = {
#embed "../../Manual/writing-lessons.md" suffix(, 0)
};
static const unsigned char writing_drills_page[] = {
#embed "../../Manual/writing-drills.md" suffix(, 0)
};
static const unsigned char drills_page[] = {
#embed "../../Manual/drills.md" suffix(, 0)
};
static const unsigned char terminal_page[] = {
#embed "../../Manual/terminal.md" suffix(, 0)
};
static const unsigned char workstation_page[] = {
#embed "../../Manual/workstation.md" suffix(, 0)
};
static const unsigned char node_shell_page[] = {
#embed "../../Manual/node-shell.md" suffix(, 0)
};
static const unsigned char kubeadm_page[] = {
#embed "../../Manual/kubeadm.md" suffix(, 0)
};
static const unsigned char etcd_page[] = {
#embed "../../Manual/etcd.md" suffix(, 0)
};
static const unsigned char clients_page[] = {
#embed "../../Manual/clients.md" suffix(, 0)
};
static const unsigned char what_if_page[] = {
#embed "../../Manual/what-if.md" suffix(, 0)
};
static const unsigned char faults_page[] = {
#embed "../../Manual/faults.md" suffix(, 0)
};
static const unsigned char scenarios_page[] = {
#embed "../../Manual/scenarios.md" suffix(, 0)
};
static const unsigned char recordings_page[] = {
#embed "../../Manual/recordings.md" suffix(, 0)
};
static const unsigned char limits_page[] = {
#embed "../../Manual/limits.md" suffix(, 0)
};
static const unsigned char workloads_page[] = {
#embed "../../Manual/workloads.md" suffix(, 0)
};
static const unsigned char containers_page[] = {
#embed "../../Manual/containers.md" suffix(, 0)
};
static const unsigned char images_page[] = {
#embed "../../Manual/images.md" suffix(, 0)
};
static const unsigned char kube_system_page[] = {
#embed "../../Manual/kube-system.md" suffix(, 0)
};
static const unsigned char network_page[] = {
#embed "../../Manual/network.md" suffix(, 0)
};
static const unsigned char files_page[] = {
#embed "../../Manual/files.md" suffix(, 0)
};
static const unsigned char configuration_page[] = {
#embed "../../Manual/configuration.md" suffix(, 0)
};
static const unsigned char performance_page[] = {
#embed "../../Manual/performance.md" suffix(, 0)
};

#else

// Compilers before Clang 19 have no #embed. The path is relative to the include folder.
#define EMBED(name, topic)                                                               \
  __asm__(".data\n" #name ":\n.incbin \"../../../Manual/" topic ".md\"\n.byte 0\n.text"); \
  extern const unsigned char name[] __asm__(#name) __attribute__((visibility("hidden")));

PAGES(EMBED)

#endif

#define ENTRY(name, topic) {topic, name},

static const struct {
  const char *topic;
  const unsigned char *text;
} pages[] = {PAGES(ENTRY)};

long orrery_page_count(void) { return sizeof pages / sizeof pages[0]; }
const char *orrery_page_topic(long index) { return pages[index].topic; }
const char *orrery_page_text(long index) { return (const char *)pages[index].text; }
