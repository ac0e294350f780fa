# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
yaml-and-template-labels:
  thought: I write the Service as YAML and select the labels of the Pod template.
  cells:
    controller: |
      import json

      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if not shop:
              return
          if (shop.metadata.labels or {}).get("door") != "open":
              for service in client.owned(shop, "services"):
                  client.delete("services", service.metadata.name, service.metadata.namespace)
              return
          client.apply(f"""
      apiVersion: v1
      kind: Service
      metadata: {{name: "{request.name}", namespace: "{request.namespace}"}}
      spec:
        selector: {json.dumps(dict(shop.spec.template.metadata.labels))}
        ports: [{{name: http, port: 80, targetPort: 80}}]
      """, owner=shop)

only-if-missing:
  thought: I compare first, and write only if the Service is missing or must go.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop is None:
              return
          wanted = (shop.metadata.labels or {}).get("door") == "open"
          mine = client.owned(shop, "services")
          if wanted and not mine:
              spec = {"selector": dict(shop.spec.selector.matchLabels), "ports": [{"port": 80}]}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": {"name": request.name}, "spec": spec}, owner=shop)
          elif mine and not wanted:
              client.delete("services", request.name, request.namespace)

node-port-with-labels:
  thought: The task does not name a Service type. I label my Services and delete them myself.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop and (shop.metadata.labels or {}).get("door") == "open":
              client.apply({
                  "apiVersion": "v1",
                  "kind": "Service",
                  "metadata": {"name": request.name, "labels": {"managed-by": "doors"}},
                  "spec": {"type": "NodePort", "selector": shop.spec.selector.matchLabels, "ports": [{"port": 80}]},
              }, owner=shop)
              return
          service = client.find("services", request.name, request.namespace)
          if service and (service.metadata.labels or {}).get("managed-by") == "doors":
              client.delete("services", request.name, request.namespace)
