"""Test an election in the live meeting window: rounds, ties, lots and declined seats."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

from datetime import date

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QAbstractButton, QPushButton
from sqlalchemy import select

from secretariat.features.committees.models import Mandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, MandateOrigin
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.offices.commands import StatedCandidate, TypeUpElection
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import RoundState
from secretariat.features.meetings.ui.election_dialog import open_election_dialog
from secretariat.features.meetings.ui.live_meeting.election_view import assess_round_counts
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_meeting import Held, held, notice_texts, open_sitting  # noqa: F401  (fixtures)
from tests.helpers.ui.live_meeting_election import answer, count, elect, plain
from tests.helpers.ui.minutes_editor_steps import submit_fact_dialog


def test_a_second_round_fills_the_seat_that_is_left(held: Held) -> None:
    election = elect(held, 2, ("Basile", "Clémence", "Damien"))
    open_sitting(held)
    held.page.choose_point(f"election:{election}")
    held.settle()
    view = held.page.election
    assert view.isVisible()
    assert_accessible(held.page)

    held.page.setFocus()
    held.key(Qt.Key.Key_Return)
    assert held.app.voting.election(election).round_rows[0].state is RoundState.OPEN
    assert held.page.focusWidget() is view.ballots
    count(held, (17, 1, 0, 12, 8, 7))
    assert_no_cut_text(held.page, allow_elided=True)

    held.page.setFocus()
    held.key(Qt.Key.Key_Return)
    row = held.app.voting.election(election)
    assert [candidate.name for candidate in row.candidates if candidate.elected_in == 1] == ["Basile Cordier"]
    assert row.needs_next
    explained = plain(view.expressed.text())
    assert "16 suffrages exprimés : 17 bulletins moins 1 blanc et 0 nul. Majorité absolue : 9 voix." in explained
    assert "Postes pourvus à ce tour : 1 sur 2 ; un autre tour est nécessaire." in explained
    assert_no_cut_text(held.page, allow_elided=True)

    held.page.setFocus()
    held.key(Qt.Key.Key_Return)
    count(held, (17, 0, 0, 8, 9))  # by family name: Loisel, then Vasseur
    held.page.setFocus()
    held.key(Qt.Key.Key_Return)
    held.key(Qt.Key.Key_Return)
    row = held.app.voting.election(election)
    assert row.is_closed
    assert [candidate.name for candidate in row.candidates if candidate.elected_in == 2] == ["Clémence Vasseur"]

    open_election_dialog(held.page, held.meeting, election_id=election)
    submit_fact_dialog(held.settle, person_1="Zoé Neuve")
    row = held.app.voting.election(election)
    assert [candidate.name for candidate in row.candidates if candidate.elected_in == 2] == ["Zoé Neuve"]


def test_the_agenda_shows_that_officers_were_elected(held: Held) -> None:
    item = SaveAgendaItem(meeting_id=held.meeting, title="Élection du bureau", ballot=Ballot.OPEN)
    item_id = held.app.meetings.save_agenda_item(item)
    open_sitting(held)

    def read_row() -> str:
        names = (row.accessibleName() for row in held.page.agenda.findChildren(QAbstractButton) if row.isVisible())
        return plain(next(name for name in names if name.startswith("4. ")))

    assert read_row() == "4. Élection du bureau, à voter"
    officers = ((MandateFunction.PRESIDENT, held.people["Basile"]), (MandateFunction.TREASURER, held.people["Damien"]))
    candidates = tuple(StatedCandidate(person=person, offices=(office,)) for office, person in officers)
    held.app.minutes.type_up_election(
        TypeUpElection(
            meeting_id=held.meeting, agenda_item_id=item_id, body_id=CommitteeKind.BUREAU, candidates=candidates
        )
    )
    held.settle()
    assert read_row() == "4. Élection du bureau, élus : 2"


def test_round_with_too_many_ballots_cannot_be_closed(held: Held) -> None:
    election = elect(held, 1, ("Basile", "Clémence"))
    open_sitting(held)
    held.page.choose_point(f"election:{election}")
    held.settle()
    held.page.election.act()
    held.settle()

    count(held, (18,))
    assert not held.page.election.main.isEnabled()
    assert "18" in held.page.election.strip.text.text()


@pytest.mark.parametrize("size", [(911, 500), (1366, 720)])
def test_a_tie_asks_for_a_lot(held: Held, size: tuple[int, int]) -> None:
    election = elect(held, 1, ("Basile", "Clémence"))
    held.page.resize(*size)
    open_sitting(held)
    held.page.choose_point(f"election:{election}")
    held.settle()
    view = held.page.election

    view.act()
    held.settle()
    count(held, (16, 0, 0, 8, 8))
    view.act()
    held.settle()

    view.act()
    held.settle()
    count(held, (16, 0, 0, 8, 8))
    view._emit_counts()
    held.settle()
    assert view.lot.isVisible()
    assert_no_cut_text(held.page, allow_elided=True)

    view.lot.click()
    held.settle()
    assert view.main.isEnabled()

    view.act()
    held.settle()
    assert sum(candidate.elected_in is not None for candidate in held.app.voting.election(election).candidates) == 1
    explained = plain(view.expressed.text())
    assert "Majorité relative : le plus grand nombre de voix l’emporte." in explained
    assert "Postes pourvus à ce tour : 1 sur 1." in explained
    assert "À égalité de voix, la personne tirée au sort l’emporte : " in explained


def test_voters_are_marked_and_the_ballots_are_checked_against_the_marks(held: Held) -> None:
    election = elect(held, 1, ("Basile", "Clémence"))
    open_sitting(held, 9)
    held.page.choose_point(f"election:{election}")
    held.settle()
    view = held.page.election
    assert not view.voters.isVisible()

    view.act()
    held.settle()
    assert view.voters.isVisible()
    assert len(view.voters.list.lines()) == 9

    view.voters.picker.field.setFocus()
    held.type("delm")
    held.key(Qt.Key.Key_Return)
    row = held.app.voting.election(election).round_rows[0]
    assert (row.voted_count, row.voted_votes) == (1, 1)
    assert "1 voix" in view.voters.count.text()
    assert_accessible(held.page)

    count(held, (2, 0, 0, 1, 1))
    assert "2 bulletins, mais la liste d’émargement ne compte que 1 voix" in view.strip.text.text()
    assert_no_cut_text(held.page, allow_elided=True)

    view.ballots.setFocus()
    held.type("1")
    assert "pour 1 voix" not in view.strip.text.text()

    marked = next(line for line in view.voters.list.lines() if line.is_faint)
    view.voters.list.chosen.emit(marked.id)
    held.settle()
    assert held.app.voting.election(election).round_rows[0].voted_count == 0


def hold_first_round(held: Held, seats: int = 2, votes: tuple[int, ...] = (12, 7, 6)) -> int:
    """Create an election and complete its first round in the UI; return its id."""
    names = ("Basile", "Clémence", "Damien")
    election = elect(held, seats, names)
    open_sitting(held)
    held.page.choose_point(f"election:{election}")
    held.settle()
    held.page.election.act()
    held.settle()
    count(held, (17, 0, 0, *votes))
    held.page.election.act()
    held.settle()
    return election


def click_candidate_button(held: Held, button_name: str) -> None:
    """Click the button by which a candidate withdraws or declines, given its accessible name."""
    buttons = held.page.election.candidates.findChildren(QPushButton)
    next(button for button in buttons if button.accessibleName() == button_name and not button.isHidden()).click()
    held.settle()


def test_the_election_is_proclaimed_once_nobody_stands_for_the_seat_left(held: Held) -> None:
    election = hold_first_round(held)
    view = held.page.election
    assert not view.end.isHidden()

    click_candidate_button(held, "Retirer Clémence Vasseur")
    click_candidate_button(held, "Retirer Damien Loisel")
    assert_accessible(held.page)
    assert view.end.isHidden()
    assert view.main.text() == "Proclamer les élus"
    assert plain(view.strip.text.text()) == "Élu : Basile Cordier"
    assert view.strip.detail.text() == "1 poste reste vacant."

    view.act()
    held.settle()
    assert held.app.voting.election(election).is_closed


def test_election_ends_without_a_further_round_after_confirmation(held: Held) -> None:
    election = hold_first_round(held)
    asked = answer(held)
    held.page.election.end.click()
    held.settle()
    assert asked == [("Terminer l’élection sans autre tour ?", "1 poste reste vacant.")]
    assert held.app.voting.election(election).is_closed
    assert held.page.election.strip.detail.text() == "1 poste reste vacant."


@pytest.mark.parametrize("size", [(911, 500), (1366, 720)])
def test_a_declined_seat_is_shown_and_offered_again(held: Held, size: tuple[int, int]) -> None:
    held.page.resize(*size)
    election = hold_first_round(held, votes=(12, 6, 10))  # Cordier, Loisel, Vasseur
    view = held.page.election
    assert view.main.text() == "Proclamer les élus"
    assert_no_cut_text(held.page, allow_elided=True)

    click_candidate_button(held, "Basile Cordier renonce à son poste")
    assert [line.state.text for line in view.candidates.lines.values()] == ["Renonce à son poste", "", "Élue au tour 1"]
    assert plain(view.strip.text.text()) == "Élue : Clémence Vasseur"
    assert view.main.text() == "Ouvrir le tour 2"
    assert view.strip.detail.text() == "1 poste à pourvoir"
    assert_no_cut_text(held.page, allow_elided=True)

    view.act()
    held.settle()
    assert held.app.voting.election(election).round_rows[1].state is RoundState.OPEN


def test_closing_the_meeting_warns_of_the_seats_that_stay_vacant(held: Held) -> None:
    election = hold_first_round(held)
    asked = answer(held)

    held.page.meeting_actions.close()
    held.settle()
    ((title, text),) = asked
    assert title == "Lever la séance ?"
    assert "Des postes resteront vacants, car il n’y aura pas d’autre tour : Élection au bureau." in text
    assert "pas encore été votés : " in text
    assert "pas encore été votés : Élection" not in text

    row = held.app.voting.election(election)
    assert row.is_closed
    assert [candidate.mandate_id is not None for candidate in row.candidates] == [True, False, False]


def test_election_left_open_in_a_closed_meeting_can_be_proclaimed_from_the_window(held: Held) -> None:
    election = hold_first_round(held)
    answer(held)
    held.app.live_meeting.close_meeting(held.meeting)

    with held.app.store.write("As an earlier version left it") as unit:
        unit.get(Election, election).is_closed = False
        for candidate in held.app.voting.election(election).candidates:
            unit.get(Candidate, candidate.id).mandate_id = None
        unit.session.flush()
        for mandate in unit.session.scalars(select(Mandate).where(Mandate.origin == MandateOrigin.ELECTED)).all():
            if mandate.starts_on == date(2027, 6, 17):
                unit.delete(mandate)
    held.settle()

    held.page.choose_point(f"election:{election}")
    held.settle()
    view = held.page.election
    assert view.isVisible()
    assert view.main.text() == "Proclamer les élus"

    view.act()
    held.settle()
    assert held.app.voting.election(election).is_closed


@pytest.mark.parametrize(("votes", "tone"), [((0, 0), "warn"), ((6, 4), "warn"), ((6, 5), "info")])
def test_round_with_fewer_votes_than_ballots_gets_a_warning(votes: tuple[int, ...], tone: str) -> None:
    assert assess_round_counts(31, 11, votes, present=31, marked=0, preview=None)[1] == tone
