# The four Gateway API kinds that the lab's Traefik reads. Their fields, defaults, limits and validation messages are those of
# the standard channel of v1.6.1. They form one List, because a YAML anchor is valid only in its own document.
apiVersion: v1
kind: List
items:
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: gatewayclasses.gateway.networking.k8s.io
    annotations: &annotations
      api-approved.kubernetes.io: unapproved, a teaching subset of the Gateway API
      gateway.networking.k8s.io/bundle-version: v1.6.1
      gateway.networking.k8s.io/channel: standard
  spec:
    group: gateway.networking.k8s.io
    scope: Cluster
    names: {kind: GatewayClass, plural: gatewayclasses, singular: gatewayclass, shortNames: [gc], categories: [gateway-api]}
    versions:
    - &class-version
      name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
      - {name: Controller, type: string, jsonPath: .spec.controllerName}
      - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
      - &age {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      - {name: Description, type: string, jsonPath: .spec.description, priority: 1}
      schema:
        openAPIV3Schema:
          type: object
          description: A GatewayClass names the controller that implements the Gateways of this class.
          required: [spec]
          properties:
            spec:
              type: object
              description: The desired state of the GatewayClass.
              required: [controllerName]
              properties:
                controllerName:
                  <<: &controller
                    type: string
                    description: The controller's name, such as traefik.io/gateway-controller.
                    minLength: 1
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
                  x-kubernetes-validations: [{rule: self == oldSelf, message: Value is immutable}]
                description: {type: string, maxLength: 64, description: A note for the people who choose a class.}
                parametersRef:
                  type: object
                  description: An object with settings for the controller. The lab does not simulate it.
                  required: [group, kind, name]
                  properties:
                    group: &group
                      type: string
                      description: The API group. It is empty for Services, Secrets and ConfigMaps.
                      maxLength: 253
                      pattern: ^$|^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    kind: &kind
                      type: string
                      description: The kind of the object.
                      minLength: 1
                      maxLength: 63
                      pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                    name: &name {type: string, minLength: 1, maxLength: 253, description: The name of the object.}
                    namespace: &namespace
                      type: string
                      description: The namespace of the object.
                      minLength: 1
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
            status:
              type: object
              description: The condition Accepted says whether a controller has taken this class.
              default:
                conditions: &class-pending
                - &pending
                  type: Accepted
                  status: Unknown
                  reason: Pending
                  message: Waiting for controller
                  lastTransitionTime: "1970-01-01T00:00:00Z"
              properties:
                conditions:
                  <<: &conditions
                    type: array
                    description: The state that the controller reports.
                    maxItems: 8
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [type]
                    items:
                      type: object
                      required: [lastTransitionTime, message, reason, status, type]
                      properties:
                        type:
                          type: string
                          description: What the condition is about, such as Accepted.
                          maxLength: 316
                          pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                        status: {type: string, enum: ["True", "False", Unknown], description: Whether it holds.}
                        reason:
                          type: string
                          description: The cause, in one word.
                          minLength: 1
                          maxLength: 1024
                          pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                        message: {type: string, maxLength: 32768, description: The details.}
                        observedGeneration: {type: integer, format: int64, minimum: 0, description: The generation that it describes.}
                        lastTransitionTime: {type: string, format: date-time, description: When the status last changed.}
                  default: *class-pending
                supportedFeatures:
                  type: array
                  description: The optional features that the controller advertises.
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items: {type: object, required: [name], properties: {name: {type: string, description: The feature.}}}
    - {<<: *class-version, name: v1beta1, storage: false}

- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: gateways.gateway.networking.k8s.io, annotations: *annotations}
  spec:
    group: gateway.networking.k8s.io
    scope: Namespaced
    names: {kind: Gateway, plural: gateways, singular: gateway, shortNames: [gtw], categories: [gateway-api]}
    versions:
    - &gateway-version
      name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
      - {name: Class, type: string, jsonPath: .spec.gatewayClassName}
      - {name: Address, type: string, jsonPath: ".status.addresses[*].value"}
      - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
      - *age
      schema:
        openAPIV3Schema:
          type: object
          description: A Gateway is an entry point for traffic. It has listeners, and routes attach to them.
          required: [spec]
          properties:
            spec:
              type: object
              description: The desired state of the Gateway.
              required: [gatewayClassName, listeners]
              properties:
                gatewayClassName: {<<: *name, description: The GatewayClass whose controller implements this Gateway.}
                listeners:
                  type: array
                  description: The ports, protocols and host names on which the Gateway accepts connections.
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                  - message: tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']
                    rule: "!self.exists(l, has(l.tls) && l.protocol in ['HTTP', 'TCP', 'UDP'])"
                  - message: tls mode must be Terminate for protocol HTTPS
                    rule: "!self.exists(l, l.protocol == 'HTTPS' && has(l.tls) && l.tls.mode != 'Terminate')"
                  - message: tls mode must be set for protocol TLS
                    rule: "!self.exists(l, l.protocol == 'TLS' && !has(l.tls))"
                  - message: hostname must not be specified for protocols ['TCP', 'UDP']
                    rule: "!self.exists(l, has(l.hostname) && l.protocol in ['TCP', 'UDP'])"
                  - message: Listener name must be unique within the Gateway
                    rule: self.all(a, self.exists_one(b, a.name == b.name))
                  - message: Combination of port, protocol and hostname must be unique for each listener
                    rule: >-
                      self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol
                      && has(a.hostname) == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))
                  items:
                    type: object
                    required: [name, port, protocol]
                    properties:
                      name: &subdomain
                        type: string
                        description: The listener's unique name. A route can select it with sectionName.
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      port: &port
                        type: integer
                        description: The port to listen on. The lab's Traefik has the ports 80 and 443.
                        format: int32
                        minimum: 1
                        maximum: 65535
                      protocol:
                        type: string
                        description: The protocol. The lab simulates HTTP and HTTPS.
                        minLength: 1
                        maxLength: 255
                        pattern: ^[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?$|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9]+$
                      hostname: &hostname
                        type: string
                        description: >-
                          The only host name to accept. It may start with "*.". The default is every host.
                          If several listeners match a request, the most specific one gets it.
                        minLength: 1
                        maxLength: 253
                        pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      tls:
                        type: object
                        description: The TLS settings of an HTTPS listener.
                        x-kubernetes-validations:
                        - message: certificateRefs or options must be specified when mode is Terminate
                          rule: self.mode != 'Terminate' || size(self.certificateRefs) > 0 || size(self.options) > 0
                        properties:
                          mode:
                            type: string
                            enum: [Terminate, Passthrough]
                            default: Terminate
                            description: With Terminate, the Gateway decrypts the traffic.
                          certificateRefs:
                            type: array
                            description: The Secrets that hold the certificates and their private keys.
                            maxItems: 64
                            x-kubernetes-list-type: atomic
                            items: &secret
                              type: object
                              required: [name]
                              properties:
                                group: {<<: *group, default: ""}
                                kind: {<<: *kind, default: Secret}
                                name: {<<: *name, description: The name of the Secret.}
                                namespace:
                                  <<: *namespace
                                  description: The default is the Gateway's namespace. Any other needs a ReferenceGrant.
                          options:
                            type: object
                            description: Settings for one controller. The lab does not simulate them.
                            maxProperties: 16
                            additionalProperties: &annotation-value {type: string, minLength: 0, maxLength: 4096}
                      allowedRoutes:
                        type: object
                        description: The routes that may attach. By default they must be in the Gateway's namespace.
                        default: {namespaces: {from: Same}}
                        properties:
                          namespaces:
                            type: object
                            description: The namespaces whose routes may attach.
                            default: {from: Same}
                            properties:
                              from:
                                type: string
                                enum: [All, Selector, Same]
                                default: Same
                                description: Every namespace, those that match the selector, or the Gateway's own.
                              selector: &selector
                                type: object
                                description: A label selector for namespaces. It is used when "from" is Selector.
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    type: object
                                    description: Labels that the namespace must have.
                                    additionalProperties: {type: string}
                                  matchExpressions:
                                    type: array
                                    description: Requirements that the namespace's labels must meet.
                                    x-kubernetes-list-type: atomic
                                    items:
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key: {type: string, description: The label's key.}
                                        operator: {type: string, description: "In, NotIn, Exists or DoesNotExist."}
                                        values:
                                          type: array
                                          description: The values for In and NotIn.
                                          x-kubernetes-list-type: atomic
                                          items: {type: string}
                          kinds: &route-kinds
                            type: array
                            description: The kinds of routes that may attach. The lab simulates HTTPRoute.
                            maxItems: 8
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              required: [kind]
                              properties:
                                group: &gateway-group {<<: *group, default: gateway.networking.k8s.io, description: The API group.}
                                kind: {<<: *kind, description: "The kind, such as HTTPRoute."}
                addresses:
                  type: array
                  description: The addresses that the Gateway asks for. The lab does not simulate them.
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                  - message: IPAddress values must be unique
                    rule: >-
                      self.all(a, a.type != 'IPAddress' || !has(a.value)
                      || self.exists_one(b, b.type == a.type && has(b.value) && b.value == a.value))
                  - message: Hostname values must be unique
                    rule: >-
                      self.all(a, a.type != 'Hostname' || !has(a.value)
                      || self.exists_one(b, b.type == a.type && has(b.value) && b.value == a.value))
                  items:
                    type: object
                    oneOf: &address-formats
                    - properties: {type: {enum: [IPAddress]}, value: {anyOf: [{format: ipv4}, {format: ipv6}]}}
                    - properties: {type: {not: {enum: [IPAddress]}}}
                    x-kubernetes-validations:
                    - message: Hostname value must be empty or contain only valid characters (matching ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$)
                      rule: &address-hostname >-
                        self.type != 'Hostname' || !has(self.value)
                        || self.value.matches(r'^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                    properties:
                      type: &address-type
                        type: string
                        description: IPAddress, Hostname, or a type that the controller defines.
                        default: IPAddress
                        minLength: 1
                        maxLength: 253
                        pattern: ^Hostname|IPAddress|NamedAddress|[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*\/[A-Za-z0-9\/\-._~%!$&'()*+,;=:]+$
                      value: {type: string, maxLength: 253, description: The address.}
                allowedListeners:
                  type: object
                  description: The ListenerSets that may add listeners. The lab does not simulate them.
                  properties:
                    namespaces:
                      type: object
                      description: The namespaces whose ListenerSets may attach.
                      default: {from: None}
                      properties:
                        from:
                          type: string
                          enum: [All, Selector, Same, None]
                          default: None
                          description: Every namespace, those that match the selector, the Gateway's own, or none.
                        selector: *selector
                infrastructure:
                  type: object
                  description: Settings for the objects that a controller creates for this Gateway.
                  properties:
                    labels:
                      type: object
                      description: Their labels. The lab does not simulate them.
                      maxProperties: 8
                      additionalProperties:
                        type: string
                        minLength: 0
                        maxLength: 63
                        pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                      x-kubernetes-validations:
                      - message: Label keys must be in the form of an optional DNS subdomain prefix followed by a required name segment of up to 63 characters.
                        rule: &key-form self.all(k, k.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?([A-Za-z0-9][-A-Za-z0-9_.]{0,61})?[A-Za-z0-9]$'))
                      - message: If specified, the label key's prefix must be a DNS subdomain not longer than 253 characters in total.
                        rule: &key-prefix self.all(k, size(k.split('/')[0]) < 253)
                    annotations:
                      type: object
                      description: Their annotations. The lab does not simulate them.
                      maxProperties: 16
                      additionalProperties: *annotation-value
                      x-kubernetes-validations:
                      - message: Annotation keys must be in the form of an optional DNS subdomain prefix followed by a required name segment of up to 63 characters.
                        rule: *key-form
                      - message: If specified, the annotation key's prefix must be a DNS subdomain not longer than 253 characters in total.
                        rule: *key-prefix
                    parametersRef: &local-object
                      type: object
                      description: An object with settings for the controller. The lab's Traefik takes none, and rejects the Gateway.
                      required: [group, kind, name]
                      properties: {group: *group, kind: *kind, name: *name}
                tls:
                  type: object
                  description: Client certificates, for all listeners. The lab does not simulate them.
                  properties:
                    backend:
                      type: object
                      description: The settings for connections to backends.
                      properties:
                        clientCertificateRef: {<<: *secret, description: The certificate that the Gateway presents to backends.}
                    frontend:
                      type: object
                      description: The settings for connections from clients.
                      required: [default]
                      properties:
                        default: &frontend
                          type: object
                          description: The settings for ports that are not in perPort.
                          properties:
                            validation:
                              type: object
                              description: How the Gateway verifies the certificates of clients.
                              required: [caCertificateRefs]
                              properties:
                                mode:
                                  type: string
                                  enum: [AllowValidOnly, AllowInsecureFallback]
                                  default: AllowValidOnly
                                  description: Whether a client needs a valid certificate.
                                caCertificateRefs:
                                  type: array
                                  description: The objects that hold the trusted certificate authorities.
                                  minItems: 1
                                  maxItems: 16
                                  x-kubernetes-list-type: atomic
                                  items:
                                    type: object
                                    required: [group, kind, name]
                                    properties: {group: *group, kind: *kind, name: *name, namespace: *namespace}
                        perPort:
                          type: array
                          description: The settings for single ports.
                          maxItems: 64
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [port]
                          x-kubernetes-validations:
                          - message: Port for TLS configuration must be unique within the Gateway
                            rule: self.all(a, self.exists_one(b, a.port == b.port))
                          items:
                            type: object
                            required: [port, tls]
                            properties:
                              port: {<<: *port, description: The port of the listeners.}
                              tls: {<<: *frontend, description: The settings for this port.}
            status:
              type: object
              description: The Gateway's addresses and conditions, and the state of each listener.
              default:
                conditions: &gateway-pending [*pending, {<<: *pending, type: Programmed}]
              properties:
                addresses:
                  type: array
                  description: The addresses at which clients reach the Gateway.
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [value]
                    oneOf: *address-formats
                    x-kubernetes-validations:
                    - message: Hostname value must only contain valid characters (matching ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$)
                      rule: *address-hostname
                    properties: {type: *address-type, value: {<<: *name, description: The address.}}
                attachedListenerSets: {type: integer, format: int32, description: The number of attached ListenerSets.}
                conditions: {<<: *conditions, default: *gateway-pending}
                listeners:
                  type: array
                  description: The state of each listener. Only a listener that is Programmed serves requests.
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [attachedRoutes, conditions, name]
                    properties:
                      name: *subdomain
                      attachedRoutes: {type: integer, format: int32, description: The number of attached routes.}
                      supportedKinds: *route-kinds
                      conditions: *conditions
    - {<<: *gateway-version, name: v1beta1, storage: false}

- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: httproutes.gateway.networking.k8s.io, annotations: *annotations}
  spec:
    group: gateway.networking.k8s.io
    scope: Namespaced
    names: {kind: HTTPRoute, plural: httproutes, singular: httproute, categories: [gateway-api]}
    versions:
    - &route-version
      name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns: [{name: Hostnames, type: string, jsonPath: .spec.hostnames}, *age]
      schema:
        openAPIV3Schema:
          type: object
          description: An HTTPRoute sends the HTTP requests that reach a Gateway to Services.
          required: [spec]
          properties:
            spec:
              type: object
              description: The desired state of the HTTPRoute.
              properties:
                parentRefs:
                  type: array
                  description: The Gateways that this route attaches to.
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                  - message: sectionName must be specified when parentRefs includes 2 or more references to the same parent
                    rule: >-
                      !self.exists(a, self.exists(b, a.name == b.name && a.kind == b.kind && a.group == b.group
                      && has(a.__namespace__) == has(b.__namespace__) && (!has(a.__namespace__) || a.__namespace__ == b.__namespace__)
                      && has(a.sectionName) != has(b.sectionName)))
                  - message: sectionName must be unique when parentRefs includes 2 or more references to the same parent
                    rule: >-
                      self.all(a, self.exists_one(b, a.name == b.name && a.kind == b.kind && a.group == b.group
                      && has(a.__namespace__) == has(b.__namespace__) && (!has(a.__namespace__) || a.__namespace__ == b.__namespace__)
                      && has(a.sectionName) == has(b.sectionName) && (!has(a.sectionName) || a.sectionName == b.sectionName)))
                  items: &parent
                    type: object
                    required: [name]
                    properties:
                      group: *gateway-group
                      kind: {<<: *kind, default: Gateway, description: The parent's kind.}
                      name: {<<: *name, description: The name of the Gateway.}
                      namespace: {<<: *namespace, description: The Gateway's namespace. The default is the route's own.}
                      sectionName: {<<: *subdomain, description: The name of one listener. The default is all listeners.}
                      port: {<<: *port, description: Attach only to the listeners on this port.}
                hostnames:
                  type: array
                  description: The host names to match in the Host header. The default is every host of the listener.
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items: {<<: *hostname, description: A host name without a port. It may start with "*.".}
                rules:
                  type: array
                  description: The routing rules. If several match a request, the most specific one is used.
                  default: [{matches: [{path: {type: PathPrefix, value: /}}]}]
                  minItems: 1
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                  - message: While 16 rules and 64 matches per rule are allowed, the total number of matches across all rules in a route must be less than 128
                    rule: self.map(r, size(r.matches)).sum() <= 128
                  items:
                    type: object
                    x-kubernetes-validations:
                    - message: RequestRedirect filter must not be used together with backendRefs
                      rule: >-
                        !has(self.filters) || !has(self.backendRefs) || size(self.backendRefs) == 0
                        || !self.filters.exists(f, has(f.requestRedirect))
                    - message: When using RequestRedirect filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified
                      rule: >-
                        size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix' || !has(self.filters)
                        || !self.filters.exists_one(f, f.?requestRedirect.?path.?replacePrefixMatch.hasValue())
                    - message: When using URLRewrite filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified
                      rule: >-
                        size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix' || !has(self.filters)
                        || !self.filters.exists_one(f, f.?urlRewrite.?path.?replacePrefixMatch.hasValue())
                    - message: Within backendRefs, when using RequestRedirect filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified
                      rule: >-
                        size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix' || !has(self.backendRefs)
                        || !self.backendRefs.exists_one(b, has(b.filters)
                        && b.filters.exists_one(f, f.?requestRedirect.?path.?replacePrefixMatch.hasValue()))
                    - message: Within backendRefs, When using URLRewrite filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified
                      rule: >-
                        size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix' || !has(self.backendRefs)
                        || !self.backendRefs.exists_one(b, has(b.filters)
                        && b.filters.exists_one(f, f.?urlRewrite.?path.?replacePrefixMatch.hasValue()))
                    properties:
                      name: {<<: *subdomain, description: An optional name for the rule.}
                      matches:
                        type: array
                        description: The rule applies if any entry matches. Within one entry, all fields must match.
                        default: [{path: {type: PathPrefix, value: /}}]
                        maxItems: 64
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          properties:
                            path:
                              type: object
                              description: The path to match.
                              default: {type: PathPrefix, value: /}
                              x-kubernetes-validations:
                              - message: value must be an absolute path and start with '/' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || self.value.startsWith('/')
                              - message: must not contain '//' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.contains('//')
                              - message: must not contain '/./' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.contains('/./')
                              - message: must not contain '/../' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.contains('/../')
                              - message: must not contain '%2f' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.contains('%2f')
                              - message: must not contain '%2F' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.contains('%2F')
                              - message: must not contain '#' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.contains('#')
                              - message: must not end with '/..' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.endsWith('/..')
                              - message: must not end with '/.' when type one of ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || !self.value.endsWith('/.')
                              - message: must only contain valid characters (matching ^(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|[%][0-9a-fA-F]{2})+$) for types ['Exact', 'PathPrefix']
                                rule: self.type == 'RegularExpression' || self.value.matches(r"^(?:[-A-Za-z0-9/._~!$&'()*+,;=:@]|[%][0-9a-fA-F]{2})+$")
                              properties:
                                type:
                                  type: string
                                  enum: [Exact, PathPrefix, RegularExpression]
                                  default: PathPrefix
                                  description: PathPrefix compares whole segments, so /api matches /api/v1 but not /apis.
                                value: {type: string, default: /, maxLength: 1024, description: "The path, such as /api."}
                            method:
                              type: string
                              enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]
                              description: The HTTP method to match.
                            headers:
                              <<: &by-name
                                type: array
                                maxItems: 16
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys: [name]
                              description: The headers that the request must have.
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  name: &header-name
                                    type: string
                                    description: The header's name. Its case does not matter.
                                    minLength: 1
                                    maxLength: 256
                                    pattern: ^[A-Za-z0-9!#$%&'*+\-.^_\x60|~]+$
                                  value: &header-value {type: string, minLength: 1, maxLength: 4096, description: The header's value.}
                                  type: &comparison
                                    type: string
                                    enum: [Exact, RegularExpression]
                                    default: Exact
                                    description: How the value is compared.
                            queryParams:
                              <<: *by-name
                              description: The query parameters that the request must have.
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  name: {<<: *header-name, description: The parameter's name.}
                                  value: {type: string, minLength: 1, maxLength: 1024, description: The parameter's value.}
                                  type: *comparison
                      filters: &filters
                        type: array
                        description: Changes to the request or the response, or a redirect in place of a backend.
                        maxItems: 16
                        x-kubernetes-list-type: atomic
                        x-kubernetes-validations:
                        - message: May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both
                          rule: self.all(f, f.type != 'RequestRedirect') || self.all(f, f.type != 'URLRewrite')
                        - message: CORS filter cannot be repeated
                          rule: size(self.filter(f, f.type == 'CORS')) < 2
                        - message: RequestHeaderModifier filter cannot be repeated
                          rule: size(self.filter(f, f.type == 'RequestHeaderModifier')) < 2
                        - message: ResponseHeaderModifier filter cannot be repeated
                          rule: size(self.filter(f, f.type == 'ResponseHeaderModifier')) < 2
                        - message: RequestRedirect filter cannot be repeated
                          rule: size(self.filter(f, f.type == 'RequestRedirect')) < 2
                        - message: URLRewrite filter cannot be repeated
                          rule: size(self.filter(f, f.type == 'URLRewrite')) < 2
                        items:
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                          - message: filter.cors must be nil if the filter.type is not CORS
                            rule: self.type == 'CORS' || !has(self.cors)
                          - message: filter.cors must be specified for CORS filter.type
                            rule: self.type != 'CORS' || has(self.cors)
                          - message: filter.requestHeaderModifier must be nil if the filter.type is not RequestHeaderModifier
                            rule: self.type == 'RequestHeaderModifier' || !has(self.requestHeaderModifier)
                          - message: filter.requestHeaderModifier must be specified for RequestHeaderModifier filter.type
                            rule: self.type != 'RequestHeaderModifier' || has(self.requestHeaderModifier)
                          - message: filter.responseHeaderModifier must be nil if the filter.type is not ResponseHeaderModifier
                            rule: self.type == 'ResponseHeaderModifier' || !has(self.responseHeaderModifier)
                          - message: filter.responseHeaderModifier must be specified for ResponseHeaderModifier filter.type
                            rule: self.type != 'ResponseHeaderModifier' || has(self.responseHeaderModifier)
                          - message: filter.requestMirror must be nil if the filter.type is not RequestMirror
                            rule: self.type == 'RequestMirror' || !has(self.requestMirror)
                          - message: filter.requestMirror must be specified for RequestMirror filter.type
                            rule: self.type != 'RequestMirror' || has(self.requestMirror)
                          - message: filter.requestRedirect must be nil if the filter.type is not RequestRedirect
                            rule: self.type == 'RequestRedirect' || !has(self.requestRedirect)
                          - message: filter.requestRedirect must be specified for RequestRedirect filter.type
                            rule: self.type != 'RequestRedirect' || has(self.requestRedirect)
                          - message: filter.urlRewrite must be nil if the filter.type is not URLRewrite
                            rule: self.type == 'URLRewrite' || !has(self.urlRewrite)
                          - message: filter.urlRewrite must be specified for URLRewrite filter.type
                            rule: self.type != 'URLRewrite' || has(self.urlRewrite)
                          - message: filter.extensionRef must be nil if the filter.type is not ExtensionRef
                            rule: self.type == 'ExtensionRef' || !has(self.extensionRef)
                          - message: filter.extensionRef must be specified for ExtensionRef filter.type
                            rule: self.type != 'ExtensionRef' || has(self.extensionRef)
                          properties:
                            type:
                              type: string
                              enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, RequestRedirect, URLRewrite, ExtensionRef, CORS]
                              description: The filter. Its settings are in the field with the same name.
                            requestHeaderModifier: &header-modifier
                              type: object
                              description: Changes to the request's headers.
                              properties:
                                set: &headers
                                  <<: *by-name
                                  description: Headers that replace those of the same name.
                                  items: {type: object, required: [name, value], properties: {name: *header-name, value: *header-value}}
                                add: {<<: *headers, description: Headers to add. Existing values stay.}
                                remove:
                                  type: array
                                  description: The names of headers to remove.
                                  maxItems: 16
                                  x-kubernetes-list-type: set
                                  items: {type: string}
                            responseHeaderModifier: {<<: *header-modifier, description: Changes to the response's headers.}
                            requestRedirect:
                              type: object
                              description: Answers with a redirect. The parts of the URL that you leave out stay the same.
                              properties:
                                scheme: {type: string, enum: [http, https], description: The new scheme.}
                                hostname: {<<: *subdomain, description: The new host name.}
                                port: {<<: *port, description: "The new port. With a scheme, the default is that scheme's port."}
                                statusCode: {type: integer, enum: [301, 302, 303, 307, 308], default: 302, description: The status code.}
                                path: &new-path
                                  type: object
                                  description: The new path.
                                  required: [type]
                                  x-kubernetes-validations:
                                  - message: replaceFullPath must be specified when type is set to 'ReplaceFullPath'
                                    rule: self.type != 'ReplaceFullPath' || has(self.replaceFullPath)
                                  - message: type must be 'ReplaceFullPath' when replaceFullPath is set
                                    rule: self.type == 'ReplaceFullPath' || !has(self.replaceFullPath)
                                  - message: replacePrefixMatch must be specified when type is set to 'ReplacePrefixMatch'
                                    rule: self.type != 'ReplacePrefixMatch' || has(self.replacePrefixMatch)
                                  - message: type must be 'ReplacePrefixMatch' when replacePrefixMatch is set
                                    rule: self.type == 'ReplacePrefixMatch' || !has(self.replacePrefixMatch)
                                  properties:
                                    type:
                                      type: string
                                      enum: [ReplaceFullPath, ReplacePrefixMatch]
                                      description: Whether to replace the whole path or the prefix that matched.
                                    replaceFullPath: {type: string, maxLength: 1024, description: The text that replaces the path.}
                                    replacePrefixMatch: {type: string, maxLength: 1024, description: The text that replaces the prefix.}
                            urlRewrite:
                              type: object
                              description: Changes the URL that the backend sees.
                              properties:
                                hostname: {<<: *subdomain, description: The new Host header.}
                                path: *new-path
                            requestMirror:
                              type: object
                              description: Sends a copy of the requests to another backend. The lab does not simulate it.
                              required: [backendRef]
                              x-kubernetes-validations:
                              - message: Only one of percent or fraction may be specified in HTTPRequestMirrorFilter
                                rule: "!has(self.percent) || !has(self.fraction)"
                              properties:
                                backendRef:
                                  type: object
                                  description: The backend that gets the copies.
                                  required: [name]
                                  x-kubernetes-validations: &service-port
                                  - message: Must have port for Service reference
                                    rule: self.group != '' || self.kind != 'Service' || has(self.port)
                                  properties: &backend
                                    group: {<<: *group, default: ""}
                                    kind: {<<: *kind, default: Service, description: The backend's kind.}
                                    name: {<<: *name, description: The name of the Service.}
                                    namespace:
                                      <<: *namespace
                                      description: The default is the route's namespace. Any other needs a ReferenceGrant.
                                    port: {<<: *port, description: "The Service's port, not the Pod's."}
                                percent: {type: integer, format: int32, minimum: 0, maximum: 100, description: The percentage to copy.}
                                fraction:
                                  type: object
                                  description: The fraction of the requests to copy.
                                  required: [numerator]
                                  x-kubernetes-validations:
                                  - message: numerator must be less than or equal to denominator
                                    rule: self.numerator <= self.denominator
                                  properties:
                                    numerator: {type: integer, format: int32, minimum: 0, description: The requests to copy.}
                                    denominator: {type: integer, format: int32, minimum: 1, default: 100, description: Out of how many.}
                            cors:
                              type: object
                              description: Lets web pages from other origins call the backend. The lab does not simulate it.
                              properties:
                                allowOrigins:
                                  <<: &set {type: array, maxItems: 64, x-kubernetes-list-type: set}
                                  description: The origins of those pages, such as https://shop.example.com.
                                  x-kubernetes-validations:
                                  - message: AllowOrigins cannot contain '*' alongside other origins
                                    rule: &star-alone size(self) < 2 || !('*' in self)
                                  items:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                    pattern: (^\*$)|(^(http(s)?):\/\/(((\*\.)?([a-zA-Z0-9\-]+\.)*[a-zA-Z0-9-]+|\*)(:([0-9]{1,5}))?)$)
                                allowMethods:
                                  <<: *set
                                  description: The methods that they may use.
                                  maxItems: 9
                                  x-kubernetes-validations:
                                  - {message: "AllowMethods cannot contain '*' alongside other methods", rule: *star-alone}
                                  items: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH, "*"]}
                                allowHeaders:
                                  <<: *set
                                  description: The headers that they may send.
                                  x-kubernetes-validations:
                                  - {message: "AllowHeaders cannot contain '*' alongside other methods", rule: *star-alone}
                                  items: *header-name
                                exposeHeaders: {<<: *set, items: *header-name, description: The response headers that they may read.}
                                allowCredentials: {type: boolean, description: Whether they may send cookies and other credentials.}
                                maxAge: {type: integer, format: int32, minimum: 1, default: 5, description: Seconds for which a browser may cache this.}
                            extensionRef: {<<: *local-object, description: A filter that the controller defines. The lab does not simulate it.}
                      backendRefs:
                        type: array
                        description: The Services that get the requests. The share of one that cannot be used gets the status 500.
                        maxItems: 16
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations: *service-port
                          properties:
                            <<: *backend
                            weight:
                              type: integer
                              format: int32
                              minimum: 0
                              maximum: 1000000
                              default: 1
                              description: This backend's share of the requests, relative to the sum of the rule's weights.
                            filters: {<<: *filters, description: Filters for the requests that go to this backend.}
                      timeouts:
                        type: object
                        description: Time limits for requests. The lab does not simulate them.
                        x-kubernetes-validations:
                        - message: backendRequest timeout cannot be longer than request timeout
                          rule: >-
                            !has(self.request) || !has(self.backendRequest) || duration(self.request) == duration('0s')
                            || duration(self.backendRequest) <= duration(self.request)
                        properties:
                          request: &duration
                            type: string
                            description: The limit for the whole request, such as 10s. 0s means no limit.
                            pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                          backendRequest: {<<: *duration, description: The limit for one attempt to reach a backend.}
            status:
              type: object
              description: For each parent, the conditions Accepted (the route attached) and ResolvedRefs (its Services exist).
              required: [parents]
              properties:
                parents:
                  type: array
                  description: The route's state for each Gateway that a controller manages.
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [conditions, controllerName, parentRef]
                    properties:
                      parentRef: {<<: *parent, description: The entry of spec.parentRefs.}
                      controllerName: *controller
                      conditions: {<<: *conditions, minItems: 1}
    - {<<: *route-version, name: v1beta1, storage: false}

- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: referencegrants.gateway.networking.k8s.io, annotations: *annotations}
  spec:
    group: gateway.networking.k8s.io
    scope: Namespaced
    names: {kind: ReferenceGrant, plural: referencegrants, singular: referencegrant, shortNames: [refgrant], categories: [gateway-api]}
    versions:
    - &grant-version
      name: v1
      served: true
      storage: false
      additionalPrinterColumns: [*age]
      schema:
        openAPIV3Schema:
          type: object
          description: A ReferenceGrant lets objects in other namespaces refer to objects in its own namespace.
          required: [spec]
          properties:
            spec:
              type: object
              description: The references that are allowed.
              required: [from, to]
              properties:
                from:
                  <<: &entries {type: array, minItems: 1, maxItems: 16, x-kubernetes-list-type: atomic}
                  description: The objects that may refer to this namespace.
                  items:
                    type: object
                    required: [group, kind, namespace]
                    properties:
                      group: {<<: *group, description: "Their API group, such as gateway.networking.k8s.io."}
                      kind: {<<: *kind, description: "Their kind, such as HTTPRoute."}
                      namespace: {<<: *namespace, description: Their namespace.}
                to:
                  <<: *entries
                  description: The objects that they may refer to.
                  items:
                    type: object
                    required: [group, kind]
                    properties:
                      group: *group
                      kind: {<<: *kind, description: "Their kind, such as Service."}
                      name: {<<: *name, description: The name of one object. The default is all objects of the kind.}
    - {<<: *grant-version, name: v1beta1, storage: true}
