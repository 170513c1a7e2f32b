"""Test a list that writes the price of a couple once, for two people."""

from decimal import Decimal

import pytest

from secretariat.application.facade import Application
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer
from tests.helpers.club import create_club

HEADER = "Nom;Prénom;Formule;Montant dû\nRoy;Anne;Individuel;165\n"
NAMESAKES = "Blin;Luc;Couple;310\nBlin;Eve;Couple;\n"
PARTNERS = "Faure;Tom;Couple;310\nPetit;Zoé;Couple;\n"
RATES = {
    "Individuel": RateAnswer(name="Individuel", amount=Decimal(165)),
    "Couple": RateAnswer(name="Couple", amount=Decimal(310), is_per_household=True),
}


@pytest.fixture(autouse=True)
def _new_club(app: Application) -> None:
    create_club(app, ())


def preview(app: Application, lines: str, answers: ImportAnswers | None = None) -> ImportReport:
    return app.imports.preview(app.imports.read_source((HEADER + lines).encode()), answers=answers or ImportAnswers())


@pytest.mark.parametrize(
    ("lines", "is_per_household"),
    [
        (NAMESAKES, True),
        (PARTNERS, True),
        ("Blin;Luc et Eve;Couple;310\n", True),
        ("Blin;Luc;Couple;155\nBlin;Eve;Couple;155\n", False),
        ("Blin;Luc;Couple;155\nBlin;Eve;Couple;155\nSol;Léa;Couple;\nSol;Max;Couple;\n", False),
        ("Blin;Luc;Enfant;90\nBlin;Eve;Enfant;90\n", False),
        ("Blin;Luc;Dirigeant;30\nSol;Léa;Dirigeant;0\n", False),
        ("Blin;Luc;Enfant;90\nBlin;Eve;Enfant;\n", None),
        (PARTNERS.replace("Couple", "2 personnes"), None),
        ("Blin;Luc;Famille;\nBlin;Eve;Famille;\n", None),
    ],
)
def test_who_pays_a_rate_is_proposed_only_if_its_name_and_its_amounts_agree(
    app: Application, lines: str, is_per_household: bool | None
) -> None:
    questions = {question.name: question.is_per_household for question in preview(app, lines).rate_questions}
    assert questions.pop("Individuel") is False
    assert list(questions.values()) == [is_per_household]


@pytest.mark.parametrize(("title", "asked"), [("Tom Faure", 785), ("Nobody", 1095)])
def test_user_is_asked_who_shares_the_household_rate_of_a_line_without_an_amount(
    app: Application, title: str, asked: int
) -> None:
    (question,) = preview(app, NAMESAKES + PARTNERS, ImportAnswers(rates=RATES)).value_questions
    assert "Zoé Petit" in question.text
    keys = {choice.title: choice.key for choice in question.choices}
    assert list(keys) == ["Tom Faure", "Luc Blin", "Nobody"]

    report = preview(app, NAMESAKES + PARTNERS, ImportAnswers(rates=RATES, values={question.key: keys[title]}))
    assert report.totals is not None
    assert report.totals.asked == asked
    assert report.value_questions == (question,)


def test_partner_who_owes_nothing_does_not_explain_a_lower_total_row(app: Application) -> None:
    report = preview(app, NAMESAKES + "Sol;Léa;Individuel;\nTOTAL;;;475\n", ImportAnswers(rates=RATES))
    assert "Léa Sol" in report.total_warning
    assert "Eve Blin" not in report.total_warning
