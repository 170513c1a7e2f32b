"""Define the user's actions on the electoral roll of a meeting."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import chooses_alternative
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import ASSEMBLIES, QuorumBase
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.meetings.models.meetings import Meeting, RollLine
from secretariat.features.meetings.proxies.mutations import changing_attendance
from secretariat.features.meetings.queries.applicable_statutes import list_vote_statutes
from secretariat.features.meetings.queries.electoral_roll import (
    load_frozen_entries,
    load_missing_roll_entries,
    serialize_reasons,
)
from secretariat.features.meetings.queries.meetings import load_meeting_statutes, load_roll_record
from secretariat.features.meetings.queries.members_to_convene import load_unrenewed_names
from secretariat.features.meetings.queries.roll_update import load_roll_differences, load_updated_roll
from secretariat.features.meetings.rows import RollDetail
from secretariat.features.meetings.rules.electoral_roll import RollDifference
from secretariat.features.meetings.service.frozen_roll import (
    copy_votes_to_attendance,
    ensure_frozen_roll,
    replace_roll,
    save_roll_lines,
)
from secretariat.features.meetings.service_base import MeetingsServiceBase, check_minutes_not_signed, lock_meeting
from secretariat.features.meetings.text.roll_update import (
    build_admissions_question,
    build_payment_question,
    build_update_question,
)
from secretariat.features.members.queries.unlisted_members import load_unlisted_ids


class RollFrozenError(UserError):
    """The roll of the meeting is frozen already."""


class NoRollError(UserError):
    """The meeting has no electoral roll to freeze or to complete."""


class RollActions(MeetingsServiceBase):
    """Manage the electoral roll of a meeting. Changes raise ``MinutesLockedError`` once its minutes are finished."""

    def roll(self, meeting_id: int) -> RollDetail:
        """Return the frozen electoral roll of a meeting, or else its current forecast."""
        with self._store.read() as unit:
            return self._load_roll(unit, unit.get(Meeting, meeting_id))

    def unrenewed_names(self, meeting_id: int) -> tuple[str, ...]:
        """Load the names of those who would be convened to an assembly although they have not renewed."""
        with self._store.read() as unit:
            return load_unrenewed_names(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def unlisted_ids(self) -> tuple[int, ...]:
        """Load the ids of those who have not renewed in an association without prices; empty in any other."""
        with self._store.read() as unit:
            today = self._today(unit)
            if load_season_terms(unit.session, today).scale_id is not None:
                return ()
            return tuple(sorted(load_unlisted_ids(unit.session, today)))

    def freeze_roll(self, meeting_id: int) -> None:
        """Store the current electoral roll, so that later payments no longer change it (AG-14).

        Raises ``NoRollError`` unless the meeting is an assembly, and ``RollFrozenError`` if the roll is already frozen.
        """
        with self._store.write() as unit:
            meeting = unit.get(Meeting, meeting_id)
            unit.label(N_("Roll of “{title}” frozen"), title=meeting.title)
            if meeting.kind not in ASSEMBLIES:
                raise NoRollError(
                    N_("Only a general assembly has an electoral roll. At this meeting, the committee’s members vote.")
                )

            check_minutes_not_signed(meeting)
            if load_roll_record(unit.session, meeting_id) is not None:
                raise RollFrozenError(N_("The roll of “{title}” is already frozen."), title=meeting.title)
            ensure_frozen_roll(unit, meeting, self._today(unit))

    def roll_differences(self, meeting_id: int) -> tuple[RollDifference, ...]:
        """List what ``update_roll`` would change; empty if the roll cannot be updated."""
        with self._store.read() as unit:
            return load_roll_differences(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def update_roll(self, meeting_id: int) -> None:
        """Draw up the roll of a typed-up meeting again for its reference date, after showing what would change.

        Raises ``RollFrozenError`` if this roll cannot be updated.
        """
        with self._store.write(N_("Electoral roll updated")) as unit:
            meeting = unit.get(Meeting, meeting_id)
            today = self._today(unit)
            check_minutes_not_signed(meeting)
            frozen = self._load_roll(unit, meeting)
            if not frozen.can_be_updated:
                raise RollFrozenError(N_("Only the roll of a meeting typed up afterwards can be updated."))

            updated = load_updated_roll(unit.session, meeting, today)
            admitted = [entry.name for entry in updated.entries if entry.is_admitted]
            if admitted and chooses_alternative(build_admissions_question(admitted)):
                updated = load_updated_roll(unit.session, meeting, today, keeps_admissions=False)

            if not chooses_alternative(build_update_question(frozen, updated)):
                replace_roll(unit, meeting, updated, today)

    def add_newcomers(self, meeting_id: int) -> tuple[str, ...]:
        """Add the missing members to an assembly's frozen roll and return their names (AG-14).

        Raises ``NoRollError`` if nobody is missing.
        """
        with self._store.write() as unit:
            meeting = lock_meeting(unit, meeting_id)
            today = self._today(unit)
            roll = load_roll_record(unit.session, meeting_id)
            statutes = load_meeting_statutes(unit.session, meeting)
            entries = load_missing_roll_entries(unit.session, meeting, statutes, today)
            if roll is None or not entries:
                raise NoRollError(N_("All members are already on the roll. Add the new member under “Members” first."))

            unit.label(
                N_("{name} added to the roll") if len(entries) == 1 else N_("{count} members added to the roll"),
                name=entries[0].name,
                count=len(entries),
            )
            with changing_attendance(unit, meeting, today):
                save_roll_lines(unit, roll.id, entries, _("Added after the roll was frozen"))
                copy_votes_to_attendance(unit, meeting, load_frozen_entries(unit.session, roll.id))
            return tuple(entry.name for entry in entries)

    def admit_voters(self, meeting_id: int, party_ids: Sequence[int]) -> None:
        """Let members vote at a meeting whatever their records say.

        If a quorum counts those who are up to date, asks whether they have paid, as somebody may at the door.
        """
        with self._store.write(N_("Right to vote confirmed")) as unit:
            meeting = lock_meeting(unit, meeting_id)
            with changing_attendance(unit, meeting, self._today(unit)):
                roll = ensure_frozen_roll(unit, meeting, self._today(unit))
                entries = load_frozen_entries(unit.session, roll.id)
                voteless = {row.party_id: row for row in entries if row.party_id in party_ids and not row.may_vote}
                has_paid = bool(voteless) and _ask_whether_paid(unit, meeting, [row.name for row in voteless.values()])

                for line in load_records_by(unit.session, RollLine.roll_id, roll.id):
                    if line.party_id in voteless:
                        entry = voteless[line.party_id].admit(is_only_allowed=not has_paid)
                        line.may_vote = True
                        line.is_admitted = True
                        line.is_only_allowed = entry.is_only_allowed
                        line.votes = entry.votes
                        line.reasons = serialize_reasons(entry.reasons)
                        line.correction = _("Right to vote confirmed")
                copy_votes_to_attendance(unit, meeting, load_frozen_entries(unit.session, roll.id))


def _ask_whether_paid(unit: WriteUnit, meeting: Meeting, names: Sequence[str]) -> bool:
    """Return whether the user states that members have paid; False, without asking, if no quorum depends on it."""
    all_rules = (load_meeting_statutes(unit.session, meeting), *list_vote_statutes(unit.session, meeting))
    matters = any(rules.sets_quorum and rules.quorum_base is QuorumBase.ROLL_UP_TO_DATE for rules in all_rules)
    return matters and chooses_alternative(build_payment_question(names))
