"""Lines of lessons, as somebody types them on the first machine, with what the real programs print."""

import re

import pytest

from k8slab import Lab

SITE = "mkdir -p site/sub; echo hi > site/index.html; echo low > site/sub/x"
COPY = "kubectl cp site web:/usr/share/nginx/html/"
PUBLISH = "kubectl cp site/. web:/usr/share/nginx/html; kubectl exec web -- curl -s localhost"
PAIR = (
    """printf 'apiVersion: v1\nkind: Pod\nmetadata: {name: pair}\nspec:\n  volumes: [{name: logs, emptyDir: {}}]\n"""
    """  containers:\n  - {name: web, image: nginx, volumeMounts: [{name: logs, mountPath: /var/log/nginx}]}\n"""
    """  - {name: tail, image: busybox, command: [tail, -F, /logs/access.log], """
    """volumeMounts: [{name: logs, mountPath: /logs}]}\n' | kubectl apply -f -; sleep 20; """
    "kubectl exec pair -c web -- ls /var/log/nginx; kubectl exec pair -c web -- curl -so x localhost; sleep 2; "
    "kubectl logs pair -c tail; kubectl exec pair -c web -- curl -so x localhost/nope; "
    "kubectl exec pair -c web -- grep -c failed /var/log/nginx/error.log; kubectl logs pair -c web | grep -c GET"
)
SAFE = (
    "openssl req -x509 -nodes -newkey rsa:2048 -keyout k -out c -subj /CN=safe 2>x; "
    "kubectl create secret tls safe --cert=c --key=k; printf 'server { listen 443 ssl; ssl_certificate "
    "/tls/tls.crt; ssl_certificate_key /tls/tls.key; return 200 hi; }' >safe.conf; "
    "kubectl create configmap safe --from-file=safe.conf; printf 'apiVersion: v1\\nkind: Pod\\nmetadata: "
    "{name: safe, labels: {app: safe}}\\nspec:\\n  volumes: [{name: c, configMap: {name: safe}}, "
    "{name: t, secret: {secretName: safe}}]\\n  containers: [{name: c, image: nginx, volumeMounts: "
    "[{name: c, mountPath: /etc/nginx/conf.d}, {name: t, mountPath: /tls}]}]' | kubectl apply -f -; "
    "kubectl expose pod safe --port=443; sleep 20"
)
#: Each row has a line, its output, and the lines that must run before it.
LINES = (
    (SITE, ""),
    (COPY, "", SITE),
    ("kubectl exec web -- curl -s localhost/site/ localhost/site/sub/x", "hi\nlow\n", SITE, COPY),
    (PUBLISH, "hi\n", SITE),
    ("kubectl cp web:/etc/nginx/conf.d /tmp/conf >/dev/null; ls /tmp/conf", "default.conf\n"),
    ("kubectl cp site/. web:/tmp/new/; kubectl cp site/index.html web:/tmp/page/; "
     "kubectl exec web -- ls /tmp/new /tmp/page",
     "/tmp/page\n\n/tmp/new:\nindex.html\nsub\n", SITE),
    ("kubectl cp web:/etc/hostname . 2>&1 | tail -1", "error: open .: is a directory\n"),
    ("kubectl logs -f web >/dev/null & sleep 1; kill %1; echo $?", "0\n"),
    ("head -2 /etc/os-release", 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nNAME="Debian GNU/Linux"\n'),
    ("kubectl get pod web -o yaml | yq .spec.containers[0].image", "nginx\n"),
    ("printf 'a: {b: [1, x]}\\n' | yq '.a'; printf 'a: 1\\n' > f; yq -i '.b = \"c\"' f; cat f; yq -o json f",
     '{b: [1, x]}\na: 1\nb: c\n{\n  "a": 1,\n  "b": "c"\n}\n'),
    ("kubectl run a --image=alpine --restart=Never -qi --rm -- getent hosts web",
     r"10\.\S+ +web\.default\S+\npod .*\n"),
    # Lessons count the lines of nginx' own files, and the bytes of its first page.
    ("kubectl run own --image=nginx:1.27 >/dev/null; sleep 9; kubectl exec own -- sh -c "
     "'cat /etc/nginx/nginx.conf | wc -l; wc -l </etc/nginx/conf.d/default.conf; curl -sI localhost | grep Length'; "
     "kubectl delete pod own --now >/dev/null 2>&1",
     r"32\n44\nContent-Length: 615\r?\n"),
    ("kubectl exec web -- curl -s -o /dev/null -w '%{remote_ip} %{http_code}' localhost", "127.0.0.1 200"),
    ("kubectl exec web -- ls -L /var/run/secrets/kubernetes.io/serviceaccount", "ca.crt\nnamespace\ntoken\n"),
    ("kubectl exec web -- ls -lL /run/secrets/kubernetes.io/serviceaccount/namespace",
     r"-rw-r--r-- 1 root root +7 .*\n"),
    ("while true; do echo tick; sleep 1; done | wc -l", ""),
    ("watch -n 25 kubectl get pods web -o name", r"(Every 25.0s: .*\n\npod/web\n\n?)+"),
    ("for i in $(seq 70); do sleep 1; done; echo over", "over\n"),
    ("kubectl run once --image=nginx:1.27 --restart=Never; sleep 20; "
     "kubectl set image pod/once once=nginx:1.28; sleep 20; kubectl get pod once --no-headers",
     r"(.*\n)*once +1/1 +Running +1 .*\n"),
    ("kubectl exec deb -- bash -c 'apt-get update; apt-get install -y jq' >/dev/null; "
     "kubectl exec deb -- bash -c 'ls /usr/bin/jq; echo 1 | /usr/bin/jq .'",
     "/usr/bin/jq\n1\n"),
    ("kubectl run host -qi --rm --restart=Never "
     "--image=registry.k8s.io/e2e-test-images/agnhost:2.40 -- --help | head -2",
     "Usage:\n  app [command]\n"),
    ("kubectl expose pod web --name=open --port=80 --type=NodePort; "
     "curl -s $(minikube service open --url)",
     "service/open exposed\nhi\n", SITE, PUBLISH),
    ("kubectl run shell --image=busybox -it --rm -- sh 2>/dev/null; "
     "kubectl run shell --image=busybox -it --rm --restart=Never 2>/dev/null; kubectl get pod shell 2>&1",
     r'(?s).*pod "shell" deleted.*pod "shell" deleted.*"shell" not found\n'),
    ("minikube service nope 2>&1", r".*SVC_NOT_FOUND: Service 'nope' was not found in 'default' namespace.*\n"),
    ("kubectl run talks --image=busybox -- sh -c 'while true; do echo hello | nc -l -p 7000; done'; sleep 20; "
     "kubectl exec talks -- nc localhost 7000",
     "pod/talks created\nhello\n"),
    ("printf 'while true; do date; sleep 1; done' >loop.sh; kubectl create configmap loop --from-file=loop.sh; "
     """kubectl run loop --image=busybox --overrides='{"spec": {"volumes": [{"name": "v", "configMap": """
     """{"name": "loop"}}], "containers": [{"name": "loop", "image": "busybox", "command": ["sh", "/v/loop.sh"], """
     """"volumeMounts": [{"name": "v", "mountPath": "/v"}]}]}}'; sleep 30; kubectl logs loop --tail=2 | wc -l""",
     "configmap/loop created\npod/loop created\n2\n"),
    ("kubectl run own --image=shop/api:1.2; sleep 90; kubectl exec own -- ps -o pid=,etime=,cmd= -p 1",
     r"pod/own created\n +1 +01:\d\d /app/api\n"),
    ("kubectl run less --image=gcr.io/distroless/nodejs20-debian12 -- -e "
     "'console.log(process.version); setInterval(() => {}, 9e4)'; sleep 30; "
     "kubectl exec less -- ls 2>&1 | grep -o 'exec: .*'; kubectl logs less",
     'pod/less created\nexec: "ls": executable file not found in $PATH: unknown\nv20.19.6\n'),
    ("kubectl run c -qi --rm --restart=Never --image=busybox -- wget -qO- https://kubernetes.default 2>&1 | head -2",
     "wget: note: TLS certificate validation not implemented\nwget: server returned error: HTTP/1.1 403 Forbidden\n"),
    ("kubectl run c -qi --rm --restart=Never --image=alpine -- wget -qO- https://kubernetes.default 2>&1 | head -1",
     "ssl_client: kubernetes.default: certificate verification failed: unable to get local issuer certificate\n"),
    ("kubectl exec web -- sh -c 'echo told > /proc/1/fd/1'; kubectl logs web --tail=1", "told\n"),
    ("kubectl exec web -- readlink /proc/self/ns/net; readlink /proc/self/ns/net",
     r"net:\[(\d+)\]\nnet:\[(?!\1)\d+\]\n"),
    ("crictl inspect --output go-template --template '{{.info.pid}}' $(crictl ps -q | head -1) > pid; "
     "nsenter -n -t $(cat pid) ip addr | head -1",
     "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000\n"),
    ("kubectl run tool -it --rm --image=example.com/base-ubuntu:v0.0.11 2>/dev/null | head -1", r"root@tool:/# .*\n?"),
    # What waits takes its time for the script, too.
    ("kubectl run slow --image=busybox -- sleep 1h; sleep 9; A=$(date +%s); kubectl delete pod slow; "
     "kubectl run slow --image=busybox -- sleep 1h; echo $((($(date +%s) - A) / 10)); sleep 9; "
     "kubectl get pod slow --no-headers",
     "pod/slow created\npod \"slow\" deleted.*\npod/slow created\n3\nslow +1/1 +Running +0 +(9|10)s\n"),
    ("kubectl exec deb -- bash -c 'apt-get update; apt-get install -y openssh-client' >/dev/null; "
     "kubectl exec deb -- bash -c 'ssh root@nowhere; ssh localhost; scp a localhost:/tmp' 2>&1 | head -4",
     "ssh: Could not resolve hostname nowhere: Name or service not known\n"
     "ssh: connect to host localhost port 22: Connection refused\n"
     "ssh: connect to host localhost port 22: Connection refused\nscp: Connection closed\n"),
    ("printf 'a\\nb\\n' > f1; printf 'a\\nc\\n' > f2; diff -u0 f1 f2 | tail -n +3", "@@ -2 +2 @@\n-b\n+c\n"),
    ("kubectl attach gone 2>&1 | tail -1",
     'error: .*unable to upgrade connection: container gone not found in pod gone_default\n'),
    ("kubectl run redis --image=redis:7; kubectl wait --for=condition=ready pod/redis --timeout=60s >/dev/null; "
     "kubectl port-forward pod/redis 6379 >/dev/null & sleep 70; redis-cli ping",
     "(?s).*PONG\n"),
    ("kubectl exec shoot -- ip -br -4 addr; kubectl exec shoot -- ip route get 8.8.8.8 | head -1",
     r"lo +UNKNOWN +127.0.0.1/8 \neth0@if\d+ +UP +10\.244\.\S+/24 \n8.8.8.8 via 10\.244\.\S+ dev eth0 src 10.*\n"),
    ("kubectl exec shoot -- iptables -L 2>&1 | head -1", r"iptables .*Permission denied \(you must be root\)\n"),
    ("kubectl exec shoot -- curl -s ifconfig.me; kubectl exec shoot -- ss -tuln", r"203.0.113.10\nNetid State .*\n"),
    ("kubectl exec shoot -- ethtool eth0 | tail -1; kubectl exec shoot -- cat /sys/class/net/eth0/iflink",
     "\tLink detected: yes\n7\n"),
    ("kubectl exec shoot -- sh -c \"printf 'GET / HTTP/1.0\\r\\n\\r\\n' | socat - TCP:web:80 | tail -1\"",
     "hi\n", SITE, PUBLISH),
    ("printf 'apiVersion: v1\\nkind: Namespace\\nmetadata: {name: both}\\n---\\napiVersion: v1\\nkind: Pod\\n"
     "metadata: {name: it, namespace: both}\\nspec: {containers: [{name: it, image: nginx}]}' | kubectl apply -f -",
     "namespace/both created\npod/it created\n"),
    ("kubectl exec web -- dd if=/dev/zero of=/dev/shm/a bs=1M count=100 2>&1 | cut -d, -f-2; "
     "kubectl exec web -- ls -lh /dev/shm/a | cut -c-26",
     "dd: error writing '/dev/shm/a': No space left on device\n65+0 records in\n64+0 records out\n"
     "67108864 bytes (67 MB, 64 MiB) copied\ncommand terminated with exit code 1\n-rw-r--r-- 1 root root 64M\n"),
    ("echo hi > a; minikube cp a /home/docker/a; echo 'cat /home/docker/a; exit' | minikube ssh", "hi\n"),
    ("kubectl proxy --port=8099 & curl -s localhost:8099/api | grep serverAddress\\\"; curl -so /dev/null -X PATCH "
     "-H 'Content-Type: application/json-patch+json' localhost:8099/api/v1/nodes/worker-1/status "
     """-d '[{"op": "add", "path": "/status/capacity/example.com~1dongle", "value": "4"}]'; sleep 11; """
     "kubectl get node worker-1 -o jsonpath='{.status.allocatable.example\\.com/dongle}'; pkill kubectl",
     '(?s).*"serverAddress": "192.168.0.10:6443"\n.*4'),
    ("kubectl run own2 -qi --rm --restart=Never --image=curlimages/curl --command -- sh -c 'id; cd; pwd; touch a; ls'",
     r"uid=100\(curl_user\) gid=101\(curl_group\) groups=101\(curl_group\)\n/home/curl_user\na\npod .*\n"),
    (PAIR, r"pod/pair created\naccess.log\nerror.log\n127.0.0.1 .*GET / HTTP/1.1.*\n1\n0\n"),
    ("kubectl logs pair -c web | grep -c notice; "
     "kubectl exec pair -c web -- grep -c 'start worker process ' /var/log/nginx/error.log", "0\n4\n", PAIR),
    ("""kubectl run py -qi --rm --restart=Never --image=python:3.12 -- python -c 'import socket
print(socket.gethostbyname_ex("kubernetes.default.svc.cluster.local"))'""",
     r"\('kubernetes.default.svc.cluster.local', \[\], \['10.96.0.1'\]\)\npod .*\n"),
    ("kubectl exec web -- curl localhost 2>&1 >x | tr '\\r' '\\n' | tail -1; "
     "kubectl exec web -- curl -so x localhost 2>&1",
     r"100     3  100     3    0     0  +\d+      0 --:--:-- --:--:-- --:--:--  +\d+\n", SITE, PUBLISH),
    ("curl $(kubectl get pod web -o jsonpath={.status.podIP}) 2>&1", "hi\n", SITE, PUBLISH),
    ("curl $(kubectl get pod web -o jsonpath={.status.podIP}) 2>&1 >x | head -1",
     "  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n"),
    ("kubectl run old --image=nginx:1.14.2; sleep 20; curl -s $(kubectl get pod old -o jsonpath={.status.podIP})/nope",
     "(?s)pod/old created\n.*<body bgcolor=\"white\">.*nginx/1.14.2.*"),
    ("kubectl run named -qi --rm --restart=Never --image=busybox --env=a.b=1 --env=c=2 -- sh -c 'env | grep =[12]$'",
     "c=2\nSHLVL=1\npod .*\n"),
    ("kubectl run named -qi --rm --restart=Never --image=busybox --env=a.b=1 -- env | grep ^a", "a.b=1\n"),
    (SAFE, r"(.* created\n)+.*exposed\n"),
    ("kubectl exec web -- curl -sS https://safe 2>&1 | head -1; kubectl exec web -- curl -sk https://safe; "
     "kubectl exec safe -- curl -s --cacert /tls/tls.crt https://safe; "
     "kubectl exec safe -- curl -sS --cacert /tls/tls.crt https://safe.default 2>&1 | head -1; "
     "kubectl exec shoot -- wget -qO- https://safe 2>&1 | sed -n 2p",
     "curl: (60) SSL certificate problem: self-signed certificate\nhihi"
     "curl: (60) SSL: certificate subject name 'safe' does not match target hostname 'safe.default'\n"
     "  Self-signed certificate encountered.\n", SAFE),
    ("printf 'apiVersion: v1\\nkind: Pod\\nmetadata: {name: envoy}\\nspec:\\n  containers:\\n"
     "  - {name: main, image: hashicorp/http-echo, args: [-text=main]}\\n"
     "  - {name: ambassador, image: alpine/socat, args: [\"TCP-LISTEN:8080,fork\", \"TCP:localhost:5678\"]}' "
     "| kubectl apply -f -; sleep 20; curl -s $(kubectl get pod envoy -o jsonpath={.status.podIP}):8080; "
     "kubectl logs envoy -c ambassador; kubectl logs envoy -c main | head -1 | cut -c21-",
     "pod/envoy created\nmain\n[INFO] server is listening on :5678\n"),
    ("printf 'apiVersion: v1\\nkind: Pod\\nmetadata: {name: tight}\\nspec:\\n  containers:\\n"
     "  - {name: web, image: \"nginxinc/nginx-unprivileged:1.27-alpine\", securityContext: "
     "{readOnlyRootFilesystem: true}, volumeMounts: [{name: tmp, mountPath: /tmp}]}\\n"
     "  volumes: [{name: tmp, emptyDir: {}}]' | kubectl apply -f -; "
     "sleep 20; kubectl logs tight | grep -o nginx/1.*",
     "pod/tight created\nnginx/1.27.5\n"),
    ("kubectl exec shoot -- sh -c 'cd /run/secrets/kubernetes.io/serviceaccount; stat -c %F namespace; "
     "stat -Lc %F namespace'",
     "symbolic link\nregular file\n"),
)  # fmt: skip
BEFORE = {line: before for line, _, *before in LINES}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    lab.kubectl("run deb --image=debian -- sleep 1d", echo=False)
    lab.kubectl("run shoot --image=nicolaka/netshoot -- sleep 1d", echo=False)
    lab.kubectl("run gone --image=busybox -- false", echo=False)
    lab.run("30s")
    return lab


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize(("line", "said"), [row[:2] for row in LINES])
def test_lines(lab, line, said):
    node = lab.fork().node("control-plane-1")
    for earlier in BEFORE[line]:
        node.sh(earlier, echo=False)
    found = node.sh(line, echo=False)
    assert found.stdout == said or re.fullmatch(said, found.stdout), found.stdout + found.stderr
