"""Test opening and voting without a quorum, the link to other voting methods, and scanning during a vote."""

# ruff: noqa: F811
from __future__ import annotations

from datetime import date

import pytest

from secretariat.core.signed_qr_codes import build_card_code
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.live_assembly import assembly, check_in_members  # noqa: F401  (a fixture)
from tests.helpers.ui.live_meeting import LiveMeetingDriver
from tests.helpers.ui.simulated_user import SimulatedUser


def give_reason(driver: LiveMeetingDriver, reason: str) -> None:
    dialog = next(dialog for dialog in driver.page.findChildren(FactDialog) if dialog.isVisible())
    dialog.submit()
    assert dialog.form.invalid_keys() == ("reason",)
    dialog.form.fields["reason"].control.setText(reason)
    dialog.submit()
    driver.settle()


def open_on_a_vote(driver: LiveMeetingDriver) -> int:
    resolution = add_resolution(driver.app, driver.meeting)
    check_in_members(driver, "Tramontane", "Perdue", "Doyenne")
    driver.page.activateWindow()
    driver.page.opening.act()
    driver.settle()
    driver.page.take_focus()
    return resolution


@pytest.mark.quick
def test_a_meeting_without_a_quorum_opens_once_the_reason_is_given(assembly: LiveMeetingDriver) -> None:
    set_rule(assembly.app, "quorum", "1/2", MeetingKind.ORDINARY)
    add_resolution(assembly.app, assembly.meeting)
    check_in_members(assembly, "Tramontane")
    assert_no_cut_text(assembly.page, allow_elided=True)

    assembly.page.opening.anyway.click()
    give_reason(assembly, "Urgence")
    assert assembly.app.live_meeting.detail(assembly.meeting).opening_reason == "Urgence"
    assert assembly.page.vote.proclaim.isEnabled()


def test_voting_goes_on_after_the_quorum_is_lost(assembly: LiveMeetingDriver) -> None:
    set_rule(assembly.app, "quorum", "1/2", MeetingKind.ORDINARY)
    open_on_a_vote(assembly)
    vote = assembly.page.vote
    assert not vote.anyway.isVisible()

    assembly.page.meeting_actions.check_out(assembly.people["Perdue"], None)
    assembly.settle()

    vote.anyway.click()
    give_reason(assembly, "Dernier train")
    vote.proclaim.click()
    assembly.settle()
    assert vote.is_running


def test_other_voting_methods_are_shown_only_through_a_link(assembly: LiveMeetingDriver) -> None:
    open_on_a_vote(assembly)
    card = assembly.page.vote.card
    assert not card.voting_method_button.isVisible()
    card.other_methods.click()
    assert assembly.page.method_actions.popup.isVisible()


def test_card_scanned_during_a_vote_records_only_the_arrival(assembly: LiveMeetingDriver, user: SimulatedUser) -> None:
    open_on_a_vote(assembly)
    app = assembly.app
    latecomer = assembly.people["Abeille"]
    last = app.history(limit=1)[0].id
    number = assembly.page.finder.elector(latecomer).number

    user.type(build_card_code(app.association.detail().card_key, number, date(2027, 12, 31)))
    user.press("Return")
    assert assembly.page.live.is_present(latecomer)
    assert len([entry for entry in app.history(limit=5) if entry.id > last]) == 1
