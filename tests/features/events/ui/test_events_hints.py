"""Test the hints of the Événements tab: doubtful dates, shortened titles and prices."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal

import pytest
from PySide6.QtGui import QPainter, QPixmap
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.db.change_feed import Changes
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rules.events import EventKind
from secretariat.ui.theme import Theme
from tests.helpers.ui.events_page import Screen, app, clock, event, show
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.simulated_user import SimulatedUser

__all__ = ["app", "clock"]  # fixtures


@pytest.fixture
def screen(qtbot: QtBot, app_theme: Theme, app: Application) -> Screen:
    return show(qtbot, app_theme, app)


def replace_special_spaces(text: str) -> str:
    return text.replace("\u00a0", " ").replace("\u202f", " ")


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("06/05/2028", ""),
        ("06/05/2027", "Jeudi 6 mai 2027 est passé : vérifiez la date."),
        ("14/07/2027", "Mercredi 14 juillet 2027 est un jour férié (Fête nationale)."),
    ],
)
def test_a_past_date_or_holiday_shows_a_warning_while_typed_and_a_notice_once_saved(
    screen: Screen, user: SimulatedUser, app: Application, typed: str, expected: str
) -> None:
    changes: list[Changes] = []
    app.changes.subscribe(changes.append)
    screen.page.new_record()
    screen.settle()
    user.type("Vœux")

    field = screen.page.editor.form.fields["starts_on"]
    user.click(field.control)
    user.press("Ctrl+A")
    user.type(typed)
    user.press("Tab")
    assert replace_special_spaces(field.message) == expected

    user.press("Ctrl+Return")
    screen.settle()
    assert [replace_special_spaces(text) for change in changes for text in change.notices] == (
        [expected] if expected else []
    )
    assert [row.title for row in app.events.year_rows(int(typed[-4:]))] == ["Vœux"]


def test_the_month_view_keeps_the_distinctive_part_of_titles_and_numbers_the_days_of_an_event(
    screen: Screen, app: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    app.events.add_events_in_bulk(
        [
            event(date(2027, 6, 8), "Petit déjeuner Marketing", EventKind.BREAKFAST, hour=8),
            event(date(2027, 6, 10), "Petit déjeuner Comptabilité", EventKind.BREAKFAST, hour=8),
            event(date(2027, 6, 15), "Formation", EventKind.TRAINING, hour=9, length=timedelta(hours=56)),
        ]
    )
    screen.settle()

    written: list[str] = []
    draw = QPainter.drawText

    def record_text(painter: QPainter, *arguments: object) -> None:
        written.append(str(arguments[-1]))
        draw(painter, *arguments)  # type: ignore[call-overload]

    monkeypatch.setattr(QPainter, "drawText", record_text)

    for width in (560, 1366):
        written.clear()
        screen.page.month.resize(width, 560)
        screen.page.month.render(QPixmap(width, 560))
        drawn_text = " ".join(written)
        assert "Mark" in drawn_text
        assert "Comp" in drawn_text
        for day_number in ("1/3", "2/3", "3/3"):
            assert day_number in drawn_text

    # The list gives the same three days as a range.
    screen.page.show_subtab("event_list")
    (entry,) = (entry for entry in screen.page.model.shown_rows() if entry.title == "Formation")
    (when,) = (column.text for column in screen.page.model.columns if column.key == "date")
    assert replace_special_spaces(when(entry)) == "mar. 15 – jeu. 17"


def test_prices_show_in_the_panel_and_beside_each_participant(screen: Screen, app: Application) -> None:
    (event_id,) = app.events.add_events_in_bulk(
        [event(date(2027, 6, 8), "Dîner", EventKind.OTHER, member_price=Decimal(450), guest_price=Decimal(600))]
    )
    app.events.register(RegisterParticipant(event_id=event_id, name="Bruno Berger"))
    screen.page.show_record(event_id)
    screen.settle()

    panel = screen.page.panel
    assert (
        replace_special_spaces(panel._price.text()) == "450,00 € par adhérent, 600,00 € par invité\n600,00 € à recevoir"
    )
    (second,) = (column.second for column in panel.check_in.model.columns if column.key == "name")
    assert "600,00 €" in replace_special_spaces(second(panel.check_in.model.rows[0]))
    assert_no_cut_text(screen.page)
