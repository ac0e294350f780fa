apiVersion: v1
data:
  a: "1"
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: other-h29d89cmmt
  namespace: elsewhere
---
apiVersion: v1
binaryData:
  logo.bin: iVBORw0KGgoAAQ==
data:
  renamed: |
    some text <with> & signs
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: bytes-bb5m28hht8
---
apiVersion: v1
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: empty-6ct58987ht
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
  name: fixed
---
apiVersion: v1
data:
  a: "1"
kind: ConfigMap
metadata:
  annotations:
    note: generated
  labels:
    made: by-hand
  name: plain-h29d89cmmt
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
  name: tls-2ct825b7mh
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
  name: words-hmbb7mfmdf
type: Opaque
