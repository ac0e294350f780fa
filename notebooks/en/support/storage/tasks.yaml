volumes:
  hint: The API version is `v1`. Each `spec` needs `storageClassName`, `capacity.storage`, the list `accessModes`, `local.path` and `nodeAffinity`.
  answer: |
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: small
    spec:
      storageClassName: manual
      capacity:
        storage: 1Gi
      accessModes: [ReadWriteOnce]
      local:
        path: /mnt/small
      nodeAffinity:
        required:
          nodeSelectorTerms:
          - matchExpressions:
            - key: kubernetes.io/hostname
              operator: In
              values: [worker-1]
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata:
      name: large
    spec:
      storageClassName: manual
      capacity:
        storage: 10Gi
      accessModes: [ReadWriteOnce]
      local:
        path: /mnt/large
      nodeAffinity:
        required:
          nodeSelectorTerms:
          - matchExpressions:
            - key: kubernetes.io/hostname
              operator: In
              values: [worker-1]
  wait: 0s
  checks:
  - get: pv/small {.spec.capacity.storage} {.spec.storageClassName} {.spec.accessModes[*]} {.spec.local.path}
    has: ^1Gi manual ReadWriteOnce /mnt/small/?$
    hint: The volume `small` must exist, with 1Gi, the class `manual`, only `ReadWriteOnce`, and the `local` path `/mnt/small`.
  - get: pv/large {.spec.capacity.storage} {.spec.storageClassName} {.spec.accessModes[*]} {.spec.local.path}
    has: ^10Gi manual ReadWriteOnce /mnt/large/?$
    hint: The volume `large` must exist, with 10Gi, the class `manual`, only `ReadWriteOnce`, and the `local` path `/mnt/large`.
  - get: pv small large {range ..matchExpressions[*]}{.key} {.operator} {.values[*]};{end}
    has: ^(kubernetes\.io/hostname In worker-1;){2}$
    hint: The `nodeAffinity` of both volumes must select `worker-1` by its host name, as shown above.
    wrong:
      worker-1: example-node
  - get: pv small large {.items[*].spec.persistentVolumeReclaimPolicy} {.items[*].spec.volumeMode}
    is: Retain Retain Filesystem Filesystem
    hint: Later steps need the defaults of `persistentVolumeReclaimPolicy` and `volumeMode`. Leave out both fields.

gallery:
  hint: The class must equal the `storageClassName` of the two volumes above. The claim's name is at the top of this cell.
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: photos
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 2Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: gallery
    spec:
      selector:
        matchLabels:
          app: gallery
      template:
        metadata:
          labels:
            app: gallery
        spec:
          containers:
          - name: gallery
            image: nginx:1.29
            volumeMounts:
            - name: photos
              mountPath: /photos
            - name: photos
              mountPath: /usr/share/nginx/html
          volumes:
          - name: photos
            persistentVolumeClaim:
              claimName: photos
  checks:
  - get: pvc/photos .spec.volumeName
    is: large
    hint: The claim is not bound to one of your volumes. It needs their class, `manual`.
    wrong:
      manual: local
  - get: deployment/gallery
    hint: '`deployment/gallery` does not exist.'
  - get: deployment/gallery .spec.template.spec.volumes[0].persistentVolumeClaim.claimName
    is: photos
    hint: The Pod mounts the claim `{found}`, but needs `photos`.
    causes:
    - cell: source
      has: 'claimName: *(large|small)'
      hint: A Pod names the claim, `photos`, not the volume.
    wrong:
      'claimName: photos': 'claimName: large'

delete:
  hint: Use `kubectl delete KIND NAME`. Do not confuse `pvc`, the claim, with `pv`, the volume.
  given: |
    kubectl scale deployment gallery --replicas=0
  answer: |
    kubectl delete pvc photos
  checks:
  - get: deployment/gallery
    hint: '`deployment/gallery` does not exist.'
  - get: pvc
    lacks: photos
    hint: The claim still exists.
    causes:
    - cell: source
      has: delete +(pv|persistentvolumes?)\b
      hint: '`pvc` is the claim, and `pv` is the volume.'
    - get: pvc/photos .metadata.deletionTimestamp
      hint: A Pod still uses it, so keep the first line.
    wrong:
      pvc photos: pv photos
  - get: pv/large {.metadata.name}{.metadata.deletionTimestamp}
    is: large
    hint: Delete only the claim, and keep the volume.

claim-again:
  hint: A volume has a `capacity`, but a claim has `resources.requests.storage`.
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: photos
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 2Gi
  wait: 0s
  checks:
  - get: pvc/photos {.spec.resources.requests.storage} {.spec.storageClassName} {.spec.accessModes[*]}
    is: 2Gi manual ReadWriteOnce
    hint: The claim `photos` must exist, and request 2Gi of the class `manual`, with only `ReadWriteOnce`.
    wrong:
      ? |2
          storageClassName: manual
      : ''

volume-status:
  find:
    get: pv/large .status.phase
    wrong: Available
  hint: '`kubectl get pv` has a column `STATUS`.'
  answer: |
    kubectl get pv
    # Answer: Released
  review:
    ask: The claim `photos` stays `Pending`. What is the status of the volume `large`?
    setup:
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata:
        name: large
      spec:
        storageClassName: manual
        capacity:
          storage: 10Gi
        accessModes: [ReadWriteOnce]
        hostPath:
          path: /mnt/data
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: photos
      spec:
        storageClassName: manual
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 2Gi
    - |
      lab.run("30s")
      kubectl delete pvc photos
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: photos
      spec:
        storageClassName: manual
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 2Gi
    - lab.run("20s")
    vary:
      photos: name
      large: name

reuse:
  hint: Use `kubectl patch` on the volume. Which field of its `spec` still refers to the old claim?
  answer: |
    kubectl patch pv large -p '{"spec": {"claimRef": null}}'
    lab.run("1m")
    kubectl exec deployment/gallery -- ls /photos
  checks:
  - get: pvc/photos .status.phase
    is: Bound
    hint: The claim is still {found}. Set `"claimRef"` to `null` inside braces.
    causes:
    - cell: source
      has: \{ *\}
      hint: '`{}` would change nothing.'
    wrong:
      'null': '{}'
  - get: pvc/photos .spec.volumeName
    is: large
    hint: The claim is bound to `{found}`, but its data is on `large`.
  review:
    ask: The claim `photos` was deleted and created again, and stays `Pending`. Bind it to its old volume, `large`.
    setup:
    - |
      apiVersion: v1
      kind: PersistentVolume
      metadata:
        name: small
      spec:
        storageClassName: manual
        capacity:
          storage: 1Gi
        accessModes: [ReadWriteOnce]
        local:
          path: /mnt/small
        nodeAffinity:
          required:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/hostname
                operator: In
                values: [worker-1]
      ---
      apiVersion: v1
      kind: PersistentVolume
      metadata:
        name: large
      spec:
        storageClassName: manual
        capacity:
          storage: 10Gi
        accessModes: [ReadWriteOnce]
        local:
          path: /mnt/large
        nodeAffinity:
          required:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/hostname
                operator: In
                values: [worker-1]
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: photos
      spec:
        storageClassName: manual
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 2Gi
    - |
      lab.run("30s")
      kubectl delete pvc photos
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: photos
      spec:
        storageClassName: manual
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 2Gi
    answer: 'kubectl patch pv large -p ''{"spec": {"claimRef": null}}'''
    vary:
      photos: name
      large: name

browser:
  hint: '`kubectl expose` takes `--port` and `--type`.'
  answer: |
    kubectl expose deployment gallery --port=80 --type=NodePort
    lab.run("5s")
    lab.browser("svc/gallery")
  wait: 5s
  checks:
  - get: service/gallery .spec.ports[0].nodePort
    hint: There is no NodePort Service `gallery`.
    wrong:
      ' --type=NodePort': ''
  - run: curl -s -m 2 worker-1:$(kubectl get service gallery -o jsonpath='{.spec.ports[0].nodePort}')
    has: My photos
    hint: The Service does not reach the gallery. Check its selector and its target port.

why-pending:
  find:
    get: pods -l app=gallery .items[*].status.conditions[*].message
    choices:
      cpu: Insufficient cpu
      cordon: were unschedulable
      volume: PersistentVolume's node affinity
    wrong: cpu
  hint: '`kubectl describe pod NAME` shows the scheduler''s reasons for the `Pending` Pod. The taints are on the other nodes.'
  answer: |
    kubectl get events --field-selector reason=FailedScheduling
    # Answer: volume

class:
  hint: A StorageClass is in `storage.k8s.io/v1`, and has no `spec`. `provisioner`, `volumeBindingMode` and `allowVolumeExpansion` go next to `metadata`.
  answer: |
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: disk
    provisioner: ebs.csi.aws.com
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Delete
    allowVolumeExpansion: true
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: albums
    spec:
      storageClassName: disk
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 2Gi
  checks:
  - get: storageclass/disk .provisioner
    is: ebs.csi.aws.com
    hint: There is no StorageClass `disk` with the provisioner `ebs.csi.aws.com`.
  - get: storageclass/disk .volumeBindingMode
    is: WaitForFirstConsumer
    hint: The mode must be `WaitForFirstConsumer`.
    causes:
    - cell: source
      has: Immediate
      hint: With `Immediate`, the disk could end up in a zone where the Pod cannot run.
    wrong:
      WaitForFirstConsumer: Immediate
  - get: storageclass/disk {.allowVolumeExpansion} {.reclaimPolicy}
    is: true Delete
    hint: 'The class needs `allowVolumeExpansion: true`, and the reclaim policy `Delete`.'
  - get: pvc/albums {.spec.resources.requests.storage} {.spec.storageClassName} {.spec.accessModes[*]}
    is: 2Gi disk ReadWriteOnce
    hint: The claim `albums` must exist, and request 2Gi of the class `disk`, with only `ReadWriteOnce`.
  wait: 0s

attached:
  hint: Change `claimName` in the Pod template, and keep the volume's name.
  answer: |
    kubectl patch deployment gallery \
        -p '{"spec":{"template":{"spec":{"volumes":[{"name":"photos","persistentVolumeClaim":{"claimName":"albums"}}]}}}}'
    lab.run("1m")
    kubectl get csidrivers -o name
    kubectl get volumeattachments \
        -o custom-columns=DRIVER:.spec.attacher,NODE:.spec.nodeName,ATTACHED:.status.attached
  wait: 0s
  checks:
  - get: deployment/gallery .spec.template.spec.volumes[*].persistentVolumeClaim.claimName
    is: albums
    hint: 'The gallery must use only the claim `albums`, but uses: {found}.'
    wrong:
      '"name":"photos"': '"name":"albums"'

expand:
  hint: Only the unit is wrong. Compare it with `storage` in the claim's manifest above.
  answer: |
    kubectl patch pvc albums -p '{"spec": {"resources": {"requests": {"storage": "5Gi"}}}}'
    lab.run("2m")
    kubectl get pvc albums \
        -o custom-columns=STATUS:.status.phase,CAPACITY:.status.capacity.storage
  checks:
  - get: pvc/albums .spec.resources.requests.storage
    has: ^(5Gi|5368709120)$
    hint: The claim requests {found}. Write `5Gi`.
    causes:
    - cell: source
      has: \dGB?\b
      hint: '`GB` is not a unit in Kubernetes, and `G` is smaller than `Gi`.'
    wrong:
      5Gi: 5G
