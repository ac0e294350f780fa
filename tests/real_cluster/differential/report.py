"""The report of a comparison, as text."""

from tests.real_cluster.differential.comparison import Difference, Severity, worst
from tests.sequences.generator import Commands

LONGEST_LINE = 600


def describe(seed: int, commands: Commands, differences: list[Difference], most_lines: int = 8) -> str:
    """Return a sequence up to its last difference, with the differing lines below each command."""
    text = [f"== seed {seed} differs in {worst(differences).value}: {', '.join(commands.subjects)}   (- real, + lab)"]
    titles = [*map(str, commands.steps), "the objects at the end"]
    for index, title in enumerate(titles[: differences[-1].step + 1]):
        text.append(f"  {index + 1:2}. {title}")
        own = [difference for difference in differences if difference.step == index]
        own.sort(key=lambda difference: difference.severity is not Severity.EFFECT)
        for difference in own[:most_lines]:
            text.append(f"      {difference.severity.value:7} {difference.line[:LONGEST_LINE]}")
        if len(own) > most_lines:
            text.append(f"      and {len(own) - most_lines} more")
    return "\n".join(text)


def summarize(results: dict[int, list[Difference]]) -> str:
    """Return the seeds that differ, by their most important difference, and how many agree."""
    text = []
    for severity in Severity:
        seeds = [seed for seed, found in results.items() if found and worst(found) is severity]
        text.append(f"{len(seeds)} differ in {severity.value}: {' '.join(map(str, seeds))}".removesuffix(": "))
    agreeing = sum(not found for found in results.values())
    return "\n".join([*text, f"{agreeing} of {len(results)} sequences agree"])
