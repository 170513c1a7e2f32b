"""Test editing draft minutes from two workstations, and correcting the meeting's record from them."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path

import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.live_meeting.commands import TakeNote
from secretariat.features.meetings.minutes.commands import (
    AddAnnex,
    CorrectMovement,
    CorrectOpening,
    CorrectPause,
    CorrectVote,
    RecordExternalConvocation,
    WriteResolution,
)
from secretariat.features.meetings.rules.presence import MovementKind
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from secretariat.features.meetings.service_base import MinutesLockedError
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.features.meetings.voting.service.vote_recalculation import ResultWouldChangeError
from secretariat.features.members.rules.members import Channel
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.services.board_sample import at, prepare_board
from tests.helpers.services.minutes_generation import flat, held
from tests.helpers.services.voting_sample import board_in_session
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


def build_departure_correction(
    app: Application, meeting: int, name: str, when: datetime, *, is_new: bool = False
) -> CorrectMovement:
    """Build a command that corrects a person's departure time, or adds a departure if ``is_new``."""
    movements = [movement for movement in app.live_meeting.detail(meeting).movements if movement.name.startswith(name)]
    departure_id = None if is_new else next(movement.id for movement in movements if movement.kind is MovementKind.LEFT)
    return CorrectMovement(
        meeting_id=meeting, party_id=movements[0].party_id, kind=MovementKind.LEFT, at=when, movement_id=departure_id
    )


def build_vote_correction(
    meeting: int, when: datetime, yes: int, no: int = 0, resolution: int | None = None
) -> CorrectVote:
    counts = (GroupTally(tally=VoteTally(for_count=yes, against_count=no)),)
    return CorrectVote(
        meeting_id=meeting, at=when, counts=counts, title="Motion", text="Merci.", resolution_id=resolution
    )


def test_a_text_that_a_colleague_changed_is_not_overwritten(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    with other_workstation(app) as other:
        other.minutes.save_text(meeting, "", "Noé\n")
    with pytest.raises(StaleRecordError):
        app.minutes.save_text(meeting, "", "Léa\n")
    assert app.meetings.minutes(meeting).body == "Noé\n"


def test_continuous_typing_is_merged_into_few_undo_steps(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.minutes.save_text(meeting, "", "Un\n")

    history_length = len(app.history(limit=200))
    for word in ("a", "b", "c", "d"):
        clock.instant += timedelta(minutes=2)
        text = app.meetings.minutes(meeting).body
        app.minutes.save_text(meeting, text, f"{text.strip()} {word}\n")

    assert len(app.history(limit=200)) == history_length + 2
    app.undo()
    assert app.meetings.minutes(meeting).body == "Un a b\n"
    app.redo()
    assert app.meetings.minutes(meeting).body == "Un a b c d\n"


def test_each_correction_appears_in_the_minutes_is_undoable_and_is_refused_once_finished(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    meeting = held(app, clock)
    minutes = app.minutes
    first = app.voting.resolutions(meeting)[0].id
    note = app.live_meeting.detail(meeting).notes[0].id
    amended = WriteResolution(resolution_id=first, text="Oui, demain.", presented_text="Oui.", amended_by="M. Baron")
    opening = CorrectOpening(
        meeting_id=meeting, chaired_by="Alix Renard", secretary="Inès Carlier", closed_at=at(17, 5)
    )
    annex = AddAnnex(meeting_id=meeting, title="Budget", file_name="budget.pdf", content=b"%PDF")

    # Each correction, keyed by the text that it must put in the minutes.
    actions: dict[str, Callable[[], object]] = {
        "**Texte présenté** : Oui. **Texte modifié en séance**, proposé par M. Baron : Oui, demain.": lambda: (
            minutes.write_resolution(amended)
        ),
        "Résolution **adoptée** par 15 voix pour et une contre. 17 voix peuvent s’exprimer."
        " [15 h 35] M. Hugo Delmas quitte": lambda: minutes.correct_movement(
            build_departure_correction(app, meeting, "Hugo", at(15, 35))
        ),
        "[16 h] La séance, suspendue à 16 h, reprend à 16 h 05. [16 h 10]": lambda: minutes.correct_pause(
            CorrectPause(meeting_id=meeting, from_at=at(16, 0), to_at=at(16, 5))
        ),
        "[15 h 40] **Sixième résolution : Motion.** Merci.": lambda: minutes.correct_vote(
            build_vote_correction(meeting, at(15, 40), 6, 10)
        ),
        "Le budget est lu.": lambda: minutes.correct_note(
            TakeNote(meeting_id=meeting, note_id=note, text="Le budget est lu.")
        ),
        "La séance est levée à 17 h 05.": lambda: minutes.correct_opening(opening),
        "## Annexes - Annexe 1 : Budget": lambda: minutes.add_annex(annex),
    }

    for expected_text, action in actions.items():
        if "Annexe" in expected_text:
            action()
        else:
            assert_undoable(app, action)
        assert expected_text in flat(read_rendered_minutes(app, meeting))
    assert "**rejetée** : 6 voix pour et 10 contre" in flat(read_rendered_minutes(app, meeting))

    # Complete and finish the minutes: every correction is then refused.
    sent_on = at(9, 0).date()
    minutes.record_external_convocation(
        RecordExternalConvocation(meeting_id=meeting, sent_on=sent_on, channel=Channel.EMAIL)
    )
    minutes.begin_minutes(meeting)
    body = app.meetings.minutes(meeting).body
    minutes.save_text(meeting, body, f"{body}\n\nOrdre du jour : budget.")
    app.minute_book.finish(meeting)
    for action in (*actions.values(), lambda: minutes.save_text(meeting, "", "Trop tard")):
        with pytest.raises(MinutesLockedError):
            action()

    # The printed minutes show the times in the left margin (20 mm, in points), and no leftover markup.
    app.minute_book.print_minutes(meeting, tmp_path / "pv.pdf")
    with pypdfium2.PdfDocument(tmp_path / "pv.pdf") as pdf:
        margins = " ".join(page.get_textpage().get_text_bounded(right=20 / 25.4 * 72) for page in pdf)
        whole = " ".join(page.get_textpage().get_text_bounded() for page in pdf)
    assert "15 h 10 15 h 30 15 h 35 15 h 40" in flat(margins)
    assert "{{" not in whole
    assert "[" not in whole


def test_removed_movements_pauses_annexes_and_notes_leave_the_minutes_with_their_effects(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    minutes = app.minutes
    detail = app.live_meeting.detail(meeting)

    # Karim's departure cannot be removed while his return is recorded.
    return_id, departure_id = [
        movement.id for movement in reversed(detail.movements) if movement.name.startswith("Karim")
    ][:2]
    with pytest.raises(UserError, match="déjà notée présente"):
        minutes.remove_movement(departure_id)

    # Without his departure, Hugo counts among those present for the later votes.
    hugo = build_departure_correction(app, meeting, "Hugo", at(15, 20)).movement_id
    assert hugo is not None
    assert_undoable(app, lambda: minutes.remove_movement(hugo))
    assert [row.figures.votes_present for row in app.voting.resolutions(meeting) if row.figures] == [17, 17, 17, 15, 16]

    # Karim's proxy goes with his departure.
    minutes.remove_movement(return_id)
    minutes.remove_movement(departure_id)
    assert app.live_meeting.detail(meeting).proxies == ()

    # Add a pause and an annex, then remove them and the note.
    minutes.remove_pause(minutes.correct_pause(CorrectPause(meeting_id=meeting, from_at=at(16, 0), to_at=at(16, 5))))
    annex = minutes.add_annex(AddAnnex(meeting_id=meeting, title="Budget", file_name="b.pdf", content=b"%PDF"))
    minutes.rename_annex(annex, "Comptes")
    assert minutes.facts(meeting).annexes[0].title == "Comptes"
    minutes.remove_annex(annex)
    minutes.delete_note(detail.notes[0].id)

    text = read_rendered_minutes(app, meeting)
    assert not any(word in text for word in ("Hugo Delmas quitte", "pouvoir", "suspendue", "Annexe", "trésorier"))


def test_impossible_corrections_are_refused_with_a_message_and_change_nothing(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    minutes = app.minutes
    annex = AddAnnex(meeting_id=meeting, title="Budget", file_name="b.pdf", content=b"%PDF")
    minutes.add_annex(annex)
    opening = CorrectOpening(meeting_id=meeting, chaired_by="Alix Renard", secretary="")
    before = dump_tables(app.store)
    first = app.voting.resolutions(meeting)[0].id

    # Each correction, keyed by a part of the message that refuses it.
    refused: dict[str, Callable[[], object]] = {
        "17 voix, pour 16 au maximum": lambda: minutes.correct_movement(
            build_departure_correction(app, meeting, "Hugo", at(15, 5))
        ),
        "notée absente à cette heure-là": lambda: minutes.correct_movement(
            build_departure_correction(app, meeting, "Hugo", at(16, 40), is_new=True)
        ),
        "a duré de 15 h à 17 h": lambda: minutes.correct_movement(
            build_departure_correction(app, meeting, "Hugo", at(17, 5))
        ),
        "comme invité": lambda: minutes.correct_movement(
            replace(build_departure_correction(app, meeting, "Hugo", at(16, 0)), party_id=10**6)
        ),
        "déjà enregistré à 15 h 30": lambda: minutes.correct_pause(
            CorrectPause(meeting_id=meeting, from_at=at(15, 25), to_at=at(15, 35))
        ),
        "reprise doit être après": lambda: CorrectPause(meeting_id=meeting, from_at=at(16, 0), to_at=at(16, 0)),
        "18 voix, pour 16 au maximum": lambda: minutes.correct_vote(build_vote_correction(meeting, at(15, 40), 18)),
        "Saisissez le nombre de voix": lambda: minutes.correct_vote(build_vote_correction(meeting, at(15, 40), 0)),
        "entre les deux": lambda: minutes.correct_vote(build_vote_correction(meeting, at(14, 0), 3)),
        "un titre": lambda: replace(build_vote_correction(meeting, at(15, 40), 3), title=" "),
        "déjà enregistré": lambda: minutes.correct_vote(
            replace(build_vote_correction(meeting, at(15, 40), 3), resolution_id=first, stated=StatedResult())
        ),
        "identique au texte présenté": lambda: WriteResolution(
            resolution_id=first, text="Oui.", presented_text="Oui. "
        ),
        "Saisissez le texte": lambda: WriteResolution(resolution_id=first, text=" "),
        "16 h 30 tomberait en dehors": lambda: minutes.correct_opening(replace(opening, closed_at=at(16, 25))),
        "après l’heure d’ouverture": lambda: minutes.correct_opening(replace(opening, closed_at=at(14, 0))),
        "déjà l’annexe 1": lambda: minutes.add_annex(annex),
    }

    for message, action in refused.items():
        with pytest.raises(UserError) as raised:
            action()
        error = raised.value
        errors = error.errors.values() if isinstance(error, ValidationError) else (error,)
        assert message in flat(" ".join(map(str, errors)))
    assert dump_tables(app.store) == before


def test_resolution_amended_during_the_meeting_keeps_its_presented_text(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, majority="1/2", majority_base="present")
    for text in ("Un.", "Deux."):
        app.voting.save_resolution(
            SaveResolution(meeting_id=board.meeting, resolution_id=board.resolution, title="A", text=text)
        )

    presented = app.minutes.facts(board.meeting).all_items[-1].resolutions[0].presented_text
    assert presented not in ("", "Deux.")


def test_open_meeting_cannot_be_corrected_from_the_minutes(app: Application, clock: FixedClock) -> None:
    meeting = board_in_session(app, clock, majority="1/2", majority_base="present").meeting

    with pytest.raises(UserError, match="écran de séance"):
        app.minutes.correct_movement(build_departure_correction(app, meeting, "Hugo", at(15, 0), is_new=True))
    with pytest.raises(UserError, match="Impossible d’ajouter un vote"):
        app.minutes.correct_vote(build_vote_correction(meeting, at(15, 0), 3))


def test_corrected_departure_that_would_reverse_a_result_is_refused(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, majority="1/2", majority_base="present")
    meeting = board.meeting
    clock.instant = at(17, 0)
    app.live_meeting.close_meeting(meeting)
    for name in ("Hugo", "Basile"):
        app.minutes.correct_movement(build_departure_correction(app, meeting, name, at(15, 30), is_new=True))
    app.minutes.correct_vote(build_vote_correction(meeting, at(16, 0), 8, 1, board.resolution))

    # Eight votes are a majority of 15 members present, but not of 16.
    with pytest.raises(ResultWouldChangeError):
        app.minutes.correct_movement(build_departure_correction(app, meeting, "Hugo", at(16, 30)))


def test_vote_added_to_a_meeting_with_typed_attendance_takes_its_quorum_from_that_attendance(
    app: Application, clock: FixedClock
) -> None:
    meeting, people = prepare_board(app)
    clock.instant = at(18, 0)
    app.meetings.end_meeting(meeting, MeetingState.CLOSED)
    present = RecordPresence(meeting_id=meeting, presence=AttendanceStatus.PRESENT, name="—")
    app.meetings.record_presences(tuple(people.values())[:8], present)

    app.minutes.begin_minutes(meeting)
    resolution = app.minutes.correct_vote(build_vote_correction(meeting, at(15, 30), 8))
    without_quorum = "Le vote a lieu sans quorum (8 présents ou représentés sur 17, pour 9 requis)."
    assert without_quorum in flat(read_rendered_minutes(app, meeting))

    # Two more members typed as present give the vote its quorum.
    app.meetings.record_presences(tuple(people.values())[:10], present)
    app.minutes.correct_vote(build_vote_correction(meeting, at(15, 30), 8, 2, resolution))
    text = flat(read_rendered_minutes(app, meeting))
    assert "sans quorum" not in text
    assert "Le quorum est atteint : 10 présents" in text
    assert "**adoptée** par 8 voix pour et 2 contre." in text
