# A Binding goes from the scheduler to its commit, and back.
size 200 50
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
type scale deployment web --replicas=7
press enter
see scaled
press esc
press N
see LAST | Deployment controller
press N
see LAST | ReplicaSet controller
press N
see LAST | scheduler picks
press V
see /binding
press right
see step 2 of
press left
see step 1 of
press space
see Every write goes through the leader
see so the leader commits it
press esc
see LAST | scheduler picks
