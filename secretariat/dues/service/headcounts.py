"""The headcounts that members declare, and the calls that are corrected for them."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

from sqlalchemy import select

from secretariat.association.actions import Actions
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.dues import reads
from secretariat.dues.commands import CorrectCalls, NoteHeadcounts
from secretariat.dues.phrases import NOTED_MANY, NOTED_ONE, signed_money
from secretariat.dues.reads.headcounts import changed_calls, headcount_sheet, headcount_tally
from secretariat.dues.reads.ledger import LATEST, plans
from secretariat.dues.records import Due, DueLine, Instalment
from secretariat.dues.rows.headcounts import Answers, HeadcountRow, HeadcountSheet, HeadcountTally
from secretariat.dues.rules import TERM, ZERO, LineKind
from secretariat.dues.rules.headcounts import CORRECTED_ALONE, counted_from
from secretariat.dues.service.campaigns import YearClosed
from secretariat.dues.service.payments import cover_rise, keep_as_credit
from secretariat.members.changes.editing import set_headcount
from secretariat.members.records import Headcount, Party
from secretariat.store.units import WriteUnit


class CallsChanged(Refusal):
    """The corrections that were shown are no longer those that would be made."""


class HeadcountActions(Actions):
    """Headcounts, always of the latest campaign: what is declared once the next year is called is for that one."""

    def headcount_sheet(self) -> HeadcountSheet:
        """Who answered what, and what it does to each call."""
        with self._store.read() as unit:
            return headcount_sheet(unit.session, next(iter(reads.campaign_rows(unit.session)), None), self._today(unit))

    def headcount_tally(self) -> HeadcountTally:
        """The same in three figures, for what leads there."""
        with self._store.read() as unit:
            campaigns = reads.campaign_rows(unit.session)
            return headcount_tally(unit.session, campaigns[0], self._today(unit)) if campaigns else HeadcountTally()

    def read_answers(self, source: Path, progress: Progress | None = None) -> Answers:
        """What a sheet of answers says; nothing is written. Raises ``UnreadableFile``, ``NoAnswers``."""
        from secretariat.dues.transfer.answers import answers_in
        from secretariat.interchange.foreign import open_table

        table = open_table(source, progress=progress)
        with self._store.read() as unit:
            return answers_in(table, reads.payer_rows(unit.session))

    def note_headcounts(self, command: NoteHeadcounts) -> None:
        """Record headcounts as of the day that the call asks for; as of today where a later one is known, or the year
        is over. No call changes. Raises ``NotFound``."""
        with self._store.write(NOTED_MANY, count=len(command.counts)) as unit:
            today = asked = self._today(unit)
            campaign = next(iter(reads.campaign_rows(unit.session)), None)
            if campaign is not None and campaign.is_open and today <= campaign.ends_on:
                asked = min(counted_from(campaign.starts_on, campaign.called_on), today)
            later = set(unit.session.scalars(select(Headcount.party_id).where(Headcount.counted_on > asked)))
            for party_id, count in command.counts.items():
                party = unit.get(Party, party_id)
                if len(command.counts) == 1:
                    unit.label(NOTED_ONE, name=party.name, count=count)
                set_headcount(unit, party_id, count, today if party_id in later else asked)

    def correct_calls(self, command: CorrectCalls) -> None:
        """Bring dues to the bracket of the headcount declared, from today on, all or none; they keep their reference.

        A complement has its own thirty days; what was paid too much becomes credit of who paid it.
        Raises ``YearClosed``, and ``CallsChanged`` unless each changes by exactly what was shown.
        """
        with self._store.write(N_("Calls corrected")) as unit:
            session, today = unit.session, self._today(unit)
            session.execute(select(Due.id).where(Due.id.in_(command.changes)).with_for_update())
            campaigns = reads.campaign_rows(session)
            sheet = changed_calls(session, campaigns[0], today) if campaigns else None
            if sheet is not None and not sheet.is_open:
                raise YearClosed(
                    N_("The year {year} is over: its calls are no longer corrected."), year=campaigns[0].label
                )
            found = sheet.rows if sheet else ()
            rows = [row for row in found if row.due_id in command.changes and row.outcome in CORRECTED_ALONE]
            if sheet is None or not rows or {row.due_id: row.change for row in rows} != dict(command.changes):
                raise CallsChanged(N_("These calls changed meanwhile: look at the list again, then correct them."))
            for row in rows:
                _correct(unit, row, sheet, today)
            amount = signed_money(sum((row.change for row in rows), ZERO), sheet.currency)
            if len(rows) == 1:
                unit.label(N_("Call of {name} corrected, {amount}"), name=rows[0].name, amount=amount)
            else:
                unit.label(N_("{count} calls corrected, {amount}"), count=len(rows), amount=amount)


def _correct(unit: WriteUnit, row: HeadcountRow, sheet: HeadcountSheet, on: date) -> None:
    due, basis = unit.get(Due, row.due_id), row.basis
    assert basis is not None
    reason = _("Headcount of {declared} instead of {known}", declared=row.declared, known=due.headcount)
    former = due.headcount
    if former is None:  # it was called in the bracket whose price it paid
        reason = _("Headcount of {declared}", declared=row.declared)
        former = next(line.from_headcount for line in sheet.lines[row.category_id] if line.bracket == due.bracket)
    kind = LineKind.COMPLEMENT if row.change > 0 else LineKind.REDUCTION
    for each, amount in ((kind, row.change - row.tax), (LineKind.VAT, row.tax)):
        if amount:
            unit.add(
                DueLine(due_id=due.id, kind=each, amount=amount, reason=reason, noted_on=on, former_headcount=former)
            )
    due.headcount, due.bracket, due.full_amount = row.declared, row.bracket, row.full_amount
    left = basis.called - basis.paid
    if row.change > 0:
        _give_time(unit, due, left, row.change, on, is_paying=bool(basis.paid))
        cover_rise(unit, due, row.change, on)
    elif left + row.change < 0:
        keep_as_credit(unit, due, -(left + row.change), on)


def _give_time(unit: WriteUnit, due: Due, left: Decimal, more: Decimal, on: date, *, is_paying: bool) -> None:
    """Who paid, or pays as agreed, is not late for what was not asked before: that has a day of its own."""
    agreed, term = plans(unit.session, LATEST, Due.id == due.id).get(due.id, ()), on + TERM
    if agreed:
        parts = [(max(term, agreed[-1].due_on + timedelta(days=1)), more)]
    else:
        parts = [(due.due_on, left), (term, more)] if is_paying and due.due_on < term else []
    for due_on, amount in parts:
        if amount:
            unit.add(Instalment(due_id=due.id, due_on=due_on, amount=amount, agreed_on=on))
