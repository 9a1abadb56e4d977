# An API server is overloaded: kubectl has to wait.
run --paused --masters 1 --workers 1
see PAUSE
press :
type fail process/master-1/kube-apiserver overload 2s
press enter
see is overloaded: 2s per request
press :
type get nodes
press enter
see kubectl get nodes
# The answer takes more than two seconds, so the command follows the clock.
press space
see worker-1 | Ready
