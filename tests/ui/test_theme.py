"""Test the themes: contrast, completeness, and changes while the program runs."""

from __future__ import annotations

import re
import sys

import pytest
from PySide6.QtGui import QPalette
from PySide6.QtWidgets import QApplication, QComboBox, QLabel, QLineEdit, QPlainTextEdit, QPushButton, QWidget
from pytestqt.qtbot import QtBot

from secretariat.core.resources import resource_path
from secretariat.ui import icons
from secretariat.ui.design_tokens import high_contrast, load_design_tokens
from secretariat.ui.theme import Theme, set_prop, with_tabular_figures
from secretariat.ui.widgets.basic_controls import IconTile, ThemedIcon, button, icon_button
from secretariat.ui.widgets.empty_state import EmptyState
from tests.helpers.discovery import (
    UI,
    name_pattern,
    read_sources,
)
from tests.helpers.ui.colours import compute_contrast_ratio

TEXT_COLOUR_PAIRS = [
    ("text", "surface"),
    ("text", "window"),
    ("text2", "surface"),
    ("text2", "window"),
    ("text3", "surface"),
    ("text3", "window"),
    ("text", "selected"),
    ("text2", "selected"),
    ("text", "hover"),
    ("accent_text", "surface"),
    ("accent_text", "window"),
    ("accent_text", "accent_soft"),
    ("on_accent", "accent"),
    ("on_accent", "accent_hover"),
    ("on_inverse", "inverse"),
    ("ok", "ok_soft"),
    ("warn", "warn_soft"),
    ("bad", "bad_soft"),
    ("info", "info_soft"),
    ("plum", "plum_soft"),
    ("neutral", "neutral_soft"),
    ("ok", "surface"),
    ("warn", "surface"),
    ("bad", "surface"),
    ("bad", "selected"),
    ("text2", "hover"),
    ("on_inverse", "inverse_hover"),
    ("accent_text", "hover"),
]
BORDER_COLOUR_PAIRS = [
    ("border_strong", "surface"),
    ("border_strong", "window"),
    ("focus", "surface"),
    ("focus", "window"),
    ("ok_fill", "sunken"),
    ("warn_fill", "sunken"),
    ("bad_fill", "sunken"),
    ("ok_fill", "surface"),
    ("warn_fill", "surface"),
    ("bad_fill", "surface"),
    ("info_fill", "surface"),
    ("plum_fill", "surface"),
]


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("strong", [False, True])
def test_every_pair_of_colours_has_enough_contrast(scheme: str, strong: bool) -> None:
    colours = getattr(load_design_tokens(), scheme)
    if strong:
        colours = high_contrast(colours)

    weak = [
        (front, back)
        for front, back in TEXT_COLOUR_PAIRS
        if compute_contrast_ratio(colours[front], colours[back]) < 4.5
    ]
    weak += [
        (front, back)
        for front, back in BORDER_COLOUR_PAIRS
        if compute_contrast_ratio(colours[front], colours[back]) < 3
    ]
    assert not weak


def test_contrast_is_measured_as_wcag_says() -> None:
    assert compute_contrast_ratio("#000000", "#FFFFFF") == pytest.approx(21)
    assert int(compute_contrast_ratio("#1C1F25", "#FFFFFF") * 100) == 1650


def test_both_themes_name_the_same_colours() -> None:
    assert set(load_design_tokens().light) == set(load_design_tokens().dark)


def test_no_colour_is_written_outside_the_tokens() -> None:
    sources = {**read_sources(UI), "style.qss": resource_path("theme", "style.qss").read_text(encoding="utf-8")}
    offenders = [
        f"{name}: {hit}"
        for name, source in sources.items()
        for hit in re.findall(r"#[0-9A-Fa-f]{6}\b", source)
        if hit != "#000000"
    ]
    assert not offenders


def test_every_icon_named_in_the_sources_has_a_file() -> None:
    icon_functions = name_pattern(icon_button, icons.icon_pixmap, ThemedIcon, IconTile, EmptyState)
    icon_name = re.compile(
        rf'(?:icon(?:_name)?=|{icon_functions}\(|{name_pattern(icons.set_icon)}\(\w+, )\s*"([a-z]+)"'
    )
    names = {name for source in read_sources(UI).values() for name in icon_name.findall(source)}
    drawn = {file.stem for file in resource_path("icons").glob("*.svg")}

    assert "check" in names
    assert not names - drawn
    assert not icons.icon("check").isNull()


def test_the_palette_is_complete_in_both_themes(app_theme: Theme, qapp: QApplication) -> None:
    for scheme in ("light", "dark"):
        app_theme.choose(scheme=scheme)
        palette = qapp.palette()
        assert palette.color(QPalette.ColorGroup.Active, QPalette.ColorRole.Text) == app_theme.color("text")
        assert palette.color(QPalette.ColorGroup.Inactive, QPalette.ColorRole.Highlight) == app_theme.color("accent")
        assert palette.color(QPalette.ColorGroup.Disabled, QPalette.ColorRole.Text) == app_theme.color("text3")


def test_changing_theme_recolours_the_icons_of_buttons(app_theme: Theme) -> None:
    push_button = button("Enregistrer", "primary", icon="check")
    before = push_button.icon().pixmap(16).toImage()
    app_theme.choose(scheme="dark")
    assert push_button.icon().pixmap(16).toImage() != before


def test_text_size_multiplies_texts_rows_and_controls(app_theme: Theme) -> None:
    field = QLineEdit()
    field.ensurePolished()
    plain = field.sizeHint().height()

    app_theme.choose(text_size=125)
    assert app_theme.font("body").pixelSize() == 16
    assert app_theme.px(36) == 45
    larger = QLineEdit()
    larger.ensurePolished()
    assert larger.sizeHint().height() > plain


def test_a_changed_property_restyles_its_widget(app_theme: Theme) -> None:
    label = QLabel("late")
    label.ensurePolished()
    before = label.palette().color(QPalette.ColorRole.WindowText)
    set_prop(label, tone="bad")
    assert label.palette().color(QPalette.ColorRole.WindowText) == app_theme.color("bad") != before


def test_tabular_digits_have_equal_widths_and_body_text_keeps_a_narrow_hyphen(app_theme: Theme) -> None:
    """Tabular figures also widen the hyphen, which would split a name such as « Saint-Étienne »."""
    from PySide6.QtGui import QFontInfo, QFontMetrics

    font = app_theme.font("body")
    metrics = QFontMetrics(with_tabular_figures(font))
    assert QFontInfo(font).family().startswith("Inter")
    assert len({metrics.horizontalAdvance(figure) for figure in "0123456789"}) == 1
    assert QFontMetrics(font).horizontalAdvance("-") < metrics.horizontalAdvance("-")


def test_every_font_file_has_the_french_characters(app_theme: Theme) -> None:
    from PySide6.QtGui import QRawFont

    for file in resource_path("fonts", "inter").glob("*.ttf"):
        # Glyph 0 stands for a missing character.
        assert 0 not in QRawFont(str(file), 13).glyphIndexesForString("ÉÈÊÇŒœ«»’€−×\u00a0\u202f"), file.name


def test_void_qt_calls_do_not_lower_the_reference_count_of_none(app_theme: Theme) -> None:
    push_button = QPushButton()
    push_button.setObjectName("x")
    before = sys.getrefcount(None)
    for _again in range(500):
        push_button.setObjectName("x")
    assert before - sys.getrefcount(None) < 100


@pytest.mark.parametrize("state", ["warning", "error"])
@pytest.mark.parametrize("kind", [QLineEdit, QComboBox, QPlainTextEdit])
def test_field_with_a_warning_or_error_still_shows_the_focus(
    app_theme: Theme, qtbot: QtBot, kind: type[QWidget], state: str
) -> None:
    field = kind()
    qtbot.addWidget(field)
    field.setProperty("state", state)
    field.show()
    field.activateWindow()
    field.setFocus()
    qtbot.waitUntil(field.hasFocus)
    assert field.grab().toImage().pixelColor(field.width() // 2, 1) == app_theme.color("focus")
