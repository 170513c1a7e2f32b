"""Find the columns of a list whose amounts are before tax, and add the tax of the season's prices to their cells."""

from __future__ import annotations

import re
from collections.abc import Sequence
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.features.dues.importing.understanding.known_dues import KnownDues
from secretariat.features.dues.importing.understanding.payment_cells import parse_amount_cell
from secretariat.features.member_import.amount_cells import parse_written_amounts, sum_cell
from secretariat.features.member_import.club_columns import DUE_ROLES, PAID_ROLES, ColumnRole
from secretariat.features.member_import.exported_columns import is_own_export
from secretariat.features.member_import.hookspecs import ListedDuesSource
from secretariat.features.member_import.list_kinds import ListedTax
from secretariat.features.member_import.rows import TaxQuestion
from secretariat.formats.header_detection import split_header_words

_TAXED_ROLES = {*DUE_ROLES, *PAID_ROLES, ColumnRole.SUBTOTAL, ColumnRole.DEDUCTION} - {ColumnRole.PAID_MARK}
_BEFORE_TAX = re.compile(r"\b(?:h ?t|hors (?:taxes?|tva|tgc))\b")
_WITH_TAX = re.compile(r"\bt ?t ?c\b")
_TAX = re.compile(r"(?<!hors )\b(?:tva|tgc)\b")


def _read_titles(source: ListedDuesSource) -> dict[int, str]:
    """Return by position the plain titles of the columns of amounts; none if the list adds the tax itself."""
    titles = {
        position: " ".join(split_header_words(source.table.headers[position]))
        for position, role in sorted(source.roles.items())
        if role in _TAXED_ROLES
    }
    return {} if any(map(_TAX.search, titles.values())) else titles


def check_tax_known(source: ListedDuesSource, known: KnownDues) -> None:
    """Raise ``UserError`` if amounts to import are titled « HT », and the season's prices name no tax to add."""
    if known.taxation or not source.may_set_amounts or source.records_payments is False:
        return
    titles = _read_titles(source)
    if any(source.roles[position] in DUE_ROLES and _WITH_TAX.search(title) for position, title in titles.items()):
        return

    for position, title in titles.items():
        if _BEFORE_TAX.search(title):
            message = N_(
                "“{column}” is before tax, but your rates have no tax. Choose one in Dues › Rates or, if you charge "
                "none, remove “HT” from this title in your file."
            )
            raise UserError(message, column=source.table.headers[position])


class NetColumns:
    """The columns of amounts before tax, at ``positions``. There are none unless the prices were typed before tax.

    ``question`` asks about the columns whose titles say neither « HT » nor « TTC », if there are any.
    """

    def __init__(self, source: ListedDuesSource, known: KnownDues) -> None:
        self._source = source
        self._known = known
        self.positions: list[int] = []
        self.question: TaxQuestion | None = None
        if known.taxation and source.order_columns is None and not is_own_export(source.table.headers):
            self._read_columns()

    def _read_columns(self) -> None:
        source = self._source
        titles = _read_titles(source)
        untaxed = [position for position, title in titles.items() if not _WITH_TAX.search(title)]
        self.positions = [position for position in untaxed if _BEFORE_TAX.search(titles[position])]
        untold = [position for position in untaxed if position not in self.positions and self._has_amounts(position)]
        dues = [position for position in untold if source.roles[position] not in PAID_ROLES]
        payments = [position for position in untold if position not in dues]

        # Beside amounts due with tax, a payment of the net price has left the tax unpaid.
        if not (dues or self.positions) and any(source.roles[position] in DUE_ROLES for position in titles):
            payments = []
        if source.records_payments is False:  # the amounts due may still change dues that were asked
            payments = []
            dues = dues if self._known.is_club or self._known.period.year in self._known.campaigns else []
        if not (source.may_set_amounts and (dues or payments)):
            return

        answer = source.answers.tax
        self.question = TaxQuestion(
            headers=tuple(source.table.headers[position] for position in sorted(dues + payments)),
            choices=tuple(ListedTax) if dues and payments else (ListedTax.INCLUDED, ListedTax.EXCLUDED),
            answer=answer,
        )
        if answer is ListedTax.EXCLUDED:
            self.positions = sorted(self.positions + dues + payments)
        elif answer is ListedTax.ONLY_IN_PAYMENTS:
            self.positions = sorted(self.positions + dues)

    def _has_amounts(self, position: int) -> bool:
        return any(sum_cell(row.cells[position]) for row in self._source.table.rows)

    def format_note(self) -> str:
        """Return the sentence that names the columns and the tax; empty if there are none."""
        if not (self.positions and self._known.taxation):
            return ""
        return _(
            "The amounts of {columns} are before tax. The tax of your rates is added: {tax}.",
            columns=format_list([f"« {self._source.table.headers[position]} »" for position in self.positions]),
            tax=_(self._known.taxation.label),
        )

    def add_tax(self, cells: Sequence[str]) -> Sequence[str]:
        """Return the cells of a line as they would be written with tax."""
        if not self.positions:
            return cells
        return [self._add_to_cell(cell) if position in self.positions else cell for position, cell in enumerate(cells)]

    def _add_to_cell(self, cell: str) -> str:
        if not sum_cell(cell):
            return cell
        if amount := parse_amount_cell(cell):
            return self._format_with_tax(amount)

        terms = (
            (self._format_with_tax(part.amount), _BEFORE_TAX.sub("", part.words), part.day, part.cheque_number)
            for part in parse_written_amounts(cell)
        )
        return " + ".join(" ".join(filter(None, term)) for term in terms)

    def _format_with_tax(self, net: Decimal) -> str:
        assert self._known.taxation is not None
        return f"{self._known.taxation.add_tax(net, self._known.currency):.2f}".replace(".", ",")
