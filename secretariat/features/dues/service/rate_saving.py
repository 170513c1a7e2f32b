"""Save the rates of a season as categories and scale lines, within a unit of work."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from sqlalchemy import func, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import find_name_length_error
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.models import Campaign, Enrolment, Scale, ScaleLine, ScaleReduction
from secretariat.features.dues.queries.rates import find_year_scale, load_rates
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.renaming import resolve_rate_name
from secretariat.features.dues.service.scales import add_scale_line, add_scale_reduction, set_family_discount
from secretariat.features.members.models import Category, Membership
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.members import ENDED
from secretariat.features.members.service.deletion import find_referenced_ids


def write_rates(
    unit: WriteUnit, rates: Sequence[Rate], period: MembershipPeriod, unchanged_from: MembershipPeriod | None = None
) -> None:
    """Make ``rates`` the whole list of a year's rates; earlier years keep their amounts.

    A rate without ``category_id`` takes the category of its name, or a new one. Raises ``ValidationError`` with keys
    such as ``rates.2`` (third rate), or ``UserError`` if a rate that is left out is in use that year.
    From the later season ``unchanged_from`` on, nothing changes. The user is asked before a name changes in
    other seasons.
    """
    session = unit.session
    rates = [resolve_rate_name(unit, rate, period.year, is_past=unchanged_from is not None) for rate in rates]
    categories = {category.id: category for category in session.scalars(select(Category))}
    rates = _match_categories(rates, categories)

    members = select_current_memberships(Membership.category_id).where(Membership.state.not_in(ENDED))
    used_ids = set(session.scalars(members.distinct()))
    removed_ids = {rate.category_id for rate in load_rates(session, period.starts_on) if rate.category_id}
    removed_ids -= {rate.category_id for rate in rates}
    is_future = period.starts_on > load_today(unit)

    if unchanged_from is None:
        for category_id in sorted(removed_ids):
            _check_removal(unit, categories[category_id], period, is_future=is_future)
        check_rates(unit, rates, categories, used_ids if is_future else set())
        later_ids = session.scalars(select(Scale.id).where(Scale.effective_on > period.ends_on)).all()
    else:
        get_or_create_year_scale(unit, unchanged_from)  # it may have shared this season's scale
        _check_past_removals(unit, removed_ids, period)
        priced_later = select(ScaleLine.category_id).join(Scale).where(Scale.effective_on > period.ends_on)
        check_rates(unit, rates, categories, set(session.scalars(priced_later)))
        later_ids = []

    scale = get_or_create_year_scale(unit, period)
    editable = select(ScaleLine).where(ScaleLine.scale_id.in_([scale.id, *later_ids]))
    lines = {(line.scale_id, line.category_id): line for line in session.scalars(editable)}
    _delete_rates(unit, removed_ids, lines.values(), categories)
    _rename_categories(unit, rates)

    position = session.scalar(select(func.max(Category.position))) or 0
    for rate in rates:
        if rate.category_id is None:
            position += 1
            category = unit.add(Category(name=rate.name, position=position))
        else:
            category = categories[rate.category_id]
        category.is_per_household = rate.is_per_household
        charges_current_members = bool(rate.amount) and not is_future and unchanged_from is None
        category.is_honorary = category.is_honorary and not charges_current_members

        existing = lines.get((scale.id, category.id))
        if existing is not None:
            existing.amount = rate.amount
            existing.is_never_reduced = rate.is_never_reduced
            continue
        for scale_id in (scale.id, *later_ids):
            if (scale_id, category.id) not in lines:
                add_rate_line(unit, scale_id, category.id, rate)
    session.flush()


def _match_categories(rates: Sequence[Rate], categories: Mapping[int, Category]) -> list[Rate]:
    """Tidy the names of rates, and give those without a category the unlisted one of their name, if any."""
    listed_ids = {rate.category_id for rate in rates}
    by_name = {normalize(category.name): id_ for id_, category in categories.items() if id_ not in listed_ids}
    tidied = [replace(rate, name=" ".join(rate.name.split())) for rate in rates]
    return [replace(rate, category_id=rate.category_id or by_name.get(normalize(rate.name))) for rate in tidied]


def _delete_rates(
    unit: WriteUnit, category_ids: set[int], lines: Iterable[ScaleLine], categories: Mapping[int, Category]
) -> None:
    """Delete the lines of some rates, and those of their categories to which nothing refers any more."""
    for line in lines:
        if line.category_id in category_ids:
            unit.delete(line)
    for category_id in category_ids - find_referenced_ids(unit, Category, sorted(category_ids)):
        unit.delete(categories[category_id])


def _rename_categories(unit: WriteUnit, rates: Sequence[Rate]) -> None:
    renamed = [(unit.get(Category, rate.category_id), rate.name) for rate in rates if rate.category_id]
    current_names = {category.name for category, _name in renamed}

    # Names are unique, so two of them cannot be swapped directly.
    if any(category.name != name and name in current_names for category, name in renamed):
        for category, _name in renamed:
            category.name = f"#{category.id}"
        unit.session.flush()

    for category, name in renamed:
        category.name = name


def add_rate_line(unit: WriteUnit, scale_id: int, category_id: int, rate: Rate) -> None:
    """Add to a scale the amount of a rate."""
    line = ScaleLine(
        scale_id=scale_id, category_id=category_id, amount=rate.amount, is_never_reduced=rate.is_never_reduced
    )
    unit.add(line)


def retire_default_category(unit: WriteUnit) -> None:
    """Delete the unpriced category with which a club began, or put it last if it is in use, so it is not proposed."""
    session = unit.session
    is_unpriced = Category.id.not_in(select(ScaleLine.category_id))
    category = session.scalar(select(Category).where(Category.name == _("Member"), is_unpriced))
    if category is None:
        return
    if find_referenced_ids(unit, Category, [category.id]):
        category.position = (session.scalar(select(func.max(Category.position))) or 0) + 1
    else:
        unit.delete(category)


def _check_removal(unit: WriteUnit, rate: Category, period: MembershipPeriod, *, is_future: bool) -> None:
    """Refuse to drop a rate that members have in a season, and say how many will need another one to renew."""
    members = select_current_memberships(Membership.party_id).where(Membership.state.not_in(ENDED))
    holder_count = len(unit.session.scalars(members.where(Membership.category_id == rate.id)).all())
    enrolled = select(Enrolment.id).where(
        Enrolment.category_id == rate.id, Enrolment.year >= period.year, Enrolment.party_id.in_(members)
    )
    # Records may keep a rate that ends with this season: giving them another now would change this season's dues.
    if (holder_count and not is_future) or unit.session.scalar(enrolled.limit(1)):
        raise UserError(
            N_("Some members have the rate “{name}”. Give them another rate before removing it."), name=rate.name
        )

    if holder_count:
        notice = ngettext(
            "{count} member has the rate “{name}” and will need another one to renew.",
            "{count} members have the rate “{name}” and will need another one to renew.",
            holder_count,
            name=rate.name,
        )
        unit.notices.append(notice)


def _check_past_removals(unit: WriteUnit, rate_ids: set[int], period: MembershipPeriod) -> None:
    enrolled = select(Category.name).join(Enrolment).where(Enrolment.year == period.year, Category.id.in_(rate_ids))
    if name := unit.session.scalar(enrolled.limit(1)):
        raise UserError(
            N_("Some members have the rate “{name}”. Give them another rate before removing it."), name=name
        )


def check_rates(unit: WriteUnit, rates: Sequence[Rate], categories: dict[int, Category], running_ids: set[int]) -> None:
    """Validate rates; those in ``running_ids`` price the running year and must stay per person or per household."""
    if not rates:
        raise UserError(N_("Add at least one rate."))

    listed_ids = {rate.category_id for rate in rates}
    names = {normalize(category.name) for id_, category in categories.items() if id_ not in listed_ids}
    currency = load_currency(unit.session)
    errors = {}

    for index, rate in enumerate(rates):
        try:
            if not rate.name:
                raise UserError(N_("Give this rate a name."))
            if too_long := find_name_length_error(rate.name):
                raise too_long
            if normalize(rate.name) in names:
                raise UserError(N_("The rate “{name}” already exists. Choose another name."), name=rate.name)
            names.add(normalize(rate.name))

            if check_amount(rate.amount, currency) < 0:
                raise UserError(N_("Dues cannot be negative. Enter 0 if they are free."))
            if (
                rate.category_id in running_ids
                and categories[rate.category_id].is_per_household != rate.is_per_household
            ):
                raise UserError(
                    N_("“{name}” is in use this season. Add a new rate to change who pays it."), name=rate.name
                )
        except UserError as error:
            errors[f"rates.{index}"] = error
    if errors:
        raise ValidationError(errors)


def write_family_discount(unit: WriteUnit, period: MembershipPeriod, rule: FamilyDiscount | None) -> None:
    """Set or remove a season's family discount. Raises ``ValidationError`` for ``family_discount``.

    Dues follow only inside ``following_prices``. A later season that has no prices of its own inherits the rule.
    """
    set_family_discount(unit, get_or_create_year_scale(unit, period), rule)


def get_or_create_year_scale(unit: WriteUnit, period: MembershipPeriod) -> Scale:
    """Return the scale to edit for a year: its own, or a copy of one that an earlier year or a call has used."""
    session = unit.session
    source = find_year_scale(unit.session, period)
    name = _("Rates {year}", year=period.label)
    if source is None:
        return unit.add(Scale(name=name, effective_on=period.starts_on))

    is_frozen = (Campaign.origin == DuesOrigin.CALL) | (Campaign.year < period.year)
    frozen_by = session.scalar(select(Campaign.id).where(Campaign.scale_id == source.id, is_frozen).limit(1))
    if source.effective_on >= period.starts_on and frozen_by is None:
        return source

    scale = unit.add(
        Scale(
            name=name,
            effective_on=max(period.starts_on, source.effective_on),
            prorata=source.prorata,
            measure=source.measure,
            taxation=source.taxation,
            late_percent=source.late_percent,
            late_from=source.late_from,
        )
    )
    scale.family_discount = source.family_discount

    lines = select(ScaleLine).where(ScaleLine.scale_id == source.id).order_by(ScaleLine.id)
    for line in session.scalars(lines).all():
        add_scale_line(unit, scale.id, line)
    reductions = select(ScaleReduction).where(ScaleReduction.scale_id == source.id).order_by(ScaleReduction.id)
    for reduction in session.scalars(reductions).all():
        add_scale_reduction(unit, scale.id, reduction)
    return scale
