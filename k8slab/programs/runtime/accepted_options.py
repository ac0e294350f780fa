"""The options that programs with a parser of their own accept, because they work or cannot change the result.

The shell checks a command line against this table before it runs the program. Programs that call `options.parse` or
`options.accept_only` need no row.

A key has program names without `.sh`, and `program/subcommand` for a subcommand with options of its own. A value has:

- `-abc`: short options. Any other word is a long option, which may be typed with one dash or two.
- `:` after an option that takes a value, `::` if the value must be attached, and `!` if the remaining arguments are
  not checked. A subcommand can have `!` too.
- `name*` for all options that start with `name`, and `name=value` if only that value is accepted.
- `+` if the options end at the first operand.
- `?` for a program that may start a server. It reports other options and continues, whereas other programs fail.
"""

from __future__ import annotations

import re
from fnmatch import fnmatchcase
from functools import cache
from itertools import pairwise

_POSTGRES = "-h:p:U:d:wW host: port: username: user: dbname: no-password password"
_PG_DUMP = f"""{_POSTGRES} -f:F:t:ascCOxvj:Z:E:b file format table data-only schema-only clean create no-owner no-acl
    no-privileges verbose jobs compress encoding inserts column-inserts if-exists blobs large-objects no-comments
    no-tablespaces no-sync no-security-labels no-publications no-subscriptions quote-all-identifiers disable-triggers
    lock-wait-timeout serializable-deferrable n=public schema=public"""
_MYSQL = """-h:u:P:p::S:Cv host user: port password socket protocol defaults-file defaults-extra-file no-defaults
    connect-timeout default-character-set default-auth compress* max-allowed-packet net-buffer-length ssl* tls*
    skip-ssl* disable-ssl* get-server-public-key verbose loose-*"""
_MONGO = """-u:p: host port username: password: authenticationDatabase authenticationMechanism quiet verbose tls* ssl*
    version"""
_MONGO_TOOL = f"{_MONGO} -d:c:vj: uri db collection numParallelCollections numInsertionWorkers* writeConcern"
_KUBEADM = """-hfyo:v: help force yes output ttl kubeconfig config description token discovery-token-ca-cert-hash
    discovery-token-unsafe-skip-ca-verification node-name cri-socket pod-network-cidr service-cidr control-plane
    control-plane-endpoint apiserver-advertise-address apiserver-bind-port=6443 apiserver-cert-extra-sans upload-certs
    kubernetes-version ignore-preflight-errors certificate-key client-name org validity-period cert-dir kubeconfig-dir
    print-join-command image-repository token-ttl skip-token-print skip-certificate-key-print certificate-renewal
    etcd-upgrade allow-experimental-upgrades allow-release-candidate-upgrades cleanup-tmp-dir component-configs
    service-dns-domain=cluster.local"""
_KAFKA_SCRIPTS = """topics console-producer console-consumer consumer-groups broker-api-versions acls configs
    get-offsets metadata-quorum log-dirs leader-election run-class cluster producer-perf-test consumer-perf-test"""

_ROWS = {
    # Shells, wrappers and interpreters
    "sh bash ash dash zsh": "+ -c!abefhilmnpstuvxBCEHPTo:O: login norc noprofile noediting posix verbose version",
    "nohup time": "+ -pv",
    "nice": "+ -n: adjustment:",
    "ionice": "+ -c:n:t class: classdata: ignore",
    "setsid": "+ -cfw ctty fork wait",
    "stdbuf": "+ -i:o:e: input output error",
    "taskset": "+ -ac all-tasks cpu-list",
    "numactl": "+ -l interleave cpunodebind membind localalloc",
    "chrt": "+ -bfior batch fifo idle other rr",
    "setpriv": "+ reuid: regid: clear-groups init-groups keep-groups no-new-privs nnp inh-caps reset-env",
    "busybox": "+ list help",
    "gosu su-exec cowsay": "+",
    "python python3": "+ -c!m!bBdEiIOPqRsSuvVW:X: version",
    "node nodejs": """+ ? -e!p!v eval! print! version max-old-space-size max-semi-space-size max-http-header-size
        inspect enable-source-maps expose-gc no-warnings no-deprecation trace-* experimental-* unhandled-rejections
        harmony* dns-result-order use-openssl-ca openssl-legacy-provider""",
    "perl": "+ -e!E!M:lvwWT",
    "ruby irb": "+ -e!r:vwW:: version simple-prompt noreadline",
    "php": "+ -r!f!S:t:vmiqn version",
    # Files and text
    "chown chgrp": """-RvchfHLP recursive verbose changes silent quiet dereference no-dereference preserve-root
        no-preserve-root reference""",
    "less more": """-EFKLMNQRSXcdefgimnqrsuwIp:P:x:b:h:j:y:z: pattern: tabs buffers jump-target prompt no-init quit-*
        chop-long-lines RAW-CONTROL-CHARS raw-control-chars LINE-NUMBERS ignore-case""",
    "vi vim nano ed": "-RNnlwcmiET:u: version clean noplugin nowrap linenumbers",
    "bc": "-lqsw mathlib quiet standard warn",
    "envsubst": "-v variables",
    "fallocate": "-l:xv length posix verbose",
    "getopt": "+ -o:l:n:s:qQuT options: longoptions: long: name: shell: quiet quiet-output unquoted test",
    "sync fsync": "-df data file-system",
    "printenv": "null",
    "pwd": "-LP logical",
    # Processes and the system
    """amicontained aa-enabled arch blkid cal dnsdomainname factor getconf getent getpcaps groups hostid killall5 ldd
        aa-enforce aa-complain aa-disable modinfo logname lscpu lsmem lsmod pwdx tsort users whoami
        elasticsearch-service-tokens""": "",
    "clear reset": "-x",
    "which locale": "-a",
    "whereis": "-b",
    "tty": "-s",
    "who w": "-aHhsu",
    "last lastb": "-adFiwxn:",
    "stty": "-a echo* icanon ixon raw cooked",
    "top": "-bcHn:d:o:w::e:E:",
    "pstree": "-paAlnUGh",
    "pmap": "-xq",
    "vmstat": "-nwtS: wide one-header timestamp unit",
    "dmesg": "-THkxtPL::l: ctime level human kernel decode notime nopager color",
    "sysctl": "-anwpeq all values write load system ignore quiet",
    "modprobe": "-arqv quiet verbose",
    "capsh": "-c! print decode has-*",
    "setcap": "-qvrh",
    "stress stress-ng": """? -c:m:i:d:t:vqM cpu cpus vm io hdd timeout vm-bytes vm-hang vm-keep vm-stride vm-method
        vm-populate hdd-bytes cpu-method mem-total mem-alloc-size mem-alloc-sleep verbose quiet metrics* times backoff
        temp-path logtostderr help""",
    "passwd": "-Sdlue delete lock unlock expire",
    "chpasswd": "-emc: encrypted md5 crypt-method",
    "userdel deluser groupdel delgroup": "-fq force quiet",
    "reboot": "-f force",
    "service": "status-all",
    "systemctl": """-n:o:p:P:t:s:qalf lines output property type state signal kill-who* job-mode quiet all full force
        now value failed plain version system wait no-legend no-pager no-block no-ask-password no-reload""",
    "systemd-analyze timedatectl resolvectl loginctl hostnamectl": "no-pager no-legend no-ask-password static",
    "fdisk": "-lu",
    "mkswap": "-f force",
    # Packages
    "apt apt-get apt-cache apt-mark": """-yqfmaVuvho:c:t: yes assume-yes force-yes quiet option target-release allow-*
        no-install-* install-recommends fix-missing fix-broken ignore-missing purge autoremove auto-remove reinstall
        only-upgrade with-new-pkgs show-progress installed upgradable all-versions names-only version help""",
    "apk": """-qvUut:X: quiet verbose no-cache update update-cache upgrade available latest virtual repository purge
        wait no-progress no-interactive no-scripts allow-untrusted force*""",
    "dpkg": "-ilsSa install list status search print-architecture force-* configure",
    "yum dnf microdnf": """-yqvb assumeyes quiet verbose best nobest refresh nodocs setopt nogpgcheck skip-broken
        allowerasing enablerepo disablerepo disableexcludes disableplugin noplugins""",
    "rpm": "-qa query all",
    "apt-key add-apt-repository": "-yun yes update no-update keyring keyserver recv*",
    "pip pip3": """-r:t:i:f:qvUIV requirement target index-url extra-index-url find-links trusted-host quiet verbose
        user upgrade* ignore-installed force-reinstall no-cache* cache-dir no-deps no-input no-color no-compile
        no-warn-* pre only-binary no-binary prefer-binary root-user-action break-system-packages
        disable-pip-version-check timeout default-timeout no-build-isolation require-hashes compile retries progress-bar
        version proxy cert""",
    "npm npx yarn": """? -vygqsDSE version yes global save* no-save production omit only no-audit no-fund no-optional
        no-progress silent quiet loglevel force legacy-peer-deps ignore-scripts unsafe-perm registry cache prefer-*
        frozen-lockfile pure-lockfile no-package-lock non-interactive""",
    "docker-php-ext-install docker-php-ext-enable": "-j: jobs",
    "jenkins-plugin-cli": """-p:f:d: plugins plugin-file plugin-download-directory version verbose latest* war
        skip-failed-plugins""",
    "git": "+ version no-pager",
    "git/clone": """-b:o:c:j:qv branch depth origin config jobs quiet verbose progress single-branch no-single-branch
        no-tags recursive recurse-submodules shallow-submodules filter""",
    # Networks
    "ip": "-odsrcn: exec! br brief oneline details stats statistics resolve color netns:",
    "ifconfig arp route": "-aenv numeric",
    "bridge": "-ds",
    "netstat ss": "-tulnpaerovwWH tcp udp listening numeric all processes program* wide route",
    "ethtool": "-Si statistics",
    "nslookup": "type querytype query q ty timeout t retry debug nodebug vc",
    "nmap": "-p:nvT: Pn sT sS open reason max-retries host-timeout min-rate",
    "ping6": "-c:W:w:i:s:I:t:qn",
    "socat": "? -dvuUT:t:",
    "tcpdump": """-i:c:w:r:s:B:Z:nNAqtDlUvXxeSpK interface count list-interfaces version immediate-mode packet-buffered
        snapshot-length""",
    "iperf3": """? -sDuRJVNZc:p:t:i:P:b:l:w:B:f:O: server daemon udp reverse json client port time interval parallel
        bitrate bandwidth length window bind format omit verbose no-delay zerocopy forceflush connect-timeout""",
    "wrk": "-c:d:t:H:T:v connections duration threads header timeout latency version",
    "ssh sftp": "+ -ACTXYaknqtvxi:p:P:l:o:F:c:",
    "scp": "-BCOTpqrvi:P:o:F:c:l:",
    "ssh-keygen": "-t:b:f:N:P:C:a:qo",
    "ssh-copy-id": "-i:p:o:f",
    "iptables ip6tables": """-A!I!D!C!R!t:FPNXZLSnvxwW: append! insert! delete! check! replace! table flush policy
        new-chain delete-chain zero list list-rules line-numbers numeric exact wait""",
    "iptables-save": "-t:c counters",
    "iptables-restore": "-ncvw noflush counters verbose wait",
    "nft": "-anNs handle numeric stateless",
    "ipvsadm": "-LlnACDEade list numeric",
    "conntrack": """-LCEDFUInp:s:d:r:o: dump count event proto src dst orig-src orig-dst dport orig-port-dst reply-src
        state""",
    "fuser": "-kvn:",
    "ufw": "force",
    "openssl": """in out key keyout inform outform keyform subj: days newkey config addext extensions extfile reqexts
        section CA CAkey CAserial CAcreateserial CAfile CApath untrusted signkey set_serial copy_extensions new x509 req
        nodes noenc batch utf8 quiet verbose text noout subject issuer dates startdate enddate serial fingerprint pubkey
        hash subject_hash modulus ext checkend nameopt certopt check verify* pubin pubout traditional algorithm pkeyopt
        name genkey md5 sha* hmac hex binary base64 a A d e r salt apr1 stdin connect servername showcerts brief ign_eof
        no_ign_eof crlf cert tls1* alpn status state v""",
    # Node tools
    "containerd runc": "-v version root",
    "ctr": """-n:qa: run! namespace quiet address all-platforms platform digests local base-name plain-http skip-verify
        user""",
    "nerdctl": "-n:aq namespace address version all quiet no-trunc run! build! exec! logs! inspect! pull! rmi! stop!",
    "kubeadm": _KUBEADM,
    "kubeadm/init kubeadm/upgrade/node": f"{_KUBEADM} dry-run",
    "kustomize": "-h build! help short resources autodetect namespace nameprefix namesuffix",
    "kind": "-n:qv: name config image wait retain quiet nodes load! delete!",
    "microk8s k3s": "-wt: kubectl! wait-ready timeout server! agent!",
    "minikube": """-p:n:v: kubectl! ssh! start! profile namespace node url https stop wait interval cleanup shell
        alsologtostderr image! cache! delete! pause! unpause!""",
    "kube-bench": """-s:c:g:D:hv: targets check group benchmark version config config-dir json help noremediations
        nosummary nototals logtostderr alsologtostderr""",
    "kubesec": "-f:o: format output",
    "trivy": """-f:o:s:qdh format output severity quiet debug insecure help version no-progress ignore-unfixed timeout
        list-all-pkgs exit-code scanners security-checks vuln-type pkg-types cache-dir skip-* offline-scan light
        ignorefile""",
    "aa-status apparmor_status": "enabled profiled enforced complaining verbose",
    # Databases
    "psql": f"""{_POSTGRES} -c:f:v:F:P:tAxXVlqHnabeE command: file set variable pset field-separator tuples-only
        no-align expanded csv html no-psqlrc version list quiet single-transaction no-readline echo-* o=/dev/null""",
    "pg_isready": f"{_POSTGRES} -qt: quiet timeout",
    "pg_dump": _PG_DUMP,
    "pg_dumpall": f"{_PG_DUMP} -rgl: roles-only globals-only no-role-passwords",
    "pg_restore": f"{_PG_DUMP} -le list exit-on-error single-transaction",
    "createdb dropdb": f"{_POSTGRES} -O:T:E:l:ef owner template encoding locale lc-* echo if-exists force",
    "createuser dropuser": f"""{_POSTGRES} -sSrRDliEe superuser createrole createdb replication no-superuser
        no-createrole no-createdb no-replication login inherit encrypted echo if-exists""",
    "vacuumdb reindexdb": f"""{_POSTGRES} -azZfFqvet:j: all analyze* full freeze quiet verbose echo table jobs
        concurrently""",
    "pg_basebackup": f"""{_POSTGRES} -D:F:X:c:S:l:Z:r:RCPvzN pgdata format wal-method checkpoint slot label compress
        gzip max-rate write-recovery-conf create-slot progress verbose no-sync""",
    "pg_ctl": "-D:l:m:o:t:swW pgdata log mode options: timeout silent wait no-wait",
    "pg_controldata": "-D",
    "initdb": "? -D:A:E:U:kN pgdata auth* encoding username pwfile locale* no-locale lc-* data-checksums no-sync",
    "pgbench": f"""{_POSTGRES} -c:j:t:T:s:P:M:F:iSnqrCv client jobs transactions time scale initialize select-only
        progress no-vacuum protocol quiet""",
    "mysql mariadb": f"""{_MYSQL} -e:D:NBstVfEHArnqwcb execute: database skip-column-names batch silent table version
        force vertical html help raw unbuffered quick wait comments no-beep no-auto-rehash auto-rehash skip-auto-rehash
        column-names skip-line-numbers show-warnings reconnect skip-reconnect binary-mode local-infile prompt pager
        skip-pager connect-expired-password""",
    "mysqladmin mariadb-admin": f"{_MYSQL} -sfw:: silent force wait shutdown-timeout",
    "mysqlcheck mariadb-check": f"{_MYSQL} -Acaors all-databases check* analyze optimize repair auto-repair silent",
    "mysqlshow mariadb-show": _MYSQL,
    "mysqldump mariadb-dump": f"""{_MYSQL} -ABdtr:w:RyEqQlxecfF all-databases databases no-data no-create-info
        result-file where ignore-table routines events triggers no-tablespaces compact opt quick quote-names force
        hex-blob single-transaction lock-* flush-* add-drop-* add-locks create-options disable-keys extended-insert
        complete-insert comments dump-date set-charset tz-utc set-gtid-purged column-statistics order-by-primary
        master-data source-data skip-* no-autocommit""",
    "xtrabackup": "? backup prepare target-dir datadir slave-info stream host port user password parallel use-memory",
    "xbstream": "-xvC: extract verbose parallel",
    "sqlcmd": "-S:U:P:d:Q:q:i:h:s:w:t:l:a:H:y:Y:m:V:r::N::bWCIex o=/dev/null version",
    "mongosh mongo": f"{_MONGO} -f eval: file norc ipv6 apiVersion retryWrites nodb disableImplicitSessions",
    "mongodump": f"{_MONGO_TOOL} -o: out archive gzip oplog forceTableScan readPreference",
    "mongorestore": f"{_MONGO_TOOL} dir archive gzip drop oplogReplay noIndexRestore maintainInsertionOrder",
    "mongoexport": f"{_MONGO_TOOL} -o: out jsonArray pretty type=json forceTableScan",
    "mongoimport": f"{_MONGO_TOOL} -f: file type fields headerline jsonArray drop maintainInsertionOrder",
    "mongostat mongotop": f"{_MONGO} -n: rowcount",
    "cqlsh": """-e:f:k:u:p:C execute: file keyspace username password: version ssl color no-color debug *-timeout
        cqlversion""",
    "nodetool": "-h:p:u:D:r host port username password: pw: pwf resolve-ip full pr",
    "elasticsearch-keystore": "-xfsv stdin force silent verbose",
    "elasticsearch-reset-password": "-u:bafv username batch auto force url verbose",
    "mc": """-rpqvau:C: recursive force ignore-existing quiet version user group api region config-dir name insecure
        no-color debug overwrite preserve dangerous path disable-pager""",
    # Message brokers and coordination services
    " ".join(f"kafka-{name}" for name in _KAFKA_SCRIPTS.split()): """bootstrap-server bootstrap-controller broker-list
        version topic topic-list list create delete alter describe if-exists if-not-exists partitions replication-factor
        config under-replicated-partitions under-min-isr-partitions unavailable-partitions exclude-internal *property
        producer-props *.config command-config from-beginning max-messages timeout* group all-groups all-topics state
        members offsets verbose reset-offsets to-earliest to-latest to-offset execute dry-run time entity-type
        entity-name entity-default broker add-config delete-config all status replication num-records messages
        record-size throughput request-required-acks sync batch-size compression-codec isolation-level""",
    "kafka-storage": """? -t:c:gs cluster-id config ignore-formatted standalone *initial-controllers release-version
        feature add-scram""",
    "rabbitmqctl rabbitmq-diagnostics rabbitmq-plugins": """-p:n:t:qslvEem vhost node timeout formatter apply-to
        priority quiet silent longnames erlang-cookie offline online no-table-headers pid verbose unit""",
    "rabbitmqadmin": "-u:p:H:P:V:f:q username password: host port vhost format quiet",
    "amqp-declare-queue amqp-publish amqp-consume amqp-get": """+ -u:q:r:b:c:C:dpA url: queue: routing-key: body: count:
        content-type: prefetch-count: durable persistent no-ack""",
    "promtool ready-probe zookeeper-ready": "",
    "zkCli": "-s server: timeout:",
    "vault": """-f server! agent! force format field key-shares key-threshold policy ttl path version mount
        tls-skip-verify ca-cert no-color non-interactive description display-name""",
    "consul": "agent! wan recurse token http-addr",
    # Web servers
    "gunicorn": """? -b:w:k:t:v bind workers worker-* threads timeout graceful-timeout keep-alive log-* access-log*
        error-logfile capture-output preload reload max-requests* forwarded-allow-ips version""",
    "uvicorn": """? host port workers reload log-level access-log no-access-log proxy-headers forwarded-allow-ips
        timeout-*""",
    "haproxy": "? -f:p:cvVWDq db Ws",
    "apache2 apache2ctl apachectl httpd": "? -D:k:p:h:c:u:r:fitvVX",
    "a2enmod a2dismod a2ensite a2dissite": "-qf quiet force",
}
_SPECS = {name: spec for names, spec in _ROWS.items() for name in names.split()}


@cache
def _marks(spec: str) -> dict[str, str]:
    """Return the mark that follows each option of a row; "" if it has none."""
    found = (
        re.findall(r"(\w)([:!]*)" if word.startswith("-") else r"([^:!]+)([:!]*)", word)
        for word in spec.replace("_", "-").split()
    )
    return dict(pair for pairs in found for pair in pairs)


def _mark(marks: dict[str, str], name: str, value: str) -> str | None:
    """Return the mark of an option, or None if the option is not accepted with this value."""
    if name in marks or f"{name}={value}" in marks:
        return marks.get(name, ":")
    return "" if any(fnmatchcase(name, pattern) for pattern in marks if "*" in pattern) else None


def unaccepted(program: str, argv: list[str]) -> tuple[str, bool]:
    """Return the first option that a program would ignore wrongly, or "", and whether the program must fail.

    >>> unaccepted("mysql", ["mysql", "-Bpsecret", "-e", "-x", "--xml"])
    ('--xml', True)
    """
    program, words = program.removesuffix(".sh"), argv[1:]
    keys = ("/".join([program, *words[:depth]]) for depth in (2, 1, 0))
    spec = next((_SPECS[key] for key in keys if key in _SPECS), None)
    if spec is None:
        return "", False
    marks, rest = _marks(spec), pairwise([*words, ""])
    for word, following in rest:
        if word == "--" or marks.get(word) == "!" or ("+" in marks and not word.startswith("-")):
            break
        if not re.match(r"--?[A-Za-z]", word):
            continue
        option, attached, value = word.partition("=")
        mark = _mark(marks, option.lstrip("-").replace("_", "-"), value if attached else following)
        if mark is None and not word.startswith("--"):
            for at, letter in enumerate(word[1:], 2):
                attached = word[at:]
                mark = "" if letter.isdigit() else _mark(marks, letter, attached or following)
                if mark != "":
                    break
        if mark is None:
            return option, "?" not in marks
        if mark == "!":
            break
        if mark == ":" and not attached:
            next(rest, None)
    return "", False
