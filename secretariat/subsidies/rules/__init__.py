"""The words of subsidies, and their dates (network.md 2.1)."""

from __future__ import annotations

import enum
from datetime import date, timedelta

from secretariat.base.dates import add_months
from secretariat.base.i18n import N_, Labelled

AHEAD_DAYS, NEAR_DAYS = 60, 30
"""A deadline is shown so many days ahead, then counted and red."""
SPARE_DAYS = 5
"""What is left at least between the vote of the accounts and the last day of a financial account."""
PAYMENT_DAYS = 60
GAP_PERCENT = 10
MOST_YEARS = 10


class Aid(Labelled):
    """What is asked for; only public money counts for the thresholds (NET-10, NET-14)."""

    MONEY = "money", N_("Public subsidy")
    DE_MINIMIS = "de_minimis", N_("Public subsidy, de minimis aid")
    EMPLOYMENT = "employment", N_("Employment aid that the accountant does not count")
    IN_KIND = "in_kind", N_("Help in kind")
    PRIVATE = "private", N_("Patronage or private fund")
    SERVICE = "service", N_("Service sold")

    @property
    def is_counted(self) -> bool:
        return self in (Aid.MONEY, Aid.DE_MINIMIS)


class StepKind(Labelled):
    """The six steps, in order."""

    REQUEST = "request", N_("Request")
    DECISION = "decision", N_("Decision")
    CONVENTION = "convention", N_("Convention")
    ADVANCE = "advance", N_("Advance payment")
    REPORT = "report", N_("Final account")
    BALANCE = "balance", N_("Last payment")


PAID = (StepKind.ADVANCE, StepKind.BALANCE)
SENT = (StepKind.REQUEST, StepKind.REPORT)
"""The steps for which a dossier is prepared."""


class Standing(enum.StrEnum):
    """Where a subsidy stands, in the order of the list; computed from its steps, never stored."""

    TO_RENDER = "to_render"
    RUNNING = "running"
    SETTLED = "settled"
    REFUSED = "refused"


class Nature(Labelled):
    """The accounts of charges that both forms print, in their order."""

    PURCHASES = "60", N_("Purchases")
    RENTS = "61", N_("Rents and outside services")
    FEES = "62", N_("Fees, publicity, travel")
    TAXES = "63", N_("Taxes and duties")
    STAFF = "64", N_("Staff costs")
    OTHER = "65", N_("Other running costs")
    FINANCIAL = "66", N_("Financial costs")
    EXCEPTIONAL = "67", N_("Exceptional costs")
    DEPRECIATION = "68", N_("Depreciation")
    INDIRECT = "indirect", N_("Indirect costs")


def report_due(closed_on: date) -> date:
    """Six months after the end of a financial year, even on a Sunday (law 2000-321, art. 10; TV-NET-02)."""
    return add_months(closed_on, 6)


def payment_due(notified_on: date) -> date:
    """The last day to pay a subsidy where its convention names none (NET-15)."""
    return notified_on + timedelta(days=PAYMENT_DAYS)


def days_too_late(assembly_on: date, due_on: date) -> int:
    """By how many days the vote of the accounts misses the time needed to render them; 0 when it does not."""
    return max(0, (assembly_on - due_on).days + SPARE_DAYS)
