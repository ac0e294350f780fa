"""Three namespaces in which four teams run applications that only their labels identify."""

from random import Random

from k8slab import Lab

KUBERNETES = "v1.37.2"

SHOPS = ("north", "south", "harbour")
TEAMS = ("badgers", "herons", "otters", "voles")
MANIFEST = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: program-{number}, namespace: {shop}}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{program: p{number}}}}}
  template:
    metadata: {{labels: {{program: p{number}, team: {team}, part: {part}}}}}
    spec: {{containers: [{{name: main, image: "nginx:1.29"}}]}}
"""


def scenario(seed, own):
    random = Random(own["stock"])
    lab = Lab(workers=3, seed=seed)
    programs = []
    for team in TEAMS:
        # The numbers differ, so that exactly one namespace has the most Pods.
        for shop, replicas in zip(SHOPS, random.sample(range(1, 5), len(SHOPS)), strict=True):
            programs += [(shop, team, "web", replicas), (shop, team, "queue", 1)]
    random.shuffle(programs)
    for shop in SHOPS:
        lab.kubectl(f"create namespace {shop}", echo=False)
    for number, (shop, team, part, replicas) in enumerate(programs, 1):
        lab.apply(MANIFEST.format(number=number, shop=shop, team=team, part=part, replicas=replicas), echo=False)
    lab.run("30s")
    return lab
