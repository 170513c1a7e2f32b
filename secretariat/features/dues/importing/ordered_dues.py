"""Correct and redate the dues that online orders change, as if each order had been imported on its day."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial

from sqlalchemy import select

from secretariat.core.i18n import _, screen_language
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.importing.promotion_codes import withdraw_promotion_code
from secretariat.features.dues.importing.understanding.ordered_enrolments import OrderedEnrolments
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.purchases import PurchaseKind
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.choice_backdating import backdating_choices
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.corrections import is_in_same_financial_year
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.member_import.member_refs import resolve_ref
from secretariat.features.members.models import Category
from secretariat.features.members.season_rows import SeasonChoice


def withdraw_codes(unit: WriteUnit, enrolments: OrderedEnrolments) -> None:
    """Take back the discounts that were set aside. Call it before the changes are saved."""
    for due in enrolments.accepted:
        for line in enrolments.codes[due]:
            withdraw_promotion_code(unit, line)


def correct_replaced_rates(unit: WriteUnit, enrolments: OrderedEnrolments) -> None:
    """Offer to treat as mistakes the rates that the orders replace. Call it before the changes are saved."""
    for listed in enrolments.accepted:
        ordered_on = enrolments.get_change_date(listed)
        for member in listed.members:
            enrolled = enrolments.season.enrolled.get(member.party_id)
            is_stored_rate = member.category_id > 0
            if ordered_on and enrolled and is_stored_rate and enrolled.category_id != member.category_id:
                _correct_replaced_rate(unit, enrolments.season.terms, enrolled, member.category_id, ordered_on)


def date_back_dues(unit: WriteUnit, enrolments: OrderedEnrolments) -> None:
    """Make a due that a class's order created start with an older order. Call it before the changes are saved."""
    first_open_on = max(load_first_unlocked_date(unit.session), enrolments.season.terms.starts_on)
    for listed in enrolments.accepted:
        known = enrolments.purchases.list_known(listed)
        first_on = max(enrolments.get_change_date(listed) or date.max, first_open_on)

        for state in listed.states:
            due = state.due
            classes = [purchase for purchase in known if purchase.ordered_on == due.called_on]
            if not classes or first_on >= due.called_on or state.is_invoiced:
                continue
            if due.origin is DuesOrigin.AUTOMATIC and all(item.kind is PurchaseKind.ACTIVITY for item in classes):
                amount = min(sum((purchase.price for purchase in classes), ZERO), due.amount)
                due.called_on = due.due_on = first_on
                _postpone(unit, due, amount, first_on, classes[0].ordered_on)


def date_later_classes(unit: WriteUnit, enrolments: OrderedEnrolments, new_ids: Mapping[int, int]) -> None:
    """Make a class owed from the day of its own order, as if each order had been imported on its day."""
    open_on = load_first_unlocked_date(unit.session)
    for listed in enrolments.accepted:
        first_on = enrolments.get_change_date(listed) or date.min
        for purchase in enrolments.purchases.list_new(listed):
            amount = enrolments.activity_amounts.get(purchase)
            if not amount or purchase.ordered_on <= first_on:
                continue

            party_id = resolve_ref(listed.refs[0], new_ids)
            query = select(Due).join(Enrolment).where(Enrolment.party_id == party_id)
            due = unit.session.scalar(query.where(Enrolment.year == enrolments.season.terms.year))
            if due is not None and (listed.total or ZERO) - listed.before >= amount:
                _postpone(unit, due, amount, max(first_on, due.called_on, open_on), purchase.ordered_on)


def _postpone(unit: WriteUnit, due: Due, amount: Decimal, owed_on: date, later_on: date) -> None:
    """Make a part of a due owed from a later date."""
    if later_on <= owed_on:
        return

    build_line = partial(ReceivableAdjustment, receivable_id=due.id, reason=_("Enrolment changed"), is_automatic=True)
    if owed_on == due.called_on and due.amount >= amount:
        due.amount -= amount
    else:
        unit.add(build_line(kind=AdjustmentKind.REDUCTION, amount=-amount, noted_on=owed_on))
    unit.add(build_line(kind=AdjustmentKind.COMPLEMENT, amount=amount, noted_on=later_on))


def _correct_replaced_rate(
    unit: WriteUnit, terms: SeasonTerms, member: Enrollee, rate_id: int, ordered_on: date
) -> None:
    """Give an enrolled member from the start the rate that she ordered on a day, if the user says so."""
    first_on = max(member.enrolled_on or terms.starts_on, load_first_unlocked_date(unit.session))
    if first_on >= ordered_on or is_in_same_financial_year(unit, first_on, ordered_on):
        return
    if not _ask_if_mistake(unit, member, rate_id, ordered_on):
        return

    repricing = Repricing(unit, terms.year, [member.party_id], on=terms.starts_on, is_mistake=True)
    member = repricing.members[member.party_id]
    choice = SeasonChoice(rate_id, frozenset(member.activities), member.discount)
    with backdating_choices(unit, repricing, {member.party_id: choice}, None):
        repricing.change(replace(member, category_id=rate_id))
        repricing.apply(accept_changes)


@screen_language()
def _ask_if_mistake(unit: WriteUnit, member: Enrollee, rate_id: int, ordered_on: date) -> bool:
    question = ActionQuestion(
        title=_("Was the former rate a mistake?"),
        text=_(
            "{name} had the rate “{former}”, and ordered “{rate}” on {date}. "
            "A mistake is corrected in the financial year of the enrolment.",
            name=member.name,
            former=unit.get(Category, member.category_id).name,
            rate=unit.get(Category, rate_id).name,
            date=format_short_date(ordered_on),
        ),
        proposed=_("Change from the order"),
        alternative=_("Correct a mistake"),
    )
    return chooses_alternative(question)
