"""Test the links between voters in the window."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from PySide6.QtWidgets import QLabel

from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.related_members.commands import SetRelatedMembersLimits
from secretariat.features.related_members.service import RelatedMembersService
from secretariat.features.related_members.ui import RelatedVotersDialog
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.ui.screens import assembly, get_app
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import preview_shown, settle

pytestmark = [pytest.mark.leaves_home, pytest.mark.usefixtures("no_stray_windows")]


def open_page(window: MainWindow, route: Any) -> Any:
    window.go_to(route)
    settle(window)
    return window.current_page()


def test_the_links_between_voters_are_opened_from_an_assembly_and_printed(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    page = open_page(demo_window, MeetingRoute(assembly(get_app(demo_window))))
    assert not page.view.quorum.tool_link.isVisible()

    page.view.quorum.compute.click()
    assert page.view.quorum.tool_link.isVisible()

    page.view.quorum.tool_link.click()
    settle(demo_window)
    (dialog,) = demo_window.findChildren(RelatedVotersDialog)
    assert any("Même groupe déclaré" in widget.text() for widget in dialog.findChildren(QLabel))

    user.click(dialog.print_button)
    settle(demo_window)
    assert "Groupe A : 3 adhérents" in flat(texts(preview_shown()._content)[0])
    preview_shown().reject()


def test_a_reached_threshold_shows_an_alert_that_opens_the_links(demo_window: MainWindow) -> None:
    service = get_app(demo_window).service(RelatedMembersService)
    limits = SetRelatedMembersLimits(group_percent=100, newcomers_percent=100, days=1, sponsored=50, proxies=50)
    service.set_limits(limits)
    card = open_page(demo_window, MeetingRoute(assembly(get_app(demo_window)))).view.rules
    assert not card.tool_link.isVisible()

    service.set_limits(replace(limits, group_percent=1))
    settle(demo_window)

    assert card.tool_link.isVisible()
    assert "d’alerte atteint" in card.tool_alert.text()
    card.tool_link.click()
    settle(demo_window)
    (dialog,) = demo_window.findChildren(RelatedVotersDialog)
    dialog.reject()
