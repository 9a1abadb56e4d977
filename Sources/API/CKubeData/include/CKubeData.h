#ifndef CKUBEDATA_H
#define CKUBEDATA_H

// The files of the data folder, as null-terminated strings.
const char *_Nonnull kube_data_resources(void);
const char *_Nonnull kube_data_kube_system(void);
const char *_Nonnull kube_data_gateway_api(void);
const char *_Nonnull kube_data_flannel(void);
const char *_Nonnull kube_data_time_zones(void);
const char *_Nonnull kube_data_essential_types(void);
const char *_Nonnull kube_data_other_types(void);
const char *_Nonnull kube_data_packages(void);
const char *_Nonnull kube_data_rbac(void);
const char *_Nonnull kube_data_images(void);
const char *_Nonnull kube_data_enums(void);
const char *_Nonnull kube_data_field_support(void);
const char *_Nonnull kube_data_descriptions(void);

#endif
