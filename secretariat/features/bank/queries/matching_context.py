"""Load the data that bank lines are matched with, in a constant number of SQL statements."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.accounting.bank_matches import build_payment_received_filter
from secretariat.features.accounting.models import BankLine, BankMatch
from secretariat.features.accounting.rules.bank_lines import MatchKind
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.bank.queries.expected_tickets import load_expected_ticket_payments
from secretariat.features.bank.rules.match_finders import MAX_GAP_DAYS
from secretariat.features.bank.rules.matching_types import (
    BankMovement,
    MatchableCredit,
    MatchableDue,
    MatchableMember,
    MatchablePayment,
    MatchingContext,
    MemberHeldCheque,
    PastMatch,
    UncalledDue,
    UnmatchedDeposit,
)
from secretariat.features.dues.models import Campaign, Due, DueCover
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active, load_instalment_plans
from secretariat.features.dues.queries.campaign_billing_plan import CallPlan, CallTerms, plan_calls
from secretariat.features.dues.queries.deposit_slips_and_batches import load_held_cheques
from secretariat.features.dues.rules import MIN_PAYMENT_TERM
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.finance.models import Account, DepositSlip, Invoice, Payment, Refund
from secretariat.features.finance.queries.invoices import is_credited
from secretariat.features.finance.rules import LATEST, ZERO, AccountKind, PaymentMethod
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.queries import select_absorbed_ids

"""Loader of the ticket payments expected from a date on; injected by the higher-level events feature."""

_HISTORY_PERIOD = timedelta(days=3 * 366)


def select_bank_movements(*extra_columns: Any) -> Select[Any]:
    """Build a query for the columns of ``BankMovement`` and any extra columns, ordered by date."""
    columns = (getattr(BankLine, name) for name in BankMovement._fields[:-1])
    joined = select(*columns, (Account.kind == AccountKind.ONLINE).label("is_online"), *extra_columns).select_from(
        BankLine
    )
    return joined.join(Account, Account.id == BankLine.account_id).order_by(BankLine.booked_on, BankLine.id)


def load_matching_context(
    session: Session, since: date, today: date | None = None, *, with_tickets: bool = False
) -> MatchingContext:
    """Load the members, dues, payments and deposit slips that bank lines may be matched with.

    Args:
        since: Date of the oldest bank line; payments are loaded from ``MAX_GAP_DAYS`` days earlier.
        today: If given, also include dues that the running campaign has not called yet.
        with_tickets: Whether to load the expected ticket payments too.
    """
    early, open_on = since - timedelta(days=MAX_GAP_DAYS), load_first_unlocked_date(session)
    deposit_slips = select(*(getattr(DepositSlip, name) for name in UnmatchedDeposit._fields)).where(
        DepositSlip.cancelled_on.is_(None), ~exists().where(BankMatch.slip_id == DepositSlip.id)
    )
    newcomers = [
        due
        for campaign, plan in (iter_uncalled_dues_plans(session, today) if today else ())
        for due in _iter_uncalled_dues(campaign.year, campaign.label, plan)
    ]
    covers: dict[int, list[int]] = {}
    for due_id, party_id in session.execute(select(DueCover.due_id, DueCover.party_id)):
        covers.setdefault(due_id, []).append(party_id)
    return MatchingContext(
        members=list(_iter_members(session)),
        dues=list(_iter_dues(session, covers)),
        open_on=open_on,
        payments=list(_iter_payments(session, early, covers)),
        deposit_slips=[UnmatchedDeposit(*row) for row in session.execute(deposit_slips)],
        tickets=load_expected_ticket_payments(session, early) if with_tickets else (),
        lessons=list(_iter_past_matches(session, since - _HISTORY_PERIOD)),
        online=load_online_daily_totals(session),
        uncalled=newcomers,
        credits=list(_iter_credits(session, early)),
        kept=[
            MemberHeldCheque(party_id, cheque.amount, cheque.until)
            for cheque in load_held_cheques(session)
            for party_id in cheque.party_ids
        ],
    )


def iter_uncalled_dues_plans(session: Session, today: date) -> Iterator[tuple[Campaign, CallPlan]]:
    """Yield the running campaign, if any, with the planned dues of the members not called yet."""
    is_running = (Campaign.closed_on.is_(None), Campaign.starts_on <= today, Campaign.ends_on >= today)
    for campaign in session.scalars(select(Campaign).where(*is_running).order_by(Campaign.year.desc()).limit(1)).all():
        due_on = max(today + MIN_PAYMENT_TERM, campaign.due_on)
        terms = copy_fields(CallTerms, campaign, called_on=today, due_on=due_on, campaign_id=campaign.id)
        yield campaign, plan_calls(session, terms)


def _iter_uncalled_dues(year: int, label: str, plan: CallPlan) -> Iterator[UncalledDue]:
    yield from (UncalledDue(due.party_id, year, due.owed, label=label) for due in plan.dues)
    yield from (UncalledDue(member.party_id, year, None, label=label) for member in plan.left_out)
    for (party_id, price), due in plan.by_price.items():
        yield UncalledDue(party_id, year, due.owed, price, format_bracket(due.bracket), label)


def load_online_daily_totals(session: Session) -> list[tuple[date, Decimal]]:
    """Load the ``(date, total)`` of HelloAsso lines for each date, in order."""
    days = (
        select(BankLine.booked_on, func.sum(BankLine.amount))
        .join(Account)
        .where((Account.kind == AccountKind.ONLINE).label("is_online"))
    )
    return [
        (day, total) for day, total in session.execute(days.group_by(BankLine.booked_on).order_by(BankLine.booked_on))
    ]


def _iter_members(session: Session) -> Iterator[MatchableMember]:
    people: defaultdict[int, list[str]] = defaultdict(list)
    emails: defaultdict[int, list[str]] = defaultdict(list)
    contacts = select(Contact.organisation_id, Party.name, Contact.email, Party.email)
    for party_id, name, *contact_emails in session.execute(
        contacts.join(Party, Party.id == Contact.person_id).where(Contact.until.is_(None))
    ):
        people[party_id].append(name)
        emails[party_id] += contact_emails
    query = select(Party.id, Party.name, Party.short_name, Party.parent_id, Party.iban, Party.email)
    for id_, name, short_name, parent_id, *identifiers in session.execute(
        query.where(exists().where(Membership.party_id == Party.id), Party.id.not_in(select_absorbed_ids())).order_by(
            Party.id
        )
    ):
        yield MatchableMember(id_, name, short_name, parent_id, tuple(people[id_]), (*identifiers, *emails[id_]))


def _iter_dues(session: Session, covers: Mapping[int, list[int]]) -> Iterator[MatchableDue]:
    valid_invoices = select(Invoice.receivable_id, Invoice.number).where(Invoice.cancels_id.is_(None), ~is_credited())
    invoices, instalment_plans, ledger = (
        dict(session.execute(valid_invoices).all()),
        load_instalment_plans(session, LATEST),
        DuesBalanceSql(),
    )
    query = ledger.select_dues(
        Due.id, Due.party_id, Due.reference, Campaign.year, Campaign.label, Due.called_on, ledger.amount, ledger.paid
    )
    for id_, party_id, reference, year, label, called_on, amount, paid in session.execute(
        query.where(is_due_active()).order_by(Due.due_on, Due.id)
    ):
        parts = tuple(part.amount for part in instalment_plans.get(id_, ()))
        yield MatchableDue(
            id_,
            party_id,
            reference,
            year,
            called_on,
            amount - paid,
            invoices.get(id_, ""),
            parts,
            label,
            tuple(covers.get(id_, ())),
        )


def _iter_payments(session: Session, since: date, covers: Mapping[int, list[int]]) -> Iterator[MatchablePayment]:
    """Yield the payments actually received since a date.

    A payment and its reversal each have their own bank line, and may be matched in either order.
    """
    matches_payment, recent = BankMatch.payment_id == Payment.id, Payment.paid_on >= since
    counted = Allocation.ends_on.is_(None) | (Allocation.ends_on > Allocation.begins_on) | Payment.ending.is_not(None)
    dues_by_payment: defaultdict[int, dict[int, int]] = defaultdict(dict)
    parts = select(Allocation.payment_id, Due.id, Due.party_id).select_from(Allocation).join(Payment).join(Due)
    for payment_id, due_id, party_id in session.execute(parts.where(counted, recent)):
        dues_by_payment[payment_id][due_id] = party_id
    ends = select(Payment.id, func.max(Allocation.ends_on)).join(Allocation).where(Payment.cancelled_on.is_not(None))
    ended = dict(session.execute(ends.where(recent).group_by(Payment.id)).all())
    refunded = dict(session.execute(select(Refund.payment_id, func.sum(Refund.amount)).group_by("payment_id")).all())
    query = select(
        Payment.id,
        Payment.number,
        func.coalesce(Party.name, Payment.payer),
        Payment.paid_on,
        Payment.amount,
        Payment.party_id,
        Payment.cheque_number,
        Payment.method,
        Payment.slip_id.is_(None) & ~exists().where(matches_payment, BankMatch.kind == MatchKind.PAYMENT),
        exists().where(matches_payment, BankMatch.kind != MatchKind.PAYMENT),
    ).outerjoin(Party, Party.id == Payment.party_id)
    for id_, number, name, paid_on, amount, payer_id, cheque, method, is_free, is_gone in session.execute(
        query.where(recent, build_payment_received_filter()).order_by(Payment.id)
    ):
        parties = {*filter(None, [payer_id]), *dues_by_payment[id_].values()}
        parties.update(party_id for due_id in dues_by_payment[id_] for party_id in covers.get(due_id, ()))
        yield MatchablePayment(
            id_,
            number,
            name,
            paid_on,
            amount,
            tuple(parties),
            tuple(dues_by_payment[id_]),
            cheque,
            is_cheque=method is PaymentMethod.CHEQUE,
            is_awaited=bool(is_free),
            is_spare=not dues_by_payment[id_],
            is_transfer=method is PaymentMethod.TRANSFER,
            is_cash=method is PaymentMethod.CASH,
            ended_on=ended.get(id_),
            is_gone=bool(is_gone),
            refunded=refunded.get(id_, ZERO),
        )


def _iter_credits(session: Session, since: date) -> Iterator[MatchableCredit]:
    """Yield the unallocated credit of payments, oldest first, then the refunds without a bank line."""
    payer_columns = (Payment.id, Payment.number, Payment.party_id, Party.name, Payment.payer)
    named = select(*payer_columns).select_from(Payment).outerjoin(Party, Party.id == Payment.party_id)
    held = named.add_columns(func.sum(Allocation.amount)).join(Allocation, Allocation.payment_id == Payment.id)
    held = held.where(Allocation.due_id.is_(None), is_allocation_active())
    refunds = named.add_columns(Refund.amount, Refund.id, Refund.refunded_on)
    refunds = refunds.join(Refund, Refund.payment_id == Payment.id).where(
        Refund.refunded_on >= since,
        Refund.method != PaymentMethod.CASH,
        ~exists().where(BankMatch.refund_id == Refund.id),
    )
    for query in (held.group_by(*payer_columns), refunds):
        for id_, number, party_id, name, payer, *more in session.execute(query.order_by(Payment.id)):
            yield MatchableCredit(id_, number, party_id, name or payer, *more)


def _iter_past_matches(session: Session, since: date) -> Iterator[PastMatch]:
    """Yield the remembered matches: lines that paid for a member, then lines with a single category."""
    conditions = (BankMatch.is_remembered, BankLine.booked_on >= since)
    member_id = func.coalesce(Due.party_id, Payment.party_id)
    paid = (
        select_bank_movements(member_id)
        .join(BankMatch)
        .join(Payment, Payment.id == BankMatch.payment_id)
        .join(Allocation)
        .outerjoin(Due)
        .where(*conditions, BankMatch.kind == MatchKind.PAYMENT, member_id.is_not(None))
    )
    for *line, party_id in session.execute(paid):
        yield PastMatch(BankMovement(*line), (party_id,))
    classed = select_bank_movements(BankMatch.heading, BankMatch.label).join(BankMatch)
    for *line, heading, label in session.execute(
        classed.where(*conditions, BankMatch.kind == MatchKind.CLASSED, BankMatch.amount == BankLine.amount)
    ):
        yield PastMatch(BankMovement(*line), heading=heading, label=label)
