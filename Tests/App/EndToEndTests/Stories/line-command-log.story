# A short result is docked, and the panes stay visible.
see PAUSE
press :
type scale deploy web --replicas=9
press enter
see Command log | L Show all
see deployment.apps/web scaled
press >
see 11 of 11 ready
press esc
gone Command log
press L
see $ kubectl scale deploy web
