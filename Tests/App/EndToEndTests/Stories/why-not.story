# w on a node that is gone: the chain, its steps, and the world without the cause.
size 120 40
see PAUSE
press j f N
see worker-2 | NotReady | OFF
press :
type goto 3m
press enter
see 0:03:00.0
press w
see Why? worker-2
press w
see loses power
press enter
see A step
press esc G
see Did that cause it?
press r
see without the power loss worker-2 would be Ready
