# The name of a kind opens a list that follows the cluster.
see PAUSE
press :
type deploy
press enter
see NAME | READY | UP-TO-DATE | AVAILABLE
see web | 6/6
press :
type scale deploy web --replicas=9
press enter
see web | 6/9
press >
see web | 9/9
press esc j enter
see 9 desired
press :
type svc -A
press enter
see services in all namespaces
see default | kubernetes | ClusterIP
press esc
gone ClusterIP
