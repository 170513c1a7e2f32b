"""Test that the home page counts as the other pages do, without building their lists."""

from datetime import date
from unittest.mock import patch

import pytest

from secretariat.application import Application
from secretariat.core.progress import Progress
from secretariat.features.dues.campaign_todos import load_dues_card
from secretariat.features.dues.debt_todos import iter_debt_todos, iter_other_debt_todos
from secretariat.features.dues.hookspecs import PROBABLE_PAYMENTS
from secretariat.features.dues.queries import debts_by_member, due_balances
from secretariat.features.dues.queries.season_list import load_season_list, load_season_totals
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members_tab.dashboard import load_member_figures, load_members_card
from secretariat.features.members_tab.queries.member_list import load_member_rows, load_member_summaries
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.accounting_sample import pay


@pytest.fixture
def club(app: Application) -> RenewingClub:
    return RenewingClub(app)


def renew_anne(app: Application, club: RenewingClub) -> None:
    club.open_next_season()
    club.go_to(date(2027, 9, 13))
    app.dues.enrol([club.anne], 2027)
    pay(app, club.anne, 15)


def test_a_clubs_card_of_members_does_not_follow_payments(app: Application, club: RenewingClub) -> None:
    renew_anne(app, club)
    tables: set[str] = set()
    with app.store.readings.track(Progress(), tables):
        load_members_card(app, app.today)
    assert "enrolment" in tables
    assert Split.__tablename__ not in tables
    assert load_member_figures(app, app.today).to_renew_count == 4


def test_the_card_of_dues_builds_no_row_for_a_paid_due(app: Application, club: RenewingClub) -> None:
    with patch.object(due_balances, "_build_due_row", wraps=due_balances._build_due_row) as build_row:
        load_dues_card(app, app.today)
    assert {call.args[0].party_id for call in build_row.call_args_list} == {club.paul}


def test_bank_lines_are_not_matched_while_nobody_is_late(app: Application, club: RenewingClub) -> None:
    pay(app, club.paul, 40, method=PaymentMethod.CHEQUE, cheque_number="4410001", deposit_from=date(2027, 8, 1))
    with patch.object(PROBABLE_PAYMENTS, "enabled", return_value=()) as list_sources:
        assert [(row.id, row.late) for row in app.dues.debts_detail().rows] == [(club.paul, 0)]
    list_sources.assert_not_called()


@pytest.mark.parametrize("day", [date(2026, 9, 9), date(2027, 6, 21), date(2027, 9, 13), date(2028, 10, 1)])
def test_the_counts_are_those_of_the_lists(app: Application, club: RenewingClub, day: date) -> None:
    renew_anne(app, club)
    with app.store.read() as unit:
        session = unit.session
        for year in (2026, 2027):
            assert load_season_totals(session, year, day) == load_season_list(session, year, day).totals

        summaries = load_member_summaries(session, day, counts_renewals=True)
        assert [row.is_to_renew for row in summaries] == [row.is_to_renew for row in load_member_rows(session, day)]

        late = debts_by_member.load_debts_detail(session, day, only_late=True)
        whole = debts_by_member.load_debts_detail(session, day)
    assert list(iter_debt_todos(late)) == list(iter_debt_todos(whole))
    assert list(iter_other_debt_todos(late, has_list=True)) == list(iter_other_debt_todos(whole, has_list=True))
