# The command line lists the simulator's commands.
see PAUSE
press :
see fail | inject a fault
press tab tab
see :heal
press ctrl-c
press :
type help
press enter
see Simulator commands
see goto | jump to a time
press :
type keys
press enter
see Next non-heartbeat write
see Forward 10 s
