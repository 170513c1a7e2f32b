"""One payment of a pile as it stands in the row: where its money goes, what is said of it, and its command."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from uuid import uuid4

from secretariat.base.formats import enumeration, money
from secretariat.base.i18n import _
from secretariat.dues.commands import RecordPayment
from secretariat.dues.rows.piles import Owing, PileLine
from secretariat.dues.rules import ZERO, Allotment, PaymentMethod, allocate
from secretariat.events.rows.places import PlaceRow
from secretariat.ui.dues.payer import payer_words
from secretariat.ui.dues.pile_payer import Known, Who, nothing_expected

Said = tuple[str, str]
"""The state of a field, and its words."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Typed:
    """All that the row holds; ``others`` are the members whom it pays for too, each with its part."""

    method: PaymentMethod
    paid_on: date | None
    who: Who | None = None
    amount: Decimal | None = None
    number: str = ""
    bank: str = ""
    reference: str = ""
    others: tuple[tuple[Who, Decimal], ...] = ()
    kept_until: date | None = None
    keeps_credit: bool = False
    operation: str = field(default_factory=lambda: uuid4().hex)
    corrected: PileLine | None = None

    @property
    def party_id(self) -> int | None:
        return self.who.party_id if self.who is not None else None

    @property
    def own(self) -> Decimal:
        """What the others leave of the amount."""
        return (self.amount or ZERO) - sum((part for _who, part in self.others), ZERO)

    def excess(self, known: Known) -> Decimal:
        """What a member pays beyond what it owes; the money of a stranger waits until it is known for whom."""
        return max(self.own - known.of(self.party_id).left, ZERO) if self.party_id is not None else ZERO

    def place(self, known: Known) -> PlaceRow | None:
        """The place that this money may be for, unless it is just what the dues ask."""
        places, owing = known.places.get(self.party_id or 0, ()), known.of(self.party_id)
        if owing.dues and self.own in (owing.amount, owing.left):
            return None
        same = (each for each in places if each.left in (self.own, self.excess(known)))
        return next(same, places[0] if places and (self.excess(known) or not owing.dues) else None)

    def command(self, known: Known, *, is_another: bool) -> RecordPayment:
        """Once who, how much and when are known. Raises ``Invalid``."""
        assert self.who is not None
        assert self.paid_on is not None
        parts: dict[int, Decimal] = {}
        for who, part in ((self.who, self.own), *self.others):
            parts |= _shared(known.of(who.party_id), part).parts
        is_cheque = self.method is PaymentMethod.CHEQUE
        return RecordPayment(
            party_id=self.party_id,
            payer=self.who.name if self.party_id is None else "",
            operation=self.operation,
            paid_on=self.paid_on,
            amount=self.amount or ZERO,
            method=self.method,
            cheque_number="".join(self.number.split()) if is_cheque else "",
            bank=self.bank if is_cheque else "",
            reference=self.reference if not is_cheque or self.corrected else "",
            deposit_from=self.kept_until if is_cheque else None,
            allocation=parts,
            keep_credit=self.keeps_credit,
            owed=known.of(self.party_id).owed,
            is_another=is_another,
        )

    def of_amount(self, known: Known) -> Said:
        """« Ce qui est dû », « Reste 300,00 € », « 300,00 € de trop »."""
        owing = known.of(self.party_id)
        if self.party_id is None or not self.amount:
            return "", ""
        if not self.keeps_credit and (place := self.place(known)) and place.left == self.own:
            return "warning", _("For a place?")
        if excess := self.excess(known):
            said = ("ok", _("{amount} as credit")) if self.keeps_credit else ("warning", _("{amount} too much"))
            return said[0], said[1].format(amount=money(excess, known.currency))
        if self.own in (owing.amount, owing.left):
            return "ok", _("What is owed")
        return "warning", _("Left: {amount}", amount=money(owing.left - max(self.own, ZERO), known.currency))

    def of_bank(self, known: Known) -> Said:
        """« Comme en 2026 »."""
        owing = known.of(self.party_id)
        return ("ok", _("As in {year}", year=str(owing.bank_year))) if self.bank == owing.bank != "" else ("", "")


def of_member(known: Known, who: Who | None, amount: Decimal) -> Said:
    """« Cotisation 2027 : sera réglée »."""
    if who is None:
        return "", ""
    owing = known.of(who.party_id)
    if not owing.dues:
        said = _("No member: to be matched") if who.party_id is None else nothing_expected(known, who.party_id)
        return "warning", said
    parts = _shared(owing, amount).parts or owing.expected
    years = enumeration(list(dict.fromkeys(owing.labels[due_id] for due_id in parts)))
    owed = sum((due.balance for due in owing.dues if due.id in parts), ZERO)
    if amount == owed:
        return "ok", _("Dues {year}: will be settled", year=years)
    return "ok", _("Dues {year}: {amount}", year=years, amount=money(owed, known.currency))


def as_typed(line: PileLine, known: Known) -> Typed:
    """A line that was recorded, back in the row to be corrected."""

    def who(party_id: int | None, name: str) -> Who:
        shown = next((payer_words(each) for each in known.payers if each.party_id == party_id), name)
        return Who(party_id=party_id, name=name, shown=shown)

    others: dict[Who, Decimal] = {}
    for share in line.shares:
        if share.party_id != line.party_id:
            other = who(share.party_id, share.name)
            others[other] = others.get(other, ZERO) + share.amount
    return Typed(
        method=line.method,
        paid_on=line.paid_on,
        who=who(line.party_id, line.name),
        amount=line.amount,
        number=line.cheque_number,
        bank=line.bank,
        reference=line.reference,
        others=tuple(others.items()),
        kept_until=line.kept_until,
        keeps_credit=bool(line.credit),
        corrected=line,
    )


def _shared(owing: Owing, amount: Decimal) -> Allotment:
    return allocate(amount, owing.dues, owing.expected if amount == owing.amount else None)
