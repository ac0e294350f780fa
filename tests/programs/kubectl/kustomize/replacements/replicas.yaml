source: {kind: Deployment, name: web, fieldPath: spec.replicas}
targets:
- select: {name: other}
  fieldPaths: [spec.replicas]
