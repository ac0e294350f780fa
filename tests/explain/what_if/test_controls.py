"""A field's control follows from its type in the API reference, and each value survives as text."""

import pytest

from k8slab.explain.what_if.controls import control_of
from k8slab.explain.what_if.offered import Offered
from k8slab.kube.api.apps_v1 import Deployment
from k8slab.kube.api.batch_v1 import CronJob
from k8slab.kube.api.core_v1 import Pod, Service


def control(cls, path, value=None):
    return control_of(Offered("a/b", path, value, cls and cls(), None, 0))


@pytest.mark.parametrize(
    ("cls", "path", "value", "kind", "expected"),
    [
        (Pod, "spec.restartPolicy", "Always", "choice", ["Always", "Never", "OnFailure"]),
        (Deployment, "spec.paused", None, "choice", [False, True, None]),
        (Deployment, "spec.replicas", 7, "slider", [0, 6, 7, 8]),
        (Deployment, "spec.strategy.rollingUpdate.maxSurge", "30%", "slider", ["0%", "25%", "30%", "100%"]),
        (Pod, "spec.activeDeadlineSeconds", None, "slider", [None, 0, 600]),
        (Pod, "spec.containers[0].resources.limits.memory", "1G", "slider", ["512Mi", "1G", "1Gi"]),
        (Pod, "spec.containers[0].resources.requests.cpu", "1500m", "slider", ["500m", "1", "1500m", "2"]),
        (None, "--node-monitor-grace-period", "50s", "slider", ["30s", "50s", "1m"]),
        (None, "--unhealthy-zone-threshold", 0.55, "slider", [0.5, 0.55, 0.75]),
        (Service, "spec.ports[0].targetPort", 80, "text", []),
        (Service, "spec.selector", {"app": "web"}, "text", []),
        (Pod, "spec.containers[0].image", "5m", "text", []),
    ],
)
def test_the_control_follows_from_the_type(cls, path, value, kind, expected):
    found = control(cls, path, value)
    values = found.values([value])
    assert found.kind == kind and [one for one in values if one in expected] == expected
    assert [found.parse(found.text(one)) for one in [*values, value]] == [*values, value]


@pytest.mark.parametrize("text", ["123", "true", "* * * * *", "a: b", "1.10", "# 1"])
def test_the_text_of_a_string_field_stays_a_string(text):
    assert control(CronJob, "spec.schedule").parse(text) == text


@pytest.mark.parametrize("value", ["", "null", '"a', " a", None])
def test_a_string_that_would_be_misread_is_quoted(value):
    found = control(Pod, "spec.schedulerName")
    assert found.parse(found.text(value)) == value


def test_other_text_is_yaml():
    found = control(Pod, "spec.tolerations")
    assert found.parse("- {key: a, tolerationSeconds: 5}") == [{"key": "a", "tolerationSeconds": 5}]
    value = [{"value": "true", "timeAdded": "2026-01-01T00:01:10Z"}]
    assert found.parse(found.text(value)) == value
