"""Record decisions and track them until they are done (CA-7)."""

from __future__ import annotations

from datetime import date

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.features.association.base_service import BaseService
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.decisions import queries
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.decisions.rows import DecisionRow
from secretariat.features.meetings.decisions.rules import (
    OPEN_STATES,
    DecisionState,
    format_decision_reference,
    format_decision_series,
)
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.rules import Ballot, MeetingState
from secretariat.features.meetings.service.base_and_state_checks import check_meeting_editable
from secretariat.features.meetings.text import join_clauses
from secretariat.features.meetings.voting.models import Resolution


class DecisionStateError(UserError):
    """The decision cannot move from its current state to the requested one."""


class OtherMeetingError(UserError):
    """The given resolution belongs to another meeting."""


class NoOpenDecisionsError(UserError):
    """The committee has no open decision to follow up."""


class FollowUpExistsError(UserError):
    """The agenda already has an item that follows up the decisions."""


class DecisionsService(BaseService):
    """List, record and update the decisions of meetings."""

    def decisions(
        self,
        open_only: bool = False,
        body_id: int | None = None,
        on: date | None = None,
        *,
        meeting_id: int | None = None,
    ) -> tuple[DecisionRow, ...]:
        """Return decisions: those overdue at ``on`` (default today) first, closed ones last."""
        with self._store.read() as unit:
            day = on or self._today(unit)
            return queries.load_decision_rows(
                unit.session, day, open_only=open_only, body_id=body_id, meeting_id=meeting_id
            )

    def decision(self, decision_id: int) -> DecisionRow:
        """Return one decision. Raises a not-found error for an unknown id."""
        with self._store.read() as unit:
            unit.get(MeetingDecision, decision_id)
            (row,) = queries.load_decision_rows(unit.session, self._today(unit), decision_id=decision_id)
            return row

    def overdue_decisions(self, on: date | None = None) -> tuple[DecisionRow, ...]:
        """Return the open decisions due before ``on`` (default today), oldest first."""
        return tuple(row for row in self.decisions(open_only=True, on=on) if row.is_late)

    def save_decision(self, command: SaveDecision) -> int:
        """Add or change a decision and return its id. A new one gets the next reference of its series."""
        message = N_("Decision {reference} changed") if command.decision_id else N_("Decision {reference} recorded")
        with self._store.write("") as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            if command.resolution_id is not None:
                resolution = unit.get(Resolution, command.resolution_id)
                if resolution.meeting_id != meeting.id:
                    raise OtherMeetingError(N_("This resolution belongs to another meeting. Choose another one."))
            if command.decision_id is None:
                number = unit.take_number(f"decision-{format_decision_series(meeting.kind, meeting.held_on)}")
                reference = format_decision_reference(meeting.kind, meeting.held_on, number)
            else:
                reference = unit.get(MeetingDecision, command.decision_id).reference
            unit.label(message, reference=reference)
            body_id = command.body_id or meeting.body_id
            return unit.save(MeetingDecision, command.decision_id, command, reference=reference, body_id=body_id).id

    def start(self, decision_id: int, version: int | None = None) -> None:
        """Mark a decision as in progress."""
        self._change_state(decision_id, version, DecisionState.IN_PROGRESS, N_("Decision {reference} in progress"))

    def close(self, decision_id: int, outcome: str = "", on: date | None = None, version: int | None = None) -> None:
        """Mark a decision as done, with its outcome and date (default today)."""
        self._change_state(
            decision_id, version, DecisionState.DONE, N_("Decision {reference} done"), outcome=outcome, on=on
        )

    def drop(self, decision_id: int, reason: str = "", on: date | None = None, version: int | None = None) -> None:
        """Mark a decision as abandoned, with the reason and date (default today)."""
        self._change_state(
            decision_id, version, DecisionState.DROPPED, N_("Decision {reference} dropped"), outcome=reason, on=on
        )

    def reopen(self, decision_id: int, version: int | None = None) -> None:
        """Reset a done or dropped decision to « to do » and clear its outcome."""
        with self._store.write("") as unit:
            decision = unit.load(MeetingDecision, decision_id, version)
            unit.label(N_("Decision {reference} reopened"), reference=decision.reference)
            if decision.state in OPEN_STATES:
                raise DecisionStateError(N_("Decision {reference} is already open."), reference=decision.reference)
            decision.state, decision.closed_on, decision.outcome = DecisionState.TO_DO, None, ""

    def remove(self, decision_id: int, version: int | None = None) -> None:
        """Delete a decision recorded by mistake. Its reference is not reused."""
        with self._store.write("") as unit:
            decision = unit.load(MeetingDecision, decision_id, version)
            unit.label(N_("Decision {reference} removed"), reference=decision.reference)
            unit.delete(decision)

    def add_follow_up_item(self, meeting_id: int) -> int:
        """Add a first agenda item that lists the committee's open decisions, and return its id.

        Raises ``NoOpenDecisionsError`` or ``FollowUpExistsError``.
        """
        with self._store.write("") as unit:
            meeting, title = unit.get(Meeting, meeting_id), _("Follow-up of decisions")
            unit.label(N_("Agenda item “{title}” added"), title=title)
            check_meeting_editable(meeting)
            lines = [format_decision_line(row) for row in queries.load_earlier_open_decisions(unit.session, meeting)]
            if not lines:
                raise NoOpenDecisionsError(N_("“{title}” has no open decisions to follow up."), title=meeting.title)
            agenda = meeting_queries.load_agenda_records(unit.session, meeting_id)
            if any(item.title == title for item in agenda):
                raise FollowUpExistsError(
                    N_("“{item}” is already on the agenda of “{title}”. Edit that item."),
                    item=title,
                    title=meeting.title,
                )
            for item in agenda:
                item.position += 1
            item = MeetingAgendaItem(
                meeting_id=meeting_id,
                position=1,
                title=title,
                details="\n".join(lines),
                ballot=Ballot.NONE,
                is_late=meeting.state is not MeetingState.DRAFT,
            )
            return unit.add(item).id

    def _change_state(
        self,
        decision_id: int,
        version: int | None,
        state: DecisionState,
        message: str,
        *,
        outcome: str = "",
        on: date | None = None,
    ) -> None:
        with self._store.write("") as unit:
            decision = unit.load(MeetingDecision, decision_id, version)
            unit.label(message, reference=decision.reference)
            if decision.state not in OPEN_STATES:
                raise DecisionStateError(
                    N_("Decision {reference} is closed. Reopen it first."), reference=decision.reference
                )
            decision.state = state
            if state not in OPEN_STATES:
                decision.closed_on, decision.outcome = on or self._today(unit), outcome.strip()


def format_decision_line(row: DecisionRow) -> str:
    """Format a decision on one line, with the person in charge and the due date.

    Example: « 2027-CA-06-01 · Renvoyer la charte (Karim Khelifi, échéance le 30 juin 2027, en retard) ».
    """
    due = ""
    if row.due_on is not None:
        due = _("due on {date}", date=format_date(row.due_on))
    details = ", ".join(part for part in (row.responsible, due, _("late") if row.is_late else "") if part)
    text = f"{row.reference} · {join_clauses(row.text.splitlines())}"
    return f"{text} ({details})" if details else text
