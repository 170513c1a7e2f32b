"""Draw two seasons of facts. Each is entered on its day, so that the next can start from what the screens show."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from itertools import count
from random import Random

from secretariat.core.questions import ActionQuestion
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from tests.helpers.enrolments import load_enrolment
from tests.helpers.histories.facts import (
    DINNER_PRICE,
    AgreedLowering,
    Bounce,
    CloseClass,
    Deposit,
    Enrol,
    Fact,
    GiveUpDebt,
    HoldDinner,
    Join,
    Leave,
    MergeClasses,
    OpenSeason,
    Pay,
    PayPlace,
    PayRent,
    RefundAdvance,
    RefundPlace,
    SetFamilyDiscount,
)
from tests.helpers.histories.files import (
    MembersFile,
    PaymentsFile,
    Reconcile,
    StatementFile,
    StatementLine,
    TicketsFile,
)
from tests.helpers.histories.invoices import Bill, CancelInvoice, CreditPart, PayInvoice, Sell
from tests.helpers.histories.orders import NAMES, REFUNDED, OrderDrawer, sum_payments
from tests.helpers.histories.treasurer import (
    ACTIVITY_PRICES,
    FAMILY_DISCOUNTS,
    FIRST_DAY,
    LAST_DAY,
    RENEWAL_DAY,
    SEASONS,
    Debt,
    Treasurer,
    find_season,
    follows_family_discount,
    get_last_name,
    is_about_family_total,
)
from tests.helpers.services.online_orders import SampleOrder

METHODS = (PaymentMethod.CHEQUE, PaymentMethod.CHEQUE, PaymentMethod.CASH, PaymentMethod.TRANSFER)

_DAY_COUNT = 20
_TURNING_DAYS = (date(2026, 12, 31), date(2027, 1, 1), date(2027, 8, 31), date(2027, 9, 1), date(2027, 12, 31))


class ClubLife:
    """Draw a history. To add a kind of fact, write a method and give it a weight in ``_choose_action``."""

    _names = NAMES  # in the order in which they join
    _rates = ("Foyer", "Foyer", "Adulte")
    _replacement: tuple[str, str] | None = None

    def __init__(self, random: Random, treasurer: Treasurer, *, refunds_orders: bool = False) -> None:
        self._refunds_orders = refunds_orders
        self._random = random
        self._treasurer = treasurer
        self._dues = treasurer.app.dues
        self._orders = OrderDrawer(random)
        self._numbers = count(1)
        self._day = FIRST_DAY
        self._rise = random.choice((0, 0, 10))
        self._answers = Random(str(random.getstate()))  # apart, so that an answer changes no other draw

        self._facts: list[Fact] = []
        self._newcomers = list(self._names)
        self._first_seasons: dict[str, int] = {}  # of the current members, by name
        self._cheques_in_hand: list[Pay] = []
        self._deposited_cheques: list[Pay] = []
        self._unpaid_places: list[tuple[str, str]] = []
        self._paid_places: list[PayPlace] = []
        self._order_files: list[MembersFile | TicketsFile] = []
        self._bank_lines: list[StatementLine] = []

    def live(self) -> list[Fact]:
        """Draw and enter the facts, and return them in order."""
        self._join()

        offsets = self._random.sample(range(1, (LAST_DAY - FIRST_DAY).days), _DAY_COUNT)
        days = {FIRST_DAY + timedelta(days=offset) for offset in offsets}
        for day in sorted({*days, RENEWAL_DAY, *self._random.sample(_TURNING_DAYS, 2)}):
            self._day = day
            self._treasurer.go_to(day)
            if day == RENEWAL_DAY:
                self._open_season()
            action = self._choose_action()
            action()
            self._end_day()

        return self._facts

    def _open_season(self) -> None:
        self._enter(OpenSeason(self._day, self._rise, self._replacement))

    def _end_day(self) -> None:
        """Enter what a kind of club does besides the day's fact."""

    def _choose_action(self) -> Callable[[], None]:
        member_count = len(self._first_seasons)
        weights = {
            self._join: 6 if member_count < 3 else 0.5,
            self._enrol: 4,
            self._give_up_debt: 1,
            self._leave: 0.3 if member_count > 2 else 0,
            self._pay: 7,
            self._transfer_unannounced: 1.5,
            self._deposit: 5 if self._list_cheques_to_deposit() else 0,
            self._bounce: 1.5 if self._deposited_cheques else 0,
            self._refund_advance: 2,
            self._pay_rent: 0.5,
            self._hold_dinner: 1,
            self._pay_place: 2 if self._unpaid_places else 0,
            self._refund_place: 0.5 if self._paid_places else 0,
            self._order_membership: 1,
            self._refund_order: 1.5 if self._refunds_orders and self._order_files else 0,
            self._reconcile: len(self._bank_lines),
        }
        return self._random.choices(list(weights), list(weights.values()))[0]

    def _enter(self, fact: Fact) -> None:
        self._treasurer.note(fact)
        self._facts.append(fact)
        fact.enter(self._treasurer)

    def _happens(self, probability: float) -> bool:
        return self._random.random() < probability

    def _choose_season(self) -> int:
        if self._day >= RENEWAL_DAY and self._happens(0.7):
            return SEASONS[1]
        return find_season(self._day)

    def _choose_member(self) -> tuple[str, int]:
        """Return a current member, and a season that she can be enrolled for."""
        name = self._random.choice(list(self._first_seasons))
        return name, max(self._choose_season(), self._first_seasons[name])

    def _choose_amount(self, name: str, year: int) -> Decimal:
        """Return what a member is asked for a season, or less, or more."""
        form = self._dues.payment_draft(self._treasurer.member_ids[name], year)
        asked = sum((due.expected for due in form.dues if due.is_proposed), ZERO)
        return self._random.choice((asked, asked, asked // 2, asked + 35)) or Decimal(45)

    def _add_bank_line(self, text: str, amount: Decimal, confirms: int | None = None) -> None:
        self._bank_lines.append(StatementLine(self._day, f"{text} REF X{next(self._numbers)}Z", amount, confirms))

    def _join(self) -> None:
        name = self._newcomers.pop(0)
        relatives = [other for other in self._first_seasons if get_last_name(other) == get_last_name(name)]
        year = self._choose_season()
        fact = Join(
            self._day,
            name,
            year,
            rate=self._random.choice(self._rates),
            activities=tuple(self._random.sample(self._list_activities(year), self._random.randint(0, 2))),
            housemate=relatives[0] if relatives else None,
            percent_off=self._random.choice((0, 0, 10)),
            amount=Decimal(170) if not relatives and self._happens(0.2) else None,
        )
        self._enter(fact)
        self._first_seasons[name] = fact.year

    def _enrol(self) -> None:
        name, year = self._choose_member()
        activity = self._random.choice(self._list_activities(year))
        enrolment = load_enrolment(self._treasurer.app, self._treasurer.member_ids[name], year)

        if enrolment is None and self._happens(0.5):
            self._enter(Enrol(self._day, name, year))
        elif enrolment is None or self._treasurer.activity_ids[activity] not in enrolment.activities:
            self._enter(self._agree_lowerings(Enrol(self._day, name, year, starts=(activity,))))
        else:
            stop = self._agree_lowerings(Enrol(self._day, name, year, stops=(activity,)))
            if self._happens(0.5):
                stop = replace(stop, refund=self._dues.quote_enrolment(stop.build_command(self._treasurer)).excess)
            self._enter(stop)

    def _list_activities(self, _year: int) -> list[str]:
        return list(ACTIVITY_PRICES)

    def _agree_lowerings(self, fact: Enrol) -> Enrol:
        """Answer the form's questions about the classes that a member stops, changes to or resumes."""
        lowerings = []
        for question in self._dues.quote_enrolment(fact.build_command(self._treasurer)).lowerings:
            amounts = {LoweringChoice.WEEKS: question.weeks_amount, LoweringChoice.NOTHING: ZERO}
            answer = self._answers.choice((*amounts, LoweringChoice.WEEKS, question.cost // 3, question.cost))
            lowerings.append(AgreedLowering(question.name, answer, question.weeks, amounts.get(answer, answer)))
        return replace(fact, lowerings=tuple(lowerings))

    def _give_up_debt(self) -> None:
        name, _year = self._choose_member()
        due = self._treasurer.find_due(name, self._first_seasons[name])
        if due is not None and due.balance > 1 and not due.invoice:
            self._enter(GiveUpDebt(self._day, name, due.year, due.balance // 2))

    def _leave(self) -> None:
        name, _year = self._choose_member()
        if self._first_seasons[name] <= find_season(self._day):
            self._enter(Leave(self._day, name))
            del self._first_seasons[name]

    def _pay(self) -> None:
        name, year = self._choose_member()
        if self._happens(0.2):
            year = self._first_seasons[name]
        fact = Pay(self._day, next(self._numbers), name, self._choose_amount(name, year), self._random.choice(METHODS))
        if self._happens(0.7):
            fact = replace(fact, year=year, is_ticked=self._happens(0.5))
        self._receive(fact)

    def _receive(self, fact: Pay) -> None:
        if fact.method is PaymentMethod.CHEQUE and self._happens(0.2):
            fact = replace(fact, held_until=self._day + timedelta(days=45))

        # If the amount happens to be the family's total, then that is what it was paid for.
        questions = []

        def accept(question: ActionQuestion) -> bool:
            questions.append(question)
            return follows_family_discount(question)

        self._treasurer.note(fact)
        fact.enter(self._treasurer, accept)
        if any(map(is_about_family_total, questions)):
            debtors = {part.debtor for part in self._treasurer.find_payment(fact.number).parts} - {"", fact.name}
            fact = replace(fact, is_family_total=True, paid_relatives=tuple(sorted(debtors)))
        self._facts.append(fact)

        if fact.method is PaymentMethod.CHEQUE:
            self._cheques_in_hand.append(fact)
        elif fact.method is PaymentMethod.TRANSFER:
            self._add_bank_line(f"VIR {fact.name.upper()}", fact.amount, fact.number)

    def _transfer_unannounced(self) -> None:
        """Receive a transfer that the treasurer will only learn of from a statement."""
        name, year = self._choose_member()
        purpose = self._random.choice(("COTISATION", f"COTISATION {year}-{year + 1}"))
        self._add_bank_line(f"VIR {name.upper()} {purpose}", self._choose_amount(name, year))

    def _list_cheques_to_deposit(self) -> list[Pay]:
        return [cheque for cheque in self._cheques_in_hand if (cheque.held_until or cheque.day) <= self._day]

    def _deposit(self) -> None:
        cheques = self._list_cheques_to_deposit()
        slip = Deposit(self._day, next(self._numbers), tuple(cheque.number for cheque in cheques))
        self._enter(slip)

        self._add_bank_line("REMISE CHEQUES", sum((cheque.amount for cheque in cheques), ZERO), slip.number)
        self._cheques_in_hand = [cheque for cheque in self._cheques_in_hand if cheque not in cheques]
        self._deposited_cheques = cheques

    def _bounce(self) -> None:
        cheque = self._deposited_cheques.pop()
        if not self._treasurer.find_payment(cheque.number).refunds:
            self._enter(Bounce(self._day, cheque.number))

    def _refund_advance(self) -> None:
        for name in self._treasurer.member_ids:
            if advances := self._treasurer.list_advances(name):
                method = self._random.choice((PaymentMethod.CASH, PaymentMethod.TRANSFER))
                fact = RefundAdvance(
                    self._day, next(self._numbers), name, advances[0].paid_on, advances[0].credit, method
                )
                self._enter(fact)
                if method is PaymentMethod.TRANSFER:
                    self._add_bank_line(f"VIR EMIS {name.upper()} REMBOURSEMENT", -fact.amount, fact.number)
                return

    def _pay_rent(self) -> None:
        fact = PayRent(self._day, next(self._numbers), Decimal(self._random.randint(400, 450)))
        self._enter(fact)
        self._add_bank_line("PRLV LOYER", -fact.amount, fact.number)

    def _hold_dinner(self) -> None:
        # A registration that is typed has no date of its own, so members register on the day of the dinner.
        title = f"Repas {next(self._numbers)}"
        names = tuple(name for name in self._first_seasons if self._happens(0.6))
        self._enter(HoldDinner(self._day, title, self._day, Decimal(DINNER_PRICE), names))
        self._unpaid_places += [(title, name) for name in names]

        if self._happens(0.5):
            order = self._orders.draw_tickets(
                max(FIRST_DAY, self._day - timedelta(days=20)), ("Rémi Salle", "Zoé Salle")
            )
            self._import_order(TicketsFile(self._day, title, (order,)), order)

    def _pay_place(self) -> None:
        title, name = self._unpaid_places.pop()
        left = self._treasurer.find_place(title, name).uncovered
        if left > 0:  # a place that is to be refunded does not offer « A payé »
            fact = PayPlace(self._day, title, name, left)
            self._enter(fact)
            self._paid_places.append(fact)

    def _refund_place(self) -> None:
        payment = self._paid_places.pop()
        self._enter(RefundPlace(self._day, payment.title, payment.name, payment.amount))

    def _order_membership(self) -> None:
        name, year = self._choose_member()
        if load_enrolment(self._treasurer.app, self._treasurer.member_ids[name], year) and self._happens(0.8):
            name = self._newcomers.pop()
            self._first_seasons[name] = year

        order = self._orders.draw_membership(self._day, (name,), self._rise if year == SEASONS[1] else 0)
        self._import_order(MembersFile(self._day, year, (order,)), order)

    def _import_order(self, file: MembersFile | TicketsFile, order: SampleOrder) -> None:
        self._enter(file)
        self._enter(PaymentsFile(self._day, (order,)))
        self._add_bank_line("VIR SEPA HELLOASSO VERSEMENT", sum_payments([order]))
        self._order_files.append(file)

    def _refund_order(self) -> None:
        """Learn from either list, or from both, that the latest order was refunded."""
        file = self._order_files.pop()
        orders = tuple(order._replace(status=REFUNDED, refunded_on=self._day) for order in file.orders)
        lists = [replace(file, day=self._day, orders=orders), PaymentsFile(self._day, orders)]
        for fact in self._random.sample(lists, self._random.randint(1, 2)):
            self._enter(fact)

    def _reconcile(self) -> None:
        self._enter(StatementFile(self._day, tuple(self._bank_lines)))
        self._enter(Reconcile(self._day, tuple(self._bank_lines)))
        self._bank_lines.clear()


class FamilyClubLife(ClubLife):
    """Draw the history of a club with a family discount, where siblings mostly have a rate each."""

    _names = ("Lou Marin", "Mia Marin", "Noe Marin", "Cyril Ozan", "Eva Marin", "Diane Ozan", *NAMES[5:])
    _rates = ("Adulte", "Adulte", "Adulte", "Foyer")

    def live(self) -> list[Fact]:
        self._enter(SetFamilyDiscount(FIRST_DAY, SEASONS[0], self._random.choice(FAMILY_DISCOUNTS)))
        return super().live()

    def _open_season(self) -> None:
        super()._open_season()
        self._enter(SetFamilyDiscount(self._day, SEASONS[1], self._random.choice(FAMILY_DISCOUNTS)))

    def _choose_action(self) -> Callable[[], None]:
        if len(self._first_seasons) > 2 and self._happens(0.06):
            return self._leave
        if len(self._first_seasons) < 5 and self._happens(0.1):
            return self._join
        return super()._choose_action()

    def _join(self) -> None:
        super()._join()
        if self._happens(0.5):
            super()._join()

    def _enrol(self) -> None:
        """Enrol a member or change her activities, and often do so for another on the same day."""
        super()._enrol()
        if self._happens(0.5):
            super()._enrol()


class ChangingClubLife(FamilyClubLife):
    """Draw the history of a club whose pupils change classes, and which closes, merges and replaces some.

    Yoga is the class that ends, since no online order names it.
    """

    def __init__(self, random: Random, treasurer: Treasurer) -> None:
        super().__init__(random, treasurer)
        self._ending = random.choice(("merged at once", "merged next season", "replaced"))
        self._replacement = ("Yoga", "Jazz") if self._ending == "replaced" else None
        self._yoga_ends_in: int | None = None

    def _list_activities(self, year: int) -> list[str]:
        has_yoga = self._yoga_ends_in is None or year < self._yoga_ends_in
        return [name for name in ACTIVITY_PRICES if has_yoga or name != "Yoga"]

    def _open_season(self) -> None:
        super()._open_season()
        if self._replacement:
            self._yoga_ends_in = SEASONS[1]

    def _end_day(self) -> None:
        year = SEASONS[0] if self._ending == "merged at once" else SEASONS[1]
        may_merge = self._ending != "replaced" and (year == SEASONS[0] or self._day >= RENEWAL_DAY)
        if self._yoga_ends_in is None and may_merge and self._happens(0.2):
            merge = MergeClasses(self._day, "Yoga", "Éveil", year, erases_second=self._happens(0.5))
            self._enter(merge.read_screen(self._treasurer))
            self._yoga_ends_in = year
        elif self._happens(0.3):
            self._change_class()
        elif self._happens(0.1):
            self._close_class()

    def _change_class(self) -> None:
        name, year = self._choose_member()
        activities = self._list_activities(year)
        taken = [activity for activity in activities if name in self._treasurer.list_pupils(activity, year)]
        others = [activity for activity in activities if activity not in taken]
        if taken and others:
            change = Enrol(self._day, name, year, (self._random.choice(others),), (self._random.choice(taken),))
            self._enter(self._agree_lowerings(change))

    def _close_class(self) -> None:
        year = find_season(self._day)
        activity = self._random.choice(self._list_activities(year))
        if names := self._treasurer.list_pupils(activity, year):
            answer = self._random.choice(list(LoweringChoice))
            self._enter(CloseClass(self._day, activity, year, names, answer).read_screen(self._treasurer))


class JointlyPayingClubLife(FamilyClubLife):
    """Draw the history of a club where each member has a rate of her own, and a family pays when one of them joins."""

    _rates = ("Adulte",)

    def _join(self) -> None:
        first_rank = len(self._facts)
        super()._join()
        for fact in self._facts[first_rank:]:
            if isinstance(fact, Join) and fact.housemate:
                self._pay_for_family(fact)

    def _pay_for_family(self, joining: Join) -> None:
        """Receive, under the name of any of them, what a newcomer and her enrolled relatives owe, or a little less."""
        family = [name for name in self._first_seasons if get_last_name(name) == get_last_name(joining.name)]
        enrolled = [name for name in family if self._treasurer.find_due(name, joining.year)]
        if len(enrolled) < 2:
            return

        name, *relatives = self._random.sample(enrolled, len(enrolled))
        method = self._random.choice(METHODS)
        fact = Pay(self._day, next(self._numbers), name, ZERO, method, joining.year, True, relatives=tuple(relatives))
        total = sum((due.expected for due in fact.tick_dues(self._treasurer).dues), ZERO)
        if total > 5:
            self._receive(replace(fact, amount=total - self._random.choice((0, 0, 0, 5))))


class InvoicingClubLife(ClubLife):
    """Draw the history of a club that also sells services, and invoices its dues, places and sales.

    With ``changes_income``, an invoice may bear VAT, and a credit note may lower or end its debt.
    """

    def __init__(self, random: Random, treasurer: Treasurer, *, changes_income: bool = True) -> None:
        super().__init__(random, treasurer)
        self._changes_income = changes_income
        self._partial_credits = Random(f"partial {random.getstate()}")  # apart, so that they change no other draw

    def _end_day(self) -> None:
        invoiced = list(self._treasurer.list_invoices())
        actions = [self._bill, self._bill, self._bill, self._sell]
        if invoiced:
            debt = self._random.choice(invoiced)
            actions += [partial(action, debt) for action in (self._pay_invoice, self._pay_invoice, self._credit)]
        self._random.choice(actions)()
        if self._changes_income and self._partial_credits.random() < 0.3:
            self._credit_part()

    def _credit_part(self) -> None:
        """Take off an invoice a few euros, or a third, which rarely leaves a round tax."""
        invoices = [(debt, row) for debt, row in self._treasurer.list_invoices().items() if row.remainder > 10]
        if invoices:
            debt, invoice = self._partial_credits.choice(invoices)
            amount = self._partial_credits.choice((Decimal(7), invoice.remainder // 3))
            self._enter(CreditPart(self._day, debt, amount))

    def _import_order(self, file: MembersFile | TicketsFile, order: SampleOrder) -> None:
        # The import changes an invoiced due only if the treasurer agrees to its credit note.
        if isinstance(file, MembersFile) and order.payer in self._treasurer.member_ids:
            debt = Debt(order.payer, file.year)
            if self._treasurer.find_invoice(debt):
                self._enter(CancelInvoice(self._day, debt))
        super()._import_order(file, order)

    def _sell(self) -> None:
        name, _year = self._choose_member()
        debt = Debt(name, f"Stage {next(self._numbers)}")
        self._enter(Sell(self._day, debt, Decimal(self._random.randint(70, 99))))

    def _bill(self) -> None:
        name, year = self._choose_member()
        debts = [*self._treasurer.sale_ids, *(Debt(guest, title) for title, guest in self._unpaid_places)]
        if self._treasurer.find_due(name, year):
            debts += [Debt(name, year)] * max(len(debts), 1)

        if debts:
            self._bill_debt(self._random.choice(debts))

    def _bill_debt(self, debt: Debt) -> None:
        receivable = self._treasurer.find_receivable(debt)
        if receivable.amount and not receivable.is_cancelled and not self._treasurer.find_invoice(debt):
            # A family keeps its taxation, since its members may share a due.
            has_vat = self._changes_income and len(get_last_name(debt.name)) % 2
            self._enter(Bill(self._day, debt, Taxation.VAT if has_vat else Taxation.OUTSIDE))

    def _pay_invoice(self, debt: Debt) -> None:
        receivable = self._treasurer.find_receivable(debt)
        unpaid = receivable.balance - receivable.held
        if unpaid > 1:
            self._enter(PayInvoice(self._day, debt, self._random.choice((unpaid, unpaid // 2))))

    def _credit(self, debt: Debt) -> None:
        """Cancel an invoice. The debt ends, stays without an invoice, or is invoiced again."""
        is_still_owed = self._happens(0.7) or not self._changes_income
        self._enter(CancelInvoice(self._day, debt, is_still_owed))
        if is_still_owed and self._happens(0.7):
            self._bill_debt(debt)
