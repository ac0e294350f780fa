"""A container restarts while a sidecar changes what both of them read."""

from k8slab import Lab

STORE = """
apiVersion: v1
kind: Pod
metadata: {name: store}
spec:
  initContainers:
  - name: first
    image: redis
    command: [sh, -c, "echo port 6379 > /data/redis.conf"]
    volumeMounts: [{name: data, mountPath: /data}]
  containers:
  - name: redis
    image: redis
    command: [redis-server, /data/redis.conf]
    volumeMounts: [{name: data, mountPath: /data}]
  - name: fix
    image: redis
    command: [sh, -c]
    args: ["sleep 60; echo maxmemory 1mb > /data/redis.conf; echo shutdown | redis-cli; sleep 5;
            echo maxmemory 2mb > /data/redis.conf; sleep 9999"]
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, emptyDir: {}}]
"""


def test_a_server_starts_again_with_what_a_sidecar_wrote():
    lab = Lab()
    lab.apply(STORE, echo=False)
    lab.run("2m")
    redis = next(each for each in lab.get("pod", "store").status.containerStatuses if each.name == "redis")
    assert (redis.ready, redis.restartCount) == (True, 1)
    assert "Ready to accept connections" in str(lab.kubectl("logs store -c redis --tail 1", echo=False))
    assert "1048576" in str(lab.kubectl("exec store -c redis -- redis-cli config get maxmemory", echo=False))
