"""Check that person and organisation names are compared only through the functions of ``core``."""

from __future__ import annotations

import re
from collections import Counter
from importlib import import_module

import pytest

import secretariat.cli.arguments
import secretariat.core.name_comparison
import secretariat.db.sharing.joining_questions
import secretariat.features.association.export_archive
import secretariat.features.bank.cli.statements
import secretariat.features.bank.rules.line_text_parsing
import secretariat.features.dues.cli.dues
import secretariat.features.dues.cli.enrolment_sheets
import secretariat.features.dues.cli.enrolments
import secretariat.features.dues.cli.never_reduced
import secretariat.features.dues.cli.scales
import secretariat.features.dues.cli.stopped_classes
import secretariat.features.dues.importing.list_repricing
import secretariat.features.dues.service.activities
import secretariat.features.dues.service.rate_saving
import secretariat.features.dues.service.renaming
import secretariat.features.events.rules.participant_import.table_parser
import secretariat.features.evoting.rules.voter_lookup
import secretariat.features.member_import.dues_options
import secretariat.features.member_import.imported_lines
import secretariat.features.member_import.ui.import_columns_step
import secretariat.features.member_import.understanding.line_names
import secretariat.features.members.mutations.bulk_insert
import secretariat.features.members.mutations.domains
import secretariat.features.members.service.bulk_changes
import secretariat.features.members.service.categories
import secretariat.features.members.service.custom_fields
import secretariat.features.members.service.saved_lists
import secretariat.features.members_tab.cli.imports
import secretariat.features.members_tab.cli.members
import secretariat.features.newsletter.service
import secretariat.features.privacy.queries.data_subjects
import secretariat.formats.worksheet_choice
import secretariat.formats.worksheet_limits
from secretariat.core.name_comparison import NamesakeGroups, is_name_prefix, is_named_in, is_same_name
from secretariat.core.text_normalization import collapse_spaces, normalize, split_words
from secretariat.features.tasks.rules.tasks import find_colleague
from tests.helpers.discovery import (
    read_sources,
)

_FOLD = normalize.__name__
_SQUEEZE = collapse_spaces.__name__
_WORDS = split_words.__name__
_NAME = r"[\w.]*(?:name|payer|partners|assignee|author|signer|secretary|representative|_by|organi[sz]ation)\b"
_FOLDED = rf"(?:\b{_FOLD}\((?:{_SQUEEZE}\()?{_NAME}\)+|\b{_NAME}\.(?:casefold|lower)\(\))"
DIRECT_COMPARISON = re.compile(
    rf"{_FOLDED}(?: [!=]= | in | not in |: |\])|(?:[!=]= |\.get\(|\.pop\(| in \(){_FOLDED}|map\({_FOLD}, {_NAME}"
    rf"|(?:set\(|\{{\*){_WORDS}\({_NAME}|sorted\(\w*(?:words|{_WORDS})\(\w+\)\)"
)
# The number of direct comparisons allowed in each module.
ALLOWED = {
    # Names of domains, categories, activities, fields, lists, scales, accounts, tariffs and sheets.
    secretariat.cli.arguments: 1,
    secretariat.features.bank.cli.statements: 1,
    secretariat.features.bank.rules.line_text_parsing: 1,
    secretariat.features.members_tab.cli.imports: 2,
    secretariat.features.members_tab.cli.members: 1,
    secretariat.features.dues.cli.dues: 1,
    secretariat.features.dues.cli.enrolments: 1,
    secretariat.features.dues.cli.enrolment_sheets: 1,
    secretariat.features.dues.cli.stopped_classes: 1,
    secretariat.features.dues.service.activities: 3,
    secretariat.features.dues.importing.list_repricing: 2,
    secretariat.features.member_import.dues_options: 2,
    secretariat.features.dues.service.rate_saving: 3,
    secretariat.features.dues.service.renaming: 3,
    secretariat.features.member_import.imported_lines: 1,
    secretariat.features.dues.cli.scales: 1,
    secretariat.features.dues.cli.never_reduced: 2,
    secretariat.features.events.rules.participant_import.table_parser: 1,
    secretariat.db.sharing.joining_questions: 1,  # the name of a folder
    secretariat.formats.worksheet_choice: 1,  # the name of a sheet
    secretariat.formats.worksheet_limits: 1,
    secretariat.features.association.export_archive: 1,  # the name of a file
    secretariat.features.members.mutations.domains: 2,
    secretariat.features.members.mutations.bulk_insert: 1,
    secretariat.features.members.service.bulk_changes: 3,
    secretariat.features.members.service.categories: 2,
    secretariat.features.members.service.custom_fields: 2,
    secretariat.features.members.service.saved_lists: 1,
    secretariat.features.newsletter.service: 1,
    secretariat.features.member_import.ui.import_columns_step: 1,
    secretariat.features.member_import.understanding.line_names: 1,  # words that stand in the place of a name
    secretariat.features.evoting.rules.voter_lookup: 1,  # an exact name, or the user is asked
    secretariat.features.privacy.queries.data_subjects: 1,  # which word comes first, among namesakes
}


def test_names_are_compared_directly_only_in_the_listed_modules() -> None:
    counts = Counter(
        import_module(module)
        for module, source in read_sources().items()
        for line in source.splitlines()
        if any(hint in line for hint in (_FOLD, _WORDS, "casefold", "lower", "words("))
        and DIRECT_COMPARISON.search(line)
    )
    assert dict(counts) == ALLOWED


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
def test_all_name_comparisons_agree(one: str, other: str, is_same: bool) -> None:
    for typed, name in ((one, other), (other, one)):
        namesakes = NamesakeGroups[str]()
        namesakes[name].append(name)
        answers = [
            is_same_name(typed, name),
            namesakes[typed] == [name],
            is_named_in(name, f"Rappeler {typed} jeudi"),
            find_colleague(typed, [name]) == name,
        ]
        assert answers == [is_same] * len(answers)


def test_name_prefix_may_start_at_any_word() -> None:
    prefixes = ("legof", "le g", "gof", "egoff", "-")
    assert [prefix for prefix in prefixes if not is_name_prefix(prefix, "Gaël Le Goff")] == ["egoff", "-"]


def test_long_text_is_found_different_from_a_name_without_listing_its_rotations(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delattr(secretariat.core.name_comparison, "list_name_rotations")
    assert not is_same_name("mot " * 5000, "Hugo Guérin")
