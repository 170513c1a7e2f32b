"""Define the documents of a grant dossier and the form questions that the user must answer."""

from __future__ import annotations

import enum
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.grants.rules import GrantStepKind


class GrantDocumentKind(TextChoices):
    FORM = "form", N_("Form of the funder")
    STATUTES = "statutes", N_("Statutes in force")
    OFFICERS = "officers", N_("Persons in charge of the administration")
    ACCOUNTS = "accounts", N_("Approved accounts")
    AUDITOR = "auditor", N_("Report of the auditor")
    ACTIVITY = "activity", N_("Activity report")
    BUDGET = "budget", N_("Budget of the association")
    BANK = "bank", N_("Statement of bank identity")
    POWER = "power", N_("Power of the signatory")
    CONVENTION = "convention", N_("Signed convention")
    VOUCHERS = "vouchers", N_("Proof of an expense")
    STORY = "story", N_("Story of the action")
    OTHER = "other", N_("Another paper")
    DOSSIER = "dossier", N_("Dossier as it was saved")


class DocumentReadiness(enum.StrEnum):
    """Preparation status of a dossier document."""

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
    "signer", N_("Who signs, if not the legal representative"), is_lasting=True, is_needed=False
)
QUESTIONS = {
    GrantStepKind.REQUEST: (
        GrantFormQuestion("aims", N_("Aims of the action"), is_long=True),
        GrantFormQuestion("description", N_("Description of the action"), is_long=True),
        GrantFormQuestion("public", N_("For whom it is")),
        GrantFormQuestion("territory", N_("Where it takes place")),
        GrantFormQuestion("means", N_("Material and human means")),
        GrantFormQuestion("indicators", N_("Indicators of success")),
        GrantFormQuestion("contact", N_("Person in charge of the request"), is_lasting=True),
        GrantFormQuestion("volunteers", N_("Number of volunteers"), is_lasting=True),
        GrantFormQuestion("staff", N_("Number of employees"), is_lasting=True),
        GrantFormQuestion("full_time", N_("Employees in full-time equivalents"), is_lasting=True),
        GrantFormQuestion("network", N_("Network or federation"), is_lasting=True, is_needed=False),
        GrantFormQuestion("approvals", N_("Approvals of the administration"), is_lasting=True, is_needed=False),
        GrantFormQuestion("notice", N_("Members told of the republican contract"), is_lasting=True, is_needed=False),
        _SIGNER,
        GrantFormQuestion("request_form", N_("Version of the form"), is_lasting=True, is_needed=False),
    ),
    GrantStepKind.REPORT: (
        GrantFormQuestion("reached", N_("Beneficiaries, by kind of public")),
        GrantFormQuestion("places", N_("Dates and places")),
        GrantFormQuestion("results", N_("Aims that were reached"), is_long=True),
        GrantFormQuestion("remarks", N_("Remarks for the funder"), is_long=True, is_needed=False),
        _SIGNER,
        GrantFormQuestion("report_form", N_("Version of the form"), is_lasting=True, is_needed=False),
    ),
}
STORY_KEY, GAP_KEY_PREFIX = "story", "gap:"
"""Further keys of a grant's answers. An expense id follows the prefix."""
REVIEWED_COST_KEY, PROPOSED = "story_read_at", "proposed"
"""Key of the action's cost when the narrative was reviewed, and its value for an unedited draft."""
_FORMS = {GrantStepKind.REQUEST: ((date.min, "12156*06"),), GrantStepKind.REPORT: ((date.min, "15059*02"),)}


def get_cerfa_number(step: GrantStepKind, on: date) -> str:
    """Return the number of the Cerfa form in force on a date, as known in December 2026 (network.md 9)."""
    return next(number for since, number in reversed(_FORMS[step]) if since <= on)
