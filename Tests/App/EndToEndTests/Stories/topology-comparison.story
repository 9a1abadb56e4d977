# Losing two masters costs stacked etcd its quorum, but not external etcd.
run --paused --masters 3 --workers 1
see PAUSE
press g f j f
see y Confirm | Esc Cancel
press y > > >
press :
type topology external
press enter
see replaying with external etcd
see PAUSE
press B j enter
see etcd quorum | yes, 3 of 3 | LOST, 1 of 3
see API | up, 1 of 3 | DOWN
see scheduler | leader master-3 | no leader
