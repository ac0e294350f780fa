# Applications with which cloud providers and projects show their products: what lessons ask their parts for.

ghcr.io/azure-samples/aks-store-demo/order-service:
  size: 70M
  tags: [latest]
  versions: {0-1: 0-9, 2: 0-1}
  cmd: [npm, start]
  binaries: [npm, node]
  packages: [alpine, node]
  program:
    stand_in: true
    ready_after: 2s
    ports: [3000]
    memory: 60Mi
    pages:
      /health: '{"status":"ok","version":"{version}"}'

ghcr.io/azure-samples/aks-store-demo/makeline-service:
  like: ghcr.io/azure-samples/aks-store-demo/order-service
  versions: {0-1: 0-9, 2: 0-1}
  cmd: [./main]
  binaries: [./main]
  packages: [alpine]
  program: {ports: [3001], memory: 15Mi}

ghcr.io/azure-samples/aks-store-demo/product-service:
  like: ghcr.io/azure-samples/aks-store-demo/order-service
  versions: {0-1: 0-9, 2: 0-1}
  cmd: [./product-service]
  binaries: [./product-service]
  packages: [full]
  program:
    ready_after: 200ms
    ports: [3002]
    memory: 2Mi
    pages:
      /health: '{"status":"ok","version":"{version}"}'
      /: >-
        [{"id":1,"name":"Contoso Catnip's Friend","price":9.99,"description":"A fish for cats.","image":"/catnip.jpg"},{"id":2,"name":"Salty
        Sailor's Squeaky Squid","price":6.99,"description":"A squid for dogs.","image":"/squid.jpg"},{"id":3,"name":"Mermaid's
        Mice Trio","price":12.99,"description":"Three mice.","image":"/mermaid.jpg"},{"id":4,"name":"Ocean Explorer's
        Puzzle Ball","price":11.99,"description":"A ball with secrets.","image":"/ocean.jpg"},{"id":5,"name":"Pirate
        Parrot Teaser Wand","price":8.99,"description":"A wand with feathers.","image":"/pirate.jpg"},{"id":6,"name":"Seafarer's
        Tug Rope","price":14.99,"description":"A rope.","image":"/tug.jpg"},{"id":7,"name":"Seashell Snuggle
        Bed","price":19.99,"description":"A bed.","image":"/bed.jpg"},{"id":8,"name":"Nautical Knot Ball","price":7.99,"description":"A
        ball of ropes.","image":"/knot.jpg"},{"id":9,"name":"Contoso Claw's Crabby Cat Toy","price":3.99,"description":"A
        crab.","image":"/crabby.jpg"},{"id":10,"name":"Ahoy Doggy Life Jacket","price":5.99,"description":"For dogs
        that swim.","image":"/lifejacket.jpg"}]

ghcr.io/azure-samples/aks-store-demo/store-front:
  like: ghcr.io/azure-samples/aks-store-demo/order-service
  versions: {0-1: 0-9, 2: 0-1}
  cmd: [nginx, -g, daemon off;]
  binaries: [nginx]
  packages: [alpine, curl]
  program:
    ready_after: 500ms
    ports: [8080]
    memory: 10Mi
    pages:
      /health: '{"status":"ok","version":"{version}"}'
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n  <head>\n    <title>store-front</title>\n  </head>\n</html>\n"

ghcr.io/azure-samples/aks-store-demo/store-admin:
  like: ghcr.io/azure-samples/aks-store-demo/store-front
  versions: {0-1: 0-9, 2: 0-1}
  program:
    ports: [8081]
    pages:
      /health: '{"status":"ok","version":"{version}"}'
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n  <head>\n    <title>store-admin</title>\n  </head>\n</html>\n"

public.ecr.aws/aws-containers/retail-store-sample-catalog:
  size: 60M
  tags: [latest]
  versions: {0: 0-9, 1: 0-9}
  entrypoint: [/appuser/main]
  binaries: [/appuser/main]
  packages: [full, curl]
  user: "1000"
  program:
    stand_in: true
    ready_after: 1s
    ports: [8080]
    memory: 20Mi
    pages:
      /health: OK
      /catalog/size: '{"size":6}'
      /catalogue/size: '{"size":6}'
      /catalog/products: &watches >-
        [{"id":"510a0d7e-8e83-4193-b483-e27e09ddc34d","name":"Gentleman","description":"For evenings.","price":795,"tags":[{"name":"dress","displayName":"Dress"}]},{"id":"6d62d909-f957-430e-8689-b5129c0bb75e","name":"Pocket
        Watch","description":"With a chain.","price":385,"tags":[{"name":"dress","displayName":"Dress"}]},{"id":"808a2de1-1aaa-4c25-a9b9-6612e8f29a38","name":"Chronograf
        Classic","description":"The dear one.","price":5100,"tags":[{"name":"dress","displayName":"Dress"},{"name":"luxury","displayName":"Luxury"}]},{"id":"a0a4f044-b040-410d-8ead-4de0446aec7e","name":"Wood
        Watch","description":"Of wood.","price":50,"tags":[{"name":"casual","displayName":"Casual"}]},{"id":"ee3715be-b4ba-11ea-b3de-0242ac130004","name":"Smart
        3.0","description":"It knows a lot.","price":650,"tags":[{"name":"smart","displayName":"Smart"},{"name":"dress","displayName":"Dress"}]},{"id":"f4ebd070-b4ba-11ea-b3de-0242ac130004","name":"FitnessX","description":"It
        counts steps.","price":180,"tags":[{"name":"smart","displayName":"Smart"},{"name":"dress","displayName":"Dress"}]}]
      /catalogue: *watches

public.ecr.aws/aws-containers/retail-store-sample-ui:
  size: 250M
  tags: [latest]
  versions: {0: 0-9, 1: 0-9}
  entrypoint: [java]
  binaries: [java]
  packages: [full, curl, java]
  user: "1000"
  program:
    stand_in: true
    ready_after: 8s
    ports: [8080]
    stop_code: 143
    memory: 250Mi
    startup_cpu: 900
    pages:
      /actuator/health: '{"status":"UP","groups":["liveness","readiness"]}'
      /actuator/health/liveness: '{"status":"UP"}'
      /actuator/health/readiness: '{"status":"UP"}'
      /: "<!doctype html>\n<html lang=\"en\">\n  <head>\n    <meta charset=\"UTF-8\" />\n    <title>Demo Store</title>\n  </head>\n</html>\n"
      /home: "<!doctype html>\n<html lang=\"en\">\n  <head>\n    <meta charset=\"UTF-8\" />\n    <title>Demo Store</title>\n  </head>\n</html>\n"

public.ecr.aws/aws-containers/retail-store-sample-cart:
  like: public.ecr.aws/aws-containers/retail-store-sample-ui
  versions: {0: 0-9, 1: 0-9}
  program:
    pages:
      /actuator/health: '{"status":"UP","groups":["liveness","readiness"]}'
      /actuator/health/liveness: '{"status":"UP"}'
      /actuator/health/readiness: '{"status":"UP"}'

public.ecr.aws/aws-containers/retail-store-sample-orders:
  like: public.ecr.aws/aws-containers/retail-store-sample-ui
  versions: {0: 0-9, 1: 0-9}
  program:
    pages:
      /actuator/health: '{"status":"UP","groups":["liveness","readiness"]}'
      /actuator/health/liveness: '{"status":"UP"}'
      /actuator/health/readiness: '{"status":"UP"}'
      /orders: "[]"

public.ecr.aws/aws-containers/retail-store-sample-checkout:
  size: 120M
  tags: [latest]
  versions: {0: 0-9, 1: 0-9}
  cmd: [node, dist/main.js]
  binaries: [node]
  packages: [full, curl, node]
  user: "1000"
  program:
    stand_in: true
    ready_after: 2s
    ports: [8080]
    memory: 70Mi
    pages:
      /health: '{"status":"ok","info":{},"error":{},"details":{}}'

docker.io/brentley/ecsdemo-nodejs:
  size: 70M
  tags: [latest]
  entrypoint: [/usr/src/app/startup.sh]
  binaries: [/usr/src/app/startup.sh, node]
  packages: [alpine, curl, node]
  program:
    stand_in: true
    ready_after: 2500ms
    ports: [3000]
    memory: 40Mi
    logs: [[2500ms, Example app listening on port 3000!]]
    pages:
      /: "Node.js backend: Hello! from {address} in AZ- commit 1d0aa1d"
      /health: '{"uptime":60.1}'

docker.io/brentley/ecsdemo-crystal:
  size: 40M
  tags: [latest]
  entrypoint: [/src/startup.sh]
  binaries: [/src/startup.sh]
  packages: [full, curl]
  program:
    stand_in: true
    ports: [3000]
    memory: 5Mi
    logs: [[500ms, "Listening on http://0.0.0.0:3000"]]
    paths: {/crystal: 200, /crystal/: 200, /health: 200, "/*": 404}
    pages:
      /crystal: "Crystal backend: Hello! from {address} in AZ-unknown commit 1d0aa1d"
      /crystal/: "Crystal backend: Hello! from {address} in AZ-unknown commit 1d0aa1d"
      /health: Healthy!

docker.io/buoyantio/emojivoto-web:
  size: 40M
  tags: [latest]
  versions: {8-12: 0}
  prefix: v
  cmd: [emojivoto-web]
  binaries: [emojivoto-web]
  packages: [full, curl]
  program:
    stand_in: true
    ports: [8080]
    memory: 12Mi
    pages:
      /: "<!DOCTYPE html>\n<html>\n  <head>\n    <meta charset=\"UTF-8\">\n    <title>Emoji Vote</title>\n  </head>\n</html>\n"
      /leaderboard: "<!DOCTYPE html>\n<html>\n  <head>\n    <meta charset=\"UTF-8\">\n    <title>Emoji Vote</title>\n  </head>\n</html>\n"
      /api/vote: ""

us-central1-docker.pkg.dev/bank-of-anthos-ci/bank-of-anthos/frontend:
  size: 70M
  tags: [latest]
  versions: {0: 1-10}
  prefix: v
  entrypoint: [gunicorn]
  binaries: [gunicorn, python]
  packages: [full, python]
  program:
    stand_in: true
    ready_after: 3s
    ports: [8080]
    memory: 60Mi
    pages:
      /ready: ok
      /version: "{$VERSION}"
      /: "<!doctype html>\n<html lang=\"en\">\n<head>\n  <title>Bank of Anthos</title>\n</head>\n</html>\n"
      /login: "<!doctype html>\n<html lang=\"en\">\n<head>\n  <title>Bank of Anthos</title>\n</head>\n</html>\n"

us-central1-docker.pkg.dev/bank-of-anthos-ci/bank-of-anthos/userservice:
  like: us-central1-docker.pkg.dev/bank-of-anthos-ci/bank-of-anthos/frontend
  versions: {0: 1-10}
  prefix: v
  program: {pages: {/ready: ok, /version: "{$VERSION}"}}

us-central1-docker.pkg.dev/bank-of-anthos-ci/bank-of-anthos/contacts:
  like: us-central1-docker.pkg.dev/bank-of-anthos-ci/bank-of-anthos/userservice
  versions: {0: 1-10}
  prefix: v

docker.io/argoproj/rollouts-demo:
  size: 8M
  tags:
    - latest
    - blue
    - green
    - yellow
    - orange
    - red
    - purple
    - bad-blue
    - bad-green
    - bad-yellow
    - bad-orange
    - bad-red
    - bad-purple
    - slow-blue
    - slow-green
    - slow-yellow
    - slow-orange
    - slow-red
    - slow-purple
  entrypoint: [/rollouts-demo]
  binaries: [/rollouts-demo]
  packages: [none]
  simulates: {}
  program:
    ready_after: 100ms
    ports: [8080]
    stop_after: 10s
    memory: 5Mi
    logs: [[100ms, "{day} Started server on :8080"]]
    paths: {/color: 200, /: 200, "/*": 404}
    pages:
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n  <title>Argo Rollouts Demo</title>\n</head>\n</html>\n"
      /color: '"{tag}"'

docker.io/istio/examples-helloworld-v1:
  size: 60M
  versions: {1: 0}
  env: {SERVICE_VERSION: v1}
  cmd: [python, /opt/microservices/app.py]
  binaries: [python]
  packages: [full, python]
  simulates: {}
  program:
    ready_after: 1s
    ports: [5000]
    memory: 35Mi
    paths: {/hello: 200, /health: 200, "/*": 404}
    pages:
      /hello: "Hello version: {$SERVICE_VERSION}, instance: {hostname}\n"
      /health: Helloworld is healthy

docker.io/istio/examples-helloworld-v2:
  like: docker.io/istio/examples-helloworld-v1
  versions: {1: 0}
  env: {SERVICE_VERSION: v2}

gcr.io/knative-samples/helloworld-go:
  size: 10M
  entrypoint: [/server]
  binaries: [/server]
  packages: [none]
  env: {TARGET: World}
  simulates: {}
  program:
    ready_after: 100ms
    ports: [8080]
    memory: 5Mi
    logs: [[100ms, "{day} helloworld: listening on port 8080"]]
    pages: {/: "Hello {$TARGET}!\n"}

ghcr.io/podtato-head/podtato-server:
  size: 15M
  tags: [latest]
  versions: {0: 1-9}
  prefix: v
  entrypoint: [./podtato-server]
  binaries: [./podtato-server]
  packages: [alpine]
  program:
    stand_in: true
    ready_after: 100ms
    ports: [9000]
    memory: 8Mi
    logs: [[100ms, Serving requests on port 9000]]
    pages:
      /: "<html>\n  <head>\n    <title>Hello Podtato!</title>\n  </head>\n  <body>\n    <p>Version: {version}</p>\n  </body>\n</html>\n"

ghcr.io/podtato-head/entry:
  like: ghcr.io/podtato-head/podtato-server
  versions: {0: 1-9}
  prefix: v
  entrypoint: [./entry]
  binaries: [./entry]
  program: {logs: [[100ms, "{day} going to serve on port 9000"]]}
