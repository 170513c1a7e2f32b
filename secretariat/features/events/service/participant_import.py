"""Read, preview and import a participant list in one undoable action."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from pathlib import Path

from secretariat.core.gc_control import pause_gc
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.db.server_limits import wait_for_other_imports
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.events.commands.tickets import ImportParticipants, ParticipantFile
from secretariat.features.events.models import Event
from secretariat.features.events.queries.events import load_event_row, load_event_rows, load_zone_and_currency
from secretariat.features.events.queries.participant_import import (
    find_event_with_same_tickets,
    load_participant_import_context,
)
from secretariat.features.events.rows.events import EventRow, PromotedParticipant
from secretariat.features.events.rows.participant_import import ParticipantImportDetail, ParticipantImportResult
from secretariat.features.events.rules.events import EventState
from secretariat.features.events.rules.participant_import.columns import (
    detect_participant_columns,
    find_unread_money,
    restore_first_data_row,
)
from secretariat.features.events.rules.participant_import.event_hints import (
    extract_event_hints,
    mentions_event_title,
    score_event_match,
)
from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportContext,
    ParticipantImportPlan,
    ParticipantImportStep,
    RegistrationKey,
)
from secretariat.features.events.rules.participant_import.table_parser import InvalidParticipantListError
from secretariat.features.events.service.imported_registrations import write_planned_registrations
from secretariat.features.events.service.registrations import RegistrationsClosedError, lock_event, promote_waiting
from secretariat.importing.payment_questions import PaymentInquiry

_YEAR = timedelta(days=365)
_PAST_DAY_WEIGHT = 4  # tickets are usually imported before their event, so past events rank lower


class ParticipantImportActions(BaseService):
    """Import participants from pasted text and from the files of ticket sites."""

    def read_participant_file(
        self, source: Path, progress: Progress | None = None, *, encoding: str | None = None
    ) -> ParticipantFile:
        """Read a table of participants in any supported format and detect the role of its columns.

        Raises ``UserError`` if the file is unreadable. Can be cancelled through ``progress``.
        """
        from secretariat.formats.sandboxed_readers import open_table

        table = restore_first_data_row(open_table(source, encoding=encoding, progress=progress))
        roles, has_name_header, doubtful = detect_participant_columns(table)
        return ParticipantFile(
            name=source.name, table=table, roles=roles, has_known_headers=has_name_header, doubtful=doubtful
        )

    def guess_events_for_file(self, source: Path, progress: Progress | None = None) -> tuple[EventRow, ...]:
        """Return the events within a year of today that a participant file may be for, likeliest first.

        Events whose title or date the file mentions come first, then the nearest. Raises like
        ``read_participant_file``.
        """
        file = self.read_participant_file(source, progress)
        with self._store.read() as unit:
            return self._rank_events(unit, extract_event_hints(file.name, file.table, file.roles))

    def _find_better_event(self, unit: ReadUnit, file: ParticipantFile, event: EventRow) -> EventRow | None:
        """Return an event whose title the file mentions, and which it matches better than ``event``."""
        hints = extract_event_hints(file.name, file.table, file.roles)
        current_score = score_event_match(hints, event.title, event.starts_on)
        for row in self._rank_events(unit, hints):
            is_mentioned = mentions_event_title(hints, row.title)
            if is_mentioned and score_event_match(hints, row.title, row.starts_on) > current_score:
                return row
        return None

    def _rank_events(self, unit: ReadUnit, hints: str) -> tuple[EventRow, ...]:
        today = self._today(unit)
        rows = load_event_rows(unit.session, today - _YEAR, today + _YEAR, now=self._store.clock.now())

        def rank(row: EventRow) -> tuple[int, int]:
            days_ahead = (row.starts_on - today).days
            distance = days_ahead if days_ahead >= 0 else -days_ahead * _PAST_DAY_WEIGHT
            return -score_event_match(hints, row.title, row.starts_on), distance

        return tuple(sorted((row for row in rows if row.state is not EventState.CANCELLED), key=rank))

    @pause_gc()
    def preview_import(self, command: ImportParticipants) -> ParticipantImportDetail:
        """Match a participant list with the directory, without writing anything.

        Pass the result's context to ``plan_participant_import``. Raises ``NotFoundError``,
        ``InvalidParticipantListError``, or ``RegistrationsClosedError`` for a cancelled event.
        """
        with self._store.read() as unit:
            session = unit.session
            now = self._store.clock.now()
            row = load_event_row(session, command.event_id, now=now)
            event = _check_not_cancelled(unit.get(Event, row.id))
            context = load_participant_import_context(session, event, command, now)
            return ParticipantImportDetail(
                event=row,
                currency=load_zone_and_currency(session).currency,
                context=context,
                named_event=self._find_better_event(unit, command.file, row) if command.file else None,
                elsewhere=find_event_with_same_tickets(session, row.id, context),
                unread_money=find_unread_money(command.file.table, command.file.roles) if command.file else "",
            )

    @pause_gc()
    def import_participants(self, command: ImportParticipants) -> ParticipantImportResult:
        """Apply the ticked lines of a participant list as one undoable action.

        Unknown people of known firms become contacts, never members. Works even if registrations are closed; a list
        with nothing new changes nothing. Raises like ``preview_import``, and also if a value is still unknown.
        """
        with self._store.write() as unit:
            wait_for_other_imports(unit.session.connection())
            event = _check_not_cancelled(lock_event(unit, command.event_id))
            context = load_participant_import_context(unit.session, event, command, unit.now)
            if unknown := [question for question in context.questions if question.key not in command.values]:
                message = N_("Nothing was imported. First choose what “{value}” means in the column “{column}”.")
                raise InvalidParticipantListError(message, value=unknown[0].value, column=unknown[0].header)

            planned = plan_participant_import(context, command.answers)
            paid_days = _find_first_paid_days(planned.ticked, context) if command.records_payments else {}
            ids = write_planned_registrations(unit, event, planned.ticked, context.today, paid_days)
            if command.records_payments:
                # Imported here, because every screen of events loads this module.
                from secretariat.features.events.service.ticket_orders import TicketListRecorder

                with PaymentInquiry(command.payments, context.today).gathering():
                    TicketListRecorder(unit, event.id, context, ids).record(planned.ticked)
            _set_journal_label(unit, event, planned)

            promoted: tuple[PromotedParticipant, ...] = ()
            if planned.count(ParticipantImportAction.WITHDRAW):
                promoted = promote_waiting(unit, event, _find_listed_waiting_ids(planned, ids))

            added = [step.registration for step in planned.ticked if step.action in ADDING_ACTIONS]
            added_ids = tuple(ids[registration.key] for registration in added if registration)
            return ParticipantImportResult(plan=planned, added_ids=added_ids, promoted=promoted)


def _find_listed_waiting_ids(plan: ParticipantImportPlan, ids: Mapping[RegistrationKey, int]) -> set[int]:
    """Return the ids of the registrations that the list itself puts on the waiting list, and which stay there."""
    waiting_ids = set()
    for step in plan.steps:
        if step.line.is_waiting and step.registration:
            registration_id = ids.get(step.registration.key) or step.registration.id
            if registration_id is not None:
                waiting_ids.add(registration_id)
    return waiting_ids


def _check_not_cancelled(event: Event) -> Event:
    if event.state is EventState.CANCELLED:
        raise RegistrationsClosedError(N_("“{title}” is cancelled: restore it first."), title=event.title)
    return event


def _find_first_paid_days(
    steps: Sequence[ParticipantImportStep], context: ParticipantImportContext
) -> dict[RegistrationKey, date]:
    """Return by registration key the day of its first order, so that new debts need not be redated one by one."""
    days: dict[RegistrationKey, date] = {}
    for step in steps:
        if step.registration is not None and step.sold_for:
            key = step.registration.key
            days[key] = min(context.get_order_date(step.line), days.get(key, date.max))
    return days


def _set_journal_label(unit: WriteUnit, event: Event, planned: ParticipantImportPlan) -> None:
    added = [step for step in planned.ticked if step.action in ADDING_ACTIONS]
    if not added:
        unit.label(N_("Participants of “{title}” updated"), title=event.title)
    elif len(added) == 1:
        messages = {
            ParticipantImportAction.REGISTER: N_("{name} registered for “{title}”"),
            ParticipantImportAction.WAIT: N_("{name} put on the waiting list of “{title}”"),
            ParticipantImportAction.PRESENT: N_("{name} checked in"),
        }
        unit.label(messages[added[0].action], name=added[0].name, title=event.title)
    elif planned.count(ParticipantImportAction.PRESENT) == len(added):
        unit.label(N_("{count} people marked as present at “{title}”"), count=len(added), title=event.title)
    elif planned.count(ParticipantImportAction.REGISTER) == len(added):
        unit.label(N_("{count} people registered for “{title}”"), count=len(added), title=event.title)
    else:
        unit.label(N_("{count} people added to the list of “{title}”"), count=len(added), title=event.title)
