# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` extends the class in the answer cell to a right solution. A second cell replaces a part of it.
never-deletes:
  thought: Applying the EndpointSlices that I need is enough.
  cells:
    controller:
    - &base |
      def number_of(pod, target):
          if isinstance(target, int):
              return target
          ports = [port for container in pod.spec.containers for port in container.ports or ()]
          return next((port.containerPort for port in ports if port.name == target), None)


      def batches(pods):
          return [pods[start : start + 2] for start in range(0, len(pods), 2)]


      def delete_unused(client, service, names):
          for one in client.owned(service, "endpointslices"):
              if one.metadata.name not in names:
                  client.delete("endpointslices", one.metadata.name, one.metadata.namespace)


      @lab.controller(name="my-endpointslice", watch="services", owns=["endpointslices"], also=["pods"])
      class SplittingController(EndpointSliceController):
          def publish(self, client, service, pods):
              port, groups, names = service.spec.ports[0], {}, []
              for pod in pods:
                  if number := number_of(pod, port.targetPort):
                      groups.setdefault(number, []).append(pod)
              for number, group in groups.items():
                  for index, batch in enumerate(batches(group)):
                      names.append(f"{service.metadata.name}-{number}-{index}")
                      ports, endpoints = [self.port(port) | {"port": number}], [self.endpoint(pod) for pod in batch]
                      client.apply(new_slice(service, names[-1], ports, endpoints), owner=service)
              delete_unused(client, service, names)
    - |
      def delete_unused(client, service, names):
          pass
  points: 0
  told: Delete each owned EndpointSlice

default-port:
  thought: A Pod without the named port listens on port 80.
  cells:
    controller:
    - *base
    - |
      look_up = number_of

      def number_of(pod, target):
          return look_up(pod, target) or 80
  points: 4
  told: leave out the Pod `c`

cleans-the-namespace:
  thought: Any EndpointSlice that I did not just apply is unused.
  cells:
    controller:
      replace: ['client.owned(service, "endpointslices")', 'client.list("endpointslices", service.metadata.namespace)']
  points: 0
  told: the EndpointSlice `default/web-external`

remembers-names:
  thought: I remember which EndpointSlices I applied the last time.
  cells:
    controller:
    - *base
    - |
      applied = {}

      def delete_unused(client, service, names):
          earlier, applied[service.metadata.uid] = applied.get(service.metadata.uid, []), names
          for name in earlier:
              if name not in names:
                  client.delete("endpointslices", name, service.metadata.namespace)
  points: 4
  told: fails with a conflict

deletes-only-in-default:
  thought: My EndpointSlices are all in the namespace default.
  cells:
    controller:
      replace:
      - one.metadata.name, one.metadata.namespace
      - one.metadata.name, "default"
  points: 4
  told: another namespace
