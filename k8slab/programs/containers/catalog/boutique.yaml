# The services of Online Boutique.

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/adservice:
  size: 130M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/adservice]
  binaries: [/src/adservice]
  simulates: {}
  program:
    ready_after: 6s
    ports: [9555]
    stop_code: 143
    memory: 110Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/cartservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/cartservice]
  binaries: [/src/cartservice]
  simulates: {}
  program:
    ready_after: 2s
    ports: [7070]
    memory: 50Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/checkoutservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/checkoutservice]
  binaries: [/src/checkoutservice]
  simulates: {}
  program:
    ready_after: 600ms
    ports: [5050]
    memory: 18Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/currencyservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/currencyservice]
  binaries: [/src/currencyservice]
  simulates: {}
  program:
    ready_after: 1500ms
    ports: [7000]
    stop_code: 143
    memory: 52Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/emailservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/emailservice]
  binaries: [/src/emailservice]
  simulates: {}
  program:
    ready_after: 2s
    ports: [8080]
    stop_code: 143
    memory: 48Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/frontend:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/frontend]
  binaries: [/src/frontend]
  simulates: {}
  program:
    ready_after: 1s
    ports: [8080]
    memory: 24Mi
    paths: {/: 200, /_healthz: 200, "/product/*": 200, /cart: 200, "/*": 404}
    logs:
    - [1s, '{"message":"starting server on :8080","severity":"info"}']

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/loadgenerator:
  size: 130M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/loadgenerator]
  binaries: [/src/loadgenerator]
  simulates: {}
  program:
    ready_after: 2s
    ports: [8089]
    memory: 70Mi
    cpu: 40
    sends: ["http://frontend", 2]

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/paymentservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/paymentservice]
  binaries: [/src/paymentservice]
  simulates: {}
  program:
    ready_after: 1500ms
    ports: [50051]
    stop_code: 143
    memory: 50Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/productcatalogservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/productcatalogservice]
  binaries: [/src/productcatalogservice]
  simulates: {}
  program:
    ready_after: 600ms
    ports: [3550]
    memory: 18Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/recommendationservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/recommendationservice]
  binaries: [/src/recommendationservice]
  simulates: {}
  program:
    ready_after: 2s
    ports: [8080]
    stop_code: 143
    memory: 90Mi
    grpc: true

us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo/shippingservice:
  size: 45M
  versions: {0: 1-10}
  prefix: v
  entrypoint: [/src/shippingservice]
  binaries: [/src/shippingservice]
  simulates: {}
  program:
    ports: [50051]
    memory: 16Mi
    grpc: true
