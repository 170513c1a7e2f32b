"""Let dues follow a headcount that is entered after their call but dated on or before it.

See docs/design/money.md#scales.
"""

from dataclasses import replace
from datetime import date
from functools import partial

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Campaign, Due, Enrolment
from secretariat.features.dues.queries.record_changes import load_headcount_dates
from secretariat.features.dues.service.change_approval import ask_to_change_amounts, format_kept_amounts
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.members.models import Headcount
from secretariat.features.members.queries.season_members import narrow_to_parties

_FOLLOWED_COUNT = "dues.followed_headcounts"


def follow_headcounts(unit: WriteUnit) -> None:
    """Reprice the dues whose call would have used a headcount that the action has entered. None is handled twice.

    The user is asked about protected dues. Those of a closed year stay, with a notice.
    """
    unit.session.flush()
    entered_dates = load_headcount_dates(unit.session, unit.row_changes[unit.session.info.get(_FOLLOWED_COUNT, 0) :])
    unit.session.info[_FOLLOWED_COUNT] = len(unit.row_changes)
    if not entered_dates:
        return

    years = select(Enrolment.year).where(narrow_to_parties(Enrolment.party_id, entered_dates.keys()))
    for campaign in unit.session.scalars(
        select(Campaign).where(Campaign.year.in_(years)).order_by(Campaign.year)
    ).all():
        repricing = Repricing(unit, campaign.year, entered_dates.keys(), is_mistake=True)
        for party_id in sorted(entered_dates.keys() & repricing.members.keys()):
            state = repricing.find_state(party_id)
            used = _find_headcount(unit, party_id, state.due.called_on if state else campaign.called_on)
            if used is not None and used.counted_on in entered_dates[party_id]:
                _recount(repricing, party_id, used.count, state.due if state else None)

        season = repricing.terms.label
        if campaign.closed_on is None:
            repricing.apply(partial(ask_to_change_amounts, season, is_likely=True), needs_treasurer=True)
        elif kept := [change for change in repricing.list_changes() if change.before != change.after]:
            unit.notices.append(format_kept_amounts(kept, season))


def _find_headcount(unit: WriteUnit, party_id: int, called_on: date) -> Headcount | None:
    query = select(Headcount).where(Headcount.party_id == party_id, Headcount.counted_on <= called_on)
    return unit.session.scalars(query.order_by(Headcount.counted_on.desc())).first()


def _recount(repricing: Repricing, party_id: int, count: int, due: Due | None) -> None:
    member = repricing.members[party_id]
    if member.category_id not in repricing.prices.bracket_rate_ids:
        return

    if due is not None and due.headcount is not None:
        repricing.edit(replace(member, headcount=count))
    else:
        # A free bracket, or one that a payment gave, stored no headcount: she is loaded with the new one.
        repricing.recompute(party_id, with_new_rate=True)
