"""Save the prices, enrolments and payments of an imported list, whichever reader compared it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from functools import cached_property

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.importing.list_enrolling import ListEnroller
from secretariat.features.dues.importing.list_repricing import ListRepricer
from secretariat.features.dues.importing.member_list_prices import (
    end_stopped_classes,
    list_answered_rates,
    write_new_prices,
)
from secretariat.features.dues.importing.member_list_recording import ListedPaymentWriter
from secretariat.features.dues.importing.member_list_totals import load_listed_totals, settle_new_dues
from secretariat.features.dues.importing.online_orders import OrderRecorder
from secretariat.features.dues.importing.order_lists import save_order_list
from secretariat.features.dues.importing.order_seasons import move_to_season, pass_on_rates
from secretariat.features.dues.importing.ordered_dues import (
    correct_replaced_rates,
    date_back_dues,
    date_later_classes,
    withdraw_codes,
)
from secretariat.features.dues.importing.prior_settlements import settle_dues
from secretariat.features.dues.importing.promotion_codes import withdraw_promotion_codes
from secretariat.features.dues.importing.understanding.list_plan import DuesPlan, OrdersPlan
from secretariat.features.dues.importing.understanding.list_reader import DuesListReader
from secretariat.features.dues.importing.understanding.net_columns import check_tax_known
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.queries.seasons import load_former_stop_days
from secretariat.features.dues.service.rate_saving import retire_default_category
from secretariat.features.dues.service.rates import add_past_season, load_season_to_price
from secretariat.features.dues.text.payment_phrases import format_locked_payments_note
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.member_refs import resolve_ref
from secretariat.features.member_import.rows import (
    ListedDebt,
    ListedTotals,
)


class DuesLoader:
    """The one implementation of ``ListedDuesLoader``. The preview runs it too, and rolls it back."""

    def __init__(self, reader: DuesListReader) -> None:
        self._reader = reader
        self._context = reader.context
        self._findings = reader.findings
        self._stopped_ids: Collection[int] = ()
        self.recorded = 0

    @cached_property
    def _plan(self) -> DuesPlan:
        return self._reader.build_plan()

    @cached_property
    def _enroller(self) -> ListEnroller:
        return ListEnroller(self._plan)

    def load_totals(self, session: Session, party_ids: Collection[int]) -> ListedTotals:
        return load_listed_totals(session, self._context.year, self._context.today, party_ids)

    @property
    def proposed_family_discount(self) -> str:
        return self._enroller.proposed_family_discount

    def prepare(self, unit: WriteUnit) -> str:
        """Price a past season; return a note if that was needed.

        Raises ``UnpricedSeasonError`` if the user gave no price for a rate of that past season.
        """
        if not self._context.source.may_set_amounts:
            return ""

        is_unpriced = (
            self._context.is_club
            and not self._context.known.has_scale
            and self._context.year < self._context.known.running.year
        )
        if is_unpriced and self._plan.lines and not self._plan.orders:
            add_past_season(
                unit, self._context.year, list_answered_rates(unit.session, self._context, self._plan.lines)
            )
            return _("The {season} season is added with these rates.", season=self._context.period.label)
        return ""

    def settle(self, unit: WriteUnit, line_keys: Mapping[int, int]) -> tuple[ListedDebt, ...]:
        has_payments = self._plan.lists_payments and self._context.source.records_payments is not False
        if self._plan.orders or has_payments or not self._context.source.may_set_amounts:
            return ()
        return settle_new_dues(unit, self._context.year, line_keys, self._context.answers.owing)

    def add_prices(self, unit: WriteUnit) -> None:
        """Add the list's new rates and activities to those of its season. Raises like ``load_season_to_price``."""
        if not any(self._plan.new_prices):
            return

        # What was ordered in a season that is over was on sale then.
        season = self._context.period if self._plan.orders else load_season_to_price(unit, self._context.year)
        if season.ends_on >= self._context.today:
            self._stopped_ids = load_former_stop_days(unit.session, self._context.today, season.year).keys()
        write_new_prices(unit, self._plan.new_prices, season)

    def record(self, unit: WriteUnit, new_ids: Mapping[int, int], file_name: str, paid_on: date) -> dict[int, str]:
        """Enrol, record the payments, and return why some lines could not be recorded, by position."""
        check_tax_known(self._context.source, self._context.known)
        orders = self._plan.orders
        if orders and orders.enrolments:
            withdraw_codes(unit, orders.enrolments)
            correct_replaced_rates(unit, orders.enrolments)
            date_back_dues(unit, orders.enrolments)

        reasons = self._enroller.enrol_members(unit, new_ids, paid_on)
        if self._stopped_ids:
            end_stopped_classes(unit, self._stopped_ids, self._context.year)
        if not self._context.known.has_scale and self._plan.new_prices.rates:
            retire_default_category(unit)

        if orders:
            self._record_orders(unit, orders, new_ids)
            return {}
        unrecorded = self._record_payments(unit, new_ids, reasons, file_name, paid_on)
        self._settle_exported_amounts(unit, new_ids)
        if self._plan.enrolments is not None and self._context.source.may_set_amounts:
            ListRepricer(self._plan.enrolments).settle_dropped_classes(unit, new_ids)
        return unrecorded

    def _record_payments(
        self, unit: WriteUnit, new_ids: Mapping[int, int], reasons: Mapping[int, str], file_name: str, paid_on: date
    ) -> dict[int, str]:
        gifts = self._findings.gifts if self._context.source.records_payments else []
        if not (self._findings.accounts or self._findings.exemptions or gifts):
            return {}

        writer = ListedPaymentWriter(unit, self._context, new_ids, reasons, file_name)
        writer.waive_dues(self._findings.exemptions)
        self.recorded = writer.record_payments(
            self._findings.accounts.values(),
            gifts,
            self._plan.choose_dates(paid_on),
            keeps_unpriced=self._plan.keeps_unpriced_payments,
        )

        for claim, announced in self._findings.new_payments:
            # The dues that were created meanwhile may have changed what is new.
            recorded = writer.amounts.get((claim.member.position, claim.entry))
            if recorded is None or (claim.entry.amount and recorded < announced):
                self._findings.expect(claim, announced - (recorded or ZERO))

        if writer.has_locked_dates:
            self._findings.notes.append(format_locked_payments_note(self._context.known.open_on))
        if writer.credit and not self._findings.has_announced_credit:
            amount_text = format_money(writer.credit, self._context.currency)
            self._findings.notes.append(_("{amount} more than was due is kept as a credit.", amount=amount_text))
        return writer.unrecorded

    def _record_orders(self, unit: WriteUnit, orders: OrdersPlan, new_ids: Mapping[int, int]) -> None:
        if not orders.has_changes:
            return

        year = self._context.year
        if orders.enrolments:
            date_later_classes(unit, orders.enrolments, new_ids)
        for item, is_activity in orders.known_items.items():
            item.is_activity = is_activity
        for order in orders.new_orders:
            for item in order.items:
                if item.party_id is not None:
                    item.party_id = resolve_ref(item.party_id, new_ids)

        recorder = OrderRecorder(unit)
        move_to_season(unit, recorder, list(orders.moved_items), year)
        for item, has_enrolled in orders.moved_items.items():
            item.has_enrolled = has_enrolled

        recorder.record_members_list(orders.new_orders, orders.refunded_item_ids, year)
        save_order_list(unit, orders.valid_references, year)
        withdraw_promotion_codes(unit)
        if orders.enrolments:
            pass_on_rates(unit, orders.earlier_joiner_ids, year)

        self.recorded = recorder.payment_count
        self._findings.notes += recorder.notes + recorder.advice

    def _settle_exported_amounts(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        amounts = {resolve_ref(ref, new_ids): amount for ref, amount in self._findings.settled_amounts.items()}
        if not amounts:
            return

        unit.session.flush()
        for due in load_due_rows(unit.session, self._context.today):
            amount = sum((amounts.get(party_id, ZERO) for party_id in due.party_ids), ZERO)
            if amount and due.year == self._context.year and due.can_be_settled:
                settle_dues(unit, [replace(due, balance=min(amount, due.unpaid), held=ZERO)])
