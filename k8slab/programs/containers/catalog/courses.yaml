# Images of single courses and workshops.

docker.io/dockercoins/rng:
  size: 45M
  tags: [latest, v0.1, v0.2, v0.3]
  cmd: [python, rng.py]
  binaries: [rng.py, python]
  simulates: {}
  program:
    ports: [80]
    memory: 25Mi
    pages: {/: "RNG running on {hostname}\n"}
    logs: [[500ms, " * Running on http://0.0.0.0:80/ (Press CTRL+C to quit)"]]

docker.io/dockercoins/hasher:
  size: 60M
  tags: [latest, v0.1]
  cmd: [ruby, hasher.rb]
  binaries: [hasher.rb, ruby]
  simulates: {}
  program:
    ports: [80]
    memory: 25Mi
    pages: {/: "HASHER running on {hostname}\n"}
    logs: [[800ms, "== Sinatra (v2.0.3) has taken the stage on 80 for development with backup from Thin"]]

docker.io/dockercoins/webui:
  size: 60M
  tags: [latest, v0.1]
  cmd: [node, webui.js]
  binaries: [webui.js, node]
  simulates: {}
  program:
    ports: [80]
    memory: 40Mi
    paths: {/: 302}
    pages: {/: "Found. Redirecting to /index.html", /index.html: "<!doctype html>\n<html>\n<head>\n<title>DockerCoin Miner WebUI</title>\n</head>\n</html>\n"}
    logs: [[500ms, "WEBUI running on port 80"]]

docker.io/dockercoins/worker:
  size: 40M
  tags: [latest, v0.1, v0.2]
  cmd: [python, worker.py]
  binaries: [worker.py, python]
  simulates: {}
  program:
    ports: []
    memory: 20Mi
    cpu: 30

docker.io/bmuschko/nodejs-hello-world:
  size: 45M
  tags: [latest, 1.0.0, 1.1.0]
  cmd: [node, /opt/web-app/app.js]
  binaries: [/opt/web-app/app.js, node]
  packages: [full, node]
  simulates: {}
  program: {ports: [3000], memory: 30Mi, body: "Hello World", logs: [[400ms, "Magic happens on port 3000"]]}

docker.io/katacoda/docker-http-server:
  size: 4M
  tags: [latest, v1, v2, health]
  cmd: [/app]
  binaries: [/app]
  simulates: {}
  program:
    ready_after: 50ms
    ports: [80]
    memory: 4Mi
    pages: {/: "<h1>This request was processed by host: {hostname}</h1>\n"}
    logs: [[50ms, "Web Server started. Listening on 0.0.0.0:80"]]

docker.io/scottsbaldwin/docker-hello-world:
  size: 4M
  cmd: [/app]
  binaries: [/app]
  simulates: {}
  program: {ready_after: 50ms, ports: [80], memory: 4Mi, pages: {/: "<h1>Hello webhook world from: {hostname}</h1>\n"}}

docker.io/tutum/hello-world:
  size: 7M
  cmd: [/run.sh]
  binaries: [/run.sh]
  simulates: {}
  program:
    ports: [80]
    memory: 8Mi
    pages: {/: "<html>\n<head>\n\t<title>Hello world!</title>\n</head>\n<body>\n\t<h1>Hello world!</h1>\n\t<h3>My hostname is {hostname}</h3>\n</body>\n</html>\n"}

docker.io/alicek106/rr-test:
  size: 70M
  tags: [echo-hostname]
  cmd: [/run.sh]
  binaries: [/run.sh]
  simulates: {}
  program:
    ports: [80]
    memory: 8Mi
    pages: {/: "<!DOCTYPE html>\n<meta charset=\"utf-8\" />\n<div class=\"form-layout\">\n\t<blockquote>\n\t<p>Hello,  {hostname}</p>\t</blockquote>\n</div>\n"}

docker.io/springio/gs-spring-boot-docker:
  size: 120M
  cmd: [java, -cp, "app:app/lib/*", hello.Application]
  packages: [alpine]
  binaries: [java]
  simulates: {}
  program:
    ports: [8080]
    ready_after: 3s
    memory: 170Mi
    startup_cpu: 900
    pages: {/: "Hello Docker World"}
    logs:
    - [2800ms, "{iso}  INFO 1 --- [           main] o.s.b.w.embedded.tomcat.TomcatWebServer  : Tomcat started on port(s): 8080 (http) with context path ''"]

docker.io/dockercloud/hello-world:
  like: docker.io/tutum/hello-world

docker.io/rancher/hello-world:
  like: docker.io/tutum/hello-world
  simulates: {versions: [0, 0]}

docker.io/strm/helloworld-http:
  size: 20M
  cmd: [python, /main.py]
  binaries: [/main.py, python]
  simulates: {}
  program: {ports: [80], memory: 10Mi, pages: {/: "<html><head><title>HTTP Hello World</title></head><body><h1>Hello from {hostname}</h1></body></html"}}

docker.io/crccheck/hello-world:
  size: 1M
  tags: [latest, v1.0.0, v1.1.1]
  cmd: [httpd]
  binaries: [httpd]
  simulates: {}
  program: {ready_after: 50ms, ports: [8000], memory: 1Mi, body: "<pre>\nHello World\n</pre>\n"}

docker.io/schoolofdevops/vote:
  like: docker.io/dockersamples/examplevotingapp_vote
  tags: [latest, v1, v2, v3, v4, v5, v6, v7, v8, v9]

registry.k8s.io/e2e-test-images/dnsutils:
  like: registry.k8s.io/e2e-test-images/jessie-dnsutils
  versions: {1: 1-3}

docker.io/tutum/curl:
  like: docker.io/library/ubuntu
  tags: [latest, alpine]
  packages: [ubuntu, curl]

docker.io/odise/busybox-curl:
  like: docker.io/library/busybox
  packages: [busybox, curl]

docker.io/yauritux/busybox-curl:
  like: docker.io/library/busybox
  packages: [busybox, curl]

docker.io/arunvelsriram/utils:
  like: docker.io/library/ubuntu
  tags: [latest]
  packages: [ubuntu, workbench, redis, postgres, mysql, mongosh]

docker.io/giantswarm/tiny-tools:
  like: docker.io/library/alpine
  tags: [latest]
  packages: [alpine, workbench]

docker.io/lachlanevenson/k8s-kubectl:
  like: docker.io/bitnami/kubectl
  user: ""
  versions: {1: 10-25}
  prefix: v
  packages: [alpine, kubectl]

docker.io/wernight/kubectl:
  like: docker.io/bitnami/kubectl
  user: ""
  packages: [alpine, kubectl]
