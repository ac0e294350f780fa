menu:
  hint: 'Both are in the ConfigMap at the top of this cell: one under `metadata`, and the other under `data`.'
  answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: menu
    data:
      index.html: |
        Soup, 4 euros
      price: "4"
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
      - name: web
        image: nginx:1.29
        env:
        - name: PRICE
          valueFrom:
            configMapKeyRef:
              name: menu
              key: price
        volumeMounts:
        - name: page
          mountPath: /usr/share/nginx/html
      volumes:
      - name: page
        configMap:
          name: menu
  checks:
  - get: pod/web
    hint: '`pod/web` does not exist.'
  - get: pod/web .spec.containers[0].env[0].valueFrom.configMapKeyRef.name
    is: menu
    hint: '`name` must be the ConfigMap''s `metadata.name`.'
    wrong:
      ? |-
        name: menu
                  key
      : |-
        name: price
                  key
  - run: kubectl exec web -- printenv PRICE
    is: 4
    hint: '`PRICE` is not 4 in the container. Use the key under `data` that holds the price.'
    causes:
    - cell: source
      has: 'key: *(PRICE|Price)'
      hint: Keys are case-sensitive.
    wrong:
      'key: price': 'key: PRICE'

secret:
  hint: The form is `--from-literal=KEY=VALUE`, so the flag contains two equals signs.
  answer: |
    kubectl create secret generic db --from-literal=password=tomato
    kubectl get secret db -o yaml | grep password
    kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
  wait: 0s
  checks:
  - get: secret/db .data.password
    is: dG9tYXRv
    hint: The Secret `db` needs the key `password` with the value `tomato`.
    causes:
    - cell: source
      has: dG9tYXRv
      hint: kubectl encodes the value for you.
    - cell: source
      has: literal[= ][^=\s]*(\s|$)
      hint: '`--from-literal` takes `KEY=VALUE`.'
    wrong:
      password=tomato: tomato
  review:
    ask: Create a Secret `db` with the key `password` and the value `tomato`.
    answer: kubectl create secret generic db --from-literal=password=tomato
    vary:
      db: name

guestbook:
  hint: Use the `metadata.name` of the PersistentVolumeClaim in the cell above, not that of the StorageClass.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: guestbook
    spec:
      selector:
        matchLabels:
          app: guestbook
      template:
        metadata:
          labels:
            app: guestbook
        spec:
          containers:
          - name: guestbook
            image: nginx:1.29
            volumeMounts:
            - name: scratch
              mountPath: /scratch
            - name: data
              mountPath: /data
          volumes:
          - name: scratch
            emptyDir: {}
          - name: data
            persistentVolumeClaim:
              claimName: guests
  wait: 0s
  checks:
  - get: deployment/guestbook
    hint: '`deployment/guestbook` does not exist.'
  - get: deployment/guestbook .spec.template.spec.volumes[*].persistentVolumeClaim.claimName
    is: guests
    hint: The volume refers to `{found}`. Use the name of the PersistentVolumeClaim above.
    causes:
    - cell: source
      has: 'claimName: *disk'
      hint: '`disk` is the name of its StorageClass.'
    wrong:
      'claimName: guests': 'claimName: disk'

replace:
  hint: 'Select the Pod by its label, as for the shop earlier: `kubectl delete pods -l KEY=VALUE`.'
  answer: |
    kubectl delete pods -l app=guestbook
    lab.run("1m")
    kubectl exec deployment/guestbook -- find /opt /scratch /data -name entry
  checks:
  - get: deployment/guestbook
    hint: The Deployment is gone, so nothing replaces the Pod. Delete only the Pod.
    wrong:
      pods -l app=guestbook: deployment guestbook
  - get: deployment/guestbook .spec.replicas
    is: 1
    hint: The guestbook must keep one replica.
  - get: pvc/guests {.status.phase}{.metadata.deletionTimestamp}
    is: Bound
    hint: Keep the claim `guests`.
  - get: pods -l app=guestbook .items[*].status.containerStatuses[*].restartCount
    is: 0
    hint: The same Pod is still running.
    causes:
    - cell: source
      lacks: app=guestbook
      hint: Its name has a random suffix, so select it with `-l app=guestbook`.
    wrong:
      -l app=guestbook: guestbook

photos:
  hint: A volume is created on demand only if the claim's StorageClass exists. Compare this `storageClassName` with that of the claim `orders`.
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: photos
    spec:
      storageClassName: disk
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
  done: A claim's class cannot be changed. On a real cluster, delete the claim and create it again.
  wait: 30s
  checks:
  - get: pvc/photos
    hint: '`pvc/photos` does not exist.'
  - get: pvc/photos .status.phase
    is: Bound
    hint: The claim is not bound. `kubectl describe pvc photos` says why, and `kubectl get storageclasses` lists the classes that exist.
    wrong:
      disk: ssd

release:
  hint: With the reclaim policy `Delete`, a volume is deleted with its claim. Use `kubectl delete KIND NAME`; `pvc` is short for a claim's kind.
  given: |
    lab.run("30s")
    kubectl get pvc photos
  answer: |
    kubectl delete pvc photos
    lab.run("30s")
    kubectl get pv
  wait: 30s
  checks:
  - get: pv .items[*].spec.claimRef.name
    lacks: photos
    hint: The volume of `photos` still exists. A volume is not deleted while a claim is bound to it.
    wrong:
      delete pvc photos: delete storageclass disk
  - get: pvc/guests {.status.phase}{.metadata.deletionTimestamp}
    is: Bound
    hint: Keep the claim `guests`.
    wrong:
      delete pvc photos: delete pvc --all --wait=false
  - python: lab.get("storageclass/disk") and not any(one.metadata.deletionTimestamp for one in [*lab.list("persistentvolumes"), *lab.list("persistentvolumeclaims")])
    hint: Keep the StorageClass and the other volumes.

fee:
  hint: Delete the ConfigMap. Then repeat the first two commands of the cell above, with the new value.
  answer: |
    kubectl delete configmap delivery
    kubectl create configmap delivery --from-literal=fee=3
    kubectl patch configmap delivery -p '{"immutable": true}'
    kubectl get configmap delivery -o yaml
  done: If you have a manifest, `kubectl replace --force -f FILE` deletes and creates the object in one command.
  wait: 0s
  checks:
  - get: configmap/delivery .data.fee
    is: 3
    hint: The ConfigMap `delivery` needs the key `fee` with the value 3. Delete it, and create it again.
    wrong:
      kubectl delete: kubectl get
  - get: configmap/delivery .immutable
    is: 'true'
    hint: The new ConfigMap is not immutable yet.
    wrong:
      'true': 'false'

downward:
  hint: Join the section and the field with a dot, as in `metadata.name`.
  answer: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: courier
    spec:
      containers:
      - name: courier
        image: nginx:1.29
        envFrom:
        - configMapRef:
            name: delivery
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
  wait: 0s
  checks:
  - get: pod/courier
    hint: The Pod `courier` was not created. A path starts with its section, and is case-sensitive.
    wrong:
      spec.nodeName: nodeName
  - python: any(one.name == "NODE_NAME" and one.valueFrom.fieldRef.fieldPath == "spec.nodeName" for one in lab.get("pod/courier").spec.containers[0].env)
    hint: '`NODE_NAME` must come from the field `nodeName` in the Pod''s `spec`.'
    wrong:
      spec.nodeName: status.hostIP

new-price:
  hint: A ConfigMap has `data` instead of a `spec`. Its values are strings, so a number needs quotes.
  answer: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: menu
    data:
      index.html: |
        Soup, 5 euros
      price: "5"
  wait: 0s
  checks:
  - get: configmap/menu .data.price
    is: 5
    hint: '`price` in `menu` is {found}, but must be the string `"5"`.'
    wrong: {'"5"': '5'}
  - get: configmap/menu .data.index\.html
    is: Soup, 5 euros
    hint: The key `index.html` must have the value `Soup, 5 euros`.
  - run: kubectl exec web -- printenv PRICE
    is: 4
    hint: Leave the Pod `web` alone.

price-variable:
  hint: Run `printenv` in the container, with `kubectl exec`.
  answer: |
    kubectl exec web -- printenv PRICE
    # Answer: 4
  find:
    run: kubectl exec web -- printenv PRICE
    wrong: 5
  review:
    ask: Which value does the variable `PRICE` have in the Pod `web`?
    setup: kubectl run web --image=nginx:1.29 --env=PRICE=4
    vary: {web: name, 4: [7, 12, 18]}

courier:
  hint: Run `printenv` in the container, with `kubectl exec`.
  given: |
    lab.run("15s")
  answer: |
    kubectl exec courier -- printenv POD_NAME NODE_NAME fee
  checks:
  - cell: output
    has: (?s)\A(?=.*courier)(?=.*worker-\d)(?=.*[\s=]3\b|3\b)
    hint: The output does not show all three values. The names of variables are case-sensitive.
    wrong: {fee: FEE}
  - sent: api
    has: ^\w+ pods/exec default courier
    hint: Run `printenv` in the container, with `kubectl exec`.

restart:
  hint: The main process has the ID 1. Use `kubectl exec` to run `kill` in a shell, with `sh -c`.
  answer: |
    kubectl exec deployment/guestbook -- sh -c "kill 1"
    lab.run("1m")
    kubectl exec deployment/guestbook -- find /opt /scratch /data -name entry
  wait: 10s
  checks:
  - get: pods -l app=guestbook .items[*].status.containerStatuses[*].restartCount
    has: ^[1-9]\d*$
    hint: The container has not restarted. Keep the Pod, and stop process 1 inside it.
    causes:
    - cell: output
      has: '"kill": executable file not found'
      hint: This image has no `kill` program. Use the shell's built-in `kill`, with `sh -c`.
    wrong: kubectl rollout restart deployment guestbook

reclaim-policy:
  hint: '`kubectl get pv` lists the volumes, with their policies and claims.'
  answer: |
    kubectl get pv
    # Answer: Delete
  done: A new volume gets the policy of its StorageClass, where the default is `Delete`.
  find:
    get: pv {.items[?(@.spec.claimRef.name=="guests")].spec.persistentVolumeReclaimPolicy}
    wrong: Retain

orders-claim:
  hint: The `spec` needs `storageClassName`, a list of `accessModes`, and the size in `resources.requests.storage`.
  answer: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      storageClassName: disk
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 2Gi
  wait: 0s
  checks:
  - get: pvc/orders .spec.storageClassName
    is: disk
    hint: There is no claim `orders` of the class `disk`.
  - get: pvc/orders .spec.resources.requests.storage
    has: ^(2Gi|2147483648)$
    hint: The claim requests {found}, but needs `2Gi`.
    wrong: {2Gi: 2Mi}
  - get: pvc/orders {.spec.accessModes[*]} {.spec.volumeMode}
    is: ReadWriteOnce Filesystem
    hint: Use the access mode `ReadWriteOnce`, and the default `volumeMode`.

shop-claim:
  hint: The Pod declares the claim under `volumes`. The container refers to that volume's name under `volumeMounts`.
  answer: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      selector:
        matchLabels:
          app: shop
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - name: shop
            image: k8slab/shop:1.0
            volumeMounts:
            - name: orders
              mountPath: /data
          volumes:
          - name: orders
            persistentVolumeClaim:
              claimName: orders
  wait: 0s
  checks:
  - get: deployment/shop .spec.template.spec.volumes[*].persistentVolumeClaim.claimName
    is: orders
    hint: The shop needs a volume that refers to the claim `orders`.
  - python: any(mount.name == volume.name and volume.persistentVolumeClaim and mount.mountPath.rstrip("/") == "/data" and not mount.readOnly for spec in [lab.get("deployment/shop").spec.template.spec] for volume in spec.volumes for mount in spec.containers[0].volumeMounts)
    hint: The container must mount that volume at `/data`, and be able to write to it.
    wrong: {/data: /orders}
