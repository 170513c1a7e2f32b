"""Test importing a club's own list into an association of persons: rates, payments, households and guardians."""

from __future__ import annotations

from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.rate_matching import UnknownRatesError
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import load_guardian_ids, load_household_ids
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.extra_fields import ExtraKind, PaperValidity
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.club_lists import CHOIR, JUDO, JUDO_RATES, WALKING, WALKING_RATES, write_workbook
from tests.helpers.services.import_files import names
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.release  # imports of whole files

NO_ANSWERS = ImportAnswers()
ACCEPT_ALL = ImportAnswers(accepts_all=True)
# The meanings of the columns that may be due or paid.
COLUMN_ANSWERS = {"Cotis. 26/27": "payment", "Montant": "amount_due"}
BABY_JUDO = ImportAnswers(rates={"baby judo": RateAnswer(name="Baby judo", amount=Decimal(80))})


@pytest.fixture(autouse=True)
def _in_december(app: Application) -> None:
    app.store.clock = FixedClock(datetime(2026, 12, 29, 10, tzinfo=ZoneInfo("Europe/Paris")))


def import_workbook(app: Application, tmp_path: Path, text: str, answers: ImportAnswers = NO_ANSWERS) -> ImportReport:
    path = tmp_path / f"liste{abs(hash(text))}.xlsx"
    columns = {title: role for title, role in COLUMN_ANSWERS.items() if f"|{title}|" in text}
    return member_imports.import_file(
        app, path if path.exists() else write_workbook(path, text), columns, answers=answers
    )


def load_paid(app: Application) -> dict[str, Decimal]:
    payments = app.dues.payments()
    assert len({payment.name for payment in payments}) == len(payments)
    return {payment.name: payment.amount for payment in payments}


def load_owed(app: Application) -> dict[str, Decimal]:
    return {row.name: row.balance for row in app.dues.campaign_detail().rows if row.balance > 0}


def load_party_names(app: Application) -> dict[int, str]:
    with app.store.read() as unit:
        return dict(unit.session.execute(select(Party.id, Party.name)).all())


def load_households(app: Application) -> list[list[str]]:
    with app.store.read() as unit:
        ids = load_household_ids(unit.session)
    by_id = load_party_names(app)
    return sorted(sorted(by_id[party_id] for party_id in ids if ids[party_id] == home) for home in set(ids.values()))


def load_guardians(app: Application) -> dict[str, str]:
    by_id = load_party_names(app)
    with app.store.read() as unit:
        return {by_id[minor]: by_id[guardian] for minor, guardian in load_guardian_ids(unit.session).items()}


def load_member(app: Application, name: str) -> MemberDetail:
    return app.members.member(next(row.id for row in app.overview.rows() if row.name == name))


def test_choir_list_gives_members_payments_households_and_a_custom_field(app: Application, tmp_path: Path) -> None:
    create_club(app)
    report = import_workbook(app, tmp_path, CHOIR)

    assert len(names(app)) == 12
    assert sum(load_paid(app).values()) == 345
    assert load_owed(app) == {"Hélène GUÉRIN": 20, "Daniel RENAULT": 40, "Camille ROBERT": 25}

    assert load_households(app) == [
        ["Annie DUVAL", "Michel DUVAL"],
        ["Hugo CHEVALIER", "Sophie CHEVALIER"],
        ["Jean-Pierre BARBIER", "Monique BARBIER"],
    ]
    assert load_guardians(app) == {"Hugo CHEVALIER": "Sophie CHEVALIER"}
    assert any("10,00" in problem and "avance" in problem for problem in report.problems())

    assert [field.name for field in app.members.custom_fields()] == ["Pupitre"]
    annie = load_member(app, "Annie DUVAL")
    michel = load_member(app, "Michel DUVAL")
    assert (michel.extra, annie.extra) == ({"Pupitre": "Basse"}, {"Pupitre": "Alto"})
    assert (michel.born_on, annie.born_on) == (None, None)
    assert "01/02/1950" in michel.notes
    assert "avec JP" in load_member(app, "Monique BARBIER").notes


def test_whole_import_is_one_undo_step(app: Application, tmp_path: Path) -> None:
    create_club(app, JUDO_RATES)
    assert_undoable(app, lambda: import_workbook(app, tmp_path, JUDO, BABY_JUDO))


@pytest.mark.parametrize("answers", [ACCEPT_ALL, NO_ANSWERS], ids=["accepting all", "answering nothing"])
@pytest.mark.parametrize("is_edited", [False, True], ids=["same list", "edited list"])
def test_importing_again_records_nothing_twice(
    app: Application, tmp_path: Path, answers: ImportAnswers, *, is_edited: bool
) -> None:
    create_club(app, WALKING_RATES)
    import_workbook(app, tmp_path, WALKING, ACCEPT_ALL)
    before = names(app), app.dues.payments(), load_households(app)

    report = import_workbook(app, tmp_path, WALKING.replace("Laennec", "Laënnec") if is_edited else WALKING, answers)
    assert (names(app), app.dues.payments(), load_households(app)) == before
    assert report.proposals == ()
    assert report.doubtful == 0


def test_an_overpayment_is_not_recorded_again_by_a_later_import(app: Application, tmp_path: Path) -> None:
    create_club(app)

    # The list is imported, imported again unchanged, then with another line edited.
    for town in ("Niort", "Niort", "Aiffres"):
        import_workbook(
            app,
            tmp_path,
            f"Nom|Prénom|Ville|Tarif|Payé\nROY|Eva|Niort|normal|50\nGUY|Paul|Niort|gratuit|15\nADAM|Luc|{town}|normal|",
        )
        assert load_paid(app) == {"Eva ROY": 50, "Paul GUY": 15}


@pytest.mark.parametrize(("text", "couple_count"), [(CHOIR, 1), (WALKING, 2)], ids=["choir", "walking"])
def test_unticked_families_are_not_made_and_a_couples_line_can_be_split_later(
    app: Application, tmp_path: Path, text: str, couple_count: int
) -> None:
    if text is CHOIR:
        create_club(app)
    else:
        create_club(app, WALKING_RATES)

    unticked = {f"{kind}:{line}": False for kind in ("family", "split") for line in range(20)}
    import_workbook(app, tmp_path, text, ImportAnswers(proposals=unticked))
    count = len(names(app))
    total = sum(load_paid(app).values())

    assert not import_workbook(app, tmp_path, text).to_change
    assert (load_households(app), load_guardians(app)) == ([], {})

    import_workbook(app, tmp_path, text, ACCEPT_ALL)
    assert len(load_households(app)) == couple_count
    assert len(names(app)) == count + couple_count
    assert not any(" et " in name or "&" in name for name in names(app))
    assert sum(load_paid(app).values()) == total


def test_judo_list_reads_this_season_and_the_guardians(app: Application, tmp_path: Path) -> None:
    create_club(app, JUDO_RATES)
    report = import_workbook(app, tmp_path, JUDO, BABY_JUDO)

    assert len(names(app)) == 9
    assert load_paid(app) == {
        "Léo ROUX": 120,
        "Emma ROUX": 120,
        "Marc PETIT": 300,
        "Linh NGUYEN": 150,
        "Noé FAURE": 80,
        "Inès GIRARD": 90,
    }
    assert load_owed(app) == {"Awa DIALLO": 150, "Inès GIRARD": 30}

    assert "une seule fois" in next(line for line in report.lines if line.name == "Zoé PETIT").summary
    leo = next(payment for payment in app.dues.payments() if payment.name == "Léo ROUX")
    assert (leo.paid_on, leo.method) == (date(2026, 9, 5), PaymentMethod.CHEQUE)

    assert load_households(app) == [
        ["Claire ROUX", "Emma ROUX", "Léo ROUX"],
        ["Faure", "Noé FAURE"],
        ["Inès GIRARD", "Paul GIRARD"],
        ["Marc PETIT", "Tom PETIT", "Zoé PETIT"],
    ]
    assert load_guardians(app) == {
        "Léo ROUX": "Claire ROUX",
        "Emma ROUX": "Claire ROUX",
        "Zoé PETIT": "Marc PETIT",
        "Tom PETIT": "Marc PETIT",
        "Noé FAURE": "Faure",
        "Inès GIRARD": "Paul GIRARD",
    }
    assert len(load_party_names(app)) == 12

    assert {field.name: field.kind for field in app.members.custom_fields()} == {
        "Catégorie": ExtraKind.TEXT,
        "Ceinture": ExtraKind.TEXT,
        "Cotis. 25/26": ExtraKind.TEXT,
        "Certificat": ExtraKind.YES_NO,
    }

    assert not import_workbook(app, tmp_path, JUDO).to_change


def test_walking_list_counts_a_household_once_and_keeps_a_hamlet_apart(app: Application, tmp_path: Path) -> None:
    create_club(app, WALKING_RATES)
    report = import_workbook(app, tmp_path, WALKING, ImportAnswers(accepts_all=True, paid_on=date(2026, 10, 1)))

    assert len(names(app)) == 11
    assert load_paid(app) == {
        "Yann LE BRAS": 55,
        "Anne CARIOU": 32,
        "MORVAN": 55,
        "Pierre GUILLOU": 64,
        "Loïc TANGUY": 30,
        "Eva ROLLAND": 25,
    }
    assert load_owed(app) == {"Odile PERON": 10, "Hervé SALAUN": 32}
    assert {payment.paid_on for payment in app.dues.payments()} == {
        date(2026, 9, 12),
        date(2026, 9, 15),
        date(2026, 10, 1),
    }

    assert ["Soizic LE BRAS", "Yann LE BRAS"] in load_households(app)
    assert report.default_rate_question is not None
    assert (report.default_rate_question.count, report.default_rate_question.answer) == (1, "Individuel")


def test_unknown_rate_stops_the_import_and_is_asked_only_once(app: Application, tmp_path: Path) -> None:
    create_club(app)
    text = "Nom|Prénom|Tarif|Payé\nROY|Eva|Chômeur|oui\nGUY|Paul|chomeur|"
    with pytest.raises(UnknownRatesError, match="Chômeur"):
        import_workbook(app, tmp_path, text)
    assert names(app) == []

    report = import_workbook(app, tmp_path, text, ImportAnswers(rates={"Chômeur": RateAnswer(name="réduit")}))
    assert [(question.name, question.count) for question in report.rate_questions] == [("Chômeur", 2)]

    import_workbook(app, tmp_path, f"{text}\nADAM|Luc|CHOMEUR|")
    assert load_paid(app) == {"Eva ROY": 25}
    assert load_owed(app) == {"Paul GUY": 25, "Luc ADAM": 25}


@pytest.mark.parametrize(
    ("headers", "first", "second", "amount"),
    [
        ("Cotisation|Réglé", "Réduit|x", "Normal|", 25),
        ("Cotisation|Payé ?", "25|oui", "40|non", 25),
        ("Tarif|Payé", "25|oui", "40|", 25),
        ("Tarif|Payé", "25 €|oui", "40 €|", 25),
        ("Formule|Réglé", "Réduit|12/09/2026", "Normal|", 25),
        ("Formule|Réglé le", "Réduit|12/09", "Normal|", 25),
        ("Formule|Payé", "Réduit|chèque", "Normal|", 25),
        ("Statut|Cotisation", "Étudiant|25 chq", "Normal|", 25),
        ("Type|Adhésion 2026-2027", "Étudiant|payé 25 €", "Normal|", 25),
        ("Cotis. 26/27|Cotis. 25/26|Mode", "40||CB", "|40|", 40),
        ("Tarif|Payé", "étud.|25 (dont 5 en espèces)", "normal|", 25),
        ("Cotisation 2027", "payé", "", 40),
        ("Montant|Paiement", "40|OK", "40|en attente", 40),
        ("Cotisation 2026-2027|À jour", "Réduit|oui", "Normal|non", 25),
    ],
)
def test_rate_and_payment_are_read_under_other_headers(
    app: Application, tmp_path: Path, headers: str, first: str, second: str, amount: int
) -> None:
    create_club(app)
    import_workbook(app, tmp_path, f"Nom|Prénom|Ville|{headers}\nROY|Eva|Niort|{first}\nGUY|Paul|Niort|{second}")
    assert load_paid(app) == {"Eva ROY": amount}
    assert load_owed(app) == {"Paul GUY": 40}


@pytest.mark.parametrize(
    ("cell", "expected"),
    [
        ("Michel et Annie DUVAL", ["Annie DUVAL", "Michel DUVAL"]),
        ("Duval Michel & Annie", ["Annie Duval", "Michel Duval"]),
        ("Michel DUVAL et Annie MOREL", ["Annie MOREL", "Michel DUVAL"]),
        ("M. et Mme Michel DUVAL", ["DUVAL", "Michel DUVAL"]),
    ],
)
def test_two_names_in_one_cell_become_one_household(
    app: Application, tmp_path: Path, cell: str, expected: list[str]
) -> None:
    create_club(app)
    import_workbook(app, tmp_path, f"Adhérent|Ville\n{cell}|Niort\nEva ROY|Niort", ACCEPT_ALL)
    assert load_households(app) == [expected]


def test_newcomer_joins_the_family_of_an_existing_member(app: Application, tmp_path: Path) -> None:
    create_club(app)
    headers = "Nom|Prénom|Adresse|CP|Tarif|Payé"
    import_workbook(app, tmp_path, f"{headers}\nROY|Eva|3 rue Haute|79000|couple|65")
    import_workbook(app, tmp_path, f"{headers}\nGUY|Paul|3, r. Haute|79000|couple|oui")
    assert load_households(app) == [["Eva ROY", "Paul GUY"]]
    assert load_paid(app) == {"Eva ROY": 65}
    assert load_owed(app) == {}


def test_contact_cards_are_persons_even_with_an_employer(app: Application, tmp_path: Path) -> None:
    create_club(app)
    card = "BEGIN:VCARD\nVERSION:3.0\nN:Roy;{0}\nFN:{0} Roy\nORG:Mairie\nEMAIL:roy@example.org\nEND:VCARD\n"
    path = tmp_path / "cartes.vcf"
    path.write_text(card.format("Eva") + card.format("Paul"))

    member_imports.import_file(app, path, answers=NO_ANSWERS)
    assert load_households(app) == [["Eva Roy", "Paul Roy"]]


def import_lone_minor(app: Application, tmp_path: Path) -> ImportReport:
    """Import a child without a guardian, whose mobile number has lost its leading zero."""
    create_club(app)
    path = tmp_path / "liste.csv"
    path.write_text("Nom;Prénom;Date de naissance;Portable\nPetit;Emma;03/04/2016;639981006\n", encoding="utf-8")
    return member_imports.import_file(app, path)


def test_a_phones_lost_leading_zero_is_restored(app: Application, tmp_path: Path) -> None:
    import_lone_minor(app, tmp_path)
    assert load_member(app, "Emma Petit").mobile == "+33639981006"


def test_a_minor_without_a_guardian_is_named_in_the_notes_of_the_report(app: Application, tmp_path: Path) -> None:
    report = import_lone_minor(app, tmp_path)
    assert any("Emma Petit" in note for note in report.notes)


def test_importing_the_programs_own_export_creates_no_family_field(app: Application, tmp_path: Path) -> None:
    create_club(app, JUDO_RATES)
    import_workbook(app, tmp_path, JUDO, BABY_JUDO)
    before = load_households(app), load_guardians(app)

    app.overview.export_members(tmp_path / "export.xlsx")
    assert not member_imports.import_file(app, tmp_path / "export.xlsx").new_fields
    assert (load_households(app), load_guardians(app)) == before


def test_a_guardians_name_is_cut_where_her_childs_family_name_begins(app: Application, tmp_path: Path) -> None:
    create_club(app)
    text = "Nom|Prénom|Responsable légal\nNGUYEN|Léo|Thi Lan Nguyen\nLE GALL|Zoé|Le Gall Anne Gaëlle"
    import_workbook(app, tmp_path, text, ACCEPT_ALL)

    with app.store.read() as unit:
        guardians = [unit.get(Party, id_) for id_ in load_guardian_ids(unit.session).values()]
        assert {(party.first_name, party.last_name) for party in guardians} == {
            ("Thi Lan", "Nguyen"),
            ("Anne Gaëlle", "Le Gall"),
        }


def test_a_column_of_certificates_becomes_a_paper_for_that_season(app: Application, tmp_path: Path) -> None:
    create_club(app)
    text = "Nom|Prénom|Certif\nROUX|Léo|ok\nPETIT|Zoé|manque\nFAURE|Noé|OK"
    report = import_workbook(app, tmp_path, text, ACCEPT_ALL)

    assert report.new_fields == ("Certif (à fournir chaque saison)",)
    (field,) = app.members.custom_fields()
    assert (field.kind, field.validity) == (ExtraKind.YES_NO, PaperValidity.SEASON)
    with app.store.read() as unit:
        answers = {party.first_name: party.extra["Certif"] for party in unit.session.scalars(select(Party))}
    assert answers == {"Léo": "Oui (2026-2027)", "Zoé": False, "Noé": "Oui (2026-2027)"}
    assert not import_workbook(app, tmp_path, text).to_change
