title: Custom resources
about: |
  A CustomResourceDefinition adds a kind of object to the API. What does Kubernetes do with such an object?
steps:
- say: The API server does not know the kind `Website` yet.
  expect:
    kubectl get websites: doesn't have a resource type
- view: request-path
  say: |
    A CustomResourceDefinition adds the kind, with a schema.

    The schema allows one to five replicas.
  apply: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: websites.example.com
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Website, plural: websites, singular: website}
      versions:
      - name: v1
        served: true
        storage: true
        additionalPrinterColumns:
        - {name: Replicas, type: integer, jsonPath: .spec.replicas}
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  replicas: {type: integer, minimum: 1, maximum: 5}
  wait: 5s
  expect:
    kubectl api-resources --api-group=example.com: Website
- view: walkthrough
  predict:
    question: You create a Website with three replicas. How many Pods run 30 seconds later?
    choices:
    - text: Three
      why: The API server only stores the object. The field `replicas` means nothing to it.
    - text: None
      right: true
      why: No controller watches Websites, so nothing acts on the desired state.
  say: Nothing runs until an operator adds a controller for the new kind.
  apply: |
    apiVersion: example.com/v1
    kind: Website
    metadata:
      name: blog
    spec:
      replicas: 3
  wait: 30s
  expect:
    kubectl get websites: blog 3
    kubectl get pods: No resources found
- say: The schema applies even without a controller.
  do: |
    kubectl patch website blog --type=merge -p '{"spec":{"replicas":9}}'
  expect:
    kubectl get websites: blog 3
- predict:
    question: You delete the CustomResourceDefinition. What happens to the Website?
    choices:
    - text: It stays until the definition returns
      why: The API server deletes all objects of the kind before it removes the definition.
    - text: It is deleted too
      right: true
      why: Deleting a definition deletes all objects of its kind, in every namespace.
  say: The Website is gone too. This is why Helm never deletes the definitions in a chart's `crds` directory.
  do: kubectl delete crd websites.example.com
  wait: 5s
  expect:
    kubectl get crds: No resources found
