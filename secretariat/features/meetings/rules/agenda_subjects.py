"""Classify agenda items by subject and provide their standard resolution texts (AG-4)."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import date

from secretariat.core.i18n import N_, TextChoices, _, document_language
from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.features.association.rules.financial_years import FinancialYear, FinancialYears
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

_OFFICE_ELECTION = re.compile(
    r"\b((re)?elections?|elire|designation|nomination|renouvellement|constitution)\b.*"
    r"\b(bureau|(co)?presiden\w+|tresorier\w*|secretaires?|officers|treasurer|secretary)\b"
)
_MEETING_OFFICERS = re.compile(r"\bde (la )?seance|\bbureau de (vote|l.assemblee|l.ag\b)|d.honneur")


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


# The first match wins: « Élection du commissaire aux comptes » is an election.
_TITLE_PATTERNS = (
    (AgendaSubject.MINUTES, r"proces.verba(l|ux)|pv|minutes"),
    (AgendaSubject.RATIFICATION, r"co-?optations?|co-?options?"),
    (
        AgendaSubject.ELECTION,
        r"(re)?elections?|elire|renouvellement .*(conseil|ca|bureau|tiers|moitie|admin\w+|mandats?)",
    ),
    (AgendaSubject.DISSOLUTION, r"dissolution|fusion|merger"),
    (AgendaSubject.STATUTES, r"statuts|modifications? statutaires?|statutes"),
    (
        AgendaSubject.HEAD_OFFICE,
        r"(transfert|changement|modification|demenagement|adresse) d[eu] siege|nouveau siege social|registered office",
    ),
    (AgendaSubject.BY_LAWS, r"reglement interieur|internal rules"),
    (AgendaSubject.ACCOUNTS, r"comptes(?!.rendus)|(bilan|rapport) financier|accounts"),
    (AgendaSubject.DISCHARGE, r"quitus|discharge"),
    (AgendaSubject.RESULT, r"affectation d\w+ resultats?|allocation of the result"),
    (AgendaSubject.BUDGET, r"budget"),
    (AgendaSubject.DUES, r"cotisations?|membership fees"),
    (AgendaSubject.REPORT, r"(rapport|bilan) moral|president's report"),
    (AgendaSubject.ACTIVITY, r"(rapport|bilan|rendu) d'activites?|activity report"),
    (AgendaSubject.ADMISSIONS, r"admissions?"),
    (AgendaSubject.FORMALITIES, r"formalites|formalities"),
    (AgendaSubject.QUESTIONS, r"(questions?|points?) diverse?s?|^divers$|other business"),
)
# These texts contain no figure, name or year, so they are correct without editing.
_TEXTS = {
    AgendaSubject.MINUTES: N_("{body} approves the minutes that are submitted to it."),
    AgendaSubject.REPORT: N_("{body}, having heard the president’s report, approves it."),
    AgendaSubject.ACTIVITY: N_("{body}, having heard the activity report of the past year, approves it."),
    AgendaSubject.ACCOUNTS: N_("{body} approves the accounts of the past year as they were presented to it."),
    AgendaSubject.DISCHARGE: N_("{body} discharges the directors for their management of the past year."),
    AgendaSubject.RESULT: N_("{body} decides to allocate the result of the past year as it is proposed to it."),
    AgendaSubject.BUDGET: N_("{body} adopts the provisional budget as it was presented to it."),
    AgendaSubject.DUES: N_("{body} sets the dues at the amounts that were presented to it."),
    AgendaSubject.ADMISSIONS: N_("{body} admits the candidates whose application was presented to it."),
    AgendaSubject.RATIFICATION: N_("{body} ratifies this co-option."),
    AgendaSubject.BY_LAWS: N_("{body} adopts the internal rules in the wording that was presented to it."),
    AgendaSubject.STATUTES: N_("{body} adopts the amended statutes in the wording that was presented to it."),
    AgendaSubject.FORMALITIES: N_(
        "{body} gives all powers to the bearer of a copy or an extract of the minutes to carry out the formalities."
    ),
}
_BOTH_REPORTS_TEXT = N_("{body}, having heard the president’s and activity report, approves it.")
# Agendas created by earlier versions still hold this text.
_FORMER_TEXT = N_("{body} sets the dues according to the scale that was presented to it.")
_COMMITTEE_LABELS = {
    **dict.fromkeys(ASSEMBLIES, N_("The general assembly")),
    MeetingKind.BOARD: N_("The board of directors"),
    MeetingKind.BUREAU: N_("The bureau"),
    MeetingKind.COMMISSION: N_("The commission"),
}


def guess_subject(title: str) -> AgendaSubject:
    """Guess the subject of an agenda item from keywords in its title."""
    folded = normalize(title)
    for subject, pattern in _TITLE_PATTERNS:
        if re.search(rf"\b({pattern})\b", folded):
            return subject
    return AgendaSubject.OTHER


# A voted text often cites the statutes or the registered office without changing them, so it needs a verb.
_CHANGE = r"(?<!sans )\b(modifi|chang|revis|refon[dt]|amend|reform|reecri|actualis|(mises?|met|mettre) a jour)\w*"
_FILLER = (
    r"( (les?|la|l|des?|du|d|ses?|son|nos|notre|et|articles?|art|alineas?"
    r"|\d\w*|bis|ainsi|comme suit|en consequence))*"
)
_TEXT_PATTERNS = (
    (
        AgendaSubject.DISSOLUTION,
        r"(decide|prononce|approuve|vote)( de)? (la dissolution(?! d[eu] (?!l association))|la fusion avec)"
        r"|^dissolution de l association|dissoudre l association|association est dissoute",
    ),
    (
        AgendaSubject.STATUTES,
        rf"{_CHANGE}{_FILLER} (statuts|statutaires?|objet social|(nom|titre|objet|denomination) de l association)"
        rf"|(adopt|approuv|approbation)\w*{_FILLER} nouveaux statuts|nouveaux statuts sont (adopte|approuve)"
        r"|statuts (est |sont )?(ainsi |desormais )?(modifie|remplace|complete|redige|supprime|abroge)"
        r"|association (prend (le|pour) nom|change de nom|s appellera|s appelle desormais|est renommee)",
    ),
    (
        AgendaSubject.HEAD_OFFICE,
        rf"(transfer|deplac|chang)\w*{_FILLER} siege (social|de l association|au \d|a la mairie)"
        r"|siege( social)?( de l association)? (est|sera) (transfere|deplace|desormais)",
    ),
)
# These patterns match what precedes a change in its sentence, if that change is not being decided.
_REFUSED = rf"\b(pas( lieu)?|aucune|refuser?|rejette|rejeter|renoncer? a|reporter?|ajourner?){_FILLER} $"
_DEFERRED = (
    r"\b((proposer|soumettr|etudier|preparer)(e|a|ont)?|convoquer? une|convoquera|sera convoquee)"
    r"( (?!et )\w+){0,10} $"
)
# An assembly that adopts a proposal decides it, whereas a board only passes it on.
_REFERRED = r"\b(propose|soumet|recommande|convoque)( \w+){0,3} (assemblee|ag[eo]?)\b"
_SENTENCE_END = r"\.\s+(?=[A-ZÀ-Ý])|;"


def guess_voted_subject(text: str, kind: MeetingKind) -> AgendaSubject:
    """Guess whether a text changes the statutes, moves the registered office or dissolves; ``OTHER`` if not.

    A change is ignored if it is refused, left for later, or beyond the powers of this kind of meeting.
    """
    sentences = [" ".join(re.findall(r"\w+", normalize(part))) for part in re.split(_SENTENCE_END, text)]
    undecided = f"{_REFUSED}|{_DEFERRED}"
    if kind not in ASSEMBLIES:
        undecided += f"|{_REFERRED}"

    for subject, pattern in _TEXT_PATTERNS:
        lead_ins = [sentence[: match.start()] for sentence in sentences for match in re.finditer(pattern, sentence)]
        if may_decide(kind, subject) and any(not re.search(undecided, lead_in) for lead_in in lead_ins):
            return subject
    return AgendaSubject.OTHER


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


def names_both_reports(title: str) -> bool:
    """Return whether a title names the president's report together with the activity report."""
    folded = normalize(title)
    return "activit" in folded and ("moral" in folded or "president's" in folded)


@document_language()
def get_standard_resolution_text(subject: AgendaSubject, kind: MeetingKind, title: str = "") -> str:
    """Return the usual resolution text for a subject and kind of meeting; empty if there is none.

    A dissolution has none, because it must name a liquidator and the recipient of the assets.
    """
    if subject in (AgendaSubject.REPORT, AgendaSubject.ACTIVITY) and names_both_reports(title):
        return _(_BOTH_REPORTS_TEXT, body=_(_COMMITTEE_LABELS[kind]))
    return _(_TEXTS[subject], body=_(_COMMITTEE_LABELS[kind])) if subject in _TEXTS else ""


@document_language()
def omit_standard_text(details: str) -> str:
    """Return the details of an agenda item, or an empty string if they are a standard resolution.

    A standard text adds nothing to the title in a convocation, and belongs in the minutes only with its vote.
    """
    if not details:
        return details

    standard_texts = (*_TEXTS.values(), _BOTH_REPORTS_TEXT, _FORMER_TEXT)
    for body in set(_COMMITTEE_LABELS.values()):
        if any(details == _(text, body=_(body)) for text in standard_texts):
            return ""
    return details


def parse_report_year(title: str, last_began_on: date) -> int | None:
    """Return the year in which the financial year named in a title starts, or None if the title names none.

    Years of plans and budgets are ignored. If financial years span two calendar years, a single number that fits the
    last completed one (begun on ``last_began_on``) refers to it.
    """
    report, *_plans = re.split(r"\b(?:perspective|orientation|programme|projet|objectif|plan|budget)", normalize(title))
    match = re.search(r"\b(?P<year>20\d\d)\b(?P<end>\s*[-–/]\s*\d\d)?", report)
    if match is None:
        return None

    year = int(match["year"])
    spans_two_years = last_began_on.month > 1
    if spans_two_years and not match["end"] and year > last_began_on.year:
        return year - 1
    return year


def find_accounts_year(title: str, years: FinancialYears, held_on: date) -> FinancialYear:
    """Return the financial year that an item on the accounts names, else the last one that ended before the meeting."""
    current = years.find(held_on)
    ended = years.find_previous(current)
    named = parse_report_year(title, ended.starts_on)
    if named is None:
        return ended

    # Around a change of the closing date, only the whole label tells « 2027 » from « 2027-2028 ».
    labels = re.findall(r"\b20\d\d(?:-20\d\d)?\b", title)
    for year in (ended, current):
        if year.label in labels[:1]:
            return year
    return years.get(named)


def lacks_amended_statutes(text: str, document_titles: Iterable[str]) -> bool:
    """Return whether a change of the statutes is given neither in its own ``text`` nor in a document."""
    return not omit_standard_text(text).strip() and not any("statut" in title.casefold() for title in document_titles)


def is_office_election_title(title: str) -> bool:
    """Return whether a title, such as « Élection du trésorier », elects officers of the association."""
    folded = normalize(title)
    return bool(_OFFICE_ELECTION.search(folded)) and not _MEETING_OFFICERS.search(folded)


def is_board_election_title(title: str) -> bool:
    """Return whether the title of an election names the board, other than as the body that votes."""
    return bool(
        re.search(r"(?<!par le )\b(conseil|ca|administrat(eur|rice)s?|comite directeur|board)\b", normalize(title))
    )
