"""The scan for what looks secret, and the exports that list and mask it."""

import pytest

from k8slab import Lab
from k8slab.cli import main
from k8slab.notebook.export.secret_patterns import suspects
from k8slab.notebook.lab.scenario import find, lab_for, rehearse
from tests.notebook.export.unpacking import all_text

KEY = "-----BEGIN RSA PRIVATE KEY-----\nMIIEowIBAAKCAQEA\nq1w2e3r4+/==\n-----END RSA PRIVATE KEY-----\n"


@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("kubectl run db --env PASSWORD=hunter2 --port=80", "hunter2"),
        ("kubectl set env deploy/db --env=DB_PASS='two words'", "two words"),
        ("kubeadm join 10.0.0.1:6443 --token abcdef.0123456789abcdef", "abcdef.0123456789abcdef"),
        ("helm install db ./db --set auth.rootPassword=s3,auth.user=me", "s3"),
        ("env:\n- name: API_KEY\n  value: abc\n- name: USER\n  value: me", "abc"),
        ('{"name": "GITHUB_TOKEN", "value": "abc"}', "abc"),
        ("    Environment:\n      MYSQL_ROOT_PASSWORD:  abc\n", "abc"),
        ("curl -H 'Authorization: Bearer a.b-c' web", "a.b-c"),
        ("eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln\n", "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln"),
        ("psql postgres://me:abc@db/shop", "abc"),
        ("mysql -h db -uroot -pabc shop", "abc"),
        (KEY, "MIIEowIBAAKCAQEA\nq1w2e3r4+/=="),
        ("kubectl create token builder; kubectl get secret db --token=$TOKEN", None),
        ("automountServiceAccountToken: false\nsecret:\n  secretName: db\npassword:  12 bytes", None),
        ("- name: PASSWORD\n  valueFrom: {secretKeyRef: {name: db, key: password}}", None),
        ("event/broken.1886725ece4acfc0", None),
        ("error: failed to create secret: forbidden; PWD=/root", None),
    ],
)
def test_what_looks_secret(text, value):
    assert [text[one.start : one.end] for one in suspects(text)] == ([value] if value else [])


def test_a_scenario_lists_and_masks_secrets_and_still_plays(tmp_path, capsys):
    lab = Lab(workers=1)
    lab.kubectl("create secret generic db --from-literal=user=secret", echo=False)
    lab.apply("{apiVersion: v1, kind: Secret, metadata: {name: api}, data: {a: czNjcjN0LXZhbHVl}}", echo=False)
    lab.kubectl("run web --image=nginx --env PASSWORD=hunter2", echo=False)
    lab.kubectl("create configmap copy --from-literal=old=hunter2", echo=False)
    text = lab.export(tmp_path / "demo.yaml").read_text()
    listed = capsys.readouterr().out
    assert listed.splitlines()[1:] == [
        "  a Secret's value in step 1",
        "  a Secret's value in step 2",
        "  the value of PASSWORD in step 2",
        "  a value that looks secret in another command in step 2",
    ]
    assert not any(value in text + listed for value in ("hunter2", "czNjcjN0", "user=secret"))
    scenario = find(tmp_path / "demo.yaml")
    rehearse(again := lab_for(scenario, Lab), scenario)
    assert [one.metadata.name for one in again.list("secrets", "default")] == ["api", "db"]
    assert again.get("pod/web").spec.containers[0].env[0].value == "redacted"
    assert "PASSWORD=hunter2" in lab.export(tmp_path / "demo.yaml", mask=False).read_text()
    assert "are not masked:\n  a Secret's value" in capsys.readouterr().out


def test_a_replay_masks_commands_and_their_output_unless_told_not_to(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    run, show = "kubectl run web --image=nginx --env PASSWORD=hunter2", "kubectl exec web -- printenv PASSWORD"
    steps = f"[{{do: {run}, wait: 9s}}, {{do: {show}}}]"
    (tmp_path / "mine.yaml").write_text(f"title: Mine\nlab: {{workers: 1}}\nsteps: {steps}")
    assert main(["export", "mine.yaml"]) == 0
    assert "  the value of PASSWORD in slide 1\n" in capsys.readouterr().out
    assert "hunter2" not in all_text((tmp_path / "mine.html").read_text())
    assert main(["export", "mine.yaml", "--no-mask"]) == 0
    assert all_text((tmp_path / "mine.html").read_text()).count("hunter2") == 2
