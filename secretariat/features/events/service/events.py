"""Provide the events service: its kinds of event, and the actions on events, each of which can be undone."""

from __future__ import annotations

import uuid
from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from pathlib import Path
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.i18n import N_, _, document_language, for_screen
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import group_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.models import Association
from secretariat.features.dues.queries.rates import load_activities
from secretariat.features.events import calendar_export
from secretariat.features.events.commands.events import (
    BulkEvent,
    CreateEvent,
    DuplicateEvents,
    EditEvent,
    PostponeEvent,
    SaveEventKind,
)
from secretariat.features.events.documents.attendance_sheet import build_event_attendance_sheet
from secretariat.features.events.models import (
    CustomEventKind,
    Event,
    Registration,
)
from secretariat.features.events.queries.attendance_list import load_attendance_list
from secretariat.features.events.queries.check_in_card_lookup import find_card_holder
from secretariat.features.events.queries.event_kinds import load_event_kinds
from secretariat.features.events.queries.events import (
    count_year_events,
    load_committee_events,
    load_event_detail,
    load_event_row,
    load_event_rows,
    load_zone_and_currency,
)
from secretariat.features.events.queries.half_days import load_half_days_to_sign
from secretariat.features.events.queries.participant_search import (
    fuzzy_search_participants,
    search_participants,
    search_participants_by_details,
)
from secretariat.features.events.queries.registrations import (
    load_attendee_counts,
    load_registration_rows,
    load_registration_states,
)
from secretariat.features.events.queries.tickets import load_event_prices
from secretariat.features.events.queries.venues import load_venues
from secretariat.features.events.rows.events import (
    EventCardHolder,
    EventDefaults,
    EventDetail,
    EventRow,
    EventSlot,
    ParticipantSuggestion,
    PromotedParticipant,
    RegistrationRow,
    VenueRow,
    YearCounts,
)
from secretariat.features.events.rules.events import (
    DEFAULT_KIND_BY_GROUP,
    EventKind,
    EventState,
    build_kind_key,
    get_event_group,
    local_time_to_utc,
    parse_custom_kind_id,
)
from secretariat.features.events.service.event_copies import copy_event, load_event_parts, repeat_event
from secretariat.features.events.service.event_values import (
    apply_event_details,
    build_event_values,
    build_registration_values,
)
from secretariat.features.events.service.registrations import RegistrationActions, promote_waiting
from secretariat.features.events.service.repricing import reprice_places
from secretariat.features.events.service.series import (
    choose_edited_sessions,
    choose_following_events,
    extend_edit_to_series,
)
from secretariat.features.events.ticket_ledger import TicketLedger, TicketMoney
from secretariat.features.ledger.models import Receivable, Split
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.pdf.attendance_sheet import write_attendance_sheet


class EventKindInUseError(UserError):
    """Raised when removing an event kind that is built in or in use; it can only be hidden."""


class EventHasRegistrationsError(UserError):
    """Raised when deleting an event that has registrations; it must be cancelled instead."""


class EventInUseError(UserError):
    """Raised when deleting an event that other records refer to."""


class InvalidEventTransitionError(UserError):
    """Raised when the event's current state does not allow the requested change."""


class EventKindActions(BaseService):
    """Provide the methods of the events service for event kinds and venues."""

    kinds = query_method(load_event_kinds)

    def venues(self) -> tuple[VenueRow, ...]:
        """Return the venues of events, most used first."""
        with self._store.read() as unit:
            return load_venues(unit.session, now=self._store.clock.now())

    def save_kind(self, command: SaveEventKind) -> str:
        """Add, rename or hide an event kind, update its events and return its key.

        Raises ``ValidationError`` if the name is in use, and ``NotFoundError`` if the kind no longer exists.
        """
        with self._store.write(N_("Event type “{name}” saved"), name=command.name) as unit:
            kinds = load_event_kinds(unit.session)
            if command.key not in (None, *(kind.id for kind in kinds)):
                raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))
            if any(kind.id != command.key and group_key(kind.name) == group_key(command.name) for kind in kinds):
                message = N_("An event type named “{name}” already exists. Choose another name.")
                raise ValidationError({"name": UserError(message, name=command.name)})

            kind_id = None if command.key is None else parse_custom_kind_id(command.key)
            if command.key is not None and kind_id is None:  # the key of a built-in kind
                _save_built_in_kind(unit, EventKind(command.key), command)
                return command.key

            row = unit.save(CustomEventKind, kind_id, command, skipped=("key",))
            for event in unit.session.scalars(select(Event).where(Event.kind_id == row.id)):
                event.kind = DEFAULT_KIND_BY_GROUP[row.event_group]
            return build_kind_key(DEFAULT_KIND_BY_GROUP[row.event_group], row.id)

    def remove_kind(self, key: str) -> None:
        """Remove an unused custom event kind. Raises ``EventKindInUseError`` for any other kind."""
        with self._store.write() as unit:
            kind_id = parse_custom_kind_id(key)
            if kind_id is None:
                raise EventKindInUseError(
                    N_("This built-in event type cannot be deleted. Untick “offered” to hide it.")
                )

            row = unit.get(CustomEventKind, kind_id)
            unit.label(N_("Event type “{name}” deleted"), name=row.name)
            message = N_("Some events use the type “{name}”. Untick “offered” to hide it.")
            unit.delete(row, while_used=EventKindInUseError(message, name=row.name))


class EventsService(EventKindActions, RegistrationActions):
    """Manage events and their registrations."""

    activities = query_method(load_activities)
    attendee_counts = query_method(load_attendee_counts)

    def registrations(self, event_id: int) -> tuple[RegistrationRow, ...]:
        """Return an event's registrations, including cancelled ones, sorted by name."""
        with self._store.read() as unit:
            return load_registration_rows(unit.session, event_id, now=self._store.clock.now())

    def rows(self, starts: date, ends: date) -> tuple[EventRow, ...]:
        """Return the events that overlap the inclusive date range, ordered by start."""
        with self._store.read() as unit:
            return load_event_rows(unit.session, starts, ends, now=self._store.clock.now())

    def load_committee_events(self, committee_id: int) -> tuple[EventRow, ...]:
        """Return all events of a club or commission, ordered by start."""
        with self._store.read() as unit:
            return load_committee_events(unit.session, committee_id, now=self._store.clock.now())

    def year_rows(self, year: int) -> tuple[EventRow, ...]:
        """Return the events of the season that starts in ``year``, whatever their state."""
        with self._store.read() as unit:
            period = association_queries.load_year_starting_in(unit.session, year)
        return self.rows(period.starts_on, period.ends_on)

    def detail(self, event_id: int) -> EventDetail:
        """Return an event with its prices and registrations. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return load_event_detail(unit.session, event_id, now=self._store.clock.now())

    def counts(self, year: int) -> YearCounts:
        """Count the events held or planned in the season that starts in ``year``."""
        with self._store.read() as unit:
            return count_year_events(unit.session, year, now=self._store.clock.now())

    def identify_card_holder(self, event_id: int, text: str) -> EventCardHolder | None:
        """Identify the holder of a scanned card or typed member number at an event.

        Returns None if ``text`` is a name. Raises a ``UserError`` for an invalid card or an unknown number.
        """
        with self._store.read() as unit:
            event = load_event_row(unit.session, event_id, now=self._store.clock.now())
            zone, _currency = load_zone_and_currency(unit.session)
            return find_card_holder(unit.session, event, text, self._store.clock.today(zone))

    def search_people(self, text: str, limit: int = 20) -> tuple[ParticipantSuggestion, ...]:
        """Find the people whose name, organisation or record contains every word, or else has a similar name."""
        with self._store.read() as unit:
            return (
                search_participants(unit.session, text, limit)
                or search_participants_by_details(unit.session, self._today(unit), text, limit)
                or fuzzy_search_participants(unit.session, text, limit)
            )

    def defaults(self) -> EventDefaults:
        """Return the time zone, currency, territory and current date to use for a new event."""
        with self._store.read() as unit:
            zone, currency_code = load_zone_and_currency(unit.session)
            territory = association_queries.load_territory(unit.session)
            postcode = unit.session.scalar(select(Association.postcode)) or ""
        today = self._store.clock.today(zone)
        return EventDefaults(
            time_zone=zone, currency=currency_code, today=today, territory=territory, postcode=postcode
        )

    def load_slots(self) -> dict[int, EventSlot]:
        """Return the slot of every event by id, to foresee which copies would be skipped."""
        with self._store.read() as unit:
            rows = unit.session.execute(select(Event.id, Event.title, Event.place, Event.starts_at, Event.time_zone))
            return {
                event_id: EventSlot(title, place, starts_at.astimezone(ZoneInfo(zone)).replace(tzinfo=None))
                for event_id, title, place, starts_at, zone in rows
            }

    def create_event(self, command: CreateEvent) -> int:
        """Create an event, with hours in the association's time zone, and its repetitions; return the first id.

        Raises ``ValidationError`` for an invalid price, or a time that the clocks skip.
        """
        with self._store.write(N_("Event “{title}” created"), title=command.title.strip()) as unit:
            zone, currency_code = load_zone_and_currency(unit.session)
            event = Event(
                uid=f"{uuid.uuid4()}@secretariat",
                time_zone=zone,
                state=EventState.DRAFT if command.is_draft else EventState.OPEN,
                changed_at=unit.now,
            )
            apply_event_details(unit, event, command, zone, currency_code)
            unit.add(event)
            repeat_count = repeat_event(unit, event, command)
            if repeat_count:
                unit.label(N_("{count} events created"), count=repeat_count + 1)
            return event.id

    def duplicate_events(self, command: DuplicateEvents) -> list[int]:
        """Copy events without their registrations or video link, and return the new ids. Nobody is notified.

        A copy is skipped if an event has the same title, place and start. Raises ``UserError`` if all of them are.
        """
        with self._store.write() as unit:
            copies = []
            for event_id, day in command.copies:
                copy = copy_event(unit, unit.get(Event, event_id), day, title=command.title.strip())
                if copy is not None:
                    copies.append(copy)
            if not copies:
                raise UserError(N_("The calendar already has these events on these dates. Nothing was created."))

            # The copies of a series form a new series.
            new_series: defaultdict[str, str] = defaultdict(lambda: str(uuid.uuid4()))
            for copy in copies:
                if copy.series_uid:
                    copy.series_uid = new_series[copy.series_uid]

            _set_journal_label(unit, copies, N_("Event “{title}” created"), N_("{count} events created"))
            return [copy.id for copy in copies]

    def edit_event(self, command: EditEvent) -> tuple[PromotedParticipant, ...]:
        """Update an event and return the people promoted from the waiting list to any added places.

        In a series, asks whether the following dates change too. Places follow a new price. Raises
        ``ValidationError`` for an invalid price, or a time that the clocks skip.
        """
        with self._store.write(N_("Event “{title}” changed"), title=command.title.strip()) as unit:
            event = unit.edit(Event, command.event_id, command.version)
            before = Event.column_values(event)
            former_prices = {event: load_event_prices(unit.session, event)}
            _zone, currency_code = load_zone_and_currency(unit.session)
            apply_event_details(unit, event, command, event.time_zone, currency_code)
            if event.state is EventState.POSTPONED and event.starts_at != before["starts_at"]:
                event.state = EventState.OPEN  # the event now has a new date
            _bump_sequence(unit, event)
            unit.session.flush()  # settles which fields the form really changed; see ``WriteUnit.edit``

            following = choose_edited_sessions(unit.session, event, before)
            if (event.member_price, event.guest_price) != (before["member_price"], before["guest_price"]):
                former_prices |= {later: load_event_prices(unit.session, later) for later in following}
            extend_edit_to_series(event, before, following)
            reprice_places(unit, former_prices)

            for later in following:
                _bump_sequence(unit, later)
            if following:
                unit.label(N_("{count} events changed"), count=len(following) + 1)
            repeat_count = repeat_event(unit, event, command)
            if repeat_count:
                unit.label(
                    N_("Event “{title}” repeated: {count} dates in all"), title=event.title, count=repeat_count + 1
                )

            promoted: list[PromotedParticipant] = []
            for changed in (event, *following):
                promoted += promote_waiting(unit, changed)
            return tuple(promoted)

    def postpone(self, command: PostponeEvent) -> None:
        """Move an event to a new date and time, or mark it as postponed without a date.

        Raises ``InvalidEventTransitionError`` if the event is cancelled, and ``NonexistentTimeError`` for a time that
        the clocks skip.
        """
        with self._store.write(N_("Event “{title}” postponed")) as unit:
            event = unit.load(Event, command.event_id, command.version)
            unit.label(N_("Event “{title}” postponed"), title=event.title)
            if event.state is EventState.CANCELLED:
                raise InvalidEventTransitionError(N_("“{title}” is cancelled: restore it first."), title=event.title)

            if command.starts_on and command.starts and command.ends_on and command.ends:
                event.starts_at = local_time_to_utc(command.starts_on, command.starts, event.time_zone)
                event.ends_at = local_time_to_utc(command.ends_on, command.ends, event.time_zone)
                event.state = EventState.OPEN
            else:
                event.state = EventState.POSTPONED
            _bump_sequence(unit, event)

    def cancel_event(self, event_id: int, changed_on: date | None = None) -> None:
        """Cancel an event and, on request, the rest of its series. Registrations are kept but no longer counted.

        Its places stay owed until ``changed_on``, if it is given. Raises ``InvalidEventTransitionError`` if it is
        already cancelled.
        """
        with self._store.write() as unit:
            event = unit.load(Event, event_id)
            title = _("Cancel the following sessions too?")
            events = [event, *choose_following_events(unit.session, event, title, after=event.starts_at)]
            _set_journal_label(unit, events, N_("Event “{title}” cancelled"), N_("{count} events cancelled"))

            for cancelled in events:
                _change_state(unit, cancelled, EventState.CANCELLED)
            event_ids = [cancelled.id for cancelled in events]
            TicketLedger(unit).record_change(Registration.event_id.in_(event_ids), changed_on)

    def open_event(self, event_id: int, version: int | None = None) -> None:
        """Open an event for registration, whether it was a draft, closed, cancelled or postponed.

        Raises ``InvalidEventTransitionError`` if it is already open.
        """
        self._set_state(event_id, version, EventState.OPEN, N_("Event “{title}” opened"))

    def close_registrations(self, event_id: int, version: int | None = None) -> None:
        """Stop taking registrations; walk-ins can still be added at check-in.

        Raises ``InvalidEventTransitionError`` if registrations are already closed.
        """
        self._set_state(event_id, version, EventState.CLOSED, N_("Registrations for “{title}” closed"))

    def delete_event(self, event_id: int, version: int | None = None) -> None:
        """Delete an event and, on request, the rest of its series.

        Raises ``EventHasRegistrationsError`` if anyone ever registered, and ``EventInUseError`` if the event has
        income, expenses or volunteer hours.
        """
        with self._store.write() as unit:
            event = unit.load(Event, event_id, version)
            title = _("Delete the following sessions too?")
            events = [event, *choose_following_events(unit.session, event, title, after=event.starts_at)]
            _set_journal_label(unit, events, N_("Event “{title}” deleted"), N_("{count} events deleted"))
            for deleted in events:
                _delete_event(unit, deleted)

    def delete_events(self, event_ids: Sequence[int]) -> None:
        """Delete several events, or none if one of them raises an error of ``delete_event``."""
        with self._store.write() as unit:
            events = [unit.get(Event, event_id) for event_id in event_ids]
            _set_journal_label(unit, events, N_("Event “{title}” deleted"), N_("{count} events deleted"))
            for event in events:
                _delete_event(unit, event)

    def cancel_events(self, event_ids: Sequence[int]) -> None:
        """Cancel several events, skipping those already cancelled.

        Raises ``InvalidEventTransitionError`` if all of them are.
        """
        labels = N_("Event “{title}” cancelled"), N_("{count} events cancelled")
        self._set_field_on_events(event_ids, Event.state.key, EventState.CANCELLED, labels)

    def open_events(self, event_ids: Sequence[int]) -> None:
        """Open or restore several events, skipping those already open.

        Raises ``InvalidEventTransitionError`` if all of them are.
        """
        labels = N_("Event “{title}” opened"), N_("{count} events opened")
        self._set_field_on_events(event_ids, Event.state.key, EventState.OPEN, labels)

    def assign_events_to_committee(self, event_ids: Sequence[int], committee_id: int | None) -> None:
        """Assign events to a club or commission, or to none if ``committee_id`` is None.

        Raises ``InvalidEventTransitionError`` if this changes none of them.
        """
        labels = N_("Event “{title}” changed"), N_("{count} events changed")
        self._set_field_on_events(event_ids, Event.committee_id.key, committee_id, labels)

    def add_events_in_bulk(self, events: Sequence[BulkEvent]) -> list[int]:
        """Insert many events with their registrations in one undoable step; return their ids in order."""
        with self._store.write(N_("{count} events added"), count=len(events)) as unit:
            zone, currency_code = load_zone_and_currency(unit.session)
            ids = unit.allocate_ids(Event, len(events))

            rows = []
            people = []
            for event_id, bulk in zip(ids, events, strict=True):
                values = {"time_zone": zone, **build_event_values(unit, bulk.details, zone, currency_code)}
                name = f"{bulk.details.title}|{values['starts_at'].isoformat()}|{event_id}"
                uid = bulk.uid or f"{uuid.uuid5(uuid.NAMESPACE_URL, name)}@secretariat"
                rows.append({"id": event_id, "uid": uid, "state": bulk.state, "changed_at": unit.now, **values})
                people.extend(build_registration_values(event_id, bulk, values))
            unit.insert_rows(Event, rows)

            ledger = TicketLedger(unit)
            registration_ids = ledger.insert_registrations(people)
            imported = (row for bulk in events for row in bulk.registrations)
            paid = []
            for row, values, registration_id in zip(imported, people, registration_ids, strict=True):
                if row.paid_on is not None and values["price"]:
                    paid.append(
                        TicketMoney(registration_id, values["price"], row.paid_on, PaymentMethod.CARD, is_online=True)
                    )
            ledger.insert_money(paid, is_numbered=False)
            return ids

    @document_language()
    def export_calendar(self, target: Path, starts: date, ends: date) -> int:
        """Write the events of a date range, except drafts, to an iCalendar file; return their number."""
        with self._store.read() as unit:
            events = calendar_export.load_calendar_events(unit.session, starts, ends)
        calendar_export.write_events_calendar(target, events)
        return len(events)

    @document_language()
    def write_attendance_sheet(self, event_id: int, target: Path, progress: Progress | None = None) -> int:
        """Write the PDF attendance sheet that participants sign, and return its page count."""
        with self._store.read() as unit:
            association = association_queries.load_association_detail(unit.session)
            logo = association_queries.load_logo(unit.session)
            detail = load_event_detail(unit.session, event_id, now=self._store.clock.now())
            half_days = load_half_days_to_sign(unit.session, detail.row)
            is_club = not association.member_kind.has_organisations
            people = load_attendance_list(unit.session, unit.get(Event, event_id)) if is_club else ()
        members = [person.name for person in people if person.registration_id is None and person.is_expected]
        document = build_event_attendance_sheet(association, logo, detail, half_days, members)
        return write_attendance_sheet(target, document, progress=progress)

    def _set_field_on_events(self, event_ids: Sequence[int], name: str, value: object, labels: tuple[str, str]) -> None:
        """Set the column ``name`` where it differs. ``labels`` are the journal labels for one event and for several."""
        with self._store.write() as unit:
            events = [unit.get(Event, event_id) for event_id in event_ids]
            events = [event for event in events if getattr(event, name) != value]
            if not events:
                raise InvalidEventTransitionError(N_("These events already have this status. Nothing was changed."))

            _set_journal_label(unit, events, *labels)
            for event in events:
                setattr(event, name, value)
                _bump_sequence(unit, event)
            if value is EventState.CANCELLED:
                TicketLedger(unit).record_change(Registration.event_id.in_(event_ids))

    def _set_state(self, event_id: int, version: int | None, state: EventState, label: str) -> None:
        with self._store.write(label) as unit:
            event = unit.load(Event, event_id, version)
            unit.label(label, title=event.title)
            _change_state(unit, event, state)


def _save_built_in_kind(unit: WriteUnit, kind: EventKind, command: SaveEventKind) -> None:
    row_id = unit.session.scalar(select(CustomEventKind.id).where(CustomEventKind.builtin_kind == kind))
    # An empty name keeps the translated default.
    name = "" if command.name == for_screen(_(kind.label)) else command.name
    unit.save(
        CustomEventKind,
        row_id,
        command,
        name=name,
        builtin_kind=kind,
        event_group=get_event_group(kind),
        skipped=("key",),
    )


def _change_state(unit: WriteUnit, event: Event, state: EventState) -> None:
    if event.state is state:
        raise InvalidEventTransitionError(N_("“{title}” already has this status."), title=event.title)
    event.state = state
    _bump_sequence(unit, event)


def _set_journal_label(unit: WriteUnit, events: Sequence[Event], singular: str, plural: str) -> None:
    if len(events) == 1:
        unit.label(singular, title=events[0].title)
    else:
        unit.label(plural, count=len(events))


def _delete_event(unit: WriteUnit, event: Event) -> None:
    """Delete an event with its dependent rows; its copies are kept and unlinked."""
    if load_registration_states(unit.session, event.id):
        raise EventHasRegistrationsError(
            N_("“{title}” has registrations and cannot be deleted. Cancel it instead."), title=event.title
        )
    if any(unit.session.scalar(select(kind.id).filter_by(event_id=event.id).limit(1)) for kind in (Split, Receivable)):
        message = N_("“{title}” has income or expenses and cannot be deleted. Cancel it instead.")
        raise EventInUseError(message, title=event.title)

    for part in load_event_parts(unit, event.id):
        unit.delete(part)
    message = N_("“{title}” has volunteer hours and cannot be deleted. Cancel it instead.")
    unit.delete(event, while_used=EventInUseError(message, title=event.title))


def _bump_sequence(unit: WriteUnit, event: Event) -> None:
    """Increment the sequence number so that calendars accept the update (RFC 5545)."""
    event.sequence += 1
    event.changed_at = unit.now
