"""Names of people and of organisations are compared by ``base/text.py``, and by nothing made on the spot."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

import pytest

from secretariat.base.text import Namesakes, begins_name, is_named_in, is_same_name
from secretariat.meetings.sitting.rules import Officers
from secretariat.notes.rules import colleague_named
from secretariat.ui.sitting.officer_names import whole_name

ROOT = Path(__file__).resolve().parents[2] / "secretariat"
_NAME = r"[\w.]*(?:name|payer|partners|assignee|author|signer|secretary|representative|_by|organi[sz]ation)\b"
_FOLDED = rf"(?:\bfold\((?:squeeze\()?{_NAME}\)+|\b{_NAME}\.(?:casefold|lower)\(\))"
ON_THE_SPOT = re.compile(
    rf"{_FOLDED}(?: [!=]= | in | not in |: |\])|(?:[!=]= |\.get\(|\.pop\(| in \(){_FOLDED}|map\(fold, {_NAME}"
    rf"|(?:set\(|\{{\*)words\({_NAME}|sorted\(\w*words\(\w+\)\)"
)
# How many lines of each file may.
ALLOWED = {
    "base/text.py": 1,
    # Names of domains, categories, fields, lists, scales, accounts, tariffs and sheets.
    "cli/bank.py": 1,
    "cli/lists.py": 1,
    "cli/scales.py": 2,
    "events/rules/lists/tables.py": 1,
    "interchange/spreadsheets.py": 1,
    "members/changes/editing.py": 1,
    "members/changes/insertion.py": 2,
    "members/service/bulk.py": 3,
    "members/service/groups.py": 1,
    "members/service/lists.py": 1,
    "members/service/own_fields.py": 2,
    "members/transfer/writing.py": 1,
    "newsletter/service/__init__.py": 1,
    "ui/members/import_columns.py": 1,
    "members/transfer/assembly.py": 1,  # words that stand in the place of a name
    "meetings/voting/rules/online/people.py": 1,  # a ballot is nobody's unless it has his very words: it is asked
}


def test_no_name_is_compared_in_a_way_of_its_own() -> None:
    found = Counter(
        path.relative_to(ROOT).as_posix()
        for path in ROOT.rglob("*.py")
        for line in path.read_text("utf-8").splitlines()
        if ("fold" in line or "lower" in line or "words(" in line) and ON_THE_SPOT.search(line)
    )
    assert dict(found) == ALLOWED


@pytest.mark.parametrize(
    ("one", "other", "is_same"),
    [
        ("Maëlle Le Bihan", "Maelle Lebihan", True),
        ("Yann Le Bihan", "LEBIHAN, Yann", True),
        ("Awa N’Diaye", "NDIAYE Awa", True),
        ("Jean-Paul Roy", "Roy Jean Paul", True),
        ("Élise Martin", "Lise Martine", False),
        ("Awa N’Diaye", "Ali Ndiaye", False),
    ],
)
def test_every_way_to_ask_gives_the_same_answer(one: str, other: str, is_same: bool) -> None:
    for typed, name in ((one, other), (other, one)):
        known = Namesakes[str]()
        known[name].append(name)
        before, after = (Officers(chair_id=None, chaired_by=each, secretary=each) for each in (name, typed))
        answers = [
            is_same_name(typed, name),
            known[typed] == [name],
            is_named_in(name, f"Rappeler {typed} jeudi"),
            colleague_named(typed, [name]) == name,
            whole_name(typed, [name]) == name,
            not before.is_chair_replaced_by(after),
            not before.is_secretary_replaced_by(after),
        ]
        assert answers == [is_same] * len(answers)


def test_a_name_is_begun_at_any_of_its_words() -> None:
    assert [each for each in ("legof", "le g", "gof", "egoff", "-") if not begins_name(each, "Gaël Le Goff")] == [
        "egoff",
        "-",
    ]
    assert whole_name("ndiaye", ["Awa N’Diaye", "Gaël Le Goff"]) == "Awa N’Diaye"
