"""A ticket shop whose autoscaler and readiness probe react too late for a sale."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

TICKETS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: tickets}
spec:
  selector: {matchLabels: {app: tickets}}
  template:
    metadata: {labels: {app: tickets}}
    spec:
      containers:
      - name: tickets
        image: tickets:1.0
        resources: {requests: {cpu: 500m}}
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 90, periodSeconds: 2}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: tickets}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tickets}
  minReplicas: 2
  maxReplicas: 8
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 90}}}]
---
apiVersion: v1
kind: Service
metadata: {name: tickets}
spec: {selector: {app: tickets}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["tickets:1.0"] = Program(ready_after="20s", cpu_per_request="50ms", capacity=10, backlog=50, ports=(80,))
    lab.apply(TICKETS, echo=False)
    lab.run("2m")
    return lab
