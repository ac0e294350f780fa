# Typical wrong solutions, with the points that they get and a part of the feedback that they must see.
# `base` extends the class in the answer cell to a right solution. A second cell replaces a part of it.
keeps-earlier-records:
  thought: A record needs to be deleted only with its Website.
  cells:
    controller:
    - &base |
      def key(site):
          return f"{site.metadata.namespace}/{site.metadata.name}"


      def delete_records(client, site, keep=None):
          for record in client.list("configmaps", "dns"):
              if (record.data or {}).get("website") == key(site) and record.metadata.name != keep:
                  client.delete("configmaps", record.metadata.name, "dns")


      def claim(client, site):
          record = client.find("configmaps", site.spec["host"], "dns")
          if record is None:
              manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": site.spec["host"]}}
              record = client.create(manifest | {"data": {"website": key(site)}}, "dns")
          return (record.data or {}).get("website") == key(site)


      @lab.controller(name="my-operator", watch="websites", owns=["deployments"])
      class UniqueHostOperator(WebsiteOperator):
          def reconcile(self, client, request):
              self.retry = None
              super().reconcile(client, request)
              return self.retry

          def publish(self, client, site):
              delete_records(client, site, keep=site.spec["host"])
              is_published = claim(client, site)
              client.set_status(site, published=is_published)
              self.retry = None if is_published else "10s"

          def unpublish(self, client, site):
              delete_records(client, site)
    - |
      delete_all = delete_records

      def delete_records(client, site, keep=None):
          if keep is None:
              delete_all(client, site)
  points: 0
  told: no longer has the earlier host

last-one-wins:
  thought: I apply the record, as in stage 8.
  cells:
    controller:
    - *base
    - |
      def claim(client, site):
          metadata = {"name": site.spec["host"], "namespace": "dns"}
          client.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"website": key(site)}})
          return True
  points: 4
  told: Another Website asked for the same host

recreates-the-record:
  thought: I delete all records of the Website, and then create the current one.
  cells:
    controller:
      replace: [', keep=site.spec["host"]', '']
  points: 4
  told: while its Website keeps the host

cleans-up-only-after-creating:
  thought: The host has changed only if its record is missing.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-operator", watch="websites", owns=["deployments"])
      class OnlyOnce(UniqueHostOperator):
          def publish(self, client, site):
              is_new = client.find("configmaps", site.spec["host"], "dns") is None
              is_published = claim(client, site)
              if is_new:
                  delete_records(client, site, keep=site.spec["host"])
              client.set_status(site, published=is_published)
              self.retry = None if is_published else "10s"
  points: 2
  told: shop.example=default/shop, store.example

backs-off:
  thought: A Website that has waited for long can ask less often.
  cells:
    controller:
      replace:
      - self.retry = None if is_published else "10s"
      - |-
        self.tries = getattr(self, "tries", {})
                tries = self.tries[key(site)] = self.tries.get(key(site), 0) + 1
                self.retry = None if is_published else "10s" if tries < 12 else "45s"
  points: 4
  told: however long the Website has waited
