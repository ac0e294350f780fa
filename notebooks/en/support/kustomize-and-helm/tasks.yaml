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

new-version:
  hint: Only the `apiVersion` line must change. The `APIVERSION` column above shows the version that the cluster serves.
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
      hint: Copy the whole value of the `APIVERSION` column, including the group.
    wrong:
      policy/v1: v1
