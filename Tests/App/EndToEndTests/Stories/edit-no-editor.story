# An editor that is not there is told of, and the dashboard goes on.
set EDITOR=no-such-editor
see PAUSE | no faults
press e
see unable to launch the editor "no-such-editor"
press esc j f
see 1 fault
