"""Through the window: hours noted in one click, the page of a member's year, the ties between voters."""

from __future__ import annotations

from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QLabel, QMenu, QPushButton

from secretariat.directory.places import Bodies, Members, OneMeeting, YearReport
from secretariat.reports.service.member_year import KEY
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.ties import TiesDialog
from tests.documents.papers import flat, texts
from tests.ui.hands import Hands
from tests.ui.screens import an_app, assembly
from tests.ui.windows import preview_shown, settle

pytestmark = [pytest.mark.leaves_home, pytest.mark.usefixtures("keyboard_kept")]


def page_at(window: MainWindow, place: Any) -> Any:
    window.go_to(place)
    settle(window)
    return window.current_page()


def choose(window: MainWindow, menu: Any, text: str) -> None:
    assert isinstance(menu, QMenu)
    next(each for each in menu.actions() if text in each.text()).trigger()
    menu.hide()
    settle(window)


def test_one_click_notes_the_hours_that_presences_give_and_the_annex_tells_them(
    opened: MainWindow, hands: Hands
) -> None:
    app, hours = an_app(opened), page_at(opened, Bodies(hours=True)).bodies.hours
    year = app.today.year
    waiting, before = app.presence_hours.occasions(year), len(app.bodies.hours(year))
    if not waiting:
        pytest.skip("in the first days of a year nothing was held yet")
    assert hours.proposal.isVisible()
    hands.click(hours.proposal.all)
    settle(opened)
    assert len(hours.model.rows) == before + sum(len(each.people) for each in waiting if each.minutes)
    assert hours.proposal.isVisible() == any(not each.minutes for each in waiting), "no length is guessed"
    hands.click(hours.papers)
    choose(opened, QApplication.activePopupWidget(), "Annexe")
    assert "864000" in texts(preview_shown()._content)[0]
    preview_shown().reject()


def test_the_page_of_a_member_opens_from_its_menu_and_goes_with_a_letter(opened: MainWindow, hands: Hands) -> None:
    page = page_at(opened, Members())
    row = next(each for each in page.view.shown_rows() if each.state == "active")
    choose(opened, page.actions_.menu([row]), "Votre année")
    (text,) = texts(preview_shown()._content)
    assert f"{row.name}, votre" in flat(text)
    hands.click(next(each for each in preview_shown().findChildren(QPushButton) if each.text() == "Écrire"))
    settle(opened)
    desk: Any = opened.current_page()
    assert KEY in desk.options.keys()  # noqa: SIM118


def test_the_report_gives_one_page_for_each_of_its_members(opened: MainWindow) -> None:
    page = page_at(opened, YearReport(an_app(opened).today.year - 1))
    choose(opened, page.more_menu(page.sheet), "Une page par adhérent")
    assert len(texts(preview_shown()._content)) == page.sheet.report.value("members")
    preview_shown().reject()


def test_the_ties_are_reached_from_the_preparation_of_an_assembly_and_printed(opened: MainWindow, hands: Hands) -> None:
    page = page_at(opened, OneMeeting(assembly(an_app(opened))))
    page.view.quorum.ties.click()
    settle(opened)
    (dialog,) = opened.findChildren(TiesDialog)
    assert any("Même groupe déclaré" in each.text() for each in dialog.findChildren(QLabel))
    hands.click(dialog.paper)
    settle(opened)
    assert "Groupe A : 3 adhérents" in flat(texts(preview_shown()._content)[0])
    preview_shown().reject()
