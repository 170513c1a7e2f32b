"""List the facts of a member who orders her renewal online after a payment, which generated histories seldom draw."""

from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.histories.facts import AgreedLowering, Enrol, Fact, Join, OpenSeason, Pay
from tests.helpers.histories.files import MembersFile
from tests.helpers.histories.mistakes import WrongPayment
from tests.helpers.histories.treasurer import ACTIVITY_PRICES, FIRST_DAY, RATE_PRICES, RENEWAL_DAY, SEASONS
from tests.helpers.services.online_orders import OrderedMember, SampleOrder

_MEMBER = "Bea Noel"
_OTHER_MEMBER = "Franck Faure"


class _Renewal(NamedTuple):
    """Describe her first season, how its classes change after the payment, and her order for the second."""

    rate: str = "Adulte"
    has_ordered_before: bool = False
    starts: tuple[str, ...] = ()
    stops: tuple[str, ...] = ()
    options: tuple[str, ...] = ()
    promo: int = 0


RENEWALS_BEFORE_ORDERS = {
    "promotion code": _Renewal(promo=10),
    "dearer rate": _Renewal(rate="Foyer"),
    "cheaper rate": _Renewal(rate="Soutien", options=("Licence",)),
    "started class": _Renewal(starts=("Yoga",)),
    "stopped class": _Renewal(stops=("Jazz",)),
    "stopped class ordered again": _Renewal(stops=("Jazz",), options=("Jazz",)),
    "class ordered last season": _Renewal(has_ordered_before=True),
    "another class ordered": _Renewal(has_ordered_before=True, options=("Éveil",), promo=10),
}


def list_facts_before_order(case: str, payer: str) -> tuple[list[Fact], WrongPayment]:
    """Return the facts of a case, and the mistake of filing the payment under the wrong one of the two members."""
    renewal = RENEWALS_BEFORE_ORDERS[case]
    facts: list[Fact] = [Join(FIRST_DAY, _OTHER_MEMBER, SEASONS[0], "Adulte")]
    if renewal.has_ordered_before:
        facts.append(_build_order(FIRST_DAY, SEASONS[0], ("Jazz",)))
    else:
        facts.append(Join(FIRST_DAY, _MEMBER, SEASONS[0], renewal.rate, ("Jazz",)))

    payment = Pay(date(2027, 6, 20), 1, payer, Decimal(100), PaymentMethod.CASH, SEASONS[1], is_ticked=True)
    facts += [OpenSeason(RENEWAL_DAY, 0), payment]
    if renewal.starts or renewal.stops:
        lowerings = tuple(AgreedLowering(name, LoweringChoice.WEEKS) for name in renewal.stops)
        facts.append(Enrol(date(2027, 7, 1), _MEMBER, SEASONS[0], renewal.starts, renewal.stops, lowerings=lowerings))
    facts.append(_build_order(date(2027, 9, 12), SEASONS[1], renewal.options, renewal.promo))

    return facts, WrongPayment(payment, "name", _OTHER_MEMBER if payer == _MEMBER else _MEMBER)


def _build_order(day: date, year: int, options: tuple[str, ...], promo: int = 0) -> MembersFile:
    prices = {name: ACTIVITY_PRICES[name] for name in options}
    member = OrderedMember(_MEMBER, "Adulte", RATE_PRICES["Adulte"], prices, promo)
    return MembersFile(day, year, (SampleOrder(160_000_000 + year, day, _MEMBER, (member,)),))
