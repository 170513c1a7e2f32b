"""Test that the money of one family is treated as such, whether or not its members form a household."""

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.club import create_club
from tests.helpers.families import Families, add_families, add_person


@pytest.fixture
def family(app: Application) -> Families:
    """Add Hugo and Léa, who owe 40 each. They have the same guardian and no household."""
    create_club(app)
    return add_families(app)


def pay_together(app: Application, party_ids: list[int]) -> list[int]:
    """Mark members as paid by cheque, accept a single cheque if that is offered, and return the amounts."""
    with answering(lambda _question: True):
        app.dues.mark_paid(party_ids, PaymentMethod.CHEQUE, app.today)
    return [int(payment.amount) for payment in app.dues.payments()]


def test_children_of_one_guardian_may_share_a_cheque(app: Application, family: Families) -> None:
    assert pay_together(app, [family.hugo, family.lea]) == [80]


def test_members_who_get_one_email_may_share_a_cheque(app: Application, family: Families) -> None:
    paul = add_person(app, "Paul Barbier", email="barbier@example.org")

    assert pay_together(app, [paul, family.jean_pierre]) == [80]


def test_unrelated_members_pay_a_cheque_each(app: Application, family: Families) -> None:
    assert pay_together(app, [family.hugo, family.jean_pierre]) == [40, 40]
