# The right button opens the harm menu of what it hits; a click outside leaves it.
size 120 40
see PAUSE
mouse right 5 9
see Faults for
mouse press 0 39
gone Faults for
