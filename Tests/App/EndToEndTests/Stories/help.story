# The help says what this is, lists every key, and is narrowed by typing.
see PAUSE
press ?
see the keys that work here
press ?
see A simulated Kubernetes cluster
see Run or pause
press /
type fault
see Fault menu
gone Bookmarks
press enter ?
gone Help: keys
