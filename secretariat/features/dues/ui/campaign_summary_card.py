"""Show a campaign's summary card: dates, and the collected, upcoming and overdue amounts."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_money, format_percent
from secretariat.core.routes import (
    HeadcountsRoute,
    Route,
    SendDuesCallRoute,
    SendDuesCertificatesRoute,
    SendFormalNoticeRoute,
    SendRemindersRoute,
)
from secretariat.features.dues.rows import CampaignDetail, CampaignRow
from secretariat.features.dues.rows.declared_headcounts import HeadcountTally
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import Pill, button, column, icon_button, label, row
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.layout_containers import CardPanel

_FULL_LAYOUT_WIDTH = 940


class CampaignCard(CardPanel):
    """Show the summary of a campaign and emit signals for its actions."""

    call_missing_requested = Signal()
    export_requested = Signal()
    print_requested = Signal()
    next_year_requested = Signal()
    close_requested = Signal()
    mark_sent_requested = Signal()
    route_requested = Signal(object)
    year_chosen = Signal(int)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 12, 16, 13), spacing=8, parent=parent)
        self._campaign_detail: CampaignDetail | None = None
        self._letters_route: Route | None = None
        self._tally, self._has_headcounts = HeadcountTally(), False
        self.extra_actions: Callable[[], Sequence[tuple[str, Callable[[], object]]]] = tuple
        """Callback returning the menu actions of other features for the listed dues."""
        self.title = label("", "title")
        self.pill = Pill()
        self.years = icon_button("down", _("Another year"), on=self._show_years, compact=True)
        self.detail = label("", "small")
        self.missing = button("", icon="people", on=self.call_missing_requested.emit)
        self.headcounts = button("", "link", on=lambda: self.route_requested.emit(HeadcountsRoute()), compact=True)
        self.write = button(
            pgettext("dues", "Remind"), icon="mail", on=lambda: self.route_requested.emit(self._letters_route)
        )
        self.export = button(_("Export"), icon="download", on=self.export_requested.emit)
        self.more = icon_button("more", _("Other actions"), on=self._show_more, kind="secondary")
        head = row(self.title, 4, self.pill, self.years, self.headcounts, None, spacing=6)
        heading = column(head, self.detail, spacing=2)
        self.add(row(heading, None, self.missing, self.write, self.export, self.more, spacing=8))
        self.bar = StackBar(thickness=12)
        self.add(self.bar)
        self._called = CardFigure(pgettext("dues", "Called"), "neutral_fill")
        self._collected = CardFigure(pgettext("dues", "Collected"), "ok_fill")
        self._to_come = CardFigure(pgettext("dues", "To come"), "info_fill")
        self._late = CardFigure(pgettext("dues", "Late"), "bad_fill")
        self.add(row((self._called, 1), (self._collected, 1), (self._to_come, 1), (self._late, 1), spacing=16))

    def show_detail(self, detail: CampaignDetail) -> None:
        """Show a campaign's title, totals and buttons; ``detail.campaign`` must not be None."""
        campaign = detail.campaign
        assert campaign is not None
        self._campaign_detail = detail
        self.title.setText(_("Campaign {year}", year=campaign.label))
        if campaign.is_open:
            self.pill.set_state(pgettext("campaign", "Open"), "info", "wait")
        else:
            self.pill.set_state(pgettext("campaign", "Closed"), "neutral", "done")
        self.years.setVisible(len(detail.campaigns) > 1 or _can_call_next_year(detail))
        self.detail.setText(_format_subtitle(campaign, detail.figures.called.count))
        count = detail.uncalled_count
        self.missing.setVisible(bool(count))
        self.missing.setText(ngettext("Call {count} more member", "Call {count} more members", count))
        self.show_headcounts(self._tally)
        self._letters_route = _get_next_letters_route(detail)
        self.write.setVisible(self._letters_route is not None)
        is_call = isinstance(self._letters_route, SendDuesCallRoute)
        self.write.setText(_("Write the calls") if is_call else pgettext("dues", "Remind"))
        self._show_figures(detail)

    def show_headcounts(self, tally: HeadcountTally) -> None:
        """Update the link to the headcounts screen, which is shown only for the latest campaign."""
        self._tally, detail = tally, self._campaign_detail
        is_latest = detail is not None and detail.campaign in detail.campaigns[:1]
        self.headcounts.setText(_format_headcounts_link(tally))
        self._has_headcounts = is_latest and bool(tally.asked_count)
        has_space = self.missing.isHidden() or self.width() >= _FULL_LAYOUT_WIDTH  # otherwise only in the menu
        self.headcounts.setVisible(self._has_headcounts and has_space)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Refresh the headcount summary for the new width."""
        super().resizeEvent(event)
        self.show_headcounts(self._tally)

    def _show_figures(self, detail: CampaignDetail) -> None:
        figures = detail.figures
        called, collected = figures.called, figures.collected

        def format_amount(amount: object) -> str:
            return format_money(amount, detail.currency)  # type: ignore[arg-type]

        self._called.show_amount(format_amount(called.amount), ngettext("{count} call", "{count} calls", called.count))
        paid = ngettext("{count} member", "{count} members", collected.count)
        self._collected.show_amount(format_amount(collected.amount), f"{format_percent(figures.share)} · {paid}")
        waiting = ngettext("{count} due not past its date", "{count} dues not past their date", figures.to_come.count)
        self._to_come.show_amount(format_amount(figures.to_come.amount), waiting)
        late = ngettext("{count} member", "{count} members", figures.late.count)
        self._late.show_amount(format_amount(figures.late.amount), late, tone="bad" if figures.late.count else "")
        parts = [
            BarPart(value=float(collected.amount), token="ok_fill", text=pgettext("dues", "Collected")),
            BarPart(value=float(figures.to_come.amount), token="info_fill", text=pgettext("dues", "To come")),
            BarPart(value=float(figures.late.amount), token="bad_fill", text=pgettext("dues", "Late")),
        ]
        sentence = _(
            "Of {called} called: {collected} collected, {to_come} to come, {late} late.",
            called=format_amount(called.amount),
            collected=format_amount(collected.amount),
            to_come=format_amount(figures.to_come.amount),
            late=format_amount(figures.late.amount),
        )
        self.bar.set_parts([part for part in parts if part.value], sentence=sentence)

    def set_compact(self, is_compact: bool) -> None:
        """Move counts and dates to tooltips, to leave space for the list in a short window."""
        self.detail.setVisible(not is_compact)
        self.title.setToolTip(self.detail.text() if is_compact else "")
        for figure in (self._called, self._collected, self._to_come, self._late):
            figure.set_compact(is_compact)

    def _show_years(self) -> None:
        self.build_years_menu().popup(self.years.mapToGlobal(self.years.rect().bottomLeft()))

    def build_years_menu(self) -> QMenu:
        """Build the menu of campaigns, followed by the action that calls the next year."""
        menu, detail = PlainMenu(self), self._campaign_detail
        for campaign in detail.campaigns if detail is not None else ():
            action = menu.addAction(_("Campaign {year}", year=campaign.label))
            action.triggered.connect(lambda _checked=False, year=campaign.year: self.year_chosen.emit(year))
        if detail is not None and _can_call_next_year(detail):
            menu.addSeparator()
            menu.addAction(_("Call the next year"), self.next_year_requested.emit)
        return menu

    def build_more_menu(self) -> QMenu:
        """Build the menu of secondary actions available for the campaign."""
        menu = PlainMenu(self)
        detail = self._campaign_detail
        campaign = detail.campaign if detail is not None else None
        if detail is not None and campaign in detail.campaigns[:1] and _can_call_next_year(detail):
            menu.addAction(_("Call the next year"), self.next_year_requested.emit)
        menu.addAction(_("Print the list"), self.print_requested.emit)
        if self._has_headcounts:
            menu.addAction(self.headcounts.text(), lambda: self.route_requested.emit(HeadcountsRoute()))
        if campaign is not None:
            menu.addSeparator()
            for text, route in (
                (_("Write the calls"), SendDuesCallRoute(campaign.year)),
                (_("Remind late dues"), SendRemindersRoute()),
                (_("Give formal notice to pay"), SendFormalNoticeRoute()),
                (_("Certificates of membership and payment"), SendDuesCertificatesRoute(campaign.year)),
            ):
                menu.addAction(text).triggered.connect(lambda _checked=False, to=route: self.route_requested.emit(to))
            for text, call in self.extra_actions():
                menu.addAction(text).triggered.connect(lambda _checked=False, call=call: call())
        if campaign is not None and campaign.is_open:
            menu.addSeparator()
            if campaign.sent_on is None:
                menu.addAction(_("Note that the calls were sent"), self.mark_sent_requested.emit)
            menu.addAction(_("Close the year…"), self.close_requested.emit)
        return menu

    def _show_more(self) -> None:
        self.build_more_menu().popup(self.more.mapToGlobal(self.more.rect().bottomLeft()))


def _can_call_next_year(detail: CampaignDetail) -> bool:
    """Return whether the latest campaign's year has begun."""
    return any(latest.starts_on <= detail.on for latest in detail.campaigns[:1])


def _format_subtitle(campaign: CampaignRow, count: int) -> str:
    """Format the campaign's dates and the number of calls sent."""
    parts = [
        _("Called on {day}", day=format_date(campaign.called_on)),
        _("due on {due_on}", due_on=format_date(campaign.due_on)),
    ]
    if campaign.sent_on is not None:
        parts.append(ngettext("{count} call sent", "{count} calls sent", count))
    if campaign.closed_on is not None:
        parts.append(_("closed on {day}", day=format_date(campaign.closed_on)))
    return " · ".join(parts)


def _format_headcounts_link(tally: HeadcountTally) -> str:
    """Format the link text, such as « Effectifs · 12 à corriger »."""
    if tally.to_correct.count:
        return _("Headcounts · {count} to correct", count=tally.to_correct.count)
    if tally.silent_count:
        return _("Headcounts · {count} without an answer", count=tally.silent_count)
    return _("Headcounts")


def _get_next_letters_route(detail: CampaignDetail) -> Route | None:
    """Return the route to the calls until they are sent or past due, then to any reminders."""
    campaign = detail.campaign
    if campaign is not None and campaign.is_open and campaign.sent_on is None and detail.on <= campaign.due_on:
        return SendDuesCallRoute(campaign.year)
    return SendRemindersRoute() if detail.late else None
