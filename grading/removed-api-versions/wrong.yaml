# Wrong solutions, with the points and a part of the feedback that each must get.
only-the-versions:
  thought: Only the apiVersion lines have to change.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec: {replicas: 2, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: web, image: 'hashicorp/http-echo:1.0',
                args: [-text=shop]}]}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 5678}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {ingressClassName: traefik, rules: [{host: shop.example.com, http: {paths: [{path: /store, backend: {
                    serviceName: shop, servicePort: 80}}]}}]}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec: {schedule: '*/5 * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [
                  {name: report, image: 'busybox:1.37', args: [date]}]}}}}}
  points: 0
  told: "selector"

lost-replicas:
  thought: I rewrote the Deployment and lost a line.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [
              {name: web, image: 'hashicorp/http-echo:1.0', args: [-text=shop]}]}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 5678}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {ingressClassName: traefik, rules: [{host: shop.example.com, http: {paths: [{path: /store, pathType: Prefix,
                  backend: {service: {name: shop, port: {number: 80}}}}]}}]}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec: {schedule: '*/5 * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [
                  {name: report, image: 'busybox:1.37', args: [date]}]}}}}}
  points: 4
  told: "expected 2 ready replicas, found 1"

exact-path:
  thought: Any path type will do.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec: {replicas: 2, selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}},
          spec: {containers: [{name: web, image: 'hashicorp/http-echo:1.0', args: [-text=shop]}]}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 5678}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {ingressClassName: traefik, rules: [{host: shop.example.com, http: {paths: [{path: /store, pathType: Exact,
                  backend: {service: {name: shop, port: {number: 80}}}}]}}]}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec: {schedule: '*/5 * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [
                  {name: report, image: 'busybox:1.37', args: [date]}]}}}}}
  points: 3
  told: "/store/items/7 does not reach the shop"

every-host:
  thought: I copied an example without a host.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec: {replicas: 2, selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}},
          spec: {containers: [{name: web, image: 'hashicorp/http-echo:1.0', args: [-text=shop]}]}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 5678}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {ingressClassName: traefik, rules: [{http: {paths: [{path: /store, pathType: Prefix, backend: {
                    service: {name: shop, port: {number: 80}}}}]}}]}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec: {schedule: '*/5 * * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [
                  {name: report, image: 'busybox:1.37', args: [date]}]}}}}}
  points: 3
  told: "but should not"

hourly-report:
  thought: I retyped the schedule.
  cells:
    manifest: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec: {replicas: 2, selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}},
          spec: {containers: [{name: web, image: 'hashicorp/http-echo:1.0', args: [-text=shop]}]}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: shop}
      spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 5678}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {ingressClassName: traefik, rules: [{host: shop.example.com, http: {paths: [{path: /store, pathType: Prefix,
                  backend: {service: {name: shop, port: {number: 80}}}}]}}]}
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec: {schedule: 5 * * * *, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [
                  {name: report, image: 'busybox:1.37', args: [date]}]}}}}}
  points: 5
  told: "once every five minutes"

report-without-its-command:
  thought: The new API version has no `args`.
  cells:
    manifest:
      replace: ["            args:\n            - date", ""]
  points: 5
  told: prints nothing
