apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
secretGenerator:
- name: mail
  literals: [password=x]
patches:
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      template:
        spec:
          containers:
          - name: web
            env:
            - name: MAIL
              valueFrom: {secretKeyRef: {name: mail, key: password}}
