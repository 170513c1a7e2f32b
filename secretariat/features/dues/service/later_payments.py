"""Split again, in date order, the payments that were typed while a mistake showed other debts.

See docs/design/money.md#sharing-payments.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import chain
from operator import attrgetter

from sqlalchemy import func, select

from secretariat.core.i18n import ngettext
from secretariat.core.locale_formatting import format_first_few_names
from secretariat.core.structs import Struct
from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date, load_today
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.advances import (
    load_cheques_to_resplit,
    load_payments_to_resplit,
)
from secretariat.features.dues.queries.expected_dues import load_expected_dues, load_payment_season
from secretariat.features.dues.queries.other_debts import build_charge
from secretariat.features.dues.queries.resplit_facts import ResplitFacts, get_member_id, load_next_resplits
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.queries.shared_payments import load_named_debt_groups
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.advances import compute_position_before
from secretariat.features.dues.rules.payment_shares import fill_debts
from secretariat.features.dues.rules.settlement import Charge, ExpectedDueId, apply_allocations, split_payment
from secretariat.features.dues.service.advances import redo_allocations
from secretariat.features.dues.service.due_changes import lock_due_creation
from secretariat.features.dues.service.enrolment_upkeep import end_unpaid_enrolments
from secretariat.features.dues.service.payer_debts import lock_debts_of_payers
from secretariat.features.dues.service.payer_enrolment import PayerEnrolment
from secretariat.features.dues.service.renewal_dates import detach_changed_enrolments, follow_payment_date
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import (
    Credit,
    InvoiceItem,
    Payment,
    Reallocation,
    Reversal,
    Split,
    Transaction,
)
from secretariat.features.ledger.mutations import delete_with_splits, replace_split_groups
from secretariat.features.ledger.queries.conditions import is_booked, is_held, select_splits
from secretariat.features.ledger.reversals import mirror_payment
from secretariat.features.ledger.rules.kinds import ZERO, PaymentSharing
from secretariat.features.members.models import Party


def resplit_payments(unit: WriteUnit, party_ids: Collection[int], since: date, edited: Payment | None = None) -> None:
    """Split again what some members paid from a date on, with a notice for all but the ``edited`` payment."""
    payments = load_payments_to_resplit(unit.session, party_ids, since)
    if not payments:
        return

    lock_due_creation(unit)
    changed = _resplit_in_order(unit, payments, edited)
    if changed or edited is not None:
        # At its deposit, an earlier held cheque pays only what these payments have left of a due.
        payer_ids = {*party_ids, *map(get_member_id, changed)}
        changed |= _resplit_in_order(unit, load_cheques_to_resplit(unit.session, payer_ids, since), edited)

    _follow_first_payments(unit, {get_member_id(payment) for payment in payments})
    redo_allocations(unit, {get_member_id(payment) for payment in changed})

    others = sorted((payment for payment in changed if payment is not edited), key=attrgetter("id"))
    if others:
        payers = unit.get_all(Party, set(map(get_member_id, others)))
        names = format_first_few_names([f"{other.number} ({payers[get_member_id(other)].name})" for other in others])
        notice = ngettext(
            "This also changes what payment {names} pays.",
            "This also changes what payments {names} pay.",
            len(others),
            names=names,
        )
        unit.notices.append(notice)


def _resplit_in_order(unit: WriteUnit, payments: Sequence[Payment], edited: Payment | None) -> set[Payment]:
    """Split each family's payments one by one, all families together, and return those that changed."""
    changed = set[Payment]()
    done = set[Payment]()
    while pending := [payment for payment in payments if payment not in done]:
        named_ids = load_named_debt_groups(unit.session, pending)
        lock_debts_of_payers(unit, set(map(get_member_id, pending)), set[int]().union(*named_ids.values()))
        next_facts = load_next_resplits(unit.session, named_ids, load_today(unit))

        new_splits = {}
        for facts in next_facts:
            if split := _Resplit(unit, facts, is_edited=facts.payment is edited).plan():
                new_splits[facts.payment] = split
        _save_splits(unit, new_splits)
        changed.update(new_splits)

        # The earlier payments were split while that place or sale still seemed paid.
        if any(split.reopens_other_debt for split in new_splits.values()):
            changed |= _resplit_in_order(unit, [payment for payment in payments if payment in done], edited)
        done.update(facts.payment for facts in next_facts)
    return changed


class _NewSplit(Struct, frozen=True, kw_only=True):
    """A payment's new allocation: its unchanged splits, and ``parts`` by the id of a debt or an expected due."""

    kept: Sequence[SplitDraft]
    parts: Mapping[int, Decimal]
    reopens_other_debt: bool


def _save_splits(unit: WriteUnit, new_splits: Mapping[Payment, _NewSplit]) -> None:
    if not new_splits:
        return

    enrolments = {payment: PayerEnrolment(unit, payment.paid_on, with_leavers=True) for payment in new_splits}
    drafts = {}
    for payment, new in new_splits.items():
        parts = enrolments[payment].create_dues(new.parts)
        splits = [*new.kept, *(SplitDraft(part, debt_id) for debt_id, part in parts.items())]
        drafts[payment] = [*splits, SplitDraft(payment.amount - sum((split.amount for split in splits), ZERO))]

    moves = load_record_groups(unit.session, Reallocation.payment_id, [payment.id for payment in drafts])
    delete_with_splits(unit, [move for move in chain(*moves.values()) if move.is_automatic])
    replace_split_groups(unit, drafts)
    with unit.batch():
        for payment in drafts:
            unit.touch(payment)

    for payment, new in new_splits.items():
        enrolments[payment].link_payments([payment.id])
        # Otherwise the new due would seem never to have been paid, and its enrolment would end at once.
        if payment.cancelled_on is not None and any(isinstance(id_, ExpectedDueId) for id_ in new.parts):
            for reversal in unit.session.scalars(select(Reversal).filter_by(payment_id=payment.id)).all():
                mirror_payment(unit, reversal, payment)

    detach_changed_enrolments(unit, *new_splits)
    end_unpaid_enrolments(unit)


def _follow_first_payments(unit: WriteUnit, party_ids: Collection[int]) -> None:
    """Give the enrolments that a payment made, and the date of their due, to the payment that now comes first."""
    session = unit.session
    open_on = load_first_unlocked_date(session)

    # The surplus of an earlier held cheque may cover a renewal, but did not make it.
    is_surplus = (
        Transaction.booked_on.is_distinct_from(Transaction.paid_on)
        & Transaction.id.in_(select(Credit.payment_id).where(Credit.payment_id > 0).correlate(None))
        & Transaction.season_year.is_distinct_from(Enrolment.year)
        & (Transaction.id < Enrolment.payment_id)
    )
    first_id = select_splits(func.min(Transaction.id)).where(
        Split.receivable_id == Due.id, Transaction.payment_id.is_(None), is_booked() | is_held(), ~is_surplus
    )
    query = select(Due, first_id.scalar_subquery()).join(Enrolment, Enrolment.due_id == Due.id)
    query = query.where(Enrolment.party_id.in_(party_ids), Enrolment.payment_id != first_id.scalar_subquery())

    for due, payment_id in session.execute(query.where(Due.id.not_in(select(InvoiceItem.receivable_id)))).all():
        enrolments = session.scalars(select(Enrolment).filter_by(due_id=due.id)).all()
        former_on = due.renewed_on or due.called_on
        paid_on = unit.get(Transaction, payment_id).paid_on
        if len({enrolment.payment_id for enrolment in enrolments}) == 1 and min(former_on, paid_on) >= open_on:
            follow_payment_date(unit, due, enrolments, paid_on)
            for enrolment in enrolments:
                enrolment.payment_id = payment_id


class _Resplit:
    """Split one payment among what its member owed on its day, and the other debts that it paid.

    Gifts stay, like the shares that a user typed.
    """

    def __init__(self, unit: WriteUnit, facts: ResplitFacts, *, is_edited: bool) -> None:
        self._unit = unit
        self._facts = facts
        self._payment = payment = facts.payment
        self._is_edited = is_edited
        self._party_id = get_member_id(payment)
        self._season = load_payment_season(unit.session, load_today(unit), payment.season_year, payment.paid_on)
        self._paid = {split.receivable_id: split.amount for split in facts.splits if split.receivable_id}

        open_on = load_first_unlocked_date(unit.session)
        self._history = history = facts.history
        self._source = history.payments[payment.id]
        self._position = compute_position_before(self._source, history.dues, history.payments, history.fixed, open_on)

    def plan(self) -> _NewSplit | None:
        """Return the new split, or None if it is the present one."""
        own_debts = [*self._load_dues(), *self._list_own_other_debts()]
        shared_debts = self._list_shared_debts({debt.id for debt in own_debts})
        debts = [*own_debts, *shared_debts]
        former = {debt.id: self._paid[debt.id] for debt in debts if debt.id in self._paid}
        unchanged_splits = [split for split in self._facts.splits if split.receivable_id not in former]
        amount = self._payment.amount - sum((split.amount for split in unchanged_splits), ZERO)

        parts = self._share(amount, own_debts, shared_debts) if shared_debts else self._split(amount, own_debts)
        if parts == former:
            return None

        other_ids = [debt.id for debt in debts if not debt.is_due]
        reopens_other_debt = any(parts.get(id_, ZERO) < former.get(id_, ZERO) for id_ in other_ids)
        return _NewSplit(kept=unchanged_splits, parts=parts, reopens_other_debt=reopens_other_debt)

    def _share(self, amount: Decimal, own: Sequence[Charge], shared: Sequence[Charge]) -> Mapping[int, Decimal]:
        """Split an amount among the debts that the user named, in their order, then among the member's others."""
        payment = self._payment
        by_id = {debt.id: debt for debt in (shared if payment.is_split_automatic else (*own, *shared))}
        named = [by_id[debt_id] for debt_id in self._facts.named_ids if debt_id in by_id]

        # As in the form, an amount that is exactly one debt pays it, unless the payer has one of her own.
        if payment.sharing is not None and not any(debt.balance > debt.held for debt in named if debt in own):
            named.sort(key=lambda debt: debt.balance - debt.held != amount)

        # If the user may have typed the shares, only the money that a debt no longer takes moves.
        parts: dict[int, Decimal] = {}
        kept_credit = ZERO
        if payment.sharing is None:
            parts = {debt.id: max(min(self._paid.get(debt.id, ZERO), debt.balance), ZERO) for debt in named}
            kept_credit = payment.amount - sum((split.amount for split in self._facts.splits), ZERO)

        if payment.is_split_automatic:
            parts |= self._split(amount - sum(parts.values()), own)
        parts = fill_debts(amount - sum(parts.values()) - kept_credit, named, parts)

        if not payment.is_split_automatic:
            for debt_id, part in self._split(amount - sum(parts.values()), apply_allocations(own, parts)).items():
                parts[debt_id] = parts.get(debt_id, ZERO) + part
        return parts

    def _split(self, amount: Decimal, debts: Sequence[Charge]) -> Mapping[int, Decimal]:
        payment = self._payment
        debts = [debt for debt in debts if debt.balance > 0]
        if not payment.is_split_automatic:
            debts = [debt for debt in debts if debt.year == payment.season_year or debt.id in self._paid]

        first_ids = self._season.choose_first_parts(amount, debts)
        debts = [debt for debt in debts if debt.is_stored or debt.id in first_ids]
        if first_ids:
            # A payment renews only for the season that it pays first, which a wrong date may have chosen.
            debts = [debt for debt in debts if debt.id in first_ids or not self._has_renewed(debt.id)]
        split = split_payment(amount, debts, first_ids=first_ids)

        # Avoid the parts that held cheques cover, unless that leaves more unused of a payment booked on its day.
        uncovered = apply_allocations(debts, {debt.id: debt.held for debt in debts})
        first_paid_ids = list(split.parts)[:1]
        around_cheques = split_payment(amount, uncovered, first_ids=first_paid_ids)
        if around_cheques.rest == split.rest or payment.booked_on != payment.paid_on:
            return around_cheques.parts
        return split.parts

    def _load_dues(self) -> list[Charge]:
        """Load the member's dues as they stood just before the payment, with the renewal that it could make."""
        payment = self._payment
        year = payment.season_year or self._season.running_year
        dues = [due for due in self._facts.dues.values() if due.id in self._source.due_ids]

        charges = []
        for due in dues:
            if due.cancelled_on is not None and due.id in self._paid:
                continue  # that part is an advance already, and shows that the season was paid

            timeline = self._history.dues[due.id]
            if timeline.year != year and payment.season_year and self._has_renewed(due.id):
                charges.append(replace(self._build_charge(due), amount=ZERO))
            elif timeline.exists_on <= payment.paid_on or timeline.year == year:
                charges.append(self._build_charge(due))

        if self._may_renew([due for due in dues if self._history.dues[due.id].year == year], year):
            charges += self._load_renewals(year, self._position.advance)
        return charges

    def _has_renewed(self, debt_id: int) -> bool:
        """Return whether a due existed on the day of the corrected payment only because it found that season."""
        payment = self._payment
        if not (self._is_edited and payment.is_split_automatic and debt_id in self._paid):
            return False

        query = select(Enrolment.payment_id).where(
            Enrolment.due_id == debt_id, Enrolment.enrolled_on <= payment.paid_on
        )
        return set(self._unit.session.scalars(query)) == {payment.id}

    def _build_charge(self, due: Due) -> Charge:
        """Describe a due as it stood just before the payment."""
        payment = self._payment
        timeline = self._history.dues[due.id]

        # A held cheque gives up what its due loses before the deposit.
        amount = timeline.compute_lowest_amount(payment.paid_on, payment.booked_on or date.max)
        paid = self._position.paid[due.id] if timeline.exists_on <= payment.paid_on else self._position.advance
        if payment.booked_on is not None and payment.booked_on > payment.paid_on:
            room = self._history.compute_room_at_deposit(self._source, timeline, payment.booked_on)
            amount = min(amount, paid + room)

        return Charge(
            id=due.id,
            year=timeline.year,
            amount=amount,
            called_on=due.called_on,
            due_on=due.due_on,
            starts_on=due.starts_on,
            ends_on=due.ends_on,
            paid=paid,
            held=self._position.held[due.id],
        )

    def _may_renew(self, season_dues: Sequence[Due], year: int) -> bool:
        """Return whether the payment may enrol its member for a season, which it must not if a user has removed her."""
        payment = self._payment
        if any(due.year == year for due in self._history.dues.values() if due.id in self._paid):
            return False
        if self._is_edited or payment.booked_on == payment.paid_on:
            return True

        # A held cheque keeps no trace of a removed due. One that ended with a cancelled payment was not a user's doing.
        removed_ids = {due.id for due in season_dues if due.cancelled_on is not None}
        is_cancelled = Split.receivable_id.in_(removed_ids) & Transaction.cancelled_on.is_not(None)
        return removed_ids <= set(self._unit.session.scalars(select_splits(Split.receivable_id).where(is_cancelled)))

    def _list_shared_debts(self, own_ids: Collection[int]) -> list[Charge]:
        """List as they stood before the payment the other debts that it was for: relatives' dues, places, sales."""
        payment = self._payment
        ids = [debt_id for debt_id in self._facts.named_ids if debt_id not in own_ids]
        if not ids or payment.sharing is PaymentSharing.TYPED:
            return []

        # Only on dues does the replay of advances let a reversal follow new shares.
        debts = self._list_other_debts(lambda debt: debt.id in ids) if payment.cancelled_on is None else []
        for due in self._facts.dues.values():
            if due.id not in ids or due.cancelled_on is not None:
                continue

            # A share stays if the due rose to it after the payment's date: no advance would pay it in its place.
            charge = self._build_charge(due)
            highest = self._history.dues[due.id].compute_highest_amount(payment.paid_on)
            with_share = min(charge.paid + self._paid.get(due.id, ZERO), highest)
            amount = max(charge.amount, with_share)

            # The user shared this payment around what the relative had paid since.
            debts.append(replace(charge, amount=min(amount, highest - self._facts.entered_first[due.id])))
        return debts

    def _load_renewals(self, year: int, advance: Decimal) -> list[Charge]:
        session = self._unit.session
        if load_season_terms(session, self._season.today, year).is_closed:
            return []
        expected = load_expected_dues(session, replace(self._season, with_leavers=True), [self._party_id])
        return [replace(due.charge, paid=advance) for due in expected]

    def _list_own_other_debts(self) -> list[Charge]:
        """List the member's places and sales, if the payment finds its debts by itself."""
        if not self._payment.is_split_automatic or self._payment.cancelled_on is not None:
            return []
        return self._list_other_debts(lambda debt: debt.party_id == self._party_id)

    def _list_other_debts(self, is_wanted: Callable[[DueRow], bool]) -> list[Charge]:
        """List some places and sales at the payment's date, less what all other payments pay on them."""
        charges = []
        for debt in filter(is_wanted, self._facts.other_debts):
            paid = debt.paid + debt.held - self._paid.get(debt.id, ZERO)
            charges.append(replace(build_charge(debt), paid=max(paid, ZERO), held=ZERO))
        return charges
