"""Test which voted texts count as a change to declare, and that the user's answer about one stands."""

from datetime import UTC, datetime, time, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import RecordDeclaration
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.minutes.commands import CorrectVote
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import AssemblyPart, Ballot
from secretariat.features.meetings.rules.voted_subjects import guess_voted_subject
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from tests.helpers.services.paper_assembly import HELD_ON, PaperAssembly, type_up_assembly
from tests.helpers.services.voting_sample import set_rule

AMENDMENT = "L’assemblée modifie l’article 2 des statuts."
STUDY = "Modification des statuts : un groupe y réfléchira."
BOARD_DAY = HELD_ON.replace(month=4)


def record_board_vote(app: Application, title: str, text: str) -> int:
    """Type up a board meeting that adopts one text, and return its id."""
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=BOARD_DAY))
    item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title))
    app.minutes.begin_minutes(meeting_id)
    vote = CorrectVote(
        meeting_id=meeting_id,
        agenda_item_id=item_id,
        text=text,
        at=datetime.combine(BOARD_DAY, time(12), UTC),
        counts=(),
        stated=StatedResult(is_unanimous=True),
    )
    app.minutes.correct_vote(vote)
    return meeting_id


@pytest.fixture
def assembly(app: Application) -> PaperAssembly:
    return type_up_assembly(app)


@pytest.mark.parametrize(
    ("text", "subject"),
    [
        ("L’assemblée décide de ne pas modifier les statuts.", "other"),
        ("L’assemblée n’approuve pas la modification des statuts.", "other"),
        ("L’assemblée refuse de dissoudre l’association.", "other"),
        ("L’assemblée reporte la modification des statuts.", "other"),
        ("Le conseil proposera à l’assemblée de transférer le siège social.", "other"),
        ("Une AGE sera convoquée en juin pour dissoudre l’association.", "other"),
        ("L’assemblée charge le bureau de préparer une révision des statuts.", "other"),
        ("Sur proposition du conseil, l’assemblée modifie l’art. 2 des statuts.", "statutes"),
        ("Le président propose à l’assemblée de modifier les statuts.", "statutes"),
        ("L’assemblée, régulièrement convoquée, décide de dissoudre l’association.", "dissolution"),
        ("Pour ne pas perdre l’agrément, l’assemblée modifie les statuts.", "statutes"),
        ("Le bureau proposera un logo. L’assemblée modifie les statuts.", "statutes"),
        ("Elle décide de ne pas modifier les statuts et de transférer le siège social.", "head_office"),
    ],
)
def test_subject_of_a_voted_text_ignores_changes_that_are_refused_or_left_for_later(text: str, subject: str) -> None:
    assert guess_voted_subject(text, MeetingKind.ORDINARY) is AgendaSubject(subject)


@pytest.mark.parametrize(
    ("title", "text", "is_declared"),
    [
        ("Dissolution", "Le conseil convoque une AGE pour dissoudre l’association.", False),
        ("Local", "Le conseil propose à l’assemblée de transférer le siège social.", False),
        ("Local", "Le conseil transfère le siège social et modifie en conséquence les statuts.", True),
    ],
)
def test_a_board_declares_only_what_it_decides(
    app: Application, assembly: PaperAssembly, title: str, text: str, is_declared: bool
) -> None:
    meeting_id = record_board_vote(app, title, text)

    assert (app.minute_book.post_meeting_tasks(meeting_id).deadline is not None) is is_declared


def test_type_confirmed_for_an_item_applies_only_to_its_own_vote(app: Application, assembly: PaperAssembly) -> None:
    with answering(lambda _question: True):
        item_id = assembly.add_item("Avenir", STUDY, Ballot.OPEN)
    assembly.vote(item_id, STUDY)
    assembly.vote(item_id, AMENDMENT, title="Objet")

    assert app.minute_book.post_meeting_tasks(assembly.id).amending == (3,)  # the number of the amendment's resolution


def test_type_confirmed_for_a_renamed_item_is_kept(app: Application, assembly: PaperAssembly) -> None:
    item_id = assembly.add_item("Avenir")
    version = app.meetings.detail(assembly.id).agenda[-1].version
    renamed = SaveAgendaItem(meeting_id=assembly.id, item_id=item_id, version=version, title="Impression des statuts")
    with answering(lambda _question: True):
        app.minutes.write_topic(renamed)
    assembly.vote(item_id, "Cent exemplaires sont commandés.")

    assert app.minute_book.post_meeting_tasks(assembly.id).amending == ()


def test_a_vote_with_its_own_type_shows_its_majority_and_adopts_the_statutes(
    app: Application, assembly: PaperAssembly
) -> None:
    set_rule(app, "majority", "2/3", MeetingKind.EXTRAORDINARY)
    item_id = assembly.add_item("Avenir")
    assembly.vote(item_id, AMENDMENT, for_count=5)
    app.minute_book.finish(assembly.id)

    majorities = app.voting.load_item_majorities(assembly.id, AssemblyPart.ORDINARY, item_id)
    assert str(majorities[AgendaSubject.OTHER].fraction) == "2/3"
    assert [adoption.number for adoption in app.statutes.interview().adoptions] == [2]


def test_a_later_declaration_does_not_cover_a_move_of_head_office(app: Application, assembly: PaperAssembly) -> None:
    meeting_id = record_board_vote(app, "Local", "Le conseil transfère le siège social.")

    later_day = BOARD_DAY + timedelta(days=4)
    app.committees.record_declaration(RecordDeclaration(changed_on=later_day, declared_on=app.today))
    assert app.minute_book.post_meeting_tasks(meeting_id).declared_on is None

    app.committees.record_declaration(RecordDeclaration(changed_on=BOARD_DAY, declared_on=app.today))
    assert app.minute_book.post_meeting_tasks(meeting_id).declared_on == app.today
