# Images that workshops of clouds, vendors and teachers have built for their lessons.

docker.io/mhausenblas/simpleservice:
  like: docker.io/library/python
  tags: [latest, 0.2.0, 0.4.0, 0.5.0]
  versions: {}
  packages: [debian, procps, python, curl]
  env: {PYTHON_VERSION: 2.7.13}
  workdir: /usr/src/app
  cmd: [python, ./simpleservice.py]
  binaries: []
  simulates: {variables: ["*"]}
  program:
    files:
      /usr/src/app/simpleservice.py: |
        import json, logging, os, random, time
        from http.server import BaseHTTPRequestHandler, HTTPServer

        VERSION = os.getenv('SIMPLE_SERVICE_VERSION', '0.5.0')
        PORT = int(os.getenv('PORT0', 9876))
        SLOW = [float(os.getenv(name, 0)) / 1000 for name in ('HEALTH_MIN', 'HEALTH_MAX')]

        class Page(BaseHTTPRequestHandler):
            def log_message(self, *words):
                pass

            def do_GET(self):
                host, client = self.headers.get('Host'), self.client_address[0]
                logging.info('%s serving from %s has been invoked from %s', self.path, host, client)
                if self.path == '/health':
                    time.sleep(random.uniform(SLOW[0], SLOW[1]))
                answers = {
                    '/env': {'version': VERSION, 'env': str(dict(os.environ))},
                    '/info': {'host': host, 'version': VERSION, 'from': client},
                    '/health': {'healthy': True},
                    '/endpoint0': {'host': host, 'version': VERSION, 'result': 'all is well'},
                }
                self.send_response(200 if self.path in answers else 404)
                self.send_header('Content-Type', 'application/json')
                self.end_headers()
                self.wfile.write(json.dumps(answers.get(self.path, {'error': 404})).encode())

        logging.basicConfig(level=logging.INFO, datefmt='%Y-%m-%dT%I:%M:%S',
                            format='%(asctime)-0s %(levelname)s %(message)s [at line %(lineno)d]')
        logging.info('This is simple service in version v%s listening on port %s', VERSION, PORT)
        HTTPServer(('', PORT), Page).serve_forever()

quay.io/openshiftlabs/simpleservice:
  like: docker.io/mhausenblas/simpleservice
  tags: [latest, 0.2.0, 0.4.0, 0.5.0]

quay.io/openshiftlabs/jump:
  like: docker.io/library/centos
  tags: [latest, "0.1", "0.2"]
  versions: {}
  packages: [redhat, coreutils, workbench]

docker.io/openshift/hello-openshift:
  size: 3M
  tags: [latest, v3.11]
  cmd: [/hello-openshift]
  binaries: [/hello-openshift]
  shell: false
  simulates: {}
  program: {ready_after: 50ms, ports: [8080, 8888], memory: 4Mi, body: "Hello OpenShift!\n", logs: [[50ms, serving on 8888], [50ms, serving on 8080]]}

quay.io/openshifttest/hello-openshift:
  like: docker.io/openshift/hello-openshift
  tags: [latest, openshift, multiarch, 1.2.0]

docker.io/stacksimplify/kube-helloworld:
  size: 90M
  tags: [latest, 1.0.0, 2.0.0]
  cmd: [java, -jar, app.jar]
  packages: [alpine]
  binaries: [java]
  simulates: {}
  program:
    ready_after: 4s
    ports: [8080]
    memory: 170Mi
    startup_cpu: 900
    paths: {/: 404}
    pages: {/hello: "Hello World V{major} {suffix}"}
    logs:
    - [4s, "{iso}  INFO 1 --- [           main] o.s.b.w.embedded.tomcat.TomcatWebServer  : Tomcat started on port(s): 8080 (http) with context path ''"]

docker.io/in28min/hello-world-rest-api:
  like: docker.io/stacksimplify/kube-helloworld
  tags: [latest, 0.0.1.RELEASE, 0.0.2.RELEASE, 0.0.3.RELEASE, 0.0.4-SNAPSHOT]
  program:
    paths: {}
    pages: {/: "{healthy:true}", /hello-world: "Hello World V1 {suffix}", /hello-world-bean: "{\"message\":\"Hello World\"}"}

docker.io/training/webapp:
  size: 120M
  cmd: [python, app.py]
  packages: [ubuntu, python, procps, curl]
  binaries: [python]
  simulates: {}
  program: {ready_after: 500ms, ports: [5000], memory: 15Mi, body: "Hello world!", logs: [[500ms, " * Running on http://0.0.0.0:5000/ (Press CTRL+C to quit)"]]}

docker.io/wardviaene/k8s-demo:
  size: 260M
  tags: [latest, "1", "2"]
  cmd: [npm, start]
  packages: [debian, procps, node, curl]
  binaries: [npm]
  simulates: {}
  program: {ready_after: 1s, ports: [3000], memory: 35Mi, body: "Hello World!", logs: [[1s, "Example app listening at http://:::3000"]]}

docker.io/chentex/random-logger:
  size: 4M
  tags: [latest, v1.0.1]
  packages: [busybox]
  entrypoint: [sh, /entrypoint.sh]
  simulates: all
  program:
    files:
      /entrypoint.sh: |
        #!/bin/sh
        # Lines of four levels; between them as many milliseconds as the arguments allow.
        least=${1:-500} most=${2:-1500} left=${3:--1} seed=7
        while [ "$left" -ne 0 ]; do
          seed=$(((seed * 1103515245 + 12345) % 2147483648))
          now=$(date -u +%Y-%m-%dT%H:%M:%S+0000)
          case $((seed / 65536 % 4)) in
            0) echo "$now INFO A request was answered." ;;
            1) echo "$now DEBUG Three entries are in the cache." ;;
            2) echo "$now WARN An answer took long." ;;
            3) echo "$now ERROR A request could not be answered." ;;
          esac
          sleep $(awk "BEGIN {print ($least + $seed / 65536 % ($most - $least + 1)) / 1000}")
          left=$((left - 1))
        done

mcr.microsoft.com/azuredocs/aks-helloworld:
  like: docker.io/library/python
  tags: [v1, latest]
  versions: {}
  packages: [debian, python, curl]
  cmd: [python, /app/main.py]
  binaries: []
  simulates: {variables: [TITLE]}
  program:
    files:
      /app/main.py: |
        import os
        from http.server import BaseHTTPRequestHandler, HTTPServer
        title = os.environ.get('TITLE', 'Welcome to Azure Kubernetes Service (AKS)')

        class Page(BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response(200)
                self.send_header('Content-Type', 'text/html; charset=utf-8')
                self.end_headers()
                self.wfile.write(f'''<!DOCTYPE html>
        <html xmlns="http://www.w3.org/1999/xhtml">
        <head>
            <link rel="stylesheet" type="text/css" href="/static/default.css">
            <title>{title}</title>
        </head>
        <body>
            <div id="container">
                <div id="logo">{title}</div>
            </div>
        </body>
        </html>'''.encode())

        HTTPServer(('', 80), Page).serve_forever()

docker.io/neilpeterson/aks-helloworld:
  like: mcr.microsoft.com/azuredocs/aks-helloworld

mcr.microsoft.com/azuredocs/aci-helloworld:
  size: 30M
  tags: [latest]
  cmd: [node, /usr/src/app/index.js]
  packages: [alpine]
  binaries: [node, /usr/src/app/index.js]
  simulates: {}
  program: {ports: [80], memory: 25Mi, body: "<html>\n<head>\n  <title>Welcome to Azure Container Instances!</title>\n</head>\n<body>\n<h1>Welcome to Azure Container Instances!</h1>\n</body>\n</html>\n", logs: [[400ms, listening on port 80]]}

mcr.microsoft.com/dotnet/core/samples:
  like: mcr.microsoft.com/dotnet/samples

gcr.io/google-samples/env-show:
  size: 20M
  tags: ["1.1"]
  packages: [busybox]
  program: {stand_in: true}

registry.k8s.io/goproxy:
  size: 2M
  tags: ["0.1"]
  cmd: [/goproxy]
  binaries: [/goproxy]
  shell: false
  simulates: {versions: [0, 0]}
  program: {ready_after: 50ms, ports: [8080], memory: 4Mi, body: "This is a proxy server. Does not respond to non-proxy requests.\n", status: 500}

docker.io/mmumshad/ubuntu-sleeper:
  like: docker.io/library/ubuntu
  tags: [latest]
  versions: {}
  entrypoint: [sleep]
  cmd: ["5"]

docker.io/kodekloud/throw-dice:
  size: 2M
  packages: [busybox]
  cmd: [sh, /throw-dice.sh]
  simulates: {}
  program:
    files:
      /throw-dice.sh: |
        #!/bin/sh
        # A six is a success.
        number=$(($(od -An -N1 -tu1 /dev/urandom) % 6 + 1))
        echo $number
        [ $number -eq 6 ]

docker.io/jpetazzo/clock:
  size: 2M
  simulates: all
  packages: [busybox]
  cmd: [sh, -c, "while date; do sleep 1; done"]

docker.io/jpetazzo/shpod:
  like: docker.io/library/alpine
  tags: [latest]
  versions: {}
  packages: [alpine, workbench, kubectl]

docker.io/jpetazzo/netshoot:
  like: docker.io/nicolaka/netshoot

docker.io/byrnedo/alpine-curl:
  like: docker.io/curlimages/curl
  tags: [latest, 0.1.8]
  versions: {}

docker.io/containerstack/alpine-stress:
  like: docker.io/library/alpine
  packages: [alpine, stress]

docker.io/dgkanatsios/simpleapp:
  size: 28M
  tags: [latest, v1, v2]
  cmd: [npm, start]
  packages: [alpine, node]
  binaries: [npm]
  simulates: {}
  program: {ready_after: 1s, ports: [8080], memory: 30Mi, pages: {/: "Hello world from {hostname} and version 2.0"}}
