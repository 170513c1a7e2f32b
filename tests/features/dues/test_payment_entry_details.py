"""Test what the treasurer reads while she enters payments: their numbers, what is left, and short messages."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind
from secretariat.features.bank.text.matches import format_match_confirmation
from secretariat.features.dues.commands import Cheque, RecordPayment
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.family_club import FamilyClub
from tests.helpers.services.accounting_sample import match_bank_line, pay, statement
from tests.helpers.services.online_orders import import_members_list

SEPTEMBER = date(2026, 9, 19)


@pytest.fixture
def club(app: Application) -> FamilyClub:
    return FamilyClub(app, rule=None)


def test_a_payment_entered_late_is_numbered_in_the_year_of_its_date(app: Application, club: FamilyClub) -> None:
    nina = club.add("Nina Costa")
    club.go_to(date(2027, 3, 10))

    pay(app, nina, 10, SEPTEMBER)
    match_bank_line(app, statement(app, (SEPTEMBER, "VIR NINA COSTA", 20)), MatchKind.PAYMENT, party_id=nina)
    lines = "Nom;Prénom;Tarif;Montant payé;Date de paiement\nRoy;Tom;Jeune;30;20/09/2026\nGay;Zoé;Jeune;40;20/01/2027\n"
    import_members_list(app, lines.encode())

    numbers = {int(row.amount): row.number for row in app.dues.payments()}
    assert numbers == {10: "PAI-2026-0001", 20: "PAI-2026-0002", 30: "PAI-2026-0003", 40: "PAI-2027-0001"}


def test_a_cheque_leaves_nothing_to_pay_if_held_cheques_cover_the_rest(app: Application, club: FamilyClub) -> None:
    amount = Decimal(50)
    cheques = (Cheque(amount, "1"), Cheque(amount, "2", date(2026, 11, 1)), Cheque(amount, "3", date(2027, 1, 1)))
    ids = app.dues.receive_payment(
        RecordPayment(
            party_id=club.add("Nina Costa"),
            paid_on=app.today,
            amount=3 * amount,
            method=PaymentMethod.CHEQUE,
            cheques=cheques,
        )
    )

    assert [share.left for line in app.dues.payment_batch(ids).lines for share in line.shares] == [0, 0, 0]


def test_a_locked_date_is_refused_with_the_way_to_unlock(app: Application, club: FamilyClub) -> None:
    nina = club.add("Nina Costa")
    club.go_to(date(2027, 10, 1))
    app.closing.lock(date(2027, 8, 31))

    with pytest.raises(ValidationError) as raised:
        pay(app, nina, 150, SEPTEMBER)

    message = str(raised.value.errors["paid_on"])
    assert "01/09/2027" in message
    assert "déverrouill" in message


def test_matching_a_deposit_of_many_cheques_names_two_and_counts_the_others() -> None:
    shares = [BankLineShare(MatchKind.PAYMENT, Decimal(10), name=f"Nom {rank}") for rank in range(36)]

    message = format_match_confirmation(BankMovement(1, SEPTEMBER, Decimal(360), "REMISE"), shares, "EUR")

    assert " ".join(message.split()).endswith("Nom 0, Nom 1 et 34 autres.")
