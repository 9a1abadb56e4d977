# The first session on a small screen: every step is found in what the bottom line says.
see Try: select worker-2 and press f
press j f
see worker-2 loses power
press esc
see Try: press N: who notices that worker-2 is gone
press N
see worker-2 | NotReady | OFF
press esc
see Try: press C
press w
see Why? worker-2
see you powered off worker-2
press w
see heartbeat
press esc :
type goto 8m
press enter
see 0:08:00.0
see Try: press f to power worker-2 on
press [
see PAST | no faults
press esc
see Try: :drain worker-2 before it fails
press :
type drain worker-2
press enter
see waiting for pod/
press >
see node/worker-2 drained
press esc
see Try: press B to compare this branch
press B
see Compare with the current branch
press end up enter
see Differences
see pods Pending
