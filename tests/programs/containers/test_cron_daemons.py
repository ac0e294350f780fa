"""Servers that run commands at times of day, in the background of a container's own script."""

from k8slab import Lab

PODS = """
apiVersion: v1
kind: Pod
metadata: {name: alpine}
spec:
  containers:
  - name: main
    image: alpine
    command: [sh, -c, "echo '* * * * * echo told >> /tmp/log' | crontab -; touch /tmp/log; crond && tail -f /tmp/log"]
---
apiVersion: v1
kind: Pod
metadata: {name: debian}
spec:
  containers:
  - name: main
    image: debian
    command:
    - bash
    - -c
    - |
      apt-get update && apt-get install -y cron >/dev/null
      echo '*/2 * * * * root echo told >> /tmp/log' > /etc/cron.d/job
      touch /tmp/log; cron && tail -f /tmp/log
"""


def test_tables_are_run_while_the_script_does_something_else():
    lab = Lab()
    lab.apply(PODS, echo=False)
    lab.run("30m")
    told = {name: lab.kubectl(f"logs {name}", echo=False).text.count("told\n") for name in ("alpine", "debian")}
    assert told == {"alpine": 30, "debian": 15}
    assert lab.kubectl("exec alpine -- wc -l /tmp/log", echo=False).text == "30 /tmp/log\n"
