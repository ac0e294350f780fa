# Applications that people install whole.

docker.io/library/registry:
  size: 17M
  versions: {2: 0-8, 3: 0}
  entrypoint: [registry]
  binaries: [registry]
  state: local
  volumes: [/var/lib/registry]
  program:
    pages:
      /v2/: "{}"
      /v2/_catalog: "{\"repositories\":[]}\n"
    logs:
    - [200ms, 'time="{javascript}" level=info msg="listening on [::]:5000" go.version=go1.24.4 service=registry']
    stand_in: true
    ports: [5000]
    memory: 12Mi

docker.io/library/ghost:
  version: "6.10.3"
  env:
    GHOST_INSTALL: /var/lib/ghost
    GHOST_CONTENT: /var/lib/ghost/content
    GHOST_VERSION: '{version}'
    NODE_ENV: production
    NODE_VERSION: 22.21.1
  workdir: /var/lib/ghost
  size: 180M
  tags: [latest, alpine]
  versions: {0: 5-11, 1-6: 0-130}
  variants: {alpine: same, bookworm: same, bullseye: same, trixie: same}
  entrypoint: [docker-entrypoint.sh]
  cmd: [node, current/index.js]
  binaries: [docker-entrypoint.sh]
  state: local
  volumes: [/var/lib/ghost/content]
  program:
    pages:
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n\n    <title>Ghost</title>\n    <meta charset=\"utf-8\">\n</head>\n</html>\n"
    logs:
    - [8s, "[{iso}] \e[36mINFO\e[39m Your site is now available on http://localhost:2368/"]
    stand_in: true
    ready_after: 8s
    ports: [2368]
    memory: 160Mi

docker.io/library/kibana:
  size: 500M
  tags: []
  versions: {4: 1-6, 5-6: 0-8, 7: 0-17, 8: 0-19, 9: 0-2}
  entrypoint: [/bin/tini]
  binaries: [/bin/tini]
  user: "1000"
  program:
    pages:
      /api/status: '{"name":"{hostname}","uuid":"5b2de169","version":{"number":"{version}"},"status":{"overall":{"level":"available","summary":"All services are available"}}}'
    logs:
    - [30s, "[{javascript}][INFO ][http.server.Kibana] http server running at http://0.0.0.0:5601"]
    stand_in: true
    ready_after: 35s
    ports: [5601]
    stop_code: 143
    memory: 500Mi
    cpu: 5
    startup_cpu: 1200

docker.io/jenkins/jenkins:
  version: "2.528.2"
  env:
    PATH: /opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    JAVA_HOME: /opt/java/openjdk
    JENKINS_HOME: /var/jenkins_home
    JENKINS_VERSION: '{version}'
    JENKINS_SLAVE_AGENT_PORT: "50000"
    LANG: C.UTF-8
    REF: /usr/share/jenkins/ref
  size: 270M
  tags: [latest, lts, lts-jdk17, lts-jdk21, jdk17, jdk21]
  versions: {2: 300-560}
  entrypoint: [/usr/bin/tini, --, /usr/local/bin/jenkins.sh]
  binaries: [jenkins, /usr/local/bin/jenkins.sh]
  user: jenkins
  simulates: {}
  state: local
  volumes: [/var/jenkins_home]
  program:
    ready_after: 25s
    ports: [8080, 50000]
    stop_code: 143
    memory: 450Mi
    cpu: 5
    startup_cpu: 1500
    paths: {/login: 200}
    status: 403
    files:
      /usr/share/jenkins/jenkins.war: ""
      /usr/share/jenkins/ref/plugins/: ""
      "/usr/share/jenkins/ref/plugins\0": 755 1000 1000
    pages:
      /login: "<!DOCTYPE html><html><head><title>Sign in [Jenkins]</title></head></html>\n"

docker.io/library/mongo-express:
  size: 70M
  versions: {0: 30-54, 1: 0}
  entrypoint: [/sbin/tini]
  binaries: [/sbin/tini]
  program:
    pages:
      /: "<!DOCTYPE html>\n<html>\n<head>\n  <title>Home - Mongo Express</title>\n</head>\n</html>\n"
    logs:
    - [2s, "Mongo Express server listening at http://0.0.0.0:8081"]
    stand_in: true
    ready_after: 2s
    ports: [8081]
    stop_code: 143
    memory: 70Mi
    cpu: 5
    startup_cpu: 500

docker.io/library/adminer:
  size: 50M
  versions: {4: 0-17, 5: 0-4}
  entrypoint: [entrypoint.sh]
  binaries: [entrypoint.sh]
  packages: [alpine, php]
  user: adminer
  program:
    pages:
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n<head><title>Login - Adminer</title></head>\n</html>\n"
    logs:
    - [100ms, "[{date} {time}] PHP 8.4.14 Development Server (http://[::]:8080) started"]
    stand_in: true
    ports: [8080]
    stop_code: 143
    memory: 12Mi
    cpu: 5
    startup_cpu: 200

docker.io/library/phpmyadmin:
  workdir: /var/www/html
  size: 190M
  versions: {4: 6-9, 5: 0-2}
  variants: {apache: same, fpm: same, alpine: same}
  entrypoint: [/docker-entrypoint.sh]
  cmd: [apache2-foreground]
  binaries: [/docker-entrypoint.sh, apache2-foreground]
  program:
    pages:
      /: "<!doctype html>\n<html lang=\"en\">\n<head><title>phpMyAdmin</title></head>\n</html>\n"
    stand_in: true
    ready_after: 1s
    ports: [80]
    stop_code: 143
    memory: 40Mi
    cpu: 5
    startup_cpu: 200

docker.io/library/nextcloud:
  version: "32.0.2"
  env: {PHP_INI_DIR: /usr/local/etc/php, NEXTCLOUD_VERSION: '{version}', PHP_MEMORY_LIMIT: 512M, PHP_UPLOAD_LIMIT: 512M}
  workdir: /var/www/html
  size: 420M
  tags: [latest, stable, production]
  versions: {9-32: 0-60}
  variants: {apache: same, fpm: same, alpine: same}
  entrypoint: [/entrypoint.sh]
  cmd: [apache2-foreground]
  binaries: [/entrypoint.sh, apache2-foreground]
  state: local
  volumes: [/var/www/html]
  program:
    pages:
      /: "<!DOCTYPE html>\n<html class=\"ng-csp\" data-placeholder-focus=\"false\" lang=\"en\">\n<head>\n<title>Nextcloud</title>\n</head>\n</html>\n"
    stand_in: true
    ready_after: 6s
    ports: [80]
    stop_code: 143
    memory: 90Mi
    cpu: 5
    startup_cpu: 700

docker.io/library/drupal:
  version: "11.2.8"
  env: {PHP_INI_DIR: /usr/local/etc/php, DRUPAL_VERSION: '{version}', COMPOSER_ALLOW_SUPERUSER: "1"}
  workdir: /opt/drupal
  size: 190M
  versions: {7: 0-103, 8-11: 0-60}
  variants: {apache: same, fpm: same, alpine: same, php: same, bookworm: same, bullseye: same, trixie: same}
  entrypoint: [docker-php-entrypoint]
  cmd: [apache2-foreground]
  binaries: [docker-php-entrypoint, apache2-foreground]
  program:
    stand_in: true
    ready_after: 1s
    ports: [80]
    stop_code: 143
    memory: 60Mi
    cpu: 5
    startup_cpu: 200

docker.io/library/sonarqube:
  tags: [latest, community, lts, lts-community, lta-community, developer]
  version: "10.8.1"
  env: {SONARQUBE_HOME: /opt/sonarqube, SONAR_VERSION: '{version}', SQ_DATA_DIR: /opt/sonarqube/data, JAVA_HOME: /opt/java/openjdk}
  size: 600M
  versions: {5-9: 0-9, 10: 0-8, 24-26: 1-12, 2025-2026: 1-6}
  variants: {community: same, developer: same, enterprise: same, datacenter: same}
  entrypoint: [/opt/sonarqube/docker/entrypoint.sh]
  binaries: [/opt/sonarqube/docker/entrypoint.sh]
  user: sonarqube
  state: local
  program:
    pages:
      /api/system/status: '{"id":"243B8A4D-AZ","version":"{version}","status":"UP"}'
    stand_in: true
    ready_after: 60s
    ports: [9000]
    stop_code: 143
    memory: 1500Mi
    cpu: 5
    startup_cpu: 2000

quay.io/keycloak/keycloak:
  size: 220M
  versions: {4-26: 0-60}
  entrypoint: [/opt/keycloak/bin/kc.sh]
  binaries: [/opt/keycloak/bin/kc.sh]
  user: "1000"
  state: local
  program:
    pages:
      /realms/master: '{"realm":"master","token-service":"http://localhost:8080/realms/master/protocol/openid-connect","account-service":"http://localhost:8080/realms/master/account","tokens-not-before":0}'
      /health/ready: '{"status":"UP","checks":[]}'
      /health/live: '{"status":"UP","checks":[]}'
      /health: '{"status":"UP","checks":[]}'
    logs:
    - [18s, "{iso} INFO  [io.quarkus] (main) Listening on: http://0.0.0.0:8080"]
    stand_in: true
    ready_after: 18s
    ports: [8080, 8443, 9000]
    stop_code: 143
    memory: 420Mi
    cpu: 5
    startup_cpu: 1800

docker.io/sonatype/nexus3:
  size: 330M
  versions: {3: 0-87}
  entrypoint: [/opt/sonatype/nexus/bin/nexus]
  binaries: [/opt/sonatype/nexus/bin/nexus]
  user: nexus
  state: local
  volumes: [/nexus-data]
  program:
    stand_in: true
    ready_after: 60s
    ports: [8081]
    memory: 1600Mi
    stop_code: 143
    files:
      /nexus-data/admin.password: 3c1d5b0e-6f0a-4c36-9d8b-2f6b1d2ce8a7

docker.io/gitlab/gitlab-ce:
  size: 1500M
  tags: [latest]
  versions: {8-18: 0-17}
  state: local
  program:
    stand_in: true
    ready_after: 150s
    ports: [80, 443, 22]
    memory: 300Mi
    stop_code: 143

docker.io/ollama/ollama:
  size: 1500M
  tags: [latest]
  versions: {0: 1-13}
  program:
    stand_in: true
    ready_after: 1s
    ports: [11434]
    memory: 300Mi
    stop_code: 143
    pages:
      /: "Ollama is running"
      /api/tags: '{"models":[]}'
      /api/version: '{"version":"{version}"}'
    logs:
    - [1s, 'time={javascript} level=INFO source=routes.go:1544 msg="Listening on [::]:11434 (version {version})"']

docker.io/dpage/pgadmin4:
  size: 180M
  tags: [latest]
  versions: {4-9: 0-30}
  state: local
  volumes: [/var/lib/pgadmin]
  program:
    stand_in: true
    ready_after: 8s
    ports: [80, 443]
    memory: 300Mi
    stop_code: 143
    pages:
      /misc/ping: "PING"
      /login: "<!DOCTYPE html>\n<html lang=\"en\">\n<head><title>pgAdmin 4</title></head>\n</html>\n"
    logs:
    - [8s, "[{iso} +0000] [1] [INFO] Listening at: http://[::]:80 (1)"]

docker.io/mailhog/mailhog:
  size: 150M
  tags: [latest]
  versions: {1: 0}
  prefix: v
  state: local
  program:
    stand_in: true
    ready_after: 300ms
    ports: [1025, 8025]
    memory: 300Mi
    stop_code: 143
    pages:
      /api/v2/messages: '{"total":0,"count":0,"start":0,"items":[]}'
    logs:
    - [200ms, "{date} {time} [SMTP] Binding to address: 0.0.0.0:1025"]
    - [300ms, "[HTTP] Binding to address: 0.0.0.0:8025"]

docker.io/hazelcast/hazelcast:
  size: 250M
  tags: [latest]
  versions: {3-5: 0-12}
  program:
    stand_in: true
    ready_after: 5s
    ports: [5701]
    memory: 300Mi
    stop_code: 143

mcr.microsoft.com/dotnet/samples:
  size: 90M
  tags: [aspnetapp, aspnetapp-chiseled, dotnetapp, latest]
  versions: {8-10: 0}
  program:
    stand_in: true
    ready_after: 500ms
    ports: [8080]
    memory: 300Mi
    stop_code: 143
    pages:
      /: "<!DOCTYPE html>\n<html lang=\"en\">\n<head><title>Home page - aspnetapp</title></head>\n</html>\n"
      /healthz: "Healthy"
    logs:
    - [400ms, "Now listening on: http://[::]:8080"]

docker.io/gitea/gitea:
  size: 70M
  tags: [latest]
  versions: {1: 0-25}
  state: local
  volumes: [/data]
  program:
    stand_in: true
    ready_after: 2s
    ports: [3000, 22]
    memory: 300Mi
    stop_code: 143
    pages:
      /api/healthz: '{"status":"pass","description":"Gitea: Git with a cup of tea"}'
      /: "<!DOCTYPE html>\n<html lang=\"en-US\">\n<head><title>Gitea: Git with a cup of tea</title></head>\n</html>\n"
    logs:
    - [2s, "{date} {time} ...s/graceful/server.go:50:NewServer() [I] Starting new Web server: tcp:0.0.0.0:3000 on PID: 17"]
