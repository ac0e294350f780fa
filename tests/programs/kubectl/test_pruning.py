"""Manifests chosen by label, and `--prune`: what was applied once and is no longer among them."""

from __future__ import annotations

import pytest

ITEM = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, labels: {set: %s}}\n"
FIRST, SECOND = ITEM % ("first", "pair"), ITEM % ("second", "pair")
ONLY = "--prune-allowlist=core/v1/ConfigMap"


@pytest.fixture
def applied(kubectl):
    kubectl("create configmap bystander")
    kubectl("label cm bystander set=pair")
    kubectl("apply -f -", FIRST + "---\n" + SECOND + "---\n" + ITEM % ("third", "other"))
    return kubectl


def test_what_is_left_over_goes(applied):
    assert applied(f"apply -f - --prune -l set=pair {ONLY} --dry-run=server", FIRST).stdout == (
        "configmap/first unchanged (server dry run)\nconfigmap/second pruned (server dry run)\n"
    )
    done = applied(f"apply -f - --prune -l set=pair {ONLY}", FIRST)
    assert (done.stdout, done.stderr) == ("configmap/first unchanged\nconfigmap/second pruned\n", "")
    # What was never applied stays, as does what has other labels.
    assert applied("get cm -o name").stdout == "configmap/bystander\nconfigmap/first\nconfigmap/third\n"


def test_without_a_list_the_usual_kinds_are_looked_through(applied):
    applied("apply -f -", "apiVersion: v1\nkind: Secret\nmetadata: {name: old, labels: {set: pair}}\n")
    done = applied("apply -f - --prune -l set=pair", FIRST)
    assert done.stdout == "configmap/first unchanged\nconfigmap/second pruned\nsecret/old pruned\n"
    assert "Deprecated: kubectl apply will no longer prune non-namespaced resources by default" in done.stderr


def test_nothing_is_pruned_where_something_failed(applied):
    done = applied(f"apply -f - --prune --all {ONLY}", FIRST + "---\n" + ITEM % ("Bad_Name", "pair"))
    assert done.exit_code == 1 and done.stdout == "configmap/first unchanged\n"


def test_diff_shows_what_would_go(applied):
    done = applied(f"diff -f - --prune -l set=pair {ONLY}", FIRST)
    assert done.stdout.startswith("diff -u -N /tmp/LIVE/v1.ConfigMap.default.second ")
    assert "\n-  name: second\n" in done.stdout and done.exit_code == 1


@pytest.mark.parametrize(
    ("flags", "message"),
    [
        ("--prune", "all resources selected for prune without explicitly passing --all."),
        ("--prune --applyset=pair", "k8slab: --applyset is not simulated"),
        ("--prune --all -l a=b", "cannot set --all and --selector at the same time"),
        (
            "--prune --all --server-side",
            "--prune is in alpha and doesn't currently work on objects created by server-s",
        ),
        ("--prune --all --prune-allowlist=v1/Pod", "invalid GroupVersionKind format: v1/Pod, please follow <group/ver"),
        ("--prune --all --prune-allowlist=core/v1/No", 'no matches for kind "No" in version "v1"'),
        ("-l 'a b'", 'the provided selector "a b" is not valid: unable to parse requirement: '),
    ],
)
def test_refused(applied, flags, message):
    done = applied(f"apply -f - {flags}", FIRST)
    assert done.stderr.startswith(f"error: {message}") and not done.stdout


def test_labels_choose_among_manifests(applied):
    both = FIRST + "---\n" + ITEM % ("third", "other")
    assert applied("label -f - -l set=other x=y", both).stdout == "configmap/third labeled\n"
    assert applied("get -f - -l x=y -o name", both).stdout == "configmap/third\n"
    assert applied("delete -f - -l set=none", both).stdout == "No resources found\n"
    assert applied("delete -f - -l set=other", both).stdout == 'configmap "third" deleted from default namespace\n'
    assert applied("apply -f - -l set=none", both).stderr == "error: no objects passed to apply\n"


def test_help_says_that_apply_sets_are_not_simulated(applied):
    assert "--applyset='':\n\tNot simulated." in applied("apply --help").stdout
