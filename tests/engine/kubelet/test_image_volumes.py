"""Volumes of the type `image`, whose files the lab does not have."""

from k8slab import Lab


def test_an_event_names_the_image_volume_and_the_pod_runs():
    lab = Lab(workers=1)
    lab.apply("""
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: web, image: nginx, volumeMounts: [{name: pages, mountPath: /pages}]}]
  volumes: [{name: pages, image: {reference: "shop/pages:1"}}, {name: cache, emptyDir: {}}]
""")
    lab.run("30s")
    (event,) = lab.list("events", fields="reason=NotSimulated")
    assert 'volume "pages" is empty' in event.message
    assert lab.get("pod/web").status.phase == "Running"
