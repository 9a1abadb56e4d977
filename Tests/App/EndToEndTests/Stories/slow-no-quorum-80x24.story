# A write without a quorum stops at the leader.
size 80 24
run --paused --masters 3 --workers 2
file orrery/config.yaml
overview: picture
end
see PAUSE
press :
type goto 50s
press enter
see 0:00:50
press :
type fail etcd/master-1
press enter
press :
type fail etcd/master-3
press enter
press :
type create configmap a --server=https://master-2:6443
press enter
see Let time pass
press :
type goto 2m
press enter
see 0:02:00
press :
type request
press enter
see REST call
press end
see stops at the leader
