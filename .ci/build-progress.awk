# Prints how many percent of a build's time have passed. SwiftPM's own counter says little, because
# it counts the largest module and the smallest file alike.
#   awk -v cores=N -f build-progress.awk PLAN LOG

# A build lasts until the cores have done all its work, and its longest chain of modules has ended.
function duration(work, longestChain) {
  return work / cores > longestChain ? work / cores : longestChain
}

FILENAME == ARGV[1] {
  split($0, field, "\t")
  cost[field[3]] = field[1] + 0
  chain[field[3]] = field[2] + 0
  next
}

# SwiftPM prints "[7/90] Compiling MODULE FILE" when it has compiled a Swift module or a C file.
$2 == "Compiling" {
  isDone[$3] = 1
  isDone[$3 " " $4] = 1
}

END {
  for (step in cost) {
    work += cost[step]
    if (chain[step] > longestChain) longestChain = chain[step]
    if (step in isDone) continue
    workLeft += cost[step]
    if (chain[step] > longestChainLeft) longestChainLeft = chain[step]
  }
  shareLeft = work ? duration(workLeft, longestChainLeft) / duration(work, longestChain) : 1
  # The linker has the last percent.
  print int(99 * (1 - shareLeft))
}
