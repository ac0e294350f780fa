# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
cluster-role-binding:
  thought: The ClusterRole `view` is read-only, so I bind it.
  cells:
    rights: kubectl create clusterrolebinding anna --clusterrole=view --user=anna
  points: 4
  told: Use a RoleBinding in `shop`

no-logs:
  thought: Permission to get a Pod includes its logs.
  cells:
    rights: |
      kubectl -n shop create role reader --verb=get,list,watch --resource=pods
      kubectl -n shop create rolebinding anna --role=reader --user=anna
  points: 4
  told: get pods/log

exec:
  thought: She needs `exec` to look at log files, and `get` only reads.
  cells:
    rights: |
      kubectl -n shop create role reader --verb=get,list --resource=pods,pods/log,pods/exec
      kubectl -n shop create rolebinding anna --role=reader --user=anna
  points: 5
  told: get pods/exec

list-secrets:
  thought: Listing Secrets shows only their names.
  cells:
    look: |
      kubectl -n shop create role names --verb=list --resource=secrets
      kubectl -n shop create rolebinding names --role=names --group=system:authenticated
  points: 5
  told: list secrets

service-account:
  thought: An account is a ServiceAccount, as in the lesson.
  cells:
    rights: |
      kubectl -n shop create role reader --verb=get,list --resource=pods,pods/log
      kubectl -n shop create rolebinding anna --role=reader --serviceaccount=shop:anna
  points: 0
  told: cannot list the Pods
