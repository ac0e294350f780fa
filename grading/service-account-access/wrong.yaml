# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
not-assigned:
  thought: An account with the Deployment's name is used automatically.
  cells:
    reporter: |
      kubectl create serviceaccount reporter -n shop
      kubectl create role config-reader -n shop --verb=get,list --resource=configmaps
      kubectl create rolebinding reporter -n shop --role=config-reader --serviceaccount=shop:reporter
  points: 4
  told: still runs with the ServiceAccount `default`

bound-to-a-user:
  thought: The subject is called reporter.
  cells:
    reporter: |
      kubectl create serviceaccount reporter -n shop
      kubectl create role config-reader -n shop --verb=get,list --resource=configmaps
      kubectl create rolebinding reporter -n shop --role=config-reader --user=reporter
      kubectl set serviceaccount deployment reporter reporter -n shop
  points: 5
  told: --serviceaccount=shop:NAME

all-namespaces:
  thought: A ClusterRole needs a ClusterRoleBinding.
  cells:
    reporter: |
      kubectl create serviceaccount reporter -n shop
      kubectl create clusterrole config-reader --verb=get,list --resource=configmaps
      kubectl create clusterrolebinding reporter --clusterrole=config-reader --serviceaccount=shop:reporter
      kubectl set serviceaccount deployment reporter reporter -n shop
  points: 6
  told: Use a RoleBinding in `shop`

old-binding-kept:
  thought: Without a token, the old binding does no harm.
  cells:
    web: |
      kubectl patch deployment web -n shop -p '{"spec": {"template": {"spec": {"automountServiceAccountToken": false}}}}'
  points: 6
  told: '`default` still has the permission'

old-pod-kept:
  thought: Changing the ServiceAccount removes the token from its Pods.
  cells:
    web: |
      kubectl delete clusterrolebinding quick-fix
      kubectl patch serviceaccount default -n shop -p '{"automountServiceAccountToken": false}'
  points: 6
  told: Existing Pods keep their token

role-binding-for-nodes:
  thought: A RoleBinding can grant any ClusterRole.
  cells:
    auditors: |
      kubectl create clusterrole capacity-reader --verb=get,list --resource=nodes,persistentvolumes
      kubectl create rolebinding auditors --clusterrole=capacity-reader --group=auditors
  points: 5
  told: Cluster-scoped resources need

all-verbs:
  thought: Auditors are trusted.
  cells:
    auditors: |
      kubectl create clusterrole capacity-reader --verb='*' --resource=nodes,persistentvolumes
      kubectl create clusterrolebinding auditors --clusterrole=capacity-reader --group=auditors
  points: 5
  told: the group also has the permission

token-at-another-path:
  thought: The web server may need a token later, so I mount one elsewhere.
  cells:
    web:
      replace:
      - '{"automountServiceAccountToken": false}'
      - '{"automountServiceAccountToken": false, "volumes": [{"name": "token", "projected": {"sources": [{"serviceAccountToken": {"path": "token"}}]}}], "containers": [{"name": "nginx", "volumeMounts":
        [{"name": "token", "mountPath": "/token"}]}]}'
  points: 6
  told: still has a token

configmaps-by-name:
  thought: I name the two ConfigMaps that exist.
  cells:
    reporter:
      replace:
      - --verb=get,list --resource=configmaps
      - |-
        --verb=list --resource=configmaps
        kubectl create role named -n shop --verb=get --resource=configmaps --resource-name=prices --resource-name=kube-root-ca.crt
        kubectl create rolebinding named -n shop --role=named --serviceaccount=shop:reporter
  points: 5
  told: only some ConfigMaps

shared-account:
  thought: Both Deployments can use the new account.
  cells:
    web:
      replace:
      - '### END SOLUTION'
      - |-
        kubectl set serviceaccount deployment web reporter -n shop
        ### END SOLUTION
  points: 5
  told: shares its ServiceAccount

token-from-a-secret:
  thought: Only the automatic token counts.
  cells:
    web:
    - |
      apiVersion: v1
      kind: Secret
      metadata: {name: token, namespace: shop, annotations: {kubernetes.io/service-account.name: default}}
      type: kubernetes.io/service-account-token
    - |
      kubectl delete clusterrolebinding quick-fix
      kubectl patch deployment web -n shop -p '{"spec": {"template": {"spec": {"automountServiceAccountToken": false, "volumes": [{"name": "token", "secret": {"secretName": "token"}}], "containers": [{"name": "nginx", "volumeMounts": [{"name": "token", "mountPath": "/token"}]}]}}}}'
  points: 6
  told: still has a token
