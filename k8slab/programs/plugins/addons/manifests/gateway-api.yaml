# The four Gateway API kinds that the lab's Traefik reads. Field names and defaults follow the standard channel.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a teaching subset of the Gateway API"}
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names: {kind: GatewayClass, plural: gatewayclasses, singular: gatewayclass, shortNames: [gc], categories: [gateway-api]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Controller, type: string, jsonPath: .spec.controllerName}
    - {name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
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
              controllerName: {type: string, description: "The controller's name, such as traefik.io/gateway-controller."}
              description: {type: string, description: A note for the people who choose a class.}
              parametersRef:
                type: object
                description: An object with settings for the controller. The lab ignores it.
                x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            description: The condition Accepted says whether a controller has taken this class.
            x-kubernetes-preserve-unknown-fields: true
            default:
              conditions: &class-pending
              - type: Accepted
                status: Unknown
                reason: Pending
                message: Waiting for controller
                lastTransitionTime: "1970-01-01T00:00:00Z"
            properties:
              conditions:
                type: array
                description: The state that the controller reports. It is Unknown until a controller does.
                default: *class-pending
                items: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a teaching subset of the Gateway API"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: Gateway, plural: gateways, singular: gateway, shortNames: [gtw], categories: [gateway-api]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Class, type: string, jsonPath: .spec.gatewayClassName}
    - {name: Address, type: string, jsonPath: ".status.addresses[*].value"}
    - {name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status'}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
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
              gatewayClassName: {type: string, description: The GatewayClass whose controller implements this Gateway.}
              addresses:
                type: array
                description: The addresses that the Gateway asks for. The lab ignores them.
                items: {type: object, x-kubernetes-preserve-unknown-fields: true}
              infrastructure:
                type: object
                description: Labels and annotations for the objects that a controller creates. The lab ignores them.
                x-kubernetes-preserve-unknown-fields: true
              listeners:
                type: array
                description: The ports, protocols and host names on which the Gateway accepts connections.
                minItems: 1
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name, port, protocol]
                  properties:
                    name: {type: string, description: A unique name. A route can select it with sectionName.}
                    port:
                      type: integer
                      minimum: 1
                      maximum: 65535
                      description: The port to listen on. The lab's Traefik has the ports 80 and 443.
                    protocol: {type: string, description: "The protocol, such as HTTP or HTTPS."}
                    hostname:
                      type: string
                      description: The only host name to accept. It may start with "*.". The default is every host.
                    tls:
                      type: object
                      description: The TLS settings of an HTTPS listener.
                      properties:
                        mode:
                          type: string
                          enum: [Terminate, Passthrough]
                          default: Terminate
                          description: With Terminate, the Gateway decrypts the traffic.
                        certificateRefs:
                          type: array
                          description: The Secrets that hold the certificates and their private keys.
                          items:
                            type: object
                            required: [name]
                            properties:
                              group: {type: string, default: "", description: The API group. It is empty for a Secret.}
                              kind: {type: string, default: Secret, description: The kind of the object.}
                              name: {type: string, description: The name of the Secret.}
                              namespace: {type: string, description: The default is the Gateway's namespace.}
                        options:
                          type: object
                          description: Settings for one controller. The lab ignores them.
                          additionalProperties: {type: string}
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
                            selector:
                              type: object
                              description: A label selector for namespaces. It is used when "from" is Selector.
                              properties:
                                matchLabels:
                                  type: object
                                  description: Labels that the namespace must have.
                                  additionalProperties: {type: string}
                                matchExpressions:
                                  type: array
                                  description: Requirements that the namespace's labels must meet.
                                  items:
                                    type: object
                                    required: [key, operator]
                                    properties:
                                      key: {type: string, description: The label's key.}
                                      operator:
                                        type: string
                                        enum: [In, NotIn, Exists, DoesNotExist]
                                        description: How the label is compared with the values.
                                      values: {type: array, items: {type: string}, description: The values for In and NotIn.}
                        kinds:
                          type: array
                          description: The kinds of routes that may attach.
                          items:
                            type: object
                            required: [kind]
                            properties:
                              group: {type: string, default: gateway.networking.k8s.io, description: The API group.}
                              kind: {type: string, description: "The kind, such as HTTPRoute."}
          status:
            type: object
            description: The Gateway's addresses and conditions, and the number of attached routes for each listener.
            x-kubernetes-preserve-unknown-fields: true
            default:
              conditions: &gateway-pending
              - type: Accepted
                status: Unknown
                reason: Pending
                message: Waiting for controller
                lastTransitionTime: "1970-01-01T00:00:00Z"
              - type: Programmed
                status: Unknown
                reason: Pending
                message: Waiting for controller
                lastTransitionTime: "1970-01-01T00:00:00Z"
            properties:
              conditions:
                type: array
                description: The state that the controller reports. It is Unknown until a controller does.
                default: *gateway-pending
                items: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a teaching subset of the Gateway API"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: HTTPRoute, plural: httproutes, singular: httproute, categories: [gateway-api]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Hostnames, type: string, jsonPath: .spec.hostnames}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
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
                items:
                  type: object
                  required: [name]
                  properties:
                    group: {type: string, default: gateway.networking.k8s.io, description: The parent's API group.}
                    kind: {type: string, default: Gateway, description: The parent's kind.}
                    name: {type: string, description: The name of the Gateway.}
                    namespace: {type: string, description: The Gateway's namespace. The default is the route's own.}
                    sectionName: {type: string, description: The name of one listener. The default is all listeners.}
                    port: {type: integer, description: Attach only to the listeners on this port.}
              hostnames:
                type: array
                description: The host names to match in the Host header. The default is every host of the listener.
                items: {type: string}
              rules:
                type: array
                description: The routing rules. If several match a request, the most specific one is used.
                items:
                  type: object
                  properties:
                    name: {type: string, description: An optional name for the rule.}
                    matches:
                      type: array
                      description: The rule applies if any entry matches. Within one entry, all fields must match.
                      default: [{path: {type: PathPrefix, value: /}}]
                      items:
                        type: object
                        properties:
                          path:
                            type: object
                            description: The path to match.
                            default: {type: PathPrefix, value: /}
                            properties:
                              type:
                                type: string
                                enum: [Exact, PathPrefix, RegularExpression]
                                default: PathPrefix
                                description: PathPrefix compares whole segments, so /api matches /api/v1 but not /apis.
                              value: {type: string, default: /, description: "The path, such as /api."}
                          method:
                            type: string
                            enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]
                            description: The HTTP method to match.
                          headers:
                            type: array
                            description: The headers that the request must have.
                            items: &named-match
                              type: object
                              required: [name, value]
                              properties:
                                name: {type: string, description: The name to look for.}
                                value: {type: string, description: The value to match.}
                                type:
                                  type: string
                                  enum: [Exact, RegularExpression]
                                  default: Exact
                                  description: How the value is compared.
                          queryParams:
                            type: array
                            description: The query parameters that the request must have.
                            items: *named-match
                    filters:
                      type: array
                      description: Changes to the request, or a redirect in place of a backend.
                      items:
                        type: object
                        required: [type]
                        properties:
                          type:
                            type: string
                            enum: [RequestHeaderModifier, RequestRedirect, URLRewrite]
                            description: The filter. The real API has more types than the lab.
                          requestHeaderModifier:
                            type: object
                            description: Changes to the request's headers.
                            properties:
                              set:
                                type: array
                                description: Headers that replace those of the same name.
                                items: &header
                                  type: object
                                  required: [name, value]
                                  properties:
                                    name: {type: string, description: The header's name.}
                                    value: {type: string, description: The header's value.}
                              add: {type: array, items: *header, description: Headers to add.}
                              remove: {type: array, items: {type: string}, description: The names of headers to remove.}
                          requestRedirect:
                            type: object
                            description: Answers with a redirect. The parts of the URL that you leave out stay the same.
                            properties:
                              scheme: {type: string, enum: [http, https], description: The new scheme.}
                              hostname: {type: string, description: The new host name.}
                              port: {type: integer, description: The new port.}
                              statusCode: {type: integer, default: 302, description: "The status code, such as 301."}
                              path: &new-path
                                type: object
                                description: The new path.
                                required: [type]
                                properties:
                                  type:
                                    type: string
                                    enum: [ReplaceFullPath, ReplacePrefixMatch]
                                    description: Whether to replace the whole path or the prefix that matched.
                                  replaceFullPath: {type: string, description: The text that replaces the path.}
                                  replacePrefixMatch: {type: string, description: The text that replaces the prefix.}
                          urlRewrite:
                            type: object
                            description: Changes the URL that the backend sees.
                            properties:
                              hostname: {type: string, description: The new host name. The lab ignores it.}
                              path: *new-path
                    backendRefs:
                      type: array
                      description: The Services that get the requests.
                      items:
                        type: object
                        required: [name]
                        x-kubernetes-validations:
                        - {rule: "self.kind != 'Service' || has(self.port)", message: Must have port for Service reference}
                        properties:
                          group: {type: string, default: "", description: The API group. It is empty for a Service.}
                          kind: {type: string, default: Service, description: The backend's kind.}
                          name: {type: string, description: The name of the Service.}
                          namespace:
                            type: string
                            description: The default is the route's namespace. Any other needs a ReferenceGrant.
                          port: {type: integer, minimum: 1, maximum: 65535, description: "The Service's port, not the Pod's."}
                          weight:
                            type: integer
                            minimum: 0
                            default: 1
                            description: This backend's share of the requests, relative to the sum of the rule's weights.
                    timeouts:
                      type: object
                      description: Time limits for requests. The lab ignores them.
                      x-kubernetes-preserve-unknown-fields: true
          status:
            type: object
            description: For each parent, the conditions Accepted (the route attached) and ResolvedRefs (its Services exist).
            x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
  annotations: {api-approved.kubernetes.io: "unapproved, a teaching subset of the Gateway API"}
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: ReferenceGrant, plural: referencegrants, singular: referencegrant, shortNames: [refgrant], categories: [gateway-api]}
  versions:
  - name: v1
    served: true
    storage: false
    schema: &grant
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
                type: array
                description: The objects that may refer to this namespace.
                items:
                  type: object
                  required: [group, kind, namespace]
                  properties:
                    group: {type: string, description: "Their API group, such as gateway.networking.k8s.io."}
                    kind: {type: string, description: "Their kind, such as HTTPRoute."}
                    namespace: {type: string, description: Their namespace.}
              to:
                type: array
                description: The objects that they may refer to.
                items:
                  type: object
                  required: [group, kind]
                  properties:
                    group: {type: string, description: Their API group. It is empty for Services and Secrets.}
                    kind: {type: string, description: "Their kind, such as Service."}
                    name: {type: string, description: The name of one object. The default is all objects of the kind.}
  - {name: v1beta1, served: true, storage: true, schema: *grant}
