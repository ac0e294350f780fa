# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
environment-variables:
  thought: I set the certificates once, and read the revision as the etcd documentation does.
  cells:
    repair: |
      export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
      export ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt
      export ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
      rev=$(etcdctl endpoint status --write-out=json | egrep -o '"revision":[0-9]*' | egrep -o '[0-9].*')
      etcdctl compact $rev
      etcdctl defrag
      etcdctl alarm disarm

snapshot-first-and-second-try:
  thought: I take a snapshot first. Disarming alone does not last, so I then run all three commands.
  cells:
    repair:
    - |
      cd /etc/kubernetes/pki/etcd
      etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /root/before.db
      etcdctl --cacert=ca.crt --cert=server.crt --key=server.key alarm disarm
    - |
      lab.run("1m")
      etcdctl = "cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=peer.crt --key=peer.key"
      for command in (f"compact {lab.etcd.revision}", "defrag", "alarm disarm"):
          lab.node("control-plane-1").sh(f"{etcdctl} {command}")

restart-afterwards:
  thought: I restart the kubelet after the repair, and test with a ConfigMap of my own.
  cells:
    repair:
    - |
      cd /etc/kubernetes/pki/etcd
      e="etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=server.crt --key=server.key"
      $e compact $($e endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2)
      $e defrag --cluster
      $e alarm disarm
      systemctl restart kubelet
    - kubectl create configmap test --from-literal=writes=work
