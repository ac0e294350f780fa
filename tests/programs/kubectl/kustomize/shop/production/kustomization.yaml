resources:
- ../base
- extra.yaml
labels:
- pairs:
    stage: production
- pairs:
    team: shop
  includeTemplates: true
- pairs:
    release: r1
  includeSelectors: true
configMapGenerator:
- name: settings
  behavior: merge
  literals:
  - COLOUR=green
patches:
- path: bigger.yaml
- patch: |-
    - op: replace
      path: /spec/ports/0/port
      value: 8080
    - op: add
      path: /metadata/annotations
      value: {a: b}
  target:
    kind: Service
    name: web
sortOptions:
  order: legacy
