"""Freeze, update and delete the stored roll of a meeting, inside a unit of work."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date

from secretariat.core.i18n import _
from secretariat.core.questions import chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.models.meetings import Meeting, Roll, RollLine
from secretariat.features.meetings.proxies.mutations import (
    changing_attendance,
)
from secretariat.features.meetings.queries.electoral_roll import (
    can_replace_roll,
    load_college_weights,
    load_roll_detail,
    serialize_reasons,
)
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_meeting_statutes,
    load_roll_record,
)
from secretariat.features.meetings.queries.roll_update import load_updated_roll
from secretariat.features.meetings.rows import RollDetail
from secretariat.features.meetings.rules.electoral_roll import (
    RollEntry,
    compare_rolls,
)
from secretariat.features.meetings.service.seated_guests import seat_guests
from secretariat.features.meetings.service.unlisted_members import settle_unlisted_members
from secretariat.features.meetings.text.roll_update import build_update_question


def freeze_final_roll(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Freeze the roll on which minutes are being finished, unless it is frozen already."""
    # Without an attendance list nothing was counted, and a roll would make every member of a committee absent.
    if meeting.totals or load_attendance_records(unit.session, meeting.id):
        ensure_frozen_roll(unit, meeting, today)


def ensure_frozen_roll(unit: WriteUnit, meeting: Meeting, today: date) -> Roll:
    """Return the frozen roll of a meeting, after freezing it as of its reference date if needed."""
    if roll := load_roll_record(unit.session, meeting.id):
        return roll

    if meeting.kind in ASSEMBLIES:
        settle_unlisted_members(unit, meeting, today)
    detail = load_roll_detail(unit.session, meeting, load_meeting_statutes(unit.session, meeting), today)
    if meeting.kind in ASSEMBLIES:
        # Replies noted in advance carry the votes of an earlier forecast.
        copy_votes_to_attendance(unit, meeting, detail.entries)
    return save_frozen_roll(unit, meeting, detail)


def offer_roll_update(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Draw up a frozen roll again, unless something final rests on it. Asks first if a count would change.

    The roll of a meeting that is still to come becomes a forecast again.
    """
    unit.session.flush()
    if load_roll_record(unit.session, meeting.id) is None or not can_replace_roll(unit.session, meeting):
        return

    if meeting.held_on > today:
        delete_frozen_roll(unit, meeting)
        return

    frozen = load_roll_detail(unit.session, meeting, load_meeting_statutes(unit.session, meeting), today)
    updated = load_updated_roll(unit.session, meeting, today)
    affects_counts = any(difference.affects_counts for difference in compare_rolls(frozen.entries, updated.entries))
    if affects_counts and chooses_alternative(build_update_question(frozen, updated)):
        return
    replace_roll(unit, meeting, updated, today)


def replace_roll(unit: WriteUnit, meeting: Meeting, detail: RollDetail, today: date) -> None:
    """Freeze ``detail`` in place of a meeting's roll, and bring its attendance list in line."""
    with changing_attendance(unit, meeting, today):
        delete_frozen_roll(unit, meeting)
        save_frozen_roll(unit, meeting, detail, _("Electoral roll updated"))
        if meeting.kind not in ASSEMBLIES:
            seat_guests(unit, meeting, detail.entries)
        copy_votes_to_attendance(unit, meeting, detail.entries)


def copy_votes_to_attendance(unit: WriteUnit, meeting: Meeting, entries: Iterable[RollEntry]) -> None:
    """Give each party on the attendance list her votes on the roll, or none if she is not on it."""
    votes = {entry.party_id: entry.votes for entry in entries}
    for row in load_attendance_records(unit.session, meeting.id):
        if row.party_id is not None:
            row.votes = votes.get(row.party_id, 0)


def delete_frozen_roll(unit: WriteUnit, meeting: Meeting) -> None:
    """Delete the frozen roll of a meeting, if it has one."""
    if (roll := load_roll_record(unit.session, meeting.id)) is not None:
        for line in load_records_by(unit.session, RollLine.roll_id, roll.id):
            unit.delete(line)
        unit.delete(roll)


def save_frozen_roll(unit: WriteUnit, meeting: Meeting, detail: RollDetail, correction: str = "") -> Roll:
    """Store the electoral roll of an assembly, or the member list of a committee, as frozen."""
    roll = unit.add(
        Roll(
            meeting_id=meeting.id,
            reference_on=detail.reference_on,
            frozen_at=unit.now,
            college_weights=load_college_weights(unit.session),
        )
    )
    save_roll_lines(unit, roll.id, detail.entries, correction)
    return roll


def save_roll_lines(unit: WriteUnit, roll_id: int, entries: Sequence[RollEntry], correction: str = "") -> None:
    """Add entries to a stored roll; ``correction`` explains an addition made after freezing."""
    unit.insert_rows(
        RollLine,
        [
            {
                "roll_id": roll_id,
                "party_id": entry.party_id,
                "number": collapse_spaces(entry.number),
                "name": collapse_spaces(entry.name),
                "sort_key": collapse_spaces(entry.sort_key),
                "representative": collapse_spaces(entry.representative),
                "college": collapse_spaces(entry.college),
                "votes": entry.votes,
                "may_vote": entry.may_vote,
                "weight": entry.weight,
                "is_admitted": entry.is_admitted,
                "is_only_allowed": entry.is_only_allowed,
                "person_id": entry.person_id,
                "correction": correction,
                "membership_id": entry.membership_id,
                "reasons": serialize_reasons(entry.reasons),
            }
            for entry in entries
        ],
    )
