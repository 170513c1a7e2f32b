"""Hold back the payments whose line says that the money went back, until the user says whether to record them."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.importing.understanding.dues_entries import (
    PAID_CHOICE,
    PAYMENT_CHOICES,
    UNPAID_CHOICE,
    ParsedDuesEntry,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.club_columns import DETAIL_ROLES, PART_PAYMENT_ROLES, ColumnRole
from secretariat.features.member_import.exported_columns import has_exported_dues
from secretariat.features.member_import.hookspecs import ListedDuesSource
from secretariat.importing.values import ValueChoice, ValueQuestion, check_answer, list_value_questions, read_choice

_CHOICES = (
    ValueChoice(PAID_CHOICE, N_("Record the payment anyway")),
    ValueChoice(UNPAID_CHOICE, N_("Do not record the payment")),
)
_FAILED = r"(?:refuse|annule|echoue|retourne|failed)"
_RETURNED = re.compile(
    rf"\b(?:rejet(?:ee?)?s?|impayee?s?|remboursee?s?|sans provision)\b"
    rf"|\b(?:ch\w?q\w*|paiement|reglement|virement|prelevement|cb|carte)\b.*\b{_FAILED}"
)
# Elsewhere than in a column about the payment, « refusé » may be the use of a photo.
_RETURNED_OR_FAILED = re.compile(rf"{_RETURNED.pattern}|\b{_FAILED}")
_NOT_YET = re.compile(r"\b(?:non|pas|pas encore) (?:paye|regle)")


class ReturnedPayments:
    """The finder of the cells such as « chèque rejeté » on the lines of one list."""

    def __init__(self, source: ListedDuesSource) -> None:
        self._headers = source.table.headers
        self._answers = source.answers.values
        self._patterns: dict[int, re.Pattern[str]] = {}
        if source.order_columns is not None or has_exported_dues(self._headers):
            return  # their amounts already allow for what went back

        for index, key in enumerate(source.keys):
            role = source.roles.get(index)
            if role is ColumnRole.PAID_MARK or role in DETAIL_ROLES:
                self._patterns[index] = _RETURNED_OR_FAILED
            elif role not in PART_PAYMENT_ROLES and not key.endswith("name"):
                self._patterns[index] = _RETURNED

    def hold(self, cells: Sequence[str], read: Iterable[ParsedDuesEntry]) -> list[ParsedDuesEntry]:
        """Return the entries of a line, with one unpaid entry in place of the payments that wait or were declined.

        Only the line's latest season is concerned. Raises ``UserError`` for an unknown answer.
        """
        entries = list(read)
        year = max((entry.year for entry in entries if entry.is_paid), default=None)
        index = self._find_cell(cells) if year else None
        if year is None or index is None:
            return entries

        paid = [entry for entry in entries if entry.is_paid and entry.year == year]
        others = [entry for entry in entries if entry not in paid]
        choice = read_choice(index, cells[index], _CHOICES, self._answers)
        check_answer(choice, _CHOICES)
        if choice == PAID_CHOICE:
            return [replace(paid[0], unknown_columns=(index,)), *paid[1:], *others]

        held = ParsedDuesEntry(
            columns=(),
            year=year,
            is_paid=False,
            amount=sum((entry.amount or ZERO for entry in paid), ZERO) or None,
            unknown_columns=(index,),
            unclear="" if choice else cells[index],
            is_returned=True,
        )
        return [held, *(entry for entry in others if index not in entry.unknown_columns)]

    def _find_cell(self, cells: Sequence[str]) -> int | None:
        return next((index for index in self._patterns if self._is_returned(index, cells[index])), None)

    def _is_returned(self, index: int, cell: str) -> bool:
        pattern = self._patterns.get(index)
        if not cell or pattern is None:
            return False
        text = normalize(cell)
        # Under « Statut », « non payé » beside an amount only means « not in full ».
        return bool(pattern.search(text) or (pattern is _RETURNED and _NOT_YET.search(text)))

    def list_questions(self, index: int, cells: Sequence[str]) -> list[ValueQuestion]:
        """Return the questions on the cells of a column that say neither paid nor unpaid, or that money went back."""
        returned = [cell for cell in cells if self._is_returned(index, cell)]
        others = [cell for cell in cells if not self._is_returned(index, cell)]
        return [
            *list_value_questions(index, self._headers[index], returned, _CHOICES),
            *list_value_questions(index, self._headers[index], others, PAYMENT_CHOICES),
        ]
