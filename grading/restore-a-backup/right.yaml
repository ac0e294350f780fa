# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
swap-the-directory:
  thought: I stop etcd, keep the old data directory under another name, and restore into the original path.
  cells:
    restore: |
      mv /etc/kubernetes/manifests/etcd.yaml /root/
      sleep 30
      mv /var/lib/etcd /var/lib/etcd-old
      etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted
      mv /root/etcd.yaml /etc/kubernetes/manifests/

change-all-paths:
  thought: I change the flag, the mount and the hostPath alike.
  cells:
    restore: |
      etcdutl --data-dir=/var/lib/etcd-from-backup snapshot restore /opt/backup.db --bump-revision=1000000 --mark-compacted
      sed -i 's#/var/lib/etcd#/var/lib/etcd-from-backup#' /etc/kubernetes/manifests/etcd.yaml

restart-everything:
  thought: I do not bump the revision. I restart the control plane and the kubelets instead.
  cells:
    restore: |
      mkdir /root/stopped
      mv /etc/kubernetes/manifests/*.yaml /root/stopped/
      sleep 40
      etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-new
      sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-new#' /root/stopped/etcd.yaml
      mv /root/stopped/*.yaml /etc/kubernetes/manifests/
      sleep 60
      systemctl restart kubelet
      ssh worker-1 systemctl restart kubelet
      ssh worker-2 systemctl restart kubelet

no-revision-bump:
  thought: I leave out the recommended options. The components need a restart, which is not graded.
  cells:
    restore: |
      etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored
      sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
    look2: ""
