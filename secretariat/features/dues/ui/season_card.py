"""Show a season's totals above the list of dues, with the buttons that act on the whole season."""

from __future__ import annotations

from PySide6.QtCore import Qt

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_money, join_details
from secretariat.core.roles import Permission
from secretariat.features.dues.dues_figure import format_with_lapsed
from secretariat.features.dues.rows.campaigns import CampaignRow
from secretariat.features.dues.rows.season_list import SeasonList, SeasonTotals
from secretariat.ui.widgets.basic_controls import Pill, button, column, icon_button, label, row
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.page_header import PageHeader


class SeasonCard(CardPanel):
    """Show the figures of a season, and put its name and usual buttons in ``header``; the owner connects them."""

    def __init__(self, header: PageHeader, *, has_calls: bool) -> None:
        super().__init__(margins=(16, 10, 16, 10), spacing=6)
        self._has_calls = has_calls

        self.title = header.title
        self.closed = Pill(pgettext("campaign", "Closed"))
        self.seasons = button(_("Another year") if has_calls else _("Another season"), "quiet", icon="down")
        self.new_season = button(_("New season…"), icon="plus", needs=Permission.MONEY)
        self.call = button(_("Request the dues"), icon="send", needs=Permission.MONEY)
        self.missing = button("", icon="people", needs=Permission.MONEY)
        self.renewal_letter = button(_("Invite to renew"), icon="mail", needs=Permission.MONEY)
        self.send_calls = button(_("Send the requests"), icon="mail", needs=Permission.MONEY)
        self.remind = button(pgettext("dues", "Remind"), icon="send", needs=Permission.MONEY)
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        self.ask_headcounts = button(_("Ask for the headcounts"), "link", compact=True, needs=Permission.MONEY)

        self.asked = CardFigure(pgettext("dues", "Requested"), "neutral_fill")
        self.received = CardFigure(pgettext("dues", "Received"), "ok_fill")
        self.owed = CardFigure(_("Still to pay"), "info_fill" if has_calls else "bad_fill")
        self.late = CardFigure(_("Of which late"), "bad_fill")
        scope = _("“Received” counts what was paid for these dues on any date, without gifts or deferred cheques.")
        self.scope = label(scope, "small", wrap=True)
        self.apart = label("", "small", wrap=True)
        self._figures = (self.asked, self.received, self.owed, self.late)

        actions = (self.new_season, self.call, self.missing, self.renewal_letter, self.send_calls, self.remind)
        header.add_filters(self.closed, self.seasons)
        header.add_actions(self.more, self.new_season, self.call)
        header.add_main_action(self.send_calls, self.remind)
        link = (self.ask_headcounts, Qt.AlignmentFlag.AlignVCenter)
        self.add(row(*self._figures, None, self.renewal_letter, link, spacing=32))
        self.add(row((column(self.scope, self.apart, spacing=2), 1), self.missing))

        self.late.setVisible(has_calls)
        for widget in (self.closed, self.seasons, self.ask_headcounts, self.apart, *actions):
            widget.hide()

    def show_season(self, season: SeasonList) -> None:
        call = season.call
        self.title.setText(_("Dues {year}", year=season.label))
        self.closed.setVisible(call is not None and not call.is_open)
        self.seasons.setVisible(len(season.labels) > 1)

        self.new_season.setVisible(season.is_new_season_offered and not self._has_calls)
        self.call.setVisible(self._has_calls and call is None)
        self.missing.setText(ngettext("Request {count} more due", "Request {count} more dues", season.uncalled_count))
        self.missing.setVisible(season.uncalled_count > 0)
        self.renewal_letter.setVisible(season.totals.expected.count > 0 and not self._has_calls)

        is_unsent = call is not None and call.is_open and call.sent_on is None and season.on <= call.due_on
        self.send_calls.setVisible(is_unsent)
        self.remind.setVisible(not is_unsent and any(member.can_be_reminded for member in season.rows))

        self.ask_headcounts.setVisible(any(member.due and member.due.bracket for member in season.rows))
        is_by_turnover = any(member.due and member.due.turnover is not None for member in season.rows)
        self.ask_headcounts.setText(_("Ask for the turnovers") if is_by_turnover else _("Ask for the headcounts"))
        self._show_figures(season)

    def set_compact(self, is_compact: bool) -> None:
        """Move the counts to tooltips, to leave space for the list in a short window."""
        for figure in self._figures:
            figure.set_compact(is_compact)

    def _show_figures(self, season: SeasonList) -> None:
        totals = season.totals
        counts = season.counts

        self.asked.show_amount(
            format_money(totals.asked, totals.currency),
            ngettext("{count} member enrolled", "{count} members enrolled", counts.enrolled),
        )
        self.received.show_amount(
            format_money(totals.received, totals.currency),
            ngettext("{count} member has paid", "{count} members have paid", counts.paid),
        )
        self.owed.show_amount(
            format_money(totals.owed, totals.currency), ngettext("{count} member", "{count} members", counts.owing)
        )

        late = totals.figures.late
        self.late.show_amount(
            format_money(late.amount, totals.currency),
            ngettext("{count} due", "{count} dues", late.count),
            tone="bad" if late.count else "",
        )

        text = join_details(*_list_call_dates(season.call), *_list_amounts_apart(totals))
        self.apart.setText(text)
        self.apart.setVisible(bool(text))


def _list_amounts_apart(totals: SeasonTotals) -> list[str]:
    amounts = (
        (_("Deferred cheques: {amount}"), totals.figures.held),
        (_("Settled before the import: {amount}"), totals.settled),
        (format_with_lapsed(_("Expected from renewals: {amount}"), totals), totals.expected.amount),
        (_("Earlier debts: {amount}"), totals.earlier),
        (_("Received in advance: {amount}"), totals.advances),
        (_("Unused credit: {amount}"), totals.credit),
    )
    return [text.format(amount=format_money(amount, totals.currency)) for text, amount in amounts if amount]


def _list_call_dates(call: CampaignRow | None) -> list[str]:
    if call is None:
        return []
    parts = [
        _("Requested on {day}", day=format_date(call.called_on)),
        _("due on {due_on}", due_on=format_date(call.due_on)),
    ]
    if call.closed_on is not None:
        parts.append(_("closed on {day}", day=format_date(call.closed_on)))
    return parts
