"""What stands in for RE2 where that is missing finds the same and refuses the same, in the same words."""

from __future__ import annotations

import random

import pytest

from k8slab.base.patterns import PatternError, compiled
from k8slab.base.patterns.machine import MOST_STEPS, Pattern

re2 = pytest.importorskip("re2")

ATOMS = r"""
a b c 1 A é - . ^ $ \n \. \x41 \Q.\E \d \w \W \b \z \A \pL [ab] [^a] [a-c] [^\d-] [[:alpha:]] (?i) (?m) (?s) (?i:B)
""".split()
SIGNS = "* + ? *? +? ?? {2} {1,2} {0,3}? {2,}".split()
ODD = r"""
( () (a a) [a []a] [^]a] [a-] [-a] [a-\d] [z-a] [[:foo:]] [\b] [\pL\d] \1 \Z \y \ \8 \08 \_ \Qab \pN+ \PL \pX \p{Foo}
\xg \x4g \x{12g} \x{12 \x{} \x{110000} \x{1100000} *a a|* a||b (*) ^* \b+ (?:)* a** a*+ a++ a{ a{1 a{,3} x{2}{3}
a{1001} a{2,1} ((a{100}){100}){100} (?=a) (?!a) (?<=a) (?<!a) (?>a) (?|a) (?#c) (?x)a (?i (?i) (?i- (?i-) (?-) (?U)a+
(?P<n (?P=n) (?P<n>a)(?P<n>b)
""".split()


def _pattern(rng: random.Random, depth: int = 0) -> str:
    kind = rng.random()
    if depth > 3 or kind < 0.45:
        return rng.choice(ATOMS)
    inner = _pattern(rng, depth + 1)
    if kind < 0.65:
        return f"({inner})" if kind < 0.6 else f"(?:{inner})"
    if kind < 0.8:
        return f"{inner}|{_pattern(rng, depth + 1)}"
    return inner + rng.choice(SIGNS)


def _outcome(make, pattern: str, text: str, method: str, longest: bool):
    try:
        made = make(pattern, longest=longest)
    except PatternError as error:
        return str(error)
    found = getattr(made, method)(text)
    return found and [found.span(number) for number in range(made.groups + 1)]


@pytest.mark.parametrize("longest", [False, True])
def test_it_finds_what_re2_finds(longest):
    rng = random.Random(20)
    for _ in range(1500):
        pattern = "".join(_pattern(rng) for _ in range(rng.randint(1, 3)))
        text = "".join(rng.choice("aabbcC1 .\nAé-") for _ in range(rng.randint(0, 8)))
        for method in ("search", "match", "fullmatch"):
            case = (pattern, text, method, longest)
            assert _outcome(Pattern, *case) == _outcome(compiled, *case), case


@pytest.mark.parametrize("pattern", ODD)
def test_it_refuses_in_the_words_of_re2(pattern):
    case = (pattern, "ab[a]n", "search", False)
    assert _outcome(Pattern, *case) == _outcome(compiled, *case)


@pytest.mark.parametrize("pattern", [r"(a)|b", r"x*", r"(?P<first>\w)(\d)?", r"\b"])
def test_it_replaces_and_splits_as_re2_does(pattern):
    ours, theirs = Pattern(pattern), compiled(pattern)
    for text in ("", "ab1 xxa", "é2b"):
        assert ours.findall(text) == theirs.findall(text)
        assert ours.split(text) == theirs.split(text)
        assert ours.subn(lambda found: f"<{found[0]}>", text) == theirs.subn(lambda found: f"<{found[0]}>", text)
        assert [one.groupdict() for one in ours.finditer(text)] == [one.groupdict() for one in theirs.finditer(text)]
    for make in (Pattern, compiled):
        assert make(r"(?P<a>\d)(b)").sub(r"\2\\\g<a>", "1b") == r"b\1"


@pytest.mark.parametrize("pattern", [r"(a*)*b", r"(a|aa)+$", r"(\w+\s?)+:", r"((a+)+)+c"])
def test_what_keeps_others_busy_for_ever_ends_soon(pattern):
    # Each of these takes Python's own module 2 to the power of 2,000 steps.
    assert Pattern(pattern).search("a" * 2000 + "!") is None


def test_a_text_that_would_take_minutes_is_refused():
    with pytest.raises(PatternError, match="too long to search"):
        Pattern("(a|b)+c").search("a" * MOST_STEPS)
