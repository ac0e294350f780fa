# Mistakes of the kinds that kubernetes.io's debugging pages describe, written without sight of the rules.
# The first finding must name one of the model-labelled `causes`.
host-port-limits-replicas:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', ports: [{containerPort: 80, hostPort: 8080}]}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: ['8080']
memory-request-in-bytes-of-milli:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', resources: {limits: {memory: 128m}}}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: [memory]
misspelled-command:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: job}, spec: {replicas: 1, selector: {matchLabels: {app: job}}, template: {metadata: {labels: {app: job}}, spec: {containers: [{name: main, image: 'busybox:1.37', command: [sheep, '3600']}]}}}}
  ask: deployment/job
  causes: [Deployment/job]
  says: [sheep]
command-in-one-string:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: job}, spec: {replicas: 1, selector: {matchLabels: {app: job}}, template: {metadata: {labels: {app: job}}, spec: {containers: [{name: main, image: 'busybox:1.37', command: [sleep 3600]}]}}}}
  ask: deployment/job
  causes: [Deployment/job]
  says: [sleep 3600]
unknown-image-tag:
  steps:
  - 'create deployment web --image=nginx:1.299'
  ask: deployment/web
  causes: [Deployment/web]
  says: ['1.299']
never-pull-policy:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', imagePullPolicy: Never}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: [Never]
init-container-fails:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {initContainers: [{name: setup, image: 'busybox:1.37', command: [sh, -c, cat /etc/app/settings]}], containers: [{name: web, image: 'nginx:1.29'}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: [setup, /etc/app/settings]
init-container-waits-for-a-service:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {initContainers: [{name: init-mydb, image: 'busybox:1.37', command: [sh, -c, until nslookup mydb.default.svc.cluster.local; do echo waiting for mydb; sleep 2; done]}], containers: [{name: web, image: 'nginx:1.29'}]}}}}
  ask: deployment/web
  causes: [Service/mydb, Deployment/web]
  says: [mydb]
named-target-port-is-not-declared:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', ports: [{name: http, containerPort: 80}]}]}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: web}]}}
  ask: service/web
  causes: [Service/web]
  says: [http]
service-with-the-wrong-protocol:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', ports: [{containerPort: 80}]}]}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80, protocol: UDP}]}}
  ask: service/web
  causes: [Service/web]
  says: [UDP]
selector-with-the-key-run:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: hostnames}, spec: {replicas: 3, selector: {matchLabels: {app: hostnames}}, template: {metadata: {labels: {app: hostnames}}, spec: {containers: [{name: web, image: 'nginx:1.29'}]}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: hostnames}, spec: {selector: {run: hostnames}, ports: [{port: 80}]}}
  ask: service/hostnames
  causes: [Service/hostnames]
  says: [run, app]
selector-with-one-label-too-many:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {app: web, tier: frontend}}, template: {metadata: {labels: {app: web, tier: frontend}}, spec: {containers: [{name: web, image: 'nginx:1.29'}]}}}}
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web, tier: Frontend}, ports: [{port: 80}]}}
  ask: service/web
  causes: [Service/web]
  says: [Frontend]
coredns-has-no-replicas:
  steps:
  - 'create deployment web --image=nginx:1.29'
  - expose deployment web --port=80
  - scale deployment coredns --replicas=0 -n kube-system
  ask: service/web
  causes: [Deployment/coredns]
  says: [coredns]
dns-service-has-no-endpoints:
  steps:
  - 'create deployment web --image=nginx:1.29'
  - expose deployment web --port=80
  - set selector service kube-dns k8s-app=core-dns -n kube-system
  ask: service/web
  causes: [Service/kube-dns]
  says: [selector]
short-name-from-another-namespace:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: client}, spec: {replicas: 1, selector: {matchLabels: {app: client}}, template: {metadata: {labels: {app: client}}, spec: {containers: [{name: main, image: 'busybox:1.37', command: [sh, -c, 'wget -qO- -T 3 http://api && sleep 36000']}]}}}}
  steps:
  - create namespace prod
  - 'create deployment api --image=nginx:1.29 -n prod'
  - expose deployment api --port=80 -n prod
  ask: deployment/client
  causes: [Deployment/client]
  says: [api, prod]
default-dns-policy:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: client}, spec: {replicas: 1, selector: {matchLabels: {app: client}}, template: {metadata: {labels: {app: client}}, spec: {dnsPolicy: Default, containers: [{name: main, image: 'busybox:1.37', command: [sh, -c, 'wget -qO- -T 3 http://web && sleep 36000']}]}}}}
  steps:
  - 'create deployment web --image=nginx:1.29'
  - expose deployment web --port=80
  ask: deployment/client
  causes: [Deployment/client]
  says: [dnsPolicy]
egress-policy-blocks-dns:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: client}, spec: {replicas: 1, selector: {matchLabels: {app: client}}, template: {metadata: {labels: {app: client}}, spec: {containers: [{name: main, image: 'busybox:1.37', command: [sh, -c, 'sleep 20; wget -qO- -T 3 http://web && sleep 36000'], readinessProbe: {exec: {command: [wget, -qO-, -T, '1', 'http://web']}, timeoutSeconds: 3}}]}}}}
  - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: only-web}, spec: {podSelector: {matchLabels: {app: client}}, policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {app: web}}}]}]}}
  steps:
  - 'create deployment web --image=nginx:1.29'
  - expose deployment web --port=80
  ask: deployment/client
  causes: [NetworkPolicy/only-web]
  says: ['53']
kube-proxy-runs-nowhere:
  steps:
  - 'patch daemonset kube-proxy -p ''{"spec":{"template":{"spec":{"nodeSelector":{"role":"proxy"}}}}}'' -n kube-system'
  - wait --for=delete pod -l k8s-app=kube-proxy --timeout=120s -n kube-system
  - 'create deployment web --image=nginx:1.29'
  - expose deployment web --port=80
  ask: service/web
  causes: [DaemonSet/kube-proxy]
  says: [kube-proxy]
liveness-probe-on-the-wrong-port:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}, readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 20}}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: ['8080']
missing-configmap-key:
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {log_level: info}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', env: [{name: LEVEL, valueFrom: {configMapKeyRef: {name: settings, key: LOG_LEVEL}}}]}]}}}}
  ask: deployment/web
  causes: [Deployment/web, ConfigMap/settings]
  says: [LOG_LEVEL, log_level]
root-image-with-run-as-non-root:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {securityContext: {runAsNonRoot: true}, containers: [{name: web, image: 'nginx:1.29'}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: [runAsNonRoot]
missing-service-account:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {serviceAccountName: builder, containers: [{name: web, image: 'nginx:1.29'}]}}}}
  ask: deployment/web
  causes: [ServiceAccount/builder, Deployment/web]
  says: [builder]
node-selector-matches-no-node:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {nodeSelector: {disktype: ssd}, containers: [{name: web, image: 'nginx:1.29'}]}}}}
  steps:
  - label node worker-1 disk=ssd
  ask: deployment/web
  causes: [Deployment/web, Node/worker-1]
  says: [disktype]
node-name-does-not-exist:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {nodeName: worker1, containers: [{name: web, image: 'nginx:1.29'}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: [worker1]
host-path-must-exist:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {volumes: [{name: data, hostPath: {path: /srv/site, type: Directory}}], containers: [{name: web, image: 'nginx:1.29', volumeMounts: [{name: data, mountPath: /data}]}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: [/srv/site]
claim-larger-than-the-volume:
  objects:
  - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/data}}}
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers: [{name: web, image: 'nginx:1.29', volumeMounts: [{name: data, mountPath: /data}]}]}}}}
  ask: deployment/web
  causes: [PersistentVolumeClaim/data, PersistentVolume/disk]
  says: [3Gi, 1Gi]
two-containers-on-one-port:
  objects:
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29'}, {name: proxy, image: 'nginx:1.28'}]}}}}
  ask: deployment/web
  causes: [Deployment/web]
  says: ['80']
webhook-without-a-server:
  objects:
  - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: policy}, webhooks: [{name: pods.example.com, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {namespace: default, name: policy}}, rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]}
  steps:
  - 'create deployment web --image=nginx:1.29'
  ask: deployment/web
  causes: [ValidatingWebhookConfiguration/policy, Service/policy]
  says: [pods.example.com]
limit-range-default-below-the-request:
  objects:
  - {apiVersion: v1, kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: Container, default: {cpu: 500m}}]}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'nginx:1.29', resources: {requests: {cpu: 700m}}}]}}}}
  ask: deployment/web
  causes: [Deployment/web, LimitRange/defaults]
  says: [700m, defaults]
pod-may-not-list-pods:
  objects:
  - {apiVersion: v1, kind: ServiceAccount, metadata: {name: watcher}}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: [{apiGroups: [''], resources: [pod], verbs: [list]}]}
  - {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: watcher, namespace: default}]}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: watcher}, spec: {replicas: 1, selector: {matchLabels: {app: watcher}}, template: {metadata: {labels: {app: watcher}}, spec: {serviceAccountName: watcher, containers: [{name: main, image: 'bitnami/kubectl:1.33', command: [sh, -c, kubectl get pods && sleep 36000]}]}}}}
  ask: deployment/watcher
  causes: [Role/reader]
  says: [pods]
