"""Command lines of courses and tutorials, with what they print on a real cluster."""

import re

import pytest

from k8slab import Lab
from k8slab.programs.containers.images import Image

RUN = "run t --rm -i --restart=Never --image="


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.apply(
        """
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data: {plain.sh: "echo hi", lost.sh: "#!/bin/bash\\necho hi"}
---
apiVersion: v1
kind: Pod
metadata: {name: owner}
spec:
  initContainers:
  - name: own
    image: busybox
    command: [sh, -c, "chown 999:999 /data && chmod 750 /data"]
    volumeMounts: [{name: data, mountPath: /data}]
  containers:
  - {name: main, image: alpine, command: [tail, -f, /dev/null], volumeMounts: [{name: data, mountPath: /data}]}
  volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {name: httpd}
spec:
  containers:
  - {name: c, image: busybox, command: [sh, -c, "mkdir /www; echo hi > /www/index.html; httpd -f -p 8080 -h /www"]}
---
apiVersion: v1
kind: Pod
metadata: {name: limited}
spec:
  containers:
  - name: c
    image: alpine
    command: [sleep, infinity]
    resources: {limits: {memory: 64Mi, cpu: 500m}}
    securityContext: {capabilities: {add: [NET_ADMIN, SYS_TIME], drop: [CHOWN]}}
---
apiVersion: v1
kind: Pod
metadata: {name: sick}
spec:
  containers:
  - name: after-ten-seconds
    image: registry.k8s.io/e2e-test-images/agnhost:2.40
    args: [liveness]
    livenessProbe: {httpGet: {path: /healthz, port: 8080}, initialDelaySeconds: 3, periodSeconds: 3}
---
apiVersion: v1
kind: Pod
metadata: {name: tired}
spec:
  containers:
  - name: after-five-requests
    image: luksa/kubia-unhealthy
    livenessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}
---
apiVersion: v1
kind: Pod
metadata: {name: together}
spec:
  shareProcessNamespace: true
  containers: [{name: web, image: nginx}, {name: tools, image: busybox, command: [sleep, "3600"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: intruder}
spec:
  hostPID: true
  containers: [{name: c, image: alpine, command: [sleep, "3600"], securityContext: {privileged: true}}]
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  initContainers:
  - name: clone
    image: alpine/git
    args: [clone, "https://example.com/clone-me.git", /pages]
    volumeMounts: [{name: pages, mountPath: /pages}]
  containers: [{name: c, image: nginx, volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]}]
  volumes: [{name: pages, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {name: plain}
spec:
  restartPolicy: Never
  containers: [{name: c, image: bash, command: [/s/plain.sh], volumeMounts: [{name: s, mountPath: /s}]}]
  volumes: [{name: s, configMap: {name: scripts}}]
---
apiVersion: v1
kind: Pod
metadata: {name: lost}
spec:
  restartPolicy: Never
  containers: [{name: c, image: bash, command: [/s/lost.sh], volumeMounts: [{name: s, mountPath: /s}]}]
  volumes: [{name: s, configMap: {name: scripts, defaultMode: 0755}}]
""",
        echo=False,
    )
    for line in (
        "run mysql --image=mysql:8.0 --env=MYSQL_ROOT_PASSWORD=pw --port=3306 --expose",
        "run redis --image=redis:7 --port=6379 --expose",
        "run shop --image=ghcr.io/acme/shop:1.4 --port=8080",
        "run tools --image=debian -- sleep infinity",
    ):
        lab.kubectl(line, echo=False)
    lab.run("2m")
    lab.kubectl("exec tools -- bash -c 'apt-get update && apt-get install -y curl'", echo=False)
    lab.kubectl("exec owner -- sh -c 'echo echo hi > /tmp/x.sh'", echo=False)
    edit = "sed -i 's#location / {#location /new { return 200 fresh; } location / {#' /etc/nginx/conf.d/default.conf"
    lab.kubectl(f'exec web -- bash -c "{edit}; nginx -s reload"', echo=False)
    return lab


@pytest.mark.parametrize(
    ("line", "said"),
    [
        (RUN + "mysql:8.0 -- mysql -h mysql -ppw -e 'show databases'", r"information_schema"),
        (
            RUN + "mysql:8.0 -- mysql -h mysql -pno -e 'select 1'",
            r"ERROR 1045 \(28000\): Access denied for user 'root'@",
        ),
        (RUN + "mongo:7 -- env", r"^MONGO_VERSION=7\."),
        (RUN + "mysql:8.0 -- mysql -h mysql -ppw -Ne 'select 1; exit; select 2'", r"(?s)^1\n(?!.*(ERROR|^2$))"),
        (RUN + "mysql:8.0 -- mysql -h mysql -ppw -Ne 'select @@binlog_expire_logs_seconds'", r"^2592000$"),
        (RUN + "curlimages/curl -- -sw %{http_code} https://httpbin.org/status/503", r"^503"),
        (RUN + "busybox -- wget -qO- http://httpbin.org/json", r'^  "slideshow": {$'),
        ("exec redis -- redis-cli -a x ping", r"^AUTH failed: ERR AUTH <password> called without any password"),
        (RUN + "busybox -- sh -c 'head -c 200M </dev/zero >big; stat -c %s big'", r"^209715200$"),
        (RUN + "nicolaka/netshoot -- arp -a", r"^\? \(10\.\S+\.1\) at \S+ \[ether\] on eth0$"),
        (
            RUN + "python -- python -c \"import fcntl; open('a', 'w').close(); f = open('a', 'r+'); f.write('long'); "
            "fcntl.flock(f.fileno(), fcntl.LOCK_EX); f.seek(2); f.truncate(); f.close(); print(open('a').read())\"",
            r"^lo$",
        ),
        (RUN + "ubuntu:22.04 -- bash -c 'source /etc/os-release; echo $VERSION_ID $ID'", r"^22\.04 ubuntu$"),
        (RUN + "alpine:3.20 -- cat /etc/alpine-release", r"^3\.20\.\d+$"),
        (RUN + "busybox -- cat /etc/os-release", r"can't open '/etc/os-release'"),
        (RUN + "busybox:1.28 -- nslookup redis", r"^Address 1: 10\.\S+ redis\.default\.svc\.cluster\.local$"),
        (RUN + "golang:1.23 -- go version", r"^go version go1\.23(\.\d+)? linux/amd64$"),
        (RUN + "amazon/aws-cli --command -- sh -c 'aws --version'", r"^aws-cli/2\."),
        (RUN + "amazon/aws-cli -- sh -c 'aws --version'", r"^aws: error: argument command: .*invalid choice"),
        (RUN + "amazon/aws-cli -- s3 ls", r"^Unable to locate credentials\."),
        (RUN + "golang -- go env GOPATH GOOS", r"^/go\nlinux$"),
        (RUN + "redhat/ubi8-minimal -- cat /etc/redhat-release", r"^Red Hat Enterprise Linux release 8.10 \(Ootpa\)$"),
        (RUN + "oraclelinux:8 -- sh -c '. /etc/os-release; echo $ID'", r"^ol$"),
        (RUN + "busybox -- du -sh /bin", r"^1\.1M\t/bin$"),
        (RUN + "gcr.io/distroless/python3-debian12 -- -c 'print(2)'", r"^2$"),
        (RUN + "gcr.io/distroless/python3-debian12 --command -- sh", r"terminated \(StartError\)$"),
        (RUN + "centos:7 -- ping -c1 127.0.0.1", r"^1 packets transmitted, 1 received"),
        (
            RUN + "busybox -- ls -aR /run/secrets/kubernetes.io/serviceaccount",
            r"(?s)\.\.data\n.*/\.\.20\d\d_.*:\n.*token",
        ),
        ("exec owner -- sh -c 'sleep 9 & pgrep -o tail; pgrep -n sleep'", r"^1\n\d+$"),
        (
            RUN + "gcr.io/kuar-demo/kuard-amd64:blue --command -- /kuard --keygen-enable --keygen-exit-on-complete "
            "--keygen-num-to-gen 2",
            r"(?s)\(ID 0 2/2\) Item done: SHA256:\S{43}\n.*Workload exiting$",
        ),
        (RUN + "gcr.io/kuar-demo/kuard-amd64:blue --command -- id", r"^uid=65534\(nobody\)"),
        (RUN + "stedolan/jq -- -n -c '{a: 1}'", r'^{"a":1}$'),
        (RUN + "rancher/kubectl:v1.30.0 -- version --client", r"^Client Version: v1"),
        (RUN + "someone/stress:v1 --command -- stress --vm 1 --timeout 1s", r"^stress: info: .* 1 vm"),
        (RUN + "someone/nettools --command -- nmap -p 80 httpd", r"^Starting Nmap"),
        (RUN + "golang:1.23 -- sh -c 'go env | grep GOROOT; go env GOPATH'", r"^GOROOT='/usr/local/go'\n/go$"),
        (RUN + "bitnami/kubectl -- cluster-info", r"services is forbidden: .*:default:default"),
        (
            RUN + "bitnami/kubectl -- get pods -v=6",
            r'"GET" url="https://10\.96\.0\.1:443/api/v1/namespaces/default/pods',
        ),
        (RUN + "eclipse-temurin:21 -- java -version", r'^openjdk version "21\.'),
        (RUN + 'php:8.3-cli -- php -r \'echo "a" . "b", PHP_EOL;\'', r"^ab$"),
        (RUN + "ruby:3.3 -- ruby -e 'puts \"a#{1 + 1}\"'", r"^a2$"),
        (RUN + "python:3.12-alpine -- python --version", r"^Python 3\.12"),
        (RUN + "bash -- bash -c 'declare -A m=([a]=1 [b]=2); echo ${m[b]}'", r"^2$"),
        (RUN + "busybox -- sh -c 'echo PING | nc redis 6379'", r"^\+PONG"),
        (RUN + "nicolaka/netshoot -- nc -zv redis 6379", r"^Connection to redis \([\d.]+\) 6379 port .* succeeded!$"),
        (RUN + "busybox -- sh -c 'echo start; sleep 4; echo end'", r"^start\nend$"),
        ("exec owner -c main -- stat -c '%u:%g %a' /data", r"^999:999 750$"),
        ("exec redis -- sh -c 'redis-cli -h $(hostname) ping'", r"^PONG$"),
        ("exec httpd -- wget -qO- localhost:8080", r"^hi$"),
        ("exec shop -- wget -qO- localhost:8080", r"^Pod: shop$"),
        ("exec tools -- curl --version", r"^curl \d"),
        (
            "exec mysql -- sh -c \"export MYSQL_PWD=pw; mysql -e 'create database a; create table a.t(b int)';"
            " mysql a -e 'insert into t values (7)'; mysqldump a > /d; mysql -e 'create database c'; mysql c < /d;"
            " mysql -N -e 'select b from c.t'\"",
            r"^7$",
        ),
        ("exec limited -- cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max", r"^67108864\n50000 100000$"),
        ("exec limited -- grep CapPrm /proc/1/status", r"00000000aa0435fa$"),
        ("exec together -c tools -- ps", r"(?s)1 65535 .*/pause.*nginx: master process.*nginx: worker.*sleep"),
        ("exec intruder -- ps", r"1 root .*/sbin/init\n(.*\n)+.*kubelet --"),
        ("exec intruder -- nsenter -t 1 -m -u -n -i -p -- systemctl is-active kubelet", r"^active$"),
        ("exec intruder -- nsenter -t 1 -m -u -- hostname", r"^worker-\d$"),
        ("exec owner -- nsenter -t 1 -m sh", r"can't reassociate to mnt namespace: Operation not permitted$"),
        ("exec owner -- sh -c 'echo echo hi > /tmp/x.sh'", r"^$"),
        ("exec owner -- /tmp/x.sh", r'process: exec: "/tmp/x.sh": permission denied: unknown$'),
        ("exec owner -- /etc/passwd", r'process: exec: "/etc/passwd": permission denied: unknown$'),
        ("exec owner -- /tmp", r'process: exec: "/tmp": is a directory: unknown$'),
        ("exec web -- curl -s localhost/new", r"^fresh"),
        ("exec web -- curl -s localhost", r"clone-me"),
        ("exec web -- sh -c 'echo own > /usr/share/nginx/html/own.html; curl -s localhost/own.html'", r"^own$"),
        (RUN + "radial/busyboxplus:curl -- hostname", r"^t$"),
        ("get events", r"Container after-ten-seconds failed liveness probe, will be restarted"),
        ("get events", r"Container after-five-requests failed liveness probe, will be restarted"),
        ("get pods plain lost", r"(?s)plain .*StartError.*lost .*Error"),
        ("logs lost", r"^exec /s/lost.sh: no such file or directory$"),
        (RUN + "bitnami/kubectl -- get pods", r'pods is forbidden: User "system:serviceaccount:default:default"'),
    ],
)
def test_command_lines_of_courses(lab, line, said):
    output = lab.kubectl(line, echo=False)
    assert re.search(said, output.stdout + output.stderr, re.MULTILINE), output.stdout + output.stderr


@pytest.mark.parametrize(
    "image",
    [
        "nextcloud:29-apache", "eclipse-temurin:21-jre-jammy", "mongo:7.0-jammy", "php:8.3-fpm-alpine",
        "ruby:3.3-slim-bookworm", "tomcat:10.1-jdk17-temurin", "mariadb:11.4-noble", "wordpress:6.5-php8.2-fpm-alpine",
    ],
)  # fmt: skip
def test_variants_of_official_images_exist(lab, image):
    assert isinstance(lab.images.find(image), Image)


def test_processes_under_proc(lab):
    """`/proc/NUMBER` tells of each process; `root` shows its files to a neighbour that shares its processes."""
    lab = lab.fork()
    shown = lab.kubectl(
        "exec together -c tools -- sh -c 'cat /proc/7/comm /proc/18/comm; head -2 /proc/7/root/etc/nginx/nginx.conf'",
        echo=False,
    )
    assert shown.text.split() == ["nginx", "sleep", "user", "nginx;"]
    debug = "debug httpd -it --image=busybox --target=c -- cat /proc/1/root/www/index.html"
    assert lab.kubectl(debug, echo=False).text.splitlines()[-1] == "hi"
    rows = lab.kubectl("debug httpd -it --image=busybox --target=c -- ps", echo=False).text.splitlines()
    assert [row.split(maxsplit=3)[3] for row in rows[-3:]] == ["COMMAND", "httpd -f -p 8080 -h /www", "ps"]


@pytest.mark.parametrize(
    ("image", "command", "said"),
    [
        ("nginx:1.25", "nginx -v", "nginx version: nginx/1.25.5"),
        ("node:20-alpine", "node -v", "v20.19.6"),
        ("python:3.12", "python -V", "Python 3.12.12"),
        ("postgres:16", "postgres --version", "postgres (PostgreSQL) 16.11"),
        ("nginx:1.25.1", "nginx -v", "nginx version: nginx/1.25.1"),
    ],
)
def test_short_tags_are_the_newest_release(lab, image, command, said):
    assert said in lab.kubectl(f"{RUN}{image} -- {command}", echo=False).text


@pytest.mark.parametrize(
    ("image", "script", "shown"),
    [
        ("busybox", "echo hi && sleep 3600", "sleep 3600"),
        ("bash", "sleep 3600", "sleep 3600"),
        ("debian", "sleep 3600", "sh -c sleep 3600"),
        ("debian", "exec sleep 3600", "sleep 3600"),
        ("busybox", "trap exit TERM; sleep 3600", "sh -c trap exit TERM; sleep 3600"),
        ("busybox", "echo hi | cat; sleep 3600", "sleep 3600"),
        ("busybox", "sleep 1 & sleep 3600", "sleep 3600"),
        ("bash", "sleep 1 & sleep 3600", "bash -c sleep 1 & sleep 3600"),
        ("debian", "if true; then echo hi; fi; exec sleep 3600", "sleep 3600"),
    ],
)
def test_shells_become_their_last_command(image, script, shown):
    """As busybox 1.37, bash 5.2 and dash 0.5.12 do."""
    lab = Lab()
    shell = "bash" if image == "bash" else "sh"
    lab.kubectl(f"run p --image={image} -- {shell} -c '{script}'", echo=False)
    assert lab.run_until_ready("2m")
    line = lab.kubectl("exec p -- cat /proc/1/cmdline", echo=False).text
    assert line.rstrip("\0\n").replace("\0", " ") == shown


def test_installed_programs_replace_those_of_busybox(lab):
    script = "apk add --no-cache bind-tools >/dev/null; nslookup kubernetes"
    assert "10.96.0.10#53" in lab.kubectl(f"{RUN}alpine -- sh -c '{script}'", echo=False).text


@pytest.mark.parametrize(
    ("image", "script", "said"),
    [
        ("fedora", "cat /etc/fedora-release", "Fedora release 43 (Forty Three)"),
        ("centos:7", "cat /etc/redhat-release", "CentOS Linux release 7.9.2009 (Core)"),
        ("rockylinux:9", "dnf install -y -q nc >/dev/null && nc -zv -w 1 redis 6379", "succeeded!"),
        ("rockylinux:9", "yum install nosuchpackage", "Error: Unable to find a match: nosuchpackage"),
        ("rockylinux:9", "yum install nc", "Is this ok [y/N]: Operation aborted."),
        ("busybox", "busybox echo hi; busybox nope 2>&1", "hi\nnope: applet not found"),
    ],
)
def test_other_distributions(lab, image, script, said):
    assert said in lab.kubectl(f"{RUN}{image} -- sh -c '{script}'", echo=False).text


def test_nginx_opens_a_socket_for_each_family(lab):
    rows = lab.kubectl("exec together -c tools -- netstat -tln", echo=False).text.splitlines()[2:]
    assert [row.split()[3] for row in rows] == ["0.0.0.0:80", ":::80"]


def test_who_reads_without_end_runs_out_of_memory():
    lab = Lab()
    lab.apply(
        """
apiVersion: v1
kind: Pod
metadata: {name: oom}
spec:
  restartPolicy: Never
  containers: [{name: oom, image: alpine, command: [tail, /dev/zero], resources: {limits: {memory: 50Mi}}}]
"""
    )
    lab.run("20s")
    assert "OOMKilled" in lab.kubectl("get pod oom", echo=False).text


def test_the_internet_answers(lab):
    assert "1 packets received" in lab.kubectl(f"{RUN}busybox -- ping -c 1 8.8.8.8", echo=False).text


def test_ip_shows_the_card_that_is_asked_for(lab):
    rows = lab.kubectl("exec together -c tools -- ip addr show eth0", echo=False).text.splitlines()
    assert rows[0].startswith("2: eth0@") and "inet 10.244." in rows[2] and len(rows) == 6


def test_files_keep_their_times_from_process_to_process(lab):
    """What one process wrote is as old for the next, through volumes too; a machine's files have times as well."""
    lab.kubectl("exec owner -c main -- sh -c 'echo a > /data/first; touch -d @0 /data/old'", echo=False)
    lab.run("3m")
    shown = lab.kubectl(
        "exec owner -c main -- sh -c 'echo b > /data/last; ls -t /data; find /data -mmin -1'", echo=False
    )
    assert shown.text.split() == ["last", "first", "old", "/data", "/data/last"]
    assert lab.kubectl("exec owner -- ls -l /data/old", echo=False).stdout.endswith("Jan  1  1970 /data/old\n")
    place = "/etc/kubernetes/manifests"
    lab.node("control-plane-1").sh(f"touch {place}/kube-scheduler.yaml", echo=False)
    newest = lab.node("control-plane-1").sh(f"ls -t {place}; chmod 600 {place}/etcd.yaml", echo=False).stdout
    assert newest.split()[0] == "kube-scheduler.yaml"
    assert not [name for name in lab.cluster.kubelets["control-plane-1"].manifests if not name.endswith(".yaml")]


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("httpd -- ab -n 200 -c 5 http://web/", r"(?s)Complete requests:      200\nFailed requests:        0"),
        ("williamyeh/hey -- -n 100 -c 5 http://web", r"\[200\]\t100 responses"),
        ("docker.io/bitnami/redis --command -- redis-cli -h redis ping", r"^PONG$"),
        ("alpine -- sh -c 'adduser -D bob; su bob -c whoami'", r"^bob$"),
        ("busybox -- ls /", r"^bin\ndev\netc\nhome\nlib\nlib64\nproc\nroot"),
        ("nginx:alpine -- id nginx", r"^uid=101\(nginx\)"),
        ("busybox -- sh -c '[ -f / ] || echo no file'", r"^no file$"),
        (
            "python:3 -- sh -c 'python -m http.server 80 & sleep 1; curl -s localhost'",
            r"<h1>Directory listing for /</h1>",
        ),
        ("ubuntu -- find /etc/hosts /etc -maxdepth 1 -name hosts -printf '%d [%P]\\n'", r"^0 \[\]\n1 \[hosts\]$"),
        ("redis -- sh -c 'touch a b; chown redis a; find . -type f -user redis'", r"\A\./a\npod"),
    ],
)
def test_tools_of_further_images(lab, line, said):
    if "web" in line:
        lab.kubectl("expose pod web --port=80", echo=False)
        lab.kubectl("label pod web run=web --overwrite", echo=False)
        lab.kubectl("create service clusterip web --tcp=80", echo=False)
        lab.kubectl("set selector service web run=web", echo=False)
    output = lab.kubectl(RUN + line, echo=False)
    assert re.search(said, output.stdout, re.MULTILINE), output.stdout + output.stderr
