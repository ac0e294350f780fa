"""First tries at a container or a Service, as courses print them."""

import re

import pytest

from k8slab import Lab
from tests.notebook.terminal.test_interactive_exec import typed
from tests.programs.plugins.commands.test_workshop_commands import start


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    for line in (
        "run box --image=busybox -- sleep 1d",
        "run tools --image=nicolaka/netshoot -- sleep 1d",
        "run db --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=secret --port=3306 --expose",
    ):
        lab.kubectl(line, echo=False)
    lab.run("120s")
    return lab


def out(lab, line):
    return lab.kubectl(line, echo=False).stdout


def test_a_shell_that_is_not_there_is_refused_before_anybody_types(lab):
    typist, output = typed(lab, "exec -it box -- bash", "ls")
    assert typist.prompts == []
    assert 'exec: "bash": executable file not found in $PATH' in output.stderr


def test_traceroute_reaches_a_pod_and_never_a_service(lab):
    address = lab.get("pod/db").status.podIP
    assert out(lab, f"exec box -- traceroute {address}").splitlines()[-1].split()[:2] == ["2", address]
    assert out(lab, "exec box -- traceroute -m 3 db").splitlines()[2:] == [" 2  *  *  *", " 3  *  *  *"]


@pytest.mark.parametrize("line", ["box -- nc db 3306", "box -- telnet db 3306", "tools -- curl telnet://db:3306"])
def test_mysql_greets_whoever_connects(lab, line):
    said = out(lab, f"exec {line}")
    assert "8.4." in said and "caching_sha2_password" in said


def test_who_only_knocks_reads_no_greeting(lab):
    assert out(lab, "exec box -- nc -z db 3306") == ""


def test_netshoot_has_the_ps_of_busybox(lab):
    assert out(lab, "exec tools -- ps").splitlines()[:2] == [
        "PID   USER     TIME  COMMAND",
        "    1 root      0:00 sleep 1d",
    ]


@pytest.fixture(scope="module")
def web():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("30s")
    return lab


def test_a_debugging_container_has_its_target_reload(web):
    lab = web.fork()
    typist, _ = typed(lab, "debug -it web --image=busybox --target=web", "pidof nginx", "kill -HUP 1", "pidof nginx")
    before, after = ({*line.split()} for line in typist.screen.splitlines() if line[:1].isdigit())
    assert before & after == {"1"}
    assert out(lab, "logs web").count("SIGHUP") == 1


@pytest.mark.parametrize(
    ("flag", "address", "code"), [("", "127.0.0.1", "000"), ("--address 0.0.0.0", "0.0.0.0", "200")]
)
def test_a_forwarded_port_is_open_where_it_was_asked_for(web, flag, address, code):
    script = f"kubectl port-forward {flag} pod/web 8080:80 &\nsleep 1; netstat -lntp | grep 8080"
    said = web.fork().node("worker-1").sh(script + "; curl -so /dev/null -w %{http_code} worker-1:8080").stdout
    assert said.startswith(f"Forwarding from {address}:8080 -> 80")
    assert re.search(rf"{address}:8080 .* LISTEN +\d+/kubectl", said)
    assert said.endswith(code)


def test_a_file_is_not_copied_in_the_place_of_a_folder(web):
    assert "open .: is a directory" in web.fork().node("worker-1").sh("kubectl cp web:/etc/hostname ./").stderr


def test_mysql_takes_one_database_at_most(lab):
    result = lab.kubectl("exec db -- mysql - uroot -p", echo=False)
    assert (result.exit_code, result.stdout.splitlines()[0]) == (1, "Usage: mysql [OPTIONS] [database]")


def test_postgres_has_tables_without_columns():
    lab = Lab(workers=1)
    lab.kubectl("run pg --image=postgres:alpine --env=POSTGRES_PASSWORD=secret", echo=False)
    lab.run("90s")
    psql = "exec pg -- psql -U postgres -At -c "
    assert out(lab, psql + "'create table s()' -c '\\d'") == "CREATE TABLE\npublic|s|table|postgres\n"
    filled = psql + "'alter table s add column a int' -c 'insert into s values (7)' -c 'select * from s'"
    assert out(lab, filled).splitlines()[-1] == "7"


def test_a_session_in_a_pod_that_goes_on_tells_the_way_back(web):
    lab = web.fork()
    _, output = typed(lab, "run box -it --image=busybox", "exit")
    assert output.stdout == "Session ended, resume using 'kubectl attach box -c box -n default -i -t' command\n"
    typist, output = typed(lab, "debug -it web --image=busybox -c look", "exit")
    assert "If you don't see a command prompt" in typist.screen
    assert "may be reattached using 'kubectl attach web -c look -n default -i -t'" in output.stdout
    assert typed(lab, "run once -it --image=busybox --restart=Never", "exit")[1].stdout == ""


@pytest.mark.parametrize(("tag", "speaks"), [("1.14.2", False), ("1.17", False), ("1.21", True), ("alpine", True)])
def test_old_nginx_starts_without_a_word(web, tag, speaks):
    lab = web.fork()
    lab.kubectl(f"run other --image=nginx:{tag}", echo=False)
    lab.run("30s")
    assert bool(out(lab, "logs other")) == speaks


@pytest.mark.parametrize(("folder", "starts"), [("/var/log", False), ("/var/log/nginx", True)])
def test_nginx_needs_the_folder_of_its_logs(folder, starts):
    lab = start(
        "nginx", {"volumes": [{"name": "v", "emptyDir": {}}]}, volumeMounts=[{"name": "v", "mountPath": folder}]
    )
    assert lab.get("pod/p").status.containerStatuses[0].ready == starts
    assert ('open() "/var/log/nginx/error.log" failed (2: No such file' in out(lab, "logs p")) != starts


def test_nginx_is_among_the_programs_of_the_system(web):
    assert out(web, "exec web -- which nginx") == "/usr/sbin/nginx\n"


def test_the_controller_of_ingresses_tells_of_its_start():
    lab = start("registry.k8s.io/ingress-nginx/controller:v1.13.0")
    assert re.search(r'Release: +v1.13.0\n.*"Backend successfully reloaded"', out(lab, "logs p"), re.DOTALL)


def test_a_comment_ends_a_line(web):
    assert out(web, "get pods -o name  # that's all") == "pod/web\n"
    assert out(web, "exec web -- echo a#b '# c' \\#d # e") == "a#b # c #d\n"


def test_a_loop_around_nc_notices_a_file():
    loop = "while true; do if [ -f /tmp/stop ]; then echo stopped; sleep 60; else echo hi | nc -l -p 8080; fi; done"
    lab = start("busybox", command=["sh", "-c", loop], livenessProbe={"tcpSocket": {"port": 8080}})
    lab.kubectl("exec p -- touch /tmp/other", echo=False)
    lab.run("120s")
    assert lab.get("pod/p").status.containerStatuses[0].restartCount == 0
    lab.kubectl("exec p -- touch /tmp/stop", echo=False)
    lab.run("90s")
    assert lab.get("pod/p").status.containerStatuses[0].restartCount == 1
    assert "stopped" in out(lab, "logs p --previous")


def test_a_session_ends_at_once_with_the_process_that_it_kills(web):
    typist, output = typed(web.fork(), "exec -it web -- bash", "kill 1", "ls")
    assert (len(typist.prompts), output.exit_code) == (1, 137)


@pytest.mark.parametrize(("pod", "said"), [("box", "invalid number 'l'"), ("db", "invalid number of lines: '+l'")])
def test_tail_takes_only_numbers(lab, pod, said):
    result = lab.kubectl(f"exec {pod} -- tail -n+l /etc/hosts", echo=False)
    assert (result.exit_code, result.stderr.splitlines()[0]) == (1, f"tail: {said}")


def test_pause_is_not_root():
    lab = start("registry.k8s.io/pause:3.10", securityContext={"runAsNonRoot": True})
    assert "1 65535     0:00 /pause" in out(lab, "debug p -i --image=busybox --target=c -- ps")


def test_ping_on_a_machine_is_watched_for_a_minute(web):
    lab = web.fork()
    assert 50 < lab.node("worker-1").sh("ping control-plane-1").stdout.count("bytes from") < 70
    assert lab.node("worker-1").sh("ping -c 100 control-plane-1").stdout.count("bytes from") == 100


def test_a_claim_that_is_not_filled_from_its_source_says_so():
    lab = Lab(workers=1)
    wanted = "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: fast"
    lab.apply(
        "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: ebs.csi.aws.com\n---\n"
        f"{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: copy}}, spec: {{{wanted}, "
        "dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: before}}}",
        echo=False,
    )
    lab.run("30s")
    assert "spec.dataSource (the new volume is empty)" in out(lab, "describe pvc copy")


@pytest.mark.parametrize("name", ["test-$RANDOM", "test-${RANDOM}"])
def test_a_pod_is_named_by_chance(web, name):
    typist, output = typed(web.fork(), f"kubectl run {name} --rm -i -t --image=alpine -- sh", "hostname", "exit")
    assert re.search(r"^test-\d+$", typist.screen, re.M)
    assert re.search(r'pod "test-\d+" deleted', output.stdout)
