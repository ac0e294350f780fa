resources:
- ../base
namespace: staging
namePrefix: test-
nameSuffix: -v2
commonLabels:
  stage: staging
commonAnnotations:
  owner: team
  number: "5"
images:
- name: nginx
  newTag: "1.27"
- name: busybox
  newName: registry.example.com/busybox
- name: registry.example.com:5000/team/log
  digest: sha256:0000000000000000000000000000000000000000000000000000000000000000
replicas:
- name: web
  count: 3
- name: db
  count: 2
