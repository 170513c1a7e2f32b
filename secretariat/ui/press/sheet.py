"""One release, contact or article beside its list."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.base.formats import date_text, phone, short_date
from secretariat.base.i18n import _
from secretariat.base.text import is_same_name
from secretariat.press.phrases import coverage_words, embargo_words, unapproved_words
from secretariat.press.rows import CoverageRow, PressContactRow, ReleaseRow
from secretariat.ui.draw import PillSpec
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.pledges.actions import Offer
from secretariat.ui.press.columns import contact_pill, release_pill
from secretariat.ui.widgets.basics import Pill, boxed, button, clear, column, icon_button, label, row, show_added
from secretariat.ui.widgets.panels import Inspector, Panel, Section


@dataclass(frozen=True, slots=True)
class Told:
    """A row in words; ``parts`` are titles with their texts, and one without a text is left out."""

    title: str
    subtitle: str
    pill: PillSpec
    parts: Sequence[tuple[str, str]]


def _articles(rows: Sequence[CoverageRow]) -> tuple[str, str]:
    return coverage_words(rows), "\n".join(f"{short_date(each.published_on)} · {each.medium}" for each in rows)


def told_release(release: ReleaseRow, coverage: Sequence[CoverageRow]) -> Told:
    at = release.embargo_at if release.is_embargoed else None
    return Told(
        release.title,
        date_text(release.dated_on),
        release_pill(release),
        (
            (_("Before it is sent"), unapproved_words(release)),
            (_("Embargo until"), embargo_words(at) if at else ""),
            (_("Opening lines"), release.lead),
            _articles([each for each in coverage if each.release_id == release.id]),
        ),
    )


def told_contact(contact: PressContactRow, coverage: Sequence[CoverageRow]) -> Told:
    stale = _("Delete this contact, or note a newer exchange.") if contact.is_stale else ""
    about = (_(contact.kind.label), contact.name and contact.medium, contact.area)
    return Told(
        contact.called,
        " · ".join(filter(None, about)),
        contact_pill(contact),
        (
            (_("Contact details"), "\n".join(filter(None, (contact.email, contact.phone and phone(contact.phone))))),
            (_("Subjects followed"), contact.subjects),
            (_("Rhythm and closing"), contact.rhythm),
            (_("Last exchange"), f"{date_text(contact.last_on)}\n{stale}".strip()),
            _articles([each for each in coverage if is_same_name(each.author, contact.name)]),
        ),
    )


def told_article(article: CoverageRow, _coverage: Sequence[CoverageRow]) -> Told:
    about = (article.medium, date_text(article.published_on), article.author)
    return Told(
        article.title,
        " · ".join(filter(None, about)),
        PillSpec(text=""),
        (
            (_("In one sentence"), article.note),
            (_("Dispatch taken up"), article.dispatch),
            (_("Press release"), article.release),
        ),
    )


class PressSheet(Inspector):
    """The first two offers are buttons, the others stand behind ``more``."""

    def __init__(self) -> None:
        super().__init__(WIDTH, can_enlarge=False)
        self._offers: Sequence[Offer] = ()
        self.title, self._subtitle, self.state = label("", "title", wrap=True), label("", "small", wrap=True), Pill()
        self.buttons = (
            button("", "primary", on=lambda: self._offers[0][1]()),
            button("", on=lambda: self._offers[1][1]()),
        )
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            column(self.title, self._subtitle, spacing=2), row(self.state, None), row(*self.buttons, None, self.more)
        )
        self._parts, section = column(spacing=12), Section()
        section.add(self._parts)
        self.panel.add_section(top, rule=False)
        self.panel.add_section(section)
        self.panel.body.add(None)

    def show_told(self, told: Told, offers: Sequence[Offer]) -> None:
        """Say another row."""
        self._offers = offers
        self.title.setText(told.title)
        self._subtitle.setText(told.subtitle)
        self.state.set_state(told.pill.text, told.pill.tone, told.pill.sign)
        for each, (text, _call, is_possible) in zip(self.buttons, offers, strict=False):
            each.setText(text)
            each.setEnabled(is_possible)
        clear(self._parts)
        for title, text in told.parts:
            if text:
                self._parts.addWidget(boxed(column(label(title, "strong"), label(text, wrap=True), spacing=2)))
        show_added(self._parts)
