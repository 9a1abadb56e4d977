status:
  phase: Running
  podIP: 192.0.2.9
  podIPs: [{ip: 192.0.2.9}]
  conditions: [{type: Ready, status: "True"}]
  containerStatuses: [{name: app, image: nginx, ready: true, restartCount: 1, state: {running: {}}}]
