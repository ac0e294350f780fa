overlay:
  hint: The path starts from the overlay's own directory, and `..` means one directory up. `count` is the number of replicas.
  answer: |
    %%terminal
    mkdir -p shop/staging
    cat > shop/staging/kustomization.yaml <<'EOF'
    resources:
    - ../base
    namespace: staging
    replicas:
    - name: shop
      count: 2
    images:
    - name: nginx
      newTag: "1.29"
    configMapGenerator:
    - name: settings
      behavior: merge
      literals:
      - LOG_LEVEL=debug
    EOF
  checks:
  - run: kubectl kustomize shop/staging
    has: 'kind: Deployment'
    hint: Kustomize cannot build the overlay.
    causes:
    - cell: source
      lacks: \.\./base\b
      hint: Paths are relative to its own directory, and `..` is the parent directory.
    wrong:
      ../base: shop/base
  - run: kubectl kustomize shop/staging
    has: 'replicas: 2$'
    hint: '`count` must be 2.'
    wrong:
      'count: 2': 'count: 1'

apply-overlay:
  hint: Apply the overlay's directory. It includes the base.
  given: |
    kubectl kustomize shop/staging | grep -E 'replicas|image:|LOG_LEVEL|CURRENCY'
  answer: |
    kubectl apply -k shop/staging
    lab.run("30s")
  wait: 0s
  checks:
  - get: deployment/shop -n staging .spec.replicas
    is: 2
    hint: The namespace `staging` has no Deployment `shop` with two replicas. Apply the overlay.
    wrong:
      -k shop/staging: -k shop/base

production:
  hint: You need `resources`, `namePrefix` and `configMapGenerator`. Use the ConfigMap's name from the base.
  answer: |
    %%terminal
    mkdir -p shop/production
    cat > shop/production/kustomization.yaml <<'EOF'
    resources:
    - ../base
    namePrefix: prod-
    configMapGenerator:
    - name: settings
      behavior: merge
      literals:
      - CURRENCY=USD
    EOF
  wait: 0s
  checks:
  - run: kubectl kustomize shop/production
    has: 'name: prod-shop$'
    hint: '`kubectl kustomize shop/production` does not print a Deployment `prod-shop`. Run it to see the result or the error.'
  - run: kubectl kustomize shop/production
    has: 'CURRENCY: USD\s+LOG_LEVEL: info'
    lacks: EUR
    hint: 'The ConfigMap needs both `CURRENCY: USD` and `LOG_LEVEL: info`.'
    wrong:
      merge: replace

install:
  hint: The form is `--set KEY=VALUE`. In the output of `helm show values`, find the key that counts the replicas.
  answer: |
    helm install news lab/web --version 1.1.0 --set replicaCount=2 --set message=Headlines
    lab.run("30s")
    kubectl exec deployment/news -- curl -s http://news
  checks:
  - get: deployment/news
    hint: '`deployment/news` does not exist.'
  - get: deployment/news .spec.replicas
    is: 2
    hint: '`news` has {found} replicas, but needs 2.'
    causes:
    - cell: source
      lacks: replicaCount
      hint: This chart calls the value `replicaCount`, and Helm ignores names that a chart does not use.
    wrong:
      replicaCount: replicas
  review:
    ask: Install the chart `lab/web` as the release `news`, with 2 replicas.
    setup: helm repo add lab https://charts.example.com
    answer: helm install news lab/web --set replicaCount=2
    vary:
      news: name
      2:
      - 2
      - 3
      - 4

app-version:
  find:
    python: lab.get("deployment/news").spec.template.spec.containers[0].image.split(":")[-1]
    wrong: 1.29.4
  hint: '`kubectl get deployment news -o wide` shows the image. Its tag follows the colon.'
  answer: |
    kubectl get deployment news -o wide
    # Answer: 1.28.0
  done: The chart's version decided that, so a newer chart can also upgrade your application.
  review:
    ask: Which version of nginx does the Helm release `news` run? Give the image's tag.
    setup:
    - helm repo add lab https://charts.example.com
    - helm install news lab/web --version 1.1.0
    vary:
      news: name

values-file:
  hint: 'Each `--set KEY=VALUE` of your `helm install` command becomes one line, `KEY: VALUE`.'
  answer: |
    %%terminal
    cat > news.yaml <<'EOF'
    replicaCount: 2
    message: Headlines
    EOF
  checks:
  - run: helm template news lab/web -f news.yaml
    has: 'replicas: 2$'
    hint: The file does not set two replicas.
    causes:
    - cell: source
      has: replicaCount *(=|:\S)
      hint: 'In YAML, write `replicaCount: 2`, with a colon and a space.'
    - cell: source
      lacks: replicaCount
      hint: This chart calls the value `replicaCount`, and Helm ignores names that a chart does not use.
    wrong:
      ': ': '='
  - run: helm upgrade news lab/web --version 1.1.0 -f news.yaml > /dev/null; helm get values news
    has: '^message: Headlines$'
    hint: The file must also set `message` to `Headlines`.
    wrong:
      ? |
        message: Headlines
      : ''

break:
  hint: Combine `--version`, `-f` and `--set`. In the chart's values, `tag` is under `image`.
  answer: |
    helm upgrade news lab/web --version 1.1.0 -f news.yaml --set image.tag=1.82.0
    lab.run("1m")
    kubectl get pods
  wait: 0s
  checks:
  - get: deployment/news .spec.template.spec.containers[0].image
    image: nginx:1.82.0
    hint: The Deployment has the image `{found}`, but needs `nginx:1.82.0`.
  - run: helm get values news
    has: '(?s)message: Headlines.*replicaCount: 2'
    hint: The release does not have your two values. Pass `news.yaml` too.
    wrong:
      ' -f news.yaml': ''
  - run: helm list
    has: web-1\.1\.0
    hint: The release must keep version 1.1.0 of the chart.
  - run: cat news.yaml
    lacks: 1\.82
    hint: Keep the wrong tag out of `news.yaml`, because you need that file later.

rollback:
  hint: '`RELEASE` is the name that you gave to `helm install`. `REVISION` is a number, and the first installation is the first revision.'
  answer: |
    helm rollback news 1
    lab.run("30s")
    helm history news
    kubectl get deployment news
  checks:
  - run: helm history news | tail -1
    has: Rollback to 1
    hint: The release is not back at revision 1.
    causes:
    - cell: source
      has: rollback +news *$
      hint: Without a number, Helm goes back only one revision.
    wrong:
      news 1: news

component:
  hint: Helm takes `-n`, like kubectl. Create the namespace first, or add `--create-namespace`.
  answer: |
    helm install metrics lab/kube-state-metrics -n monitoring --create-namespace
    lab.run("30s")
    kubectl exec deployment/news -- curl -s metrics.monitoring:8080/metrics | grep '^kube_deployment_spec_replicas.*news'
  wait: 0s
  checks:
  - run: helm list -n monitoring
    has: ^metrics\s.*deployed\s+kube-state-metrics
    hint: The namespace `monitoring` has no release `metrics` of that chart.
    wrong:
      ' --create-namespace': ''

objects:
  find:
    run: helm get manifest metrics -n monitoring | grep -c '^kind:'
    wrong: '2'
  hint: A release belongs to a namespace. Count the lines of `helm get manifest metrics -n monitoring` that start with `kind:`.
  answer: |
    helm get manifest metrics -n monitoring | grep '^kind:'
    # Answer: 5
  done: They include permissions for the whole cluster, so read a chart before you install it.

new-version:
  hint: '`kubectl api-resources` has a column `APIVERSION`.'
  answer: |
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      name: news
    spec:
      minAvailable: 1
      selector:
        matchLabels:
          app.kubernetes.io/instance: news
  checks:
  - get: pdb/news
    hint: The budget does not exist yet.
    causes:
    - cell: source
      lacks: policy/v1\b
      hint: Use the whole `APIVERSION` that `kubectl api-resources` shows, including the group.
    wrong:
      policy/v1: v1
