# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
cluster-scoped:
  thought: The CRD is cluster-wide, so its scope is Cluster.
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches, shortNames: [ch]}
        scope: Cluster
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: {type: integer, minimum: 1, maximum: 5}
                    engine: {type: string, enum: [redis, memcached], default: redis}
  points: 5
  told: '`scope: Namespaced`'

no-short-name:
  thought: kubectl accepts any abbreviation.
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches}
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: {type: integer, minimum: 1, maximum: 5}
                    engine: {type: string, enum: [redis, memcached], default: redis}
  points: 5
  told: Add `shortNames`

no-column:
  thought: '`kubectl get` shows the spec by itself.'
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches, shortNames: [ch]}
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: []
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: {type: integer, minimum: 1, maximum: 5}
                    engine: {type: string, enum: [redis, memcached], default: redis}
  points: 5
  told: does not show the size

no-minimum:
  thought: Nobody asks for size 0.
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches, shortNames: [ch]}
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: {type: integer, maximum: 5}
                    engine: {type: string, enum: [redis, memcached], default: redis}
  points: 5
  told: a `minimum`

size-is-optional:
  thought: A minimum makes the field required.
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches, shortNames: [ch]}
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: []
                  properties:
                    size: {type: integer, minimum: 1, maximum: 5}
                    engine: {type: string, enum: [redis, memcached], default: redis}
  points: 5
  told: under `required`

any-engine:
  thought: The engine is a string.
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches, shortNames: [ch]}
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: {type: integer, minimum: 1, maximum: 5}
                    engine: {type: string, default: redis}
  points: 5
  told: under `enum`

no-default:
  thought: The first value of the enum is the default.
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches, shortNames: [ch]}
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
          schema:
            openAPIV3Schema:
              type: object
              required: [spec]
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: {type: integer, minimum: 1, maximum: 5}
                    engine: {type: string, enum: [redis, memcached]}
  points: 5
  told: 'Add `default: redis`'

default-engine:
  thought: The default engine is fine for `sessions`.
  cells:
    cache: |
      apiVersion: platform.example.com/v1
      kind: Cache
      metadata: {name: sessions}
      spec: {size: 3}
  points: 6
  told: the engine `redis`

spec-is-optional:
  thought: A required field makes its parent required too.
  cells:
    definition: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.platform.example.com}
      spec:
        group: platform.example.com
        names: {kind: Cache, plural: caches, shortNames: [ch]}
        scope: Namespaced
        versions:
        - name: v1
          served: true
          storage: true
          additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size}]
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec:
                  type: object
                  required: [size]
                  properties:
                    size: {type: integer, minimum: 1, maximum: 5}
                    engine: {type: string, enum: [redis, memcached], default: redis}
  points: 5
  told: a Cache without a `spec` is accepted

pattern-without-a-group:
  thought: The anchors apply to both alternatives.
  cells:
    definition:
      replace:
      - 'enum: ["redis", "memcached"]'
      - 'pattern: "^redis|memcached$"'
  points: 5
  told: redis-cluster

nullable-size:
  thought: A required field always has a value.
  cells:
    definition:
      replace:
      - 'minimum: 1'
      - |-
        minimum: 1
                        nullable: true
  points: 5
  told: '"size": null'
