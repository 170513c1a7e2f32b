"""Test that the companies of an imported list get the rates that it names, and their dues."""

from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.errors import UnchosenRateError
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from secretariat.features.members.fields.existing_member_values import load_existing_members
from secretariat.features.members.rules.sizes import SizeMeasure
from tests.helpers import member_imports

RATES = (Rate(name="Entreprise", amount=Decimal(160)), Rate(name="Créateur", amount=Decimal(80)))


@pytest.fixture(autouse=True)
def _cluster(app: Application) -> None:
    app.store.clock = FixedClock(datetime(2026, 12, 8, 10, tzinfo=UTC))
    InitialSetup(CreateAssociation(name="Club des entreprises", member_kind=MemberKind.ORGANISATIONS), RATES).perform(
        app
    )


def import_list(app: Application, folder: Path, *lines: str, year: int | None = None) -> ImportReport:
    path = folder / "liste.csv"
    path.write_text("\n".join(lines), encoding="utf-8")
    return member_imports.import_file(app, path, answers=ImportAnswers(year=year), records_dues=True)


def list_rates(app: Application) -> list[str]:
    return [row.category for row in app.overview.rows()]


@pytest.mark.parametrize(
    "header",
    ["Tarif", "Tarif 2026", "Formule", "Type d'adhésion", "Barème", "Cotisation", "Profil", "Type", "Type d'adhérent",
     "Statut", "Type d'entreprise"],
)  # fmt: skip
def test_a_column_of_rate_names_gives_the_rates_under_any_header(app: Application, tmp_path: Path, header: str) -> None:
    lines = ["Alto Bois;Entreprise", "Brio Vins;Créateur", "Cap Métal;Entreprise", "Delta Froid;Entreprise"]
    report = import_list(app, tmp_path, f"Raison sociale;{header}", *lines, "Éco Print;Entreprise")

    assert list_rates(app) == ["Entreprise", "Créateur", "Entreprise", "Entreprise", "Entreprise"]
    assert not report.new_fields


def test_a_rate_written_with_its_price_creates_no_category(app: Application, tmp_path: Path) -> None:
    import_list(app, tmp_path, "Raison sociale;Tarif", "Alto Bois;Tarif entreprise", "Brio Vins;Créateur (80 €)")
    assert list_rates(app) == ["Entreprise", "Créateur"]


def test_a_column_of_rates_wins_over_categories_that_are_no_rates(app: Application, tmp_path: Path) -> None:
    lines = ["Alto Bois;Industrie;Entreprise", "Brio Vins;Commerce;Créateur"]
    report = import_list(app, tmp_path, "Raison sociale;Catégorie;Tarif", *lines)

    assert list_rates(app) == ["Entreprise", "Créateur"]
    assert report.new_fields == ("Catégorie",)


def test_a_column_that_seldom_names_a_rate_stays_information(app: Application, tmp_path: Path) -> None:
    lines = ["Alto Bois;Salon", "Brio Vins;Créateur", "Cap Métal;Presse"]
    assert import_list(app, tmp_path, "Raison sociale;Origine", *lines).new_fields == ("Origine",)


@pytest.mark.parametrize(
    "lines",
    [
        ("Raison sociale;Ville", "Alto Bois;Saumur", "Brio Vins;Angers"),
        ("Raison sociale;Catégorie", "Alto Bois;", "Brio Vins;", "Cap Métal;Créateur"),
    ],
)
def test_companies_without_a_rate_raise_one_question(app: Application, tmp_path: Path, lines: tuple[str, ...]) -> None:
    source = app.imports.read_source("\n".join(lines).encode())
    with pytest.raises(UnchosenRateError):
        app.imports.run(ImportMembers(source=source, mapping=source.mapping))

    question = app.imports.preview(source).default_rate_question
    assert question is not None
    assert (question.count, question.choices, question.answer) == (2, tuple(rate.name for rate in RATES), None)


def test_a_list_for_a_named_season_enrols_those_who_have_not_paid(app: Application, tmp_path: Path) -> None:
    lines = ["Alto Bois;Entreprise;160;10/02/2026", "Brio Vins;Créateur;;"]
    report = import_list(app, tmp_path, "Raison sociale;Catégorie;Montant payé;Date de paiement", *lines, year=2026)

    assert report.totals is not None
    assert (report.totals.asked, report.totals.received, report.totals.late_count) == (240, 160, 0)


def test_last_years_list_keeps_the_headcount_and_the_contacts_of_this_year(app: Application, tmp_path: Path) -> None:
    header = "Raison sociale;Tarif;Effectif;Nom;Prénom"
    app.store.clock = FixedClock(datetime(2027, 3, 8, 10, tzinfo=UTC))
    import_list(app, tmp_path, header, "Alto Bois;Entreprise;12;Roux;Léa", year=2027)

    import_list(app, tmp_path, header, "Alto Bois;Créateur;5;Blanc;Bruno", year=2026)

    with app.store.read() as unit:
        (member,) = load_existing_members(unit.session, None, app.today).values()
    assert (member.values["category"], member.values["headcount"]) == ("Entreprise", 12)
    assert member.sizes[SizeMeasure.HEADCOUNT][date(2026, 1, 1)] == 5
    assert [contact.name for contact in member.contacts] == ["Léa Roux"]
