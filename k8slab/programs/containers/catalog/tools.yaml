# Images in which learners look around or put load on others, and systems beside those of Docker Hub.

docker.io/rakyll/hey:
  like: docker.io/williamyeh/hey
  packages: [busybox, hey]

docker.io/jordi/ab:
  size: 6M
  entrypoint: [ab]
  packages: [alpine, apache2-utils]
  simulates: all
  program: {ready_after: 0s, ports: [], runs_for: 100ms}

docker.io/alpine/socat:
  size: 4M
  tags: [latest]
  versions: {1: 7-8}
  entrypoint: [socat]
  packages: [alpine, socat]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi}

docker.io/stedolan/jq:
  size: 1M
  entrypoint: [jq]
  packages: [debian, jq]
  simulates: all
  program: {ready_after: 0s, ports: [], runs_for: 100ms}

docker.io/dtzar/helm-kubectl:
  size: 110M
  versions: {2-4: 0-20}
  cmd: [bash]
  packages: [alpine, bash, curl, jq, git, envsubst, kubectl]
  simulates: all
  program: {ready_after: 0s, ports: [], runs_for: 100ms}

docker.io/rancher/kubectl:
  like: docker.io/bitnami/kubectl
  size: 17M
  versions: {1: 10-KUBERNETES_MINOR}
  prefix: v
  packages: [kubectl]

docker.io/ikulyk404/busyboxplus:
  like: docker.io/radial/busyboxplus
  tags: [latest, base, curl, git]

docker.io/library/oraclelinux:
  size: 83M
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-6, 10: 0}
  variants: {slim: 40M}
  cmd: [/bin/bash]
  packages: [redhat, procps]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

registry.access.redhat.com/ubi8/ubi:
  size: 75M
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-6, 10: 0}
  cmd: [/bin/bash]
  packages: [redhat, procps]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}

registry.access.redhat.com/ubi8:
  like: registry.access.redhat.com/ubi8/ubi
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

registry.access.redhat.com/ubi9:
  like: registry.access.redhat.com/ubi8/ubi
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

registry.access.redhat.com/ubi9/ubi:
  like: registry.access.redhat.com/ubi8/ubi
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

registry.access.redhat.com/ubi8/ubi-minimal:
  like: registry.access.redhat.com/ubi8/ubi
  size: 38M
  packages: [redhat]
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

registry.access.redhat.com/ubi8-minimal:
  like: registry.access.redhat.com/ubi8/ubi-minimal
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

registry.access.redhat.com/ubi9/ubi-minimal:
  like: registry.access.redhat.com/ubi8/ubi-minimal
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

registry.access.redhat.com/ubi9-minimal:
  like: registry.access.redhat.com/ubi8/ubi-minimal
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

docker.io/redhat/ubi8:
  like: registry.access.redhat.com/ubi8/ubi
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

docker.io/redhat/ubi9:
  like: registry.access.redhat.com/ubi8/ubi
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

docker.io/redhat/ubi8-minimal:
  like: registry.access.redhat.com/ubi8/ubi-minimal
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

docker.io/redhat/ubi9-minimal:
  like: registry.access.redhat.com/ubi8/ubi-minimal
  tags: [latest]
  versions: {7: 0-9, 8: 0-10, 9: 0-7, 10: 0-1}

gcr.io/distroless/base:
  like: gcr.io/distroless/static
  size: 9M
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/base-debian12:
  like: gcr.io/distroless/base
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/base-debian11:
  like: gcr.io/distroless/base
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/cc-debian12:
  like: gcr.io/distroless/base
  tags: [latest, nonroot, debug, debug-nonroot]
