# Ctrl-C stops a watch, and the dashboard keeps running.
see PAUSE
press :
type get pods -w
press enter
see Ctrl-C stops
press ctrl-c
see interrupted
press esc
press :
type get nodes
press enter
see NAME | STATUS | ROLES
