"""Test who lacks a required paper, and the letter that asks for it."""

from datetime import date

import pytest

from secretariat.core.errors import UserError
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.commands import BulkChange, SaveCustomField
from secretariat.features.members.rules.extra_fields import ExtraKind, PaperAudience, PaperValidity
from secretariat.features.members_tab.dashboard import load_member_figures
from tests.helpers import member_imports
from tests.helpers.families import add_families, add_person, send_emails, write_to
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.import_files import csv_file

PAPER_NAME = "Questionnaire de santé"


@pytest.fixture
def club(app):
    return RenewingClub(app)


def require_paper(app, kind=ExtraKind.YES_NO, validity=PaperValidity.SEASON, **options):
    app.members.save_custom_field(SaveCustomField(name=PAPER_NAME, kind=kind, validity=validity, **options))


def hand_in(app, party_id, value):
    app.members.bulk_change(BulkChange(party_ids=(party_id,), custom_field=PAPER_NAME, custom_value=value))


def read_state(app, party_id):
    (row,) = (row for row in app.overview.rows() if row.id == party_id)
    assert row.missing_papers == app.overview.detail(party_id).missing_papers
    return "".join(paper.format_state() for paper in row.missing_papers)


def import_answer(app, folder, answer, year):
    rows = [
        ("Nom", "Prénom", "Code postal", "Ville", PAPER_NAME),
        ("Royer", "Anne", "63000", "Clermont-Ferrand", answer),
    ]
    member_imports.import_file(app, csv_file(folder / "liste.csv", rows), answers=ImportAnswers(year=year))


@pytest.mark.parametrize(
    ("kind", "validity", "value", "state"),
    [
        ("date", "years", "2024-06-22", ""),
        ("date", "years", "2024-06-21", "à renouveler (fin de validité le 20/06/2027)"),
        ("date", "years", "2029-01-01", "à vérifier"),
        ("date", "permanent", "promis", "à vérifier"),
        ("date", "season", "2026-06-01", ""),
        ("date", "season", "2026-05-31", "à renouveler (fin de validité le 31/08/2026)"),
        ("yes_no", "permanent", True, ""),
        ("yes_no", "permanent", False, "à fournir"),
        ("yes_no", "season", "Oui (2025-2026)", "à renouveler (fin de validité le 31/08/2026)"),
        ("yes_no", "years", "Oui (2024-2025)", ""),
    ],
)
def test_the_validity_of_a_paper_follows_its_own_date_or_season(app, club, kind, validity, value, state):
    require_paper(app, kind, validity, validity_years=3)
    hand_in(app, club.anne, value)
    assert read_state(app, club.anne) == state


@pytest.mark.release
def test_a_yes_imported_in_june_for_the_next_season_lasts_through_that_season(app, club, tmp_path):
    require_paper(app)
    hand_in(app, club.anne, "Oui (2026-2027)")
    club.open_next_season()
    import_answer(app, tmp_path, "", 2027)
    assert read_state(app, club.anne) == "à renouveler (fin de validité le 31/08/2027)"

    # A later import for an earlier season does not replace the answer.
    import_answer(app, tmp_path, "x", 2027)
    import_answer(app, tmp_path, "oui", 2026)
    club.go_to(date(2028, 8, 31))
    assert read_state(app, club.anne) == ""
    club.go_to(date(2028, 9, 1))
    assert read_state(app, club.anne) == "à renouveler (fin de validité le 31/08/2028)"


def test_existing_yeses_get_a_season_once_when_the_field_becomes_required(app, club):
    require_paper(app, validity=None)
    hand_in(app, club.anne, True)

    # Saving the field again in the next season does not move the answer to that season.
    for day in (date(2027, 6, 22), date(2027, 10, 1)):
        club.go_to(day)
        (field,) = app.members.custom_fields()
        require_paper(app, id=field.id, version=field.version)
        assert app.members.member(club.anne).extra == {PAPER_NAME: "Oui (2026-2027)"}


def test_a_validity_in_years_needs_their_number(app, club):
    with pytest.raises(UserError):
        require_paper(app, validity=PaperValidity.YEARS)


def test_the_home_page_does_not_count_those_who_have_not_renewed(app, club):
    require_paper(app)
    assert load_member_figures(app, app.today).lacking_papers_count == 5
    club.go_to(date(2027, 9, 20))
    assert load_member_figures(app, app.today).lacking_papers_count == 0


@pytest.mark.both_databases
def test_a_family_gets_one_letter_with_its_own_papers(app, club):
    family = add_families(app)
    require_paper(app, audience=PaperAudience.MINORS)
    hand_in(app, family.lea, "Oui (2025-2026)")
    (adult,) = app.member_letters.build_letters([family.monique], "missing_papers").addressees
    assert not adult.may_be_included

    write_to(app, [family.hugo, family.lea], "missing_papers")
    (email,) = send_emails(app)
    assert email.text.count(PAPER_NAME) == 2
    assert all(text in email.text for text in ("Hugo", "Léa", "à fournir", "31/08/2026"))


def test_a_queued_request_is_not_sent_once_the_paper_has_come(app, club):
    family = add_families(app)
    require_paper(app)
    write_to(app, [family.hugo], "missing_papers")
    hand_in(app, family.hugo, "Oui (2026-2027)")
    assert send_emails(app) == []


def test_the_paper_of_a_late_joiner_covers_only_the_season_she_joined_for(app, club):
    require_paper(app, ExtraKind.DATE)
    late = add_person(app, "Zoé Tardy", joined_on=app.today)
    for party_id in (late, club.anne):
        hand_in(app, party_id, "2027-06-21")
    assert read_state(app, late) == ""

    club.open_next_season()
    club.go_to(date(2027, 9, 20))
    assert read_state(app, late) == "à renouveler (fin de validité le 31/08/2027)"
    assert read_state(app, club.anne) == ""


def test_the_paper_of_a_june_joiner_for_september_covers_that_season(app, club, tmp_path):
    require_paper(app, ExtraKind.DATE)
    club.open_next_season()
    rows = [("Nom", "Prénom", "Date d'adhésion", "E-mail"), ("Tardy", "Zoé", "21/06/2027", "zoe@example.org")]
    member_imports.import_file(app, csv_file(tmp_path / "liste.csv", rows), answers=ImportAnswers(year=2027))
    (newcomer,) = (row.id for row in app.overview.rows() if "Zoé" in row.name)
    hand_in(app, newcomer, "2027-06-21")

    club.go_to(date(2027, 9, 20))
    assert read_state(app, newcomer) == ""


@pytest.mark.parametrize(
    ("kind", "better", "other"),
    [
        ("date", "2026-09-12", "2022-09-12"),
        ("date", "2026-09-12", "2062-09-12"),
        ("yes_no", "Oui (2026-2027)", "Oui (2022-2023)"),
        ("yes_no", "Oui (2026-2027)", False),
    ],
)
def test_a_merge_keeps_the_later_paper_whichever_was_typed_last(app, club, kind, better, other):
    require_paper(app, kind)
    hand_in(app, club.paul, better)
    hand_in(app, club.anne, other)
    merge(app, club.anne, club.paul)
    assert app.members.member(club.anne).extra == {PAPER_NAME: better}


def test_a_paper_handed_in_on_the_joining_day_is_imported(app, club, tmp_path):
    require_paper(app, kind=ExtraKind.DATE)
    path = tmp_path / "list.csv"
    path.write_text(f"Nom;Prénom;Date d'adhésion;{PAPER_NAME}\nNeuve;Nina;05/09/2026;05/09/2026\n", encoding="utf-8")

    member_imports.import_file(app, path)

    newcomer_id = max(row.id for row in app.overview.rows())
    assert read_state(app, newcomer_id) == ""
