"""Write the sentences of the minutes on who attended, who came late and who left early."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.minutes.rules.meeting_facts import AttendanceFact, MeetingFacts, MovementFact
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.text.meeting_phrases import format_vote_count, join_clauses
from secretariat.features.meetings.text.name_formatting import (
    FormattedName,
    is_all_women,
    join_formatted_names,
    prefix_with_of,
)
from secretariat.features.meetings.text.quorum import list_absent_voter_sentences


def list_attendance_paragraphs(facts: MeetingFacts) -> list[dict[str, str]]:
    """Write the attendance as paragraphs of keyed sentences: a committee's by name, an assembly's in figures."""
    attendance = facts.attendance
    if not attendance.is_recorded:
        return []

    overruled = join_sentences(*(_format_overruled_proxy(*proxy) for proxy in attendance.overruled_proxies))
    online = join_sentences(*list_absent_voter_sentences(len(attendance.online), len(attendance.postal)))
    if facts.kind not in ASSEMBLIES:
        return [{"attendance": _format_names(attendance)}, {"overruled": overruled}]

    sentences = {"attendance": format_attendance_counts(attendance)}
    if attendance.child_count:
        sentences["minors"] = ngettext(
            "The members present include one minor represented by a parent or guardian.",
            "The members present include {count} minors represented by a parent or guardian.",
            attendance.child_count,
        )
    if attendance.non_voter_count:
        sentences["non_voters"] = ngettext(
            "One of the members present or represented has no right to vote.",
            "Of the members present or represented, {count} have no right to vote.",
            attendance.non_voter_count,
        )
    sentences["online"] = online
    if attendance.guests:
        guests = format_list([guest.text_with_office for guest in attendance.guests])
        sentences["guests"] = ngettext(
            "Guest attending without a vote: {names}.",
            "Guests attending without a vote: {names}.",
            len(attendance.guests),
            names=guests,
        )
    if excused := [guest.text_with_office for guest in attendance.excused_guests]:
        sentences["excused_guests"] = ngettext(
            "Excused guest: {names}.", "Excused guests: {names}.", len(excused), names=format_list(excused)
        )

    names = _format_names(replace(attendance, guests=())) if facts.lists_attendees else ""
    return [sentences, {"names": names}, {"overruled": overruled}]


def _format_overruled_proxy(giver: FormattedName, defect: str) -> str:
    return _(
        "The proxy {of_name} is counted despite an irregularity ({defect}).",
        of_name=prefix_with_of(giver.text),
        defect=defect,
    )


def format_attendance_counts(attendance: AttendanceFact) -> str:
    """State how many members were present, represented and excused; empty if nobody was entered."""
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
    return _("Attendance: {figures}.", figures=format_list(parts)) if parts else ""


def _format_names(attendance: AttendanceFact) -> str:
    """List the names under each way of attending. If no member is present, the guests are the people present."""
    has_members = bool(attendance.room or attendance.remote)
    represented = _add_holders(attendance.represented)
    groups = (
        (
            attendance.room if has_members else attendance.guests,
            pgettext("women", "Present"),
            pgettext("men", "Present"),
        ),
        (attendance.remote, pgettext("women", "Present remotely"), pgettext("men", "Present remotely")),
        (represented, pgettext("women", "Represented"), pgettext("men", "Represented")),
        (attendance.excused, pgettext("women", "Excused"), pgettext("men", "Excused")),
        (attendance.absent, pgettext("women", "Absent"), pgettext("men", "Absent")),
        (attendance.guests if has_members else (), pgettext("women", "Guests"), pgettext("men", "Guests")),
    )

    paragraphs = []
    for people, feminine, masculine in groups:
        label = feminine if is_all_women(people) else masculine
        paragraphs.append(_format_group(re.sub(r"^(\w+)s\b", r"\1", label) if len(people) == 1 else label, people))
    paragraphs.append(_format_group(_("Online vote"), _add_holders(attendance.online)))
    paragraphs.append(_format_group(_("Postal vote"), _add_holders(attendance.postal)))
    return "\n\n".join(filter(None, paragraphs))


def _format_group(label: str, people: Sequence[FormattedName]) -> str:
    names = ", ".join(person.text_with_office for person in people)
    return _("**{label}** ({count}): {names}", label=label, count=len(people), names=names) if people else ""


def _add_holders(proxies: Iterable[tuple[FormattedName, FormattedName | None]]) -> list[FormattedName]:
    """Return the givers, each with the holder of her proxy in one pair of brackets."""
    givers = []
    for giver, holder in proxies:
        name = re.sub(r" \(([^()]*)\)$", r", \1", holder.text) if holder else ""
        givers.append(replace(giver, office=name and _("proxy to {name}", name=name)))
    return givers


def format_movement(fact: MovementFact) -> str:
    """State who came and who left between two votes, and what became of the proxies."""
    clauses = []
    if fact.arrived:
        clauses.append(
            ngettext("{names} arrives", "{names} arrive", len(fact.arrived), names=join_formatted_names(fact.arrived))
        )
    if names := [name.text for name, holder in fact.left if holder is None]:
        clauses.append(ngettext("{names} leaves", "{names} leave", len(names), names=format_list(names)))
    for name, holder in fact.left:
        if holder is not None:
            clauses.append(_("{name} leaves and gives a proxy to {holder}", name=name.text, holder=holder.text))
    for givers, holder in fact.proxies:
        of_givers = format_list([prefix_with_of(giver.text) for giver in givers])
        if holder is None:
            clause = ngettext(
                "the proxy {of_names} no longer counts",
                "the proxies {of_names} no longer count",
                len(givers),
                of_names=of_givers,
            )
        else:
            clause = ngettext(
                "{holder} now carries the proxy {of_names}",
                "{holder} now carries the proxies {of_names}",
                len(givers),
                holder=holder.text,
                of_names=of_givers,
            )
        clauses.append(clause)

    if fact.after:
        return _("After the vote “{title}”, {events}.", title=fact.after, events=join_clauses(clauses))
    return _("After the opening, {events}.", events=join_clauses(clauses))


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
