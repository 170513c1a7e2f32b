"""What a list of members says was paid, compared with the dues that were called here, and recorded as payments."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration, money, short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.dues import reads
from secretariat.dues.commands import CallMissing, RecordPayment
from secretariat.dues.phrases import means_text
from secretariat.dues.reads.calls import Plan
from secretariat.dues.reads.payments import called_dues
from secretariat.dues.reads.scales import currency_of, scale_lines
from secretariat.dues.records import Campaign, Payment
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.scales import ScaleLineRow, by_category, line_for
from secretariat.dues.service.campaigns import called_again, raise_dues
from secretariat.dues.service.payments import insert_payments
from secretariat.dues.transfer import DuesColumns, Said
from secretariat.interchange.tables import Table
from secretariat.members.transfer.rows import Difference
from secretariat.members.transfer.writing import category_finder
from secretariat.store.units import WriteUnit


@dataclass(frozen=True, slots=True, kw_only=True)
class Settled:
    """What becomes of the cells of a line that speak of dues called here: ``columns`` hold nothing else to keep."""

    columns: tuple[int, ...] = ()
    payments: tuple[Difference, ...] = ()
    warnings: tuple[str, ...] = ()


class ListedDues:
    """The dues that a list speaks of; nothing is recorded before :meth:`record`."""

    def __init__(self, session: Session, table: Table, keys: Sequence[str], today: date) -> None:
        self._session, self._today = session, today
        self._currency = currency_of(session)
        self._campaigns = {each.year: each for each in reads.campaign_rows(session)}
        self._columns = DuesColumns(table, keys, tuple(self._campaigns.values()), self._currency, today)
        self._dues = called_dues(session, self._campaigns) if self._columns.groups else {}
        self._to_call: dict[int, frozenset[int]] = {}
        self._scales: dict[int, Mapping[int, tuple[ScaleLineRow, ...]]] = {}
        self._said: dict[int, list[Said]] = {}
        self._payers, self._years, self._exceeded = set[int](), set[int](), set[int]()
        self._total: Decimal | None = ZERO  # nothing once a new member paid « all », which is not called yet
        self._has_uncalled = self._has_undated = False
        self.notes: set[str] = set()
        """What there is to know of the whole list."""
        self.recorded = 0

    def compare(
        self, lines: Iterable[tuple[int, Sequence[str], int, int]], values_of: Callable[[int], Mapping[str, Any]]
    ) -> Iterator[tuple[int, Settled]]:
        """What each line would settle: its index, its cells, the member that it is (0 for a new one), and the index of
        the first line of that member, whose fields ``values_of`` gives."""
        if not self._columns.groups:
            return
        before: dict[tuple[int, int], Said] = {}
        for index, cells, party_id, first in lines:
            if called := [said for said in self._columns.read(cells) if self._is_called(said, party_id)]:
                self._said[index] = called
                # No payment is promised that the scale will not call; the line says so beforehand.
                paid = [said for said in called if said.is_paid and not party_id]
                faults = {said.year: fault for said in paid if (fault := self._uncallable(said.year, values_of(first)))}
                settled = self._settled([said for said in called if said.year not in faults], party_id, first, before)
                settled = replace(settled, warnings=(*faults.values(), *settled.warnings))
                if settled.payments:
                    self._payers.add(first)
                yield index, settled
        read = [said for called in self._said.values() for said in called]
        if read and not any(said.is_paid for said in read):
            told = _("No payment was found in {columns}: what is written there stays on the records.")
            self.notes.add(told.format(columns=self._titles))

    def question(self) -> str:
        """What is asked before anything is recorded; empty when there is nothing to record."""
        if not self._payers:
            return ""
        asked = ngettext(
            "This list says that one member paid the dues of {years}. Record the payment?",
            "This list says that {count} members paid the dues of {years}. Record the payments?",
            len(self._payers),
            years=enumeration([str(year) for year in sorted(self._years)]),
        )
        columns = self._titles
        told = [_("Read in {columns}.", columns=columns)]
        if self._total is not None:
            total = money(self._total, self._currency)
            told = [_("{amount} in all, read in {columns}.", amount=total, columns=columns)]
            if self._has_uncalled:
                told.append(_("Of a new member, no more is recorded than the scale calls."))
        if self._has_undated:
            told.append(_("What has no day is dated today."))
        return f"{asked}\n{' '.join(told)}"

    def record(self, unit: WriteUnit, parties: Mapping[int, int], file_name: str) -> dict[int, str]:
        """Record what the lines say, by the party that each of them became.

        The answer are the lines of those from whom the year cannot be called, with the reason if there is one.
        """
        wanted: dict[tuple[int, int], Said] = {}
        for index, told in self._said.items():
            for said in told if index in parties else ():
                if said.is_paid:
                    wanted[parties[index], said.year] = _together(wanted.get((parties[index], said.year)), said)
        reasons = self._call(unit, wanted.keys())
        dues = called_dues(unit.session, self._campaigns)
        commands = [
            RecordPayment(
                party_id=party_id,
                paid_on=min(day, self._today),
                amount=part,
                method=said.method,
                cheque_number=cheque,
                note=_("From the list “{file}”", file=file_name),
                allocation={due.id: part},
            )
            for (party_id, year), said in wanted.items()
            if (due := dues.get((party_id, year))) is not None
            for day, cheque, part in _instalments(said, due)
        ]
        if commands:
            self.recorded = len(insert_payments(unit, commands, self._today))
        self._exceeded = {
            key[0]
            for key, said in wanted.items()
            if key in dues and key not in self._dues and (said.amount or ZERO) > dues[key].amount
        }
        uncalled = {party_id for party_id, _year in wanted.keys() - dues.keys()}
        return {index: reasons.get(party_id, "") for index, party_id in parties.items() if party_id in uncalled}

    def paid_more(self, parties: Mapping[int, int]) -> list[int]:
        """The lines that say more than :meth:`record` then called; of dues called before, the lines tell it."""
        return [index for index, party_id in parties.items() if party_id in self._exceeded]

    def _call(self, unit: WriteUnit, wanted: Iterable[tuple[int, int]]) -> dict[int, str]:
        """Call a year from those who paid it and were not called yet; why that is not possible, by party."""
        reasons: dict[int, str] = {}
        missing = set(wanted) - self._dues.keys()
        for year, campaign in self._campaigns.items():
            paid = {party_id for party_id, of_year in missing if of_year == year}
            plan = self._plan(unit.session, year) if paid else None
            if plan is None:
                continue
            if dues := tuple(due for due in plan.dues if due.party_id in paid):
                raise_dues(unit, unit.get(Campaign, campaign.id), replace(plan, dues=dues), self._today)
            reasons |= {each.party_id: str(each.problem) for each in plan.left_out}
        return reasons

    def _uncallable(self, year: int, values: Mapping[str, Any]) -> str:
        """Why the scale of a year has no amount for a new member; nothing when it has one."""
        scale_id = self._campaigns[year].scale_id
        if scale_id not in self._scales:
            self._scales[scale_id] = by_category(scale_lines(self._session, scale_id).get(scale_id, ()))
        category_id, category = self._category(values.get("category") or "")
        try:
            line_for(self._scales[scale_id].get(category_id, ()), values.get("headcount"), category)
        except Refusal as problem:
            return _(
                "What was paid for {year} only stays written on the record. {reason}",
                year=str(year),
                reason=str(problem),
            )
        return ""

    @cached_property
    def _category(self) -> Callable[[str], tuple[int, str]]:
        return category_finder(self._session)

    def _plan(self, session: Session, year: int) -> Plan:
        """Whom a year can call today."""
        campaign = self._campaigns[year]
        due_on = max(self._today, campaign.due_on)
        command = CallMissing(campaign_id=campaign.id, called_on=self._today, due_on=due_on)
        return reads.plan_calls(session, called_again(session.get_one(Campaign, campaign.id), command))

    def _is_called(self, said: Said, party_id: int) -> bool:
        """Whether the year was called from the member, or can be; what else was paid is history."""
        year = said.year
        is_called = (party_id, year) in self._dues
        if year and not is_called and self._campaigns[year].is_open:
            if party_id and year not in self._to_call:
                self._to_call[year] = frozenset(due.party_id for due in self._plan(self._session, year).dues)
            is_called = not party_id or party_id in self._to_call[year]
        if said.is_paid and not year:
            self.notes.add(
                _(
                    "What was paid for a year that is not called here stays on the records. To make payments of it, "
                    "call the year, then import the list again."
                )
            )
        return is_called

    @property
    def _titles(self) -> str:
        return enumeration([f"«\u00a0{title}\u00a0»" for title in self._columns.titles])

    @cached_property
    def _days(self) -> set[tuple[int | None, date]]:
        """Who paid something on which day."""
        return {(party_id, day) for party_id, day in self._session.execute(select(Payment.party_id, Payment.paid_on))}

    def _owes(self, party_id: int, year: int, amount: Decimal | None) -> bool:
        due = self._dues.get((party_id, year))
        return due is not None and due.amount - due.received == amount

    def _settled(
        self, called: Sequence[Said], party_id: int, first: int, known: dict[tuple[int, int], Said]
    ) -> Settled:
        """``known`` is what earlier lines said, by the ``first`` line of their member and by year."""
        payments = []
        warnings = self._list_cell_warnings(called, party_id)
        paid = [payment for payment in called if payment.is_paid]
        for payment in paid:
            earlier = known.get((first, payment.year))
            combined = known[first, payment.year] = _together(earlier, payment)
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
                        amount=money(combined.amount, self._currency),
                        called=money(due.amount, self._currency),
                    )
                )
        columns = tuple(index for payment in paid for index in payment.columns)
        return Settled(columns=columns, payments=tuple(payments), warnings=tuple(warnings))

    def _list_cell_warnings(self, payments: Sequence[Said], party_id: int) -> list[str]:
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

    def _add_to_summary(self, payment: Said, amount: Decimal | None, due: Any) -> None:
        """Count a payment in the figures that the user confirms before anything is recorded."""
        self._years.add(payment.year)
        self._has_uncalled |= due is None
        self._has_undated |= payment.paid_on is None
        self._total = None if amount is None or self._total is None else self._total + amount

    def _describe_payment(self, label: str, payment: Said, amount: Decimal | None, due: Any) -> Difference:
        """Return the preview of a payment: what was owed before, then how much was paid, when and how."""
        amount_text = _("paid") if amount is None else _("{amount} paid", amount=money(amount, self._currency))
        before = _("{amount} due", amount=money(due.amount - due.received, self._currency)) if due else ""
        details = means_text(payment.method, payment.cheque_number)
        if payment.paid_on:
            details = _("on {date} {how}", date=short_date(payment.paid_on), how=details)
        return Difference(label=label, before=before, after=f"{amount_text} {details}".strip())

    def _explain_skipped_payment(
        self, label: str, party_id: int, payment: Said, listed_total: Decimal | None, due: Any
    ) -> str:
        """Return a warning about a listed payment that adds nothing, or an empty text if it is a plain duplicate.

        ``listed_total`` is the sum of this line and of the member's earlier lines for the same year.
        """
        if due.received < min(due.amount, listed_total or due.amount):
            return _("{label}: the payment was cancelled here, it is not recorded again.", label=label)
        if payment.paid_on and due.received < due.amount and (party_id, payment.paid_on) not in self._days:
            return _(
                "{label}: as much is recorded, but not on {day}. If this is one more payment, type it.",
                label=label,
                day=short_date(payment.paid_on),
            )
        if owed_years := [str(year) for year in self._campaigns if self._owes(party_id, year, payment.amount)]:
            return _(
                "{label} is paid here already: nothing is recorded. As much is owed for {years}.",
                label=label,
                years=enumeration(owed_years),
            )
        return ""


def _compute_new_amount(combined: Said, earlier: Said | None, due: Any) -> Decimal | None:
    """Return what a line adds to the recorded payments and to the member's earlier lines.

    Returns ``None`` when the list gives no amount and the dues are not called yet (``due`` is ``None``).
    """
    amount = combined.amount if due is None else _part(combined, due)
    if amount is not None and earlier is not None:
        amount -= (earlier.amount or ZERO) if due is None else max(_part(earlier, due), ZERO)
    return amount


def _together(earlier: Said | None, said: Said) -> Said:
    """What two lines say of one member is said once, unless they give two amounts with their days or cheques."""
    if earlier is None:
        return said
    if not (earlier.amount and said.amount and all(each.paid_on or each.cheque_number for each in (earlier, said))):
        return earlier
    parts = earlier.parts or frozenset([(earlier.paid_on or date.max, earlier.cheque_number, earlier.amount)])
    if (part := (said.paid_on or date.max, said.cheque_number, said.amount)) in parts:
        return earlier
    return replace(said, amount=earlier.amount + said.amount, parts=parts | {part})


def _instalments(said: Said, due: Any) -> Iterator[tuple[date, str, Decimal]]:
    """What is to be recorded, each part with its day (the last of all without one) and its cheque;
    what was recorded before are the earliest."""
    left = _part(said, due)
    by_day: dict[tuple[date, str], Decimal] = {}
    for day, cheque, amount in sorted(said.parts, reverse=True):
        by_day[day, cheque] = by_day.get((day, cheque), ZERO) + amount
    for (day, cheque), amount in (by_day or {(said.paid_on or date.max, said.cheque_number): left}).items():
        if (part := min(amount, left)) > 0:
            yield day, cheque, part
            left -= part


def _part(said: Said, due: Any) -> Decimal:
    """What was paid and is not recorded yet. A payment that was cancelled here was recorded once."""
    return min(due.amount, due.amount if said.amount is None else said.amount) - due.ever
