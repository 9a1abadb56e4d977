# shellcheck source=/dev/null
source "$checks/class.inc"
mv state stored; mkdir course lectern
named=2027-01-09-2211 unnamed=2027-01-09-2211-2
# Opening saved work rewrites it, so each check starts from the state as it was stored.
fresh() { rm -rf state; cp -r stored state; }
# on RUN BRANCH: a fresh state, in which that branch of the run is the open one.
on() { fresh; sed -i -E "s/\"current\" : [0-9]+/\"current\" : $2/" "state/orrery/runs/$1/run.json"; }
# marks 'ARGUMENTS' ROW:COLUMN=VALUE...: the gradebook has these cells. Row 1 is the first learner.
marks() {
  local arguments; read -ra arguments <<<"$1"
  open "grade $1" "$ORRERY" grade --gradebook "${arguments[@]}"
  grep -v '^orrery: ' out | tr -d '"\r' |
    awk -F, 'NR == 1 { split($0, name) } NR > 1 { for (i = 1; i <= NF; i++) print NR - 1 ":" name[i] "=" $i }' >cells
  for cell in "${@:2}"; do grep -qxF -- "$cell" cells || fail "no \"$cell\""; done
}
# dashboard NAME FOLDER 'ARGUMENTS'. After `await`, the screen is what `has` and `lacks` search.
dashboard() { what=$1; fresh; t new -d -x 120 -y 36 -c "$top/$2" "'$ORRERY' $3"; }

maps='get configmaps -o jsonpath={range.items[*]}{.metadata.name}={.data.kind},{end}'
address='get service cart -o jsonpath=address={.status.loadBalancer.ingress[0].ip},'

check_named() {
  local start='--resume wednesday --paused'
  fresh; open 'named run' typed course "$start" "$maps" 'cat /opt/note.txt' 'ssh worker-1 cat /root/note' branches \
    'goto +30s' "$address"
  has grain=rye, seed=barley, gleaned=oats, '^\W*run-note' '^\W*node-note' address=, 'second sowing'
  lacks weeds=thistle, late=millet,
  # The Service gets its address only when the cloud's loop is released.
  fresh; open 'named run, redo and release' typed course "$start" redo "$maps" 'heal all' 'goto +30s' "$address"
  has late=millet, 'address=[0-9]'
  fresh; open 'named run, undo' typed course "$start" undo undo "$maps" 'get services -o name'
  has gleaned=oats, service/kubernetes; lacks service/cart
  on "$named" 0; open 'named run, undone branch' typed course "$start" "$maps"
  has grain=rye, weeds=thistle,; lacks seed=barley,
  dashboard 'named run, bookmarks' course "$start"
  await worker-2 && { t send-keys "'"; await Harvested && has Held; }; close
}

check_unnamed() {
  local start="--resume $unnamed --paused" objects='get configmaps,namespaces,pods -A -o name'
  local node='get node worker-1 -o jsonpath=node={.metadata.labels.side},{.spec.unschedulable},'
  fresh; open 'unnamed run, external etcd' typed course "$start" "$objects" "$node" branches
  has pod/scarecrow node=east,true, outside '\bmain\b'; lacks pod/etcd-master-1
  on "$unnamed" 1; open 'unnamed run, stacked etcd' typed course "$start" "$objects" "$node"
  has pod/scarecrow pod/etcd-master-1 node=,true,; lacks configmap/draft
  on "$unnamed" 0; open 'unnamed run, before starting over' typed course "$start" "$objects"
  has configmap/draft; lacks namespace/field
}

check_recording() {
  # One of its commands failed when it was recorded, which must not count as a lost input.
  cat recording.yaml - >later.yaml <<'Y'
  - expect: {field: {kind: configmap, name: gleaned, path: data.kind, equals: oats}}
  - expect: {object: {kind: configmap, name: weeds, present: false}}
  - expect: {object: {kind: configmap, name: late, present: false}}
  - {ssh: worker-1, run: head /root/note, output: node-note}
  - wait: 20s
  - expect: {field: {kind: service, name: cart, path: status.loadBalancer.ingress, exists: false}}
  - heal: all
  - expect: {field: {kind: service, name: cart, path: status.loadBalancer.ingress, exists: true}, within: 1m}
Y
  open 'recording' "$ORRERY" run later.yaml; lacks 'not applied' 'perhaps'
  # Its last command changes nothing, so only its line shows that it is there.
  has 'get svc,cm'
}

check_sealed() {
  fresh; open 'sealed recording' typed course '../sealed.yaml --paused' "$maps" faults
  has first=flax, last=hemp, 'autoscaler|hpa'
}

check_demo() {
  fresh; open 'saved lesson' "$ORRERY" lesson demo.yaml --check --screens
  has 'Two carts' 'Nobody steers' 'Steering again' '2 pods' 'at least 1s'
}

check_lesson() {
  fresh; open 'lesson' "$ORRERY" lesson lesson.yaml --check --screens
  has 'store flour' 'The ledger agrees' 'Put it back' 'ConfigMap receipt'
  marks lesson-answers.yaml '1:mill Q2=b*' '1:mill T3=yes' '1:mill T4=yes' '1:mill T5=no' '1:mill right=1' '1:mill solved=2'
  open 'lesson, wrong tries' "$ORRERY" grade lesson-answers.yaml; has '\browan\b' '\bmissing\b'
  # The steps are all there too. With only the step that was done, and its finding as typed, scene 5 is solved.
  sed -e '/goal: Ask for the ConfigMap chaff/,$d' -e 's/finding: $(written)/finding: "244"/' lesson.yaml >easier.yaml
  marks '--lesson easier.yaml lesson-answers.yaml' '1:mill T3=yes' '1:mill T4=yes' '1:mill T5=yes'
  dashboard 'lesson, place' . 'lesson lesson.yaml'
  await 'store flour|one sack|bin is empty|is the scheduler|been counted' && has 'been counted'; close
}

# lab FILE SCENE-4: a lesson in the lab's place. Its scene 4 has the lab's cluster, and asks for what is given.
lab() {
  cat >"$1" <<Y
apiVersion: orrery/v1
kind: Lesson
metadata: {name: lab, title: Lab}
cluster: {masters: 3, workers: 2}
scenes:
  - title: What runs where
    say: One.
    steps:
      - {goal: A, commands: kubectl get nodes, finding: three}
      - {goal: B, commands: kubectl get nodes, finding: kube-proxy}
      - {goal: C, commands: kubectl get nodes, finding: etcd}
  - {title: Who starts the control plane, say: Two.}
  - {title: Everything goes through the API server, say: Three.}
  - title: etcd keeps old values
    cluster: new
    setup: [{kubectl: create configmap note --from-literal=text=draft-one}]
    say: Four.
$2
Y
}
patched='{field: {kind: configmap, name: note, path: data.text, equals: draft-two}}'

check_lab() {
  fresh; marks lab-answers.yaml '1:lab T1=yes' '1:lab T2=' '1:lab T4=no' '1:lab solved=1'
  open 'lab, wrong tries' "$ORRERY" grade lab-answers.yaml; has '\bseven\b' '\bkubelet\b' '\b356\b' 'draft-two'
  # The findings, and the moment of each step: the first came before the change, and the second after it.
  lab steps.yaml "    steps:
      - {goal: A, commands: kubectl get nodes, finding: \"356\", that: ${patched/two/one}}
      - {goal: B, commands: kubectl get nodes, finding: \"386\", that: $patched}"
  marks '--lesson steps.yaml lab-answers.yaml' '1:lab T1=yes' '1:lab T4=yes'
  # What the learner did after the last step.
  lab rest.yaml "    task: Leave two notes.
    solution: [{wait: 1s}]
    run:
      - {check: A, that: {value: {file: /root/note, node: master-1}, is: 1}}
      - {ssh: workstation, run: cat /opt/note.txt, output: desk-note}
      - {check: B, that: $patched}"
  marks '--lesson rest.yaml lab-answers.yaml' '1:lab T4=yes'
  dashboard 'lab, place' lectern 'lesson lab'
  await 'ModRevision'; close
  # Only the answers have the half-finished exercise, which goes on at its third step, on its cluster.
  dashboard 'lab, steps' lectern 'lesson lab --answers ../lab-answers.yaml'
  await 'Step 3 of 4' && {
    t send-keys -l 'echo got: $(cat /opt/note.txt) $(kubectl get cm note -o jsonpath={.data.text})'
    t send-keys Enter; await 'got: desk-note draft-two'
  }; close
  marks lab-answers.yaml '1:lab T1=yes' '1:lab T4=no' '1:lab solved=1'
}

check_lecture() {
  fresh; marks lecture-answers.yaml '1:architecture Q1=c*' '1:architecture Q2=a' '1:architecture Q3=' \
    '1:architecture Q5=a*' '1:architecture right=2'
  # Only at the stored beat does db have a node without running.
  dashboard 'lecture, beat' lectern --resume
  await '\bdb\b' && {
    line 'get pod db -o jsonpath=at={.spec.nodeName},{.status.phase},'
    await 'at=[a-z0-9-]*,[A-Za-z]*,' && has at=worker-3,Pending,
  }; close
}

check_drill() {
  fresh; marks drill-answers.yaml '1:drill applications-1=100' '1:drill task-configmap=25'
  open 'drill results' "$ORRERY" grade --csv drill-answers.yaml
  has '"applications-1",7,false,gave up,0,1,0,0' '"applications-1",7,false,solved,7,1,12,100' \
    '"task-configmap",1,false,gave up,0,0,0,25'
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
  - {etcdctl: get /stored/a --rev=216 --print-value-only, output: one}
  - {etcdctl: get /stored/ --prefix --count-only -w fields, output: '"Count" : 1'}
  - etcdutl: snapshot restore snapshot.db --bump-revision 1000000 --mark-compacted
  - wait: 60s
  - {kubectl: "get configmap grain -o jsonpath={.data.kind}", output: rye}
  - {kubectl: "get secret key -o jsonpath={.data.barn}", output: b2Fr}
  - expect: {deployment: cart, available: 1, within: 10m}
Y
  open 'snapshot' "$ORRERY" run restore.yaml
}

check_marks() {
  marks class 1:learner=north '1:lab T1=yes' '1:lab T3=no' '1:lab solved=1' 2:learner=south '2:lab T1=no' '2:lab solved=0'
  open 'class, wrong tries' "$ORRERY" grade class; has '\beleven\b' '\bPUT\b' '\btwelve\b' '\bcontainerd\b'
  # What south did last.
  cat >south.yaml <<'Y'
apiVersion: orrery/v1
kind: Lesson
metadata: {name: lab, title: Lab}
cluster: {masters: 3, workers: 2}
scenes:
  - title: What runs where
    say: One.
    task: Leave a note.
    solution: [{wait: 1s}]
    run:
      - {ssh: workstation, run: cat /root/mine.txt, output: from-south}
      - {check: A, that: {etcd: {quorum: true}}}
Y
  marks '--lesson south.yaml class/seat-2/answers.yaml' '1:lab T1=yes'
}

enter() { send "$1" "{\"type\":\"paste\",\"text\":\"$2\"}"; sleep 0.3; press "$1" enter; sleep 0.7; }
# downloads SEAT TEXT: the page can download mine.txt, and it has that text.
downloads() { send "$1" '{"type":"download","name":"mine.txt"}'; eventually grep -aq "$2" "page-$1"; }
# solved SEAT TASK: the answers in the class's folder solve that task by now.
solved() { stay; (fail() { exit 1; }; marks class "$1:lab $2=yes"); }

# Each learner types only what was left to do. That solves the exercise only if the earlier step was kept.
check_class() {
  serves_classes || return 0
  what='class, resumed'; fresh
  teach --resume --folder class || { fail "$(tail -n 1 "$desk")"; return; }
  [ "$code" = 2861-6115 ] || fail 'the code is another'
  what='class, north'
  if sit 1 "$(sed -n 1p cookies.txt)"; then
    eventually answers 'watch 1' 'HTTP status' && enter 1 'kubectl get configmap note -o jsonpath=by={.data.by}' &&
      eventually answers 'watch 1' by=north && enter 1 'answer 422' && enter 1 'answer kube-apiserver' &&
      eventually solved 1 T3 && downloads 1 from-north
  else fail 'the cookie is refused'; fi
  what='class, south'
  if sit 2 "$(sed -n 2p cookies.txt)"; then
    eventually answers 'watch 2' 'worker-1' && enter 2 'answer kube-proxy' && enter 2 'answer etcd' &&
      eventually solved 2 T1 && downloads 2 from-south
  else fail 'the cookie is refused'; fi
  dismiss
  # The class had handed out a demo.yaml that only lay in the teacher's folder.
  cp class/course.json out; lacks '"name" *: *"demo.yaml"'
  open 'class, wrong tries afterwards' "$ORRERY" grade class; has '\beleven\b' '\bPUT\b' '\btwelve\b' '\bcontainerd\b'
}

# A baseline of 0.15.0 takes a StatefulSet that is a member short for harmless. It still covers what
# it did, and either step of "Upgrading" makes the check pass again.
check_baseline() {
  local check=("$ORRERY" what-if --workers 3 --for 8m --threads 1 --baseline)
  what='baseline, as it is'; "${check[@]}" baseline.json shop.yaml >out 2>&1
  [ $? = 1 ] || fail 'the check does not fail'
  has 'StatefulSet default/db loses 1 of 3' '--may-lose default/db=1'
  open 'baseline, with the flag' "${check[@]}" baseline.json shop.yaml --may-lose default/db=1
  sed 's|{name: db}|{name: db, annotations: {orrery/may-lose: "1"}}|' shop.yaml >stated.yaml
  open 'baseline, with the annotation' "${check[@]}" baseline.json stated.yaml
  "$ORRERY" what-if shop.yaml --workers 3 --for 8m --threads 1 --output json >new.json
  open 'baseline, made again' "${check[@]}" new.json shop.yaml
}
