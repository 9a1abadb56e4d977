# The header names the pod that keeps the cluster from converging.
size 200 60
run --paused
see PAUSE
press j f N
see not converged: worker-2 NotReady
press N N
see not converged | is not ready
