"""k8slab advises `pip install` only if a package is missing."""

import builtins

import pytest

from k8slab import Lab
from k8slab.cli import main
from k8slab.errors import K8sLabError

CASES = [
    (ModuleNotFoundError("No module named 'uvicorn'", name="uvicorn"), True),
    (ModuleNotFoundError("No module named 'resource'", name="resource"), False),
    (ImportError("DLL load failed while importing _rust", name="_rust"), False),
]


@pytest.mark.parametrize(("error", "is_missing"), CASES)
def test_the_advice_fits_the_reason_why_an_import_failed(monkeypatch, capsys, error, is_missing):
    lab, original = Lab(workers=1), builtins.__import__

    def failing(name, *arguments, **options):
        if name.startswith("k8slab.engine.serve."):
            raise error
        return original(name, *arguments, **options)

    monkeypatch.setattr(builtins, "__import__", failing)
    assert main(["serve", "--port", "0"]) == 1
    with pytest.raises(K8sLabError) as raised:
        lab.serve(port=0)
    for message in (capsys.readouterr().err, str(raised.value)):
        assert ('"uvicorn>=' in message) == is_missing
        assert (str(error) in message) != is_missing
