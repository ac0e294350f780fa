apiVersion: v1
data:
  a: "1"
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: my-other-h29d89cmmt
  namespace: elsewhere
---
apiVersion: v1
data:
  only: this
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: my-bytes
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: my-empty-6ct58987ht
---
apiVersion: v1
data:
  multi: |-
    one
    two
  quoted: single
  x: "y"
immutable: true
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
    own: "yes"
  name: my-fixed
---
apiVersion: v1
data:
  a: "1"
  b: "2"
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: my-plain
---
apiVersion: v1
data:
  tls.crt: c29tZSB0ZXh0IDx3aXRoPiAmIHNpZ25zCg==
  tls.key: c29tZSB0ZXh0IDx3aXRoPiAmIHNpZ25zCg==
kind: Secret
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: my-tls-2ct825b7mh
type: kubernetes.io/tls
---
apiVersion: v1
data:
  user: YWRtaW4=
kind: Secret
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: my-words-hmbb7mfmdf
type: Opaque
