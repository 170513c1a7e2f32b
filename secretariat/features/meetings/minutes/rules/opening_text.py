"""Write the passages that frame the minutes: the opening, with the convocation and the agenda, and the closing."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, time

from secretariat.core.date_arithmetic import compute_end_datetime
from secretariat.core.french_wording import drop_repeated_association
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_time
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.minutes.rules.meeting_facts import MeetingFacts
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.rules.convocation import CONVOCATION_WAYS, VERBAL_CONVOCATION
from secretariat.features.meetings.text.meeting_phrases import format_meeting_kind
from secretariat.features.meetings.text.name_formatting import prefix_with_of
from secretariat.features.meetings.text.postponement import format_postponement_history
from secretariat.features.members.rules.members import Channel

# The usual first words of a venue, by preposition. That of any other name cannot be guessed.
_VENUE_WORDS = {
    "au ": r"\d+|siège|local|domicile|gymnase|foyer|centre|club|stade|restaurant|café|théâtre|lycée|collège|dojo",
    "à la ": "salle|mairie|maison|ferme|médiathèque|bibliothèque|piscine",
    "à l’": "école|espace|hôtel|auberge|auditorium|amphi|amphithéâtre|atelier|église|université|institut",
    "": "chez|au|à|dans",
}


def build_opening_blocks(facts: MeetingFacts) -> list[str]:
    """Write the opening paragraphs of the minutes: who met, when and where, then the officers."""
    name = _("the association {name}", name=facts.association)
    if facts.registered_office and not facts.has_organisations:
        name = _("{association}, based {address},", association=name, address=facts.registered_office)
    elif facts.registered_office:
        name = _(
            "{association}, whose registered office is at {address},", association=name, address=facts.registered_office
        )
    members = drop_repeated_association(_format_members(facts.kind, facts.body, name))

    when = format_date(facts.held_on)
    if (hour := facts.opened_at or facts.starts) is not None:
        when = _("{day} at {hour}", day=when, hour=format_time(hour))

    if facts.kind in ASSEMBLIES:
        meeting_sentence = _(
            "On {when}, {who} met in {meeting}.",
            when=when,
            who=members,
            meeting=format_meeting_kind(facts.kind, facts.title),
        )
    else:
        meeting_sentence = _("On {when}, {who} met.", when=when, who=members)

    return [
        block for block in (join_sentences(meeting_sentence, _format_venue(facts)), _format_officers(facts)) if block
    ]


def _format_members(kind: MeetingKind, body: str, association: str) -> str:
    if kind in ASSEMBLIES:
        return _("the members of {association}", association=association)
    if kind is MeetingKind.BOARD:
        return _("the members of the board of directors of {association}", association=association)
    if kind is MeetingKind.BUREAU:
        return _("the members of the executive committee of {association}", association=association)
    return _("the members of the group “{body}” of {association}", body=body, association=association)


def build_convocation_blocks(facts: MeetingFacts) -> list[str]:
    """Write who convened the meeting, when and how, and the documents provided; empty if nothing was recorded."""
    sentences = []
    if facts.failed_on is not None:
        sentences.append(
            _("The quorum was not reached at the first meeting, on {date}.", date=format_date(facts.failed_on))
        )

    days = facts.convened_on
    if facts.postponements:
        sentences.append(format_postponement_history(facts.postponements, facts.held_on, min(days, default=None)))
        if len(days) == 1:
            days = ()  # That sentence gives it.

    if sending := _describe_sending(facts, days):
        sentences.append(sending)
    if facts.documents:
        sentences.append(_("Documents provided: {names}.", names=", ".join(facts.documents)))
    return [join_sentences(*sentences)] if sentences else []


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


def _format_officers(facts: MeetingFacts) -> str:
    sentences = []
    if facts.chair is not None and facts.chair == facts.secretary:
        sentences.append(_("The meeting is chaired by {name}, who also takes the minutes.", name=facts.chair.text))
    elif facts.chair is not None:
        sentences.append(_("The meeting is chaired by {name}.", name=facts.chair.text))
    if facts.secretary is not None and facts.secretary != facts.chair:
        sentences.append(_("{name} takes the minutes.", name=facts.secretary.text))
    if facts.tellers:
        sentences.append(_("Tellers: {names}.", names=facts.tellers))
    return " ".join(sentences)


def build_agenda_blocks(facts: MeetingFacts) -> list[str]:
    """Write the agenda of an assembly, or of a meeting that lacked its quorum and so has no headings."""
    if not facts.agenda or not (facts.has_failed or facts.kind in ASSEMBLIES):
        return []
    lines = (f"{number}. {title}" for number, title in enumerate(facts.agenda, start=1))
    return [_("Agenda:"), "\n".join(lines)]


def build_closing_blocks(facts: MeetingFacts) -> list[str]:
    """Write the closing time, with its day if the meeting ran past midnight; empty if it was not recorded."""
    if facts.closed_at is None:
        return []

    start = min(filter(None, (facts.starts, facts.opened_at)), default=time.min)
    hour = format_time(facts.closed_at)
    if facts.closed_at >= start:
        return [_("The meeting is closed at {hour}.", hour=hour)]
    day = compute_end_datetime(facts.held_on, start, facts.closed_at).date()
    return [_("The meeting is closed on {day} at {hour}.", day=format_date(day), hour=hour)]
