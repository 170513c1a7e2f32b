"""Propose the columns of a table for review, and apply the columns that the user points at."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.importing.fields import ColumnMatch, ImportField
from secretariat.importing.headers import normalize_header

PointedColumns = Mapping[str, str]
"""Field keys chosen by the user, by header or by column number from 1. An empty key skips the column."""

_MAX_NAMED_COLUMNS = 12


class UnclearColumnsError(UserError):
    """Raised when a needed column is missing or doubtful, so that the user must point at it."""


class ColumnProposal(NamedTuple):
    """Hold what the review screen shows of a table, in the order of ``ColumnReview.set_table``."""

    headers: Sequence[str]
    sample_rows: Sequence[Sequence[str]]
    fields: Sequence[ImportField]
    matches: Sequence[ColumnMatch]

    def point_at(self, pointed: PointedColumns) -> ColumnProposal:
        """Return a copy with the user's choices. Raises ``UserError`` for an unknown column or field."""
        matches = list(self.matches)
        for column, wanted in pointed.items():
            field = self._find_field(wanted) if wanted else None
            if field and not field.is_repeatable:
                matches = [ColumnMatch() if match.key == field.key else match for match in matches]
            matches[self._find_column(column)] = ColumnMatch(field.key if field else "")
        return self._replace(matches=matches)

    def require(self, *needed: Collection[str], sure: Collection[str] = ()) -> list[str]:
        """Return the key of each column.

        Raises ``UnclearColumnsError`` unless there is a column for one key of each ``needed`` group, or if the column
        of a key in ``sure`` is only a guess.
        """
        keys = [match.key for match in self.matches]
        labels = {field.key: field.label for field in self.fields}
        columns = ", ".join(filter(None, self.headers[:_MAX_NAMED_COLUMNS])) or f"1–{len(keys)}"

        for header, match in zip(self.headers, self.matches, strict=True):
            if match.key in sure and not match.is_sure:
                message = N_("Check the column “{header}”: it may not hold “{field}” (columns: {columns}).")
                raise UnclearColumnsError(message, header=header, field=labels[match.key], columns=columns)

        for group in needed:
            if set(group).isdisjoint(keys):
                message = N_("Choose the column that holds “{field}” (columns: {columns}).")
                raise UnclearColumnsError(message, field=labels[next(iter(group))], columns=columns)
        return keys

    def _find_column(self, column: str) -> int:
        if column.isdecimal() and 1 <= int(column) <= len(self.headers):
            return int(column) - 1
        for position, header in enumerate(self.headers):
            if header and normalize_header(header) == normalize_header(column):
                return position
        raise UserError(N_("The file has no column “{header}”: check its first line."), header=column)

    def _find_field(self, wanted: str) -> ImportField:
        for field in self.fields:
            if normalize_header(wanted) in map(normalize_header, (field.key, field.label)):
                return field
        offered = ", ".join(field.key for field in self.fields)
        raise UserError(N_("There is no field “{field}”: choose one of {fields}."), field=wanted, fields=offered)
