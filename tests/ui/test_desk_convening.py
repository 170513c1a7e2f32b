"""A meeting is convened from the desk: who gets the convocation, what it says, and what the register keeps."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtWidgets import QApplication
from sqlalchemy import update

from secretariat.application import Application
from secretariat.association.commands import SetWording
from secretariat.base.clock import FixedClock
from secretariat.base.settings import Settings
from secretariat.directory.places import Convening
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.rules import MeetingState
from secretariat.members.commands import ChangeState
from secretariat.members.rules import Channel, State
from secretariat.store.journal import journal_entry
from secretariat.ui.context import UiContext
from secretariat.ui.jobs import JobRunner
from secretariat.ui.mailing import desk_sending
from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.printing import PrintPreview
from secretariat.ui.theme import Theme
from tests.helpers.reading import pages_of
from tests.services.meetings_sample import Sample, prepare
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.page_parts import hearing, new_file
from tests.ui.windows import home

pytestmark = pytest.mark.leaves_home
__all__ = ["home"]

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    yield from new_file(tmp_path, FixedClock(NOON))


@pytest.fixture
def sample(app: Application) -> Sample:
    return prepare(app)


@pytest.fixture
def context(
    home: Path, app: Application, runner: JobRunner, look: Theme, monkeypatch: pytest.MonkeyPatch
) -> Iterator[UiContext]:
    monkeypatch.setattr(desk_sending, "ask_folder", lambda *_asked: home)
    for made in hearing(app, runner, look, []):
        made.settings = Settings(ui={"sender": "drafts"})
        yield made


@pytest.fixture
def desk(context: UiContext, sample: Sample, hands: Hands) -> Iterator[WritingPage]:
    made = WritingPage(context)
    made.resize(1366, 728)
    made.show()
    convene(made, hands, sample)
    yield made
    hands.wait()
    made.close()
    made.deleteLater()


def convene(desk: WritingPage, hands: Hands, sample: Sample, *, is_erratum: bool = False) -> None:
    desk.go_to(Convening(sample.meeting_id, is_erratum=is_erratum))
    hands.wait(200)


def names(desk: WritingPage) -> list[str]:
    return [each.addressee.name for each in desk.readers.chosen()]


def reasons(desk: WritingPage) -> dict[str, str]:
    from secretariat.ui.mailing.desk_aside import reason_text

    return {each.reader.addressee.name: reason_text(each) for each in desk.readers.aside()}


def send(desk: WritingPage, hands: Hands) -> None:
    """Ctrl+Entrée; the letters are looked at, and their preview closed."""
    hands.press("Ctrl+Return")
    hands.wait(200)
    for each in QApplication.topLevelWidgets():
        if isinstance(each, PrintPreview) and each.isVisible():
            each.reject()
    hands.wait()


def left(app: Application) -> None:
    """Somebody says that all drafts were sent and all letters posted."""
    for mailing in app.outbox.mailings():
        app.outbox.record_left(mailing.id)


def test_who_cannot_be_convened_is_left_out_with_the_reason(desk: WritingPage) -> None:
    assert names(desk) == ["Abeille Data", "Atelier Brume", "Doyenne", "L’Amie du numérique", "Tramontane"]
    assert "Société Perdue" in reasons(desk)
    assert_accessible(desk)
    assert_no_cut_text(desk, allow_elided=True)


def test_of_a_cancelled_meeting_only_that_is_written_to_those_who_were_convened(
    desk: WritingPage, app: Application, sample: Sample, hands: Hands
) -> None:
    convened = names(desk)
    send(desk, hands)
    left(app)
    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    convene(desk, hands, sample)
    assert names(desk) == convened
    assert desk.text is not None
    assert desk.text.kind == "cancellation"


def test_who_will_have_left_by_then_is_named(desk: WritingPage, app: Application, sample: Sample, hands: Hands) -> None:
    leave = ChangeState(party_id=sample.members["Abeille"], state=State.RESIGNED, since=date(2027, 6, 16))
    app.members.change_state(leave)
    hands.wait(200)
    assert "Abeille Data" not in names(desk)
    assert reasons(desk)["Abeille Data"] == "Quitte l’association le 16/06/2027"


@pytest.mark.smoke
def test_what_is_given_to_the_outbox_stands_in_the_register_and_convenes_once_it_left(
    desk: WritingPage, app: Application, sample: Sample, hands: Hands
) -> None:
    assert desk.foot.send.text().replace("\u00a0", " ") == "Préparer 4 brouillons et imprimer 1 lettre"
    send(desk, hands)
    rows = {row.name: row for row in app.meetings.register(sample.meeting_id)}
    assert set(rows) == {"Abeille Data", "Atelier Brume", "Doyenne", "L’Amie du numérique", "Tramontane"}
    assert {row.channel for row in rows.values()} == {Channel.EMAIL, Channel.PAPER}
    assert app.meetings.sheet(sample.meeting_id).state is MeetingState.DRAFT
    left(app)
    assert app.meetings.sheet(sample.meeting_id).state is MeetingState.CONVENED
    convene(desk, hands, sample)
    assert names(desk) == []  # nobody is convened twice by a second opening
    assert not desk.foot.send.isEnabled()


def test_an_item_added_since_is_put_on_the_agenda_by_a_corrected_convocation(
    desk: WritingPage, app: Application, sample: Sample, hands: Hands
) -> None:
    clock = app.clock
    assert isinstance(clock, FixedClock)
    with app.store.write("The agenda is older than the letters") as unit:
        unit.session.execute(update(journal_entry).values(at=clock.instant - timedelta(days=1)))
    send(desk, hands)
    left(app)
    clock.instant += timedelta(hours=1)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=sample.meeting_id, title="Achat d’un local"))
    clock.instant += timedelta(hours=1)
    convene(desk, hands, sample, is_erratum=True)
    assert len(names(desk)) == 5
    assert "Achat d’un local" in desk.message.mail.text.toPlainText()


def test_an_incomplete_convocation_says_what_is_missing(
    desk: WritingPage, app: Application, sample: Sample, hands: Hands
) -> None:
    for signatory in app.association.signatories():
        app.association.remove_signatory(signatory.id)
    hands.wait(200)
    assert not desk.foot.send.isEnabled()
    assert "signataire" in desk.foot.send.toolTip()


# Its text


def open_text(desk: WritingPage, hands: Hands) -> None:
    hands.click(desk.options.text.link)  # type: ignore[arg-type]
    hands.wait(200)


def test_a_text_that_is_kept_is_for_this_sending(desk: WritingPage, app: Application, hands: Hands) -> None:
    """What was written for the general assembly stood in all later convocations."""
    open_text(desk, hands)
    hands.type("Chers amis, ")
    hands.press("Ctrl+Return")
    hands.wait(200)
    assert "Chers amis" in desk.message.mail.text.toPlainText()
    assert "Chers amis" not in app.association.wording("convocation")


def test_a_text_that_is_kept_for_the_next_ones_too_is_used_from_then_on(
    desk: WritingPage, app: Application, context: UiContext, hands: Hands
) -> None:
    open_text(desk, hands)
    hands.type("Chers amis, ")
    hands.wait(600)
    assert "Chers amis" in pages_of(desk.message.pages._source)
    hands.click(desk.rewriting.editor.for_next)
    hands.press("Ctrl+Return")
    hands.wait(200)
    assert desk.list.isVisible()
    assert app.association.wording("convocation").startswith("Chers amis")
    assert context.drafts.names() == ()


def test_a_text_for_the_next_ones_replaces_that_of_a_colleague_only_once_she_agreed(
    desk: WritingPage, app: Application, context: UiContext, hands: Hands
) -> None:
    open_text(desk, hands)
    hands.type("Mien ")
    app.association.set_wording(SetWording(name="convocation", body="Sien " + app.association.wording("convocation")))
    hands.click(desk.rewriting.editor.for_next)
    for agrees, words in ((False, "Sien"), (True, "Mien")):
        context.ask = lambda *_question, answer=agrees, **_words: answer
        hands.press("Ctrl+Return")
        assert app.association.wording("convocation").startswith(words)


def test_a_text_that_is_left_comes_back_as_a_draft(desk: WritingPage, app: Application, hands: Hands) -> None:
    open_text(desk, hands)
    hands.type("Chers amis, ")
    hands.wait(600)
    desk.step_back()
    hands.wait(200)
    assert "Chers amis" not in app.association.wording("convocation")
    open_text(desk, hands)
    assert desk.rewriting.editor.sheet.template().startswith("Chers amis")


def test_a_text_that_is_given_up_is_as_before(desk: WritingPage, context: UiContext, hands: Hands) -> None:
    open_text(desk, hands)
    hands.type("Chers amis, ")
    hands.wait(600)
    hands.click(desk.rewriting.editor.cancel)
    hands.wait(200)
    assert "Chers amis" not in desk.message.mail.text.toPlainText()
    assert context.drafts.names() == ()


def test_a_text_without_the_day_is_refused_in_words(desk: WritingPage, app: Application, hands: Hands) -> None:
    before = app.association.wording("convocation")
    open_text(desk, hands)
    desk.rewriting.editor.sheet.rewrite("{{ inconnu }}\n[ordre du jour]\n[encadré]\n[fin de l’encadré]")
    hands.wait(600)
    assert desk.rewriting.editor.fault.isVisible()
    hands.click(desk.rewriting.editor.keep)
    assert app.association.wording("convocation") == before


def test_who_was_not_chosen_is_not_said_to_have_been_taken_out(desk: WritingPage, hands: Hands, sample: Sample) -> None:
    first, second, *_others = desk.readers.chosen()
    desk.go_to(Convening(sample.meeting_id, party_ids=(second.id,)))
    hands.wait(200)
    assert desk.list.table.rows_model().shown_rows() == (second,)
    assert reasons(desk)[first.addressee.name] == "Hors de votre choix"
    desk.readers.choose(desk.readers.all.values(), True)
    assert first.addressee.name in names(desk)
    assert "Société Perdue" in reasons(desk), "who cannot be reached is not included with the others"
