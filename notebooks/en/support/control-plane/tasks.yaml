web:
  hint: '`kubectl create deployment --help` lists the flags for the image and the number of replicas.'
  answer: |
    kubectl create deployment web --image=nginx:1.29 --replicas=2
    lab.run("15s")
  wait: 0s
  checks:
  - get: deployment/web .spec.template.spec.containers[0].image
    image: nginx:1.29
    hint: There is no Deployment `web` with the image `nginx:1.29`.
  - get: deployment/web .spec.replicas
    is: 2
    hint: '`web` needs 2 replicas, not {found}.'
    wrong:
      ' --replicas=2': ''

static-owner:
  find:
    get: pod/kube-scheduler-control-plane-1 -n kube-system .metadata.ownerReferences[0].kind
    wrong: ReplicaSet
  hint: '`kubectl describe pod NAME -n kube-system` has a line `Controlled By`. The kind is before the slash.'
  answer: |
    kubectl describe pod kube-scheduler-control-plane-1 -n kube-system | grep "Controlled By"
    # Answer: Node
  done: You can recognize a static Pod by this owner.
  review:
    ask: Which kind of object controls the Pod `kube-scheduler-control-plane-1` in `kube-system`?

stop-scheduler:
  hint: The output of `ls` above lists four manifests. Use the scheduler's file name, with its extension.
  answer: |
    %%node control-plane-1
    rm -f /etc/kubernetes/manifests/kube-scheduler.yaml
  wait: 0s
  checks:
  - run: ls /etc/kubernetes/manifests
    has: \Aetcd\.yaml\s+kube-apiserver\.yaml\s+kube-controller-manager\.yaml\Z
    hint: 'The directory holds: {found}. Only the scheduler''s file must be missing.'
    causes:
    - cell: source
      has: scheduler *$
      hint: Use the file's full name.
    wrong:
      .yaml: ''

pending-events:
  find:
    run: kubectl get events -o name --field-selector involvedObject.name=$(kubectl get pods --field-selector status.phase=Pending -o jsonpath={.items[0].metadata.name})
    count: true
    wrong: 1
  hint: '`kubectl describe pod NAME` lists a Pod''s events at the end.'
  answer: |
    kubectl describe pod $(kubectl get pods --field-selector status.phase=Pending -o jsonpath={.items[0].metadata.name}) | tail -1
    # Answer: 0

stop-controller-manager:
  hint: Use `rm -f` as in the previous task, with the controller manager's file from the output of `ls` above.
  given: |
    %%node control-plane-1
    cp ~/kube-scheduler.yaml /etc/kubernetes/manifests/
  answer: |
    %%node control-plane-1
    rm -f /etc/kubernetes/manifests/kube-controller-manager.yaml
  wait: 0s
  checks:
  - run: ls /etc/kubernetes/manifests
    has: \Aetcd\.yaml\s+kube-apiserver\.yaml\s+kube-scheduler\.yaml\Z
    hint: 'The directory holds: {found}. Only the controller manager''s file must be missing.'
    causes:
    - cell: source
      has: rm +(-f +)?kube
      hint: Give `rm` its full path.
    wrong:
      -f /etc/kubernetes/manifests/: '-f '
  - run: ls ~
    has: kube-controller-manager\.yaml
    hint: Your backup of the controller manager is gone. Remove the file in `/etc/kubernetes/manifests`, not the one in `~`.

start-controller-manager:
  hint: Your backups are in `~`. Use `cp SOURCE DIRECTORY`, like the line that restored the scheduler in the previous task.
  answer: |
    %%node control-plane-1
    cp ~/kube-controller-manager.yaml /etc/kubernetes/manifests/
    sleep 60
    kubectl get pods
  wait: 0s
  checks:
  - run: cat /etc/kubernetes/manifests/*
    has: ^ *- kube-controller-manager$
    hint: The controller manager's manifest is still missing. Copy it from `~` to `/etc/kubernetes/manifests/`.
    wrong: |
      %%node control-plane-1
      systemctl start kube-controller-manager
  review:
    ask: Deleted Pods of `web` are not replaced. A backup of the control plane's manifests is in `~` on `control-plane-1`. Fix the cluster.
    setup:
    - |
      kubectl create deployment web --image=nginx:1.29 --replicas=2
      lab.run("15s")
    - |
      %%node control-plane-1
      cp /etc/kubernetes/manifests/*.yaml ~
      rm /etc/kubernetes/manifests/kube-controller-manager.yaml
    - |
      lab.run("30s")
      kubectl delete pods -l app=web
    start: |
      %%node control-plane-1
      ___
    vary:
      web: name

crictl:
  hint: '`crictl` works without the API server. An earlier cell used it to list the containers on `control-plane-1`.'
  answer: |
    %%node worker-2
    crictl ps
  checks:
  - cell: output
    has: Running +nginx
    or:
      python: any(pod.status.containerStatuses[0].containerID.split("//")[1][:13] in attempt.output for pod in observe.pods(lab, ready=True))
    hint: No running container is listed.
    causes:
    - cell: source
      has: kubectl
      hint: '`kubectl` needs the API server, so use `crictl`, as in the section on static Pods.'
    - cell: source
      lacks: crictl.* ps\b
      hint: '`crictl ps` lists the containers.'
    wrong:
      crictl ps: kubectl get pods

start-api-server:
  hint: The kubelet reads static Pods from one directory only. Compare this destination with the path in the `rm` command above.
  answer: |
    %%node control-plane-1
    cp ~/kube-apiserver.yaml /etc/kubernetes/manifests/
  wait: 0s
  checks:
  - run: cat /etc/kubernetes/manifests/*
    has: ^ *- kube-apiserver$
    hint: This kubelet reads static Pods from `/etc/kubernetes/manifests/`. The API server's manifest is not there.
    wrong:
      manifests/: manifest

single-pod:
  hint: '`kubectl run` creates a Pod from a name and an image.'
  given: |
    lab.faults.stop("kube-controller-manager")
    lab.run("15s")
  answer: |
    kubectl run single --image=nginx:1.29
    lab.run("15s")
    kubectl get pod single
  wait: 0s
  checks:
  - get: pod/single .spec.containers[0].image
    image: nginx:1.29
    hint: There is no Pod `single` with the image `nginx:1.29`.
    wrong:
      kubectl run: kubectl create deployment
