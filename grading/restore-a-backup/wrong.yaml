# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
re-created-by-hand:
  thought: I know what was in the namespace.
  cells:
    restore: |
      kubectl create namespace shop
      kubectl -n shop create deployment web --image=nginx:1.29 --replicas=3
      kubectl -n shop create configmap prices --from-literal=apple=3
  points: 0
  told: re-create by hand do not count

directory-not-used:
  thought: The command reported "restored snapshot", so I am done.
  cells:
    restore: etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored
  points: 0
  told: still uses its old data directory

directory-not-mounted:
  thought: etcd has a flag for its data directory.
  cells:
    restore: |
      etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored
      sed -i 's#data-dir=/var/lib/etcd#data-dir=/var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
  points: 0
  told: is a path inside the container

prices-overwritten:
  thought: I test writes by changing a price.
  cells:
    check: |
      kubectl -n shop patch configmap prices -p '{"data": {"apple": "0"}}'
  points: 2
  told: the prices differ

scheduler-left-stopped:
  thought: I stopped the scheduler for the restore, and forgot to start it again.
  cells:
    look: |
      %%node control-plane-1
      mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/
  points: 2
  told: All four static Pod manifests
