# A node's file is edited in its shell, and read again with :ssh and with ssh in the user's shell.
set EDITOR=sed -i s/before/after/
set SHELL=/bin/sh
see PAUSE | no faults
press :
type ssh worker-1
press enter
see Terminal on worker-1
type echo before-edit > note; vi note; echo ended-$?
press enter
see ended-0
press ctrl-d
gone Terminal on
press :
type ssh worker-1 cat note | tr a-z A-Z; exit 3
press enter
see AFTER-EDIT
see exit code 3
press esc !
see kubectl is not set up
type echo piped | ssh worker-1 'cat >> note; wc -l < note; exit 4' > $DIR/out.txt; echo code $? >> $DIR/out.txt; exit
press enter
holds out.txt code 4
see PAUSE | no faults
