"""Prepare the mailings about an event; imported on first use."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from typing import NamedTuple

from sqlalchemy.orm import Session

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, Reason, _, document_language
from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.queries.class_pupils import load_pupils_on
from secretariat.features.dues.rules.classes import NO_PUPILS
from secretariat.features.events.calendar_export import build_calendar_events
from secretariat.features.events.documents.letters import CALENDAR, EventLetters
from secretariat.features.events.hookspecs import COMMITTEE_READERS
from secretariat.features.events.letter_templates import CHANGE, INVITATION, REGISTRATION, REMINDER, TEMPLATES, THANKS
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.events import load_event_detail
from secretariat.features.events.queries.letter_recipients import load_participant_recipients
from secretariat.features.events.queries.stale_messages import find_last_change_time, had_other_standing
from secretariat.features.events.rows.events import EventDetail, RegistrationRow
from secretariat.features.events.rules.events import (
    CALLED_OFF_STATES,
    EXPECTED,
    OCCUPYING_STATES,
    EventState,
    EventStatus,
    PlaceStanding,
    RegistrationState,
    get_place_standing,
)
from secretariat.features.mail.addressees import build_addressee, find_already_sent_reason
from secretariat.features.mail.queries.messages import load_previous_messages
from secretariat.features.mail.queries.pending_messages import load_changes_since_mailing
from secretariat.features.mail.rows import Enclosure, MailAttachment, MessageRow
from secretariat.features.mail.rules.recipient_ids import has_party_record
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import LETTER_RECIPIENT_ROLES
from secretariat.features.members.queries.readers import ReaderKind, load_readers
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rows import MemberAddressee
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
            kind_name = kind or _choose_template_type(session, detail, on).name
            chosen = next((template_type for template_type in kinds if template_type.name == kind_name), CHANGE)
            event = session.get_one(Event, event_id)
            recipients, people, exclusions = _load_audience(session, detail, chosen, only, on)

            frame = self._load_letter_fields(unit, chosen, recipients.values(), attach_letter=False)
            if chosen != THANKS:
                frame["enclosures"] = (
                    Enclosure(key=CALENDAR, label=_("Date for the calendar"), is_personal=False, is_email_only=True),
                )
            addressees = [
                build_addressee(recipient, _format_standing(detail, people.get(id_)), exclusions.get(id_))
                for id_, recipient in recipients.items()
            ]

            return EventLetters(
                **frame,
                title=_(chosen.label),
                subtitle=detail.row.title,
                outbox_title=f"{_(chosen.label)} · {detail.row.title}",
                about_table=Event.__tablename__,
                about_id=event_id,
                kinds=kinds,
                detail_title=_("State") if any(addressee.detail for addressee in addressees) else "",
                event_detail=detail,
                people=people,
                calendar=MailAttachment(
                    name=f"{safe_file_name(event.title)}.ics",
                    content=build_calendar_bytes(build_calendar_events(session, [event]), name=event.title),
                    media_type="text/calendar",
                ),
                addressees=tuple(sorted(addressees, key=lambda recipient: recipient.sort_key)),
            )


class _Audience(NamedTuple):
    """Hold by party id the recipients of a mailing, their registrations, and why some of them are left out."""

    recipients: Mapping[int, MemberAddressee]
    people: dict[int, RegistrationRow]
    exclusions: dict[int, Reason]


def _load_audience(
    session: Session, detail: EventDetail, template: TemplateType, only: Collection[int], on: date
) -> _Audience:
    """Load the members to invite, or the participants to write to, among the registration ids ``only`` if any."""
    event_id = detail.row.id
    people: dict[int, RegistrationRow] = {}
    exclusions: dict[int, Reason] = {}
    if template == INVITATION:
        recipients, exclusions = _load_invited(session, detail, on)
    else:
        readers = load_participant_recipients(session, event_id, on)
        selected = [row for row in _list_concerned(detail, template) if row.id in only or not only]
        people = {readers[row.id].party_id: row for row in selected}
        recipients = {party_id: readers[row.id] for party_id, row in people.items()}
        if template == CHANGE and detail.activity_id is not None and not only:
            pupils, exclusions = _load_unregistered_pupils(session, detail, detail.activity_id, on)
            recipients = pupils | recipients

    skips_already_notified = template == INVITATION or (template != CHANGE and not only)
    if skips_already_notified:
        previous = load_previous_messages(session, template.name, Event.__tablename__, event_id, on)
        exclusions = _load_already_notified(session, detail, previous, recipients, people) | exclusions
    return _Audience(recipients, people, exclusions)


def _load_unregistered_pupils(
    session: Session, detail: EventDetail, activity_id: int, on: date
) -> tuple[dict[int, MemberAddressee], dict[int, Reason]]:
    """Load by party id the pupils who would come to their class's event without registering, and why some are left out.

    Those who have yet to renew are listed but left out, unless they were invited.
    """
    pupils = load_pupils_on(session, detail.row.starts_on).get(activity_id, NO_PUPILS)
    registered_ids = {row.organisation_id or row.person_id for row in detail.registrations}
    party_ids = [id_ for id_ in pupils.enrolled_ids | pupils.to_renew_ids if id_ not in registered_ids]
    recipients = load_addressees(session, on, (ContactRoleKind.COMMUNICATION, *LETTER_RECIPIENT_ROLES), party_ids)

    invited = load_previous_messages(session, INVITATION.name, Event.__tablename__, detail.row.id, on)
    unrenewed_ids = [id_ for id_ in recipients if id_ in pupils.to_renew_ids and id_ not in invited]
    return recipients, {party_id: (N_("has not renewed"), {}) for party_id in unrenewed_ids}


def _list_concerned(detail: EventDetail, template: TemplateType) -> list[RegistrationRow]:
    """List the participants whom a message concerns, including those with no place if it mentions their refund."""
    states = _RECIPIENT_STATES.get(template.name, EXPECTED)
    if template == THANKS:
        states = _PRESENT_STATES if detail.row.counts.present else OCCUPYING_STATES

    mentions_refunds = template == REGISTRATION or detail.row.state is EventState.CANCELLED
    return [row for row in detail.registrations if row.state in states or (mentions_refunds and row.left < 0)]


def _format_standing(detail: EventDetail, row: RegistrationRow | None) -> str:
    """Mark among the recipients those who are waiting, have no place or are owed a refund."""
    if row is None:
        return ""
    if row.left < 0:
        return _("{amount} to refund", amount=format_money(-row.left, detail.currency))

    standing = get_place_standing(row.state, is_over=detail.row.status is EventStatus.HELD)
    return "" if standing is PlaceStanding.CONFIRMED else _(standing.label)


def _load_invited(
    session: Session, detail: EventDetail, on: date
) -> tuple[dict[int, MemberAddressee], dict[int, Reason]]:
    """Load by party id those who can be invited, and why some are left out.

    The event of a committee is for the people who sit on it, and that of an activity for those who take it.
    """
    event = detail.row
    day = max(on, event.starts_on)
    invited = load_readers(session, day, ReaderKind.ACTIVE_IN_SEASON)
    recipients = load_addressees(session, on, (ContactRoleKind.COMMUNICATION, *LETTER_RECIPIENT_ROLES), invited.ids)

    reasons: dict[int, Reason] = {}
    seated_ids = set()
    if event.committee_id is not None:
        (load_committee_readers,) = COMMITTEE_READERS.all()
        readers = load_committee_readers(session, event.committee_id, day, on)
        seated_ids = {reader.addressee.party_id for reader in readers}
        represented_ids = {reader.organisation_id for reader in readers if not reader.departure}
        recipients = {id_: member for id_, member in recipients.items() if id_ not in represented_ids}
        for party_id in recipients.keys() - seated_ids:
            reasons[party_id] = (N_("is not in the group “{name}”"), {"name": event.committee})

        for reader in readers:
            recipients[reader.addressee.party_id] = reader.addressee
            if reader.departure:
                reasons[reader.addressee.party_id] = reader.departure
    elif detail.activity_id is not None:
        members = load_members_on(session, event.starts_on, recipients.keys())
        for party_id in recipients:
            if detail.activity_id not in members[party_id].activity_ids:
                reasons[party_id] = (N_("does not take the activity “{name}”"), {"name": detail.activity})

    for row in detail.registrations:
        invited_id = row.person_id if row.person_id in seated_ids else row.organisation_id or row.person_id
        if invited_id is not None and row.state is not RegistrationState.CANCELLED:
            reasons[invited_id] = (N_("is already registered"), {})
    return recipients, reasons


def _load_already_notified(
    session: Session,
    detail: EventDetail,
    previous: Mapping[int | str, MessageRow],
    recipients: Mapping[int, MemberAddressee],
    people: Mapping[int, RegistrationRow],
) -> dict[int, Reason]:
    """Load by party id the reason to leave out each recipient whose ``previous`` message is still true."""
    event = detail.row
    is_over = event.status is EventStatus.HELD

    # Only a mailing that still gives the event's time and venue counts; its entry holds the places changed since.
    place_changes = {}
    for mailing_id in {message.mailing_id for message in previous.values()}:
        changed = load_changes_since_mailing(session, mailing_id, Event, Event.id == event.id).get(event.id, {})
        if is_over or changed.keys().isdisjoint(Event.list_announced_columns()):
            of_event = Registration.event_id == event.id
            place_changes[mailing_id] = load_changes_since_mailing(session, mailing_id, Registration, of_event)

    reasons = {}
    for party_id, recipient in recipients.items():
        message = previous.get(party_id if has_party_record(party_id) else recipient.email)
        if message is None or message.mailing_id not in place_changes:
            continue

        if row := people.get(party_id):
            former = place_changes[message.mailing_id].get(row.id, {})
            waited_in_vain = is_over and row.state is _WAITING and message.state_at < event.ends_at
            has_new_balance = "price" in former and row.left != 0
            if waited_in_vain or has_new_balance or had_other_standing(former, row.state):
                continue

        if reason := find_already_sent_reason(previous, recipient):
            reasons[party_id] = reason
    return reasons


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
    moved = find_last_change_time(session, event_id)
    if moved is None or all(row.registered_at > moved for row in detail.registrations):
        return False
    sent_notices = load_previous_messages(session, CHANGE.name, Event.__tablename__, event_id, on)
    return all(notice.state_at < moved for notice in sent_notices.values())
