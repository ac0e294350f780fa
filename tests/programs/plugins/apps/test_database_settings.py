"""WordPress uses its database name, and Grafana says that its database is not simulated."""

import pytest

from k8slab import Lab


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    settings = "ROOT_PASSWORD=pw DATABASE=blog USER=writer PASSWORD=pw"
    variables = " ".join(f"--env=MYSQL_{one}" for one in settings.split())
    lab.kubectl(f"run mysql --image=mysql:8.4 --port=3306 --expose {variables}", echo=False)
    lab.run("2m")
    return lab


def started(lab, image, prefix, settings):
    lab = lab.fork()
    lab.kubectl(f"run app --image={image} " + " ".join(f"--env={prefix}{one}" for one in settings.split()), echo=False)
    lab.run("1m")
    return lab


@pytest.mark.parametrize(
    ("tag", "settings", "status"),
    [
        ("6.8", "USER=writer NAME=blog", "302"),
        ("6.8", "USER=writer NAME=absent", "500"),
        ("6.8", "USER=writer NAME=mysql", "500"),
        ("6.8", "USER=root", "500"),
        ("4.8-apache", "USER=root", "302"),
    ],
)
def test_wordpress_needs_its_database_unless_an_old_image_creates_it(lab, tag, settings, status):
    lab = started(lab, f"wordpress:{tag}", "WORDPRESS_DB_", f"PASSWORD=pw {settings}")
    assert lab.kubectl("exec app -- curl -s -o /dev/null -w %{http_code} localhost", echo=False).stdout == status


@pytest.mark.parametrize(
    ("settings", "is_told"), [("", False), ("TYPE=sqlite3", False), ("TYPE=mysql", True), ("URL=mysql://mysql/a", True)]
)
def test_grafana_says_that_an_external_database_is_not_simulated(lab, settings, is_told):
    log = started(lab, "grafana/grafana", "GF_DATABASE_", settings).kubectl("logs app", echo=False).stdout
    assert ("database is not simulated" in log) == is_told and "HTTP Server Listen" in log


def test_mysql_names_an_option_that_it_does_not_know():
    lab = Lab(workers=1)
    lab.kubectl("run db --image=mysql:8 --env=MYSQL_ROOT_PASSWORD=x -- --max-conections=9 --read-only", echo=False)
    lab.run("90s")
    assert "ignores these arguments: --max-conections\n" in lab.kubectl("logs db", echo=False).stdout
