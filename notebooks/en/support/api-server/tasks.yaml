raw:
  hint: 'Look at the end of `url=` in the output above: first the namespace, then the resource as a lowercase plural.'
  answer: kubectl get --raw /api/v1/namespaces/default/services
  checks:
  - sent: api
    has: '^list services default '
    hint: The cell did not list the Services in `default`.
    causes:
    - cell: source
      lacks: namespaces/default/
      hint: The name of the namespace follows `namespaces/`.
    - cell: source
      lacks: /services\b
      hint: In a path, the resource is plural and in lower case, like `pods`.
    wrong:
      services: service
  - sent: kubectl
    has: --raw=
    hint: Request the path with `kubectl get --raw`.

accepted:
  hint: 'Adapt the command that created `web`: `kubectl create deployment NAME --image=IMAGE --replicas=NUMBER`.'
  answer: |
    kubectl create deployment shop --image=nginx:1.29 --replicas=2
    lab.run("1m")
    kubectl get deployments
  wait: 0s
  checks:
  - get: deployment/shop .spec.template.spec.containers[0].image
    image: nginx:1.29
    hint: There is no Deployment `shop` with the image `nginx:1.29`. Use `kubectl create deployment` with `--image`.
    wrong:
      --image=: ''
  - get: deployment/shop .spec.replicas
    is: 2
    hint: '`shop` needs 2 replicas, not {found}. Set `--replicas`.'
    wrong:
      ' --replicas=2': ''

grant:
  hint: The cell's first line creates the Role. The value of `--as` in its last line ends with the account's namespace and name.
  answer: |
    kubectl create role pod-reader --verb=get,list,watch --resource=pods
    kubectl create rolebinding monitor --role=pod-reader --serviceaccount=default:monitor
    kubectl get pods --as=system:serviceaccount:default:monitor
  wait: 0s
  checks:
  - get: rolebindings .items[*].subjects[*].name
    has: \bmonitor\b
    hint: No RoleBinding names `monitor`.
    causes:
    - cell: source
      has: --serviceaccount[= ]monitor
      hint: '`--serviceaccount` needs the namespace too: `default:monitor`.'
    wrong:
      =default:monitor: =monitor
  - run: kubectl auth can-i list pods --as=system:serviceaccount:default:monitor
    is: 'yes'
    hint: '`monitor` cannot list Pods yet.'
    causes:
    - get: rolebindings .items[*].subjects[*].namespace
      lacks: default
      hint: The account's namespace is `default`.
    - run: kubectl get role $(kubectl get rolebindings -o jsonpath={..roleRef.name}) 2>&1
      has: not found
      hint: '`--role` takes the Role''s name.'
    wrong:
      --role=pod-reader: --role=pods
  - run: for verb in create update patch delete deletecollection; do kubectl auth can-i $verb pods --as=system:serviceaccount:default:monitor; done
    lacks: ^yes
    hint: '`monitor` can also change Pods. Grant only `get`, `list` and `watch`.'
    wrong:
      get,list,watch: get,list,delete
  review:
    ask: Allow the ServiceAccount `monitor` in `default` to read Pods, but not to change them.
    setup: kubectl create serviceaccount monitor
    vary:
      monitor: name

logs:
  hint: The binding is correct. Compare the Role's `--resource` with the subresource that the text above names.
  answer: |
    kubectl create role log-reader --verb=get --resource=pods/log
    kubectl create rolebinding monitor-logs --role=log-reader --serviceaccount=default:monitor
  wait: 0s
  checks:
  - run: kubectl auth can-i get pods --subresource=log --as=system:serviceaccount:default:monitor
    is: 'yes'
    hint: '`monitor` cannot read logs yet.'
    causes:
    - get: roles .items[*].rules[*]
      lacks: '"pods/log".*"get"'
      hint: The Role needs the verb `get` on `pods/log`.
    wrong:
      pods/log: pods/logs
  - run: for verb in create update patch delete deletecollection; do kubectl auth can-i $verb pods --as=system:serviceaccount:default:monitor; done
    lacks: ^yes
    hint: '`monitor` can also change Pods. Grant only `get`, `list` and `watch`.'
  - run: kubectl auth can-i get secrets --as=system:serviceaccount:default:monitor; kubectl auth can-i get pods --subresource=exec --as=system:serviceaccount:default:monitor
    lacks: ^yes
    hint: '`monitor` can also read other resources. Name only `pods/log`.'
