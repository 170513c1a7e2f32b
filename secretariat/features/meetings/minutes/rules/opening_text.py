"""Write the opening of the minutes as keyed sentences. The keys are stored, for those that are left out."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from secretariat.core.french_wording import drop_repeated_association
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_short_date, format_time
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.minutes.rows import FollowedTask, OpeningSentence
from secretariat.features.meetings.minutes.rules.attendance_text import format_movement, list_attendance_paragraphs
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_fact
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.paragraphs import format_markdown_heading, join_sentences
from secretariat.features.meetings.minutes.rules.quorum_text import format_opening_quorum
from secretariat.features.meetings.rules.committee_names import format_committee
from secretariat.features.meetings.rules.convocation import CONVOCATION_WAYS, VERBAL_CONVOCATION
from secretariat.features.meetings.text.meeting_phrases import format_meeting_kind
from secretariat.features.meetings.text.name_formatting import (
    FormattedName,
    is_all_women,
    join_formatted_names,
    prefix_with_of,
)
from secretariat.features.meetings.text.postponement import format_postponement_history
from secretariat.features.members.rules.members import Channel

_DAY_MONTH_LENGTH = len("31/12")
_DAYS_IN_YEAR = 365

# The usual first words of a venue, by preposition. That of any other name cannot be guessed.
_VENUE_WORDS = {
    "au ": r"\d+|siège|local|domicile|gymnase|foyer|centre|club|stade|restaurant|café|théâtre|lycée|collège|dojo",
    "à la ": "salle|mairie|maison|ferme|médiathèque|bibliothèque|piscine",
    "à l’": "école|espace|hôtel|auberge|auditorium|amphi|amphithéâtre|atelier|église|université|institut",
    "": "chez|au|à|dans",
}


def build_opening(facts: MeetingFacts, agenda: Sequence[str], *, is_brief: bool) -> list[OpeningSentence]:
    """Write who met and when, the convocation, ``agenda``, the attendance and the quorum.

    A brief opening starts at the agenda.
    """
    facts = escape_fact(replace(facts, votes=()))
    paragraphs = [] if is_brief else _list_first_paragraphs(facts)
    paragraphs.append({"agenda": _format_agenda(agenda)})
    paragraphs += list_attendance_paragraphs(facts)
    if facts.quorum is not None and not (is_brief and facts.quorum.threshold is None):
        paragraphs.append({"quorum": format_opening_quorum(facts.quorum, facts)})
    paragraphs.append({"movements": join_sentences(*map(format_movement, facts.movements))})

    sentences = []
    for paragraph in paragraphs:
        for rank, key in enumerate(key for key, text in paragraph.items() if text):
            sentences.append(OpeningSentence(key=key, text=paragraph[key], starts_paragraph=rank == 0))
    return sentences


def _list_first_paragraphs(facts: MeetingFacts) -> list[dict[str, str]]:
    return [
        {"meeting": _format_meeting(facts), "place": _format_venue(facts)},
        {**_list_officer_sentences(facts), "scrutineers": _format_scrutineers(facts.scrutineers)},
        _list_convocation_sentences(facts),
    ]


def _format_meeting(facts: MeetingFacts) -> str:
    name = _("the association {name}", name=facts.association)
    if facts.registered_office and not facts.has_organisations:
        name = _("{association}, based {address},", association=name, address=facts.registered_office)
    elif facts.registered_office:
        name = _(
            "{association}, whose registered office is at {address},", association=name, address=facts.registered_office
        )
    members = drop_repeated_association(_format_members(facts.kind, facts.committee, name))

    when = format_date(facts.held_on)
    if facts.starts is not None:
        when = _("{day} at {hour}", day=when, hour=format_time(facts.starts))

    if facts.kind not in ASSEMBLIES:
        return _("On {when}, {who} met.", when=when, who=members)

    # Later sentences say that it is a second meeting.
    title = facts.title.removesuffix(_("{title}, second meeting", title=""))
    meeting = format_meeting_kind(facts.kind, title)
    return _("On {when}, {who} met in {meeting}.", when=when, who=members, meeting=meeting)


def _format_members(kind: MeetingKind, committee: str, association: str) -> str:
    if kind in ASSEMBLIES:
        return _("the members of {association}", association=association)
    of_committee = prefix_with_of(format_committee(kind, committee))
    return _("the members {of_body} of {association}", of_body=of_committee, association=association)


def _list_convocation_sentences(facts: MeetingFacts) -> dict[str, str]:
    sentences = {}
    if facts.failed_on is not None:
        sentences["first_meeting"] = _(
            "The quorum was not reached at the first meeting, on {date}.", date=format_date(facts.failed_on)
        )

    days = facts.convened_on
    if facts.postponements:
        first_day = min(days, default=None)
        sentences["postponement"] = format_postponement_history(facts.postponements, facts.held_on, first_day)
        if len(days) == 1:
            days = ()  # That sentence gives it.
    sentences["convocation"] = _describe_sending(facts, days)

    if facts.documents:
        sentences["documents"] = _("Documents provided: {names}.", names=", ".join(facts.documents))
    return sentences


def _describe_sending(facts: MeetingFacts, days: Sequence[date]) -> str:
    """State by whom, how and on which ``days`` the convocation was sent; empty if there is nothing to say."""
    ways = [VERBAL_CONVOCATION] if facts.is_convened_verbally else [channel.value for channel in facts.channels]
    former_date = ""
    if facts.former_ways and not (ways or facts.convened_on):
        # No convocation gives the final date: describe the last one, and say which date it gave.
        ways = list(facts.former_ways)
        former_date = _("for the date of {date}", date=format_date(facts.postponements[-1].planned_on))
    if not (days or ways or (facts.convened_on and facts.convened_by)):
        return ""

    how = format_list([_(CONVOCATION_WAYS[way]) for way in ways])
    if ways and not days:
        is_in_person = ways[0] in (VERBAL_CONVOCATION, Channel.HAND.value)
        how = _("made {way}", way=how) if is_in_person else _("sent {way}", way=how)
    details = join_sentences(
        prefix_with_of(facts.convened_by) if facts.convened_by else "",
        _format_sending_dates(days) if days else "",
        how,
        former_date,
    )

    if facts.is_second_convocation:
        return _("Second convocation {details}.", details=details)
    return _("Convocation {details}.", details=details)


def _format_sending_dates(days: Sequence[date]) -> str:
    first = min(days)
    last = max(days)
    if first == last:
        return pgettext("convocation", "sent on {date}", date=format_date(first))
    return pgettext("convocation", "sent from {first} to {last}", first=format_date(first), last=format_date(last))


def _prefix_venue(place: str) -> str:
    """Put a venue after its French preposition, as in « au siège social »; empty if that is unknown."""
    for preposition, words in _VENUE_WORDS.items():
        if match := re.match(rf"({words})\b", place, re.IGNORECASE):
            return preposition + match.group().lower() + place[match.end() :]
    return ""


def _format_venue(facts: MeetingFacts) -> str:
    if venue := _prefix_venue(facts.place):
        if facts.is_remote_possible:
            return _("The meeting takes place {at_venue}, and by video.", at_venue=venue)
        return _("The meeting takes place {at_venue}.", at_venue=venue)
    if facts.place and facts.is_remote_possible:
        return _("Place: {place}, and by video.", place=facts.place)
    if facts.place:
        return _("Place: {place}.", place=facts.place)
    return _("The meeting takes place remotely, by video.") if facts.is_remote_possible else ""


def _list_officer_sentences(facts: MeetingFacts) -> dict[str, str]:
    if facts.chair is not None and facts.chair == facts.secretary:
        return {"chair": _("The meeting is chaired by {name}, who also takes the minutes.", name=facts.chair.text)}

    sentences = {}
    if facts.chair is not None:
        sentences["chair"] = _("The meeting is chaired by {name}.", name=facts.chair.text)
    if facts.secretary is not None:
        sentences["secretary"] = _("{name} takes the minutes.", name=facts.secretary.text)
    return sentences


def _format_scrutineers(people: Sequence[FormattedName]) -> str:
    if not people:
        return ""
    names = join_formatted_names(people)
    if is_all_women(people):
        return ngettext("Woman scrutineer: {names}.", "Women scrutineers: {names}.", len(people), names=names)
    return ngettext("Scrutineer: {names}.", "Scrutineers: {names}.", len(people), names=names)


def _format_agenda(titles: Sequence[str]) -> str:
    lines = "\n".join(f"{number}. {escape_markdown_inline(title)}" for number, title in enumerate(titles, start=1))
    return _("Agenda:") + f"\n\n{lines}" if titles else ""


def format_followed_tasks(tasks: Sequence[FollowedTask], held_on: date) -> str:
    """Write the to-dos of earlier meetings as a heading and a list."""
    since = min(task.since for task in tasks)
    day = format_short_date(since)
    if (held_on - since).days < _DAYS_IN_YEAR:
        day = day[:_DAY_MONTH_LENGTH]

    lines = []
    for task in tasks:
        line = _("Done: {task}", task=task.text) if task.is_done else _("Still to do: {task}", task=task.text)
        lines.append(f"- {escape_markdown_inline(line)}")
    return format_markdown_heading(_("Tasks to follow up since {date}", date=day)) + "\n\n" + "\n".join(lines)
