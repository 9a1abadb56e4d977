# A probe that is not there cannot fail, so the menu leaves it out.
size 120 40
see PAUSE | no faults
press 4 F
see Bad image
gone probe
press r
see press a listed key
press esc
