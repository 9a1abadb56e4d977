# On a screen too short for NOW, the header names the workloads that keep the cluster from converging.
size 200 20
run --paused
see PAUSE
press j f N
see marks worker-2 NotReady
press N
see out of their Services
press N
see not converged: cache 1/2 ready
# With room for NOW, that line names the cause.
resize 200 60
see NOW | 1 of 2 pods ready | worker-2 is off
