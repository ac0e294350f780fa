# Samples of courses and of the documentation.

docker.io/library/hello-world:
  size: 2400
  tags: [latest, linux]
  entrypoint: [/hello]
  binaries: [hello]
  shell: false
  simulates: all
  program:
    ports: []
    runs_for: 200ms
    logs:
    - [100ms, "Hello from Docker!"]
    - [100ms, "This message shows that your installation appears to be working correctly."]

docker.io/dockersamples/examplevotingapp_vote:
  size: 48M
  tags: [latest, after, before]
  entrypoint: [gunicorn]
  binaries: [gunicorn]
  simulates: {}
  program:
    ready_after: 1s
    ports: [80]
    memory: 50Mi

docker.io/dockersamples/examplevotingapp_result:
  size: 65M
  tags: [latest, after, before]
  entrypoint: [node]
  binaries: [node]
  simulates: {}
  program:
    ready_after: 1500ms
    ports: [80]
    memory: 40Mi

docker.io/dockersamples/examplevotingapp_worker:
  size: 80M
  entrypoint: [dotnet]
  binaries: [dotnet]
  simulates: {}
  program:
    ready_after: 1s
    ports: []
    memory: 35Mi

registry.k8s.io/hpa-example:
  size: 160M
  entrypoint: [apache2-foreground]
  binaries: [apache2-foreground]
  packages: [debian, php, curl]
  workdir: /var/www/html
  simulates: {other_variables: []}
  program:
    ports: [80]
    memory: 12Mi
    files:
      /var/www/html/index.php: "<?php\n$x = 0.0001;\nfor ($i = 0; $i <= 1000000; $i++) {\n  $x += sqrt($x);\n}\necho \"OK!\";\n?>\n"
    cpu: 1
    cpu_per_request: 50ms
    latency: 15ms
    body: "OK!"

gcr.io/google-samples/xtrabackup:
  size: 110M
  tags: ["1.0"]
  cmd: [sh]
  simulates: all
  program:
    ready_after: 0s
    ports: []
    memory: 1Mi
    cpu: 0

mcr.microsoft.com/azuredocs/azure-vote-front:
  size: 330M
  tags: [v1, v2, latest]
  entrypoint: [/start.sh]
  binaries: [/start.sh]
  simulates: {}
  program:
    ready_after: 2s
    ports: [80]
    memory: 50Mi

docker.io/williamyeh/hey:
  size: 4M
  entrypoint: [/hey]
  simulates: all
  program: {ports: [], memory: 10Mi}

docker.io/networkstatic/iperf3:
  size: 44M
  entrypoint: [iperf3]
  simulates: all
  program: {ports: [], memory: 2Mi}

docker.io/williamyeh/wrk:
  size: 4M
  entrypoint: [/usr/local/bin/wrk]
  simulates: all
  program: {ports: [], memory: 10Mi}

docker.io/fortio/fortio:
  size: 8M
  versions: {1: 0-69}
  entrypoint: [/usr/bin/fortio]
  binaries: [/usr/bin/fortio]
  simulates: {}
  program:
    ready_after: 200ms
    ports: [8078, 8079, 8080]
    stop_code: 143
    memory: 12Mi
    cpu: 5
    startup_cpu: 200

docker.io/bitnami/git:
  size: 60M
  simulates: all
  tags: [latest, alpine, stream9, stream8, extra, minimal]
  versions: {0-24: 0-60}
  cmd: [sh]

docker.io/kodekloud/event-simulator:
  size: 30M
  simulates: {}
  cmd:
  - sh
  - -c
  - |
    i=0
    while true; do
        now=$(date '+%F %T,%3N')
        echo "[$now] INFO in event-simulator: USER$((i * 7 % 4 + 1)) $(
            case $((i * 5 % 4)) in 0) echo logged in ;; 1) echo is viewing page$((i % 3 + 1)) ;;
            2) echo is viewing page$((i % 2 + 1)) ;; 3) echo logged out ;; esac)"
        i=$((i + 1))
        [ $((i % 5)) -ne 0 ] || echo "[$now] WARNING in event-simulator: USER5 Failed to Login as the account is locked due to MANY FAILED ATTEMPTS."
        [ $((i % 8)) -ne 0 ] || echo "[$now] WARNING in event-simulator: USER7 Order failed as the item is OUT OF STOCK."
        sleep 1
    done

docker.io/docker/whalesay:
  size: 90M
  workdir: /cowsay
  cmd: [sh]
  simulates: all
  program: {ready_after: 0s, ports: [], memory: 1Mi, cpu: 0}
