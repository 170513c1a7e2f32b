"""Test the screen on which every import shows its columns and asks about unknown values."""

from __future__ import annotations

import pytest
from pytestqt.qtbot import QtBot

from secretariat.importing.fields import ColumnMatch, ImportField
from secretariat.importing.ui.column_review import ColumnReview
from secretariat.importing.ui.value_questions import ValueQuestionList
from secretariat.importing.values import ValueChoice, list_value_questions
from secretariat.ui.theme import Theme
from tests.helpers.ui.layout_checks import assert_accessible

FIELDS = (ImportField(key="name", title="Name"), ImportField(key="note", title="Note", is_repeatable=True))
CHOICES = (ValueChoice("yes", "Yes", frozenset({"oui"})), ValueChoice("no", "No", frozenset({"non"})))


@pytest.fixture
def review(qtbot: QtBot, app_theme: Theme) -> ColumnReview:
    widget = ColumnReview()
    qtbot.addWidget(widget)
    matches = [ColumnMatch("name"), ColumnMatch("note", is_sure=False), ColumnMatch()]
    widget.set_table(["Nom", "Divers", ""], [["Roy", "a", "b"], ["Abad"]], FIELDS, matches)
    widget.show()
    return widget


@pytest.fixture
def values(qtbot: QtBot, app_theme: Theme) -> ValueQuestionList:
    widget = ValueQuestionList()
    qtbot.addWidget(widget)
    widget.show()
    return widget


def _choose(review: ColumnReview, position: int, key: str) -> None:
    chooser = review.choosers[position]
    chooser.choose(key)
    chooser.activated.emit(chooser.currentIndex())


def test_doubtful_column_is_marked_until_its_field_is_chosen(review: ColumnReview) -> None:
    assert [mark.text() for mark in review.marks] == ["", "À vérifier", ""]
    assert_accessible(review)
    _choose(review, 1, "note")
    assert not any(mark.text() for mark in review.marks)


def test_only_a_repeatable_field_may_have_two_columns(qtbot: QtBot, review: ColumnReview) -> None:
    with qtbot.waitSignal(review.mapping_changed):
        _choose(review, 2, "note")
    assert review.keys() == ("name", "note", "note")
    _choose(review, 2, "name")
    assert review.keys() == ("", "note", "name")


def test_unknown_value_is_asked_once_without_a_default_and_keeps_its_answer(
    qtbot: QtBot, values: ValueQuestionList
) -> None:
    questions = list_value_questions(1, "Vient", ["oui", "Bof", "bof", "?"], CHOICES)
    values.set_questions(questions[:1])
    assert values.answers() == {}
    assert not values.is_complete
    assert "« Bof » dans la colonne « Vient » (2 lignes)" in values.focus_problem().replace("\xa0", " ")

    with qtbot.waitSignal(values.answers_changed):
        values.choosers[1, "bof"].choose("no")
    assert values.is_complete

    values.set_questions(questions)
    assert values.answers() == {(1, "bof"): "no"}
    assert not values.is_complete


def test_popup_of_choices_shows_its_last_choice_whole(values: ValueQuestionList) -> None:
    choices = tuple(ValueChoice(key, "Do not send the newsletter") for key in "abc")
    values.set_questions(list_value_questions(0, "Newsletter", ["à redemander"], choices))
    (chooser,) = values.choosers.values()

    chooser.showPopup()
    view = chooser.view()
    last = view.visualRect(view.model().index(chooser.count() - 1, 0))
    visible = view.viewport().rect()
    chooser.hidePopup()
    assert last.bottom() <= visible.bottom()
