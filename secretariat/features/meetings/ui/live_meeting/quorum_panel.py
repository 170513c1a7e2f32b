"""Show the quorum of a live meeting."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.shared.vote_text import build_quorum_segments, format_quorum_margin
from secretariat.ui.widgets.basic_controls import Pill, label, row
from secretariat.ui.widgets.charts import Gauge, Legend
from secretariat.ui.widgets.layout_containers import Panel

GAUGE_WIDTH = 226

SMALL_GAUGE_WIDTH = 140


class QuorumPanel(Panel):
    """Show the quorum gauge, its legend and the margin above or below the threshold."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(16, 12, 16, 12), spacing=4, parent=parent)
        self.title = label(_("Quorum"), "sub")
        self.pill = Pill()
        self.gauge = Gauge(GAUGE_WIDTH)
        self.legend = Legend()
        self.sentence = label("", "small", wrap=True)
        self.add(
            row(self.title, None, self.pill),
            row(None, self.gauge, None),
            self.legend,
            self.sentence,
        )

    def show_quorum(self, live: LiveMeetingState) -> None:
        """Show the current quorum of the meeting."""
        quorum = live.quorum
        self.title.setText(_("Quorum") if live.part_quorum is None else _("Quorum, extraordinary part"))
        parts = build_quorum_segments(quorum)
        margin = format_quorum_margin(quorum)
        caption = captions.format_quorum_caption(quorum)

        if quorum.threshold is None:
            self.pill.set_state(_("No quorum"), "neutral", "none")
        elif quorum.is_in_doubt:
            self.pill.set_state(_("To check"), "warn", "act")
        elif quorum.is_reached:
            self.pill.set_state(_("Reached"), "ok", "done")
        else:
            # Before the opening people are still coming: nothing is wrong yet.
            self.pill.set_state(_("Not reached"), "bad" if live.is_open else "warn", "act")

        self.gauge.set_gauge(
            parts,
            total=max(quorum.base, 1),
            threshold=quorum.threshold or 0,
            figure=f"{quorum.counted}",
            caption=caption,
            sentence=_(
                "Quorum: {figure} {caption}. {state}.", figure=quorum.counted, caption=caption, state=self.pill.text
            ),
        )
        self.legend.set_parts(parts)
        self.sentence.setText(f"{margin} {captions.format_uncounted_remote(quorum)}".strip())

    def set_low(self, is_low: bool) -> None:
        """Shrink the gauge for a low window."""
        self.gauge.set_width(SMALL_GAUGE_WIDTH if is_low else GAUGE_WIDTH)
        self.sentence.setVisible(not is_low)
