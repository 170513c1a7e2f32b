"""Load payments, open dues, credits and possible payers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Container, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Select, exists, func, literal, or_, select, true, type_coerce
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.core.text_normalization import search_key, sort_name
from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Campaign, Due, Enrolment
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active, load_instalment_plans
from secretariat.features.dues.queries.expected_dues import (
    load_expected_charges,
    load_offered_renewals,
    load_payment_season,
)
from secretariat.features.dues.queries.household_dues import is_due_of, is_shared_due, load_covered_members
from secretariat.features.dues.queries.other_debts import build_charge, is_owed_by, load_other_debts
from secretariat.features.dues.queries.rates import load_period
from secretariat.features.dues.rows.deposits import (
    PayerAccount,
    PayerKey,
    PaymentDestinations,
    ReceivingAccount,
    get_payer_key,
)
from secretariat.features.dues.rows.dues import OpenDue, PaymentDraft, PaymentPart, PaymentRow, RefundRow
from secretariat.features.dues.rows.enrolment_plans import FullPaymentChoices
from secretariat.features.dues.rules.expected_payments import compute_expected_amounts
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.settlement import Charge, apply_allocations, format_year_label
from secretariat.features.ledger.models import (
    Account,
    DepositSlip,
    FinanceCategory,
    Invoice,
    InvoiceItem,
    Payment,
    Receivable,
    Refund,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.queries.accounts import load_category_rows
from secretariat.features.ledger.queries.allocations import (
    is_booked,
    is_held,
    is_of_payments,
    load_allocations,
    load_credits,
    load_held_amounts,
    original_payment_id,
    select_splits,
)
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, CategoryKey, ReceivableKind, TransactionKind
from secretariat.features.members.models import HouseholdMember, Membership, Party
from secretariat.features.members.queries.households import load_housemates

_MAX_BANKS = 12
_RECENT_PAYMENT_COUNT = 2_000
_PAYMENT_COLUMNS = (
    Payment.id,
    Payment.version,
    Payment.party_id,
    Payment.number,
    Payment.paid_on,
    Payment.amount,
    Payment.method,
    build_means_name(Payment),
    Payment.cheque_number,
    Payment.bank,
    Payment.reference,
    Payment.note,
    Payment.cancelled_on,
    Payment.cancel_reason,
    Payment.payer,
    Payment.deposit_from,
    Payment.slip_id,
    Payment.ending,
    Payment.reserved_on,
    Payment.reserved_year,
    Payment.booked_on,
)


def load_open_charges(
    session: Session,
    party_ids: Collection[int | None] | None = None,
    due_ids: Collection[int] = (),
    *,
    settled: Collection[int] = (),
    with_covered: bool = False,
) -> dict[int, tuple[Charge, ...]]:
    """Load the dues with an outstanding balance, by party id, oldest first.

    Args:
        party_ids: Parties to load; all by default.
        due_ids: Dues to load besides those of ``party_ids``.
        settled: Ids of dues to include even if fully paid.
        with_covered: Also list a household's due under each member whom it covers, not only under its holder.
    """
    conditions: tuple[ColumnElement[bool], ...] = ()
    if party_ids is not None:
        conditions = ((is_due_of(party_ids) if with_covered else Due.party_id.in_(party_ids)) | Due.id.in_(due_ids),)
    ledger = DuesBalanceSql(LATEST, *conditions)
    query = (
        ledger.select_dues(
            Due.party_id,
            Due.id,
            Campaign.year,
            ledger.amount,
            Due.called_on,
            Due.due_on,
            Due.starts_on,
            Due.ends_on,
            ledger.paid,
            is_shared_due(),
        )
        .where(is_due_active(), or_(ledger.amount > ledger.paid, *(Due.id == due_id for due_id in settled)))
        .order_by(Due.due_on, Due.id)
    )
    charges: dict[int, list[Charge]] = {}
    rows = session.execute(query).all()
    covered = load_covered_members(session, *conditions) if with_covered and any(row[-1] for row in rows) else {}
    for party_id, id_, year, amount, called_on, due_on, starts_on, ends_on, paid, _is_shared in rows:
        charge = Charge(
            id=id_,
            year=year,
            amount=amount,
            called_on=called_on,
            due_on=due_on,
            starts_on=starts_on,
            ends_on=ends_on,
            paid=paid,
        )
        for debtor_id in (party_id, *(member.party_id for member in covered.get(id_, ()))):
            charges.setdefault(debtor_id, []).append(charge)
    return {party_id: tuple(party_charges) for party_id, party_charges in charges.items()}


def join_part_names(query: Select[Any]) -> Select[Any]:
    """Add to a SELECT over splits, as its last columns, those that :func:`build_payment_part` takes."""
    return (
        query.add_columns(Receivable.kind, Receivable.reference, Receivable.description, Campaign.label, Campaign.year)
        .add_columns(FinanceCategory.name, FinanceCategory.key)
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .outerjoin(Campaign, Campaign.id == Receivable.__table__.c.campaign_id)
        .outerjoin(FinanceCategory, FinanceCategory.id == Split.category_id)
    )


def build_payment_part(amount: Decimal, names: Sequence[Any]) -> PaymentPart:
    kind, reference, description, year_label, year, category, key = names
    if kind is ReceivableKind.DUE:
        return PaymentPart(amount, format_year_label(year, year_label), reference, is_due=True)
    if kind is not None:
        return PaymentPart(amount, description or reference, reference)
    if key is CategoryKey.GIFTS:
        return PaymentPart(amount, _("Gift"), is_gift=True)
    return PaymentPart(amount, category or _(key.label))


def load_payment_rows(
    session: Session, since: date | None = None, ids: Collection[int] | None = None, waiting: Container[int] = ()
) -> tuple[PaymentRow, ...]:
    """Load payments, including cancelled ones, latest first, optionally filtered by date or id.

    ``waiting`` holds the ids of the cheques to flag as awaiting deposit. Runs five SQL statements.
    """
    currency = load_currency(session)
    slip = alias(DepositSlip, "slip")
    payment = alias(Payment, "original")
    query = (
        select(*_PAYMENT_COLUMNS, Party.name, Party.sort_key, slip.number, Payment.guardian_id, Payment.payer_name)
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(slip, slip.id == Payment.slip_id)
        .order_by(Payment.paid_on.desc(), Payment.id.desc())
    )
    # Without its reversal, a cancelled payment still shows what it paid.
    parts = join_part_names(
        select_splits(payment.id, Split.amount)
        .join(payment, payment.id == original_payment_id())
        .where(Transaction.kind != TransactionKind.REVERSAL, Split.account_id.is_(None))
    )
    numbers = select(Membership.party_id, func.max(Membership.number)).group_by(Membership.party_id)
    refunded = select(Refund).order_by(Refund.paid_on, Refund.id)
    if since is not None:
        query = query.where(Payment.paid_on >= since)
        parts = parts.where(payment.paid_on >= since)
    reversals = select(Reversal.payment_id, Reversal.paid_on)
    if ids is not None:
        reversals = reversals.where(Reversal.payment_id.in_(ids))
        query = query.where(Payment.id.in_(ids))
        parts = parts.where(is_of_payments(ids))
        numbers = numbers.where(Membership.party_id.in_(select(Payment.party_id).where(Payment.id.in_(ids))))
        refunded = refunded.where(Refund.payment_id.in_(ids))
    refunds: dict[int | None, tuple[RefundRow, ...]] = {}
    for refund in session.scalars(refunded):
        row = RefundRow(id=refund.id, refunded_on=refund.paid_on, amount=-refund.amount, method=refund.method)
        refunds[refund.payment_id] = (*refunds.get(refund.payment_id, ()), row)
    amounts_by_payment: dict[int, dict[tuple[Any, ...], Decimal]] = {}
    credits: dict[int, Decimal] = {}
    for split in session.execute(parts.order_by(Split.id)):
        payment_id = split[0]
        amount = split[1]
        names = split[2:]
        if names[0] is ReceivableKind.CREDIT:
            credits[payment_id] = credits.get(payment_id, ZERO) + amount
        else:
            amounts = amounts_by_payment.setdefault(payment_id, {})
            amounts[names] = amounts.get(names, ZERO) + amount
    number_of = dict(session.execute(numbers).all())
    reversed_on = dict(session.execute(reversals).all())
    rows = []
    for (
        id_,
        version,
        party_id,
        number,
        paid_on,
        amount,
        method,
        means_name,
        cheque_number,
        bank,
        reference,
        note,
        cancelled_on,
        cancel_reason,
        payer,
        deposit_from,
        slip_id,
        ending,
        reserved_on,
        reserved_year,
        booked_on,
        name,
        sort_key,
        deposit_slip,
        guardian_id,
        payer_name,
    ) in session.execute(query):
        member_number = "" if party_id is None else number_of.get(party_id, "")
        name = name or payer
        paid = tuple(build_payment_part(part, key) for key, part in amounts_by_payment.get(id_, {}).items() if part)
        allocated_to = ", ".join(part.reference for part in paid if part.reference)
        rows.append(
            PaymentRow(
                id=id_,
                version=version,
                party_id=party_id,
                member_number=member_number,
                name=name,
                payer_name=payer_name,
                guardian_id=guardian_id,
                sort_key=sort_key or sort_name(payer),
                number=number,
                paid_on=paid_on,
                amount=amount,
                method=method,
                means_name=means_name,
                cheque_number=cheque_number,
                bank=bank,
                reference=reference,
                note=note,
                allocated_to=allocated_to,
                parts=paid,
                credit=ZERO if cancelled_on else credits.get(id_, ZERO),
                kept_until=None if cancelled_on or booked_on else deposit_from,
                slip_id=slip_id,
                deposit_slip=deposit_slip or "",
                cancelled_on=cancelled_on,
                cancel_reason=cancel_reason,
                ending=ending,
                had_credit=id_ in credits,
                is_reserved=reserved_on is not None,
                reserved_year=reserved_year,
                reversed_on=reversed_on.get(id_),
                is_waiting=id_ in waiting,
                refunds=refunds.get(id_, ()),
                search_key=search_key(
                    name,
                    payer_name,
                    member_number,
                    number,
                    means_name,
                    cheque_number,
                    bank,
                    reference,
                    allocated_to,
                    *(part.label for part in paid if not part.is_due),
                    format_short_date(paid_on),
                    format_money(amount, currency),
                    deposit_slip or "",
                ),
            )
        )
    return tuple(rows)


def load_payment_draft(
    session: Session,
    party_id: int,
    on: date,
    year: int | None,
    choices: FullPaymentChoices,
    paid_on: date | None = None,
) -> PaymentDraft:
    """Load the initial data of the payment form for a member; fail if the member no longer exists.

    The dues of the season ``year``, or else of ``paid_on``, are proposed, unless ``choices`` say otherwise.
    """
    party = session.get(Party, party_id)
    if party is None:
        raise NotFoundError(N_("This member has been deleted in the meantime."))
    charges = load_open_charges(session, [party_id], with_covered=True).get(party_id, ())
    housemate_debts = _load_housemate_debts(session, party_id, on, charges) if choices.with_housemates else {}
    housemates = {charge.id: name for charge, name in housemate_debts.items()}
    ids = [charge.id for charge in (*charges, *housemate_debts)]
    name_rows = session.execute(select(Due.id, Due.reference, Campaign.label).join(Campaign).where(Due.id.in_(ids)))
    names = {id_: (reference, label) for id_, reference, label in name_rows}
    owed = sum((charge.balance for charge in charges), ZERO)
    season = load_payment_season(session, on, year, paid_on)
    enrollees = {}
    for due in load_offered_renewals(session, season, party_id, choices):
        charges += (due.charge,)
        names[due.charge.id] = ("", due.charge.label)
        enrollees[due.charge.id] = {member.party_id: member.name for member in due.plan.enrollees}
        if party_id not in enrollees[due.charge.id]:
            housemates[due.charge.id] = format_list([member.name for member in due.plan.enrollees])
    proposed_ids = {charge.id for charge in _propose_dues(charges, season, choices)}
    proposed_ids -= {id_ for id_, members in enrollees.items() if choices.left_out_ids.issuperset(members)}
    if choices.with_season and (kept_ids := choices.kept_ids - choices.left_out_ids):
        years = {charge.year for charge in season.select_dues(charges)}
        for kept_dues in load_open_charges(session, kept_ids).values():
            proposed_ids.update(charge.id for charge in kept_dues if charge.year in years)
    charges += tuple(housemate_debts)
    others = load_other_debts(session, LATEST, Receivable.party_id == party_id)
    held = load_held_amounts(session, Split.receivable_id.in_([*ids, *(debt.id for debt in others)]))
    remaining = apply_allocations((*charges, *map(build_charge, others)), held)
    instalments = load_instalment_plans(session, LATEST, is_due_of([party_id]))
    ticked = [charge for charge in remaining if charge.id in proposed_ids or not charge.is_due]
    expected = compute_expected_amounts(ticked, instalments, on)
    # A ticked season counts even if it is not payable yet and an older debt is.
    for ticked_year in {charge.year for charge in ticked if charge.is_due}:
        of_year = [charge for charge in ticked if charge.is_due and charge.year == ticked_year]
        expected |= compute_expected_amounts(of_year, instalments, on)
    offered = {charge.id: max(charge.balance, ZERO) for charge in remaining if charge not in ticked}
    parts = offered | expected
    return PaymentDraft(
        party_id=party_id,
        number=session.scalar(select(func.max(Membership.number)).where(Membership.party_id == party_id)) or "",
        name=party.name,
        dues=tuple(
            OpenDue(
                charge=charge,
                reference=names[charge.id][0],
                label=names[charge.id][1] or str(charge.year),
                held=held.get(charge.id, ZERO),
                is_proposed=charge.id in proposed_ids,
                expected=parts.get(charge.id, ZERO),
                enrollees=enrollees.get(charge.id, {}),
                housemate=housemates.get(charge.id, ""),
            )
            for charge in charges
        ),
        credit=sum((credit.amount for credit in load_credits(session, [party_id]).get(party_id, ())), ZERO),
        owed=owed,
        others=tuple(
            OpenDue(
                charge=build_charge(debt),
                reference=debt.reference,
                label=debt.label,
                held=held.get(debt.id, ZERO),
                expected=parts.get(debt.id, ZERO),
            )
            for debt in others
        ),
        expected=sum(expected.values(), ZERO),
        currency=load_currency(session).code,
    )


def _load_housemate_debts(session: Session, party_id: int, on: date, own: Container[Charge]) -> dict[Charge, str]:
    """Load the open dues of a member's housemates, other than her ``own``, each with the name of its holder."""
    names = {row.party_id: row.name for row in load_housemates(session, party_id, on)}
    debts = load_open_charges(session, list(names)) if names else {}
    return {charge: name for id_, name in names.items() for charge in debts.get(id_, ()) if charge not in own}


def _propose_dues(charges: Sequence[Charge], season: PaymentSeason, choices: FullPaymentChoices) -> list[Charge]:
    if choices.for_debts:
        return [charge for charge in charges if charge.is_stored and charge.called_on <= season.today]
    debts = [charge for charge in charges if charge.is_stored and charge.year in choices.debt_years]
    if debts and not choices.with_season:
        return debts
    return [*debts, *season.select_dues(charges)]


def load_payment_destinations(session: Session, today: date) -> PaymentDestinations:
    """Load the accounts and categories that payment entry offers."""
    currency = load_currency(session).code
    accounts = select(Account).where(~Account.is_closed, Account.currency.in_(("", currency)))
    is_rolling = load_payment_season(session, today).is_rolling
    return PaymentDestinations(
        same_season_from=today if is_rolling else load_period(session, today).starts_on,
        accounts=tuple(
            ReceivingAccount(row.id, row.display_name, row.kind)
            for row in session.scalars(accounts.order_by(Account.id))
        ),
        categories=tuple(row for row in load_category_rows(session) if row.key is not CategoryKey.DUES),
        banks=load_bank_names(session),
        currency=currency,
    )


def load_bank_names(session: Session) -> tuple[str, ...]:
    """Load the bank names of recent cheques, most frequent first."""
    latest = select(func.max(Payment.id)).scalar_subquery()
    query = (
        select(Payment.bank)
        .where(Payment.bank != "", Payment.id > latest - _RECENT_PAYMENT_COUNT)
        .group_by(Payment.bank)
        .order_by(func.count(Payment.id).desc(), Payment.bank)
        .limit(_MAX_BANKS)
    )
    return tuple(session.scalars(query))


def load_called_dues(session: Session, years: Collection[int]) -> dict[tuple[int, int], Any]:
    """Load the uncancelled dues of the given years, keyed by (party id, year).

    Each row has ``id``, ``amount``, ``received`` and ``ever``, the total received including payments cancelled since.
    Held cheques count as received.
    """
    total = select_splits(func.coalesce(func.sum(Split.amount), 0, type_=Cents)).where(Split.receivable_id == Due.id)
    ever = total.where(Transaction.kind != TransactionKind.REVERSAL)
    held = total.where(is_held()).correlate(Due).scalar_subquery()
    ledger = DuesBalanceSql()
    query = ledger.select_dues(
        Due.party_id,
        Campaign.year,
        Due.id,
        ledger.amount.label("amount"),
        type_coerce(ledger.paid + held, Cents).label("received"),
        ever.correlate(Due).scalar_subquery().label("ever"),
    ).where(is_due_active(), Campaign.year.in_(years))
    return {(row.party_id, row.year): row for row in session.execute(query)}


def load_payer_and_debtor_keys(
    session: Session, payment_ids: Collection[int], receivable_ids: Collection[int]
) -> set[PayerKey]:
    """Load the keys of those who made the given payments or owe the given receivables."""
    payers = session.scalars(select(Payment.party_id).where(Payment.id.in_(payment_ids)))
    debtors = select(Receivable.party_id, Receivable.counterparty).where(Receivable.id.in_(receivable_ids))
    covered = select(Enrolment.party_id, literal("")).where(Enrolment.due_id.in_(receivable_ids))
    return set(filter(None, (*payers, *(get_payer_key(*debtor) for debtor in session.execute(debtors.union(covered))))))


def load_payer_accounts(
    session: Session,
    on: date,
    keys: Collection[PayerKey] | None = None,
    without: int | None = None,
    paid_on: date | None = None,
) -> dict[PayerKey, PayerAccount]:
    """Load the open debts, expected amount, last bank and other payers of members and other debtors.

    Args:
        keys: Payers to load; by default all that have any such data.
        without: Id of a payment being corrected, whose allocations are ignored.
        paid_on: Date of the payment, which chooses its season; by default ``on``.
    """
    party_ids = None if keys is None else [key for key in keys if isinstance(key, int)]
    conditions = () if party_ids is None else (is_due_of(party_ids),)
    reversals: defaultdict[int, Decimal] = defaultdict(Decimal)
    if without:
        for allocation in load_allocations(session, is_of_payments([without]), is_booked()):
            reversals[allocation.receivable_id or 0] -= allocation.amount
    charges: defaultdict[PayerKey, tuple[Charge, ...]] = defaultdict(tuple)
    charges.update(load_open_charges(session, party_ids, settled=reversals, with_covered=True).items())
    season = load_payment_season(session, on, paid_on=paid_on)
    renewals: Mapping[Any, list[Charge]] = load_expected_charges(session, season, party_ids, with_next=True)
    references = dict(session.execute(select(Due.id, Due.reference).where(*conditions)).all())
    names = _load_outside_payers(session, party_ids)
    of_payers = [] if keys is None else [is_owed_by(keys)]
    for debt in load_other_debts(session, LATEST, *of_payers, settled=reversals, with_grants=True):
        key = get_payer_key(debt.party_id, debt.name)
        charges[key] += (build_charge(debt),)
        references[debt.id] = debt.reference
        if not debt.number:
            names[key] = debt.name
    held_amounts = load_held_amounts(session, Transaction.id != (without or 0))
    instalments = load_instalment_plans(session, LATEST, *conditions)
    labels = dict(session.execute(select(Campaign.year, Campaign.label)).all())
    banks: Mapping[Any, tuple[str, int]] = _load_last_banks(session, party_ids)
    paid_by: Mapping[Any, dict[str, int]] = _load_other_payers(session, party_ids)
    invoices: dict[int, str] = dict(session.execute(select_invoiced(InvoiceItem.receivable_id, Invoice.number)).all())
    households: Mapping[Any, list[int]] = _load_households(session)
    adults = PayingAdults(session, party_ids)
    accounts = {}
    payer_keys = {*charges, *renewals, *banks, *paid_by, *names, *households} if keys is None else keys
    for key in payer_keys:
        owed = apply_allocations(charges[key], reversals)
        dues = tuple(due for due in apply_allocations(owed, held_amounts) if due.balance > 0)
        # Only one season is offered, so that an excess enrols nobody for the one after.
        of_season = season.select_dues([*dues, *renewals.get(key, ())])
        dues += tuple(due for due in of_season if due.is_expected)
        bank, bank_year = banks.get(key, ("", 0))
        invoice_numbers = {due.id: invoices[due.id] for due in dues if due.id in invoices}
        guardian = adults.find(key, on) if isinstance(key, int) else None
        guardian_name = guardian.name if guardian else ""
        accounts[key] = PayerAccount(
            name=names.get(key, ""),
            dues=dues,
            owed=sum((due.balance for due in owed if due.is_due), ZERO),
            expected=compute_expected_amounts(of_season or dues, instalments, on),
            labels={due.id: (due.is_due and labels.get(due.year)) or due.year_label for due in dues},
            bank=bank,
            bank_year=bank_year,
            paid_by=paid_by.get(key, {}),
            search_key=search_key(
                *(references.get(due.id, "") for due in dues),
                *paid_by.get(key, ()),
                *invoice_numbers.values(),
                guardian_name,
            ),
            invoice_numbers=invoice_numbers,
            housemate_ids=tuple(party_id for party_id in households.get(key, ()) if party_id != key),
            guardian=guardian_name,
        )
    return accounts


def _load_households(session: Session) -> dict[int, list[int]]:
    """Load by party id all the persons of that party's household."""
    households: defaultdict[int, list[int]] = defaultdict(list)
    query = select(HouseholdMember.household_id, HouseholdMember.party_id).order_by(HouseholdMember.party_id)
    for household_id, party_id in session.execute(query):
        households[household_id].append(party_id)
    return {party_id: household for household in households.values() for party_id in household}


def _load_outside_payers(session: Session, party_ids: Collection[int] | None) -> dict[PayerKey, str]:
    """Load by party id the names of those who paid before and never were members, such as donors."""
    query = select(Party.id, Party.name).where(
        ~Party.is_archived,
        Party.id.in_(select(Transaction.party_id).where(Transaction.amount > 0)) if party_ids is None else true(),
        ~exists().where(Membership.party_id == Party.id),
    )
    return dict(session.execute(query if party_ids is None else query.where(Party.id.in_(party_ids))).all())


def _load_last_banks(session: Session, party_ids: Collection[int] | None) -> dict[int, tuple[str, int]]:
    """Load the (bank, year) of each member's last cheque, by party id."""
    last = select(func.max(Payment.id)).where(Payment.bank != "", Payment.cancelled_on.is_(None))
    if party_ids is not None:
        last = last.where(Payment.party_id.in_(party_ids))
    query = select(Payment.party_id, Payment.bank, Payment.paid_on)
    query = query.where(Payment.id.in_(last.group_by(Payment.party_id).correlate(None)))
    return {party_id: (bank, paid_on.year) for party_id, bank, paid_on in session.execute(query) if party_id}


def _load_other_payers(session: Session, party_ids: Collection[int] | None) -> dict[int, dict[str, int]]:
    """Load by party id the third parties who paid a member's dues, as {name: latest year}."""
    payment = alias(Payment, "original")
    columns = (Due.party_id, Party.name, payment.payer, payment.paid_on)
    query = (
        select_splits(*columns)
        .join(Due, Due.id == Split.receivable_id)
        .join(payment, payment.id == original_payment_id())
        .outerjoin(Party, Party.id == payment.party_id)
        .where(is_booked(), payment.party_id.is_distinct_from(Due.party_id))
        .group_by(payment.id, *columns)
        .having(func.sum(Split.amount) > 0)
        .order_by(payment.paid_on)
    )
    if party_ids is not None:
        query = query.where(Due.party_id.in_(party_ids))
    payers: dict[int, dict[str, int]] = {}
    for party_id, name, payer, paid_on in session.execute(query):
        payers.setdefault(party_id, {})[name or payer] = paid_on.year
    return payers
