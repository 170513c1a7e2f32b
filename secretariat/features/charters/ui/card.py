"""Show the summary card of a charter: its signature counts and its main buttons."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NOTHING, format_number, join_details
from secretariat.core.routes import Route
from secretariat.features.charters.routes import (
    RequestSignaturesRoute,
)
from secretariat.features.charters.rows import (
    CharterDetail,
    LobbyingSummary,
    SignatoryLine,
)
from secretariat.features.charters.rules import CharterKind, SignatureStatus
from secretariat.features.charters.text import format_edition, format_lobbying_status, format_signature_rate
from secretariat.features.charters.ui.signatories import (
    SIGNATURE_STATUS_STYLES,
)
from secretariat.features.mail.routes import MailingRoute
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    icon_button,
    row,
    set_shown,
)
from secretariat.ui.widgets.card_figure import CardFigure
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.result_strip import ResultStrip

if TYPE_CHECKING:
    pass


def build_ask_button_action(detail: CharterDetail) -> tuple[str, Route]:
    """Return the label and route of the button that requests signatures.

    The count in the label matches the recipients that the mail composer will preselect.
    """
    lines = detail.to_ask
    route = RequestSignaturesRoute(detail.charter.id)
    if not lines:
        return _("Nobody to ask"), route
    if count := sum(not (line.asked_on or line.has_pending_request) for line in lines):
        return _("Request signatures ({count})", count=count), route
    if mailing_ids := [line.pending_mailing_id for line in lines if line.pending_mailing_id is not None]:
        return _("See the mailing"), MailingRoute(max(mailing_ids))
    ids = tuple(line.id for line in lines)
    return _("Send reminders ({count})", count=len(ids)), RequestSignaturesRoute(detail.charter.id, ids)


def _format_status_caption(status: SignatureStatus, lines: Sequence[SignatoryLine], detail: CharterDetail) -> str:
    """Format the caption under the number of the ``lines`` that have a status."""
    if not lines:
        return NOTHING
    if status is SignatureStatus.SIGNED:
        return ngettext("{count} may be published", "{count} may be published", len(detail.published))
    if status is SignatureStatus.WITHDRAWN:
        return _("no longer asked")

    if pending_count := sum(line.has_pending_request for line in lines):
        return ngettext("{count} request queued", "{count} requests queued", pending_count)
    if asked_count := sum(line.asked_on is not None for line in lines):
        return ngettext("{count} request sent", "{count} requests sent", asked_count)
    return _("no request sent yet")


class CharterCard(CardPanel):
    """Show the signature counts of a charter; the page handles the buttons."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 12, 16, 13), spacing=8)
        self._is_compact = False
        self._has_withdrawn = False

        self.title = ElidedLabel("", "title")
        self.detail = ElidedLabel("", "small")
        self.approaches = button("", "link")
        self.publish = button(_("Publish"), icon="globe", tip=_("List to display, website export and certificates"))
        self.ask = button("", "primary", icon="send")
        self.more = icon_button("more", _("Other actions"), kind="secondary")

        self.bar = StackBar(thickness=12)
        self.strip = ResultStrip("warn")
        self.legend = Legend()
        self.figures = {
            status: CardFigure(_(status.label), f"{tone}_fill")
            for status, (tone, _sign) in SIGNATURE_STATUS_STYLES.items()
        }

        head = row((column(self.title, self.detail, spacing=2), 1), self.more, self.approaches, self.publish, self.ask)
        self.add(
            head,
            row((self.bar, 1), self.legend, spacing=16),
            row(*((figure, 1) for figure in self.figures.values()), spacing=16),
            self.strip,
        )

    def show_detail(self, detail: CharterDetail, lobbying: LobbyingSummary) -> None:
        """Show a charter's signature counts and, for a manifesto, the approaches to officials."""
        charter = detail.charter
        self.title.setText(format_signature_rate(detail))
        open_to = _("open to all") if charter.is_open else _("for members only")
        self.detail.setText(join_details(format_edition(charter.edition), charter.edition.adopted_by, open_to))

        text, route = build_ask_button_action(detail)
        self.ask.setText(text)
        restrict(route.permission, self.ask)
        self.ask.setEnabled(bool(detail.to_ask))

        self._show_counts(detail)
        self._show_lobbying(lobbying, is_manifesto=charter.kind is CharterKind.MANIFESTO)
        self.set_compact(self._is_compact)

    def _show_counts(self, detail: CharterDetail) -> None:
        parts = []
        for status, (tone, _sign) in SIGNATURE_STATUS_STYLES.items():
            lines = [line for line in detail.lines if has_signature_status(status, line)]
            self.figures[status].show_amount(format_number(len(lines)), _format_status_caption(status, lines, detail))
            if lines:
                parts.append(BarPart(value=len(lines), token=f"{tone}_fill", text=_(status.label)))
        self._has_withdrawn = any(has_signature_status(SignatureStatus.WITHDRAWN, line) for line in detail.lines)

        descriptions = [figure.accessibleName() for figure in self.figures.values()]
        self.bar.set_parts(parts, sentence=", ".join(descriptions))
        self.legend.set_parts(parts)
        self.bar.setToolTip("\n".join(descriptions))

    def _show_lobbying(self, lobbying: LobbyingSummary, *, is_manifesto: bool) -> None:
        self.approaches.setText(_("Lobbying contacts: {count}", count=len(lobbying.rows)))
        set_shown(self.approaches, is_manifesto)

        status, rule = format_lobbying_status(lobbying)
        warning = status if is_manifesto and lobbying.is_near_limit else ""
        self.strip.set_result("bad" if lobbying.is_over_limit else "warn", warning, rule)

    def set_compact(self, is_compact: bool) -> None:
        """Replace the figures by a legend beside the bar, to leave a short window to the list."""
        self._is_compact = is_compact
        set_shown(self.legend, is_compact)
        for status, figure in self.figures.items():
            set_shown(figure, not is_compact and (self._has_withdrawn or status is not SignatureStatus.WITHDRAWN))


def has_signature_status(commitment: SignatureStatus, line: SignatoryLine) -> bool:
    return line.is_counted and line.commitment is commitment
