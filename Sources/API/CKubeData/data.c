#include "CKubeData.h"

#if defined(__has_embed)
#pragma clang diagnostic ignored "-Wc23-extensions"

static const char resources[] = {
#embed "data/resources.json" suffix(, 0)
};
static const char kube_system[] = {
#embed "data/kube-system.json" suffix(, 0)
};
static const char gateway_api[] = {
#embed "data/gateway-api.yaml" suffix(, 0)
};
static const char flannel[] = {
#embed "data/flannel.yaml" suffix(, 0)
};
static const char time_zones[] = {
#embed "data/time-zones.txt" suffix(, 0)
};
static const char essential_types[] = {
#embed "data/essential-types.txt" suffix(, 0)
};
static const char other_types[] = {
#embed "data/other-types.txt" suffix(, 0)
};
static const char packages[] = {
#embed "data/packages.txt" suffix(, 0)
};
static const char rbac[] = {
#embed "data/rbac.txt" suffix(, 0)
};
static const char images[] = {
#embed "data/images.json" suffix(, 0)
};
static const char enums[] = {
#embed "data/enums.txt" suffix(, 0)
};
static const char field_support[] = {
#embed "data/field-support.txt" suffix(, 0)
};
static const char descriptions[] = {
#embed "data/descriptions.txt" suffix(, 0)
};

#else

// Compilers before Clang 19 have no #embed, and do not rebuild this file when the data changes.
// The assembler finds the files relative to the include folder.
#define EMBED(name, file)                                                          \
  __asm__(".data\nkube_" #name ":\n.incbin \"../data/" file "\"\n.byte 0\n.text"); \
  extern const char name[] __asm__("kube_" #name) __attribute__((visibility("hidden")))

EMBED(resources, "resources.json");
EMBED(kube_system, "kube-system.json");
EMBED(gateway_api, "gateway-api.yaml");
EMBED(flannel, "flannel.yaml");
EMBED(time_zones, "time-zones.txt");
EMBED(essential_types, "essential-types.txt");
EMBED(other_types, "other-types.txt");
EMBED(packages, "packages.txt");
EMBED(rbac, "rbac.txt");
EMBED(images, "images.json");
EMBED(enums, "enums.txt");
EMBED(field_support, "field-support.txt");
EMBED(descriptions, "descriptions.txt");

#endif

const char *kube_data_resources(void) { return resources; }
const char *kube_data_kube_system(void) { return kube_system; }
const char *kube_data_gateway_api(void) { return gateway_api; }
const char *kube_data_flannel(void) { return flannel; }
const char *kube_data_time_zones(void) { return time_zones; }
const char *kube_data_essential_types(void) { return essential_types; }
const char *kube_data_other_types(void) { return other_types; }
const char *kube_data_packages(void) { return packages; }
const char *kube_data_rbac(void) { return rbac; }
const char *kube_data_images(void) { return images; }
const char *kube_data_enums(void) { return enums; }
const char *kube_data_field_support(void) { return field_support; }
const char *kube_data_descriptions(void) { return descriptions; }
