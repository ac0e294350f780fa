title: NetworkPolicies
about: |
  A web server, a database and a guest share a namespace. Which connections does each policy block?
steps:
- view: {mode: reachability, namespace: default, port: "6379", detail: guest -> db}
  say: |
    Without a NetworkPolicy, every Pod can reach every other Pod.

    Even `guest` can connect to the database.
  notes: Each row is a client, and each column is a destination. Click a cell to see its reason.
  do:
  - kubectl run db --image=redis:8.2 --port=6379 --expose
  - kubectl run web --image=nginx:1.29-alpine
  - kubectl run guest --image=busybox:1.36 -- sleep 1d
  wait: 20s
  expect:
    kubectl exec guest -- nc -zv -w 2 db 6379: open
- view: walkthrough
  predict:
    question: A policy allows connections from `web` to `db`. It does not mention `guest`. Can `guest` still connect?
    choices:
    - text: Yes, because no rule denies it
      why: NetworkPolicies have no deny rules. A selected Pod accepts only what a rule allows.
    - text: No, the connection times out
      right: true
      why: The policy selects `db`, which isolates it for ingress.
  say: Only `web` can reach the database now.
  apply: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db-from-web}
    spec:
      podSelector: {matchLabels: {run: db}}
      ingress:
      - from: [{podSelector: {matchLabels: {run: web}}}]
  wait: 5s
  expect:
    kubectl exec guest -- nc -zv -w 2 db 6379: timed out
- predict:
    question: An egress policy allows `web` to connect only to the database Pod. Can it still use the name `db`?
    choices:
    - text: Yes, both policies allow the connection
      why: They allow the connection, but not the DNS query before it.
    - text: No, the name does not resolve
      right: true
      why: A DNS query is egress traffic too, and no rule allows it.
  say: The database's IP address still works, but its name does not.
  apply: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web-to-db}
    spec:
      podSelector: {matchLabels: {run: web}}
      policyTypes: [Egress]
      egress:
      - to: [{podSelector: {matchLabels: {run: db}}}]
  wait: 5s
  expect:
    kubectl exec web -- nc -zv -w 2 db 6379: bad address
- view: {mode: reachability, namespace: default, port: "6379", detail: web -> svc/db}
  say: |
    Another policy allows DNS queries on port 53.

    Policies are additive, so `web` may now send what either of them allows.
  apply: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: web-to-dns}
    spec:
      podSelector: {matchLabels: {run: web}}
      policyTypes: [Egress]
      egress:
      - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
  wait: 5s
  expect:
    kubectl exec web -- nc -zv -w 2 db 6379: open
