# The palette finds etcd's tasks by word and puts them on the command line.
see PAUSE
press g ctrl-k
type snapshot
see Save a snapshot
see Restore from a snapshot
press enter
see :etcdctl snapshot save backup.db
press esc
