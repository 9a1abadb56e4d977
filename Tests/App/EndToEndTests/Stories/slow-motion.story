# At the guided pace, waits run quickly and each step has a caption.
see PAUSE
press a j f space
see GUIDED
see no heartbeat came
press space
see PAUSE
press a
see speed 1x
