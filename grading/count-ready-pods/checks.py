"""Hidden checks: each requirement on its own cluster, and the stress test."""

from public_checks import expect_namespaces, expect_only_changes, expect_only_ready, started, survives  # noqa: F401

from k8slab.course.stages.component_checks import component_check


@component_check("Only ready Pods that are not terminating count")
def only_ready(case):
    expect_only_ready(case, started(case))


@component_check("Each namespace has its own number")
def namespaces(case):
    expect_namespaces(case, started(case))


@component_check("A number is printed only when it changes")
def only_changes(case):
    expect_only_changes(case, started(case))
