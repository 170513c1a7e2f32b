"""Write the passages of the minutes on the opening, attendance, quorum, arrivals, departures and closing."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date, time

from secretariat.core.date_parsing import compute_end_datetime
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import NO_BREAK, format_date, format_list, format_time
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.text_normalization import capitalise_first, drop_repeated_association
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    AttendanceFact,
    MeetingFacts,
    MovementFact,
    MovementFactKind,
    PauseFact,
    QuorumFact,
)
from secretariat.features.meetings.minutes.rules.number_spelling import spell_fraction_with_article
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.convocation import CONVOCATION_WAYS, VERBAL_CONVOCATION
from secretariat.features.meetings.text.meeting_phrases import format_meeting_kind, format_vote_count, join_clauses
from secretariat.features.meetings.text.name_formatting import (
    FormattedName,
    format_deciding_committee,
    is_all_women,
    join_formatted_names,
    prefix_with_of,
    prefix_with_to,
)
from secretariat.features.meetings.text.postponement import format_postponement_history
from secretariat.features.meetings.text.quorum import format_quorum_bounds
from secretariat.features.members.rules.members import Channel, Gender


def format_quorum_rule_sentence(quorum: QuorumFact, *, follows_verdict: bool = False) -> str:
    """Format the sentence stating the required quorum and its article; empty if the statutes set none."""
    if quorum.fraction is None:
        return ""

    words = spell_fraction_with_article(quorum.fraction)
    if quorum.is_strict:
        share = pgettext("quorum", "more than {fraction}", fraction=words)
    else:
        share = pgettext("quorum", "at least {fraction}", fraction=prefix_with_to(words))
    if quorum.is_plus_one:
        share = prefix_with_to(_("half plus one"))

    if quorum.counts_votes:
        share = _("{share} of the votes", share=share)
    elif quorum.counts_up_to_date:
        share = _("{share} of the members up to date", share=share)
    else:
        share = _("{share} of the members", share=share)
    share += format_quorum_bounds(quorum.floor, quorum.cap)

    article = f"{NO_BREAK}({quorum.article})" if quorum.article else ""
    if follows_verdict:
        return _("It is set at {share}{article}.", share=share, article=article)
    return _("The quorum is {share}{article}.", share=share, article=article)


def format_quorum_numbers(quorum: QuorumFact) -> str:
    """Format a quorum's figures, e.g. « 39 présents ou représentés sur 178, pour 45 requis »."""
    count = quorum.counted
    values = {"base": quorum.base, "threshold": quorum.threshold or 0}
    if quorum.advance and not quorum.counts_votes:  # Advance voters are neither present nor represented.
        return ngettext(
            "{count} taking part of {base}, {threshold} required",
            "{count} taking part of {base}, {threshold} required",
            count,
            **values,
        )

    if quorum.counts_votes:
        if quorum.counts_represented:
            return ngettext(
                "{count} vote present or represented of {base}, {threshold} required",
                "{count} votes present or represented of {base}, {threshold} required",
                count,
                **values,
            )
        return ngettext(
            "{count} vote present of {base}, {threshold} required",
            "{count} votes present of {base}, {threshold} required",
            count,
            **values,
        )

    if quorum.counts_represented:
        return ngettext(
            "{count} present or represented of {base}, {threshold} required",
            "{count} present or represented of {base}, {threshold} required",
            count,
            **values,
        )
    return ngettext(
        "{count} present of {base}, {threshold} required",
        "{count} present of {base}, {threshold} required",
        count,
        **values,
    )


def format_quorum_update(quorum: QuorumFact, *, has_new_rule: bool = False) -> str:
    """Restate a quorum that changed before a resolution (AG-22), with its rule if that changed too."""
    if quorum.threshold is None:
        return ngettext("One member takes part.", "{count} members take part.", quorum.counted)
    if has_new_rule:
        figures = _("There are {figures}.", figures=format_quorum_numbers(quorum))
        return join_sentences(format_quorum_rule_sentence(quorum), figures)
    if quorum.is_reached:
        return _("The quorum is still reached: {figures}.", figures=format_quorum_numbers(quorum))
    return _("The quorum is no longer reached: {figures}.", figures=format_quorum_numbers(quorum))


_ROLL_CHANGES = {
    MovementFactKind.ENROLLED: N_("{when}, {name} is added to the list of members."),
    MovementFactKind.ADMITTED: N_("{when}, {name} is given the right to vote."),
    MovementFactKind.BARRED: N_("{when}, {name} loses the right to vote."),
}


def _format_roll_change(fact: MovementFact, when: str) -> str:
    return add_reason(_(_ROLL_CHANGES[fact.moved], when=when, name=fact.who.text), fact.reason)


def add_reason(sentence: str, reason: str) -> str:
    """Follow a sentence with the reason that the chair gave, if any."""
    return " ".join((sentence, _("Reason given: {reason}.", reason=reason.rstrip(". ")))) if reason else sentence


def format_vote_without_quorum(quorum: QuorumFact) -> str:
    """State that a vote was held without a quorum, and why."""
    sentence = _("The vote is held without a quorum ({figures}).", figures=format_quorum_numbers(quorum))
    return add_reason(sentence, quorum.reason)


def format_movement_sentences(movements: Iterable[MovementFact]) -> tuple[str, ...]:
    """Format one sentence of the minutes per arrival, departure or handover, in order."""
    return tuple(format_movement_sentence(movement) for movement in movements)


def format_movement_sentence(fact: MovementFact) -> str:
    """Format an arrival, departure or handover for the minutes, with its effects on proxies.

    Example: « M. X quitte la séance à 16 h 10 ; le pouvoir de Mme Y devient caduc. »
    """
    if fact.moved in _ROLL_CHANGES:
        return _format_roll_change(fact, _("At {hour}", hour=format_time(fact.at)))

    main_clause = _format_main_clause(fact)
    if fact.brought:
        main_clause = ngettext(
            "{arrival}, with the proxy {of_names}",
            "{arrival}, with the proxies {of_names}",
            len(fact.brought),
            arrival=main_clause,
            of_names=_format_givers(fact.brought),
        )

    clauses = [main_clause]
    if fact.fallen_holder is not None:
        clauses.append(_("the proxy given to {holder} ends", holder=fact.fallen_holder.text))
    clauses += _format_proxy_clauses(fact)
    return join_clauses(clauses) + "."


def _format_main_clause(fact: MovementFact) -> str:
    name = fact.who.text
    hour = format_time(fact.at)

    if fact.moved is MovementFactKind.JOINED:
        if fact.is_remote:
            return _("{name} joins the meeting remotely at {hour}", name=name, hour=hour)
        return _("{name} joins the meeting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.CAME_BACK:
        if fact.is_remote:
            return _("{name} is back in the meeting, remotely, at {hour}", name=name, hour=hour)
        return _("{name} is back in the meeting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.PASSED:
        if fact.is_remote:
            return _("{name} leaves the room and continues remotely at {hour}", name=name, hour=hour)
        return _("{name}, who was remote, comes into the room at {hour}", name=name, hour=hour)

    if fact.moved is MovementFactKind.GAVE and fact.gives_to is not None:
        return _("{name} gives a proxy to {holder} at {hour}", name=name, holder=fact.gives_to.text, hour=hour)
    if fact.moved is MovementFactKind.RECEIVED and fact.gives_to is not None:
        clause = _(
            "the proxy {of_name} is handed to {holder} at {hour}",
            of_name=prefix_with_of(name),
            holder=fact.gives_to.text,
            hour=hour,
        )
        return capitalise_first(clause)

    if fact.moved is MovementFactKind.TOOK_CHAIR:
        return _("At {hour}, {name} takes the chair of the meeting", hour=hour, name=name)
    if fact.moved is MovementFactKind.TOOK_MINUTES:
        return _("At {hour}, {name} takes over the minutes of the meeting", hour=hour, name=name)

    # Only a departure remains.
    if fact.gives_to is not None:
        return _(
            "{name} leaves the meeting at {hour} and gives a proxy to {holder}",
            name=name,
            hour=hour,
            holder=fact.gives_to.text,
        )
    if fact.missed_vote:
        return _("{name} leaves the meeting at {hour} and took no part in the vote", name=name, hour=hour)
    return _("{name} leaves the meeting at {hour}", name=name, hour=hour)


def _format_proxy_clauses(fact: MovementFact) -> list[str]:
    parts = []
    if fact.lapsed:
        parts.append(
            ngettext(
                "the proxy {of_names} lapses",
                "the proxies {of_names} lapse",
                len(fact.lapsed),
                of_names=_format_givers(fact.lapsed),
            )
        )

    if fact.suspended:
        parts.append(
            ngettext(
                "the proxy {of_names} is suspended",
                "the proxies {of_names} are suspended",
                len(fact.suspended),
                of_names=_format_givers(fact.suspended),
            )
        )

    if fact.to_reassign:
        parts.append(
            ngettext(
                "the proxy {of_names} needs another holder",
                "the proxies {of_names} need another holder",
                len(fact.to_reassign),
                of_names=_format_givers(fact.to_reassign),
            )
        )

    if fact.resumed:
        parts.append(
            ngettext(
                "the proxy {of_names} counts again",
                "the proxies {of_names} count again",
                len(fact.resumed),
                of_names=_format_givers(fact.resumed),
            )
        )
    return parts


def _format_givers(people: Sequence[FormattedName]) -> str:
    """Join names with the preposition « de »: « de Mme A et de M. B »."""
    return format_list([prefix_with_of(person.text) for person in people])


def format_markdown_heading(text: str, level: int = 2) -> str:
    return f"{'#' * level} {text}"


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


def join_sentences(*sentences: str) -> str:
    """Join the non-empty sentences into one paragraph."""
    return " ".join(filter(None, sentences))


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

    ways = [VERBAL_CONVOCATION] if facts.is_convened_verbally else [channel.value for channel in facts.channels]
    former_date = ""
    if facts.former_ways and not (ways or facts.convened_on):
        # No convocation gives the final date: describe the last one, and say which date it gave.
        ways = list(facts.former_ways)
        former_date = _("for the date of {date}", date=format_date(facts.postponements[-1].planned_on))

    if days or ways or (facts.convened_on and facts.convened_by):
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
        if facts.rank == 2:
            sentences.append(_("Second convocation {details}.", details=details))
        else:
            sentences.append(_("Convocation {details}.", details=details))

    if facts.documents:
        sentences.append(_("Documents provided: {names}.", names=", ".join(facts.documents)))
    return [join_sentences(*sentences)] if sentences else []


def _format_sending_dates(days: Sequence[date]) -> str:
    first = min(days)
    last = max(days)
    if first == last:
        return pgettext("convocation", "sent on {date}", date=format_date(first))
    return pgettext("convocation", "sent from {first} to {last}", first=format_date(first), last=format_date(last))


# The usual first words of a venue, by preposition. That of any other name cannot be guessed.
_VENUE_WORDS = {
    "au ": r"\d+|siège|local|domicile|gymnase|foyer|centre|club|stade|restaurant|café|théâtre|lycée|collège|dojo",
    "à la ": "salle|mairie|maison|ferme|médiathèque|bibliothèque|piscine",
    "à l’": "école|espace|hôtel|auberge|auditorium|amphi|amphithéâtre|atelier|église|université|institut",
    "": "chez|au|à|dans",
}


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


def build_attendance_blocks(facts: MeetingFacts) -> list[str]:
    """Write the attendance section of the minutes: counts or names, quorum, proxies and online votes."""
    attendance = facts.attendance
    if not attendance.is_recorded and facts.quorum is None:
        return [*facts.online, *_describe_imported_proxies(attendance)]

    blocks = _format_attendance_names(attendance) if attendance.lists_names else []
    blocks.append(_format_attendance_paragraph(attendance))
    if attendance.held_proxies and attendance.lists_names:
        blocks.append(_format_held_proxies(attendance))
    blocks += [format_overruled_proxy(giver.text, defect) for giver, defect in attendance.overruled_proxies]
    blocks += [_format_roll_change(change, _("Before the opening")) for change in attendance.roll_changes]
    if facts.quorum is not None:
        blocks.append(format_opening_quorum(facts.quorum, facts))

    return [
        *filter(None, blocks),
        *facts.online,
        *_describe_advance_voters_present(attendance),
        *_describe_imported_proxies(attendance),
    ]


def _format_attendance_paragraph(attendance: AttendanceFact) -> str:
    """State the counts and the guests unless names are listed, and how many attendees are minors or have no vote."""
    sentences = [] if attendance.lists_names else [format_attendance_counts(attendance)]
    if attendance.child_count:
        sentences.append(
            ngettext(
                "The members present include one minor represented by a parent or guardian.",
                "The members present include {count} minors represented by a parent or guardian.",
                attendance.child_count,
            )
        )

    if attendance.non_voter_count:
        sentences.append(
            ngettext(
                "One of the members present or represented has no right to vote.",
                "Of the members present or represented, {count} have no right to vote.",
                attendance.non_voter_count,
            )
        )

    if attendance.guests and not attendance.lists_names:
        sentences.append(_("Also attending without a vote: {names}.", names=join_formatted_names(attendance.guests)))
    return join_sentences(*sentences)


def _format_held_proxies(attendance: AttendanceFact) -> str:
    clauses = [
        ngettext(
            "{holder} holds the proxy {of_names}",
            "{holder} holds the proxies {of_names}",
            len(proxies.givers),
            holder=proxies.holder.text,
            of_names=_format_givers(proxies.givers),
        )
        for proxies in attendance.held_proxies
    ]
    return f"{join_clauses(clauses)}."


def format_overruled_proxy(giver: str, defect: str) -> str:
    return _(
        "The proxy {of_name} is counted despite an irregularity ({defect}).",
        of_name=prefix_with_of(giver),
        defect=defect,
    )


def _describe_advance_voters_present(attendance: AttendanceFact) -> list[str]:
    """State how many advance voters also attended, to explain why the counts differ."""
    givers = (giver for proxies in attendance.imported_proxies for giver in proxies.givers)
    other_voters = Counter(attendance.imported_voters) - Counter((*attendance.advance, *givers))
    attending = Counter((*attendance.room, *attendance.remote, *attendance.represented))
    count = (other_voters & attending).total()
    if not count or not attendance.advance:
        return []

    sentence = ngettext(
        "One of these voters is counted above among those present or represented.",
        "Of these voters, {count} are counted above among those present or represented.",
        count,
    )
    return [sentence]


def _describe_imported_proxies(attendance: AttendanceFact) -> list[str]:
    lines = []
    for proxies in attendance.imported_proxies:
        line = ngettext(
            "{holder} voted with the proxy {of_names}",
            "{holder} voted with the proxies {of_names}",
            len(proxies.givers),
            holder=proxies.holder.member_text,
            of_names=format_list([prefix_with_of(giver.member_text) for giver in proxies.givers]),
        )
        lines.append(f"- {line}")
    return [_("Proxies used online or by post:"), "\n".join(lines)] if lines else []


def format_attendance_counts(attendance: AttendanceFact) -> str:
    """State how many members were present, represented, excused and absent; empty if nobody was recorded."""
    if attendance.totals is not None:
        excused = ngettext("One member sent apologies.", "{count} members sent apologies.", len(attendance.excused))
        return join_sentences(format_attendance_totals(attendance.totals), excused if attendance.excused else "")

    parts = []
    if attendance.room and not attendance.remote:
        parts.append(ngettext("one member present", "{count} members present", len(attendance.room)))
    elif attendance.room:
        parts.append(
            ngettext("one member present in the room", "{count} members present in the room", len(attendance.room))
        )
        parts.append(ngettext("one remotely", "{count} remotely", len(attendance.remote)))
    elif attendance.remote:
        parts.append(
            ngettext("one member present remotely", "{count} members present remotely", len(attendance.remote))
        )

    if attendance.represented:
        parts.append(ngettext("one represented", "{count} represented", len(attendance.represented)))
    if attendance.excused:
        parts.append(ngettext("one excused", "{count} excused", len(attendance.excused)))
    if attendance.advance:
        parts.append(
            ngettext("one who only voted in advance", "{count} who only voted in advance", len(attendance.advance))
        )
    if attendance.absent:
        parts.append(ngettext("one absent", "{count} absent", len(attendance.absent)))
    if attendance.without_vote and parts:
        parts.append(
            ngettext("one without the right to vote", "{count} without the right to vote", attendance.without_vote)
        )

    return _("Attendance: {figures}.", figures=format_list(parts)) if parts else ""


def format_attendance_totals(totals: AttendanceTotals) -> str:
    """State the totals as those of the signed sheet, with no figure that was not typed."""
    if totals.includes_represented:
        parts = [
            ngettext("one member present or represented", "{count} members present or represented", totals.present)
        ]
    else:
        parts = [ngettext("one member present", "{count} members present", totals.present)]
    if totals.represented:
        parts.append(ngettext("one represented", "{count} represented", totals.represented))

    figures = format_list(parts)
    if totals.members is not None:
        figures = _("{figures} out of {count}", figures=figures, count=totals.members)
    if totals.vote_count != totals.attendee_count:
        figures = _("{figures}, that is {votes}", figures=figures, votes=format_vote_count(totals.vote_count))
    return _("According to the signed attendance sheet, there are {figures}.", figures=figures)


def _format_attendance_names(attendance: AttendanceFact) -> list[str]:
    groups = (
        (attendance.room, pgettext("women", "Present"), pgettext("men", "Present")),
        (attendance.remote, pgettext("women", "Present remotely"), pgettext("men", "Present remotely")),
        (attendance.represented, pgettext("women", "Represented"), pgettext("men", "Represented")),
        (attendance.excused, pgettext("women", "Excused"), pgettext("men", "Excused")),
        (
            attendance.advance,
            pgettext("women", "Voted before the meeting"),
            pgettext("men", "Voted before the meeting"),
        ),
        (attendance.absent, pgettext("women", "Absent"), pgettext("men", "Absent")),
        (attendance.guests, pgettext("women", "Guests"), pgettext("men", "Guests")),
    )

    lines = []
    for people, feminine, masculine in groups:
        if not people:
            continue

        if len(people) == 1:
            label = _format_singular_label(people[0], feminine, masculine)
        else:
            label = feminine if is_all_women(people) else masculine
        names = ", ".join(person.text_with_office for person in people)
        lines.append("- " + _("**{label}** ({count}): {names}", label=label, count=len(people), names=names))
    return ["\n".join(lines)] if lines else []


def _format_singular_label(person: FormattedName, feminine: str, masculine: str) -> str:
    """Return the singular form of a list's heading, in the person's gender."""
    text = feminine if person.gender is Gender.WOMAN else masculine
    words = text.split(" ")
    words[0] = words[0].removesuffix("s")
    return " ".join(words)


def format_opening_quorum(quorum: QuorumFact, facts: MeetingFacts) -> str:
    """Format the opening quorum's rule and figures, and whether the meeting may deliberate (AG-22)."""
    if quorum.threshold is not None:
        return join_sentences(_format_video_decision(quorum), _format_quorum_verdict(quorum, facts))

    attendance = facts.attendance
    counts = [len(attendance.room), len(attendance.remote), len(attendance.represented)]
    if attendance.totals is not None:
        counts = [attendance.totals.present, attendance.totals.represented]

    # A sum of one figure would only repeat it.
    count = sum(counts)
    if attendance.lists_names or count == max(counts):
        return _format_no_quorum_rule(facts)

    total = ngettext(
        "In all, {count} member is present or represented.",
        "In all, {count} members are present or represented.",
        count,
    )
    return join_sentences(total, _format_no_quorum_rule(facts))


def _format_video_decision(quorum: QuorumFact) -> str:
    """State what the chair decided about members on video, and the count with and without them."""
    sentences = []
    if quorum.video_decision:
        sentences.append(_("By decision of the chair, the members on video count for the quorum."))
    elif quorum.video_decision is not None:
        sentences.append(_("By decision of the chair, the members on video do not count for the quorum."))
    if quorum.video_counts is not None:
        included, excluded = quorum.video_counts
        sentences.append(
            _(
                "The count is {included} with the members on video and {excluded} without them.",
                included=included,
                excluded=excluded,
            )
        )
    return join_sentences(*sentences)


def _format_no_quorum_rule(facts: MeetingFacts) -> str:
    body = format_deciding_committee(facts.kind, facts.body)
    if facts.rank == 2 and facts.kind in ASSEMBLIES and facts.second_needs_no_quorum:
        return _("On second convocation, {body} can validly deliberate however many members attend.", body=body)
    return "" if facts.is_quorum_unknown else _("The statutes set no quorum.")


def _format_quorum_verdict(quorum: QuorumFact, facts: MeetingFacts) -> str:
    rule = format_quorum_rule_sentence(quorum)
    figures = format_quorum_numbers(quorum)
    if quorum.is_reached and not quorum.is_in_doubt:
        verdict = _("The quorum is reached: {figures}.", figures=figures)
        return join_sentences(verdict, format_quorum_rule_sentence(quorum, follows_verdict=True))
    if facts.has_failed and not quorum.is_in_doubt:
        return join_sentences(rule, format_quorum_failure(quorum, facts))

    if quorum.is_in_doubt:
        verdict = _("The quorum is reached only if the members on video are counted.")
    elif facts.went_ahead:
        verdict = _("The quorum is not reached. The meeting is held anyway.")
    else:
        verdict = _("The quorum is not reached.")
    return join_sentences(rule, _("There are {figures}.", figures=figures), add_reason(verdict, quorum.reason))


def format_quorum_failure(quorum: QuorumFact, facts: MeetingFacts) -> str:
    """State that the quorum was not reached and that a new meeting will be convened."""
    text = _(
        "As the quorum is not reached ({figures}), {body} cannot validly deliberate.",
        figures=format_quorum_numbers(quorum),
        body=format_deciding_committee(facts.kind, facts.body),
    )
    if facts.kind in ASSEMBLIES:
        return " ".join((text, _("A second assembly will be convened with the same agenda.")))
    return " ".join((text, _("A new meeting will be convened with the same agenda.")))


def format_suspension(pause: PauseFact) -> str:
    """Format the minutes' sentence on when the meeting was suspended and resumed."""
    if pause.to_at is None:
        return _("The meeting is suspended at {hour}.", hour=format_time(pause.from_at))
    return _(
        "The meeting, suspended at {hour}, resumes at {until}.",
        hour=format_time(pause.from_at),
        until=format_time(pause.to_at),
    )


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


def format_signing_line(place: str, day: date) -> str:
    """Format « Fait à Coulon, le 30 janvier 2026. », without the place if it is empty."""
    if place:
        return _("Done in {city}, on {date}.", city=escape_markdown_inline(place), date=format_date(day))
    return _("Done on {date}.", date=format_date(day))
