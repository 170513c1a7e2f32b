"""Enrol members because they pay, whether the payment is typed, reassigned or read on a bank statement."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_list
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.queries.expected_dues import (
    load_expected_charges,
    load_payment_season,
)
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rules.settlement import Charge, ExpectedDueId
from secretariat.features.dues.service.enrolling import check_can_enrol, enrol
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import ZERO


class PayerEnrolment:
    """Enrol the payers of one day. Call :meth:`link_payments` once their payments are saved.

    ``paid_on`` chooses the season. If that day is locked, the enrolments date from ``open_on``. A correction,
    ``with_leavers``, also enrols those who have left since that day.
    """

    def __init__(self, unit: WriteUnit, paid_on: date, open_on: date = date.min, *, with_leavers: bool = False) -> None:
        self._with_leavers = with_leavers
        self._unit = unit
        self._paid_on = paid_on
        self._enrolled_on = max(paid_on, open_on)
        self._today = load_today(unit)
        self._enrolments: list[Enrolment] = []

    def enrol(
        self,
        party_ids: Collection[int],
        year: int | None,
        *,
        with_household: bool = True,
        paid_amounts: Mapping[int, Decimal] | None = None,
    ) -> None:
        """Enrol for the season that starts in ``year`` those who are not enrolled yet.

        Raises ``UserError`` for a season that is closed or too far ahead.
        """
        session = self._unit.session
        terms = load_season_terms(session, self._today, year, self._enrolled_on)
        check_can_enrol(session, terms)
        if self._with_leavers:
            terms = replace(terms, members_on=self._paid_on)

        plan = enrol(
            self._unit, terms, party_ids, with_household=with_household, is_from_payment=True, paid_amounts=paid_amounts
        )
        query = select(Enrolment).where(Enrolment.year == terms.year, Enrolment.party_id.in_(plan.by_party))
        self._enrolments += session.scalars(query)

    def create_dues(self, parts: Mapping[int, Decimal]) -> dict[int, Decimal]:
        """Enrol for the expected dues among amounts by id, and return the amounts by real id."""
        # Relatives are enrolled together, so that each due has its family discount from the start.
        expected_ids = [id_ for id_, part in parts.items() if part > 0 and isinstance(id_, ExpectedDueId)]
        for year in sorted({id_.year for id_ in expected_ids}):
            party_ids = [id_.party_id for id_ in expected_ids if id_.year == year and self._find_due_id(id_) is None]
            if party_ids:
                self.enrol(party_ids, year)

        real_parts: dict[int, Decimal] = {}
        for charge_id, part in parts.items():
            if part > 0:
                # If she can no longer be enrolled, the id stays unknown, so that the allocation is refused.
                due_id = (isinstance(charge_id, ExpectedDueId) and self._find_due_id(charge_id)) or charge_id
                real_parts[due_id] = real_parts.get(due_id, ZERO) + part
        return real_parts

    def choose_dues(
        self, party_id: int, amount: Decimal, debts: Sequence[Charge], year: int | None, *, with_next: bool = False
    ) -> list[int]:
        """Return the ids of what an amount pays first, and enrol the member if that is a season to renew.

        That is the season's due, unless the amount is exactly that of a place, of a sale or, without ``year``, of
        another due among her open ``debts``. Raises ``UserError`` if the season that starts in ``year`` cannot be paid.
        """
        session = self._unit.session
        season = load_payment_season(session, self._today, year, self._paid_on)
        season = replace(season, with_leavers=self._with_leavers)
        expected = load_expected_charges(session, season, [party_id], with_next=with_next).get(party_id, ())
        dues = season.select_dues([*debts, *expected])
        if not dues and not season.is_running:
            check_can_enrol(session, load_season_terms(session, self._today, year))
        return list(self.create_dues(season.choose_first_parts(amount, [*debts, *expected])))

    def link_payments(self, payment_ids: Collection[int]) -> list[int]:
        """Note on each new enrolment which payment made it, and return the ids of those that needed none."""
        if not self._enrolments:
            return []

        query = select_splits(Split.receivable_id, original_payment_id()).where(original_payment_id().in_(payment_ids))
        by_due: dict[int, int] = dict(self._unit.session.execute(query.order_by(Split.id.desc())).all())
        for enrolment in self._enrolments:
            enrolment.payment_id = None if enrolment.due_id is None else by_due.get(enrolment.due_id)
            enrolment.is_from_payment = enrolment.payment_id is not None
        return [enrolment.id for enrolment in self._enrolments if not enrolment.is_from_payment]

    def label_payments(self, payments: Sequence[tuple[str, str]]) -> None:
        """Name the enrolments, if any, in the label of the payments, each given as (payer, formatted amount)."""
        if not (self._enrolments and payments):
            return

        years = sorted({enrolment.year for enrolment in self._enrolments})
        year = format_list([load_season(self._unit.session, start).label for start in years])
        name, amount = payments[0]

        if len(payments) > 1:
            self._unit.label(N_("{count} payments recorded, with enrolment for {year}"), count=len(payments), year=year)
        elif len(self._enrolments) > 1:
            message = N_("Payment of {amount} recorded for {name}, with {count} enrolments for {year}")
            self._unit.label(message, amount=amount, name=name, count=len(self._enrolments), year=year)
        else:
            message = N_("Payment of {amount} recorded for {name}, with enrolment for {year}")
            self._unit.label(message, amount=amount, name=name, year=year)

    def _find_due_id(self, expected_id: ExpectedDueId) -> int | None:
        query = select(Enrolment.due_id).filter_by(party_id=expected_id.party_id, year=expected_id.year)
        return self._unit.session.scalar(query)
