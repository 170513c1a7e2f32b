"""Load what each possible payer owes, for entering a batch of payments."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal
from typing import TypeVar

from sqlalchemy import exists, func, literal, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import search_key
from secretariat.db.statement_cache import alias
from secretariat.features.dues.models import Campaign, Due, Enrolment
from secretariat.features.dues.queries.due_schedules import load_instalment_plans
from secretariat.features.dues.queries.expected_dues import (
    load_expected_charges,
    load_payment_season,
)
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import build_charge, is_owed_by, load_other_debts
from secretariat.features.dues.rows.payment_entry import (
    PayerAccount,
    PayerKey,
    get_payer_key,
)
from secretariat.features.dues.rules.expected_payments import compute_expected_amounts
from secretariat.features.dues.rules.settlement import Charge, apply_allocations
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Payment,
    Receivable,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import load_allocations, load_held_amounts
from secretariat.features.ledger.queries.conditions import is_booked, is_of_payments, original_payment_id, select_splits
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
)
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.households import load_relative_ids

_T = TypeVar("_T")


def load_payer_and_debtor_keys(
    session: Session, payment_ids: Collection[int], receivable_ids: Collection[int]
) -> set[PayerKey]:
    """Load the keys of those who made the given payments or owe the given receivables, and of their relatives."""
    payers = session.scalars(select(Payment.party_id).where(Payment.id.in_(payment_ids)))
    debtors = select(Receivable.party_id, Receivable.counterparty).where(Receivable.id.in_(receivable_ids))
    covered = select(Enrolment.party_id, literal("")).where(Enrolment.due_id.in_(receivable_ids))
    debtor_keys = [get_payer_key(party_id, name) for party_id, name in session.execute(debtors.union(covered))]
    keys = {key for key in (*payers, *debtor_keys) if key}

    # An enrolment changes the family discount of the relatives who are still to renew.
    households = _key_by_payer(load_relative_ids(session))
    return keys.union(*(households.get(key, ()) for key in keys))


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
        self._season = load_payment_season(session, on, paid_on=paid_on)
        dues = load_open_charges(session, party_ids, settled=self._reversals, with_covered=True, season=self._season)
        self._charges.update(dues.items())
        self._renewals = _key_by_payer(load_expected_charges(session, self._season, party_ids, with_next=True))
        self._references = dict(session.execute(select(Due.id, Due.reference).where(*of_parties)).all())
        self._names = _load_outside_payers(session, party_ids)
        self._add_other_debts(session, keys)

        of_other_payments = [Transaction.id != without] if without else []
        self._held_amounts = load_held_amounts(session, *of_other_payments)
        self._instalments = load_instalment_plans(session, LATEST, *of_parties)
        self._season_labels = dict(session.execute(select(Campaign.year, Campaign.label)).all())
        self._banks = _key_by_payer(_load_last_banks(session, party_ids))
        self._paid_by = _key_by_payer(_load_other_payers(session, party_ids))
        invoices = select_invoiced(InvoiceItem.receivable_id, Invoice.number)
        self._invoice_numbers: dict[int, str] = dict(session.execute(invoices).all())
        self._households = _key_by_payer(load_relative_ids(session))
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
        dues = tuple(due for due in apply_allocations(owed, self._held_amounts) if due.payable > 0)

        # Only one season is offered, so that an excess enrols nobody for the one after.
        of_season = self._season.select_dues([*dues, *self._renewals.get(key, ())])
        dues += tuple(due for due in of_season if due.is_expected)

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
            bank=self._banks.get(key, ""),
            paid_by=paid_by,
            search_key=search_key(*references, *paid_by, *invoice_numbers.values(), guardian_name),
            invoice_numbers=invoice_numbers,
            housemate_ids=tuple(sorted(self._households.get(key, ()))),
            renewals=tuple(self._renewals.get(key, ())),
            guardian=guardian_name,
        )

    def _get_label(self, charge: Charge) -> str:
        season_label = self._season_labels.get(charge.year) if charge.is_due else None
        return season_label or charge.year_label


def _key_by_payer(by_party_id: Mapping[int, _T]) -> dict[PayerKey, _T]:
    """Retype a mapping by party id, so that any payer's key can be looked up in it."""
    return dict(by_party_id.items())


def _load_reversals(session: Session, payment_id: int) -> dict[int, Decimal]:
    """Load by receivable id the negative amounts that would undo a payment's allocations."""
    reversals: defaultdict[int, Decimal] = defaultdict(Decimal)
    for allocation in load_allocations(session, is_of_payments([payment_id]), is_booked()):
        if allocation.receivable_id is not None:
            reversals[allocation.receivable_id] -= allocation.amount
    return reversals


def _load_outside_payers(session: Session, party_ids: Collection[int] | None) -> dict[PayerKey, str]:
    """Load by party id the names of those who paid before and never were members, such as donors."""
    if party_ids is None:
        is_wanted = Party.id.in_(select(Transaction.party_id).where(Transaction.amount > 0))
    else:
        is_wanted = Party.id.in_(party_ids)

    is_member = exists().where(Membership.party_id == Party.id)
    return dict(session.execute(select(Party.id, Party.name).where(~Party.is_archived, is_wanted, ~is_member)).all())


def _load_last_banks(session: Session, party_ids: Collection[int] | None) -> dict[int, str]:
    """Load by party id the bank of each member's last cheque."""
    last = select(func.max(Payment.id)).where(Payment.bank != "", Payment.cancelled_on.is_(None))
    if party_ids is not None:
        last = last.where(Payment.party_id.in_(party_ids))
    query = select(Payment.party_id, Payment.bank)
    query = query.where(Payment.id.in_(last.group_by(Payment.party_id).correlate(None)))
    return {party_id: bank for party_id, bank in session.execute(query) if party_id}


def _load_other_payers(session: Session, party_ids: Collection[int] | None) -> dict[int, dict[str, int]]:
    """Load by party id the third parties who paid a member's dues, as {name: calendar year of the last payment}."""
    payment = alias(Payment, "original")
    names_outsider = (payment.payer_name != "") & payment.guardian_id.is_(None)
    columns = (Due.party_id, Party.name, payment.payer, payment.payer_name, payment.paid_on)
    query = (
        select_splits(*columns)
        .join(Due, Due.id == Split.receivable_id)
        .join(payment, payment.id == original_payment_id())
        .outerjoin(Party, Party.id == payment.party_id)
        .where(is_booked(), payment.party_id.is_distinct_from(Due.party_id) | names_outsider)
        .group_by(payment.id, *columns)
        .having(func.sum(Split.amount) > 0)
        .order_by(payment.paid_on)
    )
    if party_ids is not None:
        query = query.where(Due.party_id.in_(party_ids))

    payers: dict[int, dict[str, int]] = {}
    for party_id, name, payer, payer_name, paid_on in session.execute(query):
        payers.setdefault(party_id, {})[payer_name or name or payer] = paid_on.year
    return payers
