# After a scale, one reconcile a key; then the request that it made, as a single message.
size 120 40
see PAUSE
press 6
see R Next reconcile
type :scale deployment web --replicas 7
press enter
see deployment.apps/web scaled
press esc R
see after | deployment-controller
press ;
see after | controller manager on master-1 to API server on master-1
