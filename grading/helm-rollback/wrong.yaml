# Wrong solutions, with the points and a part of the feedback that each must get.
newest-revision:
  thought: The newest revision is the broken one.
  cells:
    revision: |
      bad_revision = 5
  points: 8
  told: "revision 5 is not the first bad one"

one-step-back:
  thought: A rollback returns to the last good revision by itself.
  cells:
    rollback: |
      helm rollback shop -n shop
  points: 4
  told: "it goes back only one revision"

too-far-back:
  thought: Revision 2 certainly worked.
  cells:
    rollback: |
      helm rollback shop 2 -n shop
  points: 4
  told: "expected 3 ready replicas, found 2"

changed-with-kubectl:
  thought: I apply the old manifests myself.
  cells:
    rollback: |
      helm template shop lab/web -n shop --version 1.1.0 --set replicaCount=3,message='Welcome to the shop' | kubectl apply -n shop -f -
  points: 7
  told: "Helm does not record changes made with kubectl"

reinstalled:
  thought: A new installation is the cleanest.
  cells:
    rollback: |
      helm uninstall shop -n shop
      helm install shop lab/web -n shop --version 1.1.0 --set replicaCount=3,message='Welcome to the shop'
  points: 7
  told: "lost its history"

newest-chart:
  thought: I forgot the version.
  cells:
    install: |
      helm install preview lab/web -n preview --create-namespace --set replicaCount=2 --set message="Coming soon"
  points: 8
  told: "uses the chart web-1.2.0"

default-namespace:
  thought: I forgot the namespace.
  cells:
    install: |
      helm install preview lab/web --version 1.1.0 --set replicaCount=2 --set message="Coming soon"
  points: 6
  told: "in the namespace preview"

values-one-by-one:
  thought: An upgrade adds to the earlier values.
  cells:
    install: |
      helm install preview lab/web --version 1.1.0 -n preview --create-namespace --set replicaCount=2
      helm upgrade preview lab/web --version 1.1.0 -n preview --set message="Coming soon"
  points: 7
  told: "drops the earlier values"

bad-tag-kept:
  thought: I take the values of revision 4 back to the old chart, and correct the image with kubectl.
  cells:
    rollback: |
      helm upgrade shop lab/web -n shop --version 1.1.0 --set replicaCount=3,message='Welcome to the shop',image.tag=1.92.4
      kubectl set image deployment shop -n shop '*=nginx:1.28.0'
  points: 7
  told: "does not have the right `image.tag`"

kubectl-first:
  thought: I try `kubectl rollout undo` first, and then roll back with Helm.
  cells:
    rollback: |
      kubectl rollout undo deployment shop -n shop
      helm rollback shop 3 -n shop
  points: 4
  told: "If it reported a conflict"

history-pruned:
  thought: I delete the broken revisions, so that nobody returns to them.
  cells:
    rollback: |-
      helm rollback shop 3 -n shop
      kubectl delete secret -n shop sh.helm.release.v1.shop.v4 sh.helm.release.v1.shop.v5
  points: 7
  told: lost its history

one-more-value:
  thought: I set the old values again, and add a node port for testing.
  cells:
    rollback: helm upgrade shop lab/web -n shop --version 1.1.0 --set replicaCount=3,message="Welcome to the shop",service.type=NodePort
  points: 7
  told: '`service`'
