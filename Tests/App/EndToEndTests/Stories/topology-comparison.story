# Losing two masters costs stacked etcd its quorum, but not external etcd.
run --paused --masters 3 --workers 1
see PAUSE
press g f j f
see NO ETCD QUORUM
press > > >
press :
type topology external
press enter
see What stacked etcd and external etcd cost
see kubectl | down
see kubectl | unreliable | ok
press page-down
see etcd quorum | LOST, 1 of 3 | yes, 3 of 3
see API servers | 0 of 3 ready | 1 of 3 ready
see scheduler | no leader | leader master-3
