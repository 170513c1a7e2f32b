"""Let dues follow a headcount or turnover that is entered after their call but dated on or before it.

See docs/design/money.md#scales.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from sqlalchemy import select

from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Campaign, Due, Enrolment
from secretariat.features.dues.queries.record_changes import load_size_dates
from secretariat.features.dues.service.change_approval import ask_to_change_amounts, format_kept_amounts
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.members.models import SIZE_MODELS, DatedSize
from secretariat.features.members.queries.season_members import narrow_to_parties
from secretariat.features.members.rules.sizes import SizeMeasure

_FOLLOWED_COUNT = "dues.followed_headcounts"


def follow_headcounts(unit: WriteUnit) -> None:
    """Reprice the dues whose call would have used a size that the action has entered. None is handled twice.

    The user is asked about protected dues. Those of a closed year stay, with a notice.
    """
    unit.session.flush()
    changes = unit.row_changes[unit.session.info.get(_FOLLOWED_COUNT, 0) :]
    unit.session.info[_FOLLOWED_COUNT] = len(unit.row_changes)
    for measure in SizeMeasure:
        if entered_dates := load_size_dates(unit.session, measure, changes):
            _follow_sizes(unit, measure, entered_dates)


def _follow_sizes(unit: WriteUnit, measure: SizeMeasure, entered_dates: Mapping[int, set[date]]) -> None:
    model = SIZE_MODELS[measure]
    sizes = load_record_groups(unit.session, model.party_id, entered_dates, model.counted_on)
    years = select(Enrolment.year).where(narrow_to_parties(Enrolment.party_id, entered_dates.keys()))
    for campaign in unit.session.scalars(
        select(Campaign).where(Campaign.year.in_(years)).order_by(Campaign.year)
    ).all():
        repricing = Repricing(unit, campaign.year, entered_dates.keys(), is_mistake=True)
        if repricing.prices.measure is not measure:
            continue

        for party_id in sorted(entered_dates.keys() & repricing.members.keys()):
            state = repricing.find_state(party_id)
            used = _find_size(sizes[party_id], state.due.called_on if state else campaign.called_on)
            if used is not None and used.counted_on in entered_dates[party_id]:
                _recount(repricing, party_id, used.count, state.due if state else None)

        season = repricing.terms.label
        if campaign.closed_on is None:
            repricing.apply(partial(ask_to_change_amounts, season, is_likely=True), needs_treasurer=True)
        elif kept := [change for change in repricing.list_changes() if change.before != change.after]:
            unit.notices.append(format_kept_amounts(kept, season))


def _find_size(sizes: Sequence[DatedSize], called_on: date) -> DatedSize | None:
    """Return the size that a call uses, among a member's sizes in date order."""
    return next((size for size in reversed(sizes) if size.counted_on <= called_on), None)


def _recount(repricing: Repricing, party_id: int, count: int, due: Due | None) -> None:
    member = repricing.members[party_id]
    if member.category_id not in repricing.prices.bracket_rate_ids:
        return

    measure = repricing.prices.measure
    if due is not None and measure.pick(due.headcount, due.turnover) is not None:
        repricing.edit(member.resize(measure, count))
    else:
        # A free bracket, or one that a payment gave, stored no headcount: she is loaded with the new one.
        repricing.recompute(party_id, with_new_rate=True)
