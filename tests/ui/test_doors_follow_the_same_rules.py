"""Run every door by which money comes in against every situation of docs/design/money.md#ledger."""

import ast
from datetime import date
from pathlib import Path

import pytest

import secretariat.features
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.ui.money_doors import AMOUNT, DOORS, CarlaFigures, Door, DoorClub

pytestmark = pytest.mark.gate

OCTOBER = date(2026, 10, 1)

# The functions of the ledger that add money, and the service methods by which a screen or a command reaches them.
RECEIVING_FUNCTIONS = {"receive_money", "receive_money_in_bulk"}
RECEIVING_METHODS = {"receive_payment", "record_payment", "record_payments", "mark_paid", "save_transaction"}
SERVICES = {"dues", "ledger"}

# It copies a payment of a locked period to correct it, so it brings no new money.
NOT_A_DOOR = "dues.service.payment_editing"


@pytest.fixture(params=DOORS, ids=lambda door: door.name)
def door(request: pytest.FixtureRequest) -> Door:
    return request.param


@pytest.fixture
def club(request: pytest.FixtureRequest, home: Path, door: Door) -> DoorClub:
    return DoorClub(request, home / "club.secretariat", is_for_place=door.is_for_place)


def test_a_held_cheque_whose_date_has_come_is_not_recorded_again(club: DoorClub, door: Door) -> None:
    club.create(price=2 * AMOUNT)
    club.record(PaymentMethod.CHEQUE, OCTOBER, deposit_from=date(2026, 12, 5))

    door.enter(club, PaymentMethod.CHEQUE)
    assert club.read_figures() == CarlaFigures(paid=AMOUNT)
    assert club.warnings or door.recognises


def test_an_open_debt_of_the_amount_is_paid_before_any_other_income(club: DoorClub, door: Door) -> None:
    club.create(price=AMOUNT)

    door.enter(club, door.method)
    assert (club.read_figures(), club.warnings) == (CarlaFigures(paid=AMOUNT), [])


def test_a_due_settled_before_the_import_is_paid_after_an_open_debt_and_before_an_advance(
    club: DoorClub, door: Door
) -> None:
    club.create(price=AMOUNT)
    club.mark_due_settled()

    door.enter(club, door.method)
    mark = AMOUNT if door.is_for_place else 0
    assert (club.read_figures(), club.warnings) == (CarlaFigures(paid=AMOUNT, mark=mark), [])


def test_the_same_payment_of_the_same_day_is_not_recorded_again(club: DoorClub, door: Door) -> None:
    club.create(price=2 * AMOUNT)
    club.record(door.method, club.today)

    door.enter(club, door.method)
    assert club.read_figures() == CarlaFigures(paid=AMOUNT)
    assert club.warnings or door.recognises


def test_a_payment_by_other_means_is_no_duplicate(club: DoorClub, door: Door) -> None:
    club.create(price=2 * AMOUNT)
    club.record(PaymentMethod.CASH, club.today)

    door.enter(club, door.method)
    assert (club.read_figures(), club.warnings) == (CarlaFigures(paid=2 * AMOUNT), [])


def receives_money(node: ast.AST) -> bool:
    """Return whether a node imports a function that adds money, or names a service's method that does."""
    if isinstance(node, ast.alias):
        return node.name in RECEIVING_FUNCTIONS
    if isinstance(node, ast.Attribute) and node.attr in RECEIVING_METHODS:
        return ast.unparse(node.value).rpartition(".")[2] in SERVICES
    return False


def test_every_module_that_receives_money_belongs_to_a_door() -> None:
    root = Path(secretariat.features.__file__).parent
    modules = set()
    for path in root.rglob("*.py"):
        name = ".".join(path.relative_to(root).with_suffix("").parts)
        if "demo" not in name and any(map(receives_money, ast.walk(ast.parse(path.read_bytes())))):
            modules.add(name)

    assert modules - {NOT_A_DOOR} == {module for door in DOORS for module in door.modules}
