# Queues, brokers, and what keeps configuration and secrets.

docker.io/library/zookeeper:
  version: "3.9.4"
  env:
    PATH: /apache-zookeeper-{version}-bin/bin:/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    JAVA_HOME: /opt/java/openjdk
    ZOO_CONF_DIR: /conf
    ZOO_DATA_DIR: /data
    ZOO_DATA_LOG_DIR: /datalog
    ZOO_LOG_DIR: /logs
    ZOO_TICK_TIME: "2000"
    ZOO_INIT_LIMIT: "5"
    ZOO_SYNC_LIMIT: "2"
    ZOO_AUTOPURGE_PURGEINTERVAL: "0"
    ZOO_AUTOPURGE_SNAPRETAINCOUNT: "3"
    ZOO_MAX_CLIENT_CNXNS: "60"
    ZOO_STANDALONE_ENABLED: "true"
    ZOO_ADMINSERVER_ENABLED: "true"
    ZOOCFGDIR: /conf
  workdir: /apache-zookeeper-3.9.4-bin
  size: 110M
  versions: {3: 4-9}
  entrypoint: [/docker-entrypoint.sh]
  cmd: [zkServer.sh, start-foreground]
  simulates: {variables: [ZOO_MY_ID, ZOO_SERVERS], files: [/conf/zoo.cfg]}
  state: database
  volumes: [/data, /datalog]
  program:
    memory: 90Mi
    files:
      /conf/: ""
      "/conf\0": 755 1000 1000
      /conf/zoo_sample.cfg: "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/tmp/zookeeper\nclientPort=2181\n"

docker.io/library/nats:
  size: 8M
  tags: [latest, alpine]
  versions: {0: 8-9, 1: 0-4, 2: 0-12}
  variants: {alpine: same, scratch: same, linux: same}
  entrypoint: [nats-server]
  binaries: [nats-server, docker-entrypoint.sh]
  simulates: {}
  state: local
  program:
    pages:
      /healthz: '{"status":"ok"}'
      /varz: '{"server_name":"{hostname}","version":"{version}","port":4222,"http_port":8222,"connections":0}'
    logs:
    - [200ms, "[1] {date} {time}.000000 [INF] Starting http monitor on 0.0.0.0:8222"]
    - [200ms, "[1] {date} {time}.000000 [INF] Listening for client connections on 0.0.0.0:4222"]
    ready_after: 300ms
    ports: [4222, 6222, 8222]
    stop_code: 143
    memory: 12Mi
    cpu: 5
    startup_cpu: 200

docker.io/library/eclipse-mosquitto:
  size: 6M
  versions: {1: 6, 2: 0}
  entrypoint: [/docker-entrypoint.sh]
  binaries: [/docker-entrypoint.sh]
  simulates: {}
  state: local
  volumes: [/mosquitto/data]
  program:
    logs:
    - [0s, "{unix}: Opening ipv4 listen socket on port 1883."]
    ready_after: 200ms
    ports: [1883]
    stop_code: 143
    memory: 3Mi
    cpu: 5
    startup_cpu: 200
    status: 0

registry.k8s.io/kubernetes-zookeeper:
  size: 120M
  tags: [1.0-3.4.10, v1, v2, v3]
  cmd: [/bin/bash]
  env: {JAVA_HOME: /usr/lib/jvm/java-8-openjdk-amd64, ZK_HOME: /opt/zookeeper}
  simulates: all
  state: database
  program:
    memory: 90Mi
    files:
      /opt/zookeeper/bin/: ""
      "/opt/zookeeper/bin\0": 755 1000 1000
      /opt/zookeeper/conf/: ""
      "/opt/zookeeper/conf\0": 755 1000 1000
      /etc/passwd: |
        root:x:0:0:root:/root:/bin/bash
        daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
        nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
        zookeeper:x:1000:1000::/home/zookeeper:
      /etc/group: |
        root:x:0:
        nogroup:x:65534:
        zookeeper:x:1000:
