"""Save the form of an enrolment, within a unit of work. Its running total rehearses the same code (decision 067)."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.roles import Permission
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.enrolment_form import can_choose_first_season, load_season_offer
from secretariat.features.dues.queries.enrolment_plan import plan_enrolments
from secretariat.features.dues.queries.enrolments import DueState, load_due_states
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_form import EnrolmentQuote, SeasonOffer
from secretariat.features.dues.rows.enrolment_plans import SeasonTerms
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.service.enrolling import check_can_enrol, enrol
from secretariat.features.dues.service.record_following import follow_record_changes, list_open_years, mark_followed
from secretariat.features.dues.service.renewal_choices import save_renewal_choices
from secretariat.features.dues.service.repricing import Repricing, accept_changes, keep_protected, load_related_ids
from secretariat.features.ledger.mutations import refund_credit
from secretariat.features.ledger.queries.allocations import load_credits
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.ledger.service import check_field_amount
from secretariat.features.members.models import Category, Party
from secretariat.features.members.mutations.dues_options import check_discount
from secretariat.features.members.mutations.edit_member import load_latest_membership
from secretariat.features.members.queries.dues_options import load_discounts
from secretariat.features.members.queries.season_members import narrow_to_parties
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State


class _DuesSnapshot:
    """Remember the dues of some members and of their households, to tell afterwards what changed."""

    def __init__(self, unit: WriteUnit, year: int, party_ids: Collection[int]) -> None:
        self._unit = unit
        self._year = year
        self._party_ids = set(party_ids)
        self._related_ids = load_related_ids(unit.session, year, party_ids)
        self._states = self._load_states()
        self._totals = {due_id: state.total for due_id, state in self._states.items()}
        self._credits = self._load_credits()

    def load_excess(self) -> dict[int, Decimal]:
        """Load by payment id the money that has become credit since the snapshot."""
        gains = {id_: amount - self._credits.get(id_, ZERO) for id_, amount in self._load_credits().items()}
        return {payment_id: gain for payment_id, gain in gains.items() if gain > 0}

    def load_quote(self) -> EnrolmentQuote:
        """Compare the dues that the members had or have now."""
        states = self._load_states()
        due_ids = set()
        sharer_ids: set[int] = set()
        for due_id, state in (*self._states.items(), *states.items()):
            enrollee_ids = {member.party_id for member in state.enrollees}
            if enrollee_ids & self._party_ids or due_id not in self._states:
                due_ids.add(due_id)
                sharer_ids |= enrollee_ids

        former_ids = due_ids & self._states.keys()
        invoiced_ids = {due_id for due_id, state in states.items() if state.is_invoiced}
        return EnrolmentQuote(
            before=sum((self._totals[due_id] for due_id in former_ids), ZERO),
            after=sum((states[due_id].total for due_id in due_ids & states.keys()), ZERO),
            excess=sum(self.load_excess().values(), ZERO),
            is_protected=any(self._states[due_id].is_protected for due_id in former_ids),
            is_shared=bool(sharer_ids - self._party_ids),
            cancels_invoice=any(self._states[due_id].is_invoiced for due_id in former_ids - invoiced_ids),
        )

    def _load_states(self) -> dict[int, DueState]:
        is_related = narrow_to_parties(Enrolment.party_id, self._related_ids)
        due_ids = select(Enrolment.due_id).where(Enrolment.year == self._year, is_related).correlate(None)
        return load_due_states(self._unit.session, load_today(self._unit), Due.id.in_(due_ids))

    def _load_credits(self) -> dict[int, Decimal]:
        by_party = load_credits(self._unit.session)
        return {credit.allocation.payment_id: credit.amount for credits in by_party.values() for credit in credits}


def save_enrolment(unit: WriteUnit, command: SaveEnrolment) -> EnrolmentQuote:
    """Change one season of some members, label the action and return the amounts. Raises ``UserError``."""
    # Fix the permission before any due changes, so that whoever may edit a record may do this while dues only follow.
    unit.find_permission()
    offer = load_season_offer(unit.session, load_today(unit), command.party_ids, command.year)
    _check_command(unit, command, offer)
    snapshot = _DuesSnapshot(unit, command.year, command.party_ids)

    waiting_ids = offer.choices.keys() - offer.enrolled_ids
    if offer.enrolled_ids:
        _change_enrolments(unit, command, offer)
    elif offer.can_enrol and not command.is_choice_only:
        waiting_ids -= _enrol(unit, command, offer)
    else:
        unit.label(N_("Choices for {year} saved"), year=offer.period.label)

    quote = snapshot.load_quote()
    is_unexpected_amount = command.seen_amount is not None and quote.after not in (command.seen_amount, quote.before)
    if quote.is_protected and is_unexpected_amount:
        amount = format_money(quote.after, load_currency(unit.session))
        raise UserError(N_("The amount is now {amount}. Check it, then save again."), amount=amount)
    if command.refund_method is not None and quote.excess:
        _refund(unit, snapshot.load_excess(), _get_date(unit, command, offer), command.refund_method)

    former_discounts = load_discounts(unit.session)
    save_renewal_choices(unit, offer, command.edit, waiting_ids)
    if not isinstance(command.edit.discount, Unchanged):
        _pass_on_lasting_discounts(unit, command, former_discounts)
    mark_followed(unit)

    if waiting_ids == offer.choices.keys():
        return _quote_unenrolled(unit, command.party_ids, command.year)
    return quote


def enrol_new_member(unit: WriteUnit, party_id: int, year: int, amount: Decimal | None) -> EnrolmentQuote:
    """Enrol a new member for the season that starts in ``year``, from her joining date, and return the amounts.

    Raises ``UserError`` if the season is closed or too far ahead, or ``ValidationError`` if it ended before she joined.
    """
    unit.find_permission()
    session = unit.session
    membership = load_latest_membership(unit, party_id)
    snapshot = _DuesSnapshot(unit, year, [party_id])

    if membership.state is State.ACTIVE and can_choose_first_season(session):
        terms = load_season_terms(session, load_today(unit), year)
        check_can_enrol(session, terms)

        joined_on = membership.joined_on or terms.today
        if terms.ends_on < min(joined_on, terms.today):
            message = N_("Enter a joining date in {year}, or choose another season.")
            raise ValidationError({"joined_on": UserError(message, year=terms.label)})

        if terms.today < terms.starts_on:
            membership.joined_on = max(joined_on, terms.starts_on)
        elif _came_for_next_season(unit, terms, joined_on):
            membership.joined_on = terms.starts_on
            notice = _("The membership starts with its season, on {date}.", date=format_short_date(terms.starts_on))
            unit.notices.append(notice)

        follow_record_changes(unit, year=year)
        _date_early_enrolment(unit, party_id, terms, min(joined_on, terms.today))
    else:
        follow_record_changes(unit)

    if session.scalar(select(Enrolment.id).filter_by(party_id=party_id, year=year)) is None:
        return _quote_unenrolled(unit, [party_id], year)
    if amount is not None:
        _set_amount(unit, party_id, year, check_field_amount(unit, "amount", amount), membership.joined_on)
    return snapshot.load_quote()


def _came_for_next_season(unit: WriteUnit, terms: SeasonTerms, joined_on: date) -> bool:
    """Return whether a newcomer came at the end of the previous season, for which she could have been enrolled."""
    if not terms.starts_on - EARLY_PAYMENT <= joined_on < terms.starts_on:
        return False
    return unit.session.scalar(select(Enrolment.id).filter_by(year=terms.year - 1).limit(1)) is not None


def _date_early_enrolment(unit: WriteUnit, party_id: int, terms: SeasonTerms, on: date) -> None:
    """Let the due of a member who came shortly before her first season be paid and changed from that day."""
    if terms.starts_on - EARLY_PAYMENT <= on < terms.starts_on:
        own_due_ids = select(Enrolment.due_id).filter_by(party_id=party_id, year=terms.year)
        for due in unit.session.scalars(select(Due).where(Due.id.in_(own_due_ids), Due.renewed_on.is_(None))).all():
            due.renewed_on = on


def label_enrolments(unit: WriteUnit, names: list[str], season: str) -> None:
    """Name an action after the members whom it enrols for the season with this label."""
    if len(names) == 1:
        unit.label(N_("Enrolment of {name} for {year} recorded"), name=names[0], year=season)
    else:
        unit.label(N_("{count} members enrolled for {year}"), count=len(names), year=season)


def _check_command(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer) -> None:
    edit = command.edit
    if offer.choices.keys() != set(command.party_ids) or edit.added_ids - offer.activity_prices.keys():
        raise NotFoundError(N_("Something that you chose no longer exists. Check your choices."))
    if command.over is not None and command.over != offer.choices:
        raise UserError(
            N_("Somebody else changed this record meanwhile. Close it and open it again: what you typed is kept.")
        )
    if edit.category_id is not None:
        unit.get(Category, edit.category_id)
    if isinstance(edit.discount, Discount):
        check_discount(unit.session, edit.discount)

    if command.amount is not None:
        check_field_amount(unit, "amount", command.amount)
        if not offer.enrolled_ids and (command.is_choice_only or not offer.can_enrol):
            raise ValidationError({"amount": UserError(N_("Enrol this member to set an amount, or leave it empty."))})


def _get_date(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer) -> date:
    """Return the date of the change. Raises ``ValidationError`` if it is missing, locked or in the future."""
    today = load_today(unit)
    open_on = load_first_unlocked_date(unit.session)
    on = command.changed_on or today
    if command.changed_on is None and offer.is_over:
        error = UserError(N_("The {year} season is over. Enter the date of this change."), year=offer.period.label)
    elif on > today:
        error = UserError(N_("This date is in the future. Enter today’s date at the latest."))
    elif command.changed_on is not None and on < open_on:
        error = UserError(N_("The accounts are locked. Enter {date} or a later date."), date=format_short_date(open_on))
    else:
        return on
    raise ValidationError({"changed_on": error})


def _change_enrolments(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer) -> None:
    repricing = Repricing(unit, command.year, offer.enrolled_ids, on=_get_date(unit, command, offer))
    check_can_enrol(unit.session, repricing.terms)

    for party_id in sorted(offer.enrolled_ids):
        member = repricing.members[party_id]
        choice = command.edit.apply_to(offer.choices[party_id])
        # The activities that she already takes keep their prices.
        former_prices = {id_: price for id_, price in member.activities.items() if id_ in choice.activity_ids}
        activities = repricing.prices.price_activities(choice.activity_ids) | former_prices
        changed = replace(member, category_id=choice.category_id, activities=activities, discount=choice.discount)
        if changed.category_id != member.category_id:
            repricing.prices.plan_due([changed])  # raises if the rate has no price

        repricing.change(changed)
        if command.amount is not None:
            repricing.set_total(party_id, command.amount)
        if choice != offer.choices[party_id]:
            unit.touch(unit.get(Party, party_id))  # for her history
    repricing.apply(accept_changes, needs_treasurer=True)

    season = offer.period.label
    if len(offer.enrolled_ids) == 1:
        name = unit.get(Party, min(offer.enrolled_ids)).name
        unit.label(N_("Enrolment of {name} for {year} changed"), name=name, year=season)
    else:
        unit.label(N_("{count} enrolments changed for {year}"), count=len(offer.enrolled_ids), year=season)


def _enrol(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer) -> set[int]:
    """Enrol the members who can be, and return their party ids."""
    unit.require_permission(Permission.MONEY)
    on = _get_date(unit, command, offer)
    terms = load_season_terms(unit.session, load_today(unit), command.year, on)
    check_can_enrol(unit.session, terms)

    plan = enrol(unit, terms, command.party_ids, with_household=False, with_cancelled=True, edit=command.edit)
    if plan.left_out:
        raise plan.left_out[0].problem
    if command.amount is not None:
        _set_amount(unit, command.party_ids[0], command.year, command.amount, on)

    label_enrolments(unit, [member.name for due in (*plan.dues, *plan.free) for member in due.enrollees], terms.label)
    return set(plan.by_party)


def _set_amount(unit: WriteUnit, party_id: int, year: int, amount: Decimal, on: date | None) -> None:
    repricing = Repricing(unit, year, [party_id], on=on, is_mistake=on is None)
    repricing.set_total(party_id, amount)
    repricing.apply(accept_changes)


def _refund(unit: WriteUnit, excess: dict[int, Decimal], on: date, method: PaymentMethod) -> None:
    unit.require_permission(Permission.MONEY)
    for payment_id, amount in excess.items():
        refund_credit(unit, payment_id, amount, on, method)
    total = format_money(sum(excess.values(), ZERO), load_currency(unit.session))
    unit.notices.append(_("A refund of {amount} was recorded.", amount=total))


def _pass_on_lasting_discounts(unit: WriteUnit, command: SaveEnrolment, former: dict[int, Discount]) -> None:
    """Let the unprotected dues of later seasons follow a discount for every season, unless they have their own."""
    lasting = {id_: discount for id_, discount in load_discounts(unit.session).items() if discount.year is None}
    for year in list_open_years(unit.session, load_today(unit)):
        if year <= command.year:
            continue
        repricing = Repricing(unit, year, command.party_ids, on=command.changed_on or load_today(unit))
        for party_id in repricing.members.keys() & command.party_ids:
            member = repricing.members[party_id]
            if member.discount == former.get(party_id):
                repricing.edit(replace(member, discount=lasting.get(party_id)))
        repricing.apply(keep_protected)


def _quote_unenrolled(unit: WriteUnit, party_ids: Collection[int], year: int) -> EnrolmentQuote:
    """Return what members would be asked once they are enrolled."""
    terms = load_season_terms(unit.session, load_today(unit), year)
    plan = plan_enrolments(unit.session, terms, party_ids, with_household=False, with_cancelled=True)
    return EnrolmentQuote(after=plan.build_preview().total, has_price=bool(plan.by_party))
