"""Save the rates of a season."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select

from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.money import check_amount
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.models import Association
from secretariat.features.association.queries import has_automatic_dues, load_currency, load_today
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.commands import INVALID_PERCENT_MESSAGE, StartSeason
from secretariat.features.dues.models import Campaign, Enrolment, Scale, ScaleLine, ScaleReduction
from secretariat.features.dues.queries.rates import find_year_scale, load_rates
from secretariat.features.dues.queries.season_list import load_season_list, load_season_totals
from secretariat.features.dues.queries.season_periods import (
    find_open_next_season,
    load_first_year,
    load_period,
    load_priced_season,
    load_season,
)
from secretariat.features.dues.queries.seasons import load_season_draft, load_unrenewed_ids
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.rows.season_list import SeasonList, SeasonTotals
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.settlement import DuesOrigin, Prorata
from secretariat.features.dues.service.activities import write_activities
from secretariat.features.dues.service.price_following import following_prices
from secretariat.features.dues.service.scales import add_scale_line, add_scale_reduction
from secretariat.features.members.models import Category, Membership
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.members import ENDED
from secretariat.features.members.service.deletion import find_referenced_ids


class RateActions(BaseService):
    """Read and change rates, the simple form of a scale, and prepare the next season."""

    def rates(self, on: date | None = None) -> tuple[Rate, ...]:
        """Load the rates of the year that contains a date (default: today)."""
        with self._store.read() as unit:
            return load_rates(unit.session, on or self._today(unit))

    def save_rates(self, rates: Sequence[Rate], prorata: Prorata | None = None) -> None:
        """Replace the running season's rates, and any prorata given, as :meth:`start_season` does."""
        late_joining = None if prorata is None else LateJoining(prorata)
        year = self.current_season().period.year
        self.start_season(StartSeason(year=year, rates=tuple(rates), late_joining=late_joining))

    def add_rate(self, rate: Rate, scale_id: int | None) -> int:
        """Create a rate's category and return its id. Raises ``ValidationError``.

        The amount is added to the scale, if one is given, and to later ones. That scale may have been used for a call,
        since no amount already called changes.
        """
        rate = replace(rate, name=" ".join(rate.name.split()))
        with self._store.write(N_("Rate {name} added"), name=rate.name) as unit:
            session = unit.session
            categories = {category.id: category for category in session.scalars(select(Category))}
            try:
                _check_rates(unit, [rate], categories, set())
            except ValidationError as error:
                field = "amount" if rate.amount < 0 else "name"
                raise ValidationError({field: error.errors["rates.0"]}) from error

            position = max((category.position for category in categories.values()), default=0) + 1
            category = unit.add(Category(name=rate.name, position=position, is_per_household=rate.is_per_household))
            if scale_id is not None:
                effective_on = unit.load(Scale, scale_id).effective_on
                for scale in session.scalars(select(Scale).where(Scale.effective_on >= effective_on)).all():
                    _add_rate_line(unit, scale.id, category.id, rate)
                    unit.touch(scale)
            return category.id

    def current_season(self) -> SeasonDraft:
        """Load the running season with its rates."""
        with self._store.read() as unit:
            today = self._today(unit)
            return load_season_draft(unit.session, today, load_period(unit.session, today).year)

    def season_totals(self, year: int | None = None) -> SeasonTotals:
        """Load what was asked, received and is owed for the season that starts in ``year``.

        The default is a club's running season, or else that of the last call.
        """
        with self._store.read() as unit:
            return load_season_totals(unit.session, year, self._today(unit))

    def season_list(self, year: int | None = None) -> SeasonList:
        """Load each member's enrolment and payments for the season that starts in ``year``.

        The default is that of :meth:`season_totals`.
        """
        with self._store.read() as unit:
            return load_season_list(unit.session, year, self._today(unit))

    def open_seasons(self) -> tuple[SeasonDraft, ...]:
        """Load the prices of the running season, then those of the next one if it is open."""
        with self._store.read() as unit:
            today = self._today(unit)
            periods = (load_period(unit.session, today), find_open_next_season(unit.session, today))
            return tuple(load_season_draft(unit.session, today, period.year) for period in periods if period)

    def past_seasons(self) -> tuple[SeasonDraft, ...]:
        """Load the prices of the file's seasons that are over, oldest first."""
        with self._store.read() as unit:
            today = self._today(unit)
            running = load_period(unit.session, today)
            years = range(load_first_year(unit.session, running), running.year)
            return tuple(load_season_draft(unit.session, today, year) for year in years)

    def season_draft(self, year: int | None = None) -> SeasonDraft:
        """Load the season that starts in ``year``, for the user to prepare it.

        The default is the next season, or the one that began recently with the former rates.
        """
        with self._store.read() as unit:
            return load_season_draft(unit.session, self._today(unit), year)

    def start_season(self, command: StartSeason) -> None:
        """Set the prices of a season, which opens it if it is the next one or precedes the file; its dues follow.

        Raises like :func:`write_rates` and ``write_activities``, or ``ValidationError`` for ``late_joining``.
        """
        with self._store.write() as unit, following_prices(unit, command.year):
            period = load_season_to_price(unit, command.year)
            unit.label(N_("Rates of {year} saved"), year=period.label)
            _check_not_stale(unit, command)

            unchanged_from = _write_season_rates(unit, period, command.rates)
            if command.activities is not None:
                write_activities(unit, command.activities, period.year, unchanged_from)
            if command.late_joining is not None:
                _write_late_joining(_open_year_scale(unit, period), command.late_joining)

    def unrenewed_ids(self, on: date | None = None) -> frozenset[int]:
        """Load the party ids of the current members who are not enrolled for the season of a date."""
        with self._store.read() as unit:
            return load_unrenewed_ids(unit.session, on or self._today(unit))


def add_past_season(unit: WriteUnit, year: int, rates: Sequence[Rate]) -> None:
    """Give its first rates to the past season that starts in ``year``.

    Raises like :func:`load_season_to_price` and :func:`write_rates`.
    """
    with following_prices(unit, year):
        _write_season_rates(unit, load_season_to_price(unit, year), rates)


def _write_season_rates(unit: WriteUnit, period: MembershipPeriod, rates: Sequence[Rate]) -> MembershipPeriod | None:
    """Save a season's rates, and return the first later season that keeps its own prices."""
    unchanged_from = find_season_to_keep(unit, period)
    _extend_automatic_dues(unit, period)
    write_rates(unit, rates, period, unchanged_from)
    return unchanged_from


def load_season_to_price(unit: WriteUnit, year: int | None) -> MembershipPeriod:
    """Load the season that starts in ``year``, by default the running one.

    Raises ``UserError`` if it is over, unless it is a club's and nothing was called or closed since its start.
    """
    today = load_today(unit)
    period = load_period(unit.session, today) if year is None else load_season(unit.session, year)
    if period.ends_on >= today:
        return period

    is_settled = (Campaign.origin == DuesOrigin.CALL) | Campaign.closed_on.is_not(None)
    settled = select(Campaign.id).where(Campaign.year >= period.year, is_settled)
    if not has_automatic_dues(unit.session) or unit.session.scalar(settled.limit(1)):
        raise UserError(N_("The {year} season is over. Its rates can no longer be changed."), year=period.label)
    return period


def find_season_to_keep(unit: WriteUnit, period: MembershipPeriod) -> MembershipPeriod | None:
    """Return the first season whose prices must not follow those of a past one; None if there is nothing to keep."""
    if period.ends_on >= load_today(unit):
        return None
    following = load_priced_season(unit.session, load_season(unit.session, period.year + 1))
    return following if find_year_scale(unit.session, following) else None


def _extend_automatic_dues(unit: WriteUnit, period: MembershipPeriod) -> None:
    """Let a club's dues begin with a past season, if they began later."""
    if period.ends_on >= load_today(unit):
        return
    association = unit.session.scalars(select(Association)).one()
    if association.automatic_dues_from is not None:
        association.automatic_dues_from = min(association.automatic_dues_from, period.starts_on)


def _check_not_stale(unit: WriteUnit, command: StartSeason) -> None:
    """Refuse to overwrite prices that were saved since the user began. A new season has no version to compare."""
    if command.shown is None:
        return
    current = load_season_draft(unit.session, load_today(unit), command.year)
    current_prices = _get_prices(current)
    if current_prices not in (_get_prices(command.shown), _get_prices(command)):
        raise StaleRecordError(
            N_("These rates were changed in the meantime. Click “Cancel”, then make your change again.")
        )


def _get_prices(season: SeasonDraft | StartSeason) -> tuple[object, ...]:
    return season.rates, season.activities, season.late_joining


def _write_late_joining(scale: Scale, rule: LateJoining) -> None:
    if rule.prorata is not Prorata.FROM_DATE:
        rule = LateJoining(rule.prorata)
    elif not 0 < (rule.percent or 0) <= 100:
        raise ValidationError({"late_joining": UserError(INVALID_PERCENT_MESSAGE)})
    elif rule.first_on is None:
        raise ValidationError({"late_joining": UserError(N_("Enter the date from which the price is reduced."))})

    scale.prorata = rule.prorata
    scale.late_percent = rule.percent
    scale.late_from = rule.first_on


def write_rates(
    unit: WriteUnit, rates: Sequence[Rate], period: MembershipPeriod, unchanged_from: MembershipPeriod | None = None
) -> None:
    """Make ``rates`` the whole list of a year's rates; earlier years keep their amounts.

    A rate without ``category_id`` takes the category of its name, or a new one. Raises ``ValidationError`` with keys
    such as ``rates.2`` (third rate), or ``UserError`` if a rate that is left out is in use that year.
    From the later season ``unchanged_from`` on, nothing changes but names.
    """
    session = unit.session
    categories = {category.id: category for category in session.scalars(select(Category))}
    named_ids = {rate.category_id for rate in rates}
    by_name = {normalize(category.name): id_ for id_, category in categories.items() if id_ not in named_ids}
    rates = [replace(rate, name=" ".join(rate.name.split())) for rate in rates]
    rates = [replace(rate, category_id=rate.category_id or by_name.get(normalize(rate.name))) for rate in rates]

    members = select_current_memberships(Membership.category_id).where(Membership.state.not_in(ENDED))
    used_ids = set(session.scalars(members.distinct()))
    removed_ids = {rate.category_id for rate in load_rates(session, period.starts_on) if rate.category_id}
    removed_ids -= {rate.category_id for rate in rates}
    is_future = period.starts_on > load_today(unit)

    if unchanged_from is None:
        for category_id in sorted(removed_ids):
            _check_removal(unit, categories[category_id], period, is_future=is_future)
        _check_rates(unit, rates, categories, used_ids if is_future else set())
        later_ids = session.scalars(select(Scale.id).where(Scale.effective_on > period.ends_on)).all()
    else:
        _open_year_scale(unit, unchanged_from)  # it may have shared this season's scale
        _check_past_removals(unit, removed_ids, period)
        priced_later = select(ScaleLine.category_id).join(Scale).where(Scale.effective_on > period.ends_on)
        _check_rates(unit, rates, categories, set(session.scalars(priced_later)))
        later_ids = []

    scale = _open_year_scale(unit, period)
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
        category.is_honorary = category.is_honorary and (is_future or unchanged_from is not None or not rate.amount)

        existing = lines.get((scale.id, category.id))
        if existing is not None:
            existing.amount = rate.amount
            existing.is_never_reduced = rate.is_never_reduced
            continue
        for scale_id in (scale.id, *later_ids):
            if (scale_id, category.id) not in lines:
                _add_rate_line(unit, scale_id, category.id, rate)
    session.flush()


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


def _add_rate_line(unit: WriteUnit, scale_id: int, category_id: int, rate: Rate) -> None:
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


def _check_rates(
    unit: WriteUnit, rates: Sequence[Rate], categories: dict[int, Category], running_ids: set[int]
) -> None:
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


def _open_year_scale(unit: WriteUnit, period: MembershipPeriod) -> Scale:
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
            late_percent=source.late_percent,
            late_from=source.late_from,
        )
    )
    lines = select(ScaleLine).where(ScaleLine.scale_id == source.id).order_by(ScaleLine.id)
    for line in session.scalars(lines).all():
        add_scale_line(unit, scale.id, line)
    reductions = select(ScaleReduction).where(ScaleReduction.scale_id == source.id).order_by(ScaleReduction.id)
    for reduction in session.scalars(reductions).all():
        add_scale_reduction(unit, scale.id, reduction)
    return scale
