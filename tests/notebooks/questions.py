"""What the questions of lessons call right."""

from pathlib import Path

import yaml

LESSONS = Path(__file__).parents[2] / "notebooks/en"


def right(lesson, question):
    choices = yaml.safe_load((LESSONS / "support" / lesson / "questions.yaml").read_text(encoding="utf-8"))[question][
        "choices"
    ]
    (text,) = (choice["text"] for choice in choices if choice.get("right"))
    return str(text)
