# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
imperative-with-watch:
  thought: The usual read-only verbs are get, list and watch.
  cells:
    rights: |
      kubectl -n shop create role reader --verb=get,list,watch --resource=pods,pods/log
      kubectl -n shop create rolebinding reader --role=reader --user=anna

cluster-role-in-one-namespace:
  thought: A RoleBinding limits a ClusterRole to its own namespace.
  cells:
    rights: |
      kubectl create clusterrole pod-reader --verb=get,list --resource=pods,pods/log,pods/status
      kubectl -n shop create rolebinding anna --clusterrole=pod-reader --user=anna

two-roles-after-a-mistake:
  thought: I bind too much at first, take it back, and then write one Role for each requirement.
  cells:
    rights: |
      kubectl create clusterrolebinding oops --clusterrole=view --user=anna
      kubectl delete clusterrolebinding oops
      kubectl -n shop create role pods --verb=get,list --resource=pods
      kubectl -n shop create role logs --verb=get --resource=pods/log
      kubectl -n shop create rolebinding pods --role=pods --user=anna --user=ben
      kubectl -n shop create rolebinding logs --role=logs --user=anna

built-in-view-role:
  thought: The ClusterRole `view` is read-only and leaves out Secrets.
  cells:
    rights: kubectl -n shop create rolebinding anna --clusterrole=view --user=anna
