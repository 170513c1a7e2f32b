"""Save the form of an enrolment, within a unit of work. Its running total rehearses the same code.

See docs/design/money.md#enrolments.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.roles import Permission
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.queries.class_places import load_waiting_rows
from secretariat.features.dues.queries.enrolment_form import load_season_offer
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.enrolment_form import EnrolmentQuote, LoweringQuestion, SeasonOffer
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.service.change_approval import accept_changes, keep_protected
from secretariat.features.dues.service.choice_backdating import backdating_choices
from secretariat.features.dues.service.class_changes import ClassChanges
from secretariat.features.dues.service.collection import change_due_amount
from secretariat.features.dues.service.enrolling import check_can_enrol
from secretariat.features.dues.service.enrolment_quotes import DuesSnapshot, quote_unenrolled
from secretariat.features.dues.service.freed_money_quotes import name_refunds
from secretariat.features.dues.service.later_seasons import offer_added_activities
from secretariat.features.dues.service.record_following import list_open_years, mark_followed
from secretariat.features.dues.service.renewal_choices import save_renewal_choices
from secretariat.features.dues.service.renewals import renew_members
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.dues.text.payment_phrases import format_refunds
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.ledger.locked_dates import build_locked_date_error
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.reversals import refund_on_typed_date
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.models import SIZE_MODELS, Category, Party
from secretariat.features.members.mutations.dues_options import check_discount
from secretariat.features.members.mutations.edit_member import set_size
from secretariat.features.members.queries.dues_options import load_discounts
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.season_rows import SeasonChoice


def save_enrolment(
    unit: WriteUnit, command: SaveEnrolment, refundable: Mapping[int, Decimal], *, is_draft: bool = False
) -> EnrolmentQuote:
    """Change one season of some members, label the action and return the amounts. Raises ``UserError``.

    ``refundable`` is what the command's refund gives back, by payment id. With ``is_draft``, an undated change to a
    season that is over is made today, and a stop without an answer lowers nothing.
    """
    # Fix the permission before any due changes, so that whoever may edit a record may do this while dues only follow.
    unit.find_permission()
    offer = load_season_offer(unit.session, load_today(unit), command.party_ids, command.year)
    enrols = (command.is_renewal or offer.can_enrol) and not command.is_choice_only
    _check_command(unit, command, offer, enrols=enrols)
    snapshot = DuesSnapshot(unit, command.year, command.party_ids)

    waiting_ids = offer.choices.keys() - offer.enrolled_ids
    questions: tuple[LoweringQuestion, ...] = ()
    if offer.enrolled_ids:
        on = _find_change_date(unit, command, offer, needs_date=not is_draft)
        questions = _change_enrolments(unit, command, offer, on, is_draft=is_draft)
    elif enrols:
        joined_ids = _list_joined_classes(unit, command, offer)
        waiting_ids -= _enrol(unit, command)
        questions = _deduct_missed_weeks(unit, command, joined_ids)
    else:
        _record_headcount(unit, command, load_today(unit))
        unit.label(N_("Choices for {year} saved"), year=offer.period.label)

    quote = replace(snapshot.load_quote(), lowerings=questions)
    is_unexpected_amount = command.seen_amount is not None and quote.after not in (command.seen_amount, quote.before)
    if quote.is_protected and is_unexpected_amount:
        amount = format_money(quote.after, load_currency(unit.session))
        raise UserError(N_("The amount is now {amount}. Check it, then save again."), amount=amount)
    if command.refund_method is not None and refundable:
        _refund(unit, refundable, command.refunded_on or load_today(unit), command.refund_method)

    _pass_on_choices(unit, command, offer, waiting_ids)
    mark_followed(unit)

    if waiting_ids == offer.choices.keys():
        return quote_unenrolled(unit, command.party_ids, command.year)
    return quote


def _check_command(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer, *, enrols: bool) -> None:
    edits = set(command.edits.values())
    has_unknown_activity = any(edit.added_ids - offer.activity_prices.keys() for edit in edits)
    if offer.choices.keys() != set(command.party_ids) or has_unknown_activity:
        raise NotFoundError(N_("Something that you chose no longer exists. Check your choices."))
    if (command.over is not None and command.over != offer.choices) or (command.is_renewal and offer.enrolled_ids):
        raise UserError(
            N_("Somebody else changed this record meanwhile. Close it and open it again: what you typed is kept.")
        )

    for edit in edits:
        if edit.category_id is not None:
            unit.get(Category, edit.category_id)
        if isinstance(edit.discount, Discount):
            check_discount(unit.session, edit.discount)

    if command.sizes.keys() - {offer.measure}:
        raise UserError(
            N_("This scale goes by {measure}."), measure=offer.measure.pick(_("the headcount"), _("the turnover"))
        )
    if command.sizes and not offer.depends_on_headcount(command.edits):
        raise UserError(N_("Enter a headcount for one member at a time, whose rate has brackets."))

    if command.amount is not None:
        check_field_amount(unit, "amount", command.amount)
        if not offer.enrolled_ids and not enrols:
            raise ValidationError({"amount": UserError(N_("Enrol this member to set an amount, or leave it empty."))})


def _check_typed_date(unit: WriteUnit, command: SaveEnrolment) -> date | None:
    """Return the date typed for the change, or else for its refund. Raises ``ValidationError`` if it is impossible."""
    on = command.changed_on or command.refunded_on
    open_on = load_first_unlocked_date(unit.session)
    if on is None or open_on <= on <= load_today(unit):
        return on

    if on < open_on:
        error = build_locked_date_error(unit.session)
    else:
        error = UserError(N_("This date is in the future. Enter today’s date at the latest."))
    raise ValidationError({"changed_on" if command.changed_on else "refunded_on": error})


def _find_change_date(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer, *, needs_date: bool) -> date | None:
    """Return the date on which enrolments change, or None for a mistake. Raises ``ValidationError``."""
    typed_on = _check_typed_date(unit, command)
    if command.is_mistake:
        return None
    if typed_on is None and offer.is_over and needs_date:
        error = UserError(N_("The {year} season is over. Enter the date of this change."), year=offer.period.label)
        raise ValidationError({"changed_on": error})
    return typed_on or load_today(unit)


def _start_repricing(unit: WriteUnit, year: int, party_ids: Collection[int], on: date | None) -> Repricing:
    """Load enrolments to change on a date. Without one they were wrong, from the season's first day."""
    return Repricing(unit, year, party_ids, on=on or load_season(unit.session, year).starts_on, is_mistake=on is None)


def _change_enrolments(
    unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer, on: date | None, *, is_draft: bool
) -> tuple[LoweringQuestion, ...]:
    """Change the enrolments, and return the questions about the classes that this stops or changes."""
    season = offer.period.label
    if len(offer.enrolled_ids) == 1:
        name = unit.get(Party, min(offer.enrolled_ids)).name
        unit.label(N_("Enrolment of {name} for {year} changed"), name=name, year=season)
    else:
        unit.label(N_("{count} enrolments changed for {year}"), count=len(offer.enrolled_ids), year=season)

    repricing = _start_repricing(unit, command.year, offer.enrolled_ids, on)
    choices = {party_id: edit.apply_to(offer.choices[party_id]) for party_id, edit in command.edits.items()}
    if choices != offer.choices or command.sizes:
        check_can_enrol(unit.session, repricing.terms)
    elif command.amount is not None:
        # No price is needed, so this also serves a closed year and a rate that is no longer offered.
        state = repricing.find_state(command.party_ids[0])
        if state is not None:
            unit.require_permission(Permission.MONEY)
            change_due_amount(unit, state.due, command.amount, command.reason, on)
            return ()

    with backdating_choices(unit, repricing, choices, on):
        class_changes = None if on is None else ClassChanges(unit, repricing, on)
        with unit.batch():
            _edit_enrollees(unit, command, offer, repricing, choices, class_changes)

        questions: tuple[LoweringQuestion, ...] = ()
        if class_changes is not None:
            questions = class_changes.list_questions(command.lowerings)
            if not is_draft:
                _check_answered(questions)
            class_changes.apply(command.lowerings)
        repricing.apply(accept_changes, needs_treasurer=True)
    _label_stop(unit, offer, questions)
    return questions


def _label_stop(unit: WriteUnit, offer: SeasonOffer, questions: Sequence[LoweringQuestion]) -> None:
    """Name in the history the class that a change stops, if it stops one and starts none in its place."""
    if len(questions) != 1 or not questions[0].is_stop:
        return
    (stop,) = questions
    if len(offer.enrolled_ids) == 1:
        name = unit.get(Party, min(offer.enrolled_ids)).name
        unit.label(N_("“{activity}” stopped for {name}"), activity=stop.name, name=name)
    elif stop.pupil_count > 1:
        unit.label(N_("“{activity}” stopped for {count} pupils"), activity=stop.name, count=stop.pupil_count)


def _check_answered(questions: Sequence[LoweringQuestion]) -> None:
    for question in questions:
        if question.chosen_amount is None:
            error = UserError(N_("Choose by how much the due is lowered for “{activity}”."), activity=question.name)
            raise ValidationError({"lowerings": error})


def _edit_enrollees(
    unit: WriteUnit,
    command: SaveEnrolment,
    offer: SeasonOffer,
    repricing: Repricing,
    choices: Mapping[int, SeasonChoice],
    class_changes: ClassChanges | None,
) -> None:
    """Give the enrollees their new choices, except the classes that are left to ``class_changes``."""
    for party in unit.session.scalars(select(Party).where(Party.id.in_(offer.enrolled_ids)).order_by(Party.id)).all():
        party_id = party.id
        member = repricing.members[party_id]
        choice = choices[party_id]
        # The activities that she already takes, or has stopped, keep their prices.
        former_prices = {id_: price for id_, price in member.charged_activities.items() if id_ in choice.activity_ids}
        activities = repricing.prices.price_activities(choice.activity_ids) | former_prices
        changed = replace(member, category_id=choice.category_id, activities=activities, discount=choice.discount)
        if command.sizes and offer.headcount is not None:
            changed = changed.resize(offer.measure, command.sizes[offer.measure])
            _record_headcount(unit, command, offer.headcount.counted_on)
        if changed.category_id != member.category_id:
            repricing.prices.plan_due([changed])  # raises if the rate has no price

        repricing.change(class_changes.set_aside(changed) if class_changes else changed)
        if command.amount is not None:
            repricing.set_total(party_id, command.amount, command.reason)
        elif class_changes and command.offers_missed_weeks:
            class_changes.offer_missed_weeks(party_id, choice.activity_ids - member.charged_activities.keys())
        if choice != offer.choices[party_id]:
            unit.touch(party)  # for her history


def _enrol(unit: WriteUnit, command: SaveEnrolment) -> set[int]:
    """Enrol the members who can be, and return their party ids."""
    unit.require_permission(Permission.MONEY)
    on = _check_typed_date(unit, command)
    _record_headcount(unit, command, load_season_terms(unit.session, load_today(unit), command.year, on).priced_on)
    plan = renew_members(unit, command.party_ids, command.year, on, with_household=False, edits=command.edits)
    if plan.left_out:
        first = plan.left_out[0]
        raise UserError(N_("The due of {name} cannot be calculated. {why}"), name=first.name, why=str(first.problem))

    if command.amount is not None:
        (party_id,) = command.party_ids
        set_enrolment_amount(unit, party_id, plan.by_party[party_id].year, command.amount, on, command.reason)
    return set(plan.by_party)


def _list_joined_classes(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer) -> dict[int, set[int]]:
    """List by party id the classes of new enrolments whose missed weeks may be deducted: those added or waited for."""
    if not command.offers_missed_weeks or command.amount is not None or (offer.is_over and not command.changed_on):
        return {}

    joined_ids = {party_id: set(edit.added_ids) for party_id, edit in command.edits.items()}
    for wait in load_waiting_rows(unit.session, command.year):
        if wait.party_id in joined_ids:
            joined_ids[wait.party_id].add(wait.activity_id)
    return {party_id: activity_ids for party_id, activity_ids in joined_ids.items() if activity_ids}


def _deduct_missed_weeks(
    unit: WriteUnit, command: SaveEnrolment, joined_ids: Mapping[int, Collection[int]]
) -> tuple[LoweringQuestion, ...]:
    """Lower new enrolments by the answers about the classes that they join late, and return those questions."""
    if not joined_ids:
        return ()

    on = command.changed_on or load_today(unit)
    repricing = _start_repricing(unit, command.year, joined_ids.keys(), on)
    class_changes = ClassChanges(unit, repricing, on)
    for party_id in sorted(joined_ids.keys() & repricing.members.keys()):
        class_changes.offer_missed_weeks(party_id, joined_ids[party_id])

    questions = class_changes.list_questions(command.lowerings)
    if any(question.chosen_amount for question in questions):
        class_changes.apply(command.lowerings)
        repricing.apply(accept_changes, is_quiet=True)
    return questions


def _record_headcount(unit: WriteUnit, command: SaveEnrolment, called_on: date) -> None:
    """Put the command's headcount or turnover, if it has one, on the member's record as that of a call's date."""
    for measure, size in command.sizes.items():
        (party_id,) = command.party_ids

        # A call that precedes all figures used the first one, so that is the one to correct.
        first_on = unit.session.scalar(select(func.min(SIZE_MODELS[measure].counted_on)).filter_by(party_id=party_id))
        set_size(unit, party_id, measure, size, max(called_on, first_on or called_on))


def set_enrolment_amount(
    unit: WriteUnit, party_id: int, year: int, amount: Decimal, on: date | None, reason: str = ""
) -> None:
    """Set by hand the total of a member's due for the season that starts in ``year``; no date means a mistake."""
    repricing = _start_repricing(unit, year, [party_id], on)
    repricing.set_total(party_id, amount, reason)
    repricing.apply(accept_changes)


def _refund(unit: WriteUnit, refundable: Mapping[int, Decimal], on: date, method: PaymentMethod) -> None:
    # The user may have answered a question otherwise than the rehearsal, and so freed less.
    parts = load_allocations(unit.session, is_of_payments(refundable.keys()))
    excess = {part.payment_id: min(part.amount, refundable[part.payment_id]) for part in parts if part.is_credit}
    if not excess:
        return

    unit.require_permission(Permission.MONEY)
    refund_on_typed_date(unit, excess, on, method)
    refunds = name_refunds(unit, excess)
    listed = format_refunds(refunds, load_currency(unit.session).code)
    unit.notices.append(
        ngettext("Refund recorded: {refunds}.", "Refunds recorded: {refunds}.", len(refunds), refunds=listed)
    )


def _pass_on_choices(unit: WriteUnit, command: SaveEnrolment, offer: SeasonOffer, waiting_ids: set[int]) -> None:
    """Let the members' records and later seasons follow their edits. ``waiting_ids`` are those who stay unenrolled."""
    former_discounts = load_discounts(unit.session)
    choices_by_edit: dict[EnrolmentEdit, dict[int, SeasonChoice]] = {}
    for party_id, edit in command.edits.items():
        choices_by_edit.setdefault(edit, {})[party_id] = offer.choices[party_id]

    with unit.batch():
        for edit, choices in choices_by_edit.items():
            save_renewal_choices(unit, replace(offer, choices=choices), edit, waiting_ids)

    on = None if command.is_mistake else command.changed_on or command.refunded_on or load_today(unit)
    if any(not isinstance(edit.discount, Unchanged) for edit in choices_by_edit):
        _pass_on_lasting_discounts(unit, command, former_discounts, on)
    offer_added_activities(unit, offer, on or offer.period.starts_on)


def _pass_on_lasting_discounts(
    unit: WriteUnit, command: SaveEnrolment, former: dict[int, Discount], on: date | None
) -> None:
    """Let the unprotected dues of later seasons follow a discount for every season, unless they have their own."""
    lasting = {id_: discount for id_, discount in load_discounts(unit.session).items() if discount.year is None}
    for year in list_open_years(unit.session, load_today(unit)):
        if year <= command.year:
            continue
        repricing = _start_repricing(unit, year, command.party_ids, on)
        for party_id in repricing.members.keys() & command.party_ids:
            member = repricing.members[party_id]
            if member.discount == former.get(party_id):
                repricing.edit(replace(member, discount=lasting.get(party_id)))
        repricing.apply(keep_protected)
