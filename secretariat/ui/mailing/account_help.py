"""The right side of the account's sheet: what was tried, and what to do where it was refused."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import Qt, QUrl
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.base.i18n import _
from secretariat.ui.handing import hand_over
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, clear, column, label, row
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card, Panel

GOOGLE_PASSWORDS = "https://myaccount.google.com/apppasswords"
_TOP = Qt.AlignmentFlag.AlignTop


class Checks(Panel):
    """Says one thing at a time, below one title."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("window", margins=(24, 18, 24, 18), spacing=14, parent=parent)
        self.title = label("", "sub")
        self._lines = column(spacing=14)
        self.under_way = label(_("Trying…"), "muted")
        self.add(self.title, self._lines, self.under_way, None)
        self.wait()

    def _begin(self, title: str, *parts: QWidget) -> None:
        self.title.setText(title)
        self.under_way.hide()
        clear(self._lines)
        self._add(*parts)

    def _add(self, *parts: QWidget) -> None:
        for part in parts:
            self._lines.addWidget(part)

    def wait(self) -> None:
        """Nothing was tried yet."""
        self._begin(
            _("Check"),
            label(
                _("The program finds the server, tries the password, then sends a test to the address itself."),
                "muted",
                wrap=True,
            ),
        )

    def begin(self) -> None:
        """From now on each step appears when it is done."""
        self._begin(_("Check"))
        self.under_way.show()

    def step(self, done: str, detail: str = "") -> None:
        """One more thing that works."""
        said = [label(done, "medium"), *([label(detail, "small", wrap=True)] if detail else [])]
        self._add(boxed(row((Picture("checkcircle", "ok_fill"), _TOP), (column(*said, spacing=1), 1), spacing=10)))

    def stop(self, why: str) -> None:
        """What comes next does not work."""
        self.under_way.hide()
        self._add(boxed(row((Picture("errorc", "bad"), _TOP), (label(why, wrap=True), 1), spacing=10)))

    def look_in_box(self) -> None:
        """The test has left: only a person can say that it arrived."""
        self.under_way.hide()
        card = Card(margins=(16, 12, 16, 12), spacing=2)
        card.add(
            label(_("Look into your mailbox"), "strong"),
            label(_("The message is called “Secrétariat test”. Look among the unwanted ones too."), wrap=True),
        )
        self._add(card)

    def ask_google(self) -> None:
        """Google wants a password of its own for each program."""
        page = button(_("Open"), icon="globe", on=self._open_google, compact=True)
        self._begin(
            _("Ask Google for a password"),
            label(
                _("The one of the mailbox is not enough any more. Google gives one of 16 letters to each program."),
                wrap=True,
            ),
            _numbered(1, _("Open the page “App passwords”."), page),
            _numbered(2, _("Type “Secrétariat”, then “Create”.")),
            _numbered(3, _("Paste the 16 letters in the place of the password.")),
            ResultStrip(
                "info", _("The page does not exist?"), _("Turn on the two-step verification of the account first.")
            ),
        )

    def _open_google(self) -> None:
        hand_over(QUrl(GOOGLE_PASSWORDS), lambda: self._add(label(GOOGLE_PASSWORDS, wrap=True)))

    def refuse_passwords(self, prefer_drafts: Callable[[], object]) -> None:
        """Microsoft wants a sign-in page that this program does not have yet."""
        self._begin(
            _("Microsoft no longer accepts passwords"),
            label(
                _(
                    "Your organisation may allow them again: ask who looks after its mailboxes for “authenticated "
                    "SMTP”."
                ),
                wrap=True,
            ),
            label(_("Until then Secrétariat prepares the messages, and Outlook sends them."), wrap=True),
            boxed(row(button(_("Prepare drafts"), icon="file", on=prefer_drafts), None)),
        )

    def nothing_came(
        self, *, again: Callable[[], object], settings: Callable[[], object], drafts: Callable[[], object]
    ) -> None:
        """What to do where the test did not arrive, the likeliest first."""
        self._begin(
            _("Nothing received?"),
            _numbered(1, _("Look among the unwanted messages, then wait for two minutes.")),
            _numbered(2, _("Have the test sent once more."), button(_("Send again"), on=again, compact=True)),
            _numbered(3, _("Compare with what your host tells."), button(_("Settings"), on=settings, compact=True)),
            _numbered(4, _("Or let your mail program send."), button(_("Drafts"), on=drafts, compact=True)),
        )

    def explain_drafts(self) -> None:
        """How drafts leave."""
        self._begin(
            _("How it works"),
            _numbered(1, _("The messages are ready, each with its attachments and one address.")),
            _numbered(2, _("A double click opens each of them: read it again, send it.")),
            _numbered(3, _("In Courrier, tick those that have left.")),
            ResultStrip("warn", _("Nothing counts as sent"), _("Until you say that it has left.")),
        )


def _numbered(number: int, text: str, *beside: QPushButton) -> QWidget:
    sides: Sequence[tuple[QWidget, Qt.AlignmentFlag]] = [(each, _TOP) for each in beside]
    return boxed(row((Pill(str(number), "accent", small=True), _TOP), (label(text, wrap=True), 1), *sides, spacing=10))
