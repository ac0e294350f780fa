"""A cluster whose scheduler is down: its manifest has a wrong image, has a wrong path, or was moved away."""

from k8slab import Lab

#: Submissions name the images of this version.
KUBERNETES = "v1.36.2"

DIAGNOSIS_IS_HINT = True

FILE = "/etc/kubernetes/manifests/kube-scheduler.yaml"
FAULTS = (
    f"sed -i s/v1.36.2/v1.63.2/ {FILE}",
    f"sed -i s#/scheduler.conf#/schedular.conf# {FILE}",
    f"mkdir /etc/kubernetes/backup; mv {FILE} /etc/kubernetes/backup/",
)


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create deployment shop --image=nginx:1.29 --replicas=2", echo=False)
    lab.run("20s")
    _ = lab.node("control-plane-1").sh(FAULTS[seed % len(FAULTS)])
    lab.run("40s")
    lab.kubectl("scale deployment shop --replicas=4", echo=False)
    lab.run("1m")
    return lab
