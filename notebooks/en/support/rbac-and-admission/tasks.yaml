bind:
  hint: The ClusterRole's name comes directly after `kubectl create clusterrole`. Write both names as they are, with no prefix.
  given: |
    kubectl create namespace shop
    kubectl create clusterrole inspector --verb=get,list --resource=pods,nodes
  answer: |
    kubectl create rolebinding support -n shop --clusterrole=inspector --group=support
  checks:
  - get: rolebinding/support -n shop .roleRef.name
    is: inspector
    hint: The binding must refer to the ClusterRole `inspector`.
    causes:
    - run: kubectl get clusterrole $(kubectl get rolebinding support -n shop -o jsonpath={.roleRef.name}) 2>&1
      has: not found
      hint: kubectl does not check that a role exists.
    wrong:
      =inspector: =support
  - run: kubectl auth can-i list pods -n shop --as=colleague --as-group=support
    is: 'yes'
    hint: Members of `support` cannot list Pods in `shop`.
    causes:
    - cell: source
      has: anna
      hint: Bind the group, not the user `anna`.
    - cell: source
      lacks: --group[= ]support\b
      hint: Bind the group with `--group=support`.
    wrong:
      =support: =anna
  - run: kubectl auth can-i list pods -n shop --as=stranger
    has: ^no
    hint: Other users get these permissions too. Bind only the group `support`.

who-may-bind:
  find:
    python: '[name for name in ("view", "edit", "admin") for rule in lab.get("clusterrole/" + name).rules if "rolebindings" in rule.resources and "create" in rule.verbs]'
    wrong: edit
  hint: '`kubectl describe clusterrole NAME` lists a role''s rules. Look for `rolebindings`.'
  answer: |
    kubectl describe clusterrole view edit admin | grep -E '^Name:|rolebindings' | tr -s ' '
    # Answer: admin

fix:
  hint: 'You need two commands: `kubectl delete KIND NAME` for the wrong binding, then `kubectl create rolebinding` as in the first task.'
  answer: |
    kubectl delete clusterrolebinding support-edit
    kubectl create rolebinding support-edit -n shop --clusterrole=edit --group=support
    kubectl auth can-i get secrets -n kube-system --as=anna --as-group=support
  checks:
  - run: kubectl auth can-i get secrets -n kube-system --as=anna --as-group=support
    has: ^no
    hint: Anna can still read Secrets in `kube-system`.
    causes:
    - sent: api
      has: ^create clusterrolebindings
      hint: A ClusterRoleBinding applies in every namespace, even with `-n`.
    - get: clusterrolebinding/support-edit
      hint: A new binding takes nothing away, so delete the ClusterRoleBinding.
    wrong:
      ? |
        kubectl delete clusterrolebinding support-edit
      : ''
  - run: kubectl auth can-i create deployments -n shop --as=colleague --as-group=support
    is: 'yes'
    hint: The group `support` cannot edit objects in `shop`.
    causes:
    - get: rolebindings -n shop .items[*].roleRef
      lacks: '"ClusterRole","name":"edit"'
      hint: Create a RoleBinding with `-n shop` and `--clusterrole=edit`.
    - cell: source
      lacks: '--group[= ]\W?support\b|kind: Group'
      hint: Bind the group with `--group=support`.
    wrong:
      ' -n shop': ''
  - python: 'compare_roles(lab, {"inspector": "shop", "edit": "shop"}, "anna", ["support"]).extra'
    is: ''
    hint: Anna can also `{found}`, which `edit` in `shop` does not allow.
    wrong:
      =edit: =admin
  - python: 'compare_roles(lab, {"edit": "shop"}, "colleague", ["support"]).missing'
    is: ''
    hint: The group cannot `{found}`, which `edit` allows.
  - run: kubectl auth can-i create pods -n shop --as=stranger
    has: ^no
    hint: Other users get these permissions too. Bind only the group `support`.

who-is-admin:
  find:
    get: clusterrolebinding/cluster-admin .subjects[*].name
    wrong: support
  hint: '`kubectl describe clusterrolebinding NAME` lists the binding''s `Subjects`.'
  answer: |
    kubectl describe clusterrolebinding cluster-admin
    # Answer: `system:masters`
  done: Never put a person into this group. Its members bypass RBAC, even if you delete the binding.
  review:
    ask: To which group does the ClusterRoleBinding `cluster-admin` grant its role?

nodes:
  hint: Nodes are cluster-scoped, so see the table for both kinds. The binding's subject has the kind `Group`.
  answer: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata:
      name: node-reader
    rules:
    - apiGroups: [""]
      resources: [nodes]
      verbs: [get, list]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata:
      name: support-nodes
    roleRef:
      name: node-reader
      kind: ClusterRole
      apiGroup: rbac.authorization.k8s.io
    subjects:
    - name: support
      kind: Group
      apiGroup: rbac.authorization.k8s.io
  checks:
  - get: clusterrole/node-reader
    hint: There is no ClusterRole `node-reader`.
  - python: '{(verb, resource) for rule in lab.get("clusterrole/node-reader").rules for verb in rule.verbs for resource in rule.resources} == {("get", "nodes"), ("list", "nodes")}'
    hint: The role must allow exactly `get` and `list` on `nodes`.
  - get: nodes --as=colleague --as-group=support
    hint: The group cannot list nodes.
    causes:
    - get: rolebindings -A .items[*].roleRef.name
      has: node-reader
      hint: They are cluster-scoped, so only a ClusterRoleBinding can grant access to them.
    - cell: source
      lacks: '--group[= ]\W?support\b|kind: Group'
      hint: 'Bind the group, with `kind: Group` or `--group=support`.'
    - get: clusterrolebindings .items[*].roleRef.name
      lacks: node-reader
      hint: No ClusterRoleBinding refers to the role `node-reader`.
    - get: clusterrole/node-reader .rules[*].apiGroups
      has: \w
      hint: Nodes are in the core API group, which a role names as `""`.
    wrong:
      ClusterRoleBinding: RoleBinding
  - python: 'compare_roles(lab, {"inspector": "shop", "edit": "shop", "node-reader": ""}, "anna", ["support"]).extra'
    is: ''
    hint: This binding grants more than nodes. Use the role `node-reader`.
    wrong: |
      kubectl create clusterrole node-reader --verb=get,list --resource=nodes
      kubectl create clusterrolebinding support-nodes --clusterrole=inspector --group=support
  - run: kubectl auth can-i list nodes --as=stranger
    has: ^no
    hint: Other users get these permissions too. Bind only the group `support`.

own-account:
  hint: Replace the whole `--user` flag with `--serviceaccount=NAMESPACE:NAME`.
  answer: |
    kubectl create rolebinding reporter -n shop --clusterrole=view --serviceaccount=shop:reporter
    kubectl exec -n shop deploy/reporter -- kubectl get deployments
  checks:
  - run: kubectl auth can-i list deployments -n shop --as=system:serviceaccount:shop:reporter
    is: 'yes'
    hint: The account cannot list Deployments. Bind `view` in `shop` with `--serviceaccount=shop:reporter`.
    wrong:
      shop:reporter: default:reporter
  - run: kubectl auth can-i list deployments -n default --as=system:serviceaccount:shop:reporter
    has: ^no
    hint: The account can also read other namespaces.
    causes:
    - cell: source
      has: (?i)clusterrolebinding
      hint: Use a RoleBinding.
    wrong:
      rolebinding: clusterrolebinding
  - python: 'compare_roles(lab, {"view": "shop"}, "system:serviceaccount:shop:reporter").extra'
    is: ''
    hint: The account can also `{found}`, which `view` in `shop` does not allow.
    wrong:
      =view: =edit
  - run: kubectl auth can-i list pods -n shop --as=system:serviceaccount:shop:default
    has: ^no
    hint: Other users get these permissions too. Bind only the account `reporter`.
  review:
    ask: Grant the ClusterRole `view` to the ServiceAccount `reporter` of the namespace `shop`, in that namespace only.
    setup: |
      kubectl create namespace shop
      kubectl create serviceaccount reporter -n shop
    answer: kubectl create rolebinding reporter -n shop --clusterrole=view --serviceaccount=shop:reporter
    vary:
      shop: name
      reporter: name

other-namespace:
  hint: '`-n` sets the namespace of the binding, and `--serviceaccount` names the namespace of the account.'
  answer: |
    kubectl create namespace billing
    kubectl create rolebinding reporter -n billing --clusterrole=edit --serviceaccount=shop:reporter
    kubectl auth can-i create deployments -n billing --as=system:serviceaccount:shop:reporter
    kubectl auth can-i create deployments -n shop --as=system:serviceaccount:shop:reporter
  wait: 0s
  checks:
  - run: kubectl auth can-i create deployments -n billing --as=system:serviceaccount:shop:reporter
    is: 'yes'
    hint: The account `reporter` of `shop` cannot create Deployments in `billing`.
    wrong:
      =shop:reporter: =billing:reporter
  - python: 'compare_roles(lab, {"view": "shop", "edit": "billing"}, "system:serviceaccount:shop:reporter").extra'
    is: ''
    hint: The account can also `{found}`, which `edit` in `billing` does not allow.
    wrong:
      create rolebinding: create clusterrolebinding
