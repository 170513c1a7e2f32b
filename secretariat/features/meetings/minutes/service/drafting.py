"""Save the page of minutes: its header, opening, text and blocks."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.name_comparison import is_same_name
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import store_attachment
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.meetings.minutes.commands import AddAnnex
from secretariat.features.meetings.minutes.mutations import (
    get_or_create_minutes,
    lock_unsigned_meeting,
    store_followed_tasks,
    store_text,
)
from secretariat.features.meetings.minutes.queries.draft import load_followed_tasks, load_text
from secretariat.features.meetings.minutes.queries.last_version import find_last_document
from secretariat.features.meetings.minutes.queries.minutes import load_annexes
from secretariat.features.meetings.minutes.rows import MinutesHeader
from secretariat.features.meetings.models.meetings import Annex, Meeting, MeetingMinutes
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.proxies.mutations import changing_attendance
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.minutes_text import (
    arrange_blocks,
    carry_blocks,
    find_reworded_headings,
    insert_block,
    list_block_keys,
    strip_blocks,
)
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.meetings.service.date_correction import changing_date
from secretariat.features.meetings.service_base import MeetingsServiceBase
from secretariat.features.meetings.voting.service.decisions import decide_votes_again, reordering_votes
from secretariat.features.meetings.voting.service.vote_removal import delete_vote, load_undone_mandates
from secretariat.features.tasks.models import Task


class DuplicateAnnexError(UserError):
    """Raised when the same file is attached to the minutes twice."""


class MinutesTextActions(MeetingsServiceBase):
    """Edit the page of minutes. Methods raise ``MinutesLockedError`` once the minutes are finished."""

    def save_text(self, meeting_id: int, before: str | None, text: str) -> str:
        """Save the text and return it as stored: it keeps its blocks and their order, whatever was sent.

        Raises ``StaleRecordError`` if somebody typed in it since it was ``before``, unless that is None.
        """
        with self._store.write() as unit:
            meeting, minutes = _open_minutes(unit, meeting_id)
            stored = load_text(unit.session, meeting)
            is_first_save = minutes.links is None  # The proposed headings follow the agenda until then.
            if before is not None and not is_first_save and strip_blocks(text) != strip_blocks(stored):
                check_value_unchanged(strip_blocks(before), strip_blocks(stored))

            keys = list_block_keys(stored)
            if before is not None:  # A block may have been inserted while she was typing.
                known_keys = {*list_block_keys(before), *list_block_keys(text)}
                text = carry_blocks(text, stored, [key for key in keys if key not in known_keys])

            store_text(unit, meeting, minutes, arrange_blocks(text, keys))
            _retitle_resolutions(unit, stored, minutes.body)
            unit.coalesce_autosave()
            return minutes.body

    def save_header(self, meeting_id: int, before: MinutesHeader, after: MinutesHeader) -> None:
        """Save the fields that differ from ``before``. Raises ``ValidationError`` for an impossible date."""
        with self._store.write() as unit:
            meeting, minutes = _open_minutes(unit, meeting_id)
            today = self._today(unit)
            if after.kind is not before.kind:
                minutes.kind = after.kind
            if after.starts != before.starts:
                meeting.starts = after.starts
            if after.closes != before.closes:
                minutes.closes = after.closes
            if after.scrutineers != before.scrutineers:
                minutes.scrutineers = collapse_spaces(after.scrutineers)
            if after.lists_agenda != before.lists_agenda:
                minutes.lists_agenda = after.lists_agenda
                _set_left_out(minutes, "agenda", is_left_out=not after.lists_agenda)
            if after.place != before.place:
                meeting.room = collapse_spaces(after.place)
                meeting.street = ""
                meeting.postcode = ""
                meeting.city = ""

            # Either name may have been only proposed, so they are saved together.
            if (after.chair, after.secretary) != (before.chair, before.secretary):
                minutes.secretary = collapse_spaces(after.secretary)
                with changing_attendance(unit, meeting, today):  # The chair may hold blank proxies.
                    minutes.chaired_by = collapse_spaces(after.chair)

            if after.held_on != before.held_on:
                _check_corrected_date(self._load_detail(unit, meeting_id), after.held_on)
                with changing_date(unit, meeting, today, is_correction=True):
                    meeting.held_on = after.held_on
                unit.label(N_("Date of “{title}” corrected"), title=meeting.title)

    def leave_out(self, meeting_id: int, key: str, is_left_out: bool = True) -> None:
        """Leave a sentence out of the opening, or restore it."""
        with self._store.write() as unit:
            _meeting, minutes = _open_minutes(unit, meeting_id)
            _set_left_out(minutes, key, is_left_out=is_left_out)

    def tick_task(self, meeting_id: int, task_id: int, is_done: bool = True) -> None:
        """Mark a to-do of an earlier meeting as done, or as still to do."""
        with self._store.write() as unit:
            meeting, minutes = _open_minutes(unit, meeting_id)
            followed = load_followed_tasks(unit.session, meeting)
            store_followed_tasks(
                minutes, [replace(row, is_done=is_done) if row.id == task_id else row for row in followed]
            )
            if task := unit.session.get(Task, task_id):
                task.done_at = (task.done_at or unit.now) if is_done else None

    def move_block(self, meeting_id: int, key: str, position: int | None) -> None:
        """Move a block. The votes are decided again, since their voters depend on their order."""
        with self._store.write() as unit:
            meeting, minutes = _open_minutes(unit, meeting_id)
            with reordering_votes(unit, meeting):
                store_text(unit, meeting, minutes, insert_block(load_text(unit.session, meeting), key, position))

    def remove_block(self, meeting_id: int, key: str) -> None:
        """Delete an annex, a vote or an election with its block. Asks first if that undoes mandates."""
        with self._store.write() as unit:
            meeting, minutes = _open_minutes(unit, meeting_id)
            kind, number = key.split()
            if kind == "annex":
                annex = unit.get(Annex, int(number))
                unit.label(N_("Annex “{title}” removed"), title=annex.title)
                unit.delete(annex)
            else:
                unit.label(N_("Vote removed from the minutes"))
                _confirm_undone_mandates(load_undone_mandates(unit.session, key))
                vote = unit.get(Resolution, int(number)) if kind == "vote" else unit.get(Election, int(number))
                delete_vote(unit, meeting, vote)
                decide_votes_again(unit, meeting)

            store_text(unit, meeting, minutes, load_text(unit.session, meeting))

    def add_annex(self, command: AddAnnex) -> int:
        """Attach a file to the minutes as their last annex and return its id.

        Raises ``DuplicateAnnexError`` if the same file is already attached.
        """
        with self._store.write() as unit:
            meeting, minutes = _open_minutes(unit, command.meeting_id)
            title = collapse_spaces(command.title)
            unit.label(N_("Annex “{title}” added"), title=title)

            media_type = guess_media_type(command.file_name)
            digest = store_attachment(unit.session, command.content, file_name=command.file_name, media_type=media_type)
            for existing in load_annexes(unit.session, meeting.id):
                if existing.digest == digest:
                    raise DuplicateAnnexError(N_("This file is already annex {number}."), number=existing.number)

            annex = unit.add(Annex(meeting_id=meeting.id, title=title, file_name=command.file_name, digest=digest))
            text = insert_block(load_text(unit.session, meeting), f"annex {annex.id}", command.position)
            store_text(unit, meeting, minutes, text)
            return annex.id

    def rename_annex(self, annex_id: int, title: str) -> None:
        """Rename an annex; an empty title falls back to its file name."""
        with self._store.write() as unit:
            annex = unit.get(Annex, annex_id)
            lock_unsigned_meeting(unit, annex.meeting_id)
            annex.title = collapse_spaces(title) or annex.file_name
            unit.label(N_("Annex “{title}” renamed"), title=annex.title)

    def delete_draft(self, meeting_id: int) -> None:
        """Delete minutes with their decisions, tasks and annexes. The attendance and the votes stay.

        Raises ``UserError`` if the minutes were ever finished.
        """
        with self._store.write() as unit:
            meeting, minutes = _open_minutes(unit, meeting_id)
            unit.label(N_("Notes of “{title}” deleted"), title=meeting.title)
            if find_last_document(unit.session, meeting_id) is not None:
                raise UserError(N_("The minutes of “{title}” are already finished."), title=meeting.title)

            with reordering_votes(unit, meeting):  # They go back to the order of the agenda.
                store_text(unit, meeting, minutes, "")
                for annex in load_records_by(unit.session, Annex.meeting_id, meeting_id):
                    unit.delete(annex)
                unit.delete(minutes)
                meeting.minutes_state = MinutesState.NONE


def _open_minutes(unit: WriteUnit, meeting_id: int) -> tuple[Meeting, MeetingMinutes]:
    meeting = lock_unsigned_meeting(unit, meeting_id)
    unit.label(N_("Minutes of “{title}” saved"), title=meeting.title)
    return meeting, get_or_create_minutes(unit, meeting)


def _retitle_resolutions(unit: WriteUnit, before: str, after: str) -> None:
    """Give a reworded heading to the resolutions that it titled. One without a text keeps its title."""
    for key, (former, heading) in find_reworded_headings(before, after).items():
        kind, number = key.split()
        resolution = unit.session.get(Resolution, int(number)) if kind == "vote" else None
        if resolution is not None and resolution.text.strip() and is_same_name(resolution.title, former):
            resolution.title = heading


def _set_left_out(minutes: MeetingMinutes, key: str, *, is_left_out: bool) -> None:
    others = set(minutes.left_out or ()) - {key}
    minutes.left_out = sorted(others | {key} if is_left_out else others)


def _confirm_undone_mandates(names: Sequence[str]) -> None:
    if not names:
        return

    question = ActionQuestion(
        title=_("Remove this election?"),
        text=ngettext(
            "The mandate that it gave to {names} will be cancelled.",
            "The mandates that it gave to {names} will be cancelled.",
            len(names),
            names=format_list(names),
        ),
        proposed=_("Remove the election"),
        alternative=_("Keep the election"),
        needs_consent=True,
    )
    if chooses_alternative(question):
        raise UserError(N_("The election is kept."))


def _check_corrected_date(meeting: MeetingDetail, held_on: date) -> None:
    """Refuse to change an announced date beforehand, which is a postponement, or to move a meeting to the future."""
    if meeting.issued_count and meeting.held_on > meeting.today:
        message = N_("To change the date, choose “Edit the meeting” on the meeting’s page.")
    elif held_on > meeting.today:
        message = N_("This date is in the future. Enter the day on which the meeting took place.")
    else:
        return
    raise ValidationError({"held_on": UserError(message)})
