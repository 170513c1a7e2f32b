"""Record or correct, from the minutes, when and how a meeting was convened."""

from __future__ import annotations

from collections import defaultdict
from datetime import date, timedelta
from zoneinfo import ZoneInfo

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, ngettext, screen_language
from secretariat.core.locale_formatting import format_date
from secretariat.core.questions import ActionQuestion, ChoiceQuestion, Choices, ask_choices, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import VotingRightsCutoff
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES, SENT_STATE_BY_CHANNEL, MessageState
from secretariat.features.meetings.minutes.commands import CorrectSendingDates, RecordExternalConvocation
from secretariat.features.meetings.minutes.mutations import lock_unsigned_meeting
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.convocation_send_log import (
    get_manual_sending,
    load_unsent_convocations,
    select_current_convocations,
)
from secretariat.features.meetings.queries.meetings import (
    load_meeting_statutes,
    load_postponement_rows,
)
from secretariat.features.meetings.rules.convocation import CONVOCATION_WAYS, VERBAL_CONVOCATION
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.service.convocation_sending import mark_convened, on_convocations_sent
from secretariat.features.meetings.service.frozen_roll import offer_roll_update
from secretariat.features.meetings.service.postponement import replace_postponements
from secretariat.features.meetings.service_base import MeetingsServiceBase
from secretariat.features.members.rules.members import Channel


class ConvocationCorrectionActions(MeetingsServiceBase):
    """Correct the record of a convocation. Methods raise ``MinutesLockedError`` once the minutes are finished."""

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
            meeting.convocation_channel = command.channel.value if command.channel else VERBAL_CONVOCATION

            if command.sent_on and command.channel and command.channel.is_posted:
                _offer_to_mark_letters_posted(unit, meeting, command.sent_on, command.channel)
            if is_new_date:
                _offer_roll_of_convocation_day(unit, meeting, today)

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


def settle_unconfirmed_convocations(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Ask when the letters and drafts that nobody confirmed were sent, because the minutes say how members were told.

    No day is proposed. They stay unsent if the user says so. Raises ``UserError`` if nobody can be asked.
    """
    sent = select_current_convocations(meeting.id, Message.id).where(Message.sent_on.is_not(None))
    if meeting.convocation_channel and unit.session.scalar(sent.limit(1)) is None:
        return  # The minutes follow the user's own description of the convocation.

    zone = ZoneInfo(meeting.time_zone)
    last_day = min(meeting.held_on, today)
    batches: dict[tuple[date, Channel], list[Message]] = defaultdict(list)
    for message in load_unsent_convocations(unit.session, meeting.id):
        prepared_on = message.state_at.astimezone(zone).date()
        is_original = not unit.get(Mailing, message.mailing_id).is_erratum
        if is_original and message.state in MANUAL_SEND_STATES and prepared_on <= last_day:
            batches[prepared_on, message.channel].append(message)
    if not batches:
        return

    keys = sorted(batches, key=lambda key: (key[0], key[1].value))
    delays = _ask_sending_delays(keys, last_day)
    if delays is None:
        refusal = N_(
            "Some convocations are not marked as sent. Record them with “mail post”, or add --unsent if they never "
            "left."
        )
        raise UserError(refusal)

    for (prepared_on, channel), delay in zip(keys, delays, strict=True):
        if delay is None:
            continue
        for message in batches[prepared_on, channel]:
            message.state = SENT_STATE_BY_CHANNEL[channel]
            message.state_at = unit.now
            message.sent_on = prepared_on + timedelta(days=delay)
        on_convocations_sent(unit, unit.get(Mailing, batches[prepared_on, channel][0].mailing_id))


@screen_language()
def _ask_sending_delays(batches: list[tuple[date, Channel]], last_day: date) -> Choices | None:
    """Ask how many days after its preparation each batch of convocations left; None where nobody can be asked."""
    fields = []
    for prepared_on, channel in batches:
        way = _(CONVOCATION_WAYS[channel.value])
        title = _("Convocations of {date}: day sent {way}", date=format_date(prepared_on), way=way)
        days = (prepared_on + timedelta(days=delay) for delay in range((last_day - prepared_on).days + 1))
        fields.append((title, tuple(format_date(day) for day in days)))

    question = ChoiceQuestion(
        title=_("When were the convocations sent?"),
        text=_("Some are not marked as sent. The minutes will follow your answer."),
        fields=tuple(fields),
        no_choice=_("They were not sent"),
    )
    return ask_choices(question)


def _offer_to_mark_letters_posted(unit: WriteUnit, meeting: Meeting, sent_on: date, channel: Channel) -> None:
    """Ask whether the convocations printed by ``sent_on`` left that day; otherwise they stay among those to post."""
    zone = ZoneInfo(meeting.time_zone)
    letters = [
        message
        for message in load_unsent_convocations(unit.session, meeting.id)
        if message.state is MessageState.PRINTED
        and message.channel is channel
        and message.state_at.astimezone(zone).date() <= sent_on
    ]
    if not letters:
        return

    question = ActionQuestion(
        title=_("Were the printed convocations posted on {date}?", date=format_date(sent_on)),
        text=ngettext(
            "{count} letter is not marked as posted yet.", "{count} letters are not marked as posted yet.", len(letters)
        ),
        proposed=_("Save only the date"),
        alternative=_("Mark as posted"),
        highlights_alternative=True,
    )
    if chooses_alternative(question):
        for letter in letters:
            letter.state = MessageState.POSTED
            letter.state_at = unit.now
            letter.sent_on = sent_on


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
