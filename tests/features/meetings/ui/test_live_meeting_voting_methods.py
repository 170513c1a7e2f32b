"""Test approval and list elections, and the counting of votes, by keyboard in the live meeting window."""

# ruff: noqa: F811
from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.models.voting import VoteCount
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ElectionKind, VoteChannel
from secretariat.features.meetings.ui.election_setup_dialog import ElectionSetupDialog
from secretariat.features.meetings.ui.live_meeting.meeting_data import load_live_meeting_data
from secretariat.features.meetings.ui.live_meeting.projector_window import ProjectorWindow
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.live_assembly import assembly, check_in_members, enable_colleges  # noqa: F401  (a fixture)
from tests.helpers.ui.live_meeting import LiveMeetingDriver, driver, notice_texts, open_live_meeting  # noqa: F401  (fixtures)
from tests.helpers.ui.live_meeting_election import answer, plain
from tests.helpers.ui.live_meeting_voting_methods import assert_accessible_and_uncut, elect, open_on_first_resolution
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.voting_steps import choose_voting_method, count_boxes, count_keys, read_result_strip


def show_room_screen(driver: LiveMeetingDriver, user: SimulatedUser) -> ProjectorWindow:
    driver.page.show_screen()
    driver.page.activateWindow()
    user.wait()
    assert driver.page.screen_window is not None
    return driver.page.screen_window


def test_voting_method_is_chosen_with_m_and_a_digit_and_asks_before_discarding_a_count(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    election = elect(driver, user, 2, "Basile", "Clémence")
    page = driver.page

    # M opens the list of methods, and Escape closes it.
    user.type("m")
    user.wait(1000)
    assert page.method_actions.popup.isVisible()
    assert_accessible_and_uncut(driver)
    user.press("Esc")
    assert not page.method_actions.popup.isVisible()

    # Choose one vote on the whole list, start counting it, then choose another method.
    choose_voting_method(user, 3)
    count_keys(user, "p9 cr")
    asked = answer(driver)
    choose_voting_method(user, 1)
    assert [title for title, _text in asked] == ["Recommencer ce vote ?"]
    assert driver.app.voting.election(election).kind is ElectionKind.SEVERAL


def test_approval_election_sorts_its_candidates_by_result_and_is_proclaimed(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    election = elect(driver, user, 2, "Basile", "Clémence", "Damien", "Léa")
    page = driver.page
    choose_voting_method(user, 2)
    user.press("Return")
    user.wait()
    card = page.election.candidates
    ballot = list(card.order)

    # Ballots, blank and null, then yes and no for each candidate; R takes the remainder. The order holds until the last
    # box is filled.
    count_boxes(user, "r", 1, 0, 6, "r", 9, 5, 12, 3, 15)
    assert card.order == ballot

    user.press("Tab")
    count_boxes(user, 0)
    assert card.order == ballot[::-1]
    states = [plain(card.lines[candidate_id].state.text) for candidate_id in card.order]
    assert states == ["Élue", "Élu", "Classé 3e pour 2 postes", "Plus de non que de oui"]
    # A strong line separates the two elected from the others.
    has_strong_rule = [bool(card.lines[candidate_id].rule.property("strong")) for candidate_id in card.order]
    assert has_strong_rule == [False, False, True, False]
    text, _detail, verb = read_result_strip(page)
    assert (text, verb) == ("2 élus pour 3 ans", "Proclamer l’élection")

    for size in ((1366, 720), (911, 485)):
        page.resize(*size)
        user.wait()
        assert_accessible_and_uncut(driver)
        assert all(bar.isVisible() and bar.width() >= 48 for line in card.lines.values() for bar in line.bars)

    user.press("Return")
    user.wait()
    assert driver.app.voting.election(election).is_closed
    assert [line[1] for line in show_room_screen(driver, user).lines][:2] == ["6 oui, 10 non", "9 oui, 5 non"]


def test_a_seat_for_which_nobody_is_approved_is_left_vacant(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    election = elect(driver, user, 2, "Basile", "Clémence")
    choose_voting_method(user, 2)
    user.press("Return")
    count_boxes(user, 17, 0, 0, 8, 8, 9, 1)
    user.press("Return", "Return")
    user.wait()
    text, _detail, verb = read_result_strip(driver.page)
    assert (text, verb) == ("1 élu, 1 poste vacant", "Nouveau tour")
    assert driver.page.election.end.text() == "Laisser vacant"

    driver.page.election.end.click()
    user.wait()
    assert driver.app.voting.election(election).is_closed


def test_whole_list_is_elected_by_one_vote_and_can_be_split_on_request(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    election = elect(driver, user, 3, "Basile", "Clémence", "Damien")
    page = driver.page
    assert page.election.slate_button.isVisible()
    choose_voting_method(user, 3)
    assert [point.key for point in page.points].count(f"election:{election}") == 1

    user.click(page.vote.card.split_button)
    assert page.election.voting_method_button.text() == "Oui ou non par candidat"

    choose_voting_method(user, 3)
    count_keys(user, "p14 c1 ar")
    text, detail, verb = read_result_strip(page)
    assert (text, verb) == ("Les 3 candidats sont élus", "Proclamer l’élection")
    assert detail.startswith("14 pour, 1 contre, 2 abstentions. Mandats jusqu’au ")
    assert_accessible_and_uncut(driver)

    user.press("Return")
    user.wait()
    candidates = driver.app.voting.election(election).candidates
    assert [bool(candidate.mandate_id) for candidate in candidates] == [True, True, True]


def press_enter(user: SimulatedUser) -> None:
    user.press("Return")
    user.wait()


def choose_approval_voting(user: SimulatedUser) -> None:
    choose_voting_method(user, 2)


@pytest.mark.parametrize(
    ("begin_election", "kind"),
    [
        pytest.param(choose_approval_voting, ElectionKind.APPROVAL, id="by choosing a method"),
        pytest.param(press_enter, ElectionKind.SEVERAL, id="by Enter"),
    ],
)
def test_first_election_creates_its_committee_and_is_secret_like_its_item(
    assembly: LiveMeetingDriver,
    user: SimulatedUser,
    begin_election: Callable[[SimulatedUser], None],
    kind: ElectionKind,
) -> None:
    app = assembly.app
    page = assembly.page
    title = "Élection du conseil"
    assert not [committee for committee in app.committees.committees() if committee.kind is CommitteeKind.BOARD]
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=assembly.meeting, title=title, ballot=Ballot.SECRET))

    check_in_members(assembly, "Abeille", "Tramontane", "Perdue", "Doyenne")
    page.opening.act()
    page.activateWindow()
    user.wait()
    page.choose_point(page.points[0].key)
    user.wait()
    page.choose_point(next(point.key for point in page.points if point.title == title))
    user.wait()
    assert page.focusWidget() is page.centre.no_candidates.enter
    assert page.centre.no_candidates.enter.isVisible()
    assert not page.vote.enter_key.isVisible()
    assert_accessible_and_uncut(assembly)

    begin_election(user)

    shown = (widget for widget in QApplication.topLevelWidgets() if widget.isVisible())
    dialog = next(widget for widget in shown if isinstance(widget, ElectionSetupDialog))
    dialog.form.restore_draft({"term_months": 24})
    for name in ("Claire Aubert", "Quelqu’un d’autre"):
        dialog.person.setText(name)
        dialog.add_candidate()
        user.wait()
    dialog.save()
    user.wait()

    (election,) = app.voting.elections(assembly.meeting)
    assert election.body == "Conseil d’administration"
    assert election.term_months == 24
    assert len(election.candidates) == 2
    assert election.kind == kind
    assert election.is_secret
    assert page.current_key == f"election:{election.id}"


def test_stale_load_does_not_erase_figures_being_saved(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    """Regression: on a slow computer, figures were lost, and those proclaimed differed from those shown."""
    page = driver.page
    election = elect(driver, user, 1, "Basile", "Clémence")

    def save_then_show_stale_data(save: Callable[[], None]) -> None:
        with ThreadPoolExecutor(1) as executor:
            stale = executor.submit(load_live_meeting_data, driver.app, driver.meeting, page.current_key).result()
        save()
        page.setFocus()
        page.show_data(stale)

    # The ballots of an election round.
    page.election.act()
    user.wait()
    QTest.keyClicks(page.election.ballots, "17")
    save_then_show_stale_data(page.election.flush_autosave)
    assert page.election.ballots.text() == "17"
    user.wait()

    # The count of a resolution, once that round is discarded.
    driver.app.voting.set_election_kind(election, ElectionKind.APPROVAL, starts_again=True)
    resolution = driver.app.voting.resolutions(driver.meeting)[0].id
    driver.app.voting.open_vote(resolution)
    page.choose_point(f"resolution:{resolution}")
    user.wait()
    page.vote.take_focus()
    QTest.keyClicks(driver.focus(), "9")
    save_then_show_stale_data(page.vote.flush_autosave)
    assert page.vote.entry is not None
    assert [count.tally for count in page.vote.entry.typed_counts()] == [VoteTally(for_count=9)]
    user.wait()


@pytest.mark.parametrize(("rounds", "majority"), [(2, "Majorité absolue"), (1, "Majorité relative")])
def test_a_running_round_says_its_own_majority(
    driver: LiveMeetingDriver, user: SimulatedUser, rounds: int, majority: str
) -> None:
    set_rule(driver.app, "first_round_is_absolute", True)
    elect(driver, user, 1, "Basile", "Clémence", rounds=rounds)
    user.press("Return")
    count_boxes(user, 17)
    assert majority in driver.page.election.count_summary.text()


def test_undoing_a_skipped_vote_after_the_last_item_shows_that_vote_again(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    open_on_first_resolution(driver, user)
    for row in driver.app.voting.resolutions(driver.meeting):
        driver.app.voting.mark_not_put_to_vote(row.id, "Retirée par son auteur")
    user.wait()
    driver.page.go_next()
    user.wait()
    assert driver.page.current_point() is None

    driver.app.undo()
    user.wait()
    assert driver.page.centre.is_showing(driver.page.vote)


def test_digits_typed_beside_votes_cast_in_advance_are_those_of_the_room(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    first = open_on_first_resolution(driver, user)
    with driver.app.store.write("Online") as unit:
        unit.add(VoteCount(resolution_id=first, counted_as=VoteChannel.ELECTRONIC, for_count=5))
    count_keys(user, "p12")
    assert driver.page.vote.boxes[BallotChoice.FOR].value == 12 + 5


def test_approval_counts_being_saved_survive_a_stale_load(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    """Regression: on a slow computer, three of fourteen figures were lost."""
    election = elect(driver, user, 1, "Basile", "Clémence")
    page = driver.page
    choose_voting_method(user, 2)
    user.press("Return")
    user.wait()
    count_boxes(user, 17, 0, 0, 9, 5)

    with ThreadPoolExecutor() as executor:
        older = executor.submit(load_live_meeting_data, driver.app, driver.meeting, page.current_key).result()
    with user.slow_computer():
        user.press("Tab")
        count_boxes(user, 12, 3)
        page.show_data(older)
        assert [box.text() for box in page.election.candidates.boxes] == ["9", "5", "12", "3"]

    user.wait(1000)
    page.election.act()
    user.wait()
    (counted,) = driver.app.voting.election(election).round_rows
    assert (sorted(counted.votes.values()), sorted(counted.against.values())) == ([9, 12], [3, 5])


def test_proclaim_button_stays_visible_in_a_low_window(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    open_on_first_resolution(driver, user, (911, 485))
    count_keys(user, "a5 c3 pr")
    proclaim = driver.page.vote.proclaim
    assert proclaim.visibleRegion().boundingRect() == proclaim.rect()


def test_count_bar_stays_visible_below_a_two_line_text_in_a_low_window(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    open_on_first_resolution(driver, user, (911, 472))
    count_keys(user, "a5 c3 pr")
    driver.page.resize(911, 472)  # which it can once it is compact
    user.wait()

    vote = driver.page.vote
    vote.card.text.setText("L’assemblée décide d’affecter le résultat\ncomme il lui est proposé.")
    vote.card.text.show()
    user.wait()
    assert vote.counts.bar.visibleRegion().boundingRect() == vote.counts.bar.rect()


def test_reloaded_approval_count_keeps_a_typed_zero(driver: LiveMeetingDriver, user: SimulatedUser) -> None:
    elect(driver, user, 2, "Basile", "Clémence")
    choose_voting_method(user, 2)
    user.press("Return")
    count_boxes(user, "r", 0, 0, 17, 0, 9, 5)
    user.wait(2_000)

    card = driver.page.election.candidates
    card._layout_key = ()  # as after a new start
    driver.page.refresh()
    user.wait()
    assert [box.text() for box in card.boxes] == ["17", "0", "9", "5"]


def test_room_row_shows_the_counts_as_placeholders_when_nobody_is_remote(
    driver: LiveMeetingDriver, user: SimulatedUser
) -> None:
    open_on_first_resolution(driver, user)
    count_keys(user, "p12 cr")
    cells = driver.page.vote.table._cells.values()
    assert [(cell.text(), cell.placeholderText()) for cell in cells] == [("", "12"), ("", "5"), ("", "0")]
