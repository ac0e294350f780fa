"""`ab` and `hey` refuse numbers with which there is nothing to measure, in the words of the real ones."""

import pytest

from k8slab.programs.plugins.apps.loadtest.ab import ab
from k8slab.programs.plugins.apps.loadtest.hey import hey
from tests.programs.runtime.sandbox import Sandbox

AB_USAGE = "Usage: ab [options] [http[s]://]hostname[:port]/path\n"
HEY_USAGE = "Usage: hey [options...] <url>\n"


@pytest.mark.parametrize(
    ("command", "flags", "code", "said"),
    [
        (ab, "-n 0", 1, "Invalid number of requests\n\n"),
        (ab, "-n -5", 1, "Invalid number of requests\n\n"),
        (ab, "-n 5 -c 0", 22, f"ab: Invalid Concurrency [Range 0..20000]\n{AB_USAGE}"),
        (ab, "-t 5 -c 0", 22, f"ab: Invalid Concurrency [Range 0..20000]\n{AB_USAGE}"),
        (ab, "-n 5 -c 6", 22, f"ab: Cannot use concurrency level greater than total number of requests\n{AB_USAGE}"),
        (hey, "-n 0", 1, f"-n and -c cannot be smaller than 1.\n\n{HEY_USAGE}"),
        (hey, "-c 0", 1, f"-n and -c cannot be smaller than 1.\n\n{HEY_USAGE}"),
        (hey, "-c 0 -z 5s", 1, f"-c cannot be smaller than 1.\n\n{HEY_USAGE}"),
        (hey, "-n 10", 1, f"-n cannot be less than -c.\n\n{HEY_USAGE}"),
        (hey, "-z soon", 2, f'invalid value "soon" for flag -z: parse error\n{HEY_USAGE}'),
    ],
)
def test_impossible_numbers_are_refused(command, flags, code, said):
    assert Sandbox().run(command, command.__name__, *flags.split(), "http://web/") == (code, said)
