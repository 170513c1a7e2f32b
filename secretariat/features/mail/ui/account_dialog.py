"""Set up the sending account from its address: ask only for what its provider needs, then test it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from PySide6.QtCore import QEvent, QObject, QSize, Qt, QUrl, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget
from shiboken6 import delete

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.mail.account_advice import (
    build_app_password_advice,
    build_registration_advice,
    build_relay_advice,
    describe_unreadable_mailbox,
)
from secretariat.features.mail.account_discovery import detect_mail_provider
from secretariat.features.mail.account_errors import MailAccountError
from secretariat.features.mail.account_storage import save_mail_account
from secretariat.features.mail.account_verification import (
    AccountTestStep,
    BounceDetection,
    verify_mail_account,
    verify_microsoft_account,
)
from secretariat.features.mail.accounts import (
    MailAccount,
    build_microsoft_account,
    build_relay_account,
    choose_client_id,
    get_keyring_label,
    parse_client_id,
)
from secretariat.features.mail.rules.message_states import SendingHaltReason
from secretariat.features.mail.rules.smtp import (
    BREVO,
    DEFAULT_PORT,
    OUTLOOK_COM,
    RELAYS,
    Encryption,
    MailProvider,
    find_provider_by_smtp_server,
)
from secretariat.features.mail.ui.account_test_panel import BY_MICROSOFT, AccountTestPanel
from secretariat.features.mail.ui.shared.background_sender import BackgroundMailSender
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.icons import set_icon
from secretariat.ui.open_external import open_external_url
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    label,
    row,
    set_layout_spacing,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.validated_form_grid import FormWidget, make_field_validator
from secretariat.ui.widgets.value_edits import CountEdit

_SIZE = QSize(888, 680)  # the most that a 1366 × 768 screen allows
_LEFT_WIDTH = 466
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)
_SERVER_FIELDS = ("server", "port", "encryption", "username", "incoming")
_BY_PASSWORD = "password"
"""Method of sending with the mailbox's password. The others are ``BY_MICROSOFT`` and the keys of ``RELAYS``."""
_BY_BREVO = "brevo"


class MailAccountDialog(ModalDialog):
    """Set up the mail account; emit ``chosen`` once the user confirms the test."""

    help_page = "messagerie-autre"
    chosen = Signal()
    step_completed = Signal(str, str)  # emitted from the worker that runs the test
    browser_requested = Signal(str)  # likewise

    def __init__(self, parent: QWidget, context: UiContext, account: MailAccount | None) -> None:
        subtitle = _("This is optional. Without it, you send your e-mails with your usual mail program.")
        super().__init__(parent, _("Set up automatic sending"), subtitle, size=_SIZE)
        self._context = context
        self._provider: MailProvider | None = None
        self._lookup_address = ""
        self._is_looking_up = False
        self._is_test_pending = False
        self._tested_account: MailAccount | None = None
        self._test_job: Job | None = None
        self._new_sign_ins: set[MailAccount] = set()  # forgotten on closing, unless their account is saved
        self._shows_methods = False
        self._shows_server = False
        self._is_method_chosen = False
        self._is_relay_proposed = False  # by the dialog, so that another address may change the method

        self.checks = AccountTestPanel()
        self.read_bounces = QCheckBox(_("Detect undelivered e-mails"))
        self.read_bounces.setChecked(account is None or bool(account.incoming))
        self._is_reading_chosen = account is not None  # by the user, rather than ticked by default
        self.paid_plan = QCheckBox(_("My Brevo plan is paid"))
        self.paid_plan.setChecked(account is not None and account.has_paid_plan)

        is_confirmed = account is None or context.opened.mail_accounts.is_confirmed(account)
        self._unconfirmed = None if is_confirmed else account  # somebody else named its servers
        self.form = self._build_form(has_password=is_confirmed and self._has_usable_password(account))

        self._build()
        self._connect()
        self._fill(account)

    def _has_usable_password(self, account: MailAccount | None) -> bool:
        """Return whether an account's password is stored, and sending is not halted by a refused password."""
        if account is None or account.uses_microsoft or not account.has_credentials:
            return False
        return self._context.shared(BackgroundMailSender).halt is not SendingHaltReason.PASSWORD

    def _build_form(self, *, has_password: bool) -> FormWidget:
        form = FormWidget()
        missing = _("This field is required to send e-mails.")
        form.add_text("address", _("E-mail address"), missing=missing, check=self._check_address)
        methods = [
            (_BY_PASSWORD, _("The password of this mailbox")),
            (BY_MICROSOFT, _("Microsoft sign-in")),
            *((key, _("{name}, which sends for you", name=relay.name)) for key, relay in RELAYS.items()),
        ]
        form.add("method", _("Send with"), ComboField(methods))
        form.add_text("client_id", _("Application (client) ID"), check=make_field_validator(parse_client_id))
        form.add_text("login", _("Brevo login"))

        self._is_password_known = has_password
        self.password = QLineEdit()
        self.password.setEchoMode(QLineEdit.EchoMode.Password)
        if has_password:
            password_help = _("Already saved. You can leave this field empty.")
        else:
            password_help = self._describe_password_storage()
        field = form.add("password", _("Password of this mailbox"), self.password, help=password_help)
        self.reveal = button(_("Show"), "link", compact=True)
        field.add_link(self.reveal)
        form.add_widget(self.paid_plan)

        form.add_text("name", _("Sender name"), missing=missing)
        form.add_text("reply_to", _("Address for replies"), check=make_field_validator(check_email), help=_("Optional"))

        form.add_text("server", _("Outgoing server"), span=8)
        port = CountEdit(max_digits=5)
        port.setPlaceholderText(str(DEFAULT_PORT))
        form.add("port", _("Port"), port, 4)
        form.add(
            "encryption",
            _("Encryption"),
            ComboField([(encryption, _(encryption.label)) for encryption in Encryption]),
            6,
        )
        form.add_text("username", _("User name"), span=6)

        bounces_hint = _(
            "Secrétariat looks at the sender and subject of incoming messages. It opens only bounces and requests to "
            "unsubscribe. Nothing is deleted, moved or marked as read."
        )
        self._bounces_option = wrap_layout(
            column(self.read_bounces, label(bounces_hint, "small", wrap=True), spacing=2)
        )
        form.add_widget(self._bounces_option)
        form.add_text("incoming", _("Incoming server"), help=_("Optional. Used to detect undelivered e-mails."))
        form.finish()
        return form

    def _check_address(self, address: str) -> tuple[str, str] | None:
        """Validate the address; for a valid one, return a message that names its provider, if known."""
        feedback = make_field_validator(check_email)(address)
        if feedback is None and self._provider is not None and address == self._lookup_address:
            return "ok", _("Hosted by {name}", name=self._provider.name)
        return feedback

    def _describe_password_storage(self) -> str:
        """Return the help text on whether the system stores the password, or on where it goes."""
        if (account := self._unconfirmed) is not None:
            servers = ", ".join(dict.fromkeys(filter(None, (account.server, account.incoming))))
            return _("The password will only be sent to {servers}.", servers=servers)
        name = get_keyring_label()
        if not name:
            return _("The password will be asked for at each start.")
        return _("Stored by {name}, not in the association’s file.", name=_(name))

    def _build(self) -> None:
        fields = Panel("surface", margins=(0, 0, 4, 0))
        fields.add(self.form)
        left = Panel("surface", margins=(26, 18, 24, 12), spacing=14)
        left.setFixedWidth(_LEFT_WIDTH)
        left.add((ScrollColumn(fields), 1))
        set_layout_spacing(self.body, spacing=0)
        self.body.addWidget(divider_line())
        self.body.addLayout(row(left, divider_line(vertical=True), (self.checks, 1), spacing=0), 1)

        self.server_button = button(_("Server settings"), "link", on=self.expand_server_settings)
        self.methods_button = button(_("Other ways to send"), "link", on=self._expand_methods)
        self.footer.insertWidget(0, self.server_button)
        self.footer.insertWidget(1, self.methods_button)
        self.not_received_button = self.add_button(_("Nothing received"), on=self._on_not_received)
        self.add_button(_("Close"), on=self.reject)
        self.test = self.add_button(_("Test"), "primary", icon="refresh", on=self.run_account_test)
        self.use_button = self.add_button(
            _("Received, use this address"), "primary", icon="check", on=self._save_account
        )
        self._show_fields()

    def _connect(self) -> None:
        self.reveal.pressed.connect(lambda: self.password.setEchoMode(QLineEdit.EchoMode.Normal))
        self.reveal.released.connect(lambda: self.password.setEchoMode(QLineEdit.EchoMode.Password))
        self._line_edit("address").editingFinished.connect(self._look_up_provider)
        self.form.submitted.connect(self.run_account_test)
        self.password.installEventFilter(self)
        self.form.changed.connect(self._on_field_changed)
        self.read_bounces.clicked.connect(self._on_reading_chosen)
        self.step_completed.connect(self._on_step_completed)
        self.browser_requested.connect(self._open_browser)
        self.finished.connect(self._on_closed)

    def _line_edit(self, key: str) -> QLineEdit:
        control = self.form.fields[key].control
        assert isinstance(control, QLineEdit)
        return control

    def _fill(self, account: MailAccount | None) -> None:
        """Prefill the form from a saved account, or else with the association's address."""
        self.form.set_values({"client_id": choose_client_id(self._context.opened.mail_accounts.list_all())})
        if account is not None:
            self._fill_from_account(account)
        elif (app := self._context.app) is not None:
            act(
                self._context,
                lambda _progress: app.association.detail(),
                owner=self,
                on_done=self._prefill_from_association,
            )

    def _fill_from_account(self, account: MailAccount) -> None:
        self.form.set_values(
            {
                "address": account.address,
                "name": account.name,
                "reply_to": account.reply_to,
                "server": account.server,
                "port": account.port,
                "encryption": account.encryption,
                "username": account.username,
                "incoming": account.incoming,
            }
        )
        self._lookup_address = account.address
        self._provider = OUTLOOK_COM if account.is_personal else None

        if account.uses_microsoft:
            self.form.set_values({"client_id": account.client_id})
            self.choose_method(BY_MICROSOFT)
            self.test.setFocus()
            return

        if account.server == BREVO.server:
            self.form.set_values({"login": account.username})
            self.choose_method(_BY_BREVO)
            self._detect_provider(account.address)  # the server fields must describe the mailbox, not the relay
        self._show_fields()
        self._show_method_advice()
        self.form.focus("password")

    def _prefill_from_association(self, association: AssociationDetail) -> None:
        if not self._line_edit("address").text():
            self.form.set_values({"address": association.email, "name": association.short_name or association.name})
            self._look_up_provider()
            self.form.focus("password" if association.email else "address")

    # The method of sending

    @property
    def _method(self) -> str:
        return str(self.form.value("method") or _BY_PASSWORD)

    def _find_typed_provider(self) -> MailProvider | None:
        return find_provider_by_smtp_server(self._line_edit("server").text().strip())

    @property
    def _wants_app_password(self) -> bool:
        provider = self._find_typed_provider()
        return self._method == _BY_PASSWORD and provider is not None and provider.wants_app_password

    @property
    def _is_personal_mailbox(self) -> bool:
        return self._provider is not None and self._provider.is_personal

    def _propose_method_for_microsoft(self) -> None:
        """Propose signing in, or a relay for a personal mailbox, whose owner can hardly get a client id."""
        needs_relay = self._is_personal_mailbox and not self.form.value("client_id")
        self.choose_method(_BY_BREVO if needs_relay else BY_MICROSOFT)
        self._is_relay_proposed = needs_relay

    def choose_method(self, method: str) -> None:
        """Show the fields and the advice for a method: the password, Microsoft or a key of ``RELAYS``."""
        self._cancel_test()
        self._is_relay_proposed = False
        had_focus = self.password.hasFocus()
        set_control_value(self.form.fields["method"].control, method)
        self._show_fields()
        self._show_method_advice()

        if method in RELAYS and not self.form.fields["method"].control.hasFocus():
            self.form.focus("login")
        elif had_focus and method == BY_MICROSOFT:
            self.test.setFocus()
        scroll_into_view(self._line_edit("address"))

    def _expand_methods(self) -> None:
        self._shows_methods = True
        self._show_fields()
        self.form.focus("method")

    def _on_field_changed(self, key: str) -> None:
        if key == "method":
            self._is_method_chosen = True
            self.choose_method(self._method)
        elif self._test_job is not None:  # its result would describe the previous values
            self._stop_test()
        if key == "server":
            self._on_server_typed()
        self._show_buttons()

    def _on_server_typed(self) -> None:
        provider = self._find_typed_provider()
        if provider is not None and provider.wants_sign_in and not self._is_method_chosen:
            self._provider = provider
            self.choose_method(BY_MICROSOFT)
            self.form.focus("client_id")
        else:
            self._show_fields()
            self._show_method_advice()

    def _show_fields(self) -> None:
        """Show and require only the fields that the method of sending needs."""
        method = self._method
        fields = self.form.fields
        by_password = method == _BY_PASSWORD
        by_microsoft = method == BY_MICROSOFT

        self._shows_methods = self._shows_methods or not by_password
        is_expanded = self._shows_methods or self._shows_server
        shown = dict.fromkeys(_SERVER_FIELDS, by_password and self._shows_server) | {
            "method": self._shows_methods,
            "client_id": by_microsoft,
            "login": method in RELAYS,
            "password": not by_microsoft,
            "reply_to": bool(self.form.value("reply_to")) or (is_expanded and method not in RELAYS),
        }
        for key, is_shown in shown.items():
            set_shown(fields[key], is_shown)
        set_shown(self._bounces_option, by_password)
        set_shown(self.paid_plan, method == _BY_BREVO)

        missing = _("This field is required to send e-mails.")
        self.form.set_required("client_id", by_microsoft, missing)
        self.form.set_required("login", method in RELAYS, missing)
        self.form.set_required("password", not by_microsoft and not self._is_password_known, missing)

        self._set_credential_titles()
        self.test.setText(_("Sign in with Microsoft") if by_microsoft else _("Test"))
        set_icon(self.test, "globe" if by_microsoft else "refresh")
        self._show_buttons()

    def _set_credential_titles(self) -> None:
        """Name the login and the password as the provider does, and check the login accordingly."""
        is_brevo = self._method == _BY_BREVO
        password_title = _("App password") if self._wants_app_password else _("Password of this mailbox")
        for key, title in (
            ("login", _("Brevo login") if is_brevo else _("Infomaniak address")),
            ("password", _("SMTP key") if is_brevo else password_title),
        ):
            self.form.fields[key].title.setText(title)
            self.form.fields[key].control.setAccessibleName(title)
        self.form.set_check("login", make_field_validator(str if is_brevo else check_email))

    def _show_method_advice(self) -> None:
        if self._method in RELAYS and self._is_personal_mailbox:
            self.checks.show_relay_for_personal_mailbox(RELAYS[self._method], self.choose_method)
        elif self._method in RELAYS:
            self.checks.show_advice(build_relay_advice(RELAYS[self._method]))
        elif self._wants_app_password:
            self.checks.show_advice(build_app_password_advice(self._find_typed_provider()))
        elif self._method == _BY_PASSWORD:
            self.checks.show_intro()
        elif self.form.value("client_id"):
            self.checks.explain_sign_in(self.choose_method)
        elif self._is_personal_mailbox:
            self.checks.show_personal_mailbox_help(self.choose_method)
        else:
            self.checks.show_registration_help(self.choose_method)

    # The server

    def _look_up_provider(self) -> None:
        """Fill in the server of the typed address, from this computer's other accounts or from its domain."""
        address = self._line_edit("address").text().strip()
        if address == self._lookup_address or not self.form.validate("address") or not address:
            return

        known = self._context.opened.mail_accounts.find_known_account(address)
        if known is None or self._is_method_chosen:
            self._detect_provider(address)
            return

        self._is_looking_up = False
        self.choose_method(_BY_PASSWORD)
        name = self._line_edit("name").text()
        reply_to = self._line_edit("reply_to").text()
        self._fill(replace(known, name=name or known.name, reply_to=reply_to, incoming=""))

    def _detect_provider(self, address: str) -> None:
        self._lookup_address = address
        self._is_looking_up = True
        act(
            self._context,
            lambda _progress: detect_mail_provider(address),
            lane="files",
            owner=self,
            on_done=partial(self._on_provider_resolved, address),
        )

    def _on_provider_resolved(self, address: str, provider: MailProvider | None) -> None:
        if address != self._lookup_address:
            return

        self._provider = provider
        self._is_looking_up = False
        is_test_pending = self._is_test_pending
        self._is_test_pending = False

        may_change_method = self._method not in RELAYS or self._is_relay_proposed
        if may_change_method and not self._is_method_chosen:
            if provider is not None and provider.wants_sign_in:
                self._propose_method_for_microsoft()
            else:
                self.choose_method(_BY_PASSWORD)

        if provider is not None:
            self._fill_server_fields(provider, address)
        elif self._method == _BY_PASSWORD:
            self._ask_for_server()
        if is_test_pending and self._method == _BY_PASSWORD:
            self.run_account_test()

    def _fill_server_fields(self, provider: MailProvider, address: str) -> None:
        self.form.validate("address")
        values = {
            "server": provider.server,
            "port": provider.port,
            "encryption": provider.encryption,
            "username": provider.derive_username(address),
            "incoming": "",
        }
        for key, value in values.items():
            set_control_value(self.form.fields[key].control, value)

        self._show_fields()
        if self._test_job is None:
            self._show_method_advice()

    def _ask_for_server(self) -> None:
        """Show the server settings, for an address whose provider was not found."""
        self._reveal_server_fields()
        self.form.fields["server"].set_state("help", _("Ask your mail provider for the name of the “outgoing server”."))
        if self._line_edit("address").isModified():  # show no error for an address that was only prefilled
            self.checks.start_progress()
            self.checks.add_failure(self._format_lookup_failure())

    def _format_lookup_failure(self) -> str:
        domain = self._lookup_address.partition("@")[2]
        return _(
            "The server of {domain} was not found. Check your Internet connection, "
            "or ask your host for the name of the outgoing server.",
            domain=domain,
        )

    def expand_server_settings(self) -> None:
        """Show the manual server settings and focus the first one."""
        self._reveal_server_fields()
        self.form.focus("server" if self._method == _BY_PASSWORD else "method")

    def _reveal_server_fields(self) -> None:
        self._shows_server = True
        self._show_fields()

    # Testing the account

    def run_account_test(self) -> None:
        """Sign in or test the server and the password, then send a test e-mail, in the background."""
        self._start_test(signs_in=True)

    def _start_test(self, *, signs_in: bool) -> None:
        if self.test.isHidden() or self._test_job is not None:  # the button is hidden after a success
            return

        shown = [key for key, field in self.form.fields.items() if not field.isHidden()]
        if wrong := [key for key in shown if not self.form.validate(key)]:
            self.form.focus(wrong[0])
            return

        self.checks.start_progress()
        if self._method == _BY_PASSWORD and not self._line_edit("server").text().strip():
            self._is_test_pending = self._is_looking_up  # the test starts once the provider is known
            if not self._is_looking_up:
                self._reveal_server_fields()
                self.form.set_error("server", _("Ask your mail provider for the name of the “outgoing server”."))
                self.form.focus("server")
                self.checks.add_failure(self._format_lookup_failure())
            return

        account = self._build_account()

        password = self.password.text() or None  # None means the stored password
        if account.uses_microsoft:
            if not account.has_credentials:
                self._new_sign_ins.add(account)
        elif password is None and not account.has_credentials:
            self.form.set_error("password", _("This field is required to send e-mails."))
            self.form.focus("password")
            self._show_method_advice()
            return

        self._submit_test(account, password, signs_in=signs_in)

    def _submit_test(self, account: MailAccount, password: str | None, *, signs_in: bool) -> None:
        if not self._wants_bounces:
            bounces = BounceDetection.OFF
        elif self._is_reading_chosen or account.incoming:
            bounces = BounceDetection.REQUIRED
        else:  # a box that is only ticked by default must not keep the user from sending
            bounces = BounceDetection.IF_POSSIBLE

        def verify(progress: Progress) -> MailAccount:
            def report_step(step: AccountTestStep, detail: str) -> None:
                if not progress.is_cancelled:  # the dialog may be gone
                    self.step_completed.emit(step.value, detail)

            if account.uses_microsoft:
                open_browser = self.browser_requested.emit if signs_in else None
                return verify_microsoft_account(account, open_browser, report_step, progress)
            return verify_mail_account(account, password, report_step, bounces=bounces)

        # The job's owner is deleted on cancellation, so that a late result is dropped.
        self._test_owner = QObject(self)
        self._test_job = act(
            self._context,
            verify,
            lane="files",
            owner=self._test_owner,
            on_done=self._on_test_sent,
            on_refused=self._on_test_failed,
        )
        self._test_job.hide_progress()
        self._test_job.ended.connect(self._on_test_ended)

    @property
    def _wants_bounces(self) -> bool:
        return self._method == _BY_PASSWORD and self.read_bounces.isChecked()

    def _on_reading_chosen(self) -> None:
        self._is_reading_chosen = True
        self._show_buttons()

    def _build_account(self) -> MailAccount:
        values = self.form.values()
        common = {key: values[key] for key in ("name", "reply_to")}
        if self._method == BY_MICROSOFT:
            return build_microsoft_account(values["address"], self._provider, client_id=values["client_id"], **common)
        if self._method in RELAYS:
            return build_relay_account(values["address"], RELAYS[self._method], login=values["login"], **common)
        values["port"] = values["port"] or DEFAULT_PORT
        return MailAccount(**common, **{key: values[key] for key in ("address", *_SERVER_FIELDS)})

    def _open_browser(self, url: str) -> None:
        if self._test_job is not None:
            self.checks.show_browser_prompt(url, self._stop_test)
            open_external_url(QUrl(url), lambda: None)  # the prompt already offers the link

    def _on_step_completed(self, value: str, detail: str) -> None:
        step = AccountTestStep(value)
        if step is AccountTestStep.SIGN_IN:
            self.checks.start_progress()
            self.activateWindow()
        self.checks.add_success(_(step.label), detail)

    def _on_test_ended(self) -> None:
        if self.sender() is self._test_job:
            self._test_job = None

    def _cancel_test(self) -> None:
        if self._test_job is not None:
            self._test_job.cancel()
            self._test_job = None
            delete(self._test_owner)

    def _stop_test(self) -> None:
        self._cancel_test()
        self._show_method_advice()

    def _on_closed(self) -> None:
        """Stop waiting for the browser, and leave no tokens for an account that was not saved."""
        self._cancel_test()
        accounts = self._context.app.list_usable_mail_accounts() if self._context.app is not None else ()
        saved = {(account.address.lower(), account.client_id) for account in accounts}
        for account in self._new_sign_ins:
            if (account.address.lower(), account.client_id) not in saved:
                account.create_sign_in().forget()

    def _on_test_sent(self, account: MailAccount) -> None:
        if not self._wants_bounces:
            account = replace(account, incoming="")  # the box may have been unticked during the test
        elif not account.incoming:
            self.read_bounces.setChecked(False)
            self.checks.add_warning(describe_unreadable_mailbox())

        self._tested_account = account
        self.checks.show_inbox_prompt()
        self._show_buttons(is_tested=True)
        self.use_button.setFocus()

    def _on_test_failed(self, error: UserError) -> None:
        if not isinstance(error, MailAccountError):
            self._show_field_error("password", str(error))
            self._show_failure_advice("password", str(error))
            return

        if error.wants_sign_in:
            self._propose_method_for_microsoft()
            self.form.set_error("method", str(error))
            return

        field: str | None = error.field
        is_preset = self._find_typed_provider() is not None or not self._line_edit("server").isModified()
        if error.is_unreachable and field == "server" and is_preset:
            field = None  # no setting is to blame
        if field is not None:
            self._show_field_error(field, str(error))

        if error.wants_app_password:
            self.checks.show_advice(build_app_password_advice(self._find_typed_provider()))
        else:
            self._show_failure_advice(field, str(error))

    def _show_field_error(self, field: str, reason: str) -> None:
        """Point at the field that made the test fail, if the form shows it."""
        if field in _SERVER_FIELDS and self._method == _BY_PASSWORD:
            self._reveal_server_fields()
        if field == "refusals":
            self.read_bounces.setFocus()
        elif field in self.form.fields and not self.form.fields[field].isHidden():
            self.form.set_error(field, reason)
            self.form.focus(field)

    def _show_failure_advice(self, field: str | None, reason: str) -> None:
        if self._method in RELAYS:
            self.checks.show_failure_with_steps(reason, build_relay_advice(RELAYS[self._method]))
        elif self._method == BY_MICROSOFT and field != "address":
            self.checks.show_failure_with_steps(reason, build_registration_advice())
        elif self._wants_app_password:
            self.checks.show_failure_with_steps(reason, build_app_password_advice(self._find_typed_provider()))
        else:
            self.checks.add_failure(reason)

    def _on_not_received(self) -> None:
        self._show_buttons()
        self.checks.show_not_received_help(
            again=partial(self._start_test, signs_in=False),
            settings=self.expand_server_settings,
        )

    # Saving the choice

    def _show_buttons(self, *, is_tested: bool = False) -> None:
        for widget, is_shown in (
            (self.not_received_button, is_tested),
            (self.use_button, is_tested),
            (self.test, not is_tested),
            (self.server_button, self._method == _BY_PASSWORD and not self._shows_server),
            (self.methods_button, not self._shows_methods and not is_tested),
        ):
            set_shown(widget, is_shown)

    def _save_account(self) -> None:
        storage = self._context.opened.mail_accounts
        account = self._tested_account
        password = self.password.text()
        assert account is not None
        account = replace(account, has_paid_plan=self._method == _BY_BREVO and self.paid_plan.isChecked())
        if account.uses_microsoft:
            password = ""  # one may have been typed for another method
            self._new_sign_ins.discard(account)

        act(
            self._context,
            lambda _progress: save_mail_account(storage, account, password),
            owner=self,
            on_done=lambda _is_stored: self._on_account_saved(),
            on_refused=lambda error: self.checks.add_failure(str(error)),
            is_quiet=True,
        )

    def _on_account_saved(self) -> None:
        self.accept()
        self.chosen.emit()

        mail_sender = self._context.shared(BackgroundMailSender)
        mail_sender.changed.emit()
        mail_sender.deliver()
        mail_sender.bounce_watcher.poll()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Start the test on Enter in the password field, since the other fields are prefilled."""
        is_entered = isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress and event.key() in _ENTER
        if is_entered and watched is self.password and self.password.text() and not self.test.isHidden():
            self.run_account_test()
            return True
        return super().eventFilter(watched, event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Click the button that accepts the account on Enter, when it is shown."""
        if event.key() in _ENTER and not self.use_button.isHidden():
            self.use_button.click()
        else:
            super().keyPressEvent(event)


def open_account_dialog(
    parent: QWidget, context: UiContext, then: Callable[[], Any] | None = None, *, account: MailAccount | None = None
) -> MailAccountDialog:
    """Open the mail account dialog, prefilled from ``account``; call ``then`` once sending is set up."""
    dialog = MailAccountDialog(parent, context, account)
    if then is not None:
        dialog.chosen.connect(then)
    dialog.open()
    return dialog


def open_saved_account_dialog(parent: QWidget, context: UiContext) -> None:
    """Open the mail account dialog for a saved account, preferring one that lacks its password."""
    open_account_dialog(parent, context, account=context.opened.mail_accounts.find_account_to_set_up())
