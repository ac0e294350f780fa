"""What will not work in an imported lesson, as far as the text of its commands shows."""

from __future__ import annotations

import re
from collections.abc import Iterator

from k8slab.course.importer.material import Material, MaterialPage

_START = r"(?:^|[;&|(]|\b(?:sudo|if|then|do) )[ !]{0,20}"
_PUBLIC_URL = r"https?://[\w.-]+\.(com|io|org|net|sh|dev)\b"
_IMAGE_COMMANDS = r"(build|buildx|bud|tag|images?|history|inspect|rmi|push|pull|save|load|login|logout)\b"
_REASONS = {
    rf"{_START}((docker|podman|buildah) (?!{_IMAGE_COMMANDS})|(docker-compose|nerdctl|skopeo) )|oci://": (
        "Docker's containers and OCI registries are not simulated"
    ),
    rf"{_START}(curl|wget|git|helm|kubectl|k) (?!.*\b(exec|run) ).{{0,200}}{_PUBLIC_URL}": (
        "imported commands download nothing: type this in the terminal of a Lab(downloads=True), or add the file"
    ),
    rf"{_START}(vim?|nano|(kubectl|k) edit) |^ssh \S+$": "this is interactive, so learners must use the terminal",
}
NOTHING_TO_RUN = (
    "the lesson has nothing to run. Only blocks of shell code and code with {{exec}} become cells, "
    "and code inside <details> stays text"
)
DESKTOP_ADVICE = "the material opens Services at localhost. If it needs only one node, import it with --desktop"


def assumes_desktop(material: Material) -> bool:
    """Return whether the material has a URL on localhost and exposes a Service, but forwards no port."""
    text = "\n".join(block.text for step in material.steps for block in step.blocks)
    text += "\n".join(material.steps[0].scripts.files.values())
    opens = re.search(r"(http://|^\W{0,4}curl (-\S{1,20} ){0,5})(localhost|127\.0\.0\.1)\b", text, re.MULTILINE)
    return bool(opens and re.search("LoadBalancer|NodePort|Ingress", text)) and "port-forward" not in text


def limitations(material: Material) -> list[str]:
    """Return each limitation with its place."""
    return [f"{step.source}: {problem}" for step in material.steps for problem in _in_text(step)]


def has_nothing_to_run(material: Material) -> bool:
    """Return whether the lesson has neither a command nor a check."""
    return not any(step.scripts.verify or any(one.is_command for one in step.blocks) for step in material.steps)


def _in_text(step: MaterialPage) -> Iterator[str]:
    """Search the scripts, the commands and the solutions in the text. Each reason is reported once."""
    scripts = step.scripts
    texts = (scripts.background, scripts.foreground, scripts.verify, *(block.text for block in step.blocks))
    lines = [line.strip()[:500] for text in texts for line in text.split("\n")]
    for pattern, reason in _REASONS.items():
        if hits := [line for line in lines if re.search(pattern, line) and not line.startswith(("#", "echo "))]:
            yield f"`{hits[0][:80]}`{f' and {len(hits) - 1} more' if hits[1:] else ''}: {reason}"
