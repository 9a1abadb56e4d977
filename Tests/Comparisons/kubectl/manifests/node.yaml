apiVersion: v1
kind: Node
metadata: {name: spare}
spec: {taints: [{key: spare, effect: NoSchedule}]}
# Ready, or a cloud controller would delete it.
status: {conditions: [{type: Ready, status: "True"}]}
