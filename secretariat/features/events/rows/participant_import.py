"""Hold the preview and the result of a participant import."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.structs import Struct
from secretariat.features.events.commands.tickets import ImportParticipants
from secretariat.features.events.rows.events import EventRow, PromotedParticipant
from secretariat.features.events.rules.participant_import.layout import ParticipantLayout
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportContext,
    ParticipantImportPlan,
)
from secretariat.importing.figure_columns import FigureColumn
from secretariat.importing.payment_questions import PaymentQuestions
from secretariat.importing.values import ValueQuestion


class UnderstoodParticipants(Struct, frozen=True, kw_only=True):
    """A participant list as it is understood, with its questions. ``command`` includes the remembered answers.

    ``questions`` are the unknown values, answered or not. After a ``refusal`` there may be no lines.
    """

    command: ImportParticipants
    layout: ParticipantLayout | None
    questions: Sequence[ValueQuestion]
    context: ParticipantImportContext
    plan: ParticipantImportPlan
    refusal: UserError | None = None

    @property
    def figures(self) -> tuple[FigureColumn, ...]:
        return self.layout.figures if self.layout else ()

    @property
    def open_values(self) -> list[ValueQuestion]:
        return [question for question in self.questions if question.key not in self.command.values]


class EventTotals(NamedTuple):
    """The places taken at an event, their price, and the money received, held cheques included."""

    places: int
    asked: Decimal
    received: Decimal


class ParticipantImportDetail(Struct, frozen=True, kw_only=True):
    """A participant list, and what a rehearsal of its import left ``after`` it; amounts are in ``currency``."""

    event: EventRow
    currency: str
    understood: UnderstoodParticipants
    before: EventTotals
    after: EventTotals
    payment_questions: PaymentQuestions
    promoted: tuple[PromotedParticipant, ...] = ()
    elsewhere: str = ""  # the title of another event that already has tickets of this list
    named_event: EventRow | None = None  # another event, which the file names

    @property
    def context(self) -> ParticipantImportContext:
        return self.understood.context


class ParticipantImportResult(Struct, frozen=True, kw_only=True):
    """Hold an applied import plan, the registrations added and the promotions from the waiting list."""

    plan: ParticipantImportPlan
    added_ids: tuple[int, ...]
    promoted: tuple[PromotedParticipant, ...]
