"""Test financial years that are not the seasons, and changes of either."""

import json
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.questions import answering
from secretariat.db.store import Store
from secretariat.features.accounts_tab.report_service import FinancialReportService
from secretariat.features.association.commands import CreateAssociation, UpdateAssociation
from secretariat.features.association.rules import MeetingKind, MembershipYearKind
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.closing.commands import SetClosingDate
from secretariat.features.closing.rules.closing_dates import ClosingSettings, move_closing
from secretariat.features.closing.rules.errors import PeriodLockedError
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.gifts.service import GiftsService
from secretariat.features.ledger.report_text import describe_basis
from secretariat.features.ledger.rules.kinds import AccountingBasis, CategoryKey, PaymentMethod
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.meetings.commands import SaveMeeting
from tests.helpers.backdating import on_day
from tests.helpers.cli.runner import Run
from tests.helpers.club import create_club
from tests.helpers.club_year import find_category, record
from tests.helpers.families import add_person
from tests.helpers.services import grants

LAST_SEASON = AccountingPeriod(date(2025, 9, 1), date(2026, 8, 31))
SEASON = AccountingPeriod(date(2026, 9, 1), date(2027, 8, 31))
SHORT_YEAR = AccountingPeriod(date(2026, 9, 1), date(2026, 12, 31))
LONG_YEAR = AccountingPeriod(date(2026, 9, 1), date(2027, 12, 31))
UNTIL_AUGUST = AccountingPeriod(date(2025, 1, 1), date(2025, 8, 31))


@pytest.fixture
def anne(app: Application) -> int:
    """Create a September club with a rent in March 2026 and 2027, and a member who paid 40 for 2026-2027."""
    day = date(2026, 9, 10)
    with on_day(app, day):
        party_id = add_person(app, "Anne Roy", category_id=create_club(app)["Normal"], joined_on=day)
        payment = RecordPayment(party_id=party_id, paid_on=day, amount=Decimal(40), method=PaymentMethod.TRANSFER)
        app.dues.record_payment(payment)

    record(app, "-7", CategoryKey.RENT, date(2026, 3, 1))
    record(app, "-9", CategoryKey.RENT, date(2027, 3, 1))
    return party_id


def close_in_december(app: Application, transition: AccountingPeriod | None) -> None:
    app.closing.set_closing_date(SetClosingDate(month=12, transition=transition))


def choose_calendar_seasons(app: Application) -> None:
    values = {"year_kind": MembershipYearKind.CIVIL, "year_start_month": 1, "tagline": "Depuis 1990"}
    app.association.update_association(copy_fields(UpdateAssociation, app.association.detail(), **values))


def list_due_dates(app: Application, party_id: int) -> list[tuple[date, date]]:
    return [(due.starts_on, due.ends_on) for due in app.dues.member_dues(party_id)]


@pytest.mark.both_databases
def test_a_december_closing_makes_one_short_year_and_leaves_memberships(app: Application, anne: int) -> None:
    dues = list_due_dates(app, anne)

    close_in_december(app, SHORT_YEAR)

    report = app.ledger.report(2026)
    assert (report.previous_period, report.period) == (LAST_SEASON, SHORT_YEAR)
    assert [app.ledger.report(year).result for year in (2025, 2026, 2027)] == [-7, 40, -9]
    assert "2026 dure 4" in describe_basis(report)
    assert list_due_dates(app, anne) == dues


def test_the_accountants_file_and_quarters_follow_the_financial_year(app: Application, anne: int) -> None:
    close_in_december(app, SHORT_YEAR)

    accounts = app.closing.accounts()
    assert accounts.span == SHORT_YEAR
    assert accounts.year == "2026"
    assert [quarter.last_on.month for quarter in accounts.quarters] == [6, 3, 12, 11, 8]


def test_years_entered_late_can_all_close_in_december(app: Application, anne: int) -> None:
    close_in_december(app, None)

    assert app.ledger.report(2024).period == (date(2024, 1, 1), date(2024, 12, 31))
    assert app.ledger.report(2026).result == 33


def test_a_long_year_passes_on_the_budget_of_the_year_that_disappears(app: Application, anne: int) -> None:
    app.ledger.set_budget(find_category(app, CategoryKey.RENT), 2027, Decimal(100))

    close_in_december(app, LONG_YEAR)

    report = app.ledger.report()
    assert report.result == 31
    assert report.next_year.label == "2028"
    assert [row.next_budget for row in report.categories if row.next_budget] == [100]


def test_two_years_that_start_in_one_calendar_year_have_a_budget_each(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Réseau"))
    app.closing.set_closing_date(SetClosingDate(month=8, transition=UNTIL_AUGUST))
    rent = find_category(app, CategoryKey.RENT)

    app.ledger.set_budget(rent, 2025, Decimal(80))
    app.ledger.set_budget(rent, app.ledger.report(2025).next_year.key, Decimal(120))

    assert [(row.budget, row.next_budget) for row in app.ledger.report(2025).categories if row.is_used] == [(80, 120)]
    assert app.ledger.report(2026).previous_period == LAST_SEASON


def test_choosing_the_former_closing_date_cancels_a_change_of_financial_year(app: Application, anne: int) -> None:
    app.closing.lock(LAST_SEASON.last_on)
    close_in_december(app, SHORT_YEAR)
    assert SEASON in app.closing.settings().list_transitions(8)

    app.closing.set_closing_date(SetClosingDate(month=8, transition=SEASON))

    assert app.association.detail().financial_year_starts == ()


@pytest.mark.parametrize(
    "transition",
    [
        pytest.param(None, id="all years"),
        pytest.param(AccountingPeriod(LAST_SEASON.first_on, SHORT_YEAR.last_on), id="locked year made longer"),
    ],
)
def test_the_dates_of_a_locked_year_cannot_change(
    app: Application, anne: int, transition: AccountingPeriod | None
) -> None:
    app.closing.lock(LAST_SEASON.last_on)

    assert app.closing.settings().list_transitions(12)[:2] == [SHORT_YEAR, LONG_YEAR]
    with pytest.raises(PeriodLockedError):
        close_in_december(app, transition)


def test_undo_cannot_change_the_dates_of_a_year_that_was_locked_since(app: Application, anne: int) -> None:
    close_in_december(app, SHORT_YEAR)
    (change,) = app.history(limit=1)
    app.closing.lock(SHORT_YEAR.last_on)

    with pytest.raises(PeriodLockedError):
        app.undo(change.id)


@pytest.mark.parametrize(
    "dates",
    [
        pytest.param((date(2026, 10, 1), SHORT_YEAR.last_on), id="starts within a year"),
        pytest.param((SHORT_YEAR.first_on, date(2026, 12, 15)), id="ends within a month"),
    ],
)
def test_a_first_year_with_impossible_dates_is_refused(app: Application, anne: int, dates: tuple[date, date]) -> None:
    with pytest.raises(UserError):
        close_in_december(app, AccountingPeriod(*dates))


def test_every_offered_change_keeps_earlier_years_and_gives_each_year_its_own_key() -> None:
    before = move_closing(FinancialYears.from_month(1), 8, UNTIL_AUGUST)
    settings = ClosingSettings(years=before, first_on=date(2023, 1, 1), locked_until=None, today=date(2027, 6, 1))

    for month in range(1, 13):
        for transition in filter(None, settings.list_transitions(month)):
            after = move_closing(before, month, transition)
            assert AccountingPeriod.from_year(after.find(transition.first_on)) == transition
            for year in after.list_between(date(2020, 1, 1), date(2032, 1, 1)):
                assert after.get(year.key) == year
                if year.ends_on < transition.first_on:
                    assert before.get(year.key) == year
                else:
                    assert year.ends_on.month == month


def test_the_deadlines_of_grants_and_gifts_follow_the_closing(app: Application, anne: int) -> None:
    grant_id = grants.granted(app, 500)

    close_in_december(app, SHORT_YEAR)

    assert grants.row(app, grant_id).report_deadline == date(2027, 6, 30)
    assert app.service(GiftsService).book(2026).declaration.deadline == date(2027, 5, 4)


def test_a_grant_awarded_before_the_change_is_earned_in_its_new_year(app: Application, anne: int) -> None:
    grants.granted(app, 500, year_from=2027)

    close_in_december(app, SHORT_YEAR)

    assert app.ledger.report(2027, AccountingBasis.ACCRUAL).income == 500


def test_an_assembly_votes_on_a_seasons_activity_and_a_financial_years_accounts(app: Application, anne: int) -> None:
    close_in_december(app, None)

    with on_day(app, date(2027, 3, 2)):
        meeting_id = app.meetings.save_meeting(
            SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2027, 3, 30), with_typical_agenda=True)
        )
        assert app.service(FinancialReportService).choose_year() == 2026

    titles = [item.title for item in app.meetings.detail(meeting_id).agenda]
    assert [title.split()[-1] for title in titles[:4]] == ["2025-2026", "2026", "2027", "2027-2028"]


def test_a_paid_season_stays_unless_somebody_agrees_to_move_it(app: Application, anne: int) -> None:
    dues = list_due_dates(app, anne)

    choose_calendar_seasons(app)

    assert list_due_dates(app, anne) == dues
    assert app.association.period().label == "2026-2027"
    assert app.association.detail().tagline == "Depuis 1990"


@pytest.mark.parametrize("is_locked", [False, True])
def test_moving_the_season_leaves_earlier_financial_years(app: Application, anne: int, is_locked: bool) -> None:
    if is_locked:
        app.closing.lock(LAST_SEASON.last_on)

    with answering(lambda question: "Clôture des comptes" in question.text):
        choose_calendar_seasons(app)

    assert app.association.period().label == "2027"
    assert app.ledger.report(2025).period == LAST_SEASON


def test_a_partly_locked_season_cannot_move(app: Application, anne: int) -> None:
    app.closing.lock(SHORT_YEAR.last_on)

    with answering(lambda _question: True), pytest.raises(UserError, match="verrouillés"):
        choose_calendar_seasons(app)


def test_the_commands_create_calendar_accounts_and_name_a_year_by_its_month(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "club.secretariat"
    run("new", file, "--name", "Club", "--members", "persons", "--accounts-start", 1)
    app = Application(Store.open(file))
    record(app, "-7", CategoryKey.RENT, date(2025, 3, 1))
    record(app, "-9", CategoryKey.RENT, date(2025, 10, 1))
    assert app.association.period().starts_on.month == 9
    assert app.ledger.report(2025).expenses == 16

    # Two financial years now start in 2025: in January and in September.
    app.closing.set_closing_date(SetClosingDate(month=8, transition=UNTIL_AUGUST))
    app.close_without_backup()

    for year, expenses in (("2025", "7.00"), ("2025-01", "7.00"), ("2025-09", "9.00")):
        report = json.loads(run("--db", file, "finance", "report", "--year", year, "--json").out)
        assert (report["year"], report["expenses"]) == (2025, expenses)
