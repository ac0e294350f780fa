# Metrics, logs and traces.

docker.io/fluent/fluent-bit:
  size: 30M
  versions: {0: 11-14, 1: 0-9, 2-3: 0-2, 4: 0-1}
  entrypoint: [/fluent-bit/bin/fluent-bit]
  binaries: [/fluent-bit/bin/fluent-bit]
  program:
    stand_in: true
    ports: [2020]
    memory: 14Mi

quay.io/fluentd_elasticsearch/fluentd:
  size: 60M
  versions: {2: 5-9, 4: 0-7, 5: 0-2}
  prefix: v
  entrypoint: [/entrypoint.sh]
  binaries: [/entrypoint.sh]
  program:
    stand_in: true
    ready_after: 2s
    ports: [24231]
    memory: 60Mi

docker.io/confluentinc/cp-schema-registry:
  size: 850M
  versions: {3: 0-3, 4: 0-1, 5: 0-5, 6: 0-2, 7: 0-9, 8: 0-1}
  cmd: [/etc/confluent/docker/run]
  binaries: [/etc/confluent/docker/run]
  user: appuser
  simulates: {}
  program:
    ready_after: 8s
    ports: [8081]
    stop_code: 143
    memory: 250Mi
    cpu: 3
    startup_cpu: 900
    refuses_env: {SCHEMA_REGISTRY_PORT: "*"}
    refuses_env_log: |-
      ===> User
      uid=1000(appuser) gid=1000(appuser) groups=1000(appuser)
      ===> Configuring ...
      PORT is deprecated. Please use SCHEMA_REGISTRY_LISTENERS instead.
    status: 404
    pages: {/: "{}", /subjects: "[]", /config: '{"compatibilityLevel":"BACKWARD"}', /schemas/types: '["JSON","PROTOBUF","AVRO"]'}

docker.io/confluentinc/cp-zookeeper:
  size: 430M
  versions: {3: 0-3, 4: 0-1, 5: 0-5, 6: 0-2, 7: 0-9}
  cmd: [/etc/confluent/docker/run]
  binaries: [/etc/confluent/docker/run]
  user: appuser
  state: database
  program:
    stand_in: true
    ready_after: 6s
    ports: [2181, 2888, 3888]
    stop_code: 143
    memory: 130Mi
    cpu: 5
    startup_cpu: 700
    status: 0
    logs:
    - [6s, "INFO binding to port 0.0.0.0/0.0.0.0:2181"]

docker.io/jaegertracing/all-in-one:
  size: 30M
  versions: {0: 8-10, 1: 0-76}
  entrypoint: [/go/bin/all-in-one-linux]
  binaries: [/go/bin/all-in-one-linux]
  state: local
  program:
    pages:
      /api/services: '{"data":["jaeger-all-in-one"],"total":1,"limit":0,"offset":0,"errors":null}'
      /search: "<!doctype html>\n<html><head><title>Jaeger UI</title></head></html>\n"
    stand_in: true
    ready_after: 1s
    ports: [4317, 4318, 14268, 16686]
    stop_code: 143
    memory: 25Mi
    cpu: 5
    startup_cpu: 200

docker.io/prom/node-exporter:
  size: 12M
  versions: {0: 12-18, 1: 0-9}
  prefix: v
  entrypoint: [/bin/node_exporter]
  binaries: [/bin/node_exporter]
  user: nobody
  program:
    pages:
      /: "<!DOCTYPE html>\n<html lang=\"en\"><head><title>Node Exporter</title></head></html>\n"
      /metrics: |
        # k8slab: these values are fixed examples, not measurements of this node
        # HELP node_cpu_seconds_total Seconds the CPUs spent in each mode.
        # TYPE node_cpu_seconds_total counter
        node_cpu_seconds_total{cpu="0",mode="idle"} 12042.31
        node_cpu_seconds_total{cpu="0",mode="system"} 191.22
        node_cpu_seconds_total{cpu="0",mode="user"} 402.87
        # HELP node_load1 1m load average.
        # TYPE node_load1 gauge
        node_load1 0.12
        # HELP node_memory_MemTotal_bytes Memory information field MemTotal_bytes.
        # TYPE node_memory_MemTotal_bytes gauge
        node_memory_MemTotal_bytes 1.6777216e+10
    logs:
    - [100ms, 'time={javascript} level=INFO source=tls_config.go:346 msg="Listening on" address=[::]:9100']
    stand_in: true
    ready_after: 200ms
    ports: [9100]
    stop_code: 143
    memory: 14Mi
    cpu: 5
    startup_cpu: 200

docker.io/prom/alertmanager:
  size: 32M
  versions: {0: 1-28}
  prefix: v
  entrypoint: [/bin/alertmanager]
  binaries: [/bin/alertmanager]
  user: nobody
  state: local
  volumes: [/alertmanager]
  program:
    pages:
      /-/healthy: "OK"
      /-/ready: "OK"
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n  <head>\n    <title>Alertmanager</title>\n  </head>\n</html>\n"
      /api/v2/alerts: "[]\n"
      /api/v2/silences: "[]\n"
      /api/v2/status: '{"cluster":{"name":"{hostname}","peers":[],"status":"ready"},"versionInfo":{"version":"{version}"}}'
    logs:
    - [400ms, 'time={javascript} level=INFO source=tls_config.go:346 msg="Listening on" address=[::]:9093']
    stand_in: true
    ports: [9093, 9094]
    stop_code: 143
    memory: 18Mi
    cpu: 5
    startup_cpu: 200

docker.io/grafana/loki:
  size: 30M
  versions: {0: 1-4, 1: 0-6, 2: 0-9, 3: 0-5}
  entrypoint: [/usr/bin/loki]
  binaries: [/usr/bin/loki]
  user: "10001"
  state: local
  program:
    pages:
      /ready: "ready\n"
      /loki/api/v1/labels: '{"status":"success"}'
    stand_in: true
    ready_after: 3s
    ports: [3100]
    stop_code: 143
    memory: 80Mi
    cpu: 5
    startup_cpu: 200

docker.io/openzipkin/zipkin:
  size: 120M
  tags: [latest, slim, alpine]
  versions: {2-3: 0-27}
  variants: {slim: same, alpine: same, community: same, enterprise: same, bullseye: same, bookworm: same, apache: same, fpm: same, php: same}
  entrypoint: [docker-entrypoint.sh]
  binaries: [docker-entrypoint.sh]
  state: local
  program:
    stand_in: true
    ready_after: 5s
    ports: [9411, 9410]
    memory: 300Mi
    stop_code: 143
    pages:
      /health: '{"status":"UP","zipkin":{"status":"UP"}}'
      /api/v2/services: "[]"

docker.io/fluent/fluentd:
  size: 30M
  tags: [latest, slim, alpine, v1.16-1, v1.17-1]
  versions: {0: 12-14, 1: 0-19}
  variants: {debian: same, slim: same, alpine: same, community: same, enterprise: same, bullseye: same, bookworm: same, apache: same, fpm: same, php: same}
  entrypoint: [docker-entrypoint.sh]
  binaries: [docker-entrypoint.sh]
  prefix: v
  program:
    stand_in: true
    ready_after: 1s
    ports: [24224, 5140]
    memory: 300Mi
    stop_code: 143

docker.io/prom/pushgateway:
  size: 11M
  versions: {0: 1-10, 1: 0-11}
  prefix: v
  entrypoint: [/bin/pushgateway]
  binaries: [/bin/pushgateway]
  user: nobody
  state: local
  program:
    stand_in: true
    ports: [9091]
    memory: 12Mi
    pages:
      /-/healthy: "OK"
      /-/ready: "OK"
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n  <head>\n    <title>Prometheus Pushgateway</title>\n  </head>\n</html>\n"
