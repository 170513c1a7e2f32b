"""What an item of the agenda is about, whatever its title, and the text that is usually voted on it (AG-4)."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import date

from secretariat.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.base.i18n import N_, Labelled, _
from secretariat.base.text import fold
from secretariat.meetings.rules import Ballot


class Subject(Labelled):
    """What an item is; in the order of a usual agenda."""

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
    STATUTES = "statutes", N_("Changes of the statutes")
    DISSOLUTION = "dissolution", N_("Dissolution or merger")
    FORMALITIES = "formalities", N_("Powers for formalities")
    QUESTIONS = "questions", N_("Any other business")


GRAVE = frozenset({Subject.STATUTES, Subject.DISSOLUTION})
"""The subjects for which statutes have rules of their own."""


def for_subject(statutes: Statutes, subject: Subject) -> Statutes:
    """The rules of a vote on a subject."""
    if subject is Subject.DISSOLUTION:
        return statutes.to_dissolve()
    return statutes.to_change_statutes() if subject is Subject.STATUTES else statutes


def opening_for(statutes: Statutes, subject: Subject) -> Statutes:
    """The rules of an assembly called for a subject: it opens under that quorum, and each item keeps its majority."""
    rules = for_subject(replace(statutes, dissolution_majority=None), subject)
    return replace(rules, dissolution_majority=statutes.dissolution_majority)


# The first that fits wins: « Élection du commissaire aux comptes » is an election.
_TELLING = (
    (Subject.MINUTES, r"proces.verba(l|ux)|pv|minutes"),
    (Subject.RATIFICATION, r"co-?optations?|co-?options?"),
    (Subject.ELECTION, r"(re)?elections?|elire|renouvellement .*(conseil|ca|bureau|tiers|moitie|admin\w+|mandats?)"),
    (Subject.DISSOLUTION, r"dissolution|fusion|merger"),
    (Subject.STATUTES, r"statuts|modifications? statutaires?|statutes"),
    (Subject.BY_LAWS, r"reglement interieur|internal rules"),
    (Subject.ACCOUNTS, r"comptes(?!.rendus)|(bilan|rapport) financier|accounts"),
    (Subject.DISCHARGE, r"quitus|discharge"),
    (Subject.RESULT, r"affectation d\w+ resultats?|allocation of the result"),
    (Subject.BUDGET, r"budget"),
    (Subject.DUES, r"cotisations?|membership fees"),
    (Subject.REPORT, r"(rapport|bilan) moral|president's report"),
    (Subject.ACTIVITY, r"(rapport|bilan|rendu) d'activites?|activity report"),
    (Subject.ADMISSIONS, r"admissions?"),
    (Subject.FORMALITIES, r"formalites|formalities"),
    (Subject.QUESTIONS, r"(questions?|points?) diverse?s?|^divers$|other business"),
)
# No figure, no name and no year: each text is true as it stands, and is made more precise by whoever wishes.
_TEXTS = {
    Subject.MINUTES: N_("{body} approves the minutes that are submitted to it."),
    Subject.REPORT: N_("{body}, having heard the president’s report, approves it."),
    Subject.ACTIVITY: N_("{body}, having heard the activity report of the past year, approves it."),
    Subject.ACCOUNTS: N_("{body} approves the accounts of the past year as they were presented to it."),
    Subject.DISCHARGE: N_("{body} discharges the directors for their management of the past year."),
    Subject.RESULT: N_("{body} decides to allocate the result of the past year as it is proposed to it."),
    Subject.BUDGET: N_("{body} adopts the provisional budget as it was presented to it."),
    Subject.DUES: N_("{body} sets the dues according to the scale that was presented to it."),
    Subject.ADMISSIONS: N_("{body} admits the candidates whose application was presented to it."),
    Subject.RATIFICATION: N_("{body} ratifies this co-option."),
    Subject.BY_LAWS: N_("{body} adopts the internal rules in the wording that was presented to it."),
    Subject.STATUTES: N_("{body} adopts the amended statutes in the wording that was presented to it."),
    Subject.FORMALITIES: N_(
        "{body} gives all powers to the bearer of a copy or an extract of the minutes to carry out the formalities."
    ),
}
_BODIES = {
    **dict.fromkeys(ASSEMBLIES, N_("The general assembly")),
    MeetingKind.BOARD: N_("The board of directors"),
    MeetingKind.BUREAU: N_("The bureau"),
    MeetingKind.COMMISSION: N_("The commission"),
}


def subject_of(title: str) -> Subject:
    """What a title seems to be about: proposed once, when the item is made, and never asked again."""
    folded = fold(title)
    return next((subject for subject, words in _TELLING if re.search(rf"\b({words})\b", folded)), Subject.OTHER)


def usual_ballot(subject: Subject, otherwise: Ballot, *, elections_are_secret: bool) -> Ballot:
    """How a subject is decided: an election as the statutes say, any other business by no vote (AG-10, AG-26)."""
    if subject is Subject.ELECTION:
        return Ballot.SECRET if elections_are_secret else Ballot.OPEN
    return Ballot.NONE if subject is Subject.QUESTIONS else otherwise


def standard_text(subject: Subject, kind: MeetingKind) -> str:
    """The resolution that a meeting of this kind usually votes on a subject; empty where none is usual.

    A dissolution has none: it names a liquidator and who receives the assets.
    """
    return _(_TEXTS[subject], body=_(_BODIES[kind])) if subject in _TEXTS else ""


def own_words(details: str) -> str:
    """The details of an item, unless they are a standard text.

    That says no more than the title, so the convocation spares it; and it tells nothing of what was decided, so the
    minutes give it only as a resolution, with its vote.
    """
    is_standard = details and any(
        details == _(text, body=_(body)) for body in set(_BODIES.values()) for text in _TEXTS.values()
    )
    return "" if is_standard else details


def year_named(title: str, last_began_on: date) -> int | None:
    """The year whose report or accounts a title names, by the one in which it begins; that of plans is not one.

    Where years straddle two, one number that fits the last year that ended means that one.
    """
    report = re.split(r"\b(?:perspective|orientation|programme|projet|objectif|plan|budget)", fold(title))[0]
    if (found := re.search(r"\b(20\d\d)\b(\s*[-–/]\s*\d\d)?", report)) is None:
        return None
    year = int(found[1])
    return year - (last_began_on.month > 1 and not found[2] and year > last_began_on.year)
