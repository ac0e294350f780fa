"""How the result of a command is printed."""

from k8slab.programs.kubectl.output import Output


def test_an_error_stays_between_the_outputs_around_it(monkeypatch):
    shown = []

    class Buffered(list):
        write = list.append

        def flush(self):
            shown.extend(self)
            self.clear()

    monkeypatch.setattr("sys.stdout", out := Buffered())
    monkeypatch.setattr("sys.stderr", err := Buffered())
    for output in (Output("yes\n", "", 0), Output("", "Forbidden\n", 1), Output("no\n", "", 1)):
        output.show()
    out.flush()
    err.flush()
    assert "".join(shown) == "yes\nForbidden\nno\n"
