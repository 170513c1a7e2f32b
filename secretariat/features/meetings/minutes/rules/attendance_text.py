"""Write the attendance section of the minutes: who was there, the proxies and the votes cast in advance."""

from __future__ import annotations

from collections import Counter

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.meetings.minutes.rules.meeting_facts import AttendanceFact, MeetingFacts
from secretariat.features.meetings.minutes.rules.movement_text import format_proxy_givers, format_roll_change
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.minutes.rules.quorum_text import format_opening_quorum
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.text.meeting_phrases import format_vote_count, join_clauses
from secretariat.features.meetings.text.name_formatting import (
    FormattedName,
    is_all_women,
    join_formatted_names,
    prefix_with_of,
)
from secretariat.features.members.rules.members import Gender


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
    blocks += [format_roll_change(change, _("Before the opening")) for change in attendance.roll_changes]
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
            of_names=format_proxy_givers(proxies.givers),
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
