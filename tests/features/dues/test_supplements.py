"""Test that a supplement is charged like a class, and stays out of what shows or counts classes."""

from dataclasses import replace
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.members.queries.card_fields import load_card_details
from secretariat.features.members.queries.season_members import load_members_on
from tests.helpers.cli.runner import Run
from tests.helpers.cli.scales import run_json
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person
from tests.helpers.services.dues_letters_sample import read_letter_texts


@pytest.fixture
def club(app: Application) -> DanceClub:
    """Mark the licence, which Bea takes with Jazz, as a supplement."""
    club = DanceClub(app)
    app.dues.save_activities([replace(item, is_supplement=item.name == "Licence") for item in app.dues.activities()])
    return club


@pytest.mark.both_databases
def test_a_supplement_is_still_charged_and_renewed(app: Application, club: DanceClub) -> None:
    club.open_next_season()

    assert club.asked() == {2026: 370}
    assert club.renewal() == 370
    assert [item.name for item in app.dues.activities(2027) if item.is_supplement] == ["Licence"]


def test_a_card_names_only_classes(app: Application, club: DanceClub) -> None:
    add_person(app, "Jade Abel", joined_on=app.today, activity_ids=(club.licence,))
    app.cards.choose_fields(["activities"])

    today = app.today
    with app.store.read() as unit:
        assert load_card_details(unit.session, load_members_on(unit.session, today)) == {club.bea: ["Jazz"]}


def test_the_list_of_members_and_the_search_offer_only_classes(app: Application, club: DanceClub) -> None:
    (row,) = app.overview.rows()

    assert row.activities == app.members.taken_activities() == {club.jazz: "Jazz"}
    assert row.supplement_ids == {club.licence}


def test_the_activity_report_counts_only_classes(app: Application, club: DanceClub) -> None:
    report = app.annual_report.report(2026)

    assert report.value(f"activity:{club.jazz}") == 1
    assert not report.value(f"activity:{club.licence}")


def test_letters_call_it_a_supplement(app: Application, club: DanceClub) -> None:
    certificate, _email = read_letter_texts(app.dues_letters.prepare_certificates(2026, [club.bea]), club.bea)
    club.open_next_season()
    renewal, _email = read_letter_texts(app.dues_letters.prepare_renewals(2027), club.bea)

    assert "l’activité Jazz et le supplément Licence" in certificate
    assert "l’activité Jazz et le supplément Licence" in renewal


@pytest.mark.release
def test_an_export_of_members_brings_it_back_as_a_supplement(
    app: Application, club: DanceClub, run: Run, tmp_path: Path
) -> None:
    exported = tmp_path / "adherents.xlsx"
    app.overview.export_members(exported)
    copy = tmp_path / "copy.secretariat"
    run("new", copy, "--name", "Club", "--members", "persons")

    assert run("--db", copy, "--yes", "members", "import", exported).code == 0

    listed = run_json(run, copy, "dues", "activities")
    assert {item["name"]: (item["amount"], item["supplement"]) for item in listed} == {
        "Jazz": ("300.00", False),
        "Licence": ("50.00", True),
    }


@pytest.mark.release
def test_commands_create_import_and_mark_supplements(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    members = tmp_path / "liste.csv"
    members.write_text("Nom;Prénom;Activités\nRoux;Léo;Judo, Extérieur\nPetit;Emma;Judo\n", encoding="utf-8")

    def list_supplements(*options: str) -> list[str]:
        return [item["name"] for item in run_json(run, file, "dues", "activities", *options) if item["supplement"]]

    prices = ("--rate", "Normal=20", "--activity", "Judo=150", "--supplement", "Licence=38")
    run("new", file, "--name", "Club", "--members", "persons", *prices)
    run("--db", file, "members", "import", members, "--supplement", "Extérieur=10")

    assert list_supplements("Licence=40") == ["Licence", "Extérieur"]
    assert list_supplements("--class", "licence", "--supplement", "judo") == ["Judo", "Extérieur"]
    assert run("--db", file, "dues", "activities", "--supplement", "Inconnu").code == 1
