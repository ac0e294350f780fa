"""Servers with few rights, and what nginx' image does before its server starts."""

import pytest

from tests.programs.containers.scenes import Scene, container, mounts

READ_ONLY, USER = {"readOnlyRootFilesystem": True}, {"runAsUser": 1000}
CACHE = "/var/cache/nginx"


@pytest.mark.parametrize(
    ("image", "rights", "places"),
    (
        ("nginx", READ_ONLY, {"a": CACHE, "b": "/var/run"}),
        ("nginx:alpine", {**READ_ONLY, **USER}, {"a": CACHE, "b": "/run"}),
        ("nginxinc/nginx-unprivileged", READ_ONLY, {"a": "/tmp"}),
        ("httpd", READ_ONLY, {"a": "/usr/local/apache2/logs"}),
    ),
)
def test_volumes_let_it_start_and_the_rest_stays_read_only(image, rights, places):
    scene = Scene(container(image, securityContext=rights, **mounts(**places)))
    assert scene.restarts() == "0"
    assert "Read-only file system" in scene.sh("touch /x")


@pytest.mark.parametrize(
    ("image", "rights", "places", "complaint"),
    (
        ("nginx", READ_ONLY, {"a": CACHE}, 'open() "/run/nginx.pid" failed (30: Read-only file system)'),
        ("nginx", USER, {"a": CACHE}, 'open() "/run/nginx.pid" failed (13: Permission denied)'),
        ("nginx", USER, {"a": "/run"}, f'mkdir() "{CACHE}/client_temp" failed (13: Permission denied)'),
        ("nginx", {"capabilities": {"drop": ["ALL"]}}, {}, f'chown("{CACHE}/client_temp", 101) failed (1: Operation'),
        ("httpd", READ_ONLY, {}, "AH00099: could not create /usr/local/apache2/logs/httpd.pid"),
    ),
)
def test_it_says_what_it_may_not_do(image, rights, places, complaint):
    scene = Scene(container(image, securityContext=rights, **mounts(**places)))
    assert complaint in scene.log()
    assert scene.restarts() != "0"


@pytest.mark.parametrize("image", ["nginx", "nginx:alpine", "nginxinc/nginx-unprivileged"])
def test_templates_get_the_values_of_variables(image):
    files = {"default.conf.template": 'server { listen ${PORT}; return 200 "at $uri"; }'}
    own = container(image, env=[{"name": "PORT", "value": "8081"}], **mounts(files="/etc/nginx/templates"))
    assert Scene(own, files=files).sh("curl -s localhost:8081/a") == "at /a"


@pytest.mark.parametrize(("mode", "said"), ((0o755, "\nprepared\n"), (0o644, "40-own.sh, not executable\n")))
def test_scripts_of_the_entrypoint_run_where_they_may(mode, said):
    files = {"40-own.sh": "#!/bin/sh\necho prepared\n"}
    assert said in Scene(container("nginx", **mounts(files="/docker-entrypoint.d")), files=files, mode=mode).log()


def multitool(**env):
    return container("wbitt/network-multitool", env=[{"name": name, "value": value} for name, value in env.items()])


def test_the_multitool_makes_way_for_a_server_beside_it():
    scene = Scene(container("nginx", name="web"), multitool(HTTP_PORT="8080", HTTPS_PORT="11443"))
    assert scene.restarts() == "0 0"
    for address in ("http://localhost:8080", "https://localhost:11443"):
        assert " - HTTP: 8080 , HTTPS: 11443 " in scene.sh(f"curl -sk {address}")
    assert "[notice]" not in scene.log()


@pytest.mark.parametrize(("flag", "said"), (("-tls1", "alert protocol version"), ("-tls1_2", "version: TLSv1.2\n")))
def test_a_client_speaks_the_version_of_tls_that_it_is_told(flag, said):
    assert said in Scene(multitool()).sh(f"openssl s_client -connect localhost:443 -brief {flag}")


def test_a_proxy_tells_the_length_of_a_page_that_it_does_not_send():
    servers = "server { listen 81; return 200 four; } server { location / { proxy_pass http://127.0.0.1:81; } }"
    scene = Scene(container("nginx", **mounts(files="/etc/nginx/conf.d")), files={"a.conf": servers})
    assert "Content-Length: 4" in scene.sh("curl -sI localhost")


def test_nginx_tells_of_its_start_at_the_level_of_its_image():
    assert "start worker processes" in Scene(container("nginx", "echo first; nginx -g 'daemon off;'")).log()


@pytest.mark.parametrize("image", ["wbitt/network-multitool:openshift-extra", "praqma/network-multitool:openshift"])
@pytest.mark.parametrize(("more", "user"), (({}, "1001"), ({"runAsUser": 100680}, "100680")))
def test_the_multitool_for_openshift_needs_no_root(image, more, user):
    rights = {"runAsNonRoot": True, "capabilities": {"drop": ["ALL"]}, **more}
    scene = Scene(container(image, securityContext=rights))
    assert scene.sh("id -u") == f"{user}\n"
    for address in ("http://localhost:1180", "https://localhost:11443"):
        assert " - HTTP: 1180 , HTTPS: 11443" in scene.sh(f"curl -sk {address}")


def test_an_image_that_is_only_called_nginx_lives_without_capabilities():
    scene = Scene(container("cgr.dev/chainguard/nginx", securityContext={"capabilities": {"drop": ["ALL"]}}))
    assert scene.restarts() == "0"


APPENDING = ["redis-server", "--appendonly", "yes"]


@pytest.mark.parametrize(
    ("image", "args", "places", "complaint"),
    (
        ("postgres:17", None, {"a": "/tmp"}, 'lock file "/var/run/postgresql/.s.PGSQL.5432.lock": Read-only file'),
        ("postgres:17", None, {"a": "/run/postgresql"}, ""),
        ("postgres:17", ["-c", "unix_socket_directories=/tmp"], {"a": "/tmp"}, ""),
        ("mysql:8", None, {"a": "/var/run/mysqld"}, "Can't create/write to file '/tmp/"),
        ("mysql:8", None, {"a": "/tmp"}, "Could not create unix socket lock file /var/run/mysqld/mysqld.sock.lock."),
        ("mysql:8", None, {"a": "/tmp", "b": "/var/run"}, ""),
        ("mariadb", None, {"a": "/tmp"}, "Bind on unix socket: Read-only file system"),
        ("redis:8", APPENDING, {}, "Can't open or create append-only dir appendonlydir: Read-only file system"),
        ("redis:8", APPENDING, {"a": "/data"}, ""),
        ("redis:7", APPENDING, {}, ""),
        ("redis:8", None, {}, ""),
    ),
)
def test_databases_need_places_to_write(image, args, places, complaint):
    env = [{"name": name, "value": "secret"} for name in ("POSTGRES_PASSWORD", "MYSQL_ROOT_PASSWORD")]
    scene = Scene(container(image, args=args, env=env, securityContext=READ_ONLY, **mounts(**places)))
    assert complaint in scene.log()
    assert (scene.restarts() != "0") == bool(complaint)
