"""Test that the question about unpaid dues says whom it concerns."""

from decimal import Decimal

import pytest

from secretariat.core.i18n import set_language
from secretariat.features.member_import.rows import ImportReport, ListedDebt
from secretariat.features.member_import.ui.owing_question import ImportOwingQuestion


@pytest.mark.parametrize(("count", "expected"), [(1, "pour Anne Roy."), (6, "6 adhérents sur 9"), (9, "Tout le monde")])
def test_the_question_names_or_counts_a_part_of_the_list(qtbot, count, expected):
    set_language("fr")
    debts = tuple(ListedDebt(line_keys=frozenset({key}), names="Anne Roy", amount=Decimal(50)) for key in range(count))
    question = ImportOwingQuestion()
    qtbot.addWidget(question)
    question.show_question(ImportReport(file_name="a.csv", lines=(), columns=(), member_count=9, debts=debts), "EUR")
    assert expected in question.everybody.text.text()


@pytest.mark.parametrize(
    ("choice", "owing", "is_complete"),
    [("certains", frozenset(), False), ("autre fichier", None, True), ("tout le monde a", frozenset(), True)],
)
def test_everybody_counts_as_paid_only_if_the_user_says_so(qtbot, choice, owing, is_complete):
    set_language("fr")
    debts = (ListedDebt(line_keys=frozenset({2}), names="Anne Roy", amount=Decimal(50)),)
    question = ImportOwingQuestion()
    qtbot.addWidget(question)
    question.show_question(ImportReport(file_name="a.csv", lines=(), columns=(), member_count=1, debts=debts), "EUR")

    answer = question.everybody.answer
    answer.setCurrentIndex(next(index for index in range(answer.count()) if choice in answer.itemText(index)))

    assert question.answer() == owing
    assert (question.focus_problem() == "") is is_complete
