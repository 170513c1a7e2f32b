"""Test who is late among those who pay an online order in instalments."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.debt_todos import iter_debt_todos
from secretariat.features.dues.queries.debts_by_member import load_debts_detail
from secretariat.features.dues.rows.debts import DebtRow
from secretariat.features.dues.rules.rates import Rate
from tests.helpers.club import create_club
from tests.helpers.services.dues_letters_sample import read_letter_texts
from tests.helpers.services.online_orders import (
    OrderedMember,
    SampleOrder,
    build_members_list,
    build_payments_list,
    import_members_list,
)

pytestmark = pytest.mark.both_databases

FIRST, SECOND, THIRD = (date(2027, month, 15) for month in (3, 4, 5))


def import_order(app: Application, *paid_days: date) -> None:
    """Import an order of three times 50 and a gift, whose second instalment was refused."""
    create_club(app, (Rate(name="Compétition", amount=Decimal(150)),))
    member = OrderedMember("Nina Perrot", "Compétition", 150)
    order = SampleOrder(4, FIRST, member.name, [member], gift=10, instalments=[(day, 50) for day in paid_days])
    refused = order._replace(instalments=[(SECOND, 50)], status="Refusé")

    import_members_list(app, build_members_list(order))
    app.service(BankService).import_file(build_payments_list(order, refused), file_name="paiements.csv")


def import_instalments(app: Application, *paid_days: date) -> int:
    """Import both lists for an order of three times 50 and a gift, and return its member's id."""
    member = OrderedMember("Nina Perrot", "Compétition", 150)
    order = SampleOrder(4, FIRST, member.name, [member], gift=10, instalments=[(day, 50) for day in paid_days])

    import_members_list(app, build_members_list(order))
    app.service(BankService).import_file(build_payments_list(order), file_name="paiements.csv")
    return app.dues.season_list().rows[0].id


def test_a_member_whose_instalments_arrive_is_never_late(app: Application) -> None:
    create_club(app, (Rate(name="Compétition", amount=Decimal(150)),))

    nina = import_instalments(app, FIRST, SECOND)
    assert (load_debt(app).owed, load_debt(app).late) == (50, 0)
    assert not list(iter_debt_todos(app.dues.debts_detail()))
    assert app.dues.dues_status(nina).is_up_to_date

    import_instalments(app, FIRST, SECOND, THIRD)
    assert all(app.dues.dues_status(nina, day).is_up_to_date for day in (FIRST, SECOND, THIRD))


def test_a_member_is_late_four_months_after_her_last_instalment(app: Application) -> None:
    create_club(app, (Rate(name="Compétition", amount=Decimal(150)),))

    nina = import_instalments(app, FIRST)

    assert app.dues.dues_status(nina, date(2027, 7, 15)).is_up_to_date
    assert app.dues.member_dues(nina, date(2027, 7, 16))[0].overdue == 100


def load_debt(app: Application) -> DebtRow:
    with app.store.read() as unit:
        return load_debts_detail(unit.session, app.today).rows[0]


@pytest.mark.parametrize(("paid_days", "owed"), [((FIRST, THIRD), 50), ((FIRST,), 100)])
def test_the_reminder_asks_for_the_refused_instalment_only(
    app: Application, paid_days: tuple[date, ...], owed: int
) -> None:
    import_order(app, *paid_days)

    debt = load_debt(app)
    assert (debt.owed, debt.late, debt.held) == (owed, 50, None)
    assert debt.refused_on == SECOND
    for text in read_letter_texts(app.dues_letters.prepare_reminders(), debt.id):
        assert "Il reste 50,00 € à payer depuis le 15 avril 2027" in text
        assert "le paiement HelloAsso du 15 avril 2027 a été rejeté" in text


def test_a_refused_instalment_makes_its_member_late_from_that_day(app: Application) -> None:
    import_order(app, FIRST)

    nina = load_debt(app).id
    assert app.dues.dues_status(nina, SECOND - timedelta(days=1)).is_up_to_date
    assert not app.dues.dues_status(nina, SECOND).is_up_to_date
    assert not app.dues.dues_status(nina).is_up_to_date
    assert list(iter_debt_todos(app.dues.debts_detail()))


def test_a_refused_instalment_paid_another_way_is_not_asked_again(app: Application) -> None:
    import_order(app, FIRST)

    app.dues.record_payment(RecordPayment(party_id=load_debt(app).id, paid_on=app.today, amount=Decimal(50)))

    debt = load_debt(app)
    assert (debt.owed, debt.late, debt.refused_on) == (50, 0, None)
