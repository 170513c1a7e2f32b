"""Load the debts by member for the « À encaisser » screen, using the same rules as reminder letters."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import search_key
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.balance_sql import is_due_active, select_payments_of_dues
from secretariat.features.dues.queries.campaigns import load_campaign_rows
from secretariat.features.dues.queries.due_balances import count_debtors
from secretariat.features.dues.queries.dues_to_collect import load_dues_to_collect
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.letter_recipients import (
    add_credits,
    load_bank_dates,
    load_debtors,
    load_other_debtors,
)
from secretariat.features.dues.queries.other_debts import load_other_debts
from secretariat.features.dues.queries.payments import load_payment_rows
from secretariat.features.dues.rows.debts import Debtor, DebtRow, DebtsDetail, OtherDebtsRowId
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.payments import PaymentRow
from secretariat.features.dues.rules.reminder_schedule import (
    ReminderHold,
    ReminderHoldReason,
    ReminderLevel,
    list_letter_dates,
)
from secretariat.features.ledger.models import (
    Payment,
)
from secretariat.features.ledger.queries.allocations import (
    load_credits,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.queries.addresses import load_bounced_addresses
from secretariat.features.members.rules.field_definitions import TEMPLATE_FACTS

_PHONE_INDEX = TEMPLATE_FACTS.index("phone")


def load_debts_detail(session: Session, on: date, *, only_late: bool = False) -> DebtsDetail:
    """Load each debtor's balance and next reminder as of a date, in a constant number of queries.

    ``only_late`` leaves out the rows in which nothing is overdue.
    """
    dues = load_dues_to_collect(session, on)
    other_debts = list(load_other_debts(session, on))
    is_all_paid = not dues
    if only_late:
        dues = _keep_late_debtors(dues)
        other_debts = _keep_late_debtors(other_debts)

    # A bank line holds back a reminder, so it matters only to those who are late.
    bank_dates = load_bank_dates(session) if any(debt.overdue for debt in (*dues, *other_debts)) else {}
    credits = load_credits(session, with_held=True)
    all_debtors = add_credits(session, load_debtors(session, on, dues), credits)
    bounced_emails = load_bounced_addresses(session)
    credit_by_party = {
        party_id: sum((credit.amount for credit in parts if not credit.allocation.is_held), ZERO)
        for party_id, parts in credits.items()
    }

    rows = [_build_debt_row(debtor, on, bounced_emails, credit_by_party, bank_dates) for debtor in all_debtors]
    rows.sort(key=lambda row: row.since)

    other_debtors = add_credits(session, load_other_debtors(session, on, other_debts, checks_bank=False), credits)
    others = [_build_debt_row(debtor, on, bounced_emails, credit_by_party, bank_dates) for debtor in other_debtors]

    latest = next(iter(load_campaign_rows(session)), None)
    currency = load_currency(session)
    settled_count = 0
    if latest and is_all_paid:
        count_dues = select(func.count(Due.id)).where(Due.campaign_id == latest.id, is_due_active(on))
        settled_count = session.scalar(count_dues) or 0

    return DebtsDetail(
        rows=tuple(rows),
        others=tuple(others),
        label=latest.label if latest else "",
        currency=currency.code,
        on=on,
        settled_count=settled_count,
    )


def _keep_late_debtors(debts: Sequence[DueRow]) -> list[DueRow]:
    late_ids = {debt.party_id for debt in debts if debt.overdue}
    return [debt for debt in debts if debt.party_id in late_ids]


def load_debtor_summary(session: Session, on: date) -> tuple[int, str]:
    """Return the number of debtors and the label of the latest campaign (empty if there is none)."""
    count = count_debtors(session, on) + len({debt.party_id for debt in load_other_debts(session, on)})
    return count, next((campaign.label for campaign in load_campaign_rows(session)), "")


def load_member_payments(session: Session, party_id: int) -> tuple[PaymentRow, ...]:
    """Load the payments made by a member or by others for its dues, latest first."""
    allocated_ids = select_payments_of_dues(is_due_of([party_id]))
    payment_ids = session.scalars(
        select(Payment.id).where((Payment.party_id == party_id) | Payment.id.in_(allocated_ids))
    )
    return load_payment_rows(session, ids=payment_ids.all())


def _build_debt_row(
    debtor: Debtor,
    on: date,
    bounced_emails: Container[str],
    credit_by_party: Mapping[int, Decimal],
    bank_dates: Mapping[int, date],
) -> DebtRow:
    reader = debtor.reader
    late_dues = tuple(due for due in debtor.dues if due.overdue)
    late = replace(debtor, dues=late_dues, at_bank_on=bank_dates.get(reader.party_id))
    dated_debtor = late if late.dues else debtor  # the dates are those of the overdue dues, if there are any
    since = dated_debtor.since
    level = debtor.cycle.choose_level(dated_debtor.late_debts)

    is_notice = level is ReminderLevel.NOTICE
    hold = late.find_hold(on, is_notice=is_notice) if late.dues else None
    next_on = late.compute_next_letter_date(is_notice=is_notice) if hold else None
    can_email = not is_notice and reader.email and reader.email.casefold() not in bounced_emails
    if late.dues and hold is None and not (can_email or reader.address_lines):
        hold = ReminderHold(ReminderHoldReason.NO_ADDRESS)

    is_about_dues = debtor.dues[0].is_due  # a debtor has either dues or other debts
    latest_due = debtor.dues[-1]
    return DebtRow(
        id=reader.party_id if is_about_dues else OtherDebtsRowId.for_debts(debtor.dues),
        number=reader.number,
        name=latest_due.names if latest_due.covered else reader.name,
        sort_key=reader.sort_key,
        search_key="\n".join((*(due.search_key for due in debtor.dues), search_key(reader.representative))),
        person=reader.representative,
        email=reader.email,
        dues=debtor.dues,
        owed=debtor.owed,
        late=sum((due.overdue for due in late.dues), ZERO),
        since=since,
        level=level,
        held=hold,
        reminded=list_letter_dates(dated_debtor.late_debts),
        last_level=dated_debtor.last_level,
        next_on=next_on,
        left_on=debtor.left_on,
        phone=reader.facts[_PHONE_INDEX] if reader.facts else "",
        bounced_on=debtor.bounce.on if debtor.bounce else None,
        credit=credit_by_party.get(reader.party_id, ZERO),
        covered_ids=frozenset(member.party_id for due in debtor.dues for member in due.covered),
    )
