title: Least privilege
about: |
  A ServiceAccount should get only the permissions that it needs. Which requests does the API server accept?
steps:
- view: request-path
  say: |
    A new ServiceAccount has no permissions for Pods.

    RBAC denies every request that no rule allows.
  notes: "`--as` sends the request as another user. Administrators use it to test permissions."
  do:
  - kubectl create namespace shop
  - kubectl create serviceaccount ci -n shop
  expect:
    kubectl get pods -n shop --as=system:serviceaccount:shop:ci: Forbidden
- view: walkthrough
  say: With a Role and a RoleBinding, the ServiceAccount can list and create Pods.
  do:
  - kubectl create role deployer -n shop --verb=list,create --resource=pods
  - kubectl create rolebinding ci -n shop --role=deployer --serviceaccount=shop:ci
  expect:
    kubectl auth can-i create pods -n shop --as=system:serviceaccount:shop:ci: "yes"
- view: {mode: access, subject: serviceaccount/shop/ci, namespace: shop}
  say: The ServiceAccount creates a Pod in `shop`.
  do: kubectl run web -n shop --image=nginx:1.29 --as=system:serviceaccount:shop:ci
  wait: 10s
  expect:
    kubectl get pods -n shop --as=system:serviceaccount:shop:ci: {NAME: web}
- predict:
    question: May the ServiceAccount also list the Pods in the namespace `default`?
    choices:
    - text: Yes, the Role allows listing Pods
      why: A RoleBinding grants permissions only in its own namespace.
    - text: No, the binding applies only to `shop`
      right: true
      why: Permissions in all namespaces need a ClusterRole and a ClusterRoleBinding.
  say: The permission ends at the boundary of the namespace.
  expect:
    kubectl auth can-i list pods -n shop --as=system:serviceaccount:shop:ci: "yes"
    kubectl auth can-i list pods -n default --as=system:serviceaccount:shop:ci: "no"
- view: walkthrough
  say: In the namespace `default`, the RoleBinding grants nothing.
  do: kubectl get pods -n default --as=system:serviceaccount:shop:ci
- view: {mode: request-path, request: create pod}
  predict:
    question: Now `shop` enforces the `baseline` Pod Security level. Can an administrator run a privileged Pod?
    choices:
    - text: Yes, an administrator may do everything
      why: RBAC allows the request, but admission runs after authorization and examines the Pod.
    - text: No, admission rejects the Pod
      right: true
      why: Pod Security Admission checks every new Pod, whoever creates it.
  say: |
    RBAC allows the request, and admission rejects the Pod.

    A permission to create Pods no longer gives root access to a node.
  do: kubectl label namespace shop pod-security.kubernetes.io/enforce=baseline
  expect:
    kubectl run root -n shop --image=busybox:1.36 --privileged: violates PodSecurity
