"""The figures of `docs/reference/quiz.md`, from a quiz about each right solution of the bundled exercises.

Usage: python -m tests.notebook.lab.quiz.figures [NAME ...]
"""

import sys
from collections import Counter, defaultdict
from itertools import permutations

from k8slab.classroom.grader.workers.forks import Template
from k8slab.errors import K8sLabError
from k8slab.notebook.lab.quiz.questions import ask
from k8slab.notebook.lab.quiz.work import Work
from tests.notebook.lab.quiz.solutions import NAMES, notebooks, solved


def questions_about(solution, seed):
    """Return four questions or fewer, or None if a solution ends without objects of the learner's."""
    if not Work(*solution).own:
        return None
    return list(ask(solution.lab, 4, seed, start=solution.start, manifest=solution.manifest))


def guessed(quizzes):
    """Count the right answers of somebody who knows the commonest answer of each kind, and all questions."""
    by_kind = defaultdict(list)
    for item in (item for each in quizzes.values() for quiz in each for item in quiz):
        by_kind[item.prompt.kind].append(item.key)
    guesses = {kind: Counter(key.answer for key in keys).most_common(1)[0][0] for kind, keys in by_kind.items()}
    verdicts = [key.accepts(guesses[kind]) for kind, keys in by_kind.items() for key in keys]
    return sum(verdicts), len(verdicts)


def copied(quizzes):
    """Count the right answers that are copied from another solution's quiz of the same exercise, and all that are."""
    pairs = (pair for each in quizzes.values() for pair in permutations(each, 2))
    verdicts = [one.key.accepts(other.key.answer) for pair in pairs for one, other in zip(*pair, strict=False)]
    return sum(verdicts), len(verdicts)


def report(quizzes):
    """Print the figures for the items of each solution's quiz, by exercise."""
    short = sorted(name for name, each in quizzes.items() if any(len(quiz) < 4 for quiz in each))
    print(f"Exercises whose solutions all give four questions: {len(quizzes) - len(short)} of {len(quizzes)}", short)
    print("Right by guessing: {} of {}".format(*guessed(quizzes)))
    print("Right by copying: {} of {}".format(*copied(quizzes)))


def main(names):
    quizzes = defaultdict(list)
    with Template() as template:
        for name in names:
            for seed, notebook in enumerate(notebooks(name).values()):
                try:
                    solution = solved(name, notebook, template)
                except K8sLabError as error:
                    print(f"{name}: {error}")
                    continue
                if (questions := questions_about(solution, NAMES.index(name) * 10 + seed)) is not None:
                    quizzes[name].append([one.item for one in questions])
    report(quizzes)


if __name__ == "__main__":
    main(sys.argv[1:] or NAMES)
