# The first session where no other worker has room: the lost pods' successors stay Pending.
run --workers 1 --paused
see Try: select worker-1 and press f
press f
see worker-1 loses power
press :
type goto 8m
press enter
see 0:08:00.0
press esc
press 4 /
type Pending
press enter w
see Why?
press w
see untolerated taint
press esc [
see PAST | no faults
press :
type drain worker-1
press enter
see waiting for pod/
press >
see node/worker-1 drained
press esc B
see Compare with the current branch
press end up enter
see if you do nothing more
press page-down
see pods Pending
press page-down
see Differences
