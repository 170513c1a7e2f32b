"""Find the signs of a takeover in the electoral roll."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from fractions import Fraction

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, Reason
from secretariat.features.association.rules import (
    Statutes,
)
from secretariat.features.meetings.rules.electoral_roll import RollEntry

_RECENT_MONTHS = 3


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

    since = add_months(held_on, -_RECENT_MONTHS)
    recent = sum(joined.get(party_id, date.min) > since for party_id in voters)
    if _reaches_share(recent, len(voters), statutes.admissions_watch):
        message = N_("Voters who joined since {date}: {count} of {total}. Look at how they were admitted.")
        warnings.append((message, {"date": since.strftime("%d/%m/%Y"), "count": recent, "total": len(voters)}))

    if undecided := sum(entry.awaits_admission for entry in entries):
        message = N_("Members whom the board has not admitted yet: {count}. They do not vote.")
        warnings.append((message, {"count": undecided}))

    names = {entry.party_id: entry.representative or entry.name for entry in entries}
    return (*warnings, *_list_proxy_warnings(voters, names, proxies, statutes))


def _list_proxy_warnings(
    voters: Mapping[int, RollEntry], names: Mapping[int, str], proxies: Mapping[int, int], statutes: Statutes
) -> list[Reason]:
    """Warn about each holder whose proxies make up too large a share of the votes, the largest first."""
    total = sum(entry.votes for entry in voters.values())
    votes_by_holder: dict[int, list[int]] = {}
    for giver, holder in proxies.items():
        if giver in voters and giver != holder:
            votes_by_holder.setdefault(holder, []).append(voters[giver].votes)

    warnings: list[Reason] = []
    for holder in sorted(votes_by_holder, key=lambda holder: (-sum(votes_by_holder[holder]), holder)):
        votes = votes_by_holder[holder]
        is_watched = len(votes) > 1 or statutes.specifies("proxies_watch")
        if holder in names and is_watched and _reaches_share(sum(votes), total, statutes.proxies_watch):
            message = N_("Proxies in the hands of {name}: {count}, that is {votes} of {total} votes.")
            warnings.append(
                (message, {"name": names[holder], "count": len(votes), "votes": sum(votes), "total": total})
            )
    return warnings


def _reaches_share(part: int, whole: int, share: Fraction | None) -> bool:
    return share is not None and part > 0 and part * share.denominator >= share.numerator * whole
