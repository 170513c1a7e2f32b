"""« Vote en ligne »: the sheet over a meeting or its sitting, from the voters' file to the votes that come back."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.directory.places import Sitting
from secretariat.interchange.foreign import open_votes
from secretariat.interchange.shapes import VoteFile
from secretariat.meetings.phrases import votes_text
from secretariat.meetings.voting.commands import TakeOnlineVotes
from secretariat.meetings.voting.rules.electorate import ways_in_advance
from secretariat.meetings.voting.rules.online.polls import OVER, Ground, Taken
from secretariat.meetings.voting.rules.online.reading import NOT_PROVIDED, keeps_original
from secretariat.meetings.voting.rules.online.sending import Tool
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.gestures import press
from secretariat.ui.icons import set_icon
from secretariat.ui.live import Live
from secretariat.ui.online import words
from secretariat.ui.online.drops import ENDINGS, VoteDrops
from secretariat.ui.online.notes import taken_text
from secretariat.ui.online.preparing import PreparingView
from secretariat.ui.online.taking import TakingView
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import (
    KeyCap,
    Picture,
    boxed,
    button,
    clear,
    column,
    label,
    line,
    row,
    show_added,
    stacked,
)
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, Panel, ScrollColumn
from secretariat.ui.widgets.progress import JobBar
from secretariat.ui.widgets.recording import records
from secretariat.ui.written import table_kinds, write_file

PREPARE, TAKE = "prepare", "take"
_NARROW = 1060


class OnlineDesk(SheetDialog):
    """Reads the meeting again whenever it changes; nothing is recorded before Ctrl+Entrée."""

    def __init__(self, parent: QWidget, context: UiContext, meeting_id: int, *, in_hand: str, prepares: bool) -> None:
        super().__init__(parent, _("Online vote"), size=QSize(1224, 720))
        self._context, self._app, self._meeting_id = context, context.opened, meeting_id
        self._ground: Ground | None = None
        self._shows_cards = self._is_recording = False
        self.parts = Segment(
            [(PREPARE, _("Prepare the vote"), "upload"), (TAKE, _("Take in the votes"), "download")],
            name=_("Online vote"),
        )
        self.parts.choose(PREPARE if prepares else TAKE)
        self.head.insertWidget(1, self.parts)
        self.preparing, self.taking, self._waiting = PreparingView(), TakingView(in_hand), self._empty_page()
        self._pages = stacked(self._waiting, self.taking, self.preparing)
        self._pages.setMinimumSize(1, 1)  # pages that are not shown do not make the sheet larger than its window
        self.progress = JobBar()
        self.progress.setContentsMargins(26, 8, 26, 8)
        self.body.setContentsMargins(0, 0, 0, 0)
        self.body.setSpacing(0)
        for part, share in ((line(), 0), (self._pages, 1), (self.progress, 0)):
            self.body.addWidget(part, share)
        self.flip = button("", icon="vote", on=lambda: self._show_cards(not self._shows_cards))
        self._sign, self.said, self._key = Picture("info"), label("", "small", wrap=True), KeyCap("Ctrl+Enter")
        self.footer.takeAt(0)
        self.footer.addLayout(row(self.flip, self._sign, (self.said, 1), self._key), 1)
        self.main = self.add_button("", "primary", icon="check", on=self._act)
        self.parts.chosen.connect(lambda _key: self._refresh())
        self.taking.changed.connect(self._refresh)
        self.taking.file_asked.connect(self.choose_file)
        self.taking.cards_asked.connect(self._show_cards)
        self.taking.ready.connect(self.main.setFocus)
        VoteDrops(self, self.read_files, lambda: not self._app.store.is_read_only, endings=("",))
        self._live = Live(self, context)
        self._refresh()
        act(context, self._prepare, on_done=lambda _none: self._ask(), owner=self, is_quiet=True)

    def _empty_page(self) -> QWidget:
        self.choose = button(_("Choose a file"), icon="upload", on=self.choose_file)
        self.see = button(_("See the result"), icon="vote", on=self._see_result)
        self.empty = EmptyState("upload", "", actions=(self.choose, self.see), tone="info")
        self.refusal, self._taken = ResultStrip(), column(spacing=6)
        zone = Panel("soft")
        zone.add(None, self.empty, None)
        page = Panel("surface", margins=(26, 14))
        page.add(self.refusal, (zone, 1), self._taken)
        return ScrollColumn(page)

    def _prepare(self, _progress: Progress) -> None:
        """Items to be voted get their resolutions, as when the sitting opens."""
        if not self._app.store.is_read_only:
            with suppress(Refusal):
                self._app.voting.make_resolutions(self._meeting_id)

    def _ask(self) -> None:
        self._live.ask(lambda app: app.voting.online_ground(self._meeting_id), self._show_ground)

    # What is shown

    def _show_ground(self, ground: Ground) -> None:
        is_first, self._ground = self._ground is None, ground
        self.set_subtitle(ground.sitting.meeting.title)
        self.preparing.show_ground(ground)
        clear(self._taken)
        for each in ground.taken:
            keep = button(_("Save the file…"), "link", compact=True, on=partial(self._save_taken, each))
            self._taken.addWidget(boxed(row(Picture("check", "ok"), ElidedLabel(taken_text(each, ground)), keep)))
        show_added(self._taken)
        self.taking.show_ground(ground)
        if is_first:
            self._take_focus()

    def _refresh(self) -> None:
        ground, reading = self._ground, self.taking.reading
        prepares = self.parts.current() == PREPARE
        self._pages.setCurrentWidget(self.preparing if prepares else self.taking if reading else self._waiting)
        is_narrow = self.width() < theme.current().px(_NARROW)
        self.head.setContentsMargins(*((20, 8, 14, 6) if is_narrow else (26, 16, 20, 12)))
        self.footer.setContentsMargins(*((20, 8, 20, 8) if is_narrow else (26, 14, 26, 16)))
        for view in (self.preparing, self.taking):
            view.arrange(is_narrow=is_narrow, shows_cards=self._shows_cards or not is_narrow)
        self.flip.setVisible(is_narrow and (prepares or reading is not None))
        self.flip.setText(_("Back to the list") if self._shows_cards else _("The steps") if prepares else _("Result"))
        is_over = ground is not None and {poll.bar for poll in ground.polls} == {OVER}
        may_take = ground is not None and not is_over and not self._app.store.is_read_only
        if is_over:
            self.empty.set_texts(_("These votes are over"), _("Nothing is taken in any more."))
        else:
            self.empty.set_texts(
                _("Drop the file of the votes here"),
                _("As the tool gives it: answers, list of those who voted, or result. No column needs renaming."),
            )
        self.choose.setVisible(not is_over)
        self.choose.setEnabled(may_take)
        self.see.setVisible(is_over)
        self.main.setText(_("Save the file") if prepares else words.record_text(reading))
        set_icon(self.main, "download" if prepares else "check")
        self.main.setEnabled(ground is not None if prepares else may_take and reading is not None)
        self._key.setVisible(not prepares and self.main.isEnabled())
        self._say(*self._footnote(prepares, is_narrow=is_narrow))

    def _say(self, sign: str, text: str, tone: str = "") -> None:
        set_prop(self.said, tone=tone)
        self._sign.set_picture(sign, tone or "text2")
        self._sign.setVisible(bool(text))
        self.said.setText(text)

    def _footnote(self, prepares: bool, *, is_narrow: bool) -> tuple[str, ...]:
        ground, reading = self._ground, self.taking.reading
        if ground is not None and (prepares or reading is None) and not ways_in_advance(ground.sitting.statutes):
            return "alert", _(NOT_PROVIDED[self.taking.answers.counted_as]), "warn"
        if prepares:
            return "lock", _("This file holds addresses: delete it after the vote.")
        if ground is None or reading is None:
            return "info", ""
        secret = [box for box in reading.filled or reading.boxes if box.poll.is_secret]
        if any(len(set(box.voters.values())) == 1 for box in secret):
            return "alert", _("Secret ballot with one voter in this file: the totals would tell that choice.")
        if secret:
            return "lock", _("Secret ballot: only the totals and the list of voters are kept, never the link.")
        if is_narrow and reading.quorum is not None and reading.quorum.threshold is not None:
            quorum = _("quorum reached") if reading.quorum.is_reached else _("quorum not reached")
            return "info", f"{votes_text(reading.votes)} · {quorum}"
        if ground.is_after:
            return "info", _("The sitting is closed: these votes are decided at once. Ctrl Z undoes all.")
        if ground.is_past and not ground.is_sitting:
            return "info", _("Results are proclaimed in the sitting; without one, record the meeting as held first.")
        if keeps_original(reading, ground):
            return "info", _("The file is attached to the meeting. Ctrl Z undoes all.")
        return "info", _("The list of its voters is attached to the meeting. Ctrl Z undoes all.")

    def _show_cards(self, is_shown: bool) -> None:
        self._shows_cards = is_shown
        self._refresh()

    def _take_focus(self) -> None:
        if self.parts.current() == PREPARE:
            self.preparing.tools[self.preparing.tool].setFocus()
        elif self.taking.reading is not None:
            self.taking.take_focus()
        else:
            (self.see if self.choose.isHidden() else self.choose).setFocus()

    def _refuse(self, refusal: Refusal | str) -> None:
        if self.taking.reading is None:
            self.refusal.set_result("bad", str(refusal))
        else:
            self._show_cards(False)
            self.taking.note.refuse(str(refusal))

    # Files

    def choose_file(self) -> None:
        kinds = [(_("Files of votes"), " ".join(f"*{each}" for each in ENDINGS))]
        path = self._context.ask_open(self, _("Take in the votes"), kinds)
        self.read_files([path] if path is not None else ())

    def read_files(self, paths: Sequence[Path]) -> None:
        """Read files away from the window, then show what they bring."""
        if not paths:
            return

        def work(progress: Progress) -> list[VoteFile]:
            return [open_votes(path, progress=progress) for path in paths]

        self.parts.choose(TAKE)
        job = act(
            self._context,
            work,
            lane="files",
            title=_("Reading the votes"),
            on_done=self._add,
            on_refused=self._refuse,
            owner=self,
        )
        self.progress.follow(job)

    def _add(self, files: Sequence[VoteFile]) -> None:
        self.refusal.set_result("bad", "")
        self.taking.add_files(files)
        self._take_focus()

    def _save_voters(self) -> None:
        tool, ground = self.preparing.tool, self._ground
        assert ground is not None
        plain = (_("Text file"), "*.txt") if tool in (Tool.BELENIOS, Tool.FORM) else (_("CSV file"), "*.csv")
        kinds = table_kinds() if tool is Tool.TABLE else (plain,)
        name = _("voters {reference}", reference=ground.sitting.meeting.reference) + kinds[0][1][1:]
        if target := self._context.ask_save(self, _("Save the file"), name, kinds):
            write_file(
                self._context,
                target,
                lambda _p: self._app.voting.write_voters(self._meeting_id, tool, target),
                title=_("Save the file"),
                said=lambda _count: self._say_saved(target),
                owner=self,
            )

    def _save_taken(self, taken: Taken) -> None:
        def work(_progress: Progress) -> None:
            assert target is not None
            with replacing(target) as partial_file:
                partial_file.write_bytes(self._app.voting.online_file(taken.id))

        if target := self._context.ask_save(self, _("Save the file"), taken.file_name):
            write_file(
                self._context,
                target,
                work,
                title=_("Save the file"),
                owner=self,
                said=lambda _none: self._say_saved(target),
            )

    def _say_saved(self, target: Path) -> str:
        """The notices of the window lie under the sheet."""
        text = _("“{name}” is saved.", name=target.name)
        self._say("check", text)
        return text

    # Recording

    def _act(self) -> None:
        reading = self.taking.reading
        if self.parts.current() == PREPARE:
            self._save_voters()
        elif reading is not None and reading.obstacle is not None:
            self.taking.take_focus()
            self._say("alert", words.hindrance(reading), "warn")
        elif reading is not None and not self._is_recording:
            command = TakeOnlineVotes(meeting_id=self._meeting_id, files=self.taking.files, answers=self.taking.answers)
            self._is_recording = True
            act(
                self._context,
                lambda _p: self._app.voting.take_online_votes(command),
                on_done=lambda _reading: self.accept(),
                on_refused=self._refuse,
                owner=self,
            ).ended.connect(self._has_answered)

    def _has_answered(self) -> None:
        self._is_recording = False

    def _see_result(self) -> None:
        self.accept()
        self._context.go_to(Sitting(self._meeting_id))

    def reject(self) -> None:
        """Names that were given and totals that were typed are not lost by one key."""
        answers = self.taking.answers
        if (len(answers.people) > 1 or answers.totals) and not self._context.ask(
            self,
            _("Close without recording these votes?"),
            _("What you said of this file is forgotten."),
            verb=_("Close"),
            is_final=False,
        ):
            return
        super().reject()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        focus = self.focusWidget()
        if records(event):
            if self.main.isEnabled():
                press(self.main, self._act)
        elif event.key() == Qt.Key.Key_Escape and self._shows_cards and self.flip.isVisible():
            self._show_cards(False)
        elif event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            super().keyPressEvent(event)
        elif isinstance(focus, QPushButton) and not event.isAutoRepeat():
            focus.click()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._refresh()
