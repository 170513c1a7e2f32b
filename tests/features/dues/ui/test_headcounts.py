"""Test the headcounts in the screens of dues: asking for them, and correcting that of a call."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import TypeVar

import pytest

from secretariat.application import Application
from secretariat.core.roles import Role
from secretariat.features.dues.commands import SaveScale
from secretariat.features.dues.routes import (
    DuesScalesRoute,
    RequestHeadcountsRoute,
)
from secretariat.features.dues.ui.shared.enrolment_dialog import ChangeCause, EnrolmentDialog, open_enrolment_dialog
from secretariat.features.members.commands import SetHeadcount
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members_tab.ui.editor_data import format_dues_hint, load_member_editor_data
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_sample import COMPANIES, add_member, build_brackets, build_dues_call
from tests.helpers.ui.dues_page import Screen, app, members, screen  # noqa: F401
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.simulated_user import SimulatedUser

# ruff: noqa: F811
T = TypeVar("T")


def run_outside_gui_thread(read: Callable[[], T]) -> T:
    """Call a function in another thread, since the database is never used from the GUI thread."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(read).result()


def test_the_form_of_a_new_member_shows_the_price_of_the_year_that_was_called(
    app: Application, members: dict[str, int]
) -> None:
    lines = (*build_brackets()[:3], replace(build_brackets()[3], amount=Decimal(1300)))
    scale_id = app.dues.save_scale(SaveScale(name="2028", effective_on=date(2028, 1, 1), lines=lines))
    app.dues.call_dues(build_dues_call(scale_id, year=2028))

    data = run_outside_gui_thread(lambda: load_member_editor_data(app, None))
    assert flat(format_dues_hint(data, COMPANIES, 60)).endswith("1 300,00 €")


def test_the_form_of_a_called_member_says_for_which_year_a_headcount_counts(
    app: Application, members: dict[str, int]
) -> None:
    data = run_outside_gui_thread(lambda: load_member_editor_data(app, members["Brume"]))
    rule = "utilise l’effectif au 04/01/2027."
    assert format_dues_hint(data, COMPANIES, 60, date(2027, 1, 4)) == f"La cotisation 2027 {rule}"
    assert format_dues_hint(data, COMPANIES, 60, date(2027, 1, 5)) == f"Sans effet sur la cotisation 2027, qui {rule}"


def open_enrolment(screen: Screen, user: SimulatedUser, party_id: int) -> EnrolmentDialog:
    open_enrolment_dialog(screen.page, [party_id], 2027)
    user.wait(300)
    return screen.page.findChild(EnrolmentDialog)


def test_the_enrolment_form_shows_the_headcount_of_the_call_and_correcting_it_reprices_the_due(
    screen: Screen, user: SimulatedUser, app: Application, members: dict[str, int]
) -> None:
    party_id = members["Caillou"]
    hired = SetHeadcount(party_id=party_id, count=60, counted_on=date(2027, 3, 18))
    run_outside_gui_thread(lambda: app.members.set_headcount(hired))

    dialog = open_enrolment(screen, user, party_id)
    assert dialog.form.fields["headcount"].title.text() == "Effectif au 04/01/2027"
    assert dialog.sizes[SizeMeasure.HEADCOUNT].text() == "9"

    user.click(dialog.sizes[SizeMeasure.HEADCOUNT])
    user.press("Ctrl+A")
    user.type("25")
    user.wait(300)
    assert dialog.cause.value() == ChangeCause.MISTAKE
    assert (dialog.fields.quote.before, dialog.fields.quote.after) == (300, 600)
    user.click(dialog.record)
    user.wait(300)

    (due,) = run_outside_gui_thread(lambda: app.dues.member_dues(party_id))
    assert (due.called, due.headcount) == (600, 25)
    record = run_outside_gui_thread(lambda: app.members.member(party_id))
    assert [row.count for row in record.headcounts] == [60, 25, 9]


def test_the_enrolment_form_has_no_headcount_for_a_rate_without_brackets(
    screen: Screen, user: SimulatedUser, members: dict[str, int]
) -> None:
    dialog = open_enrolment(screen, user, members["Doyenne"])
    assert not dialog.sizes[SizeMeasure.HEADCOUNT].isVisible()
    dialog.reject()


def test_the_card_of_a_year_leads_to_the_letter_that_asks_for_headcounts(screen: Screen, user: SimulatedUser) -> None:
    user.click(screen.page.season.card.ask_headcounts)
    assert screen.went == [RequestHeadcountsRoute()]


def test_a_read_only_role_cannot_save_a_scale(
    screen: Screen, user: SimulatedUser, app: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(app.store, "role", Role.READ_ONLY)
    screen.page.go_to(DuesScalesRoute())
    user.wait()
    screen.page.scale.new_record()
    assert not screen.page.scale.save_button.isEnabled()


def test_the_campaign_card_is_not_cut_on_a_small_screen_with_members_to_call(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    for name in ("Neuve", "Novice"):
        add_member(app, name)
    screen.page.setMinimumSize(900, 440)  # as the window has
    screen.page.resize(900, 440)
    user.wait(200)

    card = screen.page.season.card
    assert screen.page.width() == 900
    assert card.missing.isVisible()
    assert_no_cut_text(card)
    assert card.ask_headcounts.isVisible()
