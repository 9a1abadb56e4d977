# A deletion is waited for as time passes; the namespace that was set holds afterwards.
size 120 40
see PAUSE
press :
type delete deployment cache --cascade=foreground
press enter
see deployment.apps "cache" deleted from default namespace
see waiting for deployment/cache to be gone
press >
gone waiting
press esc :
type get pods -l app=cache
press enter
see No resources found in default namespace.
press esc :
type config set-context --current --namespace=kube-system
press enter
see Context "kubernetes-admin@kubernetes" modified.
press esc :
type k get pods
press enter
see kube-scheduler-master-1
