"""Volume mounts behave like bind mounts: subPaths, second and nested mounts, modes and owners."""

import pytest

EMPTY = [{"name": "data", "emptyDir": {}}, {"name": "other", "emptyDir": {}}]
CONFIG = "{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {key: old}}"


def at(path, name="data", **fields):
    return {"name": name, "mountPath": path, **fields}


def shell(script, *mounts, name="main", **fields):
    image = {"image": "busybox", "imagePullPolicy": "IfNotPresent"}
    return {"name": name, **image, "command": ["sh", "-c", script], "volumeMounts": list(mounts), **fields}


def start(bench, *containers, **spec):
    bench.pod(**{"containers": list(containers), "volumes": EMPTY, "restartPolicy": "Never", **spec})
    bench.run(10)


def words(bench, *containers, **spec):
    """Run a Pod, and return the words in the log of its container `main`."""
    start(bench, *containers, **spec)
    return bench.kubelet.logs("default", "web", "main").split()


def state(bench):
    return bench.get().status.containerStatuses[0].state


def test_a_second_mount_shows_contents_modes_and_removals(bench):
    script = (
        "echo hi >/a/f; chmod 600 /a/f; chown 7 /a/f; cat /b/f; stat -c %a:%u /b/f; rm /b/f 2>&-; ls /a; rm /a/f; ls /b"
    )
    assert words(bench, shell(script, at("/a"), at("/b", readOnly=True))) == ["hi", "600:7", "f"]


def test_a_second_mount_does_not_undo_the_writes_of_an_init_container(bench):
    first = shell("touch /a/one /b/two", at("/a"), at("/b"), name="init")
    assert words(bench, shell("ls /c", at("/c")), initContainers=[first]) == ["one", "two"]


def test_overlapping_host_paths_show_the_same_files(bench):
    volumes = [{"name": "data", "hostPath": {"path": "/srv/x"}}, {"name": "other", "hostPath": {"path": "/srv/x/y"}}]
    main = shell("echo 1 >/b/f; cat /a/y/f; echo 2 >/a/y/f; cat /b/f", at("/a"), at("/b", "other"))
    assert words(bench, main, volumes=volumes) == ["1", "2"]
    assert bench.kubelet.files["/srv/x/y/f"] == "2\n"


@pytest.mark.parametrize("part", [{"subPath": "x/y"}, {"subPath": "./x//y/"}, {"subPathExpr": "$(TOP)/y"}])
def test_a_sub_path_is_created_with_the_mode_of_its_volume(bench, part):
    later = shell("true", at("/part", **part), name="later", env=[{"name": "TOP", "value": "x"}])
    main = shell("sleep 3; stat -c %a:%g /a/x /a/x/y", at("/a"))
    assert words(bench, main, later, securityContext={"fsGroup": 9}) == ["2777:9", "2777:9"]


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("/tmp", "error SubPath `/tmp` must not be an absolute path"),
        ("x/..", "unable to provision SubPath `x/..`: must not contain '..'"),
        ("link", 'failed to prepare subPath for volumeMount "data" of container "main"'),
    ],
)
def test_a_sub_path_cannot_leave_its_volume(bench, value, message):
    main = shell("true", at("/a", subPathExpr="$(PART)"), env=[{"name": "PART", "value": value}])
    start(bench, main, initContainers=[shell("ln -s /bin /a/link", at("/a"), name="init")])
    assert (state(bench).waiting.reason, state(bench).waiting.message) == ("CreateContainerConfigError", message)


@pytest.mark.parametrize("part", ["f", "link"])
def test_writes_to_a_file_sub_path_reach_the_volume(bench, part):
    first = shell("echo 1 >/a/f; ln -s f /a/link", at("/a"), name="first")
    second = shell("echo 2 >>/file", at("/file", subPath=part), name="second")
    assert words(bench, shell("cat /a/f", at("/a")), initContainers=[first, second]) == ["1", "2"]


def test_tail_follows_a_file_through_a_sub_path(bench):
    writer = shell("touch /p/log; sleep 3; echo line >>/p/log; sleep 99", at("/p", subPath="x"), name="writer")
    assert words(bench, writer, shell("tail -f /a/x/log", at("/a"))) == ["line"]


def test_a_nested_mount_hides_the_outer_volume_and_leaves_only_its_mount_point(bench):
    first = shell("mkdir /a/in; touch /a/in/hidden", at("/a"), name="first")
    second = shell("ls /a/in >/a/seen; touch /a/in/f", at("/a"), at("/a/in", "other"), at("/a/new", "other"), name="b")
    found = words(
        bench, shell("cd /a; cat seen; find * /b/*", at("/a"), at("/b", "other")), initContainers=[first, second]
    )
    assert found == ["in", "in/hidden", "new", "seen", "/b/f"]


def test_a_restart_renews_a_config_map_sub_path(bench):
    config = bench.apply(CONFIG)
    volumes = [{"name": "data", "configMap": {"name": "config"}}]
    start(bench, shell("cat /f; echo; sleep 120", at("/f", subPath="key")), volumes=volumes, restartPolicy="Always")
    bench.client.update(config.replace(data={"key": "new"}))
    bench.run(130)
    assert bench.kubelet.logs("default", "web") == "new\n"


def test_a_volume_hides_the_directories_and_files_of_the_image(bench):
    main = shell("find /var /usr/lib -mindepth 1", at("/var"), at("/usr/lib", "other"), image="debian:12")
    assert words(bench, main) == []


def test_the_nodes_tmp_is_writable_for_every_user(bench):
    volumes = [{"name": "data", "hostPath": {"path": "/tmp"}}]
    assert words(bench, shell("stat -c %a /a", at("/a")), volumes=volumes) == ["1777"]


@pytest.mark.parametrize(
    ("context", "expected"),
    [({}, "400:0:0 644:0:0"), ({"runAsUser": 7}, "400:0:0 600:7:0"), ({"fsGroup": 9}, "440:0:9 640:0:9")],
)
def test_modes_and_owners_in_a_projected_volume(bench, context, expected):
    bench.apply("{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}")
    item = {"path": "name", "mode": 0o400, "fieldRef": {"fieldPath": "metadata.name"}}
    sources = [{"downwardAPI": {"items": [item]}}, {"serviceAccountToken": {"path": "token"}}]
    spec = {"volumes": [{"name": "data", "projected": {"sources": sources}}], "serviceAccountName": "robot"}
    main = shell("stat -L -c %a:%u:%g /a/name /a/token", at("/a"))
    assert words(bench, main, securityContext=context, **spec) == expected.split()


def test_any_user_can_write_a_custom_termination_message_file(bench):
    context = {"runAsUser": 7, "readOnlyRootFilesystem": True}
    start(bench, shell("printf bye >/no/where", terminationMessagePath="/no/where", securityContext=context))
    assert state(bench).terminated.message == "bye"


@pytest.mark.parametrize(
    ("script", "expected"),
    [("printf bye", "bye"), ("echo bye", "bye\n"), ("printf %5000s end >/dev/termination-log", "end".rjust(4096))],
    ids=["no newline", "newline", "long"],
)
def test_the_termination_message_is_the_exact_end_of_the_output(bench, script, expected):
    start(bench, shell(f"{script}; false", terminationMessagePolicy="FallbackToLogsOnError"))
    assert state(bench).terminated.message == expected


def test_a_new_sub_path_gets_the_sticky_bit_of_a_tmpfs(bench):
    volumes = [{"name": "data", "emptyDir": {"medium": "Memory"}}]
    main = shell("stat -c %a:%g /a", at("/a", subPath="new"))
    assert words(bench, main, volumes=volumes, securityContext={"fsGroup": 123}) == ["3777:123"]
