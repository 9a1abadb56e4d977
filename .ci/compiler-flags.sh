# shellcheck shell=bash disable=SC2034  # The scripts that source this file use the arrays.
# The flags that the scripts give to `swift build` and `swift test`. They apply to the packages that
# Orrery depends on too, which Package.swift cannot reach.

# Prints the arguments of swift that pass each option to the compiler's driver, or to its frontend.
for_driver() { printf -- '-Xswiftc %s ' "$@"; }
for_frontend() { printf -- '-Xswiftc -Xfrontend -Xswiftc %s ' "$@"; }

# Each module becomes one object file, so that the routines that copy a large value are compiled
# once and not for every file. The compiler's checks of its own output are left out.
read -ra build_flags <<<"-debug-info-format none --disable-index-store $(
  for_frontend -enable-single-module-llvm-emission
  for_frontend -disable-llvm-verify -disable-incremental-llvm-codegen
)"

# A module compiles faster as a whole than file by file, as a release build does anyway. A separate
# job for its interface would parse it and expand its macros again.
read -ra whole_module_flags <<<"$(
  for_driver -whole-module-optimization -num-threads 2 -disable-batch-mode
  for_driver -no-emit-module-separately-wmo
)"
