"""Keep the running year's dues in line with the members, their rates and their households (decision 067)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _
from secretariat.db.calendar_entries import write_calendar_entry
from secretariat.db.statement_cache import alias, load_records_by
from secretariat.db.store import Store
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_first_unlocked_date, load_today
from secretariat.features.dues.models import Campaign, Due, DueCover, Instalment
from secretariat.features.dues.queries.campaign_billing_plan import CallTerms, PlannedDue, price_members
from secretariat.features.dues.queries.rates import find_year_scale, load_period
from secretariat.features.dues.rules import DuesOrigin
from secretariat.features.dues.service.due_adjustment_and_collection import (
    load_amount_and_paid,
    merge_dues,
)
from secretariat.features.dues.service.due_creation import (
    MAX_FILTERED_PARTIES,
    apply_household_credit,
    create_dues_before_call,
    insert_planned_dues,
    lock_due_creation,
)
from secretariat.features.finance.models import (
    Invoice,
    Payment,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.finance.mutations import (
    reallocate,
    reassign_to_party,
)
from secretariat.features.finance.queries.allocations import (
    load_allocations,
    load_credits,
    original_payment_id,
    select_splits,
)
from secretariat.features.finance.queries.invoices import is_credited
from secretariat.features.finance.rules import (
    ZERO,
    AdjustmentKind,
    PaymentReversal,
    TransactionKind,
)
from secretariat.features.members.models import Category, Membership, Party
from secretariat.features.members.queries import select_current_memberships
from secretariat.features.members.queries.households import load_household_ids
from secretariat.features.members.rules import State
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_younger_than


def sync_automatic_dues(unit: WriteUnit, party_ids: Collection[int] | None = None) -> None:
    """Create and correct this year's automatic dues, and make households share their dues, called ones too.

    Idempotent. It runs before the commit of every action that needs it; call it directly to use the dues sooner.

    Args:
        party_ids: The only members who may have changed; all by default.
    """
    session = unit.session
    has_household_rates = exists().where(Category.is_per_household) | exists(select(DueCover.id))
    settings = session.execute(select(Association.automatic_dues_from, has_household_rates)).first()
    if settings is None or not any(settings):
        return
    lock_due_creation(unit)
    today, running = load_today(unit), None
    if settings[0] is not None:
        changes = len(unit.row_changes)
        running = _open_running_campaign(unit, today, settings[0])
        party_ids = party_ids if len(unit.row_changes) == changes else None
    is_open = (Campaign.closed_on.is_(None), Campaign.ends_on >= today)
    for campaign in session.scalars(select(Campaign).where(*is_open)).all():
        _YearSync(unit, campaign, today, party_ids, is_automatic=campaign is running).run()
    session.flush()


def open_current_year(store: Store) -> None:
    """Create the automatic dues if the year has turned since the last action. Cannot be undone."""
    if store.is_read_only:
        return
    with store.read() as unit:
        settings = unit.session.execute(select(Association.automatic_dues_from, Association.time_zone)).first()
        if settings is None or settings[0] is None:
            return
        today = store.clock.today(settings[1])
        campaign = _find_running_campaign(unit.session, today)
        if campaign is not None and (campaign.origin is DuesOrigin.AUTOMATIC or campaign.closed_on is not None):
            return
    with write_calendar_entry(store) as unit:
        sync_automatic_dues(unit)


def withdraw_premature_dues(unit: WriteUnit) -> None:
    """Leave of a year that a wrong clock opened only the dues that were used, until it really starts."""
    session = unit.session
    is_early = (Campaign.origin == DuesOrigin.AUTOMATIC, Campaign.starts_on > load_today(unit))
    for campaign in session.scalars(select(Campaign).where(*is_early)).all():
        campaign.origin = DuesOrigin.PAYMENT
        is_changed = exists().where(ReceivableAdjustment.receivable_id == Due.id, ~ReceivableAdjustment.is_automatic)
        unused = (Due.origin == DuesOrigin.AUTOMATIC, Due.cancelled_on.is_(None), ~is_changed)
        for due in session.scalars(select(Due).where(Due.campaign_id == campaign.id, *unused)).all():
            if not _was_paid_or_invoiced(session, due):
                _delete(unit, due)


def create_dues_to_pay(unit: WriteUnit, party_ids: Collection[int], paid_on: date) -> None:
    """Make this year's dues exist for members who pay them on a date, in any kind of association."""
    sync_automatic_dues(unit, party_ids)
    create_dues_before_call(unit, party_ids, paid_on)


def withdraw_unpaid_uncalled_dues(unit: WriteUnit) -> None:
    """Withdraw the dues that existed only through a payment that has been cancelled or moved."""
    is_paid = _select_received(Split.receivable_id).where(Split.receivable_id == Due.id).exists()
    is_changed = exists().where(ReceivableAdjustment.receivable_id == Due.id, ~ReceivableAdjustment.is_automatic)
    is_invoiced = exists().where(Invoice.receivable_id == Due.id)
    query = select(Due).where(Due.origin == DuesOrigin.PAYMENT, Due.cancelled_on.is_(None))
    for due in unit.session.scalars(query.where(~is_paid, ~is_changed, ~is_invoiced)).all():
        _withdraw(unit, due, _("Payment cancelled"))
    unit.session.flush()


def release_automatic_dues(unit: WriteUnit, party_ids: Collection[int]) -> None:
    """Let parties be deleted: hand their automatic dues to the household, or delete those that nobody paid."""
    session = unit.session
    for due in session.scalars(
        select(Due).where(Due.party_id.in_(party_ids), Due.origin == DuesOrigin.AUTOMATIC)
    ).all():
        covers = select(DueCover).where(DueCover.due_id == due.id, DueCover.party_id.not_in(party_ids))
        if (heir := session.scalar(covers.order_by(DueCover.id).limit(1))) is not None:
            memberships = select(Membership.id).where(Membership.party_id == heir.party_id)
            due.membership_id = max(session.scalars(memberships))
            due.party_id = heir.party_id
            unit.delete(heir)
        elif not _was_paid_or_invoiced(session, due):
            _delete(unit, due)


def remove_later_dues(
    unit: WriteUnit, membership_ids: Collection[int], own_due_ids: Collection[int], own_cover_ids: Collection[int]
) -> None:
    """Delete the unpaid automatic dues of memberships about to be undone, except the rows that the undo deletes."""
    session = unit.session
    in_range = Membership.id.between(min(membership_ids), max(membership_ids))
    covers = select(DueCover, Membership.id).join(Membership, Membership.party_id == DueCover.party_id).where(in_range)
    first_memberships = select(func.min(Membership.id)).group_by(Membership.party_id).correlate(None)
    for cover, membership_id in session.execute(covers.where(Membership.id.in_(first_memberships))).all():
        if membership_id in membership_ids and cover.id not in own_cover_ids:
            unit.delete(cover)
    for due in session.scalars(select(Due).join(Membership).where(in_range, Due.origin == DuesOrigin.AUTOMATIC)).all():
        is_later = due.membership_id in membership_ids and due.id not in own_due_ids
        if is_later and not _was_paid_or_invoiced(session, due):
            _delete(unit, due)


def _find_running_campaign(session: Session, today: date) -> Campaign | None:
    query = select(Campaign).where(Campaign.starts_on <= today, Campaign.ends_on >= today)
    return session.scalar(query.order_by(Campaign.year.desc()).limit(1))


def _open_running_campaign(unit: WriteUnit, today: date, automatic_from: date) -> Campaign | None:
    """Return this year's campaign, created or made automatic if need be; None if nothing is owed for this year."""
    session = unit.session
    period, open_on = load_period(session, today), load_first_unlocked_date(session)
    if period.ends_on < automatic_from or open_on > today or (scale := find_year_scale(session, period)) is None:
        return None
    of_year = session.scalar(select(Campaign).where(Campaign.year == period.year))
    first_on = max(period.starts_on, open_on)
    dates = Campaign.column_values(period) | {"called_on": first_on, "due_on": first_on}
    if (campaign := _find_running_campaign(session, today) or of_year) is None:
        return unit.add(Campaign(**dates, scale_id=scale.id, prorata=scale.prorata, origin=DuesOrigin.AUTOMATIC))
    if campaign.closed_on is not None:
        return None
    has_year_moved = campaign.origin is DuesOrigin.AUTOMATIC and campaign.starts_on != period.starts_on
    if has_year_moved and of_year in (None, campaign) and campaign.called_on >= open_on:
        for name, value in dates.items():
            setattr(campaign, name, value)
    campaign.scale_id, campaign.prorata, campaign.origin = scale.id, scale.prorata, DuesOrigin.AUTOMATIC
    session.flush()
    return campaign


def _select_received(*columns: Any) -> Select[Any]:
    """Select one row for each payment that pays a receivable, or stopped only because it bounced."""
    payment = alias(Payment, "original")
    stands = payment.cancelled_on.is_(None) | (payment.ending == PaymentReversal.BOUNCED)
    return (
        select_splits(*columns)
        .join(payment, payment.id == original_payment_id())
        .where(stands, Transaction.kind != TransactionKind.REVERSAL)
        .group_by(Split.receivable_id, payment.id, payment.party_id)
        .having(func.sum(Split.amount) > 0)
    )


def _was_paid_or_invoiced(session: Session, due: Due) -> bool:
    queries = (select(kind.id).where(kind.receivable_id == due.id) for kind in (Split, Invoice))
    return any(session.scalar(query.limit(1)) for query in queries)


def _delete(unit: WriteUnit, due: Due) -> None:
    for key in (DueCover.due_id, ReceivableAdjustment.receivable_id, Instalment.due_id):
        for row in load_records_by(unit.session, key, due.id):
            unit.delete(row)
    unit.delete(due)


def _withdraw(unit: WriteUnit, due: Due, reason: str) -> None:
    """Remove a due that is not owed after all, or cancel it if it left a trace; what was paid becomes credit."""
    session, today = unit.session, load_today(unit)
    can_rewrite = due.origin is not DuesOrigin.CALL and due.called_on >= load_first_unlocked_date(session)
    if can_rewrite and not _was_paid_or_invoiced(session, due):
        _delete(unit, due)
        return
    _release_excess(unit, due, ZERO, today)
    due.cancelled_on, due.reason, due.is_withdrawn = today, reason, True


def _release_excess(unit: WriteUnit, due: Due, amount: Decimal, on: date) -> None:
    """Turn into credit what was received or is held for a due beyond an amount, held cheques first."""
    allocations = load_allocations(unit.session, Split.receivable_id == due.id)
    for allocation in sorted(allocations, key=lambda allocation: allocation.is_held):
        if (part := min(allocation.amount, amount)) < allocation.amount:
            reallocate(unit, allocation, {due.id: part}, on)
        amount -= part


@dataclass(slots=True)
class _Debtor:
    """Hold the current members who owe one due: one person, or those of a household who share a rate."""

    category_id: int
    memberships: dict[int, int] = field(default_factory=dict)  # by party id, adults first
    minor_ids: set[int] = field(default_factory=set)
    first_joined_on: date = date.max
    dues: list[Due] = field(default_factory=list)


class _YearSync:
    """Compare one campaign's dues with what its members owe, and correct the differences.

    A campaign that is not automatic gets no new due and no new amount: only its households are regrouped.
    """

    def __init__(
        self, unit: WriteUnit, campaign: Campaign, today: date, party_ids: Collection[int] | None, *, is_automatic: bool
    ) -> None:
        self._unit, self._session, self._campaign, self._today = unit, unit.session, campaign, today
        self._is_automatic, self._open_on = is_automatic, load_first_unlocked_date(unit.session)
        self._households = load_household_ids(self._session)
        self._scope = None if party_ids is None else self._add_related_parties(party_ids)
        self._covers: dict[int, list[DueCover]] = {}
        self._lines: dict[int, list[ReceivableAdjustment]] = {}
        self._payers: dict[int, set[int | None]] = {}
        self._fixed_ids: set[int] = set()  # dues whose amount a user or an invoice has settled
        self._invoiced_ids: set[int] = set()
        self._corrected: dict[Due, _Debtor] = {}

    def run(self) -> None:
        debtors = self._load_debtors()
        by_party = {party_id: debtor for debtor in debtors for party_id in debtor.memberships}
        for due in self._load_dues():
            if (debtor := self._find_debtor(due, by_party)) is not None:
                debtor.dues.append(due)
            else:
                self._withdraw_if_left_unpaid(due)
        if self._is_automatic:
            self._create_and_correct(debtors)
        else:
            self._regroup_called(debtors)
        owed, credits = {}, load_credits(self._session) if self._corrected else {}
        for due, debtor in self._corrected.items():
            if credits.keys().isdisjoint(debtor.memberships):
                continue
            amount, paid = load_amount_and_paid(self._unit, due)
            owed[due.id] = (debtor.memberships, amount - paid)
        apply_household_credit(self._unit, owed, self._today)

    def _add_related_parties(self, party_ids: Collection[int]) -> set[int] | None:
        """Return the parties with all who share a household or a due with them; None if they are too many."""
        shared = select(Due.id, Due.party_id, DueCover.party_id).join(DueCover)
        groups: dict[tuple[str, int], set[int]] = {}
        for due_id, *sharers in self._session.execute(shared.where(Due.campaign_id == self._campaign.id)):
            groups.setdefault(("due", due_id), set()).update(sharers)
        for party_id, household_id in self._households.items():
            groups.setdefault(("household", household_id), set()).add(party_id)
        scope = set(party_ids)
        while added := {id_ for group in groups.values() if not scope.isdisjoint(group) for id_ in group} - scope:
            scope |= added
        return scope if len(scope) <= MAX_FILTERED_PARTIES else None

    def _load_debtors(self) -> list[_Debtor]:
        campaign = self._campaign
        columns = (Membership.id, Party.id, Party.born_on, Membership.joined_on, Category.id, Category.is_per_household)
        query = (
            select_current_memberships(*columns)
            .join(Party, Party.id == Membership.party_id)
            .join(Category, Category.id == Membership.category_id)
            .where(
                Membership.state.in_((State.ACTIVE, State.SUSPENDED)),
                Party.is_archived.is_(False),
                Membership.joined_on.is_(None) | (Membership.joined_on <= campaign.ends_on),
                Membership.left_on.is_(None) | (Membership.left_on > campaign.starts_on),
            )
        )
        rows = self._session.execute(query if self._scope is None else query.where(Party.id.in_(self._scope))).all()
        rows = sorted(rows, key=lambda row: (is_younger_than(AGE_OF_MAJORITY, row[2], self._today), row[0]))
        debtors: dict[object, _Debtor] = {}
        for membership_id, party_id, born_on, joined_on, category_id, is_per_household in rows:
            household_id = self._households.get(party_id) if is_per_household else None
            debtor = debtors.setdefault((household_id, category_id) if household_id else party_id, _Debtor(category_id))
            debtor.memberships[party_id] = membership_id
            if is_younger_than(AGE_OF_MAJORITY, born_on, self._today):
                debtor.minor_ids.add(party_id)
            debtor.first_joined_on = min(debtor.first_joined_on, joined_on or date.min)
        return list(debtors.values())

    def _load_dues(self) -> Sequence[Due]:
        """Load the dues that are not withdrawn, and note whom they cover, who paid them and which ones are fixed."""
        session, conditions = self._session, [Due.campaign_id == self._campaign.id, ~Due.is_withdrawn]
        if self._scope is not None:
            conditions.append(Due.party_id.in_(self._scope))
        for cover in session.scalars(select(DueCover).join(Due).where(*conditions).order_by(DueCover.id)):
            self._covers.setdefault(cover.due_id, []).append(cover)
        payers = _select_received(Split.receivable_id, alias(Payment, "original").party_id)
        for due_id, payer_id in session.execute(payers.join(Due, Due.id == Split.receivable_id).where(*conditions)):
            self._payers.setdefault(due_id, set()).add(payer_id)
        invoiced = select(Due.id).join(Invoice).where(Invoice.cancels_id.is_(None), ~is_credited(), *conditions)
        lines = session.scalars(select(ReceivableAdjustment).join(Due).where(*conditions)).all()
        for line in lines:
            self._lines.setdefault(line.receivable_id, []).append(line)
        dues = session.scalars(select(Due).where(*conditions).order_by(Due.id)).all()
        self._invoiced_ids = set(session.scalars(invoiced))
        self._fixed_ids = {
            *self._invoiced_ids,
            *(
                line.receivable_id
                for line in lines
                if not line.is_automatic and line.kind is not AdjustmentKind.ENTRY_FEE
            ),
            *(due.id for due in dues if due.cancelled_on is not None or due.bracket),
        }
        return dues

    def _find_debtor(self, due: Due, by_party: dict[int, _Debtor]) -> _Debtor | None:
        """Return who keeps a due among those for whom it counted; None if they all left.

        When a household splits, the due stays with most of those who keep its rate, then with who paid it.
        """
        if (covers := self._covers.get(due.id)) is None:
            debtor = by_party.get(due.party_id)
            is_readmitted = debtor is not None and debtor.memberships[due.party_id] != due.membership_id
            return None if is_readmitted and due.cancelled_on is not None else debtor
        party_ids = [due.party_id, *(cover.party_id for cover in covers)]

        def rank(debtor: _Debtor) -> tuple[int, bool]:
            count = len(debtor.memberships.keys() & party_ids) if debtor.category_id == due.category_id else 1
            return count, not self._payers.get(due.id, set()).isdisjoint(debtor.memberships)

        if due.id in self._invoiced_ids and due.party_id in by_party:
            return by_party[due.party_id]
        return max((by_party[id_] for id_ in party_ids if id_ in by_party), key=rank, default=None)

    def _withdraw_if_left_unpaid(self, due: Due) -> None:
        """Withdraw the due of a member who left without paying anything. Archiving alone cancels no debt."""
        if not self._is_automatic or due.id in self._payers or due.cancelled_on or due.id in self._invoiced_ids:
            return
        membership, campaign = self._unit.get(Membership, due.membership_id), self._campaign
        is_outside_year = (membership.left_on or date.max) <= campaign.starts_on or (
            membership.joined_on or date.min
        ) > campaign.ends_on
        has_left = membership.state not in (State.ACTIVE, State.SUSPENDED)
        if is_outside_year or (has_left and due.origin is not DuesOrigin.CALL):
            _withdraw(self._unit, due, _("No longer a member"))

    def _create_and_correct(self, debtors: Iterable[_Debtor]) -> None:
        campaign = self._campaign
        terms = copy_fields(CallTerms, campaign, called_on=campaign.ends_on, due_on=campaign.starts_on)
        plan = price_members(self._session, terms, self._scope)
        prices, missing = {due.party_id: due for due in plan.dues}, []
        for debtor in debtors:
            price = max((prices[id_] for id_ in debtor.memberships if id_ in prices), key=_get_owed, default=None)
            if price is not None:
                price = replace(price, due_on=max(price.due_on, debtor.first_joined_on, self._open_on))
            if debtor.dues and not plan.exempt_ids.isdisjoint(debtor.memberships):
                for due in (due for due in debtor.dues if due.id not in self._fixed_ids):
                    _withdraw(self._unit, due, _("Change of rate"))
            elif debtor.dues:
                self._keep_one_due(debtor, price)
            elif price is not None:
                (party_id, membership_id), *others = debtor.memberships.items()
                covered_ids = tuple(id_ for id_, _membership_id in others)
                missing.append(replace(price, party_id=party_id, membership_id=membership_id, covered_ids=covered_ids))
        if missing:
            order = {party_id: index for index, party_id in enumerate(prices)}
            plan = replace(plan, dues=tuple(sorted(missing, key=lambda due: order.get(due.party_id, 0))))
            insert_planned_dues(self._unit, campaign, plan, self._today, origin=DuesOrigin.AUTOMATIC)

    def _regroup_called(self, debtors: Iterable[_Debtor]) -> None:
        for debtor in debtors:
            for due in [due for due in debtor.dues if due.category_id != debtor.category_id]:
                debtor.dues.remove(due)  # called at another rate: it counts for one member, who shares no other due
                if debtor.memberships:
                    self._set_members(due, debtor, [] if due.party_id in debtor.memberships else None)
                    debtor.memberships.pop(due.party_id, None)
            if debtor.dues and debtor.memberships:
                self._keep_one_due(debtor, None)

    def _keep_one_due(self, debtor: _Debtor, price: PlannedDue | None) -> None:
        """Leave a debtor one due, at the price if one is given; dues fixed by hand stay with their holders."""

        def rank(due: Due) -> tuple[bool, ...]:
            is_owed = due.cancelled_on is None and load_amount_and_paid(self._unit, due)[0] > 0
            is_shared = any(cover.party_id in debtor.memberships for cover in self._covers.get(due.id, ()))
            is_holder_first = due.party_id == next(iter(debtor.memberships))
            return is_shared, is_owed, due.id in self._fixed_ids, due.id in self._payers, is_holder_first

        kept, *others = debtor.dues if len(debtor.dues) == 1 else sorted(debtor.dues, key=rank, reverse=True)
        if price is not None and kept.id not in self._fixed_ids:
            self._correct(kept, debtor, price)
        apart = set()
        for due in others:
            if due.id in self._fixed_ids or kept.cancelled_on is not None:
                apart.add(due.party_id)
                self._set_members(due, debtor, [])
            elif due.id in self._payers:
                merge_dues(self._unit, kept, due, self._today)
            else:
                _withdraw(self._unit, due, _("Owed once by the household"))
        self._set_members(kept, debtor, [party_id for party_id in debtor.memberships if party_id not in apart])

    def _set_members(self, due: Due, debtor: _Debtor, party_ids: Sequence[int] | None) -> None:
        """Make a due count for the given members, or with None for one of the debtor's, and be held by one of them."""
        covers, former_holder = self._covers.get(due.id, []), due.party_id
        if party_ids is None:
            party_ids = [cover.party_id for cover in covers if cover.party_id in debtor.memberships][:1]
        has_adult = not debtor.minor_ids.issuperset(party_ids)
        keeps_holder = former_holder in party_ids and not (has_adult and former_holder in debtor.minor_ids)
        if party_ids and not keeps_holder and due.id not in self._invoiced_ids:
            reassign_to_party(self._unit, due, party_ids[0], self._open_on)
            due.membership_id = debtor.memberships[party_ids[0]]
        wanted = set(party_ids) - {due.party_id}
        if due.id in self._payers:  # those who left were paid up while they were members
            before = {former_holder, *(cover.party_id for cover in covers)} - wanted - {due.party_id}
            wanted |= {party_id for party_id in before if self._has_left(party_id)}
        if wanted == {cover.party_id for cover in covers} and len(wanted) == len(covers):
            return
        for cover in covers:
            if cover.party_id in wanted:
                wanted.remove(cover.party_id)
            else:
                self._unit.delete(cover)
        for party_id in sorted(wanted):
            self._unit.add(DueCover(due_id=due.id, party_id=party_id))
        self._unit.touch(due)

    def _has_left(self, party_id: int) -> bool:
        query = select_current_memberships(Membership.state).where(Membership.party_id == party_id)
        state = self._session.scalar(query)
        is_present = state in (State.ACTIVE, State.SUSPENDED) and not self._unit.get(Party, party_id).is_archived
        return state is not None and not is_present

    def _correct(self, due: Due, debtor: _Debtor, price: PlannedDue) -> None:
        """Bring a due to its price: in place, or by a dated line if it was called, changed or locked."""
        is_rewritable = due.origin is not DuesOrigin.CALL and due.called_on >= self._open_on
        # A household owes from its first member's joining, even once that member has left.
        has_moved = is_rewritable and (
            due.starts_on != price.starts_on
            or price.due_on < due.due_on
            or (price.due_on > due.due_on and due.id not in self._covers)
        )
        if has_moved:
            due.starts_on, due.ends_on, due.origin = price.starts_on, price.ends_on, DuesOrigin.AUTOMATIC
            due.called_on = due.due_on = price.due_on
        is_same_rate = (due.category_id, due.full_amount) == (price.category_id, price.full_amount)
        if is_same_rate and (not has_moved or due.amount == price.amount):
            return
        due.category_id, due.full_amount = price.category_id, price.full_amount
        lines = self._lines.get(due.id, ())
        change = price.owed - due.amount - sum(line.amount for line in lines if line.is_automatic)
        if is_rewritable and not lines:
            due.amount = price.owed
        elif change:
            kind, reason = AdjustmentKind.COMPLEMENT if change > 0 else AdjustmentKind.REDUCTION, _("Change of rate")
            self._unit.add(
                ReceivableAdjustment(
                    receivable_id=due.id,
                    kind=kind,
                    amount=change,
                    reason=reason,
                    noted_on=self._today,
                    is_automatic=True,
                )
            )
        if change < 0 and due.id in self._payers:
            _release_excess(self._unit, due, load_amount_and_paid(self._unit, due)[0], self._today)
        if change > 0:
            self._corrected[due] = debtor


def _get_owed(due: PlannedDue) -> Decimal:
    return due.owed
