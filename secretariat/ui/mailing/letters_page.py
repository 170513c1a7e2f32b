"""What the desk « Écrire » and the weekly letter share: a text for many, seen as each reader gets it, then sent."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.mailing.printing import Correspondence
from secretariat.ui.context import UiContext
from secretariat.ui.mailing.desk_check import Checked, Checking, Counting
from secretariat.ui.mailing.desk_compose import Wanted
from secretariat.ui.mailing.desk_head import DeskFoot
from secretariat.ui.mailing.desk_message import MessagePane
from secretariat.ui.mailing.desk_readers import Reader, Readers
from secretariat.ui.mailing.desk_senders import Senders
from secretariat.ui.mailing.desk_sending import Sending
from secretariat.ui.mailing.desk_words import leaving, verb
from secretariat.ui.page import Page

NARROW = 1100


class LettersPage(Page):
    """The message of one reader, and the foot that sends all of them. Whoever inherits knows which reader is read."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.text: Correspondence | None = None
        self.checked: Checked | None = None
        self.readers, self.senders = Readers(), Senders(context.settings)
        self.message, self.foot = MessagePane(context), DeskFoot()
        self.checking, self.counting = Checking(context, self._show_checked, self), Counting(context, self)
        self.sending = Sending(self)
        self.message.stepped.connect(self.step)
        self.message.versions.chosen.connect(self._show_version)
        self.counting.counted.connect(self._say_leaving)
        self.foot.trial_asked.connect(self.try_out)
        self.foot.send_asked.connect(self.send)
        for keys, call in (
            ("Alt+Left", partial(self.step, -1)),
            ("Alt+Right", partial(self.step, 1)),
            ("Ctrl+T", self.try_out),
            ("Ctrl+Return", self.go_on),
        ):
            key = QShortcut(QKeySequence(keys), self, context=Qt.ShortcutContext.WidgetWithChildrenShortcut)
            key.setAutoRepeat(keys.startswith("Alt"))
            key.activated.connect(call)

    # What each of the two knows

    def reader(self) -> Reader | None:
        """Who is being read."""
        raise NotImplementedError

    def look_at(self, party_id: int) -> None:
        """Go to the message of somebody."""
        raise NotImplementedError

    def step(self, by: int) -> None:
        """Go to the next reader, or to the one before."""
        raise NotImplementedError

    def keys(self) -> Collection[str]:
        """What goes with the text."""
        raise NotImplementedError

    def leave_sent(self, mailing_id: int) -> Callable[[], object]:
        """It was given to the outbox; what brings it back is called when it is held back."""
        raise NotImplementedError

    def say_nobody(self, reader: Reader | None) -> None:
        """Say why there is no message to show."""
        self.message.say_nobody(_("Nobody is chosen"), "")

    def say_tried(self, at: str) -> None:
        """A trial was sent at that hour."""

    def proofs(self) -> list[Reader]:
        """Whose letters a proof shows."""
        chosen = self.readers.chosen()
        return list(filter(self.readers.on_paper, chosen)) or chosen

    def ordered(self, versions: Mapping[str, int]) -> Mapping[str, int]:
        """The versions of the text with how many read them, in the order in which they are offered."""
        return versions

    # Keys and buttons

    def try_out(self) -> None:
        """Send what is on the screen to oneself."""
        self.sending.try_out()

    def send(self) -> None:
        """Give everything to the outbox."""
        self.sending.send()

    def go_on(self) -> None:
        """Ctrl+Entrée."""
        self.send()

    def print_rows(self) -> None:
        """Ctrl+P: a proof of the letters."""
        self.sending.proof()

    # Checking

    def check(self) -> None:
        """Fill in every text, aside."""
        if self.text is None:
            return
        self.checked = None
        self.checking.begin(self.text, self.readers.reachable())
        self.chosen_changed()

    def _show_checked(self, checked: Checked) -> None:
        self.checked = checked
        self.readers.set_gaps(checked.gaps)
        self.chosen_changed()

    # Who gets it, and who is being read

    def counts(self) -> tuple[int, int]:
        """How many e-mails and letters leave."""
        chosen = self.readers.chosen()
        return sum(map(self.readers.by_email, chosen)), sum(map(self.readers.on_paper, chosen))

    def chosen_changed(self) -> None:
        """Say again what leaves, and how that stands."""
        text, chosen = self.text, self.readers.chosen()
        if text is None:
            return
        versions = self.checked.versions if self.checked is not None else {}
        counts = Counter(versions[each.id] for each in chosen if each.id in versions)
        self.message.versions.show_versions(self.ordered(counts), text.versions_title)
        on_paper = [each.addressee for each in chosen if self.readers.on_paper(each)]
        self.counting.ask(text, on_paper if self.checked is not None else (), self.keys())
        self._say_leaving()
        self.follow()

    def _say_leaving(self) -> None:
        emails, letters = self.counts()
        if self.text is not None and self.text.obstacle and self.readers.chosen():
            self.message.say_obstacle(self.text.obstacle, self.text.remedy)
        else:
            self.message.say_obstacle(self._obstacle() if self.readers.chosen() else "")
        does = verb(emails, letters, are_drafts=self.senders.prefers_drafts)
        lasts = self.senders.lasts(emails, self.context.local(self.context.opened.clock.now()))
        parts = leaving(emails, letters, lasts=lasts, pages=self.counting.pages)
        self.foot.show_counts(parts, does, self._obstacle() or ("" if self.checked else _("Reading every text")))

    def _obstacle(self) -> str:
        """Why nothing may leave now."""
        assert self.text is not None
        if not self.readers.chosen():
            return _("Choose at least one person")
        return self.text.obstacle or (self.checked.fault if self.checked is not None else "")

    def follow(self) -> None:
        """Show what the current reader gets."""
        reader, text = self.reader(), self.text
        chosen = self.readers.chosen()
        if text is None or reader is None or not chosen:
            self.message.say_place("", 0, 0)
            self.say_nobody(reader)
            self.message.show_reader(None)
            return
        at = next((at for at, each in enumerate(chosen, start=1) if each.id == reader.id), 0)
        self.message.say_place(reader.addressee.name, at, len(chosen))
        if self.checked is not None:
            self.message.versions.mark(self.checked.versions.get(reader.id, ""))
        self.message.show_reader(self.wanted(text, reader))

    def wanted(self, text: Correspondence, reader: Reader) -> Wanted:
        """What is shown of a reader."""
        return Wanted(
            text=text,
            addressee=self.readers.as_sent(reader),
            by_email=self.readers.by_email(reader),
            on_paper=self.readers.on_paper(reader),
            keys=self.keys(),
        )

    def _show_version(self, name: str) -> None:
        assert self.checked is not None
        readers = [each for each in self.readers.chosen() if self.checked.versions.get(each.id) == name]
        if readers:
            self.look_at(self.nearest(readers).id)

    def nearest(self, readers: list[Reader]) -> Reader:
        """Of those who read a version, whose message shows it."""
        return readers[0]

    def show_senders(self) -> None:
        """Say who writes; a trial goes to an address that was tried."""
        sender = self.senders.sender()
        self.message.mail.show_sender(sender.name, sender.address)
        self.foot.trial.setVisible(self.may_try)

    @property
    def may_try(self) -> bool:
        """Whether a trial can be sent from here."""
        return not self.senders.prefers_drafts and not self.context.opened.store.is_read_only
