"""Load the stored orders and enrolments that the reader of a list of orders is given."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.member_kind import MemberKind
from secretariat.features.association.queries import load_member_kind
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.order_lists import load_has_instalments
from secretariat.features.dues.importing.order_money import is_imported_payment
from secretariat.features.dues.importing.order_seasons import list_late_seasons
from secretariat.features.dues.importing.understanding.known_dues import KnownOrders
from secretariat.features.dues.importing.understanding.payment_cells import PaymentCellParser
from secretariat.features.dues.models import Enrolment, EnrolmentActivity, OrderItem
from secretariat.features.dues.queries.joining_dates import may_have_joined_earlier
from secretariat.features.dues.queries.online_orders import OnlineOrder, load_orders, load_unlinked_payments
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.ledger.models import Refund
from secretariat.features.member_import.hookspecs import ListedDuesSource
from secretariat.features.member_import.order_columns import OrderColumns
from secretariat.features.members.models import Activity, Category, Erasure, Membership, Party
from secretariat.features.members.rules.members import State


def load_late_seasons(session: Session, source: ListedDuesSource, columns: OrderColumns) -> list[MembershipPeriod]:
    """List the seasons that a club's orders may be for, likeliest first, if they all predate the running one."""
    if load_member_kind(session) is not MemberKind.PERSONS:
        return []
    parser = PaymentCellParser(source.today, None, has_month_first=False)
    days = (parser.parse_date_cell(columns.get_cell(row.cells, "day")) for row in source.table.rows)
    return list_late_seasons(session, source.today, [day for day in days if day])


def load_known_orders(
    session: Session,
    source: ListedDuesSource,
    columns: OrderColumns,
    season: MembershipPeriod,
    late_seasons: Sequence[MembershipPeriod],
) -> KnownOrders:
    """Load what a list of orders for a season is compared with."""
    orders = load_orders(session)
    references = {columns.get_cell(row.cells, "order") for row in source.table.rows}
    listed = [order for order in orders.values() if order.reference in references]
    known = [order for order in orders.values() if order.items or order.reference in references]

    later = select(Enrolment.party_id).where(Enrolment.year > season.year)
    rates = select(Enrolment.party_id, Category.name).join(Category, Category.id == Enrolment.category_id)
    return KnownOrders(
        orders=orders,
        unlinked=load_unlinked_payments(session, known),
        unmovable=_load_unmovable_references(session, listed),
        late_seasons=late_seasons,
        has_instalments=load_has_instalments(session, season.year),
        surviving_names=_load_surviving_names(session, listed),
        joining_dates=_load_joining_dates(session, source.today, season),
        later_ids=set(session.scalars(later)) if season.ends_on < source.today else (),
        former_pupils=_load_former_pupils(session, season.year),
        enrolled_rates=dict(session.execute(rates.where(Enrolment.year == season.year)).all()),
        enrolled_activities=_load_enrolled_activities(session, season.year),
    )


def _load_unmovable_references(session: Session, orders: Sequence[OnlineOrder]) -> set[str]:
    refunded_ids = set(session.scalars(select(Refund.payment_id)))
    return {
        order.reference
        for order in orders
        for payment in order.payments
        if payment.ending or payment.id in refunded_ids or not is_imported_payment(order, payment)
    }


def _load_surviving_names(session: Session, orders: Sequence[OnlineOrder]) -> dict[str, list[str]]:
    erased_ids = set(session.scalars(select(Erasure.party_id)))
    names = {}
    for order in orders:
        party_ids = {item.party_id for item in order.items if item.party_id}
        if party_ids & erased_ids:
            names[order.reference] = list(session.scalars(select(Party.name).where(Party.id.in_(party_ids))))
    return names


def _load_joining_dates(session: Session, today: date, season: MembershipPeriod) -> dict[int, date]:
    """Load by party id the joining dates that an earlier order may replace.

    They are those that an order gave to a member who has never left and, if the season is over, those that may only be
    the day on which the record was typed.
    """
    unbroken = select(Membership.party_id).group_by(Membership.party_id).having(func.count() == 1).correlate(None)
    query = select(Membership.party_id, OrderItem.ordered_on).join(OrderItem, OrderItem.party_id == Membership.party_id)
    query = query.where(Membership.joined_on == OrderItem.ordered_on, Membership.state == State.ACTIVE)
    dates = dict(session.execute(query.where(Membership.party_id.in_(unbroken))).all())

    if season.ends_on < today:
        terms = load_season_terms(session, today, season.year)
        entered = select(Membership.party_id, Membership.joined_on).where(
            Membership.state == State.ACTIVE, may_have_joined_earlier(session, terms)
        )
        dates |= {party_id: day for party_id, day in session.execute(entered) if day}
    return dates


def _load_former_pupils(session: Session, year: int) -> dict[int, set[int | None]]:
    is_enrolled = (Enrolment.party_id == OrderItem.party_id) & (Enrolment.year == year)
    query = select(OrderItem, Enrolment).outerjoin(Enrolment, is_enrolled).where(OrderItem.year == year - 1)

    pupils: dict[int, set[int | None]] = {}
    for item, enrolment in session.execute(query):
        if item.party_id is not None and item.has_class and (enrolment is None or enrolment.is_from_payment):
            pupils[item.party_id] = {enrolment.payment_id} if enrolment else set()
    return pupils


def _load_enrolled_activities(session: Session, year: int) -> dict[int, list[str]]:
    query = select(Enrolment.party_id, Activity.name).join_from(Enrolment, EnrolmentActivity).join(Activity)
    names = defaultdict(list)
    for party_id, name in session.execute(query.where(Enrolment.year == year).order_by(Activity.position, Activity.id)):
        names[party_id].append(name)
    return names
