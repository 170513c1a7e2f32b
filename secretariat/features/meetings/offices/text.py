"""Recognise the agenda items that elect officers, and word the result."""

from __future__ import annotations

import re

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import capitalise_first, normalize
from secretariat.features.committees.rules import MandateFunction, format_offices_title, neutralise_title
from secretariat.features.meetings.minutes.rules.names_and_numbers import build_formatted_name
from secretariat.features.meetings.offices.rows import ElectedOfficerRow, OfficeElectionRow
from secretariat.features.members.rules import Gender, infer_gender

_OFFICE_ELECTION = re.compile(
    r"\b((re)?elections?|elire|designation|nomination|renouvellement|constitution)\b.*"
    r"\b(bureau|(co)?presiden\w+|tresorier\w*|secretaires?|officers|treasurer|secretary)\b"
)
_MEETING_OFFICERS = re.compile(r"\bde (la )?seance|\bbureau de (vote|l.assemblee|l.ag\b)|d.honneur")


def is_office_election_title(title: str) -> bool:
    """Return whether a title, such as « Élection du trésorier », elects officers of the association."""
    folded = normalize(title)
    return bool(_OFFICE_ELECTION.search(folded)) and not _MEETING_OFFICERS.search(folded)


def format_office_election(election: OfficeElectionRow) -> str:
    """State an election in plain text: « Le bureau élit Mme Allain comme présidente, à l’unanimité. »"""
    values = {
        "body": capitalise_first(election.elected_by),
        "officers": format_list([_format_officer(officer) for officer in election.officers]),
    }
    if election.for_count is not None:
        counts = [ngettext("{count} vote for", "{count} votes for", election.for_count)]
        if election.against_count:
            counts.append(ngettext("{count} against", "{count} against", election.against_count))
        if election.abstention_count:
            counts.append(ngettext("{count} abstention", "{count} abstentions", election.abstention_count))
        if election.is_unanimous:
            sentence = _("{body} unanimously elects {officers} ({votes}).", votes=format_list(counts), **values)
        else:
            sentence = _("{body} elects {officers}, by {votes}.", votes=format_list(counts), **values)
    elif election.is_unanimous:
        sentence = _("{body} unanimously elects {officers}.", **values)
    else:
        sentence = _("{body} elects {officers}.", **values)
    accepted = ngettext(
        "The person elected accepts the office.", "The people elected accept their offices.", len(election.officers)
    )
    return f"{sentence} {accepted}" if election.is_accepted else sentence


def _format_officer(officer: ElectedOfficerRow) -> str:
    name = build_formatted_name(officer.name, officer.civility).text
    if officer.offices == (MandateFunction.MEMBER,):
        return _("{name} as a member of the executive committee", name=name)
    office = neutralise_title(format_offices_title(officer.offices, officer.civility), officer.civility).lower()
    if infer_gender(officer.civility) is Gender.NONE:
        return f"{name} ({office})"
    return _("{name} as {office}", name=name, office=office)
