"""Edit objectives and their actions, and print the progress report."""

from __future__ import annotations

import io

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_stationery
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.commands import SaveDocument
from secretariat.features.meetings.decisions.rules import OPEN_STATES
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.queries import load_document_records
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.members.models import Party
from secretariat.features.objectives import documents, queries
from secretariat.features.objectives.commands import SaveObjective, SaveObjectiveAction
from secretariat.features.objectives.models import Action, Objective
from secretariat.features.objectives.rows import ActionPlan, ActionRow
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.sectioned_summary import write_summary


class ObjectiveInUseError(UserError):
    """Raised when deleting an objective or action that other records refer to."""


class ProgressReportUnavailableError(UserError):
    """Raised when the progress report would be empty, or no assembly is scheduled."""


class ObjectivesService(BaseService):
    """Manage objectives and their actions."""

    def plan(self) -> ActionPlan:
        """Return all objectives, actions and assemblies as of today."""
        with self._store.read() as unit:
            return queries.load_action_plan(unit.session, self._today(unit))

    def late_actions(self) -> tuple[ActionRow, ...]:
        """Return the open actions that were due before today."""
        with self._store.read() as unit:
            return tuple(
                action for action in queries.load_objective_actions(unit.session, self._today(unit)) if action.is_late
            )

    def save_objective(self, command: SaveObjective) -> int:
        """Add or update an objective and return its id.

        Raises ``ValidationError`` if the meeting is not a general assembly or the resolution was not adopted.
        """
        message = N_("Objective “{title}” changed") if command.objective_id else N_("Objective “{title}” recorded")
        with self._store.write(message, title=command.title) as unit:
            vote = None if command.resolution_id is None else unit.get(Resolution, command.resolution_id)
            meeting_id = command.meeting_id if vote is None else vote.meeting_id
            if vote is not None and vote.state is not ResolutionState.ADOPTED:
                raise ValidationError({"vote": UserError(N_("This resolution was not adopted: choose another one."))})
            if meeting_id is not None and unit.get(Meeting, meeting_id).kind not in ASSEMBLIES:
                raise ValidationError(
                    {"vote": UserError(N_("Objectives are voted by a general assembly: choose one."))}
                )
            voted_on = command.voted_on if meeting_id is None else None
            return unit.save(Objective, command.objective_id, command, meeting_id=meeting_id, voted_on=voted_on).id

    def remove_objective(self, objective_id: int, version: int | None = None) -> None:
        """Delete an objective. Raises ``ObjectiveInUseError`` if it has actions."""
        with self._store.write("") as unit:
            objective = unit.load(Objective, objective_id, version)
            unit.label(N_("Objective “{title}” removed"), title=objective.title)
            in_use_message = N_("“{title}” has actions: give them to another objective first, or remove them.")
            unit.delete(objective, while_used=ObjectiveInUseError(in_use_message, title=objective.title))

    def save_action(self, command: SaveObjectiveAction) -> int:
        """Add or update an action and return its id. A changed state or progress note is dated today."""
        message = N_("Action “{name}” changed") if command.action_id else N_("Action “{name}” recorded")
        with self._store.write(message, name=command.name) as unit:
            if command.objective_id is not None:
                unit.get(Objective, command.objective_id)
            if command.person_id is not None:
                unit.get(Party, command.person_id)
            existing = None if command.action_id is None else unit.get(Action, command.action_id)
            today = self._today(unit)
            is_same = existing is not None and (existing.state, existing.standing) == (
                command.state,
                command.standing.strip(),
            )
            closed_on = command.closed_on or (
                existing.closed_on if existing and existing.state is command.state else None
            )
            return unit.save(
                Action,
                command.action_id,
                command,
                responsible="" if command.person_id else command.responsible,
                closed_on=None if command.state in OPEN_STATES else closed_on or today,
                noted_on=existing.noted_on if existing and is_same else today,
            ).id

    def remove_action(self, action_id: int, version: int | None = None) -> None:
        """Delete an action. Raises ``ObjectiveInUseError`` if it has grants or expenses."""
        with self._store.write("") as unit:
            action = unit.load(Action, action_id, version)
            unit.label(N_("Action “{name}” removed"), name=action.name)
            in_use_message = N_("“{name}” has subsidies or expenses: it is kept. Mark it as dropped instead.")
            unit.delete(action, while_used=ObjectiveInUseError(in_use_message, name=action.name))

    def write_progress_report(self, target: Target) -> int:
        """Write the progress report for the next assembly as a PDF and return the page count.

        Raises ``ProgressReportUnavailableError`` if it would be empty.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            report_stationery = load_stationery(unit.session, today, self._store.person)
            page = documents.build_progress_report(report_stationery, queries.load_action_plan(unit.session, today))
        if not page.parts:
            raise ProgressReportUnavailableError(
                N_("There is nothing to tell the assembly yet: write an objective and its actions.")
            )
        return write_summary(target, page)

    def build_attach_report_command(self) -> SaveDocument:
        """Build the command that attaches the progress report to the next assembly.

        The report replaces one attached earlier. Raises ``ProgressReportUnavailableError`` if no assembly is scheduled.
        """
        coming, title, pages = self.plan().next_assembly, documents.get_progress_report_title(), io.BytesIO()
        if coming is None:
            raise ProgressReportUnavailableError(
                N_("No assembly is to come: create it first, in the list of meetings.")
            )
        self.write_progress_report(pages)
        with self._store.read() as unit:
            existing_ids = [
                document.id
                for document in load_document_records(unit.session, coming.meeting_id)
                if document.title == title
            ]
        return SaveDocument(
            meeting_id=coming.meeting_id,
            title=title,
            content=pages.getvalue(),
            file_name=f"{title}.pdf",
            document_id=next(iter(existing_ids), None),
        )
