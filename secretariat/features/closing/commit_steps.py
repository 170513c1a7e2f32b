"""Declare the checks that keep locked periods unchanged."""

from __future__ import annotations

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association
from secretariat.features.closing import FEATURE
from secretariat.features.dues.models import Campaign, Instalment
from secretariat.features.ledger.models import (
    Account,
    FinanceCategory,
    Invoice,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.hookspecs.database import check


@check(FEATURE, follows=(Association,))
def keep_locked_years(unit: WriteUnit) -> None:
    from secretariat.features.closing.lock_checks import check_locked_years_unmoved

    check_locked_years_unmoved(unit)


@check(
    FEATURE,
    follows=(
        Transaction,
        Split,
        Receivable,
        ReceivableAdjustment,
        Campaign,
        Instalment,
        Invoice,
        InvoiceItem,
        Account,
        FinanceCategory,
    ),
)
def keep_locked_figures(unit: WriteUnit) -> None:
    from secretariat.features.closing.lock_checks import check_period_unlocked

    check_period_unlocked(unit)
