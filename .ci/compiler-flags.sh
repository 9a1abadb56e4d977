# shellcheck shell=bash disable=SC2034  # The scripts that source this file use its variables.
# The arguments that the scripts give to `swift build` and `swift test`. They apply to the packages
# that Orrery depends on too, which Package.swift cannot reach.

# Swift Build is the default from Swift 6.4 on. It fails with most of the flags below, so the scripts
# ask for SwiftPM's native build system wherever the toolchain has it.
has_native_build_system() { swift build --build-system native --show-bin-path >/dev/null 2>&1; }

# Add options for the compiler's driver, or for its frontend, to `flags`.
for_driver() {
  local option
  for option; do flags+=(-Xswiftc "$option"); done
}
for_frontend() {
  local option
  for option; do for_driver -Xfrontend "$option"; done
}

add_native_flags() {
  local configuration=$1
  flags+=(--build-system native -debug-info-format none --disable-index-store)
  # Each module becomes one object file, so that the routines that copy a large value are compiled
  # once and not for every file.
  for_frontend -enable-single-module-llvm-emission
  # The compiler's checks of its own output are left out.
  for_frontend -disable-llvm-verify -disable-incremental-llvm-codegen

  if [ "$configuration" = debug ]; then
    # A module compiles faster as a whole than file by file, and the optimiser does more with it.
    for_driver -whole-module-optimization -num-threads 2 -disable-batch-mode
    # A separate job for its interface would parse it and expand its macros again.
    for_driver -no-emit-module-separately-wmo
    # Unoptimised code would keep a copy of each variable for a debugger.
    for_frontend -disable-debugger-shadow-copies
  elif [ "$(uname)" = Linux ]; then
    # With Swift Build, this would fail at the very end, in the linker.
    flags+=(--static-swift-stdlib -Xlinker --no-export-dynamic)
  fi
}

# choose_build SCRATCH debug|release: sets `flags` to SwiftPM's arguments for a build in the folder
# SCRATCH, and `bin_path` to the folder that its programs will be in.
choose_build() {
  local scratch=$1 configuration=$2
  flags=(--scratch-path "$scratch" -c "$configuration")
  # CI refuses an import that Package.swift does not allow, such as Session in the dashboard.
  [ -z "${ORRERY_STRICT:-}" ] || flags+=(--explicit-target-dependency-import-check error)
  if has_native_build_system; then add_native_flags "$configuration"; fi
  bin_path=$(swift build "${flags[@]}" --show-bin-path)
}
