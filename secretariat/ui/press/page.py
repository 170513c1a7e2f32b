"""« Presse et partenaires », a part of Courrier: releases, who gets them, and what was published."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QUrl
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.paths import safe_file_name
from secretariat.directory.places import NewRelease, Place, Press, SendingRelease
from secretariat.press.phrases import coverage_words, unapproved_words
from secretariat.press.rows import CoverageRow, PressContactRow, ReleaseRow
from secretariat.press.rules import ContactKind
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.dues.list import ListCard
from secretariat.ui.handing import hand_over
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.pledges.actions import Offer
from secretariat.ui.press import forms
from secretariat.ui.press.columns import contact_columns, coverage_columns, release_columns
from secretariat.ui.press.part import PressPart
from secretariat.ui.press.sheet import told_article, told_contact, told_release
from secretariat.ui.printing import preview_print
from secretariat.ui.widgets.basics import add_page, button, column, stacked
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, Toolbar

_Found = tuple[tuple[ReleaseRow, ...], tuple[PressContactRow, ...], tuple[CoverageRow, ...]]
_NOTHING: _Found = ((), (), ())
RELEASES, CONTACTS, COVERAGE = "releases", "contacts", "coverage"


class PressPage(Page):
    """A bar that chooses one of three lists; the primary button adds to the one that is shown."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context, self._can_write = context, not context.opened.store.is_read_only
        self._releases, self._contacts, self._coverage = _NOTHING
        self._words = {RELEASES: _("Press releases"), CONTACTS: _("Contacts"), COVERAGE: _("Press mentions")}
        self._verbs = {RELEASES: _("New press release"), CONTACTS: _("New contact"), COVERAGE: _("New press mention")}
        self.choice = Segment([*self._words.items()], name=_("Press and partners"))
        self.new = button(self._verbs[RELEASES], "primary", icon="plus", on=self.new_record, tip="Ctrl+N")
        self.new.setEnabled(self._can_write)
        self.bar = Toolbar()
        self.bar.add_left(self.choice)
        self.bar.add_right(self.new)
        self.parts = {
            RELEASES: self._build_releases(),
            CONTACTS: self._build_contacts(),
            COVERAGE: self._build_coverage(),
        }
        self._stack = stacked(self.parts[RELEASES])
        add_page(self._stack, self.parts[CONTACTS])
        add_page(self._stack, self.parts[COVERAGE])
        self.setLayout(column(self.bar, (self._stack, 1), spacing=0))
        self.choice.chosen.connect(lambda _key: self._show_part())
        self.live = Live(self, context, self._read, self._show)

    def _part(
        self,
        rows: ListCard,
        empty: EmptyState,
        tell: Callable[..., Any],
        remove: Callable[[int], object],
        offer: Callable[[Any], list[Offer]],
        edit: Callable[[Any], object],
        count: Callable[..., str],
    ) -> PressPart:
        def delete(row: Any) -> None:
            if self._can_write:
                act(self.context, lambda _progress: remove(row.id), owner=self)

        return PressPart(
            self.context,
            rows,
            empty,
            tell=lambda row: tell(row, self._coverage),
            remove=delete,
            count=count,
            offer=lambda row: [*offer(row), (_("Delete"), partial(delete, row), self._can_write)],
            edit=lambda row: self._can_write and edit(row),
        )

    def _build_releases(self) -> PressPart:
        chips = (
            ("all", pgettext("debts", "All"), bool),
            ("unsent", _("To send"), lambda row: not row.sent or row.waiting),
        )
        rows = ListCard(
            release_columns(), chips, hint=_("Title"), name=self._words[RELEASES], nothing=_("Nothing here")
        )
        empty = EmptyState(
            "send", _("No press release yet"), _("A new one begins with today’s figures of the association.")
        )

        def offer(row: ReleaseRow) -> list[Offer]:
            see: Offer = (_("See the page"), partial(self.print_release, row), True)
            change: Offer = (_("Edit"), partial(self.edit_release, row), self._can_write)
            return [
                (_("Send the release…"), partial(self.context.go_to, SendingRelease(row.id)), self._can_write),
                *((change, see) if unapproved_words(row) else (see, change)),
                (_("New press mention"), partial(self.edit_article, None, row.id), self._can_write),
            ]

        return self._part(
            rows,
            empty,
            told_release,
            self.context.opened.press.remove_release,
            offer,
            self.edit_release,
            lambda shown: ngettext("{count} press release", "{count} press releases", len(shown)),
        )

    def _build_contacts(self) -> PressPart:
        chips = (
            ("all", pgettext("debts", "All"), bool),
            ("press", _("Journalists"), lambda row: row.kind is ContactKind.JOURNALIST),
            ("partners", _("Partners"), lambda row: row.kind is ContactKind.PARTNER),
            ("stale", _("Silent for 3 years"), lambda row: row.is_stale),
        )
        rows = ListCard(
            contact_columns(),
            chips,
            hint=_("Medium, name, area"),
            name=_("Press and partners"),
            nothing=_("Nobody here"),
        )
        empty = EmptyState(
            "people", _("No contact yet"), _("Add the journalists and partners who are to get your releases.")
        )

        def offer(row: PressContactRow) -> list[Offer]:
            return [
                (_("Edit"), partial(self.edit_contact, row), self._can_write),
                (_("Copy the address"), partial(self._copy, row.email), bool(row.email)),
            ]

        return self._part(
            rows,
            empty,
            told_contact,
            self.context.opened.press.remove_contact,
            offer,
            self.edit_contact,
            lambda shown: ngettext("{count} contact", "{count} contacts", len(shown)),
        )

    def _build_coverage(self) -> PressPart:
        year = self.context.today().year
        chips = (
            ("all", pgettext("decisions", "All"), bool),
            ("year", _("This year"), lambda row: row.published_on.year == year),
        )
        rows = ListCard(
            coverage_columns(), chips, hint=_("Title, medium"), name=self._words[COVERAGE], nothing=_("Nothing here")
        )
        empty = EmptyState(
            "globe", _("No press mention yet"), _("Note each article or broadcast: the report counts them.")
        )

        def offer(row: CoverageRow) -> list[Offer]:
            return [
                (
                    _("Read the article"),
                    partial(hand_over, QUrl(row.link), partial(self._copy, row.link)),
                    bool(row.link),
                ),
                (_("Edit"), partial(self.edit_article, row), self._can_write),
            ]

        return self._part(
            rows,
            empty,
            told_article,
            self.context.opened.press.remove_coverage,
            offer,
            self.edit_article,
            coverage_words,
        )

    @property
    def part(self) -> PressPart:
        """The list that is shown."""
        return self.parts[self.choice.current()]

    def _read(self, app: Application) -> _Found:
        return app.press.releases(), app.press.contacts(), app.press.coverage()

    def _show(self, found: _Found) -> None:
        self._releases, self._contacts, self._coverage = found
        for (key, part), rows in zip(self.parts.items(), found, strict=True):
            part.show_rows(rows)
            self.choice.set_text(key, f"{self._words[key]} · {len(rows)}" if rows else self._words[key])
        self.parts[CONTACTS].list.hide_unused(("stale",))

    def _show_part(self) -> None:
        self._stack.setCurrentWidget(self.part)
        self.new.setText(self._verbs[self.choice.current()])

    def _copy(self, text: str) -> None:
        QGuiApplication.clipboard().setText(text)
        self.context.notify(_("Copied: {text}", text=text))

    def edit_release(self, row: ReleaseRow | None) -> None:
        """Count today's figures, then open the text."""
        papers = self.context.opened.press_papers
        act(
            self.context,
            lambda _progress: papers.start(),
            owner=self,
            on_done=lambda start: (
                self.findChild(FormDialog) or forms.open_release(self, row, start, self.parts[RELEASES].choose)
            ),
        )

    def edit_contact(self, row: PressContactRow | None) -> None:
        """One contact, or a new one."""
        form = forms.contact_form(self.context, row, self._contacts)
        self.parts[CONTACTS].type_in(form, self.context.opened.press.save_contact)

    def edit_article(self, row: CoverageRow | None, release_id: int | None = None) -> None:
        """One article, or a new one, which may follow a release."""
        known: dict[str, Sequence[str]] = {
            "medium": [*(each.medium for each in self._contacts), *(each.medium for each in self._coverage)],
            "author": [each.name for each in self._contacts],
            "dispatch": [each.dispatch for each in self._coverage],
        }
        self.choice.choose(COVERAGE)
        form = forms.coverage_form(self.context, row, self._releases, known, release_id)
        self.parts[COVERAGE].type_in(form, self.context.opened.press.save_coverage)

    def print_release(self, row: ReleaseRow) -> None:
        """Its page, to print or to keep."""
        papers = self.context.opened.press_papers
        preview_print(
            self.context,
            self,
            lambda target, _progress: papers.write_release(row.id, target),
            title=_("Press release"),
            file_name=safe_file_name(f"{row.title}.pdf"),
        )

    # What Courrier asks

    def activate(self) -> None:
        self.part.list.table.setFocus()

    def go_to(self, place: Place) -> None:
        if isinstance(place, Press):
            self.choice.choose(place.part or RELEASES)
            self.live.when_shown(self.new_record if isinstance(place, NewRelease) else self.activate)

    def search_field(self) -> SearchField:
        return self.part.list.search

    def new_record(self) -> None:
        edit: dict[str, Callable[[None], None]] = {
            RELEASES: self.edit_release,
            CONTACTS: self.edit_contact,
            COVERAGE: self.edit_article,
        }
        if self._can_write:
            edit[self.choice.current()](None)

    def step_back(self) -> None:
        self.part.step_back()

    def areas(self) -> list[QWidget]:
        return [self.bar, self.part.list, self.part.side]
