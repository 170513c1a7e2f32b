"""What one line of a list says of somebody, wherever the list came from."""

from __future__ import annotations

import enum
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.identifiers import check_email
from secretariat.base.text import as_name, squeeze, words
from secretariat.base.totals import is_total
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rules.tickets import ZERO
from secretariat.members.rules.names import is_civility

_COMPANION = re.compile(r"(?:Accompagnant|Companion)(?: \d+)? (?:de |d[’']|of )(.+)")  # in any language of the file
_COUNTED = "(?:inscrite?s?|inscriptions?|participante?s?|personnes?|presente?s?|places?|billets?)"
_OF_SUM = r"\d+|a|d|des?|du|total|general|ht|ttc|eur|euros?|adherents?|invites?|repas|(?:paye|regle|encaisse|recu)[rs]?"
_SUM = re.compile(
    r"reste (?:a|du)\b.*"
    rf"|(?:nombre|nbre|nb)(?: (?:{_COUNTED}|{_OF_SUM}))*"  # « NB Conseil » is a firm
    rf"|(?:somme(?: totale| des .*)?|moyenne|solde|recettes?|(?:\d+ )?{_COUNTED})[ \d]*"
)


class Order(enum.Enum):
    """What became of the order of a line; ``ELSEWHERE`` is one for another event."""

    STANDS = enum.auto()
    CANCELLED = enum.auto()
    REFUNDED = enum.auto()
    DECLINED = enum.auto()
    ELSEWHERE = enum.auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class ListLine:
    """One person of a list: ``number`` is the line of a file, ``span`` the letters of a text.

    ``email`` may be that of who ordered for several (``is_payers_email``). ``amount`` is what the place was sold for,
    ``extras`` what its options were, by name, before the ``discount``; without an amount a list may say that the price
    ``is_settled``. An amount that ``is_given_back`` was written with a minus; where its sale is in the same list,
    ``kept`` is what stays paid of that. ``came`` is None where a list does not tell who was there.
    """

    id: str
    name: str
    last_name: str = ""
    organisation: str = ""
    email: str = ""
    is_payers_email: bool = False
    payer_email: str = ""
    is_companion: bool = False
    note: str = ""
    number: int = 0
    span: tuple[int, int] | None = None
    ticket: str = ""
    reference: str = ""
    ordered_on: date | None = None
    order: Order = Order.STANDS
    status: str = ""
    tariff: str = ""
    amount: Decimal | None = None
    extras: Mapping[str, Decimal] = field(default_factory=dict)
    discount: Decimal = ZERO
    is_paid: bool = False
    is_settled: bool = False
    is_given_back: bool = False
    kept: Decimal = ZERO
    method: PaymentMethod = PaymentMethod.UNKNOWN
    is_online: bool = False
    options: Mapping[str, str] = field(default_factory=dict)
    came: bool | None = None

    @property
    def with_options(self) -> Decimal:
        """Its amount and those of its options."""
        return sum(self.extras.values(), self.amount or ZERO)

    @property
    def paid(self) -> Decimal:
        """The money that it says came."""
        return max(ZERO, self.with_options - self.discount) if self.is_paid else ZERO

    @property
    def own_email(self) -> str:
        return "" if self.is_payers_email else self.email


def is_list(text: str) -> bool:
    """Whether several people may be named: a name that is typed has neither lines nor semicolons."""
    return len(text.strip().splitlines()) > 1 or ";" in text or "\t" in text.strip() or text.count("@") > 1


def is_sum(name: str) -> bool:
    """Whether what stands in the place of a name is the foot of a sheet: « Total général », « 12 inscrits »."""
    return is_total(name) or bool(_SUM.fullmatch(" ".join(words(name))))


def tidy_name(typed: str) -> str:
    """« Mme julie PETIT » as « Julie Petit »."""
    parts = squeeze(typed).split()
    parts = parts[1:] if len(parts) > 1 and is_civility(parts[0]) else parts
    return " ".join(as_name(part.lower()) if part.isupper() or part.islower() else part for part in parts)


def sorted_email(typed: str) -> tuple[str, str]:
    """An address and no note; what cannot be written to is kept as a note, where it can be read."""
    try:
        return check_email(typed) if typed else "", ""
    except Refusal:
        return "", typed


def companion_name(name: str, rank: int) -> str:
    """What somebody is called who comes with a person and is not named yet; ``rank`` is 1 for the first."""
    return _("Companion of {name}", name=name) if rank == 1 else _("Companion {rank} of {name}", rank=rank, name=name)


def host_of(name: str) -> str:
    """The name that a :func:`companion_name` was made of; nothing for any other."""
    return found[1] if (found := _COMPANION.fullmatch(name)) else ""
