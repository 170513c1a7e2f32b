"""What follows signed minutes: the next vote approves them, the prefecture and the members get them (issue 14)."""

from __future__ import annotations

import io
from datetime import date, datetime, time
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.association.commands import SetStatute
from secretariat.association.records import StatuteText
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.base.errors import StaleRecord
from secretariat.bodies.commands import EndMandate, RecordDeclaration, SaveBody, SaveMandate
from secretariat.bodies.rules import BodyKind, Function
from secretariat.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.meetings.records import Annex
from secretariat.meetings.register.service.afterwards import NotSigned
from secretariat.meetings.register.service.guard import SignatureStays
from secretariat.meetings.rules import Ballot, MinutesState
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from secretariat.meetings.voting.commands import Counted, RecordCounts
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.writing.commands import CorrectVote, TellConvocation
from secretariat.members.rules import Channel
from secretariat.store.attachments import keep
from secretariat.store.faults import ChangedSince
from tests.documents.papers import flat, texts
from tests.helpers.meetings import vote_all_for
from tests.helpers.register import seal_minutes, send_minutes
from tests.helpers.remembered import remembered
from tests.helpers.tables import assert_undoable
from tests.services.board_sample import PARIS
from tests.services.meetings_sample import prepare
from tests.services.test_register import change
from tests.services.voting_sample import add_resolution, set_rule

pytestmark = pytest.mark.both_databases

AMENDMENT = "L’article 12 des statuts est ainsi rédigé : « le cinquième des membres ». L’article 30 est abrogé."


def open_assembly(app: Application, clock: FixedClock, meeting: int) -> None:
    clock.instant = datetime.combine(app.meetings.sheet(meeting).held_on, time(18, 30), PARIS)
    for entry in app.meetings.roll(meeting).entries:
        if entry.may_vote:
            app.sitting.check_in(CheckIn(meeting_id=meeting, party_id=entry.party_id))
    app.sitting.open_sitting(OpenSitting(meeting_id=meeting, chaired_by="Claire Aubert", secretary="Odette Roy"))


def adopt(app: Application, resolution: int) -> None:
    app.voting.open_vote(resolution)
    vote_all_for(app, resolution)
    app.voting.proclaim(resolution)


@remembered
def held(app: Application, clock: FixedClock) -> int:
    """The assembly of 17 June 2027 adopts its accounts and changes article 12; its minutes have one annex."""
    meeting = prepare(app).meeting_id
    item = app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=meeting, title="Modification des statuts", ballot=Ballot.OPEN)
    )
    accounts = add_resolution(app, meeting, "Budget", text="Le budget est adopté.")
    statutes = add_resolution(app, meeting, "Quorum", text=AMENDMENT, agenda_item_id=item)
    open_assembly(app, clock, meeting)
    for each in app.voting.resolutions(meeting):
        if each.id in (accounts, statutes):
            adopt(app, each.id)
    app.sitting.close_sitting(meeting)
    app.writing.tell_convocation(TellConvocation(meeting_id=meeting, sent_on=date(2027, 5, 28), channel=Channel.EMAIL))
    with app.store.write("Annex") as unit:
        digest = keep(unit.session, b"Poste;Montant", file_name="budget.csv", media_type="text/csv")
        unit.add(Annex(meeting_id=meeting, title="Budget 2028", file_name="budget.csv", digest=digest))
    return meeting


def next_assembly(app: Application) -> int:
    day = date(2028, 6, 15)
    return app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=day, starts=time(18, 30), room="Siège", with_typical_agenda=True)
    )


def first_vote(app: Application, clock: FixedClock) -> tuple[int, int]:
    """The assembly of 2028, and its first resolution with the vote open."""
    following = next_assembly(app)
    resolution = app.voting.make_resolutions(following)[0]
    open_assembly(app, clock, following)
    app.voting.open_vote(resolution)
    return following, resolution


def test_the_first_resolution_of_the_next_assembly_approves_signed_minutes(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.register.sign(meeting)
    following, resolution = first_vote(app, clock)
    waiting = app.register.approval(meeting)
    assert waiting.approving is not None
    assert (waiting.state, waiting.approving.id, waiting.approving.position) == (MinutesState.SIGNED, following, 1)
    vote_all_for(app, resolution)
    assert_undoable(app, lambda: app.voting.proclaim(resolution))
    approved = app.register.approval(meeting)
    assert (approved.state, approved.approved_on) == (MinutesState.APPROVED, date(2028, 6, 15))
    app.register.seal(meeting)
    assert app.register.verify() is None


def test_a_rejected_resolution_approves_nothing(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.register.sign(meeting)
    _following, resolution = first_vote(app, clock)
    against = Tally(against_count=app.voting.vote_sheet(resolution).votes_present)
    app.voting.record_counts(RecordCounts(resolution_id=resolution, counts=(Counted(tally=against),)))
    app.voting.proclaim(resolution)
    assert app.register.approval(meeting).state is MinutesState.SIGNED


def test_an_approval_follows_the_correction_of_its_vote(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.register.sign(meeting)
    following, resolution = first_vote(app, clock)
    against = (Counted(tally=Tally(against_count=app.voting.vote_sheet(resolution).votes_present)),)
    vote_all_for(app, resolution)
    app.voting.proclaim(resolution)
    app.sitting.close_sitting(following)
    correction = CorrectVote(meeting_id=following, resolution_id=resolution, at=clock.now(), counts=against)
    app.writing.correct_vote(correction)
    waiting = app.register.approval(meeting)
    assert (waiting.state, waiting.approved_on) == (MinutesState.SIGNED, None)


def test_minutes_that_were_approved_as_a_draft_are_so_once_signed(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    _following, resolution = first_vote(app, clock)
    vote_all_for(app, resolution)
    app.voting.proclaim(resolution)
    app.register.sign(meeting)
    assert app.register.approval(meeting).next_step is MinutesState.SEALED


def test_statutes_without_approval_put_none_on_the_agenda_and_seal_what_is_signed(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    set_rule(app, "minutes_approved", False, MeetingKind.ORDINARY)
    app.register.sign(meeting)
    assert Subject.MINUTES not in [each.subject for each in app.meetings.sheet(next_assembly(app)).agenda]
    assert app.register.seal(meeting).number == 1


def test_a_changed_article_is_to_be_declared_and_its_rule_updated(app: Application, clock: FixedClock) -> None:
    """TV-AG-08; no rule comes from article 30."""
    meeting = held(app, clock)
    app.register.sign(meeting)
    left = app.register.afterwards(meeting)
    assert left.deadline is not None
    assert (left.deadline.target, left.articles, left.declared_on) == (date(2027, 9, 17), ("12",), None)
    app.association.set_statute(
        SetStatute(meeting_kind=MeetingKind.ORDINARY, name="quorum", value="1/5", article="12", effective_on=app.today)
    )
    app.bodies.record_declaration(RecordDeclaration(changed_on=app.today, declared_on=date(2027, 7, 1)))
    left = app.register.afterwards(meeting)
    assert (left.articles, left.declared_on) == ((), date(2027, 7, 1))


def test_the_pack_holds_what_was_signed_and_never_the_statutes_of_before(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    meeting = held(app, clock)
    with pytest.raises(NotSigned):
        app.register.pack(meeting)
    signed = app.register.sign(meeting)
    app.register.erratum(meeting, "Lire « 2028 ».")

    def give_statutes(on: date) -> None:
        with app.store.write("Statutes") as unit:
            digest = keep(unit.session, f"%PDF-{on}".encode(), file_name="statuts.pdf", media_type="application/pdf")
            unit.add(StatuteText(effective_on=on, file_name="statuts.pdf", digest=digest))

    give_statutes(date(2020, 1, 1))
    assert "ceux d’avant cette réunion" in app.register.pack(meeting).lacks[-1]
    give_statutes(app.today)
    pack = app.register.pack(meeting)
    folder = app.register.write_pack(pack, tmp_path)
    files = {each.name: each.read_bytes() for each in sorted(folder.iterdir())}
    assert list(files) == [
        "00 Que faire de ce dossier.pdf",
        "01 Procès-verbal 2027-AGO-01.pdf",
        "02 Rectificatif 1.pdf",
        "03 Annexe 1-Budget 2028.csv",
        "04 Extrait certifié conforme.pdf",
        "05 Statuts.pdf",
    ]
    guide, minutes, _erratum, annex, extract, statutes = files.values()
    assert (minutes, annex, statutes) == (app.register.paper_pdf(signed), b"Poste;Montant", b"%PDF-2027-06-17")
    said = flat(" ".join(texts(guide)))
    assert all(each in said for each in ("17 septembre 2027", "13972", "Aucun dirigeant"))
    said = flat(" ".join(texts(extract)))
    assert ("article 12" in said, "Le budget est adopté" in said, "a été rectifié" in said) == (True, False, True)
    assert app.register.write_pack(pack, tmp_path) != folder


def test_an_extract_of_a_draft_says_so(app: Application, clock: FixedClock) -> None:
    app.register.print_extract(held(app, clock), (1,), file := io.BytesIO())
    assert "pas encore signé" in flat(" ".join(texts(file.getvalue())))


def test_a_changed_annex_is_found(app: Application, clock: FixedClock) -> None:
    app.register.sign(held(app, clock))
    change(app, "UPDATE attachment SET content = :content WHERE file_name = 'budget.csv'", content=b"Autre")
    assert "une annexe a été modifiée" in str(app.register.verify())


def test_minutes_go_once_to_the_members_with_their_annexes_and_are_not_unsigned_afterwards(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    with pytest.raises(NotSigned):
        app.register.minutes_letters(meeting)
    app.register.sign(meeting)
    before = app.register.minutes_letters(meeting)
    app.undo()
    signed = app.register.sign(meeting, date(2027, 6, 18))
    signing = app.undo_log.next_undo()
    with pytest.raises(StaleRecord):
        send_minutes(app, before)
    mailing = send_minutes(app, app.register.minutes_letters(meeting))
    messages = [app.outbox.content(row.id) for row in app.outbox.messages(mailing)]
    assert len(messages) == app.register.afterwards(meeting).sent_count > 1
    for message in messages:
        assert [file.content for file in message.files] == [app.register.paper_pdf(signed), b"Poste;Montant"]
        assert flat(signed.mark) in flat(message.text)
    again = {each.party_id: each.aside for each in app.register.minutes_letters(meeting).addressees}
    assert all(again[message.party_id] for message in messages)
    with pytest.raises(ChangedSince, match="Envoi"):
        app.undo(signing)


def test_only_the_last_signature_is_undone(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.register.sign(meeting)
    signing = app.undo_log.next_undo()
    following, resolution = first_vote(app, clock)
    app.voting.not_put(resolution, "Reporté")
    app.sitting.close_sitting(following)
    app.writing.tell_convocation(TellConvocation(meeting_id=following, sent_on=date(2028, 5, 26), channel=None))
    seal_minutes(app, following)
    with pytest.raises(SignatureStays, match="d’autres procès-verbaux"):
        app.undo(signing)
    assert app.register.verify() is None


def test_the_pack_names_who_left_the_board_and_keeps_an_office(app: Application, clock: FixedClock) -> None:
    """A secretary's trial: a beaten administrator was declared « Sans changement », and nothing said so."""
    meeting = held(app, clock)
    board = app.bodies.save_body(SaveBody(name="Conseil", kind=BodyKind.BOARD))
    bureau = app.bodies.save_body(SaveBody(name="Bureau", kind=BodyKind.BUREAU))
    karim = next(each for each in app.bodies.person_choices() if each.name == "Karim Khelifi")
    his = {"person_id": karim.person_id, "organisation_id": karim.organisation_id, "starts_on": date(2026, 1, 1)}
    seat = app.bodies.save_mandate(SaveMandate(body_id=board, function=Function.MEMBER, **his))
    app.bodies.save_mandate(SaveMandate(body_id=bureau, function=Function.TREASURER, **his))
    app.bodies.end_mandate(EndMandate(mandate_id=seat, ended_on=app.today))
    app.register.sign(meeting)
    assert app.register.pack(meeting).lacks[0].startswith("Karim Khelifi quitte le conseil")


def test_the_pack_names_the_offices_that_nobody_holds(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    app.register.sign(meeting)
    bureau = app.bodies.save_body(SaveBody(name="Bureau", kind=BodyKind.BUREAU))
    told = []
    functions = Function.MEMBER, Function.CO_PRESIDENT, Function.TREASURER
    for who, function in zip(app.bodies.person_choices(), functions, strict=False):
        app.bodies.save_mandate(
            SaveMandate(body_id=bureau, function=function, person_id=who.person_id, starts_on=date(2026, 1, 1))
        )
        lacks = " ".join(app.register.pack(meeting).lacks)
        told.append(("la présidence" in lacks, "la trésorerie" in lacks))
    assert told == [(True, True), (False, True), (False, False)]
