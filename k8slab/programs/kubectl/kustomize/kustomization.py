"""The kustomization file: its fields, deprecated fields and validation."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import msgspec

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.kubectl import goyaml
from k8slab.programs.kubectl.failure import CommandError

NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_VERSIONS = {
    "Kustomization": "kustomize.config.k8s.io/v1beta1",
    "Component": "kustomize.config.k8s.io/v1alpha1",
}
_REPLACED = {
    "bases": "resources",
    "commonLabels": "labels",
    "imageTags": "images",
    "patchesJson6902": "patches",
    "patchesStrategicMerge": "patches",
    "vars": "replacements",
}
#: The kustomize fields that the lab does not simulate, each with a suggested alternative.
_ABSENT = {
    "vars": "use replacements",
    "helmCharts": "render the chart with `helm template`",
    "helmChartInflationGenerator": "render the chart with `helm template`",
    "generators": "use configMapGenerator, secretGenerator or resources",
    "transformers": "use the fields of the kustomization file",
    "validators": "the API server checks what you apply",
    "configurations": "name the fields in labels.fields or replacements",
    "crds": "name the fields in replacements",
    "openapi": "patch lists of custom resources with a JSON patch",
}


class _Part(msgspec.Struct, rename="camel", forbid_unknown_fields=True, kw_only=True):
    """The base class for the sections of a kustomization file."""


class Selector(_Part):
    """An object selector: regular expressions that must match whole values, and label and annotation selectors."""

    group: str = ""
    version: str = ""
    kind: str = ""
    name: str = ""
    namespace: str = ""
    label_selector: str = ""
    annotation_selector: str = ""


class Patch(_Part):
    """A patch, given inline or in a file."""

    path: str = ""
    patch: str = ""
    target: Selector | None = None
    options: dict[str, bool] = {}


class Place(_Part):
    """A field that labels are written to."""

    path: str
    group: str = ""
    version: str = ""
    kind: str = ""
    create: bool = False


class Labels(_Part):
    """Labels to add, and whether they also apply to selectors, templates and other fields."""

    pairs: dict[str, str] = {}
    include_selectors: bool = False
    include_templates: bool = False
    fields: list[Place] = []


class Image(_Part):
    """An override of an image's name, tag or digest."""

    name: str
    new_name: str = ""
    new_tag: str = ""
    tag_suffix: str = ""
    digest: str = ""


class Replica(_Part):
    """The replica count of a workload."""

    name: str
    count: int


class GeneratorOptions(_Part):
    """Options for generated ConfigMaps and Secrets."""

    labels: dict[str, str] = {}
    annotations: dict[str, str] = {}
    disable_name_suffix_hash: bool = False
    immutable: bool = False


class Generator(_Part):
    """A ConfigMap or Secret to generate."""

    name: str = ""
    namespace: str = ""
    behavior: str = ""
    type: str = ""
    literals: list[str] = []
    files: list[str] = []
    envs: list[str] = []
    env: str = ""
    options: GeneratorOptions = msgspec.field(default_factory=GeneratorOptions)


class FieldOptions(_Part):
    """Options that select a part of a value and control whether missing fields are created."""

    delimiter: str = ""
    index: int = 0
    create: bool = False


class Source(Selector):
    """The source of a replacement's value."""

    field_path: str = "metadata.name"
    options: FieldOptions = msgspec.field(default_factory=FieldOptions)


class Target(_Part):
    """The fields that receive a replacement's value."""

    select: Selector | None = None
    reject: list[Selector] = []
    field_paths: list[str] = []
    options: FieldOptions = msgspec.field(default_factory=FieldOptions)


class Replacement(_Part):
    """A replacement, which copies a value from one object to others. `path` names a file that defines it."""

    path: str = ""
    source: Source | None = None
    source_value: str | None = None
    targets: list[Target] = []


class LegacyOrder(_Part):
    """The kinds that are sorted first and last."""

    order_first: list[str] = []
    order_last: list[str] = []


class SortOptions(_Part):
    """The output order of the objects: `legacy` or `fifo`."""

    order: str = ""
    legacy_sort_options: LegacyOrder | None = None


class Kustomization(_Part):
    """The contents of a kustomization file."""

    api_version: str = ""
    kind: str = ""
    metadata: dict[str, Any] = {}
    resources: list[str] = []
    bases: list[str] = []
    components: list[str] = []
    name_prefix: str = ""
    name_suffix: str = ""
    namespace: str = ""
    labels: list[Labels] = []
    common_labels: dict[str, str] = {}
    common_annotations: dict[str, str] = {}
    images: list[Image] = []
    image_tags: list[Image] = []
    replicas: list[Replica] = []
    patches: list[Patch] = []
    patches_strategic_merge: list[str] = []
    patches_json6902: list[Patch] = msgspec.field(default_factory=list, name="patchesJson6902")
    config_map_generator: list[Generator] = []
    secret_generator: list[Generator] = []
    generator_options: GeneratorOptions = msgspec.field(default_factory=GeneratorOptions)
    replacements: list[Replacement] = []
    sort_options: SortOptions | None = None
    build_metadata: list[str] = []


def read(text: str, folder: str, warn: Callable[[str], None]) -> Kustomization:
    """Parse a kustomization file, and call `warn` for deprecated fields. Raises CommandError."""
    try:
        given = goyaml.load(text)
    except goyaml.YamlError as error:
        raise CommandError(f"invalid Kustomization: {error}") from None
    given = {key: value for key, value in given.items() if value is not None} if isinstance(given, dict) else given
    if not given or (isinstance(given, dict) and not given.keys() - {"apiVersion", "kind", "metadata"}):
        raise CommandError("kustomization.yaml is empty")
    if isinstance(given, dict):
        _refuse_absent(given)
    found = convert(given, Kustomization)
    for name, successor in _REPLACED.items():
        if name in given:
            how = "Run 'kustomize edit fix' to update your Kustomization automatically."
            warn(f"# Warning: '{name}' is deprecated. Please use '{successor}' instead. {how}")
    _check_kind(given, folder)
    found.kind = found.kind or "Kustomization"
    found.resources += found.bases
    found.images += found.image_tags
    return found


def convert(given: Any, part: Any) -> Any:
    """Convert a section of the file to the class `part`. Raises CommandError."""
    try:
        return msgspec.convert(given, part)
    except msgspec.ValidationError as error:
        unknown = re.search(r"unknown field `(.*)`", str(error))
        reason = f'json: unknown field "{unknown[1]}"' if unknown else _plainly(str(error))
        raise CommandError(f"invalid Kustomization: {reason}") from None


def _plainly(problem: str) -> str:
    """Reword a msgspec validation error, with the field path first: `images[0].newTag: expected text, got number`."""
    what, _, where = problem.replace("`", "").partition(" - at $")
    words = {"str": "text", "int": "number", "float": "number", "array": "list", "object": "map"}
    what = re.sub(r"\b(str|int|float|array|object)\b", lambda found: words[found[0]], what)
    return f"{where.lstrip('.')}: {what[:1].lower()}{what[1:]}" if where else what


def _check_kind(given: dict[str, Any], folder: str) -> None:
    kind = given.get("kind") or "Kustomization"
    if kind not in _VERSIONS:
        raise CommandError(
            f"Failed to read kustomization file under {folder}:\nkind should be Kustomization or Component"
        )
    if given.get("apiVersion") not in (None, "", _VERSIONS[kind]):
        raise CommandError(
            f"Failed to read kustomization file under {folder}:\napiVersion for {kind} should be {_VERSIONS[kind]}"
        )


def _refuse_absent(given: dict[str, Any]) -> None:
    for name, instead in _ABSENT.items():
        if given.get(name):
            raise CommandError(not_simulated(f"k8slab: {name} in a kustomization is not simulated: {instead}"))
