# The images of this plug-in, in the form that k8slab.programs.containers.images.serialization describes.

docker.io/library/memcached:
  user: memcache
  version: "1.6.39"
  env:
    MEMCACHED_VERSION: '{version}'
  size: 31M
  tags: [latest, alpine]
  versions: {1: 4-6}
  variants: {alpine: 5M, bookworm: same, bullseye: same, trixie: same}
  entrypoint: [docker-entrypoint.sh]
  cmd: [memcached]
  binaries: [docker-entrypoint.sh, memcached]
  simulates: {other_variables: [MEMCACHED_*, SASL_*], shutdown: true}
  state: local
  program:
    ready_after: 100ms
    ports: [11211]
    memory: 4Mi
    server: memcached
