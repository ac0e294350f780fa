apps:
  hint: '`--port` is the Service''s port. `--target-port` is the port on which the web servers listen, which the text above names.'
  given: |
    kubectl create deployment shop --image=hashicorp/http-echo:1.0 -- /http-echo -text=shop
    kubectl create deployment api --image=hashicorp/http-echo:1.0 -- /http-echo -text=api
  answer: |
    kubectl expose deployment shop --port=80 --target-port=5678
    kubectl expose deployment api --port=80 --target-port=5678
  checks:
  - python: all(lab.get(f"service/{name}").spec.ports[0].targetPort == 5678 for name in ("shop", "api"))
    hint: Both Services must forward to the port on which the Pods listen, 5678.
    wrong:
      =5678: =80

ingress:
  hint: Follow the backend for `/`. The number is the Service's own `--port` from the previous task, not its target port.
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: traefik
      rules:
      - host: shop.example.com
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: shop
                port:
                  number: 80
          - path: /api
            pathType: Prefix
            backend:
              service:
                name: api
                port:
                  number: 80
  checks:
  - get: ingress/shop
    hint: '`ingress/shop` does not exist.'
  - get: ingress/shop {.spec.rules[0].http.paths[?(@.path=="/api")].backend.service.name}
    is: api
    hint: '`/api` goes to {found}, but must go to the Service `api`.'
    wrong:
      'name: api': 'name: shop'
  - get: ingress/shop .spec.rules[0].http.paths[*].backend.service.port.number
    is: 80 80
    hint: Each backend needs the Service's port, 80.
    causes:
    - cell: source
      has: 5678
      hint: A backend names the Service's port, 80, not the Pod's port.
    wrong:
      'number: 80': 'number: 5678'

right-class:
  hint: Copy the `kubectl patch` command that broke the Ingress, and change the value of `ingressClassName`.
  answer: |
    kubectl patch ingress shop -p '{"spec": {"ingressClassName": "traefik"}}'
    kubectl describe ingress shop | grep -A 5 Rules
  checks:
  - get: ingress/shop .spec.ingressClassName
    is: traefik
    hint: The class is {found}. Repeat the patch above with `traefik`.
    causes:
    - cell: source
      has: Traefik
      hint: Values are case-sensitive.
    wrong:
      traefik: Traefik
  review:
    ask: The Ingress `shop` has no effect, because this cluster's controller has the class `traefik`. Fix the Ingress.
    setup: kubectl create ingress shop --class=nginx --rule="shop.example.com/*=shop:80"
    answer: 'kubectl patch ingress shop -p ''{"spec": {"ingressClassName": "traefik"}}'''
    vary:
      shop: name

route:
  hint: '`parentRefs` needs the Gateway''s `metadata.name`, not its class. The path is the same as in the Ingress.'
  answer: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
      - name: public
      hostnames:
      - shop.example.com
      rules:
      - backendRefs:
        - name: shop
          port: 80
      - matches:
        - path:
            type: PathPrefix
            value: /api
        backendRefs:
        - name: api
          port: 80
  checks:
  - get: httproute/shop
    hint: '`httproute/shop` does not exist.'
  - get: httproute/shop .spec.parentRefs[*].name
    is: public
    hint: '`parentRefs` names {found}. It needs the name of the Gateway, `public`.'
    causes:
    - cell: source
      has: 'name: traefik'
      hint: '`traefik` is its class.'
    wrong:
      public: traefik
  - get: httproute/shop .spec.rules[*].matches[*].path.value
    has: (^| )/api/?$
    hint: The path must be `/api`.
    causes:
    - cell: source
      has: \*
      hint: '`PathPrefix` needs no `*`.'
    wrong:
      /api: /api/*

blog:
  hint: Adapt a `kubectl expose` line from the first task. Change the Deployment's name, and add its namespace with `-n`.
  given: |
    kubectl create namespace blog
    kubectl create deployment blog -n blog --image=hashicorp/http-echo:1.0 -- /http-echo -text=blog
    lab.run("10s")
  answer: |
    kubectl expose deployment blog -n blog --port=80 --target-port=5678
  checks:
  - get: service/blog -n blog
    hint: There is no Service `blog` in the namespace `blog`. Use `kubectl expose` with `-n blog`.
    wrong:
      blog -n blog --port: blog --port
  - get: service/blog -n blog {.spec.ports[0].port}:{.spec.ports[0].targetPort}
    is: 80:5678
    hint: The Service needs `--port=80` and `--target-port=5678`.
    wrong:
      ' --target-port=5678': ''
  - python: observe.sent_to(lab, "blog", "blog")
    hint: The Service has no endpoints. It must select the blog's Pods.

allow-all:
  hint: Add `allowedRoutes` to the `http` listener, with `namespaces` and `from` nested below it. Which value lets every namespace attach?
  answer: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: Gateway
    metadata:
      name: public
    spec:
      gatewayClassName: traefik
      listeners:
      - name: http
        protocol: HTTP
        port: 80
        allowedRoutes:
          namespaces:
            from: All
      - name: https
        protocol: HTTPS
        port: 443
        tls:
          certificateRefs:
          - name: shop-tls
  checks:
  - run: curl -s http://blog.example.com
    is: blog
    hint: The blog's route is still not attached.
    causes:
    - cell: source
      has: 'from: *Same'
      hint: '`Same`, the default, allows only the Gateway''s own namespace.'
    - cell: source
      has: 'from: *(all|ALL)'
      hint: Values are case-sensitive.
    wrong:
      'from: All': 'from: Same'
  - run: curl -s http://shop.example.com/api; curl -sk https://shop.example.com/api
    has: \Aapi\s+api\Z
    hint: The shop must still answer over HTTP and HTTPS. Keep both listeners, and let them accept its route.
    wrong: |
      kubectl patch gateway public --type=merge -p 'spec: {listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: All}}}]}'

apiary:
  hint: Request that URL with `curl -s`. Each application answers with its name.
  answer: |
    %%node control-plane-1
    curl -s http://shop.example.com/apiary
    # Answer: shop
  find:
    run: curl -sf http://shop.example.com/apiary
    wrong: api

certificate:
  hint: Write the Secret's name, and then pass the files with `--cert` and `--key`.
  given: |
    %%node control-plane-1
    openssl req -x509 -newkey rsa:2048 -noenc -keyout tls.key -out tls.crt \
      -subj /CN=shop.example.com -addext subjectAltName=DNS:shop.example.com 2>/dev/null
  answer: |
    %%node control-plane-1
    kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key
  wait: 0s
  checks:
  - get: secret/shop-tls .type
    is: kubernetes.io/tls
    hint: There is no TLS Secret `shop-tls`.
    wrong: {' --key=tls.key': ''}

https:
  hint: 'The printed manifest lacks three things: `ingressClassName`, `tls` and the second path.'
  answer: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: traefik
      tls:
      - hosts:
        - shop.example.com
        secretName: shop-tls
      rules:
      - host: shop.example.com
        http:
          paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: shop
                port:
                  number: 80
          - path: /api
            pathType: Prefix
            backend:
              service:
                name: api
                port:
                  number: 80
  wait: 2s
  checks:
  - get: ingresses .items[*].metadata.name
    is: shop
    hint: Keep one Ingress, named `shop`.
  - get: ingress/shop .spec.tls[*].secretName
    has: \bshop-tls\b
    hint: The Ingress does not name the Secret `shop-tls` under `tls`.
    wrong: {shop-tls: tls.crt}
  - run: for path in cart api/orders; do curl -sS --cacert tls.crt https://shop.example.com/$path 2>&1; done
    has: \Ashop\s+api\Z
    hint: 'Over HTTPS, `/cart` must answer `shop`, and `/api/orders` must answer `api`. Check the class, the host and the paths. The answers are: {found}'

blog-route:
  hint: '`namespace` appears twice: the route''s own under `metadata`, and the Gateway''s under `parentRefs`. One rule without `matches` is enough.'
  answer: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: blog
      namespace: blog
    spec:
      parentRefs:
      - name: public
        namespace: default
      hostnames:
      - blog.example.com
      rules:
      - backendRefs:
        - name: blog
          port: 80
  wait: 0s
  checks:
  - get: httproute/blog -n blog .spec.hostnames[*]
    is: blog.example.com
    hint: The namespace `blog` has no HTTPRoute `blog` for the host `blog.example.com`.
  - get: httproute/blog -n blog {.spec.parentRefs[0].namespace}/{.spec.parentRefs[0].name}
    is: default/public
    hint: '`parentRefs` needs both the Gateway''s name and its namespace.'
    wrong: {"    namespace: default\n": ''}
  - run: |
      kubectl patch gateway public --type=json -p '[{op: add, path: /spec/listeners/0/allowedRoutes, value: {namespaces: {from: All}}}]' > /dev/null
      sleep 10
      curl -s http://blog.example.com/; curl -s http://blog.example.com/news
    has: \Ablog\s+blog\Z
    hint: The route must send HTTP requests for every path to port 80 of the Service `blog`.

route-status:
  hint: Run `kubectl describe httproute blog -n blog`. Each condition's `Reason` is above its `Type`.
  answer: |
    kubectl describe httproute blog -n blog | grep -A 2 Reason
    # Answer: NotAllowedByListeners
  find:
    get: httproute/blog -n blog {.status.parents[0].conditions[?(@.type=="Accepted")].reason}
    wrong: ResolvedRefs
  review:
    ask: The HTTPRoute `blog` in the namespace `blog` has no effect. Which reason does its condition `Accepted` give?
    setup:
    - |
      lab.install("traefik", echo=False)
      kubectl create namespace blog
      lab.run("30s")
    - |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public}
      spec: {gatewayClassName: traefik, listeners: [{name: http, protocol: HTTP, port: 80}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: blog, namespace: blog}
      spec: {parentRefs: [{name: public, namespace: default}]}
    vary: {blog: name}

backend-down:
  hint: A URL consists of `http://`, the route's host name and the path.
  given: |
    %%node control-plane-1
    kubectl scale deployment api --replicas=0
    sleep 10
  answer: |
    %%node control-plane-1
    curl -si http://shop.example.com/api/orders
  checks:
  - sent: http
    has: /api/orders\S* 503$
    hint: Request `/api/orders` from `shop.example.com` while `api` has no Pods.
    wrong: {shop.example.com: 203.0.113.10}
