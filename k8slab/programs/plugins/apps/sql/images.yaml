# The images of this plug-in, in the form that k8slab.programs.containers.images.serialization describes.

docker.io/library/postgres:
  version: "18.1"
  env:
    PG_MAJOR: '{major}'
    PG_VERSION: '{minor}-1.pgdg13+1'
    PGDATA: /var/lib/postgresql/data
    LANG: en_US.utf8
  size: 161M
  tags: [latest, alpine]
  versions: {9: 0-6, 10-18: 0-30}
  releases: ["18.1", "17.7", "16.11", "15.15", "14.20", "13.23", "12.22", "11.22", "10.23", 9.6.24]
  needs_env_since: [9.4.26, 9.5.21, 9.6.17, "10.12", "11.7", "12.2"]
  variants: {alpine: 107M, bookworm: same, bullseye: same, trixie: same}
  entrypoint: [docker-entrypoint.sh]
  cmd: [postgres]
  binaries: [docker-entrypoint.sh, postgres]
  simulates:
    variables: [POSTGRES_USER, POSTGRES_PASSWORD, POSTGRES_PASSWORD_FILE, POSTGRES_DB, POSTGRES_HOST_AUTH_METHOD,
      PGDATA, PGHOST, PGUSER, PGPASSWORD, PGPASSFILE, PGDATABASE, PGSSLMODE, PGCONNECT_TIMEOUT]
    arguments: [c, D, "N", "*_*"]
    files: [/docker-entrypoint-initdb.d/*.sql, /docker-entrypoint-initdb.d/*.sh, /var/lib/postgresql/*.conf]
    shutdown: true
  state: database
  volumes: [/var/lib/postgresql/data]
  since:
    18: {env: {PGDATA: '/var/lib/postgresql/{major}/docker'}, volumes: [/var/lib/postgresql]}
  program:
    ready_after: 4s
    ports: [5432]
    memory: 45Mi
    cpu: 5
    startup_cpu: 600
    disk: 40Mi
    disk_path: /var/lib/postgresql/data/base
    status: 0
    server: postgres
    files: {/docker-entrypoint-initdb.d/: ""}
    logs:
    - [200ms, 'The files belonging to this database system will be owned by user "postgres".']
    - [3s, "PostgreSQL init process complete; ready for start up."]
    - [3500ms, "{iso} UTC [1] LOG:  starting PostgreSQL {minor} (Debian {minor}-1.pgdg13+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit"]
    - [3500ms, '{iso} UTC [1] LOG:  listening on IPv4 address "0.0.0.0", port 5432']
    - [3500ms, '{iso} UTC [1] LOG:  listening on IPv6 address "::", port 5432']
    - [3500ms, '{iso} UTC [1] LOG:  listening on Unix socket "/var/run/postgresql/.s.PGSQL.5432"']
    - [4s, "{iso} UTC [1] LOG:  database system is ready to accept connections"]
    needs_env: [POSTGRES_PASSWORD, POSTGRES_PASSWORD_FILE, POSTGRES_HOST_AUTH_METHOD]
    needs_env_log: |-
      Error: Database is uninitialized and superuser password is not specified.
             You must specify POSTGRES_PASSWORD to a non-empty value for the
             superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

docker.io/library/mysql:
  version: "9.5.0"
  env:
    MYSQL_MAJOR: '{minor}'
    MYSQL_VERSION: '{version}-1.el9'
  size: 243M
  tags: [latest, lts]
  versions: {5: 5-7, 8: 0-4, 9: 0-5}
  releases: [8.4.7, 8.0.44, 5.7.44, 5.6.51]
  variants: {debian: same, oracle: same}
  entrypoint: [docker-entrypoint.sh]
  cmd: [mysqld]
  binaries: [docker-entrypoint.sh, /entrypoint.sh, mysqld]
  simulates:
    variables: [MYSQL_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, MYSQL_USER, MYSQL_USER_FILE, MYSQL_PASSWORD,
      MYSQL_PASSWORD_FILE, MYSQL_DATABASE, MYSQL_DATABASE_FILE, MYSQL_PWD, TMPDIR]
    arguments: ["binlog?format", "character?set?server", "collation?server", "default?authentication?plugin",
      "disable?log?bin", "enforce?gtid?consistency", "gtid?mode", "ignore?db?dir", "log?basename", "log?bin",
      "log?replica?updates", "log?slave?updates", "lower?case?table?names", "max?allowed?packet", "max?connections",
      "mysql?native?password", "read?only", "relay?log", "server?id", "skip?log?bin", "skip?name?resolve", "sql?mode",
      "super?read?only", user]
    files: [/docker-entrypoint-initdb.d/*.sql, /docker-entrypoint-initdb.d/*.sh, /etc/my.cnf, /etc/my.cnf.d/*.cnf,
      /etc/mysql/*.cnf, "*/.my.cnf"]
    shutdown: true
  state: database
  volumes: [/var/lib/mysql]
  program:
    ready_after: 12s
    ports: [3306, 33060]
    stop_after: 1500ms
    memory: 380Mi
    cpu: 8
    startup_cpu: 900
    disk: 190Mi
    disk_path: /var/lib/mysql/ibdata1
    status: 0
    server: mysql
    files:
      /docker-entrypoint-initdb.d/: ""
      /etc/mysql/conf.d/: ""
      /etc/my.cnf: |
        [mysqld]
        skip-name-resolve
        datadir=/var/lib/mysql
        socket=/var/run/mysqld/mysqld.sock
        secure-file-priv=/var/lib/mysql-files
        user=mysql

        pid-file=/var/run/mysqld/mysqld.pid
        [client]
        socket=/var/run/mysqld/mysqld.sock

        !includedir /etc/mysql/conf.d/
    checks: [healthcheck.sh]
    logs:
    - [200ms, "{day} {time}+00:00 [Note] [Entrypoint]: Entrypoint script for MySQL Server {version}-1.el9 started."]
    - [300ms, "{day} {time}+00:00 [Note] [Entrypoint]: Switching to dedicated user 'mysql'"]
    - [2s, "{day} {time}+00:00 [Note] [Entrypoint]: Initializing database files"]
    - [7s, "{day} {time}+00:00 [Note] [Entrypoint]: Database files initialized"]
    - [7s, "{day} {time}+00:00 [Note] [Entrypoint]: Starting temporary server"]
    - [11s, "{day} {time}+00:00 [Note] [Entrypoint]: MySQL init process done. Ready for start up."]
    - [11s, "{micro} 0 [System] [MY-010116] [Server] /usr/sbin/mysqld (mysqld {version}) starting as process 1"]
    - [12s, "{micro} 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '{version}'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  MySQL Community Server - GPL."]
    needs_env: [
      MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE,
      MARIADB_ROOT_PASSWORD, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD, MARIADB_RANDOM_ROOT_PASSWORD
    ]
    needs_env_log: |-
      {day} {time}+00:00 [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
          You need to specify one of the following as an environment variable:
          - MYSQL_ROOT_PASSWORD
          - MYSQL_ALLOW_EMPTY_PASSWORD
          - MYSQL_RANDOM_ROOT_PASSWORD
    refuses_env: {MYSQL_USER: root}
    refuses_env_log: |-
      {day} {time}+00:00 [ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user
          Remove MYSQL_USER="root" and use one of the following to control the root user password:
          - MYSQL_ROOT_PASSWORD
          - MYSQL_ALLOW_EMPTY_PASSWORD
          - MYSQL_RANDOM_ROOT_PASSWORD

docker.io/library/mariadb:
  like: docker.io/library/mysql
  version: "12.1.2"
  env:
    MARIADB_VERSION: '1:{version}+maria~ubu2404'
    GOSU_VERSION: "1.19"
    LANG: C.UTF-8
  size: 118M
  tags: [latest, lts]
  versions: {5: 5, 10: 0-11, 11: 0-8, 12: 0-1}
  releases: [11.8.5, 11.4.9, 10.11.15, 10.6.24, 10.5.29]
  variants: {noble: same, jammy: same, focal: same, ubi: same}
  entrypoint: [docker-entrypoint.sh]
  cmd: [mariadbd]
  binaries: [docker-entrypoint.sh, mariadbd, mysqld]
  simulates:
    variables: [MYSQL_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, MYSQL_USER, MYSQL_USER_FILE, MYSQL_PASSWORD,
      MYSQL_PASSWORD_FILE, MYSQL_DATABASE, MYSQL_DATABASE_FILE, MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_FILE,
      MARIADB_USER, MARIADB_USER_FILE, MARIADB_PASSWORD, MARIADB_PASSWORD_FILE, MARIADB_DATABASE, MARIADB_DATABASE_FILE,
      MYSQL_PWD, TMPDIR]
    arguments: ["binlog?format", "character?set?server", "collation?server", "default?authentication?plugin",
      "disable?log?bin", "enforce?gtid?consistency", "gtid?mode", "ignore?db?dir", "log?basename", "log?bin",
      "log?replica?updates", "log?slave?updates", "lower?case?table?names", "max?allowed?packet", "max?connections",
      "mysql?native?password", "read?only", "relay?log", "server?id", "skip?log?bin", "skip?name?resolve", "sql?mode",
      "super?read?only", user]
    files: [/docker-entrypoint-initdb.d/*.sql, /docker-entrypoint-initdb.d/*.sh, /etc/my.cnf, /etc/my.cnf.d/*.cnf,
      /etc/mysql/*.cnf, "*/.my.cnf"]
    shutdown: true
  program:
    ready_after: 12s
    ports: [3306]
    stop_after: 1500ms
    memory: 110Mi
    cpu: 6
    startup_cpu: 700
    disk: 150Mi
    disk_path: /var/lib/mysql/ibdata1
    status: 0
    server: mysql
    files:
      /docker-entrypoint-initdb.d/: ""
      /etc/mysql/conf.d/: ""
      /etc/mysql/mariadb.conf.d/: ""
      /etc/mysql/mariadb.cnf: |
        [client-server]
        socket = /run/mysqld/mysqld.sock

        !includedir /etc/mysql/mariadb.conf.d/
        !includedir /etc/mysql/conf.d/
    checks: [healthcheck.sh]
    logs:
    - [200ms, "{day} {time}+00:00 [Note] [Entrypoint]: Entrypoint script for MariaDB Server 1:{version}+maria~ubu2404 started."]
    - [2s, "{day} {time}+00:00 [Note] [Entrypoint]: Initializing database files"]
    - [7s, "{day} {time}+00:00 [Note] [Entrypoint]: Database files initialized"]
    - [11s, "{day} {time}+00:00 [Note] [Entrypoint]: MariaDB init process done. Ready for start up."]
    - [12s, "{day} {time} 0 [Note] Server socket created on IP: '0.0.0.0', port: '3306'."]
    - [12s, "{day} {time} 0 [Note] mariadbd: ready for connections."]
    - [12s, "Version: '{version}-MariaDB-ubu2404'  socket: '/run/mysqld/mysqld.sock'  port: 3306  mariadb.org binary distribution"]
    refuses_env: {}
    needs_env: [
      MARIADB_ROOT_PASSWORD, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD, MARIADB_RANDOM_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH,
      MYSQL_ROOT_PASSWORD, MYSQL_ALLOW_EMPTY_PASSWORD, MYSQL_RANDOM_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE
    ]
    needs_env_log: |-
      {day} {time}+00:00 [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified
      	You need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD

docker.io/bitnami/postgresql:
  version: "17.6.0"
  size: 100M
  packages: [debian, procps, curl, postgres]
  versions: {9: 5-6, 10-18: 0-60}
  env:
    HOME: /
    OS_ARCH: amd64
    OS_FLAVOUR: debian-12
    OS_NAME: linux
    PATH: /opt/bitnami/postgresql/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    APP_VERSION: '{version}'
    BITNAMI_APP_NAME: postgresql
    LANG: en_US.UTF-8
    LANGUAGE: en_US:en
  entrypoint: [/opt/bitnami/scripts/postgresql/entrypoint.sh]
  cmd: [/opt/bitnami/scripts/postgresql/run.sh]
  binaries: [/opt/bitnami/scripts/postgresql/entrypoint.sh, /opt/bitnami/scripts/postgresql/run.sh]
  user: "1001"
  simulates:
    variables: [POSTGRES_USER, POSTGRES_PASSWORD, POSTGRES_PASSWORD_FILE, POSTGRES_DB, POSTGRES_HOST_AUTH_METHOD,
      PGDATA, PGHOST, PGUSER, PGPASSWORD, PGPASSFILE, PGDATABASE, PGSSLMODE, PGCONNECT_TIMEOUT, POSTGRES_DATABASE,
      POSTGRES*_POSTGRES_PASSWORD*, POSTGRESQL_USERNAME, POSTGRESQL_PASSWORD, POSTGRESQL_PASSWORD_FILE,
      POSTGRESQL_DATABASE]
    files: [/docker-entrypoint-initdb.d/*.sql, /docker-entrypoint-initdb.d/*.sh,
      /opt/bitnami/postgresql/conf/postgresql.conf, /opt/bitnami/postgresql/conf/pg_hba.conf]
  state: database
  volumes: [/bitnami/postgresql]
  program:
    stand_in: true
    ready_after: 5s
    ports: [5432]
    stop_code: 143
    memory: 50Mi
    cpu: 5
    startup_cpu: 600
    status: 0
    server: postgres
    files:
      /opt/bitnami/scripts/postgresql/entrypoint.sh: |
        #!/bin/bash
        for line in "" "Welcome to the Bitnami postgresql container" ""; do
            echo "postgresql $(date +%T.00) INFO  ==> $line" >&2
        done
        exec "$@"
      "/opt/bitnami/scripts/postgresql/entrypoint.sh\0": 755 0 0
      /docker-entrypoint-initdb.d/: ""
      /bitnami/postgresql/: ""
      /opt/bitnami/postgresql/bin/: ""
      /opt/bitnami/postgresql/conf/conf.d/: ""
      /opt/bitnami/postgresql/share/: ""
    logs:
    - [100ms, "postgresql {time}.00 INFO  ==>"]
    - [100ms, "postgresql {time}.00 INFO  ==> Welcome to the Bitnami postgresql container"]
    - [100ms, "postgresql {time}.00 INFO  ==>"]
    - [100ms, "postgresql {time}.00 INFO  ==> ** Starting PostgreSQL setup **"]
    - [200ms, "postgresql {time}.00 INFO  ==> Validating settings in POSTGRESQL_* env vars.."]
    - [200ms, "postgresql {time}.00 INFO  ==> Loading custom pre-init scripts..."]
    - [300ms, "postgresql {time}.00 INFO  ==> Initializing PostgreSQL database..."]
    - [300ms, "postgresql {time}.00 INFO  ==> pg_hba.conf file not detected. Generating it..."]
    - [300ms, "postgresql {time}.00 INFO  ==> Generating local authentication configuration"]
    - [2500ms, "postgresql {time}.00 INFO  ==> Starting PostgreSQL in background..."]
    - [2800ms, "postgresql {time}.00 INFO  ==> Changing password of postgres"]
    - [3000ms, "postgresql {time}.00 INFO  ==> Configuring replication parameters"]
    - [3100ms, "postgresql {time}.00 INFO  ==> Configuring fsync"]
    - [3200ms, "postgresql {time}.00 INFO  ==> Loading custom scripts..."]
    - [3200ms, "postgresql {time}.00 INFO  ==> Enabling remote connections"]
    - [3300ms, "postgresql {time}.00 INFO  ==> Stopping PostgreSQL..."]
    - [4300ms, "postgresql {time}.00 INFO  ==> ** PostgreSQL setup finished! **"]
    - [4400ms, "postgresql {time}.00 INFO  ==> ** Starting PostgreSQL **"]
    - [4500ms, "{iso} GMT [1] LOG:  pgaudit extension initialized"]
    - [4600ms, "{iso} GMT [1] LOG:  starting PostgreSQL {minor} on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14) 12.2.0, 64-bit"]
    - [4600ms, '{iso} GMT [1] LOG:  listening on IPv4 address "0.0.0.0", port 5432']
    - [4600ms, '{iso} GMT [1] LOG:  listening on IPv6 address "::", port 5432']
    - [4600ms, '{iso} GMT [1] LOG:  listening on Unix socket "/tmp/.s.PGSQL.5432"']
    - [5s, "{iso} GMT [1] LOG:  database system is ready to accept connections"]
    needs_env: [
      POSTGRESQL_PASSWORD, POSTGRES_PASSWORD, POSTGRESQL_PASSWORD_FILE, POSTGRES_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD
    ]
    needs_env_log: "postgresql ERROR ==> The POSTGRESQL_PASSWORD environment variable is empty or not set."

docker.io/bitnami/mysql:
  version: "9.4.0"
  size: 150M
  packages: [debian, procps, curl, mysql]
  versions: {5: 6-7, 8: 0-4, 9: 0-4}
  env:
    HOME: /
    OS_ARCH: amd64
    OS_FLAVOUR: debian-12
    OS_NAME: linux
    PATH: /opt/bitnami/mysql/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    APP_VERSION: '{version}'
    BITNAMI_APP_NAME: mysql
  entrypoint: [/opt/bitnami/scripts/mysql/entrypoint.sh]
  cmd: [/opt/bitnami/scripts/mysql/run.sh]
  binaries: [/opt/bitnami/scripts/mysql/entrypoint.sh, /opt/bitnami/scripts/mysql/run.sh]
  user: "1001"
  simulates:
    variables: [MYSQL_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, MYSQL_USER, MYSQL_USER_FILE, MYSQL_PASSWORD,
      MYSQL_PASSWORD_FILE, MYSQL_DATABASE, MYSQL_DATABASE_FILE, MYSQL_PWD]
    files: [/docker-entrypoint-initdb.d/*.sql, /docker-entrypoint-initdb.d/*.sh]
  state: database
  program:
    stand_in: true
    ready_after: 12s
    ports: [3306]
    stop_code: 0
    memory: 380Mi
    cpu: 8
    startup_cpu: 900
    status: 0
    server: mysql
    files:
      /opt/bitnami/scripts/mysql/entrypoint.sh: |
        #!/bin/bash
        for line in "" "Welcome to the Bitnami mysql container" ""; do
            echo "mysql $(date +%T.00) INFO  ==> $line" >&2
        done
        exec "$@"
      "/opt/bitnami/scripts/mysql/entrypoint.sh\0": 755 0 0
      /docker-entrypoint-initdb.d/: ""
      /bitnami/mysql/data/: ""
      /opt/bitnami/mysql/bin/: ""
      /opt/bitnami/mysql/conf/my.cnf: |
        [mysqladmin]
        user=

        [mysqld]
        skip_name_resolve
        explicit_defaults_for_timestamp
        basedir=/opt/bitnami/mysql
        port=3306
        tmpdir=/opt/bitnami/mysql/tmp
        socket=/opt/bitnami/mysql/tmp/mysql.sock
        pid_file=/opt/bitnami/mysql/tmp/mysqld.pid
        max_allowed_packet=16M
        bind_address=0.0.0.0
        log_error=/opt/bitnami/mysql/logs/mysqld.log
        character_set_server=utf8mb4

        [client]
        port=3306
        socket=/opt/bitnami/mysql/tmp/mysql.sock
        default_character_set=UTF8

        [manager]
        port=3306
        socket=/opt/bitnami/mysql/tmp/mysql.sock
        pid_file=/opt/bitnami/mysql/tmp/mysqld.pid
    logs:
    - [100ms, "mysql {time}.00 INFO  ==>"]
    - [100ms, "mysql {time}.00 INFO  ==> Welcome to the Bitnami mysql container"]
    - [100ms, "mysql {time}.00 INFO  ==>"]
    - [100ms, "mysql {time}.00 INFO  ==> ** Starting MySQL setup **"]
    - [200ms, "mysql {time}.00 INFO  ==> Validating settings in MYSQL_*/MARIADB_* env vars"]
    - [300ms, "mysql {time}.00 INFO  ==> Initializing mysql database"]
    - [400ms, "mysql {time}.00 INFO  ==> Updating 'my.cnf' with custom configuration"]
    - [600ms, "mysql {time}.00 INFO  ==> Installing database"]
    - [7000ms, "mysql {time}.00 INFO  ==> Starting mysql in background"]
    - [9000ms, "mysql {time}.00 INFO  ==> Configuring authentication"]
    - [9200ms, "mysql {time}.00 INFO  ==> Running mysql_upgrade"]
    - [9800ms, "mysql {time}.00 INFO  ==> Stopping mysql"]
    - [11000ms, "mysql {time}.00 INFO  ==> ** MySQL setup finished! **"]
    - [11100ms, "mysql {time}.00 INFO  ==> ** Starting MySQL **"]
    - [11s, "{micro} 0 [System] [MY-010116] [Server] /opt/bitnami/mysql/bin/mysqld (mysqld {version}) starting as process 1"]
    - [12s, "{micro} 0 [System] [MY-010931] [Server] /opt/bitnami/mysql/bin/mysqld: ready for connections. Version: '{version}'  socket: '/opt/bitnami/mysql/tmp/mysql.sock'  port: 3306  Source distribution."]
    needs_env: [
      MYSQL_ROOT_PASSWORD, MYSQL_ROOT_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD
    ]
    needs_env_log: "mysql ERROR ==> The MYSQL_ROOT_PASSWORD environment variable is empty or not set."

docker.io/bitnami/mariadb:
  version: "12.0.2"
  size: 150M
  packages: [debian, procps, curl, mysql]
  versions: {10: 0-11, 11: 0-8, 12: 0}
  env:
    HOME: /
    OS_ARCH: amd64
    OS_FLAVOUR: debian-12
    OS_NAME: linux
    PATH: /opt/bitnami/mariadb/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    APP_VERSION: '{version}'
    BITNAMI_APP_NAME: mariadb
  entrypoint: [/opt/bitnami/scripts/mariadb/entrypoint.sh]
  cmd: [/opt/bitnami/scripts/mariadb/run.sh]
  binaries: [/opt/bitnami/scripts/mariadb/entrypoint.sh, /opt/bitnami/scripts/mariadb/run.sh]
  user: "1001"
  simulates:
    variables: [MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_FILE, MARIADB_USER, MARIADB_USER_FILE, MARIADB_PASSWORD,
      MARIADB_PASSWORD_FILE, MARIADB_DATABASE, MARIADB_DATABASE_FILE, MYSQL_PWD]
    files: [/docker-entrypoint-initdb.d/*.sql, /docker-entrypoint-initdb.d/*.sh]
  state: database
  program:
    stand_in: true
    ready_after: 12s
    ports: [3306]
    stop_code: 0
    memory: 380Mi
    cpu: 8
    startup_cpu: 900
    status: 0
    server: mysql
    files:
      /opt/bitnami/scripts/mariadb/entrypoint.sh: |
        #!/bin/bash
        for line in "" "Welcome to the Bitnami mariadb container" ""; do
            echo "mariadb $(date +%T.00) INFO  ==> $line" >&2
        done
        exec "$@"
      "/opt/bitnami/scripts/mariadb/entrypoint.sh\0": 755 0 0
      /docker-entrypoint-initdb.d/: ""
      /bitnami/mariadb/data/: ""
      /opt/bitnami/mariadb/bin/: ""
      /opt/bitnami/mariadb/conf/my.cnf: |
        [mysqladmin]
        user=

        [mysqld]
        skip_name_resolve
        explicit_defaults_for_timestamp
        basedir=/opt/bitnami/mariadb
        port=3306
        tmpdir=/opt/bitnami/mariadb/tmp
        socket=/opt/bitnami/mariadb/tmp/mysql.sock
        pid_file=/opt/bitnami/mariadb/tmp/mysqld.pid
        max_allowed_packet=16M
        bind_address=0.0.0.0
        log_error=/opt/bitnami/mariadb/logs/mysqld.log
        character_set_server=utf8mb4

        [client]
        port=3306
        socket=/opt/bitnami/mariadb/tmp/mysql.sock
        default_character_set=UTF8

        [manager]
        port=3306
        socket=/opt/bitnami/mariadb/tmp/mysql.sock
        pid_file=/opt/bitnami/mariadb/tmp/mysqld.pid
    logs:
    - [100ms, "mariadb {time}.00 INFO  ==>"]
    - [100ms, "mariadb {time}.00 INFO  ==> Welcome to the Bitnami mariadb container"]
    - [100ms, "mariadb {time}.00 INFO  ==>"]
    - [100ms, "mariadb {time}.00 INFO  ==> ** Starting MariaDB setup **"]
    - [200ms, "mariadb {time}.00 INFO  ==> Validating settings in MYSQL_*/MARIADB_* env vars"]
    - [300ms, "mariadb {time}.00 INFO  ==> Initializing mariadb database"]
    - [400ms, "mariadb {time}.00 INFO  ==> Updating 'my.cnf' with custom configuration"]
    - [600ms, "mariadb {time}.00 INFO  ==> Installing database"]
    - [7000ms, "mariadb {time}.00 INFO  ==> Starting mariadb in background"]
    - [9000ms, "mariadb {time}.00 INFO  ==> Configuring authentication"]
    - [9200ms, "mariadb {time}.00 INFO  ==> Running mysql_upgrade"]
    - [9800ms, "mariadb {time}.00 INFO  ==> Stopping mariadb"]
    - [11000ms, "mariadb {time}.00 INFO  ==> ** MariaDB setup finished! **"]
    - [11100ms, "mariadb {time}.00 INFO  ==> ** Starting MariaDB **"]
    - [12s, "{day} {time} 0 [Note] Server socket created on IP: '0.0.0.0', port: '3306'."]
    - [12s, "{day} {time} 0 [Note] /opt/bitnami/mariadb/sbin/mariadbd: ready for connections."]
    - [12s, "Version: '{version}-MariaDB'  socket: '/opt/bitnami/mariadb/tmp/mysql.sock'  port: 3306  Source distribution"]
    needs_env: [
      MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_FILE, ALLOW_EMPTY_PASSWORD
    ]
    needs_env_log: "mariadb ERROR ==> The MARIADB_ROOT_PASSWORD environment variable is empty or not set."

mcr.microsoft.com/mssql/server:
  size: 550M
  tags: [2017-latest, 2019-latest, 2022-latest, 2025-latest, latest]
  versions: {2017-2025: 0}
  entrypoint: [/opt/mssql/bin/launch_sqlservr.sh]
  cmd: [/opt/mssql/bin/sqlservr]
  binaries: [/opt/mssql/bin/launch_sqlservr.sh, /opt/mssql/bin/sqlservr]
  packages: [ubuntu, mssql-tools]
  simulates: {variables: [MSSQL_SA_PASSWORD, SA_PASSWORD], other_variables: ["!MSSQL_PID"]}
  state: database
  program:
    server: mssql
    ready_after: 12s
    ports: [1433]
    memory: 300Mi
    stop_code: 143
    needs_env: [ACCEPT_EULA]
    needs_env_log: |-
      The SQL Server End-User License Agreement (EULA) must be accepted before SQL
      Server can start. The license terms for this product can be downloaded from
      the Microsoft web site. You can accept the EULA by specifying the --accept-eula
      command line option or setting the ACCEPT_EULA environment variable to 'Y'.
    logs:
    - [3s, "{iso} Server      Microsoft SQL Server 2022 - 16.0.4225.2 (X64)"]
    - [12s, "{iso} spid26s     SQL Server is now ready for client connections. This is an informational message; no user action is required."]

docker.io/weaveworksdemos/catalogue-db:
  like: docker.io/library/mysql
  version: "5.7.44"
  tags: [latest, master, snapshot]
  versions: {0: 1-3}
  env: {MYSQL_VERSION: 5.7.44-1.el7, MYSQL_DATABASE: socksdb}
  packages: [mysql]
  program:
    files:
      /docker-entrypoint-initdb.d/dump.sql: |
        create user 'catalogue_user' identified by 'default_password';
        grant all on socksdb.* to 'catalogue_user';
        create table sock (sock_id varchar(40) not null primary key, name varchar(20), description varchar(200),
          price float, count int, image_url_1 varchar(40), image_url_2 varchar(40));
        create table tag (tag_id int not null auto_increment primary key, name varchar(20));
        create table sock_tag (sock_id varchar(40), tag_id int not null);
        insert into tag (name) values ('brown'), ('geek'), ('formal'), ('blue'), ('skin'), ('red'), ('action'),
          ('sport'), ('black'), ('magic'), ('green');
        insert into sock values
          ('6d62d909-f957-430e-8689-b5129c0bb75e', 'Weave special', 'Few of them were made.', 17.15, 33,
           '/catalogue/images/weave1.jpg', '/catalogue/images/weave2.jpg'),
          ('a0a4f044-b040-410d-8ead-4de0446aec7e', 'Nerd leg', 'They reach up to the knee.', 7.99, 115,
           '/catalogue/images/bit_of_leg_1.jpeg', '/catalogue/images/bit_of_leg_2.jpeg'),
          ('808a2de1-1aaa-4c25-a9b9-6612e8f29a38', 'Crossed', 'For people who sit comfortably.', 17.32, 738,
           '/catalogue/images/cross_1.jpeg', '/catalogue/images/cross_2.jpeg'),
          ('510a0d7e-8e83-4193-b483-e27e09ddc34d', 'SuperSport XL', 'Made for running.', 15, 820,
           '/catalogue/images/puma_1.jpeg', '/catalogue/images/puma_2.jpeg'),
          ('03fef6ac-1896-4ce8-bd69-b798f85c6e0b', 'Holy', 'Each one has its holes.', 99.99, 1,
           '/catalogue/images/holy_1.jpeg', '/catalogue/images/holy_2.jpeg'),
          ('d3588630-ad8e-49df-bbd7-3167f7efb246', 'YouTube.sock', 'To be seen in films.', 10.99, 801,
           '/catalogue/images/youtube_1.jpeg', '/catalogue/images/youtube_2.jpeg'),
          ('819e1fbf-8b7e-4f6d-811f-693534916a8b', 'Figueroa', 'Green and blue.', 14, 808,
           '/catalogue/images/WAT.jpg', '/catalogue/images/WAT2.jpg'),
          ('zzz4f044-b040-410d-8ead-4de0446aec7e', 'Classic', 'Plain ones.', 12, 127,
           '/catalogue/images/classic.jpg', '/catalogue/images/classic2.jpg'),
          ('3395a43e-2d88-40de-b95f-e00e1502085b', 'Colourful', 'No two are alike.', 18, 438,
           '/catalogue/images/colourful_socks.jpg', '/catalogue/images/colourful_socks.jpg'),
          ('837ab141-399e-4c1f-9abc-bace40296bac', 'Cat socks', 'With whiskers.', 15, 175,
           '/catalogue/images/catsocks.jpg', '/catalogue/images/catsocks2.jpg');
        insert into sock_tag values
          ('6d62d909-f957-430e-8689-b5129c0bb75e', 2), ('6d62d909-f957-430e-8689-b5129c0bb75e', 9),
          ('a0a4f044-b040-410d-8ead-4de0446aec7e', 4), ('a0a4f044-b040-410d-8ead-4de0446aec7e', 5),
          ('808a2de1-1aaa-4c25-a9b9-6612e8f29a38', 4), ('808a2de1-1aaa-4c25-a9b9-6612e8f29a38', 6),
          ('808a2de1-1aaa-4c25-a9b9-6612e8f29a38', 7), ('808a2de1-1aaa-4c25-a9b9-6612e8f29a38', 3),
          ('510a0d7e-8e83-4193-b483-e27e09ddc34d', 8), ('510a0d7e-8e83-4193-b483-e27e09ddc34d', 9),
          ('510a0d7e-8e83-4193-b483-e27e09ddc34d', 3), ('03fef6ac-1896-4ce8-bd69-b798f85c6e0b', 10),
          ('03fef6ac-1896-4ce8-bd69-b798f85c6e0b', 7), ('d3588630-ad8e-49df-bbd7-3167f7efb246', 2),
          ('d3588630-ad8e-49df-bbd7-3167f7efb246', 3), ('819e1fbf-8b7e-4f6d-811f-693534916a8b', 3),
          ('819e1fbf-8b7e-4f6d-811f-693534916a8b', 11), ('819e1fbf-8b7e-4f6d-811f-693534916a8b', 4),
          ('zzz4f044-b040-410d-8ead-4de0446aec7e', 1), ('zzz4f044-b040-410d-8ead-4de0446aec7e', 11),
          ('3395a43e-2d88-40de-b95f-e00e1502085b', 1), ('3395a43e-2d88-40de-b95f-e00e1502085b', 4),
          ('837ab141-399e-4c1f-9abc-bace40296bac', 1), ('837ab141-399e-4c1f-9abc-bace40296bac', 11),
          ('837ab141-399e-4c1f-9abc-bace40296bac', 3);

docker.io/mreferre/yelb-db:
  like: docker.io/library/postgres
  version: "10.23"
  tags: [latest]
  versions: {0: 1-10}
  env: {PG_MAJOR: "10", PG_VERSION: 10.23-1.pgdg110+1, PGDATA: /var/lib/postgresql/data, POSTGRES_PASSWORD: postgres_password}
  packages: [postgres]
  program:
    files:
      /docker-entrypoint-initdb.d/init-yelb-db.sh: |
        psql -U postgres -c 'CREATE DATABASE yelbdatabase'
        psql -U postgres yelbdatabase <<EOF
        CREATE TABLE restaurants (name char(30), count integer, PRIMARY KEY (name));
        INSERT INTO restaurants (name, count) VALUES ('outback', 0), ('bucadibeppo', 0), ('chipotle', 0), ('ihop', 0);
        EOF
