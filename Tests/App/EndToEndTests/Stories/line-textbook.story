# Commands from textbooks work, or name their replacement.
see PAUSE
press :
type etcdctl snapshot restore b.db
press enter
see etcdutl snapshot restore b.db
press :
type get --raw /api/v1/namespaces/default
press enter
see "kind":"Namespace"
press :
type get nodes -v=6
press enter
see verb="GET"
see /api/v1/nodes
press :
type kubectl help
press enter
see a Service for a deployment
