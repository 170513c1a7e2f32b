"""Names of people and of organisations are compared by ``base/text.py``, and by nothing made on the spot."""

from __future__ import annotations

import re
from collections import Counter
from importlib import import_module

import pytest

import secretariat.base.text
import secretariat.cli.bank
import secretariat.cli.lists
import secretariat.cli.scales
import secretariat.events.rules.lists.tables
import secretariat.interchange.spreadsheets
import secretariat.meetings.voting.rules.online.people
import secretariat.members.changes.editing
import secretariat.members.changes.insertion
import secretariat.members.service.bulk
import secretariat.members.service.groups
import secretariat.members.service.lists
import secretariat.members.service.own_fields
import secretariat.members.transfer.assembly
import secretariat.members.transfer.writing
import secretariat.newsletter.service
import secretariat.ui.members.import_columns
from secretariat.base.text import Namesakes, begins_name, fold, is_named_in, is_same_name, squeeze, words
from secretariat.meetings.sitting.rules import Officers
from secretariat.notes.rules import colleague_named
from secretariat.ui.sitting.officer_names import whole_name
from tests.helpers.discovery import (
    read_sources,
)

_FOLD, _SQUEEZE, _WORDS = fold.__name__, squeeze.__name__, words.__name__
_NAME = r"[\w.]*(?:name|payer|partners|assignee|author|signer|secretary|representative|_by|organi[sz]ation)\b"
_FOLDED = rf"(?:\b{_FOLD}\((?:{_SQUEEZE}\()?{_NAME}\)+|\b{_NAME}\.(?:casefold|lower)\(\))"
ON_THE_SPOT = re.compile(
    rf"{_FOLDED}(?: [!=]= | in | not in |: |\])|(?:[!=]= |\.get\(|\.pop\(| in \(){_FOLDED}|map\({_FOLD}, {_NAME}"
    rf"|(?:set\(|\{{\*){_WORDS}\({_NAME}|sorted\(\w*(?:words|{_WORDS})\(\w+\)\)"
)
# How many lines of each file may.
ALLOWED = {
    secretariat.base.text: 1,
    # Names of domains, categories, fields, lists, scales, accounts, tariffs and sheets.
    secretariat.cli.bank: 1,
    secretariat.cli.lists: 1,
    secretariat.cli.scales: 2,
    secretariat.events.rules.lists.tables: 1,
    secretariat.interchange.spreadsheets: 1,
    secretariat.members.changes.editing: 1,
    secretariat.members.changes.insertion: 2,
    secretariat.members.service.bulk: 3,
    secretariat.members.service.groups: 1,
    secretariat.members.service.lists: 1,
    secretariat.members.service.own_fields: 2,
    secretariat.members.transfer.writing: 1,
    secretariat.newsletter.service: 1,
    secretariat.ui.members.import_columns: 1,
    secretariat.members.transfer.assembly: 1,  # words that stand in the place of a name
    secretariat.meetings.voting.rules.online.people: 1,  # ballots need an exact name, else the user is asked
}


def test_no_name_is_compared_in_a_way_of_its_own() -> None:
    found = Counter(
        import_module(module)
        for module, source in read_sources().items()
        for line in source.splitlines()
        if any(hint in line for hint in (_FOLD, _WORDS, "casefold", "lower", "words(")) and ON_THE_SPOT.search(line)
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
