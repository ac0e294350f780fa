title: Services and DNS
about: |
  Pods come and go, and their IP addresses change. How does a client find them?
steps:
- view: map
  say: Two Pods run a web server. A third Pod is the client.
  do:
  - kubectl create deployment web --image=nginx:1.29 --replicas=2
  - kubectl run client --image=busybox:1.36 -- sleep 1d
  wait: 20s
  expect:
    kubectl get deployment web: 2/2
    kubectl get pod client: Running
- say: |
    A Service gives the web servers one stable IP address and one DNS name.
  do:
  - kubectl expose deployment web --port=80
  wait: 5s
  expect:
    kubectl get service web: {CLUSTER-IP: "*"}
    kubectl exec client -- sh -c 'wget -qO- http://web | grep title': Welcome to nginx!
- view: board
  predict:
    question: All web server Pods are replaced. What must the client change?
    choices:
    - text: Nothing
      right: true
      why: The Service finds the new Pods by their labels. Its own IP address and name do not change.
    - text: The IP address that it connects to
      why: The Pods have new IP addresses, but the client uses only the Service's address.
  say: |
    The new Pods have new IP addresses, but the same name still works.
  do:
  - kubectl get endpointslices -l kubernetes.io/service-name=web
  - kubectl delete pods -l app=web
  wait: 20s
  expect:
    kubectl get endpointslices -l kubernetes.io/service-name=web: {ENDPOINTS: "*"}
    kubectl exec client -- sh -c 'wget -qO- http://web | grep title': Welcome to nginx!
- view: map
  predict:
    question: A Pod in another namespace requests `http://web`. Does it get the page?
    choices:
    - text: Yes, a name means the same in every namespace
      why: If it did, two teams could not both have a Service named `web`.
    - text: No, it must use `http://web.default`
      right: true
      why: DNS looks up a short name in the client's own namespace.
  say: |
    The short name `web` works only in the `default` namespace.

    Other namespaces use `web.default`.
  do:
  - kubectl create namespace shop
  - kubectl run client -n shop --image=busybox:1.36 -- sleep 1d
  wait: 10s
  expect:
    kubectl exec client -n shop -- wget -qO- http://web: bad address
    kubectl exec client -n shop -- sh -c 'wget -qO- http://web.default | grep title': Welcome to nginx!
- view: walkthrough
  say: When a Service does not respond, check its selector first.
  do: |
    kubectl set selector service web app=wbe
  wait: 5s
  expect:
    kubectl get endpointslices -l kubernetes.io/service-name=web: {ENDPOINTS: <unset>}
    kubectl exec client -- wget -q -T 2 -O- http://web: refused
