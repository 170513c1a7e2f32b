"""Test amendments, ties broken by age and advance votes in a live meeting, and its projector window and agenda."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

from datetime import date

import pytest
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QAbstractButton

from secretariat.features.association.rules import TieBreak
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.ui.live_meeting.captions import format_arrival_advance_warning
from secretariat.features.meetings.ui.live_meeting.name_completion import find_incomplete_names
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection, SaveResolution
from secretariat.features.meetings.voting.service.service_base import InvalidVoteTimeError, VoteStateError
from tests.helpers.ui.live_meeting import LiveMeetingDriver, driver, notice_texts, open_live_meeting  # noqa: F401  (fixtures)
from tests.helpers.ui.live_meeting_election import count, plain
from tests.helpers.ui.signing_steps import dialog


def submit(driver: LiveMeetingDriver, **values: object) -> None:
    fact_dialog = dialog(FactDialog)
    fact_dialog.form.set_values(values)
    fact_dialog.submit()
    driver.settle()


def test_resolution_can_be_amended_in_the_window_until_its_vote_opens(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    first = driver.app.voting.resolutions(driver.meeting)[0]
    voting = driver.app.voting
    voting.amend(first.id, "Le salon reçoit 10 000 €.")
    driver.settle()

    driver.page.vote.card.amend.click()
    submit(driver, text="Le salon reçoit 12 000 €.", amended_by="Mme Renard")
    assert driver.page.vote.card.text.text() == "Le salon reçoit 12 000 €."
    (fact,) = (
        resolution
        for item in driver.app.minutes.page(driver.meeting).facts.all_items
        for resolution in item.resolutions
        if resolution.id == first.id
    )
    assert (fact.presented_text, fact.amended_by) == (first.text or "Le salon reçoit 10 000 €.", "Mme Renard")

    # An empty text is refused.
    with pytest.raises(VoteStateError):
        voting.amend(first.id, " ")

    voting.open_vote(first.id)
    driver.settle()
    assert driver.page.vote.card.amend.isHidden()
    with pytest.raises(VoteStateError):
        voting.amend(first.id, "Rien.")


def test_tie_asks_for_birth_dates_when_the_statutes_elect_the_oldest(driver: LiveMeetingDriver) -> None:
    voting = driver.app.voting
    view = driver.page.election
    body = driver.app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU, seats=1))
    election = voting.save_election(
        SaveElection(
            meeting_id=driver.meeting,
            body_id=body,
            seats=1,
            title="Bureau",
            kind=ElectionKind.SEVERAL,
            rounds=1,
            tie_break=TieBreak.OLDEST,
        )
    )
    younger, elder = (
        voting.save_candidate(SaveCandidate(election_id=election, person_id=driver.people[name]))
        for name in ("Basile", "Clémence")
    )

    open_live_meeting(driver)
    driver.page.choose_point(f"election:{election}")
    round_ = voting.open_round(election)
    driver.settle()

    # Birth dates are refused while there is no tie.
    with pytest.raises(VoteStateError):
        voting.record_birth_dates(round_, {elder: date(1960, 1, 1)})

    count(driver, (16, 0, 0, 8, 8))
    view.flush_autosave()
    driver.settle()
    assert "le plus âgé est élu" in plain(view.strip.text.text())

    # A birth date in the future is refused too.
    with pytest.raises(InvalidVoteTimeError):
        voting.record_birth_dates(round_, {elder: date(2960, 1, 1)})

    view.lot.click()
    submit(driver, **{str(younger): date(1980, 5, 2), str(elder): date(1961, 3, 4)})
    view.act()
    driver.settle()
    assert [candidate.id for candidate in voting.election(election).candidates if candidate.elected_in] == [elder]
    assert "âgé" in view.count_summary.text()


def test_arrival_warning_names_the_items_voted_in_advance(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    live = driver.page.live
    votes = [point for point in driver.page.points if point.poll]
    assert live is not None
    live.advance_polls = {1: {votes[0].poll}, 2: {point.poll for point in votes}}
    assert (
        plain(format_arrival_advance_warning(live, 1, votes))
        == f"a voté à l’avance pour le point {votes[0].number} seulement"
    )
    assert format_arrival_advance_warning(live, 2, votes) == "a déjà voté à l’avance"


def test_officer_name_without_capitals_is_flagged_as_incomplete() -> None:
    assert find_incomplete_names("celine jar, Luc de La Roche") == ["celine jar"]


def test_projector_window_fits_a_single_screen(driver: LiveMeetingDriver) -> None:
    driver.page.show_screen()
    (shown,) = (window for window in QGuiApplication.topLevelWindows() if window.title() == "Écran de projection")
    assert shown.width() <= shown.screen().availableSize().width()
    shown.close()


def test_long_agenda_scrolls_to_the_current_item(driver: LiveMeetingDriver) -> None:
    for number in range(12):
        last = driver.app.voting.save_resolution(SaveResolution(meeting_id=driver.meeting, title=f"Motion {number}"))
    driver.page.resize(1366, 600)
    open_live_meeting(driver)
    driver.page.choose_point(f"resolution:{last}")
    driver.settle()

    (line,) = (
        button
        for button in driver.page.agenda.findChildren(QAbstractButton)
        if button.isVisible() and "Motion 11" in button.accessibleName()
    )
    assert line.visibleRegion().boundingRect().height() == line.height()
