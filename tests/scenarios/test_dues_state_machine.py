"""Play random actions over several seasons, and compare the program with a model after each one."""

from collections.abc import Iterator
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    invariant,
    precondition,
    rule,
    run_state_machine_as_test,
)

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, answering
from secretariat.db.store import Store
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import CancelPayment, RecordPayment, StartSeason
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.service.renewals import NobodyToEnrolError
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.merge.commands import MergeRecords
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.accounting_sample import add_invoicing_details
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.books import YearFigures, read_fec_figures, read_report_figures
from tests.helpers.services.online_orders import (
    OrderedMember,
    SampleOrder,
    build_members_list,
    build_payments_list,
    import_members_list,
)
from tests.helpers.services.season_model import FAMILY, FIRST_PRICES, PIANO, SPOUSES, Choices, ModelPayment, SeasonModel
from tests.helpers.services.season_screens import check_screens_agree

pytestmark = pytest.mark.release

NAMES = st.sampled_from(sorted(SPOUSES))
RATES = st.sampled_from([FAMILY, "Adulte", "Enfant"])
SEASONS_AHEAD = st.sampled_from([0, 1])


def build_rates(prices: dict[str, int]) -> tuple[Rate, ...]:
    return tuple(
        Rate(name=name, amount=Decimal(price), is_per_household=name == FAMILY)
        for name, price in prices.items()
        if name != PIANO
    )


class SeasonMachine(RuleBasedStateMachine):
    def __init__(self, folder: Path) -> None:
        super().__init__()
        self.folder = folder
        self.clock = FixedClock(datetime(2026, 9, 10, 10, tzinfo=UTC))
        self.app = Application(Store.create(folder / "club.secretariat", clock=self.clock, workstation="seat-1"))

        self.rate_ids = create_club(self.app, build_rates(FIRST_PRICES))
        self.app.dues.save_activities([PricedActivity(name=PIANO, amount=Decimal(FIRST_PRICES[PIANO]))])
        self.piano_ids = (self.app.dues.activities()[0].activity_id,)
        self.model = SeasonModel()
        add_invoicing_details(self.app)  # a FEC is named after the SIREN
        self.app.association.set_feature_enabled("bank", True)

        self.orders: list[SampleOrder] = []
        self.bank_lines: list[str] = []
        self.locked_figures: dict[int, YearFigures] = {}
        self.ids: dict[str, int] = {}
        self.before_last_action: SeasonModel | None = None

    def teardown(self) -> None:
        self.app.close_without_backup()

    @contextmanager
    def action(self, *, adds_enrolments: bool = False, adds_activity: bool = False) -> Iterator[list[bool]]:
        """Yield the list to fill with the expected answers, and check that paid dues change only after a yes.

        Enrolling somebody on her household's paid due is such a yes: the user asks for it, knowing the amount.
        So is adding an activity, for the latest open season.
        """
        before = deepcopy(self.model)
        last_entry_id = self.app.undo_log.next_undo()
        paid = {due.id: due for due in self.load_dues() if due.paid}
        answers: list[bool] = []
        asked: list[ActionQuestion] = []

        def respond(question: ActionQuestion) -> bool:
            if question.title == _("For which season?"):
                return False  # a new record joins the running season
            asked.append(question)
            assert len(asked) <= len(answers), f"unexpected question: {question}"
            return answers[len(asked) - 1]

        with answering(respond):
            yield answers

        assert len(asked) == len(answers)
        if not any(answers):
            current_dues = {due.id: due for due in self.load_dues()}
            for due_id, due in paid.items():
                has_grown = adds_enrolments and len(current_dues[due_id].party_ids) > len(due.party_ids)
                is_charged = adds_activity and due.year == self.model.find_latest_open_year()
                assert has_grown or is_charged or current_dues[due_id].called == due.called

        if self.app.undo_log.next_undo() != last_entry_id:
            self.before_last_action = before

    def load_dues(self) -> list[DueRow]:
        with self.app.store.read() as unit:
            return [due for due in load_due_rows(unit.session, self.app.today) if not due.is_cancelled]

    @initialize(rates=st.tuples(RATES, RATES))
    def add_members(self, rates: tuple[str, str]) -> None:
        for name, rate in zip(sorted(SPOUSES), (FAMILY, FAMILY, *rates), strict=True):
            self.ids[name] = add_person(self.app, name, category_id=self.rate_ids[rate])
            self.model.records[name] = Choices(rate)
            self.model.enrol(name, self.model.year)
        self.change_household("Alice Aubert", agrees=False)
        self.pay("Bruno Aubert", 0, in_full=False, is_cheque=True)

    @rule(name=NAMES, ahead=SEASONS_AHEAD)
    def enrol(self, name: str, ahead: int) -> None:
        year = self.model.year + ahead
        if self.model.find_bill(name, year):
            with pytest.raises(NobodyToEnrolError):
                self.app.dues.enrol([self.ids[name]], year, with_household=False)
            return
        with self.action(adds_enrolments=True):
            self.model.enrol(name, year)
            self.app.dues.enrol([self.ids[name]], year)

    @rule(name=NAMES, ahead=SEASONS_AHEAD, in_full=st.booleans(), is_cheque=st.booleans())
    def pay(self, name: str, ahead: int, in_full: bool, is_cheque: bool) -> None:
        year = self.model.year + ahead
        trial = deepcopy(self.model)
        planned = trial.enrol(name, year)
        balance = trial.price(planned) - planned.paid
        if not balance:
            return

        with self.action(adds_enrolments=True):
            bill = self.model.enrol(name, year)
            amount = balance if in_full else min(balance, 10)
            command = RecordPayment(
                party_id=self.ids[name],
                paid_on=self.app.today,
                amount=Decimal(amount),
                method=PaymentMethod.CHEQUE if is_cheque else PaymentMethod.TRANSFER,
                year=year,
                is_another=True,
            )
            payment_id = self.app.dues.record_payment(command)
            bill.payments.append(ModelPayment(payment_id, name, amount, is_cheque))

        if is_cheque:
            self.app.dues.create_deposit_slip([payment_id])
            self.before_last_action = None

    @rule(name=NAMES, ahead=SEASONS_AHEAD)
    def bounce_or_refund(self, name: str, ahead: int) -> None:
        bill = self.model.find_bill(name, self.model.year + ahead)
        if bill is None or not bill.payments or bill.payments[-1].id is None:
            return
        with self.action():
            payment = bill.payments.pop()
            if payment.is_cheque:
                bill.bounced_payers.add(payment.name)
            (row,) = self.app.dues.payments(ids=[payment.id])
            ending = PaymentReversal.BOUNCED if payment.is_cheque else PaymentReversal.REFUNDED
            self.app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Retour", ending=ending))

    @rule(name=NAMES, ahead=SEASONS_AHEAD, gift=st.sampled_from([5, 0]))
    def import_order(self, name: str, ahead: int, gift: int) -> None:
        if not 4 <= self.app.today.month <= 8:
            ahead = 0  # an order placed before the spring is for the running season

        year = self.model.year + ahead
        record = self.model.records[name]
        planned = deepcopy(self.model).enrol(name, year)
        if planned.payers or planned.members != {name: record}:
            return

        with self.action(adds_enrolments=True):
            bill = self.model.enrol(name, year)
            amount = self.model.price(bill)
            bill.payments.append(ModelPayment(None, name, amount))
            self.model.gifts[self.model.year] += gift
            self.model.online += amount + gift
            members = [OrderedMember(name, record.rate, amount)]
            self.orders.append(SampleOrder(501 + len(self.orders), self.app.today, name, members, gift))
            for _twice in range(2):  # importing the same list again must change nothing
                import_members_list(self.app, build_members_list(self.orders[-1]), year=year)
        self.before_last_action = None

    @precondition(lambda self: self.orders)
    @rule()
    def import_payments_of_all_orders(self) -> None:
        bank = self.app.service(BankService)
        with self.action():
            bank.import_file(build_payments_list(*self.orders))
        assert not bank.unmatched_lines()
        self.before_last_action = None

    @rule()
    def import_statement(self) -> None:
        """Import the earlier lines again, with a bank charge and the payout of what waits online."""
        day = f"{self.app.today:%d/%m/%Y}"
        self.bank_lines.append(f"{day};FRAIS TENUE DE COMPTE {len(self.bank_lines)};2,00;")
        self.model.fees[self.model.year] += 2
        if self.model.online:
            self.bank_lines.append(f"{day};VIR SEPA HELLOASSO {len(self.bank_lines)};;{self.model.online},00")
            self.model.online = 0

        with self.action():
            accept_first_proposals(self.app, *import_bank_lines(self.app, *self.bank_lines))
        self.before_last_action = None

    @precondition(lambda self: self.model.year > max(self.locked_figures, default=2025) + 1)
    @rule()
    def lock_last_year(self) -> None:
        year = self.model.year - 1
        self.locked_figures[year] = read_report_figures(self.app, year)
        self.app.closing.lock(date(self.model.year, 8, 31))
        self.compare_report_with_fec()

    @rule()
    def compare_report_with_fec(self) -> None:
        # An export is itself an action, so as an invariant it would leave nothing else to undo.
        for year in (*self.locked_figures, self.model.year):
            assert read_fec_figures(self.app, year, self.folder) == read_report_figures(self.app, year)
        self.before_last_action = None

    def change_record(self, name: str, agrees: bool, command: dict[str, Any], **values: Any) -> None:
        if replace(self.model.records[name], **values) == self.model.records[name]:
            return
        with self.action(adds_activity=values.get("has_piano", False)) as answers:
            answers += self.model.change(name, agrees=agrees, **values)
            version = self.app.members.member(self.ids[name]).version
            self.app.members.edit_member(EditMember(party_id=self.ids[name], version=version, **command))

    @rule(name=NAMES, rate=RATES, agrees=st.booleans())
    def change_rate(self, name: str, rate: str, agrees: bool) -> None:
        self.change_record(name, agrees, {"category_id": self.rate_ids[rate]}, rate=rate)

    @rule(name=NAMES, percent=st.sampled_from([10, 50, 0]), agrees=st.booleans())
    def change_discount(self, name: str, percent: int, agrees: bool) -> None:
        discount = Discount(percent=percent) if percent else None
        self.change_record(name, agrees, {"discount": discount}, percent=percent)

    @rule(name=NAMES, agrees=st.booleans())
    def change_activity(self, name: str, agrees: bool) -> None:
        has_piano = not self.model.records[name].has_piano
        self.change_record(name, agrees, {"activity_ids": self.piano_ids if has_piano else ()}, has_piano=has_piano)

    @rule(name=NAMES, agrees=st.booleans())
    def change_household(self, name: str, agrees: bool) -> None:
        with self.action() as answers:
            self.model.living_together ^= {name, SPOUSES[name]}
            answers += self.model.change(name, agrees=agrees)
            if name in self.model.living_together:
                self.app.members.group_into_household([self.ids[name], self.ids[SPOUSES[name]]])
            else:
                self.app.members.remove_from_household(self.ids[name])

    @precondition(lambda self: not any(bill.payers for bill in self.model.bills if bill.year > self.model.year))
    @rule()
    def open_next_season(self) -> None:
        year = self.model.year + 1
        with self.action():
            prices = {name: price + 10 for name, price in self.model.get_prices(year).items()}
            self.model.prices[year] = prices
            piano = PricedActivity(name=PIANO, amount=Decimal(prices[PIANO]))
            self.app.dues.start_season(StartSeason(year=year, rates=build_rates(prices), activities=(piano,)))

    @rule(months=st.sampled_from([9, 3, 13]))
    def let_months_pass(self, months: int) -> None:
        with self.action():
            self.clock.instant += timedelta(days=30 * months)
            today = self.clock.instant.date()
            self.model.year = today.year - (today.month < 9)
            self.app.members.apply_scheduled_states()
        self.before_last_action = None

    @rule(ahead=st.none() | SEASONS_AHEAD)
    def import_again(self, ahead: int | None) -> None:
        lines = [";".join((*name.split(), record.rate)) for name, record in self.model.records.items()]
        file = self.folder / "list.csv"
        file.write_text("\n".join(("Prénom;Nom;Tarif", *lines)), "utf-8")
        year = None if ahead is None else self.model.year + ahead

        with self.action(adds_enrolments=True):
            if year is not None:
                for name in self.model.records:
                    self.model.enrol(name, year)
            member_imports.import_file(self.app, file, answers=ImportAnswers(year=year))

    @rule(name=NAMES, has_paid=st.booleans())
    def merge_duplicate(self, name: str, has_paid: bool) -> None:
        bill = self.model.find_bill(name, self.model.year)
        if bill is None:
            return

        with self.action():
            duplicate_id = add_person(self.app, f"{name}t", category_id=self.rate_ids["Enfant"])
            if has_paid and bill.paid < self.model.price(bill):
                payment_id = self.app.dues.record_payment(
                    RecordPayment(party_id=duplicate_id, paid_on=self.app.today, amount=Decimal(1))
                )
                bill.payments.append(ModelPayment(payment_id, name, 1))
            kept_id = self.ids[name]
            self.app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=duplicate_id, sources={"name": kept_id}))
        self.before_last_action = None

    @precondition(lambda self: self.before_last_action is not None)
    @rule(is_redone=st.booleans())
    def undo(self, is_redone: bool) -> None:
        self.app.undo()
        if is_redone:
            self.app.redo()
        else:
            self.model = self.before_last_action
        self.before_last_action = None

    @invariant()
    def check_figures(self) -> None:
        model = self.model
        expected = [
            (bill.year, tuple(self.ids[name] for name in bill.members), model.price(bill), bill.paid)
            for bill in model.bills
        ]
        assert sorted((due.year, due.party_ids, due.called, due.paid) for due in self.load_dues()) == sorted(expected)

        asked, received = model.sum_season(model.year)
        check_screens_agree(
            self.app,
            asked=Decimal(asked),
            received=Decimal(received),
            earlier=Decimal(sum(model.price(bill) - bill.paid for bill in model.bills if bill.year < model.year)),
            to_renew={name for name in model.records if model.find_bill(name, model.year) is None},
        )

    @invariant()
    def check_money(self) -> None:
        model = self.model
        assert sum(account.balance for account in self.app.ledger.accounts()) == model.sum_money()
        _asked, received = model.sum_season(model.year)
        _asked, received_in_advance = model.sum_season(model.year + 1)
        assert read_report_figures(self.app, model.year) == YearFigures(
            income=received + model.gifts[model.year],
            expenses=model.fees[model.year],
            advance=received_in_advance,
            bank=model.sum_money() - model.online,
            cash=0,
            online=model.online,
        )
        for year, figures in self.locked_figures.items():
            assert read_report_figures(self.app, year) == figures


def test_the_program_agrees_with_the_model_over_several_seasons(tmp_path_factory: pytest.TempPathFactory) -> None:
    # Shrinking would replay hundreds of files; the printed steps are short enough to read.
    options = settings(
        max_examples=12,
        stateful_step_count=25,
        derandomize=True,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(lambda: SeasonMachine(tmp_path_factory.mktemp("club")), settings=options)
