# Operating systems and tools: a shell that ends at once unless it is told what to do.

docker.io/library/busybox:
  size: 2200000
  tags: [latest, stable, musl, glibc, uclibc]
  versions: {1: 20-38}
  variants: {glibc: same, musl: same, uclibc: same}
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/alpine:
  size: 3800000
  tags: [latest, edge]
  versions: {2: 6-7, 3: 1-23}
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/ubuntu:
  size: 29700000
  tags:
    [
      latest, rolling, devel, trusty, xenial, bionic, focal, jammy, noble, '17.04', '17.10', '18.10', '19.04', '19.10', '20.10',
      '21.04', '21.10', '22.10', '23.04', '23.10', '24.10', '25.04', '25.10',
    ]
  versions: {10: 4, 12: 4, 14: 4, 16: 4, 18: 4, 20: 4, 22: 4, 24: 4}
  cmd: [/bin/bash]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/debian:
  size: 48500000
  tags: [latest, stable, testing, unstable, sid, stable-slim]
  versions: {7-8: 0-11, 9-10: 0-13, 11: 0-11, 12: 0-12, 13: 0-2}
  variants: {slim: 28M, bookworm: same, bullseye: same, trixie: same, buster: same, stretch: same, jessie: same, backports: same}
  cmd: [bash]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/centos:
  size: 83M
  tags:
    [
      latest, centos6, centos7, centos8, stream8, stream9, 6.9, 7.4.1708, 7.5.1804, 7.6.1810, 7.7.1908, 7.8.2003, 7.9.2009,
      8.1.1911, 8.2.2004, 8.3.2011, 8.4.2105, centos7.6.1810, centos7.7.1908, centos7.8.2003, centos7.9.2009, centos8.3.2011,
      centos8.4.2105,
    ]
  versions: {6: 0-10, 7: 0-9, 8: 0-4}
  cmd: [/bin/bash]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/fedora:
  size: 66M
  tags: [latest, rawhide]
  versions: {20-43: 0}
  cmd: [/bin/bash]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/library/amazonlinux:
  size: 52M
  tags: [latest, "2", "2023"]
  cmd: [/bin/bash]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

docker.io/curlimages/curl:
  size: 9M
  versions: {7: 60-88, 8: 0-18}
  entrypoint: [/entrypoint.sh]
  cmd: [curl]
  user: curl_user
  workdir: /home/curl_user
  simulates: all
  program:
    files: {"/home/curl_user\0": 2755 100 101}
    ready_after: 0s
    ports: []
    runs_for: 100ms

docker.io/appropriate/curl:
  like: docker.io/curlimages/curl
  tags: [latest, edge]
  packages: [alpine, curl, curl-7.59, curl-entrypoint]
  user: ""
  workdir: /

docker.io/polinux/stress:
  size: 4M
  tags: [latest, "1.0.4"]
  packages: [alpine, bash, stress]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    stop_code: 143
    memory: 1Mi

docker.io/vish/stress:
  size: 2M
  entrypoint: [/stress]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    stop_code: 143
    memory: 1Mi

docker.io/bitnami/kubectl:
  size: 100M
  versions: {1: 10-KUBERNETES_MINOR}
  entrypoint: [kubectl]
  cmd: [--help]
  user: "1001"
  packages: [debian, kubectl]
  simulates: all
  program: {ready_after: 0s, ports: [], runs_for: 100ms}

docker.io/alpine/k8s:
  size: 250M
  versions: {1: 20-KUBERNETES_MINOR}
  cmd: [bash]
  packages: [alpine, bash, curl, jq, kubectl]
  simulates: all
  program: {ready_after: 0s, ports: [], runs_for: 100ms}

registry.k8s.io/e2e-test-images/busybox:
  size: 2M
  versions: {1: 29-36}
  variants: {"0": same, "1": same, "2": same, "3": same, "4": same}
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

registry.k8s.io/e2e-test-images/jessie-dnsutils:
  size: 80M
  versions: {1: 3-7}
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

registry.k8s.io/busybox:
  size: 700000
  versions: {1: 24-27}
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

gcr.io/distroless/static:
  size: 1M
  tags: [latest, nonroot, debug, debug-nonroot]
  shell: false
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0
  editions:
    nonroot: {user: "65532"}

gcr.io/distroless/static-debian11:
  like: gcr.io/distroless/static
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/static-debian12:
  like: gcr.io/distroless/static
  tags: [latest, nonroot, debug, debug-nonroot]

gcr.io/distroless/static-debian13:
  like: gcr.io/distroless/static
  tags: [latest, nonroot, debug, debug-nonroot]

docker.io/nicolaka/netshoot:
  workdir: /root
  simulates: all
  size: 190M
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  prefix: v
  cmd: [sh]

docker.io/jess/amicontained:
  size: 8M
  simulates: all
  tags: [latest, v0.4.9, v0.4.8, v0.4.7]
  versions: {}
  packages: [alpine, amicontained]
  entrypoint: [amicontained]

r.j3ss.co/amicontained:
  like: docker.io/jess/amicontained

docker.io/wbitt/network-multitool:
  size: 25M
  tags: [latest, alpine, extra, minimal, alpine-minimal, alpine-extra, openshift, openshift-extra, openshift-minimal, fedora]
  versions: {0-24: 0-60}
  entrypoint: [/docker/entrypoint.sh]
  cmd: [/usr/sbin/nginx, -g, daemon off;]
  packages: [alpine, bash, workbench, nginx]
  editions:
    openshift:  # for any user of the group root
      user: "1001"
      env: {HTTP_PORT: "1180", HTTPS_PORT: "11443"}
      program:
        files:
          "/certs\0": 775 0 0
          /run/: ""
          "/run\0": 775 0 0
          /var/cache/nginx/: ""
          "/var/cache/nginx\0": 775 0 0
          "/etc/nginx\0": 775 0 0
          "/etc/nginx/nginx.conf\0": 664 0 0
          "/usr/share/nginx/html/index.html\0": 664 0 0
  simulates: all
  program:
    files:
      /docker/name: WBITT
      /docker/entrypoint.sh: |
        #!/bin/sh
        # Writes the page, moves nginx to the ports of HTTP_PORT and HTTPS_PORT, and becomes the command that is given.
        pages=/usr/share/nginx/html
        name=$(cat /docker/name)
        page="$name Network MultiTool (with NGINX) - $HOSTNAME - $(hostname -i)"
        page="$page - HTTP: ${HTTP_PORT:-80} , HTTPS: ${HTTPS_PORT:-443}"
        [ "$name" = Praqma ] || page="$page . (Formerly praqma/network-multitool)"
        if grep -q " $pages" /proc/mounts; then
            echo "The directory $pages is a volume mount."
        else
            echo "The directory $pages is not mounted."
            echo "Therefore, over-writing the default index.html file with some useful information:"
            echo "$page" > $pages/index.html
        fi
        echo "$page"
        [ -z "$HTTP_PORT" ] || sed -i "s/listen 80;/listen $HTTP_PORT;/" /etc/nginx/nginx.conf
        [ -z "$HTTPS_PORT" ] || sed -i "s/listen 443 /listen $HTTPS_PORT /" /etc/nginx/nginx.conf
        [ -f /certs/server.crt ] || openssl req -x509 -nodes -days 3650 -newkey rsa:2048 -subj /CN=localhost \
            -keyout /certs/server.key -out /certs/server.crt 2> /dev/null
        exec "$@"
      "/docker/entrypoint.sh\0": 755 0 0
      /certs/: ""
      /usr/share/nginx/html/index.html: "Network MultiTool\n"
      /etc/nginx/nginx.conf: |
        events {}
        http {
            default_type text/html;
            access_log /dev/stdout;
            server {
                listen 80;
                listen 443 ssl;
                ssl_certificate /certs/server.crt;
                ssl_certificate_key /certs/server.key;
                root /usr/share/nginx/html;
            }
        }

docker.io/praqma/network-multitool:
  like: docker.io/wbitt/network-multitool
  tags: [latest, alpine, extra, minimal, alpine-minimal, alpine-extra, openshift, openshift-extra, openshift-minimal, fedora]
  size: 20M
  program:
    files:
      /docker/name: Praqma

docker.io/alpine/curl:
  size: 5M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  cmd: [sh]

docker.io/library/cirros:
  size: 5M
  simulates: {}
  tags: [latest, 0.6.3, 0.6.2, 0.6.1, 0.5.2]
  cmd: [/sbin/init]
  binaries: [/sbin/init]

docker.io/radial/busyboxplus:
  size: 5M
  simulates: all
  tags: [latest, base, curl, git]
  cmd: [sh]

docker.io/amouat/network-utils:
  size: 60M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  cmd: [sh]

docker.io/infoblox/dnstools:
  size: 9M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  cmd: [sh]

docker.io/tutum/dnsutils:
  size: 80M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  cmd: [sh]

docker.io/library/bash:
  size: 6M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  cmd: [bash]

docker.io/library/rockylinux:
  size: 70M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  variants: {minimal: same}
  cmd: [/bin/bash]

docker.io/library/almalinux:
  size: 70M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  variants: {minimal: same}
  cmd: [/bin/bash]

docker.io/alpine/git:
  size: 25M
  versions: {2: 24-52}
  prefix: v?
  entrypoint: [git]
  cmd: [--help]
  workdir: /git
  packages: [alpine, git]
  simulates: all
  program: {ready_after: 0s, ports: [], runs_for: 100ms}

docker.io/alpine/kubectl:
  like: docker.io/bitnami/kubectl
  user: ""
  size: 25M
  packages: [alpine, kubectl]
  versions: {1: 24-KUBERNETES_MINOR}

registry.k8s.io/kubectl:
  like: docker.io/bitnami/kubectl
  user: ""
  size: 20M
  versions: {1: 28-KUBERNETES_MINOR}
  prefix: v

quay.io/centos/centos:
  size: 60M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  cmd: [sh]

docker.io/progrium/stress:
  size: 3M
  simulates: all
  versions: {0: 0-20}
  entrypoint: [stress]

docker.io/alexeiled/stress-ng:
  size: 3M
  simulates: all
  versions: {0: 0-20}
  entrypoint: [stress]

docker.io/colinianking/stress-ng:
  size: 3M
  simulates: all
  versions: {0: 0-20}
  entrypoint: [stress]
