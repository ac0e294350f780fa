# Wrong solutions, with the points and a part of the feedback that each must get.
one-namespace:
  thought: kubectl get pods shows all Pods.
  cells:
    count: |
      mine = lab.list("pods", namespace="north", selector=f"team={exercise.own['team']}")
      pods = len(mine)
  points: 3
  told: in all namespaces

least-busy:
  thought: The namespace with the fewest Pods.
  cells:
    busiest: |
      places = [pod.metadata.namespace for pod in lab.list("pods", selector=f"team={exercise.own['team']}")]
      busiest = min(places, key=places.count)
  points: 2
  told: another namespace has more

wrong-name-only:
  thought: The Service is in the right place, but the answer names another.
  cells:
    service: |
      team, port = exercise.own["team"], exercise.own["port"]
      manifest = f"""
      apiVersion: v1
      kind: Service
      metadata:
        name: {team}
        namespace: {busiest}
      spec:
        selector:
          team: {team}
          part: web
        ports:
        - port: {port}
          targetPort: 80
      """
      busiest = "default"
  points: 4
  told: has no Pods in a namespace named default

whole-team:
  thought: One label is enough to select my Pods.
  cells:
    service: |
      team, port = exercise.own["team"], exercise.own["port"]
      manifest = f"""
      apiVersion: v1
      kind: Service
      metadata:
        name: {team}
        namespace: {busiest}
      spec:
        selector:
          team: {team}
        ports:
        - port: {port}
          targetPort: 80
      """
  points: 3
  told: also other Pods

default-namespace:
  thought: A Service finds its Pods in any namespace.
  cells:
    service: |
      team, port = exercise.own["team"], exercise.own["port"]
      manifest = f"""
      apiVersion: v1
      kind: Service
      metadata:
        name: {team}
      spec:
        selector:
          team: {team}
          part: web
        ports:
        - port: {port}
          targetPort: 80
      """
  points: 3
  told: not in the namespace

no-target-port:
  thought: One port is enough.
  cells:
    service: |
      team, port = exercise.own["team"], exercise.own["port"]
      manifest = f"""
      apiVersion: v1
      kind: Service
      metadata:
        name: {team}
        namespace: {busiest}
      spec:
        selector:
          team: {team}
          part: web
        ports:
        - port: {port}
      """
  points: 3
  told: does not return a web page
