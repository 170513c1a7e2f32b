"""Load enrolments, and what has happened to their dues."""

from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Select, case, exists, func, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.dues.models import Campaign, Due, Enrolment, EnrolmentActivity
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.reminder_schedule import CALL
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.ledger.models import Invoice, InvoiceItem, Payment, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.queries.allocations import original_payment_id, select_splits
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, PaymentReversal, TransactionKind
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.members.models import Headcount, HouseholdMember, Membership, Party
from secretariat.features.members.queries.members import select_absorbed_ids
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_younger_than
from secretariat.features.members.rules.members import State

CURRENT_STATES = (State.ACTIVE, State.SUSPENDED)


@dataclass(slots=True, kw_only=True)
class DueState:
    """Hold an uncancelled due with its enrollees, holder first, and what has happened to it."""

    due: Due
    enrollees: tuple[Enrollee, ...]
    lines: list[ReceivableAdjustment] = field(default_factory=list)
    payer_ids: set[int | None] = field(default_factory=set)
    is_invoiced: bool = False
    is_called: bool = False

    @property
    def total(self) -> Decimal:
        return sum((line.amount for line in self.lines), self.due.amount)

    @property
    def tax(self) -> Decimal:
        return sum((line.amount for line in self.lines if line.kind is AdjustmentKind.VAT), ZERO)

    @property
    def settled(self) -> Decimal:
        """Return what was settled before the import, which is no part of the total."""
        return -sum((line.amount for line in self.lines if line.kind is AdjustmentKind.SETTLED), ZERO)

    @property
    def price(self) -> Decimal:
        """Return the part of the total that follows from the enrolments, without tax and changes made by hand."""
        return self.total + self.settled - self.tax - sum((line.amount for line in self._list_manual_lines()), ZERO)

    @property
    def is_protected(self) -> bool:
        """Return whether the amount changes only on request: it was called, invoiced, paid or set by hand."""
        return self.is_called or self.is_invoiced or bool(self.payer_ids or self.settled) or self.is_set_by_hand

    @property
    def is_set_by_hand(self) -> bool:
        return any(line.kind is not AdjustmentKind.ENTRY_FEE for line in self._list_manual_lines())

    def _list_manual_lines(self) -> list[ReceivableAdjustment]:
        lines = [line for line in self.lines if not line.is_automatic and line.former_headcount is None]
        return [line for line in lines if line.kind not in (AdjustmentKind.VAT, AdjustmentKind.SETTLED)]


def is_not_enrolled(year: int, *, with_cancelled: bool = False) -> ColumnElement[bool]:
    """Build the SQL condition that a membership's party has no enrolment for the season that starts in ``year``.

    With ``with_cancelled``, an enrolment whose due was cancelled counts as none.
    """
    enrolled = exists().where(Enrolment.party_id == Membership.party_id, Enrolment.year == year)
    if with_cancelled:
        enrolled = enrolled.where(~exists().where(Due.id == Enrolment.due_id, Due.cancelled_on.is_not(None)))
    return ~enrolled


def load_later_joiner_ids(session: Session, year: int, called_by: date | None = None) -> frozenset[int]:
    """Load the party ids of those who joined for a season starting after ``year``, and so have nothing to renew.

    With ``called_by``, ignore the later seasons whose dues were called only after that date.
    """
    query = select(Enrolment.party_id).group_by(Enrolment.party_id).having(func.min(Enrolment.year) > year)
    if called_by is not None:
        was_called = func.coalesce(Due.called_on, called_by) <= called_by
        query = query.outerjoin(Due, Due.id == Enrolment.due_id).where((Enrolment.year <= year) | was_called)
    return frozenset(session.scalars(query))


def joins_later_season(day: date) -> ColumnElement[bool]:
    """Build the SQL condition that a club's membership was taken for a season that starts after a date."""
    enrolled = exists().where(Enrolment.party_id == Membership.party_id, Enrolment.year == Campaign.year)
    joined_on = func.coalesce(Membership.joined_on, day)
    # Having no enrolment says nothing of a season whose dues the file does not hold, nor of an older member.
    joined_that_season = exists().where(
        Campaign.starts_on <= day, Campaign.ends_on >= day, Campaign.starts_on <= joined_on
    )
    return (
        enrolled.where(Campaign.starts_on > day, Campaign.origin == DuesOrigin.AUTOMATIC)
        & ~enrolled.where(Campaign.starts_on <= day)
        & ((joined_on > day) | joined_that_season)
    )


def load_members(session: Session, on: date, *conditions: ColumnElement[bool]) -> list[Enrollee]:
    """Load members by name, with the rate on their records, and without activities or discount.

    ``conditions`` filter each party and its latest membership. Ages and headcounts are those of the date ``on``.
    """
    # Unlike ``select_current_memberships``, this does not read every membership to load one payer.
    later = alias(Membership, "later")
    is_latest = ~exists().where(later.party_id == Membership.party_id, later.id > Membership.id)
    query = (
        select(
            Party.id,
            Membership.id,
            Membership.category_id,
            Membership.number,
            Party.name,
            HouseholdMember.household_id,
            Party.born_on,
            Party.is_archived | Membership.state.not_in(CURRENT_STATES),
            Membership.joined_on,
            select_headcount_on(on),
        )
        .select_from(Membership)
        .join(Party, Party.id == Membership.party_id)
        .outerjoin(HouseholdMember, HouseholdMember.party_id == Party.id)
        .where(is_latest, Party.id.not_in(select_absorbed_ids()), *conditions)
        .order_by(Party.sort_key, Membership.id)
    )

    members = []
    for row in session.execute(query):
        party_id, membership_id, category_id, number, name, household_id, born_on, has_left, joined_on, headcount = row
        member = Enrollee(
            party_id=party_id,
            membership_id=membership_id,
            category_id=category_id,
            number=number,
            name=name,
            household_id=household_id,
            is_minor=is_younger_than(AGE_OF_MAJORITY, born_on, on),
            has_left=bool(has_left),
            joined_on=joined_on,
            headcount=headcount,
        )
        members.append(member)
    return members


def load_enrollees(session: Session, on: date, *conditions: ColumnElement[bool]) -> dict[Enrolment, Enrollee]:
    """Load the enrolments that match conditions, each with its member as she is enrolled, oldest first."""
    enrolments = session.scalars(select(Enrolment).where(*conditions).order_by(Enrolment.id)).all()
    if not enrolments:
        return {}

    party_ids = select(Enrolment.party_id).where(*conditions).correlate(None)
    members = {member.party_id: member for member in load_members(session, on, Party.id.in_(party_ids))}

    activities: dict[int, dict[int, Decimal]] = {}
    for link in session.scalars(select(EnrolmentActivity).join(Enrolment).where(*conditions)):
        activities.setdefault(link.enrolment_id, {})[link.activity_id] = link.amount

    return {
        enrolment: replace(
            members[enrolment.party_id],
            category_id=enrolment.category_id,
            activities=activities.get(enrolment.id, {}),
            discount=enrolment.discount,
            surcharge=enrolment.surcharge,
        )
        for enrolment in enrolments
        if enrolment.party_id in members
    }


def load_enrollees_by_due(
    session: Session, on: date, *conditions: ColumnElement[bool]
) -> dict[int, tuple[Enrollee, ...]]:
    """Load by due id the enrollees of the dues that match conditions, holder first."""
    holder_ids = dict(session.execute(select(Due.id, Due.party_id).where(*conditions)).all())
    of_dues = Enrolment.due_id.in_(select(Due.id).where(*conditions).correlate(None))

    by_due: dict[int, tuple[Enrollee, ...]] = {}
    for enrolment, member in load_enrollees(session, on, of_dues).items():
        assert enrolment.due_id is not None
        others = by_due.get(enrolment.due_id, ())
        is_holder = holder_ids[enrolment.due_id] == member.party_id
        by_due[enrolment.due_id] = (member, *others) if is_holder else (*others, member)
    return by_due


def load_due_states(session: Session, on: date, *conditions: ColumnElement[bool]) -> dict[int, DueState]:
    """Load by id the uncancelled dues that match conditions."""
    conditions = (*conditions, Due.cancelled_on.is_(None))
    is_invoiced = select_invoiced(Invoice.id).where(InvoiceItem.receivable_id == Due.id).exists()
    has_call_letter = exists().where(
        Message.party_id == Due.party_id,
        Message.state != MessageState.WITHDRAWN,
        Message.mailing_id == Mailing.id,
        Mailing.kind == CALL,
        Mailing.about_id == Due.campaign_id,
    )
    rows = session.execute(select(Due, is_invoiced, has_call_letter).where(*conditions).order_by(Due.id)).all()
    if not rows:
        return {}

    enrollees = load_enrollees_by_due(session, on, *conditions)
    states = {
        due.id: DueState(
            due=due,
            enrollees=enrollees.get(due.id, ()),
            is_invoiced=has_invoice,
            is_called=has_letter or due.origin is DuesOrigin.CALL,
        )
        for due, has_invoice, has_letter in rows
    }

    for line in session.scalars(select(ReceivableAdjustment).join(Due).where(*conditions)):
        states[line.receivable_id].lines.append(line)

    payers = select_received(Split.receivable_id, alias(Payment, "original").party_id)
    for due_id, payer_id in session.execute(payers.join(Due, Due.id == Split.receivable_id).where(*conditions)):
        states[due_id].payer_ids.add(payer_id)
    return states


def select_received(*columns: Any) -> Select[Any]:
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


def select_headcount_on(day: date) -> ColumnElement[int]:
    """Build the SQL expression for a member's headcount on a date, or else the first later one."""
    counted = Headcount.counted_on
    return (
        select(Headcount.count)
        .where(Headcount.party_id == Membership.party_id)
        .order_by(
            case((counted <= day, 0), else_=1),
            case((counted <= day, counted), else_=None).desc(),
            counted,
        )
        .limit(1)
        .correlate(Membership)
        .scalar_subquery()
    )
