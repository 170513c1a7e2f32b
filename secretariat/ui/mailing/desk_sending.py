"""What leaves: a trial to oneself, or all of it, which can be held back for twenty seconds."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject
from shiboken6 import isValid

from secretariat.base.formats import time_text
from secretariat.base.i18n import _, ngettext
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.mailing.rules import HELD_S
from secretariat.ui.act import act
from secretariat.ui.context import Notice
from secretariat.ui.dialogs.files import ask_folder
from secretariat.ui.jobs import Job
from secretariat.ui.mailing.account import open_account
from secretariat.ui.mailing.desk_words import left_text
from secretariat.ui.printing import PrintPreview, preview_print, show_pdf

if TYPE_CHECKING:
    from secretariat.ui.mailing.letters_page import LettersPage


class Sending(QObject):
    """One gesture at a time. Without an address to send from, the first one asks for it and then goes on."""

    def __init__(self, desk: LettersPage) -> None:
        super().__init__(desk)
        self._desk, self._context = desk, desk.context
        self._job: Job | None = None

    @property
    def is_under_way(self) -> bool:
        return self._job is not None

    def try_out(self) -> None:
        """Send what is on the screen to oneself."""
        desk, text, reader = self._desk, self._desk.text, self._desk.reader()
        if text is None or reader is None or self._job is not None or not self._has_address(self.try_out):
            return
        app, keys, sender = self._context.opened, desk.keys(), desk.senders.sender().key
        self._begin(lambda _p: app.try_out(text, reader.addressee, enclosures=keys, sender=sender), self._tried)

    def _tried(self, address: str) -> None:
        now = self._context.local(self._context.opened.clock.now())
        self._desk.say_tried(time_text(now.time()))
        self._context.notify(_("Trial sent to {address}", address=address))

    def proof(self) -> None:
        """Show letters as they are printed; nothing leaves."""
        desk, text, keys = self._desk, self._desk.text, self._desk.keys()
        chosen = [desk.readers.as_sent(each) for each in desk.proofs()]
        if text is not None and chosen:
            preview_print(
                self._context,
                desk,
                lambda target, progress: text.write_pages(target, chosen, keys, progress),
                title=ngettext("Proof of {count} letter", "Proof of {count} letters", len(chosen)),
                file_name=_("Proof") + f" {text.known_as}.pdf",
                waiting=_("Writing the messages"),
            )

    def send(self) -> None:
        """Give everything to the outbox; letters open in the print preview."""
        desk, text = self._desk, self._desk.text
        chosen = {each.id: desk.readers.ways(each) for each in desk.readers.chosen()}
        may_send = desk.foot.send.isVisible() and desk.foot.send.isEnabled()
        if text is None or not chosen or self._job is not None or not may_send:
            return
        known = {each.party_id for each in text.addressees}
        lost = next((each for each in desk.readers.chosen() if each.id not in known), None)
        if lost is not None:
            said = _("Nothing was sent: this text does not reach {name}, who is ticked.", name=lost.addressee.name)
            self._context.notify(said, kind="refused")
            return
        emails, letters = desk.counts()
        if emails and not self._has_address(self.send):
            return
        app, keys, sender = self._context.opened, desk.keys(), desk.senders.sender().key
        has_drafts = bool(emails) and not sender
        folder = (desk.senders.folder or ask_folder(desk, _("Folder for the drafts"))) if has_drafts else None
        if has_drafts and folder is None:
            return
        pages = passing(passing_folder("letters") / safe_file_name(f"{text.known_as}.pdf")) if letters else None

        def work(progress: Progress) -> tuple[list[Path], int, bytes]:
            mailing_id = app.write_out(
                text, chosen, enclosures=keys, sender=sender, letters_to=pages, held_s=HELD_S, progress=progress
            )
            drafts = app.write_drafts(mailing_id, folder, progress) if folder is not None else []
            return drafts, mailing_id, pages.read_bytes() if pages is not None else b""

        def taken(made: tuple[list[Path], int, bytes]) -> None:
            self._taken(text.known_as, emails, letters, *made)

        self._begin(work, taken, _("Writing the messages"))

    def _has_address(self, then: Callable[[], None]) -> bool:
        """Whether there is an address to send from, or drafts are preferred; else it is asked for first."""
        desk = self._desk
        untyped = desk.senders.untyped()
        if desk.senders.is_ready and untyped is None:
            return True

        def go_on() -> None:
            desk.senders.follow_sheet()
            desk.show_senders()
            desk.chosen_changed()
            then()

        open_account(desk.window(), self._context, go_on, account=untyped)
        return False

    def _begin(self, work: Callable[[Progress], object], then: Callable[..., object], title: str = "") -> None:
        self._job = act(self._context, work, on_done=then, owner=self._desk, lane="files", title=title)
        self._job.ended.connect(self._ended)

    def _ended(self) -> None:
        self._job = None

    def _taken(self, title: str, emails: int, letters: int, drafts: list[Path], mailing_id: int, pages: bytes) -> None:
        """The notice holds everything for a moment."""
        context, come_back = self._context, self._desk.leave_sent(mailing_id)
        preview = show_pdf(context, self._desk.window(), title, f"{title}.pdf", pages) if pages else None

        def text_at(seconds: int) -> str:
            return left_text(emails, letters, 0 if drafts else seconds)

        context.notices.posted.emit(
            Notice(
                text=text_at(HELD_S),
                is_undoable=True,
                action=_("Hold back"),
                seconds=HELD_S,
                text_at=text_at,
                written=drafts[0].with_name(safe_file_name(title)) if drafts else None,
                on_action=lambda: self._hold_back(mailing_id, drafts, come_back, preview),
            )
        )

    def _hold_back(
        self, mailing_id: int, drafts: list[Path], come_back: Callable[[], object], preview: PrintPreview | None
    ) -> None:
        """Nothing leaves, and all is as it was."""
        app, context = self._context.opened, self._context
        if preview is not None and isValid(preview):
            preview.reject()

        def back(_label: object) -> None:
            context.notify(_("Nothing has left: all of it is held back here."))
            come_back()

        act(context, lambda _progress: app.hold_back(mailing_id, drafts), on_done=back, owner=self._desk)
