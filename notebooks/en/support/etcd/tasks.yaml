prices:
  hint: Each `--from-literal` takes one `KEY=VALUE` pair. The entry for `apple` in the same line shows how.
  answer: |
    kubectl create configmap prices --from-literal=apple=3 --from-literal=pear=2
    lab.etcd
  checks:
  - get: configmap/prices {.data.apple} {.data.pear}
    is: 3 2
    hint: The price list needs `apple=3` and `pear=2`.
    causes:
    - cell: source
      lacks: (?s)(literal=\w+=\w.*){2}
      hint: Write `KEY=VALUE`, without spaces.
    wrong:
      pear=2: pear:2

then:
  hint: An earlier cell saved `lab.etcd.revision` in a variable. Write that variable's name, without quotes.
  answer: lab.etcd.get("/registry/configmaps/default/prices", revision=before).data
  checks:
  - python: result["apple"]
    is: 3
    or:
      python: result.data["apple"]
      is: 3
    hint: This is not the old price. The variable `before` holds the saved revision.
    causes:
    - cell: source
      has: '["'']before'
      hint: Pass the variable `before`, without quotes.
    wrong:
      =before: =lab.etcd.revision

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

restore:
  hint: '`sed` replaces the text after the first `#` with the text after the second. That new path must equal `--data-dir`.'
  answer: |
    %%node control-plane-1
    etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored \
        --bump-revision 1000000000 --mark-compacted 2>&1 | tail -1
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
