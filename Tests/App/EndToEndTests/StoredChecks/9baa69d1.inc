mv state stored; mkdir course desk
named=2027-01-08-1226 unnamed=2027-01-08-1227 carried=2027-01-05-1205/revision-13
# Opening saved work rewrites it, so each check starts from the state as it was stored.
fresh() { rm -rf state; cp -r stored state; }
# on RUN BRANCH: a fresh state, in which that branch of the run is the open one.
on() { fresh; sed -i -E "s/\"current\" : [0-9]+/\"current\" : $2/" "state/orrery/runs/$1/run.json"; }
# marks FILE COLUMN=VALUE...: the gradebook has these cells for that learner's file.
marks() {
  open "$1" "$ORRERY" grade --gradebook "$1"
  grep -v '^orrery: ' out | tr -d '"\r' |
    awk -F, 'NR == 1 { split($0, name) } NR == 2 { for (i = 2; i <= NF; i++) print name[i] "=" $i }' >cells
  for cell in "${@:2}"; do grep -qxF -- "$cell" cells || fail "no \"$cell\""; done
}
# dashboard NAME FOLDER 'ARGUMENTS'. After `await`, the screen is what `has` and `lacks` search.
dashboard() { what=$1; fresh; t new -d -x 120 -y 36 -c "$top/$2" "'$ORRERY' $3"; }

maps='get configmaps -o jsonpath={range.items[*]}{.metadata.name}={.data.load}{.data.port},{end}'
# What the Deployment asks for, and how many pods its ReplicaSet has made.
wanted='get deployment ferry -o jsonpath=wanted={.spec.replicas},'
made='get replicasets -l app=ferry -o jsonpath=made={.items[0].status.replicas},'

# second_try NAME 'ARGUMENTS': all inputs of the branch "second try", and its actions one by one.
second_try() {
  local name=$1 start=$2
  fresh; open "$name" typed course "$start" "$maps" "$wanted" "$made" 'cat /opt/note.txt' \
    'ssh worker-1 cat /root/note'
  has cargo=timber, manifest=north, rescued=rope, wanted=3, made=2, '^\W*run-note' '^\W*node-note'
  lacks mistake= afterthought=
  # The third pod comes only when the loop is released.
  fresh; open "$name, held loop" typed course "$start" 'goto +30s' "$made"; has made=2,
  fresh; open "$name, released" typed course "$start" 'heal loop/replicaset' 'goto +30s' "$made"; has made=3,
  fresh; open "$name, one undo" typed course "$start" undo "$wanted" 'ssh worker-1 cat /root/note'
  has wanted=2, '^\W*node-note'
  fresh; open "$name, three undos" typed course "$start" undo undo undo "$maps" \
    'scale deployment ferry --replicas=4' 'goto +30s' "$made"
  has rescued=rope, made=4,
  fresh; open "$name, four undos" typed course "$start" undo undo undo undo "$maps"
  has manifest=north,; lacks rescued=rope,
}

check_named() {
  local start='--resume tuesday --paused'
  fresh; open 'list of runs' "$ORRERY" runs; has '\btuesday\b' '\bmonday\b' "$unnamed"
  second_try 'named run' "$start"
  fresh; open 'named run, branches' typed course "$start" branches
  has 'second try' 'create configmap mistake' 'create configmap afterthought'
  fresh; open 'named run, redo' typed course "$start" redo "$maps"
  has afterthought=salt, rescued=rope,
  on "$named" 0; open 'named run, first undone branch' typed course "$start" "$maps" "$wanted"
  has cargo=timber, mistake=sand, wanted=2,; lacks manifest=
  # It was left paused on the map, so --resume alone must come back to both.
  dashboard 'named run, place and bookmarks' course '--resume tuesday'
  await worker-2 && { t send-keys "'"; await Held && await Loaded; t send-keys Escape; sleep 1; line quit; }
  close; cat state/orrery/runs/"$named"/{,revision-*/}run.json 2>/dev/null | tr -d ' \n' | sed 's/.*"leftAs"//' >out
  has '"isPaused":true' '"view":"(topology|map)"'
}

check_unnamed() {
  local start="--resume $unnamed --paused" objects='get configmaps,namespaces,pods -A -o name'
  local node='get node worker-1 -o jsonpath=node={.metadata.labels.bank},{.spec.unschedulable},'
  local raft='get pod raft -n canal -o jsonpath=raft={.spec.nodeName},'
  fresh; open 'unnamed run' typed course "$start" "$objects" "$node" "$raft" branches
  has namespace/canal pod/tug configmap/latest node=left,, raft=, upstream outside '\bmain\b'
  lacks configmap/first-draft
  fresh; open 'unnamed run, released' typed course "$start" 'heal loop/scheduler' 'goto +30s' "$raft"
  has raft=worker-1,
  fresh; open 'unnamed run, one undo' typed course "$start" undo "$objects"
  has pod/raft; lacks configmap/latest
  on "$unnamed" 1; open 'unnamed run, branch before the rewind' typed course "$start" "$objects" "$node"
  has pod/tug pod/etcd-master-1 node=,true,; lacks pod/raft
  on "$unnamed" 2; open 'unnamed run, external etcd' typed course "$start" "$objects" "$node" 'etcdctl member list'
  has pod/tug node=right,, '\betcd-1\b'; lacks pod/etcd-master-1
  on "$unnamed" 0; open 'unnamed run, before starting over' typed course "$start" "$objects"
  has configmap/first-draft; lacks namespace/canal
  dashboard 'unnamed run, bookmark' course "--resume $unnamed"
  await worker-1 && { t send-keys "'"; await Moored; }; close
  # It was left paused, after the pod raft and before the ConfigMap latest.
  dashboard 'unnamed run, moment' course "--resume $unnamed"
  await worker-1 && {
    line 'get configmaps,pods -A -o name --field-selector metadata.namespace!=kube-system'
    await pod/raft && lacks configmap/latest
  }; close
}

check_carried() {
  local start='--resume monday --paused'
  fresh; open 'carried run' typed course "$start" "$maps" 'ssh worker-1 cat /root/note' branches
  has cargo=timber, manifest=north, carried=tar, '^\W*node-note' 'create configmap mistake' 'create configmap dropped'
  lacks dropped=
  on "$carried" 1; open 'carried run, branch in the journal' typed course "$start" "$maps"
  has carried=tar, dropped=ash,
  on "$carried" 0; open 'carried run, branch in the older file' typed course "$start" "$maps"
  has mistake=sand,; lacks manifest=
  dashboard 'carried run, bookmarks' course "$start"
  await worker-2 && { t send-keys "'"; await 'No scheduler' && await Loaded; }; close
}

check_recording() {
  # One of its commands failed when it was recorded, which must not count as a lost input.
  cat recording.yaml - >later.yaml <<'Y'
  - expect: {field: {kind: configmap, name: cargo, path: data.load, equals: timber}}
  - expect: {field: {kind: configmap, name: rescued, path: data.load, equals: rope}}
  - expect: {object: {kind: configmap, name: mistake, present: false}}
  - expect: {object: {kind: configmap, name: afterthought, present: false}}
  - expect: {pods: {selector: app=ferry, count: 2}}
  - {ssh: worker-1, run: cat /root/note, output: node-note}
  - heal: loop/replicaset
  - expect: {pods: {selector: app=ferry, ready: 3}, within: 1m}
Y
  open 'recording' "$ORRERY" run later.yaml; lacks 'not applied' 'perhaps'
  second_try 'recording, opened' '../recording.yaml --paused'
}

check_lecture() {
  marks lecture-answers.yaml 'architecture Q1=c*' 'architecture Q2=a' 'architecture Q3=' 'architecture Q5=a*' \
    'architecture right=2'
  # Only at the stored beat does db have a node without running.
  dashboard 'lecture, beat' desk --resume
  await '\bdb\b' && {
    line 'get pod db -o jsonpath=at={.spec.nodeName},{.status.phase},'; await 'at=[a-z0-9-]*,[A-Za-z]*,' &&
      has at=worker-3,Pending,
  }; close
  # The next step stores the place again, and the prediction must still be in it.
  dashboard 'lecture, prediction' desk --resume
  await '\bdb\b' && {
    t send-keys NPage
    eventually grep -qsrE --include=lesson.json '"beat" *: *4\b' state/orrery
    cat state/orrery/lesson-work/*/lesson.json >out; has '"choice" *: *0\b'
  }; close
  dashboard 'lecture, scene and files' desk 'lesson architecture'
  await 'disk=ssd' && holds /opt/note.txt lecture-note; close
}

check_lesson() {
  fresh; open 'lesson' "$ORRERY" lesson lesson.yaml --check --screens --present
  has 'Only the first' 'Sailing 1, ordered 2' 'The order is in the book' 'The slipway stays empty' 'The fleet sails'
  marks lesson-answers.yaml 'harbour Q1=c*' 'harbour T2=yes' 'harbour T3=yes' 'harbour T4=no' 'harbour right=1' \
    'harbour solved=2'
  # The stored verdict: on another revision it counts, although this copy's attempt would no longer solve the task.
  sed -E 's/^engineRevision: .*/engineRevision: 12/; s/timber/sand/g' lesson-answers.yaml >verdict.yaml
  marks verdict.yaml 'harbour T3=yes' 'harbour T4=no'
  # The attempts are all there too. The unsolved one solves a task that asks for the one replica that it made.
  sed 's/app=tug, ready: 2/app=tug, ready: 1/' lesson.yaml >easier.yaml
  open 'lesson, attempts' "$ORRERY" grade --csv --lesson easier.yaml lesson-answers.yaml
  has 'c\*"?,"?yes"?,"?yes"?,"?yes'
  dashboard 'lesson, place and files' . 'lesson lesson.yaml'
  await 'second ferry|order is still|nothing on board|Nothing moves|your ships' && has 'Nothing moves' &&
    holds /opt/note.txt lesson-note; close
}

check_drill() {
  fresh; marks drill-answers.yaml 'drill scheduling-1=100' 'drill task-configmap=25'
  open 'drill results' "$ORRERY" grade --csv drill-answers.yaml
  has '"scheduling-1",3,false,solved,0,1,801,100' '"task-configmap",1,false,gave up,0,0,0,25'
  open 'unfinished drill' typed . 'drill --resume' \
    'get configmap settings -n saturn -o jsonpath=kept={.data.colour}' 'drill give-up'
  has kept=amber
  open 'unfinished drill, marks' "$ORRERY" grade --csv
  has '"task-configmap",1,false,gave up,[0-9]+,1,[0-9]+,25'
}

check_snapshot() {
  cat >restore.yaml <<'Y'
apiVersion: orrery/v1
kind: Scenario
metadata: {name: restore}
cluster: {masters: 1, workers: 1, seed: 9}
timeline:
  - {etcdutl: snapshot status snapshot.db -w json, output: '"revision":234,"totalKey":254,'}
  - etcdutl: snapshot restore snapshot.db
  - wait: 20s
  - {etcdctl: get /stored/a --print-value-only, output: two}
  - {etcdctl: get /stored/a --rev=231 --print-value-only, output: one}
  - {etcdctl: get /stored/ --prefix --count-only -w fields, output: '"Count" : 1'}
  - etcdutl: snapshot restore snapshot.db --bump-revision 1000000 --mark-compacted
  - wait: 60s
  - {kubectl: "get configmap cargo -o jsonpath={.data.load}", output: timber}
  - {kubectl: "get secret papers -o jsonpath={.data.seal}", output: d2F4}
  - expect: {deployment: ferry, available: 1, within: 10m}
Y
  open 'snapshot' "$ORRERY" run restore.yaml
}
