"""Show the details of a press release, contact or mention beside its list."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_phone, format_short_date
from secretariat.core.text_normalization import is_same_name
from secretariat.features.press.rows import CoverageRow, PressContactRow, ReleaseRow
from secretariat.features.press.text import format_coverage_counts, format_embargo, format_quote_warning
from secretariat.features.press.ui.table_columns import build_press_contact_pill, build_release_pill
from secretariat.ui.badge_and_gauge_painting import PillSpec
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import Inspector, Panel, SidePanelSection


@dataclass(frozen=True, slots=True)
class PressItemSummary:
    """Hold the inspector's content; ``parts`` are (title, text) pairs, hidden if the text is empty."""

    title: str
    subtitle: str
    pill: PillSpec
    parts: Sequence[tuple[str, str]]


def _summarize_coverage(rows: Sequence[CoverageRow]) -> tuple[str, str]:
    return format_coverage_counts(rows), "\n".join(
        f"{format_short_date(article.published_on)} · {article.medium}" for article in rows
    )


def summarize_release(release: ReleaseRow, coverage: Sequence[CoverageRow]) -> PressItemSummary:
    """Build the inspector content of a press release, with the mentions that it led to."""
    embargo_at = release.embargo_at if release.is_embargoed else None
    return PressItemSummary(
        release.title,
        format_date(release.dated_on),
        build_release_pill(release),
        (
            (_("Before it is sent"), format_quote_warning(release)),
            (_("Embargo until"), format_embargo(embargo_at) if embargo_at else ""),
            (_("Opening lines"), release.lead),
            _summarize_coverage([article for article in coverage if article.release_id == release.id]),
        ),
    )


def summarize_press_contact(contact: PressContactRow, coverage: Sequence[CoverageRow]) -> PressItemSummary:
    """Build the inspector content of a press contact, with the contact's articles."""
    stale = _("Delete this contact, or note a newer exchange.") if contact.is_stale else ""
    about = (_(contact.kind.label), contact.name and contact.medium, contact.area)
    return PressItemSummary(
        contact.display_name,
        " · ".join(filter(None, about)),
        build_press_contact_pill(contact),
        (
            (
                _("Contact details"),
                "\n".join(filter(None, (contact.email, contact.phone and format_phone(contact.phone)))),
            ),
            (_("Subjects followed"), contact.subjects),
            (_("Rhythm and closing"), contact.rhythm),
            (_("Last exchange"), f"{format_date(contact.last_on)}\n{stale}".strip()),
            _summarize_coverage([article for article in coverage if is_same_name(article.author, contact.name)]),
        ),
    )


def summarize_article(article: CoverageRow, _coverage: Sequence[CoverageRow]) -> PressItemSummary:
    """Build the inspector content of a press mention."""
    about = (article.medium, format_date(article.published_on), article.author)
    return PressItemSummary(
        article.title,
        " · ".join(filter(None, about)),
        PillSpec(text=""),
        (
            (_("In one sentence"), article.note),
            (_("Dispatch taken up"), article.dispatch),
            (_("Press release"), article.release),
        ),
    )


class PressInspector(Inspector):
    """Show a summary; the first two actions are buttons, the others are in the ``more`` menu."""

    def __init__(self) -> None:
        super().__init__(SIDE_PANEL_WIDTH, can_enlarge=False)
        self._actions: Sequence[MenuItem] = ()
        self.title, self._subtitle, self.state = label("", "title", wrap=True), label("", "small", wrap=True), Pill()
        self.buttons = (
            button("", "primary", on=lambda: self._actions[0][1]()),
            button("", on=lambda: self._actions[1][1]()),
        )
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            column(self.title, self._subtitle, spacing=2), row(self.state, None), row(*self.buttons, None, self.more)
        )
        self._parts, section = column(spacing=12), SidePanelSection()
        section.add(self._parts)
        self.panel.add_section(top, rule=False)
        self.panel.add_section(section)
        self.panel.body.add(None)

    def show_summary(self, summary: PressItemSummary, actions: Sequence[MenuItem]) -> None:
        """Display the summary and action buttons of a row."""
        self._actions = actions
        self.title.setText(summary.title)
        self._subtitle.setText(summary.subtitle)
        self.state.set_state(summary.pill.text, summary.pill.tone, summary.pill.sign)
        for action_button, (text, _call, is_possible) in zip(self.buttons, actions, strict=False):
            action_button.setText(text)
            action_button.setEnabled(is_possible)
        clear_layout(self._parts)
        for title, text in summary.parts:
            if text:
                self._parts.addWidget(wrap_layout(column(label(title, "strong"), label(text, wrap=True), spacing=2)))
        show_added_widgets(self._parts)
