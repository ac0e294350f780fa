# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
no-operator:
  thought: Applying a Certificate installs what it needs.
  cells:
    operator: |
      kubectl get crds
  points: 0
  told: cert-manager is not running

other-secret:
  thought: The Secret can have any name.
  cells:
    certificate: |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: web, namespace: shop}
      spec:
        secretName: shop-tls
        dnsNames: [shop.example.com, www.example.com]
        issuerRef: {name: company}
  points: 1
  told: '`secretName`'

common-name-only:
  thought: The common name counts as one of the names.
  cells:
    certificate: |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: web, namespace: shop}
      spec:
        secretName: web-tls
        dnsNames: [www.example.com]
        issuerRef: {name: company}
        commonName: shop.example.com
  points: 6
  told: not valid for `shop.example.com`

self-signed:
  thought: I use the Issuer from the lesson.
  cells:
    issuer: |
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: {name: company, namespace: shop}
      spec: {selfSigned: {}}
  points: 5
  told: in place of `selfSigned`

certificate-deleted:
  thought: Once the Secret exists, the Certificate has done its job.
  cells:
    look: |
      lab.run("10s")
      kubectl delete certificate web -n shop
  points: 5
  told: stays deleted

verified-with-itself:
  thought: To test my self-signed certificate, I save the CA that its Secret names as `ca.crt`.
  cells:
    issuer: |
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: {name: company, namespace: shop}
      spec: {selfSigned: {}}
    look:
    - lab.run("10s")
    - |
      %%terminal
      kubectl get secret web-tls -n shop -o jsonpath='{.data.ca\.crt}' | base64 -d > ca.crt
  points: 5
  told: in place of `selfSigned`

volume-removed:
  thought: The web server starts sooner without its volume.
  cells:
    look: |
      kubectl patch deployment web -n shop --type=json -p '[{"op": "remove", "path": "/spec/template/spec/volumes"}, {"op": "remove", "path": "/spec/template/spec/containers/0/volumeMounts"}]'
  points: 6
  told: was changed

issuer-changed-afterwards:
  thought: The certificate exists, so the Issuer no longer needs the CA.
  cells:
    look: |
      lab.run("30s")
      kubectl patch issuer company -n shop --type=merge -p '{"spec": {"ca": null, "selfSigned": {}}}'
  points: 5
  told: comes back with
