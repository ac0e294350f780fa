scale:
  hint: The output above lists one object between the Deployment and its Pods. Its kind is at the start of its name.
  answer: |
    kubectl scale replicaset -l app=web --replicas=1
    lab.run("30s")
    kubectl get pods
  wait: 5s
  checks:
  - get: deployment/web .spec.replicas
    is: 4
    hint: You scaled the Deployment. Scale the object between the Deployment and its Pods instead.
    wrong:
      replicaset: deployment
  - get: events --field-selector reason=ScalingReplicaSet .items[*].message
    has: from 1 to 4
    hint: The ReplicaSet was not scaled to 1.
    causes:
    - cell: source
      has: (?i)replica[ _-]set
      hint: Write its kind as one word.
    wrong:
      replicaset: replicas

resume:
  hint: It takes one argument, the controller's name in quotes, like `lab.faults.pause` above.
  answer: |
    lab.faults.resume("replicaset-controller")
    lab.run("15s")
    kubectl get pods
  checks:
  - python: len(observe.pods(lab, "app=web", ready=True))
    is: 4
    hint: '{found} of 4 Pods are ready.'
    causes:
    - cell: source
      lacks: '["'']replicaset-controller["'']'
      hint: Pass the name of the paused controller, in quotes.
    wrong:
      '"replicaset-controller"': replicaset-controller

events:
  hint: A Deployment does not create Pods itself. Which kind of object is directly above the Pods in the view?
  answer: kubectl describe replicaset -l app=web --show-events | grep -m 1 "Error creating"
  checks:
  - sent: api
    has: ^list events\S* default web-\w+\.
    hint: These events do not mention the quota. The ReplicaSet controller creates Pods, so describe the ReplicaSet.
    wrong:
      replicaset: deployment

retry:
  hint: Use `kubectl delete KIND NAME`. Both words are in the `kubectl create` command that added the quota.
  answer: |
    kubectl delete quota small
    lab.run("15m")
    kubectl get deployment web
  wait: 0s
  checks:
  - get: quota
    lacks: \S
    hint: 'A quota is still in place: {found}. Delete it by its kind and name.'
    wrong:
      quota small: small
  - get: deployment/web .spec.replicas
    is: 8
    hint: Keep the 8 replicas of `web`.
  review:
    ask: '`web` should have 8 replicas, but some Pods were never created. Find the object that blocks them, and delete it.'
    setup: |
      kubectl create quota small --hard=pods=3
      lab.run("5s")
      kubectl create deployment web --image=nginx:1.29 --replicas=8
    vary:
      web: name
      small: name
      8:
      - 5
      - 6
      - 7

menu:
  hint: The controller's `if` looks for `page` among the keys of the labels. Is `page` the key or the value in this cell?
  answer: |
    kubectl create configmap menu --from-literal=index.html="Soup, 4 euros"
    kubectl label configmap menu page=yes
    lab.run("15s")
    kubectl exec page-menu -- curl -s localhost
  checks:
  - get: pod/page-menu
    hint: There is no Pod `page-menu`.
    causes:
    - get: configmaps -l page
      is: ''
      hint: The controller looks for a label whose key is `page`.
    wrong:
      page=yes: pages=yes
