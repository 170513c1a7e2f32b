"""Test giving a vote, from the check-in panel and with a reason, to a member who pays on arrival."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

from fractions import Fraction

import pytest
from PySide6.QtCore import Qt

from secretariat.features.members.commands import SaveCategory
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_assembly import assembly, check_in_members, set_assembly_rules  # noqa: F401  (fixture)
from tests.helpers.ui.live_meeting import LiveMeetingDriver


def is_present_with_a_vote(driver: LiveMeetingDriver, name: str) -> bool:
    return driver.people[name] in driver.app.live_meeting.snapshot(driver.meeting).present


def test_somebody_without_a_vote_is_offered_a_correction_with_its_reason(assembly: LiveMeetingDriver) -> None:
    panel = assembly.page.presence.check_in
    assembly.type("abei")
    assert not panel.correction.isVisible()
    assembly.key(Qt.Key.Key_Escape)

    assembly.type("brum")
    assert panel.correction.start_button.isVisible()
    assert "cotisation" in panel.correction.explanation.text().lower()
    assert "cotisation" in panel.arrival.results.lines()[0].detail.lower()

    panel.correction.start_button.click()
    assert assembly.page.focusWidget() is panel.correction.reason
    assert "pensez à enregistrer son paiement" in panel.correction.explanation.text()
    assert_accessible(assembly.page)
    assert_no_cut_text(assembly.page, allow_elided=True)

    assembly.key(Qt.Key.Key_Return)
    assert is_present_with_a_vote(assembly, "Brume")
    assert "Cotisation payée à l’entrée" in panel.status_strip.detail.text()
    assert "Cotisation payée à l’entrée" in assembly.app.history(limit=2)[1].label
    assert assembly.page.live is not None
    assert assembly.people["Brume"] in assembly.page.live.snapshot.present
    assert assembly.page.focusWidget() is panel.arrival.field

    # Undo both the arrival and the correction.
    assembly.app.undo()
    assembly.app.undo()
    assembly.settle()
    assert not panel.status_strip.isVisible()
    elector = assembly.page.live.elector(assembly.people["Brume"])
    assert elector is not None
    assert not elector.may_vote


def test_member_checked_in_without_a_vote_can_still_be_given_one(assembly: LiveMeetingDriver) -> None:
    panel = assembly.page.presence.check_in
    assembly.type("brum")
    assembly.key(Qt.Key.Key_Return)
    assert not is_present_with_a_vote(assembly, "Brume")
    assert panel.correction.start_button.isVisible()

    panel.correction.start_button.click()
    panel.correction.reason.clear()
    assert not panel.correction.record.isEnabled()

    panel.correction.reason.setText("Chèque remis à 18 h 40")
    panel.correction.votes.setText("2")
    panel.correction.record.click()
    assembly.settle()
    assert assembly.app.live_meeting.snapshot(assembly.meeting).votes == 2
    assert assembly.page.live.snapshot.votes == 2, (
        "the first arrival froze the roll, of which the page had read no line"
    )
    assert not panel.correction.isVisible()


@pytest.mark.parametrize("size", [(911, 500), (1366, 720)])
def test_escape_closes_the_correction_form(assembly: LiveMeetingDriver, size: tuple[int, int]) -> None:
    assembly.page.resize(*size)
    panel = assembly.page.presence.check_in
    assembly.type("brum")
    panel.correction.start_button.click()
    assembly.settle()
    assert_no_cut_text(assembly.page, allow_elided=True)

    assembly.page.on_escape()
    assert not panel.correction.is_form_open
    assert panel.arrival.isVisible()
    assert assembly.page.focusWidget() is panel.arrival.field


def test_opening_panel_counts_only_non_voters_outside_the_quorum_base_as_excluded(assembly: LiveMeetingDriver) -> None:
    set_assembly_rules(assembly, quorum=Fraction(1, 2), quorum_base="roll")
    check_in_members(assembly, "Abeille", "Brume", "Amie")
    assert (
        assembly.page.opening.strip.detail.text()
        == "On compte 2 pour un quorum de 3. 1 personne présente sans droit de vote ne compte pas dans le quorum."
    )


def test_reason_for_having_no_vote_says_that_it_dates_from_the_frozen_roll(assembly: LiveMeetingDriver) -> None:
    check_in_members(assembly, "Abeille")
    assembly.type("brum")
    assert assembly.page.presence.check_in.correction.explanation.text().endswith(
        "au moment de la validation de la liste électorale"
    )


def test_the_form_proposes_the_votes_of_the_rate(assembly: LiveMeetingDriver) -> None:
    members = assembly.app.members
    for rate in members.categories():
        members.save_category(SaveCategory(id=rate.id, version=rate.version, name=rate.name, votes=3))
    assembly.settle()

    assembly.type("brum")
    assembly.page.presence.check_in.correction.start_button.click()
    assembly.key(Qt.Key.Key_Return)
    assert assembly.app.live_meeting.snapshot(assembly.meeting).votes == 3
