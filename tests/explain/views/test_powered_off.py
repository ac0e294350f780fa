"""The still board marks a node without power, also while its status is still Ready."""

from k8slab import Lab
from k8slab.explain.views.board import board_model, board_svg


def test_a_node_is_marked_for_as_long_as_it_is_off():
    lab = Lab(workers=1)
    lab.run("10s")
    lab.fail_node("worker-1")
    lab.run("10s")
    assert "Powered off" in lab.picture().html
    lab.recover_node("worker-1")
    marks = [board_svg(board_model(lab.at(time))).count(">Powered off<") for time in (5, 15, None)]
    assert marks == [0, 1, 0]
