"""Declare the columns of a file of online votes, and propose their fields (docs/design/imports.md#columns)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import NamedTuple

from secretariat.core.i18n import N_, _
from secretariat.features.evoting.rules.polls import Poll
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_types import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT, is_email
from secretariat.importing.columns import ImportColumn
from secretariat.importing.fields import ColumnMatch, ImportField
from secretariat.importing.header_words import STOP_WORDS
from secretariat.importing.headers import normalize_header
from secretariat.importing.matcher import match_columns
from secretariat.importing.proposal import ColumnProposal

NUMBER = "number"
EMAIL = "email"
NAME = "name"
FIRST_NAME = "first_name"
HAS_VOTED = "has_voted"
TIME = "time"
IDENTITY_KEYS = (NAME, EMAIL, NUMBER)

_TIME_HEADERS = (
    "horodateur", "horodatage", "timestamp", "date du vote", "heure du vote", "date et heure", "heure de fin",
    "completion time", "submitted at", "answered on", "date de reponse", "soumis le", "date", "heure", "time",
)  # fmt: skip

_VOTER_FIELDS = (
    ImportField(
        key=NAME,
        title=N_("Name"),
        headers=("nom", "votant", "electeur", "adherent", "membre", "nom de famille", "nom et prenom", "name", "voter"),
        vague_headers=("organisation", "entreprise", "societe", "raison sociale", "representant"),
        is_repeatable=True,
    ),
    ImportField(key=FIRST_NAME, title=N_("First name"), headers=("prenom", "first name")),
    ImportField(
        key=EMAIL,
        title=N_("E-mail"),
        headers=("e mail", "email", "courriel", "adresse e mail", "adresse de messagerie"),
        shape=is_email,
        proof=is_email,
    ),
    ImportField(
        key=NUMBER,
        title=N_("Member number"),
        headers=("numero", "numero adherent", "n adherent", "numero membre"),
        vague_headers=("code acces", "identifiant", "login", "token"),
        is_strict=True,
    ),
    ImportField(
        key=HAS_VOTED,
        title=N_("Has voted (yes or no)"),
        headers=("a vote", "emargement", "date de soumission", "heure de completion", "submitdate"),
        is_strict=True,
    ),
    ImportField(
        key=TIME,
        title=N_("Time of the vote"),
        headers=_TIME_HEADERS,
        is_strict=True,
    ),
)

_TITLE_FILLERS = STOP_WORDS | {"approbation", "adoption"}  # A form asks « Approuvez-vous… ? » instead.

_GENERIC_HEADERS = ("vote", "choix", "reponse", "bulletin")


class AnswerField(NamedTuple):
    """Describe a column of answers: to a poll's question, or about one of its candidates."""

    poll: Poll
    candidate_id: int | None = None

    @property
    def key(self) -> str:
        return self.poll.key if self.candidate_id is None else f"{self.poll.key}/{self.candidate_id}"

    @property
    def holds_names(self) -> bool:
        return bool(self.poll.candidates) and self.candidate_id is None

    @property
    def label(self) -> str:
        if self.candidate_id is None:
            return self.poll.name
        return _("{name} ({detail})", name=self.poll.candidates[self.candidate_id], detail=self.poll.name)


def iter_answer_fields(polls: Sequence[Poll]) -> Iterator[AnswerField]:
    for poll in polls:
        yield AnswerField(poll)
        for candidate_id in poll.candidates:
            yield AnswerField(poll, candidate_id)


def propose_columns(table: ParsedTable, polls: Sequence[Poll], vote_key: str = "") -> ColumnProposal:
    """Match a table's columns with the voter's details and the polls. ``vote_key`` is the vote that the user is on."""
    answer_fields = list(iter_answer_fields(polls))
    fields = [*_VOTER_FIELDS, *map(_build_import_field, answer_fields)]
    rows = [row.cells for row in table.rows[:SAMPLE_ROW_COUNT]]
    named = [_find_named_fields(header, answer_fields, vote_key) for header in table.headers]

    matches = list(match_columns(table.headers, rows, _VOTER_FIELDS, partial(_leave_out_answers, named)))
    for position, found in enumerate(named):
        if len(found) == 1:
            matches[position] = ColumnMatch(found[0].key)
        elif found:  # Both rounds of an election have the same title and candidates.
            matches[position] = ColumnMatch(is_sure=False)
    return ColumnProposal(table.headers, rows, fields, matches)


def _build_import_field(answer: AnswerField) -> ImportField:
    return ImportField(key=answer.key, title=answer.label, is_repeatable=answer.holds_names)


def _leave_out_answers(named: Sequence[Sequence[AnswerField]], columns: list[ImportColumn]) -> None:
    for column in columns:
        if named[column.index]:
            column.key = ""


def _find_named_fields(header: str, fields: Sequence[AnswerField], vote_key: str) -> list[AnswerField]:
    """Return the fields that a header names best: by a candidate, by a title, or as « Vote » for the user's vote."""
    if normalize_header(header) in _GENERIC_HEADERS:
        return [field for field in fields if field.poll.vote_key == vote_key and field.candidate_id is None]

    words = set(split_header_words(header))
    scores = {}
    for field in fields:
        title_score = _count_shared_words(field.poll.title, words)
        if field.candidate_id is not None:
            if name_score := _count_shared_words(field.poll.candidates[field.candidate_id], words):
                scores[field] = (name_score, title_score)
        elif title_score:
            scores[field] = (0, title_score)
    return [field for field, score in scores.items() if score == max(scores.values())]


def _count_shared_words(text: str, header_words: set[str]) -> int:
    """Count the significant words of a text if the header has them all; otherwise return 0."""
    words = set(split_header_words(text)) - _TITLE_FILLERS
    return len(words) if words <= header_words else 0
