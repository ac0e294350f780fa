"""Find out questions: the answer line of a task's cell, and its comparison with a value from the cluster.

The answer line is a comment, so it needs no quotes, and the cell's commands run while it is still blank.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence

import msgspec

from k8slab.base.i18n import _
from k8slab.kube.api import kinds, quantity

#: The answer line of a question that has not been answered.
UNANSWERED = "# Answer: ___"

_LINE = re.compile(r"^[ \t]*#[ \t]*answer[ \t]*[:\uff1a](.*)$", re.M | re.I)
#: The name in front of a value in a command's output, such as `Reason: ` or `PRICE=`.
_FIELD_NAME = re.compile(r'^"?[A-Za-z][A-Za-z_ -]*"?(?::\s|=)')
_SEPARATORS = re.compile(r"""[\s,;"'`()\[\]\u2018\u2019\u201c\u201d\u3001\u3002]+""")
_NUMBER = re.compile(r"(?<![\w.:/-])\d+(?:\.\d+)?(?![\w.:/-])", re.ASCII)
_NUMBER_WORDS = {"none": "0", "<none>": "0"} | {
    word: str(number) for number, word in enumerate("zero one two three four five six seven eight nine ten".split())
}
_RESOURCE_NAMES = frozenset(
    name
    for _group, _version, rows in kinds.GROUPS
    for row in rows
    for name in (row.plural, row.kind.lower(), *row.short)
)


class Find(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """The `find` field of a short task: the subject that has the right answer, and the form of that answer."""

    get: str = ""
    run: str = ""
    python: str = ""
    count: bool = False
    accepts_any: bool = msgspec.field(default=False, name="any")
    choices: dict[str, str] = {}
    wrong: str = ""

    def __post_init__(self) -> None:
        if sum(map(bool, (self.get, self.run, self.python))) != 1:
            raise ValueError("`find` needs exactly one of `get`, `run` and `python`")
        if self.count and (self.choices or self.accepts_any):
            raise ValueError("`count` cannot be combined with `choices` or `any`")
        if any(len(_words(choice)) != 1 for choice in self.choices):
            raise ValueError("each of the `choices` must be one word")
        try:
            compile(self.python or "0", "python", "eval")
            for pattern in self.choices.values():
                re.compile(pattern)
        except (re.error, SyntaxError) as error:
            raise ValueError(f"invalid expression: {error}") from None

    def right_words(self, value: object) -> list[str]:
        """Return the words of the right answer for the subject's value. There are none if the cluster has no answer."""
        if value is None or (self.python and value == ""):
            return []
        items = list(map(str, value)) if isinstance(value, list | tuple | set) else str(value).split()
        if self.count:
            return [str(len(items))]
        text = " ".join(items)
        if self.choices:
            return [choice for choice, pattern in self.choices.items() if re.search(pattern, text)]
        return sorted(set(_words(text)))

    def shown(self, right: Sequence[str]) -> str:
        """Return the text of a right answer."""
        return ", ".join(right[:1] if self.accepts_any else right)

    def accepts(self, answer: str, right: Sequence[str]) -> bool:
        """Return whether an answer has the right words and no others, in any order, with or without a field name."""
        return self._matches(answer, right) or (not self.choices and self._matches(_FIELD_NAME.sub("", answer), right))

    def _matches(self, answer: str, right: Sequence[str]) -> bool:
        given = self._given_words(answer, right)
        if not given or not all(any(_is_same(word, one) for one in right) for word in given):
            return False
        return self.accepts_any or all(any(_is_same(word, one) for word in given) for one in right)

    def form_problem(self, answer: str, right: Sequence[str]) -> str:
        """Say how to answer, if an answer that was not accepted may be the right one in other words. Else return ""."""
        given = self._given_words(answer, right)
        if self.choices:
            if len(given) == len(right):
                return ""
            return _("Answer with just the word that applies: {choices}.").format(choices=", ".join(self.choices))
        if _is_one_number(right):
            return "" if len(given) == 1 else _("Answer with one number.")
        has_more = len(given) > len(right) or all(one.casefold() in answer.casefold() for one in right)
        return _("Write only what the question asks for, as the command prints it.") if has_more else ""

    def _given_words(self, answer: str, right: Sequence[str]) -> list[str]:
        words = _words(answer)
        if self.choices:
            return [choice for choice in self.choices if any(_is_same(word, choice) for word in words)]
        if _is_one_number(right) and not (len(words) == 1 and _is_same(words[0], right[0])):
            return _NUMBER.findall(" ".join(_NUMBER_WORDS.get(word.lower(), word) for word in words))
        return words


def answer_in(source: str) -> str:
    """Return the text on a cell's last answer line, or "" if there is none or it is still blank."""
    lines: list[str] = _LINE.findall(source)
    return lines[-1].strip().strip("_").strip() if lines else ""


def is_command(answer: str, commands: str, right: Sequence[str]) -> bool:
    """Return whether an answer calls kubectl, `lab` or a program of the lesson's `commands` and is not a value."""
    programs = {"kubectl", "k", *re.findall(r"^([\w-]+) (?!=)", commands, re.M)}.difference(right)
    program, _space, arguments = answer.partition(" ")
    return bool((program in programs and arguments) or re.match(r"lab\.\w+\(", answer))


def with_answer_line(source: str, answer: str) -> str:
    """Return a cell's source with this text on its answer line."""
    return _LINE.sub(lambda _line: f"# Answer: {answer}", source)


def _words(text: str) -> list[str]:
    """Split a text into words, without punctuation and without the kind in a name such as `pod/web`."""
    words = []
    for part in _SEPARATORS.split(unicodedata.normalize("NFKC", text)):
        word = part.rstrip(".")
        kind, _slash, name = word.partition("/")
        if name and re.sub(r"\.(apps|batch|policy|autoscaling|.*k8s\.io)$", "", kind.lower()) in _RESOURCE_NAMES:
            word = name
        if word and word != "and":
            words.append(word)
    return words


def _is_one_number(words: Sequence[str]) -> bool:
    return len(words) == 1 and bool(_NUMBER.fullmatch(words[0]))


def _is_same(given: str, right: str) -> bool:
    """Compare quantities by their amount, so that 0.5 is 500m but 500M is not, and other words in any case."""
    if given[0].isdigit() and right[0].isdigit():
        try:
            return quantity.compare(given, right) == 0
        except quantity.QuantityError:
            pass
    return given.casefold() == right.casefold()
