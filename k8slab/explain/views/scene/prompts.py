"""The questions of a scene, with their choices as actors, nodes or chips."""

from __future__ import annotations

from k8slab.explain.views.scene import fields, paths
from k8slab.explain.views.scene.model import Card, Chip, Prompt
from k8slab.explain.views.scene.pages import Chosen
from k8slab.explain.views.scene.past import subject_of
from k8slab.explain.views.scene.story import Story
from k8slab.explain.views.scene.verdicts import placements
from k8slab.explain.views.walkthrough import questions_of
from k8slab.explain.walkthrough import Walkthrough
from k8slab.explain.walkthrough.questions import Question


def prompts(story: Story, found: Walkthrough, pages: list[Chosen]) -> dict[int, Prompt]:
    """Return the questions by the index of the step that answers them."""
    questions = found.questions
    if questions is None:
        questions = questions_of(found, "mixed", placements(story.past, story.moments, story.explanations))
    page_before = {moment.index + 1: page for page in pages for moment in page.moments}
    return {index: _prompt(story, question, page_before[index]) for index, question in questions.items()}


def _prompt(story: Story, question: Question, page: Chosen) -> Prompt:
    past, options, text = story.past, question.options, story.past.privacy.text
    targets = [text(one) for one in question.targets]
    if question.subject == "who":
        return Prompt(question, targets, actors=[paths.actor_of(text(one)) for one in options])
    if question.subject == "where":
        return Prompt(question, targets, machines=[past.key(("machine", name)) for name in options])
    if question.subject != "why":
        return Prompt(question)
    if (source := options[0].source) is None:
        # A decision records only the flags that it reads, so no flag shows its value.
        return Prompt(
            question, targets, card=Card("", options[0].name, "", chips=[Chip("", one.path) for one in options])
        )
    subject, chips = subject_of(source), [fields.chip_of(past, source, one.path) for one in options]
    card = Card(text(subject[0]), story.cards.name(subject), text(subject[2]), chips=chips)
    return Prompt(question, targets, card=card, card_key=page.keys.get(subject, ""))
