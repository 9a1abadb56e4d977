# A click selects, a second one opens.
size 120 40
see PAUSE
click ● worker-2
press y
see Offered to the terminal
holds state/orrery/clip worker-2
click ● worker-2
see powered on
press esc
gone powered on
