"""Set apart the gifts of a list from its dues, and find those that are not recorded yet."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.importing.understanding.claims import ListedClaim
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.dues.importing.understanding.findings import ListFindings
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.importing.understanding.payment_comparison import format_correction_warning
from secretariat.features.dues.importing.understanding.recorded_payments import (
    DATE_TOLERANCE,
    RecordedGift,
    is_other_transaction,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.amount_cells import is_blank, sum_cell
from secretariat.features.member_import.club_columns import GIFT_ROLES, ColumnRole
from secretariat.features.member_import.hookspecs import ListedMember
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.rows import Difference


class _GiftPart(NamedTuple):
    """The gift in one payment of a line. The entry's own amount is only that of the dues."""

    entry: ParsedDuesEntry
    amount: Decimal


class ListedGifts:
    """The reader of a list's columns of gifts. It adds the new gifts to ``findings``, and names those left out."""

    def __init__(self, context: ListImportContext, findings: ListFindings) -> None:
        self._context = context
        self._findings = findings
        self._itemised = context.itemised
        self.columns: Mapping[int, ColumnRole] = {
            index: role for index, role in context.source.roles.items() if role in GIFT_ROLES
        }
        self._unmatched: dict[int, list[RecordedGift]] = {}  # by party id
        self._couples: set[tuple[frozenset[int], int]] = set()  # with the number of their line
        self._first_positions: dict[tuple[int, Decimal], int] = {}  # by (reference, amount)

    def take(self, member: ListedMember, entries: list[ParsedDuesEntry]) -> list[ParsedDuesEntry]:
        """Note the gifts of a line, and return its entries without the gifts that they include."""
        if all(is_blank(member.cells[index]) for index in self.columns):
            return entries

        added = self._itemised.read_gifts(member.cells, ColumnRole.GIFT)
        included = self._itemised.read_gifts(member.cells, ColumnRole.INCLUDED_GIFT)
        parts: list[_GiftPart] = []
        if included and self._itemised.counts_gift_as_paid(member.cells) and any(map(_is_sum_paid, entries)):
            entries, parts = self._take_off(member, entries, included)
        elif any(entry.is_paid for entry in entries):
            added += included

        # Both people of a split line carry its one gift.
        if member.couple and (member.couple, member.line) in self._couples:
            return entries
        self._couples.add((member.couple, member.line))

        self._expect_unread_cells(member)
        if added and (entry := self._find_carrier(member, entries)):
            parts.append(_GiftPart(entry, added))
        elif added:
            self._leave_out(member, added, _("This line shows no payment, so its gift is not recorded."))

        for part in parts:
            self._add(member, part)
        if parts and not any(self._is_unread(member, index) for index in self.columns):
            self._findings.used_columns[member.position] += self.columns
        return entries

    def expect_skipped_line(self, member: ListedMember) -> None:
        """Name as left out the gift of a line that is not imported, unless its payments already count it."""
        if amount := self._itemised.read_gifts(member.cells, ColumnRole.GIFT):
            self._leave_out(member, amount)

    def _take_off(
        self, member: ListedMember, entries: Sequence[ParsedDuesEntry], gift: Decimal
    ) -> tuple[list[ParsedDuesEntry], list[_GiftPart]]:
        """Return the entries less a gift, and its parts. The last payments bear it, and a voucher never does."""
        if self._itemised.total_includes_gifts:  # it was only promised, and a part payment goes to the dues first
            paid = sum((entry.amount or ZERO for entry in entries if entry.is_paid), ZERO)
            gift = min(gift, max(paid - (self._itemised.read_total(member.cells) or ZERO), ZERO))

        remaining: list[ParsedDuesEntry] = []
        parts = []
        for entry in reversed(entries):
            amount = min(gift, entry.amount or ZERO) if entry.is_paid and not entry.other_means else ZERO
            if not amount:
                remaining.insert(0, entry)
                continue

            gift -= amount
            rest = replace(entry, amount=(entry.amount or ZERO) - amount)
            parts.append(_GiftPart(rest, amount))
            if rest.amount:
                remaining.insert(0, rest)
            else:
                self._findings.used_columns[member.position] += entry.columns
        return remaining, parts

    def _find_carrier(self, member: ListedMember, entries: Sequence[ParsedDuesEntry]) -> ParsedDuesEntry | None:
        """Return the payment that a gift came with; None if the line shows that nothing came."""
        for entry in entries:
            if entry.is_paid and not entry.other_means:
                return entry

        tells_payments = self._context.dues_columns.groups or self._itemised.payment_columns
        if tells_payments and not any(entry.is_paid or entry.is_exempt for entry in entries):
            return None
        return self._itemised.describe_lone_gift(member.cells)

    def _is_unread(self, member: ListedMember, index: int) -> bool:
        """Return whether a cell is no positive amount, or is in a column of another year than the list's."""
        cell = member.cells[index]
        amount = sum_cell(cell)
        is_read = amount is not None and amount >= 0 and index in self._itemised.find(*GIFT_ROLES)
        return not (is_blank(cell) or is_read)

    def _expect_unread_cells(self, member: ListedMember) -> None:
        for index in self.columns:
            if self._is_unread(member, index):
                cell = member.cells[index]
                warning = _(
                    "The gift “{text}” in the column “{column}” is not recorded. Enter it with its date.",
                    text=cell,
                    column=self._context.headers[index],
                )
                self._leave_out(member, sum_cell(cell), warning, (index,))

    def _leave_out(
        self, member: ListedMember, amount: Decimal | None, warning: str = "", columns: tuple[int, ...] = ()
    ) -> None:
        entry = ParsedDuesEntry(columns=columns or tuple(self.columns), year=self._context.year, is_paid=True)
        self._findings.expect(ListedClaim(member, entry), amount)
        if warning:
            self._findings.warnings[member.position].append(warning)

    def _add(self, member: ListedMember, part: _GiftPart) -> None:
        # A member has a line for each of her classes, and these may all show her one gift.
        first_position = self._first_positions.setdefault((member.ref, part.amount), member.position)
        if first_position != member.position and self._context.source.kind is not ListKind.PAYMENTS:
            warning = _("This payment may repeat that of an earlier line. If it is a second payment, enter it.")
            self._leave_out(member, part.amount, warning)
            return

        amount = self._compute_new_amount(member.ref, part)
        if amount and self._may_be_corrected(member.ref, part.entry):
            self._leave_out(member, amount, format_correction_warning(_("Gift")))
        elif amount:
            self._findings.gifts.append((ListedClaim(member, part.entry), amount))
            after = format_money(amount, self._context.currency)
            self._findings.differences[member.position].append(Difference(label=_("Gift"), before="", after=after))

    def _may_be_corrected(self, ref: int, entry: ParsedDuesEntry) -> bool:
        """Return whether a listed gift may have come with an imported payment that was corrected since."""
        corrections = self._context.ledger.list_corrections([ref], entry.year)
        is_total = self._context.source.kind is not ListKind.PAYMENTS
        return any(one.had_gift and (is_total or not is_other_transaction(entry, one.listed)) for one in corrections)

    def _compute_new_amount(self, ref: int, part: _GiftPart) -> Decimal:
        """Return what the book lacks of a gift. A recorded one stands for one listed gift at most."""
        recorded = self._unmatched.setdefault(ref, list(self._context.ledger.gifts.get(ref, ())))
        for gift in recorded:
            if gift.amount == part.amount and self._may_be_dated(gift, part.entry.received_on):
                recorded.remove(gift)
                return ZERO

        source = self._context.source
        if source.kind is ListKind.PAYMENTS and not source.was_imported:
            return part.amount

        # A list of members gives all that each has given so far.
        imported = [gift for gift in recorded if gift.listed_year == part.entry.year]
        self._unmatched[ref] = [gift for gift in recorded if gift not in imported]
        return max(part.amount - sum((gift.amount for gift in imported), ZERO), ZERO)

    def _may_be_dated(self, gift: RecordedGift, day: date | None) -> bool:
        if day is not None:
            return abs(gift.paid_on - day) <= DATE_TOLERANCE
        if gift.listed_year is not None:
            return gift.listed_year == self._context.year
        return self._context.period.starts_on <= gift.paid_on <= self._context.period.ends_on


def _is_sum_paid(entry: ParsedDuesEntry) -> bool:
    return entry.is_paid and bool(entry.amount)
