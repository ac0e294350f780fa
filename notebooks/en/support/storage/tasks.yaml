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
  answer: |
    kubectl scale deployment gallery --replicas=0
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

reuse:
  hint: 'The form is `{"FIELD": null}`, with the braces. Which field of the volume still refers to the old claim?'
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

class:
  hint: The text above names two modes. You need the one that is not the default; copy its capital letters too.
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
  - get: storageclass/disk .volumeBindingMode
    is: WaitForFirstConsumer
    hint: The mode must be `WaitForFirstConsumer`.
    causes:
    - cell: source
      has: Immediate
      hint: With `Immediate`, the disk could end up in a zone where the Pod cannot run.
    wrong:
      WaitForFirstConsumer: Immediate
  - get: pvc/albums
    hint: Later cells need what the other lines of this cell create. Keep them as they were.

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
