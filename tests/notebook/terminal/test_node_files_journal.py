"""What a node's shell adds to the lab's journal when it writes a file."""

from k8slab import Lab


def test_cat_records_a_file_from_its_input_once():
    lab, text = Lab(workers=0), "a line of a long manifest\n" * 500
    before = len(lab.cluster.journal.dumps())
    lab.node("control-plane-1").sh("cat > long.yaml", text, echo=False)
    assert len(lab.cluster.journal.dumps()) - before < 2 * len(text)
    assert lab.node("control-plane-1").sh("cat long.yaml", echo=False).stdout == text
