# The pods of a deleted node wait for garbage collection, not for the five-minute toleration.
run --paused
see PAUSE
type :run solo --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'
press enter
see pod/solo created
type :fail cloud/worker-2
press enter
see 1 fault
type :goto 112s
press enter
see PAUSE | 0:01:52
type :why pod/solo
press enter
see waiting for garbage
