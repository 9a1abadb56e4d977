# A drain that a budget blocks stands at a pause, goes on beside the command that mends it, and is stepped to its end.
size 120 40
run --masters 1 --workers 2
see RUN
type :create pdb web --selector=app=web --min-available=6
press enter
see web created
type :drain worker-2 --ignore-daemonsets
press enter
see waiting for a disruption budget
see The disruption budget web needs 6
press space
see PAUSE
see Let time pass
press esc
type :patch pdb web -p '{"spec":{"minAvailable":0}}'
press enter
see web patched
see drain worker-2 | waiting for a disruption budget
repeat N so far
press L
see node/worker-2 drained
see PAUSE
