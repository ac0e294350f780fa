title: Careful changes
about: |
  A real cluster has no undo. These commands show what a change would do before you make it.
steps:
- say: Before you change a Deployment, check which cluster kubectl talks to, and what runs there.
  notes: Many outages begin with the right command in the wrong context.
  do: kubectl create deployment web --image=nginx:1.29 --replicas=3
  wait: 20s
  expect:
    kubectl config current-context: kubernetes-admin@kubernetes
    kubectl get deployments: web 3/3
- view: request-path
  predict:
    question: You delete the Deployment with `--dry-run=server`. What does the API server do?
    choices:
    - text: Nothing, because kubectl sends no request
      why: That describes `--dry-run=client`.
    - text: It checks the request, but stores nothing
      right: true
      why: Authorization and admission run as usual. Only the write to etcd is skipped.
  say: The request would succeed, and the Deployment is still there.
  do: kubectl delete deployment web --dry-run=server
  wait: 5s
  expect:
    kubectl get deployments: web 3/3
- predict:
    question: You mistype the name of a namespace. Which dry run finds the mistake?
    choices:
    - text: Both
      why: A dry run on the client does not check whether the namespace exists.
    - text: Only the one on the server
      right: true
      why: Admission rejects an object in a namespace that does not exist.
  say: Only the dry run on the server gives the answer that the real request would get.
  expect:
    kubectl create deployment api --image=nginx -n defualt --dry-run=client: created (dry run)
    kubectl create deployment api --image=nginx -n defualt --dry-run=server: not found
- view: walkthrough
  say: The real request fails at the same check.
  do: kubectl create deployment api --image=nginx -n defualt
- view: board
  say: Before maintenance on a node, a dry run lists the Pods that would be evicted.
  expect:
    kubectl drain worker-1 --ignore-daemonsets --dry-run=server: [evicting pod, drained (server dry run)]
