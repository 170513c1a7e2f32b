"""Find what the columns of amounts in a list mean, from their titles and the sums that hold between them.

A column that neither a clear title nor a sum explains gets no role, and becomes a question.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.member_import.amount_cells import is_blank, is_exemption, parse_written_amounts, sum_cell
from secretariat.features.member_import.club_columns import PRICE_ROLES, ColumnRole
from secretariat.features.member_import.money_titles import TitleHint, find_title_hint, has_other_subject, is_gift_title
from secretariat.formats.header_detection import split_header_words
from secretariat.importing.cells import compute_share

_WORDED_HINTS = (TitleHint.PART, TitleHint.PAID, TitleHint.VOUCHER, TitleHint.DISCOUNT)
_PRICE_HINTS = (TitleHint.DUE, TitleHint.TOTAL, TitleHint.FEE, TitleHint.PRICE)
_SUM_HINTS = (
    TitleHint.NONE,
    TitleHint.NOT_MONEY,
    TitleHint.BALANCE,
    TitleHint.DUE,
    TitleHint.PAID,
    TitleHint.TOTAL,
    TitleHint.PRICE,
)
_PAID_ROLES = (ColumnRole.PAYMENT, ColumnRole.INSTALMENT)
_ROLES_BY_HINT = {
    TitleHint.BALANCE: ColumnRole.BALANCE,
    TitleHint.DISCOUNT: ColumnRole.DEDUCTION,
    TitleHint.VOUCHER: ColumnRole.INSTALMENT,
    TitleHint.DUE: ColumnRole.AMOUNT_DUE,
    TitleHint.PART: ColumnRole.INSTALMENT,
    TitleHint.PAID: ColumnRole.PAYMENT,
    TitleHint.FEE: ColumnRole.FEE,
    TitleHint.PRICE: ColumnRole.PRICE,
}
_SCHEDULE = re.compile(r"\b(?:prelevements?|prlv|echeances?|ech|mensualites?)\d*\b")
_MAIN_PRICE = re.compile(r"\b(?:tarif|prix|coti|montant|cout|forfait)")
_PRICE_WORDS = re.compile(r"\b(?:tarif|prix|cout|forfait|cours|activite|applique|base)s?\b")
_DUE_OR_PAID = re.compile(r"coti|montant|adhesion")
_RANK = re.compile(r"\b\d(?!\d)|[a-z]\d\b")
_PAID_BALANCE = re.compile(r"\bsolde (?:deja )?(?:paye|regle|verse|encaisse|recu)\b|ment (?:du )?solde\b")
_MAX_COLUMNS = 40  # among which sums are looked for
_MAX_LINES = 80
_MIN_SHARE = 0.6  # of the lines on which a sum must hold; families and slips break it on the others
_MIN_PRICE = 5
_MAX_DUES_PER_PAYMENT = 3  # one cheque may pay for a family
_MAX_CLASS_PRICES = 3
_MAX_LICENCE_PRICE = 500  # a higher figure is the number of the licence


class MoneyColumn(Struct, eq=False):
    """A column of amounts, one per line, with what is known of it so far.

    ``is_summed`` says that another column adds it up, and ``is_proven`` that a sum confirms its role.
    """

    position: int
    title: str
    hint: TitleHint
    values: list[Decimal]
    role: ColumnRole | None = None
    is_asked: bool = False
    is_summed: bool = False
    is_proven: bool = False

    def turn_into_question(self) -> None:
        self.role = None
        self.is_asked = True


def read_amount_column(position: int, header: str, cells: Sequence[str], role: ColumnRole | None) -> MoneyColumn | None:
    """Return a column with the role of its title; None unless it holds amounts. ``role`` is that of a known price."""
    title = " ".join(split_header_words(header))
    hint = TitleHint.FEE if role else find_title_hint(header)
    filled = [cell for cell in cells if not is_blank(cell) or (cell == "0" and hint is TitleHint.BALANCE)]
    filled = [cell for cell in filled if not is_exemption(cell)]
    amounts = [cell for cell in filled if _is_amount(cell, allows_words=hint in _WORDED_HINTS)]
    names_amounts = hint is TitleHint.PAID and title.startswith(("montant", "somme", "total"))
    if not filled or hint is TitleHint.METHOD or (len(amounts) * 2 < len(filled) and not names_amounts):
        return None

    values = [sum_cell(cell) or Decimal(0) for cell in cells]
    if hint is TitleHint.BALANCE and _PAID_BALANCE.search(title):
        hint = TitleHint.PART
    if hint in (TitleHint.DISCOUNT, TitleHint.VOUCHER) or (hint is TitleHint.NONE and max(values) <= 0):
        values = [abs(value) for value in values]
    if hint in (TitleHint.NONE, TitleHint.NOT_MONEY) and max(values) < _MIN_PRICE:
        return None
    column = MoneyColumn(position, title, hint, values, role or _ROLES_BY_HINT.get(hint))
    if hint is TitleHint.NONE and title.startswith(("licence", "assurance")) and _may_be_one_class(column):
        column.role = ColumnRole.ACTIVITY if max(values) < _MAX_LICENCE_PRICE else None
    return column


def _is_amount(cell: str, *, allows_words: bool) -> bool:
    if sum_cell(cell) is None or re.fullmatch(r"19\d\d|20(?:0[1-9]|[1-4]\d)|0\d+", cell):
        return False
    return allows_words or not any(written.words for written in parse_written_amounts(cell))


class MoneyColumnDetector:
    """The finder of the roles of some columns of amounts, which are left in ``columns``."""

    def __init__(
        self,
        columns: Sequence[MoneyColumn],
        lines: Sequence[Sequence[str]],
        other_roles: Mapping[int, ColumnRole],
        totals: Mapping[int, Decimal],
    ) -> None:
        """Detect the roles.

        Args:
            other_roles: The roles of the columns that tell of money in words or ticks, and of those of discounts.
            totals: What the sheet writes under its columns, by position.
        """
        self._has_marks = not {ColumnRole.PAID_MARK, ColumnRole.BALANCE}.isdisjoint(other_roles.values())
        self._compared_rows = [row for row, cells in enumerate(lines) if "%" not in "".join(cells)][:_MAX_LINES]
        self._discounts = {
            position: [row for row, cells in enumerate(lines) if not is_blank(cells[position])]
            for position, role in ({column.position: column.role for column in columns} | dict(other_roles)).items()
            if role in (ColumnRole.DISCOUNT, ColumnRole.DEDUCTION)
        }

        # A column titled like « Année » or « Âge » is money only if the sheet adds it up.
        self.columns = [
            column
            for column in columns
            if column.hint is not TitleHint.NOT_MONEY or totals.get(column.position) == sum(column.values)
        ]
        if not other_roles and all(column.hint is TitleHint.NONE for column in self.columns):
            self.columns = list(filter(_looks_like_prices, self.columns))
        self._columns = self.columns[:_MAX_COLUMNS]

        # Each step may change the roles that the earlier ones gave, so the order matters.
        for column in self._columns:
            if terms := self._find_terms(column):
                self._read_sum(column, terms)
        self._read_gifts()
        self._read_entry_fees()
        self._read_totals()
        self._read_prices_paid_in_full()
        self._mark_doubtful_prices()
        self._mark_doubtful_instalments()
        self._read_payments()

    @property
    def price_position(self) -> int | None:
        """Return the column that best shows what the activities of a line cost, or None."""
        for hint in (TitleHint.PRICE, TitleHint.TOTAL, TitleHint.DUE, TitleHint.PAID):
            if columns := [column for column in self._columns if column.hint is hint]:
                return max(columns, key=lambda column: sum(column.values)).position
        return None

    def _list_columns(self, *roles: ColumnRole | None) -> list[MoneyColumn]:
        """Return the columns of amounts that have one of the roles; None selects those without a role."""
        return [column for column in self._columns if column.role in roles]

    def _find_payments(self) -> list[MoneyColumn]:
        """Return the columns of all that was paid, or else those of its instalments."""
        return self._list_columns(ColumnRole.PAYMENT) or self._list_columns(ColumnRole.INSTALMENT)

    def _find_without_vouchers(self, *roles: ColumnRole) -> list[MoneyColumn]:
        return [column for column in self._list_columns(*roles) if column.hint is not TitleHint.VOUCHER]

    def _find_prices(self) -> list[MoneyColumn]:
        return self._list_columns(ColumnRole.AMOUNT_DUE) or self._list_columns(
            ColumnRole.PRICE, ColumnRole.FEE, ColumnRole.ACTIVITY
        )

    def _find_terms(self, total: MoneyColumn) -> dict[MoneyColumn, int]:
        """Return the columns to the left that add up to a column, each with its sign; empty if there are none."""
        if total.hint not in _SUM_HINTS:
            return {}
        left = [column for column in self._columns if column.position < total.position and not column.is_summed]
        rows = [row for row in self._compared_rows if total.values[row] or total.hint is TitleHint.BALANCE]

        best: dict[MoneyColumn, int] = {}
        min_count = 2 if total.hint is TitleHint.NONE else 1
        best_count = max(len(rows) * _MIN_SHARE, min_count)
        for start in reversed(range(len(left) - 1)):
            terms, count = _fit_signs(total, left[start:], rows)
            if len(terms) > 1 and count > best_count:
                best = terms
                best_count = count
        return best

    def _read_sum(self, total: MoneyColumn, terms: dict[MoneyColumn, int]) -> None:
        """Give their roles to a total and its signed terms: a balance, a sum of payments or a sum of prices."""
        added = [column for column, sign in terms.items() if sign > 0]
        taken_off = [column for column, sign in terms.items() if sign < 0]
        has_prices = any(column.hint in _PRICE_HINTS or column.role is ColumnRole.AMOUNT_DUE for column in added)
        follows_due = any(
            column not in terms and column is not total for column in self._list_columns(ColumnRole.AMOUNT_DUE)
        )
        adds_payments = any(column.role in _PAID_ROLES for column in added)
        takes_payments = any(
            column.role in _PAID_ROLES and column.hint is not TitleHint.VOUCHER for column in taken_off
        )

        if total.hint is TitleHint.PAID and (has_prices or not (adds_payments or follows_due)):
            return  # most people have paid what they were asked
        if total.hint is TitleHint.BALANCE or takes_payments:
            total.role = ColumnRole.BALANCE
            total.is_proven = True
            for column in taken_off:
                column.role = column.role or ColumnRole.INSTALMENT
            if len(added) == 1 and added[0].role is None:
                added[0].role = ColumnRole.AMOUNT_DUE
        elif (adds_payments or total.hint is TitleHint.PAID) and not has_prices:
            if total.hint is not TitleHint.DUE:
                total.role = ColumnRole.PAYMENT
            for column in added:
                column.role = ColumnRole.INSTALMENT
                column.is_summed = True
        elif not adds_payments:
            self._read_price_sum(total, added, taken_off)

    def _read_price_sum(self, total: MoneyColumn, added: list[MoneyColumn], taken_off: list[MoneyColumn]) -> None:
        total.role = ColumnRole.AMOUNT_DUE
        total.is_proven = True
        for column in added:
            column.is_summed = True
            if column.role is ColumnRole.AMOUNT_DUE and column.hint is not TitleHint.DUE:
                column.role = ColumnRole.SUBTOTAL
            elif column.hint is TitleHint.NONE and _may_be_one_class(column):
                column.role = ColumnRole.ACTIVITY
            elif column.hint is not TitleHint.FEE:
                column.role = ColumnRole.PRICE
        for column in taken_off:
            column.is_summed = True
            column.role = ColumnRole.DEDUCTION
            if column.hint is TitleHint.VOUCHER:  # the club may get this money from somebody else
                column.turn_into_question()

    def _read_gifts(self) -> None:
        """Keep a gift that a total adds up from becoming a price or a payment of dues."""
        for column in self._columns:
            if column.is_summed and is_gift_title(column.title):
                if column.role in PRICE_ROLES:
                    column.role = ColumnRole.INCLUDED_GIFT
                else:
                    column.turn_into_question()

    def _read_entry_fees(self) -> None:
        """Take a lone fee that few people pay beside their « Cotisation » as an entry fee, which is not their rate."""
        fees = self._list_columns(ColumnRole.FEE)
        has_dues = any(column.title.startswith("coti") for column in self._list_columns(ColumnRole.PRICE))
        if has_dues and len(fees) == 1 and sum(map(bool, fees[0].values)) * 2 < len(fees[0].values):
            fees[0].role = ColumnRole.PRICE

    def _tells_payments(self) -> bool:
        return self._has_marks or bool(self._find_without_vouchers(*_PAID_ROLES, ColumnRole.BALANCE))

    def _read_totals(self) -> None:
        """Take a « Total » as due if it comes before what was paid, and keep one column of amounts due."""
        paid = [column.position for column in self._find_without_vouchers(*_PAID_ROLES)]
        for column in self._list_columns(None):
            # A bare « Montant » may be an instalment, which as an amount due would become a discount.
            is_total = column.hint is TitleHint.TOTAL and not column.title.startswith(("montant", "somme"))
            is_late = bool(paid) and paid[0] < column.position
            if is_total and self._tells_payments() and not (is_late or self._list_columns(ColumnRole.AMOUNT_DUE)):
                column.role = ColumnRole.AMOUNT_DUE

        # « À payer » may be what is left, if it is mostly lower than what was paid.
        for due in self._list_columns(ColumnRole.AMOUNT_DUE):
            for payment in self._list_columns(ColumnRole.PAYMENT):
                lower = [asked < got for asked, got in zip(due.values, payment.values, strict=True) if got]
                is_loose = payment.position < due.position or re.search("payer|regler", due.title)
                if is_loose and not due.is_proven and sum(lower) * 2 > len(lower):
                    due.turn_into_question()
        for column in self._list_columns(ColumnRole.AMOUNT_DUE)[:-1]:
            column.role = ColumnRole.SUBTOTAL

        for column in self._list_columns(ColumnRole.BALANCE):
            if column.title.startswith("doit") and not (column.is_proven or self._list_columns(ColumnRole.AMOUNT_DUE)):
                column.turn_into_question()

    def _read_prices_paid_in_full(self) -> None:
        """Take as prices the columns whose sum, less the discounts, is what most of those who have them paid."""
        candidates = self._list_columns(*PRICE_ROLES, ColumnRole.AMOUNT_DUE, None)
        parts = [column for column in candidates if column.hint in (*_PRICE_HINTS, TitleHint.NONE)]
        if len(parts) < 2 or any(column.is_summed for column in parts):
            return

        payments = self._find_payments()
        discounts = self._list_columns(ColumnRole.DEDUCTION)
        paid = {row: amount for row in self._compared_rows if (amount := _sum_row(payments, row))}
        for column in parts:
            rows = [row for row in paid if column.values[row] and _sum_row(parts, row) != column.values[row]]
            full_count = sum(_sum_row(parts, row) - _sum_row(discounts, row) == paid[row] for row in rows)
            if full_count * 2 <= len(rows) or column.is_asked:
                continue
            column.is_proven = True
            if column.role is None and column.hint is TitleHint.NONE and _may_be_one_class(column):
                column.role = ColumnRole.ACTIVITY
            elif column.role not in PRICE_ROLES:
                column.role = ColumnRole.PRICE

    def _mark_doubtful_prices(self) -> None:
        """Turn into questions the prices that may be payments, another price again, or net of the discounts."""
        loose = [
            column
            for column in self._list_columns(ColumnRole.PRICE, ColumnRole.FEE)
            if not (column.is_summed or column.is_proven)
        ]
        main = [column for column in loose if _MAIN_PRICE.search(column.title)]
        if dues := self._list_columns(ColumnRole.AMOUNT_DUE):
            doubtful = [column for column in loose if column.position > dues[0].position]
        elif len(main) > 1:
            doubtful = main
        elif loose == self._find_prices() and len(loose) == 1 and not self._tells_payments():
            doubtful = [column for column in loose if _DUE_OR_PAID.search(column.title)]
        else:
            doubtful = []
            for column in main:
                self._read_net_price(column)

        # « Montant repas » is not the price of the dues.
        others = [column for column in main if "coti" not in column.title]
        doubtful += [column for column in others if has_other_subject(_PRICE_WORDS.sub("", column.title))]
        for column in doubtful:
            column.turn_into_question()

    def _read_net_price(self, price: MoneyColumn) -> None:
        """Take a price as net of the discounts if it was paid despite them. Ask if it merely follows them."""
        payments = self._find_payments()
        rows = {row for rows in self._discounts.values() for row in rows if _sum_row(payments, row)}
        if sum(_sum_row(payments, row) == price.values[row] for row in rows) * 2 > len(rows):
            price.role = ColumnRole.AMOUNT_DUE
        elif price.position > max(self._discounts, default=price.position):
            price.turn_into_question()

    def _mark_doubtful_instalments(self) -> None:
        """Turn into questions the columns that may be a schedule, cheque numbers or money for something else."""
        highest_due = max((_sum_row(self._find_prices(), row) for row in self._compared_rows), default=0)
        doubtful = []
        for column in self._list_columns(ColumnRole.INSTALMENT):
            if column.hint is not TitleHint.PART or self._is_proven_paid(column):
                continue
            are_large = [value > highest_due * _MAX_DUES_PER_PAYMENT > 0 for value in column.values if value]
            is_schedule = _SCHEDULE.search(column.title) and not re.search(TitleHint.PAID.value, column.title)
            if is_schedule or has_other_subject(column.title) or sum(are_large) * 2 > len(are_large):
                doubtful.append(column)

        for column in doubtful:
            column.turn_into_question()

        # A bare « Total » of such columns is no more a payment than they are.
        if any(column.is_summed for column in doubtful):
            for total in self._list_columns(ColumnRole.PAYMENT):
                if total.hint is not TitleHint.PAID:
                    total.role = ColumnRole.SUBTOTAL if self._find_prices() else ColumnRole.AMOUNT_DUE

    def _is_proven_paid(self, column: MoneyColumn) -> bool:
        """Return whether a total paid or a balance counts an instalment on every line that has one."""
        parts = self._list_columns(ColumnRole.INSTALMENT)
        paid = {row: _sum_row(parts, row) for row in self._compared_rows if column.values[row]}
        for total in self._list_columns(ColumnRole.PAYMENT):
            if total.hint is TitleHint.PAID and all(total.values[row] == paid[row] for row in paid):
                return True

        prices = self._find_prices()
        for balance in self._list_columns(ColumnRole.BALANCE):
            if all(abs(_sum_row(prices, row) - paid[row]) == abs(balance.values[row]) for row in paid):
                return True
        return False

    def _read_payments(self) -> None:
        """Decide whether each « Payé » is all that was paid, or adds to the other payments."""
        for column in self._list_columns(ColumnRole.PAYMENT):
            if has_other_subject(column.title):
                column.turn_into_question()

        totals = self._list_columns(ColumnRole.PAYMENT)
        parts = self._list_columns(ColumnRole.INSTALMENT)
        for column in totals:
            others = [other for other in (*totals, *parts) if other is not column]
            apart = [other for other in others if not other.is_summed]
            if others and len(apart) == len(others):
                self._read_payment_beside(column, apart)

        # After « Acompte » or « Versement 1 », « Solde » is either the second payment or what is still owed.
        payments = [column for column in (*totals, *parts) if column.hint is not TitleHint.VOUCHER]
        has_deposit = not totals and any(re.search("acompte|arrhes", part.title) for part in parts)
        if has_deposit or (len(payments) == 1 and _RANK.search(payments[0].title)):
            for column in self._list_columns(ColumnRole.BALANCE):
                if column.title == "solde":
                    column.turn_into_question()

    def _read_payment_beside(self, total: MoneyColumn, parts: Sequence[MoneyColumn]) -> None:
        """Make a column of payments an instalment unless it counts the ``parts``. In doubt, ask."""
        if _RANK.search(total.title) or re.search(TitleHint.PERIOD.value, total.title):  # « Versement 1 »
            total.role = ColumnRole.INSTALMENT
            return

        # Each line votes for a total that counts the parts (+1) or that adds to them (-1).
        votes = 0
        for row in self._compared_rows:
            apart = _sum_row(parts, row)
            if not apart:
                continue
            expected = _sum_row(self._find_prices(), row) - _sum_row(self._list_columns(ColumnRole.BALANCE), row)
            if total.values[row] + apart == expected or total.values[row] < apart:
                votes -= 1
            elif total.values[row] in (apart, expected):
                votes += 1

        if votes < 0:
            total.role = ColumnRole.INSTALMENT
        elif not votes:
            total.turn_into_question()


def _sum_row(columns: Iterable[MoneyColumn], row: int) -> Decimal:
    return sum((column.values[row] for column in columns), Decimal(0))


def _looks_like_prices(column: MoneyColumn) -> bool:
    amounts = [str(value) for value in column.values if value]
    are_round = compute_share(lambda amount: not Decimal(amount) % _MIN_PRICE, amounts) > _MIN_SHARE
    return are_round or len(set(amounts)) <= max(len(amounts) // 4, 1)


def _may_be_one_class(column: MoneyColumn) -> bool:
    """Return whether a column has few prices or few takers, unlike a total."""
    amounts = [value for value in column.values if value]
    return len(set(amounts)) <= _MAX_CLASS_PRICES or len(amounts) < len(column.values) * _MIN_SHARE


def _fit_signs(
    total: MoneyColumn, columns: Sequence[MoneyColumn], rows: Sequence[int]
) -> tuple[dict[MoneyColumn, int], int]:
    """Return the signs with which some columns best give a total, and on how many rows they do."""
    signs = {}
    is_after_total = False
    for column in columns:
        is_payment = column.role in _PAID_ROLES and columns[0].role not in _PAID_ROLES
        is_taken_off = column.hint is TitleHint.DISCOUNT or is_payment or (is_after_total and column.role is None)
        signs[column] = -1 if is_taken_off else 1
        is_after_total |= column.role is ColumnRole.AMOUNT_DUE or column.hint is TitleHint.TOTAL
    gaps = [total.values[row] - sum(sign * column.values[row] for column, sign in signs.items()) for row in rows]

    # In two passes, change each sign, or drop its column, wherever this makes the sum hold on more rows.
    for column in (*columns, *columns):
        for sign in (0, 1, -1):
            tried = [gap + (signs[column] - sign) * column.values[row] for gap, row in zip(gaps, rows, strict=True)]
            is_allowed = sign >= 0 or column.hint not in (TitleHint.FEE, TitleHint.PRICE, TitleHint.DUE)
            if is_allowed and tried.count(Decimal(0)) > gaps.count(Decimal(0)):
                signs[column] = sign
                gaps = tried
    return {column: sign for column, sign in signs.items() if sign}, gaps.count(Decimal(0))
