"""`translations check` compares numbers, and `translations update` keeps the translators' work."""

import pytest
from babel.messages.catalog import Catalog

from k8slab.base.i18n.catalogues import Catalogue
from k8slab.course.structure.release import released_bytes
from k8slab.course.translation import update

HEADER = """# Credits in a comment.
msgid ""
msgstr ""
"Language: de\\n"
"Last-Translator: Übersetzerin\\n"
"X-Generator: an editor\\n"
"Content-Type: text/plain; charset=utf-8\\n"
"Plural-Forms: nplurals=2; plural=(n != 1);\\n"
"""
ENTRIES = """
# A translator's note.
#, ignore-numbers
msgid "Wait 60 seconds."
msgstr "Warte eine Minute."

msgctxt "verb"
msgid "Order"
msgstr "Bestellen"

msgid "Order"
msgstr "Reihenfolge"

msgid "{n} node"
msgid_plural "{n} nodes"
msgstr[0] "{n} Knoten"
msgstr[1] "{n} Knoten"

#, fuzzy
msgid "Drain it."
msgstr "Leere ihn."
"""


@pytest.mark.parametrize(
    ("english", "translation", "different"),
    [
        ("every 25 seconds", "每 10 秒", "10 25"),
        ("every 25 seconds", "定期", "25"),
        ("2.5 cores", "25 Kerne", "2.5 25"),
        ("three replicas", "5 个副本", "5"),
        ("1 of the two", "2 von 2", "1"),
        ("3 of 5", "5 个中的 ３ 个", ""),
        ("2.5 cores, 10,000 Pods", "2,5 Kerne, 10.000 Pods", ""),
        ("three replicas in March", "3 月的 3 个副本", ""),
        ("1 of {count2} endpoints", "{count2} 个端点之一", ""),
    ],
)
def test_numbers_are_compared(english, translation, different):
    assert update.mismatch(english, translation) == (f"the numbers differ: {different}" if different else "")


def run_update(path, template):
    update.save(update.merged(template, update.read(path), "de", {}), path)
    return path.read_text("utf-8")


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_removed_texts_become_obsolete_and_return_unchanged(tmp_path, newline):
    path = tmp_path / "de.po"
    path.write_text(HEADER + ENTRIES, "utf-8", newline=newline)
    template = update.read(path)

    for _ in range(2):
        assert run_update(path, Catalog()).startswith(HEADER)
    assert Catalogue([path]).messages() == {}
    assert list(update.problems(Catalog(), update.read(path))) == []

    assert run_update(path, template) == HEADER + ENTRIES
    assert list(update.problems(template, update.read(path))) == [("fuzzy", "Drain it.")]


def test_learners_get_no_obsolete_entries(tmp_path):
    kept = HEADER + '\nmsgid "Drain it."\nmsgstr "Leere ihn."\n\n'
    (tmp_path / "de.po").write_text(kept + '#, fuzzy\n#~ msgid "The answer is 3."\n#~ msgstr "Es sind 3."\n', "utf-8")
    assert released_bytes(tmp_path / "de.po").decode() == kept
