# Lists the steps that a build has to take, from SwiftPM's manifest.
#   awk -v products=REGEX -f build-plan.awk CHANGED_FILES MANIFEST
# Each line has a step's cost, the cost of the longest chain of steps that starts with it, and its
# name as SwiftPM prints it. The unit of cost is a byte of Swift, compiled without optimisation.

BEGIN {
  optimiserFactor = 5
  costOfModule = 30000
  costOfCFile = 10000
}

# Splits a line such as `inputs: ["a","b"]`, and returns the number of items.
function splitList(line, items) {
  sub(/^[^[]*\["/, "", line)
  sub(/"\]$/, "", line)
  return split(line, items, /","/)
}

function exists(path,    line, status) {
  status = (getline line < path)
  close(path)
  return status >= 0
}

function size(path,    line, bytes) {
  while ((getline line < path) > 0) bytes += length(line)
  close(path)
  return bytes
}

function isOutdated(step,    input, count, i) {
  if (!exists(result[step])) return 1
  count = splitList(inputs[step], input)
  for (i = 1; i <= count; i++) {
    if (input[i] in changed) return 1
  }
  return 0
}

# A module's inputs include the modules that it imports indirectly, so one level is enough.
function importsAny(step, steps,    other) {
  for (other in steps) {
    if ((step, other) in imports) return 1
  }
  return 0
}

function costOf(step,    input, count, i, bytes) {
  if (!(step in isModule)) return costOfCFile
  count = splitList(inputs[step], input)
  for (i = 1; i <= count; i++) {
    if (input[i] ~ /\.swift$/) bytes += size(input[i])
  }
  return costOfModule + bytes * (isOptimised[step] ? optimiserFactor : 1)
}

function chainFrom(step,    other, longest) {
  if (step in chain) return chain[step]
  for (other in cost) {
    if ((other, step) in imports && chainFrom(other) > longest) longest = chainFrom(other)
  }
  chain[step] = cost[step] + longest
  return chain[step]
}

NR == FNR { changed[$0] = 1; next }

/^  "/ { step++; isWanted = $0 ~ ("^  \"C\\.(" products ")-.*\\.(exe|test)\":$") }

/^    inputs: / {
  inputs[step] = $0
  for (i = isWanted ? splitList($0, paths) : 0; i > 0; i--) isLinked[paths[i]] = 1
}

/^    outputs: / {
  count = splitList($0, paths)
  object[step] = paths[1]
  result[step] = paths[count]
  maker[paths[count]] = step
}

/^    description: "Compiling Swift Module / {
  split($0, quoted, "'")
  name[step] = quoted[2]
  isModule[step] = 1
  next
}

/^    description: "Compiling / {
  name[step] = $0
  gsub(/^[^"]*"Compiling |"$/, "", name[step])
}

# Of several optimisation flags, the last one counts.
/^    args: / { isOptimised[step] = $0 ~ /"-O"/ && $0 !~ /"-O".*"-Onone"/ }

END {
  for (step in name) {
    if (!(object[step] in isLinked)) continue
    needed[step] = 1
    if (isOutdated(step)) outdated[step] = 1
    for (i = splitList(inputs[step], paths); i > 0; i--) {
      if (paths[i] ~ /\.swiftmodule$/) imports[step, maker[paths[i]]] = 1
    }
  }
  for (step in needed) {
    if (step in outdated || importsAny(step, outdated)) cost[step] = costOf(step)
  }
  for (step in cost) printf "%d\t%d\t%s\n", cost[step], chainFrom(step), name[step]
}
