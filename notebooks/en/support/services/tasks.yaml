web:
  hint: '`kubectl expose` creates a Service for a Deployment. nginx listens on the standard port for HTTP.'
  given: |
    kubectl create deployment web --image=nginx:1.29 --replicas=3
    lab.run("10s")
  answer: |
    kubectl expose deployment web --port=80
    kubectl run client --image=busybox:1.37 -- sh -c "while sleep 1; do wget -T 3 -qO- http://web; done"
    lab.run("20s")
    kubectl get service web
  wait: 20s
  checks:
  - get: service/web
    hint: There is no Service `web`.
    causes:
    - cell: source
      lacks: expose
      hint: The command that creates one for a Deployment is `kubectl expose`.
    wrong:
      expose: create service
  - get: service/web .spec.ports[0].port
    is: 80
    hint: The Service has port {found}, but nginx listens on port 80.
    wrong:
      port=80: port=8080
  - python: '[port for _, port in observe.endpoints(lab, "web", 80)] == [80] * 3 and (spec := lab.get("service/web").spec).clusterIP != "None" and [one.protocol for one in spec.ports] == ["TCP"]'
    hint: The Service must forward its cluster IP to port 80 of all three Pods, over TCP.
  - get: service/web .spec.sessionAffinity
    is: None
    hint: Leave out the session affinity, because the next cell needs requests to spread over the Pods.
  - get: pod/client
    hint: Later cells need what the other lines of this cell create. Keep them as they were.

still-works:
  hint: '`kubectl exec POD -- COMMAND` runs a command in a Pod. The client''s loop in the first task shows the `wget` command.'
  answer: kubectl exec client -- wget -T 3 -qO- http://web | grep title
  checks:
  - sent: http
    has: ^pod/default/client (web(\.default(\.svc(\.cluster\.local\.?)?)?)?|10\.(9[6-9]|1[01]\d)\.\d+\.\d+):80/\S* 200$
    hint: No request from `client` got a page from the Service `web`.
    causes:
    - sent: http
      has: '^pod/default/client '
      lacks: ' web:80/ '
      hint: Request `http://web`.
    - sent: http
      lacks: '^pod/default/client '
      hint: Use `kubectl exec client --`, followed by the client's `wget` command from above.
    wrong:
      http://web: http://localhost

trace:
  hint: Take the `kubectl exec` command that failed, and put the IP address in place of `web`.
  answer: kubectl exec client -- wget -T 3 -qO- http://10.244.1.4
  checks:
  - sent: http
    has: ^pod/default/client 10\.244\.\d+\.\d+:80/\S* (timeout|refused)$
    or:
      sent: packet
      has: ^pod/default/client (web(\.default(\.svc(\.cluster\.local\.?)?)?)?|10\.(9[6-9]|1[01]\d)\.\d+\.\d+):80$
    hint: There was no request from the Pod `client` to an address in the old rules.
    wrong: {10.244.1.4: web}

target-port:
  hint: Copy your colleague's `kubectl patch` command. Set `targetPort` to the port on which nginx listens.
  answer: |
    kubectl patch service web -p '{"spec": {"ports": [{"port": 80, "targetPort": 80}]}}'
    lab.run("5s")
    kubectl exec client -- wget -T 3 -qO- http://web | grep title
  wait: 10s
  checks:
  - run: kubectl exec client -- wget -T 3 -qO- http://web
    has: Welcome to nginx
    hint: The request still fails. Keep `port` at 80, and patch `targetPort` to the port on which nginx listens.
    wrong:
      '"targetPort": 80': '"targetPort": 443'
  review:
    ask: The Pod `client` cannot reach nginx at `http://web`. Find the cause, and fix it.
    setup: |
      kubectl create deployment web --image=nginx:1.29
      kubectl expose deployment web --port=80 --target-port=8080
      kubectl run client --image=busybox:1.37 -- sleep infinity
    vary:
      web: name
      8080:
      - 8080
      - 3000
      - 8000

public:
  hint: The `spec` needs a `type`, a `selector` and one item under `ports`, with the three fields in the table of ports above.
  answer: |
    apiVersion: v1
    kind: Service
    metadata:
      name: public
    spec:
      type: NodePort
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 80
        nodePort: 30080
  wait: 2s
  checks:
  - get: service/public .spec.ports[0].nodePort
    is: 30080
    hint: No Service `public` has the node port 30080.
    causes:
    - cell: source
      has: 'NodePort:'
      hint: The type is `NodePort`, but field names begin with a small letter.
    wrong:
      nodePort: NodePort
  - python: sorted(observe.endpoints(lab, "public", 80)) == sorted(observe.endpoints(lab, "web", 80))
    hint: Port 80 of `public` must lead to port 80 of the Pods of `web`. Check the selector and the ports.
  - run: curl -s -m 3 http://192.168.0.10:30080
    has: Welcome
    hint: Port 30080 of `control-plane-1` does not answer. Keep the defaults of the other fields.

private:
  hint: 'Change the Service''s type with `kubectl patch service NAME -p ''{"spec": {"type": "TYPE"}}''`. Which type has no node port?'
  answer: |
    kubectl patch service public -p '{"spec": {"type": "ClusterIP"}}'
    lab.run("5s")
    kubectl get service public
  wait: 35s
  checks:
  - run: kubectl exec client -- wget -T 3 -qO- http://public
    has: Welcome to nginx
    hint: Pods can no longer reach `http://public`.
    wrong: kubectl delete service public
  - get: service/public .spec.ports[*].nodePort
    is: ''
    hint: Port {found} is open on every node. The type of a Service decides whether it has a node port.
    wrong:
      ClusterIP: LoadBalancer

cached-cluster-ip:
  hint: '`kubectl get service web` shows the address. Request it with `kubectl exec client -- wget -T 3 -qO- URL`.'
  answer: kubectl exec client -- wget -T 3 -qO- http://$(kubectl get service web -o jsonpath={.spec.clusterIP}) | grep title
  wait: 0s
  checks:
  # An earlier release of the lesson asks for `lab.packet` here and in two other tasks, which counts too.
  - python: f"pod/default/client {cluster_ip}:80" in attempt.sent("http") + attempt.sent("packet")
    hint: There was no request from the Pod `client` to the cluster IP of `web`.
    wrong: kubectl exec client -- wget -T 3 -qO- http://web

stale-rules:
  hint: Run `iptables-save` in this cell, and look for `default/web`.
  answer: |
    %%node worker-1
    iptables-save | grep 'default/web.* ->'
    # Answer: 10.244.1.4
  find:
    run: ssh worker-1 iptables-save | grep -o 'default/web[^ ]* -> [0-9.]*' | cut -d ' ' -f 3 | sed 's/.*/& &:80/'
    any: true
    wrong: 10.96.0.1

restore:
  hint: Patch the DaemonSet again, and remove the key `proxy` from its `nodeSelector`. `null` has no quotes.
  answer: |
    kubectl patch daemonset kube-proxy -n kube-system -p '{"spec": {"template": {"spec": {"nodeSelector": {"proxy": null}}}}}'
    lab.run("30s")
    kubectl exec client -- wget -T 3 -qO- http://web | grep title
  wait: 2s
  checks:
  - get: daemonset/kube-proxy -n kube-system .status.desiredNumberScheduled
    is: 4
    hint: kube-proxy may run on {found} of 4 nodes. Check its `nodeSelector`.
    wrong: {'null': '"null"'}

which-error:
  hint: Run `wget -T 3 -qO- URL` in the Pod, with `kubectl exec`.
  answer: |
    kubectl exec client -- wget -T 3 -qO- http://web
    # Answer: refused
  find:
    run: kubectl exec client -- wget -T 3 -qO- http://web 2>&1
    choices: {page: Welcome, refused: Connection refused, timeout: timed out}
    wrong: timeout
  review:
    ask: 'How does a request from the Pod `client` to `http://web` end: `page`, `refused` or `timeout`?'
    setup: |
      kubectl create service clusterip web --tcp=80
      kubectl run client --image=busybox:1.37 -- sleep infinity
    vary: {web: name}

outside:
  hint: '`kubectl get nodes -o wide` shows the addresses. Give `curl` a URL of the form `http://ADDRESS:PORT`.'
  given: |
    lab.run("5s")
  answer: curl -s http://192.168.0.10:30080 | grep title
  checks:
  - sent: http
    has: ' (192\.168\.0\.10|control-plane-1|localhost|127\.0\.0\.1):30080/\S* 200$'
    or:
      sent: packet
      has: ^\S*internet 192\.168\.0\.10:30080$
    hint: Send a request to the IP address of `control-plane-1`, with the node port.
    wrong: {':30080': ''}

unlisted-port:
  hint: Expose the Deployment `web` again, with `--name`, `--port` and `--target-port`.
  answer: |
    kubectl expose deployment web --name=admin --port=9000 --target-port=80
    lab.run("5s")
    lab.packet("pod/client", "http://admin:80")
  wait: 2s
  checks:
  - get: service/admin .spec.ports[*].port
    is: 9000
    hint: There is no Service `admin` whose only port is 9000.
  - run: kubectl exec client -- wget -T 3 -qO- http://admin:9000
    has: Welcome
    hint: '`admin` must forward to port 80 of the Pods of `web`.'
    wrong: {' --target-port=80': ''}
