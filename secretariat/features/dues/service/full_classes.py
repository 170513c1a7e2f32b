"""Ask, when a form adds somebody to a full class, whether she is enrolled anyway or waits.

See docs/design/members.md#waiting-lists.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, screen_language
from secretariat.core.locale_formatting import join_details
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.structs import Struct
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.queries.class_places import load_class_places, load_limited_class_ids
from secretariat.features.dues.queries.enrolment_form import load_season_offer
from secretariat.features.dues.queries.household_dues import load_related_ids
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rows.class_places import ClassPlaces
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.service.waiting_pupils import add_waits
from secretariat.features.dues.text.place_phrases import format_former_pupils, format_occupancy, format_waiting_count
from secretariat.features.members.models import MembershipState, Party
from secretariat.features.members.mutations.dues_options import set_activities
from secretariat.features.members.mutations.edit_member import load_latest_membership
from secretariat.features.members.queries.dues_options import load_class_names, load_taken_activities
from secretariat.features.members.rules.members import State


class WaitPlan(Struct, frozen=True, kw_only=True):
    """What the form of an enrolment saves, once the user has said who waits.

    Attributes:
        enrolment: The command without the classes that are waited for; None if everybody only waits.
        choices: The command that keeps the choices of those who only wait, if there are any.
        waits: By party id, the ids of the classes that are waited for.
    """

    enrolment: SaveEnrolment | None
    choices: SaveEnrolment | None = None
    waits: Mapping[int, Collection[int]] = {}


def ask_wait_plan(session: Session, today: date, command: SaveEnrolment) -> WaitPlan:
    """Ask about each full class that a command adds for one member or one family. Raises ``ValidationError``."""
    limited_ids = load_limited_class_ids(session, command.year)
    if not limited_ids or not load_related_ids(session, command.year, command.party_ids[:1]) >= set(command.party_ids):
        return WaitPlan(enrolment=command)

    offer = load_season_offer(session, today, command.party_ids, command.year)
    enrols = (command.is_renewal or offer.can_enrol) and not command.is_choice_only
    class_ids = frozenset(load_class_names(session))
    edits = dict(command.edits)
    wanted = {}
    for party_id, edit in edits.items():
        if party_id in offer.enrolled_ids:
            wanted[party_id] = (edit.added_ids - offer.choices[party_id].activity_ids) & class_ids
        elif enrols and party_id in offer.enrollable_ids:
            wanted[party_id] = edit.apply_to(offer.choices[party_id]).activity_ids & class_ids

    waits = _ask_who_waits(session, today, command.year, wanted, limited_ids)
    if not waits:
        return WaitPlan(enrolment=command)
    _check_no_amount(command.amount)

    waiting_edits = {}
    for party_id, waited_ids in waits.items():
        edit = edits.pop(party_id)
        has_no_new_class = waited_ids == wanted[party_id]
        if party_id in offer.enrolled_ids:
            # Somebody who wants to change class keeps her place until she has the other.
            removed_ids = edit.removed_ids - class_ids if has_no_new_class else edit.removed_ids
            edits[party_id] = replace(edit, added_ids=edit.added_ids - waited_ids, removed_ids=removed_ids)
        elif has_no_new_class:
            waiting_edits[party_id] = edit
        else:
            edits[party_id] = replace(edit, removed_ids=edit.removed_ids | waited_ids)

    choices = _narrow(command, waiting_edits)
    if choices is not None:
        choices = replace(choices, is_choice_only=True, is_renewal=False, refund_method=None)
    return WaitPlan(enrolment=_narrow(command, edits), choices=choices, waits=waits)


def hold_back_new_member(unit: WriteUnit, party_id: int, year: int, amount: Decimal | None) -> None:
    """Ask about the full classes of a member who has just been added, before she is enrolled.

    If she waits for all her classes, she is no member yet. Raises ``ValidationError``.
    """
    session = unit.session
    limited_ids = load_limited_class_ids(session, year)
    if not limited_ids or (membership := load_latest_membership(unit, party_id)).state is not State.ACTIVE:
        return

    today = load_today(unit)
    activity_ids = set(load_taken_activities(session, party_id).get(party_id, ()))
    class_ids = activity_ids & load_class_names(session).keys()
    waits = _ask_who_waits(session, today, year, {party_id: class_ids}, limited_ids)
    if not waits:
        return
    _check_no_amount(amount)

    since = min(membership.joined_on or today, today)
    if waits[party_id] == class_ids:
        first_state = session.scalars(select(MembershipState).filter_by(membership_id=membership.id)).one()
        first_state.state = membership.state = State.WAITING
        first_state.since = membership.state_since = since
        membership.joined_on = None
    else:
        set_activities(unit, party_id, activity_ids - waits[party_id])
    add_waits(unit, year, waits, since)


def _ask_who_waits(
    session: Session, today: date, year: int, wanted: Mapping[int, Collection[int]], limited_ids: set[int]
) -> dict[int, set[int]]:
    """Return by party id the classes to wait for, among those ``wanted``. The first people take the free places."""
    activity_ids = limited_ids.intersection(id_ for ids in wanted.values() for id_ in ids)
    if not activity_ids or load_season(session, year).ends_on < today:
        return {}

    waits: dict[int, set[int]] = {}
    for places in load_class_places(session, today, year, activity_ids):
        places = replace(places, to_renew_ids=places.to_renew_ids.difference(wanted))
        for party_id in (party_id for party_id, ids in wanted.items() if places.activity_id in ids):
            if not places.has_free_place and _ask_to_wait(places, session.get_one(Party, party_id).name):
                waits.setdefault(party_id, set()).add(places.activity_id)
            else:
                places = replace(places, enrolled_count=places.enrolled_count + 1)
    return waits


@screen_language()
def _ask_to_wait(places: ClassPlaces, name: str) -> bool:
    counts = join_details(
        format_occupancy(places.enrolled_count, places.capacity or 0),
        format_former_pupils(len(places.to_renew_ids)),
        format_waiting_count(len(places.waiting)),
    )
    advice = _("On the waiting list, {name} owes nothing for this class.", name=name)
    question = ActionQuestion(
        title=_("The class “{name}” is full", name=places.name),
        text=f"{counts}\n{advice}",
        proposed=_("Enrol anyway"),
        alternative=_("Put on the waiting list"),
        has_default=False,
    )
    return chooses_alternative(question)


def _check_no_amount(amount: Decimal | None) -> None:
    """Refuse a typed total, since it counted a class that is not taken."""
    if amount is not None:
        raise ValidationError({"amount": UserError(N_("Clear this amount to use the waiting list."))})


def _narrow(command: SaveEnrolment, edits: Mapping[int, EnrolmentEdit]) -> SaveEnrolment | None:
    """Return a command for some of its members, with other edits by party id; None for nobody."""
    if not edits:
        return None
    over = None if command.over is None else {id_: choice for id_, choice in command.over.items() if id_ in edits}
    return replace(command, party_ids=tuple(edits), own_edits=edits, over=over, seen_amount=None)
