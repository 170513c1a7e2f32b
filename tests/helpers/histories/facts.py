"""Define the facts that a treasurer types. Each enters itself through the service that its screen calls."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple, Self

from secretariat.core.questions import ActionQuestion, ChoiceQuestion, Choices, answering, answering_choices
from secretariat.features.dues.commands import (
    CancelPayment,
    MergeActivities,
    RecordPayment,
    RefundCredit,
    SaveEnrolment,
    StartSeason,
)
from secretariat.features.dues.rows.payments import PaymentChoices
from secretariat.features.dues.rules.class_changes import Lowering, LoweringAnswer, LoweringChoice
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.ui.payment_entry import TickedDebts
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod, PaymentReversal
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.enrolments import load_enrolment
from tests.helpers.families import add_person
from tests.helpers.histories.treasurer import (
    ACTIVITY_PRICES,
    BIRTH_DATES,
    FIRST_DAY,
    RATE_PRICES,
    RENEWAL_DAY,
    SEASONS,
    Treasurer,
    UnexpectedScreenError,
    find_season,
    follows_family_discount,
    get_last_name,
    is_about_family_total,
)
from tests.helpers.services import event_tickets
from tests.helpers.services.events import draft

DINNER_PRICE = 25
GUEST_SURCHARGE = 5


@dataclass(frozen=True)
class Fact(ABC):
    """Describe something that happened on a day. It holds no id, so it can be entered in any file."""

    day: date

    @property
    def first_day(self) -> date:
        """Return the earliest date that the fact bears, which for a file is that of its oldest line."""
        return self.day

    def move_to(self, day: date) -> Self:
        """Return the fact as it is typed when its true date is refused."""
        return replace(self, day=day)

    def fit_to_balances(self, _treasurer: Treasurer, /) -> list[Self]:
        """Return the entries for the same money, if the member's balance lies on other debts or payments."""
        return [self]

    @abstractmethod
    def enter(self, treasurer: Treasurer) -> None:
        """Enter the fact with its true date, whatever today's is."""


@dataclass(frozen=True)
class Join(Fact):
    """Add a member and enrol her for the season that starts in ``year``; ``amount`` is a price agreed with her."""

    name: str
    year: int
    rate: str
    activities: tuple[str, ...] = ()
    housemate: str | None = None
    percent_off: int = 0
    amount: Decimal | None = None

    def enter(self, treasurer: Treasurer) -> None:
        treasurer.member_ids[self.name] = add_person(
            treasurer.app,
            self.name,
            born_on=BIRTH_DATES.get(self.name),
            joined_on=self.day,
            season_year=self.year,
            category_id=treasurer.rate_ids[self.rate],
            activity_ids=tuple(treasurer.activity_ids[name] for name in self.activities),
            housemate_id=treasurer.member_ids[self.housemate] if self.housemate else None,
            discount=Discount(percent=self.percent_off) if self.percent_off else None,
            amount=self.amount,
        )


@dataclass(frozen=True)
class OpenSeason(Fact):
    """Open the second season, in which each price is higher by ``rise``.

    ``replacement`` is a class that it no longer offers, and the one that its pupils take instead.
    """

    rise: int
    replacement: tuple[str, str] | None = None

    def enter(self, treasurer: Treasurer) -> None:
        dues = treasurer.app.dues
        rates = [replace(rate, amount=Decimal(RATE_PRICES[rate.name] + self.rise)) for rate in dues.rates()]
        # A second membership that was ordered online has become an activity, under the name of its rate.
        activities = [
            replace(item, amount=Decimal(ACTIVITY_PRICES.get(item.name, RATE_PRICES["Adulte"]) + self.rise))
            for item in dues.activities(SEASONS[1])
            if self.replacement is None or item.name != self.replacement[0]
        ]
        with answering_choices(self._choose_successor):
            dues.start_season(StartSeason(year=SEASONS[1], rates=tuple(rates), activities=tuple(activities)))

    def _choose_successor(self, question: ChoiceQuestion) -> Choices:
        assert self.replacement is not None
        ((_text, options),) = question.fields
        return (options.index(self.replacement[1]),)


@dataclass(frozen=True)
class SetFamilyDiscount(Fact):
    """Give the season that starts in ``year`` a family discount, or none."""

    year: int
    rule: FamilyDiscount | None

    def enter(self, treasurer: Treasurer) -> None:
        dues = treasurer.app.dues
        dues.start_season(
            StartSeason(year=self.year, rates=dues.season_draft(self.year).rates, family_discount=self.rule)
        )


class AgreedLowering(NamedTuple):
    """The answer for one class, with the weeks that the form showed and the sum that it took off."""

    activity: str
    answer: LoweringAnswer
    weeks: Lowering | None = None
    amount: Decimal = ZERO


@dataclass(frozen=True)
class Enrol(Fact):
    """Renew a member, or start or stop some of her activities. ``refund`` is given back in cash at once.

    ``lowerings`` are her answers for the classes that she stops, changes to or resumes.
    """

    name: str
    year: int
    starts: tuple[str, ...] = ()
    stops: tuple[str, ...] = ()
    refund: Decimal | None = None
    lowerings: tuple[AgreedLowering, ...] = ()

    def build_command(self, treasurer: Treasurer) -> SaveEnrolment:
        edit = EnrolmentEdit(
            added_ids=frozenset(treasurer.activity_ids[name] for name in self.starts),
            removed_ids=frozenset(treasurer.activity_ids[name] for name in self.stops),
        )
        return SaveEnrolment(
            party_ids=(treasurer.member_ids[self.name],),
            year=self.year,
            edit=edit,
            changed_on=self.day,
            lowerings={treasurer.activity_ids[agreed.activity]: agreed.answer for agreed in self.lowerings},
            refund_method=PaymentMethod.CASH if self.refund else None,
            refunded_on=self.day,
        )

    def enter(self, treasurer: Treasurer) -> None:
        command = self.build_command(treasurer)
        if self.stops:
            enrolment = load_enrolment(treasurer.app, treasurer.member_ids[self.name], self.year)
            if enrolment is None or not command.edit.removed_ids.issubset(enrolment.activities):
                raise UnexpectedScreenError("she does not take this activity")
        if self.lowerings:
            command = self._keep_agreed_weeks(treasurer, command)
        if self.refund and treasurer.app.dues.quote_enrolment(command).excess != self.refund:
            raise UnexpectedScreenError("the form proposes another refund")
        treasurer.app.dues.save_enrolment(command)

    def _keep_agreed_weeks(self, treasurer: Treasurer, command: SaveEnrolment) -> SaveEnrolment:
        """Type the sum that was agreed with the family if the form counts other weeks, since a date was refused."""
        shown = {question.activity_id: question for question in treasurer.app.dues.quote_enrolment(command).lowerings}
        answers = dict(command.lowerings)
        for agreed in self.lowerings:
            activity_id = treasurer.activity_ids[agreed.activity]
            if activity_id not in shown:
                raise UnexpectedScreenError("the form does not ask about this activity")
            if agreed.answer is LoweringChoice.WEEKS and agreed.weeks not in (None, shown[activity_id].weeks):
                if treasurer.has_pending_mistakes:
                    raise UnexpectedScreenError("the form counts other weeks")
                answers[activity_id] = agreed.amount
        return replace(command, lowerings=answers)


@dataclass(frozen=True)
class CloseClass(Fact):
    """Stop a class for all who take it in the season that starts in ``year``."""

    activity: str
    year: int
    names: tuple[str, ...]
    answer: LoweringAnswer
    weeks: tuple[Lowering | None, ...] = ()

    def read_screen(self, treasurer: Treasurer) -> Self:
        """Return the fact with the pupils that the class has in a file, and the weeks that each has left."""
        names = treasurer.list_pupils(self.activity, self.year)
        stops = [Enrol(self.day, name, self.year, stops=(self.activity,)).build_command(treasurer) for name in names]
        questions = [question for stop in stops for question in treasurer.app.dues.quote_enrolment(stop).lowerings]
        return replace(self, names=names, weeks=tuple(question.weeks for question in questions))

    def enter(self, treasurer: Treasurer) -> None:
        activity_id = treasurer.activity_ids[self.activity]
        if self.read_screen(treasurer) != self:
            raise UnexpectedScreenError("the class has other pupils, or they have other weeks")
        command = SaveEnrolment(
            party_ids=tuple(treasurer.member_ids[name] for name in self.names),
            year=self.year,
            edit=EnrolmentEdit(removed_ids=frozenset({activity_id})),
            changed_on=self.day,
            lowerings={activity_id: self.answer},
        )
        treasurer.app.dues.save_enrolment(command)


@dataclass(frozen=True)
class MergeClasses(Fact):
    """Merge two classes from the season that starts in ``year``. ``pupils`` are those of each, season by season.

    Those who take both owe both prices, unless ``erases_second``.
    """

    absorbed: str
    kept: str
    year: int
    pupils: tuple[tuple[str, ...], ...] = ()
    prices: tuple[Decimal, ...] = ()
    erases_second: bool = False

    @property
    def first_day(self) -> date:
        # Erasing a class corrects a mistake, from the day on which a pupil took it: no sooner than renewals open.
        in_both = (set(first) & set(second) for first, second in zip(self.pupils[::2], self.pupils[1::2], strict=True))
        if self.erases_second and any(in_both):
            return FIRST_DAY if self.year == SEASONS[0] else RENEWAL_DAY
        return self.day

    def read_screen(self, treasurer: Treasurer) -> Self:
        """Return the fact with the pupils and the prices that the two classes have in a file."""
        names = (self.absorbed, self.kept)
        years = [year for year in SEASONS if year >= self.year]
        prices = [one.amount for year in years for one in treasurer.app.dues.activities(year) if one.name in names]
        pupils = tuple(treasurer.list_pupils(name, year) for year in years for name in names)
        return replace(self, pupils=pupils, prices=tuple(prices))

    def enter(self, treasurer: Treasurer) -> None:
        if self.read_screen(treasurer) != self:
            raise UnexpectedScreenError("these classes have other pupils or prices")

        ids = treasurer.activity_ids
        command = MergeActivities(absorbed_id=ids[self.absorbed], kept_id=ids[self.kept], year=self.year)
        with answering_choices(lambda question: (0 if self.erases_second else None,) * len(question.fields)):
            treasurer.app.dues.merge_activities(command)
        if self.year == SEASONS[0]:
            ids[self.absorbed] = ids[self.kept]


@dataclass(frozen=True)
class GiveUpDebt(Fact):
    """Give up part of what a member owes for the season that starts in ``year``."""

    name: str
    year: int
    amount: Decimal

    def enter(self, treasurer: Treasurer) -> None:
        due = treasurer.find_due(self.name, self.year)
        if due is None or due.balance < self.amount:
            raise UnexpectedScreenError("she owes less")

        set_due_amount(treasurer.app, due, due.called - self.amount, "Geste", self.day)


@dataclass(frozen=True)
class Leave(Fact):
    name: str

    def enter(self, treasurer: Treasurer) -> None:
        command = ChangeState(party_id=treasurer.member_ids[self.name], state=State.RESIGNED, since=self.day)
        treasurer.app.members.change_state(command)


@dataclass(frozen=True)
class Pay(Fact):
    """Receive a member's money. Without ``year``, the program chooses the season.

    With ``is_ticked``, the season's dues are ticked in the payment form; otherwise the amount finds its debts.
    The dues of ``relatives`` are ticked too. ``is_family_total`` says that the amount is what her whole family owes,
    and ``paid_relatives`` are then those whom it pays for.
    """

    number: int
    name: str
    amount: Decimal
    method: PaymentMethod
    year: int | None = None
    is_ticked: bool = False
    held_until: date | None = None
    relatives: tuple[str, ...] = ()
    is_family_total: bool = False
    paid_relatives: tuple[str, ...] = ()

    def move_to(self, day: date) -> Self:
        # The new date would choose another season, and a cheque cannot be held until a day before it is received.
        year = self.year
        if year is None and find_season(day) != find_season(self.day):
            year = find_season(self.day)
        return replace(self, day=day, year=year, held_until=self.held_until and max(self.held_until, day))

    def tick_dues(self, treasurer: Treasurer) -> TickedDebts:
        """Open the member's payment form, which pays her own dues first."""
        relative_ids = frozenset(treasurer.member_ids[name] for name in self.relatives)
        choices = PaymentChoices(with_family=bool(relative_ids), kept_ids=relative_ids)
        form = treasurer.app.dues.members_draft([treasurer.member_ids[self.name]], self.year, choices)
        dues = form.list_ticked({}) if relative_ids else [due for due in form.dues if due.is_proposed]
        first_ids = tuple(due.charge.id for due in dues if relative_ids and not due.debtor)
        return TickedDebts(dues=tuple(dues), first_ids=first_ids, owed=form.owed)

    def answer(self, question: ActionQuestion) -> bool:
        """Share the payment with the relatives whom it is for and no others, whatever total a mistake shows."""
        if is_about_family_total(question):
            return not self.is_family_total
        if self.paid_relatives and question.alternative == "Régler ces cotisations":
            return all(name in question.text for name in self.paid_relatives)
        return follows_family_discount(question)

    def enter(self, treasurer: Treasurer, answer: Callable[[ActionQuestion], bool] | None = None) -> None:
        if self.paid_relatives and self.is_ticked and treasurer.has_pending_mistakes:
            # The program may not recognise the total, so she ticks the relatives herself.
            replace(self, relatives=self.paid_relatives, paid_relatives=()).enter(treasurer, answer)
            return

        party_id = treasurer.member_ids[self.name]
        command = RecordPayment(
            party_id=party_id,
            paid_on=self.day,
            amount=self.amount,
            method=self.method,
            deposit_from=self.held_until,
            year=self.year,
            keep_credit=True,
            is_another=True,
        )

        if self.is_ticked:
            ticked = self.tick_dues(treasurer)
            parts = ticked.split(self.amount).parts
            year = ticked.find_covered_year(parts)
            command = replace(command, year=year, allocation=parts, renewals=ticked.compute_renewals(parts))

        with answering(answer or self.answer):
            treasurer.transaction_ids[self.number] = treasurer.app.dues.record_payment(command)


@dataclass(frozen=True)
class Deposit(Fact):
    """Put on a slip the cheques that have these numbers."""

    number: int
    cheques: tuple[int, ...]

    def enter(self, treasurer: Treasurer) -> None:
        payment_ids = [treasurer.transaction_ids[number] for number in self.cheques]
        treasurer.transaction_ids[self.number] = treasurer.app.dues.create_deposit_slip(payment_ids, on=self.day).id


@dataclass(frozen=True)
class Bounce(Fact):
    cheque: int

    def enter(self, treasurer: Treasurer) -> None:
        payment = treasurer.find_payment(self.cheque)
        command = CancelPayment(
            id=payment.id,
            version=payment.version,
            reason="Sans provision",
            ended_on=self.day,
            ending=PaymentReversal.BOUNCED,
        )
        treasurer.app.dues.cancel_payment(command)


@dataclass(frozen=True)
class RefundAdvance(Fact):
    """Give back what is left of the payment that a member made on ``paid_on``."""

    number: int
    name: str
    paid_on: date
    amount: Decimal
    method: PaymentMethod

    def fit_to_balances(self, treasurer: Treasurer) -> list[Self]:
        """Give back the same sum from the payments that now hold the member's advance, or else her family's."""
        days = (self.paid_on, treasurer.typed_days.get(self.paid_on))
        family = [name for name in treasurer.member_ids if get_last_name(name) == get_last_name(self.name)]
        advances = [(name, payment) for name in family for payment in treasurer.list_advances(name)]
        advances.sort(key=lambda advance: (advance[0] != self.name, advance[1].paid_on not in days))

        refunds = []
        rest = self.amount
        for name, payment in advances:
            if part := min(rest, payment.credit):
                refunds.append(replace(self, name=name, paid_on=payment.paid_on, amount=part))
                rest -= part

        if rest:
            raise UnexpectedScreenError("her advances are smaller")
        return refunds

    def enter(self, treasurer: Treasurer) -> None:
        days = (self.paid_on, treasurer.typed_days.get(self.paid_on))
        payments = [payment for payment in treasurer.list_advances(self.name) if payment.paid_on in days]
        if not payments or payments[0].credit < self.amount:
            raise UnexpectedScreenError("she has no such advance")

        payment = payments[0]
        command = RefundCredit(
            id=payment.id, version=payment.version, amount=self.amount, refunded_on=self.day, method=self.method
        )
        treasurer.refund_ids.setdefault(self.number, set()).add(treasurer.app.dues.refund_credit(command))


@dataclass(frozen=True)
class PayRent(Fact):
    number: int
    amount: Decimal

    def build_command(self, treasurer: Treasurer) -> SaveTransaction:
        rent = next(category for category in treasurer.app.ledger.categories() if category.key is CategoryKey.RENT)
        splits = (SplitDraft(-self.amount, category_id=rent.id),)
        return SaveTransaction(paid_on=self.day, splits=splits, account_id=treasurer.account_id, description="Loyer")

    def enter(self, treasurer: Treasurer) -> None:
        treasurer.transaction_ids[self.number] = treasurer.app.ledger.save_transaction(self.build_command(treasurer))


@dataclass(frozen=True)
class HoldDinner(Fact):
    """Create an event on ``held_on``, and register some members."""

    title: str
    held_on: date
    price: Decimal
    names: tuple[str, ...] = ()

    def enter(self, treasurer: Treasurer) -> None:
        events = treasurer.app.events
        event_id = events.create_event(
            draft(self.title, self.held_on, member_price=self.price, guest_price=self.price + GUEST_SURCHARGE)
        )
        treasurer.event_ids[self.title] = event_id

        for name in self.names:
            events.register(RegisterParticipant(event_id=event_id, person_id=treasurer.member_ids[name]))


@dataclass(frozen=True)
class PayPlace(Fact):
    title: str
    name: str
    amount: Decimal

    def enter(self, treasurer: Treasurer) -> None:
        place = treasurer.find_place(self.title, self.name)
        if place.left < self.amount:
            raise UnexpectedScreenError("less is owed for this place")
        event_tickets.pay(treasurer.app, place, self.amount, paid_on=self.day, is_another=True)


@dataclass(frozen=True)
class RefundPlace(Fact):
    """Cancel a place that was paid, and give the money back."""

    title: str
    name: str
    amount: Decimal

    def enter(self, treasurer: Treasurer) -> None:
        place = treasurer.find_place(self.title, self.name)
        treasurer.app.events.cancel_registration(place.id, changed_on=self.day)
        event_tickets.refund(treasurer.app, place, int(self.amount), paid_on=self.day)
