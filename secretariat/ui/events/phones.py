"""The window of a door open to telephones: the code of its link, and who is connected. Closed, nothing listens."""

from __future__ import annotations

from datetime import timedelta
from functools import partial

from PySide6.QtCore import QRect, Qt, QTimer, Signal
from PySide6.QtGui import QCloseEvent, QGuiApplication, QImage, QKeyEvent, QPainter, QPaintEvent, QShowEvent
from PySide6.QtNetwork import QAbstractSocket, QNetworkInterface
from PySide6.QtWidgets import QWidget

from secretariat.application.door import OpenDoor
from secretariat.base.errors import SecretariatError
from secretariat.base.formats import enumeration, time_text
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.progress import Progress
from secretariat.directory.places import WritingToGuests
from secretariat.documents.qr import QUIET_MODULES, qr_code
from secretariat.events.phrases import REGISTRATION
from secretariat.events.rows import EventRow, Promoted
from secretariat.interchange.web import is_local
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.events.said import moved_up
from secretariat.ui.scans import TakesScans
from secretariat.ui.widgets.basics import boxed, button, column, label, line, named, row
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Panel, ScrollColumn

LOOK_MS = 2_000
_SILENT_AFTER = timedelta(seconds=30)
_SIDE, _WIDTH, _HEIGHT = 264, 760, 410


def networks() -> list[tuple[str, str]]:
    """The addresses of this computer on local networks, each with its words; Wi-Fi first, tunnels left out."""
    flag, kind = QNetworkInterface.InterfaceFlag, QNetworkInterface.InterfaceType
    names = {kind.Wifi: _("Wi-Fi"), kind.Ethernet: _("Cable")}
    found = [
        (card.type() != kind.Wifi, card.type() not in names, entry.ip().isLinkLocal(), entry.ip().toString(), card)
        for card in QNetworkInterface.allInterfaces()
        if card.flags() & flag.IsRunning and not card.flags() & (flag.IsLoopBack | flag.IsPointToPoint)
        for entry in card.addressEntries()
        if entry.ip().protocol() == QAbstractSocket.NetworkLayerProtocol.IPv4Protocol
    ]
    return [
        (address, f"{names.get(card.type(), card.humanReadableName())} · {address}")
        for *_rank, address, card in sorted(found, key=lambda each: each[:3])
        if is_local(address)
    ]


class LinkCode(QWidget):
    """The QR code of a link: black on white in any theme, each module a whole number of pixels."""

    def __init__(self) -> None:
        super().__init__()
        self.link = ""
        self.setFixedSize(_SIDE, _SIDE)
        self.setAccessibleName(_("QR code of the link of the door"))

    def set_link(self, link: str) -> None:
        """Show the code of a link; none for an empty one."""
        self.link = link
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        if not self.link:
            return
        code, ratio = qr_code(self.link), self.devicePixelRatioF()
        image = QImage(code.bitmap, code.size, code.size, (code.size + 7) // 8, QImage.Format.Format_Mono)
        image.setColorTable([0xFFFFFFFF, 0xFF000000])
        whole = int(_SIDE * ratio)
        side = whole // (code.size + 2 * QUIET_MODULES) * code.size
        painter = QPainter(self)
        painter.fillRect(self.rect(), Qt.GlobalColor.white)
        painter.scale(1 / ratio, 1 / ratio)
        painter.drawImage(QRect((whole - side) // 2, (whole - side) // 2, side, side), image)
        painter.end()


class _Opening:
    """A door that another thread opens: given up meanwhile, it is closed as soon as it is there."""

    def __init__(self, host: str = "") -> None:
        self.host = host
        self.door: OpenDoor | None = None
        self._is_given_up = False

    def keep(self, door: OpenDoor) -> None:
        self.door = door
        if self._is_given_up:
            door.close()

    def give_up(self) -> None:
        self._is_given_up = True
        if self.door is not None:
            self.door.close()


class PhonesWindow(QWidget, TakesScans):
    """A window of its own, which goes behind the main one while people are checked in there.

    ``closed`` gives the id of its event; ``left`` asks for the main window, ``scanned`` gives it the code of a card;
    ``changed``: the door may have opened or closed.
    """

    closed = Signal(int)
    left = Signal()
    scanned = Signal(int, str)
    changed = Signal()

    def __init__(self, context: UiContext, event: EventRow, over: QWidget) -> None:
        super().__init__()
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setAttribute(Qt.WidgetAttribute.WA_QuitOnClose, False)
        self.setWindowTitle(_("The door: {title}", title=event.title))
        self._context, self._event = context, event
        self._opening, self._fault = _Opening(), ""
        self._promoted: list[Promoted] = []
        self._build()
        look = theme.current()
        self.resize(min(look.px(_WIDTH), over.width() - 24), min(look.px(_HEIGHT), over.height() - 24))
        self.move(over.mapToGlobal(over.rect().center()) - self.rect().center())
        self._clock = QTimer(self, interval=LOOK_MS)
        self._clock.timeout.connect(self.look)
        self._clock.start()
        self.look()

    def _build(self) -> None:
        self.title = label("", "title")
        self.until = label("", "small", wrap=True)
        self.code = LinkCode()
        self.network = named(ComboField(), _("Network"), width=_SIDE)
        self.network.activated.connect(lambda _at: self._open())
        self.trouble = label("", "medium", tone="warn", wrap=True)
        self.phones = label("", "strong", wrap=True)
        self.silent = label("", "small", tone="warn", wrap=True)
        told = (
            ("", _("1. Put the telephones on the same Wi-Fi as this computer.")),
            ("", _("2. Point their camera at this code, then touch the link.")),
            (
                "small",
                _(
                    "The page does not open? Allow Secrétariat if the firewall asks. Some public "
                    "Wi-Fi keep devices apart:"
                    " share the connection of a telephone instead."
                ),
            ),
            (
                "small",
                _(
                    "Whoever has this link sees the list and checks people in: show it to colleagues only. It travels"
                    " unencrypted: avoid a Wi-Fi without a password."
                ),
            ),
        )
        first, second, *notes = (label(text, role, wrap=True) for role, text in told)
        self._how = boxed(column(first, second, line(), self.phones, self.silent, line(), *notes))
        said = Panel("surface")
        said.add(self.trouble, self._how)
        for each in (self.until, self.trouble, self.phones, self.silent, first, second, *notes):
            each.setSizePolicy(each.sizePolicy().horizontalPolicy(), each.sizePolicy().Policy.Preferred)
        said.add(None)
        self.copy = button(_("Copy the link"), "quiet", icon="link", on=self._copy)
        self.again = button(_("Open the door"), icon="refresh", on=self._open)
        self.shut = button("", on=self.close)
        self.back = button(_("Back to the list"), "primary", on=self.left.emit, tip=_("The door stays open"))
        sheet = Panel("surface", margins=(24, 16, 24, 14), spacing=10)
        sheet.add(
            column(self.title, self.until, spacing=2),
            (row(column(self.code, None), (ScrollColumn(said), 1), spacing=20), 1),
            row(self.copy, self.network, None, self.again, self.shut, self.back),
        )
        self.setLayout(column(sheet))

    @property
    def door(self) -> OpenDoor | None:
        """The door while it listens."""
        door = self._opening.door
        return door if door is not None and door.is_open else None

    def come_forward(self) -> None:
        """Stand before the main window."""
        self.showNormal()
        self.raise_()
        self.activateWindow()

    def take_scan(self, code: str) -> bool:
        self.left.emit()
        self.scanned.emit(self._event.id, code)
        return True

    def look(self) -> None:
        """Follow the networks and the telephones; the door opens by itself on the first network that there is."""
        found = networks()
        self.network.set_options(found)
        if self.network.currentIndex() < 0:
            self.network.setCurrentIndex(0)
        if found and not self._opening.host:
            self._open()
        self._show()
        self._say_promoted()

    def _say_promoted(self) -> None:
        """In the main window, whatever page it shows; a notice replaces the last one, so it names them all."""
        if self._opening.door is None or not (new := self._opening.door.take_promoted()):
            return
        self._promoted += new
        told, ids = moved_up(self._promoted), tuple(each.registration_id for each in self._promoted if each.email)
        self._context.notify(
            f"{self._event.title} · {told.text} · {told.detail}",
            kind="warning",
            action=pgettext("mail", "Write") if ids else "",
            on_action=partial(self._context.go_to, WritingToGuests(self._event.id, REGISTRATION.name, ids)),
        )

    def _open(self) -> None:
        """Listen on the network that is chosen, with a new link."""
        app, event_id = self._context.opened, self._event.id
        self._opening.give_up()
        self._say_promoted()
        opening = self._opening = _Opening(self.network.value() or "")

        def work(_progress: Progress) -> str:
            try:
                opening.keep(OpenDoor(app, event_id, opening.host))
            except SecretariatError as error:
                return str(error)
            return ""

        self._fault = ""
        self.copy.setText(_("Copy the link"))
        if opening.host:
            act(self._context, work, on_done=self._opened)

    def _opened(self, fault: str) -> None:
        self._fault = fault
        self._show()
        (self.back if self.door else self.shut).setFocus()

    def _show(self) -> None:
        door, count = self.door, self.network.count()
        is_reached = door is not None and self.network.value() == self._opening.host
        trouble = self._trouble(is_reached)
        self.title.setText(_("The door is closed") if trouble and not door else _("The door is open"))
        closes = door and time_text(self._context.local(door.closes_at).time())
        until = _("until “Close the door”, at {time} at the latest", time=closes) if door else ""
        self.until.setText(" · ".join(filter(None, (self._event.title, until))))
        self.code.set_link(door.link if door and is_reached else "")
        self.trouble.setText(trouble)
        self.shut.setText(_("Close the door") if door else _("Close"))
        shown = (
            (self.trouble, trouble),
            (self.code, not trouble),
            (self._how, not trouble),
            (self.copy, not trouble),
            (self.network, count > 1),
            (self.again, trouble and count),
            (self.back, door or not trouble),
        )
        for part, is_shown in shown:
            part.setVisible(bool(is_shown))
        if door is not None:
            self._show_phones(door)
        self.changed.emit()

    def _trouble(self, is_reached: bool) -> str:
        if self._opening.door is not None and self.door is None:
            return _("The door closed by itself: its link is worth nothing any more.")
        if self.door is not None and not is_reached:
            return _(
                "This computer has left the network: telephones keep their check-ins until it is back. On another"
                " network the door has another link, and what waits on them has to be typed here."
            )
        if not self.network.count():
            return _(
                "This computer is on no local network. Connect it to the Wi-Fi of the room, or to the shared connection"
                " of a telephone: the code then shows by itself. Without one, check people in on this computer."
            )
        return self._fault

    def _show_phones(self, door: OpenDoor) -> None:
        now, phones = self._context.opened.clock.now(), door.phones
        silent = [each.name for each in phones if now - each.heard_at > _SILENT_AFTER]
        count = len(phones) - len(silent)
        connected = ngettext("{count} telephone connected", "{count} telephones connected", count)
        self.phones.setText(connected if count else _("No telephone is connected"))
        self.silent.setText(
            ngettext(
                "{names} does not answer. Check-ins may wait on it: show its page before you close the door.",
                "{names} do not answer. Check-ins may wait on them: show their page before you close the door.",
                len(silent),
                names=enumeration(silent),
            )
            if silent
            else ""
        )
        self.silent.setVisible(bool(silent))

    def _copy(self) -> None:
        QGuiApplication.clipboard().setText(self.code.link)
        self.copy.setText(_("Link copied"))

    def showEvent(self, event: QShowEvent) -> None:
        self.back.setFocus()
        super().showEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Échap leaves the door open; Entrée presses the button that the keyboard is on."""
        if event.key() == Qt.Key.Key_Escape:
            (self.back if self.door else self.shut).click()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            for each in (self.copy, self.again, self.shut, self.back):
                if each.hasFocus():
                    each.click()
                    break
        else:
            super().keyPressEvent(event)

    def closeEvent(self, event: QCloseEvent) -> None:
        self._clock.stop()
        self._opening.give_up()
        self._say_promoted()
        self.closed.emit(self._event.id)
        self.left.emit()
        super().closeEvent(event)
