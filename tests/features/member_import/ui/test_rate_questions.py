"""Test the questions about the rates and activities that a list brings."""

from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.member_import.ui.rate_questions import ImportRateQuestions
from secretariat.ui.theme import Theme
from tests.helpers import member_imports
from tests.helpers.family_club import FamilyClub

LIST = "Nom;Prénom;Tarif;Activités\nRoux;Léo;Jeune;Karaté kids\nPetit;Emma;Jeune;Karaté enfants\n"


def test_a_new_activity_can_be_chosen_for_another_spelling(qtbot: QtBot, app_theme: Theme, app: Application) -> None:
    FamilyClub(app)
    source = app.imports.read_source(LIST.encode())
    panel = ImportRateQuestions()
    qtbot.addWidget(panel)
    panel.show_questions(member_imports.preview(app, source), source)
    kids, children = panel.rows

    kids.rate.set_value("Karaté enfants")
    children.rate.set_value("Karaté kids")
    assert "Karaté kids" in panel.focus_problem()

    children.rate.setCurrentIndex(0)
    qtbot.keyClicks(children.amount, "50")
    assert not panel.focus_problem()
    answers = ImportAnswers(activities=panel.answers(of_activities=True))
    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping, answers=answers))
    assert [activity.name for activity in app.dues.activities()][2:] == ["Karaté enfants"]


def test_a_new_activity_can_be_a_supplement(qtbot: QtBot, app_theme: Theme, app: Application) -> None:
    FamilyClub(app)
    source = app.imports.read_source("Nom;Prénom;Tarif;Activités\nRoux;Léo;Jeune;Extérieur\n".encode())
    panel = ImportRateQuestions()
    qtbot.addWidget(panel)
    panel.show_questions(member_imports.preview(app, source), source)
    (row,) = panel.rows

    row.rate.setCurrentText("Nouveau supplément")
    qtbot.keyClicks(row.amount, "10")
    answers = ImportAnswers(activities=panel.answers(of_activities=True))
    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping, answers=answers))

    assert [(item.name, item.amount) for item in app.dues.activities() if item.is_supplement] == [("Extérieur", 10)]


def test_a_rate_that_a_household_may_pay_once_waits_for_the_answer(
    qtbot: QtBot, app_theme: Theme, app: Application
) -> None:
    FamilyClub(app)
    source = app.imports.read_source("Nom;Prénom;Tarif;Montant dû\nFaure;Tom;Binôme;310\nPetit;Zoé;Binôme;\n".encode())
    panel = ImportRateQuestions()
    qtbot.addWidget(panel)
    panel.show_questions(member_imports.preview(app, source), source)
    (row,) = panel.rows
    assert "par personne ou par famille" in panel.focus_problem()
    assert not panel.answers()

    row.payer.setCurrentText("par famille")

    assert not panel.focus_problem()
    assert [(rate.amount, rate.is_per_household) for rate in panel.answers().values()] == [(310, True)]
