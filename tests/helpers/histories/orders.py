"""Draw HelloAsso orders, and the files that list them."""

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import count
from random import Random

from secretariat.features.ledger.rules.kinds import ZERO
from tests.helpers.histories.facts import DINNER_PRICE, GUEST_SURCHARGE, Fact, HoldDinner, Join
from tests.helpers.histories.files import (
    TICKET_RATE,
    MembersFile,
    PaymentsFile,
    StatementFile,
    StatementLine,
    TicketsFile,
)
from tests.helpers.histories.treasurer import (
    ACTIVITY_PRICES,
    FIRST_DAY,
    RATE_PRICES,
    READING_DAY,
    SEASONS,
    get_last_name,
)
from tests.helpers.services.online_orders import OrderedMember, SampleOrder

FAMILIES = (("Lou Marin", "Mia Marin"), ("Bea Noel",), ("Cyril Ozan", "Diane Ozan"))
NAMES = (
    *(name for family in FAMILIES for name in family),
    "Franck Faure", "Gaelle Huet", "Ines Benali", "Jules Tessier", "Karim Weber", "Nina Perrot", "Odile Garnier",
    "Paul Aubry", "Sonia Vidal", "Theo Quentin",
)  # fmt: skip

REFUNDED = "Remboursé"

_TICKET_PRICES = (DINNER_PRICE + GUEST_SURCHARGE, DINNER_PRICE, DINNER_PRICE - 7)


class OrderDrawer:
    """Draw orders under new references. The first of the ``names`` is the payer."""

    def __init__(self, random: Random) -> None:
        self._random = random
        self._references = count(160_000_001)

    def draw_membership(self, day: date, names: Sequence[str], rise: int = 0) -> SampleOrder:
        members = []
        for name in names:
            activities = self._random.sample(("Éveil", "Jazz", "Licence"), self._random.randint(0, 2))
            options = {activity: ACTIVITY_PRICES[activity] + rise for activity in activities}
            members.append(OrderedMember(name, "Adulte", RATE_PRICES["Adulte"] + rise, options, self._draw_promotion()))
        return self._build(day, members)

    def draw_class(self, day: date, name: str) -> SampleOrder:
        """Draw an order of a second campaign, which sells one class."""
        return self._build(day, [OrderedMember(name, "Yoga", ACTIVITY_PRICES["Yoga"])])

    def draw_tickets(self, day: date, names: Sequence[str]) -> SampleOrder:
        price = _TICKET_PRICES[day.day % len(_TICKET_PRICES)]
        guests = [OrderedMember(name, TICKET_RATE, price, promo=self._draw_promotion()) for name in names]
        return self._build(day, guests)

    def _draw_promotion(self) -> int:
        return self._random.choice((0, 0, 0, 10))

    def _build(self, day: date, members: Sequence[OrderedMember]) -> SampleOrder:
        return SampleOrder(next(self._references), day, members[0].name, members, gift=self._random.choice((0, 0, 15)))


def sum_payments(orders: Iterable[SampleOrder]) -> Decimal:
    """Return what HelloAsso pays out for some orders."""
    total = ZERO
    for order in orders:
        if order.status != REFUNDED:
            instalments = [Decimal(amount) for _day, amount in order.instalments]
            total += sum(instalments or [member.total for member in order.members], Decimal(order.gift))
    return total


def draw_files(random: Random) -> tuple[list[Fact], list[Fact]]:
    """Return the facts typed beforehand, and the files of two seasons, in the order that is easiest to understand."""
    typed: list[Fact] = [Join(FIRST_DAY, "Franck Faure", SEASONS[0], "Adulte", ("Jazz",))]
    typed += [Join(FIRST_DAY, family[0], SEASONS[0], "Adulte") for family in FAMILIES if random.random() < 0.3]
    typed_names = {fact.name for fact in typed if isinstance(fact, Join)}

    drawer = OrderDrawer(random)
    today = random.choice((date(2028, 5, 15), READING_DAY))
    dinner_year = random.choice(SEASONS)
    typed.append(HoldDinner(FIRST_DAY, "Repas du club", date(dinner_year + 1, 1, 20), Decimal(DINNER_PRICE)))

    files: list[Fact] = []
    for year in SEASONS:
        families = random.sample(FAMILIES, 2)
        orders = [_vary_payment(random, drawer.draw_membership(_draw_day(random, year), names)) for names in families]
        files.append(MembersFile(today, year, tuple(orders)))

        # If her only membership is refunded, no file tells her rate: the program takes the one that it knows by then.
        first_order = orders[0]
        first_member = first_order.members[0].name
        has_rate = first_order.status != REFUNDED or year != SEASONS[0] or first_member in typed_names
        if random.random() < 0.3 and has_rate:
            orders.append(drawer.draw_class(first_order.day + timedelta(days=7), first_member))
            files.append(MembersFile(today, year, (orders[-1],)))

        if year == dinner_year:
            parties = (random.choice(FAMILIES), ("Rémi Salle", "Zoé Salle"))
            tickets = [_vary_payment(random, drawer.draw_tickets(_draw_day(random, year), names)) for names in parties]
            files.append(TicketsFile(today, "Repas du club", tuple(tickets)))
            orders += tickets

        files.append(PaymentsFile(today, tuple(orders)))
        lines = [StatementLine(_draw_day(random, year), "VIR FRANCK FAURE COTISATION", Decimal(360))]
        if payout := sum_payments(orders):
            lines.append(StatementLine(date(year + 1, 4, 10), "VIR SEPA HELLOASSO VERSEMENT", payout))
        files.append(StatementFile(today, tuple(lines)))

    return typed, files


def _draw_day(random: Random, year: int) -> date:
    """Draw a day from September to early January."""
    return FIRST_DAY.replace(year=year) + timedelta(days=random.randint(0, 130))


def _vary_payment(random: Random, order: SampleOrder) -> SampleOrder:
    """Sometimes have an order refunded, paid by a relative, or paid in instalments of which the last may be missing."""
    way = random.choice(("at once", "at once", "refunded", "by a relative", "in instalments", "in instalments"))
    if way == "refunded":
        return order._replace(status=REFUNDED)
    if way == "by a relative":
        return order._replace(payer=f"Yves {get_last_name(order.payer)}")
    if way == "in instalments" and order.members[0].rate != TICKET_RATE:
        half = sum((member.total for member in order.members), ZERO) / 2
        instalments = [(order.day, half), (order.day + timedelta(days=61), half)]
        return order._replace(instalments=instalments[: random.randint(1, 2)])
    return order
