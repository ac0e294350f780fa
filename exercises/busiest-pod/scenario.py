"""Eight Pods with three containers each, whose names, namespaces and loads are shuffled for each learner."""

from random import Random

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

NAMESPACES = ("default", "finance", "media")
CONTAINERS = ("reader", "worker", "writer")
#: Each Pod's tier, CPU usage in millicores by container, memory usage in MiB, and CPU request in millicores.
#: The busiest Pod of all, the busiest container and the largest request each belong to a wrong answer.
LOADS = (
    ("web", (900, 300, 100), 900, 100),
    ("web", (20, 10, 5), 60, 100),
    ("batch", (450, 300, 150), 120, 100),
    ("batch", (600, 20, 10), 210, 200),
    ("batch", (60, 40, 20), 600, 200),
    ("batch", (30, 20, 10), 90, 1500),
    ("batch", (200, 100, 50), 300, 500),
    ("batch", (120, 60, 30), 150, 100),
)


def scenario(seed, own):
    random = Random(own["loads"])
    lab = Lab(workers=2, seed=seed)
    for namespace in NAMESPACES[1:]:
        lab.kubectl(f"create namespace {namespace}", echo=False)
    for number, (tier, cpus, memory, request) in enumerate(random.sample(LOADS, len(LOADS)), 1):
        containers = []
        for name, cpu in zip(CONTAINERS, random.sample(cpus, len(cpus)), strict=True):
            image = f"{name}:1.{number}"
            lab.images[image] = Program(ports=(), cpu=cpu, memory=f"{memory // len(cpus)}Mi")
            containers.append({"name": name, "image": image, "resources": {"requests": {"cpu": f"{request // 2}m"}}})
        metadata = {"name": f"task-{number}", "namespace": random.choice(NAMESPACES), "labels": {"tier": tier}}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers}}
        lab.apply(pod, echo=False)
    lab.run("90s")
    return lab
