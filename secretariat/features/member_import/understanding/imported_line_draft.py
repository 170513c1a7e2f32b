"""Hold an imported line while it is being turned into a member."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.text_normalization import (
    compute_name_keys,
    name_key_from_normalized,
    normalize,
)
from secretariat.features.member_import.understanding.couples import CoupleLine
from secretariat.features.members.fields.importable_fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.rules.field_definitions import PERSON_FACTS
from secretariat.features.members.rules.members import STATE_LABELS, PartyKind, State, adapt_state_to_kind

STATE_DATE_KEYS = ("state_since", "left_on")  # the first that is filled dates the state
LARGE_VALUE_KEYS = ("notes", KEPT_AS_EXTRA)
"""Fields of unlimited length, which are not used for matching."""

NO_NAMES = ("", "0")  # a formula that was never calculated is 0


def build_line_key(line: int, *, is_second: bool) -> int:
    """Return the key under which the choice for a line is given and saved.

    It is the line's number, negated for the second person of a line that was split.
    """
    return -line if is_second else line


class MemberImportDraft:
    """Hold one imported line.

    ``values`` are by field key, ``note_lines`` holds text for the notes and ``reasons`` explains a rejection.
    ``handling`` says what is done with a line that is not a member of its own.
    """

    __slots__ = (
        "cells",
        "couple",
        "folded_name",
        "handling",
        "is_ordered",
        "is_second",
        "is_state_inferred",
        "is_title_or_total",
        "kind",
        "line",
        "match_key",
        "may_be_member",
        "name",
        "note_lines",
        "payer_keys",
        "reasons",
        "row",
        "section",
        "values",
        "warnings",
    )

    def __init__(self, line: int, values: dict[str, Any]) -> None:
        self.line = line
        self.values = values
        self.kind = PartyKind.ORGANISATION

        self.warnings: tuple[str, ...] = ()
        self.reasons: tuple[str, ...] = ()
        self.note_lines: tuple[str, ...] = ()
        self.handling = ""
        self.section = ""
        self.name = ""
        self.folded_name = ""
        self.match_key = ""

        self.is_state_inferred = False
        """Whether the state was inferred, e.g. from a past leaving date; it then applies to new members only."""
        self.is_title_or_total = False
        self.payer_keys: frozenset[str] = frozenset()
        """The contact details of the line that are those of somebody else, who paid."""
        self.may_be_member = False
        """Whether the user can accept this rejected line as a member."""
        self.is_ordered = False
        """Whether the joining date is the date of an order, which may be a renewal."""
        self.row = 0
        """Position of the line in the table."""
        self.cells: tuple[str, ...] | None = None
        """The line's cells, if they differ from the table's because of an « idem » or a split."""
        self.couple: CoupleLine | None = None
        """The two people that the line names, whether or not it was split."""
        self.is_second = False
        """Whether this draft is the second person of a line that was split."""

    @property
    def key(self) -> int:
        """Return the key of the user's choice for this draft."""
        return build_line_key(self.line, is_second=self.is_second)

    def add_note(self, title: str, cell: str) -> None:
        """Append a cell to the notes of an assembled draft."""
        note = _("{field}: {value}", field=title, value=" ".join(cell.split()))
        self.values["notes"] = "\n".join(filter(None, (self.values.get("notes"), note)))

    def report_invalid_cell(self, key: str, cell: str, error: UserError) -> None:
        """Warn that a cell is invalid for its field, and keep its text in the notes."""
        field = BY_KEY[key].label
        self.add_warning(_("{field}: {reason} The value is copied to the notes.", field=field, reason=str(error)))
        self.keep_in_notes(key, cell)

    def add_warning(self, warning: str) -> None:
        """Add a warning that does not prevent the line from being imported."""
        self.warnings += (warning,)

    def keep_in_notes(self, key: str, cell: str) -> None:
        """Keep a cell in the notes, under the title of its field."""
        note = _("{field}: {value}", field=BY_KEY[key].label, value=" ".join(cell.split()))
        if note not in self.note_lines:
            self.note_lines += (note,)

    def reject(self, reason: str) -> None:
        """Exclude the line from the import for the given reason."""
        self.reasons += (reason,)

    def set_name(self, name: str) -> None:
        """Set the member's name and the keys by which it is matched."""
        self.name = name
        self.folded_name = normalize(name)
        self.match_key = name_key_from_normalized(self.folded_name)

    def inherit_organisation(self, above: MemberImportDraft) -> None:
        """Make this line another contact of an earlier line's organisation, for lists that name it only once."""
        self.reasons = ()
        self.set_name(above.name)

    def convert_contact_to_member(self) -> None:
        """Turn the contact of a line without an organisation into an individual member."""
        contacts = self.values.pop("contacts", ())
        if contacts:
            contact = contacts[0]
            person_values = {name: value for name in PERSON_FACTS if (value := getattr(contact, name))}
            self.values |= {"first_name": "", **person_values}
            self.values.pop("name", None)
            if contact.function:
                self.values.setdefault("extra", {})[BY_KEY["function"].label] = contact.function
            self.kind = PartyKind.PERSON
            self.reasons = ()
            self.may_be_member = False
            self.set_name(contact.name)

    def set_inferred_state(self, state: State | None) -> str:
        """Set a state that applies only if the member is new, and return its label.

        Do nothing and return an empty string if ``state`` is None or the line already has one.
        """
        if state is None or "state" in self.values:
            return ""
        state = self.values["state"] = adapt_state_to_kind(self.kind, state)
        self.is_state_inferred = True
        return _(STATE_LABELS[state])

    def swap_first_and_last_name(self) -> None:
        """Swap the two names and rebuild the display name, to agree with the existing record."""
        first = self.values["last_name"]
        last = self.values["first_name"]
        self.values |= {"first_name": first, "last_name": last}
        self.set_name(f"{first} {last}")


def assign_name_keys(drafts: Sequence[MemberImportDraft]) -> None:
    """Compute the normalized name and the match key of every draft that has a name."""
    named = [draft for draft in drafts if draft.name not in NO_NAMES]
    for draft, keys in zip(named, compute_name_keys([draft.name for draft in named]), strict=True):
        draft.folded_name, draft.match_key = keys


def format_person_name(draft: MemberImportDraft) -> str:
    """Return an imported person's name, with the civility if the first name is unknown: « Mme DUVAL »."""
    return draft.name if draft.values.get("first_name") else f"{draft.values.get('civility', '')} {draft.name}".strip()
