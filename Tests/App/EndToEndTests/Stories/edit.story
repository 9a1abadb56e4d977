# An object is edited as YAML in the person's own editor, and the cluster follows.
size 120 40
set EDITOR=sed -i /^..replicas:/s/[0-9]$/5/
see PAUSE | no faults
press :
type edit deployment web
press enter
see deployment.apps/web edited
press esc :
type goto 90s
press enter
see 7 of 7 ready
