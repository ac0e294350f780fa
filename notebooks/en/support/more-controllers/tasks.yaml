job:
  hint: The form is `kubectl VERB KIND NAME`. The verb is the same as for a new Deployment, and the kind is in lowercase.
  answer: |
    kubectl create job hello --image=busybox:1.37 -- echo hi
    lab.run("15s")
    kubectl describe job hello | grep -A 4 Events
  wait: 0s
  checks:
  - get: job/hello
    hint: There is no Job `hello`.
    causes:
    - cell: source
      has: kubectl +run
      hint: '`kubectl run` creates only a Pod, so use `kubectl create` with the kind.'
    wrong:
      create job: run

account:
  hint: Use `kubectl delete KIND NAME -n NAMESPACE`. The text above names the account that every namespace has.
  answer: |
    kubectl create namespace team
    lab.run("10s")
    kubectl delete serviceaccount default -n team
    lab.run("2s")
    kubectl get serviceaccounts -n team
  wait: 2s
  checks:
  - get: namespace/team
    hint: '`namespace/team` does not exist.'
  - python: lab.get("serviceaccount/default", namespace="team").metadata.creationTimestamp > lab.get("namespace/team").metadata.creationTimestamp
    or:
      sent: api
      has: ^delete serviceaccounts team default
    hint: The account in `team` is still the original.
    causes:
    - sent: api
      has: '^delete serviceaccounts default '
      hint: Without `-n`, kubectl uses the namespace `default`.
    - cell: source
      lacks: delete.* (sa|serviceaccounts?)[ /]default\b
      hint: '`kubectl delete` needs the kind, and then the name `default`.'
    wrong:
      default -n team: default

token-secret:
  hint: The account must exist in the namespace `team`. The output of the previous task lists the only one.
  answer: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: long-lived
      namespace: team
      annotations:
        kubernetes.io/service-account.name: default
    type: kubernetes.io/service-account-token
  wait: 5s
  checks:
  - get: secret/long-lived -n team .data.token
    hint: The Secret has no token. The annotation must name a ServiceAccount that exists in `team`.
    wrong:
      'name: default': 'name: team'

slices:
  hint: The form is `kubectl expose deployment NAME --port=PORT`. The Service gets the Deployment's name.
  answer: |
    kubectl expose deployment web --port=80
    lab.run("5s")
    kubectl get endpointslices -l kubernetes.io/service-name=web
    kubectl get pods -l app=web -o custom-columns=NAME:.metadata.name,IP:.status.podIP
  wait: 0s
  checks:
  - get: service/web {.spec.type} {.spec.ports[0].port} {.spec.ports[0].targetPort} {.spec.selector.app}
    is: ClusterIP 80 80 web
    hint: There is no Service `web` of the default type for port 80 of these Pods. Use `kubectl expose deployment NAME --port=PORT`.
    wrong:
      ' --port=80': ''

turn-on:
  hint: Look at the end of the `--controllers` line in the output above. Delete everything after `tokencleaner`, including the comma.
  answer: |
    %%node control-plane-1
    cd /etc/kubernetes/manifests
    sed -i 's/,-endpointslice-controller//' kube-controller-manager.yaml
  wait: 0s
  checks:
  - run: grep controllers= /etc/kubernetes/manifests/kube-controller-manager.yaml
    has: =\*,bootstrapsigner,tokencleaner(,endpointslice-controller)?$
    hint: The flag is now `{found}`. Remove the whole entry, with the comma and the `-` before it.
    wrong:
      ',-endpointslice': endpointslice

public:
  hint: Only `type` must change. The text above names the type that asks for an external IP address; copy its capital letters too.
  answer: |
    apiVersion: v1
    kind: Service
    metadata:
      name: public
    spec:
      type: LoadBalancer
      selector:
        app: web
      ports:
      - port: 80
        targetPort: 80
  checks:
  - get: service/public
    hint: '`service/public` does not exist.'
    causes:
    - cell: source
      lacks: LoadBalancer
      hint: The cloud acts only on the type `LoadBalancer`, written exactly like this.
  - get: service/public .spec.type
    is: LoadBalancer
    hint: The type of `public` is {found}. The cloud acts only on the type `LoadBalancer`, written exactly like this.
    wrong:
      LoadBalancer: NodePort
  - python: len(observe.sent_to(lab, "public"))
    hint: '`public` has no endpoints. Its selector must be `app: web`.'
    wrong:
      'app: web': 'app: public'
  - python: '{port for _, port in observe.endpoints(lab, "public", 80)} == {80}'
    hint: The Service must forward port 80 to port 80 of the Pods.
  review:
    ask: Create a Service `public` with an external IP address, for port 80 of the Deployment `web`.
    setup:
    - lab = Lab(workers=2, seed=7, cloud=True)
    - kubectl create deployment web --image=nginx:1.29
    answer: kubectl expose deployment web --name=public --port=80 --type=LoadBalancer
    vary:
      web: name
      public: name
