"""Ask whether new prices change the amounts that were set by hand, imported or ordered online.

See docs/design/money.md#enrolments.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, screen_language
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.due_stages import DueStage, load_due_stages
from secretariat.features.dues.queries.due_states import DueState
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.listed_amounts import fit_to_amount
from secretariat.features.dues.service.agreed_replay import AgreedReplay
from secretariat.features.dues.service.change_approval import DuesChange, format_change_list, format_kept_amounts
from secretariat.features.dues.service.price_backdating import backdate_agreed_changes
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.dues.service.stored_shares import add_share_by_hand
from secretariat.features.members.queries.dues_options import load_discounts


def settle_agreed_amounts(unit: WriteUnit, repricing: Repricing, former: SeasonPrices) -> dict[int, AgreedReplay]:
    """Ask about the agreed amounts that ``repricing`` would change, and edit it to keep them unless the user agrees.

    What a due has at the listed prices follows them anyway. Returns by id those for :func:`complete_replay`.
    """
    orders: dict[int | None, list[OrderItem]] = defaultdict(list)
    for order in unit.session.scalars(select(OrderItem).filter_by(year=repricing.terms.year, is_refunded=False)):
        orders[order.party_id].append(order)

    def list_orders(state: DueState) -> list[OrderItem]:
        return [order for member in state.enrollees for order in orders[member.party_id]]

    def is_agreed(state: DueState) -> bool:
        return bool(list_orders(state) or _is_listed(state) or _list_typed_days(state, at_first=True))

    changes = [change for change in repricing.list_changes() if change.before != change.after]
    states = {change: repricing.list_states(change.party_ids) for change in changes}
    agreed = [change for change in changes if any(map(is_agreed, states[change]))]
    altered = [change for change in changes if any(_list_typed_days(state, at_first=False) for state in states[change])]
    keeps_agreed = bool(agreed) and not _ask_about_agreed(agreed, repricing.terms.label)
    keeps_altered = bool(altered) and not _ask_about_altered(altered, repricing.terms.label)

    kept_changes = {*(agreed if keeps_agreed else ()), *(altered if keeps_altered else ())}

    lasting_discounts = {
        id_: discount for id_, discount in load_discounts(unit.session).items() if discount.year is None
    }
    replays: dict[int, AgreedReplay] = {}
    kept = []
    for change in dict.fromkeys((*agreed, *altered)):
        is_kept = change in kept_changes
        if not is_kept:
            repricing.approve(change.party_ids)

        for state in states[change]:
            days = _list_typed_days(state, at_first=True) if keeps_agreed else []
            days += _list_typed_days(state, at_first=False) if keeps_altered else []
            try:
                replay = AgreedReplay(
                    state,
                    _load_stages(unit, repricing, state),
                    former,
                    repricing.prices,
                    typed_on=max(days, default=None),
                    orders=list_orders(state) if keeps_agreed else (),
                    keeps_list=keeps_agreed and _is_listed(state),
                    lasting_discounts=lasting_discounts,
                )
            except UserError:
                replay = None  # a rate that it had has no price in one of the two lists

            if replay is not None and len(states[change]) == 1 and (is_kept or replay.offset):
                replays[state.due.id] = replay
            if replay is not None and replay.change and state.due.id in replays:
                _keep_agreed_part(repricing, state, replay)
            elif is_kept or state.due.id in replays:
                _keep_amount(repricing, state)
                kept.append(change)

    if kept:
        unit.notices.append(format_kept_amounts(list(dict.fromkeys(kept)), repricing.terms.label))
    return replays


def complete_replay(unit: WriteUnit, state: DueState, replay: AgreedReplay) -> None:
    """Correct what a repriced due asked before its last change, and what it keeps for stopped activities."""
    backdate_agreed_changes(unit, state, replay.changes)
    for key, change in replay.stopped_changes.items():
        if change:
            add_share_by_hand(unit, state.due.id, key, change)


def _is_listed(state: DueState) -> bool:
    return any(member.surcharge for member in state.enrollees)


def _list_typed_days(state: DueState, *, at_first: bool) -> list[date]:
    """List the days on which a due's total was typed: with the enrolment, or else afterwards."""
    days = map(state.find_typed_day, state.list_typed_lines())
    return [day for day in days if (day <= state.first_on) == at_first]


def _load_stages(unit: WriteUnit, repricing: Repricing, state: DueState) -> list[DueStage]:
    members = [repricing.get_original(member.party_id) for member in state.enrollees]
    relatives = [repricing.get_original(member.party_id) for member in repricing.list_relatives(state)]
    return load_due_stages(unit.session, repricing.terms.year, members, relatives)


def _keep_agreed_part(repricing: Repricing, state: DueState, replay: AgreedReplay) -> None:
    """Let a due follow the new prices only for what is not agreed."""
    members = [replay.refit(repricing.members[member.party_id]) for member in state.enrollees]
    if replay.fitted:
        price = state.price + replay.change + replay.offset
        members = fit_to_amount(members, price, repricing.compute_price, repricing.prices.currency)
    for member in members:
        repricing.edit(member)
    repricing.limit_change(state, replay.change)


def _keep_amount(repricing: Repricing, state: DueState) -> None:
    """Keep a due's total. If it differed from the former prices, that difference is measured against the new ones."""
    if state.is_set_by_hand:
        repricing.set_total(state.due.party_id, state.total)
    elif any(member.discount or member.surcharge for member in state.enrollees):
        members = [repricing.members[member.party_id] for member in state.enrollees]
        for member in fit_to_amount(members, state.price, repricing.compute_price, repricing.prices.currency):
            repricing.edit(replace(member, is_family_reduction_fixed=True))
    else:
        for member in state.enrollees:
            repricing.revert(member.party_id)


@screen_language()
def _ask_about_agreed(changes: Sequence[DuesChange], season: str) -> bool:
    heading = ngettext(
        "The amount of this {season} due was typed, imported or ordered online. It would change:",
        "The amounts of these {season} dues were typed, imported or ordered online. They would change:",
        len(changes),
        season=season,
    )
    return _ask_to_follow(_("Change these special amounts too?"), format_change_list(heading, changes))


@screen_language()
def _ask_about_altered(changes: Sequence[DuesChange], season: str) -> bool:
    heading = ngettext(
        "The amount of this {season} due was changed by hand after the enrolment. It would change:",
        "The amounts of these {season} dues were changed by hand after the enrolment. They would change:",
        len(changes),
        season=season,
    )
    return _ask_to_follow(_("Change these corrected amounts too?"), format_change_list(heading, changes))


def _ask_to_follow(title: str, text: str) -> bool:
    question = ActionQuestion(title=title, text=text, proposed=_("Keep their amounts"), alternative=_("Change them"))
    return chooses_alternative(question)
