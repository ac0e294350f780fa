# Wrong solutions, with the points and a part of the feedback that each must get.
namespace-by-flag:
  thought: I give the namespace when I apply.
  cells:
    overlay: |
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - ../base
      replicas:
      - name: shop
        count: 3
      images:
      - name: nginx
        newTag: "1.29"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - LOG_LEVEL=warn
      EOF
      kubectl apply -k shop/production -n production
  points: 0
  told: "Set `namespace: production`"

one-replica:
  thought: I forgot the replicas.
  cells:
    overlay: |
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - ../base
      namespace: production
      images:
      - name: nginx
        newTag: "1.29"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - LOG_LEVEL=warn
      EOF
      kubectl apply -k shop/production
  points: 6
  told: "expected 3 ready replicas, found 1"

container-name-as-image:
  thought: The entry under images names the container.
  cells:
    overlay: |
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - ../base
      namespace: production
      replicas:
      - name: shop
        count: 3
      images:
      - name: web
        newTag: "1.29"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - LOG_LEVEL=warn
      EOF
      kubectl apply -k shop/production
  points: 6
  told: "do not run nginx:1.29"

no-log-level:
  thought: I forgot the setting.
  cells:
    overlay: |
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - ../base
      namespace: production
      replicas:
      - name: shop
        count: 3
      images:
      - name: nginx
        newTag: "1.29"
      EOF
      kubectl apply -k shop/production
  points: 6
  told: "LOG_LEVEL=warn"

replaced-settings:
  thought: I replace the ConfigMap and repeat the currency.
  cells:
    overlay: |
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - ../base
      namespace: production
      replicas:
      - name: shop
        count: 3
      images:
      - name: nginx
        newTag: "1.29"
      configMapGenerator:
      - name: settings
        behavior: replace
        literals:
        - LOG_LEVEL=warn
        - CURRENCY=EUR
      EOF
      kubectl apply -k shop/production
  points: 6
  told: "list only the differences"

copied-base:
  thought: A copy of the base is simpler.
  cells:
    overlay: |
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - copy
      namespace: production
      replicas:
      - name: shop
        count: 3
      images:
      - name: nginx
        newTag: "1.29"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - LOG_LEVEL=warn
      EOF
      cp -r shop/base shop/production/copy
      kubectl apply -k shop/production
  points: 6
  told: "does not reach production"

edited-base:
  thought: The image is easiest to change in the base.
  cells:
    overlay: |
      sed -i s/1.28/1.29/ shop/base/deployment.yaml
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - ../base
      namespace: production
      replicas:
      - name: shop
        count: 3
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - LOG_LEVEL=warn
      EOF
      kubectl apply -k shop/production
  points: 6
  told: "the base was changed"

not-applied:
  thought: The files are enough.
  cells:
    overlay: |
      mkdir -p shop/production
      cat > shop/production/kustomization.yaml <<'EOF'
      resources:
      - ../base
      namespace: production
      replicas:
      - name: shop
        count: 3
      images:
      - name: nginx
        newTag: "1.29"
      configMapGenerator:
      - name: settings
        behavior: merge
        literals:
        - LOG_LEVEL=warn
      EOF
  points: 7
  told: "kubectl apply -k"

containers-replaced:
  thought: A patch replaces the list of containers with my own.
  cells:
    overlay:
      replace:
      - |-
        images:
        - name: nginx
          newTag: "1.29"
      - |-
        patches:
        - target: {kind: Deployment}
          patch: |
            - op: replace
              path: /spec/template/spec/containers
              value: [{name: web, image: "nginx:1.29", envFrom: [{configMapRef: {name: settings}}]}]
  points: 6
  told: base's container

namespace-for-each-kind:
  thought: A patch sets the namespace of each kind that the base has.
  cells:
    overlay:
      replace:
      - 'namespace: production'
      - |-
        patches:
        - target: {kind: Deployment}
          patch: '[{"op": "add", "path": "/metadata/namespace", "value": "production"}]'
        - target: {kind: Service}
          patch: '[{"op": "add", "path": "/metadata/namespace", "value": "production"}]'
        - target: {kind: ConfigMap}
          patch: '[{"op": "add", "path": "/metadata/namespace", "value": "production"}]'
  points: 6
  told: new object
