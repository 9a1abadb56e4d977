# Nodes join and leave by key, palette and command, and the recording replays.
size 120 40
see PAUSE
type :record $DIR/nodes.yaml
press enter J
see Add a worker node
press w
see worker-3 is booting
press ctrl-k
type add a master
see Add a master node
press enter
see master-2 is booting
press > > >
see worker-3 | Ready
see master-2 | Ready
type :node remove worker-3
press enter
see worker-3 is leaving
press q
replays nodes.yaml
