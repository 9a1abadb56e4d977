# On a screen too short for NOW, the header names the pod that keeps the cluster from converging.
size 200 20
run --paused
see PAUSE
press j f N
see not converged: worker-2 NotReady
press N
see is no longer ready
press N
see not converged | is not ready
# With room for NOW, that line names it.
resize 200 60
see NOW | worker-2 is off | is not ready
