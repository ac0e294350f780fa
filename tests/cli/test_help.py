"""The sections of `k8slab --help`."""

import re

import pytest

from k8slab.cli import main


def test_the_help_lists_each_command_once_under_its_reader(capsys):
    for argument in ("--help", "no-such-command"):
        with pytest.raises(SystemExit):
            main([argument])
    text, error = capsys.readouterr()
    assert re.findall(r"^(\w.*):$", text, re.M) == ["options", "learn", "teach", "test an application", "maintain"]
    accepted = re.findall(r"\w+", error.partition("choose from")[2])
    assert "gradebook" in accepted
    assert sorted(re.findall(r"^  (\w+)", text, re.M)) == sorted(accepted)
