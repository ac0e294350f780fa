# Right solutions that differ from the reference. Each must get all points.
node-port:
  thought: A NodePort Service with a named port also has a cluster IP.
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
        type: NodePort
        selector:
          team: {team}
          part: web
        ports:
        - name: http
          protocol: TCP
          port: {port}
          targetPort: 80
      """

imperative:
  thought: kubectl creates the Service, and then sets its selector.
  cells:
    service: |
      team, port = exercise.own["team"], exercise.own["port"]
      kubectl create service clusterip {team} -n {busiest} --tcp={port}:80
      kubectl set selector service {team} -n {busiest} team={team},part=web

two-ports:
  thought: A second port does no harm, and neither does a space after a name.
  cells:
    service: |
      team, port = exercise.own["team"], exercise.own["port"]
      manifest = f"""
      apiVersion: v1
      kind: Service
      metadata:
        name: {team}
        namespace: {busiest.strip()}
      spec:
        selector:
          team: {team}
          part: web
        ports:
        - name: plain
          port: 80
        - name: web
          port: {port}
          targetPort: 80
      """
    busiest: |
      places = [pod.metadata.namespace for pod in lab.list("pods", selector=f"team={exercise.own['team']}")]
      busiest = max(places, key=places.count) + " "
