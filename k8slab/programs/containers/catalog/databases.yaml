# Databases and caches.

docker.io/library/influxdb:
  version: "2.7.12"
  env: {INFLUXDB_VERSION: '{version}'}
  size: 140M
  tags: [latest, alpine]
  versions: {0: 13, 1: 0-12, 2: 0-7, 3: 0-5}
  variants: {alpine: same, data: same, meta: same}
  entrypoint: [/entrypoint.sh]
  cmd: [influxd]
  binaries: [/entrypoint.sh, influxd]
  state: database
  program:
    stand_in: true
    ready_after: 3s
    ports: [8086]
    stop_code: 143
    memory: 70Mi
    cpu: 5
    startup_cpu: 200
    paths: {/ping: 204}
    status: 404
    pages:
      /ping: ""
      /health: '{"name":"influxdb","message":"ready for queries and writes","status":"pass","checks":[],"version":"v{version}"}'
    logs:
    - [3s, 'ts={javascript} lvl=info msg=Listening log_id=0w0 service=tcp-listener transport=http addr=:8086 port=8086']

docker.io/library/couchdb:
  size: 90M
  versions: {1: 6-7, 2: 0-3, 3: 0-5}
  entrypoint: [tini]
  binaries: [tini, docker-entrypoint.sh, couchdb]
  simulates: {}
  state: database
  volumes: [/opt/couchdb/data]
  program:
    pages:
      /: "{\"couchdb\":\"Welcome\",\"version\":\"{version}\",\"git_sha\":\"6c976bd\",\"features\":[\"access-ready\",\"partitioned\"],\"vendor\":{\"name\":\"The Apache Software Foundation\"}}\n"
      /_up: "{\"status\":\"ok\",\"seeds\":{}}\n"
    ready_after: 4s
    ports: [5984, 4369, 9100]
    stop_code: 143
    memory: 60Mi
    cpu: 5
    startup_cpu: 200

docker.io/minio/mc:
  size: 28M
  entrypoint: [mc]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    runs_for: 100ms
    memory: 10Mi

docker.io/cockroachdb/cockroach:
  size: 180M
  versions: {1-2: 0-1, 19-25: 0-60}
  prefix: v
  entrypoint: [/cockroach/cockroach.sh]
  binaries: [/cockroach/cockroach.sh]
  state: database
  program:
    stand_in: true
    ready_after: 4s
    ports: [8080, 26257]
    stop_code: 143
    memory: 350Mi
    cpu: 5
    startup_cpu: 900

docker.io/library/solr:
  size: 350M
  tags: [latest, slim, alpine]
  versions: {6-9: 0-11}
  variants: {slim: same, alpine: same, community: same, enterprise: same, bullseye: same, bookworm: same, apache: same, fpm: same, php: same}
  entrypoint: [docker-entrypoint.sh]
  binaries: [docker-entrypoint.sh]
  state: local
  volumes: [/var/solr]
  program:
    stand_in: true
    ready_after: 12s
    ports: [8983]
    memory: 300Mi
    stop_code: 143
    pages:
      /solr/admin/info/system: '{"responseHeader":{"status":0},"mode":"std","lucene":{"solr-spec-version":"{version}"}}'
      /solr/admin/cores: '{"responseHeader":{"status":0},"initFailures":{},"status":{}}'

mcr.microsoft.com/mssql-tools:
  size: 110M
  tags: [latest]
  cmd: [/bin/bash]
  packages: [ubuntu, curl, mssql-tools]
  simulates: all
  program: {ports: [], memory: 2Mi}

docker.io/temporalio/admin-tools:
  size: 130M
  versions: {1: 8-29}
  workdir: /etc/temporal
  entrypoint: [tini, --, sleep, infinity]
  packages: [alpine, bash, cassandra, curl]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 2Mi
    files:
      /usr/local/bin/temporal-cassandra-tool: |
        #!/bin/sh
        # Makes the keyspace that Temporal's servers wait for; its tables are left out.
        keyspace=$CASSANDRA_KEYSPACE
        verb=
        while [ $# -gt 0 ]; do
          case $1 in
            -k|--keyspace|--ks) keyspace=$2; shift ;;
            create*|drop*|setup*|update*) verb=$1 ;;
          esac
          shift
        done
        case $verb in
          create*) cqlsh "${CASSANDRA_HOST:-127.0.0.1}" "${CASSANDRA_PORT:-9042}" -e "CREATE KEYSPACE IF NOT EXISTS $keyspace WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}" ;;
          *) echo "k8slab: temporal-cassandra-tool $verb is not simulated and has no effect" >&2 ;;
        esac
      "/usr/local/bin/temporal-cassandra-tool\0": 755 0 0
      /etc/temporal/schema/elasticsearch/visibility/index_template_v7.json: '{"index_patterns": ["temporal_visibility_v1*"]}'
