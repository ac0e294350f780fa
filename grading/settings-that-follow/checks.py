"""Hidden checks of the exercise "Update a page without a restart"."""

from public_checks import expect_updates, served, started

from k8slab.course import check


@check(
    "The page comes from the ConfigMap",
    points=2,
    answers=("manifest",),
    hint="Mount the ConfigMap as a volume at the directory that nginx serves, /usr/share/nginx/html.",
)
def shown(case):
    pages = served(case, case.begin(started, 2))
    case.expect(pages == {f"Rice {case.seed}"}, "nginx does not serve the text of index.html from the ConfigMap")


@check(
    "The page changes without a restart",
    points=3,
    answers=("manifest",),
    hint="Environment variables, and files that are mounted with subPath, keep their value while the container runs.",
)
def follows(case):
    expect_updates(case, case.begin(started, 2), "Beans", "Plums", "Bread")
