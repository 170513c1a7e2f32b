"""Where the statutes are silent the law applies, and what they say is applied (decision 046)."""

from __future__ import annotations

import re
from datetime import date, timedelta
from fractions import Fraction
from io import BytesIO

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.association.commands import CreateAssociation, SetStatute
from secretariat.association.records import StatuteParameter
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.base.i18n import set_language
from secretariat.bodies.commands import SaveBody
from secretariat.bodies.rules import BodyKind
from secretariat.documents.merging import UnreadableDocument
from secretariat.meetings.commands import SaveAgendaItem
from secretariat.meetings.phrases import sending_sentence, sending_title
from secretariat.meetings.preparing.commands import CallSecond
from secretariat.meetings.proxies.commands import RecordProxy
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import Ballot, MeetingState
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.service.agenda import NotForThisAssembly
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from secretariat.meetings.sitting.rules import Mode, MovementKind
from secretariat.meetings.statutes.commands import AnswerQuestion
from secretariat.meetings.statutes.rules.questions import QUESTION_OF
from secretariat.meetings.statutes.service import DayTaken
from secretariat.meetings.voting.commands import SaveCandidate, SaveElection
from secretariat.meetings.voting.rules.words import VoteMethod
from secretariat.meetings.voting.service.base import NoQuorum
from secretariat.meetings.writing.commands import CorrectMovement, TellConvocation
from secretariat.members.records import Category, Party
from secretariat.members.rules import Channel
from tests.helpers.meetings import generate_minutes
from tests.helpers.reading import pages_of, said
from tests.helpers.real_statutes import SINCE, TEXTS, answers
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.tables import assert_undoable
from tests.services.board_sample import at
from tests.services.meetings_sample import COMPANIES, HELD_ON, Sample, assembly, convoke, note_left, prepare
from tests.services.online_sample import FILES, file_of, online
from tests.services.voting_sample import Room, add_resolution

# How papers give a rule. That the statutes ask for no quorum is no rule, and neither is the law's majority.
RULES = re.compile(
    r"art\.|article|au plus par|à jour de|jours? francs?|quinze jours|deux tiers|la moitié|suffrages exprimés|"
    r"prépondérante|seconde assemblée|Quorum\.|Majorité\.|n’est pas compté|selon les statuts|des statuts",
)


@pytest.fixture
def bare(app: Application) -> Sample:
    """The small association, without any recorded rule."""
    set_language("fr")
    sample = prepare(app)
    with app.store.write("No rules") as unit:
        for row in unit.session.scalars(select(StatuteParameter)).all():
            unit.delete(row)
    return sample


def tell(app: Application, text: str, since: date = SINCE) -> None:
    for each in answers(TEXTS.get(text, text), since):
        if each.lines:
            app.statutes.answer(each)


def letter(app: Application, meeting_id: int) -> str:
    text = app.meetings.convocation_letters(meeting_id, is_erratum=False, with_candidates=False)
    pages = BytesIO()
    text.write_pages(pages, text.addressees[:1], ())
    return " ".join(pages_of(pages.getvalue()).split())


def item(app: Application, meeting_id: int, title: str) -> int:
    """The resolution of a new item."""
    added = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title, ballot=Ballot.OPEN))
    return add_resolution(app, meeting_id, title, agenda_item_id=added, text="L’assemblée l’approuve.")


def sit(app: Application, clock: FixedClock, meeting_id: int, *party_ids: int) -> None:
    clock.instant = at(18, 30)
    for party_id in party_ids:
        app.sitting.check_in(CheckIn(meeting_id=meeting_id, party_id=party_id))
    app.sitting.open_sitting(OpenSitting(meeting_id=meeting_id, chair_id=party_ids[0], secretary="Paul Roy"))


def test_an_association_that_records_nothing_meets_by_the_law_and_no_paper_gives_it_a_rule(
    app: Application, clock: FixedClock, bare: Sample
) -> None:
    """MEETINGS-06"""
    meeting, members = bare.meeting_id, bare.members
    resolution = item(app, meeting, "Budget")
    text = app.meetings.convocation_letters(meeting, is_erratum=False, with_candidates=False)
    papers = {"convocation and proxy form": letter(app, meeting)}
    papers |= {f"message to {each.name}": " ".join(said(text, each, 1)) for each in text.addressees if each.email}
    papers["roll"] = " ".join(str(each.reasons) for each in app.meetings.roll(meeting).entries)
    convoke(app, meeting, party_ids=[members[name] for name in ("Abeille", "Brume", "Tramontane", "Doyenne", "Amie")])
    note_left(app, meeting)
    for giver in ("Abeille", "Tramontane", "Doyenne", "Perdue"):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=members[giver], holder_id=members["Brume"]))
    sit(app, clock, meeting, members["Brume"])
    assert app.sitting.moment(meeting).votes_of(members["Brume"]) == 5, "she has not paid, and holds four proxies"
    app.voting.open_vote(resolution)
    Room(app=app, meeting=meeting, people=members, resolution=resolution).vote(2, 1, 2)
    assert app.voting.proclaim(resolution).is_adopted
    app.sitting.close_sitting(meeting)
    prints = {
        "attendance sheet": lambda to: app.writing.print_attendance_sheet(meeting, to),
        "minutes": lambda to: app.register.print_minutes(meeting, to),
        "extract": lambda to: app.register.print_extract(meeting, [1], to),
        "decisions": lambda to: app.writing.print_decisions(meeting, to),
        "voting papers": lambda to: app.writing.print_voting_papers(meeting, to, [1]),
    }
    for name, write in prints.items():
        write(pages := BytesIO())
        papers[name] = " ".join(pages_of(pages.getvalue()).split())
    assert "plus de voix pour que de voix contre" in papers["minutes"]
    assert {name: RULES.findall(each) for name, each in papers.items() if RULES.search(each)} == {}


@pytest.mark.parametrize("name", TEXTS)
def test_real_statutes_are_recorded_and_read_back(app: Application, name: str) -> None:
    set_language("fr")
    app.association.create_association(CreateAssociation(name="Amis"))
    tell(app, name)
    read = app.statutes.interview().answers
    for told in answers(TEXTS[name]):
        for key, filled in told.lines.items():
            line = QUESTION_OF[told.question].line(key)
            assert line.sentence(read[told.question].lines[key]) == line.sentence(filled)


def test_a_notice_that_nobody_recorded_is_advice(app: Application, bare: Sample) -> None:
    near = assembly(held_on=app.today + timedelta(days=3), proxies_due_on=None, proxies_due_at=None)
    soon = app.meetings.sheet(app.meetings.save_meeting(near))
    assert sending_title(soon.sending) == "Envoyer sans attendre"
    assert "délai raisonnable" in sending_sentence(soon.sending, soon.held_on)
    assert not any(each.breaks_rule for each in app.preparing.plan(soon.id).deadlines)
    text = app.meetings.convocation_letters(soon.id)
    assert (text.standing(()), "conseillé" in text.subtitle) == (("Délai court", "warn"), True)


def test_minutes_call_the_statutes_silent_only_once_somebody_said_so(
    app: Application, clock: FixedClock, bare: Sample
) -> None:
    sit(app, clock, bare.meeting_id, bare.members["Brume"])
    assert "statuts" not in generate_minutes(app, bare.meeting_id)
    app.statutes.answer(AnswerQuestion(question="quorum", effective_on=SINCE))
    assert "Les statuts ne fixent pas de quorum" in generate_minutes(app, bare.meeting_id)
    voted = SetStatute(meeting_kind=MeetingKind.ORDINARY, name="quorum", value="1/2", effective_on=app.today)
    app.association.set_statute(voted)
    assert "Les statuts ne fixent pas de quorum" in generate_minutes(app, bare.meeting_id)


@pytest.mark.parametrize(("days", "told"), [(30, []), (8, [False])])
def test_a_convocation_written_into_the_minutes_is_held_against_the_notice(
    app: Application, clock: FixedClock, days: int, told: list[bool]
) -> None:
    set_language("fr")
    sample = prepare(app)
    sit(app, clock, meeting := sample.meeting_id, sample.members["Abeille"], sample.members["Doyenne"])
    app.writing.tell_convocation(TellConvocation(meeting_id=meeting, sent_on=HELD_ON - timedelta(days), channel=None))
    assert [each.is_required for each in app.writing.checks(meeting) if "délai" in each.text] == told


def test_who_is_imported_without_a_day_stood_for_the_member_before_the_import(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Amis"))
    app.imports.import_file(FILES / "membres.csv")
    past = assembly(held_on=app.today - timedelta(days=90), proxies_due_on=None, proxies_due_at=None)
    electors = app.sitting.sheet(app.meetings.save_meeting(past)).electors
    assert "Lucie Vannier" in {each.representative for each in electors}


def test_who_was_sent_a_link_comes_in_and_counts_for_no_quorum_that_does_not_say_so(
    app: Application, clock: FixedClock, bare: Sample
) -> None:
    tell(app, "quorum | 12 | le quart au moins")
    meeting = app.meetings.save_meeting(assembly(video_link="https://visio.example/ag"))
    clock.instant = at(18, 30)
    app.sitting.check_in(CheckIn(meeting_id=meeting, party_id=bare.members["Abeille"], mode=Mode.REMOTE))
    quorum = app.sitting.moment(meeting).quorum
    assert (quorum.remote, quorum.counted) == (1, 0)


def test_who_came_by_the_link_is_added_to_the_minutes_afterwards(
    app: Application, clock: FixedClock, bare: Sample
) -> None:
    sit(app, clock, bare.meeting_id, bare.members["Abeille"])
    clock.instant = at(20, 0)
    app.sitting.close_sitting(bare.meeting_id)
    app.writing.correct_movement(
        CorrectMovement(
            meeting_id=bare.meeting_id,
            party_id=bare.members["Tramontane"],
            kind=MovementKind.ARRIVED,
            mode=Mode.REMOTE,
            at=at(19, 0),
        )
    )
    assert [each.mode for each in app.sitting.sheet(bare.meeting_id).movements].count(Mode.REMOTE) == 1


def test_the_convocation_says_what_was_recorded(app: Application, bare: Sample) -> None:
    tell(app, TEXTS["S-03"] + "notice.clause | 1 | Le consentement est recherché.")
    meeting = app.meetings.save_meeting(assembly(kind=MeetingKind.EXTRAORDINARY))
    item(app, meeting, "Dissolution de l’association")
    printed = letter(app, meeting)
    for sentence in (
        "Un cinquième des membres à jour de leur cotisation, présents ou représentés, ou ayant voté à l’avance, entre"
        " 20 et 200 (art. 19",
        "soit 2 sur 4",
        "quorum réduit à un dixième, entre 10 et 100",
        "Trois quarts au moins des suffrages exprimés",
        "Le consentement est recherché.",
    ):
        assert sentence in printed


def test_a_dissolution_has_its_own_quorum_beside_a_change_of_the_statutes(
    app: Application, clock: FixedClock, bare: Sample
) -> None:
    tell(app, "S-02")
    meeting = app.meetings.save_meeting(assembly(kind=MeetingKind.EXTRAORDINARY))
    change, end = (item(app, meeting, title) for title in ("Modification des statuts", "Dissolution"))
    sit(app, clock, meeting, bare.members["Abeille"], bare.members["Tramontane"])
    with pytest.raises(NoQuorum, match=r"2 .* 3"):
        app.voting.open_vote(end)
    app.voting.open_vote(change)


@pytest.mark.parametrize("is_convened", [False, True])
def test_the_majority_of_a_dissolution_is_not_that_of_the_other_items(
    app: Application, bare: Sample, is_convened: bool
) -> None:
    tell(app, "S-03")
    meeting = app.meetings.save_meeting(assembly(kind=MeetingKind.EXTRAORDINARY))
    item(app, meeting, "Dissolution")
    sale = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Vente", ballot=Ballot.OPEN))
    assert re.search("Trois quarts au moins.*pour dissoudre.*sinon deux tiers au moins", letter(app, meeting))
    if is_convened:
        convoke(app, meeting)
    add_resolution(app, meeting, "Vente", agenda_item_id=sale)
    assert [str(each.rule.fraction) for each in app.voting.resolutions(meeting)] == ["3/4", "2/3"]


def test_a_change_of_the_statutes_is_voted_by_its_rules_or_kept_for_another_assembly(
    app: Application, bare: Sample
) -> None:
    tell(app, "S-09")
    item(app, bare.meeting_id, "Modification des statuts")
    (change,) = app.voting.resolutions(bare.meeting_id)
    assert (str(change.rule.fraction), change.method) == ("2/3", VoteMethod.SECRET)
    with pytest.raises(NotForThisAssembly):
        item(app, bare.meeting_id, "Dissolution")
    assert len(app.meetings.sheet(bare.meeting_id).agenda) == 4


def test_a_resolution_takes_the_majority_of_the_subject_that_its_item_is_given(app: Application, bare: Sample) -> None:
    tell(app, "S-09")
    item(app, bare.meeting_id, "Changement de nom")
    (before,) = app.voting.resolutions(bare.meeting_id)
    for subject, fraction in ((Subject.STATUTES, Fraction(2, 3)), (Subject.OTHER, before.rule.fraction)):
        app.meetings.save_agenda_item(
            SaveAgendaItem(
                meeting_id=bare.meeting_id,
                item_id=before.agenda_item_id,
                title="Changement de nom",
                subject=subject,
                ballot=Ballot.OPEN,
            )
        )
        assert app.voting.resolutions(bare.meeting_id)[0].rule.fraction == fraction
    assert before.rule.fraction != Fraction(2, 3)


def test_a_second_assembly_has_a_reduced_quorum_and_the_proxies_of_the_first(app: Application, bare: Sample) -> None:
    tell(app, "quorum | 1 | les trois quarts au moins\nsecond | 2 | 8 jours après au moins ; avec le tiers des membres")
    tell(app, "holder.carried | 3 | vaut aussi")
    first, members = bare.meeting_id, bare.members
    app.proxies.record(RecordProxy(meeting_id=first, giver_id=members["Perdue"], holder_id=members["Abeille"]))
    with app.store.write("No quorum") as unit:
        unit.get(Meeting, first).state = MeetingState.QUORUM_FAILED
    second = app.preparing.call_second(CallSecond(meeting_id=first, held_on=HELD_ON + timedelta(days=20)))
    assert [app.meetings.roll(each).quorum.threshold for each in (first, second)] == [4, 2]
    assert app.preparing.plan(second).proxy_count == 1
    printed = letter(app, second)
    assert "Un tiers des membres inscrits, présents ou représentés (art. 2 des statuts), soit 2 sur 5" in printed


def test_rarer_sentences_are_applied(app: Application, bare: Sample) -> None:
    meeting = bare.meeting_id
    board = app.bodies.save_body(SaveBody(name="CA", kind=BodyKind.BOARD))
    person = app.bodies.person_choices()[0].person_id
    with app.store.write("Details") as unit:
        unit.get(Category, COMPANIES).votes = 3
        unit.get(Party, person).born_on = date(2011, 6, 18)
    tell(
        app,
        "convener.unannounced | 1 | peut être voté\nconvener.within | 1 | 4 mois\nvotes | 1 | une voix\n"
        "notice.channel | 1 | par lettre seulement\nboard.age | 1 | 16 ans",
    )
    assert app.meetings.sheet(meeting).latest_on == date(2027, 4, 30)
    assert app.meetings.roll(meeting).quorum.vote_count == 5
    assert Channel.EMAIL not in {each.channel for each in app.meetings.convocation_draft(meeting).recipients}
    election = app.voting.save_election(SaveElection(meeting_id=meeting, body_id=board, seats=1))
    app.voting.save_candidate(SaveCandidate(election_id=election, person_id=person))
    assert "not yet {age} years old" in dict(app.voting.elections(meeting)[0].candidates[0].warnings)
    app.meetings.convene(meeting)
    item(app, meeting, "Achat d’un local")
    assert not any(each.is_late for each in (*app.meetings.sheet(meeting).agenda, *app.voting.resolutions(meeting)))


def test_an_answer_is_one_step_and_moves_the_meetings_that_are_not_convened(app: Application, bare: Sample) -> None:
    convened = app.meetings.save_meeting(assembly(held_on=date(2027, 6, 24)))
    for meeting in (bare.meeting_id, convened):
        item(app, meeting, "Budget")
    app.meetings.convene(convened)
    (command,) = (each for each in answers("majority | 14 | la majorité des deux tiers") if each.lines)
    assert_undoable(app, lambda: app.statutes.answer(command))
    rules = [app.voting.resolutions(each)[0].rule for each in (bare.meeting_id, convened)]
    assert [str(each.fraction) for each in rules] == ["2/3", "None"]


def test_votes_in_advance_may_be_for_elections_only(app: Application, clock: FixedClock) -> None:
    room = online(app, clock, advance_for_elections_only=True)
    assert not room.examine(file_of("N°;Rapport moral", "1;Pour")).filled


def test_the_seats_of_the_board_found_it(app: Application, bare: Sample) -> None:
    tell(app, "board | 5 | Le conseil compte ; 6 membres au moins ; 12 au plus ; pour 2 ans ; par moitié")
    (board,) = (each for each in app.bodies.bodies() if each.kind is BodyKind.BOARD)
    assert (board.min_seats, board.seats, board.term_months, board.lots) == (6, 12, 24, 2)


def test_answers_follow_their_day_and_never_pass_others(app: Application, bare: Sample) -> None:
    tell(app, "cap | 1 | 1 pouvoir")
    tell(app, "cap | 1 | 3 pouvoirs", date(2026, 1, 1))
    with pytest.raises(DayTaken):
        app.statutes.move(date(2026, 1, 1), date(2019, 1, 1))
    assert_undoable(app, lambda: app.statutes.move(date(2026, 1, 1), date(2024, 3, 14)))
    assert app.association.statutes(MeetingKind.ORDINARY, date(2025, 1, 1)).max_proxies == 3
    assert_undoable(app, lambda: app.statutes.forget("cap", date(2024, 3, 14)))
    assert app.association.statutes(MeetingKind.ORDINARY, date(2025, 1, 1)).max_proxies == 1


def test_a_scan_is_kept_and_told_and_what_is_no_pdf_is_refused(app: Application, bare: Sample) -> None:
    with pytest.raises(UnreadableDocument, match=r"Statuts\.docx"):
        app.statutes.attach(b"PK\x03\x04", "Statuts.docx", SINCE)
    assert app.statutes.text() is None
    app.statutes.attach(statutes_pdf(is_scan=True), "Statuts.pdf", SINCE)
    text = app.statutes.text()
    assert text is not None
    assert (text.has_text, text.passages, app.association.statute_rows()) == (False, {}, ())
