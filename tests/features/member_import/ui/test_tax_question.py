"""Test the question whether the amounts of a list include the tax."""

from decimal import Decimal

from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.member_import.ui.season_questions import ImportSeasonQuestions
from secretariat.ui.theme import Theme


def test_import_waits_for_the_tax_and_keeps_the_answer(qtbot: QtBot, app_theme: Theme, app: Application) -> None:
    association = CreateAssociation(name="Pôle", member_kind=MemberKind.ORGANISATIONS)
    InitialSetup(association, (Rate(name="Entreprise", amount=Decimal(1200)),), taxation=Taxation.VAT).perform(app)
    source = app.imports.read_source("Société;Montant dû\nAlto Bois;1000\nBrio Vins;1000\n".encode())
    panel = ImportSeasonQuestions()
    qtbot.addWidget(panel)
    panel.show_questions(app.imports.preview(source, answers=ImportAnswers(year=app.today.year)))
    panel.kind.answer.setCurrentIndex(1)
    assert "TTC" in panel.focus_problem()

    panel.tax.answer.set_value("excluded")
    report = app.imports.preview(source, answers=ImportAnswers(year=app.today.year, tax=panel.tax_answer))
    panel.show_questions(report)

    assert not panel.focus_problem()
    assert report.totals.asked == 2400
