"""« Avec quelle adresse envoyer ? »: an address and a password; the program finds the rest, and tries it."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from PySide6.QtCore import QEvent, QObject, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPushButton, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.identifiers import check_email
from secretariat.mailing.accounts import (
    Account,
    AccountRefused,
    Encryption,
    Provider,
    Step,
    keep_account,
    keeper,
    kept_accounts,
    provider_of,
    try_account,
)
from secretariat.mailing.rules import Halt
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.mailing.account_drafts import DraftsFolder
from secretariat.ui.mailing.account_help import Checks
from secretariat.ui.mailing.desk_senders import DRAFTS, Senders
from secretariat.ui.widgets.basics import add_page, boxed, button, column, label, line, row, set_shown, spaced, stacked
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form, judged, write
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.values import CountEdit

_SIZE, _LEFT_WIDTH = QSize(888, 520), 466
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)
_USUAL_PORT = 465
_SERVER = ("server", "port", "encryption", "username", "incoming")


class AccountButton(QPushButton):
    """The address that e-mails leave from, green while it can send; a click changes it."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self.setProperty("kind", "quiet")
        context.postman.changed.connect(self.say)
        self.say()

    def say(self) -> None:
        """Show the address as it is kept now."""
        found, post = kept_accounts(self._context.settings), self._context.postman
        address = found[0].address if found else _("Choose an address to send from")
        trouble = post.refusals.troubles.get(address, "")
        is_held = bool(found) and post.halt in (Halt.PASSWORD, Halt.UNTYPED, Halt.SERVER)
        self.setText(_("{address}: to check", address=address) if is_held else address)
        self.setToolTip(trouble or _("The address that e-mails leave from"))
        set_icon(self, "dot", "ok_fill" if found and not trouble and not is_held else "warn_fill")


class AccountSheet(SheetDialog):
    """``chosen`` once a test was received, or drafts are preferred."""

    chosen = Signal()
    stepped = Signal(str, str)  # from the lane that tries

    def __init__(self, parent: QWidget, context: UiContext, account: Account | None) -> None:
        super().__init__(parent, _("Which address to send from?"), _("Once only on this computer."), size=_SIZE)
        self._context = context
        self._provider: Provider | None = None
        self._looked_for = ""
        self._is_looking = self._is_wanted = False
        self._tried: Account | None = None
        self.checks = Checks()
        ways = [("here", _("Send from here")), ("drafts", _("Prepare drafts"))]
        self.way = Segment(ways, name=_("How"), stretch=True)
        self.refusals = QCheckBox(_("Read the refusals in this mailbox"))
        is_known = account is not None and account.has_password and context.postman.halt is not Halt.PASSWORD
        self.form = self._made_form(has_password=is_known)
        self.drafts = DraftsFolder(Senders(context.settings))
        drafts = Panel("surface", margins=(0,), spacing=12)
        drafts.add(
            label(_("Without a password: Secrétariat writes the messages, your mail program sends them."), wrap=True),
            self.drafts,
            None,
        )
        fields = Panel("surface", margins=(0, 0, 4, 0))
        fields.add(self.form)
        self._ways = stacked(ScrollColumn(fields))
        add_page(self._ways, drafts)
        self._build()
        self._connect()
        self._fill(account)

    def _made_form(self, *, has_password: bool) -> Form:
        form, missing = Form(), _("Fill it in: nothing leaves without it.")
        form.add("address", _("E-mail address"), QLineEdit(), missing=missing, check=self._check_address)
        self.password = QLineEdit()
        self.password.setEchoMode(QLineEdit.EchoMode.Password)
        field = form.add(
            "password",
            _("Password of this mailbox"),
            self.password,
            missing="" if has_password else missing,
            help=_("Leave it empty: it is known.") if has_password else self._kept_by(),
        )
        self.reveal = button(_("Show"), "link", compact=True)
        field.add_link(self.reveal)
        form.add("name", _("Name that readers see"), QLineEdit(), missing=missing)
        form.add("server", _("Outgoing server"), QLineEdit(), 8)
        form.add("port", _("Port"), CountEdit(figures=5), 4, help="465")
        form.add("encryption", _("Encryption"), ComboField([(each, _(each.label)) for each in Encryption]), 6)
        form.add("username", _("User name"), QLineEdit(), 6)
        form.add_widget(
            boxed(
                column(
                    self.refusals,
                    label(
                        _(
                            "Only the reports of e-mails that did not arrive are opened, and the "
                            "answers of who wants no more letters. "
                            "Of the others, who wrote and about what is looked at. Nothing is "
                            "deleted, moved or marked as read."
                        ),
                        "small",
                        wrap=True,
                    ),
                    spacing=2,
                )
            )
        )
        form.add(
            "incoming", _("Incoming server"), QLineEdit(), help=_("To read the refusals; empty: it is looked for.")
        )
        form.finish()
        return form

    def _check_address(self, typed: str) -> tuple[str, str] | None:
        """Beside a right address, who hosts it."""
        said = judged(check_email)(typed)
        if said is None and self._provider is not None and typed == self._looked_for:
            return "ok", _("Hosted by {name}", name=self._provider.name)
        return said

    def _kept_by(self) -> str:
        """Who keeps the password: the system, or nobody."""
        name = keeper()
        if not name:
            return _("Asked again at each start, never written down.")
        return _("Kept by {name}, never in your file.", name=_(name))

    def _build(self) -> None:
        left = Panel("surface", margins=(26, 18, 24, 12), spacing=14)
        left.setFixedWidth(_LEFT_WIDTH)
        left.add(self.way, (self._ways, 1))
        spaced(self.body, spacing=0)
        self.body.addWidget(line())
        self.body.addLayout(row(left, line(vertical=True), (self.checks, 1), spacing=0), 1)
        self.unfold = button(_("Server settings"), "link", on=self.show_server)
        self.footer.insertWidget(0, self.unfold)
        self.cancel = self.add_button(_("Cancel"), on=self.reject)
        self.nothing = self.add_button(_("Nothing received"), on=self._ask_again)
        self.test = self.add_button(_("Try it"), "primary", icon="refresh", on=self.try_it)
        self.use = self.add_button(_("Received, use this address"), "primary", icon="check", on=self._use)
        self.prefer = self.add_button(_("Work with drafts"), "primary", icon="file", on=self._use_drafts)
        self._show_server(False)
        self._show_buttons()

    def _connect(self) -> None:
        self.reveal.pressed.connect(lambda: self.password.setEchoMode(QLineEdit.EchoMode.Normal))
        self.reveal.released.connect(lambda: self.password.setEchoMode(QLineEdit.EchoMode.Password))
        self.way.chosen.connect(self._choose_way)
        self._line("address").editingFinished.connect(self._find_host)
        self.form.submitted.connect(self.try_it)
        self.password.installEventFilter(self)
        self.form.changed.connect(lambda _key: self._show_buttons())
        self.refusals.toggled.connect(lambda _is_on: self._show_buttons())
        self.stepped.connect(self.checks.step)

    def _line(self, key: str) -> QLineEdit:
        control = self.form.fields[key].control
        assert isinstance(control, QLineEdit)
        return control

    def _fill(self, account: Account | None) -> None:
        """Begin with an address that is kept, else with the association's own."""
        if account is not None:
            self.form.set_values({key: getattr(account, key) for key in ("address", "name", *_SERVER)})
            self.refusals.setChecked(bool(account.incoming))
            self._looked_for = account.address
            self.form.focus("password")
            return
        app = self._context.app
        if app is not None:
            act(self._context, lambda _progress: app.association.sheet(), owner=self, on_done=self._propose)

    def _propose(self, sheet: Any) -> None:
        if not self._line("address").text():
            self.form.set_values({"address": sheet.email, "name": sheet.short_name or sheet.name})
            self._find_host()
            self.form.focus("password" if sheet.email else "address")

    # The server

    def _find_host(self) -> None:
        """Name who hosts the address, from its domain alone."""
        address = self._line("address").text().strip()
        if address == self._looked_for or not self.form.validate("address") or not address:
            return
        self._looked_for, self._is_looking = address, True
        act(
            self._context,
            lambda _progress: provider_of(address),
            lane="files",
            owner=self,
            on_done=partial(self._found_host, address),
        )

    def _found_host(self, address: str, provider: Provider | None) -> None:
        if address != self._looked_for:
            return
        self._provider, self._is_looking = provider, False
        is_wanted, self._is_wanted = self._is_wanted, False
        if provider is None:
            self._show_server(True)
            self.form.fields["server"].set_state("help", _("Your host gives it under the name “outgoing server”."))
            if self._line("address").isModified():  # what she has not typed is not held against her
                self.checks.begin()
                self.checks.stop(self._not_found())
            if is_wanted:
                self.try_it()
            return
        self.form.validate("address")
        values = {key: getattr(provider, key) for key in ("server", "port", "encryption")}
        for key, value in (values | {"username": provider.username_of(address), "incoming": ""}).items():
            write(self.form.fields[key].control, value)
        if provider.wants_sign_in:
            self.checks.refuse_passwords(lambda: self.way.choose("drafts"))
        if is_wanted:
            self.try_it()

    def _not_found(self) -> str:
        domain = self._looked_for.partition("@")[2]
        return _(
            "The server of {domain} was not found: ask your host for the name of the outgoing server.", domain=domain
        )

    def show_server(self) -> None:
        """Unfold the settings, for those who have them on paper."""
        self._show_server(True)
        self.form.focus("server")

    def _show_server(self, is_shown: bool) -> None:
        for key in _SERVER:
            set_shown(self.form.fields[key], is_shown)
        set_shown(self.unfold, not is_shown)

    # Trying

    def try_it(self) -> None:
        """Have the server, the password and a message tried, one after the other."""
        if self.test.isHidden() or not self.form.validate_all():
            wrong = self.form.wrong_keys()
            if wrong:
                self.form.focus(wrong[0])
            return
        self.checks.begin()
        if not self._line("server").text().strip():
            self._is_wanted = self._is_looking  # tried as soon as its host is known
            if not self._is_looking:
                self._show_server(True)
                self.form.set_error("server", _("Your host gives it under the name “outgoing server”."))
                self.form.focus("server")
                self.checks.stop(self._not_found())
            return
        account, reads_refusals = self._account(), self.refusals.isChecked()
        password = self.password.text() or None  # the one that is kept
        if password is None and not account.has_password:
            self.form.set_error("password", _("Fill it in: nothing leaves without it."))
            self.form.focus("password")
            return

        def step(done: Step, detail: str) -> None:
            self.stepped.emit(_(done.label), detail)

        act(
            self._context,
            lambda _progress: try_account(account, password, step, reads_refusals=reads_refusals),
            lane="files",
            owner=self,
            on_done=self._accepted,
            on_refused=self._refused,
        )

    def _account(self) -> Account:
        values = self.form.values()
        values["port"] = values["port"] or _USUAL_PORT
        return Account(**{key: values[key] for key in ("address", "name", *_SERVER)})

    def _accepted(self, account: Account) -> None:
        self._tried = account
        self.checks.look_in_box()
        self._show_buttons(is_tried=True)
        self.use.setFocus()

    def _refused(self, refusal: Refusal) -> None:
        field = refusal.field if isinstance(refusal, AccountRefused) else "password"
        if field in _SERVER:
            self._show_server(True)
        if self.form.set_error(field, str(refusal)):
            self.form.focus(field)
        else:
            self.refusals.setFocus()
        if isinstance(refusal, AccountRefused) and refusal.wants_app_password:
            self.checks.ask_google()
        elif isinstance(refusal, AccountRefused) and refusal.wants_sign_in:
            self.checks.refuse_passwords(lambda: self.way.choose("drafts"))
        else:
            self.checks.stop(str(refusal))

    def _ask_again(self) -> None:
        self._show_buttons()
        self.checks.nothing_came(again=self.try_it, settings=self.show_server, drafts=lambda: self.way.choose("drafts"))

    # Deciding

    def _show_buttons(self, *, is_tried: bool = False) -> None:
        is_here = self.way.current() == "here"
        for each, is_shown in (
            (self.cancel, not is_tried),
            (self.nothing, is_tried),
            (self.use, is_tried),
            (self.test, is_here and not is_tried),
            (self.prefer, not is_here),
        ):
            set_shown(each, is_shown)

    def _choose_way(self, key: str) -> None:
        self._ways.setCurrentIndex(0 if key == "here" else 1)
        self._show_buttons()
        set_shown(self.unfold, key == "here" and self.form.fields["server"].isHidden())
        (self.checks.wait if key == "here" else self.checks.explain_drafts)()

    def _use(self) -> None:
        assert self._tried is not None
        keep_account(self._context.settings, self._tried, self.password.text())
        self._done(self._tried.address)
        self._context.postman.refusals.look()

    def _use_drafts(self) -> None:
        if self.drafts.keep():
            self._done(DRAFTS)

    def _done(self, sender: str) -> None:
        Senders(self._context.settings).choose(sender)
        self.accept()
        self.chosen.emit()
        self._context.postman.changed.emit()
        self._context.postman.deliver()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """An address, a password, Entrée: the rest of the form is filled already."""
        is_entered = isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress and event.key() in _ENTER
        if is_entered and watched is self.password and self.password.text() and not self.test.isHidden():
            self.try_it()
            return True
        return super().eventFilter(watched, event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in _ENTER and not self.use.isHidden():
            self.use.click()
        else:
            super().keyPressEvent(event)


def open_account(
    parent: QWidget, context: UiContext, then: Callable[[], Any] | None = None, *, account: Account | None = None
) -> AccountSheet:
    """Ask over the window, beginning with an ``account`` that is kept; ``then`` goes on once there is a way to send."""
    dialog = AccountSheet(parent, context, account)
    if then is not None:
        dialog.chosen.connect(then)
    dialog.open()
    return dialog


def open_kept_account(parent: QWidget, context: UiContext) -> None:
    """The same with the address that e-mails leave from: one without its password, if there is any."""
    kept = kept_accounts(context.settings)
    found = next((each for each in kept if not each.has_password), kept[0] if kept else None)
    open_account(parent, context, account=found)
