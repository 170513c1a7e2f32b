"""Test grants, and that what is granted and received is in the ledger."""

from __future__ import annotations

from dataclasses import fields
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, StaleRecordError, UserError, ValidationError
from secretariat.core.registry import list_optional_features
from secretariat.features.association.models import Association, PeriodLock
from secretariat.features.grants.commands import CorrectGrantPayment, SaveGrant
from secretariat.features.grants.dashboard import list_grant_todos
from secretariat.features.grants.rows import GrantPaymentRow, GrantRow
from secretariat.features.grants.rules import AidType, GrantState
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import AccountingBasis, CategoryKey
from tests.helpers.services.grants import PAID_ON, TODAY, asked, book, category_id, granted, pay, row
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases
AUTUMN = date(2026, 10, 5)
YEAR_END = date(2026, 12, 31)


@pytest.fixture(autouse=True)
def _association(app: Application) -> None:
    with app.store.write("Sample") as unit:
        features = [feature.name for feature in list_optional_features()]
        unit.add(Association(id=1, name="Arvenne Numérique", enabled_features=features))


@pytest.fixture
def service(app: Application) -> GrantsService:
    return app.service(GrantsService)


@pytest.fixture
def notices(app: Application) -> list[str]:
    received = list[str]()
    app.changes.subscribe(lambda changes: received.extend(changes.notices))
    return received


def lock_year(app: Application) -> None:
    with app.store.write("Sample") as unit:
        unit.add(PeriodLock(until=YEAR_END, locked_on=TODAY, locked_by="Inès"))


def edit(app: Application, shown: GrantRow, **changes: Any) -> None:
    """Save a grant's form with some fields changed."""
    values = {field.name: getattr(shown, field.name) for field in fields(SaveGrant)}
    app.service(GrantsService).save_grant(SaveGrant(**values | changes))


def correct(app: Application, payment: GrantPaymentRow, **changes: Any) -> None:
    """Save a payment's form with some fields changed."""
    values = {"grant_id": payment.grant_id, "amount": payment.amount, "paid_on": payment.paid_on} | changes
    app.service(GrantsService).correct_payment(
        CorrectGrantPayment(
            transaction_id=payment.transaction_id,
            version=payment.version,
            former_grant_id=payment.grant_id,
            **values,
        )
    )


def list_balances_owed(app: Application, on: date | None = None) -> list[Decimal]:
    return sorted(receivable.balance for receivable in app.ledger.receivables(ReceivableFilter(on=on)))


def load_incomes(app: Application, year: int) -> tuple[Decimal, Decimal]:
    """Return a year's income on the cash basis, then on the accrual basis."""
    return app.ledger.report(year, AccountingBasis.CASH).income, app.ledger.report(year, AccountingBasis.ACCRUAL).income


# Grants


@pytest.mark.quick
def test_a_grant_paid_in_two_parts_is_in_the_accounts_and_in_the_activity_report(app: Application) -> None:
    id_ = assert_undoable(app, lambda: asked(app, 6000))
    assert row(app, id_).state is GrantState.REQUESTED
    assert list_balances_owed(app) == []

    assert_undoable(app, lambda: edit(app, row(app, id_), granted=Decimal(5000), decided_on=date(2026, 1, 12)))
    assert row(app, id_).state is GrantState.GRANTED
    pay(app, id_, 3000)
    assert row(app, id_).state is GrantState.PARTLY_PAID
    pay(app, id_, 2000, date(2027, 2, 1))
    assert row(app, id_).state is GrantState.PAID

    assert list_balances_owed(app, YEAR_END) == [2000]
    assert load_incomes(app, 2026) == (3000, 5000)
    assert load_incomes(app, 2027) == (2000, 0)
    assert [app.annual_report.report(year).value("subsidies") for year in (2026, 2027)] == [300_000, 200_000]


def test_the_share_of_grants_counts_public_grants_as_the_income_does(app: Application) -> None:
    id_ = granted(app, 7200)
    pay(app, id_, 3600)
    pay(app, id_, 3600, date(2027, 2, 1))
    granted(app, 1000, aid=AidType.OTHER, funder="Fondation")
    book(app, 300, CategoryKey.GRANTS)
    book(app, 1500, CategoryKey.SERVICES)
    book(app, 2000, CategoryKey.SERVICES, date(2027, 2, 1))

    shares = [app.annual_report.report(year).get("grant_share") for year in (2026, 2027)]

    assert [share and (share.value, share.whole) for share in shares] == [(750_000, 1_000_000), None]


@pytest.mark.parametrize(
    ("field", "values"),
    [
        ("funder", {"funder": " - "}),
        ("purpose", {"purpose": ""}),
        ("year_to", {"year_to": 2025}),
        ("granted", {"granted": Decimal(-1), "decided_on": PAID_ON}),
        ("granted", {"granted": Decimal("1.005"), "decided_on": PAID_ON}),
        ("granted", {"granted": Decimal(1), "decided_on": PAID_ON, "is_refused": True}),
        ("granted", {"decided_on": PAID_ON}),
        ("decided_on", {"granted": Decimal(1)}),
        ("decided_on", {"granted": Decimal(1), "decided_on": date(2028, 1, 1)}),
        ("reported_on", {"reported_on": date(2028, 1, 1)}),
        ("task_due_on", {"task": "Signer"}),
        ("task", {"task_due_on": PAID_ON}),
    ],
)
def test_an_invalid_grant_is_refused_on_its_field(app: Application, field: str, values: dict[str, Any]) -> None:
    before = dump_tables(app.store)
    with pytest.raises(ValidationError) as refusal:
        asked(app, **values)
    assert list(refusal.value.errors) == [field]
    assert dump_tables(app.store) == before


def test_a_funder_is_recognised_whatever_its_case_and_accents(app: Application) -> None:
    assert row(app, asked(app)).funder_id == row(app, asked(app, funder="REGION")).funder_id


def test_a_grant_that_turns_out_to_be_refused_is_owed_no_more(app: Application) -> None:
    id_ = granted(app, 900)
    edit(app, row(app, id_), granted=None, is_refused=True)
    assert row(app, id_).state is GrantState.REFUSED
    assert not row(app, id_).is_open
    assert load_incomes(app, 2026) == (0, 0)


def test_a_corrected_date_of_the_answer_moves_the_debt(app: Application) -> None:
    id_ = granted(app, 900)
    edit(app, row(app, id_), decided_on=date(2027, 1, 12))
    assert list_balances_owed(app, YEAR_END) == []
    assert list_balances_owed(app) == [900]


def test_each_year_is_owed_its_part_and_never_less_than_it_was_paid(app: Application) -> None:
    id_ = granted(app, 9000, year_to=2028)
    pay(app, id_, 4000)
    assert list_balances_owed(app) == [2000, 3000]
    assert len(row(app, id_).payments) == 1

    edit(app, row(app, id_), granted=Decimal(6000))
    assert list_balances_owed(app) == [1000, 1000]


def test_aid_in_kind_is_owed_nothing_until_it_is_changed_to_money(app: Application) -> None:
    id_ = granted(app, 900, aid=AidType.IN_KIND)
    assert (row(app, id_).granted, list_balances_owed(app)) == (900, [])

    edit(app, row(app, id_), aid=AidType.MONEY)
    assert (row(app, id_).granted, list_balances_owed(app)) == (900, [900])


def test_other_funding_is_income_but_no_grant_in_the_activity_report(app: Application) -> None:
    pay(app, granted(app, 900, aid=AidType.OTHER), 900)
    assert load_incomes(app, 2026) == (900, 900)
    assert app.annual_report.report(2026).value("subsidies") == 0


@pytest.mark.parametrize(
    "changes", [{"granted": Decimal(2999)}, {"granted": None, "is_refused": True}, {"aid": AidType.IN_KIND}]
)
def test_less_money_cannot_be_granted_than_was_received(app: Application, changes: dict[str, Any]) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 3000)
    with pytest.raises(ValidationError):
        edit(app, row(app, id_), **changes)
    assert list_balances_owed(app) == [2000]


def test_deleting_a_grant_removes_its_debt_and_its_files(app: Application, service: GrantsService) -> None:
    id_ = granted(app, 900)
    service.attach_contents(id_, [("convention.txt", b"signed")])
    assert_undoable(app, lambda: service.remove_grant(id_))
    assert service.grants() == []
    assert list_balances_owed(app) == []


def test_a_grant_with_a_payment_cannot_be_deleted(app: Application, service: GrantsService) -> None:
    id_ = granted(app, 900)
    pay(app, id_, 100)
    with pytest.raises(UserError, match="Supprimez"):
        service.remove_grant(id_)


def test_an_amount_granted_that_a_colleague_changed_is_not_overwritten(app: Application) -> None:
    shown = row(app, granted(app, 900))
    with other_workstation(app) as other:
        edit(other, shown, granted=Decimal(800))
    with pytest.raises(StaleRecordError):
        edit(app, shown, note="Relancer")


# Payments


def test_a_payment_is_corrected_in_amount_and_date(app: Application) -> None:
    id_ = granted(app, 9000, year_to=2028)
    pay(app, id_, 400)

    assert_undoable(app, lambda: correct(app, *row(app, id_).payments, amount=Decimal(4000), paid_on=date(2027, 1, 4)))

    assert list_balances_owed(app) == [2000, 3000]
    assert [app.ledger.report(year, AccountingBasis.CASH).income for year in (2026, 2027)] == [0, 4000]


def test_a_payment_cannot_be_raised_above_what_is_granted(app: Application) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 3000)
    pay(app, id_, 1000, AUTUMN)
    with pytest.raises(ValidationError, match=r"4\s000"):
        correct(app, row(app, id_).payments[0], amount=Decimal(4001))


def test_a_payment_on_the_wrong_grant_is_moved_with_its_payer(app: Application) -> None:
    wrong_id = granted(app, 5000)
    right_id = granted(app, 4000, funder="Ville", purpose="Salon")
    pay(app, wrong_id, 3000)

    correct(app, *row(app, wrong_id).payments, grant_id=right_id)

    assert [row(app, id_).awaited for id_ in (wrong_id, right_id)] == [5000, 1000]
    (transaction,) = app.ledger.transactions(TransactionFilter())
    assert transaction.name == "Ville"
    assert "Animation" not in transaction.description


def test_a_deleted_payment_is_awaited_again(app: Application, service: GrantsService) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 3000)
    service.remove_payment(*row(app, id_).payments)
    assert row(app, id_).awaited == 5000
    assert load_incomes(app, 2026) == (0, 5000)

    service.remove_grant(id_)
    assert load_incomes(app, 2026) == (0, 0)


def test_income_entered_before_its_grant_is_linked_rather_than_entered_again(
    app: Application, service: GrantsService
) -> None:
    book(app, 3000, CategoryKey.GRANTS)
    assert app.annual_report.report(2026).value("subsidies") == 300_000
    id_ = granted(app, 5000)
    with pytest.raises(DuplicatePaymentError):
        pay(app, id_, 3000)

    correct(app, *service.payments(), grant_id=id_)
    assert load_incomes(app, 2026) == (3000, 5000)
    assert app.annual_report.report(2026).value("subsidies") == 300_000

    correct(app, *service.payments(), grant_id=None)
    assert load_incomes(app, 2026) == (3000, 8000)


def test_the_rest_of_a_shared_transaction_is_neither_changed_nor_deleted(
    app: Application, service: GrantsService
) -> None:
    id_ = granted(app, 5000)
    (debt,) = app.ledger.receivables(ReceivableFilter(grant_id=id_))
    sale = SplitDraft(Decimal(70), category_id=category_id(app, CategoryKey.SERVICES))
    app.ledger.save_transaction(SaveTransaction(paid_on=PAID_ON, splits=(SplitDraft(Decimal(3000), debt.id), sale)))

    correct(app, *service.payments(), amount=Decimal(2000))
    with pytest.raises(UserError, match="Opérations"):
        service.remove_payment(*service.payments())

    assert [transaction.amount for transaction in app.ledger.transactions(TransactionFilter())] == [2070]


# The remainder


def test_a_remainder_is_given_up_on_its_date_and_can_be_awaited_again(app: Application, service: GrantsService) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 4000)

    assert_undoable(app, lambda: service.give_up_remainder(id_, date(2027, 3, 1)))
    assert row(app, id_).state is GrantState.PAID
    assert list_balances_owed(app, YEAR_END) == [1000]
    assert list_balances_owed(app) == []

    assert_undoable(app, lambda: service.await_remainder(id_))
    assert list_balances_owed(app) == [1000]
    assert load_incomes(app, 2027) == (0, 0)


@pytest.mark.parametrize("day", [date(2026, 1, 11), date(2028, 1, 1)])
def test_a_remainder_is_given_up_between_the_answer_and_today(
    app: Application, service: GrantsService, day: date
) -> None:
    with pytest.raises(ValidationError):
        service.give_up_remainder(granted(app), day)


def test_what_was_given_up_shrinks_with_corrections_and_keeps_its_date(
    app: Application, service: GrantsService
) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 4000)
    service.give_up_remainder(id_, AUTUMN)

    correct(app, *row(app, id_).payments, amount=Decimal(4200))
    assert row(app, id_).given_up == 800
    edit(app, row(app, id_), granted=Decimal(4500))

    assert (row(app, id_).given_up, row(app, id_).given_up_on) == (300, AUTUMN)
    assert load_incomes(app, 2026) == (4200, 4200)


def test_a_second_remainder_is_refused_rather_than_move_the_first(app: Application, service: GrantsService) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 4000)
    service.give_up_remainder(id_, AUTUMN)
    edit(app, row(app, id_), granted=Decimal(5200))

    with pytest.raises(UserError, match="déjà été abandonnée"):
        service.give_up_remainder(id_, TODAY)
    assert load_incomes(app, 2026) == (4000, 4200)


# Locked periods


@pytest.mark.parametrize("years", [{"year_from": 2027, "year_to": 2027}, {"year_to": 2027}])
def test_the_years_of_a_locked_grant_cannot_change(app: Application, years: dict[str, int]) -> None:
    id_ = granted(app, 5000)
    lock_year(app)

    with pytest.raises(ValidationError, match="errouill"):
        edit(app, row(app, id_), **years)


def test_a_locked_payment_cannot_change(app: Application, service: GrantsService) -> None:
    id_ = granted(app, 5000)
    other_id = granted(app, 5000, purpose="Salon")
    pay(app, id_, 3000)
    lock_year(app)
    (payment,) = row(app, id_).payments

    for changes in ({"amount": Decimal(300)}, {"paid_on": TODAY}, {"grant_id": other_id}):
        with pytest.raises(UserError, match="errouill"):
            correct(app, payment, **changes)
    with pytest.raises(UserError, match="errouill"):
        service.remove_payment(payment)
    assert load_incomes(app, 2026) == (3000, 10_000)


def test_corrections_of_a_locked_grant_count_from_the_first_open_day(
    app: Application, service: GrantsService, notices: list[str]
) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 3000)
    lock_year(app)

    edit(app, row(app, id_), granted=Decimal(4500))
    assert list_balances_owed(app) == [1500]
    service.give_up_remainder(id_, AUTUMN)
    assert list_balances_owed(app) == []

    assert ["01/01/2027" in notice for notice in notices] == [True, True]
    assert list_balances_owed(app, YEAR_END) == [2000]
    assert load_incomes(app, 2026) == (3000, 5000)


def test_a_remainder_given_up_in_a_locked_period_stays_there(app: Application, service: GrantsService) -> None:
    id_ = granted(app, 5000)
    pay(app, id_, 4000)
    service.give_up_remainder(id_, AUTUMN)
    lock_year(app)

    edit(app, row(app, id_), note="Soldée")
    assert load_incomes(app, 2027) == (0, 0)
    service.await_remainder(id_)

    assert load_incomes(app, 2026) == (4000, 4000)
    assert load_incomes(app, 2027) == (0, 1000)


def test_an_answer_dated_in_a_locked_period_is_owed_from_the_first_open_day(
    app: Application, notices: list[str]
) -> None:
    lock_year(app)
    granted(app, 5000, year_from=2027)
    assert (list_balances_owed(app, YEAR_END), list_balances_owed(app)) == ([], [5000])
    assert ["01/01/2027" in notice for notice in notices] == [True]


# Deadlines and files


def test_the_report_is_due_after_the_last_year_unless_a_date_is_agreed(app: Application) -> None:
    assert row(app, granted(app, year_to=2028)).report_deadline == date(2029, 6, 30)
    assert row(app, granted(app, report_due_on=date(2027, 3, 31))).report_deadline == date(2027, 3, 31)


def test_deadlines_appear_on_the_home_page_until_they_are_done(app: Application, service: GrantsService) -> None:
    id_ = granted(app, task="Demander le solde", task_due_on=date(2027, 7, 15))

    def list_todos(month: int, day: int) -> list[tuple[str, str]]:
        todos = list_grant_todos(app, datetime(2027, month, day, 12, tzinfo=UTC))
        return [(" ".join(todo.title.split()), todo.tone) for todo in todos]

    report = "Envoyer le compte rendu : Animation 2026"
    assert list_todos(4, 30) == []
    assert list_todos(5, 1) == [(report, "warn")]
    assert list_todos(6, 1) == [(report, "bad"), ("Demander le solde : Animation 2026", "warn")]

    for deadline in row(app, id_).deadlines:
        service.complete_deadline(id_, deadline)
    assert list_todos(7, 20) == []
    assert row(app, id_).reported_on == TODAY


def test_files_are_attached_once_and_removed(app: Application, service: GrantsService, tmp_path: Path) -> None:
    id_ = asked(app)
    file = tmp_path / "convention.txt"
    file.write_bytes(b"signed")

    service.attach_files(id_, [file])
    with pytest.raises(UserError, match="déjà"):
        service.attach_files(id_, [file])
    (attached,) = row(app, id_).files
    assert service.file_content(attached.id) == b"signed"

    assert_undoable(app, lambda: service.remove_file(attached.id))
    assert row(app, id_).files == ()


def test_the_search_finds_a_grant_by_its_funder(app: Application) -> None:
    asked(app, funder="Ademe")
    assert [result.line.text for result in app.search.find("ademe").results] == ["Animation 2026"]
