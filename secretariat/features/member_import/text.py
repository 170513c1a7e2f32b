"""Format the totals of an imported list, and the question on the dues that it lowers."""

from collections.abc import Sequence
from decimal import Decimal
from functools import partial

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.rows import ImportReport, LoweredDue


def format_import_totals(report: ImportReport) -> str:
    """Format a sentence such as « 50 adhérents · 15 372,50 € demandés · 11 302,50 € reçus »."""
    members = ngettext("{count} member", "{count} members", report.member_count)
    if report.former_count:
        former = ngettext("{count} former member", "{count} former members", report.former_count)
        members = join_details(members, former)

    totals = report.totals
    if totals is None or totals.is_empty:
        return members

    money = _(
        "{asked} requested · {received} received",
        asked=format_money(totals.asked, totals.currency),
        received=format_money(totals.received, totals.currency),
    )
    if totals.held:
        held = _("{amount} in cheques to deposit", amount=format_money(totals.held, totals.currency))
        return join_details(members, money, held)
    return join_details(members, money)


def format_totals_detail(report: ImportReport) -> str:
    """Name the season of the totals, the amounts that they leave out and the late dues; empty if there are no dues."""
    totals = report.totals
    if totals is None or totals.is_empty:
        return ""

    format_amount = partial(format_money, currency=totals.currency)
    parts = [_("Dues {year}", year=totals.season)]
    if totals.settled:
        parts.append(_("Settled before the import: {amount}", amount=format_amount(totals.settled)))
    if totals.credit:
        parts.append(_("Unused credit: {amount}", amount=format_amount(totals.credit)))
    if (totals.season_asked, totals.season_received) != (totals.asked, totals.received):
        parts.append(
            _(
                "With your other members: {asked} requested, {received} received",
                asked=format_amount(totals.season_asked),
                received=format_amount(totals.season_received),
            )
        )
    if totals.late_count and not report.debts:  # otherwise the preview asks who still owes
        parts.append(
            ngettext(
                "{count} due will show as late. To defer it, right-click its line in “Dues”: “Pay in instalments”.",
                "{count} dues will show as late. To defer one, right-click a line in “Dues”: “Pay in instalments”.",
                totals.late_count,
            )
        )
    return join_details(*parts)


def format_protected_question(changes: Sequence[str]) -> str:
    """Ask whether dues that were requested or paid follow a list. ``changes`` has a phrase for each."""
    return ngettext(
        "{count} due that was requested or paid would change ({first}). This season or from the next?",
        "{count} dues that were requested or paid would change ({first}, etc.). This season or from the next?",
        len(changes),
        first=changes[0],
    )


def format_lowering_question(dues: Sequence[LoweredDue], currency: str) -> str:
    """Ask whether existing dues are lowered, with the total and the first of them."""
    return ngettext(
        "This list lowers {count} due by {amount} ({first}). Should it be lowered?",
        "This list lowers {count} dues by {amount} in all ({first}, etc.). Should they be lowered?",
        len(dues),
        amount=format_money(sum((due.amount for due in dues), Decimal(0)), currency),
        first=dues[0].text,
    )


def format_list_kind(kind: ListKind, season: str) -> str:
    """Return what a file holds, in words. ``season`` is the label of its season, if the association has any."""
    if kind is ListKind.CONTACTS:
        return _("Contact details")
    if kind is ListKind.PAYMENTS:
        return _("Payments for {season}", season=season) if season else _("Payments")
    return _("Enrolments for {season}", season=season) if season else _("Enrolments")
