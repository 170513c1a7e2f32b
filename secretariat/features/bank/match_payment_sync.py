"""Keep bank matches consistent with payments and period locks; the dues feature may not import the bank feature."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import Subquery, select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import PeriodLock
from secretariat.features.bank.models import BankMatch
from secretariat.features.dues.models import Payment

_MATCH_TABLES = (Payment.__tablename__, BankMatch.__tablename__)


def build_bank_matches_subquery() -> Subquery:
    """Return a subquery with the deposit slip, payment and refund ids of every bank match."""
    return select(BankMatch.slip_id, BankMatch.payment_id, BankMatch.refund_id).subquery()


def sync_matches_with_payments(unit: WriteUnit) -> None:
    """Unmatch the bank lines of payments cancelled in a unit of work.

    After an undo or a redo, also checks the matches. Raises ``UserError`` if a bank line prevents the change.
    """
    cancelled = {
        id_
        for id_, (_before, after) in unit.find_changed_rows(Payment, "cancelled_on").items()
        if after["cancelled_on"]
    }
    if cancelled:
        from secretariat.features.bank.service.match_consistency import unmatch_cancelled_payments

        unit.session.info["released"] = unmatch_cancelled_payments(unit, cancelled)
    if unit.kind != "do" and any(change.table in _MATCH_TABLES for change in unit.row_changes):
        from secretariat.features.bank.service.match_consistency import check_matches_still_valid

        check_matches_still_valid(unit)


def reopen_unlocked_bank_lines(unit: WriteUnit) -> None:
    """Book bank lines on their own dates again after a unit of work has unlocked their period."""
    if unit.find_changed_rows(PeriodLock, "unlocked_on"):
        from secretariat.features.bank.service.redating_after_unlock import redate_unlocked_matches
        from secretariat.features.dues.service.payments import reverse_payment

        redate_unlocked_matches(unit, reverse_payment)


def build_bank_line_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice for each bank line that the unit of work unmatched."""
    for day in unit.session.info.get("released", ()):
        yield _("The bank line of {day} is to be decided again.", day=format_short_date(day))
