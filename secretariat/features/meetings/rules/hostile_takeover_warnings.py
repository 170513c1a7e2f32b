"""Detect signs of a takeover: many new voters, concentrated proxies, undecided admissions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import N_
from secretariat.features.association.rules import Statutes
from secretariat.features.meetings.rules import Reason, RollEntry

RECENT_MONTHS = 3


def find_takeover_warnings(
    roll: Iterable[RollEntry],
    statutes: Statutes,
    *,
    held_on: date,
    joined: Mapping[int, date],
    proxies: Mapping[int, int],
) -> tuple[Reason, ...]:
    """Return non-blocking warnings about new voters, undecided admissions and concentrated proxies.

    The thresholds come from the statutes. ``joined`` maps party ids to join dates, ``proxies`` giver ids to holder ids.
    """
    entries = tuple(roll)
    voters = {entry.party_id: entry for entry in entries if entry.may_vote}
    warnings: list[Reason] = []
    since = add_months(held_on, -RECENT_MONTHS)
    recent = sum(joined.get(party_id, date.min) > since for party_id in voters)
    if _reaches_share(recent, len(voters), statutes.admissions_watch):
        warnings.append(
            (
                N_("Voters who joined since {date}: {count} of {total}. Look at how they were admitted."),
                {"date": since.strftime("%d/%m/%Y"), "count": recent, "total": len(voters)},
            )
        )
    undecided = sum(entry.awaits_admission for entry in entries)
    if undecided:
        warnings.append(
            (N_("Members whom the board has not admitted yet: {count}. They do not vote."), {"count": undecided})
        )
    total = sum(entry.votes for entry in voters.values())
    names = {entry.party_id: entry.representative or entry.name for entry in entries}
    votes_by_holder: dict[int, list[int]] = {}
    for giver, holder in proxies.items():
        if giver in voters and giver != holder:
            votes_by_holder.setdefault(holder, []).append(voters[giver].votes)
    for holder, votes in sorted(votes_by_holder.items(), key=lambda item: (-sum(item[1]), item[0])):
        is_gathering = len(votes) > 1 or statutes.specifies("proxies_watch")
        if holder in names and is_gathering and _reaches_share(sum(votes), total, statutes.proxies_watch):
            warnings.append(
                (
                    N_("Proxies in the hands of {name}: {count}, that is {votes} of {total} votes."),
                    {"name": names[holder], "count": len(votes), "votes": sum(votes), "total": total},
                )
            )
    return tuple(warnings)


def _reaches_share(part: int, whole: int, share: Fraction | None) -> bool:
    return share is not None and part > 0 and part * share.denominator >= share.numerator * whole
