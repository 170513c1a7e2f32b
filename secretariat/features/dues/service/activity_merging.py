"""Merge two activities from a season on, without changing any due.

See docs/design/money.md#merging-and-replacing-classes.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, screen_language
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.questions import ChoiceQuestion, ask_choices
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import (
    ActivityChange,
    ActivityPrice,
    ClassSchedule,
    Enrolment,
    EnrolmentActivity,
    StoredShare,
)
from secretariat.features.dues.queries.classes import load_schedules
from secretariat.features.dues.queries.rates import load_activity_prices, load_never_reduced
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.rules.classes import Schedule
from secretariat.features.dues.service.activity_ending import (
    end_activity,
    rename_in_former_choices,
    set_activity_price,
)
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.choice_backdating import backdating_choices
from secretariat.features.dues.service.class_schedules import write_schedule
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.members.models import Activity, FormerChoice, Party
from secretariat.features.members.season_rows import SeasonChoice


def merge_activities(unit: WriteUnit, absorbed: Activity, kept: Activity, year: int) -> None:
    """Give ``kept`` the pupils of ``absorbed`` from the season that starts in ``year`` on, each at her own price.

    The user is asked about those who take both. Raises ``UserError`` if the two are not priced in the same way.
    """
    if absorbed is kept:
        raise UserError(N_("Choose two different activities."))
    if absorbed.is_supplement != kept.is_supplement:
        raise UserError(N_("A class cannot be merged with a supplement."))

    _merge_prices(unit, absorbed, kept, year)
    _erase_duplicates(unit, absorbed, kept, year)
    _move_pupils(unit, absorbed.id, kept.id, year)
    rename_in_former_choices(unit, absorbed.id, kept.id, FormerChoice.year >= year)
    _merge_schedules(unit, absorbed.id, kept.id, year)
    end_activity(unit, absorbed, year, kept)


def _list_years(
    unit: WriteUnit, kind: type[ActivityPrice | ClassSchedule], ids: Collection[int], year: int
) -> list[int]:
    """List ``year`` and the later seasons in which one of some activities has a price, or a schedule, of its own."""
    later = select(kind.year).where(kind.activity_id.in_(ids), kind.year > year)
    return sorted({year, *unit.session.scalars(later)})


def _merge_prices(unit: WriteUnit, absorbed: Activity, kept: Activity, first_year: int) -> None:
    """Offer the kept activity in each season that offers either."""
    session = unit.session
    years = _list_years(unit, ActivityPrice, (absorbed.id, kept.id), first_year)
    seasons = [(year, load_activity_prices(session, year), load_never_reduced(session, year)) for year in years]

    has_borrowed = False
    for year, prices, never_reduced in seasons:
        offered_ids = [id_ for id_ in (kept.id, absorbed.id) if id_ in prices]
        marks = {id_ in never_reduced.activity_ids for id_ in offered_ids}
        if len(marks) > 1:
            # The discounts of one of them would change the next time that a due is priced.
            message = N_("Only one of “{first}” and “{second}” is never reduced. Give them the same setting first.")
            raise UserError(message, first=absorbed.name, second=kept.name)

        has_borrowed = has_borrowed or offered_ids == [absorbed.id]
        if has_borrowed:
            price = prices[offered_ids[0]] if offered_ids else None
            set_activity_price(unit, kept.id, year, price, is_never_reduced=any(marks))


def _load_links(unit: WriteUnit, activity_id: int, year: int) -> dict[Enrolment, EnrolmentActivity]:
    query = select(Enrolment, EnrolmentActivity).join(EnrolmentActivity).order_by(Enrolment.year, Enrolment.id)
    rows = unit.session.execute(query.where(EnrolmentActivity.activity_id == activity_id, Enrolment.year >= year))
    return dict(rows.all())


def _erase_duplicates(unit: WriteUnit, absorbed: Activity, kept: Activity, first_year: int) -> None:
    """Erase the absorbed activity from the enrolments that have both by mistake, as the user says."""
    kept_links = _load_links(unit, kept.id, first_year)
    in_both = {one: link for one, link in _load_links(unit, absorbed.id, first_year).items() if one in kept_links}
    if not in_both:
        return

    mistaken_ids: dict[int, set[int]] = defaultdict(set)  # party ids by season
    for enrolment in _ask_about_duplicates(unit, list(in_both), absorbed, kept):
        mistaken_ids[enrolment.year].add(enrolment.party_id)

    for year, party_ids in mistaken_ids.items():
        repricing = Repricing(unit, year, party_ids, on=load_season(unit.session, year).starts_on, is_mistake=True)
        members = [
            replace(member, activities={id_: price for id_, price in member.activities.items() if id_ != absorbed.id})
            for member in repricing.members.values()
            if member.party_id in party_ids
        ]
        choices = {
            one.party_id: SeasonChoice(one.category_id, frozenset(one.activities), one.discount) for one in members
        }
        if choices:
            with backdating_choices(unit, repricing, choices, None):
                for member in members:
                    repricing.change(member)
                repricing.apply(accept_changes, needs_treasurer=True)


@screen_language()
def _ask_about_duplicates(
    unit: WriteUnit, enrolments: Sequence[Enrolment], absorbed: Activity, kept: Activity
) -> list[Enrolment]:
    """Return the enrolments that have both activities by mistake. Raises ``UserError`` if nobody can be asked."""
    session = unit.session
    currency = load_currency(session)
    links = _load_links(unit, absorbed.id, enrolments[0].year)
    names = dict(
        session.execute(select(Party.id, Party.name).where(Party.id.in_(one.party_id for one in enrolments))).all()
    )
    seasons = {year: load_season(session, year).label for year in {one.year for one in enrolments}}

    fields = []
    for enrolment in enrolments:
        price = format_money(links[enrolment].amount, currency)
        option = _("Entry mistake: do not charge “{name}” ({price})", name=absorbed.name, price=price)
        fields.append((join_details(names[enrolment.party_id], seasons[enrolment.year]), (option,)))

    question = ChoiceQuestion(
        title=_("Members in both activities"),
        text=_(
            "These members take “{first}” and “{second}”. Do they owe both prices?",
            first=absorbed.name,
            second=kept.name,
        ),
        fields=tuple(fields),
        no_choice=_("Keep both prices"),
    )
    choices = ask_choices(question)
    if choices is None:
        raise UserError(N_("{name} takes both activities. Choose whether both prices are owed."), name=fields[0][0])
    return [enrolment for enrolment, choice in zip(enrolments, choices, strict=True) if choice is not None]


def _move_pupils(unit: WriteUnit, absorbed_id: int, kept_id: int, year: int) -> None:
    """Rename the lines of the absorbed activity. A pupil who is charged for both keeps a stopped line of it."""
    session = unit.session
    other_ids = {absorbed_id: kept_id, kept_id: absorbed_id}
    absorbed_links = _load_links(unit, absorbed_id, year)
    kept_links = _load_links(unit, kept_id, year)

    changes: dict[Enrolment, list[ActivityChange]] = defaultdict(list)
    changed = select(Enrolment, ActivityChange).join(ActivityChange).where(ActivityChange.activity_id.in_(other_ids))
    for enrolment, change in session.execute(changed.where(Enrolment.year >= year)):
        changes[enrolment].append(change)

    shares: dict[Enrolment, list[StoredShare]] = defaultdict(list)
    is_hers = (StoredShare.due_id == Enrolment.due_id) & (StoredShare.party_id == Enrolment.party_id)
    charged = select(Enrolment, StoredShare).join(StoredShare, is_hers).where(StoredShare.activity_id.in_(other_ids))
    for enrolment, share in session.execute(charged.where(Enrolment.year >= year)):
        shares[enrolment].append(share)

    for enrolment in dict.fromkeys((*absorbed_links, *changes, *shares)):
        link = absorbed_links.get(enrolment)
        rows: list[ActivityChange | StoredShare | EnrolmentActivity] = [*changes[enrolment], *shares[enrolment]]
        if enrolment in kept_links:
            if link is not None:
                _keep_second_price(unit, enrolment, link, changes[enrolment])
        elif link is not None or all(row.activity_id == absorbed_id for row in rows):
            # If she had stopped the kept activity, that line takes the other's name.
            rows += [link] if link else []
            for row in rows:
                row.activity_id = other_ids[row.activity_id or absorbed_id]
    session.flush()


def _keep_second_price(
    unit: WriteUnit, enrolment: Enrolment, link: EnrolmentActivity, changes: Sequence[ActivityChange]
) -> None:
    days = [change.changed_on for change in changes if change.activity_id == link.activity_id]
    stop = ActivityChange(
        enrolment_id=enrolment.id,
        activity_id=link.activity_id,
        changed_on=max(days, default=load_season(unit.session, enrolment.year).starts_on),
        is_stop=True,
        price=link.amount,
    )
    unit.add(stop)
    unit.delete(link)


def _merge_schedules(unit: WriteUnit, absorbed_id: int, kept_id: int, first_year: int) -> None:
    """Give the kept class, in each season, what its schedule lacks and the other's has."""
    session = unit.session
    years = _list_years(unit, ClassSchedule, (absorbed_id, kept_id), first_year)
    for year, schedules in [(year, load_schedules(session, year)) for year in years]:
        if absorbed_id not in schedules:
            continue
        other = schedules[absorbed_id]
        own = schedules.get(kept_id, Schedule())
        dated = own if own.starts_on or own.ends_on else other

        merged = Schedule(
            slots=own.slots or other.slots,
            starts_on=dated.starts_on,
            ends_on=dated.ends_on,
            teacher=own.teacher or other.teacher,
            capacity=other.capacity if own.capacity is None else own.capacity,
        )
        write_schedule(unit, kept_id, year, merged)
