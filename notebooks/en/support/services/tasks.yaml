web:
  hint: '`kubectl expose` creates a Service for a Deployment. nginx listens on the standard port for HTTP.'
  answer: |
    kubectl create deployment web --image=nginx:1.29 --replicas=3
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
  hint: 'Both are in the last line of the cell above: the Pod''s name after `exec`, and the URL at the end.'
  answer: lab.packet("pod/client", "http://web")
  checks:
  - sent: packet
    has: ^pod/default/client (web(\.default(\.svc(\.cluster\.local\.?)?)?)?|10\.(9[6-9]|1[01]\d)\.\d+\.\d+):80$
    hint: This is not the request that failed. It went from the Pod `client` to `http://web`.
    wrong:
      pod/client: internet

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
  hint: It is one of the three fields in the table of ports above. A field's name starts with a lowercase letter.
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
  wait: 0s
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
