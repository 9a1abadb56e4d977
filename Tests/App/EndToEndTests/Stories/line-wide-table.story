# A wide table keeps one line per row and scrolls sideways.
see PAUSE
press :
type get pods -o wide
press enter
see Scroll sideways
gone READINESS GATES
press l l l l l
see NODE | READINESS GATES
