"""Define the enums and the legal deadlines of grants (network.md 2.1)."""

from __future__ import annotations

import enum
from datetime import date, timedelta

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import N_, TextChoices

AHEAD_DAYS, NEAR_DAYS = 60, 30
"""Days before a deadline from which it is shown, and from which it is shown as urgent."""
SPARE_DAYS = 5
"""Minimum number of days between the vote on the accounts and the financial report's due date."""
PAYMENT_DAYS = 60
GAP_PERCENT = 10
MAX_GRANT_YEARS = 10


class AidType(TextChoices):
    """Type of aid requested. Only public money counts towards the thresholds (NET-10, NET-14)."""

    MONEY = "money", N_("Public subsidy")
    DE_MINIMIS = "de_minimis", N_("Public subsidy, de minimis aid")
    EMPLOYMENT = "employment", N_("Employment aid that the accountant does not count")
    IN_KIND = "in_kind", N_("Help in kind")
    PRIVATE = "private", N_("Patronage or private fund")
    SERVICE = "service", N_("Service sold")

    @property
    def is_counted(self) -> bool:
        """Return whether this type of aid counts towards the legal thresholds for public money."""
        return self in (AidType.MONEY, AidType.DE_MINIMIS)


class GrantStepKind(TextChoices):
    """The six steps of a grant, in order."""

    REQUEST = "request", N_("Request")
    DECISION = "decision", N_("Decision")
    CONVENTION = "convention", N_("Convention")
    ADVANCE = "advance", N_("Advance payment")
    REPORT = "report", N_("Final account")
    BALANCE = "balance", N_("Last payment")


PAYMENT_STEPS = (GrantStepKind.ADVANCE, GrantStepKind.BALANCE)
DOSSIER_STEPS = (GrantStepKind.REQUEST, GrantStepKind.REPORT)
"""The steps for which a dossier is prepared."""


class GrantStatus(enum.StrEnum):
    """Status of a grant, in list order. Computed from its steps and never stored."""

    TO_RENDER = "to_render"
    RUNNING = "running"
    SETTLED = "settled"
    REFUSED = "refused"


class ExpenseCategory(TextChoices):
    """Expense accounts, in the order in which both Cerfa forms list them."""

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


def compute_report_due_date(closed_on: date) -> date:
    """Return the legal due date of a grant's financial report: six months after the year's end.

    It applies even on a Sunday (law 2000-321, art. 10; TV-NET-02).
    """
    return add_months(closed_on, 6)


def compute_grant_payment_due_date(notified_on: date) -> date:
    """Return the date by which a grant must be paid if its agreement sets none (NET-15)."""
    return notified_on + timedelta(days=PAYMENT_DAYS)


def compute_assembly_delay(assembly_on: date, due_on: date) -> int:
    """Return by how many days the vote on the accounts is too late for the financial report, or 0."""
    return max(0, (assembly_on - due_on).days + SPARE_DAYS)
