"""What was recorded of a meeting, gathered for its minutes."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, timedelta

from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.printing import seat_line
from secretariat.association.rules import ASSEMBLIES, Statutes
from secretariat.association.rules.statutes import in_force, resolve
from secretariat.base.fields import made_from
from secretariat.mailing.records import Mailing, Message
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.decisions import reads as decision_reads
from secretariat.meetings.reads.convocations import convocations
from secretariat.meetings.records import Annex, Attendance, Meeting
from secretariat.meetings.rules import MeetingState, Presence, QuorumFigures
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.sitting.rules import Mode, Moment
from secretariat.meetings.voting.reads import cast_in_files, voted_in_advance, with_advance
from secretariat.meetings.voting.reads.online import online_sentences, voted_after
from secretariat.meetings.writing.reads.naming import Names, family_key, presenter_text
from secretariat.meetings.writing.reads.timeline import Timeline
from secretariat.meetings.writing.reads.votes import Votes
from secretariat.meetings.writing.rules.facts import (
    AnnexFact,
    AttendanceFact,
    DecisionFact,
    ItemFact,
    MeetingFacts,
    NoteFact,
    PauseFact,
    Pouvoirs,
    QuorumFact,
)
from secretariat.meetings.writing.rules.people import Named, to
from secretariat.members.rules import Channel
from secretariat.store.statements import records_with


def meeting_facts(session: Session, meeting: Meeting, *, now: datetime, today: date) -> MeetingFacts:
    """Everything the minutes of a meeting tell; figures of proclaimed votes are those that were kept."""
    association = association_reads.association_sheet(session)
    sheet = sitting_reads.sitting_sheet(session, meeting, now=now, today=today, reads_codes=False)
    sheet = with_advance(session, sheet)
    names = Names(session, sheet)
    timeline = Timeline(sheet, names)
    minutes = meeting_reads.minutes_row(session, meeting.id)
    later = voted_after(session, meeting.id, sheet.opened_at)
    at_first = replace(sheet, advance=sheet.advance - later)
    opening = at_first.moment(sheet.opened_at) if sheet.opened_at is not None and sheet.movements else None
    attended = list(meeting_reads.attendance_records(session, meeting.id))
    quorum = count_quorum(sheet.figures, sheet.statutes, opening, attended)
    votes = Votes(session, meeting, sheet, names, timeline, quorum)
    since, until = sheet.opened_at or now, sheet.closed_at or now
    instants = {note.id: note.at if since <= note.at <= until else None for note in sheet.notes}

    def notes(place: int | None) -> tuple[NoteFact, ...]:
        return tuple(
            NoteFact(id=note.id, text=note.text, instant=instants[note.id])
            for note in sheet.notes
            if note.agenda_item_id == place and note.text
        )

    items = tuple(
        ItemFact(
            id=row.id,
            number=row.position,
            title=row.title,
            presenter=presenter_text(names, row.presenter),
            is_late=row.is_late and meeting.convened_on is not None,
            told_on=row.told_on,
            last_sending_on=sheet.meeting.sending.adding_until,
            part=part,
            notes=notes(row.id),
            resolutions=votes.resolutions_of(row.id),
            elections=votes.elections_of(row.id),
        )
        for row, part in zip(
            sheet.meeting.agenda,
            [item.part for item in meeting_reads.agenda_records(session, meeting.id)],
            strict=True,
        )
    )
    days, channels = _convocations(session, meeting)
    first, last = sheet.officers[0], sheet.officers[-1]
    has_successor = len(sheet.officers) > 1
    # Whoever the saved minutes name signs them: that tells who presided when nobody took over.
    typed_chair = names.typed(first.chaired_by or ("" if has_successor else minutes.chaired_by))
    has_failed = meeting.state is MeetingState.QUORUM_FAILED
    attendance = _attendance(sheet, names, opening, attended, voted_in_advance(session, meeting.id) - later)
    return made_from(
        MeetingFacts,
        meeting,
        association=association.name,
        seat=seat_line(association) if association.street or association.locality else to(association.city),
        body=sheet.meeting.body,
        place=sheet.meeting.place,
        is_remote_possible=bool(meeting.video_link),
        failed_on=meeting_reads.failed_on(session, meeting),
        convened_on=days,
        last_sending_on=None if sheet.meeting.sending.is_advised else sheet.meeting.sending.last_on,
        channels=channels,
        documents=sheet.meeting.provided,
        agenda=tuple(item.title for item in sheet.meeting.agenda),
        opened_at=timeline.local(sheet.opened_at) if sheet.opened_at else None,
        closed_at=timeline.local(sheet.closed_at) if sheet.closed_at else meeting.ends if attended else None,
        chair=typed_chair or names.chair(first),
        secretary=names.typed(first.secretary or last.secretary or minutes.secretary),
        tellers=", ".join(who.text for each in sheet.tellers.split(", ") if (who := names.typed(each))),
        attendance=_with_files(attendance, names, cast_in_files(session, meeting.id)),
        online=online_sentences(session, meeting, sheet.closed_at),
        quorum=quorum,
        is_quorum_unknown=sheet.figures.threshold is None and not _asks_no_quorum(session, meeting),
        has_failed=has_failed,
        notes=notes(None),
        items=items,
        loose=_loose(votes),
        pauses=tuple(
            PauseFact(
                id=each.id,
                instant=each.from_at,
                from_at=timeline.local(each.from_at),
                to_at=timeline.local(each.to_at) if each.to_at else None,
            )
            for each in sheet.pauses
        ),
        last_movements=timeline.until(sheet.closed_at, is_vote=False),
        decisions=tuple(
            made_from(DecisionFact, row)
            for row in sorted(
                decision_reads.decision_rows(session, today, meeting_id=meeting.id), key=lambda row: row.reference
            )
        ),
        last_chair=names.chair(last) if has_successor else None,
        last_secretary=names.typed(last.secretary) if has_successor else None,
        annexes=annexes(session, meeting.id),
    )


def annexes(session: Session, meeting_id: int) -> tuple[AnnexFact, ...]:
    """The files that go with the minutes of a meeting, in their order."""
    found = records_with(session, Annex.meeting_id, meeting_id)
    return tuple(made_from(AnnexFact, each, number=number) for number, each in enumerate(found, start=1))


def _loose(votes: Votes) -> ItemFact | None:
    """Resolutions and elections outside the agenda, after its items."""
    resolutions, elections = votes.resolutions_of(None), votes.elections_of(None)
    if not resolutions and not elections:
        return None
    return ItemFact(number=0, title=votes.loose_title(), resolutions=resolutions, elections=elections)


def _asks_no_quorum(session: Session, meeting: Meeting) -> bool:
    """Whether somebody said so of the statutes: a question that was never answered is no silence of theirs.

    A quorum that begins on the day of a meeting which sat without any was voted there.
    """
    recorded = association_reads.statute_rows(session)
    return any(
        "quorum" in in_force(recorded, meeting.kind, day) and resolve(recorded, meeting.kind, day).quorum is None
        for day in (meeting.held_on, meeting.held_on - timedelta(days=1))
    )


def count_quorum(
    figures: QuorumFigures, statutes: Statutes, opening: Moment | None, attended: Iterable[Attendance]
) -> QuorumFact | None:
    """Return the quorum of the opening or, without one, of the attendance list; None if that list counts nobody."""
    common = made_from(QuorumFact, figures, room=0, remote=0, represented=0, counted=0, is_reached=False)
    if opening is not None:
        found = opening.quorum
        return replace(
            common,
            room=found.room,
            remote=found.remote,
            represented=found.represented,
            advance=found.advance,
            counted=found.counted,
            is_reached=found.is_reached,
        )
    weights = dict.fromkeys(Presence, 0)
    for row in attended:
        weights[row.presence] += figures.weigh(row.party_id, row.votes)
    if not any(weights[each] for each in (Presence.PRESENT, Presence.REMOTE, Presence.REPRESENTED)):
        return None
    counted = weights[Presence.PRESENT]
    counted += weights[Presence.REMOTE] if statutes.quorum_counts_remote else 0
    counted += weights[Presence.REPRESENTED] if statutes.quorum_counts_represented else 0
    return replace(
        common,
        room=weights[Presence.PRESENT],
        remote=weights[Presence.REMOTE],
        represented=weights[Presence.REPRESENTED],
        counted=counted,
        is_reached=figures.threshold is None or counted >= figures.threshold,
    )


def _attendance(
    sheet: SittingSheet,
    names: Names,
    opening: Moment | None,
    attended: Iterable[Attendance],
    in_advance: frozenset[int],
) -> AttendanceFact:
    lists_names = sheet.meeting.kind not in ASSEMBLIES
    rows = list(attended)
    members = {each.party_id for each in sheet.electors if sheet.is_counted(each)}

    def of(*presences: Presence) -> list[int]:
        return [row.party_id for row in rows if row.presence in presences and row.party_id in members]

    others = [
        row for row in rows if row.party_id not in members and row.presence in (Presence.PRESENT, Presence.REMOTE)
    ]
    came = {row.party_id for row in sheet.movements}
    typed = [row for row in others if lists_names or row.party_id not in came]
    guests = tuple(Named(text=", ".join(filter(None, (row.name, row.title, row.organisation)))) for row in typed)
    at_door = came.intersection(row.party_id for row in others).union(
        opening.guests.keys() - members if opening else ()
    )
    guests += names.all_of(at_door.difference(row.party_id for row in typed))
    if opening is None:
        room, remote = of(Presence.PRESENT), of(Presence.REMOTE)
        represented, pouvoirs = of(Presence.REPRESENTED), _typed_pouvoirs(rows, names)
    else:
        room = [each for each, mode in opening.all_present.items() if mode is Mode.ROOM]
        remote = [each for each, mode in opening.all_present.items() if mode is Mode.REMOTE]
        represented = list(opening.all_represented)
        pouvoirs = tuple(
            Pouvoirs(
                holder=names.of(holder),
                givers=names.all_of(giver for giver in represented if opening.all_represented[giver] == holder),
            )
            for holder in names.ordered(set(opening.all_represented.values()))
        )
    excused = of(Presence.EXCUSED)
    there = {*room, *remote, *represented}
    advance = (in_advance & members) - there
    excused = [each for each in excused if each not in there | advance]
    absent = members - there - advance - set(excused)
    return AttendanceFact(
        room=names.all_of(room),
        remote=names.all_of(remote),
        represented=names.all_of(represented),
        excused=names.all_of(excused),
        advance=names.all_of(advance),
        absent=names.all_of(absent),
        guests=guests,
        pouvoirs=pouvoirs,
        lists_names=lists_names,
        without_vote=0
        if sheet.figures.counts_votes or sheet.non_voter_ids
        else sheet.figures.base - sheet.figures.voter_count,
        non_voter_count=len(there & sheet.non_voter_ids),
    )


def _with_files(attendance: AttendanceFact, names: Names, cast: set[tuple[int, int]]) -> AttendanceFact:
    """With the voters of the files, each given with who cast their votes."""
    held: dict[int, list[int]] = {}
    for party_id, by in cast:
        if party_id != by:
            held.setdefault(by, []).append(party_id)
    pouvoirs = tuple(Pouvoirs(holder=names.of(by), givers=names.all_of(held[by])) for by in names.ordered(held))
    return replace(attendance, voters_ahead=names.all_of({party_id for party_id, _by in cast}), pouvoirs_ahead=pouvoirs)


def _typed_pouvoirs(rows: Iterable[Attendance], names: Names) -> tuple[Pouvoirs, ...]:
    """Of meetings whose attendance was typed afterwards: holders by the name that was written."""
    held: dict[str, list[int]] = {}
    for row in rows:
        if row.presence is Presence.REPRESENTED and row.represented_by and row.party_id is not None:
            held.setdefault(row.represented_by, []).append(row.party_id)
    return tuple(
        Pouvoirs(holder=names.typed(holder) or Named(text=holder), givers=names.all_of(givers))
        for holder, givers in sorted(held.items(), key=lambda each: family_key(each[0]))
    )


def _convocations(session: Session, meeting: Meeting) -> tuple[tuple[date, ...], tuple[Channel, ...]]:
    """The days on which convocations were said to have left, and how; the day of convening when none was made here."""
    query = convocations(meeting.id, Message.sent_on, Message.channel).where(
        Mailing.is_erratum.is_(False), Message.sent_on.is_not(None)
    )
    found = list(session.execute(query))
    days = sorted({sent_on for sent_on, _channel in found})
    if not days and meeting.convened_on is not None:
        days = [meeting.convened_on]
    used = {channel for _sent_on, channel in found}
    return tuple(days), tuple(channel for channel in Channel if channel in used)
