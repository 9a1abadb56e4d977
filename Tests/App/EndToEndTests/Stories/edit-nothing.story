# `e` opens what is selected in the editor; who leaves it as it is has changed nothing.
set EDITOR=true
see PAUSE | no faults
press e
see kubectl edit node
see Edit cancelled, no changes made.
press esc j f
see 1 fault
