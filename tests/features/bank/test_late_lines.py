"""Test statements, payments and lists that are entered long after their dates."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import update

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, ValidationError
from secretariat.core.questions import answering
from secretariat.features.accounts_tab.report_service import FinancialReportService
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rows import ReconciliationLineRow
from secretariat.features.bank.rules.matching_types import Counterpart, choose_category_key
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind, needs_explicit_choice
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text.checks import describe_balance_check
from secretariat.features.bank.text.matches import format_match_clue
from secretariat.features.closing.rows import ClosingIssueKind
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.bank_match_checks import BankMatchConflictError
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, PaymentMethod
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.club_year import record
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services.bank import HEADERS, take
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.online_orders import import_members_list

NOVEMBER = date(2027, 11, 15)


@pytest.fixture(autouse=True)
def club(app: Application) -> RenewingClub:
    """Return a club in October 2028, where nothing was entered for 2027-2028."""
    club = RenewingClub(app)
    club.go_to(date(2028, 10, 10))
    app.association.set_feature_enabled("bank", True)
    return club


def pay(
    app: Application, party_id: int, day: date, method: PaymentMethod = PaymentMethod.CASH, **values: object
) -> int:
    return app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=day, amount=Decimal(40), method=method, **values)
    )


@pytest.mark.parametrize(
    ("day", "label", "year"),
    [
        ("15/11/2027", "COTISATION 2027-2028", 2027),
        ("15/11/2027", "", 2027),
        ("15/06/2027", "", 2027),
        ("15/09/2028", "2027/28", 2027),
        ("15/06/2028", "COTISATION 2028-2029", 2028),
        ("15/09/2028", "", 2028),
    ],
)
def test_a_line_pays_the_season_that_it_names_or_else_that_of_its_date(
    app: Application, club: RenewingClub, day: str, label: str, year: int
) -> None:
    accept_first_proposals(app, *import_bank_lines(app, f"{day};VIR ANNE ROYER {label};;40,00"))
    assert club.balances(club.anne) == {2026: 0, year: 0}


def test_an_old_line_does_not_pay_the_due_of_the_current_season(app: Application, club: RenewingClub) -> None:
    app.dues.enrol([club.anne])
    accept_first_proposals(app, *import_bank_lines(app, "15/11/2027;VIR ANNE ROYER;;40,00"))
    assert club.balances(club.anne) == {2026: 0, 2027: 0, 2028: 40}


def test_lines_matched_together_enrol_each_payer_on_her_own_date(app: Application) -> None:
    rows = import_bank_lines(app, "15/11/2027;VIR ANNE ROYER;;40,00", "15/02/2028;VIR MICHEL DUVAL;;215,00")
    accept_first_proposals(app, *rows)
    assert app.ledger.report(2027).income == 255
    assert [due.year for due in app.dues.debts(date(2027, 12, 31))] == [2026]


@pytest.mark.parametrize(("day", "label"), [(NOVEMBER, ""), (date(2027, 8, 25), ""), (date(2028, 10, 1), "2027-2028")])
def test_a_typed_payment_renews_for_a_past_season(app: Application, club: RenewingClub, day: date, label: str) -> None:
    pay(app, club.anne, day, reference=label)
    assert club.balances(club.anne) == {2026: 0, 2027: 0}


def test_a_member_who_has_left_since_can_pay_a_past_season(app: Application, club: RenewingClub) -> None:
    app.members.change_state(ChangeState(party_id=club.anne, state=State.RESIGNED, since=app.today))
    pay(app, club.anne, NOVEMBER)
    assert club.balances(club.anne) == {2026: 0, 2027: 0}


def test_a_listed_payment_is_for_the_season_of_its_date(app: Application, club: RenewingClub) -> None:
    import_members_list(app, "Nom;Prénom;Montant payé;Date de paiement\nRoyer;Anne;40;15/11/2027\n".encode())
    assert club.balances(club.anne) == {2026: 0, 2027: 0}


def test_a_slip_typed_after_its_line_moves_back_with_its_cheques(app: Application, club: RenewingClub) -> None:
    club.go_to(date(2027, 9, 5))
    app.dues.create_deposit_slip([pay(app, club.paul, app.today, PaymentMethod.CHEQUE, year=2026)])
    accept_first_proposals(app, *import_bank_lines(app, "28/08/2027;REMISE CHEQUES;;40,00"))

    report = app.ledger.report(2026)
    assert [account.closing for account in report.accounts] == [40, 255]
    assert report.owed == 0


def test_unmatching_a_slip_gives_its_cheques_their_dates_back(app: Application, club: RenewingClub) -> None:
    club.go_to(date(2027, 9, 5))
    app.dues.create_deposit_slip([pay(app, club.paul, date(2027, 9, 2), PaymentMethod.CHEQUE, year=2026)])
    (row,) = import_bank_lines(app, "28/08/2027;REMISE CHEQUES;;40,00")
    before = (app.ledger.report(2026).income, [payment.paid_on for payment in app.dues.payments()])

    accept_first_proposals(app, row)
    app.service(BankService).unmatch(row.line.id)
    assert (app.ledger.report(2026).income, [payment.paid_on for payment in app.dues.payments()]) == before


def test_a_refund_takes_the_date_of_its_line_even_if_its_credit_came_later(
    app: Application, club: RenewingClub
) -> None:
    (due,) = app.dues.member_dues(club.anne)
    with answering(lambda _question: True):
        set_due_amount(app, due, 25, "Blessure")
    accept_first_proposals(app, *import_bank_lines(app, "13/04/2027;VIR REMBOURSEMENT ANNE ROYER;15,00;"))

    assert app.ledger.report(2026).accounts[0].closing == -15


def match_april_rent(app: Application, last_day: str) -> int:
    rent_id = record(app, "-50", CategoryKey.RENT, date(2027, 4, 13))
    take(app, f"{HEADERS}13/04/2027;LOYER;50,00;;950,00\n{last_day};FRAIS;10,00;;940,00\n")
    accept_first_proposals(app, *app.service(BankService).unmatched_lines())
    return rent_id


def test_matched_money_cannot_be_moved_after_its_line(app: Application) -> None:
    rent_id = match_april_rent(app, "30/08/2027")
    with pytest.raises(BankMatchConflictError, match="13/04/2027"), app.store.write() as unit:
        unit.get(Transaction, rent_id).booked_on = NOVEMBER


@pytest.mark.parametrize("last_day", ["30/08/2027", "30/12/2027"])
def test_money_booked_after_its_statement_or_year_gives_a_balance_warning(app: Application, last_day: str) -> None:
    rent_id = match_april_rent(app, last_day)
    assert describe_balance_check(app.service(BankService).detail().accounts[0])[0] == "ok"

    # A line of a locked period is counted at a later date.
    with app.store.engine.begin() as connection:
        connection.execute(update(Transaction).filter_by(id=rent_id).values(booked_on=NOVEMBER))

    tone, message = describe_balance_check(app.service(BankService).detail().accounts[0])
    warnings = {issue.lack: issue.amount for issue in app.service(FinancialReportService).detail(2026).warnings}
    assert tone == "warn"
    assert warnings.get(ClosingIssueKind.BANK_DIFFERENCE) == 50
    assert "13/04/2027" in message


def test_cash_dated_before_the_opening_balance_is_refused_even_if_every_question_is_confirmed(
    app: Application, club: RenewingClub
) -> None:
    cash = next(row for row in app.ledger.accounts() if row.kind is AccountKind.CASH)
    app.ledger.save_account(
        SaveAccount(id=cash.id, version=cash.version, name=cash.name, kind=cash.kind, opened_on=date(2028, 9, 1))
    )

    with answering(lambda _question: True):
        pay(app, club.paul, date(2028, 9, 1))
        with pytest.raises(ValidationError, match="01/09/2028"):
            pay(app, club.anne, NOVEMBER)
    assert club.balances(club.anne) == {2026: 0}


def test_the_report_names_the_debts_that_held_cheques_cover(app: Application, club: RenewingClub) -> None:
    app.dues.enrol([club.anne])
    pay(app, club.anne, app.today, PaymentMethod.CHEQUE, deposit_from=date(2028, 12, 1))
    report = app.ledger.report(2028)
    assert (report.owed, report.held_cheques) == (80, 40)


def list_proposed_ids(row: ReconciliationLineRow) -> list[int | None]:
    return [proposal.shares[0].transaction_id for proposal in row.proposals]


def assert_offers_to_move_back(row: ReconciliationLineRow, transaction_id: int) -> None:
    assert list_proposed_ids(row)[:1] == [transaction_id]
    assert not row.proposals[0].is_certain
    assert any("sera ramenée au 15" in format_match_clue(clue, "EUR") for clue in row.proposals[0].clues)


@pytest.mark.parametrize("label", ["CB TRAITEUR DUPONT", "CHEQUE 1234567"])
@pytest.mark.parametrize("day", ["15/11/2027", "15/08/2028"])
def test_an_expense_dated_on_the_day_it_was_typed_is_proposed_for_an_older_line(
    app: Application, day: str, label: str
) -> None:
    expense_id = record(app, "-95", CategoryKey.EVENT_COSTS, app.today, description="Traiteur Dupont")
    (row,) = import_bank_lines(app, f"{day};{label};95,00;")
    assert_offers_to_move_back(row, expense_id)

    accept_first_proposals(app, row)
    assert [app.ledger.report(year).accounts[0].closing for year in (2027, 2028)] == [-95, -95]


def test_a_slip_dated_on_the_day_it_was_typed_is_proposed_for_an_older_line(
    app: Application, club: RenewingClub
) -> None:
    slip = app.dues.create_deposit_slip([pay(app, club.anne, date(2027, 11, 2), PaymentMethod.CHEQUE)])
    (row,) = import_bank_lines(app, "15/11/2027;REMISE CHEQUES 0001;;40,00")
    assert_offers_to_move_back(row, slip.id)

    accept_first_proposals(app, row)
    assert [app.ledger.report(year).accounts[0].closing for year in (2027, 2028)] == [40, 40]


def test_a_payment_dated_on_the_day_it_was_typed_is_proposed_for_an_older_line(
    app: Application, club: RenewingClub
) -> None:
    payment_id = pay(app, club.anne, app.today, PaymentMethod.TRANSFER, reference="2027-2028")
    (row,) = import_bank_lines(app, "15/11/2027;VIR ANNE ROYER;;40,00")
    assert_offers_to_move_back(row, payment_id)

    accept_first_proposals(app, row)
    assert club.balances(club.anne) == {2026: 0, 2027: 0}
    assert app.ledger.report(2027).income == 40


def test_the_user_chooses_between_an_unpaid_season_and_a_later_payment(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.anne, app.today, PaymentMethod.TRANSFER)
    (row,) = import_bank_lines(app, "15/11/2027;VIR ANNE ROYER;;40,00")

    assert list_proposed_ids(row)[:2] == [None, payment_id]
    assert needs_explicit_choice(row.proposals)
    assert not row.proposals[0].is_certain


def test_each_of_many_equal_expenses_typed_on_one_day_finds_its_line(app: Application) -> None:
    names = ("Dupont", "Lemaire", "Garnier", "Fabre", "Marchand")
    ids = [record(app, "-50", CategoryKey.RENT, app.today, description=name, is_another=True) for name in names]
    rows = import_bank_lines(app, *(f"1{day}/11/2027;LOYER {name};50,00;" for day, name in enumerate(names)))

    in_order = sorted(rows, key=lambda row: row.line.booked_on)
    assert [list_proposed_ids(row)[:1] for row in in_order] == [[id_] for id_ in ids]


def test_an_expense_with_a_line_of_its_own_is_not_proposed_for_an_older_one(app: Application) -> None:
    rent_id = record(app, "-50", CategoryKey.RENT, date(2028, 10, 2), description="Dupont")
    rows = import_bank_lines(app, "15/11/2027;VIR DUPONT;50,00;", "03/10/2028;VIR DUPONT;50,00;")
    assert [row.line.booked_on.year for row in rows if rent_id in list_proposed_ids(row)] == [2028]


def build_classing(app: Application, row: ReconciliationLineRow) -> MatchLine:
    key = choose_category_key(CategoryKey.EVENTS, row.line.amount)
    category = next(category for category in app.ledger.categories() if category.key is key)
    share = BankLineShare(MatchKind.CLASSED, row.line.amount, counterpart=Counterpart(category.name, category.id, key))
    return MatchLine(line_id=row.id, shares=(share,))


@pytest.mark.parametrize("is_slip", [True, False])
def test_classing_a_line_asks_if_its_money_was_typed_later(app: Application, club: RenewingClub, is_slip: bool) -> None:
    if is_slip:
        app.dues.create_deposit_slip([pay(app, club.anne, date(2027, 11, 2), PaymentMethod.CHEQUE)])
        (row,) = import_bank_lines(app, "15/11/2027;REMISE CHEQUES 0001;;40,00")
    else:
        record(app, "-95", CategoryKey.EVENT_COSTS, app.today, description="Traiteur Dupont")
        (row,) = import_bank_lines(app, "15/11/2027;CB TRAITEUR DUPONT;95,00;")

    bank = app.service(BankService)
    commands = [build_classing(app, row)]

    with pytest.raises(DuplicatePaymentError):
        bank.match(commands)
    assert len(bank.unmatched_lines()) == 1

    bank.match([replace(commands[0], is_another=True)])
    assert not bank.unmatched_lines()


@pytest.mark.parametrize("is_on_slip", [True, False])
@pytest.mark.parametrize("credited", ["35,00", "45,00"])
def test_classing_a_cheque_deposit_asks_if_a_mistyped_cheque_may_be_in_it(
    app: Application, club: RenewingClub, is_on_slip: bool, credited: str
) -> None:
    cheque_id = pay(app, club.anne, date(2027, 11, 2), PaymentMethod.CHEQUE)
    if is_on_slip:
        app.dues.create_deposit_slip([cheque_id])
    (row,) = import_bank_lines(app, f"15/11/2027;REMISE CHEQUES;;{credited}")

    with pytest.raises(DuplicatePaymentError):
        app.service(BankService).match([build_classing(app, row)])


def test_classing_a_cheque_deposit_ignores_cheques_seen_at_the_bank(app: Application, club: RenewingClub) -> None:
    app.dues.create_deposit_slip([pay(app, club.anne, date(2027, 11, 2), PaymentMethod.CHEQUE)])
    bank = app.service(BankService)
    (deposit,) = import_bank_lines(app, "05/11/2027;REMISE CHEQUES;;40,00")
    bank.match([MatchLine(line_id=deposit.id, shares=deposit.proposals[0].shares)])
    (row,) = import_bank_lines(app, "15/11/2027;REMISE CHEQUES LOTO;;300,00")

    bank.match([build_classing(app, row)])

    assert not bank.unmatched_lines()


@pytest.mark.parametrize(("last_line_on", "expected"), [("15/12/2027", None), ("15/03/2028", 40)])
@pytest.mark.parametrize("is_on_slip_of_today", [False, True])
def test_the_report_warns_of_a_cheque_that_months_of_statements_do_not_show(
    app: Application, club: RenewingClub, last_line_on: str, expected: int | None, is_on_slip_of_today: bool
) -> None:
    cheque_id = pay(app, club.anne, date(2027, 11, 2), PaymentMethod.CHEQUE)
    if is_on_slip_of_today:
        app.dues.create_deposit_slip([cheque_id])
    import_bank_lines(app, "15/10/2027;FRAIS;3,00;", f"{last_line_on};FRAIS;3,00;")

    warnings = {issue.lack: issue.amount for issue in app.service(FinancialReportService).detail(2027).warnings}
    assert warnings.get(ClosingIssueKind.UNSEEN_CHEQUES) == expected


@pytest.mark.parametrize(
    ("text", "method"),
    [
        ("VIREMENT EN VOTRE FAVEUR MME ANNE ROYER REMPLACEMENT CHEQUE", PaymentMethod.TRANSFER),
        ("VIR SEPA ANNE ROYER COTISATION AVEC REMISE", PaymentMethod.TRANSFER),
        ("REMISE CHEQUE ANNE ROYER SUITE VIREMENT REFUSE", PaymentMethod.CHEQUE),
    ],
)
def test_payment_takes_the_means_that_its_line_names_first(app: Application, text: str, method: PaymentMethod) -> None:
    accept_first_proposals(app, *import_bank_lines(app, f"15/11/2027;{text};;40,00"))
    assert [payment.method for payment in app.dues.payments() if payment.paid_on == NOVEMBER] == [method]
