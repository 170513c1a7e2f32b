"""Declare what follows an action for tax receipts."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.gifts import FEATURE
from secretariat.features.gifts.models import TaxReceipt
from secretariat.features.ledger.models import Split, Transaction
from secretariat.hookspecs.database import check, notice


@check(FEATURE, follows=(Transaction, Split, TaxReceipt))
def keep_receipts_true(unit: WriteUnit) -> None:
    from secretariat.features.gifts.receipt_checks import check_receipted_gifts_unchanged

    check_receipted_gifts_unchanged(unit)


@notice(FEATURE, follows=(Transaction, Split, TaxReceipt), after=("ledger.report_released_lines",))
def report_untrue_receipts(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.gifts.receipt_checks import build_receipt_notices

    return build_receipt_notices(unit)
