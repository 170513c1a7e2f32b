"""Load short minutes, or propose new ones from the committee's mandates and its last meeting."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, time, timedelta
from typing import Any, NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, document_language
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.association.queries import load_logo
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import CommitteeKind, neutralise_title
from secretariat.features.meetings.decisions.queries import load_earlier_tasks
from secretariat.features.meetings.decisions.text import format_task_line
from secretariat.features.meetings.finished_minutes.content import VersionContent
from secretariat.features.meetings.finished_minutes.queries.former_names import has_association_changed
from secretariat.features.meetings.finished_minutes.queries.last_version import find_last_content
from secretariat.features.meetings.finished_minutes.queries.seals import load_signed_document_rows
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes
from secretariat.features.meetings.offices.statements import load_election_statements
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.queries.meetings import (
    has_short_minutes,
    load_agenda_records,
    load_attendance_records,
    load_meeting_statutes,
    load_minutes_association,
    load_minutes_record,
)
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.queries.proxies import load_proxy_records
from secretariat.features.meetings.queries.quorum import load_counting_detail, load_opening_snapshot
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.presence import ParticipationMode, count_quorum
from secretariat.features.meetings.rules.proxies import MOOT_STATUSES, VALID_PROXY_STATUSES, EvaluatedProxy
from secretariat.features.meetings.rules.quorum import compute_quorum_figures
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState, MinutesState
from secretariat.features.meetings.short_minutes.documents import build_short_minutes_document
from secretariat.features.meetings.short_minutes.rows import (
    FollowedTask,
    ListedPerson,
    MinutesBody,
    ShortMinutes,
    ShortMinutesPage,
)
from secretariat.features.members.models import Party
from secretariat.features.members.queries.merges import resolve_merged_party_id
from secretariat.features.tasks.models import Task

_KINDS = {CommitteeKind.BUREAU: MeetingKind.BUREAU, CommitteeKind.BOARD: MeetingKind.BOARD}
_RECENT = timedelta(days=21)  # a meeting planned within this time is the one that the user comes to write up
_NO_COMMITTEE_ID = 0  # of an unsaved meeting whose committee is not created yet; it matches no record


class _EarlierMeeting(NamedTuple):
    meeting: Meeting
    minutes: MeetingMinutes | None


def load_bodies(session: Session) -> dict[MinutesBody, str]:
    """Load the committees with the title of their meetings, starting with the bureau and the board even if absent."""
    query = select(Committee).where(Committee.kind != CommitteeKind.ASSEMBLY).order_by(Committee.position, Committee.id)
    names = {
        MinutesBody(_KINDS.get(row.kind, MeetingKind.COMMISSION), row.id): row.name for row in session.scalars(query)
    }

    usual_titles = {MeetingKind.BUREAU: _("Meeting of the bureau"), MeetingKind.BOARD: _("Meeting of the board")}
    usual = {}
    for kind, title in usual_titles.items():
        body = next((existing for existing in names if existing.kind is kind), MinutesBody(kind, None))
        usual[body] = title
    return usual | {body: name for body, name in names.items() if body not in usual}


def load_new_page(session: Session, body: MinutesBody | None, day: date) -> ShortMinutesPage:
    """Propose the minutes of a meeting that does not exist yet."""
    bodies = list(load_bodies(session))
    if body is None:
        last_used = select(Meeting.body_id).join(MeetingMinutes, MeetingMinutes.meeting_id == Meeting.id)
        body_id = session.scalar(last_used.where(MeetingMinutes.is_short).order_by(MeetingMinutes.id.desc()).limit(1))
        body = next((other for other in bodies if body_id and other.id == body_id), bodies[0])
    elif body.id is None:
        body = next(other for other in bodies if other.kind is body.kind)

    body_id = body.id or _NO_COMMITTEE_ID
    blank = Meeting(kind=body.kind, body_id=body_id, held_on=day, rank=1, room="", street="", city="")
    return load_page(session, blank)


def find_planned_meeting(session: Session, body: MinutesBody, today: date) -> Meeting | None:
    """Return the committee's recent meeting that still waits for short minutes, or None."""
    query = select(Meeting).where(
        Meeting.body_id == body.id,
        Meeting.held_on.between(today - _RECENT, today),
        Meeting.minutes_state == MinutesState.NONE,
    )
    meetings = session.scalars(query.order_by(Meeting.held_on.desc())).all()
    return next((meeting for meeting in meetings if has_short_minutes(session, meeting)), None)


def load_page(session: Session, meeting: Meeting) -> ShortMinutesPage:
    """Load a meeting's short minutes, proposing what is not stored yet. The meeting may be an unsaved one."""
    is_new = meeting.id is None
    minutes = None if is_new else load_minutes_record(session, meeting.id)
    versions = () if is_new else load_signed_document_rows(session, meeting)
    agenda = [] if is_new else load_agenda_records(session, meeting.id)
    earlier = _load_earlier_meetings(session, meeting)
    mandates = load_meeting_mandates(session, meeting)
    last, last_minutes = earlier[-1] if earlier else (None, None)

    people = _load_or_propose_people(
        session, meeting, mandates, last, is_started=minutes is not None, is_signed=bool(versions)
    )
    proxies = {} if is_new else _load_proxies(session, meeting)
    names = {person.party_id: person.name for person in people}
    people = [_add_holder(session, person, proxies.get(person.party_id), names) for person in people]

    if minutes and versions:
        followed = read_followed_tasks(minutes)
    else:
        followed = _load_followed_tasks(session, meeting, earlier)

    body = MinutesBody(meeting.kind, None if meeting.body_id == _NO_COMMITTEE_ID else meeting.body_id)
    source = last if is_new and last is not None else meeting  # A new meeting takes the hour and place of the last.
    content = ShortMinutes(
        body=body,
        held_on=meeting.held_on,
        starts=source.starts,
        place=format_place(source),
        people=tuple(people),
        followed=followed,
        text=_format_agenda_headings(item.title for item in agenda) if minutes is None else minutes.body,
    )

    bodies = load_bodies(session)
    statutes = load_meeting_statutes(session, meeting)
    bodies.setdefault(body, meeting.title)
    elections = load_election_statements(session, meeting.id)
    page = ShortMinutesPage(
        meeting_id=meeting.id,
        content=content,
        bodies=tuple(bodies.items()),
        title=bodies[body],
        offices={mandate.person_id: mandate.function for mandate in reversed(mandates)},
        quorum=_format_quorum(session, meeting, people, proxies),
        proxies=tuple((names[giver_id], proxy) for giver_id, proxy in proxies.items() if giver_id in names),
        allows_proxies=statutes.sets_proxies or bool(proxies),
        is_started=minutes is not None,
        is_planned=bool(agenda) or meeting.convened_on is not None,
        is_finished=meeting.minutes_state is MinutesState.SEALED,
        versions=versions,
        has_former_identity=bool(versions) and has_association_changed(session, meeting.id),
        elections=tuple(elections.values()),
        lists_only_officers=_is_board_of_officers(meeting, mandates) and not earlier,
        election_id=next(iter(elections), None),
        previous_text=last_minutes.body if last_minutes else "",
    )

    # Finished minutes are shown from their version, which cannot change unnoticed as the tables could.
    finished = find_last_content(session, meeting.id) if page.is_finished else None
    if finished is None or finished.notes is None:
        return page
    return replace(
        page,
        content=read_finished_notes(finished, body),
        quorum=finished.notes["quorum"],
        elections=tuple(finished.notes["elections"]),
    )


def _load_or_propose_people(
    session: Session,
    meeting: Meeting,
    mandates: list[MandateRow],
    last: Meeting | None,
    *,
    is_started: bool,
    is_signed: bool,
) -> list[ListedPerson]:
    people = [] if meeting.id is None else _load_attendance(session, meeting)
    has_only_guests = all(person.is_guest for person in people)
    if not is_started or (has_only_guests and not is_signed):
        return _propose_people(session, people, mandates, last)
    return people


def _format_agenda_headings(titles: Iterable[str]) -> str:
    return "\n".join(f"## {rank}. {escape_markdown_inline(title)}\n" for rank, title in enumerate(titles, start=1))


def _is_board_of_officers(meeting: Meeting, mandates: Iterable[MandateRow]) -> bool:
    return meeting.kind is MeetingKind.BOARD and {mandate.body_kind for mandate in mandates} == {CommitteeKind.BUREAU}


@document_language()
def load_short_minutes_document(
    session: Session, page: ShortMinutesPage, signed_on: date | None = None
) -> MinutesContent:
    association = load_minutes_association(session, page.meeting_id)
    return build_short_minutes_document(page, association, load_logo(session), signed_on)


def format_place(meeting: Meeting) -> str:
    return ", ".join(part for part in (meeting.room, meeting.street, meeting.city) if part)


def _load_earlier_meetings(session: Session, meeting: Meeting) -> list[_EarlierMeeting]:
    """Load the committee's meetings before this one with their minutes, oldest first."""
    query = (
        select(Meeting, MeetingMinutes)
        .outerjoin(MeetingMinutes, MeetingMinutes.meeting_id == Meeting.id)
        .where(Meeting.body_id == meeting.body_id, Meeting.held_on <= meeting.held_on)
        .where(Meeting.state != MeetingState.CANCELLED, Meeting.kind.not_in(ASSEMBLIES))
        .order_by(Meeting.held_on, Meeting.id)
    )
    return [
        _EarlierMeeting(other, minutes)
        for other, minutes in session.execute(query)
        if meeting.id is None or (other.held_on, other.id) < (meeting.held_on, meeting.id)
    ]


def _load_attendance(session: Session, meeting: Meeting) -> list[ListedPerson]:
    return [
        ListedPerson(
            name=row.name,
            party_id=row.party_id,
            title=row.title,
            is_guest=not row.votes,
            presence=row.presence,
            represented_by=row.represented_by,
        )
        for row in load_attendance_records(session, meeting.id)
    ]


def _load_proxies(session: Session, meeting: Meeting) -> dict[int | None, EvaluatedProxy]:
    """Load by giver the proxies that are still relied on, valid or not."""
    if not load_proxy_records(session, meeting.id):
        return {}
    opening = load_opening_snapshot(session, meeting, load_counting_detail(session, meeting, meeting.held_on))
    return {proxy.giver_id: proxy for proxy in opening.evaluated_proxies if proxy.standing not in MOOT_STATUSES}


def _add_holder(
    session: Session, person: ListedPerson, proxy: EvaluatedProxy | None, names: Mapping[int | None, str]
) -> ListedPerson:
    """Show the holder that was chosen, even if the proxy is void."""
    if proxy is None or proxy.holder_id is None:
        return person
    name = names.get(proxy.holder_id) or session.get_one(Party, proxy.holder_id).name
    return replace(person, presence=AttendanceStatus.REPRESENTED, represented_by=name)


def _propose_people(
    session: Session, recorded: Sequence[ListedPerson], mandates: Sequence[MandateRow], last: Meeting | None
) -> list[ListedPerson]:
    """List the sitting members, or else the people of the last meeting, as present unless recorded otherwise."""
    expected = [
        ListedPerson(
            name=mandate.person,
            party_id=mandate.person_id,
            title=neutralise_title(mandate.title, session.get_one(Party, mandate.person_id).civility),
        )
        for mandate in mandates
    ]
    if not expected and last is not None and not recorded:
        expected = [
            replace(
                person,
                party_id=resolve_merged_party_id(session, person.party_id) if person.party_id else None,
                presence=AttendanceStatus.PRESENT,
                represented_by="",
            )
            for person in _load_attendance(session, last)
        ]

    people: dict[int | str, ListedPerson] = {}
    for person in expected:
        people.setdefault(person.key, person)
    for person in recorded:
        member = people.get(person.key, person)
        people[person.key] = replace(member, presence=person.presence, represented_by=person.represented_by)
    return list(people.values())


def read_followed_tasks(minutes: MeetingMinutes) -> tuple[FollowedTask, ...]:
    """Return the earlier to-dos as they stood when these minutes were last saved."""
    return _parse_followed_tasks((minutes.links or {}).get("followed", ()))


def _parse_followed_tasks(stored: Iterable[Sequence[Any]]) -> tuple[FollowedTask, ...]:
    return tuple(
        FollowedTask(id=id_, text=text, since=date.fromisoformat(since), is_done=is_done)
        for id_, text, since, is_done in stored
    )


def _load_followed_tasks(
    session: Session, meeting: Meeting, earlier: Sequence[_EarlierMeeting]
) -> tuple[FollowedTask, ...]:
    """Load the to-dos of earlier meetings, until one of them has reported them as done."""
    reported: set[int] = set()
    for _meeting, minutes in earlier:
        if minutes:
            reported.update(task.id for task in read_followed_tasks(minutes) if task.is_done)
    last_held_on = earlier[-1].meeting.held_on if earlier else date.min

    def is_settled(task: Task) -> bool:
        if task.done_at is None:
            return False
        # Formal minutes tick nothing, so the task of a decision may have been done long ago and never reported.
        return task.id in reported or (task.decision_id is not None and task.done_at.date() < last_held_on)

    return tuple(
        FollowedTask(id=task.id, text=format_task_line(task), since=since, is_done=task.done_at is not None)
        for task, since in load_earlier_tasks(session, meeting)
        if not is_settled(task)
    )


def _format_quorum(
    session: Session, meeting: Meeting, people: Sequence[ListedPerson], proxies: Mapping[int | None, EvaluatedProxy]
) -> str:
    members = [person for person in people if not person.is_guest]
    figures = compute_quorum_figures(build_roll_entries(members), load_meeting_statutes(session, meeting))
    if figures.threshold is None or not members:
        return ""

    by_id = {person.party_id: person for person in members if person.party_id is not None}
    present = {party_id: ParticipationMode.ROOM for party_id, person in by_id.items() if person.is_present}
    holders = {proxy.giver_id: proxy.holder_id for proxy in proxies.values() if proxy.standing in VALID_PROXY_STATUSES}
    count = count_quorum(figures, dict.fromkeys(by_id, 1), present, holders)

    values = {"counted": count.counted, "base": count.base, "needed": count.threshold}
    if count.is_reached:
        return _("The quorum is reached: {counted} of {base} ({needed} required).", **values)
    return _("The quorum is not reached: {counted} of {base} ({needed} required).", **values)


def build_roll_entries(people: Sequence[ListedPerson]) -> list[RollEntry]:
    """Build the list of the committee's members, without the guests."""
    return [
        RollEntry(
            membership_id=None,
            party_id=person.party_id,
            number="",
            name=person.name,
            sort_key=f"{rank:03d}",
            representative="",
            college=person.title,
            votes=1,
            may_vote=True,
        )
        for rank, person in enumerate(people)
        if person.party_id is not None and not person.is_guest
    ]


def build_notes_to_seal(session: Session, meeting: Meeting, page: ShortMinutesPage) -> dict[str, Any]:
    """Return, as plain values, what stored short minutes hold besides their text. The keys are a file format."""
    return {
        "starts": meeting.starts.isoformat() if meeting.starts else None,
        "place": format_place(meeting),
        "people": [
            {
                "party_id": person.party_id,
                "name": person.name,
                "title": person.title,
                "is_guest": person.is_guest,
                "presence": person.presence.value,
                "represented_by": person.represented_by,
            }
            for person in _load_attendance(session, meeting)
        ],
        "quorum": page.quorum,
        "followed": [[task.id, task.text, task.since.isoformat(), task.is_done] for task in page.content.followed],
        "elections": list(page.elections),
    }


def read_finished_notes(content: VersionContent, body: MinutesBody) -> ShortMinutes:
    """Return short minutes as one of their versions has them."""
    notes = content.notes
    assert notes is not None
    people = tuple(
        ListedPerson(
            name=person["name"],
            party_id=person["party_id"],
            title=person["title"],
            is_guest=person["is_guest"],
            presence=AttendanceStatus(person["presence"]),
            represented_by=person["represented_by"],
        )
        for person in notes["people"]
    )

    return ShortMinutes(
        body=body,
        held_on=date.fromisoformat(content.record["meeting"]["date"]),
        starts=time.fromisoformat(notes["starts"]) if notes["starts"] else None,
        place=notes["place"],
        people=people,
        followed=_parse_followed_tasks(notes["followed"]),
        text=content.record["minutes"]["text"],
    )
