# shellcheck shell=bash disable=SC2034  # The scripts that source this file use its variables.
# Reads the table of the tests' parts.

part_names() { awk '/^[a-z]/ { print $1 }' .ci/parts.txt; }

part_minutes() { awk -v name="$1" '$1 == name { print $2 }' .ci/parts.txt; }

require_part() {
  part_names | grep -xF -- "$1" >/dev/null && return
  echo "There is no part \"$1\". Expected one of: $(part_names | paste -sd ' ' -)" >&2
  exit 2
}

# select_part NAME: sets `selection` to the arguments of swift test that choose its suites.
# It starts no process. The tests could inherit it as a zombie, which makes an exit test hang.
select_part() {
  local name minutes patterns earlier=
  while read -r name minutes patterns; do
    [[ $name = [a-z]* ]] || continue
    [ "$name" != "$1" ] || break
    earlier+=${earlier:+|}$patterns
  done <.ci/parts.txt
  selection=(--filter "^($patterns)")
  [ -z "$earlier" ] || selection+=(--skip "^($earlier)")
}
