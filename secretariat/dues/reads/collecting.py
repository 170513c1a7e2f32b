"""« À encaisser »: the debts of a day, member by member, judged as the letters to them are."""

from __future__ import annotations

from collections.abc import Container, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.base.text import search_key
from secretariat.dues.reads.campaigns import campaign_rows
from secretariat.dues.reads.debtors import AtBank, debtors
from secretariat.dues.reads.debts import debtor_count, debts
from secretariat.dues.reads.ledger import stands
from secretariat.dues.reads.payments import credits_of, payments_rows
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Due, Payment
from secretariat.dues.rows import PaymentRow
from secretariat.dues.rows.debtors import Debtor
from secretariat.dues.rows.debts import DebtRow, DebtsSheet
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.reminders import Held, Hold, Level, reminders_of
from secretariat.mailing.reads import refused_addresses
from secretariat.members.rules.facts import SAID_FACTS

_PHONE = SAID_FACTS.index("phone")


def debts_sheet(session: Session, on: date, at_bank: AtBank | None = None) -> DebtsSheet:
    """Who owes what on a day, in a constant number of statements."""
    found, refused = debtors(session, on, debts(session, on), at_bank), refused_addresses(session)
    held = {party_id: sum((one.amount for one in each), ZERO) for party_id, each in credits_of(session).items()}
    rows = sorted((_row(each, on, refused, held) for each in found), key=lambda row: row.since)
    latest = next(iter(campaign_rows(session)), None)
    settled = select(func.count(Due.id)).where(Due.campaign_id == latest.id, stands(on)) if latest else None
    return DebtsSheet(
        rows=tuple(rows),
        label=latest.label if latest else "",
        currency=currency_of(session).code,
        on=on,
        settled_count=0 if rows or settled is None else session.scalar(settled) or 0,
    )


def owing(session: Session, on: date) -> tuple[int, str]:
    """How many rows :func:`debts_sheet` has, and what the latest year is called; nothing before the first call."""
    return debtor_count(session, on), next((each.label for each in campaign_rows(session)), "")


def payments_for(session: Session, party_id: int) -> tuple[PaymentRow, ...]:
    """What a member paid, and what others paid for it, the latest first."""
    for_it = select(Allocation.payment_id).join(Due).where(Due.party_id == party_id)
    found = session.scalars(select(Payment.id).where((Payment.party_id == party_id) | Payment.id.in_(for_it)))
    return payments_rows(session, ids=found.all())


def _row(debtor: Debtor, on: date, refused: Container[str], held_as_credit: Mapping[int, Decimal]) -> DebtRow:
    reader, late = debtor.reader, replace(debtor, dues=tuple(due for due in debtor.dues if due.overdue))
    since = (late if late.dues else debtor).since
    reminded = reminders_of(debtor.written, since)
    level = debtor.cycle.level(len(reminded))
    held = late.held(on, is_notice=level is Level.NOTICE) if late.dues else None
    has_email = level is not Level.NOTICE and reader.email and reader.email.casefold() not in refused
    next_on = late.next_on(is_notice=level is Level.NOTICE) if held else None
    if late.dues and held is None and not (has_email or reader.address_lines):
        held = Held(Hold.NO_ADDRESS)
    return DebtRow(
        id=reader.party_id,
        number=reader.number,
        name=reader.name,
        sort_key=reader.sort_key,
        search_key="\n".join((*(due.search_key for due in debtor.dues), search_key(reader.representative))),
        person=reader.representative,
        email=reader.email,
        dues=debtor.dues,
        owed=debtor.owed,
        late=sum((due.overdue for due in late.dues), ZERO),
        since=since,
        level=level,
        held=held,
        reminded=reminded,
        next_on=next_on,
        phone=reader.facts[_PHONE],
        bounced_on=debtor.bounce.on if debtor.bounce else None,
        credit=held_as_credit.get(reader.party_id, ZERO),
    )
