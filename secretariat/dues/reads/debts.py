"""Who owes what on a day: the one answer, for screens, letters, lists and commands."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy import ColumnElement, exists, func, select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.base.text import bare_folded, fold
from secretariat.dues.reads.invoices import is_credited
from secretariat.dues.reads.ledger import Ledger, counts, is_kept, plans, stands
from secretariat.dues.records import Allocation, Campaign, Due, DueLine, Instalment, Invoice, Payment
from secretariat.dues.rows import DueChange, DueRow
from secretariat.dues.rules import ZERO, Standing, state_of
from secretariat.dues.rules.instalments import next_term, overdue
from secretariat.dues.rules.reminders import NOTICE, REMINDER
from secretariat.dues.rules.scales import bracket_text
from secretariat.mailing.records import Mailing, Message
from secretariat.members.records import Category, Membership, Party
from secretariat.members.rules import ENDED
from secretariat.store.statements import alias, built_once


def debts(session: Session, on: date, *which: ColumnElement[bool]) -> tuple[DueRow, ...]:
    """Who owes what on a day, of every year together, the oldest first: what happens later never changes the answer."""
    return dues_where(session, on, *which, is_owed=True)


def debtor_count(session: Session, on: date) -> int:
    """How many parties :func:`debts` would name."""
    ledger = Ledger(on)
    return session.scalar(ledger.dues(func.count(Due.party_id.distinct())).where(*_is_owed(ledger, on))) or 0


def _is_owed(ledger: Ledger, on: date) -> tuple[ColumnElement[bool], ...]:
    return stands(on), Due.called_on <= on, ledger.amount > ledger.paid


def dues_paid_by(session: Session, payment_ids: Collection[int], on: date) -> tuple[DueRow, ...]:
    """The dues that payments went to, the oldest first."""
    paid = select(Allocation.due_id).where(Allocation.payment_id.in_(payment_ids), counts())
    return dues_where(session, on, Due.id.in_(paid))


def dues_rows(session: Session, year: int, on: date) -> tuple[DueRow, ...]:
    """The dues of a year as they stand on a day, by member's name."""
    called = Due.campaign_id == select(Campaign.id).where(Campaign.year == year).scalar_subquery()
    return dues_where(session, on, called, by=(Party.sort_key, Due.id))


def dues_of(session: Session, party_id: int, on: date) -> tuple[DueRow, ...]:
    """The dues of one member as they stand on a day, the latest first."""
    return dues_where(session, on, Due.party_id == party_id, by=(Due.due_on.desc(), Due.id.desc()))


def dues_where(
    session: Session,
    on: date,
    *which: ColumnElement[bool],
    by: Sequence[Any] = (Due.due_on, Due.id),
    is_owed: bool = False,
) -> tuple[DueRow, ...]:
    """The dues that fulfil the conditions as they stand on a day, in an order; only what is owed then when asked so."""
    ledger = Ledger(on, *which)
    reminded, kept, stays, invoiced = _beside_dues()
    query = (
        ledger.dues(
            Due.id,
            Due.version,
            Due.party_id,
            Membership.number,
            Party.name,
            Party.sort_key,
            Party.folded_name,
            Due.reference,
            Campaign.year,
            Campaign.label,
            Category.name,
            Due.bracket,
            Due.headcount,
            Due.full_amount,
            Due.reduction_percent,
            ledger.amount,
            Due.starts_on,
            Due.ends_on,
            Due.called_on,
            Due.due_on,
            Due.promised_on,
            Due.debited_on,
            Due.is_disputed,
            Due.cancelled_on,
            Due.reason,
            Campaign.sent_on,
            ledger.paid,
            ledger.last_paid_on,
            reminded,
            kept,
            stays,
            invoiced,
            exists().where(Instalment.due_id == Due.id),
            ledger.is_changed,
        )
        .join(Membership, Membership.id == Due.membership_id)
        .join(Party, Party.id == Due.party_id)
        .join(Category, Category.id == Due.category_id)
        .order_by(*by)
    )
    if is_owed:
        query = query.where(*_is_owed(ledger, on))
    found = session.execute(query).all()
    changes = _changes(session, on, which) if any(row[-1] for row in found) else {}
    agreed = plans(session, on, *which) if any(row[-2] for row in found) else {}
    folded = cache(fold)
    rows: list[DueRow] = []
    for (
        id_,
        version,
        party_id,
        number,
        name,
        sort_key,
        folded_name,
        reference,
        year,
        label,
        category,
        bracket,
        headcount,
        full_amount,
        reduction_percent,
        amount,
        starts_on,
        ends_on,
        called_on,
        due_on,
        promised_on,
        debited_on,
        is_disputed,
        cancelled_on,
        reason,
        sent_on,
        received,
        last_paid_on,
        reminded_on,
        kept_until,
        is_member,
        invoice,
        _is_parted,
        _is_changed,
    ) in found:
        is_cancelled = cancelled_on is not None and cancelled_on <= on
        lines, parts = changes.get(id_, ()), agreed.get(id_, ())
        balance = ZERO if is_cancelled else amount - received
        term = next_term(parts, balance, due_on)
        rows.append(
            DueRow(
                id=id_,
                version=version,
                party_id=party_id,
                number=number,
                name=name,
                sort_key=sort_key,
                reference=reference,
                year=year,
                label=label or str(year),
                category=category,
                bracket=bracket,
                headcount=headcount,
                full_amount=full_amount,
                reduction_percent=reduction_percent,
                called=amount,
                paid=received,
                balance=balance,
                overdue=overdue(parts, balance, due_on, on),
                starts_on=starts_on,
                ends_on=ends_on,
                called_on=called_on,
                due_on=term,
                instalments=parts,
                standing=Standing.EXEMPT if is_cancelled else state_of(amount, received, term, on),
                last_paid_on=last_paid_on,
                last_sent_on=sent_on if sent_on is not None and called_on <= sent_on else None,
                reminded_on=reminded_on if reminded_on is not None and reminded_on > due_on else None,
                promised_on=promised_on,
                debited_on=debited_on,
                is_disputed=is_disputed,
                kept_until=kept_until,
                has_left=not is_member,
                is_cancelled=is_cancelled,
                invoice=invoice or "",
                lines=lines,
                reason=lines[-1].reason if lines and not is_cancelled else reason,
                search_key=bare_folded(
                    f"{folded_name}\n{number}\n{reference.lower()}\n{folded(category)}\n{fold(bracket_text(bracket))}"
                    + (f"\n{invoice.lower()}" if invoice else "")
                ),
            )
        )
    return tuple(rows)


def _changes(session: Session, on: date, which: Sequence[ColumnElement[bool]]) -> dict[int, tuple[DueChange, ...]]:
    """What raised or lowered these dues until a day, the first change first."""
    query = select(DueLine).where(DueLine.noted_on <= on, DueLine.due_id.in_(select(Due.id).where(*which)))
    found: dict[int, tuple[DueChange, ...]] = {}
    for line in session.scalars(query.order_by(DueLine.id)):
        found[line.due_id] = (*found.get(line.due_id, ()), made_from(DueChange, line))
    return found


@built_once
def _beside_dues() -> tuple[ColumnElement[Any], ...]:
    """When a due's debtor was last reminded, until when its cheques are kept, whether its debtor is a member, and
    the number of its invoice."""
    reminded = (
        select(func.max(Message.sent_on))
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Message.party_id == Due.party_id, Mailing.kind.in_((REMINDER, NOTICE)))
        .scalar_subquery()
    )
    kept = (
        select(func.max(Payment.deposit_from))
        .join(Allocation, Allocation.payment_id == Payment.id)
        .where(Allocation.due_id == Due.id, is_kept())
        .scalar_subquery()
    )
    other = alias(Membership, "other")
    stays = exists().where(other.party_id == Due.party_id, other.state.not_in(ENDED))
    standing = (Invoice.due_id == Due.id, Invoice.cancels_id.is_(None), ~is_credited())
    return reminded, kept, stays, select(Invoice.number).where(*standing).scalar_subquery()
