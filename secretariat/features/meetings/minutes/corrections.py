"""Record the state from which a correction of finished minutes starts, and return to it."""

from __future__ import annotations

from dataclasses import asdict, replace
from datetime import time
from hashlib import sha256

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative, obtains_consent
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.queries import load_association_detail
from secretariat.features.meetings.minutes.documents.earlier_minutes import (
    ALL_OPENING_SENTENCES,
    WrittenVote,
    convert_printed_text,
    convert_written_text,
    has_written_opening,
    list_written_sentences,
)
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes
from secretariat.features.meetings.minutes.mutations import store_text
from secretariat.features.meetings.minutes.queries.former_names import load_association_of_the_day
from secretariat.features.meetings.minutes.queries.last_version import find_last_content, load_errata_paragraphs
from secretariat.features.meetings.minutes.queries.minutes import load_annexes
from secretariat.features.meetings.minutes.queries.record_to_seal import load_record_to_seal
from secretariat.features.meetings.minutes.queries.vote_facts import load_votes
from secretariat.features.meetings.minutes.rules.hash_chain import to_canonical_json
from secretariat.features.meetings.minutes.rules.version_content import VersionContent, matches_sealed
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes, Roll, RollLine
from secretariat.features.meetings.models.voting import Election, Recusal, Resolution
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_attendance_records
from secretariat.features.meetings.rules.association_identity import AssociationIdentity
from secretariat.features.meetings.rules.minutes_text import join_paragraphs
from secretariat.features.meetings.rules.states import MinutesKind, MinutesState
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.queries.elections import SHARING_KEY, load_board_seats, load_candidates


def begin_correction(unit: WriteUnit, meeting: Meeting, minutes: MeetingMinutes) -> None:
    """Make finished minutes a draft, and record the state from which their correction starts."""
    session = unit.session
    content = find_last_content(session, meeting.id)
    if content is None:
        _confirm_unlocking()

    minutes.correction_hash = _hash_records(session, meeting)
    settle_association_identity(session, minutes)
    meeting.minutes_state = MinutesState.DRAFT

    if content is not None:
        _restore_sealed_values(minutes, content)
    if content is None or (content.printed is None and content.draft is not None):
        _convert_written_text(unit, meeting, minutes)
    elif content.printed is not None and content.draft is not None:
        printed = QuotableMinutes.from_json(content.printed, None)
        keys = _load_printed_vote_keys(session, meeting, content)
        annexes = load_annexes(session, meeting.id)
        minutes.body = convert_printed_text(printed, content.draft, keys, annexes, meeting.starts)
        minutes.left_out = list_written_sentences(content.draft) or None


def _confirm_unlocking() -> None:
    """Ask before correcting minutes that have no archived version to return to."""
    question = ActionQuestion(
        title=_("Correct these minutes?"),
        text=_(
            "No PDF of these minutes was archived, so this correction cannot be discarded. The signed text stays in "
            "“Kept from an earlier version”."
        ),
        proposed=_("Correct"),
        alternative=_("Do not correct"),
        needs_consent=True,
    )
    if not obtains_consent(question):
        raise UserError(N_("The minutes were not changed."))


def _convert_written_text(unit: WriteUnit, meeting: Meeting, minutes: MeetingMinutes) -> None:
    """Make the text of a page from minutes that were stored only as they were printed."""
    session = unit.session
    titles = {item.id: item.title for item in load_agenda_records(session, meeting.id)}
    votes = [
        WrittenVote(
            key=key,
            item=titles.get(vote.agenda_item_id or 0, ""),
            number=vote.number if isinstance(vote, Resolution) else None,
            text=vote.text if isinstance(vote, Resolution) else "",
        )
        for key, vote in load_votes(session, meeting).items()
    ]

    if has_written_opening(minutes.body):
        minutes.left_out = list(ALL_OPENING_SENTENCES)
    text = convert_written_text(minutes.body, votes)
    minutes.body = join_paragraphs((text.strip(), *load_errata_paragraphs(session, meeting.id)))
    unit.notices.append(_("These minutes come from an earlier version. Read the whole text again before finishing."))


def _load_printed_vote_keys(session: Session, meeting: Meeting, content: VersionContent) -> dict[int | str, str]:
    """Load the key of each vote that was printed as a resolution by its number, and of each election by itself."""
    slate_numbers = {election_id: number for number, election_id in content.slates.items()}
    keys: dict[int | str, str] = {}
    for key, vote in load_votes(session, meeting).items():
        if isinstance(vote, Resolution):
            keys[vote.number] = key
        elif vote.kind is ElectionKind.TOGETHER and vote.id in slate_numbers:
            keys[slate_numbers[vote.id]] = key
        elif vote.is_closed:
            keys[key] = key
    return keys


def restore_last_version(unit: WriteUnit, meeting: Meeting, minutes: MeetingMinutes, content: VersionContent) -> None:
    """Give minutes the text of their last version, with the decisions and tasks of its lines, and lock them."""
    # The lines of minutes that were finished before the page existed made no decision or task.
    store_text(unit, meeting, minutes, content.record["minutes"]["text"] if content.draft is None else "")
    _restore_sealed_values(minutes, content)
    end_correction(minutes)
    meeting.minutes_state = MinutesState.SEALED


def _restore_sealed_values(minutes: MeetingMinutes, content: VersionContent) -> None:
    sealed = content.record["minutes"]
    minutes.body = sealed["text"]
    minutes.chaired_by = sealed.get("chair", "")
    minutes.secretary = sealed.get("secretary", "")
    minutes.left_out = sealed.get("left_out") or None
    minutes.scrutineers = sealed.get("scrutineers", "")
    minutes.closes = time.fromisoformat(sealed["closing_hour"]) if sealed.get("closing_hour") else None
    minutes.lists_agenda = sealed.get("lists_agenda", False)
    minutes.kind = MinutesKind(content.kind)


def end_correction(minutes: MeetingMinutes) -> None:
    """Clear what ``begin_correction`` recorded."""
    minutes.correction_hash = None
    minutes.correction_identity = None


def has_changed_records(session: Session, meeting: Meeting, minutes: MeetingMinutes) -> bool:
    """Return whether a correction has changed more than the text and those who sign it so far."""
    if minutes.correction_hash is not None:
        return minutes.correction_hash != _hash_records(session, meeting)

    # The upgrade clears the hash of a correction that was under way.
    content = find_last_content(session, meeting.id)
    sealed = {part: values for part, values in content.record.items() if part != "minutes"} if content else {}
    return not matches_sealed(sealed, load_record_to_seal(session, meeting))


def _hash_records(session: Session, meeting: Meeting) -> str:
    """Hash what the minutes state apart from their text. Like a seal, it depends on no name of a column."""
    attendance = [
        [row.name, row.presence.value, row.represented_by, row.arrived_after or "", row.left_after or ""]
        for row in load_attendance_records(session, meeting.id)
    ]
    roll = select(RollLine.votes).join(Roll).where(Roll.meeting_id == meeting.id)
    records = load_record_to_seal(session, meeting) | {
        "minutes": None,
        "attendance": sorted(attendance),
        "votes": [_describe_vote(session, vote) for _key, vote in sorted(load_votes(session, meeting).items())],
        "roll": sorted(session.scalars(roll)),
        "totals": meeting.attendance_totals,
        "convocation": [str(meeting.convened_on), meeting.convocation_channel],
        "venue": [str(meeting.starts), meeting.room, meeting.street, meeting.city],
    }
    electors = load_attendance_list(session, meeting, meeting.held_on).electors.values()
    if delegates := [[elector.name, elector.delegate] for elector in electors if elector.delegate]:
        records["delegates"] = delegates
    return sha256(to_canonical_json(records).encode()).hexdigest()


def _describe_vote(session: Session, vote: Resolution | Election) -> list[object]:
    """Describe what a seal leaves out: the rule and the voters of a resolution, or the mandates of an election."""
    if isinstance(vote, Resolution):
        recusals = sorted(row.reason for row in load_records_by(session, Recusal.resolution_id, vote.id))
        recusals += [vote.recused_proxy_votes] if vote.recused_proxy_votes else []
        return [vote.attendance_totals, vote.base.value, vote.fraction, vote.is_strict, vote.explanation, recusals]

    candidates = [
        [row.organisation, row.replaces_offices, row.is_newcomer] for row in load_candidates(session, vote.id)
    ]
    term = [str(vote.mandate_ends_on), vote.ends_at_next_assembly, vote.lot]
    departures = [*(vote.leaving_ids or ()), *sorted(load_board_seats(session, vote).items())]
    departures += (vote.stated or {}).get(SHARING_KEY, ())
    return [vote.attendance_totals, vote.committee_id, vote.is_by_board, term, departures, candidates]


def settle_association_identity(session: Session, minutes: MeetingMinutes) -> bool:
    """Ask whether a name or address that changed since the last version fixes a typo, and store the one to print.

    Return whether the user chose to correct either.
    """
    former = load_association_of_the_day(session, minutes.meeting_id)
    current = load_association_detail(session)
    if former == current:
        minutes.correction_identity = None
        return False

    is_name_typo = _ask_whether_typo(_("The association’s name has changed"), former.name, current.name)
    is_address_typo = _ask_whether_typo(
        _("The association’s address has changed"),
        format_registered_address(former),
        format_registered_address(current),
    )
    chosen = replace(current if is_address_typo else former, name=current.name if is_name_typo else former.name)

    minutes.correction_identity = asdict(AssociationIdentity.from_detail(chosen))
    return chosen != former


def _ask_whether_typo(title: str, former: str, current: str) -> bool:
    """Ask whether a changed value fixes a typo. Return False without asking if it is unchanged or now empty."""
    if former == current or not current:
        return False

    question = ActionQuestion(
        title=title,
        text=_(
            "The finished version says “{former}”. The settings now say “{current}”. Was it a typo?",
            former=former,
            current=current,
        ),
        proposed=_("No, keep the text of the time"),
        alternative=_("Yes, correct the typo"),
    )
    return chooses_alternative(question)
