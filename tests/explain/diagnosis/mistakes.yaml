# Common mistakes, with model-labelled causes.
#   pod:      fields of the Pod spec of a Deployment `web`; `container` has those of its nginx container
#   objects:  manifests, which are applied before the Deployment; `steps` are kubectl commands that run after it
#   ask:      the target (default: deployment/web); `cause` is the first finding's object and field, if there is one
#   replicas: those of the Deployment; `install` names an add-on to install first
#   says:     words in the diagnosis; `verified: false` if no fix can be known
#   effect:   words in a side effect of the fix; `question` is the name that the fix asks about
misspelled-image: {container: {image: "ngnix:1.29"}, cause: Deployment/web image, says: ["`nginx:1.29`"]}
unknown-tag: {container: {image: "nginx:1.299"}, cause: Deployment/web image, says: [tag], question: "nginx:1.29"}
capital-letter: {container: {image: "Nginx:1.29"}, cause: Deployment/web image, says: [not a valid]}
never-pull: {container: {imagePullPolicy: Never}, cause: Deployment/web imagePullPolicy}
unsplit-command: {container: {command: [sleep 3600]}, cause: Deployment/web command, says: [not split]}
no-bash: {container: {image: "alpine:3.22", command: [bash, -c, sleep 1d]}, cause: Deployment/web command, says: [bash]}
typo-in-script: {container: {command: [sh, -c, slep 1000]}, cause: Deployment/web command, says: [slep]}
exits-at-once: {container: {image: "busybox:1.37"}, cause: Deployment/web command, says: [code 0]}
no-password: {container: {image: "mysql:8.4"}, cause: Deployment/web env, says: [MYSQL_ROOT_PASSWORD]}
misspelled-variable:
  container: {image: "postgres:16", env: [{name: POSTGRES_PASWORD, value: secret}]}
  cause: Deployment/web env
  says: [POSTGRES_PASWORD, Rename]
unknown-error:
  container: {command: [sh, -c, "echo 'the licence server says no'; exit 3"]}
  cause: Deployment/web containers[0]
  says: [code 3, the licence server says no, No rule]
  verified: false
out-of-memory: {container: {resources: {limits: {memory: 6Mi}}, image: "redis:8.2"}, cause: Deployment/web memory, says: [OOMKilled]}
memory-in-millibytes: {container: {resources: {limits: {memory: 128m}}}, cause: Deployment/web memory, says: [128Mi]}
downward-api-container:
  container: {volumeMounts: [{name: v, mountPath: /facts}]}
  pod: {volumes: [{name: v, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: wbe, resource: limits.cpu}}]}}]}
  cause: Deployment/web containerName
  says: ["`wbe`"]
read-only-root:
  container: {securityContext: {readOnlyRootFilesystem: true}}
  cause: Deployment/web readOnlyRootFilesystem
  says: [emptyDir]
non-root: {container: {image: "busybox:1.37", command: [sleep, 1d]}, pod: {securityContext: {runAsNonRoot: true}}, cause: Deployment/web runAsUser}
nginx-as-user: {pod: {securityContext: {runAsUser: 1000}}, cause: Deployment/web securityContext, says: [Permission denied]}
two-servers:
  pod: {containers: [{name: a, image: "nginx:1.29"}, {name: b, image: "nginx:1.29"}]}
  cause: Deployment/web ports
  verified: false
file-at-another-path:
  objects: [{kind: ConfigMap, name: settings, data: {app.conf: x}}]
  container: {command: [sh, -c, "cat /etc/app/app.conf && sleep 1d"], volumeMounts: [{name: v, mountPath: /config}]}
  pod: {volumes: [{name: v, configMap: {name: settings}}]}
  cause: Deployment/web volumeMounts
  says: [/config/app.conf]
post-start: {container: {lifecycle: {postStart: {exec: {command: [sh, -c, exit 1]}}}}, cause: Deployment/web postStart, effect: postStart}
liveness-path: {container: {livenessProbe: {httpGet: {path: /live, port: 80}}}, cause: Deployment/web path, says: [/live, "404"], effect: may no longer notice}
liveness-port: {container: {ports: [{containerPort: 80}], livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}}, cause: Deployment/web port, says: [nothing listens, "`80`"]}
readiness-port: {container: {readinessProbe: {tcpSocket: {port: 8080}}}, cause: Deployment/web port, says: ["8080"], effect: may no longer notice}
probe-path-typo: {container: {readinessProbe: {httpGet: {path: /indx.html, port: 80}}, livenessProbe: {httpGet: {path: /index.html, port: 80}}}, cause: Deployment/web path}
probe-of-a-declared-port:
  container: {ports: [{containerPort: 80}, {containerPort: 9090}], readinessProbe: {tcpSocket: {port: 9090}}}
  cause: Deployment/web port
  effect: may no longer notice
probe-port-name: {container: {ports: [{name: http, containerPort: 80}], readinessProbe: {httpGet: {port: web}}}, cause: Deployment/web port}
probe-command: {container: {readinessProbe: {exec: {command: [cat, /tmp/ready]}}}, cause: Deployment/web command, says: [/tmp/ready], verified: false}
slow-start:
  container: {command: [sh, -c, "sleep 50; nginx -g 'daemon off;'"], livenessProbe: {httpGet: {port: 80}, periodSeconds: 3}}
  pod: {terminationGracePeriodSeconds: 1}
  cause: Deployment/web livenessProbe
  says: [startupProbe]
failing-init:
  pod: {initContainers: [{name: setup, image: "busybox:1.37", command: [sh, -c, "echo migration failed; exit 1"]}]}
  cause: Deployment/web initContainers[0]
  says: [setup, migration failed]
  verified: false
waiting-init:
  pod: {initContainers: [{name: wait, image: "busybox:1.37", command: [sh, -c, "until nslookup mydb.default.svc.cluster.local; do sleep 5; done"]}]}
  cause: Deployment/web
  says: [mydb]
  verified: false
readiness-gate: {pod: {readinessGates: [{conditionType: example.com/known}]}, cause: Deployment/web readinessGates, effect: readinessGates}
misspelled-configmap:
  objects: [{kind: ConfigMap, name: settings, data: {A: b}}]
  container: {envFrom: [{configMapRef: {name: setings}}]}
  cause: Deployment/web name
  says: ["`settings` has a similar name"]
missing-secret-volume: {pod: {volumes: [{name: v, secret: {secretName: tls}}]}, container: {volumeMounts: [{name: v, mountPath: /tls}]}, cause: Secret/tls}
key-in-another-case:
  objects: [{kind: Secret, name: login, stringData: {password: hunter2}}]
  container: {env: [{name: P, valueFrom: {secretKeyRef: {name: login, key: PASSWORD}}}]}
  cause: Deployment/web key
  says: ["`password`"]
old-variable:
  objects: [{kind: ConfigMap, name: settings, data: {COLOR: red}}]
  container: {envFrom: [{configMapRef: {name: settings}}]}
  steps: [rollout status deployment/web, 'patch configmap settings -p ''{"data":{"COLOR":"blue"}}''']
  cause: Deployment/web
  says: [COLOR]
host-path: {pod: {volumes: [{name: v, hostPath: {path: /nowhere, type: Directory}}]}, container: {volumeMounts: [{name: v, mountPath: /v}]}, cause: Deployment/web type}
ephemeral-storage:
  container: {command: [sh, -c, "dd if=/dev/zero of=/tmp/big bs=1M count=200; sleep 1d"], resources: {limits: {ephemeral-storage: 50Mi}}}
  cause: Deployment/web limits
  says: [Evicted]
memory-unit: {container: {resources: {requests: {memory: 512Gi}}}, cause: Deployment/web memory, says: [512Mi]}
gpu: {container: {resources: {limits: {nvidia.com/gpu: 1}}}, cause: Deployment/web, says: [nvidia.com/gpu], verified: false}
full-nodes: {replicas: 5, container: {resources: {requests: {cpu: 3}}}, cause: Deployment/web cpu, says: [free]}
node-selector: {pod: {nodeSelector: {disk: SSD}}, steps: [label node worker-1 disk=ssd], cause: Deployment/web nodeSelector, says: [disk=ssd]}
node-affinity:
  effect: nodeAffinity
  pod: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]}}}}
  cause: Deployment/web
  says: [zone]
taints:
  question: worker-1
  steps: ["taint node worker-1 worker-2 team=db:NoSchedule", rollout restart deployment/web]
  cause: Deployment/web tolerations
  says: ["team=db:NoSchedule"]
node-name: {pod: {nodeName: worker1}, cause: Deployment/web nodeName, says: [worker-1], effect: nodeName}
anti-affinity:
  effect: podAntiAffinity
  replicas: 3
  pod: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}
  cause: Deployment/web podAntiAffinity
spread: {pod: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]}, cause: Deployment/web topologySpreadConstraints, says: [rack], effect: DoNotSchedule}
host-port: {replicas: 3, container: {ports: [{containerPort: 80, hostPort: 8080}]}, cause: Deployment/web hostPort, says: ["8080"], effect: hostPort}
scheduling-gate: {pod: {schedulingGates: [{name: example.com/quota}]}, cause: Deployment/web schedulingGates, effect: schedulingGates}
runtime-class: {pod: {runtimeClassName: gvisor}, cause: RuntimeClass/gvisor, verified: false}
service-account: {pod: {serviceAccountName: app}, cause: ServiceAccount/app}
quota-exceeded: {replicas: 3, objects: [{kind: ResourceQuota, name: team, spec: {hard: {pods: 2}}}], cause: ResourceQuota/team pods, effect: spec.hard.pods}
quota-needs-limits: {objects: [{kind: ResourceQuota, name: team, spec: {hard: {limits.memory: 1Gi, requests.cpu: 2}}}], cause: Deployment/web resources, says: [limits.memory]}
limit-range:
  objects: [{kind: LimitRange, name: small, spec: {limits: [{type: Container, max: {cpu: 500m}}]}}]
  container: {resources: {limits: {cpu: 2}}}
  cause: Deployment/web cpu
  says: [small]
default-limit:
  objects: [{kind: LimitRange, name: small, spec: {limits: [{type: Container, default: {cpu: 500m}}]}}]
  container: {resources: {requests: {cpu: 700m}}}
  cause: Deployment/web cpu
  says: [small]
pod-security:
  effect: 'privileged: true'
  container: {securityContext: {privileged: true}}
  steps: [label namespace default pod-security.kubernetes.io/enforce=baseline, rollout restart deployment/web]
  cause: Deployment/web securityContext
  says: [baseline, privileged]
paused: {steps: [rollout pause deployment/web, "set image deployment/web web=nginx:1.28"], cause: Deployment/web paused}
stalled-rollout: {replicas: 2, steps: [rollout status deployment/web, "set image deployment/web web=nginx:nope"], cause: Deployment/web image, says: [rollout]}
single-pod: {steps: ["run one --image=nginx:1.29 --command -- /start.sh"], ask: pod/one, cause: Pod/one command, effect: /start.sh}
failed-job:
  steps: ["create job report --image=busybox:1.37 -- sh -c 'echo no input; exit 2'"]
  ask: job/report
  cause: Job/report containers[0]
  says: [no input]
  verified: false
job-deadline:
  objects:
  - kind: Job
    name: slow
    spec: {activeDeadlineSeconds: 10, template: {spec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.37", command: [sleep, "30"]}]}}}
  ask: job/slow
  cause: Job/slow activeDeadlineSeconds
job-with-helper:
  objects:
  - kind: Job
    name: work
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.37", command: ["true"]}, {name: proxy, image: "nginx:1.29"}]}}}
  ask: job/work
  cause: Job/work
  says: [proxy, sidecar]
cron-job-image: {steps: ["create cronjob tick --image=busybx:1.37 --schedule='* * * * *' -- date"], ask: cronjob/tick, cause: CronJob/tick image}
suspended:
  steps: ["create cronjob tick --image=busybox:1.37 --schedule='* * * * *' -- date", 'patch cronjob tick -p ''{"spec":{"suspend":true}}''']
  ask: cronjob/tick
  cause: CronJob/tick suspend
stateful-set-class:
  question: standard
  objects:
  - kind: StatefulSet
    name: db
    spec:
      selector: &db {matchLabels: {app: db}}
      template: &template {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "nginx:1.29"}]}}
      volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  ask: statefulset/db
  cause: StatefulSet/db storageClassName
  says: [fast, standard]
no-headless-service: {objects: [{kind: StatefulSet, name: db, spec: {serviceName: db, selector: *db, template: *template}}], ask: statefulset/db, cause: Service/db}
daemon-set-taint:
  objects: [{kind: DaemonSet, name: agent, spec: {selector: *db, template: *template}}]
  steps: ["taint node worker-2 gpu:NoExecute"]
  ask: daemonset/agent
  cause: DaemonSet/agent tolerations
  says: [worker-2]
autoscaler-requests: {steps: [autoscale deployment web --max=5 --cpu=50%], ask: hpa/web, cause: Deployment/web cpu}
autoscaler-target:
  container: {resources: {requests: {cpu: 100m}}}
  objects: [{kind: HorizontalPodAutoscaler, name: web, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web-app}}}]
  ask: hpa/web
  cause: HorizontalPodAutoscaler/web scaleTargetRef
strict-budget: {steps: [create pdb web --selector=app=web --min-available=1], ask: pdb/web, cause: PodDisruptionBudget/web minAvailable, effect: minAvailable}
selector: {steps: ["create service clusterip front --tcp=80:80"], ask: service/front, cause: Service/front selector, says: [app=web], question: web}
misspelled-selector: {steps: [expose deployment web --name=front --port=80, set selector service front app=wbe], ask: service/front, cause: Service/front selector}
misspelled-label: {steps: [expose deployment web --name=front --port=80, set selector service front ap=web], ask: service/front, cause: Service/front selector}
background-server:
  container: {command: [sh, -c, "nginx -g 'daemon off;' &"]}
  cause: Deployment/web command
  says: [foreground]
probe-host: {container: {readinessProbe: {tcpSocket: {host: localhost, port: 80}}}, cause: Deployment/web host, effect: localhost}
service-link:
  objects: [{kind: Service, name: web, spec: {selector: {app: web}, ports: [{port: 80}]}}]
  container: {command: [sh, -c, 'case ${WEB_PORT:-80} in tcp*) echo "invalid port $WEB_PORT"; exit 1;; esac; nginx -g "daemon off;"']}
  cause: Deployment/web enableServiceLinks
  says: [WEB_PORT]
unexpanded-variable:
  container: {command: [sh, -c, 'echo "bad mode $MODE"; exit 1'], env: [{name: MODE, value: $(LATER)}, {name: LATER, value: fast}]}
  cause: Deployment/web env[0].value
  says: [not expanded, defined earlier]
  verified: false
path-is-passed-on:
  install: traefik
  steps: [expose deployment web --port=80, "create ingress web --class=traefik --rule=/blog*=web:80"]
  ask: ingress/web
  cause: Ingress/web paths[0]
  says: [/blog, "404"]
  verified: false
target-port: {steps: [expose deployment web --port=80 --target-port=8080], ask: service/web, cause: Service/web targetPort}
target-port-name: {steps: [expose deployment web --port=80 --target-port=http], ask: service/web, cause: Service/web targetPort, says: [http]}
protocol: {steps: [expose deployment web --port=80 --protocol=UDP], ask: service/web, cause: Service/web protocol}
loopback:
  container: {image: "python:3.13", command: [python, -m, http.server, "8000", --bind, 127.0.0.1]}
  steps: [expose deployment web --port=8000]
  ask: service/web
  cause: Deployment/web
  says: [127.0.0.1]
  verified: false
load-balancer: {steps: [expose deployment web --port=80 --type=LoadBalancer], ask: service/web, cause: Service/web type}
other-namespace:
  question: api.shop
  container: &caller {image: "busybox:1.37", command: [sh, -c, "while true; do wget -qO- -T 2 http://api; sleep 20; done"]}
  steps: [create namespace shop, "run api -n shop --image=nginx:1.29 --port=80 --expose"]
  cause: Deployment/web
  says: [api.shop]
egress-without-dns:
  container: *caller
  objects: [{kind: NetworkPolicy, name: egress, spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [{ports: [{port: 80}]}]}}]
  steps: ["run api --image=nginx:1.29 --port=80 --expose"]
  cause: NetworkPolicy/egress egress
  says: [53/UDP]
policy-port:
  objects: [{kind: NetworkPolicy, name: allow, spec: {podSelector: {}, ingress: [{ports: [{port: 8080}]}]}}]
  steps: [expose deployment web --port=8080 --target-port=80]
  ask: service/web
  cause: NetworkPolicy/allow ingress
  says: [not the Service's]
ingress-backend: {install: traefik, steps: [expose deployment web --port=80, "create ingress web --class=traefik --rule=/*=webb:80"], ask: ingress/web, cause: Ingress/web name}
ingress-port: {install: traefik, steps: [expose deployment web --port=80, "create ingress web --class=traefik --rule=/*=web:8080"], ask: ingress/web, cause: Ingress/web port}
ingress-class: {install: traefik, steps: [expose deployment web --port=80, "create ingress web --class=nginx --rule=/*=web:80"], ask: ingress/web, cause: Ingress/web ingressClassName, says: [traefik]}
route-from-another-namespace:
  install: traefik
  objects:
  - {kind: Namespace, name: edge}
  - {kind: Gateway, name: main, namespace: edge, spec: {gatewayClassName: traefik, listeners: [{name: http, port: 80, protocol: HTTP}]}}
  - {kind: HTTPRoute, name: web, spec: {parentRefs: [{name: main, namespace: edge}], rules: [{backendRefs: [{name: web, port: 80}]}]}}
  steps: [expose deployment web --port=80]
  ask: httproute/web
  cause: Gateway/main allowedRoutes
listener-certificate-missing:
  install: traefik
  objects:
  - {kind: Gateway, name: main, spec: {gatewayClassName: traefik, listeners: [{name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: web-tls}]}}]}}
  ask: gateway/main
  cause: Gateway/main name
  says: [Secret, web-tls]
  verified: false
listener-certificate-malformed:
  install: traefik
  objects:
  - {kind: Gateway, name: main, spec: {gatewayClassName: traefik, listeners: [{name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: web-tls}]}}]}}
  steps: [create secret generic web-tls --from-literal=tls.crt=text --from-literal=tls.key=text]
  ask: gateway/main
  cause: Gateway/main spec
  says: [InvalidCertificateRef, web-tls]
  verified: false
small-volume:
  question: disk
  objects:
  - {kind: PersistentVolume, name: disk, spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt}}}
  - {kind: PersistentVolumeClaim, name: data, spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
  ask: pvc/data
  cause: PersistentVolumeClaim/data storage
  says: [5Gi, 1Gi]
no-provisioner:
  question: standard
  objects:
  - {kind: StorageClass, name: fast, provisioner: example.com/fast}
  - {kind: PersistentVolumeClaim, name: data, spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  ask: pvc/data
  cause: StorageClass/fast provisioner
block-claim-on-directories:
  objects:
  - {kind: StorageClass, name: late, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}
  - {kind: PersistentVolumeClaim, name: data, spec: {storageClassName: late, volumeMode: Block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  container: {volumeDevices: [{name: v, devicePath: /dev/raw}]}
  pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}
  cause: PersistentVolumeClaim/data volumeMode
  says: [only file systems]
  verified: false
claim-in-use:
  effect: PersistentVolume/
  objects: [{kind: PersistentVolumeClaim, name: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  pod: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}
  steps: [rollout status deployment/web, delete pvc data --wait=false]
  ask: pvc/data
  cause: Deployment/web
  says: [Do not remove the finalizer]
no-binding:
  container: &lister {image: "registry.k8s.io/kubectl:v1.37.2", command: [kubectl, get, deployments, --watch]}
  cause: ServiceAccount/default
  says: [list, deployments]
wrong-api-group:
  container: *lister
  objects: [{kind: Role, name: reader, rules: [{apiGroups: [""], resources: [deployments], verbs: [list, watch]}]}]
  steps: ["create rolebinding reader --role=reader --serviceaccount=default:default"]
  cause: Role/reader rules
  says: [apps]
missing-role:
  effect: watch deployments
  container: *lister
  steps: ["create role reader --verb=list,watch --resource=deployments", "create rolebinding reader --role=raeder --serviceaccount=default:default"]
  cause: RoleBinding/reader roleRef
finalizer:
  effect: example.com/cleanup
  objects: [{kind: Namespace, name: old}, {kind: ConfigMap, name: held, namespace: old, finalizers: [example.com/cleanup]}]
  steps: [delete namespace old --wait=false]
  ask: namespace/old
  cause: ConfigMap/held finalizers
late-probe: {container: {readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 600}}, cause: Deployment/web initialDelaySeconds}
startup-probe-port: {steps: [expose deployment web --port=80], container: {startupProbe: {tcpSocket: {port: 81}, failureThreshold: 100}}, cause: Deployment/web port}
long-grace-period:
  objects: [{kind: Pod, name: slow, spec: {terminationGracePeriodSeconds: 3600, containers: [{name: a, image: "busybox:1.37", command: [sleep, 1d]}]}}]
  steps: [wait pod/slow --for=condition=Ready, delete pod slow --wait=false]
  ask: pod/slow
  cause: Pod/slow terminationGracePeriodSeconds
no-dns-server: {steps: [expose deployment web --port=80, scale deployment coredns -n kube-system --replicas=0], ask: service/web, cause: Deployment/coredns replicas}
all-egress-denied:
  objects: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}, policyTypes: [Egress]}}]
  steps: [expose deployment web --port=80]
  ask: service/web
  cause: NetworkPolicy/deny egress
dns-policy: {pod: {dnsPolicy: Default}, cause: Deployment/web dnsPolicy}
empty-document-root:
  container: {volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]}
  pod: {volumes: [{name: v, emptyDir: {}}]}
  steps: [expose deployment web --port=80]
  ask: service/web
  cause: Deployment/web
  says: ["403"]
  verified: false
singular-resource:
  effect: get pods
  objects: [{kind: Role, name: reader, rules: [{apiGroups: [""], resources: [pod], verbs: [get]}]}]
  steps: [create serviceaccount app, "create rolebinding reader --role=reader --serviceaccount=default:app"]
  ask: serviceaccount/app
  cause: Role/reader
  says: ["`pods`"]
subject-in-another-namespace:
  effect: ServiceAccount/app
  steps: [create serviceaccount app, "create rolebinding reader --clusterrole=view --serviceaccount=kube-public:app"]
  ask: rolebinding/reader
  cause: RoleBinding/reader
another-version: {container: {image: "nginx:99"}, cause: Deployment/web image, verified: false}
misspelled-tag: {container: {image: "nginx:1.29-alpnie"}, cause: Deployment/web image, says: [1.29-alpine]}
another-key:
  objects: [{kind: Secret, name: login, stringData: {admin-password: hunter2}}]
  container: {env: [{name: P, valueFrom: {secretKeyRef: {name: login, key: reader-password}}}]}
  cause: Deployment/web key
  question: admin-password
another-region: {pod: {nodeSelector: {region: eu-west}}, steps: [label node worker-1 region=us-west], cause: Deployment/web nodeSelector, question: region=us-west}
another-release: {steps: [expose deployment web --port=80 --selector=app=web-v2], ask: service/web, cause: Service/web selector, question: web}
extra-label: {steps: ["expose deployment web --port=80 --selector=app=web,env=test"], ask: service/web, cause: Service/web selector, effect: "env: test"}
read-only-host-path:
  container: {command: [sh, -c, touch /host/x && sleep 1d], volumeMounts: [{name: v, mountPath: /host, readOnly: true}]}
  pod: {volumes: [{name: v, hostPath: {path: /etc}}]}
  cause: Deployment/web volumeMounts
  effect: readOnly
stale-endpoint:
  objects:
  - {kind: Service, name: old, spec: {ports: [{port: 80}]}}
  - {kind: Endpoints, name: old, subsets: [{addresses: [{ip: 10.244.1.99}], ports: [{port: 80}]}]}
  ask: service/old
  cause: Service/old
  verified: false
short-external-name:
  steps: [expose deployment web --port=80, create service externalname alias --external-name=web.default]
  ask: service/alias
  cause: Service/alias externalName
one-failing-replica:
  replicas: 3
  steps:
  - expose deployment web --port=80
  - rollout status deployment/web
  - exec deployment/web -- sh -c "echo 'server { return 500; }' > /etc/nginx/conf.d/default.conf; nginx -s reload"
  ask: service/web
  cause: Deployment/web
  verified: false
proxied-path:
  objects:
  - {kind: ConfigMap, name: site, data: {default.conf: "server { location /api/ { proxy_pass http://127.0.0.1:9000; } }"}}
  container: {volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]}
  pod: {volumes: [{name: v, configMap: {name: site}}]}
  cause: ConfigMap/site
  says: ["9000"]
  verified: false
port-option:
  container: {image: "redis:8.2", env: [{name: CACHE, value: cache}], command: [sh, -c, "while true; do redis-cli -h $CACHE -p 6380 ping; sleep 20; done"]}
  steps: ["run cache --image=redis:8.2 --port=6379 --expose"]
  cause: Deployment/web command[2]
default-user:
  container: {image: "postgres:16", env: [{name: PGPASSWORD, value: x}], command: [psql, -h, db, -c, select 1]}
  steps: ["run db --image=postgres:16 --env=POSTGRES_PASSWORD=x --port=5432 --expose"]
  cause: Deployment/web env
  says: [no setting for the user]
  verified: false

server-without-dns: {pod: {hostNetwork: true}, says: [dnsPolicy]}
healthy-service: {replicas: 2, steps: [expose deployment web --port=80], ask: service/web}
optional-configmap: {container: {envFrom: [{configMapRef: {name: extra, optional: true}}]}}
scaled-to-zero: {replicas: 0, says: [scaled to zero]}
completed-job: {steps: ["create job once --image=busybox:1.37 -- date"], ask: job/once}
first-consumer:
  objects:
  - {kind: StorageClass, name: late, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}
  - {kind: PersistentVolumeClaim, name: data, spec: {storageClassName: late, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  ask: pvc/data
  says: [only when a Pod uses it]
deliberate-policy:
  objects: [{kind: NetworkPolicy, name: allow, spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {run: client}}}]}]}}]
  steps: [expose deployment web --port=80, "run client --image=busybox:1.37 -- sleep 1d"]
  ask: service/web
webhook-blocks-its-server:
  effect: NotIn
  container: {image: "registry.example.com/policy:1.0", ports: [{containerPort: 443}]}
  objects:
  - {kind: Service, name: web, spec: {selector: {app: web}, ports: [{port: 443}]}}
  - kind: ValidatingWebhookConfiguration
    name: policy
    webhooks:
    - name: pods.example.com
      admissionReviewVersions: [v1]
      sideEffects: None
      clientConfig: {service: {namespace: default, name: web}}
      rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  cause: ValidatingWebhookConfiguration/policy namespaceSelector
  says: [its own server]
new-default-priority:
  container: {resources: {requests: {cpu: "5"}}}
  replicas: 2
  steps:
  - create priorityclass standard --value=100 --global-default
  - create deployment batch --image=busybox:1.37 --replicas=0 -- sleep 1d
  - set resources deployment batch --requests=cpu=5
  - scale deployment batch --replicas=2
  cause: Deployment/batch priorityClassName
  says: [global default]
  effect: Deployment/batch
mount-hides-a-file:
  objects: [{kind: ConfigMap, name: site, data: {nginx.conf: "events {}\nhttp { include mime.types; server { listen 80; } }"}}]
  container: {volumeMounts: [{name: site, mountPath: /etc/nginx}]}
  pod: {volumes: [{name: site, configMap: {name: site}}]}
  cause: Deployment/web volumeMounts[0]
  says: [hides the image's own file `/etc/nginx/mime.types`, subPath]
mount-hides-the-main-file:
  objects: [{kind: ConfigMap, name: site, data: {default.conf: "server { listen 80; }"}}]
  container: {volumeMounts: [{name: site, mountPath: /etc/nginx}]}
  pod: {volumes: [{name: site, configMap: {name: site}}]}
  cause: Deployment/web volumeMounts[0]
  says: [/etc/nginx/nginx.conf, Does the program read]
  verified: false
include-of-a-file-that-never-existed:
  objects: [{kind: ConfigMap, name: site, data: {default.conf: "server { listen 80;\ninclude /etc/nginx/conf.d/tls.inc; }"}}]
  container: {volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}
  pod: {volumes: [{name: site, configMap: {name: site}}]}
  cause: ConfigMap/site default.conf
  verified: false
data-beside-its-volume:
  objects: [{kind: PersistentVolumeClaim, name: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  container: {image: "mysql:8.4", env: [{name: MYSQL_ROOT_PASSWORD, value: x}], volumeMounts: [{name: data, mountPath: /data}]}
  pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
  cause: Deployment/web mountPath
  says: [writes to `/var/lib/mysql`, Recreate]
data-on-its-volume-by-a-variable:
  objects: [{kind: PersistentVolumeClaim, name: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  container: {image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: x}, {name: PGDATA, value: /data/pg}], volumeMounts: [{name: data, mountPath: /data}]}
  pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
host-path-on-two-nodes:
  replicas: 2
  container: {volumeMounts: [{name: files, mountPath: /srv}]}
  pod: {volumes: [{name: files, hostPath: {path: /srv/files}}]}
  cause: Deployment/web volumes
  says: [do not share their files]
  verified: false
host-path-of-the-node:
  replicas: 2
  container: {volumeMounts: [{name: logs, mountPath: /node}]}
  pod: {volumes: [{name: logs, hostPath: {path: /var/log}}]}
two-budgets:
  replicas: 3
  steps: [create pdb first --selector=app=web --max-unavailable=1, create pdb second --selector=app=web --min-available=1]
  ask: pdb/first
  cause: PodDisruptionBudget/second selector
  effect: It deletes
autoscaler-of-a-job:
  objects:
  - {kind: Job, name: work, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "busybox:1.37", command: [sleep, 1d]}]}}}}
  - {kind: HorizontalPodAutoscaler, name: work, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: batch/v1, kind: Job, name: work}}}
  ask: hpa/work
  cause: HorizontalPodAutoscaler/work scaleTargetRef
  says: [no `scale` subresource]
  verified: false
autoscaler-with-an-old-api-group:
  container: {resources: {requests: {cpu: 100m}}}
  objects: [{kind: HorizontalPodAutoscaler, name: web, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: extensions/v1beta1, kind: Deployment, name: web}}}]
  ask: hpa/web
  cause: HorizontalPodAutoscaler/web apiVersion
autoscaler-with-a-lowercase-kind:
  container: {resources: {requests: {cpu: 100m}}}
  objects: [{kind: HorizontalPodAutoscaler, name: web, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: deployment, name: web}}}]
  ask: hpa/web
  cause: HorizontalPodAutoscaler/web scaleTargetRef
  says: [no matches for kind]
mount-hides-the-probed-index:
  container: {readinessProbe: {httpGet: {port: 80}}, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}
  pod: {volumes: [{name: site, emptyDir: {}}]}
  cause: Deployment/web volumeMounts[0]
  verified: false
mount-hides-the-probed-page:
  container: {readinessProbe: {httpGet: {port: 80, path: /index.html}}, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}
  pod: {volumes: [{name: site, emptyDir: {}}]}
  cause: Deployment/web volumeMounts[0]
  says: [/usr/share/nginx/html/index.html]
  verified: false
mount-hides-the-only-server-block:
  container: {readinessProbe: {tcpSocket: {port: 80}}, volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]}
  objects: [{kind: ConfigMap, name: site, data: {gzip.conf: "gzip on;"}}]
  pod: {volumes: [{name: site, configMap: {name: site}}]}
  cause: Deployment/web volumeMounts[0]
  says: [default.conf]
  verified: false
# The documentation of the image postgres says that this mount keeps no data up to version 17.
data-volume-above-that-of-the-image:
  objects: [{kind: PersistentVolumeClaim, name: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  container: {image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: x}], volumeMounts: [{name: data, mountPath: /var/lib/postgresql}]}
  pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
  cause: Deployment/web mountPath
  says: [VOLUME, subPath]
data-on-its-volume-by-an-argument:
  objects: [{kind: PersistentVolumeClaim, name: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  container: {image: "mongo:7", args: [--dbpath, /mnt/db], volumeMounts: [{name: data, mountPath: /mnt/db}]}
  pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
data-on-its-volume-by-a-file:
  objects:
  - {kind: PersistentVolumeClaim, name: data, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - {kind: ConfigMap, name: settings, data: {my.cnf: "[mysqld]\ndatadir = /mnt/db/mysql\n"}}
  container:
    image: "mysql:8.4"
    env: [{name: MYSQL_ROOT_PASSWORD, value: x}]
    volumeMounts: [{name: data, mountPath: /mnt/db}, {name: settings, mountPath: /etc/mysql/conf.d}]
  pod: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: settings, configMap: {name: settings}}]}
host-path-for-logs:
  replicas: 2
  container: {volumeMounts: [{name: files, mountPath: /srv}]}
  pod: {volumes: [{name: files, hostPath: {path: /data/logs/web}}]}
missing-resource-claim:
  pod: {resourceClaims: [{name: gpu, resourceClaimName: card}]}
  cause: ResourceClaim/card
  verified: false
missing-resource-claim-template:
  pod: {resourceClaims: [{name: gpu, resourceClaimTemplateName: cards}]}
  cause: ResourceClaimTemplate/cards
  verified: false
