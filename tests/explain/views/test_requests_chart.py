"""The chart of response times."""

from k8slab import Lab
from k8slab.explain.views.charts.requests import requests_chart


def test_no_request_is_shown_before_its_client_existed():
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx:1.29")
    lab.kubectl("expose deployment web --port=80")
    lab.run("50s")
    lab.kubectl("run load --image=busybox:1.36 -- sh -c 'while sleep 0.1; do wget -q -O- http://web; done'")
    for _ in range(2):
        lab.run("40s")
        assert 50 < min(time for line in requests_chart(lab.cluster).lines for time, _ in line.points) < 60
