# The images of this plug-in, in the form that k8slab.programs.containers.images.serialization describes.

docker.io/library/consul:
  like: docker.io/hashicorp/consul
  version: "1.15.4"
  size: 50M
  versions: {0: 6-9, 1: 0-15}

docker.io/hashicorp/vault:
  entrypoint: [docker-entrypoint.sh]
  cmd: [server, -dev]
  version: "1.21.1"
  env: {VAULT_VERSION: '{version}', HOME: /home/vault}
  size: 170M
  versions: {1: 0-20}
  binaries: [vault-server]
  simulates: {variables: [VAULT_DEV_ROOT_TOKEN_ID, VAULT_ADDR, VAULT_TOKEN], arguments: [server, dev]}
  state: database
  volumes: [/vault/file]
  program:
    server: vault
    files:
      /home/vault/: ""
      "/home/vault\0": 755 100 1000
      /vault/config/: ""
      "/vault/config\0": 755 100 1000
      /vault/file/: ""
      "/vault/file\0": 755 100 1000
      /vault/logs/: ""
      "/vault/logs\0": 755 100 1000
    logs:
    - [1s, "==> Vault server configuration:"]
    - [1s, "              Api Address: http://0.0.0.0:8200"]
    - [1s, "               Listener 1: tcp (addr: \"0.0.0.0:8200\", tls: \"disabled\")"]
    - [2s, "==> Vault server started! Log data will stream in below:"]
    - [2s, "WARNING! dev mode is enabled! In this mode, Vault runs entirely in-memory"]
    ready_after: 2s
    ports: [8200]
    stop_code: 143
    memory: 90Mi
    cpu: 5
    startup_cpu: 200

docker.io/hashicorp/consul:
  entrypoint: [docker-entrypoint.sh]
  cmd: [agent, -dev, -client, 0.0.0.0]
  version: "1.22.1"
  env: {CONSUL_VERSION: '{version}', HOME: /home/consul}
  size: 60M
  versions: {1: 15-21}
  binaries: [docker-entrypoint.sh, consul]
  simulates:
    arguments: [agent, config-file, config-dir, datacenter, node, join, retry-join]
    files: [/consul/config/*.json, /consul/config/*.hcl]
    web_interface: false
  state: database
  volumes: [/consul/data]
  program:
    server: consul
    logs:
    - [1s, "==> Starting Consul agent..."]
    - [1s, "            Node name: '{hostname}'"]
    - [2s, "{javascript} [INFO]  agent.server: New leader elected: payload={hostname}"]
    ready_after: 2s
    ports: [8300, 8500, 8600]
    stop_code: 143
    memory: 45Mi
    cpu: 5
    startup_cpu: 200
