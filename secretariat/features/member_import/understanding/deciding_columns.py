"""Read the cells that decide whether somebody is a member, is alive and may be written to.

A value that is not understood is asked about, never replaced by a default.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from functools import cache, partial
from pathlib import PurePath

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.features.member_import.understanding.image_answers import IMAGE_KEY, ImageAnswer
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.newsletter_answers import NEWSLETTER_KEY, NewsletterAnswer
from secretariat.features.members.fields.deciding_values import (
    ACCEPTS,
    CONSENT_WORDS,
    NOTHING,
    REFUSAL_WORDS,
    REFUSES,
    UNSUBSCRIBED_WORDS,
)
from secretariat.features.members.fields.importable_fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.fields.month_first_dates import has_month_first
from secretariat.features.members.fields.state_parsing import parse_member_state
from secretariat.features.members.rules.members import ENDED, Channel, PartyKind, State, adapt_state_to_kind
from secretariat.formats.cell_readers import read_date
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.values import (
    ValueAnswers,
    ValueQuestion,
    check_answer,
    list_value_questions,
    normalize_value,
    read_choice,
)

_YEAR = re.compile(r"\b(?:19|20)\d\d\b")
_MIN_OPT_OUT_LINES = 3  # fewer may be new members who all happen to refuse
_STATUS_SAMPLE_ROWS = 200
_MAX_OTHER_STATUSES = 2  # texts of a mailing status column that are neither a consent nor a refusal


class DecidingColumns:
    """Apply the state, death and refusal columns of a list to its lines, and collect the values to ask about."""

    def __init__(
        self, table: ParsedTable, keys: Sequence[str], answers: ValueAnswers, today: date, file_name: str
    ) -> None:
        self._table = table
        self._answers = answers
        self._today = today

        self._keys_by_column = {index: key for index, key in enumerate(keys) if key in BY_KEY and BY_KEY[key].choices}
        self._status_columns = [
            index
            for index, key in enumerate(keys)
            if key in ("state", KEPT_AS_EXTRA) and self._is_mailing_status(index)
        ]
        self._keys_by_column |= dict.fromkeys(self._status_columns, "unsubscribed")

        self._date_parsers = {
            index: cache(partial(self._parse_date, has_month_first(row.cells[index] for row in table.rows)))
            for index in self._keys_by_column
        }
        self._tick_columns = [index for index in self._keys_by_column if self._is_ticked_or_empty(index)]
        self._unknown: defaultdict[int, list[str]] = defaultdict(list)

        name = f" {normalize_value(PurePath(file_name).stem)} "
        # « membres avec désinscrits.csv » has a column of states; a mailing tool's file has none.
        self._is_named_opt_out = {"state", "deceased"}.isdisjoint(self._keys_by_column.values()) and any(
            f" {header} " in name for header in BY_KEY["unsubscribed"].headers if "opposition" not in header
        )
        self._has_names = any(key.endswith("name") for key in keys)
        self.has_held_lines = False
        """Whether a line is left out until a question is answered."""

    def _is_mailing_status(self, index: int) -> bool:
        """Return whether a column holds a mailing tool's « subscribed » and « unsubscribed », whatever its header."""
        cells = {row.cells[index] for row in self._table.rows[:_STATUS_SAMPLE_ROWS]}
        texts = {normalize_value(cell) for cell in cells if cell}
        other_texts = texts - REFUSAL_WORDS - CONSENT_WORDS
        return bool(texts & UNSUBSCRIBED_WORDS) and len(other_texts) <= _MAX_OTHER_STATUSES and "actif" not in texts

    def _is_ticked_or_empty(self, index: int) -> bool:
        """Return whether a column of consents never says no, so that its empty cells are its refusals."""
        key = self._keys_by_column[index]
        if not key.startswith("accepts_") or (key == "accepts_newsletter" and self._status_columns):
            return False

        # A second column, such as the date of the consent, leaves the answer to the fuller one.
        rows = self._table.rows
        columns = [other for other, other_key in self._keys_by_column.items() if other_key == key]
        if index != max(columns, key=lambda other: sum(bool(row.cells[other]) for row in rows)):
            return False

        choices = {self._read_choice(index, cell) for cell in {row.cells[index] for row in rows} if cell}
        return ACCEPTS in choices and REFUSES not in choices

    def iter_tick_notes(self) -> Iterator[str]:
        """Yield a sentence for each column whose empty cells are read as refusals."""
        for index in self._tick_columns:
            if not all(row.cells[index] for row in self._table.rows):
                yield _("In the column “{column}”, an empty cell means no.", column=self._table.headers[index])

    def is_opt_out_list(self) -> bool:
        """Return whether the file lists those who unsubscribed, as mailing tools write it, rather than members."""
        rows = self._table.rows
        columns = [index for index, key in self._keys_by_column.items() if key == "unsubscribed"]
        if self._is_named_opt_out or (columns and not self._has_names):
            return True
        return len(rows) >= _MIN_OPT_OUT_LINES and all(
            any(row.cells[index] and self._read_choice(index, row.cells[index]) == REFUSES for index in columns)
            for row in rows
        )

    def apply(self, draft: MemberImportDraft, cells: Sequence[str]) -> None:
        """Set a line's state and refusals. A line with a value that is not understood is rejected until it is."""
        if self._is_named_opt_out and set(self._keys_by_column.values()) <= {"accepts_image"}:
            draft.values[NEWSLETTER_KEY] = NewsletterAnswer(refuses=True)

        for index, key in self._keys_by_column.items():
            is_implied = not cells[index] and index in self._tick_columns
            cell = "non" if is_implied else cells[index]
            if not cell or (key == "state" and parse_member_state(cell)):
                continue

            choice = self._read_choice(index, cell)
            day = self._date_parsers[index](cell)
            if self._read_known_choice(index, cell) is None:
                self._unknown[index].append(cell)
                if choice == NOTHING:
                    continue
                draft.add_note(self._table.headers[index], cell)

            if choice is None:
                self.has_held_lines = True
                message = _("Say what “{value}” means in the column “{column}”.")
                draft.reject(message.format(value=cell, column=self._table.headers[index]))
            elif key == "state":
                draft.values["state"] = adapt_state_to_kind(draft.kind, State(choice))
                draft.is_state_inferred = False
            elif key == "accepts_image":
                image_answer = ImageAnswer(
                    accepts=choice != REFUSES, question=self._table.headers[index], on=day, is_implied=is_implied
                )
                draft.values[IMAGE_KEY] = image_answer.combine(draft.values.get(IMAGE_KEY))
            elif choice == State.DECEASED:
                self._apply_death(draft, index, cell, day)
            elif choice == REFUSES or key == "accepts_newsletter":
                answer = NewsletterAnswer(refuses=choice == REFUSES, on=day, is_implied=is_implied)
                draft.values[NEWSLETTER_KEY] = answer.combine(draft.values.get(NEWSLETTER_KEY))
                if key == "refuses_email":
                    draft.values.setdefault("channel", Channel.PAPER)

    def _apply_death(self, draft: MemberImportDraft, index: int, cell: str, day: date | None) -> None:
        """Record a death, unless the member is an organisation or had already left. Note a date that is not used."""
        values = draft.values
        header = self._table.headers[index]
        is_too_early = day is not None and day < values.get("joined_on", day)
        has_left_before = values.get("state") in ENDED and values.get("left_on", date.max) < (day or self._today)
        if is_too_early or has_left_before or (day is None and _YEAR.search(cell)):
            draft.add_note(header, cell)

        if draft.kind is not PartyKind.PERSON:  # it is the contact who died
            draft.add_warning(_("{field}: {value}. Record this death on the contact.", field=header, value=cell))
            draft.add_note(header, cell)
        elif not has_left_before:
            values["state"] = State.DECEASED
            draft.is_state_inferred = False
            values.pop("left_on", None)
            if day and not is_too_early:
                values["left_on"] = values["state_since"] = day

    def _read_choice(self, index: int, cell: str) -> str | None:
        """Return the user's answer about a cell, else the choice that it means; None if it must be asked about."""
        answer = self._answers.get((index, normalize_value(cell)))
        check_answer(answer, BY_KEY[self._keys_by_column[index]].choices)
        return answer or self._read_known_choice(index, cell)

    def _read_known_choice(self, index: int, cell: str) -> str | None:
        """Return the choice that a cell means without asking. A date means yes."""
        key = self._keys_by_column[index]
        is_dated = key != "state" and (self._date_parsers[index](cell) or (key == "deceased" and _YEAR.fullmatch(cell)))
        return read_choice(index, "oui" if is_dated else cell, BY_KEY[key].choices, {})

    def _parse_date(self, is_month_first: bool, cell: str) -> date | None:
        """Return the date that fills, starts or ends a cell; None if there is none or it is in the future."""
        for text in (cell, cell.partition(" ")[0], cell.rpartition(" ")[2]):
            if text.isdecimal():  # these columns also hold codes
                continue
            try:
                day = read_date(text, self._today, DateTense.ORIGIN, is_month_first=is_month_first, require_year=True)
            except UserError:
                continue
            if day is not None:
                return day
        return None

    def list_unknown_values(self) -> list[ValueQuestion]:
        """Return one question per value that is not understood, answered or not."""
        questions: list[ValueQuestion] = []
        for index, cells in sorted(self._unknown.items()):
            choices = BY_KEY[self._keys_by_column[index]].choices
            questions += list_value_questions(index, self._table.headers[index], cells, choices)
        return questions
