# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
services-not-watched:
  thought: I watch the Deployments, so I hear of everything.
  cells:
    controller: |
      @lab.controller(watch="deployments")
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop and (shop.metadata.labels or {}).get("door") == "open":
              spec = {"selector": shop.spec.selector.matchLabels, "ports": [{"port": 80}]}
              metadata = {"name": request.name, "namespace": request.namespace}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}, owner=shop)
          elif shop and client.find("services", request.name, request.namespace):
              client.delete("services", request.name, request.namespace)
  points: 4
  told: only if you add

guessed-selector:
  thought: The Pods of a Deployment have the label app=NAME.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop and (shop.metadata.labels or {}).get("door") == "open":
              spec = {"selector": {"app": request.name}, "ports": [{"port": 80}]}
              metadata = {"name": request.name, "namespace": request.namespace}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}, owner=shop)
          elif shop and client.find("services", request.name, request.namespace):
              client.delete("services", request.name, request.namespace)
  points: 3
  told: Copy the selector

one-namespace:
  thought: Everything is in the default namespace.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, "default")
          if shop and (shop.metadata.labels or {}).get("door") == "open":
              spec = {"selector": shop.spec.selector.matchLabels, "ports": [{"port": 80}]}
              metadata = {"name": request.name, "namespace": request.namespace}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}, owner=shop)
          elif shop and client.find("services", request.name, request.namespace):
              client.delete("services", request.name, request.namespace)
  points: 3
  told: another namespace

any-value:
  thought: If the label is there, its value is open.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop and "door" in (shop.metadata.labels or {}):
              spec = {"selector": shop.spec.selector.matchLabels, "ports": [{"port": 80}]}
              metadata = {"name": request.name, "namespace": request.namespace}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}, owner=shop)
          elif shop and client.find("services", request.name, request.namespace):
              client.delete("services", request.name, request.namespace)
  points: 4
  told: unless the label has the value

every-deployment:
  thought: Every Deployment needs a Service.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop and True:
              spec = {"selector": shop.spec.selector.matchLabels, "ports": [{"port": 80}]}
              metadata = {"name": request.name, "namespace": request.namespace}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}, owner=shop)
          elif shop and client.find("services", request.name, request.namespace):
              client.delete("services", request.name, request.namespace)
  points: 2
  told: without the label

no-owner:
  thought: The owner is optional.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop and (shop.metadata.labels or {}).get("door") == "open":
              spec = {"selector": shop.spec.selector.matchLabels, "ports": [{"port": 80}]}
              metadata = {"name": request.name, "namespace": request.namespace}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec})
          elif shop and client.find("services", request.name, request.namespace):
              client.delete("services", request.name, request.namespace)
  points: 3
  told: The garbage collector

first-label-only:
  thought: One label is enough for a selector.
  cells:
    controller: |
      @lab.controller(watch="deployments", owns=["services"])
      def doors(client, request):
          shop = client.find("deployments", request.name, request.namespace)
          if shop and (shop.metadata.labels or {}).get("door") == "open":
              key, value = min(shop.spec.selector.matchLabels.items())
              spec = {"selector": {key: value}, "ports": [{"port": 80}]}
              metadata = {"name": request.name, "namespace": request.namespace}
              client.apply({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}, owner=shop)
          elif shop and client.owned(shop, "services"):
              client.delete("services", request.name, request.namespace)
  points: 3
  told: does not select exactly the Pods

deletes-only-in-default:
  thought: My Services are all in the namespace default.
  cells:
    controller:
      replace:
      - service.metadata.name, request.namespace
      - service.metadata.name, "default"
  points: 4
  told: the Service remains

anything-but-closed:
  thought: A door that is not closed is open.
  cells:
    controller:
      replace:
      - .get("door") == "open"
      - .get("door", "closed") != "closed"
  points: 4
  told: 'door: not-open'
