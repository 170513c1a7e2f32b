"""Read what the title of an agenda item names: its subject, its financial year or the people to elect."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from datetime import date

from secretariat.core.rich_text import MarkdownLine, join_run_texts, parse_markdown
from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules.financial_years import FinancialYear, FinancialYears
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject

_OFFICE_ELECTION = re.compile(
    r"\b((re)?elections?|elire|designation|nomination|renouvellement|constitution)\b.*"
    r"\b(bureau|(co)?presiden\w+|tresorier\w*|secretaires?|officers|treasurer|secretary)\b"
)

_BOARD_ELECTION = re.compile(
    r"\b((re)?elections?|elire|renouvellement)\b.*"
    r"(?<!par le )\b(conseil|ca|administrat(eur|rice)s?|comite directeur|dirigeants|tiers sortant|board)\b"
)

_ANY_ELECTION = re.compile(
    r"^elections?\W*$|\b(elections?|renouvellement)\b.*\b(dirigeante?s?|conseil.* et .*bureau|bureau et .*conseil)\b"
)

_MEETING_OFFICERS = re.compile(r"\bde (la )?seance|\bbureau de (vote|l.assemblee|l.ag\b)|d.honneur")

_ITEM_LEVEL = 2
_ITEM_NUMBER = re.compile(r"^(\d{1,2}|[IVX]+)\s*[.)/°–-]\s+")


# The first match wins: « Élection du commissaire aux comptes » is an election.
_TITLE_PATTERNS = (
    (AgendaSubject.MINUTES, r"proces.verba(l|ux)|pv|minutes"),
    (
        AgendaSubject.MINUTES,
        r"(approbation|validation) du (\w+ )?(compte.rendu|cr)(?! (d.activite|financier))",
    ),
    (AgendaSubject.RATIFICATION, r"co-?optations?|co-?options?"),
    (
        AgendaSubject.ELECTION,
        r"(re)?elections?|elire|renouvellement .*(conseil|ca|bureau|tiers|moitie|admin\w+|mandats?)",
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


def guess_subject(title: str) -> AgendaSubject:
    """Guess the subject of an agenda item from keywords in its title. What must be declared is never guessed."""
    folded = normalize(title)
    for subject, pattern in _TITLE_PATTERNS:
        if re.search(rf"\b({pattern})\b", folded):
            return subject
    return AgendaSubject.OTHER


def read_heading_titles(minutes_text: str) -> list[str]:
    """Return the headings of the items in some minutes, without their numbers. A part's heading is one level up."""
    headings = [part for part in parse_markdown(minutes_text) if isinstance(part, MarkdownLine) and part.heading]
    levels = {heading.heading for heading in headings}
    main_level = _ITEM_LEVEL if _ITEM_LEVEL in levels else min(levels, default=0)
    titles = (join_run_texts(heading.runs) for heading in headings if heading.heading == main_level)
    return [_ITEM_NUMBER.sub("", title) for title in titles if title]


def names_both_reports(title: str) -> bool:
    """Return whether a title names the president's report together with the activity report."""
    folded = normalize(title)
    return "activit" in folded and ("moral" in folded or "president's" in folded)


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
    first_label = re.search(r"\b20\d\d(?:-20\d\d)?\b", title)
    for year in (ended, current):
        if first_label is not None and year.label == first_label.group():
            return year
    return years.get(named)


def is_election_title(title: str) -> bool:
    """Return whether a title announces an election of officers or of the board, and so no vote for or against."""
    return is_office_election_title(title) or bool(_BOARD_ELECTION.search(normalize(title)))


def is_office_election_title(title: str) -> bool:
    """Return whether a title, such as « Élection du trésorier », elects officers of the association."""
    folded = normalize(title)
    return bool(_OFFICE_ELECTION.search(folded)) and not _MEETING_OFFICERS.search(folded)


def find_election_item(
    titles: Mapping[int, str], taken_ids: Collection[int | None], *, elects_bureau: bool
) -> int | None:
    """Return the id of the agenda item that announces the election of the bureau, or else of the board, if any does.

    An item that names the body comes first, unless it is taken by another election. « Élection des dirigeants » is for
    both bodies.
    """
    for item_id, title in titles.items():
        elects_board = is_board_election_title(title) and bool(_BOARD_ELECTION.search(normalize(title)))
        if item_id not in taken_ids and (is_office_election_title(title) if elects_bureau else elects_board):
            return item_id
    return next((item_id for item_id, title in titles.items() if _ANY_ELECTION.search(normalize(title))), None)


def mentions_board(text: str) -> bool:
    return bool(re.search(r"\bCA\b", text) or re.search(r"conseil d.administration|comite directeur", normalize(text)))


def is_board_election_title(title: str) -> bool:
    """Return whether the title of an election names the board, other than as the body that votes."""
    return bool(
        re.search(r"(?<!par le )\b(conseil|ca|administrat(eur|rice)s?|comite directeur|board)\b", normalize(title))
    )
