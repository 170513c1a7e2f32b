"""Define the chart of accounts and the journals (domain 5.1)."""

from __future__ import annotations

from secretariat.core.i18n import N_, TextChoices


class LedgerAccount(TextChoices):
    """List the accounts by default number, which the accountant may override."""

    MEMBERS = "411000", N_("Members")
    ADVANCES = "419100", N_("Advances received")
    TAX = "445710", N_("Tax collected")
    WAITING = "471000", N_("Suspense account")
    DEFERRED = "487000", N_("Deferred income")
    CHEQUES = "511200", N_("Cheques to be banked")
    CARDS = "511500", N_("Cards and online payments")
    BANK = "512000", N_("Bank")
    CASH = "530000", N_("Cash box")
    TRANSFERS = "580000", N_("Internal transfers")
    EVENT_COSTS = "625700", N_("Receptions")
    FEES = "627000", N_("Bank services")
    OTHER_COSTS = "658000", N_("Sundry expenses")
    EVENTS = "706000", N_("Services and events")
    GRANTS = "741000", N_("Operating grants")
    GIFTS = "754100", N_("Gifts received")
    DUES = "756000", N_("Dues")
    OTHER_INCOME = "758000", N_("Sundry income")
    OPENING = "890000", N_("Opening balance sheet")


class JournalCode(TextChoices):
    """List the accounting journals; entries of the same date are sorted in this order."""

    OPENING = "AN", N_("Balances brought forward")
    DUES = "CO", N_("Dues")
    BANK = "BQ", N_("Bank")
    CASH = "CA", N_("Cash box")
    OTHER = "OD", N_("Other operations")
