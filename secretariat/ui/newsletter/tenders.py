"""The calls for tenders of the letter: who reads each of them, and a new one from the address of its page."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal, StaleRecord
from secretariat.base.i18n import _, ngettext
from secretariat.newsletter.commands import SaveTender
from secretariat.newsletter.rows import IssueSheet, TenderRow
from secretariat.ui import theme
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.icons import icon
from secretariat.ui.newsletter.text import copied_link
from secretariat.ui.newsletter.words import tender_text
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.widgets.basics import boxed, button, clear, column, label, named, row, set_shown
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.draft_pill import DraftPill
from secretariat.ui.widgets.editor import overtaken
from secretariat.ui.widgets.form import Form, write
from secretariat.ui.widgets.lines import Entry, EntryLine
from secretariat.ui.widgets.recording import point_at, recorded_command
from secretariat.ui.widgets.tags import TagsEdit


class TenderForm(QWidget):
    """One call for tenders, to be kept with Entrée. ``closed`` once it is recorded, or given up.

    Where it was begun with an address, the page behind it fills what nobody typed meanwhile.
    """

    closed = Signal()

    def __init__(self, context: UiContext, tender: TenderRow, domains: Sequence[str]) -> None:
        super().__init__()
        self._context, self.tender = context, tender
        self.form = form = Form()
        form.add("title", _("Title"), QLineEdit(), required=True)
        self._link = QLineEdit()
        form.add("link", _("Address of the page"), self._link, 7)
        form.add("answer_by", _("Answer before"), DateEdit(Tense.COMING, today=context.today), 5)
        self._domains = TagsEdit(known=domains)
        form.add(
            "domains",
            _("Domains of competence"),
            self._domains,
            required=True,
            missing=_("Choose at least one domain: it tells who reads this call for tenders."),
        )
        form.set_values(_values(tender))
        form.submitted.connect(self.save)
        self._draft = DraftPill(context.drafts, f"tender:{tender.id or 'new'}", form)
        self.keep = button(_("Keep"), "primary", on=self.save, compact=True)
        self.drop = button(_("Remove"), "quiet", on=self._remove, compact=True)
        set_shown(self.drop, bool(tender.id))
        verbs = row(
            self.keep,
            button(_("Cancel"), "quiet", on=self.give_up, compact=True),
            self.drop,
            None,
            self._draft,
            spacing=4,
        )
        self.setLayout(column(form, verbs, margins=(0, 4, 0, 4)))

    def begin(self, link: str = "") -> None:
        """Put the cursor where something is missing; ask the page of a new call for what it says."""
        if link:
            self.form.set_typed({"link": link})
            self._link.home(False)
            newsletter = self._context.opened.newsletter
            act(
                self._context,
                lambda _progress: newsletter.read_link(link),
                on_done=self._propose,
                owner=self,
                lane="files",
            ).stay_aside()
        if self.tender.id:
            self.form.focus("title")
        else:
            self._place_cursor()

    def _place_cursor(self) -> None:
        """Where something is missing, else where Entrée keeps all of it."""
        wanted = [key for key in self.form.fields if key != "link"]
        self.form.focus(next((key for key in wanted if not self.form.value(key)), wanted[-1]))

    def _propose(self, found: TenderRow) -> None:
        """Fill what is still empty."""
        was_typing = bool(self.form.value("title"))
        for key, value in _values(found).items():
            if value and not self.form.value(key):
                write(self.form.fields[key].control, value)
        if not was_typing:
            self._place_cursor()

    def save(self) -> None:
        """Record it, with the domain that is being typed."""
        self._domains.add_typed()

        def refused(refusal: Refusal) -> None:
            if not point_at(self.form, refusal):
                said = overtaken() if isinstance(refusal, StaleRecord) else str(refusal)
                self._context.notify(said, kind="refused")

        command = recorded_command(self.form, self._command, on_refused=refused)
        if command is not None:
            send(
                self._context,
                self.form,
                command,
                self._context.opened.newsletter.save_tender,
                on_done=lambda _id: self.give_up(),
                on_refused=refused,
                owner=self,
            )

    def _command(self, values: dict[str, Any]) -> SaveTender:
        is_known = bool(self.tender.id)
        return SaveTender(
            id=self.tender.id if is_known else None, version=self.tender.version if is_known else None, **values
        )

    def give_up(self) -> None:
        """Nothing of it is kept as a draft."""
        self._draft.forget()
        self.closed.emit()

    def _remove(self) -> None:
        newsletter, tender = self._context.opened.newsletter, self.tender
        act(
            self._context,
            lambda _progress: newsletter.remove_tender(tender.id),
            on_done=lambda _none: self.give_up(),
            owner=self,
        )

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
        else:
            super().keyPressEvent(event)


class LinkField(QLineEdit):
    """« Coller le lien d’une annonce… »; ``given`` an address at once, or a title at Entrée."""

    given = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        named(self, _("Paste the address of a call for tenders…"))
        self.setPlaceholderText(self.accessibleName())
        self._sign = self.addAction(icon("link", "text2"), QLineEdit.ActionPosition.LeadingPosition)
        self.returnPressed.connect(self._give)
        theme.current().changed.connect(self._recolour)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.matches(QKeySequence.StandardKey.Paste) and (link := copied_link()):
            self.given.emit(link)
        else:
            super().keyPressEvent(event)

    def _recolour(self) -> None:
        self._sign.setIcon(icon("link", "text2"))

    def _give(self) -> None:
        text = self.text().strip()
        self.clear()
        self.given.emit(text)


class Tenders(QWidget):
    """Each call with its readers; one at a time is changed below them.

    ``readers_asked`` gives a call, ``others_asked`` when those are wanted whom none can reach.
    """

    readers_asked = Signal(object)
    others_asked = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._tenders: tuple[TenderRow, ...] = ()
        self._domains: tuple[str, ...] = ()
        self._lines = column(spacing=5)
        self.link = LinkField()
        self.link.given.connect(self.propose)
        self.form: TenderForm | None = None
        self._new = column(self.link, spacing=0)
        self._others = label("", "small")
        complete = button(_("Complete"), "link", compact=True, on=self.others_asked.emit)
        self._gap = boxed(row(self._others, complete, None, spacing=4))
        self.setLayout(column(self._lines, self._new, self._gap, spacing=8))
        self._is_read_only = False

    def show_tenders(self, issue: IssueSheet, domains: Sequence[str], *, is_read_only: bool) -> None:
        """Show other calls; the one that is being changed stays as it is."""
        self._domains, tenders, others = tuple(domains), issue.tenders, issue.without_domains_count
        self._others.setText(ngettext("{count} member without a domain", "{count} members without a domain", others))
        set_shown(self._gap, bool(others and tenders) and not is_read_only)
        set_shown(self.link, not is_read_only and self.form is None)
        if tenders == self._tenders and is_read_only == self._is_read_only:
            return
        self._tenders, self._is_read_only = tenders, is_read_only
        clear(self._lines)
        for each in tenders:
            entry = EntryLine()
            entry.set_entry(Entry(title=each.title, detail=tender_text(each), tip="" if is_read_only else _("Change")))
            entry.setEnabled(not is_read_only)
            entry.clicked.connect(lambda _checked=False, each=each: self.edit(each))
            count = ngettext("{count} reader", "{count} readers", each.reader_count)
            readers = button(count, "link", compact=True, on=lambda each=each: self.readers_asked.emit(each))
            readers.setAccessibleDescription(each.title)
            self._lines.addWidget(boxed(row((entry, 1), readers, spacing=8)))

    def propose(self, given: str) -> None:
        """Begin a new call, from the address of its page or with its title."""
        link = given if "://" in given or given.startswith("www.") else ""
        self.edit(TenderRow(id=0, title="" if link else given), link)

    def edit(self, tender: TenderRow, link: str = "") -> None:
        """Open one call below the others."""
        self._close()
        self.form = TenderForm(self._context, tender, self._domains)
        self.form.closed.connect(self._close)
        self._new.addWidget(self.form)
        self.link.hide()
        self.form.begin(link)
        keep_in_sight(self.form)

    def _close(self) -> None:
        if self.form is not None:
            self.form.hide()
            self.form.deleteLater()
            self.form = None
            self.link.setVisible(not self._is_read_only)
            self.link.setFocus()


def _values(tender: TenderRow) -> dict[str, Any]:
    return {"title": tender.title, "link": tender.link, "answer_by": tender.answer_by, "domains": tender.domains}
