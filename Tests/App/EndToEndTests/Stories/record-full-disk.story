# A recording that finds the disk full is reported at once, and is an error on exit.
link mine.yaml /dev/full
see PAUSE
press :
type record $DIR/mine.yaml
press enter
see No space left on device
press j f
see 1 fault
press q
ends 2
