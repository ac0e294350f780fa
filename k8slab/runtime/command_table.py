"""Commands of well-known applications (`redis-cli`, `psql`, `systemctl`), by the package that brings them.

A command is a function `(shell, argv) -> exit code`. It reads and writes through `shell.files`, `shell.store`,
`shell.write`, `shell.complain`, `shell.slurp` and `shell.ask`, and keeps its state in files of the container.
"""

from __future__ import annotations

from k8slab.runtime import entrypoints
from k8slab.runtime.admin_protocol import tools
from k8slab.runtime.lazy_command import Command, commands_in

_HERE = "k8slab.containers.programs"
_COMPILED = f"{_HERE}.compiled"
KAFKA = " ".join(
    f"kafka-{name}.sh"
    for name in """
    topics console-producer console-consumer consumer-groups broker-api-versions acls configs metadata-quorum
    get-offsets log-dirs leader-election run-class cluster storage producer-perf-test consumer-perf-test
    """.split()
)
KUBE_BENCH = {"machine.kubebench": "kube-bench=kube_bench"}
LIBCAP = {"capabilities": "capsh getpcaps=of_processes", "filecapabilities": "getcap setcap"}
PROGRAMS: dict[str, dict[str, Command]] = {
    "aws": commands_in(_HERE, {"aws": "aws"}),
    "amicontained": commands_in(_HERE, {"amicontained": "amicontained"}),
    "apache2": commands_in(
        _HERE,
        {
            "webpackages": """
                apache2=control apache2ctl=control apachectl=control httpd=control a2enmod=module a2dismod=module
                a2ensite=module a2dissite=module
            """
        },
    ),
    "apachectl": commands_in(_HERE, {"webpackages": "apachectl=control"}),
    "apache2-utils": commands_in(_HERE, {"benchmark": "ab"}),
    "haproxy": commands_in(_HERE, {"haproxy.command": "haproxy docker-entrypoint.sh=entrypoint"}),
    "hey": commands_in(_HERE, {"hey": "hey"}),
    "iperf3": commands_in(_HERE, {"iperf": "iperf3"}),
    "strace": commands_in(_HERE, {"machine.strace": "strace"}),
    "tcpdump": commands_in(_HERE, {"tcpdump": "tcpdump"}),
    "openssh": commands_in(_HERE, {"sshclient": "ssh scp=ssh sftp=ssh", "machine.sshkeys": "ssh-keygen=keygen"}),
    "wrk": commands_in(_HERE, {"wrk": "wrk"}),
    "agnhost": commands_in(_HERE, {"agnhost": "agnhost"}),
    "busybox": commands_in(_HERE, {"httpd": "httpd", "names.nslookup": "nslookup=busybox", "wget": "wget=busybox"}),
    "busybox-1.28": commands_in(_HERE, {"names.nslookup": "nslookup=busybox_1_28"}),
    "libcap": commands_in(_HERE, LIBCAP),
    "consul": tools("consul", "consul"),
    "curl": commands_in(_HERE, {"curl": "curl"}),
    "curl-entrypoint": commands_in(_HERE, {"entrypoints": "entrypoint.sh=curl"}),
    "curl-7.59": commands_in(_HERE, {"curl": "curl=older"}),
    "debian": commands_in(_HERE, {"machine.inventory": "lsblk findmnt"}),
    "dnsutils": commands_in(_HERE, {"names.dig": "dig", "names.host": "host", "names.nslookup": "nslookup=bind"}),
    "dnsutils-9.9": commands_in(_HERE, {"names.nslookup": "nslookup=older"}),
    "amqp-tools": tools("rabbitmq", "amqp-declare-queue amqp-publish amqp-consume amqp-get"),
    "cassandra": tools("cassandra", "nodetool cqlsh ready-probe.sh"),
    "elasticsearch": commands_in(
        _HERE,
        {
            "elasticaccess": "elasticsearch-keystore=keystore elasticsearch-reset-password=reset_password "
            "elasticsearch-service-tokens=service_tokens"
        },
    ),
    "etcd": tools("etcdctl", "etcdctl etcdutl"),
    "git": commands_in(_HERE, {"git": "git"}),
    "jenkins": commands_in(_HERE, {"entrypoints": "tini=jenkins", "jenkins": "jenkins-plugin-cli=plugins"}),
    "kafka": tools("kafka", KAFKA + " " + KAFKA.replace(".sh", "")),
    "kube-bench": commands_in(_HERE, KUBE_BENCH),
    "kubectl": commands_in(_HERE, {"kubectl": "kubectl"}),
    "kustomize": commands_in(_HERE, {"kustomize": "kustomize"}),
    "machine": {
        **commands_in(
            _HERE,
            {
                "kubectl": "kubectl",
                "kustomize": "kustomize",
                "machine.crictl": "crictl",
                "machine.containerd": "containerd ctr nerdctl runc",
                "machine.copying": "scp",
                **LIBCAP,
                "machine.apparmor": """
                    apparmor_parser=load aa-status=status apparmor_status=status aa-enabled=enabled aa-enforce=mode
                    aa-complain=mode aa-disable=mode aa-genprof=learn aa-logprof=learn
                """,
                "machine.kubesec": "kubesec",
                "machine.kernel": "conntrack bridge ipvsadm arp route netstat ss=netstat fuser dmesg=messages",
                "machine.firewall": "ufw",
                "machine.kubeadm": "kubeadm",
                "machine.makers": """
                    docker podman=docker kind k3d microk8s k3s=microk8s kubens kubectx
                    k=kubectl microk8s.kubectl=kubectl
                """,
                "machine.minikube": "minikube",
                "machine.network": "ip iptables ip6tables=iptables iptables-save=save iptables-restore=restore nft",
                "machine.netns": "ping",
                "machine.sshkeys": "ssh-keygen=keygen ssh-copy-id=copy_id",
                **KUBE_BENCH,
                "machine.scanners": "trivy helm falco=watcher sysdig=watcher tracee=watcher",
                "machine.materials": "bom",
                "machine.sudoers": "visudo",
                "machine.systemd": "systemctl service",
                "machine.journald": "journalctl",
                "machine.tools": """
                    hostname ssh reboot kubelet gpg lsb_release=release hostnamectl=release
                    whereis apt-key=keys add-apt-repository=keys
                """,
                "machine.resources": "ps top df free nproc=processors lscpu=processors mkswap swapon=swap swapoff=swap",
                "machine.modules": "lsmod modinfo modprobe",
                "machine.inventory": """
                    lsblk findmnt blkid timedatectl last lastb=last vmstat fdisk resolvectl loginctl lsns
                    systemd-analyze=analyze lsmem
                """,
            },
        ),
        **tools("etcdctl", "etcdctl etcdutl"),
    },
    "database-clients": {
        **tools("mongosh", "mongosh"),
        **commands_in(
            _HERE,
            {
                "redis.client": "redis-cli=redis_cli",
                "sql.mysqlclient": "mysql mariadb=mysql mysqladmin",
                "sql.mysqldumps": "mysqldump",
                "sql.psql": "psql pg_isready",
                "sql.dumps": "pg_dump",
            },
        ),
    },
    "netfilter": commands_in(
        _HERE,
        {
            "machine.network": "iptables ip6tables=iptables iptables-save=save iptables-restore=restore nft",
            "machine.kernel": "conntrack bridge ipvsadm",
        },
    ),
    "mongosh": {
        **tools("mongosh", "mongosh"),
        **tools("mongodump", "mongodump mongorestore mongoexport mongoimport mongostat mongotop"),
    },
    "mongo": tools("mongosh", "mongo"),
    "mysql": {
        "docker-entrypoint.sh": entrypoints.program("mysqld"),
        **commands_in(
            _HERE,
            {
                "sql.mysqlclient": """
                    mysql mariadb=mysql mysqladmin mariadb-admin=mysqladmin mysqlshow mariadb-show=mysqlshow
                    mysqlcheck mariadb-check=mysqlcheck
                """,
                "sql.mysqldumps": "mysqldump mariadb-dump=mysqldump",
            },
        ),
    },
    "openssl": commands_in("k8slab.containers.programs.openssl", {"command": "openssl"}),
    "nginx": commands_in(
        _HERE, {"entrypoints": "docker-entrypoint.sh=nginx", "nginx.command": "nginx nginx-debug=nginx"}
    ),
    "node": commands_in(_HERE, {"javascript.node": "node nodejs=node", "javascript.npm": "npm npx=npm yarn=npm"}),
    "mssql-tools": commands_in(_HERE, {"sql.sqlcmd": "sqlcmd"}),
    "nmap": commands_in(_HERE, {"nmap": "nmap", "pings": "nping"}),
    "mtr": commands_in(_HERE, {"pings": "mtr"}),
    "fping": commands_in(_HERE, {"pings": "fping"}),
    "perl": commands_in(_HERE, {"oneliners": "perl"}),
    "compiled": commands_in(_COMPILED, {"command": "compiled"}),
    "go": commands_in(_COMPILED, {"command": "go gofmt=unfollowed"}),
    "gcc": commands_in(_COMPILED, {"command": "gcc g++=gcc cc=gcc c++=gcc make=unfollowed"}),
    "jre": commands_in(_COMPILED, {"command": "java"}),
    "jdk": commands_in(_COMPILED, {"command": "java javac jar=unfollowed jshell=unfollowed"}),
    "maven": commands_in(_COMPILED, {"command": "mvn=unfollowed"}),
    "gradle": commands_in(_COMPILED, {"command": "gradle=unfollowed"}),
    "rust": commands_in(_COMPILED, {"command": "cargo rustc rustup=unfollowed"}),
    "dotnet": commands_in(_COMPILED, {"command": "dotnet"}),
    "php": commands_in(
        _HERE,
        {"php.command": "php", "php.tools": "docker-php-ext-install=install docker-php-ext-enable=install"},
    ),
    "postgres": {
        "docker-entrypoint.sh": entrypoints.program("postgres"),
        **commands_in(
            _HERE,
            {
                "sql.psql": "psql pg_isready createdb=created dropdb=created createuser=created dropuser=created",
                "sql.dumps": "pg_dump pg_dumpall pg_restore",
                "sql.pgbench": "pgbench",
                "sql.upkeep": "pg_basebackup pg_ctl pg_config pg_controldata vacuumdb=maintained reindexdb=maintained",
                "sql.creation": "initdb",
            },
        ),
    },
    "minio": tools("mc", "mc"),
    "prometheus": tools("prometheus", "promtool"),
    "rabbitmq": {
        **tools("rabbitmq", "rabbitmqctl rabbitmq-diagnostics rabbitmq-plugins"),
        **tools("rabbitmqadmin", "rabbitmqadmin"),
    },
    "python": commands_in(_HERE, {"python.interpreter": "python python3=python", "python.packages": "pip pip3=pip"}),
    "redis": {
        "docker-entrypoint.sh": entrypoints.program("redis-server", ".conf"),
        **commands_in(
            _HERE,
            {
                "redis.benchmark": "redis-benchmark=benchmark",
                "redis.client": "redis-cli=redis_cli",
                "redis.command": "redis-server=redis_server redis-sentinel=redis_sentinel",
            },
        ),
    },
    "trivy": commands_in(_HERE, {"machine.scanners": "trivy"}),
    "tomcat": commands_in(_HERE, {"tomcat": "catalina.sh=catalina startup.sh=catalina"}),
    "flask": commands_in(_HERE, {"python.gunicorn": "flask"}),
    "gunicorn": commands_in(_HERE, {"python.gunicorn": "gunicorn"}),
    "uvicorn": commands_in(_HERE, {"python.fastapi": "uvicorn"}),
    "valkey": commands_in(
        _HERE, {"redis.client": "valkey-cli=redis_cli", "redis.command": "valkey-server=redis_server"}
    ),
    "ruby": {
        **commands_in(_HERE, {"phpruby": "ruby", "irb": "irb"}),
        **commands_in(_COMPILED, {"command": "gem=unfollowed bundle=unfollowed rake=unfollowed"}),
    },
    "wget": commands_in(_HERE, {"gnuwget": "wget"}),
    "whalesay": commands_in(_HERE, {"cowsay": "cowsay"}),
    "wordpress": commands_in(_HERE, {"apache": "docker-entrypoint.sh=wordpress"}),
    "xtrabackup": commands_in(_HERE, {"sql.replication": "xbstream xtrabackup"}),
    "vault": {
        **tools("vaultclient", "vault"),
        **commands_in(_HERE, {"vaultclient": "docker-entrypoint.sh=entry"}),
    },
    "zookeeper": tools("zookeeper", "docker-entrypoint.sh zkCli.sh zkServer.sh"),
    "zookeeper-tutorial": tools("zookeeper", "start-zookeeper zookeeper-ready zkCli.sh zkServer.sh"),
}
"""Package to its commands by name; `k8slab.containers.packages` says which images have a package."""
AT_ROOT = frozenset(("agnhost", "hey", "docker-entrypoint.sh", "entrypoint.sh", "stress"))
"""Commands that images have in their root directory."""
