"""Load payments, open dues, credits and possible payers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Container, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import Select, exists, func, literal, or_, select, type_coerce
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.core.money import Currency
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
from secretariat.features.dues.rows.enrolment_plans import FullPaymentChoices
from secretariat.features.dues.rows.payment_entry import (
    PayerAccount,
    PayerKey,
    PaymentDestinations,
    ReceivingAccount,
    get_payer_key,
)
from secretariat.features.dues.rows.payments import OpenDue, PaymentDraft, PaymentPart, PaymentRow, RefundRow
from secretariat.features.dues.rules.expected_payments import ScheduledInstalment, compute_expected_amounts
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
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
    CategoryKey,
    PaymentMethod,
    PaymentReversal,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.members.models import HouseholdMember, Membership, Party
from secretariat.features.members.queries.households import load_housemates

_MAX_BANKS = 12
_RECENT_PAYMENT_COUNT = 2_000
_MEANS_NAME = build_means_name(Payment)

_PartNames = tuple[Any, ...]
"""The values of the columns that ``join_part_names`` adds, which tell the parts of a payment apart."""


class _PaymentRecord(NamedTuple):
    """Hold the columns that ``_load_payment_records`` reads. It is faster to read than an SQLAlchemy row."""

    id: int
    version: int
    party_id: int | None
    number: str
    paid_on: date
    amount: Decimal
    method: PaymentMethod
    means_name: str
    cheque_number: str
    bank: str
    reference: str
    note: str
    cancelled_on: date | None
    cancel_reason: str
    payer: str
    deposit_from: date | None
    slip_id: int | None
    ending: PaymentReversal | None
    reserved_on: date | None
    reserved_year: int | None
    booked_on: date | None
    party_name: str | None
    sort_key: str | None
    deposit_slip: str | None
    guardian_id: int | None
    payer_name: str


class CalledDueTotals(NamedTuple):
    """Hold what was asked and received for a due of the season that starts in ``year``. Held cheques count."""

    party_id: int
    year: int
    id: int
    amount: Decimal
    received: Decimal
    ever: Decimal  # the total received, including the payments cancelled since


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
    conditions = []
    if party_ids is not None:
        of_parties = is_due_of(party_ids) if with_covered else Due.party_id.in_(party_ids)
        conditions.append(of_parties | Due.id.in_(due_ids))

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
    rows = session.execute(query).all()
    covered = {}
    if with_covered and any(is_shared for *_columns, is_shared in rows):
        covered = load_covered_members(session, *conditions)

    charges: dict[int, list[Charge]] = {}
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
    """Build a part of a payment from its amount and the columns that :func:`join_part_names` adds."""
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
    refunds = _load_refunds(session, ids)
    amounts_by_payment, credits = _load_split_totals(session, since, ids)
    member_numbers = _load_member_numbers(session, ids)
    reversal_dates = _load_reversal_dates(session, ids)

    rows = []
    for payment in _load_payment_records(session, since, ids):
        member_number = "" if payment.party_id is None else member_numbers.get(payment.party_id, "")
        amounts = amounts_by_payment.get(payment.id, {})
        parts = tuple(build_payment_part(amount, names) for names, amount in amounts.items() if amount)
        allocated_to = ", ".join(part.reference for part in parts if part.reference)

        row = PaymentRow(
            id=payment.id,
            version=payment.version,
            party_id=payment.party_id,
            member_number=member_number,
            name=payment.party_name or payment.payer,
            payer_name=payment.payer_name,
            guardian_id=payment.guardian_id,
            sort_key=payment.sort_key or sort_name(payment.payer),
            number=payment.number,
            paid_on=payment.paid_on,
            amount=payment.amount,
            method=payment.method,
            means_name=payment.means_name,
            cheque_number=payment.cheque_number,
            bank=payment.bank,
            reference=payment.reference,
            note=payment.note,
            allocated_to=allocated_to,
            parts=parts,
            credit=ZERO if payment.cancelled_on else credits.get(payment.id, ZERO),
            kept_until=None if payment.cancelled_on or payment.booked_on else payment.deposit_from,
            slip_id=payment.slip_id,
            deposit_slip=payment.deposit_slip or "",
            cancelled_on=payment.cancelled_on,
            cancel_reason=payment.cancel_reason,
            ending=payment.ending,
            had_credit=payment.id in credits,
            is_reserved=payment.reserved_on is not None,
            reserved_year=payment.reserved_year,
            reversed_on=reversal_dates.get(payment.id),
            is_waiting=payment.id in waiting,
            refunds=refunds.get(payment.id, ()),
            search_key=_build_search_key(payment, member_number, allocated_to, parts, currency),
        )
        rows.append(row)
    return tuple(rows)


def _load_payment_records(session: Session, since: date | None, ids: Collection[int] | None) -> list[_PaymentRecord]:
    slip = alias(DepositSlip, "slip")
    columns = {
        "id": Payment.id,
        "version": Payment.version,
        "party_id": Payment.party_id,
        "number": Payment.number,
        "paid_on": Payment.paid_on,
        "amount": Payment.amount,
        "method": Payment.method,
        "means_name": _MEANS_NAME,
        "cheque_number": Payment.cheque_number,
        "bank": Payment.bank,
        "reference": Payment.reference,
        "note": Payment.note,
        "cancelled_on": Payment.cancelled_on,
        "cancel_reason": Payment.cancel_reason,
        "payer": Payment.payer,
        "deposit_from": Payment.deposit_from,
        "slip_id": Payment.slip_id,
        "ending": Payment.ending,
        "reserved_on": Payment.reserved_on,
        "reserved_year": Payment.reserved_year,
        "booked_on": Payment.booked_on,
        "party_name": Party.name,
        "sort_key": Party.sort_key,
        "deposit_slip": slip.number,
        "guardian_id": Payment.guardian_id,
        "payer_name": Payment.payer_name,
    }

    selected: list[Any] = [columns[name] for name in _PaymentRecord._fields]
    query = (
        select(*selected)
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(slip, slip.id == Payment.slip_id)
        .order_by(Payment.paid_on.desc(), Payment.id.desc())
    )
    if since is not None:
        query = query.where(Payment.paid_on >= since)
    if ids is not None:
        query = query.where(Payment.id.in_(ids))
    return [_PaymentRecord._make(row) for row in session.execute(query)]


def _load_refunds(session: Session, ids: Collection[int] | None) -> dict[int | None, tuple[RefundRow, ...]]:
    """Load by payment id the refunds of some payments, or of all, oldest first."""
    query = select(Refund).order_by(Refund.paid_on, Refund.id)
    if ids is not None:
        query = query.where(Refund.payment_id.in_(ids))

    refunds: dict[int | None, tuple[RefundRow, ...]] = {}
    for refund in session.scalars(query):
        row = RefundRow(id=refund.id, refunded_on=refund.paid_on, amount=-refund.amount, method=refund.method)
        refunds[refund.payment_id] = (*refunds.get(refund.payment_id, ()), row)
    return refunds


def _load_split_totals(
    session: Session, since: date | None, ids: Collection[int] | None
) -> tuple[dict[int, dict[_PartNames, Decimal]], dict[int, Decimal]]:
    """Load by payment id the amount of each of its parts and, separately, its credit."""
    # Without its reversal, a cancelled payment still shows what it paid.
    payment = alias(Payment, "original")
    query = join_part_names(
        select_splits(payment.id, Split.amount)
        .join(payment, payment.id == original_payment_id())
        .where(Transaction.kind != TransactionKind.REVERSAL, Split.account_id.is_(None))
    )
    if since is not None:
        query = query.where(payment.paid_on >= since)
    if ids is not None:
        query = query.where(is_of_payments(ids))

    amounts_by_payment: dict[int, dict[_PartNames, Decimal]] = {}
    credits: dict[int, Decimal] = {}
    for payment_id, amount, kind, *other_names in session.execute(query.order_by(Split.id)):
        if kind is ReceivableKind.CREDIT:
            credits[payment_id] = credits.get(payment_id, ZERO) + amount
        else:
            names = (kind, *other_names)
            amounts = amounts_by_payment.setdefault(payment_id, {})
            amounts[names] = amounts.get(names, ZERO) + amount
    return amounts_by_payment, credits


def _load_member_numbers(session: Session, payment_ids: Collection[int] | None) -> dict[int, str]:
    """Load by party id the member numbers of those who made some payments, or of all members."""
    query = select(Membership.party_id, func.max(Membership.number)).group_by(Membership.party_id)
    if payment_ids is not None:
        query = query.where(Membership.party_id.in_(select(Payment.party_id).where(Payment.id.in_(payment_ids))))
    return dict(session.execute(query).all())


def _load_reversal_dates(session: Session, payment_ids: Collection[int] | None) -> dict[int | None, date]:
    query = select(Reversal.payment_id, Reversal.paid_on)
    if payment_ids is not None:
        query = query.where(Reversal.payment_id.in_(payment_ids))
    return dict(session.execute(query).all())


def _build_search_key(
    payment: _PaymentRecord, member_number: str, allocated_to: str, parts: Sequence[PaymentPart], currency: Currency
) -> str:
    return search_key(
        payment.party_name or payment.payer,
        payment.payer_name,
        member_number,
        payment.number,
        payment.means_name,
        payment.cheque_number,
        payment.bank,
        payment.reference,
        allocated_to,
        *(part.label for part in parts if not part.is_due),
        format_short_date(payment.paid_on),
        format_money(payment.amount, currency),
        payment.deposit_slip or "",
    )


def load_payment_draft(
    session: Session,
    party_id: int,
    on: date,
    year: int | None,
    choices: FullPaymentChoices,
    paid_on: date | None = None,
) -> PaymentDraft:
    """Load the initial data of the payment form for a member. Raises ``NotFoundError`` if she no longer exists.

    The dues of the season that starts in ``year``, or else of that of ``paid_on``, are proposed, unless ``choices`` say
    otherwise.
    """
    party = session.get(Party, party_id)
    if party is None:
        raise NotFoundError(N_("This member has been deleted in the meantime."))

    member_dues = load_open_charges(session, [party_id], with_covered=True).get(party_id, ())
    housemate_debts = _load_housemate_debts(session, party_id, on, member_dues) if choices.with_housemates else {}
    stored_ids = [charge.id for charge in (*member_dues, *housemate_debts)]
    references, season_labels = _load_due_names(session, stored_ids)

    season = load_payment_season(session, on, year, paid_on)
    renewals = load_offered_renewals(session, season, party_id, choices)
    enrollees = {due.charge.id: {member.party_id: member.name for member in due.plan.enrollees} for due in renewals}
    housemates = {charge.id: name for charge, name in housemate_debts.items()}
    for charge_id, names in enrollees.items():
        if party_id not in names:
            housemates[charge_id] = format_list(list(names.values()))

    proposable = [*member_dues, *(due.charge for due in renewals)]
    proposed_ids = _load_proposed_ids(session, proposable, enrollees, season, choices)
    charges = [*proposable, *housemate_debts]
    others = load_other_debts(session, LATEST, Receivable.party_id == party_id)

    held = load_held_amounts(session, Split.receivable_id.in_([*stored_ids, *(debt.id for debt in others)]))
    remaining = apply_allocations((*charges, *map(build_charge, others)), held)
    ticked = [charge for charge in remaining if charge.id in proposed_ids or not charge.is_due]
    expected = _compute_ticked_amounts(ticked, load_instalment_plans(session, LATEST, is_due_of([party_id])), on)
    amounts = {charge.id: max(charge.balance, ZERO) for charge in remaining if charge not in ticked} | expected

    return PaymentDraft(
        party_id=party_id,
        number=session.scalar(select(func.max(Membership.number)).where(Membership.party_id == party_id)) or "",
        name=party.name,
        dues=tuple(
            OpenDue(
                charge=charge,
                reference=references.get(charge.id, ""),
                label=season_labels.get(charge.id, charge.label) or str(charge.year),
                held=held.get(charge.id, ZERO),
                is_proposed=charge.id in proposed_ids,
                expected=amounts.get(charge.id, ZERO),
                enrollees=enrollees.get(charge.id, {}),
                housemate=housemates.get(charge.id, ""),
            )
            for charge in charges
        ),
        credit=sum((credit.amount for credit in load_credits(session, [party_id]).get(party_id, ())), ZERO),
        owed=sum((charge.balance for charge in member_dues), ZERO),
        others=tuple(
            OpenDue(
                charge=build_charge(debt),
                reference=debt.reference,
                label=debt.label,
                held=held.get(debt.id, ZERO),
                expected=amounts.get(debt.id, ZERO),
            )
            for debt in others
        ),
        expected=sum(expected.values(), ZERO),
        currency=load_currency(session).code,
    )


def _load_housemate_debts(
    session: Session, party_id: int, on: date, member_dues: Container[Charge]
) -> dict[Charge, str]:
    """Load the open dues of a member's housemates, other than ``member_dues``, each with the name of its holder."""
    names = {row.party_id: row.name for row in load_housemates(session, party_id, on)}
    debts = load_open_charges(session, list(names)) if names else {}

    holder_names: dict[Charge, str] = {}
    for holder_id, name in names.items():
        holder_names |= {charge: name for charge in debts.get(holder_id, ()) if charge not in member_dues}
    return holder_names


def _load_due_names(session: Session, due_ids: Collection[int]) -> tuple[dict[int, str], dict[int, str]]:
    """Load by due id the references of some dues, and the labels of their seasons."""
    query = select(Due.id, Due.reference, Campaign.label).join(Campaign).where(Due.id.in_(due_ids))
    rows = session.execute(query).all()
    return {row.id: row.reference for row in rows}, {row.id: row.label for row in rows}


def _load_proposed_ids(
    session: Session,
    charges: Sequence[Charge],
    enrollees: Mapping[int, Collection[int]],
    season: PaymentSeason,
    choices: FullPaymentChoices,
) -> set[int]:
    """Load the ids of the dues that the form ticks. ``enrollees`` gives the party ids of each expected due."""
    proposed_ids = {charge.id for charge in _propose_dues(charges, season, choices)}
    proposed_ids -= {id_ for id_, party_ids in enrollees.items() if choices.left_out_ids.issuperset(party_ids)}

    kept_ids = choices.kept_ids - choices.left_out_ids
    if choices.with_season and kept_ids:
        years = {charge.year for charge in season.select_dues(charges)}
        for kept_dues in load_open_charges(session, kept_ids).values():
            proposed_ids.update(charge.id for charge in kept_dues if charge.year in years)
    return proposed_ids


def _compute_ticked_amounts(
    ticked: Sequence[Charge], instalments: Mapping[int, tuple[ScheduledInstalment, ...]], on: date
) -> dict[int, Decimal]:
    """Return by id what is expected now for the ticked debts."""
    expected = compute_expected_amounts(ticked, instalments, on)

    # A ticked season counts even if it is not payable yet and an older debt is.
    for year in {charge.year for charge in ticked if charge.is_due}:
        of_year = [charge for charge in ticked if charge.is_due and charge.year == year]
        expected |= compute_expected_amounts(of_year, instalments, on)
    return expected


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


def load_called_dues(session: Session, years: Collection[int]) -> dict[tuple[int, int], CalledDueTotals]:
    """Load the uncancelled dues of the seasons that start in ``years``, keyed by (party id, starting year)."""
    total = select_splits(func.coalesce(func.sum(Split.amount), 0, type_=Cents)).where(Split.receivable_id == Due.id)
    ever = total.where(Transaction.kind != TransactionKind.REVERSAL)
    held = total.where(is_held()).correlate(Due).scalar_subquery()

    ledger = DuesBalanceSql()
    query = ledger.select_dues(
        Due.party_id,
        Campaign.year,
        Due.id,
        ledger.amount,
        type_coerce(ledger.paid + held, Cents),
        ever.correlate(Due).scalar_subquery(),
    ).where(is_due_active(), Campaign.year.in_(years))
    return {(due.party_id, due.year): due for due in map(CalledDueTotals._make, session.execute(query))}


def load_payer_and_debtor_keys(
    session: Session, payment_ids: Collection[int], receivable_ids: Collection[int]
) -> set[PayerKey]:
    """Load the keys of those who made the given payments or owe the given receivables."""
    payers = session.scalars(select(Payment.party_id).where(Payment.id.in_(payment_ids)))
    debtors = select(Receivable.party_id, Receivable.counterparty).where(Receivable.id.in_(receivable_ids))
    covered = select(Enrolment.party_id, literal("")).where(Enrolment.due_id.in_(receivable_ids))
    debtor_keys = [get_payer_key(party_id, name) for party_id, name in session.execute(debtors.union(covered))]
    return {key for key in (*payers, *debtor_keys) if key}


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
    builder = _PayerAccountBuilder(session, on, keys, without, paid_on)
    return {key: builder.build(key) for key in (builder.known_keys if keys is None else keys)}


class _PayerAccountBuilder:
    """Load all that ``load_payer_accounts`` needs, then build the accounts one by one. Mappings are by payer key."""

    def __init__(
        self, session: Session, on: date, keys: Collection[PayerKey] | None, without: int | None, paid_on: date | None
    ) -> None:
        self._on = on
        party_ids = None if keys is None else [key for key in keys if isinstance(key, int)]
        of_parties = [] if party_ids is None else [is_due_of(party_ids)]
        self._reversals = _load_reversals(session, without) if without else {}

        self._charges: defaultdict[PayerKey, tuple[Charge, ...]] = defaultdict(tuple)
        self._charges.update(load_open_charges(session, party_ids, settled=self._reversals, with_covered=True).items())
        self._season = load_payment_season(session, on, paid_on=paid_on)
        self._renewals: Mapping[Any, list[Charge]] = load_expected_charges(
            session, self._season, party_ids, with_next=True
        )
        self._references = dict(session.execute(select(Due.id, Due.reference).where(*of_parties)).all())
        self._names = _load_outside_payers(session, party_ids)
        self._add_other_debts(session, keys)

        self._held_amounts = load_held_amounts(session, Transaction.id != (without or 0))
        self._instalments = load_instalment_plans(session, LATEST, *of_parties)
        self._season_labels = dict(session.execute(select(Campaign.year, Campaign.label)).all())
        self._banks: Mapping[Any, tuple[str, int]] = _load_last_banks(session, party_ids)
        self._paid_by: Mapping[Any, dict[str, int]] = _load_other_payers(session, party_ids)
        invoices = select_invoiced(InvoiceItem.receivable_id, Invoice.number)
        self._invoice_numbers: dict[int, str] = dict(session.execute(invoices).all())
        self._households: Mapping[Any, list[int]] = _load_households(session)
        self._adults = PayingAdults(session, party_ids)

    def _add_other_debts(self, session: Session, keys: Collection[PayerKey] | None) -> None:
        of_payers = [] if keys is None else [is_owed_by(keys)]
        for debt in load_other_debts(session, LATEST, *of_payers, settled=self._reversals, with_grants=True):
            key = get_payer_key(debt.party_id, debt.name)
            self._charges[key] += (build_charge(debt),)
            self._references[debt.id] = debt.reference
            if not debt.number:
                self._names[key] = debt.name

    @property
    def known_keys(self) -> set[PayerKey]:
        """Return the keys of all the payers about whom something was loaded."""
        return {*self._charges, *self._renewals, *self._banks, *self._paid_by, *self._names, *self._households}

    def build(self, key: PayerKey) -> PayerAccount:
        owed = apply_allocations(self._charges[key], self._reversals)
        dues = tuple(due for due in apply_allocations(owed, self._held_amounts) if due.balance > 0)

        # Only one season is offered, so that an excess enrols nobody for the one after.
        of_season = self._season.select_dues([*dues, *self._renewals.get(key, ())])
        dues += tuple(due for due in of_season if due.is_expected)

        bank, bank_year = self._banks.get(key, ("", 0))
        paid_by = self._paid_by.get(key, {})
        references = [self._references.get(due.id, "") for due in dues]
        invoice_numbers = {due.id: self._invoice_numbers[due.id] for due in dues if due.id in self._invoice_numbers}
        guardian = self._adults.find(key, self._on) if isinstance(key, int) else None
        guardian_name = guardian.name if guardian else ""

        return PayerAccount(
            name=self._names.get(key, ""),
            dues=dues,
            owed=sum((due.balance for due in owed if due.is_due), ZERO),
            expected=compute_expected_amounts(of_season or dues, self._instalments, self._on),
            labels={due.id: self._get_label(due) for due in dues},
            bank=bank,
            bank_year=bank_year,
            paid_by=paid_by,
            search_key=search_key(*references, *paid_by, *invoice_numbers.values(), guardian_name),
            invoice_numbers=invoice_numbers,
            housemate_ids=tuple(party_id for party_id in self._households.get(key, ()) if party_id != key),
            guardian=guardian_name,
        )

    def _get_label(self, charge: Charge) -> str:
        season_label = self._season_labels.get(charge.year) if charge.is_due else None
        return season_label or charge.year_label


def _load_reversals(session: Session, payment_id: int) -> dict[int, Decimal]:
    """Load by receivable id the negative amounts that would undo a payment's allocations."""
    reversals: defaultdict[int, Decimal] = defaultdict(Decimal)
    for allocation in load_allocations(session, is_of_payments([payment_id]), is_booked()):
        reversals[allocation.receivable_id or 0] -= allocation.amount
    return reversals


def _load_households(session: Session) -> dict[int, list[int]]:
    """Load by party id all the persons of that party's household."""
    households: defaultdict[int, list[int]] = defaultdict(list)
    query = select(HouseholdMember.household_id, HouseholdMember.party_id).order_by(HouseholdMember.party_id)
    for household_id, party_id in session.execute(query):
        households[household_id].append(party_id)
    return {party_id: household for household in households.values() for party_id in household}


def _load_outside_payers(session: Session, party_ids: Collection[int] | None) -> dict[PayerKey, str]:
    """Load by party id the names of those who paid before and never were members, such as donors."""
    if party_ids is None:
        is_wanted = Party.id.in_(select(Transaction.party_id).where(Transaction.amount > 0))
    else:
        is_wanted = Party.id.in_(party_ids)

    is_member = exists().where(Membership.party_id == Party.id)
    return dict(session.execute(select(Party.id, Party.name).where(~Party.is_archived, is_wanted, ~is_member)).all())


def _load_last_banks(session: Session, party_ids: Collection[int] | None) -> dict[int, tuple[str, int]]:
    """Load by party id the bank of each member's last cheque, with the calendar year of that cheque."""
    last = select(func.max(Payment.id)).where(Payment.bank != "", Payment.cancelled_on.is_(None))
    if party_ids is not None:
        last = last.where(Payment.party_id.in_(party_ids))
    query = select(Payment.party_id, Payment.bank, Payment.paid_on)
    query = query.where(Payment.id.in_(last.group_by(Payment.party_id).correlate(None)))
    return {party_id: (bank, paid_on.year) for party_id, bank, paid_on in session.execute(query) if party_id}


def _load_other_payers(session: Session, party_ids: Collection[int] | None) -> dict[int, dict[str, int]]:
    """Load by party id the third parties who paid a member's dues, as {name: calendar year of the last payment}."""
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
