"""What an administrator types on a machine, with what systemd 252, util-linux and crictl 1.3x print."""

import re

import pytest

from k8slab import Lab

LINES = (
    ("C=$(crictl ps -q --name scheduler); crictl stop $C >/dev/null; "
     "crictl start $C 2>&1 | grep -c 'in CONTAINER_EXITED'; crictl start none 2>&1 | grep -o NotFound",
     "2\nNotFound\n"),
    ("systemctl is-active --quiet kubelet && echo yes", "yes\n"),
    ("systemctl is-active kubelet containerd", "active\nactive\n"),
    ("systemctl --failed", r" +UNIT +LOAD +ACTIVE.*\n\n0 loaded units listed\.\n"),
    ("systemctl list-units --type=service --state=exited --no-legend",
     r"( +(apparmor|ufw)\.service +loaded active exited .*\n){2}"),
    ("systemctl show kubelet -p ActiveState; systemctl show -p MainPID --value kubelet", "ActiveState=active\n812\n"),
    ("systemctl mask cron 2>&1; systemctl start cron 2>&1; systemctl is-enabled cron; systemctl unmask cron 2>&1",
     "Created symlink /etc/systemd/system/cron.service → /dev/null.\n"
     "Failed to start cron.service: Unit cron.service is masked.\nmasked\n"
     'Removed "/etc/systemd/system/cron.service".\n'),
    ("systemctl stop cron; systemctl is-active cron; systemctl start cron; systemctl is-active cron",
     "inactive\nactive\n"),
    ("systemctl status kubelet -n 0 | grep -c kubelet.812", "0\n"),
    ("apt-get install -y haproxy >/dev/null; systemctl is-enabled haproxy; "
     "systemctl status haproxy | grep -o 'active (.*)'",
     r"enabled\nactive \(running\)\n"),
    (r"printf '[Service]\nType=oneshot\nExecStart=/bin/sh -c \"echo hi >/tmp/hi\"\n' >/etc/systemd/system/hi.service; "
     "systemctl daemon-reload; systemctl start hi; cat /tmp/hi", "hi\n"),
    (r"printf '[Service]\nExecStart=/opt/none\n' >/etc/systemd/system/no.service; systemctl start no 2>/dev/null; "
     "systemctl is-failed no; systemctl status no | grep -o 203/EXEC | head -1", "failed\n203/EXEC\n"),
    ("journalctl -b 0 -u kubelet -u ssh -n 1 --no-pager | wc -l; journalctl -k | grep -c kernel:", "1\n8\n"),
    ("findmnt -no SOURCE,FSTYPE / ; findmnt -no TARGET -T /var/lib/kubelet; findmnt /nowhere; echo $?",
     "/dev/sda1 ext4\n/\n1\n"),
    ("df -i / | awk 'NR==1 {print $2} NR==2 {print $6}'", "Inodes\n/\n"),
    ("timedatectl | grep -c UTC; last | head -1 | cut -c1-20", "3\nreboot   system boot\n"),
    ("crictl pods --label component=etcd | wc -l", "2\n"),
    ("crictl inspect -o go-template --template '{{.status.metadata.name}}' $(crictl ps -q --name etcd)", "etcd\n"),
    ("crictl config --set timeout=10; crictl config --get timeout; grep timeout /etc/crictl.yaml", "10\ntimeout: 10\n"),
    ("crictl info | grep -o 'pause:.*' ; grep -c sandbox /etc/containerd/config.toml", 'pause:3.10.1"\n2\n'),
    ("kubeadm config view 2>&1 | head -1", 'invalid subcommand "view"\n'),
    ("kubeadm upgrade diff 1.37.4 | grep '^+ .*apiserver'", r"\+ +image: registry.k8s.io/kube-apiserver:v1.37.4\n"),
    ("kubectl -n kube-system get cm kubelet-config -o yaml | sed 's/maxPods: 110/maxPods: 90/' | kubectl replace -f -; "
     "kubeadm upgrade node phase kubelet-config >/dev/null; grep maxPods /var/lib/kubelet/config.yaml; "
     "systemctl restart kubelet; "
     "kubectl get --raw /api/v1/nodes/control-plane-1/proxy/configz | jq .kubeletconfig.maxPods",
     "configmap/kubelet-config replaced\nmaxPods: 90\n90\n"),
    ("printf 'profile quiet {\\n file,\\n deny /** w,\\n}\\n' | apparmor_parser; aa-complain quiet; "
     "aa-status --complaining; "
     "aa-enforce quiet; grep quiet /sys/kernel/security/apparmor/profiles",
     "Setting quiet to complain mode.\n1\nSetting quiet to enforce mode.\nquiet (enforce)\n"),
    ("kubectl run p --image=nginx --privileged --dry-run=client -o yaml | kubesec scan - | jq -r '.[0].message'",
     "Failed with a score of -30 points\n"),
    # What a Pod's processes see, from the machine's side.
    ("P=$(pgrep coredns | head -1); nsenter -t $P -n ss -lnt | grep -c :53; nsenter -t $P -n hostname -i; "
     "tr '\\0' '\\n' </proc/$P/environ | grep -c KUBERNETES_SERVICE_HOST; lsns -t net -n | wc -l",
     r"1\n10\.244\.0\.\d+\n1\n3\n"),
    ("N=$(ip netns list | head -1 | cut -d' ' -f1); ip netns exec $N ip -br a | grep -c eth0; ip -n $N route | wc -l",
     "1\n2\n"),
    ("printf '#!/bin/sh\\necho hello $1' >/usr/local/bin/kubectl-hello; chmod +x /usr/local/bin/kubectl-hello; "
     "kubectl hello you; kubectl plugin list | tail -1", "hello you\n/usr/local/bin/kubectl-hello\n"),
    ("bom generate --image nginx --format json --output /tmp/a; trivy sbom /tmp/a 2>&1 | grep -c spdx-json; "
     "trivy image --format cyclonedx nginx | jq -r .bomFormat", "2\nCycloneDX\n"),
    ("ls /etc/kubernetes/pki/*ca.crt | xargs -i basename {}", "ca.crt\nfront-proxy-ca.crt\n"),
    ("crictl ps -id $(crictl ps -name etcd -q) -q | wc -l", "1\n"),
    ("cd /etc/kubernetes/manifests; "
     "sed -i 's/- kube-apiserver$/&\\n    - --tls-min-version=VersionTLS13/' kube-apiserver.yaml; "
     "sleep 40; curl -sk --tls-max 1.2 https://localhost:6443/livez; echo $?; curl -sk https://localhost:6443/livez",
     "35\nok"),
    ("echo '0 2 * * * /bin/backup' | crontab -; crontab -l; tail -1 /var/log/syslog | grep -c control-plane-1",
     "0 2 * * * /bin/backup\n1\n"),
    ("iptables -A INPUT -p tcp --dport 9999 -j DROP; iptables -S INPUT | tail -1; "
     "iptables -C INPUT -p tcp --dport 9999 -j DROP && iptables -D INPUT -p tcp --dport 9999 -j DROP; "
     "iptables -C INPUT -p tcp --dport 9999 -j DROP 2>&1",
     "-A INPUT -p tcp -m tcp --dport 9999 -j DROP\niptables: Bad rule (does a matching rule exist in that chain?).\n"),
    ("iptables -I INPUT -p tcp --dport 6443 -j DROP; ssh worker-1 'nc -zw1 control-plane-1 6443; echo $?'; "
     "iptables -D INPUT 1; ssh worker-1 'nc -zw1 control-plane-1 6443; echo $?'", r"1\n0\n"),
    ("nsenter --net=/proc/$(pgrep coredns | head -1)/ns/net ss -lnt | grep -c :53; nsenter -t1 -m hostname",
     "1\ncontrol-plane-1\n"),
    ("kubectl get node control-plane-1 -o jsonpath={.status.nodeInfo.systemUUID} | "
     "diff - <(printf %s $(cat /sys/class/dmi/id/product_uuid)) && echo same", "same\n"),
    ("ssh worker-1 'hostnamectl set-hostname other; hostname; hostname worker-1; hostname'", "other\nworker-1\n"),
    ("df -h /boot /nowhere / 2>&1 | awk '{print $6, $7}'; grep -c Frequency: /var/lib/kubelet/config.yaml; "
     "kubectl get --raw /api/v1/nodes/worker-1/proxy/configz | jq .kubeletconfig.syncFrequency",
     r'(?s).*Mounted on\n/ \n/ \n6\n"1m0s"\n'),
    ("kubectl debug node/worker-1 -it --image=ubuntu -- grep -c Linux /host/proc/version | tail -1", "1\n"),
    ("curl -vk https://localhost:6443/livez 2>&1 | grep -E '^ok|expire date|SSL conn' | cut -c1-40; "
     "curl -v https://localhost:6443/livez 2>&1 | grep -c 'unknown CA'",
     "* SSL connection using TLSv1.3 / TLS_AES\n*  expire date: Jan  1 00:00:00 2027 GMT\nok\n1\n"),
    # Somebody who waits for what does not come gives up.
    ("until kubectl get ns nowhere >/dev/null 2>&1; do sleep 30; done; echo never", ""),
    ("modprobe ip_vs; lsmod | grep -c ip_vs; modprobe -r ip_vs; lsmod | grep -c ip_vs; "
     "fdisk -l | tail -1 | cut -c1-9; "
     "apt list -a kubeadm 2>/dev/null | wc -l; printf '2\\n10\\n' | sort --reverse --numeric",
     "1\n0\n/dev/sda1\n8\n10\n2\n"),
    ("ip r s | grep '^default via' | awk '{ print $3 }'; ip a s eth0 | grep -c 'inet '", "192.168.0.1\n1\n"),
    # A flag of a command may stand before its name.
    ("etcdutl --data-dir /tmp/x snapshot restore /tmp/none 2>&1", ".*stat /tmp/none: no such file or directory\n"),
    # A backup that is restored to where the data were.
    ("E='etcdctl --endpoints=https://[127.0.0.1]:2379 --cacert /etc/kubernetes/pki/etcd/ca.crt "
     "--cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key'; "
     "$E snapshot save /opt/s.db 2>/dev/null; kubectl create ns later; cd /etc/kubernetes/manifests; mv *.yaml /root; "
     "sleep 20; mv /var/lib/etcd /var/lib/old; $E snapshot restore /opt/s.db --data-dir /var/lib/etcd 2>/dev/null; "
     "mv /root/*.yaml .; sleep 60; kubectl get ns later 2>&1; ls /var/lib/etcd",
     "Snapshot saved at /opt/s.db\nnamespace/later created\n"
     'Error from server (NotFound): namespaces "later" not found\nmember\n'),
    # The kubelet tells of a server that does not answer, as one looks for it there.
    ("cd /etc/kubernetes/manifests; mv kube-apiserver.yaml /root; sleep 30; journalctl -u kubelet | "
     "grep -o 'Failed to ensure lease.*refused' | tail -1; mv /root/kube-apiserver.yaml .; sleep 40; "
     "kubectl get ns default",
     r"(?s)Failed to ensure lease exists, will retry.*connection refused\n.*default +Active.*"),
    # Tools that courses fetch before they use them: copies of what a machine has.
    ("cd; curl -sLO example.com/release/$(curl -sL example.com/release/stable.txt)/bin/linux/amd64/kubectl; "
     "curl -sLO example.com/bin/linux/amd64/kubectl.sha256; "
     "echo \"$(cat kubectl.sha256)  kubectl\" | sha256sum --check; "
     "install -m 0755 kubectl /usr/local/bin/kubectl; kubectl get nodes -o name | head -1",
     "kubectl: OK\nnode/control-plane-1\n"),
    ("cd; wget -q example.com/v3.5.4/etcd-v3.5.4-linux-amd64.tar.gz; tar xzf etcd-v3.5.4-linux-amd64.tar.gz; "
     "ls etcd-v3.5.4-linux-amd64; etcd-v3.5.4-linux-amd64/etcdctl version | head -1 | cut -d: -f1",
     "etcd\netcdctl\netcdutl\netcdctl version\n"),
    ("cd; curl -sLO example.com/kube-bench_0.3.1_linux_amd64.deb; apt install ./kube-bench_0.3.1_linux_amd64.deb | "
     "tail -1; curl -s example.com/install_kustomize.sh | bash; ./kustomize version; "
     "curl -s example.com/a/b.sh | sh - 2>&1; curl -o t.tgz example.com/kubesec_linux_amd64.tar.gz 2>/dev/null; "
     "tar tf t.tgz; curl -s example.com/repos/a/b/releases/latest | grep tag_name | cut -d '\"' -f 4",
     "Setting up kube-bench (0.3.1) ...\nkustomize installed into /root/kustomize\nv5.8.1\n"
     "k8slab: downloads are not simulated: the script b.sh is not here\nkubesec\nv1.0.0\n"),
    ("mkdir /tmp/k; cd /tmp/k; kubectl create deploy web --image=nginx --dry-run=client -o yaml > web.yaml; "
     "kustomize create --autodetect --nameprefix dev-; kustomize edit set image nginx=nginx:1.27; "
     "kustomize build | grep -E 'name: dev|image:'", "  name: dev-web\n      - image: nginx:1.27\n"),
    ("cd /tmp; python3 -m venv own; . own/bin/activate; which python3; deactivate; which python3",
     "/tmp/own/bin/python3\n/usr/bin/python3\n"),
    ("useradd -G nobodys a 2>&1; useradd -g nobodys a 2>&1; id a 2>&1; groupadd -g 4000 four; "
     "useradd -G four a; id -Gn a",
     "useradd: group 'nobodys' does not exist\n" * 2 + "id: 'a': no such user\na four\n"),
    # What etcd stores is plain text on its disk; its clients may leave out whose certificate they expect.
    ("kubectl create secret generic s --from-literal=a=visible; cd /var/lib/etcd; grep -r visible; "
     "strings member/wal/*.wal | grep -c visible; cd /etc/kubernetes/pki/etcd; etcdctl --insecure-skip-tls-verify "
     "--insecure-transport=false --endpoints https://127.0.0.1:2379 --cert server.crt --key server.key "
     "get /registry/secrets/default/s | grep visible",
     r"secret/s created\ngrep: member/wal/0{16}-0{16}.wal: binary file matches\n1\n"
     r"grep: \(standard input\): binary file matches\n"),
    ("kubectl get role,rolebinding kube-proxy -n kube-system -o name | wc -l", "2\n"),
    # systemd does not wait for what a simple service does.
    (r"printf '[Service]\nExecStart=/opt/x\nRestart=always\nRestartSec=5\n' >/etc/systemd/system/x.service; "
     "systemctl start x; echo $?; systemctl is-active x; journalctl -u x | grep -c 'x.service: '",
     "0\nactivating\n4\n"),
    # ufw keeps a rule for each version of IP, and deletes them one by one where they are numbered.
    ("ufw default deny incoming; ufw allow from 10.1.0.0/16 to any port 22 proto tcp; ufw allow 53; "
     "ufw --force enable; ufw status; ufw delete 2; ufw delete allow 53; ufw allow 9 proto tcp 2>&1; "
     "ufw allow 1:2 2>&1; ufw --force reset",
     "Default incoming policy changed to 'deny'\n(be sure to update your rules accordingly)\n"
     "Rules updated\nRules updated\nRules updated (v6)\nFirewall is active and enabled on system startup\n"
     "Status: active\n\nTo                         Action      From\n--                         ------      ----\n"
     "22/tcp                     ALLOW       10.1.0.0/16               \n"
     "53                         ALLOW       Anywhere                  \n"
     "53 (v6)                    ALLOW       Anywhere (v6)             \n"
     "Rule deleted\nRule deleted (v6)\nERROR: Wrong number of arguments\n"
     "ERROR: Must specify 'tcp' or 'udp' with multiple ports\nResetting all rules to installed defaults.\n"),
    ("grep -w 53 /etc/services | wc -l; grep -c ^CONFIG_SECCOMP= /boot/config-$(uname -r)", "2\n1\n"),
    ("cd /var/lib/kubelet; mkdir -p seccomp; echo '{\"defaultAction\": \"SCMP_ACT_LOG\"}' >seccomp/log.json; "
     """kubectl run logged --image=ubuntu --overrides='{"spec": {"nodeName": "control-plane-1", "securityContext": """
     """{"seccompProfile": {"type": "Localhost", "localhostProfile": "log.json"}}}}' --command -- sleep 1d; """
     "sleep 20; grep syscall=59 /var/log/syslog | grep -o 'comm=.*exe=\\S*'",
     'pod/logged created\ncomm="sleep" exe="/usr/bin/sleep"\n'),
    ("kubectl run ami --image=jess/amicontained --restart=Never; sleep 20; kubectl logs ami | grep Seccomp",
     "pod/ami created\nSeccomp: disabled\n"),
    ("chage -E 2026-12-31 -M 90 root; chage -l root | tail -4; chage -l nobodys 2>&1",
     "Account expires\t\t\t\t\t\t: Dec 31, 2026\nMinimum number of days between password change\t\t: 0\n"
     "Maximum number of days between password change\t\t: 90\n"
     "Number of days of warning before password expires\t: 7\n"
     "chage: user 'nobodys' does not exist in /etc/passwd\n"),
    ("cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key check perf | tail -4 | "
     "cut -c-20", "PASS: Throughput is \nPASS: Slowest reques\nPASS: Stddev is 0.00\nPASS\n"),
    ("kube-bench run --targets controlplane,policies | grep -c '^.WARN'; lsof -i :6443 | tail -1 | cut -c-9",
     "30\nkube-apis\n"),
    ("printf '1\\n2\\n' >/tmp/a; less -S -p 2 /tmp/a | tail -1; less +G </tmp/a | head -1; more /tmp/a | wc -l",
     "2\n1\n2\n"),
)  # fmt: skip


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.run("30s")
    return lab


@pytest.fixture(scope="module")
def outputs(lab):
    """The output of each row. Some rows continue earlier ones, so all run once, in their order."""
    lab = lab.fork()
    return {(line, said): lab.node("control-plane-1").sh(line, echo=False) for line, said in LINES}


@pytest.mark.parametrize(("line", "said"), LINES)
def test_lines(outputs, line, said):
    found = outputs[line, said]
    assert found.stdout == said or re.fullmatch(said, found.stdout), found.stdout + found.stderr


SERVER = """server { listen 443 ssl; ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key;
ssl_protocols TLSv1.3; location / { return 200 hello; } }"""


def test_a_server_speaks_only_the_versions_of_tls_that_it_names(lab):
    node = lab.node("control-plane-1")
    node.sh(
        "openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out c -days 9 -subj /CN=web 2>/dev/null\n"
        f"kubectl create secret tls web --cert c --key k; kubectl create cm web --from-literal=web.conf='{SERVER}'\n"
        "kubectl run web --image=nginx --port=443 --expose --overrides='"
        '{"spec": {"volumes": [{"name": "c", "configMap": {"name": "web"}}, {"name": "t", "secret": {"secretName": '
        '"web"}}], "containers": [{"name": "web", "image": "nginx", "volumeMounts": [{"name": "c", "mountPath": '
        '"/etc/nginx/conf.d"}, {"name": "t", "mountPath": "/tls"}]}]}}\'\n'
        "kubectl wait pod web --for=condition=Ready",
        echo=False,
    )
    ask = "curl -sk {} https://$(kubectl get svc web -o jsonpath={{.spec.clusterIP}})"
    assert node.sh(ask.format("--tls-max 1.2"), echo=False).exit_code == 35
    assert node.sh(ask.format("--tlsv1.3"), echo=False).stdout == "hello"
