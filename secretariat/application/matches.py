"""What the bank knows of slips and payments, for dues, which stand below it."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import Subquery, select

from secretariat.association.records import Lock
from secretariat.bank.records import BankMatch
from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.dues.records import Payment
from secretariat.store.units import WriteUnit

_TIED = (Payment.__tablename__, BankMatch.__tablename__)


def matches() -> Subquery:
    """A row for each thing that a line of the bank was found to be."""
    return select(BankMatch.slip_id, BankMatch.payment_id, BankMatch.refund_id).subquery()


def follow_payments(unit: WriteUnit) -> None:
    """Let the lines of the payments that a unit cancelled wait again. Raises ``HeldByLine``."""
    cancelled = {id_ for id_, (_was, now) in unit.changed(Payment, "cancelled_on").items() if now["cancelled_on"]}
    if cancelled:
        from secretariat.bank.service.releasing import release_lines  # every action comes here, and few need it

        unit.session.info["released"] = release_lines(unit, cancelled)
    if unit.kind != "do" and any(each.table in _TIED for each in unit.images):
        from secretariat.bank.service.releasing import keep_matches_true

        keep_matches_true(unit)


def follow_locks(unit: WriteUnit) -> None:
    """Let the lines of the days that a unit unlocked count on those days."""
    if unit.changed(Lock, "unlocked_on"):
        from secretariat.bank.service.reopening import reopen_lines
        from secretariat.dues.service.payments import end_payment

        reopen_lines(unit, end_payment)


def lines_entailed(unit: WriteUnit) -> Iterator[str]:
    """What is to be read of those lines after the action."""
    for day in unit.session.info.get("released", ()):
        yield _("The bank line of {day} is to be decided again.", day=short_date(day))
