"""Record the headcounts declared by members and correct their dues accordingly."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_financial_years, load_first_unlocked_date
from secretariat.features.dues import queries
from secretariat.features.dues.commands import AdjustDuesToHeadcounts, RecordHeadcounts
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.declared_headcounts import (
    load_bracket_changes,
    load_headcount_detail,
    load_headcount_tally,
)
from secretariat.features.dues.rows.campaigns import CampaignRow
from secretariat.features.dues.rows.headcounts import DueHeadcountRow, HeadcountAnswers, HeadcountDetail, HeadcountTally
from secretariat.features.dues.rules.headcount_corrections import INDIVIDUALLY_CORRECTABLE, get_headcount_date
from secretariat.features.dues.rules.shares import DueShare, ShareKind
from secretariat.features.dues.service.allocations import keep_as_credit
from secretariat.features.dues.service.campaigns import YearClosedError
from secretariat.features.dues.service.stored_shares import add_shares
from secretariat.features.dues.text.dues_phrases import format_signed_money
from secretariat.features.dues.text.journal_messages import HEADCOUNT_RECORDED, HEADCOUNTS_RECORDED
from secretariat.features.ledger.corrections import (
    load_amount_date,
)
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.members.models import Headcount, Party
from secretariat.features.members.mutations.edit_member import set_headcount

if TYPE_CHECKING:
    from secretariat.importing.proposal import ColumnProposal


class CallsChangedError(UserError):
    """Raised when the previewed corrections are out of date."""


class HeadcountActions(BaseService):
    """Record headcounts and correct calls, always for the latest campaign."""

    def headcount_detail(self) -> HeadcountDetail:
        """Load the declared headcounts and their effect on each due of the latest campaign."""
        with self._store.read() as unit:
            return load_headcount_detail(unit.session, _load_latest_campaign(unit), self._today(unit))

    def headcount_tally(self) -> HeadcountTally:
        """Count the headcounts requested, those missing, and the dues to correct in the latest campaign."""
        with self._store.read() as unit:
            campaign = _load_latest_campaign(unit)
            if campaign is None:
                return HeadcountTally()
            return load_headcount_tally(unit.session, campaign, self._today(unit))

    def propose_headcount_columns(self, source: Path, progress: Progress | None = None) -> ColumnProposal:
        """Read a spreadsheet of headcounts, and return its columns for review."""
        from secretariat.features.dues.importing.headcount_spreadsheet import propose_headcount_columns
        from secretariat.formats.sandboxed_readers import open_table

        return propose_headcount_columns(open_table(source, progress=progress))

    def read_headcount_file(
        self, source: Path, progress: Progress | None = None, pointed: Mapping[str, str] | None = None
    ) -> HeadcountAnswers:
        """Read members' headcounts from a spreadsheet, without saving them.

        Raises ``UnclearColumnsError``, ``NoHeadcountsError``, or ``UserError`` if the file is unreadable.
        """
        from secretariat.features.dues.importing.headcount_spreadsheet import parse_headcount_answers
        from secretariat.features.members.queries.former_identities import load_former_identities
        from secretariat.formats.sandboxed_readers import open_table

        table = open_table(source, progress=progress)
        with self._store.read() as unit:
            members = queries.load_payer_rows(unit.session, self._today(unit))
            former = load_former_identities(unit.session)
            return parse_headcount_answers(table, members, former, pointed or {})

    def record_headcounts(self, command: RecordHeadcounts) -> None:
        """Record headcounts at the campaign's reference date, without changing any due.

        Today is used instead if a later headcount exists or the year is over. Raises ``NotFoundError`` if a party no
        longer exists.
        """
        with self._store.write(HEADCOUNTS_RECORDED, count=len(command.counts)) as unit:
            today = reference_date = self._today(unit)
            campaign = _load_latest_campaign(unit)
            if campaign is not None and campaign.is_open and today <= campaign.ends_on:
                reference_date = min(get_headcount_date(campaign.starts_on, campaign.called_on), today)

            recounted_ids = set(
                unit.session.scalars(select(Headcount.party_id).where(Headcount.counted_on > reference_date))
            )
            for party_id, count in command.counts.items():
                party = unit.get(Party, party_id)
                if len(command.counts) == 1:
                    unit.label(HEADCOUNT_RECORDED, name=party.name, count=count)
                set_headcount(unit, party_id, count, today if party_id in recounted_ids else reference_date)

    def correct_calls(self, command: AdjustDuesToHeadcounts) -> None:
        """Move dues to the bracket of the declared headcount from today on, all or none.

        Dues keep their references. An overpayment becomes the payer's credit.
        Raises ``YearClosedError``, or ``CallsChangedError`` if a change differs from the preview.
        """
        with self._store.write(N_("Dues corrected")) as unit:
            session = unit.session
            today = self._today(unit)
            session.execute(select(Due.id).where(Due.id.in_(command.changes)).with_for_update())

            campaign = _load_latest_campaign(unit)
            detail = load_bracket_changes(session, campaign, today) if campaign else None
            if campaign and detail and not detail.is_open:
                raise YearClosedError(
                    N_("The year {year} is over. Its dues can no longer be corrected."), year=campaign.label
                )

            candidates = detail.rows if detail else ()
            rows = [
                row for row in candidates if row.due_id in command.changes and row.outcome in INDIVIDUALLY_CORRECTABLE
            ]
            if detail is None or not rows or {row.due_id: row.change for row in rows} != dict(command.changes):
                raise CallsChangedError(N_("These dues have just changed. Check the list, then try again."))

            for row in rows:
                _correct_due(unit, row, detail, today)

            amount = format_signed_money(sum((row.change for row in rows), ZERO), detail.currency)
            if len(rows) == 1:
                unit.label(N_("Dues of {name} corrected, {amount}"), name=rows[0].name, amount=amount)
            else:
                unit.label(N_("{count} dues corrected, {amount}"), count=len(rows), amount=amount)


def _load_latest_campaign(unit: ReadUnit) -> CampaignRow | None:
    campaigns = queries.load_campaign_rows(unit.session)
    return campaigns[0] if campaigns else None


def _correct_due(unit: WriteUnit, row: DueHeadcountRow, detail: HeadcountDetail, today: date) -> None:
    due = unit.get(Due, row.due_id)
    # The correction belongs to the due's financial year, but must not make its member late for a past vote.
    first_on = max(load_amount_date(unit, due), load_first_unlocked_date(unit.session))
    on = min(today, load_financial_years(unit.session).find(first_on).ends_on)

    basis = row.basis
    assert basis is not None
    reason = _("Headcount of {declared} instead of {known}", declared=row.declared, known=due.headcount)
    former = due.headcount
    if former is None:  # the bracket was inferred from the price paid
        reason = _("Headcount of {declared}", declared=row.declared)
        former = next(line.from_headcount for line in detail.lines[row.category_id] if line.bracket == due.bracket)

    add_shares(unit, due.id, [DueShare(party_id=due.party_id, kind=ShareKind.RATE, amount=row.change - row.tax)])
    kind = AdjustmentKind.COMPLEMENT if row.change > 0 else AdjustmentKind.REDUCTION
    for line_kind, amount in ((kind, row.change - row.tax), (AdjustmentKind.VAT, row.tax)):
        if amount:
            unit.add(
                ReceivableAdjustment(
                    receivable_id=due.id,
                    kind=line_kind,
                    amount=amount,
                    reason=reason,
                    noted_on=on,
                    former_headcount=former,
                )
            )

    due.headcount = row.declared
    due.bracket = row.bracket
    due.full_amount = row.full_amount

    balance = basis.called - basis.paid
    if row.change < 0 and balance + row.change < 0:
        keep_as_credit(unit, due, -(balance + row.change), on)
