"""Test what an import asks about its money: deposited cheques, the dates of refunds, and instalments."""

from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.features.bank.import_errors import NotOnlinePaymentsError
from secretariat.features.member_import.errors import OnlinePaymentsListError
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from secretariat.importing.payment_questions import NONE_DEPOSITED, PaymentAnswers, RefundDateError
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines, statement
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_payments_list, import_members_list
from tests.helpers.tables import assert_undoable

IN_HAND = "Chèques à encaisser"
DAY = date(2026, 9, 14)
ORDER = SampleOrder(9001, DAY, "Eva Dumas", [OrderedMember("Eva Dumas", "Adulte", 120)])
REFUNDED = ORDER._replace(status="Remboursé")
IN_THREE = ORDER._replace(gift=10, instalments=[(DAY, 40), (date(2026, 10, 14), 40)])
OTHER = SampleOrder(9002, DAY, "Hugo Blanc", [OrderedMember("Hugo Blanc", "Adulte", 120)])


@pytest.fixture
def club(app: Application) -> Club:
    """Return a club on 25 November 2026."""
    return Club(app)


def import_cheques(club: Club, *days: str, **answers: Any) -> ImportReport:
    names = ("Noel;Rose", "Vidal;Marc", "Huet;Karim")
    lines = [f"{name};Adulte;120;Chèque;{day}" for name, day in zip(names, days, strict=False)]
    content = "\n".join(("Nom;Prénom;Tarif;Montant payé;Mode de paiement;Date de paiement", *lines))
    return import_members_list(club.app, content.encode(), payments=PaymentAnswers(**answers))


@pytest.mark.parametrize(
    ("answer", "balances"),
    [
        (None, {"Banque": 120, IN_HAND: 120}),
        (NONE_DEPOSITED, {IN_HAND: 240}),
        (date(2026, 11, 20), {"Banque": 240}),
    ],
)
def test_cheques_of_a_list_are_in_hand_after_the_date_that_is_answered_or_proposed(
    club: Club, answer: date | None, balances: dict[str, int]
) -> None:
    report = import_cheques(club, "10/09/2026", "20/11/2026", deposited_until=answer)
    assert len(report.payment_questions.cheques) == 2
    assert club.figures() == {**balances, "Cotisations": 240}


def test_undated_cheques_are_proposed_as_deposited_only_in_the_first_list_of_a_season_under_way(club: Club) -> None:
    import_cheques(club, "", "")
    assert club.figures() == {"Banque": 240, "Cotisations": 240}

    club.go_to(2026, 12, 2)
    report = import_cheques(club, "", "", "")
    assert len(report.payment_questions.cheques) == 1
    assert club.figures() == {"Banque": 240, IN_HAND: 120, "Cotisations": 360}


def test_offline_cheque_of_an_order_is_in_hand(club: Club) -> None:
    report = club.import_members(ORDER._replace(method="Chèque", day=date(2026, 11, 20)))
    assert not report.payment_questions.asks_instalments
    assert club.figures() == {IN_HAND: 120, "Cotisations": 120}


@pytest.mark.parametrize("answer", [NONE_DEPOSITED, date(2026, 11, 25)], ids=["in hand", "deposited"])
def test_a_later_deposit_on_a_statement_takes_the_cheques_of_a_list_once(club: Club, answer: date) -> None:
    import_cheques(club, "18/11/2026", "20/11/2026", deposited_until=answer)

    accept_first_proposals(club.app, *import_bank_lines(club.app, "24/11/2026;REMISE CHEQUES;;240,00"))
    assert club.figures() == {"Banque": 240, "Cotisations": 240}
    assert club.bank.unmatched_lines() == ()


def test_a_deposit_is_proposed_with_the_cheques_in_hand_after_older_ones_that_no_statement_shows(club: Club) -> None:
    import_cheques(club, "10/09/2026", "18/11/2026", "20/11/2026")

    (row,) = import_bank_lines(club.app, "24/11/2026;REMISE CHEQUES;;240,00")
    accept_first_proposals(club.app, row)
    assert club.figures() == {"Banque": 360, "Cotisations": 360}


def import_list(club: Club, kind: str, *orders: SampleOrder, **answers: Any) -> None:
    if kind == "members":
        club.import_members(*orders, payments=PaymentAnswers(**answers))
    else:
        club.import_payments(*orders, **answers)


@pytest.mark.parametrize("has_payments", [False, True])
@pytest.mark.parametrize("kind", ["members", "payments"])
def test_a_refund_that_may_precede_a_closing_needs_its_date(club: Club, kind: str, has_payments: bool) -> None:
    club.import_members(ORDER)
    if has_payments:
        club.import_payments(ORDER)
    before = club.figures(2026)

    club.go_to(2027, 10, 20)
    with pytest.raises(RefundDateError, match="9001"):
        import_list(club, kind, REFUNDED)

    import_list(club, kind, REFUNDED, refund_dates={"9001": date(2027, 10, 20)})
    assert club.figures(2026) == before
    assert "HelloAsso" not in club.figures(2027)


@pytest.mark.parametrize("valid_kind", ["members", "payments"])
@pytest.mark.parametrize("kind", ["members", "payments"])
def test_a_refund_cannot_precede_the_last_list_that_showed_its_order(club: Club, kind: str, valid_kind: str) -> None:
    club.import_members(ORDER)
    club.go_to(2027, 9, 5)
    import_list(club, valid_kind, ORDER, OTHER)

    club.go_to(2027, 10, 20)
    with pytest.raises(RefundDateError, match="05/09/2027"):
        import_list(club, kind, REFUNDED, refund_dates={"9001": date(2027, 8, 31)})
    import_list(club, kind, REFUNDED, refund_dates={"9001": date(2027, 9, 5)})
    assert club.dues()["Eva"] == (120, 0)


def test_an_old_export_does_not_keep_a_refund_from_its_true_date(club: Club) -> None:
    club.go_to(2027, 10, 20)
    club.import_members(ORDER, year=2026, payments=PaymentAnswers(exported_on=DAY))
    import_list(club, "payments", REFUNDED, refund_dates={"9001": date(2026, 10, 1)})
    assert club.figures(2026) == {}


def test_a_refund_is_asked_once_for_both_lists(club: Club) -> None:
    club.import_members(ORDER)
    club.import_payments(ORDER)
    club.go_to(2026, 12, 20)

    report = club.import_members(REFUNDED, payments=PaymentAnswers(refund_dates={"9001": date(2026, 12, 1)}))
    assert [(refund.key, refund.amount) for refund in report.payment_questions.refunds] == [("9001", 120)]
    assert club.bank.import_file(build_payments_list(REFUNDED)).payment_questions is None
    assert [line.booked_on for line in club.bank.lines() if line.amount < 0] == [date(2026, 12, 1)]
    assert club.bank.unmatched_lines() == ()


def test_a_list_of_payments_can_be_removed_with_its_refund(club: Club) -> None:
    club.import_payments(ORDER)
    assert_undoable(club.app, lambda: club.import_payments(REFUNDED))

    (account,) = club.bank.accounts()
    for statement_id in sorted(row.id for row in club.bank.statements(account.id)):
        club.bank.remove_statement(statement_id)
    assert not club.bank.lines()


@pytest.mark.parametrize("has_instalments", [False, True])
def test_instalments_are_asked_about_once_a_season(club: Club, has_instalments: bool) -> None:
    first = club.import_members(ORDER, payments=PaymentAnswers(has_instalments=has_instalments))
    second = club.import_members(ORDER, OTHER)

    assert first.payment_questions.asks_instalments
    assert not second.payment_questions.asks_instalments
    assert second.payment_questions.awaited_count == int(has_instalments)


def test_orders_with_instalments_count_only_what_the_list_of_payments_shows_even_without_the_bank(club: Club) -> None:
    club.app.association.set_feature_enabled("bank", False)
    report = club.import_members(IN_THREE, payments=PaymentAnswers(has_instalments=True))
    assert report.payments.count == 0
    assert club.figures() == {}
    assert not club.app.dues.debts_detail().list_debtors_to_remind(is_notice=False)

    assert "120,00" in club.import_payments(IN_THREE, OTHER)  # of an order that no list of members has shown
    assert club.dues() == {"Eva": (120, Decimal(80))}
    assert club.figures() == {"HelloAsso": 90, "Cotisations": 80, "Dons": 10}


@pytest.mark.release
def test_awaited_instalments_count_once_around_an_erasure(club: Club) -> None:
    club.import_members(IN_THREE, payments=PaymentAnswers(has_instalments=True))
    club.import_payments(IN_THREE._replace(instalments=IN_THREE.instalments[:1]))
    club.import_payments(IN_THREE._replace(instalments=[(DAY, 40), (date(2026, 10, 14), 80)]))
    party_id = club.find("Eva")
    club.app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2026, 11, 14)))
    club.app.anonymise([party_id])

    club.import_members(IN_THREE, OTHER)
    club.import_payments(IN_THREE._replace(instalments=[(DAY, 40), (date(2026, 10, 14), 80)]), OTHER)
    assert club.figures() == {"HelloAsso": 250, "Cotisations": 240, "Dons": 10}
    assert club.bank.unmatched_lines() == ()


def test_the_list_of_payments_is_not_read_as_members(club: Club) -> None:
    with pytest.raises(OnlinePaymentsListError):
        club.app.imports.read_source(build_payments_list(ORDER))


def test_a_bank_statement_is_not_taken_for_the_list_of_payments(club: Club) -> None:
    with pytest.raises(NotOnlinePaymentsError):
        club.bank.import_file(statement("24/11/2026;REMISE CHEQUES;;240,00"), is_online_only=True)
