"""Scripts that start several servers, or one that takes a single client."""

import pytest

from tests.programs.containers.scenes import Scene, container

TWO = "mkdir /a /b; echo a > /a/index.html; echo b > /b/index.html; "


@pytest.mark.parametrize(
    ("image", "script"),
    (
        ("busybox", "httpd -p 81 -h /a; httpd -f -p 82 -h /b"),
        ("python", "python -m http.server 81 -d /a & python -m http.server 82 -d /b & wait"),
    ),
)
def test_each_server_of_a_script_answers_at_its_port(image, script):
    scene = Scene(container(image, TWO + script), container("busybox", "sleep 999", name="d"))
    assert scene.sh("wget -qO- localhost:82; wget -qO- localhost:81", "d") == "b\na\n"
    assert scene.sh("netstat -ltn | grep -c LISTEN", "d") == "2\n"


def test_a_reload_leaves_the_server_beside_it_alone():
    scene = Scene(container("nginx:alpine", "nc -lk -p 81 > /got & nginx -g 'daemon off;'"))
    scene.sh("sed -i s/80/82/ /etc/nginx/conf.d/default.conf; nginx -s reload")
    assert scene.sh("for port in 80 81 82; do nc -z localhost $port 2> /dev/null; echo $?; done") == "1\n0\n0\n"


@pytest.mark.parametrize(
    ("listener", "kept"),
    (
        ("nc -l -p 81 > /got; echo over >> /got; sleep 999", "one\nover\n"),
        ("nc -l -p 81 | tr a-z A-Z > /got & sleep 999", "ONE\n"),
        ("nc -lk -p 81 > /got", "one\ntwo\n"),
        ("while true; do nc -l -p 81 >> /got; done", "one\ntwo\n"),
    ),
)
def test_netcat_writes_what_it_hears_where_it_is_told(listener, kept):
    scene = Scene(container("busybox", listener))
    scene.sh("for word in one two; do echo $word | nc localhost 81; sleep 1; done")
    assert (scene.sh("cat /got"), scene.log(), scene.restarts()) == (kept, "", "0")


def test_netcat_in_the_background_of_an_exec_keeps_what_it_hears():
    scene = Scene(container("busybox", "sleep 999"))
    assert scene.sh("nc -l -p 81 > /got & sleep 1; echo one | nc localhost 81; sleep 1; cat /got") == "one\n"


def test_a_server_ends_with_its_timeout():
    scene = Scene(container("busybox", "timeout 60 nc -lk -p 81; sleep 999"))
    assert scene.sh("nc -z localhost 81; echo $?; sleep 60") == "0\n"
    assert scene.sh("nc -z localhost 81 2> /dev/null; echo $?") == "1\n"
