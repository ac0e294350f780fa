# What books about Kubernetes have their readers run.

docker.io/luksa/kubia-pet:
  like: docker.io/library/node
  packages: [full, node]
  tags: [latest]
  versions: {}
  workdir: /
  cmd: [node, app.js]
  binaries: []
  simulates: {}
  program:
    files:
      /app.js: |
        const fs = require('fs'), http = require('http'), os = require('os');
        const kept = '/var/data/kubia.txt';
        http.createServer((request, response) => {
          if (request.method == 'POST') {
            request.pipe(fs.createWriteStream(kept));
            console.log('New data has been received and stored.');
            return response.end(`Data stored on pod ${os.hostname()}\n`);
          }
          const data = fs.existsSync(kept) ? fs.readFileSync(kept, 'utf8') : 'No data posted yet';
          response.end(`You've hit ${os.hostname()}\nData stored on this pod: ${data}\n`);
        }).listen(8080);

docker.io/luksa/kubia-pet-peers:
  like: docker.io/luksa/kubia-pet
  program:
    files:
      /app.js: |
        const dns = require('dns'), fs = require('fs'), http = require('http'), os = require('os');
        const kept = '/var/data/kubia.txt', service = 'kubia.default.svc.cluster.local';
        http.createServer((request, response) => {
          if (request.method == 'POST') {
            request.pipe(fs.createWriteStream(kept));
            return response.end(`Data stored on pod ${os.hostname()}\n`);
          }
          if (request.url == '/data')
            return response.end(fs.existsSync(kept) ? fs.readFileSync(kept, 'utf8') : 'No data posted yet');
          response.write(`You've hit ${os.hostname()}\nData stored in the cluster:\n`);
          dns.resolveSrv(service, (error, peers) => {
            if (error) return response.end(`Could not look up DNS SRV records: ${error}`);
            let left = peers.length;
            for (const peer of peers)
              http.get({host: peer.name, port: 8080, path: '/data'}, answer => {
                let data = '';
                answer.on('data', part => { data += part; });
                answer.on('end', () => {
                  response.write(`- ${peer.name}: ${data}\n`);
                  if (--left == 0) response.end();
                });
              });
          });
        }).listen(8080);

docker.io/luksa/fortune:
  size: 45M
  tags: [latest, env, args]
  packages: [ubuntu]
  entrypoint: [bash, /bin/fortuneloop.sh]
  simulates: {variables: [INTERVAL], arguments: ["*"], other_variables: []}
  program:
    files:
      /bin/fortuneloop.sh: |
        #!/bin/bash
        trap "exit" SIGINT
        wait=${1:-${INTERVAL:-10}}
        mkdir -p /var/htdocs
        while :; do
          echo $(date) Writing fortune to /var/htdocs/index.html
          /usr/games/fortune > /var/htdocs/index.html
          sleep $wait
        done
      /usr/games/fortune: |
        #!/bin/bash
        sayings=("A letter will reach you before the week is over." "Whoever names things well finds them again."
          "The road you know is the short one." "A small repair today spares you a large one."
          "Somebody is glad about your question." "Tea first; then the difficult part.")
        echo "${sayings[$((RANDOM % ${#sayings[@]}))]}"

docker.io/luksa/batch-job:
  size: 2M
  simulates: all
  packages: [busybox]
  cmd: [sh, -c, 'echo "$(date) Batch job starting"; sleep 120; echo "$(date) Finished succesfully"']

docker.io/luksa/kubectl-proxy:
  like: docker.io/bitnami/kubectl
  user: ""
  versions: {1: 6}
  packages: [alpine, kubectl, curl]
  entrypoint: []
  cmd: [kubectl, proxy, --port=8001]

docker.io/luksa/kiada:
  like: docker.io/library/node
  packages: [full, node]
  tags: [latest, "0.1", "0.2", "0.3", "0.4", "0.5"]
  versions: {}
  workdir: /
  entrypoint: [node, app.js]
  cmd: []
  binaries: []
  simulates: {}
  program:
    files:
      /app.js: |
        const http = require('http'), os = require('os'), port = 8080;
        const version = process.env.KIADA_VERSION || '0.1';
        console.log('Kiada - Kubernetes in Action Demo Application');
        console.log('---------------------------------------------');
        console.log(`Kiada ${version} starting...`);
        console.log(`Local hostname is ${os.hostname()}`);
        console.log(`Listening on port ${port}`);
        http.createServer((request, response) => {
          const client = request.connection.remoteAddress;
          console.log(`Received request for ${request.url} from ${client}`);
          response.end(`Kiada version ${version}. Request processed by "${os.hostname()}". Client IP: ${client}\n`);
        }).listen(port);

docker.io/kiamol/ch02-whoami:
  size: 70M
  tags: [latest]
  cmd: [dotnet, whoami.dll]
  packages: [alpine]
  binaries: [dotnet]
  simulates: {}
  program: {ready_after: 1s, ports: [80], memory: 30Mi, pages: {/: "\"I'm {hostname} running on Linux 6.8.0-90-generic #91-Ubuntu SMP PREEMPT_DYNAMIC\""}}

docker.io/kiamol/ch03-sleep:
  size: 5M
  simulates: all
  packages: [alpine, curl, jq]
  cmd: [sh, -c, "trap : TERM INT; (while true; do sleep 1000; done) & wait"]

docker.io/sixeyed/sleep:
  like: docker.io/kiamol/ch03-sleep

docker.io/kiamol/ch03-numbers-api:
  like: docker.io/library/node
  packages: [full, node]
  tags: [latest, v2, v3]
  versions: {}
  cmd: [node, /app/api.js]
  binaries: []
  simulates: {}
  program:
    files:
      /app/api.js: |
        let asked = 0;
        const least = Number(process.env.FailAfterCallCount || 0);
        require('http').createServer((request, response) => {
          const failed = least > 0 && asked >= least;
          if (request.url != '/rng' && request.url != '/healthz') response.statusCode = 404;
          else if (failed) response.statusCode = 500;
          if (request.url == '/rng') asked += 1;
          response.end(failed ? '{"message":"Unhealthy"}' : request.url == '/rng' ? String(Math.floor(Math.random() * 100)) : '');
        }).listen(80);

docker.io/kiamol/ch05-pi:
  like: docker.io/library/python
  tags: [latest]
  versions: {}
  packages: [debian, python, curl]
  entrypoint: [python, /app/pi.py]
  cmd: [-m, web]
  binaries: []
  simulates: {arguments: [m, dp]}
  program:
    files:
      /app/pi.py: |
        import argparse
        from http.server import BaseHTTPRequestHandler, HTTPServer

        MAX_PLACES = 1000

        def pi(places):
            """Machin's formula with whole numbers."""
            if places > MAX_PLACES:
                return pi(MAX_PLACES) + f'\nk8slab: only {MAX_PLACES} places are computed, so the time and CPU usage of the others are not simulated'
            unity = 10 ** (places + 10)
            def arccot(x):
                total = term = unity // x
                n, sign = 3, -1
                while term:
                    term //= x * x
                    total += sign * (term // n)
                    sign, n = -sign, n + 2
                return total
            digits = str(4 * (4 * arccot(5) - arccot(239)) // 10 ** 10)
            return digits[0] + '.' + digits[1:]

        parser = argparse.ArgumentParser()
        parser.add_argument('-m', default='web')
        parser.add_argument('-dp', type=int, default=6)
        given = parser.parse_known_args()[0]

        class Page(BaseHTTPRequestHandler):
            def do_GET(self):
                wanted = self.path.partition('dp=')[2].partition('&')[0]
                places = int(wanted) if wanted.isdigit() else given.dp
                self.send_response(200)
                self.send_header('Content-Type', 'text/html')
                self.end_headers()
                self.wfile.write(f'<html>\n<head>\n<title>Pi</title>\n</head>\n<body>\n<p>Pi to {places} decimal places</p>\n<p>{pi(places)}</p>\n</body>\n</html>\n'.encode())

        if given.m == 'console':
            print(pi(given.dp))
        else:
            HTTPServer(('', 80), Page).serve_forever()
