apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- web.yaml
- data.yaml
- rights.yaml
configMapGenerator:
- name: settings
  literals:
  - MOTD=hello
  - COLOUR="blue"
  files:
  - app.conf
secretGenerator:
- name: keys
  envs:
  - keys.env
