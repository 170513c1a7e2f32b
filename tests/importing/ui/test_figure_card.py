"""Test the card and the option with which the user says what the columns of sums or counts are."""

from __future__ import annotations

from decimal import Decimal

import pytest
from msgspec.structs import replace
from pytestqt.qtbot import QtBot

from secretariat.core.errors import UserError
from secretariat.core.locale_formatting import format_money
from secretariat.importing.figure_columns import (
    FigureColumn,
    FigureMeaning,
    check_figures_answered,
    parse_figure_answers,
)
from secretariat.importing.ui.figure_card import FigureCard
from secretariat.ui.theme import Theme
from tests.helpers.ui.layout_checks import assert_accessible

pytestmark = pytest.mark.quick

MEANINGS = (FigureMeaning("places", "Places", is_count=True), FigureMeaning("paid", "Paid"))
PAID = FigureColumn(position=2, header="Payé", total=Decimal("87.50"), meanings=MEANINGS, meaning="paid")
ADULTS = FigureColumn(position=4, header="Adultes", total=Decimal(5), meanings=MEANINGS, is_count=True)


def test_column_without_a_meaning_waits_for_an_answer(qtbot: QtBot, app_theme: Theme) -> None:
    card = FigureCard()
    qtbot.addWidget(card)
    card.show_columns([PAID, ADULTS], "EUR")

    assert [total.text() for total in card.totals.values()] == [format_money(PAID.total, "EUR"), "5"]
    assert [chooser.key() for chooser in card.choosers.values()] == ["paid", ""]
    assert "Adultes" in card.focus_problem()
    assert_accessible(card)

    chooser = card.choosers[4]
    with qtbot.waitSignal(card.answered) as answer:
        chooser.choose("skip")
    assert answer.args == [4, "skip"]

    card.show_columns([PAID, replace(ADULTS, meaning="skip")], "EUR")
    assert card.is_complete
    assert card.choosers[4] is chooser


def test_option_names_a_column_by_its_title_or_its_number() -> None:
    assert parse_figure_answers([PAID, ADULTS], ["adultes=places", "3=skip"]) == {4: "places", 2: "skip"}


@pytest.mark.parametrize("option", ["Enfants=places", "Adultes=gift", "Adultes", "1=paid"])
def test_option_with_an_unknown_column_or_meaning_is_refused(option: str) -> None:
    with pytest.raises(UserError):
        parse_figure_answers([PAID, ADULTS], [option])


def test_open_column_is_refused_with_the_option_that_answers_it() -> None:
    check_figures_answered([PAID], "EUR")
    with pytest.raises(UserError, match=r'--figure "5=…"  places .*, skip'):
        check_figures_answered([PAID, ADULTS], "EUR")
