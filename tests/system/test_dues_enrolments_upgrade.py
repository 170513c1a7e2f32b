"""Test that the upgrades to enrolments and due lines keep the amounts of a club's file."""

import sqlite3
from contextlib import closing
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.dues.commands import CancelDue, RecordPayment, StartSeason
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.club import create_club
from tests.helpers.dance_club import DanceClub
from tests.helpers.due_shares import LicenceClub, read_lines
from tests.helpers.families import add_person
from tests.helpers.revisions import copy_rows, create_at_revision

pytestmark = pytest.mark.gate


def test_upgrading_enrols_every_member_and_changes_no_due(
    app: Application, clock: FixedClock, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    rates = create_club(app)
    michel = add_person(app, "Michel Duval", category_id=rates["Couple"])
    annie = add_person(app, "Annie Duval", category_id=rates["Couple"], housemate_id=michel)
    add_person(app, "Paul Fabre", category_id=rates["Gratuit"])
    (cancelled,) = app.dues.member_dues(add_person(app, "Luc Morel"))
    app.dues.cancel_dues([CancelDue(id=cancelled.id, version=cancelled.version, reason="Malade")])
    anne = add_person(app, "Anne Roy")
    app.dues.record_payment(RecordPayment(party_id=anne, paid_on=app.today, amount=Decimal(80), keep_credit=True))

    old_file = tmp_path / "old.secretariat"
    with monkeypatch.context() as patch:
        create_at_revision("0041", old_file, tmp_path, patch)
    copy_rows(app, old_file)
    with closing(sqlite3.connect(old_file)) as old, old:
        cover = (app.dues.member_dues(annie)[0].id, annie)
        old.execute("INSERT INTO due_cover (version, due_id, party_id) VALUES (1, ?, ?)", cover)

    upgraded = Application(Store.open(old_file, clock=clock))
    assert upgraded.dues.season_list().rows == app.dues.season_list().rows
    assert upgraded.dues.season_totals().expected.count == 0

    upgraded.dues.enrol([anne], 2027)
    assert [(due.year, due.paid) for due in upgraded.dues.member_dues(anne)] == [(2027, 40), (2026, 40)]
    upgraded.close_without_backup()


def test_upgrading_keeps_what_a_record_held_for_next_season(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    club = DanceClub(app)

    old_file = tmp_path / "old.secretariat"
    with monkeypatch.context() as patch:
        create_at_revision("0048", old_file, tmp_path, patch)
    copy_rows(app, old_file, "activity", "activity_price", "member_activity", "enrolment", "enrolment_activity")
    with closing(sqlite3.connect(old_file)) as old, old:
        old.execute("UPDATE membership SET category_id = ?", (club.rates["Soutien"],))
        old.execute("UPDATE member_activity SET activity_id = ? WHERE activity_id = ?", (club.eveil, club.jazz))
        columns = "version, party_id, percent, reason, year"
        old.execute(f"INSERT INTO member_discount ({columns}) VALUES (1, ?, 50, '', 2027)", (club.bea,))

    club.app = Application(Store.open(old_file, clock=app.store.clock))
    assert club.asked() == {2026: 370}
    assert club.renewal() == 155

    club.change_bea(amount=Decimal(300))
    assert club.renewal() == 155
    club.app.close_without_backup()


def test_upgrading_gives_dues_their_lines_and_changes_no_amount(
    app: Application, clock: FixedClock, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    club = LicenceClub(app)
    half_price = LateJoining(Prorata.FROM_DATE, 50, date(2026, 10, 1))
    app.dues.start_season(StartSeason(year=2026, rates=app.dues.rates(), late_joining=half_price))
    lou = club.add("Lou Marin", "Éveil", joined_on=date(2026, 9, 5), discount=Discount(percent=10))
    club.add("Mia Marin", "Jazz", joined_on=app.today, housemate_id=lou)
    club.set_amount(lou, 340)
    club.pay(lou, 100)

    old_file = tmp_path / "old.secretariat"
    with monkeypatch.context() as patch:
        create_at_revision("0048", old_file, tmp_path, patch)
    copy_rows(app, old_file, "activity", "activity_price", "enrolment", "enrolment_activity", "due_line")
    upgraded = Application(Store.open(old_file, clock=clock))

    assert upgraded.dues.season_totals() == app.dues.season_totals()
    assert upgraded.dues.season_list().activity_totals == app.dues.season_list().activity_totals
    assert read_lines(upgraded, lou) == [("Adhésion (Base)", 18), ("Éveil", 180), ("Jazz", 150), ("Ajustement", -8)]
    upgraded.close_without_backup()
