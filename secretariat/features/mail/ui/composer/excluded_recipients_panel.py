"""Show who is left out of a mailing, and why."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.features.mail.ui.composer.recipients import RecipientExclusion, format_exclusion_reason
from secretariat.ui.widgets.basic_controls import button, clear_layout, column, label, row, set_shown, wrap_layout
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel

_MAX_NAMES = 3

_MAX_REASONS = 4


class ExcludedRecipientsPanel(Panel):
    """List the excluded recipients, or only their count when compact.

    ``remedy_requested`` carries one exclusion to resolve, ``list_requested`` the exclusions to list.
    """

    remedy_requested = Signal(object)
    list_requested = Signal(object)

    def __init__(self) -> None:
        super().__init__("window", margins=(16, 10, 12, 10), spacing=4)
        self._exclusions: Sequence[RecipientExclusion] = ()
        self._is_compact = False
        self.title = label("", "strong")
        self.all = button(_("See"), "link", compact=True, on=lambda: self.list_requested.emit(self._exclusions))
        self._lines = column(spacing=4)
        self.add(row(self.title, None, self.all), self._lines)
        set_shown(self, False)

    def show_exclusions(self, exclusions: Sequence[RecipientExclusion], total: int) -> None:
        """Show how many of the ``total`` recipients are excluded, and why."""
        self._exclusions = exclusions
        self.title.setText(
            ngettext("{count} left out of {total}", "{count} left out of {total}", len(exclusions), total=total)
        )
        set_shown(self, bool(exclusions))
        self._fill()

    def set_compact(self, is_compact: bool) -> None:
        """Switch between a one-line summary and the full list of exclusions."""
        if is_compact != self._is_compact:
            self._is_compact = is_compact
            self._fill()

    def _fill(self) -> None:
        clear_layout(self._lines)
        set_shown(self.all, self._is_compact)
        if self._is_compact:
            return

        if len(self._exclusions) <= _MAX_NAMES:
            for exclusion in self._exclusions:
                self._lines.addWidget(self._build_recipient_row(exclusion))
            return

        by_reason: defaultdict[str, list[RecipientExclusion]] = defaultdict(list)
        for exclusion in self._exclusions:
            by_reason[format_exclusion_reason(exclusion)].append(exclusion)
        set_shown(self.all, len(by_reason) > _MAX_REASONS)
        commonest_reasons = sorted(by_reason, key=lambda reason: -len(by_reason[reason]))[:_MAX_REASONS]
        for reason in commonest_reasons:
            self._lines.addWidget(self._build_reason_row(reason, by_reason[reason]))

    def _build_recipient_row(self, exclusion: RecipientExclusion) -> QWidget:
        name = exclusion.recipient.addressee.name
        labels = column(
            ElidedLabel(name, "medium"), ElidedLabel(format_exclusion_reason(exclusion), "small"), spacing=0
        )
        remedy = button(
            _(exclusion.remedy.label), "link", compact=True, on=lambda: self.remedy_requested.emit(exclusion)
        )
        return wrap_layout(row((labels, 1), remedy))

    def _build_reason_row(self, reason: str, exclusions: Sequence[RecipientExclusion]) -> QWidget:
        see = button(_("See"), "link", compact=True, on=lambda: self.list_requested.emit(exclusions))
        return wrap_layout(row((ElidedLabel(reason, "small"), 1), label(str(len(exclusions)), "strong"), see))
