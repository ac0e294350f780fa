"""`perl -e`: the output and code of the real one."""

import shutil
import subprocess

import pytest

from k8slab.programs.plugins.apps.otherlang.perl import perl
from k8slab.programs.plugins.apps.otherlang.ruby import ruby
from k8slab.programs.plugins.apps.php.command import php
from tests.programs.runtime.sandbox import Sandbox

PERL = (
    'print "hi\\n" x 3; exit 2',
    'my $n = 4; print "n is $n and $ENV{NAME}\\n"',
    'for my $i (1..3) { print "$i\\n"; }',
    'die "gone\\n"',
    'my @a = map { $_ * 2 } (1..5); print join(",", @a), "\\n"; foreach my $v ("x", "y") { print "$v;"; }',
    'my $s = 0; $s += $_ for 1..10; printf("%05.1f %s\\n", $s, "sum"); print 1 unless $s;',
    'my $n = 6 / 2; print 6/2, " ", 7/2, " $n ", 0.1 + 0.2, " ", 1/3, "\\n"; print 1 == 1, "\\n"',
    'print "wait for it\\n" if $ENV{NAME} eq "me"',
)


@pytest.mark.parametrize("script", PERL)
def test_short_scripts_do_what_they_do_in_reality(script):
    if shutil.which("perl") is None:
        pytest.skip("perl is not installed")
    env = {"NAME": "me", "PATH": "/usr/bin:/bin"}
    real = subprocess.run(["perl", "-e", script], capture_output=True, text=True, env=env, check=False)
    assert Sandbox(env=env).run(perl, "perl", "-e", script) == (real.returncode, real.stdout + real.stderr)


def test_the_digits_of_pi():
    code, output = Sandbox().run(perl, "perl", "-Mbignum=bpi", "-wle", "print bpi(20)")
    assert (code, output) == (0, "3.1415926535897932385\n")


def test_what_is_not_followed_is_said():
    code, output = Sandbox().run(perl, "perl", "-e", "use Socket; socket(S, PF_INET, SOCK_STREAM, 6)")
    assert code == 1 and "`use Socket` is not simulated" in output


@pytest.mark.parametrize(
    ("command", "source"), [(perl, 'print "1\\n";'), (ruby, "puts 1"), (php, '<?php echo "1\\n";')]
)
def test_scripts_come_through_standard_input(command, source):
    assert Sandbox().run(command, command.__name__, stdin=source) == (0, "1\n")


@pytest.mark.parametrize(
    ("command", "source", "said"),
    [
        (ruby, 'puts 7 / 2, 7.0 / 2; p "a", nil, [1, true]; puts [1, 2], 1 == 1, "#{3 > 4}"',
         '3\n3.5\n"a"\nnil\n[1, true]\n1\n2\ntrue\nfalse\n'),
        (php, 'echo 6 / 2, " ", 7 / 2, " ", 0.1 + 0.2, " ", 1 / 3, " ", 1 == 1;', "3 3.5 0.3 0.33333333333333 1"),
    ],
)  # fmt: skip
def test_values_are_written_as_their_language_does(command, source, said):
    assert Sandbox().run(command, command.__name__, "-r" if command is php else "-e", source) == (0, said)
