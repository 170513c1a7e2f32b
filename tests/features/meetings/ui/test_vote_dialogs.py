"""Test preparing and holding votes and elections in their dialogs."""

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QPushButton

from secretariat import bootstrap
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ElectionKind, ResolutionState
from secretariat.features.meetings.ui.ballot_dialog import BallotDialog
from secretariat.features.meetings.ui.election_dialog import open_election_dialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.meetings.ui.vote_dialog import open_vote_dialog
from secretariat.features.meetings.voting.commands import RecordVote
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.name_picker import NamePicker
from tests.helpers.services.holding import tick
from tests.helpers.services.office_elections import Club
from tests.helpers.ui.minutes_editor_steps import confirm_board
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, settle


class Evening:
    """Hold a club of five, all present at today's assembly, with its window."""

    def __init__(self, window: MainWindow, home: Path) -> None:
        self.window = window
        self.club = Club(bootstrap.new_association(home / "club.secretariat", window.settings))
        app = self.club.app
        self.club.name_first_officers()
        absolute = SetStatute(meeting_kind=MeetingKind.ORDINARY, name="first_round_is_absolute", value=True)
        app.association.set_statute(absolute)
        self.id = self.club.add_meeting(app.today)
        budget = SaveAgendaItem(meeting_id=self.id, title="Budget", details="Le budget est adopté.")
        self.item_id = app.meetings.save_agenda_item(budget)

        people = [self.club.alice, self.club.bruno, self.club.etienne, self.club.denise, self.club.camille]
        tick(app, self.id, people)
        app.meetings.admit_voters(self.id, people)
        app.close_without_backup()

        open_on_blank_page(window, str(home / "club.secretariat"))
        self.app = self.club.app = window.context.opened
        window.go_to(MeetingRoute(self.id))
        settle(window)

    def open(self, open_dialog: Callable[..., None], key: str | None = None, **options: object) -> None:
        open_dialog(self.window.findChildren(MeetingsPage)[0], self.id, key, **options)
        settle(self.window)
        (self.dialog,) = (child for child in self.window.findChildren(BallotDialog) if child.isVisible())

    def enter(self, **values: object) -> str:
        """Fill in visible fields, and return what the dialog then says."""
        for key, value in values.items():
            field = self.dialog.form.fields[key]
            assert field.isVisible(), key
            if isinstance(field.control, NamePicker):
                field.control.setText(value)
            else:
                set_control_value(field.control, value)
            self.dialog.form.changed.emit(key)

        self.dialog.refresh_preview()
        settle(self.window)
        preview = self.dialog.preview
        return " ".join((preview.result, preview.voters, *preview.warnings)).replace("\xa0", " ").strip()

    def save(self) -> None:
        self.dialog.submit_button.click()
        settle(self.window)
        confirm_board(lambda: settle(self.window))
        assert not any(child.isVisible() for child in self.window.findChildren(BallotDialog))


@pytest.fixture
def evening(window: MainWindow, home: Path) -> Evening:
    return Evening(window, home)


def test_a_prepared_vote_shows_its_result_as_its_figures_are_typed(evening: Evening) -> None:
    keys: list[str] = []
    evening.open(open_vote_dialog, item_id=evening.item_id, on_saved=keys.append)
    assert evening.enter() == "Les présents et représentés ont 5 voix."
    evening.save()
    (vote,) = evening.app.voting.resolutions(evening.id)
    assert (vote.title, vote.text, vote.state) == ("Budget", "Le budget est adopté.", ResolutionState.PENDING)

    evening.open(open_vote_dialog, keys[0])
    said = evening.enter(for_0=3, against_0=1)
    assert said.startswith("Résolution adoptée : 3 pour, 1 contre, 0 abstention.")
    assert said.endswith("Il en manque une.")
    assert evening.app.voting.resolutions(evening.id)[0].state is ResolutionState.PENDING

    assert "Recomptez" in evening.enter(shows_more=True, against_0=2, recused_0="Alice Zola", reason_0="Intéressée")
    assert evening.enter(for_0=2).startswith("Résolution rejetée")
    evening.save()

    # Opening it again and saving changes nothing.
    (vote,) = evening.app.voting.resolutions(evening.id)
    assert [(row.name, row.reason) for row in vote.figures.recused] == [("Alice Zola", "Intéressée")]
    evening.open(open_vote_dialog, keys[0])
    evening.save()
    assert evening.app.voting.resolutions(evening.id)[0].figures.tally == vote.figures.tally


def test_a_tie_asks_for_the_chairs_vote(evening: Evening) -> None:
    evening.app.association.set_statute(SetStatute(meeting_kind=MeetingKind.BOARD, name="casting_vote", value=True))
    club = evening.club
    evening.id = club.add_meeting(evening.app.today, MeetingKind.BOARD)
    tick(evening.app, evening.id, [club.alice, club.bruno])

    evening.open(open_vote_dialog)
    assert not evening.dialog.form.fields["casting"].isVisible()
    evening.enter(title="Achat d’un filet", for_0=1, against_0=1)
    assert evening.enter(casting=BallotChoice.FOR).startswith("Résolution adoptée")
    evening.save()


def test_candidates_are_prepared_then_elected_in_two_rounds(evening: Evening) -> None:
    club = evening.club
    keys: list[str] = []
    evening.open(open_election_dialog, prepares=True, on_saved=keys.append)
    board = next(
        row for row in evening.app.voting.election_choices(evening.id, None, None).committees if row.kind == "board"
    )
    evening.dialog.form.fields["committee_id"].control.choose(str(board.key))
    evening.enter(**{f"result_of_{club.alice}": "elected"}, person_0="Denise Roy", person_1="Paul Neuf", seats=2)
    assert not evening.dialog.form.fields["votes_0_0"].isVisible()
    evening.save()
    (election,) = evening.app.voting.elections(evening.id)
    assert (len(election.candidates), election.seats, election.is_closed) == (3, 2, False)

    # Paul Neuf comes before Denise Roy.
    evening.open(open_election_dialog, keys[0])
    said = evening.enter(**{f"votes_of_{club.alice}_0": "4"}, votes_0_0="2", votes_1_0="1", ballot_count_0=5)
    assert said.startswith("Les voix élisent Alice Zola. Majorité absolue : 3 voix. Un second tour est nécessaire.")
    said = evening.enter(has_second_round=True, votes_0_1="2", votes_1_1="3", ballot_count_1=5)
    assert said.startswith("Les voix élisent Denise Roy et Alice Zola.")
    evening.save()

    (election,) = evening.app.voting.elections(evening.id)
    assert [row.elected_in for row in election.candidates] == [None, 2, 1]
    assert evening.app.voting.undone_mandates(keys[0]) == ("Denise Roy", "Alice Zola")


def test_officers_elected_one_by_one_have_votes_against_and_abstentions(evening: Evening) -> None:
    evening.open(open_election_dialog)
    evening.enter(person_0="Denise Roy", office_0="Vice-président", votes_0_0="3")
    evening.enter(kind=ElectionKind.APPROVAL, votes_0_1="1", votes_0_2="1")
    evening.save()

    (election,) = evening.app.voting.elections(evening.id)
    (typed,) = evening.app.voting.election_choices(evening.id, None, election.id).typed.candidates
    assert (typed.votes, typed.against, typed.abstentions, typed.is_elected) == ((3,), 1, 1, True)


def test_who_elects_the_bureau_is_asked_if_the_minutes_name_a_board_then_remembered(evening: Evening) -> None:
    evening.app.minutes.save_text(evening.id, None, "## Bureau\n\nLe conseil d’administration se réunit.\n")
    evening.open(open_election_dialog, heading="Élection du bureau")
    voters = evening.dialog.form.fields["is_by_board"]
    assert voters.isVisible()
    assert voters.control.value() is None
    evening.dialog.reject()

    club = evening.club
    club.elect((MandateFunction.VICE_PRESIDENT, club.denise), is_by_board=True)
    evening.open(open_election_dialog, heading="Élection du bureau")
    assert evening.dialog.form.value("is_by_board") is True
    evening.dialog.reject()


def test_the_heading_chooses_the_committee_among_tabs_that_keep_their_places(evening: Evening) -> None:
    for heading, chosen in (("Élection d'un Conseil d'Administration", 0), ("Élection du bureau", 1)):
        evening.open(open_election_dialog, heading=heading)
        tabs = evening.dialog.form.fields["committee_id"].findChildren(QPushButton)
        assert [tab.text() for tab in tabs] == ["Conseil d’administration", "Bureau"]
        assert tabs[chosen].isChecked()
        evening.dialog.reject()


def test_an_election_does_not_repeat_the_committee_that_its_heading_names(evening: Evening) -> None:
    club = evening.club
    key = f"election {club.elect_board(club.denise)}"
    text = f"## Élection d'un Conseil d'Administration parmi les candidats\n\n{{{{{key}}}}}\n"
    club.app.minutes.save_text(club.meeting_id, None, text)

    assert club.app.minutes.page(club.meeting_id).blocks[key].text.startswith("L’assemblée élit")


def test_the_answer_about_the_statutes_is_changed_in_the_dialog(evening: Evening) -> None:
    vote = RecordVote(meeting_id=evening.id, title="Quorum", text="Il passe à 30 %.", is_unanimous=True)
    key = f"vote {evening.app.voting.record_vote(vote)}"

    evening.open(open_vote_dialog, key)
    evening.enter(shows_more=True, subject=AgendaSubject.STATUTES)
    evening.save()
    assert evening.app.minute_book.post_meeting_tasks(evening.id).amending

    evening.open(open_vote_dialog, key)
    evening.enter(subject=AgendaSubject.OTHER)
    evening.save()
    assert not evening.app.minute_book.post_meeting_tasks(evening.id).amending


def test_the_lines_of_a_contested_election_follow_the_votes(evening: Evening) -> None:
    keys: list[str] = []
    evening.open(open_election_dialog, heading="Élection du conseil", on_saved=keys.append)

    def read_results() -> list[str]:
        return [evening.dialog.form.value(f"result_{line}") for line in range(3)]

    evening.enter(person_0="Denise Roy", person_1="Paul Neuf", person_2="Camille Morel", shows_more=True, seats=2)
    assert read_results() == ["undecided"] * 3
    evening.enter(votes_0_0="4", votes_1_0="3", votes_2_0="1")
    assert read_results() == ["elected", "elected", "not_elected"]
    evening.enter(votes_2_0="5")
    assert read_results() == ["elected", "not_elected", "elected"]
    evening.save()

    assert evening.app.voting.undone_mandates(keys[0]) == ("Camille Morel", "Denise Roy")
    text = evening.app.minutes.page(evening.id).blocks[keys[0]].text.replace("\xa0", " ")
    assert "Les participants disposent de 5 voix." in text


def test_a_new_name_opens_no_list_over_the_next_line(evening: Evening, user: SimulatedUser) -> None:
    evening.open(open_election_dialog)
    form = evening.dialog.form

    user.click(form.fields["person_0"].control)
    user.type("Françoise Lemoine")
    assert QApplication.activePopupWidget() is None
    user.click(form.fields["person_1"].control)
    user.type("Yann Corbel")
    user.press("Tab")

    assert [form.value("person_0"), form.value("person_1")] == ["Françoise Lemoine", "Yann Corbel"]
    assert evening.dialog.focusWidget() is not form.fields["person_1"].control
    evening.dialog.reject()


def test_enter_goes_through_the_figures_of_a_vote_then_saves_it(evening: Evening, user: SimulatedUser) -> None:
    evening.open(open_vote_dialog, item_id=evening.item_id)

    user.click(evening.dialog.form.fields["for_0"].control)
    for figure in "311":
        user.type(figure)
        user.press("Return")
    settle(evening.window)

    (vote,) = evening.app.voting.resolutions(evening.id)
    assert (vote.state, vote.figures.tally.total) == (ResolutionState.ADOPTED, 5)


def test_with_totals_the_proxies_of_somebody_who_stands_aside_are_typed(evening: Evening) -> None:
    evening.app.meetings.record_totals(evening.id, AttendanceTotals(present=3, represented=2))
    evening.open(open_vote_dialog, item_id=evening.item_id)

    assert "Il en manque 2" in evening.enter(for_0=2, shows_more=True, recused_0="Alice Zola")
    assert "Il en manque" not in evening.enter(recused_proxy_votes=2)
    evening.save()
    assert evening.app.voting.resolutions(evening.id)[0].figures.votes_present == 2
