# Wrong solutions, with the points and a part of the feedback that each must get.
standalone-again:
  thought: It was started with kubectl run, so I do that again.
  cells:
    orders: |
      kubectl run orders-2 --image=redis:8.2
      kubectl expose pod orders-2 --name=orders --port=6379
  points: 3
  told: Nothing replaces a standalone Pod

two-standalone-pods:
  thought: With two Pods, one survives.
  cells:
    orders: |
      kubectl run a --image=redis:8.2 -l app=orders
      kubectl run b --image=redis:8.2 -l app=orders
      kubectl expose pod a --name=orders --port=6379
  points: 3
  told: Nothing replaces a standalone Pod

no-service:
  thought: It runs, so it can be reached.
  cells:
    orders: |
      kubectl create deployment orders --image=redis:8.2
  points: 3
  told: there is no Service named orders

wrong-port:
  thought: Services use port 80.
  cells:
    orders: |
      kubectl create deployment orders --image=redis:8.2
      kubectl expose deployment orders --port=80 --target-port=6379
  points: 3
  told: nothing answers at orders on port 6379

other-image:
  thought: Any image will do.
  cells:
    orders: |
      kubectl create deployment orders --image=nginx:1.29
      kubectl expose deployment orders --port=6379 --target-port=80
  points: 1
  told: no Pod with the image redis:8.2

control-plane:
  thought: The control plane node runs everything.
  cells:
    machine: |
      machine = "control-plane-1"
  points: 4
  told: did not run on control-plane-1

service-on-a-standalone-pod:
  thought: I expose my first Pod, and add a Deployment so that orders comes back.
  cells:
    orders: |
      kubectl run first --image=redis:8.2
      kubectl expose pod first --name=orders --port=6379
      kubectl create deployment orders --image=redis:8.2
  points: 3
  told: The Service must select the new Pods too
