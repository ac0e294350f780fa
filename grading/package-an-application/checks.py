"""Hidden checks: the image works with pages and a port that the learner has not seen."""

import public_checks

from k8slab.course import check


@check(
    "A container serves all pages on port 8080, also after a build with other pages",
    points=2,
    answers=("journal",),
    hint="Copy `serve.sh` and the whole directory `pages`, and start the script with the argument 8080.",
)
def serves(case):
    pages = {"prices.html": "2-euros-each", "specials.html": "lemon-tart", "menu.txt": "cake", "cakes/new/a.css": "red"}
    public_checks.expect_rebuild(case, pages)


@check(
    "A Pod can choose another port with `args`",
    points=2,
    answers=("journal",),
    hint="`args` replaces `CMD`. Put the command in `ENTRYPOINT` and only the port in `CMD`, both as lists.",
)
def port(case):
    public_checks.expect_port(case, 7431)


non_root = public_checks.non_root
no_key = public_checks.no_key
deployed = public_checks.deployed
