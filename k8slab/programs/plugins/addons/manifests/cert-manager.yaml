# cert-manager's controller and its three main kinds. A real installation also runs a webhook and a CA injector.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: certificates.cert-manager.io}
spec:
  group: cert-manager.io
  scope: Namespaced
  names: {kind: Certificate, plural: certificates, singular: certificate, shortNames: [cert, certs], categories: [cert-manager]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Secret, type: string, jsonPath: .spec.secretName}
    - {name: Issuer, type: string, priority: 1, jsonPath: .spec.issuerRef.name}
    - {name: Status, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: A Certificate asks cert-manager to keep a signed TLS certificate and its private key in a Secret.
        required: [spec]
        properties:
          spec:
            type: object
            description: The desired certificate.
            required: [secretName, issuerRef]
            properties:
              secretName: {type: string, description: "The Secret to create, in the Certificate's namespace."}
              issuerRef:
                type: object
                description: The issuer that signs the certificate.
                required: [name]
                properties:
                  name: {type: string, description: The issuer's name.}
                  kind: {type: string, description: "Issuer (the default, in the same namespace) or ClusterIssuer."}
                  group: {type: string, description: The issuer's API group. The default is cert-manager.io.}
              dnsNames: {type: array, items: {type: string}, description: The host names that the certificate is valid for.}
              ipAddresses: {type: array, items: {type: string}, description: The IP addresses that it is valid for.}
              commonName: {type: string, description: The common name (CN) of the subject. Clients check dnsNames instead.}
              isCA: {type: boolean, description: Whether the certificate may sign other certificates.}
              duration: {type: string, description: "The lifetime, such as 2160h. The lab always uses 90 days."}
              renewBefore: {type: string, description: How long before expiry to renew. The lab does not renew.}
              renewBeforePercentage: {type: integer, description: The same as a share of the lifetime. The lab does not renew.}
              usages: {type: array, items: {type: string}, description: What the key may be used for. The lab ignores it.}
              uris: {type: array, items: {type: string}, description: URIs as alternative names. The lab ignores them.}
              emailAddresses: {type: array, items: {type: string}, description: Email addresses as alternative names. The lab ignores them.}
              literalSubject: {type: string, description: The whole subject as one string. The lab ignores it.}
              signatureAlgorithm: {type: string, description: The algorithm of the signature. The lab ignores it.}
              encodeUsagesInRequest: {type: boolean, description: Whether the signing request lists the usages. The lab ignores it.}
              revisionHistoryLimit: {type: integer, description: How many old signing requests to keep. The lab creates none.}
              subject: {type: object, x-kubernetes-preserve-unknown-fields: true, description: More fields of the subject. The lab ignores them.}
              privateKey: {type: object, x-kubernetes-preserve-unknown-fields: true, description: The key's algorithm and size. The lab always uses ECDSA.}
              secretTemplate: {type: object, x-kubernetes-preserve-unknown-fields: true, description: Labels and annotations for the Secret. The lab ignores them.}
              keystores: {type: object, x-kubernetes-preserve-unknown-fields: true, description: Java and PKCS12 keystores. The lab ignores them.}
              nameConstraints: {type: object, x-kubernetes-preserve-unknown-fields: true, description: The names that a CA may sign. The lab ignores them.}
              otherNames:
                type: array
                description: Alternative names of other types. The lab ignores them.
                items: {type: object, x-kubernetes-preserve-unknown-fields: true}
              additionalOutputFormats:
                type: array
                description: More formats to store in the Secret. The lab ignores them.
                items: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status:
            type: object
            description: The condition Ready says whether the Secret holds the certificate.
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: issuers.cert-manager.io}
spec:
  group: cert-manager.io
  scope: Namespaced
  names: {kind: Issuer, plural: issuers, singular: issuer, categories: [cert-manager]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Status, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: An Issuer signs the Certificates of its own namespace.
        required: [spec]
        properties:
          spec:
            type: object
            description: How certificates are signed. Set one of the fields.
            properties:
              selfSigned:
                type: object
                description: 'Signs each certificate with its own key. Write "selfSigned: {}".'
                x-kubernetes-preserve-unknown-fields: true
              ca:
                type: object
                description: Signs with a certificate authority whose certificate and key are in a Secret.
                required: [secretName]
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  secretName: {type: string, description: The name of the Secret. It must be in the Issuer's namespace.}
              acme:
                type: object
                description: Asks an ACME server, such as Let's Encrypt. In the lab, a built-in authority signs at once.
                x-kubernetes-preserve-unknown-fields: true
              vault:
                type: object
                description: Asks a Vault server. In the lab, a built-in authority signs at once.
                x-kubernetes-preserve-unknown-fields: true
              venafi:
                type: object
                description: Asks a Venafi server. In the lab, a built-in authority signs at once.
                x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            description: The condition Ready says whether the issuer can sign.
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusterissuers.cert-manager.io}
spec:
  group: cert-manager.io
  scope: Cluster
  names: {kind: ClusterIssuer, plural: clusterissuers, singular: clusterissuer, categories: [cert-manager]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status'}
    - {name: Status, type: string, priority: 1, jsonPath: '.status.conditions[?(@.type=="Ready")].message'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        description: A ClusterIssuer signs Certificates in every namespace.
        required: [spec]
        properties:
          spec:
            type: object
            description: How certificates are signed. Set one of the fields.
            properties:
              selfSigned:
                type: object
                description: 'Signs each certificate with its own key. Write "selfSigned: {}".'
                x-kubernetes-preserve-unknown-fields: true
              ca:
                type: object
                description: Signs with a certificate authority whose certificate and key are in a Secret.
                required: [secretName]
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  secretName: {type: string, description: The name of the Secret. It must be in the namespace cert-manager.}
              acme:
                type: object
                description: Asks an ACME server, such as Let's Encrypt. In the lab, a built-in authority signs at once.
                x-kubernetes-preserve-unknown-fields: true
              vault:
                type: object
                description: Asks a Vault server. In the lab, a built-in authority signs at once.
                x-kubernetes-preserve-unknown-fields: true
              venafi:
                type: object
                description: Asks a Venafi server. In the lab, a built-in authority signs at once.
                x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            description: The condition Ready says whether the issuer can sign.
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: v1
kind: Namespace
metadata: {name: cert-manager}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: cert-manager, namespace: cert-manager}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cert-manager}
rules:
- {apiGroups: [cert-manager.io], resources: [certificates], verbs: [get, list, watch, create, update]}
- {apiGroups: [cert-manager.io], resources: [issuers, clusterissuers], verbs: [get, list, watch]}
- {apiGroups: [cert-manager.io], resources: [certificates/status, issuers/status, clusterissuers/status], verbs: [update]}
- {apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update]}
- {apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [get, list, watch]}
- {apiGroups: ["", events.k8s.io], resources: [events], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: cert-manager}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cert-manager}
subjects: [{kind: ServiceAccount, name: cert-manager, namespace: cert-manager}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cert-manager, namespace: cert-manager}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: cert-manager}}
  template:
    metadata: {labels: {app.kubernetes.io/name: cert-manager}}
    spec:
      serviceAccountName: cert-manager
      containers:
      - {name: cert-manager, image: "quay.io/jetstack/cert-manager-controller:v1.19.1"}
