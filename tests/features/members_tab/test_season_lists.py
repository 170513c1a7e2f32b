"""Test that lists, exports and statuses follow the season rather than the record."""

import csv
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.members.commands import BulkChange, ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers import member_imports
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person
from tests.helpers.services.dues_sample import COMPANIES, add_member, prepare, prepare_with_dues, save_scale


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def export_rows(app: Application, folder: Path, **options: int) -> list[dict[str, str]]:
    app.overview.export_members(folder / "members.csv", **options)
    with (folder / "members.csv").open(encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file, delimiter=";"))


def test_a_pupil_stays_in_her_class_when_she_chooses_another_for_next_season(club: DanceClub) -> None:
    club.open_next_season()
    club.change_bea(add=club.eveil, stop=club.jazz, year=2027)

    assert set(club.app.overview.rows()[0].activities) == {club.jazz, club.licence}
    assert set(club.app.overview.rows(year=2027)[0].activities) == {club.eveil, club.licence}
    assert club.app.overview.detail(club.bea).activities == ("Jazz", "Licence")
    assert list(club.app.members.taken_activities()) == [club.jazz, club.licence]


def test_a_pupil_who_has_not_renewed_is_in_no_class(club: DanceClub) -> None:
    club.go_to(date(2027, 9, 4))
    (bea,) = club.app.overview.rows()
    assert not bea.activities
    assert set(bea.renewal_activities) == {club.jazz, club.licence}


def test_the_export_names_the_season_and_says_who_is_enrolled(club: DanceClub, tmp_path: Path) -> None:
    club.go_to(date(2027, 9, 4))
    add_person(club.app, "Cyril Ozan", joined_on=club.app.today)

    rows = export_rows(club.app, tmp_path) + export_rows(club.app, tmp_path, year=2026)
    assert [(row["Prénom"], row["Saison"], row["Inscrit pour la saison"]) for row in rows] == [
        ("Bea", "2027-2028", "Non"),
        ("Cyril", "2027-2028", "Oui"),
        ("Bea", "2026-2027", "Oui"),
    ]


def test_a_past_season_lists_those_who_left_or_were_archived_during_it(club: DanceClub) -> None:
    club.app.members.change_state(ChangeState(party_id=club.bea, state=State.RESIGNED, since=club.app.today))
    club.app.members.archive_members([club.bea])
    club.go_to(date(2027, 9, 4))
    assert [row.id for row in club.app.overview.rows(year=2026) if row.is_listed] == [club.bea]


def test_an_exemption_follows_the_rate_of_the_season(app: Application, clock: FixedClock) -> None:
    honorary = prepare_with_dues(app)["Doyenne"]
    clock.instant = datetime(2028, 2, 1, 10, tzinfo=UTC)
    app.members.bulk_change(BulkChange(party_ids=(honorary,), category_id=COMPANIES))

    for year in (2026, 2027):
        assert app.dues.dues_status(honorary, date(year, 6, 1)).standing is DuesStatus.EXEMPT
    assert app.dues.dues_status(honorary, app.today).standing is not DuesStatus.EXEMPT


def test_a_new_member_of_a_cluster_awaits_her_call_and_is_not_to_renew(app: Application) -> None:
    prepare(app)
    save_scale(app)
    newcomer = add_member(app, "Nouvelle", headcount=3, joined_on=app.today)

    (row,) = (row for row in app.overview.rows() if row.id == newcomer)
    assert row.dues_status == DuesStatus.NOT_CALLED
    assert not row.is_to_renew
    assert row.renewal == 300
    assert [row.id for row in app.dues.season_list().rows if row.is_new] == [newcomer]


def test_importing_an_export_again_keeps_the_choices_made_for_next_season(club: DanceClub, tmp_path: Path) -> None:
    club.open_next_season()
    edit = EnrolmentEdit(category_id=club.rates["Soutien"], removed_ids=frozenset({club.jazz}))
    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(club.bea,), year=2027, edit=edit, is_choice_only=True))

    club.app.overview.export_members(tmp_path / "members.csv")
    member_imports.import_file(club.app, tmp_path / "members.csv")
    assert club.renewal() == 110
    assert club.asked() == {2026: 370}


def test_an_export_of_members_gives_the_amounts_due_and_paid(club: DanceClub, tmp_path: Path) -> None:
    rows = export_rows(club.app, tmp_path)

    totals = club.app.dues.season_totals()
    for header, total in (("Montant dû", totals.asked), ("Montant payé", totals.received)):
        assert sum(Decimal(row[header].replace(",", ".") or 0) for row in rows) == total
