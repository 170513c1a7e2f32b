"""« La lettre »: the message of the week writes itself from what the program knows, and each reader gets his own."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QHideEvent, QKeySequence, QResizeEvent, QShortcut
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.application import Application
from secretariat.association.rows import AssociationSheet
from secretariat.base.errors import Refusal
from secretariat.base.formats import full_day_month
from secretariat.base.i18n import _
from secretariat.directory.places import OneMember, WeeklyLetter
from secretariat.mailing.accounts import Account
from secretariat.newsletter.printing import NewsletterLetters
from secretariat.newsletter.rows import IssueSheet
from secretariat.newsletter.rules import IssueState
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.jobs import Job
from secretariat.ui.live import Live
from secretariat.ui.mailing.desk_aside import Aside
from secretariat.ui.mailing.desk_check import Checked
from secretariat.ui.mailing.desk_origins import untyped
from secretariat.ui.mailing.desk_readers import Reader, readers_of
from secretariat.ui.mailing.letters_page import NARROW, LettersPage
from secretariat.ui.newsletter.head import AfterFoot, IssueHead
from secretariat.ui.newsletter.parts import Parts
from secretariat.ui.newsletter.subject import SubjectField
from secretariat.ui.newsletter.text import copied_link
from secretariat.ui.newsletter.typed import Typed
from secretariat.ui.widgets.basics import button, column, line, row, stacked
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.panels import EmptyState, Panel, centred

_WIDTH, _CARD = 488, 640
_NO_LIMIT = 16_777_215
_PARTS, _EMPTY = range(2)


@dataclass(frozen=True, slots=True)
class Shown:
    """What the page reads at once."""

    letters: NewsletterLetters
    association: AssociationSheet
    domains: tuple[str, ...]
    untyped: tuple[Account, ...]

    @classmethod
    def of(cls, app: Application) -> Shown:
        """The letter that is worked on, with what stands around it."""
        domains = tuple(each.name for each in app.members.domains())
        letters = app.newsletter.letters().avoiding(app.outbox.refused_addresses())
        return cls(letters, app.association.sheet(), domains, untyped(app))


class NewsletterPage(LettersPage):
    """The parts of the letter at the left, the letter of one reader at the right."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self.shown: Shown | None = None
        self.typed = Typed(self)
        self._reader_id: int | None = None
        self._under_way = 0
        self._wish: Callable[[], object] | None = None
        self._wanted_anyway: date | None = None
        self._is_new, self._is_checked = True, False
        self.head, self.after = IssueHead(), AfterFoot()
        self.parts = Parts(self)
        self.subject = SubjectField(self.message.mail)
        self.empty = EmptyState("mail", "")
        self._stack = stacked(self.parts.view, centred(self.empty))
        self.left = Panel("surface", margins=(0,), spacing=0)
        self.aside = Aside()
        self.left.add(self.head, (self._stack, 1), self.aside)
        self._edge = line(vertical=True)
        self._middle = row(self.left, self._edge, (self.message, 1), spacing=0)
        self.setLayout(column((self._middle, 1), self.foot, self.after, spacing=0))
        for each in (self.left, self._edge, self.message, self.foot, self.after, self.message.options):
            each.hide()  # until there is a letter to show
        self.message.set_brief(True)
        self.message.mail.card.setMaximumWidth(_CARD)
        self.live = Live(self, context, Shown.of, self._show)
        self._connect()

    def _connect(self) -> None:
        self.head.preview.toggled.connect(self._share_room)
        self.after.next_asked.connect(self._prepare_next)
        self.aside.remedy_asked.connect(lambda left_out: self.context.go_to(OneMember(left_out.reader.id)))
        self.aside.reason_asked.connect(self.parts.list_left_out)
        self.message.mail.text_asked.connect(self.subject.begin)
        self.message.change.clicked.connect(self.activate)
        self.subject.renamed.connect(lambda text: self.do(lambda app, week: app.newsletter.set_subject(week, text)))
        for keys, call in (
            (QKeySequence.StandardKey.Paste, self._paste),
            ("Alt+Up", lambda: self.parts.view.step(-1)),
            ("Alt+Down", self._step_down),
        ):
            key = QShortcut(QKeySequence(keys), self, context=Qt.ShortcutContext.WidgetWithChildrenShortcut)
            key.activated.connect(call)

    # What the window asks

    def activate(self) -> None:
        """Put the cursor into the greeting; what it ended with last week is selected."""
        self.live.when_shown(self._begin_typing)

    def _begin_typing(self) -> None:
        block = next((each for each in self.issue.blocks if each.id in self.parts.texts), None)
        if block is None or not block.is_on or self.is_read_only:
            (self.after.following if self.after.isVisible() else self.message.mail.text).setFocus()
            return
        field, is_new = self.parts.texts[block.id], block.is_last_weeks and block.id not in self.typed.texts
        QTimer.singleShot(0, field, lambda: field.take_cursor(on_last_sentence=is_new))  # once it has its place

    def areas(self) -> list[QWidget]:
        return [self.parts.view, self.message, self.foot]

    def step_back(self) -> None:
        """Échap: out of a page that is looked at, of the choice of dates, of the preview."""
        if self.message.leave_file():
            return
        if self.parts.programme.is_choosing:
            self.parts.choose_dates()
        elif self.head.preview.isChecked():
            self.head.preview.setChecked(False)

    # Showing

    @property
    def issue(self) -> IssueSheet:
        """The letter that is shown."""
        assert self.shown is not None
        return self.shown.letters.issue

    @property
    def is_read_only(self) -> bool:
        """Whether nothing can be changed: the letter has left, or the file takes nothing."""
        return self.context.opened.store.is_read_only or self.issue.state is IssueState.SENT

    def _show(self, found: Shown) -> None:
        if self._under_way:
            return  # what was clicked meanwhile is not in this answer: it is read again
        self.shown = found
        if self._is_new:
            self.typed.restore()
        self.text = self.typed.join(found.letters)
        self.readers.show(readers_of(found.letters.addressees))
        self.senders.set_association(found.association, found.untyped)
        self.show_senders()
        self.show_again()
        self.check()
        self._is_new = False

    def show_again(self) -> None:
        """Show the parts once more, as they were read."""
        if self.shown is None:
            return
        reader = self.reader()
        values = dict(self.text.values(reader.addressee)) if self.text is not None and reader is not None else {}
        self.head.show_issue(self.issue)
        self.after.show_issue(self.issue)
        self.parts.show(self.shown.letters, values, self.shown.domains)
        self._say_nothing_to_say()
        self._share_room()

    def _say_nothing_to_say(self) -> None:
        """In August there may be nothing to tell: say until when."""
        issue = self.issue
        is_bare = not issue.dates and not issue.tenders and all(each.is_last_weeks for each in issue.blocks)
        is_skipped = issue.state is IssueState.SKIPPED
        is_empty = is_skipped or (issue.state is IssueState.DRAFT and is_bare and self._wanted_anyway != issue.week)
        if is_empty:
            until = _("No date before {day}", day=full_day_month(issue.next_on)) if issue.next_on else _("No date yet")
            self.empty.set_texts(_("No letter this week") if is_skipped else until)
            actions = [button(_("Write anyway"), icon="edit", on=self._write_anyway)]
            if not is_skipped:
                actions.append(button(_("Skip this week"), "primary", on=self._skip))
            self.empty.set_actions([] if self.context.opened.store.is_read_only else actions)
        self._stack.setCurrentIndex(_EMPTY if is_empty else _PARTS)

    def _prepare_next(self) -> None:
        self.do(lambda app, _week: app.newsletter.prepare_next(), lambda _week: self.activate())

    def _skip(self) -> None:
        self.do(lambda app, week: app.newsletter.skip(week))

    def _write_anyway(self) -> None:
        self._wanted_anyway = self.issue.week
        if self.issue.state is IssueState.SKIPPED:
            self.do(lambda app, week: app.newsletter.resume(week))
        self.show_again()
        self.activate()

    # Who is being read

    def reader(self) -> Reader | None:
        chosen = self.readers.chosen()
        return next((each for each in chosen if each.id == self._reader_id), next(iter(chosen), None))

    def look_at(self, party_id: int) -> None:
        self._reader_id = party_id
        self.follow()

    def open_letter(self, party_id: int) -> None:
        """Show the letter of somebody, also where it lies behind « Aperçu »."""
        self.head.preview.setChecked(self.head.preview.isVisible())
        self.look_at(party_id)

    def step(self, by: int) -> None:
        chosen, now = self.readers.chosen(), self.reader()
        if now is not None:
            self.look_at(chosen[min(max(chosen.index(now) + by, 0), len(chosen) - 1)].id)

    def keys(self) -> Collection[str]:
        return [each.name for each in self.text.joined] if self.text is not None else ()

    def ordered(self, versions: Mapping[str, int]) -> Mapping[str, int]:
        """Those who get the most calls for tenders first."""
        return {name: versions[name] for name in sorted(versions, key=_calls, reverse=True)}

    def say_nobody(self, _reader: Reader | None) -> None:
        self.message.say_nobody(_("Nobody gets the letter yet"), _("Members get it unless they want it no more."))

    def nearest(self, readers: list[Reader]) -> Reader:
        """Somebody who gets an e-mail, if there is one: a page takes longer to read."""
        return next(filter(self.readers.by_email, readers), readers[0])

    def check(self) -> None:
        """What was found before stays in sight meanwhile; nothing leaves before the answer."""
        if self.text is not None:
            self._is_checked = False
            self.checking.begin(self.text, self.readers.reachable())
            self.chosen_changed()

    def _show_checked(self, checked: Checked) -> None:
        self._is_checked = True
        super()._show_checked(checked)
        if self._reader_id is None and checked.versions:
            self._show_version(max(checked.versions.values(), key=_calls))
        self.aside.show_left_out(self.readers.aside(), len(self.readers.all))
        self._grant()

    # What is typed and done

    def keep_typed(self, block_id: int, text: str) -> None:
        """Somebody typed on: nothing leaves before he says so again."""
        self._wish = None
        self.typed.keep(block_id, text)

    def keep_draft(self) -> None:
        """The window is closing: what was typed last is kept."""
        for each in self.parts.texts.values():
            each.flush()

    def do(self, call: Callable[[Application, date], object], then: Callable[[Any], object] | None = None) -> Job:
        """Change the letter of this week; the page shows it once all that was asked is done."""
        app, week = self.context.opened, self.issue.week
        self._under_way += 1
        self._is_checked = False
        self.checking.stop()
        job = act(self.context, lambda _progress: call(app, week), on_done=then, on_refused=self.hold, owner=self)
        job.ended.connect(self._ended)
        return job

    def hold(self, why: Refusal | str) -> None:
        """Say what must be looked at: a sending that was asked for meanwhile does not take place."""
        self._wish = None
        self.context.notify(str(why), kind="refused")

    def _ended(self) -> None:
        self._under_way -= 1
        if not self._under_way:
            self.live.again()

    def try_out(self) -> None:
        self._when_ready(self.sending.try_out)

    def send(self) -> None:
        self._when_ready(self.sending.send)

    def go_on(self) -> None:
        """Ctrl+Entrée: record the call for tenders that is being typed, else send the letter."""
        form, focus = self.parts.tenders.form, QApplication.focusWidget()
        if form is not None and focus is not None and form.isAncestorOf(focus):
            form.save()
        else:
            self.send()

    def leave_sent(self, mailing_id: int) -> Callable[[], object]:
        return lambda: self.context.go_to(WeeklyLetter())

    def _when_ready(self, call: Callable[[], object]) -> None:
        """Call once all that was typed and moved is recorded, and every text was filled in."""
        self.subject.hide()
        self.keep_draft()
        self.parts.view.tell()
        self._wish = call
        self.typed.save()
        self._grant()

    def _grant(self) -> None:
        if self._wish is not None and self._is_checked and not self.typed.texts and not self._under_way:
            wish, self._wish = self._wish, None
            wish()

    def _paste(self) -> None:
        """The address of a call for tenders is taken anywhere on the page."""
        link = copied_link()
        if link and not self.is_read_only:
            self.parts.propose(link)

    def _step_down(self) -> None:
        focus = QApplication.focusWidget()
        if isinstance(focus, DateEdit):
            focus.open_calendar()  # its own meaning of Alt+↓
        else:
            self.parts.view.step(1)

    # Room

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._share_room()

    def _share_room(self) -> None:
        """On a small window the letter of a reader lies behind « Aperçu », in the place of the parts."""
        if self.shown is None:
            return
        is_narrow, is_empty = self.width() < NARROW, self._stack.currentIndex() == _EMPTY
        is_read_only = self.context.opened.store.is_read_only
        is_sent = self.issue.state is IssueState.SENT
        is_preview = is_narrow and self.head.preview.isChecked() and not is_empty
        holder = self.left.content if is_narrow else self._middle
        if holder.indexOf(self.message) < 0:
            holder.addWidget(self.message, 1)
        for part, is_shown in (
            (self.left, True),
            (self.head.preview, is_narrow and not is_empty),
            (self._stack, not is_preview),
            (self.message, not is_empty and is_preview >= is_narrow),
            (self._edge, not is_narrow and not is_empty),
            (self.foot, not is_empty and not is_sent),
            (self.foot.send, not is_read_only),
            (self.after, is_sent),
            (self.foot.key, not is_narrow and not is_read_only),
            (self.after.following, not is_read_only),
            *((each, not self.is_read_only) for each in (self.message.mail.edit, self.message.change)),
        ):
            part.setVisible(is_shown)
        self.left.setMinimumWidth(0 if is_narrow or is_empty else _WIDTH)
        self.left.setMaximumWidth(_NO_LIMIT if is_narrow or is_empty else _WIDTH)

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        if self.shown is not None and self.context.app is not None:
            self.keep_draft()
            self.typed.save()


def _calls(version: str) -> int:
    """How many calls for tenders a version tells: « 2 offres »."""
    count = version.partition(" ")[0]
    return int(count) if count.isdecimal() else 0
