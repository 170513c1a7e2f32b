"""Keep bank matches consistent with payments and period locks."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.models import BankMatch
from secretariat.features.association.models import PeriodLock
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.dues.models import Payment

_MATCH_TABLES = (Payment.__tablename__, BankMatch.__tablename__)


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
        from secretariat.features.accounting.bank_matches import unmatch_cancelled_payments

        unit.session.info["released"] = unmatch_cancelled_payments(unit, cancelled)
    if unit.kind != "do" and any(change.table in _MATCH_TABLES for change in unit.row_changes):
        from secretariat.features.accounting.bank_matches import check_matches_still_valid

        check_matches_still_valid(unit)


def reopen_unlocked_bank_lines(unit: WriteUnit) -> None:
    """Book bank lines on their own dates again after a unit of work has unlocked their period."""
    if unit.find_changed_rows(PeriodLock, "unlocked_on"):
        from secretariat.features.accounting.bank_matches import redate_unlocked_matches

        redate_unlocked_matches(unit)


def build_bank_line_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice for each bank line that the unit of work unmatched, if bank statements are in use."""
    days = unit.session.info.get("released", ())
    if days and "bank" in load_enabled_features(unit.session):
        for day in days:
            yield _("The bank line of {day} is to be decided again.", day=format_short_date(day))
