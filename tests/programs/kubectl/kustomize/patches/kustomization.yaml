resources:
- all.yaml
patches:
- target:
    kind: Deployment
    name: web-.*
  patch: |
    - op: add
      path: /spec/template/spec/containers/-
      value: {name: side, image: busybox}
    - op: test
      path: /spec/template/spec/containers/0/name
      value: main
    - op: replace
      path: /metadata/name
      value: renamed
  options:
    allowNameChange: true
- target:
    labelSelector: tier=back
  patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: any
      annotations:
        patched: "true"
    spec:
      strategy:
        $patch: replace
        type: Recreate
- patch: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
    $patch: delete
- patch: '[{"op": "move", "from": "/data/a", "path": "/data/c"}, {"op": "copy", "from": "/data/b", "path": "/data/d"}, {"op": "remove", "path": "/data/b"}]'
  target:
    version: v1
    kind: ConfigMap
    annotationSelector: keep
- patch: |
    apiVersion: example.com/v1
    kind: Widget
    metadata:
      name: w
    spec:
      tags: [new]
      size: null
      more:
        deep: 1
