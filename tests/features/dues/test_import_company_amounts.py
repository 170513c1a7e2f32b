"""Test that the amounts due on a list of companies are requested, paid or not, and with or without a scale."""

from datetime import UTC, date, datetime, time
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.commands import CallDues
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.list_kinds import ListedTax
from secretariat.features.member_import.rate_matching import UnknownRatesError
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer
from secretariat.features.members.models import Contact, Membership
from secretariat.features.members.mutations.contacts import end_contact
from secretariat.features.members.queries.member_emails import MemberEmailResolver
from secretariat.features.members.rules.members import ContactRoleKind
from tests.helpers import member_imports
from tests.helpers.dues_sheets import format_dues

NAMES = ("Raison sociale", "Alto Bois", "Brio Vins", "Cap Métal")
AMOUNTS = "Montant dû;Payé|400;400|800;|1200;200"


def create_cluster(app: Application, *, has_scale: bool = True, taxation: Taxation | None = None) -> None:
    app.store.clock = FixedClock(datetime(2026, 3, 8, 10, tzinfo=UTC))
    price = Decimal(1200 if taxation else 1000)
    rates = (Rate(name="Entreprise", amount=price),) if has_scale else ()
    association = CreateAssociation(name="Pôle", member_kind=MemberKind.ORGANISATIONS)
    InitialSetup(association, rates, taxation=taxation).perform(app)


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


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("Cotisation HT;Payé|500;oui|1000;non|2 x 400;oui", "600/600 1200/0 960/960"),
        ("Cotisation H.T.;Payé TTC|500;600|1000;|800;100", "600/600 1200/0 960/100"),
        ("Cotisation HT;Payé le|1000;02/02/2026|1000;03/02/2026|1000;04/02/2026", "1200/1200 1200/1200 1200/1200"),
        ("Total TTC;Payé|1200;1000|1200;|1200;1000", "1200/1000 1200/0 1200/1000"),
        ("Total TTC;Payé|1000;oui|1000;non|1000;oui", "1000/1000 1000/0 1000/1000"),
        ("Montant HT;TVA;Total TTC;Payé|500;100;600;oui|1000;200;1200;non|800;160;960;oui", "600/600 1200/0 960/960"),
    ],
)
def test_amounts_listed_before_tax_get_the_tax_of_the_scale(app, tmp_path, cells, expected):
    create_cluster(app, taxation=Taxation.VAT)
    import_list(app, tmp_path, cells)
    assert format_dues(app) == expected

    import_list(app, tmp_path, cells)
    assert format_dues(app) == expected


@pytest.mark.parametrize("cells", ["Montant dû|1000|1000|1000", "Montant dû|900|700|500", "Montant payé|1000|1000|"])
def test_amounts_whose_title_does_not_tell_their_tax_wait_for_the_answer(app, tmp_path, cells):
    create_cluster(app, taxation=Taxation.VAT)
    with pytest.raises(UserError, match="hors taxes"):
        import_list(app, tmp_path, cells)
    assert not app.overview.rows()
    assert import_list(app, tmp_path, cells, dry_run=True).totals is None


@pytest.mark.parametrize(
    ("cells", "tax", "expected"),
    [
        ("Montant dû;Payé|1000;1000|1000;|1000;1000", "excluded", "1200/1200 1200/0 1200/1200"),
        ("Montant dû;Payé|1000;1000|1000;|1000;1000", "included", "1000/1000 1000/0 1000/1000"),
        ("Montant dû;Payé|1200;1000|1200;|1200;1000", "included", "1200/1000 1200/0 1200/1000"),
        ("Montant dû;Payé|1000;1200|1000;|1000;1000", "only-in-payments", "1200/1200 1200/0 1200/1000"),
        ("Cotisation HT;Payé|500;500|700;|800;100", "excluded", "600/600 840/0 960/120"),
    ],
)
def test_answer_says_which_amounts_get_the_tax(app, tmp_path, cells, tax, expected):
    create_cluster(app, taxation=Taxation.VAT)
    for _attempt in range(2):
        import_list(app, tmp_path, cells, answers=ImportAnswers(tax=ListedTax(tax)))
        assert format_dues(app) == expected


def test_total_row_before_tax_agrees_with_the_dues_despite_rounding(app, tmp_path):
    create_cluster(app, taxation=Taxation.VAT_OVERSEAS)
    report = import_list(app, tmp_path, "Cotisation HT;Payé|175;oui|175;non|175;oui\nTOTAL;525;")
    assert report.total_warning == ""
    assert any("Cotisation HT" in note and "8,5" in note for note in report.notes)


def test_remark_in_place_of_a_payment_date_does_not_make_the_amounts_payments(app, tmp_path):
    create_cluster(app)
    path = tmp_path / "liste.csv"
    path.write_text("Société;Cotisation;Payé le\nAlto;1000;02/02/2026\nBrio;1000;relancé\nCap;1000;03/02/2026", "utf-8")
    source = app.imports.read_source(path)
    assert source.mapping.roles == {2: ColumnRole.PAID_MARK}
    assert source.mapping.asked == {1}


@pytest.mark.parametrize(
    ("contact", "expected"), [("Max Moulin;Directeur", "Max Moulin"), ("Max Moulin;Comptable", "Anne Roy")]
)
def test_list_of_enrolments_replaces_the_representative_that_an_earlier_list_named(app, tmp_path, contact, expected):
    create_cluster(app)
    cells = "Contact;Fonction;Montant dû|{};1000|Léa Brun;;1000|Tom Abel;;1000"
    import_list(app, tmp_path, cells.format("Anne Roy;Directrice"))
    import_list(app, tmp_path, cells.format(contact))

    party_id = next(row.id for row in app.overview.rows() if row.name == "Alto Bois")
    contacts = app.members.member(party_id).contacts
    assert [row.name for row in contacts if ContactRoleKind.REPRESENTATIVE in row.roles] == [expected]


CONTACT_TITLES = "Contact 1;E-mail contact 1;Contact 2;E-mail contact 2;Montant dû"
CONTACT_CELLS = CONTACT_TITLES + "|{};1000|Léa Brun;;;;1000|Tom Abel;;;;1000"


@pytest.mark.parametrize("has_left", [False, True])
@pytest.mark.parametrize("contacts", ["Max Moulin;max@alto.example;;", ";;Max Moulin;max@alto.example"])
def test_contact_whom_the_next_list_keeps_replaces_the_representative_that_it_drops(app, tmp_path, contacts, has_left):
    create_cluster(app)
    import_list(app, tmp_path, CONTACT_CELLS.format("Anne Roy;anne@alto.example;Max Moulin;max@alto.example"))
    party_id = next(row.id for row in app.overview.rows() if row.name == "Alto Bois")
    app.store.clock = FixedClock(datetime(2026, 12, 14, 10, tzinfo=UTC))
    if has_left:
        with app.store.write("Contact") as unit:
            end_contact(unit, unit.get(Contact, app.members.member(party_id).contacts[0].id), date(2026, 6, 1))

    import_list(app, tmp_path, CONTACT_CELLS.format(contacts), answers=ImportAnswers(year=2027))

    people = app.members.member(party_id).contacts
    assert [row.name for row in people if ContactRoleKind.REPRESENTATIVE in row.roles] == ["Max Moulin"]
    with app.store.read() as unit:
        assert MemberEmailResolver(unit.session, app.today).get_organisation_email(party_id, "") == "max@alto.example"


@pytest.mark.parametrize("imported_on", [date(2026, 12, 14), date(2027, 2, 1)])
def test_newcomer_on_next_years_list_was_no_member_the_year_before(app, tmp_path, imported_on):
    create_cluster(app)
    import_list(app, tmp_path, "Montant dû|1000|1000|1000")
    app.store.clock = FixedClock(datetime(2026, 3, 9, 10, tzinfo=UTC))
    draft = app.dues.campaign_draft(2026)
    path = tmp_path / "suivante.csv"
    path.write_text("Société;Montant dû;Payé;Payé le\nAlto Bois;1000;;\nZéphyr;500;500;03/12/2026", "utf-8")
    if imported_on.year == 2027:
        path.with_name("tardif.csv").write_text("Société;Ville\nDelta Son;Pau", "utf-8")
        member_imports.import_file(app, path.with_name("tardif.csv"))
        dates = {key: getattr(draft, key) for key in ("starts_on", "ends_on", "called_on", "due_on")}
        app.dues.call_dues(CallDues(year=2026, scale_id=draft.scale_id, **dates))

    app.store.clock = FixedClock(datetime.combine(imported_on, time(10), UTC))
    report = member_imports.import_file(app, path, records_dues=True, answers=ImportAnswers(year=2027))

    assert (report.totals.asked, report.totals.received) == (1500, 500)
    with app.store.read() as unit:
        dates = unit.session.scalars(select(Membership.joined_on).order_by(Membership.id)).all()
    assert dates[-1] == date(2027, 1, 1)
    assert not any(dates[:3])


def test_column_before_tax_is_refused_while_the_scale_has_no_tax(app, tmp_path):
    create_cluster(app)
    with pytest.raises(UserError, match=r"Cotisation HT.*hors taxes"):
        import_list(app, tmp_path, "Cotisation HT;Payé|1000;oui|1000;non|1000;oui")
    assert not app.overview.rows()

    import_list(app, tmp_path, "Montant HT;TVA;Total TTC;Payé|500;100;600;oui|1000;200;1200;non|800;160;960;oui")
    assert format_dues(app) == "600/600 1200/0 960/960"


@pytest.mark.parametrize("is_first_known", [False, True])
def test_sister_companies_with_one_contact_are_both_imported(app, tmp_path, is_first_known):
    create_cluster(app)
    lines = [
        "Société;Prénom;Nom;Mail",
        "Loire Bois;Luc;Lemaire;luc@loire.example",
        "Loire Pose;Luc;Lemaire;luc@loire.example",
    ]
    path = tmp_path / "liste.csv"
    for count in (2, 3) if is_first_known else (3,):
        path.write_text("\n".join(lines[:count]), "utf-8")
        member_imports.import_file(app, path, takes_doubtful=False)
    assert [row.name for row in app.overview.rows()] == ["Loire Bois", "Loire Pose"]
