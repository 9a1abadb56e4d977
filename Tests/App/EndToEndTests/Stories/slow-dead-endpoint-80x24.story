# A request to a Service stops at a dead endpoint.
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
type fail node/worker-2
press enter
press :
type request web
press enter
see the address of the
press right
see kube-proxy
press right
see its machine is off
