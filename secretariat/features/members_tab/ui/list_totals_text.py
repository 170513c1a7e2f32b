"""Format the counts and totals of the member list."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.member_kind import MemberKind
from secretariat.features.dues.rows.season_list import SeasonTotals
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.member_filter_fields import ALL, CANDIDATES, get_member_group
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui import cell_values
from secretariat.features.members_tab.ui.filter_definitions import build_state_predicate


def format_visible_member_count(rows: Sequence[MemberRow], visible_rows: Sequence[MemberRow]) -> str:
    """Format the number of visible members, followed by « of N » if it differs from the total."""
    if visible_rows and all(row.has_left for row in visible_rows):  # they are no part of the total
        return ngettext("{count} former member", "{count} former members", len(visible_rows))

    is_counted = build_state_predicate(ALL)
    total = sum(1 for row in rows if is_counted(row))
    if len(visible_rows) == total:
        return _format_member_counts(visible_rows)
    return _(
        "{members} of {total}",
        members=_format_member_counts(visible_rows),
        total=locale_formatting.format_number(total),
    )


def _format_member_counts(rows: Sequence[MemberRow]) -> str:
    """Count members, candidates and prospects separately, as in « 184 adhérents et 4 candidats »."""
    candidates = sum(1 for row in rows if get_member_group(row) == CANDIDATES)
    prospects = sum(1 for row in rows if row.state is State.PROSPECT)
    waiting = sum(1 for row in rows if row.state is State.WAITING)
    members = len(rows) - candidates - prospects - waiting

    parts = []
    if members or not rows:
        parts.append(cell_values.format_member_count(members))
    if candidates:
        parts.append(ngettext("{count} candidate", "{count} candidates", candidates))
    if prospects:
        parts.append(ngettext("{count} prospect", "{count} prospects", prospects))
    if waiting:
        parts.append(ngettext("{count} person waiting", "{count} people waiting", waiting))

    *first, last = parts
    return _("{members} and {candidates}", members=", ".join(first), candidates=last) if first else last


def _format_job_total(rows: Sequence[MemberRow]) -> str:
    return cell_values.format_job_count(
        sum(row.headcount or 0 for row in rows if row.state in (State.ACTIVE, State.SUSPENDED))
    )


def format_print_summary(rows: Sequence[MemberRow], member_kind: MemberKind = MemberKind.BOTH) -> tuple[str, ...]:
    """Return the subtitle lines of a printed list: the number of members and the jobs they represent."""
    if not member_kind.has_organisations:
        return (_format_member_counts(rows),)
    return (f"{_format_member_counts(rows)} · {_format_job_total(rows)}",)


def format_member_totals(
    rows: Sequence[MemberRow], totals: SeasonTotals | None, member_kind: MemberKind, owed_by_former: Decimal = ZERO
) -> tuple[str, ...]:
    """Return texts for the jobs of the rows and for the season's totals, with earlier debts and renewals apart.

    ``owed_by_former`` is the part of what is owed that comes from former members, who are not among the rows.
    """
    parts = [_format_job_total(rows)] if member_kind.has_organisations else []
    if totals is None:
        return tuple(parts)

    owed = N_("{amount} owed, including {former} by former members") if owed_by_former else N_("{amount} owed")
    former = locale_formatting.format_money(owed_by_former, totals.currency)
    amounts = (
        (N_("{amount} requested"), totals.asked if member_kind.has_organisations else None),
        (owed, totals.owed),
        (N_("{amount} of earlier debts"), totals.earlier),
        (N_("{amount} to renew"), totals.expected.amount),
    )
    for message, amount in amounts:
        if amount:
            parts.append(_(message, amount=locale_formatting.format_money(amount, totals.currency), former=former))
    return tuple(parts)
