"""Objectives that an assembly voted, and the actions that serve them; one method per action."""

from __future__ import annotations

import io

from secretariat.association.actions import Actions
from secretariat.association.reads import stationery
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_
from secretariat.documents.summary import write_summary
from secretariat.documents.target import Target
from secretariat.meetings.commands import SaveDocument
from secretariat.meetings.decisions.rules import OPEN_STATES
from secretariat.meetings.reads import document_records
from secretariat.meetings.records import Meeting
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.members.records import Party
from secretariat.objectives import printing, reads
from secretariat.objectives.commands import SaveAction, SaveObjective
from secretariat.objectives.records import Action, Objective
from secretariat.objectives.rows import ActionRow, Plan


class ObjectiveInUse(Refusal):
    """Something that was recorded hangs on the objective, or on the action."""


class NothingToTell(Refusal):
    """The page of the assembly would be empty, or no assembly is to come."""


class ObjectivesService(Actions):
    """Everything about objectives and actions."""

    def plan(self) -> Plan:
        """Everything, as of today."""
        with self._store.read() as unit:
            return reads.plan(unit.session, self._today(unit))

    def late(self) -> tuple[ActionRow, ...]:
        """The open actions that were due before today."""
        with self._store.read() as unit:
            return tuple(each for each in reads.actions(unit.session, self._today(unit)) if each.is_late)

    def save_objective(self, command: SaveObjective) -> int:
        """Add or change an objective; its id. Only an assembly votes one, and only by a resolution that it adopted."""
        message = N_("Objective “{title}” changed") if command.objective_id else N_("Objective “{title}” recorded")
        with self._store.write(message, title=command.title) as unit:
            vote = None if command.resolution_id is None else unit.get(Resolution, command.resolution_id)
            meeting_id = command.meeting_id if vote is None else vote.meeting_id
            if vote is not None and vote.state is not ResolutionState.ADOPTED:
                raise Invalid({"vote": Refusal(N_("This resolution was not adopted: choose another one."))})
            if meeting_id is not None and unit.get(Meeting, meeting_id).kind not in ASSEMBLIES:
                raise Invalid({"vote": Refusal(N_("Objectives are voted by a general assembly: choose one."))})
            voted_on = command.voted_on if meeting_id is None else None
            return unit.save(Objective, command.objective_id, command, meeting_id=meeting_id, voted_on=voted_on).id

    def remove_objective(self, objective_id: int, version: int | None = None) -> None:
        """Remove an objective without actions; raises :class:`ObjectiveInUse`."""
        with self._store.write("") as unit:
            objective = unit.load(Objective, objective_id, version)
            unit.label(N_("Objective “{title}” removed"), title=objective.title)
            used = N_("“{title}” has actions: give them to another objective first, or remove them.")
            unit.delete(objective, while_used=ObjectiveInUse(used, title=objective.title))

    def save_action(self, command: SaveAction) -> int:
        """Add or change an action; its id. Another state, or other words on where it stands, are dated today."""
        message = N_("Action “{name}” changed") if command.action_id else N_("Action “{name}” recorded")
        with self._store.write(message, name=command.name) as unit:
            if command.objective_id is not None:
                unit.get(Objective, command.objective_id)
            if command.person_id is not None:
                unit.get(Party, command.person_id)
            known = None if command.action_id is None else unit.get(Action, command.action_id)
            today = self._today(unit)
            is_same = known is not None and (known.state, known.standing) == (command.state, command.standing.strip())
            closed_on = command.closed_on or (known.closed_on if known and known.state is command.state else None)
            return unit.save(
                Action,
                command.action_id,
                command,
                responsible="" if command.person_id else command.responsible,
                closed_on=None if command.state in OPEN_STATES else closed_on or today,
                noted_on=known.noted_on if known and is_same else today,
            ).id

    def remove_action(self, action_id: int, version: int | None = None) -> None:
        """Remove an action that was typed by mistake; raises :class:`ObjectiveInUse`."""
        with self._store.write("") as unit:
            action = unit.load(Action, action_id, version)
            unit.label(N_("Action “{name}” removed"), name=action.name)
            used = N_("“{name}” has subsidies or expenses: it is kept. Mark it as dropped instead.")
            unit.delete(action, while_used=ObjectiveInUse(used, name=action.name))

    def print_page(self, target: Target) -> int:
        """The page for the next assembly; the number of pages. Raises :class:`NothingToTell`."""
        with self._store.read() as unit:
            today = self._today(unit)
            paper = stationery(unit.session, today, self._store.person)
            page = printing.assembly_page(paper, reads.plan(unit.session, today))
        if not page.parts:
            raise NothingToTell(N_("There is nothing to tell the assembly yet: write an objective and its actions."))
        return write_summary(target, page)

    def page_to_attach(self) -> SaveDocument:
        """That page as a document of the next assembly, in the place of one attached before, for ``save_document``."""
        coming, title, pages = self.plan().next_assembly, printing.page_title(), io.BytesIO()
        if coming is None:
            raise NothingToTell(N_("No assembly is to come: create it first, in the list of meetings."))
        self.print_page(pages)
        with self._store.read() as unit:
            known = [each.id for each in document_records(unit.session, coming.meeting_id) if each.title == title]
        return SaveDocument(
            meeting_id=coming.meeting_id,
            title=title,
            content=pages.getvalue(),
            file_name=f"{title}.pdf",
            document_id=next(iter(known), None),
        )
