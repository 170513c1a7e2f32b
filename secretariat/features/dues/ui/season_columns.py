"""Define the columns and filters of the list of dues. Where dues are called, it also follows each call."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from functools import partial
from operator import attrgetter
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import (
    format_list,
    format_short_date,
    format_short_day_month,
    format_short_money,
    join_details,
)
from secretariat.core.tones import Tone
from secretariat.features.dues.rows.dues import DueRow, format_due_status
from secretariat.features.dues.rows.season_list import SeasonMemberRow
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.dues.text.enrolment_phrases import format_family_reduction
from secretariat.features.dues.ui.column_context import DuesColumnContext, format_nonzero_amount
from secretariat.features.members.text import format_discount
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.filtered_list_card import Filter
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column

UNPAID = "open"
TO_RENEW = "to_renew"
EARLIER = "earlier"


class _BadgeStyle(NamedTuple):
    tone: Tone
    sign: str

    def build_pill(self, text: str) -> PillSpec:
        return PillSpec(text=text, tone=self.tone, sign=self.sign)


_DUE_STYLES = {
    DuesStatus.UP_TO_DATE: _BadgeStyle("ok", "done"),
    DuesStatus.CHEQUES_HELD: _BadgeStyle("info", "done"),
    DuesStatus.PARTLY: _BadgeStyle("warn", "part"),
    DuesStatus.DUE: _BadgeStyle("info", "wait"),
    DuesStatus.LATE: _BadgeStyle("bad", "act"),
    DuesStatus.EXEMPT: _BadgeStyle("neutral", "none"),
}


def build_season_filters(*, has_calls: bool) -> list[tuple[str, str, Filter]]:
    """Build the (key, label, predicate) of the list's filters."""

    def is_listed(member: SeasonMemberRow) -> bool:
        if not member.has_left or member.is_enrolled or member.asked:
            return True
        # Where dues are called, former members' earlier debts are followed in « À encaisser ».
        return member.owed_earlier > 0 and not has_calls

    filters: list[tuple[str, str, Filter]] = [
        ("all", pgettext("debts", "All"), is_listed),
        (UNPAID, _("Not paid"), lambda member: member.owed > 0),
        ("cheques_held", _("Deferred cheques"), lambda member: member.is_covered_by_cheques),
    ]

    if has_calls:
        filters += [
            ("late", pgettext("dues", "Late"), lambda member: member.is_late),
            ("partly", _("Paid in part"), lambda member: member.owed > 0 and member.has_paid),
            (
                "paid",
                pgettext("dues", "Paid"),
                lambda member: member.is_enrolled and member.owed <= 0 and not member.is_covered_by_cheques,
            ),
            ("promised", pgettext("dues", "Promised"), lambda member: member.owed > 0 and bool(member.due.promised_on)),
            ("disputed", pgettext("dues", "Disputed"), lambda member: member.owed > 0 and member.due.is_disputed),
        ]

    return [
        *filters,
        (TO_RENEW, _("To renew"), lambda member: member.is_to_renew and not member.is_new),
        (EARLIER, _("Earlier debts"), lambda member: member.owed_earlier > 0),
        ("cancelled", pgettext("dues", "Cancelled ones"), lambda member: member.is_cancelled),
    ]


def build_season_columns(context: DuesColumnContext, *, has_calls: bool, has_invoices: bool) -> list[TableColumn]:
    """Build the list's columns. Those of expected renewals and earlier debts start hidden."""

    def build_amount_column(key: str, title: str, width: int = 88) -> TableColumn:
        get_amount = attrgetter(key)
        return TableColumn(
            key=key,
            title=lambda: title,
            text=lambda member: format_nonzero_amount(get_amount(member), context.currency),
            value=get_amount,
            width=width,
            kind="amount",
        )

    get_status = partial(_get_status, has_calls=has_calls)
    format_remarks = partial(_format_remarks, context=context, has_calls=has_calls)
    call_columns = _build_call_columns(has_invoices=has_invoices) if has_calls else []
    return [
        checkbox_column(),
        TableColumn(
            key="name",
            title=lambda: _("Member"),
            sort=attrgetter("sort_key"),
            kind="strong",
            width=184,
            min_width=150,
            stretch=1,
        ),
        *call_columns,
        TableColumn(
            key="rate",
            title=lambda: _("Rate"),
            tip=attrgetter("rate"),
            width=150,
            min_width=80,
            stretch=1,
            is_hidden=has_calls,
        ),
        build_amount_column("asked", pgettext("dues", "Requested")),
        build_amount_column("paid", pgettext("season", "Paid")),
        build_amount_column("balance", pgettext("dues", "Left to pay")),
        TableColumn(
            key="state",
            title=lambda: pgettext("dues", "State"),
            text=lambda member: get_status(member).text,
            tone=lambda member: get_status(member).tone,
            sign=lambda member: get_status(member).sign,
            width=140,
            kind="pill",
        ),
        replace(build_amount_column("expected", pgettext("renewal", "Expected")), is_hidden=True),
        replace(build_amount_column("earlier", _("Earlier debts"), 140), is_hidden=True),
        TableColumn(
            key="remarks",
            title=lambda: _("Follow-up") if has_calls else _("Remarks"),
            text=format_remarks,
            tip=format_remarks,
            width=184 if has_invoices else 160,
            min_width=142 if has_calls else 90,
            stretch=2,
            kind="muted",
        ),
    ]


def _build_call_columns(*, has_invoices: bool) -> list[TableColumn]:
    """Build the columns that show fields of the member's due; they are empty for a member without one."""

    def build(key: str, title: str, width: int, format_due: Callable[[DueRow], str]) -> TableColumn:
        def format_cell(member: SeasonMemberRow) -> str:
            return "" if member.due is None else format_due(member.due)

        return TableColumn(key=key, title=lambda: title, text=format_cell, width=width, kind="muted")

    def get_headcount(member: SeasonMemberRow) -> int | None:
        return None if member.due is None else member.due.headcount

    def get_size(member: SeasonMemberRow) -> int | None:
        return None if member.due is None else member.due.turnover or member.due.headcount

    def get_due_date(member: SeasonMemberRow) -> date | None:
        return None if member.due is None else member.due.due_on

    number = build("number", _("No."), 64, lambda due: due.number)
    reference = build("reference", _("Reference"), 128, lambda due: due.reference)
    bracket = build("bracket", _("Bracket"), 92, lambda due: format_bracket(due.bracket))
    headcount = build("headcount", _("Headcount"), 76, lambda due: "" if due.headcount is None else str(due.headcount))
    due_on = build("due_on", _("Due date"), 94, lambda due: format_short_date(due.due_on))

    columns = [
        replace(number, is_hidden=True),
        replace(reference, min_width=56, max_width=128, stretch=1),
        replace(bracket, sort=get_size, min_width=66, max_width=92, stretch=1),
        replace(headcount, value=get_headcount, align="right", is_hidden=True),
        replace(due_on, value=get_due_date, is_hidden=True),
    ]
    if has_invoices:
        columns.append(replace(build("invoice", _("Invoice"), 128, lambda due: due.invoice), is_hidden=True))
    return columns


def _get_status(member: SeasonMemberRow, *, has_calls: bool) -> PillSpec:
    """Return a member's status badge."""
    if member.is_to_renew and member.is_new:
        return PillSpec(text=pgettext("dues", "Not requested"), tone="info", sign="wait")
    if member.is_to_renew:
        return PillSpec(text=_("To renew"), tone="info", sign="wait")
    if member.due is not None and (has_calls or member.is_cancelled or member.is_covered_by_cheques):
        return _DUE_STYLES[member.due.standing].build_pill(format_due_status(member.due))

    if member.owed and (member.has_paid or member.was_settled):
        return PillSpec(text=_("Paid in part"), tone="warn", sign="part")
    if member.owed:
        return _DUE_STYLES[DuesStatus.LATE if member.is_late else DuesStatus.DUE].build_pill(_("Not paid"))
    if member.has_paid or member.was_settled:
        return PillSpec(text=pgettext("season", "Paid"), tone="ok", sign="done")

    if member.lacks_rate:
        return PillSpec(text=_("No rate"), tone="warn", sign="act")
    if not member.is_enrolled:
        return PillSpec(text=pgettext("season", "Not enrolled"), tone="neutral", sign="none")
    if member.due is None:
        return PillSpec(text=pgettext("rate", "Free"), tone="neutral", sign="none")
    return PillSpec(text=_("Nothing to pay"), tone="neutral", sign="none")


def _format_remarks(member: SeasonMemberRow, *, context: DuesColumnContext, has_calls: bool) -> str:
    remarks = []
    due = member.due
    if due is not None:
        remarks.append(_format_follow_up(due, context.today, has_calls=has_calls))
    if member.was_settled:
        remarks.append(_("Settled before the import"))
    if member.is_lapsed:
        remarks.append(_("Not enrolled the season before"))
    if has_calls and member.is_to_renew:
        remarks.append(_("{amount} expected", amount=format_short_money(member.expected, context.currency)))

    if member.family_reduction:
        remarks.append(format_family_reduction(member.family_reduction, context.currency))
    elif member.discount is not None:
        remarks.append(_("Discount of {size}", size=format_discount(member.discount, context.currency)))
    if member.shared_with:
        remarks.append(_("With {names}", names=format_list(member.shared_with)))
    if member.has_left:
        remarks.append(_("Has left the association"))

    if due is not None and due.held and due.kept_until is not None:
        remarks.append(_("Cheque for {day}", day=format_short_day_month(due.kept_until, context.today)))
    if member.credit:
        remarks.append(_("Credit of {amount}", amount=format_short_money(member.credit, context.currency)))
    return join_details(*remarks)


def _format_follow_up(due: DueRow, today: date, *, has_calls: bool) -> str:
    """Format the latest event of a due, such as « Promesse · 30 juin » or « Appel · 4 janv. »."""
    if due.is_cancelled:
        return due.reason
    if due.balance > 0:
        if due.is_disputed:
            return _("Disputed")
        if due.promised_on is not None:
            return _("Promise · {day}", day=format_short_day_month(due.promised_on, today))
        if due.reminded_on is not None and due.reminded_on >= (due.last_paid_on or date.min):
            return _("Reminder · {day}", day=format_short_day_month(due.reminded_on, today))

    if not has_calls:
        return ""
    if due.last_paid_on is not None:
        return _("Received · {day}", day=format_short_day_month(due.last_paid_on, today))
    if due.invoice_sent_on is not None:
        return _("Invoice sent · {day}", day=format_short_day_month(due.invoice_sent_on, today))
    if due.invoice:
        return _("Invoice issued")
    if due.last_sent_on is None:
        return _("Calculated · {day}", day=format_short_day_month(due.called_on, today))
    return _("Request · {day}", day=format_short_day_month(due.last_sent_on, today))
