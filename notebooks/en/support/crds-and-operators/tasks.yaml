definition:
  hint: The name has the form `PLURAL.GROUP`, and both parts are under `spec`. The table lists the two possible scopes.
  answer: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: backups.example.com
    spec:
      group: example.com
      names:
        kind: Backup
        plural: backups
        singular: backup
        shortNames: ["bk"]
      scope: Namespaced
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            required: ["spec"]
            properties:
              spec:
                type: object
                required: ["database"]
                properties:
                  database:
                    type: string
                    description: The name of the database to back up.
                  keep:
                    type: integer
                    description: How many copies to keep.
                    minimum: 1
                    maximum: 30
                    default: 7
        additionalPrinterColumns:
        - name: Database
          type: string
          jsonPath: .spec.database
        - name: Keep
          type: integer
          jsonPath: .spec.keep
  checks:
  - get: crd/backups.example.com
    hint: The CRD was not created.
    causes:
    - cell: source
      lacks: 'name: *\W?backups\.example\.com\b'
      hint: Its name is the plural, a dot, and the group.
    - cell: source
      lacks: 'scope: *\W?(Namespaced|Cluster)\b'
      hint: The table lists the scopes.
    wrong:
      'name: backups.': 'name: backup.'
  - get: crd/backups.example.com .spec.scope
    is: Namespaced
    hint: The scope must be `Namespaced`.
    wrong:
      Namespaced: Cluster

backup:
  hint: Like any manifest, it has `apiVersion`, `kind`, `metadata` and `spec`. The first has the form `GROUP/VERSION`.
  answer: |
    apiVersion: example.com/v1
    kind: Backup
    metadata:
      name: nightly
    spec:
      database: orders
  checks:
  - get: backup/nightly
    hint: The Backup `nightly` was not created.
    wrong:
      example.com/v1: apiextensions.k8s.io/v1
    causes:
    - cell: source
      lacks: example\.com/v1
      hint: Its `apiVersion` is your group and version, separated by a slash.
  - get: backup/nightly {.spec.database} {.spec.keep}
    is: orders 7
    hint: Set `database` to `orders`, and leave out `keep`.
  wait: 0s

restore:
  hint: You need no short names or printer columns. `required` goes next to the `properties` that it refers to.
  answer: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: restores.example.com
    spec:
      group: example.com
      names:
        kind: Restore
        plural: restores
      scope: Namespaced
      versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: ["backup"]
                properties:
                  backup:
                    type: string
  wait: 5s
  checks:
  - get: crd/restores.example.com .spec.scope
    is: Namespaced
    hint: There is no namespaced CRD `restores.example.com`.
  - run: 'echo ''{"apiVersion": "example.com/v1", "kind": "Restore", "metadata": {"name": "trial"}, "spec": {"backup": "nightly"}}'' | kubectl create --dry-run=server -f -'
    has: created
    hint: 'The API server does not accept a Restore with `backup: nightly` in its `spec`. Check the schema, and use no names of `Backup`.'
  - run: |
      echo '{"apiVersion": "example.com/v1", "kind": "Restore", "metadata": {"name": "trial"}, "spec": {}}' | kubectl create --dry-run=server -f -
      echo '{"apiVersion": "example.com/v1", "kind": "Restore", "metadata": {"name": "trial"}, "spec": {"backup": 1}}' | kubectl create --dry-run=server -f -
    lacks: created
    hint: The API server must reject a `spec` whose `backup` is missing or is a number.
    wrong:
      'required: ["backup"]': 'description: A restore.'

cluster-scoped:
  find:
    get: crds {range .items[?(@.spec.scope=="Cluster")]}{.spec.names.kind} {.spec.names.plural} {.metadata.name} {end}
    any: true
    wrong: Certificate
  hint: '`kubectl api-resources --api-group=cert-manager.io` has a column `NAMESPACED`.'
  answer: |
    kubectl api-resources --api-group=cert-manager.io
    # Answer: ClusterIssuer
  review:
    ask: Which of cert-manager's kinds belongs to no namespace?
    setup: lab.install("cert-manager")

explore:
  hint: Use `kubectl explain KIND.FIELD.FIELD`.
  given: |
    kubectl get crds
  answer: |
    kubectl explain certificate.spec.issuerRef
  checks:
  - sent: kubectl
    has: ^kubectl explain (?i:cert(ificate)?s?)(\.cert-manager\.io)?\.spec\.issuerRef\.?( |$)
    or:
      python: '"issuerRef\t<" in attempt.output and any(f"explain {kind}.spec" in attempt.sent("kubectl").lower() for kind in ("cert", "certs", "certificate", "certificates"))'
    hint: The cell did not show the documentation of a Certificate's `spec.issuerRef`.
    causes:
    - cell: source
      lacks: (?i)explain.* cert(ificate)?s?\b
      hint: Use `kubectl explain`, with a path that starts with the kind, `certificate`.
    wrong:
      certificate.spec: spec

certificate:
  hint: Both are in `cert-manager.io/v1`. The Certificate needs `secretName`, the list `dnsNames`, and `issuerRef` with a `name`.
  answer: |
    apiVersion: cert-manager.io/v1
    kind: Issuer
    metadata:
      name: self-signed
    spec:
      selfSigned: {}
    ---
    apiVersion: cert-manager.io/v1
    kind: Certificate
    metadata:
      name: shop
    spec:
      secretName: shop-tls
      dnsNames:
      - shop.example.com
      issuerRef:
        name: self-signed
        kind: Issuer
  wait: 5s
  checks:
  - get: issuer/self-signed
    hint: There is no Issuer `self-signed`.
  - get: certificate/shop .spec.secretName
    is: shop-tls
    hint: There is no Certificate `shop` with the `secretName` `shop-tls`.
  - get: certificate/shop .spec.dnsNames[*]
    has: (^| )shop\.example\.com( |$)
    hint: '`dnsNames` must list `shop.example.com`.'
  - get: certificate/shop .status.conditions[?(@.type=="Ready")].status
    is: 'True'
    hint: The Certificate does not become ready. Check its `issuerRef`, and the Issuer's `spec`.
    wrong:
      '    kind: Issuer': '    kind: ClusterIssuer'

stopped:
  hint: '`kubectl get deployments -A` shows its name and its namespace.'
  answer: |
    kubectl scale deployment cert-manager -n cert-manager --replicas=0
    lab.run("30s")
    kubectl delete secret shop-tls
    lab.run("5m")
    kubectl get secrets
  wait: 0s
  checks:
  - get: deployment/cert-manager -n cert-manager .spec.replicas
    is: 0
    hint: The operator's Deployment must exist, with zero replicas. It is not in the namespace `default`.
    wrong:
      ' -n cert-manager': ''
  - get: secrets
    lacks: shop-tls
    hint: The Secret `shop-tls` still exists. Delete it after the operator has stopped.

stale-status:
  find:
    get: certificate/shop .status.conditions[?(@.type=="Ready")].status
    wrong: 'False'
  hint: '`kubectl get certificates` has a column `READY`.'
  answer: |
    kubectl get certificates
    kubectl get secrets
    # Answer: True

restarted:
  hint: Copy the `kubectl scale` command that stopped the operator, and change the number of replicas.
  answer: |
    kubectl scale deployment cert-manager -n cert-manager --replicas=1
    lab.run("30s")
    kubectl get secrets
  checks:
  - get: deployment/cert-manager -n cert-manager .status.readyReplicas
    hint: The operator is not running. Scale its Deployment to 1, in the namespace `cert-manager`.
    wrong:
      ' -n cert-manager': ''

finalizer:
  hint: Use `kubectl patch` with `--type=merge`. In JSON, a list has square brackets.
  answer: |
    kubectl patch backup nightly --type=merge -p '{"metadata": {"finalizers": ["example.com/cleanup"]}}'
    kubectl delete backup nightly --wait=false
    lab.run("5m")
    kubectl get backup nightly -o custom-columns=NAME:.metadata.name,DELETED:.metadata.deletionTimestamp
  wait: 0s
  checks:
  - get: backup/nightly .metadata.finalizers[*]
    is: example.com/cleanup
    hint: There is no Backup `nightly` with that finalizer. A patch for a custom resource needs `--type=merge`.
    wrong:
      ' --type=merge': ''
  - get: backup/nightly .metadata.deletionTimestamp
    hint: Also delete the Backup, with `--wait=false`.

released:
  hint: 'The form is `{"FIELD": null}`, with the braces. The patch above shows which field under `metadata` was added.'
  answer: |
    kubectl patch backup nightly --type=merge -p '{"metadata": {"finalizers": null}}'
    kubectl get backups
  checks:
  - get: crd/backups.example.com
    hint: '`crd/backups.example.com` does not exist.'
  - get: backups
    lacks: nightly
    hint: The Backup still exists. Set `"finalizers"` to `null` inside braces.
    causes:
    - cell: source
      lacks: --type
      hint: For a custom resource, this patch needs `--type=merge`.
    wrong:
      'null': '"null"'
  review:
    ask: The Backup `nightly` has been deleted, but still exists, and its operator is gone for good. Remove it.
    setup:
    - |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: backups.example.com
      spec:
        group: example.com
        names:
          kind: Backup
          plural: backups
          singular: backup
          shortNames: ["bk"]
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              required: ["spec"]
              properties:
                spec:
                  type: object
                  required: ["database"]
                  properties:
                    database:
                      type: string
                      description: The name of the database to back up.
                    keep:
                      type: integer
                      description: How many copies to keep.
                      minimum: 1
                      maximum: 30
                      default: 7
          additionalPrinterColumns:
          - name: Database
            type: string
            jsonPath: .spec.database
          - name: Keep
            type: integer
            jsonPath: .spec.keep
    - |
      apiVersion: example.com/v1
      kind: Backup
      metadata:
        name: nightly
      spec:
        database: orders
    - |
      kubectl patch backup nightly --type=merge -p '{"metadata": {"finalizers": ["example.com/cleanup"]}}'
      kubectl delete backup nightly --wait=false
    vary:
      nightly: name
