"""Prepare mailings about an event and detect stale ones; imported on first use."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, Reason, _, document_language
from secretariat.db.change_journal import load_journal_history
from secretariat.features.events.calendar_export import build_calendar_event
from secretariat.features.events.documents.letters import CALENDAR, CALLED_OFF_STATES, EventLetters
from secretariat.features.events.letter_templates import CHANGE, INVITATION, REGISTRATION, REMINDER, TEMPLATES, THANKS
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.events import load_event_detail
from secretariat.features.events.queries.letter_recipients import load_participant_recipients
from secretariat.features.events.rows.events import EventDetail, RegistrationRow
from secretariat.features.events.rules.events import (
    EXPECTED,
    OCCUPYING_STATES,
    EventState,
    EventStatus,
    RegistrationState,
)
from secretariat.features.mail.queries import PendingMessage, load_previous_messages
from secretariat.features.mail.rows import (
    Enclosure,
    MailAttachment,
    MessageRow,
    build_addressee,
    find_already_sent_reason,
)
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.mail.text.template_engine import TemplateType
from secretariat.features.members.queries.addressees import LETTER_RECIPIENT_ROLES, load_addressees
from secretariat.features.members.rules.members import ContactRoleKind
from secretariat.formats.icalendar_writer import build_calendar_bytes

_WAITING = RegistrationState.WAITING
_PRESENT_STATES = frozenset({RegistrationState.PRESENT})
_RECIPIENT_STATES = {REGISTRATION.name: EXPECTED | {_WAITING}, CHANGE.name: OCCUPYING_STATES | {_WAITING}}


class EventLettersService(LetterServiceBase):
    """Prepare the invitations and other messages about events."""

    @document_language()
    def prepare_mailing(self, event_id: int, kind: str = INVITATION.name, only: Collection[int] = ()) -> EventLetters:
        """Prepare a mailing about an event: an invitation to members, or a message to participants.

        Thanks go to those present, or to all who had a place if nobody was checked in. Raises ``NotFoundError``.

        Args:
            kind: Template name; if empty, the one that is due. A cancelled or postponed event always gets the change
                notice.
            only: Registration ids to write to, even if they already received the message.
        """
        with self._store.read() as unit:
            session = unit.session
            on = self._today(unit)
            detail = load_event_detail(session, event_id, now=self._store.clock.now())
            kinds = (CHANGE,) if detail.row.state in CALLED_OFF_STATES else TEMPLATES
            kind = kind or _choose_template_type(session, detail, on).name
            chosen = next((template_type for template_type in kinds if template_type.name == kind), CHANGE)
            already_sent: Mapping[int | str, MessageRow] = {}
            if chosen != CHANGE:
                already_sent = load_previous_messages(session, chosen.name, Event.__tablename__, event_id, on)
            if only and chosen != INVITATION:
                already_sent = {}
            people: dict[int, RegistrationRow] = {}
            exclusions: dict[int, Reason] = {}
            if chosen == INVITATION:
                registered = {row.organisation_id or row.person_id for row in detail.registrations}
                recipients = load_addressees(session, on, (ContactRoleKind.COMMUNICATION, *LETTER_RECIPIENT_ROLES))
                exclusions = {
                    party_id: (N_("is already registered"), {}) for party_id in recipients if party_id in registered
                }
            else:
                states = _RECIPIENT_STATES.get(chosen.name, EXPECTED)
                if chosen == THANKS:
                    states = _PRESENT_STATES if detail.row.counts.present else OCCUPYING_STATES
                guests_by_registration = load_participant_recipients(session, event_id, on)
                selected = (row for row in detail.registrations if row.id in only or not only)
                people = {guests_by_registration[row.id].party_id: row for row in selected if row.state in states}
                recipients = {party_id: guests_by_registration[row.id] for party_id, row in people.items()}
            event = session.get_one(Event, event_id)
            frame = self._load_letter_fields(unit, chosen, recipients.values(), attach_letter=False)
            if chosen != THANKS:
                frame["enclosures"] = (
                    Enclosure(key=CALENDAR, label=_("Date for the calendar"), is_personal=False, is_email_only=True),
                )
            addressees = [
                build_addressee(
                    recipient, exclusion_reason=exclusions.get(id_) or find_already_sent_reason(already_sent, recipient)
                )
                for id_, recipient in recipients.items()
            ]
            return EventLetters(
                **frame,
                title=_(chosen.label),
                subtitle=detail.row.title,
                called=f"{_(chosen.label)} · {detail.row.title}",
                about_table=Event.__tablename__,
                about_id=event_id,
                kinds=kinds,
                event_detail=detail,
                people=people,
                calendar=MailAttachment(
                    name=f"{safe_file_name(event.title)}.ics",
                    content=build_calendar_bytes([build_calendar_event(event)], name=event.title),
                    media_type="text/calendar",
                ),
                addressees=tuple(sorted(addressees, key=lambda recipient: recipient.sort_key)),
            )


def _choose_template_type(session: Session, detail: EventDetail, on: date) -> TemplateType:
    """Return the message now due: thanks, change notice, reminder, or the invitation if nobody is registered."""
    if detail.row.status is EventStatus.HELD:
        return THANKS
    if all(row.state is RegistrationState.CANCELLED for row in detail.registrations):
        return INVITATION
    return CHANGE if _has_unannounced_change(session, detail, on) else REMINDER


def _has_unannounced_change(session: Session, detail: EventDetail, on: date) -> bool:
    """Return whether the time or venue changed after a registration, with no notice sent since."""
    event_id = detail.row.id
    moved = _find_last_change_time(session, event_id)
    if moved is None or all(row.registered_at > moved for row in detail.registrations):
        return False
    sent_notices = load_previous_messages(session, CHANGE.name, Event.__tablename__, event_id, on)
    return all(notice.state_at < moved for notice in sent_notices.values())


def _find_last_change_time(
    session: Session, event_id: int, states: frozenset[EventState] = frozenset()
) -> datetime | None:
    """Return when an event's time or venue last changed, or it entered or left one of ``states``."""
    announced = Event.list_announced_columns()
    return next(
        (
            row.at
            for row in load_journal_history(session, table=Event.__tablename__, row_id=event_id)
            if row.kind != "undo"
            and not row.is_undone
            and not (row.changed.keys().isdisjoint(announced) and states.isdisjoint(row.changed.get("state", ())))
        ),
        None,
    )


def is_event_message_stale(message: PendingMessage) -> bool:
    """Return whether the event was moved, cancelled or postponed after the mailing was created."""
    if message.mailing.about_id is None:
        return False
    moved = _find_last_change_time(message.session, message.mailing.about_id, CALLED_OFF_STATES)
    return moved is not None and moved > message.mailing.created_at


def is_registration_cancelled(message: PendingMessage) -> bool:
    """Return whether all event registrations of a queued message's recipients are cancelled."""
    is_guest = Registration.person_id.is_(None) & (Registration.email == message.address)
    conditions = (
        Registration.event_id == message.mailing.about_id,
        Registration.person_id.in_(message.party_ids) | is_guest,
    )
    return set(message.session.scalars(select(Registration.state).where(*conditions))) == {RegistrationState.CANCELLED}
