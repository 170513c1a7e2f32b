"""Compare the payments in an imported member list with the dues called, and record the new ones."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues import queries
from secretariat.features.dues.commands import CallMissingDues, RecordPayment
from secretariat.features.dues.importing import DuesColumns, ParsedDuesEntry
from secretariat.features.dues.models import Campaign, Payment
from secretariat.features.dues.queries.campaign_billing_plan import CallPlan
from secretariat.features.dues.queries.payments_and_credits import load_called_dues
from secretariat.features.dues.queries.scales import load_currency, load_scale_lines
from secretariat.features.dues.rules import ZERO
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, find_scale_line, group_lines_by_category
from secretariat.features.dues.service.campaigns import build_late_call_terms
from secretariat.features.dues.service.due_creation import insert_planned_dues
from secretariat.features.dues.service.payments import insert_payments
from secretariat.features.dues.text import format_payment_method
from secretariat.features.members.hookspecs import LinePaymentsPreview
from secretariat.features.members.importing.apply_import import build_category_finder
from secretariat.features.members.importing.rows import Difference
from secretariat.formats.table_reader import ParsedTable


class DuesPaymentImporter:
    """Import the dues payments of a member list; nothing is saved before :meth:`record`."""

    def __init__(self, session: Session, table: ParsedTable, keys: Sequence[str], today: date) -> None:
        self._session, self._today = session, today
        self._currency = load_currency(session)
        self._campaigns = {campaign.year: campaign for campaign in queries.load_campaign_rows(session)}
        self._columns = DuesColumns(table, keys, tuple(self._campaigns.values()), self._currency, today)
        self._dues = load_called_dues(session, self._campaigns) if self._columns.groups else {}
        self._to_call: dict[int, frozenset[int]] = {}
        self._scales: dict[int, Mapping[int, tuple[ScaleLineRow, ...]]] = {}
        self._entries: dict[int, list[ParsedDuesEntry]] = {}
        self._payers, self._years, self._exceeded = set[int](), set[int](), set[int]()
        self._total: Decimal | None = ZERO  # None if a new member paid in full an amount not called yet
        self._has_uncalled = self._has_undated = False
        self.notes: set[str] = set()
        """Remarks about the list as a whole."""
        self.recorded = 0

    def compare(
        self, lines: Iterable[tuple[int, Sequence[str], int, int]], values_of: Callable[[int], Mapping[str, Any]]
    ) -> Iterator[tuple[int, LinePaymentsPreview]]:
        """Yield (line index, preview) for the dues payments that each imported line would record.

        Args:
            lines: Tuples of (index, cells, party id or 0 for a new member, index of the member's first line).
            values_of: Function returning the member fields of a line index.
        """
        if not self._columns.groups:
            return
        before: dict[tuple[int, int], ParsedDuesEntry] = {}
        for index, cells, party_id, first in lines:
            if called := [
                entry for entry in self._columns.parse_line(cells) if self._is_called_or_callable(entry, party_id)
            ]:
                self._entries[index] = called
                # Warn now rather than promise a payment that the scale cannot call.
                paid = [entry for entry in called if entry.is_paid and not party_id]
                faults = {
                    entry.year: fault
                    for entry in paid
                    if (fault := self._format_uncallable_warning(entry.year, values_of(first)))
                }
                preview = self._preview_line(
                    [entry for entry in called if entry.year not in faults], party_id, first, before
                )
                preview = replace(preview, warnings=(*faults.values(), *preview.warnings))
                if preview.payments:
                    self._payers.add(first)
                yield index, preview
        entries = [entry for called in self._entries.values() for entry in called]
        if entries and not any(entry.is_paid for entry in entries):
            note = _("No payment was found in {columns}: what is written there stays on the records.")
            self.notes.add(note.format(columns=self._titles))

    def format_question(self) -> str:
        """Format the confirmation question for recording the payments; empty if there are none."""
        if not self._payers:
            return ""
        question = ngettext(
            "This list says that one member paid the dues of {years}. Record the payment?",
            "This list says that {count} members paid the dues of {years}. Record the payments?",
            len(self._payers),
            years=format_list([str(year) for year in sorted(self._years)]),
        )
        columns = self._titles
        details = [_("Read in {columns}.", columns=columns)]
        if self._total is not None:
            total = format_money(self._total, self._currency)
            details = [_("{amount} in all, read in {columns}.", amount=total, columns=columns)]
            if self._has_uncalled:
                details.append(_("Of a new member, no more is recorded than the scale calls."))
        if self._has_undated:
            details.append(_("What has no day is dated today."))
        return f"{question}\n{' '.join(details)}"

    def record(self, unit: WriteUnit, parties: Mapping[int, int], file_name: str) -> dict[int, str]:
        """Record the imported payments; ``parties`` maps line indexes to party ids.

        Returns by line index the reason (possibly empty) why a member's dues could not be called.
        """
        to_record: dict[tuple[int, int], ParsedDuesEntry] = {}
        for index, entries in self._entries.items():
            for entry in entries if index in parties else ():
                if entry.is_paid:
                    to_record[parties[index], entry.year] = _combine_entries(
                        to_record.get((parties[index], entry.year)), entry
                    )
        reasons = self._call_missing_dues(unit, to_record.keys())
        dues = load_called_dues(unit.session, self._campaigns)
        commands = [
            RecordPayment(
                party_id=party_id,
                paid_on=min(day, self._today),
                amount=part,
                method=entry.method,
                cheque_number=cheque,
                note=_("From the list “{file}”", file=file_name),
                allocation={due.id: part},
            )
            for (party_id, year), entry in to_record.items()
            if (due := dues.get((party_id, year))) is not None
            for day, cheque, part in _iter_unrecorded_parts(entry, due)
        ]
        if commands:
            self.recorded = len(insert_payments(unit, commands, self._today))
        self._exceeded = {
            key[0]
            for key, entry in to_record.items()
            if key in dues and key not in self._dues and (entry.amount or ZERO) > dues[key].amount
        }
        uncalled = {party_id for party_id, _year in to_record.keys() - dues.keys()}
        return {index: reasons.get(party_id, "") for index, party_id in parties.items() if party_id in uncalled}

    def find_overpaid_lines(self, parties: Mapping[int, int]) -> list[int]:
        """Return the indexes of the lines whose amount exceeds a due created by :meth:`record`.

        Overpayments of existing dues are already reported as line warnings.
        """
        return [index for index, party_id in parties.items() if party_id in self._exceeded]

    def _call_missing_dues(self, unit: WriteUnit, to_record: Iterable[tuple[int, int]]) -> dict[int, str]:
        """Create the dues of members who paid but were not called; return the failure reasons by party id."""
        reasons: dict[int, str] = {}
        missing = set(to_record) - self._dues.keys()
        for year, campaign in self._campaigns.items():
            paid = {party_id for party_id, of_year in missing if of_year == year}
            plan = self._plan_calls(unit.session, year) if paid else None
            if plan is None:
                continue
            if dues := tuple(due for due in plan.dues if due.party_id in paid):
                insert_planned_dues(unit, unit.get(Campaign, campaign.id), replace(plan, dues=dues), self._today)
            reasons |= {member.party_id: str(member.problem) for member in plan.left_out}
        return reasons

    def _format_uncallable_warning(self, year: int, values: Mapping[str, Any]) -> str:
        """Return a warning if the year's scale has no amount for a new member, else an empty string."""
        scale_id = self._campaigns[year].scale_id
        if scale_id not in self._scales:
            self._scales[scale_id] = group_lines_by_category(
                load_scale_lines(self._session, scale_id).get(scale_id, ())
            )
        category_id, category = self._find_category(values.get("category") or "")
        try:
            find_scale_line(self._scales[scale_id].get(category_id, ()), values.get("headcount"), category)
        except UserError as problem:
            return _(
                "What was paid for {year} only stays written on the record. {reason}",
                year=str(year),
                reason=str(problem),
            )
        return ""

    @cached_property
    def _find_category(self) -> Callable[[str], tuple[int, str]]:
        return build_category_finder(self._session)

    def _plan_calls(self, session: Session, year: int) -> CallPlan:
        """Plan the dues that a year's campaign can still call today."""
        campaign = self._campaigns[year]
        due_on = max(self._today, campaign.due_on)
        command = CallMissingDues(campaign_id=campaign.id, called_on=self._today, due_on=due_on)
        return queries.plan_calls(session, build_late_call_terms(session.get_one(Campaign, campaign.id), command))

    def _is_called_or_callable(self, entry: ParsedDuesEntry, party_id: int) -> bool:
        """Return whether the member's dues for the entry's year exist or can be called.

        Other payments are kept only as text on the member's record.
        """
        year = entry.year
        is_called = (party_id, year) in self._dues
        if year and not is_called and self._campaigns[year].is_open:
            if party_id and year not in self._to_call:
                self._to_call[year] = frozenset(due.party_id for due in self._plan_calls(self._session, year).dues)
            is_called = not party_id or party_id in self._to_call[year]
        if entry.is_paid and not year:
            self.notes.add(
                _(
                    "What was paid for a year that is not called here stays on the records. To make payments of it, "
                    "call the year, then import the list again."
                )
            )
        return is_called

    @property
    def _titles(self) -> str:
        return format_list([f"«\u00a0{title}\u00a0»" for title in self._columns.titles])

    @cached_property
    def _payment_dates(self) -> set[tuple[int | None, date]]:
        """Return the (party id, date) pairs of all recorded payments."""
        return {(party_id, day) for party_id, day in self._session.execute(select(Payment.party_id, Payment.paid_on))}

    def _owes_exactly(self, party_id: int, year: int, amount: Decimal | None) -> bool:
        due = self._dues.get((party_id, year))
        return due is not None and due.amount - due.received == amount

    def _preview_line(
        self,
        called: Sequence[ParsedDuesEntry],
        party_id: int,
        first: int,
        earlier_entries: dict[tuple[int, int], ParsedDuesEntry],
    ) -> LinePaymentsPreview:
        """Compute the payments and warnings of one line.

        ``earlier_entries`` accumulates previous lines by (member's first line index, year).
        """
        payments = []
        warnings = self._list_cell_warnings(called, party_id)
        paid = [payment for payment in called if payment.is_paid]
        for payment in paid:
            earlier = earlier_entries.get((first, payment.year))
            combined = earlier_entries[first, payment.year] = _combine_entries(earlier, payment)
            if combined is earlier:
                continue
            label = pgettext("column", "Dues {year}", year=str(combined.year))
            due: Any = self._dues.get((party_id, combined.year))
            amount = _compute_new_amount(combined, earlier, due)
            if amount is None or amount > 0:
                self._add_to_summary(combined, amount, due)
                payments.append(self._describe_payment(label, payment, amount, due))
            elif warning := self._explain_skipped_payment(label, party_id, payment, combined.amount, due):
                warnings.append(warning)
            if due is not None and combined.amount and combined.amount > due.amount:
                warnings.append(
                    _(
                        "{label}: the list says {amount}, {called} was called. Only that is recorded.",
                        label=label,
                        amount=format_money(combined.amount, self._currency),
                        called=format_money(due.amount, self._currency),
                    )
                )
        columns = tuple(index for payment in paid for index in payment.columns)
        return LinePaymentsPreview(columns=columns, payments=tuple(payments), warnings=tuple(warnings))

    def _list_cell_warnings(self, payments: Sequence[ParsedDuesEntry], party_id: int) -> list[str]:
        """Return warnings about cells that were not understood, or that disagree with a recorded payment."""
        paid_years = {
            payment.year for payment in payments if (due := self._dues.get((party_id, payment.year))) and due.received
        }
        warnings = [
            _("“{text}” does not say that dues were paid: no payment is recorded.", text=payment.unclear)
            for payment in payments
            if payment.unclear and not payment.is_paid and payment.year not in paid_years
        ]
        warnings += [
            _("“{text}” is not a past day: the payment is dated today.", text=payment.unclear)
            for payment in payments
            if payment.unclear and payment.is_paid and not payment.paid_on
        ]
        warnings += [
            _("The list does not say that {year} is paid, yet a payment is recorded here.", year=str(payment.year))
            for payment in payments
            if not payment.is_paid and payment.year in paid_years
        ]
        return warnings

    def _add_to_summary(self, payment: ParsedDuesEntry, amount: Decimal | None, due: Any) -> None:
        """Count a payment in the figures that the user confirms before anything is recorded."""
        self._years.add(payment.year)
        self._has_uncalled |= due is None
        self._has_undated |= payment.paid_on is None
        self._total = None if amount is None or self._total is None else self._total + amount

    def _describe_payment(self, label: str, payment: ParsedDuesEntry, amount: Decimal | None, due: Any) -> Difference:
        """Return the preview of a payment: what was owed before, then how much was paid, when and how."""
        amount_text = _("paid") if amount is None else _("{amount} paid", amount=format_money(amount, self._currency))
        before = _("{amount} due", amount=format_money(due.amount - due.received, self._currency)) if due else ""
        details = format_payment_method(payment.method, payment.cheque_number)
        if payment.paid_on:
            details = _("on {date} {how}", date=format_short_date(payment.paid_on), how=details)
        return Difference(label=label, before=before, after=f"{amount_text} {details}".strip())

    def _explain_skipped_payment(
        self, label: str, party_id: int, payment: ParsedDuesEntry, listed_total: Decimal | None, due: Any
    ) -> str:
        """Return a warning about a listed payment that adds nothing, or an empty text if it is a plain duplicate.

        ``listed_total`` is the sum of this line and of the member's earlier lines for the same year.
        """
        if due.received < min(due.amount, listed_total or due.amount):
            return _("{label}: the payment was cancelled here, it is not recorded again.", label=label)
        if payment.paid_on and due.received < due.amount and (party_id, payment.paid_on) not in self._payment_dates:
            return _(
                "{label}: as much is recorded, but not on {day}. If this is one more payment, type it.",
                label=label,
                day=format_short_date(payment.paid_on),
            )
        if owed_years := [str(year) for year in self._campaigns if self._owes_exactly(party_id, year, payment.amount)]:
            return _(
                "{label} is paid here already: nothing is recorded. As much is owed for {years}.",
                label=label,
                years=format_list(owed_years),
            )
        return ""


def _compute_new_amount(combined: ParsedDuesEntry, earlier: ParsedDuesEntry | None, due: Any) -> Decimal | None:
    """Return what a line adds to the recorded payments and to the member's earlier lines.

    Returns ``None`` when the list gives no amount and the dues are not called yet (``due`` is ``None``).
    """
    amount = combined.amount if due is None else _compute_unrecorded_amount(combined, due)
    if amount is not None and earlier is not None:
        amount -= (earlier.amount or ZERO) if due is None else max(_compute_unrecorded_amount(earlier, due), ZERO)
    return amount


def _combine_entries(earlier: ParsedDuesEntry | None, entry: ParsedDuesEntry) -> ParsedDuesEntry:
    """Combine two entries of a member; amounts add up only if both have a date or cheque and differ."""
    if earlier is None:
        return entry
    if not (
        earlier.amount and entry.amount and all(parsed.paid_on or parsed.cheque_number for parsed in (earlier, entry))
    ):
        return earlier
    parts = earlier.parts or frozenset([(earlier.paid_on or date.max, earlier.cheque_number, earlier.amount)])
    if (part := (entry.paid_on or date.max, entry.cheque_number, entry.amount)) in parts:
        return earlier
    return replace(entry, amount=earlier.amount + entry.amount, parts=parts | {part})


def _iter_unrecorded_parts(entry: ParsedDuesEntry, due: Any) -> Iterator[tuple[date, str, Decimal]]:
    """Yield (date, cheque number, amount) for each part to record; undated parts get ``date.max``.

    Amounts already recorded are taken to be the earliest parts.
    """
    remaining = _compute_unrecorded_amount(entry, due)
    by_day: dict[tuple[date, str], Decimal] = {}
    for day, cheque, amount in sorted(entry.parts, reverse=True):
        by_day[day, cheque] = by_day.get((day, cheque), ZERO) + amount
    for (day, cheque), amount in (by_day or {(entry.paid_on or date.max, entry.cheque_number): remaining}).items():
        if (part := min(amount, remaining)) > 0:
            yield day, cheque, part
            remaining -= part


def _compute_unrecorded_amount(entry: ParsedDuesEntry, due: Any) -> Decimal:
    """Return the amount paid but not recorded yet; cancelled payments count as recorded."""
    return min(due.amount, due.amount if entry.amount is None else entry.amount) - due.ever
