"""Search everywhere, below the field of the header: records, what was written for meetings, what the program does."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, QTimer, Signal
from PySide6.QtGui import QAction, QKeyEvent
from PySide6.QtWidgets import QFrame, QLineEdit, QWidget

from secretariat.application import Application
from secretariat.base.i18n import N_, _
from secretariat.base.text import search_words, text_key
from secretariat.directory.places import (
    Accountant,
    AttendanceSheet,
    BankLines,
    Bodies,
    Candidates,
    CardsToPrint,
    CertifiedExtract,
    Decisions,
    DuesCall,
    Headcounts,
    LabelsToPrint,
    LateDues,
    Mail,
    MeetingStep,
    MessageToMembers,
    MinutesRegister,
    Models,
    NewEvent,
    NewMeeting,
    NewMember,
    NewPayment,
    NewSlip,
    OneMeeting,
    Place,
    Reminding,
    Scales,
    WeeklyLetter,
)
from secretariat.directory.rows import Found, SearchRow
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.home.page import to_convene
from secretariat.ui.pages import tab_of
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Picture, clear, column, label, row, spaced
from secretariat.ui.widgets.elided import ElidedLabel


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """Something that is done at a place; ``words`` are others that people type for it, singular and plural."""

    title: str
    words: str
    icon: str
    place: Place


KNOWN = (
    Known(title=N_("Membership cards"), words=N_("card badges print"), icon="card", place=CardsToPrint()),
    Known(title=N_("Address labels"), words=N_("label envelopes mailing post"), icon="tag", place=LabelsToPrint()),
    Known(title=N_("Write to the members"), words=N_("emails mails messages circular newsletter"), icon="mail",
          place=MessageToMembers()),
    Known(title=N_("The letter"), words=N_("weekly newsletter"), icon="mail", place=WeeklyLetter()),
    Known(title=N_("Models"), words=N_("model templates texts wording"), icon="edit", place=Models()),
    Known(title=N_("Mailings"), words=N_("outbox sent drafts begun letters"), icon="send", place=Mail()),
    Known(title=N_("New member"), words=N_("add join application membership"), icon="plus", place=NewMember()),
    Known(title=N_("Candidates"), words=N_("admission applications applicants"), icon="usercheck",
          place=Candidates()),
    Known(title=N_("Record a payment"), words=N_("payments cheques transfers cash receipts paid"), icon="euro",
          place=NewPayment()),
    Known(title=N_("Cheque deposit"), words=N_("slips bank pile"), icon="cheque", place=NewSlip()),
    Known(title=N_("Statement of the bank"), words=N_("statements import match matching HelloAsso"), icon="bank",
          place=BankLines()),
    Known(title=N_("Call the dues of a year"), words=N_("calls campaign invoices"), icon="mail", place=DuesCall()),
    Known(title=N_("Remind those who are late"), words=N_("reminders remind"), icon="mail", place=Reminding()),
    Known(title=N_("Late dues"), words=N_("late unpaid owed debts"), icon="alert", place=LateDues()),
    Known(title=N_("Scale of dues"), words=N_("scales prices amounts brackets rates"), icon="table", place=Scales()),
    Known(title=N_("File for the accountant"), words=N_("accounts FEC journal entries lock unlock closing"),
          icon="lock", place=Accountant()),
    Known(title=N_("Headcounts"), words=N_("headcounts employees answers brackets correct calls"), icon="people",
          place=Headcounts()),
    Known(title=N_("New event"), words=N_("events breakfast training conference invitations"), icon="calendar",
          place=NewEvent()),
    Known(title=N_("New meeting"), words=N_("meetings assembly general board AGM"), icon="meeting",
          place=NewMeeting()),
    Known(title=N_("Convocations"), words=N_("convocation convene invitations notice"), icon="mail",
          place=OneMeeting(step=MeetingStep.CONVENE)),
    Known(title=N_("Proxies"), words=N_("proxy pouvoirs represented holder"), icon="people",
          place=OneMeeting(step=MeetingStep.PROXIES)),
    Known(title=N_("Electoral roll"), words=N_("voters voting list who votes"), icon="vote",
          place=OneMeeting(step=MeetingStep.ROLL)),
    Known(title=N_("Attendance sheet"), words=N_("sign presence present signatures"), icon="sign",
          place=AttendanceSheet()),
    Known(title=N_("Minutes"), words=N_("report PV write up"), icon="note", place=OneMeeting(step=MeetingStep.MINUTES)),
    Known(title=N_("Certified extract"), words=N_("extracts resolution bank certify"), icon="sign",
          place=CertifiedExtract()),
    Known(title=N_("Decisions"), words=N_("decision follow up actions to do"), icon="check", place=Decisions()),
    Known(title=N_("Register of minutes"), words=N_("registers seal sealed"), icon="folder", place=MinutesRegister()),
    Known(title=N_("Bodies and mandates"), words=N_("body board bureau officers president elected commission"),
          icon="people", place=Bodies()),
    Known(title=N_("Hours given"), words=N_("hour volunteers volunteering time"), icon="clock",
          place=Bodies(hours=True)),
)  # fmt: skip
"""Whatever is not in the menus of the window, which are searched too."""


_RECORDS = (
    (Found.MEMBER, N_("Members"), "building"),
    (Found.PERSON, N_("Persons"), "user"),
    (Found.EVENT, N_("Events"), "calendar"),
    (Found.MEETING, N_("Meetings and minutes"), "meeting"),
)
_TEXTS = (
    (Found.DECISION, N_("Decisions"), "check"),
    (Found.PASSAGE, N_("Written for a meeting"), "note"),
)
_PER_GROUP = 5
_ACTIONS = 4
_TELLING = 4  # letters
_WIDTH = 460


@dataclass(frozen=True, slots=True, kw_only=True)
class Hit:
    """One line of the answer: what to show, and the place or the action of the menus behind it."""

    group: str
    icon: str
    title: str
    detail: str = ""
    place: Place | None = None
    action: QAction | None = None


class SearchPopup(QFrame):
    """Stays below the search field while it has text; ↑ ↓ choose, Entrée opens, Échap closes."""

    gone = Signal()  # to the place of an answer

    def __init__(self, context: UiContext, field: QLineEdit, window: Any) -> None:
        super().__init__(window)
        self.setProperty("popup", True)
        self.setAccessibleName(_("Search results"))
        self._context, self._field, self._window = context, field, window
        self._text = ""
        self._hits: tuple[Hit, ...] = ()
        self._rows: list[HitRow] = []
        self._at = 0
        self._opens_when_read = False
        self._layout = column(spacing=0, margins=(6, 6, 6, 8))
        self.setLayout(self._layout)
        field.installEventFilter(self)
        window.installEventFilter(self)
        self.hide()

    def search(self, text: str) -> None:
        """Look for a text, or close when it is empty."""
        self._text = " ".join(text.split())
        self._opens_when_read = False
        app = self._context.app
        if not self._text or app is None:
            self.hide()
            return
        wanted, today = self._text, self._context.today()

        def read(_progress: object) -> tuple[str, Sequence[SearchRow], list[Hit]]:
            return wanted, app.directory.search(wanted), _convening_hits(app, wanted, today)

        act(self._context, read, on_done=self._read, owner=self)

    def enter(self) -> None:
        """Open the chosen line; while an answer is on its way, its first line."""
        if self.isVisible() and self._hits:
            self._open(self._hits[self._at])
        else:
            self._opens_when_read = bool(self._text)

    def hits(self) -> tuple[Hit, ...]:
        """The lines that are shown."""
        return self._hits

    def current(self) -> Hit | None:
        """The line that Entrée opens."""
        return self._hits[self._at] if self._hits else None

    def _read(self, answer: tuple[str, Sequence[SearchRow], list[Hit]]) -> None:
        wanted, found, convening = answer
        if wanted != self._text:
            return
        actions = [*convening, *self._action_hits(wanted)]
        hits = self._in_order(found, actions, _PER_GROUP)
        for per_group in range(_PER_GROUP - 1, 0, -1):
            if self._height_of(hits) <= self._room():
                break
            hits = self._in_order(found, actions, per_group)
        self._show(hits)
        if self._opens_when_read and self._hits:
            self._open(self._hits[0])

    @staticmethod
    def _in_order(found: Sequence[SearchRow], actions: list[Hit], per_group: int) -> list[Hit]:
        texts = _found_hits(found, _TEXTS, per_group)
        return [*_found_hits(found, _RECORDS, per_group), *actions[:per_group], *texts]

    def _action_hits(self, text: str) -> list[Hit]:
        words = search_words(text)
        hits = []
        for action in self._window.menus.actions.values():
            name = action.text().replace("&&", "\0").replace("&", "").replace("\0", "&").rstrip("…")
            name = name.lstrip("123456 ")
            if action.isEnabled() and _answer(f"{name} {action.data() or ''}", words):
                keys = action.shortcut().toString(action.shortcut().SequenceFormat.NativeText)
                hits.append(Hit(group=_("Actions"), icon="play", title=name, detail=keys, action=action))
        for each in KNOWN:
            if _answer(f"{_(each.title)} {_(each.words)}", words):
                hits.append(
                    Hit(group=_("Actions"), icon=each.icon, title=_(each.title), detail=_(tab_of(each.place).label),
                        place=each.place)
                )  # fmt: skip
        return sorted(hits, key=lambda hit: not _answer(hit.title, words))[:_ACTIONS]

    def _show(self, hits: Sequence[Hit]) -> None:
        clear(self._layout)
        self._hits, self._rows, self._at = tuple(hits), [], 0
        group = ""
        for at, hit in enumerate(hits):
            if hit.group != group:
                group = hit.group
                head = label(group, "group")
                head.setContentsMargins(10, 8 if at else 4, 10, 4)
                self._add(head)
            made = HitRow(hit, self)
            made.at = at
            self._rows.append(made)
            self._add(made)
        if not hits:
            nothing = label(_("Nothing found for “{text}”.", text=self._text), "muted", wrap=True)
            nothing.setContentsMargins(10, 8, 10, 8)
            self._add(nothing)
        self._choose(0)
        self._place()
        self.show()
        self.raise_()

    def _add(self, line: QWidget) -> None:
        # Below a parent that is on screen already a new line is still hidden, and a layout leaves out what is hidden.
        self._layout.addWidget(line)
        line.show()

    def _room(self) -> int:
        below: int = self._window.height() - self._field.mapTo(self._window, QPoint(0, self._field.height())).y()
        return below - 24

    def _height_of(self, hits: Sequence[Hit]) -> int:
        look = theme.current()
        return 14 + look.px(42) * len(hits) + look.px(28) * len({hit.group for hit in hits})

    def _place(self) -> None:
        width = min(_WIDTH, self._window.width() - 24)
        self.setFixedWidth(width)
        self._layout.activate()
        self.resize(width, self._layout.sizeHint().height())
        corner = self._field.mapTo(self._window, QPoint(self._field.width() - width, self._field.height() + 8))
        self.move(max(12, corner.x()), corner.y())

    def _choose(self, at: int) -> None:
        if not self._rows:
            return
        self._at = at % len(self._rows)
        for line in self._rows:
            set_prop(line, current=line.at == self._at)
        chosen = self._hits[self._at]
        self._field.setAccessibleDescription(f"{chosen.group} : {chosen.title}, {chosen.detail}")

    def _open(self, hit: Hit) -> None:
        self.close_popup()
        self._field.clear()
        if hit.action is not None:
            QTimer.singleShot(0, hit.action.trigger)
        elif hit.place is not None:
            self._context.go_to(hit.place)
            self.gone.emit()

    def close_popup(self) -> None:
        """Take the answers away; the text stays."""
        self._opens_when_read = False
        self.hide()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if watched is self._field:
            if event.type() == QEvent.Type.KeyPress and isinstance(event, QKeyEvent) and self.isVisible():
                return self._answer_key(event)
            if event.type() == QEvent.Type.FocusOut and not self.underMouse():
                self.close_popup()
        elif event.type() == QEvent.Type.Resize and self.isVisible():
            self._place()
        return False

    def _answer_key(self, event: QKeyEvent) -> bool:
        step = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1}.get(Qt.Key(event.key()))
        if step is not None:
            self._choose(self._at + step)
            return True
        if event.key() == Qt.Key.Key_Escape:
            self.close_popup()
            return True
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.enter()
            return True
        return False


class HitRow(QFrame):
    """One answer: pictogram, title, second line."""

    def __init__(self, hit: Hit, popup: SearchPopup) -> None:
        super().__init__(popup)
        self.at = 0
        self._hit, self._popup = hit, popup
        self.setProperty("hit", True)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        words = [ElidedLabel(hit.title, "medium")]
        if hit.detail:
            words.append(ElidedLabel(hit.detail, "small"))
        layout = row(Picture(hit.icon, "text2", 16), (column(*words, spacing=0), 1), spacing=10)
        spaced(layout, 10, 5, 10, 5, spacing=10)
        self.setLayout(layout)

    def enterEvent(self, event: Any) -> None:
        self._popup._choose(self.at)
        super().enterEvent(event)

    def mouseReleaseEvent(self, event: Any) -> None:
        if self.rect().contains(event.position().toPoint()):
            self._popup._open(self._hit)


def _answer(text: str, words: Sequence[str]) -> bool:
    """Whether every word typed begins one of a text; beside others, « de » and « les » need not."""
    small = _("a an the of to for my").split()
    return all(f" {word}" in text_key(text) for word in [each for each in words if each not in small] or words)


def _convening_hits(app: Application, text: str, today: date) -> list[Hit]:
    """« convoquer assemblée »: the meetings that wait for it, each by its name."""
    words = search_words(text)
    if not any(len(word) >= _TELLING and _answer(_("Convene"), [word]) for word in words):
        return []
    titles = {each.id: _("Convene: {title}", title=each.title)
              for each in to_convene(app.meetings.meetings(), today)}
    return [Hit(group=_("Actions"), icon="send", title=title, place=OneMeeting(meeting_id, MeetingStep.CONVENE))
            for meeting_id, title in titles.items() if _answer(title, words)]


def _found_hits(
    found: Sequence[SearchRow], groups: Sequence[tuple[Found, str, str]], per_group: int
) -> list[Hit]:
    hits = []
    for kind, title, icon in groups:
        for each in [each for each in found if each.found is kind][:per_group]:
            hits.append(
                Hit(
                    group=_("No exact result; nearby names") if each.is_near else _(title),
                    icon=icon,
                    title=each.title,
                    detail=each.subtitle,
                    place=each.place,
                )
            )
    return hits
