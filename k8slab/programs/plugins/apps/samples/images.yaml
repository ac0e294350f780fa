# The images of this plug-in, in the form that k8slab.programs.containers.images.serialization describes.

docker.io/sixeyed/whoami:
  like: docker.io/traefik/whoami
  simulates: {}
  tags: [latest, "20.10", "21.04", 21.04.01, 21.04-alpine, "24.07"]

docker.io/nigelpoulton/getting-started-k8s:
  like: docker.io/nigelpoulton/k8sbook
  tags: [latest, "1.0", "2.0"]
  program: {server: null, pages: {/: "<html><head>='PS FTW'</head><body><div class=\"container\"><div class=\"jumbotron\"><h1>Hello from Pluralsight</h1></div></div></body></html>"}}

docker.io/nigelpoulton/gsd:
  like: docker.io/nigelpoulton/getting-started-k8s
  tags: [latest, crew2023, first-ctr]

docker.io/nigelpoulton/qsk-book:
  like: docker.io/nigelpoulton/getting-started-k8s
  tags: [latest, "1.0", "1.1"]

docker.io/jmalloc/echo-server:
  size: 3M
  tags: [latest]
  versions: {0: 1-3}
  entrypoint: [/bin/echo-server]
  binaries: [/bin/echo-server]
  simulates: {}
  program: {server: request-back, ready_after: 50ms, ports: [8080], memory: 4Mi, logs: [[10ms, "Echo server listening on port 8080."]]}

docker.io/kicbase/echo-server:
  like: docker.io/jmalloc/echo-server
  versions: {1: 0}

docker.io/inanimate/echo-server:
  like: docker.io/jmalloc/echo-server

docker.io/mendhak/http-https-echo:
  size: 60M
  versions: {1-40: 0}
  entrypoint: [node, ./index.js]
  binaries: [./index.js, node]
  simulates: {}
  program: {server: http-https-echo, ports: [8080, 8443, 80], memory: 35Mi, logs: [[400ms, "Listening on ports 8080 for http, and 8443 for https."]]}

docker.io/ealen/echo-server:
  size: 45M
  versions: {0: 4-9}
  entrypoint: [node, webserver]
  binaries: [webserver, node]
  simulates: {variables: ["*", "!PORT", "!ENABLE__*", "!LOGS__*", "!COMMANDS__*", "!CONTROLS__*"]}
  program: {server: echo-server, ports: [80], memory: 35Mi, logs: [[400ms, "Listening on port 80."]]}

docker.io/jpetazzo/httpenv:
  size: 3M
  cmd: [/httpenv]
  binaries: [/httpenv]
  simulates: {variables: ["*"]}
  program: {server: environment, ready_after: 50ms, ports: [8888], memory: 4Mi}

docker.io/bretfisher/httpenv:
  like: docker.io/jpetazzo/httpenv

docker.io/jpetazzo/color:
  size: 3M
  cmd: [/color]
  binaries: [/color]
  shell: false
  simulates: {}
  program: {server: circle, ready_after: 50ms, ports: [80], memory: 4Mi}

docker.io/jpetazzo/webcolor:
  like: docker.io/jpetazzo/color

quay.io/rhdevelopers/myboot:
  size: 250M
  tags: [latest, v1, v2, v3, v4]
  cmd: [java, -jar, app.jar]
  binaries: [java]
  packages: [full]
  env: {JAVA_VERSION: 1.8.0}
  simulates: {variables: [DBCONN, MSGBROKER]}
  program: {server: myboot, ready_after: 3s, ports: [8080], memory: 180Mi, startup_cpu: 900, logs: [[3s, "{day} {time}.000  INFO 1 --- [main] c.b.HellobootApplication : Started HellobootApplication in 2.9 seconds"]]}

quay.io/burrsutter/myboot:
  like: quay.io/rhdevelopers/myboot

gcr.io/kuar-demo/kuard-amd64:
  size: 8M
  tags: [latest, blue, green, purple, "1", "2", "3", v0.9-blue, v0.9-green, v0.9-purple, v0.10.0-blue, v0.10.0-green]
  cmd: [/kuard]
  binaries: [/kuard]
  packages: [alpine]
  user: nobody
  simulates:
    variables: ["*"]
    arguments: [keygen-enable, keygen-num-to-gen, keygen-exit-code, keygen-exit-on-complete]
    files: ["*"]
  program:
    server: kuard
    ready_after: 100ms
    ports: [8080]
    memory: 6Mi
    logs: [[100ms, "{date} {time} Starting kuard version: v0.10.0"], [100ms, "{date} {time} Serving on HTTP on :8080"]]

docker.io/mmumshad/simple-webapp-color:
  like: docker.io/kodekloud/webapp-color

registry.k8s.io/liveness:
  like: registry.k8s.io/e2e-test-images/agnhost
  tags: [latest]
  entrypoint: [/agnhost, liveness]

docker.io/hashicorp/counting-service:
  size: 8M
  versions: {0: 0}
  cmd: [/counting-service]
  binaries: [/counting-service]
  simulates: {}
  program: {server: counting, ports: [9001], memory: 5Mi}

docker.io/istio/examples-bookinfo-productpage-v1:
  size: 80M
  versions: {1: 12-20}
  cmd: [python, productpage.py, "9080"]
  binaries: [python]
  packages: [full]
  simulates: {versions: [1, 1]}
  program: {server: bookshop, ready_after: 1s, ports: [9080], memory: 45Mi}

docker.io/istio/examples-bookinfo-details-v1:
  like: docker.io/istio/examples-bookinfo-productpage-v1
  cmd: [ruby, details.rb, "9080"]
  binaries: [ruby]

docker.io/istio/examples-bookinfo-ratings-v1:
  like: docker.io/istio/examples-bookinfo-productpage-v1
  cmd: [node, /opt/microservices/ratings.js, "9080"]
  binaries: [node]

docker.io/istio/examples-bookinfo-reviews-v1:
  like: docker.io/istio/examples-bookinfo-productpage-v1
  cmd: [/opt/ibm/wlp/bin/server, run, defaultServer]
  binaries: [/opt/ibm/wlp/bin/server]

docker.io/istio/examples-bookinfo-reviews-v2:
  like: docker.io/istio/examples-bookinfo-reviews-v1

docker.io/istio/examples-bookinfo-reviews-v3:
  like: docker.io/istio/examples-bookinfo-reviews-v1

docker.io/kodekloud/simple-webapp:
  like: docker.io/kodekloud/webapp-color
  tags: [latest, red, blue, green, pink, darkblue, v1, v2, v3]

docker.io/nigelpoulton/k8sbook:
  size: 30M
  tags: [latest, edge, text-dev, text-prod, shield-01, shield-ingress, hydra-ingress]
  versions: {1-3: 0}
  cmd: [node, ./app.js]
  binaries: [node, ./app.js]
  packages: [alpine, node]
  simulates: {}
  program: {server: k8sbook, ports: [8080], stop_code: null, memory: 30Mi}

docker.io/hashicorp/http-echo:
  size: 4M
  tags: [latest, alpine]
  versions: {0: 1-2, 1: 0}
  entrypoint: [/http-echo]
  binaries: [/http-echo, http-echo]
  shell: false
  simulates:
    variables: [ECHO_TEXT]
    arguments: [text, listen, status-code]
    other_variables: []
    shutdown: true
  program:
    server: http-echo
    ready_after: 50ms
    ports: [5678]
    memory: 4Mi

docker.io/stefanprodan/podinfo:
  size: 25M
  versions: {0-6: 0-12}
  entrypoint: [./podinfo]
  binaries: [./podinfo, podinfo]
  user: app
  workdir: /home/app
  simulates:
    variables: [PODINFO_UI_MESSAGE, PODINFO_UI_COLOR]
    arguments: [port]
    other_variables: [PODINFO_*]
  program:
    server: podinfo
    ports: [9797, 9898, 9999]
    memory: 24Mi
    checks: [podcli]
    # It serves for three more seconds after SIGTERM, so that its endpoints can be removed first.
    stop_after: 3100ms
    grpc: true

docker.io/traefik/whoami:
  size: 3M
  versions: {1: 6-11}
  prefix: v
  entrypoint: [/whoami]
  binaries: [/whoami]
  shell: false
  simulates:
    variables: [WHOAMI_NAME, WHOAMI_PORT_NUMBER]
    arguments: [name, port]
    other_variables: []
    shutdown: true
  program:
    server: whoami
    ready_after: 50ms
    ports: [80]
    memory: 4Mi
    logs:
    - [10ms, "{date} {time} Starting up on port 80"]

docker.io/mccutchen/go-httpbin:
  size: 4M
  versions: {2: 0-18}
  prefix: v?
  entrypoint: [/bin/go-httpbin]
  binaries: [/bin/go-httpbin]
  shell: false
  simulates: {web_interface: false}
  program:
    server: httpbin
    ports: [8080]
    memory: 8Mi

docker.io/kennethreitz/httpbin:
  size: 200M
  entrypoint: [gunicorn]
  binaries: [gunicorn]
  simulates: {web_interface: false}
  program:
    server: httpbin
    ready_after: 2s
    ports: [80]
    memory: 60Mi
    logs:
    - [1s, "[{iso} +0000] [1] [INFO] Starting gunicorn 19.9.0"]
    - [1s, "[{iso} +0000] [1] [INFO] Listening at: http://0.0.0.0:80 (1)"]
    - [1s, "[{iso} +0000] [1] [INFO] Using worker: gevent"]
    - [1s, "[{iso} +0000] [9] [INFO] Booting worker with pid: 9"]

registry.k8s.io/e2e-test-images/agnhost:
  size: 52M
  versions: {2: 10-57}
  entrypoint: [/agnhost]
  cmd: [pause]
  binaries: [/agnhost, agnhost]
  simulates:
    variables: ["*"]
    arguments: ["*", "!tls-*", "!*delay*", "!http-override", "!sctp*", "!udp-listen-addresses"]
    files: ["*"]
  program:
    server: agnhost
    ready_after: 100ms
    memory: 10Mi
    cpu: 1

registry.k8s.io/serve_hostname:
  like: registry.k8s.io/e2e-test-images/agnhost
  size: 2M
  tags: [latest]
  versions: {1: 0-4}
  entrypoint: [/agnhost, serve-hostname]
  cmd: []
  shell: false

registry.k8s.io/echoserver:
  size: 44M
  versions: {1: 0-10}
  entrypoint: [nginx]
  binaries: [nginx]
  simulates: {variables: [NODE_NAME, POD_NAME, POD_NAMESPACE, POD_IP], other_variables: []}
  program:
    server: echoserver
    ready_after: 300ms
    ports: [8080, 8443]
    memory: 8Mi

registry.k8s.io/guestbook:
  size: 5M
  tags: [latest, v3, v4, v5]
  entrypoint: [./guestbook]
  binaries: [./guestbook]
  simulates: {variables: ["*"]}
  program:
    ports: [3000]
    memory: 8Mi
    server: guestbook-go

gcr.io/google-samples/gb-frontend:
  size: 160M
  tags: [latest, v3, v4, v5, v6]
  entrypoint: [apache2-foreground]
  binaries: [apache2-foreground]
  packages: [debian, php, curl]
  workdir: /var/www/html
  simulates: {variables: [GET_HOSTS_FROM, REDIS_*_SERVICE_HOST], other_variables: []}
  program:
    server: guestbook
    files:
      /var/www/html/index.html: |
        <html ng-app="redis">
          <head>
            <title>Guestbook</title>
            <script src="controllers.js"></script>
          </head>
          <body ng-controller="RedisCtrl">
            <h2>Guestbook</h2>
            <form>
              <input ng-model="msg" placeholder="Messages" type="text" name="input">
              <button type="button" ng-click="controller.onRedis()">Submit</button>
            </form>
            <div ng-repeat="msg in messages track by $index">{{msg}}</div>
          </body>
        </html>
      /var/www/html/controllers.js: |
        var redisApp = angular.module('redis', ['ui.bootstrap']);
        redisApp.controller('RedisCtrl', function ($scope, $http) {
          $http.get('guestbook.php?cmd=get&key=messages').then(function (reply) {
            $scope.messages = reply.data.data.split(',');
          });
        });
      /var/www/html/guestbook.php: |
        <?php
        require 'Predis/Autoloader.php';
        Predis\Autoloader::register();
        $writes = isset($_GET['cmd']) && $_GET['cmd'] == 'set';
        $client = new Predis\Client(['host' => $writes ? 'redis-leader' : 'redis-follower', 'port' => 6379]);
        if ($writes) {
          $client->set($_GET['key'], $_GET['value']);
          print('{"message": "Updated"}');
        } else {
          print('{"data": "' . $client->get($_GET['key']) . '"}');
        }
    ready_after: 600ms
    ports: [80]

gcr.io/google-samples/hello-app:
  size: 12M
  tags: [latest, "1.0", "2.0"]
  env: {PORT: "8080"}
  cmd: [./hello-app]
  binaries: [./hello-app]
  packages: [alpine]
  simulates: {variables: [PORT], other_variables: [], shutdown: true}
  program:
    server: hello-app
    ready_after: 100ms
    ports: [8080]
    memory: 5Mi
    logs:
    - [10ms, "{date} {time} Server listening on port 8080"]

gcr.io/google-samples/hello-go-gke:
  size: 5M
  tags: ["1.0"]
  entrypoint: [/usr/bin/hello-go-gke]
  binaries: [/usr/bin/hello-go-gke]
  simulates: {versions: [1, 1]}
  program:
    server: hello-go
    ready_after: 100ms
    ports: [80]
    memory: 4Mi

gcr.io/google-samples/node-hello:
  size: 240M
  tags: [latest, "1.0"]
  entrypoint: [node]
  binaries: [node]
  env: {NPM_CONFIG_LOGLEVEL: info, NODE_VERSION: 4.4.2}
  simulates: {other_variables: []}
  program:
    server: node-hello
    ready_after: 1s
    ports: [8080]
    memory: 40Mi

gcr.io/google-samples/kubernetes-bootcamp:
  size: 84M
  tags: [latest, v1, v2]
  entrypoint: [node]
  binaries: [node]
  env: {NPM_CONFIG_LOGLEVEL: info, NODE_VERSION: 6.3.1}
  simulates: {other_variables: []}
  program:
    server: bootcamp
    ready_after: 600ms
    ports: [8080]
    stop_code: null
    memory: 30Mi
    logs:
    - [500ms, "Kubernetes Bootcamp App Started At: {javascript} | Running On:  {hostname}"]
    - [500ms, ""]
    files:
      /server.js: |
        var http = require('http');
        var host = process.env.HOSTNAME;
        http.createServer(function (request, response) {
          response.end("Hello Kubernetes bootcamp! | Running on: " + host + " | v=1\n");
        }).listen(8080);

gcr.io/k8s-minikube/kubernetes-bootcamp:
  size: 84M
  tags: [latest, v1, v2]
  entrypoint: [node]
  binaries: [node]
  env: {NPM_CONFIG_LOGLEVEL: info, NODE_VERSION: 6.3.1}
  simulates: {other_variables: []}
  program:
    server: bootcamp
    ready_after: 600ms
    ports: [8080]
    stop_code: null
    memory: 30Mi
    logs:
    - [500ms, "Kubernetes Bootcamp App Started At: {javascript} | Running On:  {hostname}"]
    - [500ms, ""]
    files:
      /server.js: |
        var http = require('http');
        var host = process.env.HOSTNAME;
        http.createServer(function (request, response) {
          response.end("Hello Kubernetes bootcamp! | Running on: " + host + " | v=1\n");
        }).listen(8080);

docker.io/containous/whoami:
  like: docker.io/traefik/whoami
  size: 3M
  tags: [latest, v1.5.0]

docker.io/jwilder/whoami:
  size: 3M
  entrypoint: [/app/http]
  binaries: [/app/http]
  simulates: {}
  program:
    server: i-am
    ready_after: 50ms
    ports: [8000]
    memory: 4Mi
    logs:
    - [10ms, "Listening on :8000"]

docker.io/luksa/kubia:
  size: 250M
  packages: [full, node]
  workdir: /
  tags: [latest, v1, v2, v3, v4]
  entrypoint: [node]
  cmd: [app.js]
  binaries: [node]
  simulates: {other_variables: []}
  program:
    server: kubia
    ready_after: 300ms
    ports: [8080]
    stop_code: null
    memory: 25Mi
    logs:
    - [200ms, "Kubia server starting..."]
    files:
      /app.js: |
        const http = require('http');
        const os = require('os');

        console.log("Kubia server starting...");

        var handler = function(request, response) {
          console.log("Received request from " + request.connection.remoteAddress);
          response.writeHead(200);
          response.end("You've hit " + os.hostname() + "\n");
        };

        var www = http.createServer(handler);
        www.listen(8080);

docker.io/luksa/kubia-unhealthy:
  like: docker.io/luksa/kubia
  size: 250M
  tags: [latest]

docker.io/kodekloud/webapp-color:
  size: 32M
  tags: [latest, v1, v2, v3]
  entrypoint: [python, ./app.py]
  binaries: [python]
  simulates: {variables: [APP_COLOR], arguments: [color], other_variables: []}
  program:
    server: color
    ready_after: 800ms
    ports: [8080]
    memory: 25Mi
    logs:
    - [700ms, " * Running on http://0.0.0.0:8080/ (Press CTRL+C to quit)"]

docker.io/paulbouwer/hello-kubernetes:
  size: 40M
  versions: {1: 0-10}
  entrypoint: [node]
  cmd: [server.js]
  binaries: [node]
  simulates: {variables: [MESSAGE, KUBERNETES_POD_NAME, KUBERNETES_NODE_NAME, KUBERNETES_NAMESPACE]}
  program:
    server: hello-kubernetes
    ready_after: 700ms
    ports: [8080]
    memory: 35Mi

docker.io/weaveworksdemos/front-end:
  size: 45M
  tags: [latest, master, snapshot]
  versions: {0: 1-3}
  cmd: [npm, start]
  binaries: [npm, node]
  packages: [alpine, node]
  simulates: {web_interface: false}
  program: {server: sock-shop, ready_after: 2s, ports: [8079], memory: 60Mi, logs: [[2s, "App now running in development mode on port 8079"]]}

docker.io/weaveworksdemos/catalogue:
  size: 15M
  tags: [latest, master, snapshot]
  versions: {0: 1-3}
  cmd: [/app, -port=80]
  binaries: [/app]
  packages: [alpine]
  simulates: {}
  program: {server: sock-catalogue, ready_after: 300ms, ports: [80], memory: 8Mi}

docker.io/mreferre/yelb-appserver:
  size: 330M
  tags: [latest]
  versions: {0: 1-10}
  cmd: [ruby, /app/yelb-appserver.rb, -o, 0.0.0.0]
  binaries: [ruby]
  packages: [full, ruby]
  simulates: {}
  program: {server: yelb, ready_after: 1s, ports: [4567], memory: 45Mi, logs: [[1s, "== Sinatra has taken the stage on 4567 for production"]]}

docker.io/emilevauge/whoami:
  like: docker.io/traefik/whoami
  tags: [latest]

gcr.io/heptio-images/ks-guestbook-demo:
  like: gcr.io/google-samples/gb-frontend
  versions: {0: 1-2}

docker.io/nginxdemos/hello:
  like: docker.io/library/nginx
  size: 22M
  tags: [latest, plain-text, "0.2", "0.3", "0.4"]
  entrypoint: []
  binaries: [nginx]
  simulates: {}
  program:
    server: server-address

docker.io/kelseyhightower/monolith:
  size: 6M
  tags: [latest, 1.0.0]
  entrypoint: [/monolith]
  binaries: [/monolith]
  simulates: {arguments: [http, health, secret], versions: [1, 2]}
  program: {server: monolith, ready_after: 50ms, ports: [80, 81], memory: 5Mi, logs: [[10ms, "{date} {time} Starting server..."], [10ms, "{date} {time} Health service listening on 0.0.0.0:81"], [10ms, "{date} {time} HTTP service listening on 0.0.0.0:80"]]}

docker.io/kelseyhightower/hello:
  like: docker.io/kelseyhightower/monolith
  tags: [latest, 1.0.0, 2.0.0]
  entrypoint: [/hello]
  binaries: [/hello]

docker.io/kelseyhightower/auth:
  like: docker.io/kelseyhightower/monolith
  tags: [latest, 1.0.0, 2.0.0]
  entrypoint: [/auth]
  binaries: [/auth]

docker.io/udacity/example-monolith:
  like: docker.io/kelseyhightower/monolith

docker.io/udacity/example-hello:
  like: docker.io/kelseyhightower/hello

docker.io/udacity/example-auth:
  like: docker.io/kelseyhightower/auth

docker.io/k8slab/shop:
  size: 12M
  tags: [latest]
  versions: {1-3: 0-9}
  cmd: [/shop]
  binaries: [/shop]
  packages: [busybox, curl]
  simulates: {variables: ["*"], files: ["*"], shutdown: true}
  program: {server: shop, ready_after: 1s, ports: [80], memory: 20Mi, logs: [[1s, "listening on port 80"]]}
