"""Test requesting a secret ballot in the live meeting window."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

import pytest
from PySide6.QtCore import Qt

from secretariat.features.meetings.rules.vote_enums import VoteProcedure
from secretariat.features.meetings.ui.live_meeting.secret_ballot import (
    build_vote_method_menu,
    format_secret_ballot_rule,
)
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_meeting import LiveMeetingDriver, driver, notice_texts, open_live_meeting  # noqa: F401  (fixtures)


@pytest.mark.parametrize("width", [911, 1366])
def test_secret_ballot_is_granted_from_the_keyboard_once_enough_voters_ask(
    driver: LiveMeetingDriver, width: int
) -> None:
    driver.page.resize(width, 720)
    set_rule(driver.app, "secret_if_asked_by", 3)
    open_live_meeting(driver)

    driver.page.setFocus()
    driver.key(Qt.Key.Key_S)
    panel = driver.page.centre.secrecy
    assert panel.isVisible()
    assert panel.rule.text() == "Le scrutin secret est obligatoire si 3 votants sur 17 le demandent (art. 9)."

    driver.type("2")
    driver.key(Qt.Key.Key_Return)
    assert panel.isVisible()
    assert "au moins 3 votants" in panel.error_label.text()
    assert_accessible(driver.page)
    assert_no_cut_text(driver.page, allow_elided=True)

    panel.count.selectAll()
    driver.type("4")
    driver.key(Qt.Key.Key_Return)
    assert panel.isHidden()
    assert driver.app.voting.resolutions(driver.meeting)[0].method is VoteProcedure.SECRET
    assert "4 votants demandent le scrutin secret" in driver.page.agenda.notes.text.text()


def test_voting_method_menu_says_how_many_voters_can_impose_a_secret_ballot(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver, 9)
    detail = driver.app.voting.vote_detail(driver.app.voting.resolutions(driver.meeting)[0].id)
    menu = build_vote_method_menu(driver.page, detail, lambda _method: None, driver.page.vote.request_secret_ballot)
    last = menu.actions()[-1]
    assert last.text() == "Le scrutin secret est obligatoire si 1 votant sur 9 le demande…"

    last.trigger()
    assert driver.page.centre.secrecy.isVisible()
    driver.page.on_escape()
    assert driver.page.centre.secrecy.isHidden()


def test_secret_ballot_request_is_disabled_when_nobody_may_impose_one(driver: LiveMeetingDriver) -> None:
    set_rule(driver.app, "secret_if_asked_by", None)
    open_live_meeting(driver, 9)
    detail = driver.app.voting.vote_detail(driver.app.voting.resolutions(driver.meeting)[0].id)
    assert format_secret_ballot_rule(detail) == "Personne ne peut imposer le scrutin secret (art. 9)"
    assert (
        not build_vote_method_menu(driver.page, detail, lambda _method: None, driver.page.vote.request_secret_ballot)
        .actions()[-1]
        .isEnabled()
    )
