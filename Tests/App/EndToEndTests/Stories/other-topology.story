# The same scenario with etcd on hosts of its own, beside the one on the masters.
size 120 40
see PAUSE
press j f
see 1 fault
press B
see To start a branch
see With external etcd
press enter
see stacked etcd | external etcd
press esc
see etcd external
press 5
see etcd-1
press B
see Branches
see etcd external (here)
see With stacked etcd
press down
press enter
see branched at 0:00:00
see faults | 1 | 1
