# The images of this plug-in, in the form that k8slab.programs.containers.images.serialization describes.

quay.io/coreos/etcd:
  version: "3.6.6"
  size: 22M
  versions: {2: 0-3, 3: 0-6}
  prefix: v
  cmd: [/usr/local/bin/etcd]
  binaries: [etcd, /usr/local/bin/etcd]
  simulates: {variables: [ETCDCTL_*]}
  state: database
  program:
    ready_after: 1s
    ports: [2379, 2380]
    memory: 20Mi
    server: etcd
    logs:
    - [100ms, '{"level":"info","ts":"{javascript}","caller":"etcdmain/etcd.go:64","msg":"Running: ","args":["etcd"]}']
    - [1s, '{"level":"info","ts":"{javascript}","caller":"embed/serve.go:210","msg":"serving client traffic insecurely; this is strongly discouraged!","traffic":"grpc+http","address":"[::]:2379"}']
