"""Show the QR code and connected phones of mobile check-in; closing the window stops the server."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import NamedTuple

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QCloseEvent, QGuiApplication, QKeyEvent, QShowEvent
from PySide6.QtNetwork import QAbstractSocket, QNetworkInterface
from PySide6.QtWidgets import QPushButton, QSizePolicy, QWidget

from secretariat.core.errors import SecretariatError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_time, join_details
from secretariat.core.progress import Progress
from secretariat.features.events.letter_templates import REGISTRATION
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rows.events import EventRow, PromotedParticipant
from secretariat.features.events.ui.shared.checkin_messages import build_promotion_message
from secretariat.features.mobile_checkin.server import MobileCheckInServer
from secretariat.features.mobile_checkin.ui.link_qr_code import CODE_SIDE, LinkQrCode
from secretariat.net.local_web_server import is_local_address
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.barcode_scanner import ScanHandler
from secretariat.ui.context import UiContext
from secretariat.ui.help_request import request_help
from secretariat.ui.screen_reader import announce
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

REFRESH_INTERVAL_MS = 2_000
_SILENT_AFTER = timedelta(seconds=30)
_FIREWALL_ADVICE_AFTER = timedelta(minutes=1)
_WIDTH = 760
_HEIGHT = 410


class _Network(NamedTuple):
    rank: tuple[bool, ...]  # the lowest comes first
    address: str
    name: str


def list_local_networks() -> list[tuple[str, str]]:
    """Return (IPv4 address, label) for each local network, Wi-Fi first, tunnels excluded."""
    kind = QNetworkInterface.InterfaceType
    names = {kind.Wifi: _("Wi-Fi"), kind.Ethernet: _("Cable")}

    networks = []
    for interface in QNetworkInterface.allInterfaces():
        if not _is_usable(interface):
            continue

        name = names.get(interface.type(), interface.humanReadableName())
        for entry in interface.addressEntries():
            ip = entry.ip()
            if ip.protocol() == QAbstractSocket.NetworkLayerProtocol.IPv4Protocol and is_local_address(ip.toString()):
                rank = (interface.type() != kind.Wifi, interface.type() not in names, ip.isLinkLocal())
                networks.append(_Network(rank, ip.toString(), name))

    networks.sort(key=lambda network: network.rank)
    return [(network.address, f"{network.name} · {network.address}") for network in networks]


def _is_usable(interface: QNetworkInterface) -> bool:
    flag = QNetworkInterface.InterfaceFlag
    flags = interface.flags()
    return bool(flags & flag.IsRunning) and not flags & (flag.IsLoopBack | flag.IsPointToPoint)


def _set_preferred_height(*widgets: QWidget) -> None:
    for widget in widgets:
        widget.setSizePolicy(widget.sizePolicy().horizontalPolicy(), QSizePolicy.Policy.Preferred)


class _ServerHandle:
    """Hold a server that another thread starts; if cancelled meanwhile, it is closed on arrival."""

    def __init__(self, host: str = "") -> None:
        self.host = host
        self.server: MobileCheckInServer | None = None
        self._is_cancelled = False

    def set_server(self, server: MobileCheckInServer) -> None:
        self.server = server
        if self._is_cancelled:
            server.close()

    def cancel(self) -> None:
        self._is_cancelled = True
        if self.server is not None:
            self.server.close()


class MobileCheckInWindow(QWidget, ScanHandler):
    """Control mobile check-in in a separate window, which can stay behind the main one.

    ``closed`` carries the event id, ``back_requested`` asks for the main window, ``scanned`` forwards a card code, and
    ``changed`` means that the server may have started or stopped.
    """

    closed = Signal(int)
    back_requested = Signal()
    scanned = Signal(int, str)
    changed = Signal()

    def __init__(self, context: UiContext, event: EventRow, over: QWidget) -> None:
        super().__init__()
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setAttribute(Qt.WidgetAttribute.WA_QuitOnClose, False)
        self.setWindowTitle(_("Check-in on phones: {title}", title=event.title))

        self._context = context
        self._event = event
        self._handle = _ServerHandle()
        self._error_text = ""
        self._promoted: list[PromotedParticipant] = []
        self._over = over

        self._build()
        look = theme.current()
        self.resize(min(look.px(_WIDTH), over.width() - 24), min(look.px(_HEIGHT), over.height() - 24))
        self.move(over.mapToGlobal(over.rect().center()) - self.rect().center())

        self._timer = QTimer(self, interval=REFRESH_INTERVAL_MS)
        self._timer.timeout.connect(self.refresh)
        self._timer.start()
        self.refresh()

    def _build(self) -> None:
        self.title = label("", "title")
        self.until = label("", "small", wrap=True)
        self.code = LinkQrCode()
        self.network = with_accessible_name(ComboField(), _("Network"), width=CODE_SIDE)
        self.network.activated.connect(lambda _index: self._start_server())

        self.trouble = label("", "medium", tone="warn", wrap=True)
        self._instructions = self._build_instructions()
        _set_preferred_height(self.until, self.trouble)
        text_panel = Panel("surface")
        text_panel.add(self.trouble, self._instructions, None)

        self.copy = button(_("Copy the link"), "quiet", icon="link", on=self._copy)
        self.reopen_button = button(_("Check in on phones"), icon="refresh", on=self._start_server)
        self.close_button = button("", on=self.close)
        self.back = button(_("Back to the list"), "primary", on=self.back_requested.emit, tip=_("Check-in stays on"))

        content = Panel("surface", margins=(24, 16, 24, 14), spacing=10)
        content.add(
            column(self.title, self.until, spacing=2),
            (row(column(self.code, None), (ScrollColumn(text_panel), 1), spacing=20), 1),
            row(self.copy, self.network, None, self.reopen_button, self.close_button, self.back),
        )
        self.setLayout(column(content))

    def _build_instructions(self) -> QWidget:
        """Build the steps to follow, the state of the phones and the warning about who can use the link."""
        self.phones = label("", "strong", wrap=True)
        self.silent = label("", "small", tone="warn", wrap=True)

        advice = _(
            "If the page does not open on the phone, the Windows firewall may be blocking it. In the Start menu, type "
            "“Allow an app through Windows Firewall”, then tick Secrétariat."
        )
        self.firewall = label(advice, "small", tone="warn", wrap=True)
        self.guide_link = button(_("Read the guide"), "link", on=self._open_guide, compact=True)
        self._firewall_advice = wrap_layout(column(self.firewall, row(self.guide_link, None), spacing=2))
        self._firewall_advice.hide()

        first = label(_("1. Connect the phones to the same Wi-Fi as this computer."), "", wrap=True)
        second = label(_("2. Point their camera at this code, then tap the link."), "", wrap=True)
        warning = _(
            "Anyone with this link can see the list and check people in, so show it to your team only. The "
            "connection is not encrypted: avoid Wi-Fi without a password."
        )
        note = label(warning, "small", wrap=True)

        _set_preferred_height(self.phones, self.silent, self.firewall, first, second, note)
        return wrap_layout(
            column(first, second, divider_line(), self.phones, self.silent, self._firewall_advice, divider_line(), note)
        )

    @property
    def _leave_button(self) -> QPushButton:
        """Return the button that leaves the window without stopping a running server."""
        return self.back if self.server else self.close_button

    @property
    def server(self) -> MobileCheckInServer | None:
        """Return the check-in server while it is listening, otherwise None."""
        server = self._handle.server
        return server if server is not None and server.is_open else None

    def bring_to_front(self) -> None:
        self.showNormal()
        self.raise_()
        self.activateWindow()

    def handle_scan(self, code: str) -> bool:
        """Ask to return to the main window and forward the scanned code; always return True."""
        self.back_requested.emit()
        self.scanned.emit(self._event.id, code)
        return True

    def refresh(self) -> None:
        """Refresh the networks and phones, starting the server on the first network that appears."""
        addresses = list_local_networks()
        self.network.set_options(addresses)
        if self.network.currentIndex() < 0:
            self.network.setCurrentIndex(0)
        if addresses and not self._handle.host:
            self._start_server()
        self._show()
        self._notify_promoted()

    def _notify_promoted(self) -> None:
        """Report waiting list promotions in the main window.

        All of them are listed each time, because a notice replaces the previous one.
        """
        server = self._handle.server
        promoted = server.take_promoted() if server is not None else ()
        if not promoted:
            return

        self._promoted += promoted
        message = build_promotion_message(self._promoted)
        ids = tuple(person.registration_id for person in self._promoted if person.email)
        self._context.notify(
            f"{self._event.title} · {message.text} · {message.detail}",
            kind="warning",
            action=pgettext("mail", "Write") if ids else "",
            on_action=partial(self._context.go_to, WriteToParticipantsRoute(self._event.id, REGISTRATION.name, ids)),
        )

    def _start_server(self) -> None:
        """Start listening on the selected network, with a new link."""
        app = self._context.opened
        event_id = self._event.id
        self._handle.cancel()
        self._notify_promoted()
        handle = _ServerHandle(self.network.value() or "")
        self._handle = handle

        def work(_progress: Progress) -> str:
            try:
                handle.set_server(MobileCheckInServer(app, event_id, handle.host))
            except SecretariatError as error:
                return str(error)
            return ""

        self._error_text = ""
        self.copy.setText(_("Copy the link"))
        if handle.host:
            act(self._context, work, on_done=self._on_server_started)

    def _on_server_started(self, error_text: str) -> None:
        self._error_text = error_text
        self._show()
        self._leave_button.setFocus()

    def _show(self) -> None:
        server = self.server
        count = self.network.count()
        is_reachable = server is not None and self.network.value() == self._handle.host  # still on its network
        trouble = self._describe_problem(is_reachable)

        self.title.setText(_("Check-in on phones is off") if trouble and not server else _("Check-in on phones is on"))
        until = ""
        if server:
            closes = format_time(self._context.to_local_time(server.closes_at).time())
            until = _("until {time}, unless you stop it earlier", time=closes)
        self.until.setText(join_details(self._event.title, until))
        self.code.set_link(server.link if server and is_reachable else "")
        self.trouble.setText(trouble)
        self.close_button.setText(_("Stop check-in") if server else _("Close"))

        self.trouble.setVisible(bool(trouble))
        for part in (self.code, self._instructions, self.copy):
            part.setVisible(not trouble)
        self.network.setVisible(count > 1)
        self.reopen_button.setVisible(bool(trouble) and count > 0)
        self.back.setVisible(server is not None or not trouble)

        if server is not None:
            self._show_phones(server)
        self.changed.emit()

    def _describe_problem(self, is_reachable: bool) -> str:
        if self._handle.server is not None and self.server is None:
            return _("Check-in on phones stopped automatically. Its link is no longer valid.")
        if self.server is not None and not is_reachable:
            return _(
                "This computer has left the network. Reconnect it to the same one to receive the check-ins pending on"
                " the phones. On another network the link changes, and they must be entered here."
            )
        if not self.network.count():
            return _(
                "This computer is not on a local network. Connect it to the venue’s Wi-Fi or to a phone’s hotspot to "
                "show the code. Otherwise, check people in on this computer."
            )
        return self._error_text

    def _show_phones(self, server: MobileCheckInServer) -> None:
        now = self._context.opened.clock.now()
        phones = server.phones
        silent = [phone.name for phone in phones if now - phone.last_seen_at > _SILENT_AFTER]
        count = len(phones) - len(silent)
        connected = ngettext("{count} phone connected", "{count} phones connected", count)
        self.phones.setText(connected if count else _("No phone is connected"))

        if silent:
            warning = ngettext(
                "{names} is not responding. Reopen its page before you stop, to receive its last check-ins.",
                "{names} are not responding. Reopen their pages before you stop, to receive their last check-ins.",
                len(silent),
                names=format_list(silent),
            )
        else:
            warning = ""
        self.silent.setText(warning)
        self.silent.setVisible(bool(silent))

        is_blocked = not phones and now - server.opened_at >= _FIREWALL_ADVICE_AFTER
        if is_blocked and self._firewall_advice.isHidden():
            announce(self, self.firewall.text())
        self._firewall_advice.setVisible(is_blocked)

    def _open_guide(self) -> None:
        request_help(self._over, "telephones-bloques")

    def _copy(self) -> None:
        QGuiApplication.clipboard().setText(self.code.link)
        self.copy.setText(_("Link copied"))

    def showEvent(self, event: QShowEvent) -> None:
        """Focus the back button."""
        self.back.setFocus()
        super().showEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Leave the window on Escape without stopping the server; press the focused button on Enter."""
        if event.key() == Qt.Key.Key_Escape:
            self._leave_button.click()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            for control in (self.copy, self.reopen_button, self.close_button, self.back):
                if control.hasFocus():
                    control.click()
                    break
        else:
            super().keyPressEvent(event)

    def closeEvent(self, event: QCloseEvent) -> None:
        """Stop the check-in server, report waiting-list promotions and return to the main window."""
        self._timer.stop()
        self._handle.cancel()
        self._notify_promoted()
        self.closed.emit(self._event.id)
        self.back_requested.emit()
        super().closeEvent(event)
