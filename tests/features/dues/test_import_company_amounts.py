"""Test that the amounts due on a list of companies are requested, paid or not, and with or without a scale."""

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
from secretariat.features.member_import.rate_matching import UnknownRatesError
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer
from tests.helpers import member_imports
from tests.helpers.dues_sheets import format_dues

NAMES = ("Raison sociale", "Alto Bois", "Brio Vins", "Cap Métal")
AMOUNTS = "Montant dû;Payé|400;400|800;|1200;200"


def create_cluster(app: Application, *, has_scale: bool = True) -> None:
    app.store.clock = FixedClock(datetime(2026, 3, 8, 10, tzinfo=UTC))
    rates = (Rate(name="Entreprise", amount=Decimal(1000)),) if has_scale else ()
    InitialSetup(CreateAssociation(name="Pôle", member_kind=MemberKind.ORGANISATIONS), rates).perform(app)


def import_list(app: Application, folder: Path, cells: str, *, title: str = "", **options) -> ImportReport:
    """Import ``NAMES``, each followed by its part of ``cells``."""
    path = folder / "liste.csv"
    lines = [f"{name};{line}" for name, line in zip(NAMES, cells.split("|"), strict=True)]
    path.write_text("\n".join((title, *lines)).strip(), encoding="utf-8")
    return member_imports.import_file(app, path, **{"records_dues": True, **options})


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        (AMOUNTS, "400/400 800/0 1200/200"),
        ("Montant dû;Reste à payer|400;0|800;800|1200;1000", "400/400 800/0 1200/200"),
        ("Montant dû|400|800|1200", "400/0 800/0 1200/0"),
    ],
)
def test_company_that_has_not_paid_owes_its_listed_amount(app, tmp_path, cells, expected):
    create_cluster(app)
    assert import_list(app, tmp_path, cells).new_fields == ()
    assert format_dues(app) == expected

    assert import_list(app, tmp_path, cells).to_change == 0
    assert format_dues(app) == expected


@pytest.mark.parametrize(
    ("cells", "options"), [("Ville|Albi|Pau|Dax", {}), (AMOUNTS, {"records_dues": False})], ids=["contacts", "no dues"]
)
def test_list_that_is_read_without_amounts_requests_nothing(app, tmp_path, cells, options):
    create_cluster(app)
    import_list(app, tmp_path, cells, **options)
    assert format_dues(app) == ""


def test_amounts_under_the_title_of_another_year_request_nothing(app, tmp_path):
    create_cluster(app)
    import_list(app, tmp_path, "Montant dû;Ville|400;Albi|800;Pau|1200;Dax", title="Adhérents 2024")
    assert format_dues(app) == ""


@pytest.mark.parametrize("are_known", [False, True])
def test_association_without_a_scale_is_asked_its_price_and_gets_the_listed_amounts(app, tmp_path, are_known):
    create_cluster(app, has_scale=False)
    if are_known:
        import_list(app, tmp_path, "Ville|Albi|Pau|Dax")

    with pytest.raises(UnknownRatesError, match="Adhérent"):
        import_list(app, tmp_path, AMOUNTS)

    rates = {"Adhérent": RateAnswer(name="Adhérent", amount=Decimal(800))}
    report = import_list(app, tmp_path, AMOUNTS, answers=ImportAnswers(rates=rates, paid_on=date(2026, 2, 1)))
    assert format_dues(app) == "400/400 800/0 1200/200"
    assert (report.left_out, report.new_fields) == ((), ())
    assert {row.category for row in app.overview.rows()} == {"Adhérent"}


def test_payments_that_no_season_can_take_make_the_import_partial(app, tmp_path):
    create_cluster(app, has_scale=False)
    assert import_list(app, tmp_path, "Montant payé|400||200").count_left_out() == 2
