"""The diagnosis explains the mistakes with built images, and its commands lead to the page that was meant."""

import pytest

from tests.programs.plugins.nodetools.images import SITE, build, sh, with_site

SERVER = 'FROM busybox:1.37\nCOPY index.html /www/\nCMD ["httpd", "-f", "-p", "8080", "-h", "/www"]\n'
NON_ROOT = """--overrides='{"spec":{"securityContext":{"runAsNonRoot":true}}}'"""
REBUILD = "sleep 20; echo -n two > site/index.html; docker build -t $IMAGE site"
DEPLOY = "kubectl create deployment web --image=$IMAGE"
LOAD, PUSH = "kind load docker-image $IMAGE", "docker push $IMAGE"
ALWAYS = "kubectl run web --image=$IMAGE --image-pull-policy=Always"
CASES = {
    "never loaded": ("site:2", SITE, DEPLOY, "neither loaded onto the node `worker-1` nor pushed", "one"),
    "never loaded, and latest": ("site", SITE, DEPLOY, "neither loaded", "one"),
    "never pushed": ("me/site:2", SITE, DEPLOY, "neither loaded", "one"),
    "Always": ("site", SITE, f"{LOAD}; {DEPLOY}", "`imagePullPolicy: Always` makes the kubelet ask", "one"),
    "podman's name": (
        "site:2", SITE, f"podman tag $IMAGE app:1; podman save -o a.tar app:1; kind load image-archive a.tar; "
        f"IMAGE=app:1; {DEPLOY}", "has the image as `localhost/app:1`", "one",
    ),
    "rebuilt": ("site:2", SITE, f"{LOAD}; {DEPLOY}; {REBUILD}", "does not have the new image", "two"),
    "reloaded": ("site:2", SITE, f"{LOAD}; {DEPLOY}; {REBUILD}; {LOAD}", "a new image restarts nothing", "two"),
    "pushed again": ("me/site:2", SITE, f"{PUSH}; {DEPLOY}; {REBUILD}; {PUSH}", "so it does not pull", "two"),
    "not pushed again": ("me/site:2", SITE, f"{PUSH}; {ALWAYS}; {REBUILD}", "still has the old image", "two"),
    "root": ("site:2", SERVER, f"{LOAD}; kubectl run web --image=$IMAGE {NON_ROOT}", "runs as root", "one"),
    "named user": (
        "site:2", SERVER + "USER nobody\n", f"{LOAD}; kubectl run web --image=$IMAGE {NON_ROOT}",
        "gives its user `nobody` by name", "one",
    ),
}  # fmt: skip


@pytest.fixture(scope="module")
def built():
    return with_site()


def broken(built, case):
    image, dockerfile, line, *_ = CASES[case]
    lab = built.fork()
    build(lab, image, dockerfile=dockerfile)
    sh(lab, f"IMAGE={image}; {line}; sleep 20")
    return lab, "deployment/web" if DEPLOY in line else "pod/web"


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("case", CASES)
def test_the_cause_is_named_and_the_fix_works(built, case):
    (lab, target), (_, dockerfile, _, cause, page) = broken(built, case), CASES[case]
    (finding,) = lab.diagnose(target, verify=False).findings
    assert cause in finding.sentence
    assert bool(finding.fix.question) == (page == "two")
    sh(lab, " && ".join((*finding.fix.commands, "sleep 45")))
    address = sh(lab, "kubectl get pods -o jsonpath={..status.podIP}")
    assert sh(lab, f"curl -s {address}:{80 if dockerfile == SITE else 8080}") == page
    assert not lab.diagnose(target, verify=False).findings


@pytest.mark.parametrize(("case", "command"), [("never pushed", "docker push me/site:2"), ("named user", "65534")])
def test_a_trial_verifies_the_fix(built, case, command):
    lab, target = broken(built, case)
    fix = lab.diagnose(target).findings[0].fix
    assert fix.verified
    assert command in fix.commands[0]


def test_a_rebuild_is_only_a_note_while_the_pods_work(built):
    diagnosis = broken(built, "rebuilt")[0].diagnose(verify=False)
    assert not diagnosis.findings
    assert "was rebuilt" in diagnosis.notes[0].sentence


def test_a_placeholder_for_another_tag_of_a_built_image_gets_a_note(built):
    lab = built.fork()
    sh(lab, "kubectl run typo --image=site:v1; kubectl run other --image=example/shop:v1; sleep 20")
    (note,) = lab.diagnose(verify=False).notes
    assert "instead of `site:v1`, because you have built only `site:1`" in note.sentence


@pytest.mark.parametrize(("declared", "is_assumed"), [("", False), ("--port=3000", True)])
def test_an_exposed_port_is_only_assumed_if_the_manifest_declares_another(built, declared, is_assumed):
    lab = built.fork()
    build(lab, "api:1", dockerfile="FROM node:22\nRUN npx tsc\nEXPOSE 8080\n")
    sh(lab, f"kind load docker-image api:1; kubectl run api --image=api:1 {declared}")
    sh(lab, "kubectl expose pod api --port=3000; sleep 20")
    (finding,) = lab.diagnose(verify=False).findings
    assert bool(finding.assumption) == is_assumed


def test_a_rebuild_that_would_end_a_crash_is_a_problem(built):
    lab = built.fork()
    build(lab, "site:2", dockerfile=SITE + 'CMD ["false"]\n')
    sh(lab, "kind load docker-image site:2; kubectl create deployment web --image=site:2; sleep 40")
    build(lab, "site:2")
    assert any("does not have the new image" in one.sentence for one in lab.diagnose(verify=False).findings)
