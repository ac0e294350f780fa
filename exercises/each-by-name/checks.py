"""Public checks of the exercise "A DNS name for each replica"."""

from k8slab.course import check, observe


def started(case):
    lab = case.applied(workers=3)
    lab.run("1m")
    return lab


def unreachable(lab):
    """Return the replicas that do not answer under their own name."""
    return ", ".join(
        name for name in ("db-0", "db-1", "db-2") if observe.fetch(lab, f"http://{name}.db").strip() != name
    )


def replace(lab, names):
    """Delete these Pods and wait for their replacements. Another Pod makes sure that the addresses change."""
    lab.kubectl(f"delete pod {names}", echo=False)
    lab.kubectl("run guest --image=nginx:1.29", echo=False)
    lab.run("1m")


@check(
    "Each replica can be reached by its name, even after it was replaced",
    answers=("manifest",),
    hint="A StatefulSet's Pods get DNS names under the Service named in its `serviceName`.\n"
    "Add `serviceName: db` to the StatefulSet's `spec`, next to `replicas`.",
)
def by_name(case):
    lab = case.begin(started)
    missing = unreachable(lab)
    case.expect(not missing, f"these replicas cannot be reached by their names: {missing}")
    replace(lab, "db-0 db-2")
    missing = unreachable(lab)
    case.expect(not missing, f"after two Pods were deleted, these replicas cannot be reached by their names: {missing}")


@check(
    "A lookup of db returns all three replicas",
    answers=("manifest",),
    hint="An ordinary Service resolves to its own cluster IP. A headless Service resolves to the IP addresses of "
    "its Pods.\n"
    "Add `clusterIP: None` to the Service's `spec`.",
)
def all_of_them(case):
    lab = case.begin(started)
    found = len(observe.listed(lab, "db"))
    case.expect(found == 3, f"a lookup of db returns the IP addresses of {found} of the 3 replicas")
