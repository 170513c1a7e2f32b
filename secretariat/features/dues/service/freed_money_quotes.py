"""Tell where the money of a lowered due goes, by watching a rehearsal of the action and of what follows it."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from decimal import Decimal

from sqlalchemy import func, select

from secretariat.db.id_chunks import chunk_ids
from secretariat.db.pipeline import Pipeline
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.household_dues import is_due_of, load_related_ids
from secretariat.features.dues.rows.enrolment_form import FreedMoney
from secretariat.features.ledger.models import Payment, Receivable, Split
from secretariat.features.ledger.queries.allocations import Allocation, load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments, original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party
from secretariat.features.members.queries.season_members import narrow_to_parties


class PaymentsSnapshot:
    """Record the allocations of some households' payments, to compare them after a trial change of their dues."""

    def __init__(self, unit: WriteUnit, year: int, party_ids: Collection[int]) -> None:
        self._unit = unit
        self._party_ids = party_ids

        related_ids = load_related_ids(unit.session, year, party_ids)
        due_ids = select(Enrolment.due_id).where(
            Enrolment.year == year, narrow_to_parties(Enrolment.party_id, related_ids)
        )
        paying = select_splits(original_payment_id()).where(Split.receivable_id.in_(due_ids.correlate(None)))
        own = select(Payment.id).where(narrow_to_parties(Payment.party_id, related_ids))
        self._payment_ids = {*unit.session.scalars(paying), *unit.session.scalars(own)}
        self._before = self._load_allocations()

    def trace_freed_money(
        self, pipeline: Pipeline, ask_about_relatives: Callable[[], None] | None = None
    ) -> FreedMoney:
        """Run what follows the change, then any question about relatives' debts, and return where the money went."""
        changed = self._load_allocations()
        lowered_ids = _subtract(_sum_by_debt(self._before), _sum_by_debt(changed)).keys()
        if not lowered_ids:
            return FreedMoney()

        pipeline.run(self._unit)
        settled = self._load_allocations()
        if ask_about_relatives is not None:
            ask_about_relatives()
        answered = self._load_allocations()

        passed_on = _subtract(_sum_by_debt(settled), _sum_by_debt(self._before))
        own_dues = {id_: passed_on.pop(id_) for id_ in self._load_own_due_ids(passed_on, lowered_ids)}

        # A held cheque may cover such a due too, but cannot be refunded.
        received = _subtract(_sum_by_debt(_drop_held(settled)), _sum_by_debt(_drop_held(self._before)))
        spent = sum((min(part, received.get(id_, ZERO)) for id_, part in own_dues.items()), ZERO)
        credits = _sum_credits(self._before)
        gain = sum(_sum_credits(settled).values(), ZERO) - sum(credits.values(), ZERO)
        left = _sum_credits(answered)
        excess = spent + min(gain, sum(left.values(), ZERO))

        refundable = _share_refund(excess, _subtract(_sum_credits(changed), credits), left)
        return FreedMoney(
            refundable=refundable,
            refunds=name_refunds(self._unit, refundable),
            passed_on=self._name_debtors(passed_on),
            offered=self._name_debtors(_subtract(_sum_by_debt(answered), _sum_by_debt(settled))),
            spent_unless_refunded=self._name_debtors(own_dues),
        )

    def _load_allocations(self) -> list[Allocation]:
        chunks = chunk_ids(self._payment_ids)
        return [part for ids in chunks for part in load_allocations(self._unit.session, is_of_payments(ids))]

    def _load_own_due_ids(self, debt_ids: Collection[int], lowered_ids: Collection[int]) -> list[int]:
        """Load, among some debts, the members' own dues that the payments of the lowered dues did not pay."""
        payment_ids = {part.payment_id for part in self._before if part.receivable_id in lowered_ids}
        paid_ids = {part.receivable_id for part in self._before if part.payment_id in payment_ids}
        query = select(Due.id).where(Due.id.in_(set(debt_ids) - paid_ids), is_due_of(self._party_ids))
        return list(self._unit.session.scalars(query.order_by(Due.id)))

    def _name_debtors(self, parts: Mapping[int, Decimal]) -> dict[str, Decimal]:
        """Add up amounts, given by debt id, by the name of their debtors."""
        amounts: dict[str, Decimal] = {}
        for debt_id, part in parts.items():
            debt = self._unit.get(Receivable, debt_id)
            name = debt.counterparty if debt.party_id is None else self._unit.get(Party, debt.party_id).name
            amounts[name] = amounts.get(name, ZERO) + part
        return amounts


def name_refunds(unit: WriteUnit, amounts: Mapping[int, Decimal]) -> dict[str, Decimal]:
    """Add up refunds, given by payment id, by the name of who paid."""
    name = func.coalesce(func.nullif(Payment.payer_name, ""), Party.name, Payment.payer)
    payers = select(Payment.id, name).outerjoin(Party, Party.id == Payment.party_id)
    refunds = defaultdict[str, Decimal](Decimal)
    for payment_ids in chunk_ids(amounts.keys()):
        for payment_id, payer in unit.session.execute(payers.where(Payment.id.in_(payment_ids))):
            refunds[payer] += amounts[payment_id]
    return dict(sorted(refunds.items()))


def _share_refund(amount: Decimal, freed: Mapping[int, Decimal], left: Collection[int]) -> dict[int, Decimal]:
    """Share a refund among the credits freed by payment id, first those of the payments that keep some credit."""
    parts = {}
    for payment_id in sorted(freed, key=lambda id_: id_ not in left):
        if (part := min(amount, freed[payment_id])) > 0:
            parts[payment_id] = part
            amount -= part
    return parts


def _drop_held(allocations: Iterable[Allocation]) -> list[Allocation]:
    return [part for part in allocations if not part.is_held]


def _sum_by_debt(allocations: Iterable[Allocation]) -> dict[int, Decimal]:
    totals = defaultdict[int, Decimal](Decimal)
    for part in allocations:
        if part.receivable_id is not None and not part.is_credit:
            totals[part.receivable_id] += part.amount
    return totals


def _sum_credits(allocations: Iterable[Allocation]) -> dict[int, Decimal]:
    """Return by payment id the credits that were received."""
    return {part.payment_id: part.amount for part in _drop_held(allocations) if part.is_credit}


def _subtract(amounts: Mapping[int, Decimal], others: Mapping[int, Decimal]) -> dict[int, Decimal]:
    """Return by how much each amount exceeds the other of its key, where it does."""
    return {id_: amount - others.get(id_, ZERO) for id_, amount in amounts.items() if amount > others.get(id_, ZERO)}
