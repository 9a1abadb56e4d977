# An election opens from its step.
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
type fail node/master-2
press enter
press N
see LAST | asks who would vote
press V
see heard from no leader
see votes for itself
see is the leader
