"""Sample applications of courses: their parts find each other and their databases."""

import json

import pytest

from k8slab import Lab

PODS = {
    "front-end": ("weaveworksdemos/front-end:0.3.12", 80, 8079),
    "catalogue": ("weaveworksdemos/catalogue:0.3.5", 80, 80),
    "catalogue-db": ("weaveworksdemos/catalogue-db:0.3.0 --env=MYSQL_ROOT_PASSWORD=fake_password", 3306, 3306),
    "yelb-ui": ("mreferre/yelb-ui:0.10", 80, 80),
    "yelb-appserver": ("mreferre/yelb-appserver:0.7", 4567, 4567),
    "yelb-db": ("mreferre/yelb-db:0.6", 5432, 5432),
    "redis-server": ("redis:4.0.2", 6379, 6379),
    "book": ("nigelpoulton/k8sbook:1.0", 8080, 8080),
    "enterprise": ("nigelpoulton/k8sbook:text-dev", 8080, 8080),
    "webapp": ("kodekloud/simple-webapp:blue", 8080, 8080),
}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.kubectl("run client --image=curlimages/curl -- sleep 1d", echo=False)
    for name, (image, port, target) in PODS.items():
        lab.kubectl(f"run {name} --image={image} --port={target}", echo=False)
        lab.kubectl(f"expose pod {name} --port={port} --target-port={target}", echo=False)
    lab.run("3m")
    return lab


def asked(lab, url):
    return lab.kubectl(f"exec client -- curl -s {url}", echo=False).stdout


def test_sock_shop_sells_what_its_database_holds(lab):
    socks = json.loads(asked(lab, "front-end/catalogue"))
    assert len(socks) == 10
    assert [socks[0][key] for key in ("name", "price", "count")] == ["Holy", 99.99, 1]
    assert {*socks[0]["tag"]} == {"action", "magic"}
    assert json.loads(asked(lab, "'front-end/catalogue/size?tags=geek'")) == {"size": 2, "err": None}
    assert "magic" in json.loads(asked(lab, "front-end/tags"))["tags"]
    assert json.loads(asked(lab, "front-end/catalogue/nope"))["status_code"] == 404
    assert "<title>WeaveSocks</title>" in asked(lab, "front-end")
    sql = "exec catalogue-db -- mysql -uroot -pfake_password socksdb -Ne 'update sock set count = 5'"
    lab.kubectl(sql, echo=False)
    assert {sock["count"] for sock in json.loads(asked(lab, "catalogue/catalogue"))} == {5}


def test_yelb_counts_votes_and_views(lab):
    assert asked(lab, "yelb-ui/api/ihop") == "1"
    assert {"name": "ihop", "value": 1} in json.loads(asked(lab, "yelb-ui/api/getvotes"))
    assert [asked(lab, "yelb-ui/api/pageviews") for _ in range(2)] == ["1", "2"]
    assert json.loads(asked(lab, "yelb-ui/api/getstats")) == {"hostname": "yelb-appserver", "pageviews": 2}
    assert "<title>Yelb</title>" in asked(lab, "yelb-ui")


def test_pages_of_books_and_courses(lab):
    assert asked(lab, "book:8080").startswith("<html><head><title>K8s rocks!</title>")
    assert asked(lab, "enterprise:8080") == "Hello from the DEV Namespace!\nHostname: enterprise\n"
    assert "background: blue" in asked(lab, "webapp:8080")


def test_applications_say_that_their_database_is_gone(lab):
    lab = lab.fork()
    lab.kubectl("delete pod catalogue-db yelb-db", echo=False)
    lab.run("1m")
    assert json.loads(asked(lab, "front-end/catalogue"))["error"] == "database connection error"
    assert [each["status"] for each in json.loads(asked(lab, "catalogue/health"))["health"]] == ["OK", "err"]
    assert "Internal Server Error" in asked(lab, "yelb-ui/api/getvotes")


VENDORS = {
    "ghcr.io/azure-samples/aks-store-demo/order-service:2.1.0 /health": '{"status":"ok","version":"2.1.0"}',
    "ghcr.io/azure-samples/aks-store-demo/store-front /": "<title>store-front</title>",
    "public.ecr.aws/aws-containers/retail-store-sample-catalog:1.2.1 /catalog/products": '"name":"Pocket Watch"',
    "public.ecr.aws/aws-containers/retail-store-sample-cart:1.2.1 /actuator/health/readiness": '{"status":"UP"}',
    "public.ecr.aws/aws-containers/ecsdemo-nodejs /": "Node.js backend: Hello! from 10.244.",
    "docker.l5d.io/buoyantio/emojivoto-web:v11 /": "<title>Emoji Vote</title>",
    "gcr.io/bank-of-anthos-ci/userservice:v0.6.5 --env=VERSION=v0.6.5 /version": "v0.6.5",
    "argoproj/rollouts-demo:yellow /color": '"yellow"',
    "istio/examples-helloworld-v2:1.0 /hello": "Hello version: v2, instance: vendor-8",
    "ghcr.io/knative/helloworld-go --env=TARGET=you /": "Hello you!",
    "ghcr.io/podtato-head/podtato-server:v0.2.7 /": "Version: 0.2.7",
}
"""What parts of vendors' applications answer to `curl`."""


def test_parts_of_vendors_applications_answer_as_theirs_do():
    lab = Lab(workers=2)
    lab.kubectl("run client --image=curlimages/curl -- sleep 1d", echo=False)
    for number, asked_for in enumerate(VENDORS):
        lab.kubectl(f"run vendor-{number} --image={asked_for.rpartition(' ')[0]}", echo=False)
    assert lab.run_until_ready("5m")
    lab.run("10s")
    for number, (asked_for, text) in enumerate(VENDORS.items()):
        name = f"vendor-{number}"
        port = lab.images[asked_for.partition(" ")[0]].program.ports[0]
        address = lab.get(f"pod/{name}").status.podIP
        assert text in asked(lab, f"{address}:{port}{asked_for.rpartition(' ')[2]}")
