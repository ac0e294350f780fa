allow-web:
  hint: The first selector picks the server to protect, and the second the client to allow. `--labels` above shows each Pod's label.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: api-from-web
    spec:
      podSelector:
        matchLabels:
          app: api
      policyTypes:
      - Ingress
      ingress:
      - from:
        - podSelector:
            matchLabels:
              app: web
        ports:
        - port: 80
          protocol: TCP
  checks:
  - get: networkpolicy/api-from-web
    hint: '`networkpolicy/api-from-web` does not exist.'
  - get: networkpolicy/api-from-web .spec.podSelector.matchLabels.app
    is: api
    hint: 'The first `podSelector` selects {found}. It must select the Pods to protect: the server, `api`.'
    wrong:
      'app: api': 'app: web'
  - get: networkpolicy/api-from-web .spec.ingress[*].from[*].podSelector.matchLabels.app
    is: web
    hint: The rule allows {found}. Under `from`, name the client that needs the API.
    wrong:
      'app: web': 'app: blog'
  - run: kubectl exec web -- wget -T 3 -qO- http://api
    has: Welcome
    hint: '`web` cannot reach `api`. Keep TCP port 80.'
  - run: kubectl exec blog -- wget -T 3 -qO- http://api
    lacks: Welcome
    hint: '`blog` can still reach `api`. Allow only `web`.'

deny:
  hint: An empty selector is a pair of braces with nothing inside. The direction is the same as in the previous policy.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: default-deny
    spec:
      podSelector: {}
      policyTypes:
      - Ingress
  checks:
  - get: networkpolicy/default-deny
    hint: '`networkpolicy/default-deny` does not exist.'
    causes:
    - cell: source
      lacks: 'podSelector: *\{'
      hint: Write the empty selector `{}`, without quotes.
    - cell: source
      lacks: \b(In|E)gress
      hint: Incoming connections are `Ingress`.
    wrong:
      '{}': all
  - get: networkpolicy/default-deny {.spec.podSelector.matchLabels.*}{.spec.podSelector.matchExpressions[*]}
    is: ''
    hint: The policy must select all Pods.
  - get: networkpolicy/default-deny .spec.policyTypes[*]
    is: Ingress
    hint: The policy restricts {found}. Incoming connections are `Ingress`.
    wrong:
      Ingress: Egress
  - get: networkpolicy/default-deny .spec.ingress[*]
    is: ''
    hint: A rule allows connections, so this policy must have none.

both:
  hint: Both selectors must be in one list item, and each dash starts a new item. Keep the two selectors in the same column.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: api-from-scraper
    spec:
      podSelector:
        matchLabels:
          app: api
      policyTypes:
      - Ingress
      ingress:
      - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app: scraper
  checks:
  - run: kubectl exec toolbox -n monitoring -- wget -T 3 -qO- http://api.default
    lacks: Welcome
    hint: '`toolbox` still gets through.'
    causes:
    - cell: source
      has: (?s)- namespaceSelector.*- podSelector
      hint: Replace the dash before `podSelector` with a space, so that both selectors are in one item.
    wrong: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: api-from-scraper
      spec:
        podSelector:
          matchLabels:
            app: api
        policyTypes:
        - Ingress
        ingress:
        - from:
          - namespaceSelector:
              matchLabels:
                kubernetes.io/metadata.name: monitoring
          - podSelector:
              matchLabels:
                app: scraper
  - run: kubectl exec scraper -n monitoring -- wget -T 3 -qO- http://api.default
    has: Welcome
    hint: '`scraper` is blocked.'
    causes:
    - cell: source
      lacks: namespaceSelector
      hint: Without `namespaceSelector`, the rule selects only Pods in `default`.
    wrong:
      ? "namespaceSelector:\n        matchLabels:\n          kubernetes.io/metadata.name: monitoring\n      "
      : ''
  - run: kubectl label pod blog app=scraper --overwrite; sleep 2; kubectl exec blog -- wget -T 3 -qO- http://api
    lacks: Welcome
    hint: A Pod outside `monitoring` gets through if it has the label `app=scraper`. Select both the namespace and the Pod.

only-scraper:
  hint: Copy the command above, and change the Pod's name. A timeout is the expected result.
  given: |
    kubectl exec scraper -n monitoring -- wget -T 3 -qO- http://api.default | grep title
  answer: |
    kubectl exec toolbox -n monitoring -- wget -T 3 -qO- http://api.default
  checks:
  - sent: http
    has: ^pod/monitoring/toolbox api\.default(\.svc(\.cluster\.local\.?)?)?:80(/\S*)? timeout$
    or:
      python: any(f"toolbox {address}:80/ timeout" in attempt.sent("http") for address in (lab.get("pod/api").status.podIP, lab.get("service/api").spec.clusterIP))
    hint: No request from `toolbox` to port 80 of `api` timed out.
    causes:
    - cell: output
      has: bad address
      hint: From another namespace, the Service is named `api.default`.
    - sent: http
      lacks: '/toolbox '
      hint: Run `wget` in `toolbox`, with `-n monitoring`.
    wrong:
      toolbox -n monitoring: toolbox

dns:
  hint: Copy `web-to-api` under a new name. Under `to`, select CoreDNS by namespace and label in one item. Add `ports`, with one item for each protocol.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-to-dns
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes:
      - Egress
      egress:
      - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
        ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
  checks:
  - run: kubectl exec web -- nslookup api.default.svc.cluster.local
    has: '^Name:'
    hint: '`web` still cannot resolve names.'
    causes:
    - cell: source
      has: '["'']53'
      hint: Write the number without quotes.
    - cell: source
      lacks: UDP
      hint: DNS needs port 53 with both UDP and TCP.
    - cell: source
      lacks: kube-system
      hint: CoreDNS runs in the namespace `kube-system`.
    wrong:
      kube-system: default
  - run: kubectl exec web -- nc -z -w 2 kube-dns.kube-system 53 && echo open
    hint: DNS needs port 53 with both UDP and TCP.
    wrong:
      TCP: UDP
  - run: kubectl exec web -- wget -T 3 -qO- http://api
    has: Welcome
    hint: '`web` can no longer reach `api`. A policy with the name of an existing one replaces it.'
    wrong:
      web-to-dns: web-to-api
  - run: |
      kubectl exec web -- nc -z -w 2 kube-dns.kube-system 9153 && echo open
      kubectl exec web -- nc -z -w 2 example.com 80 && echo open
      kubectl exec web -- nc -z -w 2 kubernetes 443 && echo open
    lacks: open
    hint: '`web` can now connect to other ports too. A rule without `ports` allows all ports.'
    wrong:
      '    ports:': '  - ports:'
  review:
    ask: An egress policy lets `web` connect only to `api`. Complete this policy, so that `web` can also use DNS.
    setup:
    - |
      kubectl run api --image=nginx:1.29 --labels=app=api --port=80 --expose
      kubectl run web --image=busybox:1.37 --labels=app=web -- sleep infinity
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: web-to-api
      spec:
        podSelector:
          matchLabels:
            app: web
        policyTypes:
        - Egress
        egress:
        - to:
          - podSelector:
              matchLabels:
                app: api
    start:
      kube-system: ___
      '53': ___
    vary:
      web: name
      api: name

trace:
  hint: '`kubectl exec POD -- COMMAND` runs a command in a Pod, and `wget -T 3 -qO- URL` requests a page.'
  answer: kubectl exec blog -- wget -T 3 -qO- http://api
  checks:
  # An earlier release of the lesson asks for `lab.packet`, which counts too.
  - python: any(f"pod/default/blog {host}:80" in attempt.sent("http") + attempt.sent("packet") for host in ("api", "api.default", "api.default.svc", "api.default.svc.cluster.local", "api.default.svc.cluster.local.", lab.get("pod/api").status.podIP, lab.get("service/api").spec.clusterIP))
    hint: Send a request from the Pod `blog` to `http://api`.
    wrong: {blog: web}

added-up:
  hint: Run `wget -T 3 -qO- URL` in the Pod, with `kubectl exec`.
  answer: |
    kubectl exec web -- wget -T 3 -qO- http://api | grep title
    # Answer: page
  find:
    run: kubectl exec web -- wget -T 3 -qO- http://api 2>&1
    choices: {page: Welcome, refused: Connection refused, timeout: timed out}
    wrong: timeout

egress:
  hint: List `Egress` under `policyTypes`. The rule's `to` needs a `podSelector` for the label of `api`.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: web-to-api
    spec:
      podSelector:
        matchLabels:
          app: web
      policyTypes:
      - Egress
      egress:
      - to:
        - podSelector:
            matchLabels:
              app: api
  wait: 0s
  checks:
  - get: networkpolicy/web-to-api .spec.policyTypes[*]
    is: Egress
    hint: There is no policy `web-to-api` whose only policy type is `Egress`.
  - run: kubectl exec web -- wget -T 3 -qO- http://$(kubectl get pod api -o jsonpath={.status.podIP})
    has: Welcome
    hint: '`web` cannot connect to port 80 of the Pod `api`.'
    wrong: {'app: api': 'app: web'}
  - python: all(rule.to and all(peer.podSelector.matchLabels or peer.podSelector.matchExpressions for peer in rule.to) for rule in lab.get("networkpolicy/web-to-api").spec.egress)
    hint: Under `to`, select only the Pod `api`, by its label.
  - run: kubectl exec web -- nslookup api.default.svc.cluster.local
    lacks: '^Name:'
    hint: For this experiment, allow nothing but `api`, not even DNS.

dns-label:
  hint: Run `kubectl get pods -n kube-system --show-labels`.
  answer: |
    kubectl get pods -n kube-system -L k8s-app
    # Answer: kube-dns
  find:
    get: deployment/coredns -n kube-system .spec.template.metadata.labels.k8s-app
    wrong: coredns
  review:
    ask: An egress rule must select the CoreDNS Pods. What is the value of their label `k8s-app`?
