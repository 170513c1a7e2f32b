"""Mistype facts, and correct them as the user guide says."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from random import Random
from typing import Any

from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.commands import CancelPayment, EditPayment, SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.merge.commands import MergeRecords
from secretariat.features.merge.service import MergeService
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.enrolments import load_enrolment
from tests.helpers.histories.facts import (
    GUEST_SURCHARGE,
    Enrol,
    Fact,
    HoldDinner,
    Join,
    OpenSeason,
    Pay,
    PayRent,
    SetFamilyDiscount,
)
from tests.helpers.histories.files import MembersFile, Reconcile
from tests.helpers.histories.invoices import Bill, CancelInvoice, Sell
from tests.helpers.histories.treasurer import (
    FAMILY_DISCOUNTS,
    FIRST_DAY,
    READING_DAY,
    RENEWAL_DAY,
    SEASONS,
    Debt,
    Treasurer,
    find_season,
    follows_family_discount,
    get_last_name,
)
from tests.helpers.services.events import edited

_REASON = "Erreur de saisie"
_MISTAKE_RATE = 0.3


@dataclass
class Mistake(ABC):
    fact: Fact

    @property
    def last_day(self) -> date:
        """Return the last day on which one correction repairs the mistake."""
        return READING_DAY

    def is_revealed_by(self, _fact: Fact, /) -> bool:
        """Return whether the mistake must be corrected before a fact, after which the program keeps it on purpose."""
        return False

    def witness(self, _fact: Fact, /) -> None:  # noqa: B027
        """Take note of a fact that is entered before the correction."""

    @abstractmethod
    def make(self, treasurer: Treasurer) -> None:
        """Enter the fact wrongly."""

    @abstractmethod
    def correct(self, treasurer: Treasurer) -> None: ...


@dataclass
class WrongPayment(Mistake):
    """Type another ``value`` in one field of a payment."""

    fact: Pay
    field: str
    value: Any
    unrenewed: tuple[str, ...] = ()  # those whose renewal the mistake may make, or fail to make
    renewed: frozenset[str] = frozenset()  # those whom the wrong payment has renewed
    changed: frozenset[str] = frozenset()  # the unrenewed whose classes of last season have changed since
    ordered: frozenset[tuple[str, str]] = frozenset()  # the (name, class) pairs ordered for the new season since

    def is_revealed_by(self, fact: Fact) -> bool:
        # She would not type a renewal that the screen shows as done, so the file would never learn its date.
        if any(fact == Enrol(fact.day, name, SEASONS[1]) for name in self.renewed):
            return True
        # Once the mistake has renewed and paid a member, her form has no renewal to tick, so no season is named.
        if isinstance(fact, Pay) and fact.is_ticked and fact.year == SEASONS[1]:
            return fact.name == self.value and fact.name in self.unrenewed and fact.name in self.renewed
        # She saves the classes that the form shows, which differ once last season's have changed.
        return isinstance(fact, Enrol) and fact.year == SEASONS[1] and fact.name in self.changed

    def witness(self, fact: Fact) -> None:
        if isinstance(fact, Enrol) and fact.year == SEASONS[0] and fact.name in self.unrenewed:
            self.changed |= {fact.name}
        if isinstance(fact, MembersFile) and fact.year == SEASONS[1]:
            members = [member for order in fact.orders for member in order.members]
            self.ordered |= {(member.name, option) for member in members for option in member.options}

    def make(self, treasurer: Treasurer) -> None:
        if self.fact.day >= RENEWAL_DAY and self.field in ("name", "year"):
            names = (self.fact.name, self.value) if self.field == "name" else (self.fact.name,)
            self.unrenewed = tuple(
                name for name in names if not load_enrolment(treasurer.app, treasurer.member_ids[name], SEASONS[1])
            )

        enrolled = _list_renewed_names(treasurer)
        replace(self.fact, **{self.field: self.value}).enter(treasurer)
        self.renewed = _list_renewed_names(treasurer) - enrolled

    def correct(self, treasurer: Treasurer) -> None:
        fact = self.fact
        command = EditPayment(
            id=treasurer.transaction_ids[fact.number],
            amount=fact.amount,
            paid_on=fact.day,
            method=fact.method,
            party_id=treasurer.member_ids[fact.name],
        )

        # The form sends the season only if the treasurer changes it.
        if self.field in ("name", "year") and treasurer.app.dues.payment_edit_draft(command.id).year != fact.year:
            command = replace(command, year=fact.year)

        # A locked date becomes the first open day. A notice then says if the payment still pays a later season.
        is_locked = any(fact.day <= year.ends_on for year in treasurer.locked_figures)
        if self.field == "day" and is_locked and fact.year is None and find_season(self.value) > find_season(fact.day):
            command = replace(command, year=find_season(fact.day))

        # A locked payment is replaced by another.
        with answering(self._answer):
            treasurer.transaction_ids[fact.number] = treasurer.app.dues.edit_payment(command)

    def _answer(self, question: ActionQuestion) -> bool:
        """Give a member the classes of last season that her renewal copies, and those that she has ordered."""
        if question.title.startswith("Quelle saison ce paiement"):
            return find_season(self.value) > SEASONS[-1]  # nobody renews for a season that the club never opened
        if question.title != "Activités de l’inscription":
            return follows_family_discount(question)
        is_ordered = any(name in question.text and option in question.text for name, option in self.ordered)
        return question.alternative == "Ajouter l’activité" or not is_ordered


@dataclass
class PaymentTwice(Mistake):
    fact: Pay

    def is_revealed_by(self, fact: Fact) -> bool:
        # If the second payment has renewed the member, there is no renewal left to type.
        if fact == Enrol(fact.day, self.fact.name, SEASONS[1]):
            return True
        return _accepts_a_season(fact, self.fact.name)

    @property
    def _duplicate_number(self) -> int:
        """Return a number for the second payment that no fact has, since facts are numbered from 1."""
        return -self.fact.number

    def make(self, treasurer: Treasurer) -> None:
        self.fact.enter(treasurer)
        replace(self.fact, number=self._duplicate_number).enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        payment = treasurer.find_payment(self._duplicate_number)
        with answering(lambda _question: False):
            treasurer.app.dues.cancel_payment(CancelPayment(id=payment.id, version=payment.version, reason=_REASON))


@dataclass
class PaymentAsIncome(Mistake):
    """File a member's money under sundry income, then give it her name and the category of dues."""

    fact: Pay
    year: int

    def _build_command(self, split: SplitDraft) -> SaveTransaction:
        return SaveTransaction(paid_on=self.fact.day, splits=(split,), method=self.fact.method, is_another=True)

    def make(self, treasurer: Treasurer) -> None:
        ledger = treasurer.app.ledger
        sundry = next(category for category in ledger.categories() if category.key is CategoryKey.OTHER_INCOME)
        command = self._build_command(SplitDraft(self.fact.amount, category_id=sundry.id))
        treasurer.transaction_ids[self.fact.number] = ledger.save_transaction(command)

    def correct(self, treasurer: Treasurer) -> None:
        ledger = treasurer.app.ledger
        dues = next(category for category in ledger.categories() if category.key is CategoryKey.DUES)
        income_id = treasurer.transaction_ids[self.fact.number]
        command = self._build_command(SplitDraft(self.fact.amount, category_id=dues.id))
        with answering(lambda question: question.needs_consent and question.highlights_alternative):
            ledger.save_transaction(replace(command, id=income_id, party_id=treasurer.member_ids[self.fact.name]))

        if treasurer.app.dues.payment_edit_draft(income_id).year != self.year:
            treasurer.app.dues.edit_payment(EditPayment(id=income_id, year=self.year))


@dataclass
class ChequeAsIncome(PaymentAsIncome):
    """File a member's cheque under sundry income, perhaps deposit it, then choose her season in the payment's form."""

    def _build_command(self, split: SplitDraft) -> SaveTransaction:
        return replace(super()._build_command(split), payer=self.fact.name)

    def correct(self, treasurer: Treasurer) -> None:
        payment_id = treasurer.transaction_ids[self.fact.number]
        party_id = treasurer.member_ids[self.fact.name]
        treasurer.app.dues.edit_payment(EditPayment(id=payment_id, party_id=party_id, year=self.year))


@dataclass
class MemberTwice(Mistake):
    fact: Join
    duplicate_id: int = 0

    def make(self, treasurer: Treasurer) -> None:
        self.fact.enter(treasurer)

        duplicate = replace(self.fact, name=f"{self.fact.name.split()[0]} Doublon", housemate=None)
        duplicate.enter(treasurer)
        self.duplicate_id = treasurer.member_ids.pop(duplicate.name)

    def correct(self, treasurer: Treasurer) -> None:
        merging = treasurer.app.service(MergeService)
        kept_id = treasurer.member_ids[self.fact.name]
        differences = merging.compare(kept_id, self.duplicate_id, kept_id=kept_id).differences
        sources = {difference.key: kept_id for difference in differences}
        with answering(lambda question: question.alternative == "L’annuler aussi"):
            merging.merge(MergeRecords(kept_id=kept_id, absorbed_id=self.duplicate_id, sources=sources))


@dataclass
class WrongAgreedAmount(Mistake):
    fact: Join
    excess: int

    def make(self, treasurer: Treasurer) -> None:
        assert self.fact.amount is not None
        replace(self.fact, amount=self.fact.amount + self.excess).enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        due = treasurer.find_due(self.fact.name, self.fact.year)
        if due is None:
            return  # a credit note has ended the debt
        _cancel_invoice(treasurer, Debt(self.fact.name, self.fact.year))

        # After a credit note the form no longer takes the day of joining. Without a date, it corrects a mistake too.
        was_invoiced = any(due.id in row.receivable_ids for row in treasurer.invoices.invoices().rows)
        set_due_amount(treasurer.app, due, due.called - self.excess, _REASON, None if was_invoiced else self.fact.day)


@dataclass
class WrongRate(Mistake):
    """Give one member of a family another rate, which her renewal then copies."""

    fact: Join
    rate: str

    def make(self, treasurer: Treasurer) -> None:
        replace(self.fact, rate=self.rate).enter(treasurer)
        treasurer.mistyped_rates.add(self.rate)

    def correct(self, treasurer: Treasurer) -> None:
        party_id = treasurer.member_ids[self.fact.name]
        edit = EnrolmentEdit(category_id=treasurer.rate_ids[self.fact.rate])
        for year in SEASONS:
            enrolment = load_enrolment(treasurer.app, party_id, year)
            if enrolment is not None and enrolment.category_id == treasurer.rate_ids[self.rate]:
                command = SaveEnrolment(party_ids=(party_id,), year=year, edit=edit, is_mistake=True)
                with answering(_accepts_correction):
                    treasurer.app.dues.save_enrolment(command)


@dataclass
class ForgottenActivities(Mistake):
    fact: Join

    def is_revealed_by(self, fact: Fact) -> bool:
        # An invoiced due changes only from its credit note, so the renewal would keep what the false advance paid.
        if isinstance(fact, Bill):
            return fact.debt == Debt(self.fact.name, SEASONS[0])
        return _may_end_due(fact, self.fact.name)

    def make(self, treasurer: Treasurer) -> None:
        replace(self.fact, activities=()).enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        with answering(_accepts_correction):
            Enrol(self.fact.day, self.fact.name, self.fact.year, starts=self.fact.activities).enter(treasurer)


@dataclass
class WrongPriceList(Mistake):
    """Give the season that starts in ``year`` other prices, or another family discount."""

    fact: OpenSeason | SetFamilyDiscount
    typed: OpenSeason | SetFamilyDiscount
    year: int

    def is_revealed_by(self, fact: Fact) -> bool:
        return _accepts_a_season(fact)

    def make(self, treasurer: Treasurer) -> None:
        self.typed.enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        with answering(self._answer):
            self.fact.enter(treasurer)

    def _answer(self, question: ActionQuestion) -> bool:
        """Keep what was agreed or ordered. What was changed afterwards is a sum off the price, and follows it."""
        return "montants corrigés" in question.title or _accepts_correction(question)


@dataclass
class WrongDinnerPrice(Mistake):
    fact: HoldDinner
    price: int

    def make(self, treasurer: Treasurer) -> None:
        replace(self.fact, price=Decimal(self.price)).enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        price = self.fact.price
        command = edited(
            treasurer.app, treasurer.event_ids[self.fact.title], member_price=price, guest_price=price + GUEST_SURCHARGE
        )
        with answering(_accepts_correction):
            treasurer.app.events.edit_event(command)


@dataclass
class WrongRent(Mistake):
    fact: PayRent
    day: date

    def make(self, treasurer: Treasurer) -> None:
        replace(self.fact, day=self.day, amount=self.fact.amount * 10).enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        ledger = treasurer.app.ledger
        (row,) = ledger.transactions(TransactionFilter(ids=(treasurer.transaction_ids[self.fact.number],)))
        ledger.save_transaction(replace(self.fact.build_command(treasurer), id=row.id, version=row.version))


@dataclass
class WrongSaleAmount(Mistake):
    fact: Sell
    excess: int

    def make(self, treasurer: Treasurer) -> None:
        replace(self.fact, amount=self.fact.amount + self.excess).enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        _cancel_invoice(treasurer, self.fact.debt)

        sale = treasurer.find_receivable(self.fact.debt)
        amount = sale.amount - self.excess  # partial credit notes may have lowered it
        command = replace(self.fact.build_command(treasurer), id=sale.id, version=sale.version, amount=amount)
        with answering(lambda question: question.highlights_alternative):
            treasurer.app.ledger.save_receivable(command)


@dataclass
class WrongTaxation(Mistake):
    fact: Bill
    taxation: Taxation

    def make(self, treasurer: Treasurer) -> None:
        replace(self.fact, taxation=self.taxation).enter(treasurer)

    def correct(self, treasurer: Treasurer) -> None:
        if treasurer.find_invoice(self.fact.debt):
            _cancel_invoice(treasurer, self.fact.debt)
            self.fact.enter(treasurer)


def draw_mistake(random: Random, treasurer: Treasurer, fact: Fact) -> Mistake | None:
    """Draw whether a fact is mistyped today, and how."""
    typed_on = treasurer.app.today
    names = list(treasurer.member_ids)
    earlier_day = max(FIRST_DAY, fact.day - timedelta(days=random.choice((30, 120, 365))))
    wrong_day = typed_on if typed_on > fact.day else earlier_day

    mistakes: list[Mistake] = []
    match fact:
        case Pay():
            mistakes = [*_list_wrong_payments(random, fact, wrong_day, names), PaymentTwice(fact)]
        case Join(amount=Decimal()):
            mistakes = [WrongAgreedAmount(fact, random.choice((-60, 60)))]
        case Join(activities=()):
            mistakes = [MemberTwice(fact)]
        case Join():
            mistakes = [MemberTwice(fact), ForgottenActivities(fact)]
        case OpenSeason():
            mistakes = [WrongPriceList(fact, replace(fact, rise=fact.rise + random.choice((-5, 5))), SEASONS[1])]
        case SetFamilyDiscount():
            rules = [rule for rule in (None, *FAMILY_DISCOUNTS) if rule != fact.rule]
            mistakes = [WrongPriceList(fact, replace(fact, rule=rule), fact.year) for rule in rules]
        case HoldDinner():
            mistakes = [WrongDinnerPrice(fact, random.choice((0, 20, 52)))]
        case PayRent():
            mistakes = [WrongRent(fact, wrong_day)]
        case Sell():
            mistakes = [WrongSaleAmount(fact, random.choice((-30, 30)))]
        case Bill():
            mistakes = [WrongTaxation(fact, Taxation.OUTSIDE if fact.taxation.is_vat else Taxation.VAT)]
    if not mistakes:
        return None
    mistake = random.choice(mistakes)
    return mistake if random.random() < _MISTAKE_RATE else None


def draw_wrong_rate(random: Random, _treasurer: Treasurer, fact: Fact) -> WrongRate | None:
    """Draw a cheaper or a dearer rate for every other newcomer who pays the listed price."""
    if not isinstance(fact, Join) or fact.amount is not None or random.random() < 0.5:
        return None
    return WrongRate(fact, random.choice(("Junior", "Soutien")))


def find_misfiled_payment(treasurer: Treasurer, fact: Fact, pending: Sequence[Mistake]) -> PaymentAsIncome | None:
    """Return the mistake of filing a payment as an income, if it is all for the one due that its member owes."""
    if not isinstance(fact, Pay) or fact.held_until is not None:  # the form of an income holds no cheque
        return None

    # While another payment of the family is misfiled, the screens do not tell what this one was for.
    misfiled_names = {get_last_name(made.fact.name) for made in pending if isinstance(made, PaymentAsIncome)}
    if get_last_name(fact.name) in misfiled_names:
        return None

    due = treasurer.find_due(fact.name, find_season(fact.day) if fact.year is None else fact.year)
    debts = treasurer.app.ledger.receivables(ReceivableFilter(party_id=treasurer.member_ids[fact.name]))
    if due is None or [debt.id for debt in debts] != [due.id] or fact.amount > due.balance:
        return None
    if fact.method is PaymentMethod.CHEQUE:
        return ChequeAsIncome(fact, due.year)
    return PaymentAsIncome(fact, due.year)


def _list_renewed_names(treasurer: Treasurer) -> frozenset[str]:
    return frozenset(row.name for row in treasurer.app.dues.season_list(SEASONS[1]).rows if row.is_enrolled)


def _cancel_invoice(treasurer: Treasurer, debt: Debt) -> None:
    """Issue the credit note that must precede a new amount, if the debt has an invoice."""
    if treasurer.find_invoice(debt):
        CancelInvoice(treasurer.app.today, debt).enter(treasurer)


def _list_wrong_payments(random: Random, fact: Pay, wrong_day: date, names: Sequence[str]) -> list[WrongPayment]:
    values: dict[str, object] = {
        "amount": random.choice((fact.amount + 90, fact.amount // 2 + 1)),
        "day": wrong_day,
        "name": random.choice(names),
    }
    if fact.held_until is None:
        values["method"] = random.choice((PaymentMethod.CHEQUE, PaymentMethod.CASH, PaymentMethod.TRANSFER))
    if fact.year is not None and fact.day >= RENEWAL_DAY:
        values["year"] = next(year for year in SEASONS if year != fact.year)
    return [WrongPayment(fact, name, value) for name, value in values.items() if value != getattr(fact, name)]


def _may_end_due(fact: Fact, name: str) -> bool:
    """Return whether a fact is a credit note that ends a debt of a member's family, leaving no due to correct."""
    if not isinstance(fact, CancelInvoice) or fact.is_still_owed:
        return False
    return get_last_name(fact.debt.name) == get_last_name(name)


def _accepts_a_season(fact: Fact, name: str = "") -> bool:
    """Return whether the treasurer accepts the season proposed for a transfer that could be for either season.

    That is her choice, and it stays. ``name`` keeps to the transfers of one member.
    """
    lines = fact.lines if isinstance(fact, Reconcile) else ()
    return any(f"{name.upper()} COTISATION REF" in line.text and line.day >= RENEWAL_DAY for line in lines)


def _accepts_correction(question: ActionQuestion) -> bool:
    """Let a correction reach the dues that are paid and the season that is renewed."""
    return question.alternative.startswith(("Appliquer", "L’ajouter")) or follows_family_discount(question)
