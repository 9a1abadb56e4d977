apiVersion: orrery/v1
kind: Scenario
cluster: {masters: 1, workers: 1}
timeline:
  - kubectl: run web --image=nginx --port 80 --expose
  - until: converged
  - ssh: workstation
    run: k run t --rm -i --restart=Never --image=busybox -- wget -qO- web
    output: Welcome to nginx
  - ssh: workstation
    run: echo copied > a.txt; k cp a.txt web:/tmp/b.txt; k exec web -- cat /tmp/b.txt
    output: copied
  - ssh: workstation
    run: k port-forward svc/web 8080:80 & sleep 2; curl -s localhost:8080; kill $!
    output: Welcome to nginx
  - ssh: workstation
    run: k debug web -i -c look --image=busybox --target=web -- echo looked
    output: looked
  - ssh: workstation
    run: ssh worker-1 'ls /var/log/pods; ssh master-1 hostname'
    output: default_web_
  - {ssh: worker-1, run: echo a > /etc/unread.conf, output: "not simulated: the effect of /etc/unread.conf"}
  - {ssh: workstation, run: ls --frobnicate, exitCode: 126, output: not simulated}
