# shellcheck shell=bash
# What a script checks and sets before a long build. Source this file from the repository's root.

# Prints each argument as a line of standard error, and exits.
fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

# The MAJOR.MINOR of the Swift on PATH, once require_swift has found it.
swift_version=

# Whether that version is below MAJOR.MINOR. An unknown one gets the benefit of the doubt.
swift_is_older_than() {
  [ -n "$swift_version" ] || return 1
  local major=${swift_version%.*}
  local minor=${swift_version#*.}
  ((major < ${1%.*} || (major == ${1%.*} && minor < ${1#*.})))
}

# Exits unless the Swift on PATH is new enough for Package.swift.
require_swift() {
  local oldest=6.2
  local advice="https://www.swift.org/install has it. Sources/Manual/install.md names ways without it."
  command -v swift >/dev/null ||
    fail "Orrery needs Swift $oldest or newer, and there is no swift on PATH." "$advice"

  local answer
  answer=$(swift --version 2>&1) || fail "swift --version failed:" "$answer"
  local pattern='Swift version ([0-9]+\.[0-9]+)'
  [[ ! $answer =~ $pattern ]] || swift_version=${BASH_REMATCH[1]}
  if swift_is_older_than $oldest; then
    fail "Orrery needs Swift $oldest or newer, and the swift on PATH is $swift_version." "$advice"
  fi
}

# Tells Package.swift where Homebrew is. Homebrew keeps ncurses out of the usual folders.
use_homebrew_libraries() {
  [ "$(uname)" = Darwin ] || return 0
  command -v brew >/dev/null || return 0
  HOMEBREW_PREFIX=$(brew --prefix)
  export HOMEBREW_PREFIX
}

# Gets everything ready that a build needs, and the named Debian packages, or exits.
prepare_build() {
  require_swift
  .ci/apt-install "$@"
  use_homebrew_libraries
}
