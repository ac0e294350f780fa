"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check


def has_quorum(members, failed):
    return members - failed > members / 2


def number(case, value, name):
    case.expect(str(value).strip().isdecimal(), f"{name} must be a whole number")
    return int(value)


@check(
    "`masters` is the smallest number of nodes that tolerates two failures",
    points=2,
    task=1,
    answers=("masters",),
    hint="A quorum is more than half of all members, including those that are down.\n"
    "The running members must outnumber the two that are down.",
)
def enough(case):
    nodes = number(case, case.answer("masters"), "`masters`")
    case.expect(has_quorum(nodes, 2), f"{max(nodes - 2, 0)} of {nodes} members are left, which is not a quorum")
    case.expect(not has_quorum(nodes - 1, 2), f"{nodes} nodes tolerate two failures, but so do {nodes - 1}")


@check(
    "The cluster keeps its quorum if any one room loses power",
    points=2,
    task=2,
    answers=("rooms",),
    hint="Suppose that the room with the most nodes fails. How many members are left?\n"
    "More than half must be left, so no room can hold more than two.",
)
def spread(case):
    # The workbench's text field gives a string if the brackets are left out.
    items = str(case.answer("rooms")).strip("[]() ").replace(",", " ").split()
    rooms = [number(case, one, "each item of `rooms`") for one in items]
    case.expect(
        len(rooms) == 3 and sum(rooms) == 5,
        "`rooms` must be a list of three numbers that add up to the number of nodes",
    )
    reason = "if the fullest room fails, the remaining members are not a quorum"
    case.expect(has_quorum(5, max(rooms)), reason)
