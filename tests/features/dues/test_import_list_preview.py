"""Test what the preview says of a list's kind, season, columns and lines, and that it asks nothing that is clear."""

import pytest

from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.list_kinds import ListKind
from tests.helpers import member_imports
from tests.helpers.dues_sheets import create_school, format_dues

INSTALMENTS = (
    "Date;Nom;Prénom;Montant payé;Banque;Échéance",
    "02/09/2026;Roy;Anne;20;CA;1/2",
    "04/09/2026;Roy;Anne;30;CA;2/2",
    "03/09/2026;Blin;Luc;40;LBP;1/1",
)


@pytest.fixture
def import_lines(app, tmp_path):
    """Return a function that imports lines into a school where two members owe 60 and 40."""

    def import_lines(*lines, dry_run=False):
        path = tmp_path / "liste.csv"
        path.write_text("\n".join(lines), encoding="utf-8")
        return member_imports.import_file(app, path, dry_run=dry_run)

    create_school(app)
    import_lines("Nom;Prénom;Tarif;E-mail", "Roy;Anne;Adulte;roy@example.org", "Blin;Luc;Enfant;blin@example.org")
    return import_lines


def test_each_instalment_shows_as_a_payment_of_its_own(app, import_lines):
    report = import_lines(*INSTALMENTS)

    assert format_dues(app) == "60/50 40/40"
    assert (report.doubtful, report.new_fields, report.payments.count) == (0, (), 3)
    for line, amount in zip(report.lines, ("20,00", "30,00", "40,00"), strict=True):
        (difference,) = line.differences
        assert line.is_payment
        assert amount in difference.after


def test_instalments_that_are_recorded_show_no_change(import_lines):
    import_lines(*INSTALMENTS)
    assert import_lines(*INSTALMENTS).unchanged == 3


def test_dated_cheques_are_a_list_of_payments(app, import_lines):
    report = import_lines("Nom;Prénom;Montant du chèque;Reçu le", "Roy;Anne;20;02/09/2026", "Blin;Luc;40;03/09/2026")
    assert (report.kind, format_dues(app)) == (ListKind.PAYMENTS, "60/20 40/40")


def test_balance_of_members_with_rates_needs_no_question(app, import_lines):
    import_lines("Nom;Prénom;Reste dû", "Roy;Anne;45 €")
    assert format_dues(app) == "60/15 40/0"


def test_only_price_of_the_season_is_shown_as_the_amount_due(import_lines):
    lines = ("Nom;Prénom;Cotis 25-26;Cotis 26-27;Payé 26-27", "Roy;Anne;55;60;20", "Blin;Luc;35;40;")
    earlier, current, _paid = import_lines(*lines, dry_run=True).figure_columns

    assert current.meaning == ColumnRole.AMOUNT_DUE
    assert "another season" in next(meaning.title for meaning in earlier.meanings if meaning.key == earlier.meaning)


@pytest.mark.parametrize(
    ("title", "is_asked"), [("Judo - saison 2026/2027", False), ("Judo 2026", True), ("Judo 2025-2026", True)]
)
def test_season_is_not_asked_if_the_title_names_the_running_one(import_lines, title, is_asked):
    lines = (title, "Nom;Prénom;Tarif;E-mail", "Roy;Anne;Adulte;anne@example.org", "Blin;Luc;Enfant;blin@example.org")
    assert bool(import_lines(*lines, dry_run=True).season.choices) is is_asked
