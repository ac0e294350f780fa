resources: [all.yaml]
namePrefix: r-
replacements:
- source:
    kind: ConfigMap
    name: source
    fieldPath: data.host
  targets:
  - select: {kind: Deployment}
    reject: [{name: other}]
    fieldPaths:
    - spec.template.spec.containers.[name=web].env.[name=HOST].value
    - spec.template.metadata.annotations.[example.com/host]
    options: {create: true}
- source:
    kind: Service
    name: db
  targets:
  - select: {kind: Deployment}
    fieldPaths: [spec.template.spec.containers.0.env.0.value]
- source:
    kind: ConfigMap
    name: source
    fieldPath: data.image
    options: {delimiter: ":", index: 1}
  targets:
  - select: {kind: Deployment, name: other}
    fieldPaths: [spec.template.spec.containers.*.image]
    options: {delimiter: ":", index: 1}
- path: replicas.yaml
