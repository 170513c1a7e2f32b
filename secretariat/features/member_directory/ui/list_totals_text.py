"""Format the counts and totals of the member list."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from decimal import Decimal

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.member_kind import MemberKind
from secretariat.features.member_directory.member_filter_evaluation import ALL, CANDIDATES, get_member_group
from secretariat.features.member_directory.rows import MemberRow
from secretariat.features.member_directory.ui import formatters_and_sort_keys
from secretariat.features.member_directory.ui.filter_definitions import build_state_predicate
from secretariat.features.members.rules import State


def format_visible_member_count(rows: Sequence[MemberRow], visible_rows: Sequence[MemberRow]) -> str:
    """Format the number of visible members, followed by « of N » if it differs from the total."""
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
    members = len(rows) - candidates - prospects
    *first, last = filter(
        None,
        (
            formatters_and_sort_keys.format_member_count(members) if members or not rows else "",
            ngettext("{count} candidate", "{count} candidates", candidates) if candidates else "",
            ngettext("{count} prospect", "{count} prospects", prospects) if prospects else "",
        ),
    )
    return _("{members} and {candidates}", members=", ".join(first), candidates=last) if first else last


def _format_job_total(rows: Sequence[MemberRow]) -> str:
    return formatters_and_sort_keys.format_job_count(
        sum(row.headcount or 0 for row in rows if row.state in (State.ACTIVE, State.SUSPENDED))
    )


def format_print_summary(rows: Sequence[MemberRow], member_kind: MemberKind = MemberKind.BOTH) -> tuple[str, ...]:
    """Return the subtitle lines of a printed list: the number of members and the jobs they represent."""
    if not member_kind.has_organisations:
        return (_format_member_counts(rows),)
    return (f"{_format_member_counts(rows)} · {_format_job_total(rows)}",)


def format_member_totals(
    rows: Sequence[MemberRow], currency: str, member_kind: MemberKind = MemberKind.BOTH, *, with_dues: bool = True
) -> tuple[str, ...]:
    """Return texts for the total jobs, dues called and amount owed of the rows; for persons, only the last."""
    parts = [_format_job_total(rows)] if member_kind.has_organisations else []
    if with_dues:
        called = sum((row.called for row in rows), Decimal(0))
        owed = sum((row.balance for row in rows), Decimal(0))
        for due, member_count in Counter(due for row in rows for due in row.shared_dues).items():
            called -= due.called * (member_count - 1)  # a household owes its dues once
            owed -= due.balance * (member_count - 1)
        if member_kind.has_organisations:
            parts.append(_("{amount} requested", amount=locale_formatting.format_money(called, currency)))
        if owed:
            message = N_("{amount} owed in total") if any(row.owes_other_years for row in rows) else N_("{amount} owed")
            parts.append(_(message, amount=locale_formatting.format_money(owed, currency)))
    return tuple(parts)
