"""Define the subjects of agenda items, and the rules of voting that follow from each (AG-4)."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot


class AgendaSubject(TextChoices):
    """Enumerate the subjects of agenda items, in the order of a typical agenda."""

    OTHER = "other", N_("Another subject")
    MINUTES = "minutes", N_("Approval of earlier minutes")
    REPORT = "report", N_("President’s report")
    ACTIVITY = "activity", N_("Activity report")
    ACCOUNTS = "accounts", N_("Approval of the accounts")
    DISCHARGE = "discharge", N_("Discharge of the directors")
    RESULT = "result", N_("Allocation of the result")
    BUDGET = "budget", N_("Provisional budget")
    DUES = "dues", N_("Amount of the dues")
    ADMISSIONS = "admissions", N_("Admission of members")
    RATIFICATION = "ratification", N_("Ratification of a co-option")
    ELECTION = "election", N_("Election")
    BY_LAWS = "by_laws", N_("Internal rules")
    HEAD_OFFICE = "head_office", N_("Move of the registered office")
    STATUTES = "statutes", N_("Changes of the statutes")
    DISSOLUTION = "dissolution", N_("Dissolution or merger")
    FORMALITIES = "formalities", N_("Powers for formalities")
    QUESTIONS = "questions", N_("Any other business")


SPECIAL_RULE_SUBJECTS = frozenset({AgendaSubject.STATUTES, AgendaSubject.DISSOLUTION})
"""The subjects for which statutes have rules of their own."""

_SUBJECTS_OF_EITHER_PART = (
    AgendaSubject.OTHER,
    AgendaSubject.BY_LAWS,
    AgendaSubject.HEAD_OFFICE,
    AgendaSubject.FORMALITIES,
    AgendaSubject.QUESTIONS,
)


def adapt_statutes_to_subject(statutes: Statutes, subject: AgendaSubject) -> Statutes:
    """Return the statutes with the quorum and majority that apply to a vote on a subject."""
    if subject is AgendaSubject.DISSOLUTION:
        return statutes.for_dissolution()
    return statutes.for_statute_amendment() if subject is AgendaSubject.STATUTES else statutes


def adapt_opening_quorum(statutes: Statutes, subject: AgendaSubject) -> Statutes:
    """Return the statutes of an assembly called for one subject, which opens under that quorum.

    Each agenda item keeps its own majority.
    """
    rules = adapt_statutes_to_subject(replace(statutes, dissolution_majority=None), subject)
    return replace(rules, dissolution_majority=statutes.dissolution_majority)


def may_decide(kind: MeetingKind, subject: AgendaSubject) -> bool:
    """Return whether a kind of meeting can decide a subject. Only an assembly amends the statutes or dissolves."""
    return kind in ASSEMBLIES or subject not in SPECIAL_RULE_SUBJECTS


def get_default_ballot(subject: AgendaSubject, otherwise: Ballot, *, elections_are_secret: bool) -> Ballot:
    """Return the ballot type: per the statutes for elections, none for other business (AG-10, AG-26)."""
    if subject is AgendaSubject.ELECTION:
        return Ballot.SECRET if elections_are_secret else Ballot.OPEN
    return Ballot.NONE if subject is AgendaSubject.QUESTIONS else otherwise


def get_default_part(subject: AgendaSubject, kind: MeetingKind, otherwise: AssemblyPart) -> AssemblyPart:
    """Return the part of a mixed assembly that a subject belongs to; ``otherwise`` if nothing decides it."""
    if kind is not MeetingKind.MIXED or subject in _SUBJECTS_OF_EITHER_PART:
        return otherwise
    return AssemblyPart.EXTRAORDINARY if subject in SPECIAL_RULE_SUBJECTS else AssemblyPart.ORDINARY
