# After a plain restore a Service has no endpoints, and the answer names the stale caches.
run --paused
see PAUSE
type :etcdctl snapshot save $DIR/b.db
press enter
see Snapshot saved
type :delete deploy web
press enter
see deleted
press >
type :etcdutl snapshot restore $DIR/b.db
press enter
see Confirm
press y
type :goto 100s
press enter
see PAUSE | 0:01:40
press 7 G k w
see All requests to web fail | caches still hold
