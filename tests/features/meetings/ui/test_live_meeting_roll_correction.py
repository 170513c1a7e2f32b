"""Who pays at the door is given a vote from the check-in field, with the reason, and it can be undone."""

from __future__ import annotations

from fractions import Fraction

import pytest
from PySide6.QtCore import Qt

from secretariat.features.members.commands import SaveCategory
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_assembly import assembly, check_in_members, set_assembly_rules  # noqa: F401  (fixture)
from tests.helpers.ui.live_meeting import Held


def vote_of(held: Held, name: str) -> bool:
    return held.people[name] in held.app.live_meeting.snapshot(held.meeting).present


def test_somebody_without_a_vote_is_offered_a_correction_with_its_reason(assembly: Held) -> None:  # noqa: F811
    door = assembly.page.presence.check_in
    assembly.type("abei")
    assert not door.correction.isVisible()
    assembly.key(Qt.Key.Key_Escape)
    assembly.type("brum")
    assert door.correction.start_button.isVisible()
    assert "cotisation" in door.correction.explanation.text().lower()
    assert "cotisation" in door.arrival.results.lines()[0].detail.lower()
    door.correction.start_button.click()
    assert assembly.page.focusWidget() is door.correction.reason
    assert "pensez à enregistrer son paiement" in door.correction.explanation.text()
    assert_accessible(assembly.page)
    assert_no_cut_text(assembly.page, allow_elided=True)
    assembly.key(Qt.Key.Key_Return)
    assert vote_of(assembly, "Brume")
    assert "Cotisation payée à l’entrée" in door.status_strip.detail.text()
    assert "Cotisation payée à l’entrée" in assembly.app.history(limit=2)[1].label
    assert assembly.page.live is not None
    assert assembly.people["Brume"] in assembly.page.live.snapshot.present
    assert assembly.page.focusWidget() is door.arrival.field
    assembly.app.undo()
    assembly.app.undo()
    assembly.settle()
    assert not door.status_strip.isVisible()
    elector = assembly.page.live.elector(assembly.people["Brume"])
    assert elector is not None
    assert not elector.may_vote


def test_who_came_in_without_a_vote_may_still_pay(assembly: Held) -> None:  # noqa: F811
    door = assembly.page.presence.check_in
    assembly.type("brum")
    assembly.key(Qt.Key.Key_Return)
    assert not vote_of(assembly, "Brume")
    assert door.correction.start_button.isVisible()
    door.correction.start_button.click()
    door.correction.reason.clear()
    assert not door.correction.record.isEnabled()
    door.correction.reason.setText("Chèque remis à 18 h 40")
    door.correction.votes.setText("2")
    door.correction.record.click()
    assembly.settle()
    assert assembly.app.live_meeting.snapshot(assembly.meeting).votes == 2
    assert assembly.page.live.snapshot.votes == 2, (
        "the first arrival froze the roll, of which the page had read no line"
    )
    assert not door.correction.isVisible()


@pytest.mark.parametrize("size", [(911, 500), (1366, 720)])
def test_a_correction_is_given_up_by_escape(assembly: Held, size: tuple[int, int]) -> None:  # noqa: F811
    assembly.page.resize(*size)
    door = assembly.page.presence.check_in
    assembly.type("brum")
    door.correction.start_button.click()
    assembly.settle()
    assert_no_cut_text(assembly.page, allow_elided=True)
    assembly.page.on_escape()
    assert not door.correction.is_form_open
    assert door.arrival.isVisible()
    assert assembly.page.focusWidget() is door.arrival.field


def test_only_who_is_outside_the_base_is_said_not_to_count(assembly: Held) -> None:  # noqa: F811
    set_assembly_rules(assembly, quorum=Fraction(1, 2), quorum_base="roll")
    check_in_members(assembly, "Abeille", "Brume", "Amie")
    assert (
        assembly.page.opening.strip.detail.text()
        == "On compte 2 pour un quorum de 3. 1 personne présente sans droit de vote ne compte pas dans le quorum."
    )


def test_the_door_says_that_its_reason_is_as_old_as_the_frozen_roll(assembly: Held) -> None:  # noqa: F811
    check_in_members(assembly, "Abeille")
    assembly.type("brum")
    assert assembly.page.presence.check_in.correction.explanation.text().endswith(
        "au moment de la validation de la liste électorale"
    )


def test_the_form_proposes_the_votes_of_the_rate(assembly: Held) -> None:  # noqa: F811
    members = assembly.app.members
    for rate in members.categories():
        members.save_category(SaveCategory(id=rate.id, version=rate.version, name=rate.name, votes=3))
    assembly.settle()

    assembly.type("brum")
    assembly.page.presence.check_in.correction.start_button.click()
    assembly.key(Qt.Key.Key_Return)
    assert assembly.app.live_meeting.snapshot(assembly.meeting).votes == 3
