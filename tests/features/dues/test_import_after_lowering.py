"""Test that a list does not bring again the money that a stopped class freed from a typed payment."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application.facade import Application
from secretariat.features.dues.commands import Cheque, RecordPayment
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.rows import ImportAnswers
from tests.helpers import member_imports
from tests.helpers.dance_club import DanceClub
from tests.helpers.services.accounting_sample import pay

HELD = (Cheque(Decimal(185), "1"), Cheque(Decimal(185), "2", date(2028, 1, 5)))


def renew_in_june(app: Application, cheques: tuple[Cheque, ...] = ()) -> DanceClub:
    """Let Bea pay 370 for the next season, then go to November."""
    club = DanceClub(app)
    club.open_next_season()
    app.dues.receive_payment(
        RecordPayment(
            party_id=club.bea,
            year=2027,
            paid_on=app.today,
            amount=Decimal(370),
            method=PaymentMethod.CHEQUE,
            cheques=cheques,
        )
    )
    club.go_to(date(2027, 11, 20))
    return club


def sum_payments(app: Application) -> Decimal:
    with app.store.read() as unit:
        return sum(unit.session.scalars(select(Payment.amount)), Decimal(0))


def import_paid(app: Application, folder: Path, paid: int) -> Decimal:
    """Import what Bea has paid so far, and return the new money."""
    path = folder / "liste.csv"
    path.write_text(f"Nom;Prénom;Payé\nNoel;Bea;{paid}\n", encoding="utf-8")
    before = sum_payments(app)
    member_imports.import_file(app, path, answers=ImportAnswers(year=2027))
    return sum_payments(app) - before


@pytest.mark.parametrize(
    ("cheques", "refund_method"),
    [((), None), ((), PaymentMethod.TRANSFER), (HELD, None)],
    ids=["credit", "refund", "held cheque"],
)
def test_a_list_that_gives_the_price_paid_before_a_stop_adds_nothing(
    app: Application, tmp_path: Path, cheques: tuple[Cheque, ...], refund_method: PaymentMethod | None
) -> None:
    club = renew_in_june(app, cheques)
    club.change_bea(stop=club.licence, year=2027, refund_method=refund_method)

    assert import_paid(app, tmp_path, 370) == 0


@pytest.mark.parametrize("cheques", [(), HELD], ids=["credit", "held cheque"])
def test_a_list_that_gives_more_than_was_paid_before_a_stop_adds_only_the_difference(
    app: Application, tmp_path: Path, cheques: tuple[Cheque, ...]
) -> None:
    club = renew_in_june(app, cheques)
    club.change_bea(stop=club.licence, year=2027)

    assert import_paid(app, tmp_path, 400) == 30


def test_a_list_that_gives_the_former_price_adds_what_was_never_paid(app: Application, tmp_path: Path) -> None:
    club = DanceClub(app)
    club.open_next_season()
    pay(app, club.bea, 350, year=2027)
    club.go_to(date(2027, 11, 20))
    club.change_bea(stop=club.licence, year=2027)

    assert import_paid(app, tmp_path, 370) == 20
