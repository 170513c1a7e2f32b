"""Read, preview and import a participant list in one undoable action."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.gc_control import pause_gc
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.money import get_currency
from secretariat.core.progress import Progress
from secretariat.core.questions import ActionQuestion, answering, chooses_alternative
from secretariat.db.server_limits import wait_for_other_imports
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.events.commands.tickets import ImportParticipants, ParticipantFile
from secretariat.features.events.models import Event
from secretariat.features.events.queries.events import load_event_row, load_event_rows, load_zone_and_currency
from secretariat.features.events.queries.participant_duplicates import flag_repeated_payments
from secretariat.features.events.queries.participant_import import (
    find_event_with_same_tickets,
    load_directory_index,
    load_event_totals,
    load_participant_import_context,
)
from secretariat.features.events.queries.tickets import load_event_prices
from secretariat.features.events.rows.events import EventRow, PromotedParticipant
from secretariat.features.events.rows.participant_import import (
    ParticipantImportDetail,
    ParticipantImportResult,
    UnderstoodParticipants,
)
from secretariat.features.events.rules.events import EventState
from secretariat.features.events.rules.participant_import.columns import restore_first_data_row
from secretariat.features.events.rules.participant_import.event_hints import (
    extract_event_hints,
    mentions_event_title,
    score_event_match,
)
from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
from secretariat.features.events.rules.participant_import.layout import read_layout
from secretariat.features.events.rules.participant_import.list_reading import (
    ParticipantList,
    choose_table,
    read_participants,
)
from secretariat.features.events.rules.participant_import.match_types import ParticipantCandidateKind
from secretariat.features.events.rules.participant_import.person_matching import match_participants
from secretariat.features.events.rules.participant_import.plain_lines import list_plain_lines
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportPlan,
    RegistrationKey,
)
from secretariat.features.events.rules.participant_import.table_parser import (
    InvalidParticipantListError,
    ParticipantTableContext,
)
from secretariat.features.events.rules.participant_import.text_parser import parse_participant_text
from secretariat.features.events.service.imported_registrations import save_participants
from secretariat.features.events.service.participant_layouts import add_saved_answers, save_answers
from secretariat.features.events.service.registrations import RegistrationsClosedError, lock_event, promote_waiting
from secretariat.importing.payment_questions import PaymentInquiry

_YEAR = timedelta(days=365)
_PAST_DAY_WEIGHT = 4  # tickets are usually imported before their event, so past events rank lower


class ParticipantImportActions(BaseService):
    """Import participants from pasted text and from the files of ticket sites."""

    def read_participant_file(
        self, source: Path, progress: Progress | None = None, *, encoding: str | None = None
    ) -> ParticipantFile:
        """Read a table of participants in any supported format.

        Raises ``UserError`` if the file is unreadable. Can be cancelled through ``progress``.
        """
        from secretariat.formats.sandboxed_readers import open_table

        table = restore_first_data_row(open_table(source, encoding=encoding, progress=progress))
        return ParticipantFile(name=source.name, table=table)

    def guess_events_for_file(self, source: Path, progress: Progress | None = None) -> tuple[EventRow, ...]:
        """Return the events within a year of today that a participant file may be for, likeliest first.

        Events whose title or date the file mentions come first, then the nearest. Raises like
        ``read_participant_file``.
        """
        file = self.read_participant_file(source, progress)
        with self._store.read() as unit:
            return self._rank_events(unit, extract_event_hints(file.name, file.table))

    def _find_better_event(self, unit: ReadUnit, file: ParticipantFile, event: EventRow) -> EventRow | None:
        """Return an event whose title the file mentions, and which it matches better than ``event``."""
        hints = extract_event_hints(file.name, file.table)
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

    def names_new_contact(self, text: str) -> bool:
        """Return whether a text names somebody who is not in the directory, with an organisation that is."""
        with self._store.read() as unit:
            directory = load_directory_index(unit.session)
        matches = match_participants(parse_participant_text(text, directory), directory)
        return any(match.best_choice.kind is ParticipantCandidateKind.NEW_CONTACT for match in matches)

    @pause_gc()
    def understand_participants(self, command: ImportParticipants) -> UnderstoodParticipants:
        """Return the lines and the questions of a participant list. Raises like ``preview_import``."""
        with self._store.read() as unit:
            return _understand(unit.session, unit.get(Event, command.event_id), command, self._store.clock.now())

    @pause_gc()
    def preview_import(self, command: ImportParticipants) -> ParticipantImportDetail:
        """Understand a participant list and rehearse its import, without saving anything.

        Raises ``NotFoundError``, ``InvalidParticipantListError`` for a list that is too long, or
        ``RegistrationsClosedError`` for a cancelled event.
        """
        with self._store.read() as unit:
            session = unit.session
            now = self._store.clock.now()
            row = load_event_row(session, command.event_id, now=now)
            understood = _understand(session, unit.get(Event, row.id), command, now)
            inquiry = PaymentInquiry(command.payments, understood.context.today)
            totals = load_event_totals(session, row.id)
            detail = ParticipantImportDetail(
                event=row,
                currency=load_zone_and_currency(session).currency,
                understood=understood,
                before=totals,
                after=totals,
                payment_questions=inquiry.questions,
                named_event=self._find_better_event(unit, command.file, row) if command.file else None,
                elsewhere=find_event_with_same_tickets(session, row.id, understood.context),
            )
        if self._store.is_read_only or not understood.plan.ticked:
            return detail

        try:
            with answering(lambda _question: False), self._store.rehearse() as rehearsal, document_language():
                result = _save(rehearsal, lock_event(rehearsal, row.id), understood, inquiry)
                self._store.pipeline.run(rehearsal)
                detail = replace(detail, after=load_event_totals(rehearsal.session, row.id), promoted=result.promoted)
        except UserError as refusal:
            detail = replace(detail, understood=replace(understood, refusal=refusal))
        return replace(detail, payment_questions=inquiry.questions)

    @pause_gc()
    def import_participants(self, command: ImportParticipants) -> ParticipantImportResult:
        """Apply the ticked lines of a participant list as one undoable action.

        Unknown people of known firms become contacts, never members. Works even if the event is full or its
        registrations are closed; a list with nothing new changes nothing. Raises like ``preview_import``, and also
        for its refusal, or if a column or a value is still unknown.
        """
        with self._store.write() as unit:
            wait_for_other_imports(unit.session.connection())
            event = lock_event(unit, command.event_id)
            understood = _understand(unit.session, event, command, unit.now)
            _check_understood(understood)
            _confirm_event(unit, event, understood)
            result = _save(unit, event, understood, PaymentInquiry(command.payments, understood.context.today))
            if understood.layout and understood.plan.ticked:
                save_answers(unit, event, understood.command, understood.layout.table, understood.plan)
            return result


def _confirm_event(unit: WriteUnit, event: Event, understood: UnderstoodParticipants) -> None:
    """Ask before importing tickets that another event has. Raises ``OperationCancelledError`` on a refusal."""
    other_title = find_event_with_same_tickets(unit.session, event.id, understood.context)
    if not other_title or not understood.plan.ticked:
        return

    question = ActionQuestion(
        title=_("Is this list for “{title}”?", title=event.title),
        text=_(
            "Some of these tickets are already recorded for “{title}”. Check the event, or the payments will be "
            "counted twice.",
            title=other_title,
        ),
        proposed=_("Import anyway"),
        alternative=_("Do not import"),
        highlights_alternative=True,
        needs_consent=True,
    )
    if chooses_alternative(question):
        raise OperationCancelledError


def _understand(session: Session, event: Event, command: ImportParticipants, now: datetime) -> UnderstoodParticipants:
    """Load what is known as plain values, and give them to the rules that read a list."""
    if event.state is EventState.CANCELLED:
        raise RegistrationsClosedError(N_("“{title}” is cancelled: restore it first."), title=event.title)

    prices = load_event_prices(session, event)
    layout = None
    if table := choose_table(command.file.table if command.file else None, command.text):
        command = add_saved_answers(session, event, command, table)
        layout = read_layout(table, command.columns, prices)

    directory = load_directory_index(session)
    currency = get_currency(load_zone_and_currency(session).currency)
    local_now = now.astimezone(ZoneInfo(event.time_zone))
    known = ParticipantTableContext(event.title, prices, currency, local_now, command.values)
    refusal = None
    try:
        listed = read_participants(layout, command.text, known, directory)
    except InvalidParticipantListError as error:  # the columns are still shown, since another meaning may be the remedy
        listed = ParticipantList([], [])
        refusal = error

    context = load_participant_import_context(session, event, match_participants(listed.lines, directory), known)
    context = flag_repeated_payments(session, context, command.answers)
    plan = plan_participant_import(context, command.answers)
    return UnderstoodParticipants(
        command=command, layout=layout, questions=listed.questions, context=context, plan=plan, refusal=refusal
    )


def _check_understood(understood: UnderstoodParticipants) -> None:
    if understood.refusal:
        raise understood.refusal
    if waiting := [column for column in understood.figures if column.is_open]:
        message = N_("Nothing was imported. First choose what the column “{column}” is.")
        raise InvalidParticipantListError(message, column=waiting[0].header)
    if unknown := understood.open_values:
        message = N_("Nothing was imported. First choose what “{value}” means in the column “{column}”.")
        raise InvalidParticipantListError(message, value=unknown[0].value, column=unknown[0].header)


def _save(
    unit: WriteUnit, event: Event, understood: UnderstoodParticipants, inquiry: PaymentInquiry
) -> ParticipantImportResult:
    plan = understood.plan
    lines = list_plain_lines(understood.context, plan)
    if not understood.command.records_payments:
        lines = replace(lines, payments=[])
    with inquiry.gathering():
        ids = save_participants(unit, event, lines, understood.context.today)
    _set_journal_label(unit, event, plan)

    promoted: tuple[PromotedParticipant, ...] = ()
    if plan.count(ParticipantImportAction.WITHDRAW):
        promoted = promote_waiting(unit, event, _find_listed_waiting_ids(plan, ids))

    added = [step.registration for step in plan.ticked if step.action in ADDING_ACTIONS]
    added_ids = tuple(ids[registration.key] for registration in added if registration)
    return ParticipantImportResult(plan=plan, added_ids=added_ids, promoted=promoted)


def _find_listed_waiting_ids(plan: ParticipantImportPlan, ids: Mapping[RegistrationKey, int]) -> set[int]:
    """Return the ids of the registrations that the list itself puts on the waiting list, and which stay there."""
    waiting_ids = set()
    for step in plan.steps:
        if step.line.is_waiting and step.registration:
            registration_id = ids.get(step.registration.key) or step.registration.id
            if registration_id is not None:
                waiting_ids.add(registration_id)
    return waiting_ids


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
