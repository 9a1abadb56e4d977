# Ctrl-C is a key: it quits from anywhere, well.
see PAUSE
press F
see Faults for
press ctrl-c
ends 0
