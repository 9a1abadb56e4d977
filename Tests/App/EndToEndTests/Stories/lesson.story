# A learner predicts, solves a task, and has both saved.
run lesson L06 --scene 3 --answers $DIR/answers.yaml
see How many failures does it survive?
press b page-down page-down
see Answer: a) One | You chose: b) Two
holds answers.yaml prediction: b
see Two of four is exactly half
press page-down page-down
see Task: Stop as many
type :fail etcd/etcd-4
press enter
see Check my work
press page-down page-down
see Not solved yet
see Task: Stop as many
type :fail etcd/etcd-5
press enter page-down page-down
see Solved.
holds answers.yaml etcd-5
press page-down
see Tasks solved: 1 of 1
