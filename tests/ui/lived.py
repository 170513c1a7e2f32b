"""The office of an association, in which somebody lives an assembly with two hands: from the statutes to the seal."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

import pypdfium2
import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QCheckBox, QComboBox, QMenu, QScrollArea, QWidget
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.association.commands import CreateAssociation, SaveSignatory
from secretariat.base.clock import FixedClock
from secretariat.base.i18n import _
from secretariat.base.settings import Settings
from secretariat.directory.places import MeetingStep, OneMeeting, Sitting
from secretariat.meetings.rules import MeetingState, MinutesState
from secretariat.members.commands import NewContact, NewMember, SaveCategory
from secretariat.members.rules import Channel, PartyKind, Role
from secretariat.store.store import Store
from secretariat.ui.app import make_window
from secretariat.ui.mailing import desk_sending
from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.main_window import WATCH_MS, MainWindow
from secretariat.ui.meetings.candidates import CandidatesDialog
from secretariat.ui.meetings.minutes_dialogs import ApproveDialog, SignDialog
from secretariat.ui.meetings.page import MeetingsPage
from secretariat.ui.sitting.page import SittingPage
from secretariat.ui.statutes.sentence import BlankField
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.form import Form
from tests.helpers.real_statutes import answers
from tests.helpers.register import sealed_pdf
from tests.ui.hands import Hands
from tests.ui.interview import open_statutes
from tests.ui.signing import dialog, header_of, panel_of, words
from tests.ui.ways_in_sitting import count_keys

PARIS = ZoneInfo("Europe/Paris")
_FOOT, _HEAD = 56, 785  # points: what stands beyond is repeated on each page, and may cut a sentence in two


def read(pdf: bytes) -> str:
    """The words of a paper without the heads and feet of its pages, with plain spaces."""
    document = pypdfium2.PdfDocument(pdf)
    text = " ".join(page.get_textpage().get_text_bounded(bottom=_FOOT, top=_HEAD) for page in document)
    document.close()
    return " ".join(text.split())


def lacking(text: str, *facts: str) -> list[str]:
    """The facts that a paper does not tell in this order."""
    found, at = [], 0
    for fact in facts:
        if fact in text[at:]:
            at = text.index(fact, at) + len(fact)
        else:
            found.append(fact)
    return found


class Office:
    """Members are called by their rank from 1, which is their number; every question is answered yes."""

    def __init__(self, window: MainWindow, clock: FixedClock, hands: Hands) -> None:
        self.window, self.clock, self.hands = window, clock, hands
        self.app: Application = window.context.opened
        self.meeting = 0
        window.context.ask = lambda *_asked, **_more: True
        window.settings.ui["sender"] = "drafts"

    @property
    def page(self) -> MeetingsPage:
        page = self.window.current_page()
        assert isinstance(page, MeetingsPage)
        return page

    @property
    def sitting(self) -> SittingPage:
        page = self.window.current_page()
        assert isinstance(page, SittingPage)
        return page

    def at(self, hour: int, minute: int, day: date | None = None) -> None:
        """Let time go on, to that hour of the same day unless another is told."""
        on = day or self.clock.now().astimezone(PARIS).date()
        self.clock.instant = datetime(on.year, on.month, on.day, hour, minute, tzinfo=PARIS)
        if day is not None:
            self.hands.wait(WATCH_MS)  # the window sees that it is another day

    # Gestures

    def click(self, widget: QWidget) -> None:
        """Scroll to it, and click."""
        above = widget.parentWidget()
        while above is not None:
            if isinstance(above, QScrollArea):
                above.ensureWidgetVisible(widget)
            above = above.parentWidget()
        assert widget.isEnabled()
        self.hands.click(widget)

    def put(self, control: QWidget, value: Any) -> None:
        """Type over what a field holds; of a list, take the line that says ``value``."""
        assert control.isVisible()
        control.setFocus()
        if isinstance(control, QComboBox):
            lines = [" ".join(control.itemText(at).split()) for at in range(control.count())]
            if (at := lines.index(" ".join(value.split()))) != control.currentIndex():
                self.hands.press("Space")
                control.view().setCurrentIndex(control.model().index(at, 0))
                self.hands.press("Return")
                assert control.currentIndex() == at
        elif isinstance(control, QCheckBox):
            self.hands.press(*["Space"] * (control.isChecked() != value))
        else:
            self.hands.press("Ctrl+A")
            self.hands.type(value)

    def fill(self, form: Form, **values: Any) -> None:
        for key, value in values.items():
            self.put(form.fields[key].control, value)

    def record(self, editor: Editor, **values: Any) -> None:
        self.fill(editor.form, **values)
        self.click(editor.record)
        assert not editor.isVisible(), words(editor)

    def pick(self, text: str) -> None:
        """A line of the menu that is open."""
        menu = QApplication.activePopupWidget()
        assert isinstance(menu, QMenu)
        lines = {" ".join(each.text().split()): each for each in menu.actions()}
        self.hands.click(menu, menu.actionGeometry(lines[text]).center())

    # Before the day

    def admit(self, *members: str) -> None:
        """« Madame Léa Roux », or « Madame Léa Roux, Cobalt » of who represents an organisation; the first signs."""
        category, made = self.app.members.save_category(SaveCategory(name="Adhérents")), []
        for rank, member in enumerate(members, 1):
            person, _comma, name = member.partition(", ")
            civility, first_name, last_name = person.split(" ", 2)
            who: dict[str, Any] = {"civility": civility, "first_name": first_name, "last_name": last_name}
            contact = NewContact(**who, roles=(Role.REPRESENTATIVE, Role.CONVOCATIONS))
            own = {"name": name, "contacts": (contact,)} if name else who | {"kind": PartyKind.PERSON}
            made.append(
                NewMember(
                    category_id=category,
                    channel=Channel.EMAIL,
                    email=f"membre{rank}@example.org",
                    joined_on=date(2026, 3, 1),
                    **own,
                )
            )
        self.app.members.add_members_in_bulk(made)
        first = members[0].partition(", ")[0].removeprefix("Madame ")
        self.app.association.save_signatory(SaveSignatory(name=first, title="La présidente"))
        self.hands.wait()

    def tell_statutes(self, text: str) -> None:
        """Answer the interview by a text such as those of ``real_statutes``; Alt+N where it is silent."""
        interview, told = open_statutes(self.window), {each.question: each for each in answers(text)}
        self.hands.wait()
        self.put(interview.since, "01/03/2026")
        self.hands.press("Return")
        while (card := interview.card) is not None:
            answer = told.pop(card.question.key)
            self.hands.wait(1000)  # the question is read
            for key, filled in answer.lines.items():
                line = card.question.line(key)
                if key not in card.sentences:
                    self.click(card.more)
                    self.pick(" ".join(_(line.offer).split()))
                for name, value in filled.items():
                    if (field := card.sentences[key].blanks[name]).isVisible():
                        self.put(field, line.blanks[name].word(value) if isinstance(field, BlankField) else value[0])
                self.put(card.articles[key], answer.articles[key])
            self.hands.press("Return" if card.question.main.key in answer.lines else "Alt+N")
        self.click(interview.later)
        assert QApplication.activeModalWidget() is None

    def make_meeting(self, *, is_usual: bool, **values: str) -> None:
        """Ctrl+N in the tab of meetings."""
        self.window.show_tab("meetings")
        self.hands.wait()
        self.hands.press("Ctrl+N")
        form: Any = self.page.editor.form
        self.put(form.typical, is_usual)
        self.record(self.page.editor, **values)
        self.follow()

    def follow(self) -> None:
        """The meeting that is shown is the one that is lived."""
        assert self.page.view.sheet is not None
        self.meeting = self.page.view.sheet.id

    def add_item(self, title: str, **values: str) -> None:
        link = self.page.view.agenda.heading.link
        assert link is not None
        self.click(link)
        self.record(self.page.item_editor, title=title, **values)

    def ask_of_item(self, position: int, text: str) -> None:
        """A line of the menu of an item."""
        items = self.page.view.agenda.items
        line = items.visualRect(items.model().index(position - 1, 0))
        self.hands.click(items.viewport(), QPoint(line.right() - 20, line.center().y()))
        self.pick(text)

    def enter_candidates(self, *names: str, **values: Any) -> None:
        """In the sheet of an election, which is open."""
        sheet = dialog(CandidatesDialog)
        self.fill(sheet.form, **values)
        self.click(sheet.person)
        for name in names:
            self.hands.type(name)
            self.hands.press("Return")
        self.click(sheet.record)

    def convene(self) -> str:
        """Write the convocations as drafts of e-mails and note that they left; what the first member reads."""
        self.click(self.page.view.main)
        desk = self.window.current_page()
        assert isinstance(desk, WritingPage)
        self.click(desk.foot.send)
        self.click(self.page.view.main)
        self.click(self.page.register.sent)
        assert self.app.meetings.sheet(self.meeting).state is MeetingState.CONVENED
        outbox = self.app.outbox
        sent = outbox.content(outbox.messages(max(each.id for each in outbox.mailings()))[0].id)
        return " ".join(read(each.content) for each in sent.files if each.content.startswith(b"%PDF"))

    def go(self, step: MeetingStep) -> None:
        self.window.go_to(OneMeeting(self.meeting, step))
        self.hands.wait()

    def receive_pouvoirs(self, holders: dict[int, int]) -> None:
        """By who gives it: number, Entrée, number, Entrée, Entrée for the day."""
        self.go(MeetingStep.PROXIES)
        for pair in holders.items():
            self.click(self.page.proxies.giver.field)
            for member in pair:
                self._call(member)
            self.hands.press("Return")
        assert len(self.app.proxies.desk(self.meeting).rows) == len(holders)

    # The day

    def _call(self, member: int) -> None:
        self.hands.type(f"{member:04}")
        self.hands.press("Return")

    def go_to_sitting(self) -> None:
        self.window.go_to(Sitting(self.meeting))
        self.hands.wait()

    def arrive(self, members: Sequence[int]) -> None:
        """F2, then number and Entrée."""
        self.hands.press("F2")
        for member in members:
            self._call(member)
        if self.sitting.live is not None and self.sitting.live.is_open:
            self.hands.press("Esc")

    def leave(self, member: int) -> None:
        """F3, who, and no pouvoir."""
        self.hands.press("F3")
        self._call(member)
        self.hands.press("Return", "Esc")

    def open_sitting(self, chair: str, secretary: str, tellers: str = "") -> None:
        """Entrée leads through the officers to the button that opens, or that says that the quorum fails."""
        self.put(self.sitting.opening.chair.field, chair)
        for name in (secretary, tellers):
            self.hands.press("Return")
            self.hands.type(name)
        self.hands.press("Return")
        self.hands.wait(1000)
        self.hands.press("Return")
        self.hands.wait(1000)

    def vote(self, keys: str) -> None:
        """Count as ``count_keys`` does, and proclaim."""
        count_keys(self.hands, keys)
        self.hands.press("Return")
        self.hands.wait(1000)

    # The minutes

    def sign(self, lacks: str = "") -> None:
        """With nothing missing but what it ``lacks``."""
        self.click(header_of(self.page).sign)
        sheet = dialog(SignDialog)
        assert words(sheet).partition("Il manque ")[2] == lacks, words(sheet)
        assert sheet.verb.text() == ("Signer quand même" if lacks else "Signer")
        self.click(sheet.verb)
        assert self.app.meetings.sheet(self.meeting).minutes_state is MinutesState.SIGNED

    def note_approval(self) -> None:
        """With the meeting and the day that are proposed."""
        self.go(MeetingStep.MINUTES)
        self.click(panel_of(self.page).buttons["approve"])
        self.click(dialog(ApproveDialog).verb)

    def seal(self) -> str:
        """Seal minutes that were approved and verify the register; what the archived paper says."""
        self.go(MeetingStep.MINUTES)
        self.click(header_of(self.page).seal)
        assert self.app.meetings.sheet(self.meeting).minutes_state is MinutesState.SEALED
        assert self.app.register.verify() is None
        return read(sealed_pdf(self.app, self.meeting))


def office_of(association: CreateAssociation, home: Path, qtbot: QtBot, hands: Hands) -> Iterator[Office]:
    """The window on the file of an association that holds nothing but its name, on 1 March 2027."""
    clock, file = FixedClock(datetime(2027, 3, 1, 10, 0, tzinfo=PARIS)), home / "lived.secretariat"
    app = Application(Store.create(file, clock=clock, actor="Camille Morel", seat="other"))
    app.association.create_association(association)
    app.store.close()
    window = make_window(
        Settings(actor="Camille Morel", theme="light"),
        open_association=lambda target, settings, **more: bootstrap.open_association(
            target, settings, **{**more, "clock": clock}
        ),
        new_association=bootstrap.new_association,
    )
    window.resize(1366, 768)
    window.show()
    window.open_target(str(file))
    hands.wait()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(desk_sending, "ask_folder", lambda *_asked: home)
        yield Office(window, clock, hands)
    window.close()
    qtbot.waitUntil(lambda: not window.isVisible())
    window.deleteLater()
