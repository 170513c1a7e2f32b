"""Define the steps of a grant, the documents and questions of its dossier, and the limits on its funding."""

from __future__ import annotations

import enum
import re
from collections.abc import Sequence
from datetime import date, timedelta
from decimal import ROUND_DOWN, Decimal
from fractions import Fraction
from itertools import pairwise
from typing import NamedTuple

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, TextChoices
from secretariat.core.money import EUR, Currency, round_half_up
from secretariat.features.association.rules.financial_years import FinancialYear, FinancialYears

# Days before a deadline from which it is shown, and from which it is shown as urgent.
AHEAD_DAYS = 60
NEAR_DAYS = 30

SPARE_DAYS = 5
"""Minimum number of days between the vote on the accounts and the financial report's due date."""
PAYMENT_DAYS = 60
GAP_PERCENT = 10
MAX_GRANT_YEARS = 10
ZERO = Decimal("0.00")

# In euros. Each rule applies strictly above its threshold (NET-13).
AGREEMENT_THRESHOLD = 23_000
AUDITOR_THRESHOLD = 153_000
SALARIES_THRESHOLD = 50_000
SALARIES_BUDGET_THRESHOLD = 150_000
DE_MINIMIS_THRESHOLD = 300_000

_EUROS_PER_FRANC = Decimal("0.00838")
_STAFF_POST_PATTERN = re.compile(r"(?P<percent>\d{1,3})\s*%(?:\D*(?P<months>\d{1,2})\s*\w+)?")


class AidType(TextChoices):
    """List the types of aid. Only public money counts towards the thresholds (NET-10, NET-14)."""

    MONEY = "money", N_("Public grant")
    DE_MINIMIS = "de_minimis", N_("Public grant, de minimis aid")
    EMPLOYMENT = "employment", N_("Employment aid that the accountant excludes from the thresholds")
    IN_KIND = "in_kind", N_("In-kind aid")
    PRIVATE = "private", N_("Patronage or private fund")
    SERVICE = "service", N_("Service sold")

    @property
    def is_counted(self) -> bool:
        """Return whether this type of aid counts towards the legal thresholds for public money."""
        return self in (AidType.MONEY, AidType.DE_MINIMIS)


class GrantStepKind(TextChoices):
    """List the six steps of a grant, in order."""

    REQUEST = "request", N_("Request")
    DECISION = "decision", N_("Decision")
    CONVENTION = "convention", N_("Grant agreement")
    ADVANCE = "advance", N_("Advance payment")
    REPORT = "report", N_("Grant report")
    BALANCE = "balance", N_("Final payment")


PAYMENT_STEPS = (GrantStepKind.ADVANCE, GrantStepKind.BALANCE)
DOSSIER_STEPS = (GrantStepKind.REQUEST, GrantStepKind.REPORT)
"""The steps for which a dossier is prepared."""


class GrantStatus(enum.StrEnum):
    """List the states of a grant, in the order of the list. They are computed from its steps, and never stored."""

    TO_RENDER = "to_render"
    RUNNING = "running"
    SETTLED = "settled"
    REFUSED = "refused"


def compute_grant_period(years: FinancialYears, year_from: int, year_to: int) -> FinancialYear:
    """Join the financial years that a grant covers: all those that start in its calendar years (decision 081)."""
    first = years.get(year_from)
    last = years.find(date(year_to, 12, 31))
    return FinancialYear(key=first.key, starts_on=first.starts_on, ends_on=last.ends_on)


def find_grant_year(years: FinancialYears, year_from: int, day: date) -> int:
    """Return the financial year for which a day counts in a grant starting in ``year_from``; it may be outside it."""
    year = years.find(day)
    if year == years.get(year_from):  # a long year may have started the year before
        return year_from
    return year.starts_on.year


def compute_report_due_date(closed_on: date) -> date:
    """Return the legal due date of a grant's financial report: six months after the year's end.

    It applies even on a Sunday (law 2000-321, art. 10).
    """
    return add_months(closed_on, 6)


def compute_grant_payment_due_date(notified_on: date) -> date:
    """Return the date by which a grant must be paid if its agreement sets none (NET-15)."""
    return notified_on + timedelta(days=PAYMENT_DAYS)


def compute_assembly_delay(assembly_on: date, due_on: date) -> int:
    """Return by how many days the vote on the accounts is too late for the financial report, or 0."""
    return max(0, (assembly_on - due_on).days + SPARE_DAYS)


class GrantDocumentKind(TextChoices):
    """List the kinds of documents of a dossier."""

    FORM = "form", N_("Funder’s form")
    STATUTES = "statutes", N_("Statutes in force")
    OFFICERS = "officers", N_("Persons in charge of the administration")
    ACCOUNTS = "accounts", N_("Approved accounts")
    AUDITOR = "auditor", N_("Auditor’s report")
    ACTIVITY = "activity", N_("Activity report")
    BUDGET = "budget", N_("Budget of the association")
    BANK = "bank", N_("Bank account details")
    POWER = "power", N_("Signatory’s authorisation")
    CONVENTION = "convention", N_("Signed agreement")
    VOUCHERS = "vouchers", N_("Expense receipt")
    STORY = "story", N_("Narrative report")
    OTHER = "other", N_("Other document")
    DOSSIER = "dossier", N_("Saved grant file")


class DocumentReadiness(enum.StrEnum):
    """List how ready a document of a dossier can be."""

    READY = "ready"
    TO_COMPLETE = "to_complete"
    TO_READ = "to_read"
    TO_SIGN = "to_sign"
    TO_FREEZE = "to_freeze"
    AWAITED = "awaited"
    MISSING = "missing"


DOCUMENTS_BY_STEP = {
    GrantStepKind.REQUEST: (
        GrantDocumentKind.FORM,
        GrantDocumentKind.STATUTES,
        GrantDocumentKind.OFFICERS,
        GrantDocumentKind.ACCOUNTS,
        GrantDocumentKind.AUDITOR,
        GrantDocumentKind.ACTIVITY,
        GrantDocumentKind.BUDGET,
        GrantDocumentKind.BANK,
        GrantDocumentKind.POWER,
        GrantDocumentKind.OTHER,
    ),
    GrantStepKind.REPORT: (
        GrantDocumentKind.FORM,
        GrantDocumentKind.ACTIVITY,
        GrantDocumentKind.CONVENTION,
        GrantDocumentKind.VOUCHERS,
        GrantDocumentKind.ACCOUNTS,
        GrantDocumentKind.AUDITOR,
        GrantDocumentKind.STORY,
        GrantDocumentKind.OTHER,
    ),
}
MULTI_FILE_KINDS = (GrantDocumentKind.VOUCHERS, GrantDocumentKind.OTHER)
"""For any other kind, a new file replaces the previous one."""


class GrantFormQuestion(NamedTuple):
    """Describe a form question. An ``is_lasting`` answer concerns the association and is carried over."""

    key: str
    label: str
    is_long: bool = False
    is_lasting: bool = False
    is_needed: bool = True


_SIGNER = GrantFormQuestion(
    "signer", N_("Signatory, if not the legal representative"), is_lasting=True, is_needed=False
)
QUESTIONS = {
    GrantStepKind.REQUEST: (
        GrantFormQuestion("aims", N_("Aims of the action"), is_long=True),
        GrantFormQuestion("description", N_("Description of the action"), is_long=True),
        GrantFormQuestion("public", N_("Intended beneficiaries")),
        GrantFormQuestion("territory", N_("Area of the action")),
        GrantFormQuestion("means", N_("Material and human resources")),
        GrantFormQuestion("indicators", N_("Indicators of success")),
        GrantFormQuestion("contact", N_("Contact person for the application"), is_lasting=True),
        GrantFormQuestion("volunteers", N_("Number of volunteers"), is_lasting=True),
        GrantFormQuestion("staff", N_("Number of employees"), is_lasting=True),
        GrantFormQuestion("full_time", N_("Employees in full-time equivalents"), is_lasting=True),
        GrantFormQuestion("network", N_("Network or federation"), is_lasting=True, is_needed=False),
        GrantFormQuestion("approvals", N_("Official approvals"), is_lasting=True, is_needed=False),
        GrantFormQuestion(
            "notice", N_("Members informed of the republican contract"), is_lasting=True, is_needed=False
        ),
        _SIGNER,
        GrantFormQuestion("request_form", N_("Form version"), is_lasting=True, is_needed=False),
    ),
    GrantStepKind.REPORT: (
        GrantFormQuestion("reached", N_("Beneficiaries, by type")),
        GrantFormQuestion("places", N_("Dates and places")),
        GrantFormQuestion("results", N_("Objectives achieved"), is_long=True),
        GrantFormQuestion("remarks", N_("Remarks for the funder"), is_long=True, is_needed=False),
        _SIGNER,
        GrantFormQuestion("report_form", N_("Form version"), is_lasting=True, is_needed=False),
    ),
}

# Further keys of a grant's answers.
FORM_NUMBER_KEYS = {GrantStepKind.REQUEST: "request_form", GrantStepKind.REPORT: "report_form"}
STORY_KEY = "story"
GAP_KEY_PREFIX = "gap:"

# The answer under this key says on what the saved narrative rests: ``UNEDITED_DRAFT`` if the user kept the proposed
# text, or else the action's cost at that time, as ``format_reviewed_cost`` writes it.
REVIEWED_COST_KEY = "story_read_at"
UNEDITED_DRAFT = "proposed"

# For each step, the (first date in force, number) pairs of its Cerfa form, oldest first.
_FORMS = {GrantStepKind.REQUEST: ((date.min, "12156*06"),), GrantStepKind.REPORT: ((date.min, "15059*02"),)}


def format_reviewed_cost(cost: Decimal) -> str:
    """Return an action's cost as it is stored under ``REVIEWED_COST_KEY``."""
    return f"{cost:.2f}"


def build_variance_key(category_id: int) -> str:
    """Build the key of the answer that explains the budget variance of a category."""
    return f"{GAP_KEY_PREFIX}{category_id}"


def get_cerfa_number(step: GrantStepKind, on: date) -> str:
    """Return the number of the Cerfa form in force on a date, as known in December 2026."""
    return next(number for since, number in reversed(_FORMS[step]) if since <= on)


def convert_threshold(euros: int, currency: Currency) -> Decimal:
    """Convert a threshold from euros to a currency; CFP francs use the fixed parity."""
    return round_half_up(Decimal(euros) if currency == EUR else euros / _EUROS_PER_FRANC, currency)


def split_expense(paid: Decimal, percents: Sequence[int], currency: Currency) -> list[Decimal]:
    """Split an expense by percentages. Running totals are rounded, so that no cent is gained or lost."""
    totals = [round_half_up(paid * sum(percents[:index]) / 100, currency) for index in range(len(percents) + 1)]
    return [after - before for before, after in pairwise(totals)]


def compute_overclaimed_amount(paid: Decimal, percents: Sequence[int], currency: Currency) -> Decimal:
    """Return by how much the shares of an expense exceed the amount paid (NET-19)."""
    return max(ZERO, sum(split_expense(paid, percents, currency), ZERO) - paid)


def compute_funding_ceiling(
    cost: Decimal, volunteering: Decimal, cap_percent: int | None, currency: Currency
) -> Decimal:
    """Return the most that a funder pays: its share of cost plus volunteering, at most the cost."""
    if cap_percent is None:
        return cost
    cap = ((cost + volunteering) * cap_percent / 100).quantize(Decimal(1).scaleb(-currency.decimals), ROUND_DOWN)
    return min(cost, cap) + ZERO  # Adding ``ZERO`` gives the amount at least two decimal places.


def ratio(part: Decimal, whole: Decimal) -> Fraction | None:
    """Return ``part / whole`` as a fraction, or None if ``whole`` is zero."""
    return Fraction(part) / Fraction(whole) if whole else None


def whole_percent(part: Decimal, whole: Decimal) -> int | None:
    """Return a percentage rounded half up, as on the forms (NET-24); None if ``whole`` is zero."""
    fraction = ratio(part, whole)
    if fraction is None:
        return None
    return int(fraction * 100 + Fraction(1, 2))


def exceeds_budget_tolerance(planned: Decimal, actual: Decimal, gap_percent: int) -> bool:
    """Return whether actual spending differs from the budget by more than ``gap_percent``."""
    return abs(actual - planned) * 100 > planned * gap_percent


def parse_full_time_equivalent(posts: str) -> Decimal | None:
    """Compute full-time equivalents (ETPT) from text such as « 100 % + 80 % + 80 % 6 mois ».

    Returns None for any other text.
    """
    percent_months = ZERO
    for post in posts.split("+"):
        match = _STAFF_POST_PATTERN.fullmatch(post.strip())
        if match is None:
            return None

        percent = int(match["percent"])
        months = int(match["months"] or 12)
        if percent > 100 or months > 12:
            return None
        percent_months += percent * months
    return round(percent_months / (100 * 12), 2)
