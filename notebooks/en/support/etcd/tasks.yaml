prices:
  hint: Use `kubectl create configmap`, with one `--from-literal=KEY=VALUE` for each entry.
  answer: |
    kubectl create configmap prices --from-literal=apple=3 --from-literal=pear=2
    lab.etcd
  checks:
  - get: configmap/prices {.data.apple} {.data.pear}
    is: 3 2
    hint: The ConfigMap `prices` needs `apple=3` and `pear=2`.
    causes:
    - cell: source
      lacks: (?s)(literal=\w+=\w.*){2}
      hint: Give each entry its own `--from-literal=KEY=VALUE`, without spaces.
      has: literal
    wrong:
      pear=2: pear:2

then:
  hint: The cell above saved the revision under a name. Write that name.
  answer: lab.etcd.get("/registry/configmaps/default/prices", revision=before).data
  checks:
  - python: result["apple"]
    is: 3
    or:
      python: result.data["apple"]
      is: 3
    hint: This is not the old price. The saved revision is named `before`.
    causes:
    - cell: source
      has: '["'']before'
      hint: Write `before` without quotes.
    - cell: source
      lacks: '=\s*(before|\d+)\s*\)'
      hint: Write only that name, or a number.
    wrong:
      =before: =1

resource-version:
  find:
    get: configmap/prices .metadata.resourceVersion
    wrong: 1
  hint: '`kubectl get configmap prices -o yaml` shows it under `metadata`.'
  answer: |
    kubectl get configmap prices -o yaml | grep resourceVersion
    # Answer: 483
  review:
    ask: At which revision of etcd was the ConfigMap `prices` last changed?
    setup: kubectl create configmap prices --from-literal=apple=3
    vary:
      prices: name

patch:
  hint: Adapt the `kubectl patch` command for apples, and name only the key `pear`. The price is a string, so keep the quotes.
  answer: 'kubectl patch configmap prices -p ''{"data": {"pear": "5"}}'''
  checks:
  - get: configmap/prices .data.pear
    is: 5
    hint: Pears cost {found}. Use `kubectl patch` as above.
    causes:
    - cell: source
      has: 'pear"?: *\d'
      hint: The value is a string, so it needs quotes.
    wrong:
      '"5"': 5
  - get: configmap/prices .data.apple
    is: '6'
    hint: Apples cost {found}, so your colleague's change is lost. Send only the key `pear`.
    wrong:
      '{"pear"': '{"apple": "4", "pear"'

shop:
  hint: '`kubectl create deployment --help` lists the flags for the image and the number of replicas.'
  answer: |
    kubectl create deployment shop --image=nginx:1.29 --replicas=2
    lab.run("30s")
    lab.why("pod/shop")
  wait: 0s
  checks:
  - get: deployment/shop .spec.template.spec.containers[0].image
    image: nginx:1.29
    hint: There is no Deployment `shop` with the image `nginx:1.29`.
  - get: deployment/shop .spec.replicas
    is: 2
    hint: '`shop` needs 2 replicas, not {found}.'
    wrong:
      ' --replicas=2': ''

data-directory:
  find:
    run: grep data-dir= /etc/kubernetes/manifests/etcd.yaml | cut -d= -f2
    wrong: /etc/kubernetes/pki/etcd
  hint: '`cat /etc/kubernetes/manifests/etcd.yaml` shows the flags. Look for `--data-dir`.'
  answer: |
    %%node control-plane-1
    grep data-dir /etc/kubernetes/manifests/etcd.yaml
    # Answer: /var/lib/etcd
  done: A `hostPath` volume mounts it from the node. A restore changes the path of that volume.

backup:
  hint: The line above it already has `etcdctl` and the certificates. Write only the subcommand, and then the file's path.
  answer: |
    %%node control-plane-1
    cd /etc/kubernetes/pki/etcd
    etcdctl --cacert=ca.crt --cert=server.crt --key=server.key \
        snapshot save /opt/backup.db 2>&1 | tail -1
    etcdutl snapshot status /opt/backup.db -w table
  checks:
  - run: etcdutl snapshot status /opt/backup.db
    hint: There is no snapshot at `/opt/backup.db`.
    causes:
    - cell: source
      lacks: save +/opt/
      hint: Write the full path after `snapshot save`.
    wrong:
      save /opt/: 'save '
  review:
    ask: Save a snapshot of etcd as `/opt/backup.db`. The certificates are in `/etc/kubernetes/pki/etcd`.
    start: |
      %%node control-plane-1
      ___
    vary:
      backup: name

mistake:
  hint: You need `kubectl scale`, `kubectl create` and `kubectl delete`.
  answer: |
    kubectl scale deployment shop --replicas=5
    kubectl create deployment blog --image=nginx:1.29
    kubectl delete configmap prices
    lab.run("30s")
    kubectl get pods
  wait: 0s
  checks:
  - get: deployment/shop .spec.replicas
    is: 5
    hint: '`shop` needs 5 replicas, not {found}.'
  - get: deployment/blog .spec.template.spec.containers[0].image
    image: nginx:1.29
    hint: There is no Deployment `blog` with the image `nginx:1.29`.
  - get: configmaps
    lacks: /prices$
    hint: The ConfigMap `prices` still exists.
    wrong:
      configmap prices: prices

restore:
  hint: '`sed` replaces the text after the first `#` with the text after the second. That new path must equal `--data-dir`.'
  given: |
    %%node control-plane-1
    etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored \
        --bump-revision 1000000000 --mark-compacted 2>&1 | tail -1
  answer: |
    %%node control-plane-1
    sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
  wait: 2m
  checks:
  - run: 'grep "path: /" /etc/kubernetes/manifests/etcd.yaml'
    lacks: /var/lib/etcd/?$
    hint: The manifest still names the old directory. Change only the part after the second `#`.
    wrong:
      'path: /var/lib/etcd-restored#': 'path: /var/lib/etcd#'
  - get: configmap/prices
    hint: The price list is not back. etcd must start from the directory in `--data-dir`. With any other, it starts empty.
    wrong:
      'path: /var/lib/etcd-restored#': 'path: /var/lib/etcd-backup#'
