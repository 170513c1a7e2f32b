"""Summarise how many signed a charter's current edition and how many remain to be asked."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING, format_number
from secretariat.core.routes import MailingRoute, RequestSignaturesRoute, Route
from secretariat.features.charters.rows import CharterDetail, LobbyingSummary
from secretariat.features.charters.rules import CharterKind, SignatureStatus
from secretariat.features.charters.text import format_edition, format_lobbying_status, format_signature_rate
from secretariat.features.charters.ui.signatory_columns import SIGNATURE_STATUS_STYLES
from secretariat.ui.badge_and_gauge_painting import BarPart
from secretariat.ui.widgets.basic_controls import button, column, icon_button, row, set_shown
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip


def build_ask_button_action(detail: CharterDetail) -> tuple[str, Route]:
    """Return the label and route of the button that requests signatures.

    The count in the label matches the recipients that the mail composer will preselect.
    """
    lines, route = detail.to_ask, RequestSignaturesRoute(detail.charter.id)
    if not lines:
        return _("Nobody to ask"), route
    if count := sum(not (line.asked_on or line.has_pending_request) for line in lines):
        return _("Ask {count} to sign", count=count), route
    if mailing_id := max(line.pending_mailing_id or 0 for line in lines):
        return _("See the mailing"), MailingRoute(mailing_id)
    ids = tuple(line.id for line in lines)
    return _("Ask {count} again", count=len(ids)), RequestSignaturesRoute(detail.charter.id, ids)


class CharterCard(CardPanel):
    """Show the signature counts of a charter; the page handles the buttons."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 12, 16, 13), spacing=8)
        self._is_compact = self._has_withdrawn = False
        self.title, self.detail = ElidedLabel("", "title"), ElidedLabel("", "small")
        self.approaches = button("", "link")
        self.publish = button(_("Publish"), icon="globe", tip=_("The list to put up, the web site, certificates"))
        self.ask = button("", "primary", icon="send")
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        self.bar, self.strip = StackBar(thickness=12), ResultStrip("warn")
        self.legend = Legend()
        self.figures = {
            status: CardFigure(_(status.label), f"{tone}_fill")
            for status, (tone, _sign) in SIGNATURE_STATUS_STYLES.items()
        }
        head = row((column(self.title, self.detail, spacing=2), 1), self.approaches, self.publish, self.ask, self.more)
        self.add(
            head,
            row((self.bar, 1), self.legend, spacing=16),
            row(*((figure, 1) for figure in self.figures.values()), spacing=16),
            self.strip,
        )

    def show_detail(self, detail: CharterDetail, lobbying: LobbyingSummary) -> None:
        """Show a charter's signature counts and, for a manifesto, the approaches to officials."""
        charter, to_ask = detail.charter, detail.to_ask
        self.title.setText(format_signature_rate(detail))
        open_to = _("open to all") if charter.is_open else _("for members only")
        self.detail.setText(
            " · ".join(filter(None, (format_edition(charter.edition), charter.edition.adopted_by, open_to)))
        )
        self.ask.setText(build_ask_button_action(detail)[0])
        self.ask.setEnabled(bool(to_ask))
        lines = {
            status: [line for line in detail.lines if line.is_counted and line.commitment is status]
            for status in SIGNATURE_STATUS_STYLES
        }
        for status, status_lines in lines.items():
            asked_count = sum(line.asked_on is not None for line in status_lines)
            caption = (
                ngettext("{count} was asked", "{count} were asked", asked_count)
                if asked_count
                else _("none was asked yet")
            )
            if pending_count := sum(line.has_pending_request for line in status_lines):
                caption = ngettext("{count} request still to leave", "{count} requests still to leave", pending_count)
            if status is SignatureStatus.SIGNED:
                caption = ngettext("{count} may be published", "{count} may be published", len(detail.published))
            elif status is SignatureStatus.WITHDRAWN:
                caption = _("not asked again")
            self.figures[status].show_amount(format_number(len(status_lines)), caption if status_lines else NOTHING)
        self._has_withdrawn = bool(lines[SignatureStatus.WITHDRAWN])
        parts = [
            BarPart(value=len(status_lines), token=f"{SIGNATURE_STATUS_STYLES[status][0]}_fill", text=_(status.label))
            for status, status_lines in lines.items()
            if status_lines
        ]
        self.bar.set_parts(parts, sentence=", ".join(figure.accessibleName() for figure in self.figures.values()))
        self.legend.set_parts(parts)
        self.bar.setToolTip("\n".join(figure.accessibleName() for figure in self.figures.values()))
        is_manifesto = charter.kind is CharterKind.MANIFESTO
        self.approaches.setText(_("Approaches: {count}", count=len(lobbying.rows)))
        set_shown(self.approaches, is_manifesto)
        caption, rule = format_lobbying_status(lobbying)
        self.strip.set_result(
            "bad" if lobbying.is_over_limit else "warn",
            caption if is_manifesto and lobbying.is_near_limit else "",
            rule,
        )
        self.set_compact(self._is_compact)

    def set_compact(self, is_compact: bool) -> None:
        """Replace the figures by a legend beside the bar, to leave a short window to the list."""
        self._is_compact = is_compact
        set_shown(self.legend, is_compact)
        for status, figure in self.figures.items():
            set_shown(figure, not is_compact and (self._has_withdrawn or status is not SignatureStatus.WITHDRAWN))
