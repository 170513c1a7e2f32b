"""Show test progress and troubleshooting advice on the right of the mail account dialog."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import Qt, QUrl
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.ui.open_external import open_external_url
from secretariat.ui.widgets.basic_controls import (
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel, Panel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip

GOOGLE_APP_PASSWORDS_URL = "https://myaccount.google.com/apppasswords"
_TOP = Qt.AlignmentFlag.AlignTop


class AccountTestPanel(Panel):
    """Show the progress of the account test, or one page of advice."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("window", margins=(24, 18, 24, 18), spacing=14, parent=parent)
        self.title = label("", "sub")
        self._lines = column(spacing=14)
        self.progress_label = label(_("Trying…"), "muted")
        self.add(self.title, self._lines, self.progress_label, None)
        self.show_intro()

    def _set_page(self, title: str, *parts: QWidget) -> None:
        self.title.setText(title)
        self.progress_label.hide()
        clear_layout(self._lines)
        self._add(*parts)

    def _add(self, *parts: QWidget) -> None:
        for part in parts:
            self._lines.addWidget(part)

    def show_intro(self) -> None:
        """Explain the account test before it has run."""
        self._set_page(
            _("Check"),
            label(
                _("The program finds the server, tries the password, then sends a test to the address itself."),
                "muted",
                wrap=True,
            ),
        )

    def start_progress(self) -> None:
        """Clear the panel and show that the test is running."""
        self._set_page(_("Check"))
        self.progress_label.show()

    def add_success(self, done: str, detail: str = "") -> None:
        """Add a line for a test step that succeeded."""
        labels = [label(done, "medium"), *([label(detail, "small", wrap=True)] if detail else [])]
        self._add(
            wrap_layout(row((ThemedIcon("checkcircle", "ok_fill"), _TOP), (column(*labels, spacing=1), 1), spacing=10))
        )

    def add_failure(self, reason: str) -> None:
        """End the progress display with the reason why the test failed."""
        self.progress_label.hide()
        self._add(wrap_layout(row((ThemedIcon("errorc", "bad"), _TOP), (label(reason, wrap=True), 1), spacing=10)))

    def show_inbox_prompt(self) -> None:
        """Ask the user to check that the test e-mail arrived."""
        self.progress_label.hide()
        card = CardPanel(margins=(16, 12, 16, 12), spacing=2)
        card.add(
            label(_("Look into your mailbox"), "strong"),
            label(_("The message is called “Secrétariat test”. Look among the unwanted ones too."), wrap=True),
        )
        self._add(card)

    def show_google_help(self) -> None:
        """Explain how to create the app password that Google requires."""
        page = button(_("Open"), icon="globe", on=self._open_google, compact=True)
        self._set_page(
            _("Ask Google for a password"),
            label(
                _("The one of the mailbox is not enough any more. Google gives one of 16 letters to each program."),
                wrap=True,
            ),
            _build_numbered_step(1, _("Open the page “App passwords”."), page),
            _build_numbered_step(2, _("Type “Secrétariat”, then “Create”.")),
            _build_numbered_step(3, _("Paste the 16 letters in the place of the password.")),
            ResultStrip(
                "info", _("The page does not exist?"), _("Turn on the two-step verification of the account first.")
            ),
        )

    def _open_google(self) -> None:
        open_external_url(QUrl(GOOGLE_APP_PASSWORDS_URL), lambda: self._add(label(GOOGLE_APP_PASSWORDS_URL, wrap=True)))

    def show_microsoft_help(self, prefer_drafts: Callable[[], object]) -> None:
        """Explain that Microsoft requires a web sign-in, which is not supported, and offer drafts."""
        self._set_page(
            _("Microsoft no longer accepts passwords"),
            label(
                _(
                    "Your organisation may allow them again: ask who looks after its mailboxes for “authenticated "
                    "SMTP”."
                ),
                wrap=True,
            ),
            label(_("Until then Secrétariat prepares the messages, and Outlook sends them."), wrap=True),
            wrap_layout(row(button(_("Prepare drafts"), icon="file", on=prefer_drafts), None)),
        )

    def show_not_received_help(
        self, *, again: Callable[[], object], settings: Callable[[], object], drafts: Callable[[], object]
    ) -> None:
        """List the remedies for a test e-mail that did not arrive, the most likely first."""
        self._set_page(
            _("Nothing received?"),
            _build_numbered_step(1, _("Look among the unwanted messages, then wait for two minutes.")),
            _build_numbered_step(
                2, _("Have the test sent once more."), button(_("Send again"), on=again, compact=True)
            ),
            _build_numbered_step(
                3, _("Compare with what your host tells."), button(_("Settings"), on=settings, compact=True)
            ),
            _build_numbered_step(4, _("Or let your mail program send."), button(_("Drafts"), on=drafts, compact=True)),
        )

    def explain_drafts(self) -> None:
        """Explain how to send draft files with a mail client."""
        self._set_page(
            _("How it works"),
            _build_numbered_step(1, _("The messages are ready, each with its attachments and one address.")),
            _build_numbered_step(2, _("A double click opens each of them: read it again, send it.")),
            _build_numbered_step(3, _("In Courrier, tick those that have left.")),
            ResultStrip("warn", _("Nothing counts as sent"), _("Until you say that it has left.")),
        )


def _build_numbered_step(number: int, text: str, *buttons: QPushButton) -> QWidget:
    aligned: Sequence[tuple[QWidget, Qt.AlignmentFlag]] = [(widget, _TOP) for widget in buttons]
    return wrap_layout(
        row((Pill(str(number), "accent", small=True), _TOP), (label(text, wrap=True), 1), *aligned, spacing=10)
    )
