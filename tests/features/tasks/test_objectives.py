"""Objectives that an assembly voted, their actions, and the page that the next one asks for."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, time, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.decisions.rules import DecisionHorizon, DecisionState
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.objectives.commands import SaveObjective, SaveObjectiveAction
from secretariat.features.objectives.service import ObjectiveInUseError, ProgressReportUnavailableError
from secretariat.features.objectives.text import format_objective_vote
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.board_sample import prepare_board
from tests.helpers.services.voting_sample import add_resolution
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def assembly(app: Application, held_on: date) -> int:
    return app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=held_on, starts=time(18)))


def test_an_objective_is_voted_by_an_assembly_and_by_nothing_else(app: Application) -> None:
    board, _people = prepare_board(app)
    resolution = add_resolution(app, assembly(app, date(2026, 6, 18)))
    with pytest.raises(ValidationError, match="assemblée générale"):
        app.objectives.save_objective(SaveObjective(title="Grandir", meeting_id=board))
    voted = SaveObjective(title="Grandir", resolution_id=resolution)
    with pytest.raises(ValidationError, match="pas été adoptée"):
        app.objectives.save_objective(voted)
    with app.store.write("Adopted") as unit:
        unit.get(Resolution, resolution).state = ResolutionState.ADOPTED
    objective = assert_undoable(app, lambda: app.objectives.save_objective(voted))
    app.objectives.save_objective(SaveObjective(title="Durer", meeting_id=assembly(app, date(2027, 6, 24))))
    assert [" ".join(format_objective_vote(objective).split()) for objective in app.objectives.plan().objectives] == [
        "Voté par l’assemblée du 18 juin 2026, résolution 1",
        "Proposé à l’assemblée du 24 juin 2027",
    ]
    action = app.objectives.save_action(SaveObjectiveAction(name="Salon", objective_id=objective))
    with pytest.raises(ObjectiveInUseError):
        app.objectives.remove_objective(objective)
    assert_undoable(app, lambda: app.objectives.remove_action(action))
    assert_undoable(app, lambda: app.objectives.remove_objective(objective))


def test_an_action_is_late_until_it_ends_and_keeps_the_day_of_its_end(app: Application, clock: FixedClock) -> None:
    _board, people = prepare_board(app)
    command = SaveObjectiveAction(name="Salon", person_id=people["Léa"], responsible="Lé", due_on=date(2027, 5, 31))
    command = replace(command, action_id=assert_undoable(app, lambda: app.objectives.save_action(command)))
    assert [action.responsible for action in app.objectives.late_actions()] == ["Léa Guérin"]
    app.objectives.save_action(replace(command, state=DecisionState.DONE))
    clock.instant += timedelta(days=3)
    app.objectives.save_action(replace(command, state=DecisionState.DONE, standing="Deux cents visiteurs."))
    (row,) = app.objectives.plan().actions
    assert (row.is_late, row.closed_on, row.noted_on) == (False, date(2027, 6, 1), date(2027, 6, 4))
    app.objectives.save_action(command)
    assert app.objectives.late_actions()[0].closed_on is None
    with pytest.raises(ValidationError, match="pourquoi"):
        replace(command, state=DecisionState.DROPPED)
    for unnamed in (lambda: SaveObjectiveAction(name=" "), lambda: SaveObjective(title="")):
        with pytest.raises(ValidationError):
            unnamed()


def test_the_page_tells_what_the_last_assembly_did_not_hear_and_is_attached_once(app: Application) -> None:
    prepare_board(app)
    with pytest.raises(ProgressReportUnavailableError, match="rien à dire"):
        app.objectives.write_progress_report(io.BytesIO())
    held = assembly(app, date(2026, 6, 18))
    objective = app.objectives.save_objective(SaveObjective(title="Grandir", meeting_id=held))
    save, base = app.objectives.save_action, SaveObjectiveAction(name="Siège")
    save(base)
    base = replace(base, objective_id=objective)
    save(replace(base, name="Ancienne", state=DecisionState.DONE, closed_on=date(2026, 5, 1)))
    save(replace(base, name="Locaux", horizon=DecisionHorizon.LONG, responsible="Le bureau"))
    save(replace(base, name="Annuaire", state=DecisionState.DONE, standing="En ligne."))
    save(replace(base, name="Guide", due_on=date(2027, 3, 1)))
    with pytest.raises(ProgressReportUnavailableError, match="Aucune assemblée"):
        app.objectives.build_attach_report_command()
    coming = assembly(app, date(2027, 6, 24))
    for _twice in range(2):
        app.meetings.save_document(app.objectives.build_attach_report_command())
    (document,) = app.meetings.detail(coming).documents
    page = " ".join(extract_pdf_text(app.meetings.document_content(document.digest or "")).split())
    for phrase in (
        "assemblée du 24 juin 2027",
        "3 actions : 1 faite, 1 à faire, 1 en retard",
        "Le bureau",
        "En ligne.",
    ):
        assert phrase in page
    assert page.index("Guide") < page.index("Annuaire") < page.index("Locaux")
    assert not any(phrase in page for phrase in ("Ancienne", "Siège"))


def test_what_was_done_is_not_lost_to_an_extraordinary_assembly(app: Application) -> None:
    prepare_board(app)
    objective = app.objectives.save_objective(SaveObjective(title="Durer", meeting_id=assembly(app, date(2026, 6, 18))))
    app.objectives.save_action(
        SaveObjectiveAction(name="Salon", objective_id=objective, state=DecisionState.DONE, closed_on=date(2026, 11, 1))
    )
    app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.EXTRAORDINARY, held_on=date(2027, 3, 4), starts=time(18)))
    app.objectives.write_progress_report(page := io.BytesIO())
    assert "Salon" in extract_pdf_text(page.getvalue())


def test_an_objective_goes_with_its_assembly_to_the_second_call(app: Application) -> None:
    prepare_board(app)
    first, second = assembly(app, date(2027, 5, 4)), assembly(app, date(2027, 5, 25))
    app.objectives.save_objective(SaveObjective(title="Durer", meeting_id=first))
    with app.store.write("Sample") as unit:
        unit.get(Meeting, first).state = MeetingState.QUORUM_FAILED
        unit.get(Meeting, second).first_meeting_id = first
    (objective,) = app.objectives.plan().objectives
    assert (objective.meeting_id, objective.vote and objective.vote.meeting_id) == (second, second)
