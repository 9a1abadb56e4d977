# A bug of the engine's own where nothing is recorded: how to keep it next time.
# The trap lies beyond what NEXT looks ahead to, so that only :goto reaches it.
size 200 60
set SWIFT_BACKTRACE=enable=no
set ORRERY_TRAP_AT=1h
see PAUSE
press :
type goto 61m
press enter
see a bug in the program ended it | --record
restored
dies
