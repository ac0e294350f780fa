# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
only-warns:
  thought: A warning stops people.
  cells:
    binding: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: allowed-registries}
      spec:
        policyName: allowed-registries
        validationActions: [Warn]
        matchResources: {namespaceSelector: {matchLabels: {environment: production}}}
  points: 0
  told: '`validationActions: ["Deny"]`'

missing-field:
  thought: Every Pod has a list of init containers, even if it is empty.
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}]
        validations:
        - expression: "object.spec.containers.all(c, c.image.startsWith('registry.example.com/'))"
        - expression: "object.spec.initContainers.all(c, c.image.startsWith('registry.example.com/'))"
  points: 0
  told: Most Pods have no `initContainers`

any-container:
  thought: One allowed image is enough.
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}]
        validations:
        - expression: "object.spec.containers.exists(c, c.image.startsWith('registry.example.com/'))"
        - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.example.com/'))"
  points: 5
  told: Test every container with `all`

no-init-containers:
  thought: '`containers` includes the init containers.'
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}]
        validations:
        - expression: "object.spec.containers.all(c, c.image.startsWith('registry.example.com/'))"
  points: 6
  told: separate list

no-slash:
  thought: The name starts with the registry.
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}]
        validations:
        - expression: "object.spec.containers.all(c, c.image.startsWith('registry.example.com'))"
        - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.example.com'))"
  points: 6
  told: including the slash

only-create:
  thought: A Pod's image cannot change.
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
        validations:
        - expression: "object.spec.containers.all(c, c.image.startsWith('registry.example.com/'))"
        - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.example.com/'))"
  points: 6
  told: the operation `UPDATE`

one-namespace:
  thought: Production is the namespace shop.
  cells:
    binding: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: allowed-registries}
      spec:
        policyName: allowed-registries
        validationActions: [Deny]
        matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}
  points: 5
  told: a new production namespace

everywhere:
  thought: The rule is good for all namespaces.
  cells:
    binding: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: allowed-registries}
      spec:
        policyName: allowed-registries
        validationActions: [Deny]
  points: 5
  told: the namespace `sandbox` rejects

no-slash-for-init-containers:
  thought: I type the second expression again, and leave out the slash.
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules:
          - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}
        validations:
        - expression: "object.spec.containers.all(c, c.image.startsWith('registry.example.com/'))"
        - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.example.com'))"
  points: 6
  told: including the slash

no-parentheses:
  thought: I join the two conditions with &&.
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE]}]
        validations:
        - expression: "object.spec.containers.all(c, c.image.startsWith('registry.example.com/')) && !has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.example.com/'))"
  points: 5
  told: Add parentheses

all-operations:
  thought: A star covers both creating and changing a Pod.
  cells:
    policy: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: allowed-registries}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: ["*"]}]
        validations:
        - expression: "object.spec.containers.all(c, c.image.startsWith('registry.example.com/'))"
        - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.startsWith('registry.example.com/'))"
  points: 6
  told: rejects the deletion of a Pod

not-for-controllers:
  thought: The controllers belong to the cluster, so I trust them.
  cells:
    policy:
      replace:
      - '  validations:'
      - |2-
          matchConditions:
          - name: exception
            expression: "!request.userInfo.username.startsWith('system:')"
          validations:
  points: 5
  told: replicaset-controller

label-to-opt-out:
  thought: A team may need an exception in an emergency.
  cells:
    binding:
      replace:
      - '    namespaceSelector:'
      - |2-
            objectSelector:
              matchExpressions: [{key: unscanned, operator: DoesNotExist}]
            namespaceSelector:
  points: 5
  told: unscanned

second-registry:
  thought: Kubernetes' own images are safe.
  cells:
    policy:
      replace:
      - '"object.spec.containers.all(c, c.image.startsWith(''registry.example.com/''))'
      - '"object.spec.containers.all(c, c.image.startsWith(''registry.example.com/'') || c.image.startsWith(''mirror.gcr.io/''))'
  points: 5
  told: mirror.gcr.io/

one-namespace-left-out:
  thought: An old application cannot move yet.
  cells:
    binding:
      replace:
      - '      matchLabels:'
      - |2-
              matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [legacy]}]
              matchLabels:
  points: 5
  told: name=legacy

init-containers-only-at-creation:
  thought: An init container has run before anyone can change it.
  cells:
    policy:
      replace:
      - '"!has(object.spec.initContainers) ||'
      - '"request.operation == ''UPDATE'' || !has(object.spec.initContainers) ||'
  points: 6
  told: set image

no-further-dot:
  thought: A similar name continues with a dot.
  cells:
    policy:
      replace:
      - spec.containers.all(c, c.image.startsWith('registry.example.com/')
      - spec.containers.all(c, c.image.startsWith('registry.example.com') && !c.image.startsWith('registry.example.com.')
  points: 6
  told: registry.example.community

no-image-changes:
  thought: The safest rule for updates is that no image changes.
  cells:
    policy:
      replace:
      - '### END SOLUTION'
      - |2-
          - expression: "oldObject == null || object.spec.containers.map(c, c.image) == oldObject.spec.containers.map(c, c.image)"
        ### END SOLUTION
  points: 6
  told: only the company's images is rejected
