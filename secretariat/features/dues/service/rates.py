"""Read the prices and totals of seasons, and start a season with its rates."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select

from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.models import Association
from secretariat.features.association.queries import has_automatic_dues, load_today
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.commands import INVALID_PERCENT_MESSAGE, StartSeason
from secretariat.features.dues.models import Campaign, Scale
from secretariat.features.dues.queries.rates import find_year_scale, load_rates
from secretariat.features.dues.queries.season_list import load_season_list, load_season_totals
from secretariat.features.dues.queries.season_periods import (
    find_open_next_season,
    load_first_year,
    load_period,
    load_priced_season,
    load_season,
)
from secretariat.features.dues.queries.seasons import load_season_draft
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.rows.season_list import SeasonList, SeasonTotals
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.settlement import DuesOrigin, Prorata
from secretariat.features.dues.service.activities import write_activities
from secretariat.features.dues.service.change_approval import keep_protected
from secretariat.features.dues.service.price_following import following_prices
from secretariat.features.dues.service.rate_saving import (
    add_rate_line,
    check_rates,
    get_or_create_year_scale,
    write_family_discount,
    write_rates,
)
from secretariat.features.dues.service.record_following import follow_record_changes
from secretariat.features.members.models import Category
from secretariat.features.members.mutations.dues_options import set_discount
from secretariat.features.members.queries.dues_options import load_discounts


class RateActions(BaseService):
    """Read and change rates, the simple form of a scale, and prepare the next season."""

    def rates(self, on: date | None = None) -> tuple[Rate, ...]:
        """Load the rates of the year that contains a date (default: today)."""
        with self._store.read() as unit:
            return load_rates(unit.session, on or self._today(unit))

    def save_rates(self, rates: Sequence[Rate]) -> None:
        """Replace the running season's rates, as :meth:`start_season` does."""
        self.start_season(StartSeason(year=self.current_season().period.year, rates=tuple(rates)))

    def save_family_discount(self, rule: FamilyDiscount) -> None:
        """Set the running season's family discount, even before it has rates. Raises ``ValidationError``."""
        with self._store.write() as unit, following_prices(unit):
            period = load_season_to_price(unit, None)
            unit.label(N_("Rates of {year} saved"), year=period.label)
            write_family_discount(unit, period, rule)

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
                check_rates(unit, [rate], categories, set())
            except ValidationError as error:
                field = "amount" if rate.amount < 0 else "name"
                raise ValidationError({field: error.errors["rates.0"]}) from error

            position = max((category.position for category in categories.values()), default=0) + 1
            category = unit.add(Category(name=rate.name, position=position, is_per_household=rate.is_per_household))
            if scale_id is not None:
                effective_on = unit.load(Scale, scale_id).effective_on
                for scale in session.scalars(select(Scale).where(Scale.effective_on >= effective_on)).all():
                    add_rate_line(unit, scale.id, category.id, rate)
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

        Raises like :func:`write_rates` and ``write_activities``, or ``ValidationError`` for either rule.
        """
        with self._store.write() as unit, following_prices(unit, command.year):
            period = load_season_to_price(unit, command.year)
            unit.label(N_("Rates of {year} saved"), year=period.label)
            _check_not_stale(unit, command)

            unchanged_from = _write_season_rates(unit, period, command.rates)
            if command.activities is not None:
                write_activities(unit, command.activities, period.year, unchanged_from)
            if command.late_joining is not None:
                _write_late_joining(get_or_create_year_scale(unit, period), command.late_joining)
            if not isinstance(command.taxation, Unchanged):
                get_or_create_year_scale(unit, period).taxation = command.taxation
            if command.kept_discounts:
                _renew_discounts(unit, period.year, command.kept_discounts)
            if not isinstance(command.family_discount, Unchanged):
                write_family_discount(unit, period, command.family_discount)


def add_past_season(unit: WriteUnit, year: int, rates: Sequence[Rate]) -> None:
    """Give its first rates to the past season that starts in ``year``.

    Raises like :func:`load_season_to_price` and :func:`write_rates`.
    """
    with following_prices(unit, year):
        _write_season_rates(unit, load_season_to_price(unit, year), rates)


def _renew_discounts(unit: WriteUnit, year: int, kept: Mapping[int, bool]) -> None:
    """Make lasting the discounts that are kept for the season that starts in ``year``, and end the others before it."""
    for party_id, discount in load_discounts(unit.session).items():
        if party_id in kept and discount.applies_to(year - 1):
            set_discount(unit, party_id, replace(discount, year=None if kept[party_id] else year - 1))
    follow_record_changes(unit, year=year, approve=keep_protected)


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
    return season.rates, season.activities, season.late_joining, season.family_discount, season.taxation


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
