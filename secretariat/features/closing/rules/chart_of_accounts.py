"""Define the journals, and the ledger accounts that are neither an account nor a category."""

from __future__ import annotations

from secretariat.core.i18n import N_, TextChoices


class LedgerAccount(TextChoices):
    """List the accounts by default number, which the accountant may override."""

    RETAINED = "110000", N_("Surplus brought forward")
    LOSSES = "119000", N_("Deficit brought forward")
    SUPPLIERS = "401000", N_("Suppliers")
    MEMBERS = "411000", N_("Members")
    ADVANCES = "419100", N_("Advances received")
    GRANTS = "441000", N_("Subsidies receivable")
    TAX = "445710", N_("Tax collected")
    WAITING = "471000", N_("Suspense account")
    PREPAID = "486000", N_("Prepaid expenses")
    DEFERRED = "487000", N_("Deferred income")


class JournalCode(TextChoices):
    """List the accounting journals; entries of the same date are sorted in this order."""

    OPENING = "AN", N_("Balances brought forward")
    DUES = "CO", N_("Dues")
    SALES = "VE", N_("Sales and other income")
    PURCHASES = "AC", N_("Purchases")
    BANK = "BQ", N_("Bank")
    CASH = "CA", N_("Cash box")
    OTHER = "OD", N_("Other operations")
