bases: [../base]
patchesStrategicMerge:
- more.yaml
- |-
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec: {paused: true}
patchesJson6902:
- target: {group: apps, version: v1, kind: Deployment, name: web}
  patch: |-
    - {op: add, path: /spec/minReadySeconds, value: 5}
imageTags:
- {name: nginx, newTag: "1.28"}
