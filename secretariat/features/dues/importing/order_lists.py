"""Remember when HelloAsso's lists showed each order as valid, and whether a campaign has instalments."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from functools import cached_property

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years, load_first_unlocked_date, load_today
from secretariat.features.dues.models import OrderList
from secretariat.importing.payment_questions import get_payment_inquiry


class RefundDates:
    """Ask the dates of the refunds that one import records."""

    def __init__(self, unit: WriteUnit) -> None:
        self._session = unit.session
        self._today = load_today(unit)
        self._inquiry = get_payment_inquiry(self._today)

    def ask(self, reference: str, name: str, amount: Decimal, paid_on: date) -> date:
        """Return the date of a refund of an order. Ask before the list itself is saved."""
        valid_on = self._valid_days.get(reference)
        earliest_on = max(filter(None, (paid_on, valid_on, self._open_on)))
        spans_years = earliest_on < self._year_starts_on
        return self._inquiry.date_refund(reference or name, name, amount, paid_on, valid_on, spans_years=spans_years)

    @cached_property
    def _open_on(self) -> date | None:
        return load_first_unlocked_date(self._session)

    @cached_property
    def _year_starts_on(self) -> date:
        return load_financial_years(self._session).find_start(self._today)

    @cached_property
    def _valid_days(self) -> dict[str, date]:
        lists = self._session.scalars(select(OrderList).order_by(OrderList.exported_on))
        return {reference: listed.exported_on for listed in lists for reference in listed.valid_references}


def save_order_list(unit: WriteUnit, valid_references: Iterable[str], year: int | None = None) -> None:
    """Store which orders the imported list shows as valid. ``year`` is the season of a list of members."""
    if references := sorted(set(valid_references) - {""}):
        inquiry = get_payment_inquiry(load_today(unit))
        has_instalments = None if year is None else inquiry.answers.has_instalments
        listed = OrderList(
            exported_on=inquiry.exported_on, valid_references=references, year=year, has_instalments=has_instalments
        )
        unit.add(listed)


def load_has_instalments(session: Session, year: int) -> bool | None:
    """Return whether a season's campaign has instalments, as the user last answered; None if she never did."""
    query = select(OrderList.has_instalments).where(OrderList.year == year, OrderList.has_instalments.is_not(None))
    return session.scalar(query.order_by(OrderList.id.desc()).limit(1))
