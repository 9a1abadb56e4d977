#!/bin/bash
# Checks that the data in Tests/Stored/RELEASE opens whole, in a copy. RELEASE.inc has the checks.
#   ORRERY=BINARY check.sh RELEASE [PART...]
# shellcheck disable=SC2317  # The releases' files call the functions.
set -u
ORRERY=$(realpath "${ORRERY:?set ORRERY to the binary}")
checks=$(realpath "$(dirname "$0")") release=$1
shift
top=$(realpath "$(mktemp -d)")
cp -r "$checks/../../../Stored/$release"/. "$top"
chmod -R u+w "$top"
cd "$top" || exit 2
export HOME=$top TMPDIR=$top XDG_CONFIG_HOME=$top XDG_STATE_HOME=$top/state LANG=C.UTF-8
grep -rlIZ @HERE@ . | xargs -0r sed -i "s|@HERE@|$top|g"

started='' what='' wrong=0
t() { tmux -u -S "$top/tmux" -f /dev/null "$@"; }
trap '[ -z "$started" ] || kill $started; t kill-server 2>/dev/null; sleep 0.5; rm -rf "$top"' EXIT
trap : PIPE

fail() { echo "wrong: $what: $1"; wrong=1; }
open() { what=$1; shift; "$@" >out 2>&1 || fail "exit code $?"; }
has() { for text; do grep -qE -- "$text" out || fail "no \"$text\""; done; }
lacks() { for text; do ! grep -qE -- "$text" out || fail "found \"$text\""; done; }

# typed FOLDER ARGUMENTS LINE...
typed() {
  local arguments
  read -ra arguments <<<"$2"
  mkdir -p "$1"
  printf '%s\n' "${@:3}" quit | (cd "$1" && "$ORRERY" "${arguments[@]}" --plain)
}

# dashboard WHAT FOLDER ARGUMENTS
dashboard() { what=$1; mkdir -p "$2"; t new -d -x 120 -y 36 -c "$top/$2" "'$ORRERY' $3"; }

eventually() {
  local end=$((SECONDS + 60))
  until "$@"; do
    [ "$SECONDS" -lt "$end" ] || { fail "never: $*"; return 1; }
    sleep 0.2
  done
}
shows() { t capture-pane -p >out 2>&1 && grep -qE -- "$1" out; }
await() { eventually shows "$1"; }
line() { t send-keys :; sleep 0.3; t send-keys -l -- "$1"; sleep 0.3; t send-keys Enter; }
holds() { line "echo got: \$(cat $1) end"; await 'got: [^$]*end' && has "got: $2 end"; }
close() {
  local pid
  pid=$(t display -p '#{pane_pid}' 2>/dev/null) || return
  t kill-server
  while ps -o stat= -p "$pid" | grep -qv Z; do sleep 0.1; done
  sleep 0.5
}

# The digest by which Orrery names a file in its state folder. It depends on the copy's path.
name_for() {
  local z=$((0xCBF29CE484222325)) byte
  for byte in $(printf %s "$1" | od -An -v -tu1) $(printf %s "$1" | wc -c); do
    ((z = (z ^ byte) * 0x100000001B3, z ^= z >> 29 & (1 << 35) - 1))
  done
  ((z = (z ^ (z >> 30 & (1 << 34) - 1)) * 0xBF58476D1CE4E5B9, z = (z ^ (z >> 27 & (1 << 37) - 1)) * 0x94D049BB133111EB))
  printf %x $((z ^ (z >> 31 & (1 << 33) - 1)))
}

# shellcheck source=/dev/null
source "$checks/$release.inc"
parts=("$@")
[ $# -gt 0 ] || mapfile -t parts < <(sed -n 's/^check_\([a-z_]*\)().*/\1/p' "$checks/$release.inc")
for part in "${parts[@]}"; do "check_$part"; done
exit $wrong
