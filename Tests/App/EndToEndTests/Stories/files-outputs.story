# Outputs on the command line replace their own type, and other files only with --force.
file notes.txt
my notes
end
see PAUSE
press :
type record $DIR/notes.txt
press enter
see is not a recording
press :
type cast $DIR/notes.txt
press enter
see is not an Orrery asciicast
press :
type export $DIR/notes.txt
press enter
see is not an Orrery screenshot
holds notes.txt my notes
press :
type export $DIR/notes.txt --force
press enter
holds notes.txt no faults
press j f
see 1 fault
press :
type export $DIR/notes.txt
press enter
holds notes.txt 1 fault
