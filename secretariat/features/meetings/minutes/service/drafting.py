"""Save the minutes' text and annexes."""

from __future__ import annotations

from secretariat.core.errors import UserError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import store_attachment
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.meetings.minutes.commands import AddAnnex
from secretariat.features.meetings.minutes.mutations import get_or_create_minutes, lock_unsigned_meeting
from secretariat.features.meetings.minutes.queries.minutes import load_annexes, load_meeting_facts
from secretariat.features.meetings.minutes.rules.fact_placeholders import convert_to_linked_minutes, has_references
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries
from secretariat.features.meetings.minutes.service.service_base import MinutesServiceBase
from secretariat.features.meetings.models.meetings import Annex
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key


class DuplicateAnnexError(UserError):
    """Raised when the same file is attached to the minutes twice."""


class MinutesTextActions(MinutesServiceBase):
    """Edit the minutes' text and annexes. Methods raise ``MinutesLockedError`` once the minutes are finished."""

    def save_text(self, meeting_id: int, before: str | None, text: str) -> None:
        """Save the minutes' text. Raises ``StaleRecordError`` unless the stored text is ``before``, if given."""
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, meeting_id)
            unit.label(N_("Minutes of “{title}” saved"), title=meeting.title)
            minutes = get_or_create_minutes(unit, meeting)
            if text != minutes.body:
                check_value_unchanged(before, minutes.body)
                minutes.body = text
                minutes.saved_at = unit.now
            unit.coalesce_autosave()

    def begin_minutes(self, meeting_id: int) -> None:
        """Generate a meeting's minutes from its records, keeping draft text that repeats no fact."""
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, meeting_id)
            unit.label(N_("Minutes of “{title}” generated from the records"), title=meeting.title)
            minutes = get_or_create_minutes(unit, meeting)
            if not has_references(minutes.body):
                facts = load_meeting_facts(unit.session, meeting, now=unit.now, today=self._today(unit))
                minutes.body = convert_to_linked_minutes(minutes.body, build_minutes_entries(facts))
                minutes.saved_at = unit.now

    def add_annex(self, command: AddAnnex) -> int:
        """Attach a file to the minutes as their last annex and return its id.

        Raises ``DuplicateAnnexError`` if the same file is already attached.
        """
        with self._store.write(N_("Annex “{title}” added"), title=collapse_spaces(command.title)) as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            media_type = guess_media_type(command.file_name)
            digest = store_attachment(unit.session, command.content, file_name=command.file_name, media_type=media_type)

            for existing in load_annexes(unit.session, meeting.id):
                if existing.digest == digest:
                    raise DuplicateAnnexError(N_("This file is already annex {number}."), number=existing.number)

            annex = Annex(
                meeting_id=meeting.id, title=collapse_spaces(command.title), file_name=command.file_name, digest=digest
            )
            unit.add(annex)
            self._touch_minutes(unit, meeting, build_entry_key(MinutesEntryKind.ANNEX, annex.id), command.spot)
            return annex.id

    def rename_annex(self, annex_id: int, title: str) -> None:
        """Rename an annex; an empty title falls back to its file name."""
        with self._store.write() as unit:
            annex = unit.get(Annex, annex_id)
            meeting = lock_unsigned_meeting(unit, annex.meeting_id)
            annex.title = collapse_spaces(title) or annex.file_name
            unit.label(N_("Annex “{title}” renamed"), title=annex.title)
            self._touch_minutes(unit, meeting)

    def remove_annex(self, annex_id: int) -> None:
        """Delete an annex of the minutes; later annexes are renumbered."""
        with self._store.write() as unit:
            annex = unit.get(Annex, annex_id)
            meeting = lock_unsigned_meeting(unit, annex.meeting_id)
            unit.label(N_("Annex “{title}” removed"), title=annex.title)
            unit.delete(annex)
            self._touch_minutes(unit, meeting)
