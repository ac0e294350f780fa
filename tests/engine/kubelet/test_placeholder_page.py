"""A placeholder's page shows the container's configuration, and never the value of a Secret."""

from itertools import combinations

import pytest

from k8slab import Lab
from k8slab.programs.containers.placeholder_page import hue
from tests.engine.cluster.persistence.test_nothing_lost import from_state

APP = """
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {colour: teal, shared: public, page: "<img id=mine>"}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: horse-1, shared: horse-2}
---
apiVersion: v1
kind: Service
metadata: {name: app}
spec: {type: NodePort, selector: {app: app}, ports: [{port: 3000}]}
---
apiVersion: v1
kind: Pod
metadata: {name: app, labels: {app: app}}
spec:
  volumes:
  - {name: settings, configMap: {name: settings, defaultMode: 0400}}
  - {name: login, secret: {secretName: login}}
  - {name: both, projected: {sources: [{configMap: {name: settings}}, {secret: {name: login}}]}}
  - {name: scratch, emptyDir: {}}
  initContainers:
  - name: copy
    image: busybox
    command: [sh, -c, "echo \\"KEY='$(cat /login/password)'\\" > /scratch/env"]
    volumeMounts: [{name: login, mountPath: /login}, {name: scratch, mountPath: /scratch}]
  containers:
  - name: app
    image: example/app:v2
    args: ["--url=$(URL)", "--shared=$(shared)", "--colour=$(colour)"]
    envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login}}]
    env:
    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: login, key: password}}}
    - {name: URL, value: "db://me:$(PASSWORD)@db"}
    - {name: password, valueFrom: {configMapKeyRef: {name: missing, key: a, optional: true}}}
    - {name: COPIED, valueFrom: {fileKeyRef: {volumeName: scratch, path: env, key: KEY}}}
    - {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    volumeMounts:
    - {name: settings, mountPath: /config}
    - {name: login, mountPath: /config/page}
    - {name: settings, mountPath: /fixed, subPath: colour}
    - {name: both, mountPath: /both}
    - {name: scratch, mountPath: /scratch}
"""
PAGE = """
Arguments:
  --url=db://me:<hidden: Secret login>@db
  --shared=<hidden: Secret login>
  --colour=teal

Variables:
  colour=teal
  shared=<hidden: Secret login>
  page=<img id=mine>
  password=<hidden: Secret login>
  PASSWORD=<hidden: Secret login>
  URL=db://me:<hidden: Secret login>@db
  COPIED=<hidden: file env>
  NAME=app

Mounted Secrets:
  login at /config/page
  login at /both

ConfigMap files:
  /config/colour
    teal
  /config/shared
    public
  /fixed
    teal
  /both/colour
    teal
  /both/page
    <img id=mine>
"""


@pytest.fixture(scope="module")
def app():
    lab = Lab(workers=1)
    lab.apply(APP, echo=False)
    lab.run("30s")
    return lab


def page(lab):
    return lab.cluster.cni.request(lab.get("pod/app").status.podIP, 3000)[1]


def test_the_page_shows_what_arrived_without_secrets(app):
    assert page(app).split("\n", 4)[4] == PAGE
    assert "COPIED=horse-1" in app.fork().kubectl("exec app -- env", echo=False).stdout


def test_files_follow_an_update_but_variables_and_sub_paths_do_not(app):
    lab = app.fork()
    lab.kubectl("""patch configmap settings -p '{"data": {"colour": "plum", "new": "key"}}'""", echo=False)
    lab.kubectl("""patch secret login -p '{"stringData": {"page": "horse-3", "shared": null}}'""", echo=False)
    assert page(from_state(lab)) == page(app)
    lab.run("2m")
    text = page(lab)
    for part in ("colour=teal", "/config/colour\n    plum", "/both/new\n    key", "/fixed\n    teal"):
        assert part in text
    assert "horse" not in text and "/both/page" not in text and page(from_state(lab)) == text


def test_the_browser_gets_a_card_in_which_the_users_text_stays_text(app):
    card = app.fork().browser("svc/app").page
    assert card.title == "example/app:v2" and f"hsl({hue('v2')}," in card.document.html
    assert "Pod: app" in card.text and "page=<img id=mine>" in card.text
    assert "<img" not in card.body and "horse" not in card.body


def test_the_size_is_limited():
    lab = Lab(workers=1)
    data = {f"key{number:03}": "x" * 1200 for number in range(200)}
    big = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "big"}, "data": data}
    container = {"name": "app", "image": "example/app", "envFrom": [{"configMapRef": {"name": "big"}}]}
    container["volumeMounts"] = [{"name": "big", "mountPath": "/big"}]
    spec = {"containers": [container], "volumes": [{"name": "big", "configMap": {"name": "big"}}]}
    lab.apply([big, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec}], echo=False)
    lab.run("20s")
    assert len(page(lab)) < 30_000 and "and 150 more" in page(lab) and "and 188 more" in page(lab)


@pytest.mark.parametrize(
    "tags", ["v1 v2 v3 1.0 1.1", "1.0 1.1 1.2 2.0", "1.0.0 1.0.1 1.0.2 1.1.0", "build-7 build-8", "blue green canary"]
)
def test_tags_that_follow_each_other_have_distant_hues(tags):
    assert all(50 <= (first - second) % 360 <= 310 for first, second in combinations(map(hue, tags.split()), 2))


def test_a_tag_that_names_a_colour_has_it():
    assert 200 <= hue("blue") == hue("2.0-blue") <= 240 and 100 <= hue("green") <= 140
