# Reads the output of `swift test`.
#   awk -v show=progress -v total=N -f test-log.awk LOG  prints the share of N tests that has ended
#   awk -v show=result -v status=N -f test-log.awk LOG   prints the failures and the closing line

BEGIN { tailLength = 30 }

{ tail[NR % tailLength] = $0 }

# An event is a symbol and a sentence. The lines up to the next event belong to it.
/^[^ -~]+ +(Test|Suite) / {
  isShown = / recorded an issue| failed after /
  if (/^[^ ]+ +Test run with [0-9]+ test/) {
    closingLines = closingLines $0 "\n"
    isShown = 0
  } else if (/^[^ ]+ +Test / && !/^[^ ]+ +Test case /) {
    if (/ started\.$/) started++
    if (/ skipped(\.$|: ")/) skipped++
    if (/ passed after /) passed++
    if (/ failed after /) failed++
    if (/ skipped: "needs /) lackSomething++
  }
}

/Fatal error: |Precondition failed|\*\*\* (Signal|Program crashed)|^error: / { isShown = 1 }

isShown && show == "result" && status != 0 {
  print
  shown++
}

END {
  # Tests that run side by side may all report near the end.
  if (show == "progress" && started > 1 && passed + failed == 0) {
    printf "Testing: %d started, and results come near the end\n", started
    exit
  }
  if (show == "progress") {
    # Skipped tests take no time, so they count neither as work done nor as work to do.
    toRun = total - skipped
    share = toRun > 0 ? int(100 * (passed + failed) / toRun) " %, " : ""
    printf "Testing: %s%d passed%s\n", share, passed, failed ? ", " failed " failed" : ""
    exit
  }
  isUnexplained = status != 0 && !shown
  for (i = NR - tailLength + 1; isUnexplained && i <= NR; i++) {
    if (i > 0) print tail[i % tailLength]
  }
  if (lackSomething) print "Skipped for lack of a tool or an input: " lackSomething
  printf "%s", closingLines
}
