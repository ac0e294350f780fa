"""Public checks of this exercise. You can run them as often as you like."""

import json

from k8slab.course import check, observe

RESOURCE = "caches.platform.example.com"
#: Most of these engines resemble an allowed one, because a `pattern` can match more than its author expects.
OTHER_ENGINES = ("postgres", "redis-cluster", "my-redis", "memcached2", "my-memcached", "Redis", "")


def create(lab, spec, options="--dry-run=server -o json"):
    """Try to create a Cache with this spec, or without one if it is None. Return kubectl's output."""
    cache = {"apiVersion": "platform.example.com/v1", "kind": "Cache", "metadata": {"name": "checked"}}
    if spec is not None:
        cache["spec"] = spec
    return lab.kubectl(f"-n kube-public create -f - {options}", json.dumps(cache), echo=False)


def defined(case):
    """Return the learner's lab, once it accepts a valid Cache."""
    lab = case.replay()
    case.expect(
        observe.find(lab, "customresourcedefinitions", RESOURCE, None),
        f"there is no CRD named `{RESOURCE}`",
        "A CRD's name is the plural, a dot, and the group. Run your YAML cell, and read any error.",
    )
    expect_accepted(case, lab, {"size": 2, "engine": "redis"})
    return lab


def expect_accepted(case, lab, spec):
    """Return the spec as the API server would store it."""
    output = create(lab, spec)
    case.expect(
        not output.exit_code, f"a Cache with the spec `{json.dumps(spec)}` is rejected: {output.stderr.strip()}"
    )
    return json.loads(output.stdout).get("spec", {})


def expect_rejected(case, lab, spec, hint):
    case.expect(create(lab, spec).exit_code, f"a Cache with the spec `{json.dumps(spec)}` is accepted", hint)


def expect_sizes(case, valid, invalid):
    lab = case.begin(defined)
    for size in valid:
        expect_accepted(case, lab, {"size": size, "engine": "redis"})
    listed = lab.kubectl(f"get crd {RESOURCE} -o jsonpath={{..size.enum[*]}}", echo=False).stdout.split()
    for size in (*invalid, *(int(one) for one in listed if one.isdecimal() and int(one) > 5)):
        hint = "Give `size` the `type` `integer`, a `minimum` and a `maximum`."
        expect_rejected(case, lab, {"size": size, "engine": "redis"}, hint)
    expect_rejected(case, lab, {"engine": "redis"}, "List `size` under `required`, next to the `properties` of `spec`.")
    expect_rejected(case, lab, {"size": None}, "A required field can be null if it is `nullable`.")
    case.expect(
        create(lab, None).exit_code,
        "a Cache without a `spec` is accepted",
        "The rules inside `spec` apply only if it is present. List `spec` under `required` at the top of the schema.",
    )


@check("Caches belong to a namespace, and `kubectl get ch` shows their size", points=2, answers=("journal",))
def listed(case):
    lab = case.begin(defined)
    scope = lab.get("customresourcedefinition", RESOURCE).spec.scope
    case.expect(scope == "Namespaced", "Caches are cluster-scoped", "Delete the CRD, and use `scope: Namespaced`.")
    create(lab, {"size": 4, "engine": "redis"}, options="")
    output = lab.kubectl("-n kube-public get ch checked --no-headers", echo=False)
    case.expect(not output.exit_code, "`kubectl get ch` fails", "Add `shortNames` under `names`.")
    hint = "Add `additionalPrinterColumns` to the version, with `jsonPath: .spec.size`."
    case.expect("4" in output.stdout.split(), "`kubectl get ch` does not show the size", hint)


@check("`size` is required, and is a whole number from 1 to 5", points=2, answers=("journal",))
def size(case):
    expect_sizes(case, (1, 3, 5), (0, 6, 2.5, "large"))


@check("`engine` is `redis` or `memcached`, and `redis` by default", points=2, answers=("journal",))
def engine(case):
    lab = case.begin(defined)
    expect_accepted(case, lab, {"size": 1, "engine": "memcached"})
    listed = lab.kubectl(f"get crd {RESOURCE} -o jsonpath={{..engine.enum[*]}}", echo=False).stdout.split()
    for other in (*OTHER_ENGINES, *sorted(set(listed) - {"redis", "memcached"})):
        expect_rejected(case, lab, {"size": 1, "engine": other}, "List the two allowed values under `enum`.")
    stored = expect_accepted(case, lab, {"size": 1})
    case.expect(stored.get("engine") == "redis", "a missing `engine` is not set to `redis`", "Add `default: redis`.")


@check("The Cache `sessions` has the size 3 and the engine `memcached`", answers=("journal",))
def sessions(case):
    cache = observe.find(case.begin(defined), RESOURCE, "sessions")
    case.expect(cache, "there is no Cache named `sessions` in the namespace `default`")
    spec = cache.spec or {}
    case.expect(
        (spec.get("size"), spec.get("engine")) == (3, "memcached"),
        f"it has the size {spec.get('size')} and the engine `{spec.get('engine')}`",
    )
