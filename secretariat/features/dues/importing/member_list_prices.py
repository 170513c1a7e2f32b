"""Save the rates and activities that the import of a member list needs."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import group_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.models import Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.rates import (
    load_activities,
    load_rates,
)
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.service.activities import write_activities
from secretariat.features.dues.service.activity_ending import end_activity
from secretariat.features.dues.service.price_following import following_prices
from secretariat.features.dues.service.rate_saving import write_rates
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.errors import UnpricedSeasonError
from secretariat.features.member_import.hookspecs import (
    ListedMember,
    NewPrices,
)
from secretariat.features.members.models import Activity


def list_answered_rates(session: Session, context: ListImportContext, lines: Mapping[int, ListedMember]) -> list[Rate]:
    """Return the list's rates at the prices that the user gave. Raises ``UnpricedSeasonError`` if one lacks."""
    names = set()
    for line in lines.values():
        _category_id, name = context.known.find_category(line.values.get("category") or line.former_rate)
        names.add(name)
    answers = {group_key(answer.name): answer for answer in context.answers.rates.values()}
    current = {rate.name: rate for rate in load_rates(session, context.today)}

    rates = []
    for name in sorted(names):
        answer = answers.get(group_key(name))
        if answer is None or answer.amount is None:
            raise UnpricedSeasonError(
                N_(
                    "What were the {season} rates ({names})? In “Dues › Rates”, click “Add a past season”, then import "
                    "the list again."
                ),
                season=context.period.label,
                names=", ".join(sorted(names)),
            )
        is_per_household = current.get(name, answer).is_per_household
        rates.append(Rate(name=name, amount=answer.amount, is_per_household=is_per_household))
    return rates


def write_new_prices(unit: WriteUnit, new_prices: NewPrices, season: MembershipPeriod) -> None:
    """Add rates and activities to those of a season; dues follow. One without an amount is free."""
    rates = [
        Rate(name=rate.name, amount=rate.amount or ZERO, is_per_household=rate.is_per_household)
        for rate in new_prices.rates
    ]
    activities = [
        PricedActivity(name=new.name, amount=new.amount or ZERO, is_supplement=new.is_supplement)
        for new in new_prices.activities
    ]

    with following_prices(unit):
        if rates:
            write_rates(unit, [*load_rates(unit.session, season.starts_on), *rates], season)
        if activities:
            write_activities(unit, [*load_activities(unit.session, season.year), *activities], season.year)


def end_stopped_classes(unit: WriteUnit, stopped_ids: Collection[int], year: int) -> None:
    """Leave out of a season the classes that were stopped before it, unless somebody is now enrolled for them."""
    taken = select(EnrolmentActivity.activity_id).join(Enrolment).where(Enrolment.year >= year).distinct()
    for activity_id in sorted(set(stopped_ids).difference(unit.session.scalars(taken))):
        end_activity(unit, unit.get(Activity, activity_id), year, None)
