"""Test adding a resolution during a live meeting: its editor, its mark as off the agenda, and undo."""

# ruff: noqa: F811  (imported fixtures are also parameters)

from __future__ import annotations

from fractions import Fraction

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QAbstractButton

from secretariat.features.association.rules import MajorityBase
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from tests.helpers.meetings import generate_minutes
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_assembly import assembly, check_in_members, set_assembly_rules  # noqa: F401  (fixture)
from tests.helpers.ui.live_meeting import LiveMeetingDriver, driver, notice_texts, open_live_meeting  # noqa: F401  (fixtures)


def add_resolution_by_keyboard(driver: LiveMeetingDriver, title: str, reason: str) -> None:
    """Press F7, type the title and the reason if there is one, then press Ctrl+Enter."""
    driver.page.setFocus()
    driver.key(Qt.Key.Key_F7)
    editor = driver.page.centre.resolution_editor
    assert editor.isVisible()
    driver.type(title)
    if reason:
        editor.form.focus("explanation")
        driver.type(reason)
    driver.key(Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)


def open_with_three_members(driver: LiveMeetingDriver) -> None:
    check_in_members(driver, "Abeille", "Perdue", "Tramontane")
    driver.page.setFocus()
    driver.key(Qt.Key.Key_Return)
    assert driver.page.live is not None
    assert driver.page.live.is_open


@pytest.mark.parametrize("width", [911, 1366])
def test_resolution_added_during_the_meeting_is_voted_and_reported_as_off_the_agenda(
    assembly: LiveMeetingDriver, width: int
) -> None:
    assembly.page.resize(width, 720)
    set_assembly_rules(assembly, majority="2/3", majority_is_strict=False)
    assembly.app.meetings.convene(assembly.meeting)
    open_with_three_members(assembly)

    # The editor proposes the majority of the statutes, and Escape closes it.
    assembly.page.setFocus()
    assembly.key(Qt.Key.Key_F7)
    editor = assembly.page.centre.resolution_editor
    assert "deux tiers" in editor.default_rule_label.text()
    assert "art. 9" in editor.default_rule_label.text()
    assert not editor.form.fields["base"].control.isEnabled()
    assert_accessible(assembly.page)
    assert_no_cut_text(assembly.page, allow_elided=True)
    assembly.page.on_escape()
    assert not assembly.page.centre.is_editing

    add_resolution_by_keyboard(assembly, "Revocation du tresorier", "Incident de seance")
    row = assembly.app.voting.resolutions(assembly.meeting)[-1]
    assert row.title == "Revocation du tresorier"
    assert row.is_late
    assert row.rule.fraction == Fraction(2, 3)
    assert row.rule.base == MajorityBase.EXPRESSED

    # The vote card and the agenda both mark it as off the convocation.
    vote = assembly.page.vote
    assert vote.isVisible()
    assert vote.card.title.text() == "Revocation du tresorier"
    assert vote.card.late.text == "Résolution hors convocation"
    assert "Incident de seance" in vote.card.late_reason.text()
    assert_no_cut_text(assembly.page, allow_elided=True)
    names = [button.accessibleName() for button in assembly.page.agenda.findChildren(QAbstractButton)]
    assert any("Revocation" in name and "hors convocation" in name for name in names)

    # Adopt it, close the meeting, and read the minutes.
    assembly.page.setFocus()
    for key in (Qt.Key.Key_Return, Qt.Key.Key_R, Qt.Key.Key_Return):
        assembly.key(key)
    assert assembly.app.voting.resolutions(assembly.meeting)[-1].state is ResolutionState.ADOPTED

    assembly.page.context.ask = lambda *_args, **_more: True
    assembly.page.header.end.click()
    assembly.settle()
    minutes = generate_minutes(assembly.app, assembly.meeting)
    assert "ajoutée à l’ordre du jour après l’envoi des convocations. Incident de seance." in minutes

    # Without a convocation date, the minutes only say that it was not on the agenda.
    with assembly.app.store.write("Sample") as unit:
        unit.load(Meeting, assembly.meeting).convened_on = None
    minutes = generate_minutes(assembly.app, assembly.meeting)
    assert "ne figurait pas à l’ordre du jour. Incident de seance." in minutes
    assert minutes.count("Incident de seance") == 1


def test_unannounced_resolution_of_an_assembly_needs_a_reason(assembly: LiveMeetingDriver) -> None:
    open_with_three_members(assembly)
    count = len(assembly.states())
    add_resolution_by_keyboard(assembly, "Un voyage", "")
    editor = assembly.page.centre.resolution_editor
    assert editor.isVisible()
    assert editor.form.invalid_keys() == ("explanation",)
    assert len(assembly.states()) == count


def test_resolution_being_typed_survives_an_arrival_and_is_undone_in_one_step(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver, 12)
    before = [row.title for row in driver.app.voting.resolutions(driver.meeting)]

    driver.page.setFocus()
    driver.key(Qt.Key.Key_F7)
    driver.type("Un don")
    check_in_members(driver, list(driver.people)[12])
    editor = driver.page.centre.resolution_editor
    assert editor.isVisible()
    assert not editor.form.fields["explanation"].isVisibleTo(editor)  # nothing was announced to a board by letter

    driver.key(Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
    assert [row.title for row in driver.app.voting.resolutions(driver.meeting)] == [*before, "Un don"]
    assert driver.page.vote.card.late.text == ""

    driver.app.undo()
    driver.settle()
    assert [row.title for row in driver.app.voting.resolutions(driver.meeting)] == before
    assert driver.page.vote.card.title.text() == before[0]


def test_a_running_vote_stays_in_front_when_a_resolution_is_added(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    driver.key(Qt.Key.Key_P)
    driver.type("12")
    add_resolution_by_keyboard(driver, "Un don", "")
    assert driver.page.vote.card.title.text() == "Approbation du procès-verbal"
    assert next(iter(driver.page.vote.boxes.values())).value == 12
    assert driver.states()[0] is ResolutionState.OPEN
    assert driver.states()[-1] is ResolutionState.PENDING


def test_second_resolution_on_an_item_belongs_to_it_and_is_not_late(assembly: LiveMeetingDriver) -> None:
    assembly.app.meetings.convene(assembly.meeting)
    open_with_three_members(assembly)
    for key in (Qt.Key.Key_Return, Qt.Key.Key_R, Qt.Key.Key_Return):
        assembly.key(key)
    assembly.page.choose_point(assembly.page.points[0].key)
    assembly.settle()
    assert assembly.page.points[0].is_done

    add_resolution_by_keyboard(assembly, "Un don", "")
    row = next(
        resolution for resolution in assembly.app.voting.resolutions(assembly.meeting) if resolution.title == "Un don"
    )
    assert row.agenda_item_id == assembly.page.points[0].item_id
    assert not row.is_late
    text = generate_minutes(assembly.app, assembly.meeting)
    assert "Autres votes" not in text
    assert "après l’envoi des convocations" not in text
