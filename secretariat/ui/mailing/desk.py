"""The desk « Écrire »: one text for any selection, each reader's own message by his own way, seen before it leaves."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QGuiApplication, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.directory.places import OneMember, PageBefore, Place, Rewording, Writing, WritingToMembers
from secretariat.mailing.printing import Correspondence
from secretariat.members.rules import Channel
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.mailing import desk_drafts
from secretariat.ui.mailing.desk_check import Checked
from secretariat.ui.mailing.desk_choices import Choices
from secretariat.ui.mailing.desk_compose import Wanted
from secretariat.ui.mailing.desk_head import DeskHeader
from secretariat.ui.mailing.desk_list import ReadersColumn
from secretariat.ui.mailing.desk_message import HEAD
from secretariat.ui.mailing.desk_options import WIDTH as OPTIONS_WIDTH
from secretariat.ui.mailing.desk_options import DeskOptions
from secretariat.ui.mailing.desk_origins import Opened, Read, is_for_one, may_add, only, reading
from secretariat.ui.mailing.desk_readers import LeftOut, Reader
from secretariat.ui.mailing.desk_rewriting import PREVIEW_WIDTH, Rewriting
from secretariat.ui.mailing.letters_page import NARROW, LettersPage
from secretariat.ui.widgets.basics import column, line, row
from secretariat.ui.widgets.fields import SearchField

_NO_LIMIT = 16_777_215  # Qt's own: as wide as there is room for


class WritingPage(LettersPage):
    """The window shows it without its tabs. What is changed here is kept as a draft until it leaves."""

    has_own_frame = True

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self.setProperty("panel", "window")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self.place: Place | None = None
        self.read: Read
        self.added: Mapping[int, str] = {}  # members, each with the person by whose name it was found
        self._tried_at = self._page_before = ""
        self.header = DeskHeader()
        self.list = ReadersColumn(self.readers)
        self.options = DeskOptions()
        self._edge = line(vertical=True)
        self.middle = row(self.list, self._edge, (self.message, 1), self.options, spacing=0)
        self.below = column(self.foot, spacing=0)
        self.setLayout(column(self.header, (self.middle, 1), self.below, spacing=0))
        self.reading = Live(self, context)
        self.rewriting, self.choices = Rewriting(self), Choices(self)
        self._just_kept = QTimer(self, singleShot=True)
        self._connect()

    def _connect(self) -> None:
        self.header.left.connect(self.leave)
        self.list.table.current_changed.connect(lambda _row: self.follow())
        self.list.changed.connect(self.chosen_changed)
        self.list.remedy_asked.connect(self._correct)
        self.message.options.toggled.connect(self._toggle_options)
        self.message.text_asked.connect(self.rewriting.open)
        self.options.text_asked.connect(self.rewriting.open)
        self.options.enclosed.connect(self.chosen_changed)
        self.options.proof_asked.connect(self.sending.proof)

    def go_on(self) -> None:
        """Ctrl+Entrée: keep the text that is being changed, else send it."""
        if self.rewriting.is_open:
            self.rewriting.editor.accept()
            self._just_kept.start(QGuiApplication.styleHints().mouseDoubleClickInterval())
        elif not self.is_of_model and not self._just_kept.isActive():  # a key struck twice is one gesture
            self.send()

    # What the window asks

    def came_from(self, page: str) -> None:
        self._page_before = page
        self.show_parts()

    def go_to(self, place: Place) -> None:
        """Write to whom a place says; what was changed there before is still as it was."""
        if isinstance(place, Writing) and (place != self.place or self.text is None):
            if type(place) is Writing:  # « Écrire » begins another letter each time
                place = WritingToMembers(draft=uuid4().hex)
            self.begin(place, reading(place))
        self.list.table.setFocus()

    def activate(self) -> None:
        self.list.table.setFocus()

    def search_field(self) -> SearchField:
        if self.rewriting.is_open:
            return self.rewriting.editor.looked_for
        self.list.look_for()
        return self.list.search

    def edit_record(self) -> None:
        """F2: change the text; while it is changed, tell what the tile beside the cursor stands for."""
        if self.rewriting.is_open:
            self.rewriting.editor.sheet.tell_tile()
        elif not self.context.opened.store.is_read_only:
            self.rewriting.open()

    def areas(self) -> list[QWidget]:
        return [self.list, self.message, self.options, self.foot]

    def step_back(self) -> None:
        """Échap: out of what is attached, of the options over the page, of a search; then out of the desk."""
        if self.message.leave_file():
            return
        if self.rewriting.is_open:
            self.rewriting.leave()
        elif self.message.options.isChecked():
            self.message.options.setChecked(False)
        elif not self.list.show_all():
            self.leave()

    def leave(self) -> None:
        """Back to the readers from their text, else to the page one came from; what was changed here is kept."""
        if self.rewriting.is_open:
            self.rewriting.leave()
            return
        self.keep_draft()
        if may_add(self.place) and self.text is not None and not self.sending.is_under_way:
            desk_drafts.say_kept(self.context, self.draft_name())
        if (may_add(self.place) or self.is_of_model) and not self.sending.is_under_way:
            self.place = None  # its draft tells it whole, and may be discarded meanwhile
        self.context.go_to(PageBefore())

    # Reading

    def begin(self, place: Place, read: Read) -> None:
        """Show what ``read`` gives with what was changed by hand, and read it again when it has become old."""
        self.keep_draft()
        self.rewriting.forget()
        self.choices.files = {}
        self.place, self.text, self.read, self.added, self._tried_at = place, None, read, {}, ""
        self.list.begin()
        self.readers.forget()
        self.show_parts()
        self.ask()

    def ask(self) -> None:
        """Read the text and its readers; nothing leaves before they are shown and checked."""
        read, added = self.read, self.added
        self.checking.stop()
        self.checked = None
        self.chosen_changed()
        self.reading.ask(lambda app: Opened.of(app, read(app, added)), self._show, on_refused=self._go_on_without)

    def _go_on_without(self, refusal: Refusal) -> None:
        self.context.notify(str(refusal), kind="refused")
        self.check()
        if self.text is None and self.is_of_model:
            self.leave()

    def _show(self, found: Opened) -> None:
        text = self.choices.signed(found.text)
        drafts, before = self.context.drafts, self.text
        desk_drafts.bring_back(drafts, found.held_back)
        kept = drafts.get(desk_drafts.name_of(self.place, text)) or {}
        if before is None and kept.get("added") and not self.added:
            self.added = {each: kept.get("people", {}).get(str(each), "") for each in kept["added"]}
            self.ask()
            return
        self.text = text
        if before is None or before.kind != text.kind:
            self.rewriting.restore(text, kept.get("text", ()))
        if before is None:
            if isinstance(self.place, WritingToMembers) and self.place.by_email:
                kept["ways"] = {each: [Channel.EMAIL] for each in self.place.party_ids}
            self.readers.restore(kept)
            for path in kept.get("files", ()):
                self.choices.join(Path(path))
        else:
            text = replace(text, joined=before.joined)
        self.text = text = self.rewriting.join(text, found.changed)
        self.readers.show(found.readers, only(self.place))
        self.senders.set_association(found.association, found.untyped)
        self.show_senders()
        self.choices.show_enclosures(text, kept.get("ticks", {}) if before is None else self.options.ticks())
        self.options.show_kinds([(each.name, _(each.label)) for each in text.kinds or (text.wording,)], text.kind)
        self.list.newcomer.set_payers(found.members)
        self.list.show_readers(text.detail_title)
        if before is None:  # not who was read last in another writing
            self.list.table.selectRow(0)
        self.show_parts()
        self.check()
        if before is None and not self.readers.all and may_add(self.place):
            self.list.find_by_name()
        elif before is None:
            self.list.table.setFocus()
        is_begun = may_add(self.place) and drafts.get(desk_drafts.typed_name(self.draft_name()))
        if before is None and (is_begun or self.is_of_model):
            self.rewriting.open()

    @property
    def is_of_model(self) -> bool:
        """Whether one came to change a model, and to send nothing."""
        return isinstance(self.place, Rewording)

    def draft_name(self) -> str:
        """What is changed here is kept under this name."""
        text = self.text
        assert text is not None
        return desk_drafts.name_of(self.place, text)

    def keep_draft(self) -> None:
        """Keep what was changed by hand."""
        text, ticks = self.text, self.options.ticks()
        if text is None or self.place is None or self.is_of_model:
            return
        files = [path for name, path in self.choices.files.items() if ticks.get(name)]
        kept = {**self.readers.kept(), "ticks": ticks, "files": files, "text": self.rewriting.kept()}
        if may_add(self.place):
            names = [each.addressee.name for each in self.readers.chosen()]
            whom = names[0] if len(names) == 1 else ngettext("{count} reader", "{count} readers", len(names))
            kept |= {
                "members": desk_drafts.named_readers(self.place),
                "added": list(self.added),
                "kind": text.kind,
                "title": f"{text.known_as} · {whom}",
                "draft": getattr(self.place, "draft", ""),
                "people": {str(each): name for each, name in self.added.items() if name},
            }
        desk_drafts.keep(self.context.drafts, self.draft_name(), kept)

    def leave_sent(self, mailing_id: int) -> Callable[[], object]:
        """Back to the page one came from; the next text begins anew."""
        self.keep_draft()
        drafts, name, read = self.context.drafts, self.draft_name(), self.read
        draft = drafts.get(name) or {}
        desk_drafts.set_aside(drafts, name, mailing_id)
        place, self.place = self.place, None
        self.context.go_to(PageBefore())

        def come_back() -> None:
            if place is not None:
                self.begin(place, read)
                drafts.keep(name, draft)
                self.context.go_to(place)

        return come_back

    # Who gets it, and who is being read

    def _show_checked(self, checked: Checked) -> None:
        super()._show_checked(checked)
        self.list.refilter()

    def say_tried(self, at: str) -> None:
        self._tried_at = at
        self.options.say_checked(self.checked, len(self.readers.chosen()), at)

    def keys(self) -> Collection[str]:
        return self.options.keys()

    def show_senders(self) -> None:
        super().show_senders()
        self.options.show_senders(self.senders.options(), self.senders.chosen())
        self.options.tried.setVisible(self.may_try)

    def chosen_changed(self) -> None:
        text, chosen = self.text, self.readers.chosen()
        if text is None:
            return
        self.list.say_counts()
        alone = self.reader() if self._is_alone() else None
        self.options.show_ways(*(self.readers.open_ways(alone), self.readers.ways(alone)) if alone else ((), ()))
        if not self.rewriting.is_open:
            self.header.show_standing(*text.standing([each.addressee for each in chosen]))
        self.options.say_shared(self.readers.shared_addresses())
        self.options.say_checked(self.checked, len(chosen), self._tried_at)
        super().chosen_changed()

    def _say_leaving(self) -> None:
        super()._say_leaving()
        printed = [each for each in self.readers.chosen() if self.readers.on_paper(each)]
        refused = [each.addressee.name for each in printed if each.addressee.is_refused]
        self.options.say_letters(refused, len(printed), self.counting.pages, self.counting.longer)

    def reader(self) -> Reader | None:
        """The row of the list, or the only one there is."""
        found: Reader | None = self.list.table.current_row()
        return found or (next(iter(self.readers.all.values())) if self._is_alone() else None)

    def _is_alone(self) -> bool:
        return len(self.readers.all) == 1 and is_for_one(self.place)

    def wanted(self, text: Correspondence, reader: Reader) -> Wanted:
        """While the text is changed, its whole page alone; the e-mail of who gets no page."""
        found = super().wanted(text, reader)
        is_page = self.rewriting.is_open and not self.rewriting.is_of_emails
        return replace(found, by_email=False, keys=(), is_whole=True) if is_page else found

    def look_at(self, party_id: int) -> None:
        self.list.read(party_id)

    def step(self, by: int) -> None:
        self.list.table.step(by)

    def nearest(self, readers: list[Reader]) -> Reader:
        """One who is shown in the list, if there is any."""
        return next((each for each in self.list.table.shown_rows() if each in readers), readers[0])

    def proofs(self) -> list[Reader]:
        """Those whose letters are printed, or those of the e-mails when the list shows no others."""
        shown = {each.id for each in self.list.table.shown_rows()}
        readers = [each for each in self.readers.chosen() if each.id in shown]
        printed = [] if self.list.chips.current() == "email" else list(filter(self.readers.on_paper, readers))
        return printed or readers

    def say_nobody(self, _reader: Reader | None) -> None:
        self.choices.offer_somebody()

    def _correct(self, left_out: LeftOut) -> None:
        """Go to the record of somebody whom the text cannot reach; the desk stays as it is."""
        self.keep_draft()
        self.context.go_to(OneMember(left_out.reader.id))

    # Room

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.show_parts()

    def show_parts(self) -> None:
        """Share out the room: on a small window the options lie over the page, on demand; a text that is changed takes
        the place of the readers."""
        is_narrow, is_writing = self.width() < NARROW, self.rewriting.is_open
        if not is_narrow or is_writing:
            self.message.options.setChecked(False)
        is_read_only = self.context.opened.store.is_read_only
        has_options = not is_writing and (not is_narrow or self.message.options.isChecked())
        has_message = self.rewriting.show_editor(is_narrow=is_narrow)
        for part, is_shown in (
            *((each, not is_writing and not self._is_alone()) for each in (self.list, self._edge)),
            (self.foot, not is_writing and not self.is_of_model),
            (self.foot.send, not is_read_only),
            (self.list.add, not is_read_only),
            (self.options, has_options),
            (self.message, has_message),
            (self.message.options, is_narrow and not is_writing),
            (self.message.place, not is_writing),
            *((each, not is_writing and not is_read_only) for each in (self.message.mail.edit, self.message.change)),
        ):
            part.setVisible(is_shown)
        self._lay_over(is_narrow)
        self.message.setMaximumWidth(PREVIEW_WIDTH if is_writing and not is_narrow else _NO_LIMIT)
        self.message.set_brief(is_narrow or is_writing)
        self.list.set_narrow(is_narrow, is_picked=may_add(self.place))
        self.foot.key.setVisible(not is_narrow and not is_read_only)
        self.options.set_read_only(is_read_only)
        self.foot.trial.setVisible(not self.senders.prefers_drafts)
        self.header.back.setText(_("Mailing") if is_writing and not self.is_of_model else self._page_before)
        if self.text is not None and is_writing:
            said = self.text.remark or _("The same for the e-mail and the letter")
            self.header.show_texts(_(self.text.wording.label), said)
        elif self.text is not None and self._is_alone():
            name = next(iter(self.readers.all.values())).addressee.name
            self.header.show_texts(_("Write to {name}", name=name), self.text.title)
        elif self.text is not None:
            self.header.show_texts(self.text.title, self.text.subtitle)

    def _toggle_options(self, is_shown: bool) -> None:
        self.show_parts()
        (self.options.kinds if is_shown else self.message.options).setFocus()

    def _lay_over(self, is_narrow: bool) -> None:
        """Put the options over the page, below the button that shows them, or beside it where there is room."""
        if not is_narrow:
            self.middle.addWidget(self.options)
            return
        self.middle.removeWidget(self.options)
        self.middle.activate()
        page = self.message.geometry()
        self.options.setGeometry(self.width() - OPTIONS_WIDTH, page.y() + HEAD, OPTIONS_WIDTH, page.height() - HEAD)
        self.options.raise_()
