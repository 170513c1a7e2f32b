"""Format a member's status, dues and town for display, and provide their sort keys."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import NamedTuple

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.postcode_lookup import departement_name
from secretariat.core.tones import ForegroundColour, Tone
from secretariat.features.members.rules.members import STATE_LABELS, ContactRoleKind, State
from secretariat.features.members_tab.member_display_status import STATUS_LABELS, MemberStatus
from secretariat.features.members_tab.rows import MemberRow

_SORTED_NUMBER_WIDTH = 16


class StatusStyle(NamedTuple):
    """Hold how the pill of a status is shown."""

    tone: Tone
    sign: str


STATUS_STYLES: Mapping[MemberStatus, StatusStyle] = {
    MemberStatus.UP_TO_DATE: StatusStyle("ok", "done"),
    MemberStatus.CHEQUES_HELD: StatusStyle("info", "done"),
    MemberStatus.PARTLY: StatusStyle("warn", "part"),
    MemberStatus.DUE: StatusStyle("info", "wait"),
    MemberStatus.LATE: StatusStyle("bad", "act"),
    MemberStatus.NOT_CALLED: StatusStyle("neutral", "none"),
    MemberStatus.TO_RENEW: StatusStyle("neutral", "wait"),
    MemberStatus.NEXT_SEASON: StatusStyle("neutral", "none"),
    MemberStatus.EXEMPT: StatusStyle("neutral", "none"),
    MemberStatus.PROSPECT: StatusStyle("plum", "wait"),
    MemberStatus.CANDIDATE: StatusStyle("plum", "wait"),
    MemberStatus.WAITING: StatusStyle("plum", "wait"),
    MemberStatus.SUSPENDED: StatusStyle("warn", "act"),
    MemberStatus.RESIGNED: StatusStyle("neutral", "none"),
    MemberStatus.STRUCK_OFF: StatusStyle("neutral", "none"),
    MemberStatus.EXCLUDED: StatusStyle("neutral", "none"),
    MemberStatus.DISSOLVED: StatusStyle("neutral", "none"),
    MemberStatus.DECEASED: StatusStyle("neutral", "none"),
}


class DuesCellStyle(NamedTuple):
    """Hold how a member's cell in the dues column is shown. The template is not translated yet."""

    template: str
    icon: str
    tone: ForegroundColour


_EMPTY = DuesCellStyle("", "", "text")
_PAID = DuesCellStyle("{amount}", "checkcircle", "text")
_SETTLED = DuesCellStyle(N_("already settled"), "checkcircle", "text")
_DUES: Mapping[MemberStatus, DuesCellStyle] = {
    MemberStatus.CHEQUES_HELD: DuesCellStyle(N_("deferred cheques"), "clock", "text2"),
    MemberStatus.PARTLY: DuesCellStyle(N_("{amount} left"), "clock", "warn"),
    MemberStatus.DUE: DuesCellStyle(N_("{amount} to come"), "clock", "info"),
    MemberStatus.LATE: DuesCellStyle(N_("{amount} left"), "alert", "bad"),
    MemberStatus.NOT_CALLED: DuesCellStyle(N_("not requested"), "clock", "text2"),
    MemberStatus.TO_RENEW: DuesCellStyle(N_("{amount} expected"), "clock", "text2"),
    MemberStatus.NEXT_SEASON: DuesCellStyle(N_("nothing to pay"), "minus", "text2"),
    MemberStatus.EXEMPT: DuesCellStyle(N_("nothing to pay"), "checkcircle", "text2"),
    MemberStatus.PROSPECT: DuesCellStyle(N_("has not asked to join"), "minus", "text2"),
    MemberStatus.CANDIDATE: DuesCellStyle(N_("after the board’s decision"), "clock", "text2"),
    MemberStatus.WAITING: DuesCellStyle(N_("nothing to pay"), "minus", "text2"),
}
# The column is titled with the running year, so these name their own year and give no amount.
_COMING_DUES: Mapping[MemberStatus, DuesCellStyle] = {
    MemberStatus.NOT_CALLED: DuesCellStyle(N_("paid for {year}"), "checkcircle", "text"),
    MemberStatus.DUE: DuesCellStyle(N_("to pay for {year}"), "clock", "info"),
    MemberStatus.PARTLY: DuesCellStyle(N_("to pay for {year}"), "clock", "warn"),
    MemberStatus.LATE: DuesCellStyle(N_("to pay for {year}"), "alert", "bad"),
}

ROLE_TONES: Mapping[ContactRoleKind, Tone] = {
    ContactRoleKind.REPRESENTATIVE: "accent",
    ContactRoleKind.ALTERNATE: "info",
    ContactRoleKind.INVOICING: "neutral",
    ContactRoleKind.CONVOCATIONS: "neutral",
    ContactRoleKind.COMMUNICATION: "neutral",
}


def format_member_status(status: MemberStatus) -> str:
    return _(STATUS_LABELS[status])


def format_status_cell(status: MemberStatus) -> str:
    """Format the status column, leaving it to the dues column to say that no dues were called."""
    return _(STATE_LABELS[State.ACTIVE]) if status is MemberStatus.NOT_CALLED else format_member_status(status)


def _shows_coming_year(row: MemberRow) -> bool:
    return bool(row.coming_year) and row.status in _COMING_DUES


def get_dues_cell_style(row: MemberRow) -> DuesCellStyle:
    """Return the style of a member's cell in the dues column."""
    if _shows_coming_year(row):
        return _COMING_DUES[row.status]
    if row.status in _DUES:
        return _DUES[row.status]
    if row.balance > 0:
        return _DUES[MemberStatus.LATE]
    if row.status is MemberStatus.UP_TO_DATE:
        return _PAID if row.called else _SETTLED
    return _EMPTY


def format_dues_cell(row: MemberRow, currency: str) -> str:
    """Format the amount that a member still owes, or the amount called once it is paid.

    The column is titled with one year, so an amount that includes other years is marked as a total.
    """
    if _shows_coming_year(row):
        return _(_COMING_DUES[row.status].template, year=row.coming_year)
    if row.status is MemberStatus.TO_RENEW:
        return _(_DUES[row.status].template, amount=locale_formatting.format_money(row.renewal, currency))

    if row.owes_other_years and row.status is not MemberStatus.DUE:
        return _("{amount} in total", amount=locale_formatting.format_money(row.balance, currency))

    style = get_dues_cell_style(row)
    if style is _EMPTY:
        return ""
    amount = row.called if style is _PAID else row.balance
    return _(style.template, amount=locale_formatting.format_money(amount, currency))


def dues_sort_key(row: MemberRow) -> tuple[Decimal, Decimal]:
    """Return a key that sorts members by amount owed, then by amount called."""
    return row.balance, row.called


def format_city(row: MemberRow) -> str:
    """Format a member's town with its département code, as in « Clairvent (63) »."""
    if row.city and row.departement:
        return f"{row.city}{locale_formatting.NO_BREAK}({row.departement})"
    return row.city or row.departement


def member_number_sort_key(row: MemberRow) -> str | None:
    """Return a key that sorts numeric member numbers by value, then other numbers, then missing ones."""
    number = row.number
    if number.isdecimal():
        return number.zfill(_SORTED_NUMBER_WIDTH)
    if number:
        return f"~{number}"  # the tilde sorts after the digits
    return None


def format_departement(code: str) -> str:
    """Return the name of a département, such as « Puy-de-Dôme ». A New Caledonian province is unchanged."""
    return departement_name(code)


def format_job_count(count: int) -> str:
    """Format a number of jobs, as in « 2 891 emplois représentés »."""
    return ngettext(
        "{count} job represented", "{count} jobs represented", count, shown=locale_formatting.format_number(count)
    )


def format_member_count(count: int) -> str:
    """Format a number of members, as in « 184 adhérents »."""
    return ngettext("{count} member", "{count} members", count, shown=locale_formatting.format_number(count))


def format_employee_count(count: int) -> str:
    """Format a number of employees, as in « 22 salariés »."""
    return ngettext("{count} employee", "{count} employees", count, shown=locale_formatting.format_number(count))
