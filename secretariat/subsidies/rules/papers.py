"""The papers of a dossier, and the questions of its two forms that the program cannot answer by itself."""

from __future__ import annotations

import enum
from datetime import date
from typing import NamedTuple

from secretariat.base.i18n import N_, Labelled
from secretariat.subsidies.rules import StepKind


class Paper(Labelled):
    """What a file of a subsidy is."""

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


class Readiness(enum.StrEnum):
    """What is left to do about a paper."""

    READY = "ready"
    TO_COMPLETE = "to_complete"
    TO_READ = "to_read"
    TO_SIGN = "to_sign"
    TO_FREEZE = "to_freeze"
    AWAITED = "awaited"
    MISSING = "missing"


PAPERS = {
    StepKind.REQUEST: (
        Paper.FORM,
        Paper.STATUTES,
        Paper.OFFICERS,
        Paper.ACCOUNTS,
        Paper.AUDITOR,
        Paper.ACTIVITY,
        Paper.BUDGET,
        Paper.BANK,
        Paper.POWER,
        Paper.OTHER,
    ),
    StepKind.REPORT: (
        Paper.FORM,
        Paper.ACTIVITY,
        Paper.CONVENTION,
        Paper.VOUCHERS,
        Paper.ACCOUNTS,
        Paper.AUDITOR,
        Paper.STORY,
        Paper.OTHER,
    ),
}
SEVERAL = (Paper.VOUCHERS, Paper.OTHER)
"""A file of any other kind takes the place of the one before."""


class Question(NamedTuple):
    """The answer to one that ``is_lasting`` is about the association, and is taken over from the last subsidy."""

    key: str
    label: str
    is_long: bool = False
    is_lasting: bool = False
    is_needed: bool = True


_SIGNER = Question("signer", N_("Who signs, if not the legal representative"), is_lasting=True, is_needed=False)
QUESTIONS = {
    StepKind.REQUEST: (
        Question("aims", N_("Aims of the action"), is_long=True),
        Question("description", N_("Description of the action"), is_long=True),
        Question("public", N_("For whom it is")),
        Question("territory", N_("Where it takes place")),
        Question("means", N_("Material and human means")),
        Question("indicators", N_("Indicators of success")),
        Question("contact", N_("Person in charge of the request"), is_lasting=True),
        Question("volunteers", N_("Number of volunteers"), is_lasting=True),
        Question("staff", N_("Number of employees"), is_lasting=True),
        Question("full_time", N_("Employees in full-time equivalents"), is_lasting=True),
        Question("network", N_("Network or federation"), is_lasting=True, is_needed=False),
        Question("approvals", N_("Approvals of the administration"), is_lasting=True, is_needed=False),
        Question("notice", N_("Members told of the republican contract"), is_lasting=True, is_needed=False),
        _SIGNER,
        Question("request_form", N_("Version of the form"), is_lasting=True, is_needed=False),
    ),
    StepKind.REPORT: (
        Question("reached", N_("Beneficiaries, by kind of public")),
        Question("places", N_("Dates and places")),
        Question("results", N_("Aims that were reached"), is_long=True),
        Question("remarks", N_("Remarks for the funder"), is_long=True, is_needed=False),
        _SIGNER,
        Question("report_form", N_("Version of the form"), is_lasting=True, is_needed=False),
    ),
}
STORY, GAP = "story", "gap:"
"""The other keys of a subsidy's answers; the id of an expense follows the second."""
READ_AT, PROPOSED = "story_read_at", "proposed"
"""The key of what the action had cost when its story was read over; the second stands there for a proposed one."""
_FORMS = {StepKind.REQUEST: ((date.min, "12156*06"),), StepKind.REPORT: ((date.min, "15059*02"),)}


def form_number(step: StepKind, on: date) -> str:
    """The cerfa in force on a day, as known in December 2026 (network.md 9)."""
    return next(number for since, number in reversed(_FORMS[step]) if since <= on)
