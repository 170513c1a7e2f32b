"""Play a music school's dues over three seasons, reopening its file on each date. Figures were worked out by hand."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.dues.commands import CancelPayment, RecordPayment, StartSeason
from secretariat.features.dues.rules import DuesStatus, Prorata
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.rules import ZERO, PaymentMethod, PaymentReversal
from secretariat.features.members.commands import BulkChange, ChangeState
from secretariat.features.members.importing.rows import ImportAnswers
from secretariat.features.members.rules import State
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.season_screens import check_screens_agree, read_report_dues

FIRST_LIST = """Prénom;Nom;Date de naissance;Foyer;Tarif;Activités;Réduction;E-mail
Alice;Aubert;;Aubert;Adulte;Chorale;;
Léo;Aubert;03/04/2015;Aubert;Enfant;Piano;;
Zoé;Aubert;05/06/2018;Aubert;Enfant;Piano;10 %;
Bruno;Blanc;;;Adulte;;100 %;
Carla;Costa;;Costa;Famille;;;
Denis;Costa;;Costa;Famille;Chorale;;
Emma;Duval;07/02/2009;;Enfant;Piano;;duval@example.org
Farid;Faure;;;Adulte;;;faure@example.org
"""
JUNE_ORDERS = """Prénom;Nom;Tarif;Montant payé;Date de paiement
Léo;Aubert;Enfant;202,00;20/06/2027
Zoé;Aubert;Enfant;181,80;20/06/2027
"""
SEPTEMBER_ORDERS = JUNE_ORDERS + "Hana;Henry;Adulte;65,00;26/08/2027\n"
CHEQUE = PaymentMethod.CHEQUE
CASH = PaymentMethod.CASH


class School:
    """Act on the school's file; members are known by their first names."""

    def __init__(self, target: str, folder: Path) -> None:
        self._target = target
        self._folder = folder
        self.app = self._open("2026-09-01")

    def _open(self, day: str) -> Application:
        clock = FixedClock(datetime.fromisoformat(f"{day}T10:00+00:00"))
        app = Application(Store.open(self._target, clock=clock, workstation="seat-1"))
        app.members.apply_scheduled_states()
        return app

    def reopen(self, day: str) -> Application:
        self.app.close_without_backup()
        self.app = self._open(day)
        return self.app

    def find(self, first_name: str) -> int:
        return next(row.id for row in self.app.overview.rows() if row.first_name == first_name)

    def find_rate(self, name: str) -> int:
        return next(row.id for row in self.app.members.categories() if row.name == name)

    def make_adult(self, first_name: str) -> None:
        self.app.members.bulk_change(
            BulkChange(party_ids=(self.find(first_name),), category_id=self.find_rate("Adulte"))
        )

    def import_list(self, text: str, year: int | None = None) -> None:
        file = self._folder / "list.csv"
        file.write_text(text, "utf-8")
        self.app.imports.import_file(file, records_dues=True, answers=ImportAnswers(year=year, accepts_all=True))

    def pay(self, first_name: str, amount: int, **values: Any) -> int:
        payment = RecordPayment(
            party_id=self.find(first_name), paid_on=self.app.today, amount=Decimal(amount), **values
        )
        return self.app.dues.record_payment(payment)

    def deposit(self, day: str) -> Decimal:
        cheques = self.reopen(day).dues.undeposited_cheques()
        self.app.dues.create_deposit_slip(cheques.ids)
        return cheques.total

    def list_asked(self, year: int) -> dict[str, Decimal]:
        return {row.name.split()[0]: row.asked for row in self.app.dues.season_list(year).rows if row.is_enrolled}

    def list_debts(self) -> dict[str, Decimal]:
        return {due.name.split()[0]: due.balance for due in self.app.dues.debts()}


def build_prices(year: int, adult: int, child: int, family: int, piano: int) -> StartSeason:
    return StartSeason(
        year=year,
        rates=(
            Rate(name="Adulte", amount=Decimal(adult)),
            Rate(name="Enfant", amount=Decimal(child)),
            Rate(name="Famille", amount=Decimal(family), is_per_household=True),
        ),
        activities=(
            PricedActivity(name="Piano", amount=Decimal(piano)),
            PricedActivity(name="Chorale", amount=Decimal(30)),
        ),
    )


@pytest.fixture
def school(target: str, tmp_path: Path) -> Iterator[School]:
    opened = School(target, tmp_path)
    yield opened
    opened.app.close_without_backup()


@pytest.mark.both_databases
def test_three_seasons_give_the_figures_worked_out_by_hand(school: School) -> None:
    play_first_season(school)
    renew_in_june(school)
    play_second_season(school)

    app = school.reopen("2028-09-10")
    school.make_adult("Denis")
    school.pay("Denis", 95, method=CASH)
    assert [(due.year, due.balance) for due in app.dues.member_dues(school.find("Denis"))] == [(2028, 0), (2026, 0)]
    assert school.list_debts() == {"Gaël": 45}
    assert app.dues.dues_status(school.find("Zoé")).renewal == Decimal("181.80")
    others = {row.name for row in app.overview.rows()} - {"Denis Costa", "Farid Faure"}
    check_screens_agree(app, asked=Decimal(95), received=Decimal(95), earlier=Decimal(45), to_renew=others)
    for year, asked, received, advance in ((2026, "861", "801", "673.80"), (2027, "898.80", "853.80", "0")):
        assert read_report_dues(app, year) == (Decimal(asked), Decimal(received))
        assert app.dues.season_list(year).totals.received == Decimal(received)
        report = app.ledger.report(year)
        assert (report.income, report.advance_dues) == (Decimal(received), Decimal(advance))


def play_first_season(school: School) -> None:
    prices = build_prices(2026, 60, 40, 100, 150)
    create_club(school.app, prices.rates)
    school.app.dues.start_season(replace(prices, late_joining=LateJoining(Prorata.FROM_DATE, 50, date(2027, 3, 1))))

    app = school.reopen("2026-09-10")
    school.import_list(FIRST_LIST)
    for child in ("Léo", "Zoé"):
        app.members.set_guardian(school.find(child), school.find("Alice"))
    asked = {"Alice": 90, "Léo": 190, "Zoé": 171, "Bruno": 0, "Carla": 130, "Denis": 0, "Emma": 190, "Farid": 60}
    assert school.list_asked(2026) == asked
    check_screens_agree(app, asked=Decimal(831), received=ZERO, earlier=ZERO, to_renew=set())

    app = school.reopen("2026-09-12")
    auberts = {due.id: due.balance for due in app.dues.debts() if "Aubert" in due.name}
    school.pay("Alice", 451, method=CHEQUE, allocation=auberts)
    school.pay("Carla", 130, method=CASH)

    app = school.reopen("2026-09-15")
    school.pay("Emma", 50)
    school.pay("Emma", 70, method=CHEQUE, cheque_number="1", deposit_from=date(2026, 10, 1))
    school.pay("Emma", 70, method=CHEQUE, cheque_number="2", deposit_from=date(2027, 1, 5))
    assert [row.name for row in app.dues.debts_detail().list_debtors_to_remind(is_notice=False)] == ["Farid Faure"]
    emma = next(row for row in app.overview.rows() if row.first_name == "Emma")
    assert (emma.standing, emma.is_unpaid, emma.balance) == (DuesStatus.CHEQUES_HELD, False, 0)
    season = app.dues.season_list()
    assert [row.id for row in season.rows if row.is_covered_by_cheques] == [emma.id]
    assert (season.totals.owed, season.totals.figures.held) == (60, 140)
    assert [school.deposit(day) for day in ("2026-09-20", "2026-10-01", "2027-01-05")] == [451, 70, 70]

    app = school.reopen("2027-03-10")
    add_person(app, "Gaël Girard", category_id=school.find_rate("Adulte"), joined_on=app.today)
    assert school.list_debts() == {"Farid": 60, "Gaël": 30}
    school.pay("Gaël", 30, method=PaymentMethod.CARD)


def renew_in_june(school: School) -> None:
    app = school.reopen("2027-06-01")
    app.dues.start_season(build_prices(2027, 65, 42, 105, 160))
    assert 2027 in app.dues.season_list().labels
    assert school.list_asked(2027) == {}

    app = school.reopen("2027-06-15")
    school.make_adult("Emma")
    app.dues.mark_paid([school.find("Emma")], CHEQUE, app.today, 2027)
    dues = app.dues.member_dues(school.find("Emma"))
    assert [(due.category, due.called, due.paid) for due in dues] == [("Adulte", 225, 225), ("Enfant", 190, 190)]
    assert school.deposit("2027-06-20") == 225

    school.reopen("2027-06-25")
    school.import_list(JUNE_ORDERS, 2027)
    assert school.list_asked(2027) == {"Emma": 225, "Léo": 202, "Zoé": Decimal("181.80")}

    app = school.reopen("2027-06-28")
    app.members.remove_from_household(school.find("Denis"))
    check_screens_agree(app, asked=Decimal(861), received=Decimal(801), earlier=ZERO, to_renew=set())


def play_second_season(school: School) -> None:
    app = school.reopen("2027-09-05")
    school.import_list(SEPTEMBER_ORDERS)
    assert [due.year for due in app.dues.member_dues(school.find("Hana"))] == [2027]

    app = school.reopen("2027-09-20")
    assert school.list_asked(2027).keys() == {"Emma", "Léo", "Zoé", "Hana"}
    to_renew = {"Alice Aubert", "Bruno Blanc", "Carla Costa", "Denis Costa", "Farid Faure", "Gaël Girard"}
    paid = Decimal("673.80")
    check_screens_agree(app, asked=paid, received=paid, earlier=Decimal(60), to_renew=to_renew)
    assert [row.name for row in app.overview.rows() if row.standing is DuesStatus.LATE] == ["Farid Faure"]

    app = school.reopen("2027-09-25")
    school.pay("Alice", 95)
    app.dues.enrol([school.find("Bruno")])
    school.make_adult("Carla")
    cheque_id = school.pay("Carla", 65, method=CHEQUE)
    school.pay("Gaël", 20, method=CASH)
    assert school.deposit("2027-09-28") == 65

    app = school.reopen("2027-10-01")
    app.members.change_state(
        ChangeState(party_id=school.find("Farid"), state=State.RESIGNED, since=app.today, cancels_dues=True)
    )

    app = school.reopen("2027-10-05")
    (cheque,) = app.dues.payments(ids=[cheque_id])
    app.dues.cancel_payment(
        CancelPayment(id=cheque.id, version=cheque.version, reason="Sans provision", ending=PaymentReversal.BOUNCED)
    )
    assert school.list_debts() == {"Carla": 65, "Gaël": 45}

    school.reopen("2027-10-12")
    school.pay("Carla", 65, method=CASH)


def start_school(school: School, day: str = "2026-11-20") -> Application:
    create_club(school.app, build_prices(2026, 60, 40, 100, 150).rates)
    return school.reopen(day)


def test_held_cheques_leave_only_what_they_do_not_cover_to_remind(school: School) -> None:
    app = start_school(school)
    school.import_list("Prénom;Nom;Tarif\nEmma;Durand;Adulte\n")
    emma = school.find("Emma")
    school.pay("Emma", 40, method=CHEQUE, deposit_from=date(2027, 3, 1))
    assert app.dues_letters.prepare_reminders().debtors[emma].owed == 20
    school.pay("Emma", 20, method=CHEQUE, deposit_from=date(2027, 4, 1))
    assert not app.dues_letters.prepare_reminders().debtors

    app = school.reopen("2027-09-20")
    assert app.dues.dues_status(emma).standing is DuesStatus.TO_RENEW
    school.pay("Emma", 5, year=2027)
    debtor = app.dues_letters.prepare_reminders().debtors[emma]
    assert [(due.year, due.balance) for due in debtor.dues] == [(2027, 55)]
    assert debtor.find_hold(app.today, is_notice=False) is None
    school.deposit("2027-09-21")
    assert school.app.dues.dues_status(emma, date(2027, 1, 1)).standing is DuesStatus.CHEQUES_HELD


@pytest.mark.parametrize("day", ["2026-09-01", "2026-11-20"])
@pytest.mark.parametrize("is_balance_first", [False, True])
def test_undated_payments_are_part_of_the_opening_balance_of_that_day(
    school: School, day: str, is_balance_first: bool
) -> None:
    app = start_school(school, day)
    opening = SaveAccount(name="Courant", opening_balance=Decimal(1360), opened_on=app.today)
    if is_balance_first:
        app.ledger.save_account(opening)
    school.import_list("Prénom;Nom;Tarif;Cotisation payée\nEmma;Durand;Adulte;oui\n")
    if not is_balance_first:
        app.ledger.save_account(opening)
    assert (app.ledger.accounts()[0].balance, app.ledger.report().income) == (1360, 60)


def test_a_season_paid_on_both_merged_records_pays_the_next_one(school: School) -> None:
    start_school(school)
    school.import_list("Prénom;Nom;Tarif;Cotisation payée\nEmma;Durand;Adulte;oui\nManou;Petit;Adulte;oui\n")
    app = school.reopen("2027-09-20")
    school.pay("Emma", 5, year=2027)
    merge_id = merge(app, school.find("Emma"), school.find("Manou"))
    assert (school.list_debts(), app.dues.season_list().totals.credit) == ({}, 5)
    app.merge.unmerge(merge_id)
    assert (school.list_debts(), app.dues.season_list().totals.credit) == ({"Emma": 55}, 0)
