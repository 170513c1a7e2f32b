"""Test importing a club's list from the command line."""

import json
import re
from contextlib import closing
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.member_kind import MemberKind
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.rules.invoice_tax import Taxation
from tests.helpers.cli.runner import Run
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list

pytestmark = pytest.mark.release

PAHEKO = Path(__file__).parents[1] / "data/paheko"
LIST = """Nom;Prénom;Adresse;CP;Tarif;Payé
BARBIER;Paul;4 impasse du Moulin;35830;couple;65
BARBIER;Monique;4 impasse du Moulin;35830;couple;
GARNIER;Luc;9 square du Berry;35000;réduit;oui
"""
SIBLINGS = """Numéro;Nom;Prénom;Adresse;CP;Tarif
1;MOREL;Lucie;4 impasse du Moulin;35830;Compétition
2;MOREL;Arthur;4 impasse du Moulin;35830;Jeune
"""


def test_import_asks_about_an_unknown_rate_then_makes_the_families(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    source = tmp_path / "liste.csv"
    source.write_text(LIST, encoding="utf-8")
    run("new", file, "--name", "Chorale", "--members", "persons", "--rate", "Couple=65/household")
    command = ("--db", file, "members", "import", source)

    # The file has no rate « réduit ».
    refused = run(*command)
    assert refused.code == 1
    assert "réduit" in refused.err
    assert "--rate" in refused.err

    # Kept apart, the couple would owe two dues.
    apart = run(*command, "--rate", "Réduit=25", "--dry-run", "--no-family", "2")
    assert "Monique" not in apart.out
    assert "155,00" in apart.out

    first = run(*command, "--rate", "Réduit=25")
    assert "Monique" in first.out
    assert "--paid-on" in first.out
    assert "BARBIER" not in run("--db", file, "debts").out
    payments = json.loads(run("--db", file, "payments", "list", "--json").out)
    assert sorted(Decimal(payment["amount"]) for payment in payments) == [25, 65]


def _prepare_choir_import(run: Run, source: Path) -> tuple[tuple[object, ...], tuple[object, ...]]:
    """Create a choir beside ``source``; return the options that open it, and the command that imports ``source``."""
    file = source.with_name("club.secretariat")
    run("new", file, "--name", "Chorale", "--members", "persons", "--rate", "Adulte=60")
    database = ("--db", file)
    return database, (*database, "members", "import", source)


def test_import_of_another_amount_keeps_a_paid_due_but_applies_to_the_next_season(run: Run, tmp_path: Path) -> None:
    source = tmp_path / "liste.csv"
    database, command = _prepare_choir_import(run, source)

    # The first import needs the price of the activity, and names its season.
    source.write_text("Nom;Prénom;Activités;Montant dû;Payé\nRoux;Léa;Piano;189;189\n", encoding="utf-8")
    assert "--activity" in run(*command).err
    first = run(*command, "--activity", "Piano=150")
    assert first.code == 0
    next_year = re.findall(r"concerne la saison \d+-(\d+)", first.out)[0]

    # The due is paid, so another amount may be kept for the next season.
    source.write_text("Nom;Prénom;Montant dû\nRoux;Léa;200\n", encoding="utf-8")
    reimported = run(*command, "--no-change-dues")
    assert reimported.code == 0
    assert "reste à 189,00" in reimported.err
    assert "200,00" in reimported.err

    assert run(*command, "--year", next_year).code == 0
    assert "200,00" in run(*database, "dues", "list", "--year", next_year).out


def test_import_that_leaves_out_a_line_saves_the_others_and_exits_with_3(run: Run, tmp_path: Path) -> None:
    source = tmp_path / "liste.csv"
    database, command = _prepare_choir_import(run, source)

    source.write_text("Nom;Prénom;E-mail\n;;seul@example.org\nBlanc;Luc;luc@example.org\n", encoding="utf-8")
    assert run(*command).code == 3
    assert "Blanc" in run(*database, "members", "list").out


def test_open_column_is_listed_by_a_dry_run_and_saves_nothing_even_with_yes(run: Run, tmp_path: Path) -> None:
    source = tmp_path / "liste.csv"
    database, command = _prepare_choir_import(run, source)
    source.write_text("Nom;Prénom;Montant\nRoux;Léa;40\n", encoding="utf-8")

    preview = run(*command, "--dry-run")
    assert (preview.code, "--figure" in preview.err, "Inscriptions 20" in preview.out) == (0, True, True)
    assert run("--yes", *command).code == 1
    assert "Roux" not in run(*database, "members", "list").out

    assert run(*command, "--figure", "Montant=payment").code == 0
    assert "20,00" in run(*database, "debts").out


def test_yes_takes_the_proposed_kind_and_price_but_lowers_no_due(run: Run, tmp_path: Path) -> None:
    source = tmp_path / "liste.csv"
    database, command = _prepare_choir_import(run, source)
    source.write_text("Nom;Prénom;Tarif;Montant dû\nRoux;Léa;Soliste;90\n", encoding="utf-8")
    assert run("--yes", *command).code == 0

    source.write_text("Nom;Prénom;Montant dû\nRoux;Léa;70\n", encoding="utf-8")
    unanswered = run("--yes", *command)
    assert (unanswered.code, "--lower-dues" in unanswered.err) == (3, True)
    assert "90,00" in run(*database, "debts").out
    assert run(*command, "--lower-dues").code == 0

    source.write_text("Date;Nom;Prénom;Montant;Mode\n12/09/2026;Roux;Léa;45;Chèque\n", encoding="utf-8")
    assert "--kind" in run(*command).err
    assert run("--yes", *command).code == 0
    assert "25,00" in run(*database, "debts").out


@pytest.mark.parametrize(("option", "is_changed"), [("--change-dues", True), ("--no-change-dues", False)])
def test_a_list_that_changes_a_paid_due_is_imported_only_with_an_answer(
    run: Run, tmp_path: Path, option: str, is_changed: bool
) -> None:
    database = _create_club(run, tmp_path)
    source = tmp_path / "liste.csv"
    command = (*database, "members", "import", source)
    source.write_text("Nom;Prénom;Tarif\nRoux;Léa;Jeune\n", encoding="utf-8")
    run(*command)
    run(*database, "dues", "pay", "0001", "50", "--method", "cash")
    source.write_text("Nom;Prénom;Tarif\nRoux;Léa;Adulte\nBrun;Max;Jeune\n", encoding="utf-8")

    unanswered = run("--yes", *command)
    assert (unanswered.code, option in unanswered.err) == (1, True)
    assert "Brun" not in run(*database, "members", "list").out

    assert run(*command, option).code == 0
    assert ("Roux" in run(*database, "debts").out) is is_changed


def test_question_of_a_form_is_listed_with_the_option_that_answers_it(run: Run, tmp_path: Path) -> None:
    database = _create_club(run, tmp_path)
    source = tmp_path / "liste.csv"
    command = (*database, "members", "import", source)
    source.write_text("Nom;Prénom;Tarif\nRoux;Léa;Jeune\n", encoding="utf-8")
    run(*command)
    run(*database, "dues", "pay", "0001", "50", "--method", "cash")
    order = SampleOrder(1, date(2026, 12, 20), "Léa Roux", [OrderedMember("Léa Roux", "Adulte", 80)])
    source.write_bytes(build_members_list(order))

    assert "--alternative 1" in run(*command, "--dry-run").err
    assert run(*command, "--alternative", "2").code == 1
    assert run(*command, "--alternative", "1", "--no-instalments").code == 0
    assert "80,00\u00a0€ attendus" in run(*database, "dues", "list").out


def _create_club(run: Run, folder: Path) -> tuple[str, Path]:
    file = folder / "club.secretariat"
    run("new", file, "--name", "Club", "--members", "persons", "--rate", "Adulte=80", "--rate", "Jeune=50")
    return "--db", file


def test_import_previews_the_dues_and_leaves_a_debt_only_to_those_named_as_owing(run: Run, tmp_path: Path) -> None:
    database = _create_club(run, tmp_path)
    command = (*database, "members", "import", PAHEKO / "paheko-members.csv", "--default-rate", "Adulte")

    preview = run(*command, "--dry-run")
    assert "62 adhérents · 4 960,00 € demandés" in " ".join(preview.out.split())
    assert "pas de responsable" not in preview.err

    # A name that is not in the list is refused.
    assert run(*command, "--owing", "Inconnu").code == 1

    assert run(*command, "--owing", "barre paul").code == 0
    debts = run(*database, "debts").out
    assert "Barré" in debts
    assert "Arnaud" not in debts


def test_import_asks_once_for_the_rates_of_a_past_season(run: Run, tmp_path: Path) -> None:
    database = _create_club(run, tmp_path)
    command = (*database, "members", "import", PAHEKO / "paheko-season-2025.csv", "--year", "2025")

    (question,) = run(*command).err.splitlines()
    assert "tarifs 2025-2026 (Adulte, Jeune)" in question

    answered = run(*command, "--rate", "Adulte=75", "--rate", "Jeune=45", "--paid-on", "15/10/2025")
    assert "60 adhérents · 4 260,00 € demandés · 4 260,00 € reçus" in " ".join(answered.out.split())
    assert "80,00" in run(*database, "dues", "rates").out


def test_paheko_lists_are_imported_with_their_debts_and_member_numbers(run: Run, tmp_path: Path) -> None:
    database = _create_club(run, tmp_path)
    # The sample has no list of the rate « Jeune », so the season's list stands in for it.
    for name in ("paheko-rate-adulte-2026.csv", "paheko-season-2026.csv"):
        run(*database, "members", "import", PAHEKO / name)
    run(*database, "members", "import", PAHEKO / "paheko-members.csv", "--settled", "--default-rate", "Adulte")

    debts = run(*database, "debts").out
    assert debts.count("En retard") == 14
    assert "980,00" in debts
    assert re.search(r"38\s+Arnaud", run(*database, "members", "list").out)


def test_opening_a_season_names_the_imported_discounts_and_keeps_those_that_are_not_ended(
    run: Run, tmp_path: Path
) -> None:
    source = tmp_path / "liste.csv"
    database, command = _prepare_choir_import(run, source)
    source.write_text("Nom;Prénom;Tarif;Montant dû\nRoux;Léa;Adulte;50\nBlanc;Bruno;Adulte;30\n", encoding="utf-8")
    run(*command)

    opening = (*database, "dues", "rates", "Adulte=70", "--year", "2027", "--end-discount", "0002")
    opened = run(*opening)
    assert "La réduction de Léa Roux est reconduite" in opened.err
    assert "La réduction de Bruno Blanc prend fin" in opened.err
    assert "déjà ouverte" in run(*opening).err

    enrolled = run(*database, "dues", "enrol", "--year", "2027", "0001", "0002")
    assert sorted(re.findall(r"(\d+),00", enrolled.out)) == ["60", "70"]


def test_new_takes_a_family_discount_that_the_rates_show_and_change(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    run("new", file, "--name", "Club", "--members", "persons", "--rate", "Jeune=50", "--family-discount", "10%,25%")
    rates = ("--db", file, "dues", "rates")

    assert "10 % de moins pour la deuxième inscription et 25 %" in " ".join(run(*rates).out.split())
    assert "20,00 € de moins à partir de la deuxième" in " ".join(run(*rates, "--family-discount", "20").out.split())
    assert "Réduction famille" not in run(*rates, "--family-discount", "0").out


@pytest.mark.parametrize(("first", "second"), [("1", "2"), ("2", "1")])
def test_one_payment_renews_siblings_with_their_discount(run: Run, tmp_path: Path, first: str, second: str) -> None:
    file = tmp_path / "club.secretariat"
    source = tmp_path / "liste.csv"
    source.write_text(SIBLINGS, encoding="utf-8")
    rates = ("--rate", "Jeune=150", "--rate", "Compétition=200", "--family-discount", "20")
    run("new", file, "--name", "Club", "--members", "persons", *rates)
    run("--db", file, "members", "import", source)

    paid = run("--db", file, "dues", "pay", first, "330", "--year", "2027", "--for", first, "--for", second)

    assert paid.code == 0, paid.err
    assert re.search(r"2027.*330,00", paid.out)


@pytest.mark.parametrize("child", ["1", "2"])
def test_a_familys_total_paid_for_one_child_renews_both_after_a_question(run: Run, tmp_path: Path, child: str) -> None:
    file = tmp_path / "club.secretariat"
    source = tmp_path / "liste.csv"
    source.write_text(SIBLINGS, encoding="utf-8")
    rates = ("--rate", "Jeune=150", "--rate", "Compétition=200", "--family-discount", "20")
    run("new", file, "--name", "Club", "--members", "persons", *rates)
    run("--db", file, "members", "import", source)
    command = ("--db", file, "dues", "pay", child, "330", "--year", "2027")

    asked = run(*command)
    assert asked.code
    assert "Arthur MOREL et Lucie MOREL".casefold() in asked.err.casefold()
    assert re.search(r"2027.*330,00", run("--yes", *command).out)


@pytest.mark.parametrize(
    ("members", "discount"), [("persons", "150%"), ("persons", "5,10,15"), ("persons", "20,"), ("organisations", "20")]
)
def test_new_refuses_an_impossible_family_discount(run: Run, tmp_path: Path, members: str, discount: str) -> None:
    file = tmp_path / "club.secretariat"

    assert run("new", file, "--name", "Club", "--members", members, "--family-discount", discount).code == 1
    assert not file.exists()


def test_newcomers_without_a_rate_are_not_imported_until_one_is_chosen(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    source = tmp_path / "liste.csv"
    source.write_text("Nom;Prénom;Tarif\nROY;Anne;Adulte\nSOL;Tom;\n", encoding="utf-8")
    run("new", file, "--name", "Chorale", "--members", "persons", "--rate", "Adulte=60", "--rate", "Enfant=40")
    command = ("--db", file, "members", "import", source)

    for options in ((), ("--default-rate", "Senior")):
        refused = run("--yes", *command, *options)
        assert refused.code == 1
        assert "--default-rate" in refused.err
        assert "Enfant" in refused.err

    assert "100,00" in run(*command, "--default-rate", "enfant").out
    assert run(*command).code == 0  # a known member keeps her rate


@pytest.mark.parametrize(("tax", "debt"), [("included", "400,00"), ("excluded", "480,00")])
def test_amounts_that_may_be_before_tax_are_imported_only_with_an_answer(
    run: Run, tmp_path: Path, tax: str, debt: str
) -> None:
    file = tmp_path / "pole.secretariat"
    with closing(bootstrap.new_association(file, Settings(actor="Marie"))) as app:
        association = CreateAssociation(name="Pôle", member_kind=MemberKind.ORGANISATIONS)
        InitialSetup(association, (Rate(name="PME", amount=Decimal(1200)),), taxation=Taxation.VAT).perform(app)
    source = tmp_path / "liste.csv"
    source.write_text("Raison sociale;Montant dû\nAlto Bois;400\n", encoding="utf-8")
    command = ("--db", file, "members", "import", source, "--year", "2026")

    unanswered = run(*command)
    assert (unanswered.code, "--tax" in unanswered.err) == (1, True)
    assert run(*command, "--tax", tax).code == 0
    assert debt in run("--db", file, "debts").out
