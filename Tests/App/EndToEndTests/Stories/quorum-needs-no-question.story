# The key f and a typed fault cost the quorum at once, since that can be undone.
run --paused --masters 3 --workers 1
see PAUSE
press 5 f l f
see NO ETCD QUORUM
press backspace
gone NO ETCD QUORUM
type :fail etcd/master-3
press enter
see NO ETCD QUORUM
press backspace
gone NO ETCD QUORUM
see 1 fault
