configMapGenerator:
- name: plain
  literals: [a=1]
- name: bytes
  files: [logo.bin, renamed=text.txt]
- name: fixed
  options:
    disableNameSuffixHash: true
    immutable: true
    labels: {own: "yes"}
  literals: [x=y, "multi=one\ntwo", "quoted='single'"]
- name: other
  namespace: elsewhere
  literals: [a=1]
- name: empty
secretGenerator:
- name: tls
  type: kubernetes.io/tls
  files: [tls.crt=text.txt, tls.key=text.txt]
- name: words
  literals: [user=admin]
generatorOptions:
  labels: {made: by-hand}
  annotations: {note: generated}
