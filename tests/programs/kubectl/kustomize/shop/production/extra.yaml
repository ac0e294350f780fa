apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: extra
  data:
    answer: "yes"
    number: "12"
    long: a line that is longer than eighty letters so that we see whether it is folded by the writer or not
- apiVersion: example.com/v1
  kind: Widget
  metadata:
    name: w
  spec:
    size: 3
    ratio: 0.5
