"""Probes for the lesson on Services."""


def the_rules_are_out_of_date(lab):
    assert "are out of date" in repr(lab.packet("pod/client", "http://web"))
