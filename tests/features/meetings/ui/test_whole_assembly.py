"""Test a whole assembly run in the main window by keyboard and mouse, from its creation to the minute book."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import date, datetime, time
from hashlib import sha256
from pathlib import Path
from zoneinfo import ZoneInfo

import pypdfium2
import pytest
from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialog, QLineEdit, QPlainTextEdit, QWidget
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.workstation_settings import Settings
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.mail.ui.page import MailPage
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState, MinutesState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.ui.ballot_dialog import BallotDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.members.rules.members import Channel
from secretariat.shell.ui.app import make_window
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.pdf_output import PrintPreview
from secretariat.ui.widgets.control_values import set_control_value
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.minute_book import sealed_pdf
from tests.helpers.pdf.body_text import extract_body_text
from tests.helpers.services.assembly_sample import AssemblySample, create_assembly_sample
from tests.helpers.services.holding import (
    record_stay,
    tick,
)
from tests.helpers.services.meetings_sample import list_convocations
from tests.helpers.ui.mail_page import confirm_all_sent
from tests.helpers.ui.minutes_editor_steps import (
    click_passage,
    confirm_board,
    name_officers,
    submit_fact_dialog,
    write_below,
)
from tests.helpers.ui.signing_steps import record_as_approved, sign_minutes
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import home, settle

pytestmark = pytest.mark.gate

__all__ = ["home"]

PARIS = ZoneInfo("Europe/Paris")
ARRIVALS = 120
BY_VIDEO = 10


def type_text(widget: QWidget, text: str) -> None:
    """Type text one key at a time, including the accented letters that QTest cannot send."""
    for letter in text:
        if letter.isascii():
            QTest.keyClicks(widget, letter)
        else:
            for kind in (QEvent.Type.KeyPress, QEvent.Type.KeyRelease):
                QApplication.sendEvent(widget, QKeyEvent(kind, 0, Qt.KeyboardModifier.NoModifier, letter))


# Against and abstentions, by resolution.
COUNTS = ((0, 0), (0, 2), (0, 0), (3, 4), (1, 1), (0, 1), (40, 8), (90, 2), (5, 0), (0, 0))
VOTES = (128, 128, 128, 127, 127, 127, 124, 124, 124, 124)
ROUNDS = {
    "has_second_round": True,
    "ballot_count_0": 118, "blank_count_0": 3, "null_count_0": 1, "votes_0_0": 50, "votes_1_0": 90, "votes_2_0": 40,
    "ballot_count_1": 116, "blank_count_1": 2, "votes_0_1": 70, "votes_2_1": 44,
}  # fmt: skip
FACTS = (
    # who, when, where, and how they were convened
    "Le 17 juin 2027 à 18 h 30, les membres de l’association Arvenne"
    " Numérique, dont le siège est 8, place des Ateliers, 63000 Clermont-Ferrand, se sont réunis en assemblée générale"
    " ordinaire",
    "Convocation de la présidente envoyée le 20 mai 2027 par e-mail, par courrier et en main propre.",
    "La réunion s’est tenue à l’amphi Cassin, Clermont-Ferrand.",
    "La séance est présidée par Mme Claire Aubert-Aubert. M. Basile Bonneau-Aubert assure le secrétariat de séance.",
    "12. Questions diverses",
    # attendance, proxies and quorum
    "110 membres présents en salle, 10 à distance et 8 représentés",
    "Le quorum est atteint : 128 présents ou représentés sur 180, pour 45 requis."
    " Il est fixé au quart au moins des membres (art. 12).",
    # the ten resolutions, the three departures and what they changed
    "2. Rapport moral Trois clubs sont nés dans l’année.",
    "Première résolution. L’assemblée générale approuve le procès-verbal qui lui est soumis."
    " Résolution adoptée à l’unanimité (128 voix).",
    "Deuxième résolution. Le rapport moral est approuvé.",
    "Résolution adoptée par 126 voix pour et 2 abstentions.",
    "Troisième résolution.",
    "Après le vote « Rapport d’activité 2026 », Kiosque Conseil (Mme Claire Évrard-Delmas) quitte la séance.",
    "Quatrième résolution. L’assemblée générale approuve les comptes de l’exercice écoulé tels qu’ils lui"
    " ont été présentés. Le quorum est atteint : 127 présents ou représentés sur 180, pour 45 requis.",
    "Résolution adoptée par 120 voix pour, 3 contre et 4 abstentions.",
    "Cinquième résolution.",
    "par 125 voix pour, une contre et une abstention.",
    "Sixième résolution.",
    "la proposition qui lui est faite.",
    "Après le vote « Quitus aux administrateurs », Kiosque Data (M. Basile Fournier-Delmas)",
    "pouvoir à Cobalt Conseil (Mme Claire Cordier-Aubert)",
    "par 126 voix pour et une abstention.",
    "Septième résolution. L’assemblée générale adopte le budget prévisionnel tel qu’il lui a été"
    " présenté. Le quorum est atteint : 124 présents ou représentés sur 180,",
    "Après le vote « Affectation du résultat », Abeille Formation (M. Karim Delmas-Aubert) quitte la séance ;",
    "ne sont plus comptés.",
    "Résolution adoptée par 76 voix pour, 40 contre et 8 abstentions.",
    "Huitième résolution.",
    "Résolution rejetée : 32 voix pour, 90 contre et 2 abstentions.",
    "10. Adhésion à la fédération",
    "Mise aux voix, la résolution n° 9 « Adhésion à la fédération » est adoptée par 119 voix pour et 5 contre.",
    "Dixième résolution.",
    "Résolution adoptée à l’unanimité (124 voix).",
    # the election and its two rounds
    "2 postes sont à pourvoir. Le scrutin est secret.",
    "Premier tour : 118 bulletins, 3 blancs, 1 nul. La majorité absolue est de 58 voix.",
    "M. Basile Delmas-Aubert (Cobalt Data) 90 élu Mme Claire Cordier-Aubert (Cobalt Conseil) 50 non élue",
    "Deuxième tour : 116 bulletins, 2 blancs.",
    "Mme Claire Cordier-Aubert (Cobalt Conseil) 70 élue Mme Édith Évrard-Aubert (Cobalt Études) 44 non élue",
    "L’assemblée élit au conseil d’administration Mme Claire Cordier-Aubert (Cobalt Conseil)"
    " et M. Basile Delmas-Aubert (Cobalt Data).",
    # the end, and who signs
    "Fait à Clermont-Ferrand, le 17 juin 2027.",
    "Présidente de séance",
)


class Secretary:
    """Drive the assembly in the window. A menu entry is triggered through the signal of its widget."""

    def __init__(self, window: MainWindow, clock: FixedClock, sample: AssemblySample) -> None:
        self.window = window
        self.clock = clock
        self.sample = sample
        assert window.context.app is not None
        self.app: Application = window.context.app
        self.user = SimulatedUser(lambda: [window.context.runner])
        self.meeting = 0

    def set_time(self, hour: int, minute: int, day: date = date(2027, 6, 17)) -> None:
        self.clock.instant = datetime(day.year, day.month, day.day, hour, minute, tzinfo=PARIS)

    def settle(self) -> None:
        settle(self.window)

    @property
    def page(self) -> MeetingsPage:
        page = self.window.page("meetings")
        assert isinstance(page, MeetingsPage)
        return page

    def fill(self, control: QWidget, text: str) -> None:
        """Replace the content of a field by typing."""
        control.setFocus()
        if isinstance(control, (QLineEdit, QPlainTextEdit)):
            control.selectAll()
        type_text(control, text)

    def click(self, widget: QWidget) -> None:
        assert widget.isEnabled()
        QTest.mouseClick(widget, Qt.MouseButton.LeftButton)
        self.settle()

    def dialog(self, kind: type[QDialog]) -> QDialog:
        return next(
            widget for widget in QApplication.topLevelWidgets() if isinstance(widget, kind) and widget.isVisible()
        )

    # Before the day

    def create_meeting(self) -> None:
        """Create an ordinary assembly with the typical agenda and one more item."""
        self.window.show_tab("meetings")
        self.settle()
        self.page.new_record()
        self.settle()

        form = self.page.editor.form
        for key, text in (
            ("held_on", "17/06/2027"),
            ("starts", "18:30"),
            ("room", "Amphi Cassin"),
            ("city", "Clermont-Ferrand"),
            ("proxies_due_on", "15/06/2027"),
        ):
            self.fill(form.fields[key].control, text)
        self.click(self.page.editor.record)

        (row,) = self.app.meetings.meetings()
        self.meeting = row.id
        self.page.show_record(self.meeting)
        self.settle()

        self.page.view.agenda.add_requested.emit()
        self.fill(self.page.item_editor.form.fields["title"].control, "Adhésion à la fédération")
        self.click(self.page.item_editor.record)
        assert len(self.app.meetings.detail(self.meeting).agenda) == 12

    def write_resolution(self) -> None:
        """Write one resolution; the others are generated when the minutes are opened."""
        item = self.app.meetings.detail(self.meeting).agenda[1]
        self.page.view.agenda.items.resolution_requested.emit(item)
        self.settle()
        submit_fact_dialog(self.settle, text="Le rapport moral est approuvé.")
        assert [row.text for row in self.app.voting.resolutions(self.meeting)] == ["Le rapport moral est approuvé."]

    def enter_candidates(self, names: tuple[str, ...]) -> None:
        item = next(row for row in self.app.meetings.detail(self.meeting).agenda if "lection" in row.title)
        self.page.view.agenda.items.election_requested.emit(item)
        self.settle()

        submit_fact_dialog(self.settle, seats=2, **{f"person_{line}": name for line, name in enumerate(names)})

        (election,) = self.app.voting.elections(self.meeting)
        assert election.seats == 2
        assert len(election.candidates) == len(names)

    def convene(self) -> None:
        """Convene from the composer, changing one member's channel with Enter, and unticking and ticking another."""
        self.window.context.opened.mail_accounts.choose_sender("drafts")
        self.click(self.page.view.main)
        composer = self.window.current_page()
        assert isinstance(composer, MailComposerPage)
        table = composer.list.table
        everybody = len(self.sample.members)
        assert len(composer.recipients.selected()) == everybody

        for key in (Qt.Key.Key_Home, *[Qt.Key.Key_Return] * 3, Qt.Key.Key_Down, Qt.Key.Key_Space):
            QTest.keyClick(table, key)
            self.settle()
        assert len(composer.recipients.selected()) == everybody - 1
        QTest.keyClick(table, Qt.Key.Key_Space)
        self.settle()

        self.click(composer.foot.send)
        self.click(self.window.current_page().panel.print_all)
        self.dialog(PrintPreview).close()

        assert self.app.meetings.detail(self.meeting).state is MeetingState.DRAFT
        self.window.go_to(MeetingRoute(self.meeting))
        self.settle()
        assert self.page.view.pill.text == "À envoyer à 180 adhérents"
        self.click(self.page.view.main)
        outbox_page = self.window.current_page()
        assert isinstance(outbox_page, MailPage)
        confirm_all_sent(outbox_page, self.click)

        self.window.go_to(MeetingRoute(self.meeting))
        self.settle()
        assert self.app.meetings.detail(self.meeting).state is MeetingState.CONVENED

    def receive_proxies(self, pairs: list[tuple[str, str]]) -> None:
        """Enter proxies from (giver, holder) member numbers with the keyboard."""
        self.page.go_to_step("proxies")
        self.settle()
        proxies_view = self.page.proxies
        self.window.activateWindow()  # as a desktop does once the preview is closed
        self.user.click(proxies_view.giver)
        for giver, holder in pairs:
            for text in (giver, holder):
                self.user.type(text)
                self.user.press("Return")
            self.user.press("Return")

        detail = self.app.proxies.detail(self.meeting)
        assert len(detail.rows) == len(pairs)
        assert (detail.counting, detail.open_count, detail.refused) == (len(pairs), 0, 0)

    # The day

    def hold_votes(self, first_key: str) -> None:
        """Open the first vote from its block, and go from each vote to the next."""
        click_passage(self.page.minutes, first_key)
        counts = iter(zip(VOTES, COUNTS, strict=True))
        for _vote in range(len(COUNTS) + 1):
            self.settle()
            dialog = self.dialog(BallotDialog)
            values = ROUNDS
            if "for_0" in dialog.form.fields:
                votes, (against, abstentions) = next(counts)
                values = {"for_0": votes - against - abstentions, "against_0": against, "abstention_0": abstentions}
            for key, value in values.items():
                set_control_value(dialog.form.fields[key].control, value)
            dialog.form.submitted.emit()
            self.settle()
            confirm_board(self.settle)
        self.settle()


@pytest.fixture
def secretary(home: Path, qtbot: QtBot) -> Iterator[Secretary]:
    clock = FixedClock(datetime(2027, 5, 20, 10, 0, tzinfo=PARIS))
    file = home / "assembly.secretariat"
    app = Application(Store.create(file, clock=clock, actor="Camille Morel", workstation="other"))
    sample = create_assembly_sample(app)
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
    QCoreApplication.processEvents()

    window.open_target(str(file))
    settle(window)
    yield Secretary(window, clock, sample)

    window.close()
    qtbot.waitUntil(lambda: not window.isVisible())
    window.deleteLater()


def test_assembly_is_run_in_the_window_from_its_creation_to_the_minute_book(
    secretary: Secretary, tmp_path: Path
) -> None:
    app = secretary.app

    # Prepare the assembly.
    secretary.create_meeting()
    secretary.write_resolution()
    secretary.enter_candidates(("Cobalt Conseil", "Cobalt Data", "Cobalt Études"))

    # Convene it: each convocation is recorded with its channel, day and the document sent.
    secretary.convene()
    issued = list_convocations(app, secretary.meeting)
    assert Counter(row.channel for row in issued) == {Channel.EMAIL: 120, Channel.PAPER: 59, Channel.HAND: 1}
    assert {row.issued_at.astimezone(PARIS).date() for row in issued} == {date(2027, 5, 20)}
    assert all(row.address or row.channel is Channel.HAND for row in issued)

    sent = [
        app.outbox.message_content(row.id)
        for mailing in app.outbox.mailings()
        for row in app.outbox.messages(mailing.id)
    ]
    fingerprints = {sha256(file.content).hexdigest() for message in sent for file in message.files}
    assert {row.digest for row in issued} <= fingerprints

    # Receive eight proxies, two for each of the first four members.
    numbers = {entry.party_id: entry.number for entry in app.meetings.roll(secretary.meeting).entries}
    members = [numbers[party_id] for party_id in secretary.sample.members]
    secretary.set_time(9, 0, date(2027, 6, 10))
    secretary.receive_proxies([(members[130 + rank], members[rank // 2]) for rank in range(8)])

    # Tick the members, and open the minutes, which get a block for each vote.
    secretary.set_time(18, 15)
    party_ids = secretary.sample.members
    tick(app, secretary.meeting, party_ids[: ARRIVALS - BY_VIDEO])
    tick(app, secretary.meeting, party_ids[ARRIVALS - BY_VIDEO : ARRIVALS], AttendanceStatus.REMOTE)
    secretary.window.go_to(MeetingRoute(secretary.meeting, MeetingStep.MINUTES))
    secretary.settle()
    name_officers(secretary.page.minutes, secretary.settle, "Claire Aubert-Aubert", "Basile Bonneau-Aubert")
    write_below(secretary.page.minutes, secretary.user, "2. Rapport moral", "Trois clubs sont nés dans l’année.")
    ids = [row.id for row in app.voting.resolutions(secretary.meeting)]
    assert len(ids) == 10

    # Hold the votes. One member leaves without giving a proxy, one gives a proxy, and one leaves with two.
    record_stay(app, secretary.meeting, party_ids[100], left_after=ids[2])
    record_stay(app, secretary.meeting, party_ids[101], left_after=ids[4], holder_id=party_ids[20])
    record_stay(app, secretary.meeting, party_ids[3], left_after=ids[5])
    secretary.settle()
    secretary.hold_votes(f"vote {ids[0]}")

    resolutions = app.voting.resolutions(secretary.meeting)
    assert [row.state for row in resolutions].count(ResolutionState.ADOPTED) == 9
    votes_present = [row.figures.votes_present for row in resolutions if row.figures is not None]
    assert tuple(votes_present) == VOTES
    (election,) = app.voting.elections(secretary.meeting)
    assert election.is_closed
    assert len(election.round_rows) == 2

    # Finish the minutes.
    assert "## " in read_rendered_minutes(app, secretary.meeting)
    sign_minutes(secretary.page, secretary.settle)

    # The next assembly approves them.
    app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2028, 6, 15), starts=time(18, 30), with_typical_agenda=True)
    )
    secretary.set_time(19, 0, date(2028, 6, 15))
    record_as_approved(secretary.page, secretary.settle)
    assert app.meetings.detail(secretary.meeting).minutes_state is MinutesState.SEALED
    assert app.minute_book.verify() is None

    # The archived PDF carries its fingerprint and every fact.
    (sealed,) = app.minute_book.approval(secretary.meeting).documents
    pdf = sealed_pdf(app, secretary.meeting)
    document = pypdfium2.PdfDocument(pdf)
    assert sealed.fingerprint[:16] in "".join(document[len(document) - 1].get_textpage().get_text_bounded().split())
    document.close()
    text = extract_body_text(pdf)
    assert [fact for fact in FACTS if fact not in text] == [], text
