"""Save the minutes' text and annexes."""

from __future__ import annotations

import re
from datetime import date
from zoneinfo import ZoneInfo

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.rules import VotingRightsCutoff
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.meetings.live_meeting.service.service_base import lock_meeting
from secretariat.features.meetings.minutes.commands import AddAnnex, CorrectSendingDates, RecordExternalConvocation
from secretariat.features.meetings.minutes.queries.minutes import load_annexes, load_meeting_facts
from secretariat.features.meetings.minutes.rules.fact_placeholders import (
    convert_to_linked_minutes,
    format_fact_reference,
    has_references,
    insert_fact_reference,
)
from secretariat.features.meetings.minutes.rules.minutes_generator import build_minutes_entries, is_linked_to_facts
from secretariat.features.meetings.models.meetings import Annex, Meeting, MeetingMinutes
from secretariat.features.meetings.queries.convocation_send_log import get_manual_sending, select_current_convocations
from secretariat.features.meetings.queries.meetings import (
    load_meeting_statutes,
    load_minutes_record,
    load_postponement_rows,
)
from secretariat.features.meetings.rules.convocation import VERBAL_CONVOCATION
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, MinutesPosition, build_entry_key
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.meetings.service.convocation_sending import mark_convened
from secretariat.features.meetings.service.frozen_roll import offer_roll_update
from secretariat.features.meetings.service.postponement import replace_postponements
from secretariat.features.meetings.service_base import MeetingsServiceBase, check_minutes_not_signed

# Earlier versions recorded a convocation by adding this sentence to the draft, where it would state a second day.
_FORMER_CONVOCATION_SENTENCE = re.compile(
    r"^(La réunion a été convoquée le|La convocation a été faite|The meeting was convened on|The convocation was made)"
    r" [^.\n]*\.\n+",
    re.MULTILINE,
)


class DuplicateAnnexError(UserError):
    """Raised when the same file is attached to the minutes twice."""


class MinutesTextActions(MeetingsServiceBase):
    """Edit the minutes' text and annexes. Methods raise ``UserError`` once the minutes are signed."""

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

    def record_external_convocation(self, command: RecordExternalConvocation) -> None:
        """Record or correct the day and way of a convocation made outside the program.

        A meeting that is still to come becomes convened. Raises ``ValidationError`` for a day after the meeting or in
        the future.
        """
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            today = self._today(unit)
            unit.label(N_("{title} convened"), title=meeting.title)
            _check_sending_date(command.sent_on, meeting.held_on, today)
            postponements = command.postponements
            if postponements is None:
                postponements = load_postponement_rows(unit.session, meeting)
            replace_postponements(unit, meeting, postponements, command.sent_on, today)

            is_new_date = command.sent_on != meeting.convened_on
            # The agenda of a past meeting is typed afterwards, which does not make its items late.
            if command.sent_on and meeting.state is MeetingState.DRAFT and not meeting.is_past_on(today):
                mark_convened(unit, meeting, command.sent_on, issued_at=unit.now)
            meeting.convened_on = command.sent_on
            meeting.convened_way = command.channel.value if command.channel else VERBAL_CONVOCATION

            if is_new_date:
                _offer_roll_of_convocation_day(unit, meeting, today)
            if command.sent_on and (minutes := load_minutes_record(unit.session, meeting.id)) is not None:
                minutes.body = _FORMER_CONVOCATION_SENTENCE.sub("", minutes.body)

    def correct_sending_dates(self, command: CorrectSendingDates) -> None:
        """Correct the days of sending in the outbox, and with them the day the meeting was convened.

        Raises ``ValidationError`` on ``sent_on_<rank in days>`` for a day that is impossible.
        """
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            today = self._today(unit)
            unit.label(N_("Convocation of “{title}” corrected"), title=meeting.title)
            _check_corrected_dates(unit, meeting, command, today)

            query = select_current_convocations(meeting.id, Message).where(Message.sent_on.is_not(None))
            messages = unit.session.scalars(query).all()
            former_on = meeting.convened_on
            # Later letters, to a newcomer for example, did not convene the meeting.
            convening = [message for message in messages if former_on is None or message.sent_on <= former_on]
            originals = [message for message in convening if not unit.get(Mailing, message.mailing_id).is_erratum]
            for message in messages:
                if (sending := get_manual_sending(message)) is not None:
                    message.sent_on = command.days.get(sending, sending.sent_on)

            convened_on = max((message.sent_on for message in originals or convening), default=former_on)
            replace_postponements(unit, meeting, command.postponements, convened_on, today)
            if former_on is not None and convened_on != former_on:
                meeting.convened_on = convened_on
                _offer_roll_of_convocation_day(unit, meeting, today)
            unit.touch(meeting)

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

    def _touch_minutes(
        self, unit: WriteUnit, meeting: Meeting, key: str = "", spot: MinutesPosition | None = None
    ) -> None:
        """Mark a correction as a change of the minutes, and place a new fact at ``spot``. Call it last."""
        minutes = get_or_create_minutes(unit, meeting)
        if spot is not None:
            place_fact(unit, meeting, key, spot, self._today(unit))
        unit.touch(minutes)


def _offer_roll_of_convocation_day(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    cutoff = load_meeting_statutes(unit.session, meeting).reference_day
    if cutoff is VotingRightsCutoff.CONVOCATION and meeting.held_on <= today:
        offer_roll_update(unit, meeting, today)


def _check_corrected_dates(unit: WriteUnit, meeting: Meeting, command: CorrectSendingDates, today: date) -> None:
    for rank, (sending, day) in enumerate(command.days.items()):
        if day == sending.sent_on:
            continue
        key = f"sent_on_{rank}"
        _check_sending_date(day, meeting.held_on, today, key)

        prepared_on = unit.get(Mailing, sending.mailing_id).created_at.astimezone(ZoneInfo(meeting.time_zone)).date()
        if day < prepared_on:
            message = N_("These messages were prepared on {day}. The date of sending cannot be earlier.")
            raise ValidationError({key: UserError(message, day=format_date(prepared_on))})


def _check_sending_date(sent_on: date | None, held_on: date, today: date, key: str = "sent_on") -> None:
    if sent_on is None and held_on > today:
        message = N_("Enter this date, so that the notice period can be checked.")
    elif sent_on is not None and sent_on > held_on:
        message = N_("The convocation must be sent before the meeting. Correct the date.")
    elif sent_on is not None and sent_on > today:
        message = N_("This date is in the future. Enter the date it was sent.")
    else:
        return
    raise ValidationError({key: UserError(message)})


def place_fact(unit: WriteUnit, meeting: Meeting, key: str, spot: MinutesPosition, today: date) -> None:
    """Put a new fact at ``spot`` in the minutes, unless they are a free text."""
    minutes = get_or_create_minutes(unit, meeting)
    facts = load_meeting_facts(unit.session, meeting, now=unit.now, today=today)
    if is_linked_to_facts(facts, minutes.body):
        minutes.body = insert_fact_reference(minutes.body, build_minutes_entries(facts), key, spot)


def lock_unsigned_meeting(unit: WriteUnit, meeting_id: int) -> Meeting:
    """Lock a meeting against other workstations. Raises ``MinutesLockedError`` if its minutes are finished."""
    meeting = lock_meeting(unit, meeting_id)
    check_minutes_not_signed(meeting)
    return meeting


def get_or_create_minutes(unit: WriteUnit, meeting: Meeting) -> MeetingMinutes:
    """Return a meeting's minutes record, creating an empty draft if there is none."""
    if meeting.minutes_state is MinutesState.NONE:
        meeting.minutes_state = MinutesState.DRAFT

    minutes = load_minutes_record(unit.session, meeting.id)
    if minutes is not None:
        return minutes
    return unit.add(MeetingMinutes(meeting_id=meeting.id, body="", chaired_by="", secretary="", saved_at=unit.now))


def replace_awaited_reference(unit: WriteUnit, meeting: Meeting, item_id: int | None, key: str) -> None:
    """Put the entry with ``key`` where the minutes awaited the result of an agenda item."""
    minutes = get_or_create_minutes(unit, meeting)
    awaited = format_fact_reference(build_entry_key(MinutesEntryKind.AWAITED, item_id))
    minutes.body = minutes.body.replace(awaited, format_fact_reference(key))
