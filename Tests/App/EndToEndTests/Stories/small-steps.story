# After a scale, one reconcile a key; then a single message.
size 120 40
see PAUSE
press 6
see R Next reconcile
type :scale deployment web --replicas 7
press enter
see deployment.apps/web scaled
press esc R
see LAST | The Deployment controller scales
press ;
see after | on master-1
