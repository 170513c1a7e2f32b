"""Render a statement of account as a letter."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from secretariat.core.i18n import document_language
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.features.dues.rows.account_statements import AccountStatement
from secretariat.features.dues.text.letter_template_types import STATEMENT_TABLES
from secretariat.features.dues.text.statement_phrases import (
    format_balance,
    format_section_lines,
    format_section_total,
    list_balance_notes,
    list_statement_titles,
)
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.pdf.letter_content import Letter, LetterPart, LetterTable

_ALL_SECTIONS = LetterTable(titles=(), rows=())
"""Stands in a letter for the tables of all the sections, since a placeholder gives only one part."""


@dataclass(frozen=True, kw_only=True)
class AccountStatementLetters(LetterCorrespondence):
    """The letter that gives one member or one family its account."""

    statement: AccountStatement

    def is_member(self, addressee: Addressee) -> bool:
        return bool(addressee.number)

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        return _ALL_SECTIONS if placeholder == STATEMENT_TABLES else None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the persons, the date and the balance."""
        statement = self.statement
        return {
            "account_names": format_list(list(statement.names.values())),
            "balance_on": format_date(statement.on),
            "balance": format_balance(statement.balance, statement.currency),
            "balance_notes": " ".join(list_balance_notes(statement)),
        }

    @document_language()
    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        letter = super().build_letter(addressee, by_email=by_email)
        parts: list[LetterPart] = []
        for part in letter.parts:
            parts += self._tables if part is _ALL_SECTIONS else [part]
        return replace(letter, parts=tuple(parts))

    @cached_property
    def _tables(self) -> list[LetterTable]:
        currency = self.statement.currency
        return [
            LetterTable(
                title=section.title,
                titles=list_statement_titles(),
                rows=tuple(format_section_lines(section, currency)),
                total=format_section_total(section, currency),
                figures=frozenset({2, 3, 4}),
                wide_column=1,
            )
            for section in self.statement.sections
        ]
