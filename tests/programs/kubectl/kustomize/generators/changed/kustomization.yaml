resources: [../base]
namePrefix: my-
configMapGenerator:
- name: plain
  behavior: merge
  literals: [b=2]
- name: bytes
  behavior: replace
  literals: [only=this]
generatorOptions:
  disableNameSuffixHash: true
