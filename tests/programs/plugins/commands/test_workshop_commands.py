"""What beginners' workshops type into containers, with what a real cluster shows."""

import json

import pytest

from k8slab import Lab
from k8slab.base.kubernetes_version import RELEASE
from tests.notebook.terminal.test_interactive_exec import typed
from tests.programs.containers.scenes import Scene, container, mounts

SLEEP = ["sleep", "1d"]


def start(image, spec=None, **container):
    lab = Lab(workers=1)
    spec = {"containers": [{"name": "c", "image": image, **container}], **(spec or {})}
    lab.apply(json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec}), echo=False)
    lab.run("30s")
    return lab


def sh(lab, script):
    return lab.kubectl(f"exec p -- sh -c '{script}'", echo=False)


def status(lab, path):
    return lab.kubectl(f"get pod p -o jsonpath={{.status.containerStatuses[0].{path}}}", echo=False).stdout


@pytest.fixture(scope="module")
def ubuntu():
    return start("ubuntu", command=SLEEP)


@pytest.fixture(scope="module")
def alpine():
    return start("alpine", command=SLEEP, env=[{"name": "index.html", "value": "page"}])


def test_exit_leaves_only_the_inner_shell(ubuntu):
    typist, output = typed(ubuntu, "exec -it p -- bash", "sh", "exit 3", "echo back with $?", "exit 5")
    assert typist.prompts == ["root@p:/# ", "# ", "root@p:/# ", "root@p:/# "]
    assert "back with 3\n" in typist.screen
    assert output.exit_code == 5
    assert sh(ubuntu, 'echo "exit 3" | sh; echo $?').stdout == "3\n"


def test_bash_at_a_prompt_counts_shells_and_no_lines(ubuntu):
    typist, _ = typed(ubuntu, "exec -it p -- bash", "bash", "printenv SHLVL PWD", "nope", "bash -c nope")
    assert "2\n/\nbash: nope: command not found\nbash: line 1: nope: command not found\n" in typist.screen


def test_a_user_without_a_home_is_at_home_in_the_root():
    lab = start("busybox", command=SLEEP, securityContext={"runAsUser": 1000})
    assert typed(lab, "exec -it p -- sh", "cd /tmp", "exit")[0].prompts == ["~ $ ", "/tmp $ "]


def test_bash_with_a_trap_for_its_exit_ends_at_once_at_sigterm():
    lab = start("ubuntu", command=["bash", "-c", "trap 'echo bye' EXIT; sleep 9999"])
    sh(lab, "kill 1")
    lab.run("10s")
    assert status(lab, "lastState.terminated.exitCode") == "143"
    assert lab.kubectl("logs p --previous", echo=False).stdout == "bye\n"


@pytest.mark.parametrize(
    ("command", "restarts"), [(["sh", "-c", "(while true; do sleep 9; done) & wait"], "1"), (SLEEP, "0")]
)
def test_killall5_ends_a_container_that_waits_for_its_children(command, restarts):
    lab = start("alpine", command=command)
    lab.kubectl("exec p -- killall5", echo=False)
    lab.run("10s")
    assert status(lab, "restartCount") == restarts


@pytest.mark.parametrize(("added", "hour"), [(["SYS_TIME"], "12\n"), ([], "00\n")])
def test_a_clock_that_was_set_stays_so(added, hour):
    lab = start("alpine", command=SLEEP, securityContext={"capabilities": {"add": added}})
    sh(lab, "date -s 12:00:00")
    assert sh(lab, "date +%H").stdout == hour


def test_alpines_shell_passes_on_variables_that_it_cannot_name(alpine):
    assert sh(alpine, "env | grep ^index").stdout == "index.html=page\n"


def test_traceroute_to_oneself_has_one_hop_and_needs_raw_sockets(alpine):
    hops = sh(alpine, "traceroute 127.0.0.1").stdout.splitlines()[1:]
    assert [hop.split()[:3] for hop in hops] == [["1", "localhost", "(127.0.0.1)"]]
    lab = start("alpine", command=SLEEP, securityContext={"capabilities": {"drop": ["NET_RAW"]}})
    assert "traceroute: socket(AF_INET,3,1): Operation not permitted" in sh(lab, "traceroute 127.0.0.1").stderr


@pytest.mark.parametrize(("name", "code"), [("mariadb-connector-c", 0), ("curl-dev", 0), ("crul-dev", 1)])
def test_what_is_split_off_a_package_exists_with_it(alpine, name, code):
    assert sh(alpine, f"apk add {name}").exit_code == code


def test_a_stand_in_installs_with_either_package_manager():
    lab = start("someone/shop:1.0")
    assert sh(lab, "apk add redis && apt-get update && which redis-cli").stdout.endswith("/redis-cli\n")
    assert sh(lab, "nope").stderr.startswith("sh: 1: nope: not found")


def test_the_old_busybox_with_curl_searches_for_names():
    answer = sh(start("radial/busyboxplus:curl", command=SLEEP), "nslookup kubernetes.default")
    assert "Address 1: 10.96.0.1 kubernetes.default.svc.cluster.local" in answer.stdout


@pytest.mark.parametrize("image", ["static-debian11", "static-debian12", "cc-debian11"])
def test_names_that_differ_in_a_release_are_no_slips(image):
    assert isinstance(Lab(workers=1).images[f"gcr.io/distroless/{image}"].size, int)


def test_a_debugger_sees_the_program_of_a_small_image_and_is_told_why_it_does_not_start():
    lab = start("registry.k8s.io/pause:3.9")
    debug = "debug p -it --image=busybox --target=c"
    assert "pause" in lab.kubectl(f"{debug} -- ls /proc/1/root/", echo=False).stdout.split()
    assert "runAsNonRoot and image will run as root" in lab.kubectl(f"{debug} --profile=restricted", echo=False).stderr


def test_the_machine_shows_a_pods_memory_volume_and_keeps_its_directory():
    spec = {"restartPolicy": "Never", "volumes": [{"name": "v", "emptyDir": {"medium": "Memory"}}]}
    lab = start("alpine", spec, command=["sleep", "60"], volumeMounts=[{"name": "v", "mountPath": "/v"}])
    assert "empty-dir/v type tmpfs" in lab.node("worker-1").sh("mount", echo=False).stdout
    lab.run("1m")
    found = lab.node("worker-1").sh("find /var/lib/kubelet/pods -name c -o -name v", echo=False).stdout
    assert [path.split("/", 6)[6] for path in found.split()] == ["containers/c"]


@pytest.fixture
def probed():
    return start("nginx", livenessProbe={"httpGet": {"path": "/", "port": 80}})


def codes(lab, flags=""):
    lines = lab.kubectl(f"logs p {flags}", echo=False).stdout.splitlines()
    return [line.split()[8] for line in lines if f'"kube-probe/{RELEASE}"' in line]


def test_probes_are_in_the_access_log_with_what_they_got(probed):
    before = codes(probed)
    assert set(before) == {"200"}
    sh(probed, "rm /usr/share/nginx/html/index.html")
    probed.run("45s")
    assert codes(probed, "--previous") == [*before, "403", "403", "403"]


def test_a_log_with_probes_only_grows_and_says_where_it_leaves_them_out(probed):
    before = probed.kubectl("logs p", echo=False).stdout
    probed.run("1h")
    after = probed.kubectl("logs p", echo=False).stdout
    assert after.startswith(before)
    assert after.endswith("the liveness probe continues; its further requests are not shown.\n")
    assert len(codes(probed)) == 100


@pytest.mark.thorough(keep_every=2)
@pytest.mark.parametrize("loop", ["while true; do wget -qO- web; done", "while true; do date; sleep 1; done"])
def test_ctrl_c_ends_a_container_that_runs_a_loop_at_a_terminal(loop):
    lab = Lab(workers=1)
    lab.kubectl("run web --image=registry.k8s.io/hpa-example --port=80 --expose", echo=False)
    lab.run("1m")
    command = f"run load -it --rm --image=busybox --restart=Never -- sh -c '{loop}'"
    typist, output = typed(lab, command, KeyboardInterrupt)
    assert (len(typist.prompts), output.exit_code) == (1, 130)
    assert 'pod "load" deleted' in output.stdout


def test_a_web_server_hangs_up_on_telnet_after_a_request_without_a_version():
    typist, _ = typed(start("nginx"), "debug p -it --image=busybox", "telnet localhost 80", "GET /", "", "exit")
    assert typist.screen.endswith("</html>\nConnection closed by foreign host\n")
    assert typist.prompts[-1] == "/ # "


def test_ping_sums_up_at_ctrl_c(alpine):
    typist, output = typed(alpine, "exec -it p -- ping 127.0.0.1", KeyboardInterrupt)
    assert "packets received, 0% packet loss" in typist.screen
    assert output.exit_code == 0


@pytest.mark.parametrize("context", [{"capabilities": {"drop": ["NET_RAW"]}}, {"runAsUser": 1000}])
def test_busybox_pings_only_with_a_raw_socket(context):
    said = sh(start("busybox", command=SLEEP, securityContext=context), "ping -c 1 127.0.0.1")
    assert (said.exit_code, said.stderr.splitlines()[0]) == (1, "ping: permission denied (are you root?)")


def test_busybox_sums_up_a_listing_without_tenths(alpine):
    script = "mkdir /x; cd /x; ls -lh; for n in 4000 1500000; do head -c $n /dev/zero > b; ls -lh | head -1; done"
    assert sh(alpine, script).stdout == "total 0      \ntotal 4K     \ntotal 1M     \n"


def test_a_sidecar_reads_the_probes_in_an_access_log_on_a_volume():
    logs, probe = mounts(logs="/var/log/nginx"), {"httpGet": {"path": "/", "port": 80}, "periodSeconds": 10}
    reader = container("busybox", "tail -F /var/log/nginx/access.log", "reader", **logs)
    scene = Scene(container("nginx", readinessProbe=probe, **logs), reader)
    before = scene.log("reader").count("kube-probe")
    scene.lab.run("1m")
    lines = [line for line in scene.log("reader").splitlines() if "kube-probe" in line]
    assert len(lines) == before + 6
    assert lines[-1].startswith("10.244.1.1 - - ")


def test_attaching_to_a_program_that_heeds_no_key_ends_when_typing_does():
    lab = start("busybox", command=["sleep", "infinity"], stdin=True, tty=True)
    typist, _ = typed(lab, "attach -it p", "hello")
    assert typist.lines == []
    assert status(lab, "ready") == "true"


def test_nginx_for_other_users_is_the_same_in_its_other_registries():
    lab = start("quay.io/nginx/nginx-unprivileged:1.29")
    assert "Welcome to nginx!" in sh(lab, "curl -s localhost:8080").stdout
