"""Hidden checks: the same three zones, with other nodes, loads and replica counts."""

from public_checks import expect_even, prefer, run_other_application

from k8slab.course import check, observe


def scale_up(case, lab, more):
    """Add replicas in two steps, because a skew of two shows only at some replica counts."""
    for step in (1, more - 1):
        replicas = lab.get("deployment/shop").spec.replicas + step
        lab.kubectl(f"scale deployment shop --replicas={replicas}", echo=False)
        expect_even(case, lab, f"after scaling to {replicas}")


@check("The replicas are spread evenly over zones of different sizes", points=2, answers=("manifest",))
def even(case):
    lab = case.lab(workers=[{"zone": zone} for zone in ("south", "south", "south", "north", "harbour")])
    observe.fill(lab, "worker-4", "worker-5", share=0.2)
    case.apply(lab)
    expect_even(case, lab, "with three of five workers in `south`")
    scale_up(case, lab, 4)


@check("They stay even when the scheduler prefers one zone", points=3, answers=("manifest",))
def still_even(case):
    lab = case.lab(workers=[{"zone": zone} for zone in ("harbour", "north", "south", "harbour")])
    prefer(lab, "harbour")
    run_other_application(lab, "worker-2")
    case.apply(lab)
    expect_even(case, lab, "when the scheduler prefers `harbour`")
    scale_up(case, lab, 6)
