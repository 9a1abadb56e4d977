# A request succeeds with every master off.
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
type fail node/master-1
press enter
press :
type fail node/master-2
press enter
press :
type fail node/master-3
press enter
press :
type request web
press enter
see the address of the
press right right
see answers. The request has passed
