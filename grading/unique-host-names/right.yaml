# Right solutions that differ from the reference. Each must get all points (`k8slab exercise check`).
# `base` extends the class in the answer cell to a right solution. A second cell replaces a part of it.
create-and-catch:
  thought: I always try to create the record, and read it if it already exists.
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
      from k8slab import AlreadyExists

      def claim(client, site):
          manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": site.spec["host"]}}
          try:
              client.create(manifest | {"data": {"website": key(site)}}, "dns")
          except AlreadyExists:
              pass
          return client.get("configmaps", site.spec["host"], "dns").data["website"] == key(site)

watches-records:
  thought: I watch the records instead of asking for another call.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-operator", watch="websites", owns=["deployments"], also=["configmaps"])
      class Watching(UniqueHostOperator):
          def reconcile(self, client, request):
              super().reconcile(client, request)

          def requests_for(self, obj, cache):
              sites = cache.list("websites") if obj.metadata.name.endswith(".example") else ()
              return [(site.metadata.namespace, site.metadata.name) for site in sites]

new-record-first:
  thought: I create the new record before I delete the earlier one, and retry every 30 seconds.
  cells:
    controller:
    - *base
    - |
      @lab.controller(name="my-operator", watch="websites", owns=["deployments"])
      class NewFirst(UniqueHostOperator):
          def publish(self, client, site):
              is_published = claim(client, site)
              client.set_status(site, published=is_published)
              delete_records(client, site, keep=site.spec["host"])
              self.retry = None if is_published else "30s"
