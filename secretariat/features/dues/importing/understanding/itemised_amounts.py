"""Add up the amount due and list the payments of a line that spreads them over several columns."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import ROUND_HALF_UP, Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.importing.understanding.column_years import DATE_PATTERN, expand_short_years
from secretariat.features.dues.importing.understanding.dues_entries import (
    NO_SEASON,
    ParsedDuesEntry,
    describe_means,
    read_answered_status,
)
from secretariat.features.dues.importing.understanding.payment_cells import is_payment_remark
from secretariat.features.dues.importing.understanding.payment_columns import DuesColumns
from secretariat.features.dues.importing.understanding.planned_dates import PlannedDates, remove_date_words
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.member_import.amount_cells import (
    WrittenAmount,
    is_blank,
    is_exemption,
    is_tick,
    parse_written_amounts,
    split_priced_name,
    sum_cell,
)
from secretariat.features.member_import.club_columns import DETAIL_ROLES, PART_PAYMENT_ROLES, PRICE_ROLES, ColumnRole
from secretariat.features.member_import.discount_cells import parse_discount
from secretariat.features.member_import.hookspecs import ListedDuesSource
from secretariat.features.member_import.money_titles import is_voucher_title

_MAIN_PRICE_TITLE = re.compile(r"tarif|prix|coti|montant|forfait|cou|activit|t(?:rim|\d)")

_NAMED_YEAR = re.compile(r"\b20\d\d\b|\b2\d ?[-/] ?[23]\d$")
_FROM_FIRST_YEAR = re.compile(r"\b20\d\d\b.*")
_RANK = re.compile(r"\b\d(?!\d)")  # the « 2 » of « Chèque 2 »


class ItemisedAmounts:
    """Read the columns that have a role about money. ``year`` is the starting year of the list's season."""

    def __init__(
        self, source: ListedDuesSource, columns: DuesColumns, year: int, currency: Currency, dates: PlannedDates
    ) -> None:
        self._dates = dates
        self._headers = source.table.headers
        self._columns = columns
        self._currency = currency
        self._year = year
        self._answers = source.answers.values

        self._years = {index: self._find_year(self._headers[index]) for index in source.roles}
        self._roles = {
            index: role
            for index, role in sorted(source.roles.items())
            if self._years[index] == year or role in PART_PAYMENT_ROLES
        }
        self.other_season_columns = frozenset(source.roles.keys() - self._roles.keys())
        self._details = {index: role for index, role in sorted(source.roles.items()) if role in DETAIL_ROLES}

        self.payment_columns = self.find(ColumnRole.PAYMENT, ColumnRole.BALANCE, *PART_PAYMENT_ROLES)
        self.price_columns = [
            index for index in self.find(*PRICE_ROLES) if any(sum_cell(row.cells[index]) for row in source.table.rows)
        ]
        self.due_columns = [*self.find(ColumnRole.AMOUNT_DUE), *self.price_columns]

        self._has_only_balance = all(map(self._is_voucher, self.find(ColumnRole.PAYMENT, *PART_PAYMENT_ROLES)))
        self._debt_sign = self._find_debt_sign([row.cells for row in source.table.rows])
        self.total_includes_gifts = self._proves_gifts_in_total([row.cells for row in source.table.rows])

    def _proves_gifts_in_total(self, lines: Sequence[Sequence[str]]) -> bool:
        """Return whether the included gifts are part of the amounts due, and not only of those paid."""
        if not (self.find(ColumnRole.INCLUDED_GIFT) and self.find(ColumnRole.AMOUNT_DUE)):
            return False
        if not self.find(ColumnRole.PAYMENT, *PART_PAYMENT_ROLES):
            return True

        for cells in lines:
            if gift := self.read_gifts(cells, ColumnRole.INCLUDED_GIFT):
                priced = self.deduct(cells, self.add_prices(cells, ZERO, {})) + gift
                if self._sum(cells, ColumnRole.AMOUNT_DUE) in (priced, self._sum_paid(cells)):
                    return True
        return False

    def _sum_paid(self, cells: Sequence[str]) -> Decimal:
        return self._sum(cells, ColumnRole.PAYMENT) or self._sum(cells, *PART_PAYMENT_ROLES) or ZERO

    def read_gifts(self, cells: Sequence[str], role: ColumnRole) -> Decimal:
        """Return the sum of a line's gifts of one role; zero if it has none."""
        return max(self._sum(cells, role) or ZERO, ZERO)

    def _read_gifts_in_total(self, cells: Sequence[str]) -> Decimal:
        return self.read_gifts(cells, ColumnRole.INCLUDED_GIFT) if self.total_includes_gifts else ZERO

    def counts_gift_as_paid(self, cells: Sequence[str]) -> bool:
        """Return whether the amounts of a line's payments hold its included gift. « Oui » beside a price does not."""
        return self.total_includes_gifts or bool(self._sum_paid(cells))

    def describe_lone_gift(self, cells: Sequence[str]) -> ParsedDuesEntry:
        """Return the payment of a gift that came without dues, with the date and the means of its line."""
        entry = ParsedDuesEntry(columns=(), year=self._year, is_paid=True, amount=ZERO)
        return self._add_details(entry, cells, self._details)

    def _find_debt_sign(self, lines: Sequence[Sequence[str]]) -> int:
        """Return -1 if the list writes debts as negative balances, else 1."""
        balances = [self._sum(cells, ColumnRole.BALANCE) for cells in lines]
        are_negative = [balance < 0 for balance in balances if balance]
        is_neutral = all(normalize(self._headers[index]) == "solde" for index in self.find(ColumnRole.BALANCE))
        if len(are_negative) == 1 and not is_neutral:  # one line does not outweigh a title such as « Reste à payer »
            return 1
        return -1 if sum(are_negative) * 2 > len(are_negative) else 1

    def _read_balance(self, cells: Sequence[str]) -> Decimal | None:
        """Return what a line says is left to pay, negative for an overpayment; None if it gives no amount."""
        balance = self._sum(cells, ColumnRole.BALANCE)
        return None if balance is None else balance * self._debt_sign

    def read_missing_balance(self, cells: Sequence[str]) -> ParsedDuesEntry | None:
        """Return the entry to ask about if only balances tell who paid and a line gives none; else None."""
        balances = self.find(ColumnRole.BALANCE)
        if not balances or not self._has_only_balance or self._read_balance(cells) is not None:
            return None
        if self._columns.list_known_year_columns().intersection(self._columns.telling):
            return None
        return read_answered_status(balances[0], cells[balances[0]], self._year, self._answers)

    def _find_year(self, header: str) -> int:
        """Return the starting year of a column's season. « Chèque janvier 2027 » and « 10-11 ans » name none."""
        if not _NAMED_YEAR.search(header) or DATE_PATTERN.search(header):
            return self._columns.find_year("")

        year = self._columns.find_year(expand_short_years(header))
        is_second_half = _FROM_FIRST_YEAR.findall(header) == [str(self._year + 1)]  # « 2027 » in 2026-2027
        return self._year if is_second_half and year == NO_SEASON else year

    @property
    def is_used(self) -> bool:
        return bool(self.due_columns or self.find(ColumnRole.BALANCE, ColumnRole.DEDUCTION, *PART_PAYMENT_ROLES))

    def read_listed_price(self, cells: Sequence[str]) -> Decimal | None:
        """Return a line's total, or else the sum of the prices that it writes out; None if it has no amount."""
        total = self.read_total(cells)
        if total is None and self.has_prices(cells):
            return self.deduct(cells, self.add_prices(cells, ZERO, {}))
        return total

    def list_unclear_prices(self, cells: Sequence[str]) -> list[int]:
        """Return the columns of a line whose price or deduction is not understood."""
        unclear = []
        for index in (*self.due_columns, *self.find(ColumnRole.DEDUCTION)):
            cell = cells[index]
            is_plain = is_blank(cell) or is_tick(cell) or is_exemption(cell)
            is_percentage = "%" in cell and self._roles[index] is ColumnRole.DEDUCTION
            if not (is_plain or is_percentage) and sum_cell(cell) is None:
                unclear.append(index)
        return unclear

    def find(self, *roles: ColumnRole) -> list[int]:
        """Return the positions of the columns that have one of some roles."""
        return [index for index, role in self._roles.items() if role in roles]

    @property
    def detail_columns(self) -> list[int]:
        """Return the columns that give the dates, means and cheque numbers of the payments."""
        return list(self._details) if self.payment_columns else []

    def _round(self, amount: Decimal) -> Decimal:
        return amount.quantize(Decimal(1).scaleb(-self._currency.decimals), ROUND_HALF_UP)

    def _sum(self, cells: Sequence[str], *roles: ColumnRole) -> Decimal | None:
        """Return the sum of a line's amounts in the columns of some roles; None if it has none."""
        amounts = []
        for index in self.find(*roles):
            amount = ZERO if is_exemption(cells[index]) else sum_cell(cells[index])
            if amount is not None:
                amounts.append(amount)
        return self._round(sum(amounts, ZERO)) if amounts else None

    def read_total(self, cells: Sequence[str]) -> Decimal | None:
        """Return the amount due that a line states, or None."""
        total = self._sum(cells, ColumnRole.AMOUNT_DUE)
        if total is None:
            return None
        deducted = abs(self._sum(cells, ColumnRole.DEDUCTED_PAYMENT) or ZERO)
        return max(total + deducted - self._read_gifts_in_total(cells), ZERO)

    def has_prices(self, cells: Sequence[str]) -> bool:
        """Return whether a line gives a price, or something to take off the usual one."""
        has_deduction = any(not is_blank(cells[index]) for index in self.find(ColumnRole.DEDUCTION))
        return has_deduction or self._sum(cells, *PRICE_ROLES) is not None

    def add_prices(self, cells: Sequence[str], rate: Decimal, activities: Mapping[int, Decimal]) -> Decimal:
        """Return the sum of a line's prices, before discounts.

        The usual price of its ``rate``, and of its ``activities`` by column, count where it gives no amount.
        """
        total = self._sum(cells, *PRICE_ROLES) or ZERO
        fees = self.find(ColumnRole.FEE)
        unlisted = rate if not fees or any(is_tick(cells[index]) for index in fees) else ZERO
        for index, price in activities.items():
            if index not in self.price_columns or sum_cell(cells[index]) is None:
                unlisted += price

        # « Tarif » stands for all that has no column of its own, unlike « Frais de dossier ».
        for index in self.find(ColumnRole.PRICE):
            is_main = _MAIN_PRICE_TITLE.search(normalize(self._headers[index]))
            if is_main and (sum_cell(cells[index]) is not None or is_exemption(cells[index])):
                return total
        return total + unlisted

    def deduct(self, cells: Sequence[str], price: Decimal) -> Decimal:
        """Return a price less the discounts of its line. Those that are not understood are left out."""
        for index in self.find(ColumnRole.DISCOUNT, ColumnRole.DEDUCTION):
            try:
                discount = parse_discount(cells[index], self._headers[index], self._currency)
            except UserError:
                continue
            if discount is not None:
                price -= discount.amount or self._round(price * (discount.percent or 0) / 100)
        return max(price, ZERO)

    def list_payments(
        self, cells: Sequence[str], stated: ParsedDuesEntry | None, due: Decimal | None
    ) -> list[ParsedDuesEntry]:
        """Return one entry per payment of a line, and one per cell that is not understood.

        Args:
            stated: What the columns such as « Payé » and « Date de paiement » say on their own.
            due: What the line is asked, if that is known.
        """
        parts = self._parse_cells(cells, *PART_PAYMENT_ROLES)
        totals = [entry for entry in self._parse_cells(cells, ColumnRole.PAYMENT) if entry.amount]

        if stated is not None and stated.amount:
            if not stated.is_paid:  # it is for something else than dues
                return [stated]
            if not totals:
                totals = [stated]

        # A tick says that something was paid, but not how much.
        ticks = [entry for entry in parts if entry.is_paid and entry.amount is None]
        entries = [entry for entry in parts if entry not in ticks]
        if stated is not None and stated.says_paid is False:
            ticks = [entry for entry in ticks if entry.other_means]
        if stated is not None and totals:
            totals = [replace(entry, payer=stated.payer, reference=stated.reference) for entry in totals]

        if totals:
            entries += _subtract_parts(totals, entries)
        elif stated is not None:
            if stated.is_paid and stated.amount is None:
                # A date beside an instalment does not say that the rest was paid.
                if stated.says_paid or not _has_money(entries):
                    ticks.insert(0, stated)
            elif not entries or (stated.unknown_columns and self._read_balance(cells) is None):
                entries.append(stated)

        entries += self._infer_rest(cells, entries, ticks, due)
        if entries and stated in ticks and not any(entry.unknown_columns for entry in entries):
            entries[0] = replace(entries[0], unknown_columns=ticks[0].unknown_columns)  # the answer can be changed
        return self._number_entries(entries, stated)

    def _number_entries(self, entries: list[ParsedDuesEntry], stated: ParsedDuesEntry | None) -> list[ParsedDuesEntry]:
        """Give each entry its rank and, if all are understood and paid, all the columns about payments."""
        columns: list[int] = []
        if all(entry.is_paid and not entry.unclear for entry in entries):
            columns = [*self.payment_columns, *self.detail_columns]
            if stated is not None:
                columns += stated.columns
        return [
            replace(entry, part=rank, columns=tuple(columns) or entry.columns) for rank, entry in enumerate(entries)
        ]

    def _infer_rest(
        self, cells: Sequence[str], entries: list[ParsedDuesEntry], ticks: list[ParsedDuesEntry], due: Decimal | None
    ) -> list[ParsedDuesEntry]:
        """Return the payment for which a line gives no amount, but a tick or what is left to pay."""
        balance = self._read_balance(cells)
        ticks = sorted(ticks, key=lambda entry: bool(entry.other_means))
        if balance is not None and self._has_only_balance and not any(entry.is_exempt for entry in entries):
            paid = ParsedDuesEntry(columns=(), year=self._year, is_paid=True)
            ticks.insert(0, self._add_details(paid, cells, self._details))
        if not ticks or due is None:
            return ticks[:1]

        rest = due + self._read_gifts_in_total(cells) - (balance or ZERO) - _sum_entries(entries)
        if rest <= 0:
            return []

        voucher = next(filter(self._is_voucher, ticks[0].columns), None)
        if voucher is not None and balance is None:  # a voucher seldom pays everything
            return [replace(ticks[0], is_paid=False, columns=(), unclear=f"{self._headers[voucher]} {cells[voucher]}")]
        return [replace(ticks[0], amount=rest)]

    def _is_voucher(self, index: int) -> bool:
        return is_voucher_title(self._headers[index])

    def _parse_cells(self, cells: Sequence[str], *roles: ColumnRole) -> list[ParsedDuesEntry]:
        return [entry for index in self.find(*roles) for entry in self._parse_cell(cells, index)]

    def _parse_cell(self, cells: Sequence[str], index: int) -> Iterator[ParsedDuesEntry]:
        cell = cells[index]
        if is_blank(cell):
            return

        name, price = split_priced_name(self._headers[index])
        entry = ParsedDuesEntry(columns=(index,), year=self._years[index], is_paid=True)
        amounts = parse_written_amounts(cell)

        if is_tick(cell):
            amounts = (WrittenAmount(price or ZERO),)
        elif self._is_voucher(index):
            amounts = tuple(written._replace(amount=abs(written.amount)) for written in amounts)

        remarks = (remove_date_words(written.words) for written in amounts)
        if not amounts or any(written.amount < 0 for written in amounts) or not all(map(is_payment_remark, remarks)):
            yield replace(entry, columns=(), is_paid=False, unclear=cell)
            return

        for written in amounts:
            if written.amount or is_tick(cell):
                yield self._describe_payment(entry, written, name, cells, index)

    def _describe_payment(
        self, entry: ParsedDuesEntry, written: WrittenAmount, column_name: str, cells: Sequence[str], index: int
    ) -> ParsedDuesEntry:
        """Complete an entry with one amount of a cell, and with its means and dates; the first means found is kept."""
        is_voucher = self._is_voucher(index)
        paid = replace(
            entry,
            amount=self._round(written.amount) or None,
            cheque_number=written.cheque_number,
            paid_on=self._columns.cell_parser.parse_date_cell(written.day),
            is_in_voucher_column=is_voucher,
        )

        paid = describe_means(paid, written.means, is_means=True)
        paid = describe_means(paid, written.words)
        paid = describe_means(paid, column_name.removeprefix("dont "), is_means=is_voucher)
        paid = self._add_details(paid, cells, self._list_details(index))
        return self._add_planned_date(paid, written, cells, index)

    def _add_planned_date(
        self, entry: ParsedDuesEntry, written: WrittenAmount, cells: Sequence[str], index: int
    ) -> ParsedDuesEntry:
        """Date a payment from its cell, else from the cells that describe it, else from the title of its column."""
        if entry.year != self._year:
            return entry
        if self._dates.is_too_early(self._columns.cell_parser.parse_date_cell(written.day, require_year=True)):
            text = f"{format_money(written.amount, self._currency)} {written.day}"
            return replace(entry, is_paid=False, columns=(), unclear=text)

        cell_text = f"{written.means} {written.words} {written.day}"
        for text in (cell_text, *(cells[detail] for detail in self._list_details(index))):
            entry = self._dates.apply(entry, text)
        parts = self.find(*PART_PAYMENT_ROLES)
        if index in parts:
            entry = self._dates.apply(entry, self._headers[index], may_be_early=index == parts[0])
        return entry

    def _list_details(self, index: int) -> list[int]:
        """Return the columns that describe one payment: those beside it if others have theirs, else all."""
        parts = self.find(*PART_PAYMENT_ROLES)
        if index not in parts or not any(parts[0] < detail < parts[-1] for detail in self._details):
            return list(self._details)

        rank = _RANK.findall(self._headers[index])
        end = next((part for part in parts if part > index), len(self._headers))

        details = []
        for detail in self._details:
            detail_rank = _RANK.findall(self._headers[detail])
            is_beside = not detail_rank and index < detail < end
            if is_beside or (rank and detail_rank == rank):
                details.append(detail)

        # A single « Mode » after the last instalment is that of them all.
        means = [detail for detail, role in self._details.items() if role is ColumnRole.PAYMENT_METHOD]
        if len(means) == 1 and means[0] > parts[-1] and means[0] not in details:
            details.append(means[0])
        return details

    def _add_details(self, entry: ParsedDuesEntry, cells: Sequence[str], details: Iterable[int]) -> ParsedDuesEntry:
        for index in details:
            cell = cells[index]
            role = self._details[index]
            may_be_cheque = entry.method in (PaymentMethod.CHEQUE, PaymentMethod.UNKNOWN) and not entry.other_means
            if role is ColumnRole.CHEQUE_NUMBER and cell.isdecimal() and may_be_cheque:
                entry = replace(entry, method=PaymentMethod.CHEQUE, cheque_number=entry.cheque_number or cell)
            elif role is ColumnRole.PAYMENT_DATE:
                entry = replace(entry, paid_on=entry.paid_on or self._columns.cell_parser.parse_date_cell(cell))
            elif not is_blank(cell):
                text = self._headers[index] if is_tick(cell) else cell
                entry = describe_means(entry, text, is_means=role is ColumnRole.PAYMENT_METHOD and not is_tick(cell))
        return entry

    def check_balance(self, lines: Sequence[Sequence[str]], left: Decimal) -> str:
        """Return a warning if a family's lines say that something else is left to pay; else an empty text."""
        balances = [self._read_balance(cells) for cells in lines]
        written = sum(filter(None, balances), ZERO)
        if all(balance is None for balance in balances) or written == left:
            return ""
        return _(
            "The list says that {written} is left to pay, but its amounts leave {left}.",
            written=format_money(written, self._currency),
            left=format_money(left, self._currency),
        )


def _subtract_parts(totals: list[ParsedDuesEntry], parts: Sequence[ParsedDuesEntry]) -> list[ParsedDuesEntry]:
    """Return the entries for the money in a line's totals that its part payments do not account for."""
    paid_in_parts = _sum_entries(parts)
    if not paid_in_parts:
        return totals
    rest = _sum_entries(totals) - paid_in_parts
    return [replace(totals[0], amount=rest)] if rest > 0 else []


def _sum_entries(entries: Sequence[ParsedDuesEntry]) -> Decimal:
    return sum((entry.amount or ZERO for entry in entries if entry.is_paid), ZERO)


def _has_money(entries: Sequence[ParsedDuesEntry]) -> bool:
    return any(entry.amount and not entry.other_means for entry in entries)


def share_family_total(totals: Sequence[Decimal | None], prices: Sequence[Decimal]) -> list[Decimal] | None:
    """Return each relative's part of a total that is written once, or repeated, for a family; else None.

    Args:
        totals: The amount due on each line, if any.
        prices: What each line would cost by itself.
    """
    written = [total for total in totals if total]
    if len(totals) < 2 or len(set(written)) != 1:
        return None

    total = written[0]
    if total == sum(prices) and total > max(prices):
        return list(prices)
    if len(written) > 1 or None not in totals:
        return None

    total_index = totals.index(total)
    if total <= prices[total_index]:
        return None

    # The family's discount, or its supplement, stays on the line that has the total.
    shares = list(prices)
    shares[total_index] += total - sum(prices)
    return shares if shares[total_index] >= 0 else [amount or ZERO for amount in totals]
