"""Load the data that bank lines are matched with, in a constant number of SQL statements."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.bank.queries.conditions import is_unmatched, select_bank_movements
from secretariat.features.bank.queries.counterparts import load_counterparts, load_offered_counterparts
from secretariat.features.bank.queries.uncalled_dues import iter_uncalled_dues
from secretariat.features.bank.rules.matchers.scores import MAX_GAP_DAYS
from secretariat.features.bank.rules.matching_types import (
    BankMovement,
    Counterpart,
    MatchableCredit,
    MatchableDue,
    MatchableMember,
    MatchablePayment,
    MatchingContext,
    PastMatch,
    RecordedRefund,
    StatedPayout,
    TypedTransaction,
    UnmatchedDeposit,
    build_outsider_id,
)
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.dues.queries.due_schedules import load_instalment_plans
from secretariat.features.dues.queries.household_dues import select_covered
from secretariat.features.dues.queries.marked_dues import load_marks
from secretariat.features.dues.rules.payment_season import EARLIEST_RENEWAL
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.events.models import Event, Registration
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import (
    Account,
    DepositSlip,
    Invoice,
    InvoiceItem,
    Payment,
    Receivable,
    Refund,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_default_account_id,
)
from secretariat.features.ledger.queries.allocations import load_credits
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
    AccountKind,
    CategoryKey,
    PaymentMethod,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.members.models import Contact, Guardianship, Membership, Party
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.members.queries.former_identities import load_former_identities
from secretariat.features.members.queries.households import load_relative_ids
from secretariat.features.members.queries.merges import select_absorbed_ids

_HISTORY_PERIOD = timedelta(days=3 * 366)
_CLASSED_KINDS = (TransactionKind.OTHER, TransactionKind.PAYMENT)


def load_matching_context(
    session: Session, since: date, today: date | None = None, lines: Sequence[BankMovement] = ()
) -> MatchingContext:
    """Load the payers, receivables and transactions that bank lines may be matched with.

    Args:
        since: Date of the oldest bank line; transactions are loaded from ``MAX_GAP_DAYS`` days earlier.
        today: If given, also include the dues of the members whom a payment would enrol.
        lines: The bank lines, which may name a season before ``since``.
    """
    online = load_online_daily_totals(session)
    first_on = since - timedelta(days=MAX_GAP_DAYS)
    open_on = load_first_unlocked_date(session)
    categories, accounts = load_counterparts(session)

    invoiced = select_invoiced(InvoiceItem.receivable_id, Invoice.number)
    invoices: dict[int, str] = dict(session.execute(invoiced).all())
    outsiders = _Outsiders()
    receivables = list(_iter_receivables(session, categories, invoices, outsiders))

    covered_ids_by_due: dict[int, list[int]] = {}
    for due_id, party_id in session.execute(select_covered()):
        covered_ids_by_due.setdefault(due_id, []).append(party_id)

    return MatchingContext(
        members=[*_iter_members(session, first_on), *outsiders.by_name_key.values()],
        dues=list(_iter_dues(session, covered_ids_by_due, invoices, today or LATEST)),
        receivables=receivables,
        typed=list(_iter_typed_transactions(session, first_on, categories, accounts)),
        categories={category.key: category for category in categories.values() if category.key},
        accounts=[offered for offered in load_offered_counterparts(session) if offered.account_id],
        open_on=open_on,
        payments=list(_iter_payments(session, first_on, covered_ids_by_due, categories)),
        deposit_slips=_load_unmatched_deposits(session, first_on),
        past_matches=list(_iter_past_matches(session, since - _HISTORY_PERIOD, categories, accounts)),
        online=online,
        payouts=_load_stated_payouts(session) if online else (),
        today=today or date.min,
        online_balances=_load_online_balances(session, accounts),
        uncalled=list(iter_uncalled_dues(session, since, today, lines)) if today else (),
        credits=list(_iter_credits(session)),
        refunds=load_recorded_refunds(session),
    )


def _load_unmatched_deposits(session: Session, since: date) -> list[UnmatchedDeposit]:
    query = select(
        DepositSlip.id, DepositSlip.number, DepositSlip.paid_on, DepositSlip.amount, DepositSlip.cheque_count
    )
    query = query.where(DepositSlip.booked_on >= since, is_unmatched()).order_by(DepositSlip.id)
    return [UnmatchedDeposit(*row) for row in session.execute(query)]


def _load_stated_payouts(session: Session) -> list[StatedPayout]:
    day = BankLine.paid_out_on
    query = select(day, func.sum(BankLine.amount), func.min(BankLine.booked_on), func.max(BankLine.booked_on))
    query = query.join(Account).where(Account.kind == AccountKind.ONLINE, day.is_not(None))
    return list(map(StatedPayout._make, session.execute(query.group_by(BankLine.account_id, day).order_by(day))))


def load_online_daily_totals(session: Session) -> list[tuple[date, Decimal]]:
    """Load the ``(date, total)`` of HelloAsso lines for each date, in order."""
    days = select(BankLine.booked_on, func.sum(BankLine.amount)).join(Account).where(Account.kind == AccountKind.ONLINE)
    return [
        (day, total) for day, total in session.execute(days.group_by(BankLine.booked_on).order_by(BankLine.booked_on))
    ]


def _load_online_balances(session: Session, accounts: Mapping[int, Counterpart]) -> dict[int, Decimal]:
    online_ids = [id_ for id_, account in accounts.items() if account.account_kind is AccountKind.ONLINE]
    balances = load_account_balances(session) if online_ids else {}
    return {id_: balances[id_] for id_ in online_ids}


def _iter_members(session: Session, since: date) -> Iterator[MatchableMember]:
    """Yield the members, their guardians, and others who owe, are owed, are registered or have paid since a date."""
    contact_names: defaultdict[int, list[str]] = defaultdict(list)
    emails: defaultdict[int, list[str]] = defaultdict(list)
    former = load_former_identities(session)

    contacts = select(Contact.organisation_id, Party.id, Party.name, Contact.email, Party.email)
    contacts = contacts.join(Party, Party.id == Contact.person_id).where(Contact.until.is_(None))
    for party_id, contact_person_id, name, *contact_emails in session.execute(contacts):
        contact_names[party_id] += (name, *former.names.get(contact_person_id, ()))
        emails[party_id] += (*contact_emails, *former.emails.get(contact_person_id, ()))

    registered = select(Registration.person_id, Registration.email).where(Registration.receivable_id.is_not(None))
    for person_id, email in session.execute(registered.distinct()):
        if person_id is not None:
            emails[person_id].append(email)

    children = PayingAdults(session).group_children(since)
    relative_ids = load_relative_ids(session)
    group_ids = {party_id: group.id for party_id, group in load_company_groups(session).items()}
    payers = _select_possible_payers(since, set(group_ids.values()))
    for party_id, name, short_name, is_member, iban, email in session.execute(payers):
        yield MatchableMember(
            id=party_id,
            name=name,
            short_name=short_name,
            group_id=group_ids.get(party_id),
            people=tuple(contact_names[party_id]),
            identifiers=(iban, email, *emails[party_id], *former.emails.get(party_id, ())),
            is_member=bool(is_member),
            former_names=former.names.get(party_id, ()),
            child_ids=tuple(children.get(party_id, ())),
            housemate_ids=tuple(sorted(relative_ids.get(party_id, ()))),
        )


def _select_possible_payers(since: date, group_head_ids: set[int]) -> Select[int, str, str, bool, str, str]:
    is_member = exists().where(Membership.party_id == Party.id)
    has_money = (
        exists().where(Receivable.party_id == Party.id)
        | exists().where(Transaction.party_id == Party.id, Transaction.paid_on >= since - _HISTORY_PERIOD)
        | exists().where(Registration.organisation_id == Party.id)
        | exists().where(Registration.person_id == Party.id, Registration.receivable_id.is_not(None))
    )
    # A guardian known only as « Mme Robin » would match everybody of that name.
    is_guardian = Party.id.in_(select(Guardianship.guardian_id)) & (Party.first_name != "")
    # A holding that is not a member may pay for its subsidiaries.
    may_pay = is_member | has_money | is_guardian | Party.id.in_(group_head_ids)

    query = select(Party.id, Party.name, Party.short_name, is_member, Party.iban, Party.email)
    return query.where(may_pay, Party.id.not_in(select_absorbed_ids())).order_by(Party.id)


class _Outsiders:
    """Collect the debtors and creditors who are not in the directory, one for each name."""

    def __init__(self) -> None:
        self.by_name_key: dict[str, MatchableMember] = {}

    def add(self, name: str, email: str = "") -> int:
        """Add somebody, or another e-mail of hers, and return the id that stands for her while matching."""
        key = name_key(name)
        outsider = self.by_name_key.get(key)
        if outsider is None:
            outsider = MatchableMember(build_outsider_id(len(self.by_name_key)), name, is_member=False)
        self.by_name_key[key] = outsider._replace(identifiers=(*outsider.identifiers, email))
        return outsider.id


def _iter_receivables(
    session: Session,
    categories: Mapping[int, Counterpart],
    invoices: Mapping[int, str],
    outsiders: _Outsiders,
) -> Iterator[MatchableDue]:
    """Yield the open receivables other than dues, and add those who are named only there to ``outsiders``."""
    kinds = (ReceivableKind.OTHER, ReceivableKind.TICKET, ReceivableKind.GRANT)
    ledger = BalanceSql(Receivable, LATEST, Receivable.kind.in_(kinds))
    query = ledger.select(Receivable, ledger.balance, Registration, Event.title).where(ledger.balance != ZERO)
    query = query.outerjoin(Registration, Registration.receivable_id == Receivable.id)
    query = query.outerjoin(Event, Event.id == Receivable.event_id).order_by(Receivable.due_on, Receivable.id)

    for receivable, left, registration, event_title in session.execute(query):
        category = categories.get(receivable.finance_category_id) or Counterpart("")
        party_id, *other_payer_ids = _collect_payer_ids(receivable, registration, outsiders)
        yield MatchableDue(
            id=receivable.id,
            party_id=party_id,
            reference=receivable.reference,
            year=receivable.called_on.year,
            called_on=receivable.called_on,
            left=left,
            invoice=invoices.get(receivable.id, ""),
            label=(event_title if registration else receivable.description) or category.name,
            covered_ids=tuple(other_payer_ids),
            category=None if category.key is CategoryKey.DUES else category.key,
            participant=registration.name if registration else "",
        )


def _collect_payer_ids(receivable: Receivable, registration: Registration | None, outsiders: _Outsiders) -> list[int]:
    """Return who may pay a receivable, once each: its party, then the participant and her organisation.

    Those who have no record are added to ``outsiders``. The result is never empty.
    """
    payer_ids = [receivable.party_id]
    if registration is not None:
        organisation_id = registration.organisation_id
        if not organisation_id and registration.organisation_name:
            organisation_id = outsiders.add(registration.organisation_name)
        person_id = registration.person_id or outsiders.add(registration.name, registration.email)
        payer_ids += (person_id, organisation_id)

    unique_ids = list(dict.fromkeys(payer_id for payer_id in payer_ids if payer_id))
    return unique_ids or [outsiders.add(receivable.counterparty)]


def _iter_dues(
    session: Session, covered_ids_by_due: Mapping[int, list[int]], invoices: Mapping[int, str], today: date
) -> Iterator[MatchableDue]:
    instalment_plans = load_instalment_plans(session, LATEST)
    ledger = DuesBalanceSql()
    query = ledger.select_dues(
        Due.id,
        Due.party_id,
        Due.reference,
        Campaign.year,
        Campaign.label,
        Due.called_on,
        ledger.amount,
        ledger.paid,
        Due.origin,
        Due.starts_on,
        Due.renewed_on,
        Due.ends_on,
    )

    marks = load_marks(session)
    for row in session.execute(query.where(is_due_active()).order_by(Due.due_on, Due.id)):
        due_id, party_id, reference, year, label, called_on, amount, paid, origin, starts_on, renewed_on, ends_on = row
        is_early_renewal = origin is DuesOrigin.AUTOMATIC and renewed_on is not None
        if is_early_renewal:
            called_on = min(renewed_on or called_on, starts_on - EARLIEST_RENEWAL)
        elif origin is DuesOrigin.AUTOMATIC and called_on > today:
            called_on = date.min  # a club's next season is not owed yet, but can be paid
        elif origin is not DuesOrigin.CALL:
            called_on = min(called_on, starts_on)  # a member often pays before her enrolment is entered

        yield MatchableDue(
            id=due_id,
            party_id=party_id,
            reference=reference,
            year=year,
            called_on=called_on,
            left=amount - paid,
            paid=paid,
            invoice=invoices.get(due_id, ""),
            parts=tuple(part.amount for part in instalment_plans.get(due_id, ())),
            label=label,
            covered_ids=tuple(covered_ids_by_due.get(due_id, ())),
            renewed_on=renewed_on,
            starts_on=starts_on if is_early_renewal else None,
            mark=marks.get(due_id, ZERO),
            ends_on=ends_on,
        )


def _iter_payments(
    session: Session, since: date, covered_ids_by_due: Mapping[int, list[int]], categories: Mapping[int, Counterpart]
) -> Iterator[MatchablePayment]:
    """Yield the payments received since a date, and all the cheques that are held or wait for their slip.

    A payment and its reversal each have their own bank line, and may be matched in either order.
    """
    is_recent = Transaction.booked_on >= since
    is_in_hand = (
        Transaction.deposit_from.is_not(None) & Transaction.slip_id.is_(None) & Transaction.cancelled_on.is_(None)
    )
    parts_by_payment = _load_paid_parts(session, is_recent | is_in_hand)
    reversals = select(Reversal.payment_id, Reversal.booked_on, is_unmatched()).where(is_recent)
    reversals_by_payment = {payment_id: (day, not is_open) for payment_id, day, is_open in session.execute(reversals)}
    refunded = dict(session.execute(select(Refund.payment_id, func.sum(Refund.amount)).group_by("payment_id")).all())
    default_ids = {load_default_account_id(session, kind) for kind in AccountKind if kind is not AccountKind.SAVINGS}

    named = select(Payment, Party.name, is_unmatched()).outerjoin(Party, Party.id == Payment.party_id)
    for payment, name, is_open in session.execute(named.where(is_recent | is_in_hand).order_by(Payment.id)):
        parts = parts_by_payment[payment.id]
        party_ids = {payment.party_id, *(part.party_id for part in parts)}
        due_ids = tuple(part.receivable_id for part in parts if part.receivable_id)
        for due_id in due_ids:
            party_ids.update(covered_ids_by_due.get(due_id, ()))

        is_held = payment.booked_on is None
        ended_on, is_reversal_matched = reversals_by_payment.get(payment.id, (None, False))
        yield MatchablePayment(
            id=payment.id,
            number=payment.number,
            name=name or payment.payer,
            paid_on=payment.deposit_from if is_held and payment.deposit_from else payment.paid_on,
            amount=payment.amount,
            party_ids=tuple(filter(None, party_ids)),
            due_ids=due_ids,
            cheque_number=payment.cheque_number,
            is_cheque=payment.method is PaymentMethod.CHEQUE,
            # A named means reaches the bank by a transfer from its account, never by itself.
            is_awaited=bool(is_open) and payment.slip_id is None and payment.method is not PaymentMethod.VOUCHER,
            is_spare=not parts,
            is_transfer=payment.method is PaymentMethod.TRANSFER,
            is_cash=payment.method is PaymentMethod.CASH,
            ended_on=ended_on,
            is_reversal_matched=is_reversal_matched,
            refunded=-refunded.get(payment.id, ZERO),
            account_id=None if payment.account_id in default_ids else payment.account_id,
            reference=payment.reference,
            is_from_order=payment.method is PaymentMethod.CARD and bool(payment.reference),
            is_held=is_held,
            is_in_hand=payment.deposit_from is not None,
            slip_id=payment.slip_id,
            purposes=tuple(categories[part.category_id].key for part in parts),
        )


class _PaidPart(NamedTuple):
    """Hold the category of a split, with the receivable that it settles and its debtor, if any."""

    receivable_id: int | None
    party_id: int | None
    category_id: int


def _load_paid_parts(session: Session, condition: ColumnElement[bool]) -> defaultdict[int, list[_PaidPart]]:
    """Load what each payment pays, by its id."""
    category_id = func.coalesce(Split.category_id, Receivable.finance_category_id).label("category_id")
    query = select_splits(
        original_payment_id().label("original_id"),
        Receivable.id.label("receivable_id"),
        Receivable.party_id,
        category_id,
    )
    query = query.outerjoin(Receivable, Receivable.id == Split.receivable_id)

    parts: defaultdict[int, list[_PaidPart]] = defaultdict(list)
    for part in session.execute(query.where(condition, Split.amount > ZERO, category_id.is_not(None))):
        parts[part.original_id].append(_PaidPart(part.receivable_id, part.party_id, part.category_id))
    return parts


def _iter_typed_transactions(
    session: Session, since: date, categories: Mapping[int, Counterpart], accounts: Mapping[int, Counterpart]
) -> Iterator[TypedTransaction]:
    """Yield the unnumbered transactions that no bank line confirms; a transfer once for each side."""
    # The refunds of numbered payments come from ``load_recorded_refunds``.
    unnumbered = alias(Transaction, "unnumbered")
    is_refund = (Transaction.kind == TransactionKind.REFUND) & Transaction.payment_id.in_(
        select(unnumbered.id).where(unnumbered.number.is_(None))
    )
    conditions = ((Transaction.kind == TransactionKind.OTHER) | is_refund, Transaction.booked_on >= since)

    confirmed = select(BankMatch.transaction_id, BankLine.account_id).join(BankLine).join(Transaction)
    seen = {(id_, account_id) for id_, account_id in session.execute(confirmed.where(*conditions))}
    default_id = load_default_account_id(session)

    is_transfer = Split.account_id.is_not(None)
    query = (
        select_splits(Transaction, Split, Party.name, Receivable.finance_category_id, Receivable.description)
        .outerjoin(Party, Party.id == Transaction.party_id)
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .where(*conditions, is_unmatched() | is_transfer)
        .order_by(Split.id)
    )
    for transaction, split, party_name, category_id, receivable_description in session.execute(query):
        typed = TypedTransaction(
            id=transaction.id,
            account_id=transaction.account_id,
            booked_on=transaction.booked_on,
            amount=transaction.amount,
            name=transaction.description or receivable_description or "",
            counterpart=categories.get(split.category_id or category_id) or accounts.get(split.account_id),
            party_id=transaction.party_id,
            payer=party_name or transaction.payer,
            is_movable=transaction.account_id == default_id and split.account_id is None,
        )
        sides = [typed]
        if split.account_id:
            source = accounts.get(typed.account_id)
            sides.append(typed._replace(account_id=split.account_id, amount=-split.amount, counterpart=source))

        for side in sides:
            if (side.id, side.account_id) not in seen:
                seen.add((side.id, side.account_id))
                yield side


def _iter_credits(session: Session) -> Iterator[MatchableCredit]:
    """Yield the unallocated credit of payments, oldest first."""
    payment = alias(Payment, "original")
    columns = (payment.id, payment.number, payment.party_id, func.coalesce(Party.name, payment.payer), payment.paid_on)
    named = select(*columns).select_from(payment).outerjoin(Party, Party.id == payment.party_id)

    amounts_by_payment = {}
    for party_credits in load_credits(session).values():
        for credit in party_credits:
            amounts_by_payment[credit.allocation.payment_id] = credit.amount
    for condition in iter_id_filters(payment.id, amounts_by_payment):
        for payment_id, number, party_id, name, paid_on in session.execute(named.where(condition).order_by(payment.id)):
            yield MatchableCredit(payment_id, number, party_id, name, amounts_by_payment[payment_id], paid_on)


def load_recorded_refunds(session: Session) -> list[RecordedRefund]:
    """Load the refunds of payments that no bank line confirms, apart from those in cash.

    Old ones are included: a refund may bear the date of the correction that caused it, long before the transfer.
    """
    payment = alias(Payment, "original")
    name = func.coalesce(Party.name, payment.payer)
    query = select(Refund.id, payment.number, payment.party_id, name, Refund.amount, Refund.paid_on)
    query = query.select_from(payment).outerjoin(Party, Party.id == payment.party_id)
    query = query.join(Refund, Refund.payment_id == payment.id)
    query = query.where(Refund.method != PaymentMethod.CASH, is_unmatched())
    return list(map(RecordedRefund._make, session.execute(query.order_by(Refund.id))))


def _iter_past_matches(
    session: Session, since: date, categories: Mapping[int, Counterpart], accounts: Mapping[int, Counterpart]
) -> Iterator[PastMatch]:
    """Yield the remembered matches: lines that paid for a party, then lines with a single counterpart."""
    party_id = func.coalesce(Receivable.party_id, Transaction.party_id)
    matched = select_bank_movements().join(BankMatch).join(Transaction).where(BankMatch.is_remembered)
    matched = matched.join(Split, Split.transaction_id == Transaction.id).where(BankLine.booked_on >= since)

    paid = matched.add_columns(party_id).outerjoin(Receivable, Receivable.id == Split.receivable_id)
    for *line, payer_id in session.execute(paid.where(party_id.is_not(None), BankLine.amount > ZERO)):
        yield PastMatch(BankMovement(*line), (payer_id,))

    classed = matched.add_columns(Split.category_id, Split.account_id)
    classed = classed.where(
        Split.amount == BankLine.amount, Split.receivable_id.is_(None), Transaction.kind.in_(_CLASSED_KINDS)
    )
    for *line, category_id, account_id in session.execute(classed):
        counterpart = categories.get(category_id) or accounts.get(account_id)
        if counterpart and counterpart.account_kind is not AccountKind.CHEQUES:
            yield PastMatch(BankMovement(*line), (), counterpart)
