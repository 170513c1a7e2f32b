"""Write the passages of the minutes on the opening, attendance, quorum, arrivals, departures and closing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, time

from secretariat.core.date_parsing_and_holidays import compute_end_datetime
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import NO_BREAK, format_date, format_list, format_time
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
from secretariat.features.meetings.minutes.rules.names_and_numbers import (
    FormattedName,
    format_deciding_committee,
    is_all_women,
    join_formatted_names,
    prefix_with_of,
    prefix_with_to,
    spell_day_and_month,
    spell_fraction_with_article,
    spell_time,
    spell_year,
)
from secretariat.features.meetings.text import format_meeting_kind, format_quorum_bounds, join_clauses
from secretariat.features.members.rules import Channel, Gender


def format_quorum_rule_sentence(quorum: QuorumFact) -> str:
    """Format the sentence stating the required quorum and its article; empty if the statutes set none."""
    if quorum.fraction is None:
        return ""
    words = spell_fraction_with_article(quorum.fraction)
    share = (
        pgettext("quorum", "more than {fraction}", fraction=words)
        if quorum.is_strict
        else pgettext("quorum", "at least {fraction}", fraction=prefix_with_to(words))
    )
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
    return _("The quorum is {share}{article}.", share=share, article=article)


def format_quorum_numbers(quorum: QuorumFact) -> str:
    """Format a quorum's figures, e.g. « 39 présents ou représentés sur 178, pour 45 requis »."""
    count, values = quorum.counted, {"base": quorum.base, "threshold": quorum.threshold or 0}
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
        figures = _("There are {figures}{ways}.", figures=format_quorum_numbers(quorum), ways="")
        return " ".join(part for part in (format_quorum_rule_sentence(quorum), figures) if part)
    if quorum.is_reached:
        return _("The quorum remains reached: {figures}.", figures=format_quorum_numbers(quorum))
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
    parts = [_format_main_clause(fact)]
    if fact.brought:
        parts[0] = ngettext(
            "{arrival}, with the proxy {of_names}",
            "{arrival}, with the proxies {of_names}",
            len(fact.brought),
            arrival=parts[0],
            of_names=_format_givers(fact.brought),
        )
    if fact.fallen_holder is not None:
        parts.append(_("the proxy given to {holder} falls", holder=fact.fallen_holder.text))
    parts += _format_proxy_clauses(fact)
    return join_clauses(parts) + "."


def _format_main_clause(fact: MovementFact) -> str:
    name, hour = fact.who.text, format_time(fact.at)
    if fact.moved is MovementFactKind.JOINED:
        if fact.is_remote:
            return _("{name} joins the sitting remotely at {hour}", name=name, hour=hour)
        return _("{name} joins the sitting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.CAME_BACK:
        if fact.is_remote:
            return _("{name} is back in the sitting, remotely, at {hour}", name=name, hour=hour)
        return _("{name} is back in the sitting at {hour}", name=name, hour=hour)
    if fact.moved is MovementFactKind.PASSED:
        if fact.is_remote:
            return _("{name} leaves the room and goes on remotely at {hour}", name=name, hour=hour)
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
        return _("At {hour}, {name} takes the chair of the sitting", hour=hour, name=name)
    if fact.moved is MovementFactKind.TOOK_MINUTES:
        return _("At {hour}, {name} takes over the minutes of the sitting", hour=hour, name=name)
    if fact.gives_to is not None:
        return _(
            "{name} leaves the sitting at {hour} and gives a proxy to {holder}",
            name=name,
            hour=hour,
            holder=fact.gives_to.text,
        )
    if fact.missed_vote:
        return _("{name} leaves the sitting at {hour} and took no part in the vote", name=name, hour=hour)
    return _("{name} leaves the sitting at {hour}", name=name, hour=hour)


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
                "the proxy {of_names} waits for another holder",
                "the proxies {of_names} wait for another holder",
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


CONVOCATION_CHANNEL_PHRASES: Mapping[Channel, str] = {
    Channel.EMAIL: N_("by e-mail"),
    Channel.PAPER: N_("by post"),
    Channel.REGISTERED: N_("by registered letter"),
    Channel.HAND: N_("by hand"),
}


VERBAL_CONVOCATION_PHRASE = N_("by word of mouth")


def format_markdown_heading(text: str, level: int = 2) -> str:
    return f"{'#' * level} {text}"


def build_opening_blocks(facts: MeetingFacts) -> list[str]:
    """Write the opening paragraphs of the minutes: date formula, convocation, venue and officers."""
    blocks = [_format_opening_formula(facts)]
    if facts.failed_on is not None:
        blocks.append(
            _("The quorum was not reached at the first meeting, on {date}.", date=format_date(facts.failed_on))
        )
    venue = _format_venue(facts)
    if venue:
        blocks.append(venue)
    officers = _format_officers(facts)
    if officers:
        blocks.append(officers)
    return blocks


def _format_opening_formula(facts: MeetingFacts) -> str:
    name = _("the association {name}", name=facts.association)
    if facts.seat and not facts.has_organisations:
        name = _("{association}, based {address},", association=name, address=facts.seat)
    elif facts.seat:
        name = _("{association}, whose seat is {address},", association=name, address=facts.seat)
    members = drop_repeated_association(_format_members(facts.kind, facts.body, name))
    values = {
        "year": spell_year(facts.held_on),
        "day": spell_day_and_month(facts.held_on),
        "who": members,
        "convocation": _format_convocation_clause(facts),
    }
    if (hour := facts.opened_at or facts.starts) is None:
        return _("{year}, {day}, {who} met{convocation}.", **values)
    values["hour"] = spell_time(hour)
    if facts.kind in ASSEMBLIES:
        return _(
            "{year}, {day}, at {hour}, {who} met in {meeting}{convocation}.",
            meeting=format_meeting_kind(facts.kind),
            **values,
        )
    return _("{year}, {day}, at {hour}, {who} met{convocation}.", **values)


def _format_members(kind: MeetingKind, body: str, association: str) -> str:
    if kind in ASSEMBLIES:
        return _("the members of {association}", association=association)
    if kind is MeetingKind.BOARD:
        return _("the members of the board of directors of {association}", association=association)
    if kind is MeetingKind.BUREAU:
        return _("the members of the executive committee of {association}", association=association)
    return _("the members of the group “{body}” of {association}", body=body, association=association)


def _format_convocation_clause(facts: MeetingFacts) -> str:
    """Format the clause « sur première convocation de… »; empty if no sending was recorded."""
    if not facts.convened_on:
        return ""
    parts = [_("on convocation")]
    if facts.kind in ASSEMBLIES:
        parts = [_("on first convocation") if facts.rank == 1 else _("on second convocation")]
    if facts.convened_by:
        parts.append(prefix_with_of(facts.convened_by))
    parts.append(_format_sending_dates(facts.convened_on))
    if facts.channels:
        parts.append(format_list([_(CONVOCATION_CHANNEL_PHRASES[channel]) for channel in facts.channels]))
    return (", " if facts.kind in ASSEMBLIES else " ") + " ".join(parts)


def _format_sending_dates(days: Sequence[date]) -> str:
    first, last = min(days), max(days)
    if first == last:
        return pgettext("convocation", "sent on {date}", date=format_date(first))
    return pgettext("convocation", "sent from {first} to {last}", first=format_date(first), last=format_date(last))


def _format_venue(facts: MeetingFacts) -> str:
    if facts.place and facts.is_remote_possible:
        return _("The meeting takes place at: {place}, and remotely by video.", place=facts.place)
    if facts.place:
        return _("The meeting takes place at: {place}.", place=facts.place)
    return _("The meeting takes place remotely, by video.") if facts.is_remote_possible else ""


def _format_officers(facts: MeetingFacts) -> str:
    sentences = []
    if facts.chair is not None:
        sentences.append(_("The sitting is chaired by {name}.", name=facts.chair.text))
    if facts.secretary is not None:
        sentences.append(_("{name} keeps the minutes.", name=facts.secretary.text))
    if facts.tellers:
        sentences.append(_("Tellers: {names}.", names=facts.tellers))
    return " ".join(sentences)


def build_agenda_blocks(facts: MeetingFacts) -> list[str]:
    """Write the numbered agenda and the list of documents provided, as Markdown blocks."""
    blocks = []
    if facts.agenda:
        blocks.append(format_markdown_heading(_("Agenda")))
        blocks.append("\n".join(f"{rank}. {title}" for rank, title in enumerate(facts.agenda, start=1)))
    if facts.documents:
        blocks.append(_("Documents provided: {names}.", names=", ".join(facts.documents)))
    return blocks


def build_attendance_blocks(facts: MeetingFacts) -> list[str]:
    """Write the attendance section of the minutes: counts or names, proxies, quorum and online votes."""
    attendance = facts.attendance
    if not attendance.is_recorded and facts.quorum is None:
        return [*facts.online, *_describe_imported_proxies(attendance)]
    blocks = [format_markdown_heading(_("Attendance and quorum"))]
    blocks += _format_attendance_names(attendance) if attendance.lists_names else _format_attendance_counts(attendance)
    if attendance.by_guardian:
        blocks.append(
            _("The members counted as present include {names}.", names=join_formatted_names(attendance.by_guardian))
        )
    if attendance.non_voter_count:
        blocks.append(
            ngettext(
                "One of the members present or represented has no right to vote.",
                "Of the members present or represented, {count} have no right to vote.",
                attendance.non_voter_count,
            )
        )
    if attendance.pouvoirs:
        blocks.append(_("Proxies:"))
        blocks.append(
            "\n".join(
                "- "
                + ngettext(
                    "{holder} holds the proxy {of_names}",
                    "{holder} holds the proxies {of_names}",
                    len(proxies.givers),
                    holder=proxies.holder.text,
                    of_names=format_list([prefix_with_of(giver.text) for giver in proxies.givers]),
                )
                for proxies in attendance.pouvoirs
            )
        )
    blocks += [_format_roll_change(change, _("Before the opening")) for change in attendance.roll_changes]
    if facts.quorum is not None:
        blocks.append(format_opening_quorum(facts.quorum, facts))
    return [
        *blocks,
        *facts.online,
        *_describe_advance_voters_present(attendance),
        *_describe_imported_proxies(attendance),
    ]


def _describe_advance_voters_present(attendance: AttendanceFact) -> list[str]:
    """State how many advance voters also attended, to explain why the counts differ."""
    givers = (giver for proxies in attendance.imported_proxies for giver in proxies.givers)
    others = Counter(attendance.imported_voters) - Counter((*attendance.advance, *givers))
    count = (others & Counter((*attendance.room, *attendance.remote, *attendance.represented))).total()
    sentence = ngettext(
        "One of these voters is counted above among those present or represented.",
        "Of these voters, {count} are counted above among those present or represented.",
        count,
    )
    return [sentence] if count and attendance.advance else []


def _describe_imported_proxies(attendance: AttendanceFact) -> list[str]:
    lines = [
        "- "
        + ngettext(
            "{holder} voted with the proxy {of_names}",
            "{holder} voted with the proxies {of_names}",
            len(proxies.givers),
            holder=proxies.holder.text,
            of_names=format_list([prefix_with_of(giver.text) for giver in proxies.givers]),
        )
        for proxies in attendance.imported_proxies
    ]
    return [_("Proxies used online or by post:"), "\n".join(lines)] if lines else []


def format_external_convocation(sent_on: date | None, channel: Channel | None) -> str:
    """Format the minutes' sentence on a convocation made outside the program.

    No ``channel`` means verbally. Omit ``sent_on`` if the opening already gives the date.
    """
    channel_text = _(VERBAL_CONVOCATION_PHRASE if channel is None else CONVOCATION_CHANNEL_PHRASES[channel])
    if sent_on is None:
        return _("The convocation was made {way}.", way=channel_text)
    return _("The meeting was convened on {date}, {way}.", date=format_date(sent_on), way=channel_text)


def _format_attendance_counts(attendance: AttendanceFact) -> list[str]:
    parts = []
    if attendance.room:
        parts.append(
            ngettext("one member present in the room", "{count} members present in the room", len(attendance.room))
        )
        if attendance.remote:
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
        parts.append(ngettext("one who only voted before", "{count} who only voted before", len(attendance.advance)))
    if attendance.absent:
        parts.append(ngettext("one absent", "{count} absent", len(attendance.absent)))
    if attendance.without_vote and parts:
        parts.append(
            ngettext("one without the right to vote", "{count} without the right to vote", attendance.without_vote)
        )
    sentences = (
        [
            _(
                "At the opening of the sitting there are {figures}, as the attendance sheet shows.",
                figures=format_list(parts),
            )
        ]
        if parts
        else []
    )
    if attendance.guests:
        sentences.append(_("Also attending without a vote: {names}.", names=join_formatted_names(attendance.guests)))
    return sentences


def _format_attendance_names(attendance: AttendanceFact) -> list[str]:
    groups = (
        (attendance.room, pgettext("women", "Present"), pgettext("men", "Present")),
        (attendance.remote, pgettext("women", "Present remotely"), pgettext("men", "Present remotely")),
        (attendance.represented, pgettext("women", "Represented"), pgettext("men", "Represented")),
        (attendance.excused, pgettext("women", "Excused"), pgettext("men", "Excused")),
        (
            attendance.advance,
            pgettext("women", "Voted before the sitting"),
            pgettext("men", "Voted before the sitting"),
        ),
        (attendance.absent, pgettext("women", "Absent"), pgettext("men", "Absent")),
        (attendance.guests, pgettext("women", "Guests"), pgettext("men", "Guests")),
    )
    lines = []
    for people, feminine, masculine in groups:
        if people:
            label = _format_singular_label(people[0], feminine, masculine) if len(people) == 1 else ""
            label = label or (feminine if is_all_women(people) else masculine)
            names = ", ".join(person.text for person in people)
            lines.append("- " + _("**{label}** ({count}): {names}", label=label, count=len(people), names=names))
    return ["\n".join(lines)] if lines else []


def _format_singular_label(person: FormattedName, feminine: str, masculine: str) -> str:
    """Return the singular form of a list's heading, in the person's gender."""
    text = feminine if person.gender is Gender.WOMAN else masculine
    words = text.split(" ")
    words[0] = words[0].removesuffix("s")
    return " ".join(words)


def format_opening_quorum(quorum: QuorumFact, facts: MeetingFacts) -> str:
    """Format the opening quorum's rule and figures, and whether the meeting may deliberate (AG-22, 13.6)."""
    body = format_deciding_committee(facts.kind, facts.body)
    if quorum.threshold is None and facts.rank == 2 and facts.kind in ASSEMBLIES:
        return _(
            "On second convocation, {body} can validly deliberate whatever the number of members there.", body=body
        )
    if facts.is_quorum_unknown:
        return _("No quorum is applied to this sitting.")
    if quorum.threshold is None:
        return _("The statutes ask for no quorum: {body} can validly deliberate.", body=body)
    rule = format_quorum_rule_sentence(quorum)
    breakdown = _format_quorum_breakdown(quorum)
    figures = _(
        "There are {figures}{ways}.", figures=format_quorum_numbers(quorum), ways=f" ({breakdown})" if breakdown else ""
    )
    if quorum.is_in_doubt:
        verdict = add_reason(_("The quorum is reached only if the members on video are counted."), quorum.reason)
    elif not quorum.is_reached and not facts.has_failed:
        verdict = add_reason(_("The quorum is not reached. The meeting is held all the same."), quorum.reason)
    elif quorum.is_reached:
        verdict = _("The quorum being reached, {body} can validly deliberate.", body=body)
    else:
        verdict = format_quorum_failure(quorum, facts)
        return " ".join(part for part in (rule, verdict) if part)
    return " ".join(part for part in (rule, figures, verdict) if part)


def format_quorum_failure(quorum: QuorumFact, facts: MeetingFacts) -> str:
    """State that the quorum was not reached and that a new meeting will be convened (13.6)."""
    text = _(
        "The quorum not being reached ({figures}), {body} cannot validly deliberate.",
        figures=format_quorum_numbers(quorum),
        body=format_deciding_committee(facts.kind, facts.body),
    )
    if facts.kind in ASSEMBLIES:
        return " ".join((text, _("A second assembly will be convened with the same agenda.")))
    return " ".join((text, _("A new meeting will be convened with the same agenda.")))


def _format_quorum_breakdown(quorum: QuorumFact) -> str:
    parts = []
    if quorum.remote or quorum.advance or (quorum.represented and quorum.counts_represented):
        if quorum.room:
            parts.append(_("{count} in the room", count=quorum.room))
        if quorum.remote:
            parts.append(_("{count} remotely", count=quorum.remote))
        if quorum.represented and quorum.counts_represented:
            parts.append(ngettext("{count} represented", "{count} represented", quorum.represented))
        if quorum.advance:
            parts.append(ngettext("{count} voted in advance", "{count} voted in advance", quorum.advance))
    return ", ".join(parts)


def format_suspension(pause: PauseFact) -> str:
    """Format the minutes' sentence on when the meeting was suspended and resumed."""
    if pause.to_at is None:
        return _("The sitting is suspended at {hour}.", hour=format_time(pause.from_at))
    return _(
        "The sitting, suspended at {hour}, resumes at {until}.",
        hour=format_time(pause.from_at),
        until=format_time(pause.to_at),
    )


def build_closing_blocks(facts: MeetingFacts, *, is_done: bool) -> list[str]:
    """Write the closing time and signature formula (13.6); ``is_done`` if the agenda was completed."""
    blocks = []
    if facts.closed_at is not None:
        start = min(filter(None, (facts.starts, facts.opened_at)), default=time.min)
        closed = compute_end_datetime(facts.held_on, start, facts.closed_at)
        day, hour = format_date(closed.date()), format_time(facts.closed_at)
        if facts.closed_at < start:  # The meeting ran past midnight.
            if not is_done:
                blocks.append(_("The sitting is closed on {day} at {hour}.", day=day, hour=hour))
            else:
                blocks.append(
                    _("Nothing being left on the agenda, the sitting is closed on {day} at {hour}.", day=day, hour=hour)
                )
        elif not is_done:
            blocks.append(_("The sitting is closed at {hour}.", hour=hour))
        else:
            blocks.append(_("Nothing being left on the agenda, the sitting is closed at {hour}.", hour=hour))
    woman_chair = facts.signing_chair is not None and facts.signing_chair.gender is Gender.WOMAN
    woman_secretary = facts.signing_secretary is not None and facts.signing_secretary.gender is Gender.WOMAN
    signed = format_list(
        [
            pgettext("woman", "the chair of the sitting")
            if woman_chair
            else pgettext("man", "the chair of the sitting"),
            pgettext("woman", "the secretary") if woman_secretary else pgettext("man", "the secretary"),
        ]
    )
    blocks.append(_("Of all the above these minutes were drawn up, signed by {people}.", people=signed))
    return blocks
