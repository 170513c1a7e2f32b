"""Issue 15, Done-when 6: what was erased is nowhere any more, and accounts, counts and sealed minutes hold."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.bank.records import BankStatement
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Refusal
from secretariat.bodies.records import Body, Mandate
from secretariat.bodies.rules import BodyKind
from secretariat.dues.commands import CallMissing, IssueInvoices
from secretariat.dues.rules.invoices import Taxation
from secretariat.events.commands import Register
from secretariat.members.commands import EditMember
from secretariat.members.rules import Channel
from secretariat.notes.commands import AddNote
from secretariat.notes.records import PartyFile
from secretariat.privacy.commands import SaveRequest
from secretariat.privacy.rules import Right, Tie
from secretariat.privacy.service.erasing import StillTied
from secretariat.store.attachments import attachment
from secretariat.store.store import Store
from secretariat.store.undo import NothingToUndo
from tests.services import dues_sample
from tests.services.books_sample import YEAR, go_to
from tests.services.privacy_sample import (
    CONTACT,
    GUEST,
    HER,
    HER_VALUES,
    Sample,
    a_file,
    a_person,
    an_event,
    bytes_of,
    found_in,
    known,
    leave,
    left_in_tables,
    lived,
    write_to,
)

pytestmark = pytest.mark.both_databases

on_a_file = pytest.mark.parametrize("target", ["sqlite"], indirect=True)
SOUGHT = ("Quillévéré", "06 39 98 12 34", "divorce")


@pytest.fixture
def sample(app: Application) -> Sample:
    return lived(app)


def without_the_banks_file(app: Application) -> None:
    """As when it was too large to be kept: the law keeps it, so that it would hold her name."""
    with app.store.write("") as unit:
        statement = unit.session.scalars(select(BankStatement)).one()
        unit.session.execute(attachment.delete().where(attachment.c.digest == statement.digest))
        statement.digest = None


def figures(app: Application, sample: Sample) -> object:
    return app.check(), app.books.accounts(YEAR).figures, app.events.sheet(sample.event).row.counts


def test_nothing_holds_what_was_erased_and_the_locked_accounts_hold(app: Application, sample: Sample) -> None:
    without_the_banks_file(app)
    app.books.lock(date(2027, 3, 31))
    before = figures(app, sample)
    assert {value for _table, value in left_in_tables(app)} >= set(HER_VALUES) - {"39 98 12 34"}
    assert found_in(b"".join(bytes_of(app).values()))
    assert all(app.search.find(each).answers for each in SOUGHT)
    erased = app.anonymise([sample.her], with_documents=True)
    assert (erased.names, erased.is_wiped) == (("Personne anonymisée n°\u00a01",), True)
    assert not left_in_tables(app)
    assert not {name: found for name, content in bytes_of(app).items() if (found := found_in(content))}
    if (backup := app.backup_now()) is not None:
        assert not found_in(backup.path.read_bytes())
    assert figures(app, sample) == before
    record = app.members.member(sample.her)
    assert (record.name, record.city, record.departement) == (erased.names[0], "", "63")
    assert app.notes.notes_of(sample.firm)[0].text == f"Venus par {erased.names[0]} ([effacé]), à remercier"
    assert not any(app.search.find(each).answers for each in SOUGHT)
    assert HER not in [each.name for each in app.privacy.people()]


@on_a_file
def test_it_is_told_in_the_history_and_never_undone(app: Application, sample: Sample) -> None:
    earlier = {each.id for each in app.history(table="party", row_id=sample.her)}
    app.anonymise([sample.her])
    assert app.history(limit=1)[0].label == "Données effacées\u00a0: Personne anonymisée n°\u00a01"
    for entry_id in (None, *earlier):
        with pytest.raises(NothingToUndo):
            app.undo(entry_id)
    app.undo(next(each.id for each in app.history() if CONTACT in each.label))  # what was not about her still is
    app.close()
    again = Application(Store.open(app.store.target))
    assert again.store.integrity() == "ok"
    again.let_go()


@on_a_file
def test_what_the_law_keeps_is_told_before_and_goes_after_ten_years(
    app: Application, sample: Sample, clock: FixedClock
) -> None:
    due = next(each for each in app.dues.campaign_sheet().rows if each.party_id == sample.her)
    app.dues.issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE))
    told = " ".join(app.privacy.plan_erasure([sample.her]).by_law)
    assert "Factures (1)\u00a0: dix ans, jusqu’au 01/06/2037" in told
    assert "(1)\u00a0: dix ans, jusqu’au 04/02/2037" in told
    app.anonymise([sample.her], with_documents=True)
    assert {table for table, _value in left_in_tables(app)} == {"invoice", "attachment"}
    go_to(clock, date(2037, 6, 2))
    assert HER in [each.name for each in app.privacy.lapsed()]
    app.anonymise([sample.her])
    assert not left_in_tables(app)
    assert HER not in [each.name for each in app.privacy.lapsed()]


@on_a_file
def test_what_others_were_sent_is_still_read_and_their_documents_go_only_when_asked(
    app: Application, sample: Sample
) -> None:
    a_file(app, sample.firm, "convention.txt", "Signée par Ysolde Quillévéré".encode())
    a_file(app, sample.firm, "message.eml", b"From: <yq@kermesse.example>\r\nSubject: Bonjour\r\n\r\nMerci\r\n")
    assert app.privacy.plan_erasure([sample.her]).documents == (
        "convention.txt · Atelier Brume",
        "Pièces jointes de l’envoi «\u00a0Lettre libre\u00a0»",
    )
    app.anonymise([sample.her])
    with app.store.read() as unit:
        assert list(unit.session.scalars(select(PartyFile.name))) == ["convention.txt"]
    messages = {row.party_id: app.outbox.content(row.id) for row in app.outbox.messages(app.outbox.mailings()[0].id)}
    assert "Bonjour Atelier Brume, et bravo à Personne anonymisée" in messages[sample.firm].text
    assert messages[sample.firm].files[0].content.startswith(b"%PDF")  # it was packed with hers in mind
    assert (messages[sample.her].text, messages[sample.her].files, messages[sample.her].address) == ("", (), "")


@on_a_file
def test_a_guest_a_former_contact_and_a_deleted_record_are_erased_together(app: Application, sample: Sample) -> None:
    app.members.delete_members([a_person(app, "Tugdual", "Kerzérho", email="tk@loin.example")])
    app.members.remove_contact(app.members.member(sample.firm).contacts[0].id)
    other = an_event(app, date(2027, 4, 6))
    app.events.register(Register(event_id=other, name="DRATZKOW Ombeline"))
    people = [known(app, name) for name in (GUEST, CONTACT, "Tugdual Kerzérho")]
    assert [each.tie for each in people] == [Tie.GUEST, Tie.CONTACT, Tie.DELETED]
    assert len(app.anonymise([each.id for each in people]).names) == 3
    values = ("Ombeline", "Dratzkow", "od@ailleurs", "Aurèle", "Vasseneix", "av@brume", "Tugdual", "Kerzérho", "tk@lo")
    assert not left_in_tables(app, values)
    assert [each.name for each in app.privacy.people()] == [HER]
    assert app.events.sheet(other).row.counts.registered == 1


@on_a_file
def test_a_namesake_and_a_shared_telephone_are_left_to_who_else_bears_them(app: Application) -> None:
    firm = dues_sample.prepare(app)["Brume"]
    gone, other = (a_person(app, "Jean", "Petit", email=f"{each}@petit.example", phone="0536490001") for each in "ab")
    said = "Jean Petit a écrit de a@petit.example ; Jean, petit déjeuner"
    app.notes.add_note(AddNote(party_id=firm, text=said))
    leave(app, gone)
    assert len(app.privacy.plan_erasure([gone]).shared) == 2
    before = app.members.member(other)
    app.anonymise([gone])
    assert app.members.member(other) == before
    assert app.members.member(gone).phone == ""
    assert app.notes.notes_of(firm)[0].text == said.replace("a@petit.example", "[effacé]")
    assert [each.label for each in app.history() if "Jean Petit" in each.label] == ["Adhérent Jean Petit ajouté"]


@on_a_file
def test_a_family_name_that_stays_because_another_bears_it_is_told_before(app: Application) -> None:
    dues_sample.prepare(app)
    leave(app, gone := a_person(app, "Zoé", "Saulnier"))
    assert not app.privacy.plan_erasure([gone]).shared
    a_person(app, "Yves", "Saulnier")
    (told,) = app.privacy.plan_erasure([gone]).shared
    assert "nom de famille de Zoé Saulnier" in told


@on_a_file
def test_all_that_is_to_be_done_first_is_told_at_once(app: Application, sample: Sample) -> None:
    app.events.register(Register(event_id=an_event(app, date(2027, 9, 7), "Rentrée"), person_id=sample.contact))
    first, second = app.privacy.plan_erasure([sample.contact]).obstacles
    assert ("encore un contact" in first, "Rentrée" in second) == (True, True)


@on_a_file
def test_who_sat_on_the_board_keeps_the_name_alone(app: Application, sample: Sample) -> None:
    with app.store.write("") as unit:
        board = unit.add(Body(kind=BodyKind.BOARD, name="Conseil"))
        unit.add(Mandate(body_id=board.id, person_id=sample.her, starts_on=date(2016, 1, 1), ended_on=date(2019, 1, 1)))
    assert HER in app.privacy.plan_erasure([sample.her]).by_law[0]
    app.anonymise([sample.her], with_documents=True)
    assert app.members.member(sample.her).name == HER
    names = {"Ysolde", "Quillévéré", "quillevere", "Trégarantec", "tregarantec"}
    assert {value for _table, value in left_in_tables(app)} <= names


@on_a_file
def test_whoever_is_still_tied_is_refused_with_what_to_do_first(app: Application, sample: Sample) -> None:
    def refusal(*ids: int) -> str:
        (told,) = app.privacy.plan_erasure(ids).obstacles
        with pytest.raises(StillTied) as raised:
            app.anonymise(ids)
        assert told in str(raised.value)
        return told

    assert "encore un contact d’Atelier Brume" in refusal(sample.her, sample.contact)
    assert "est un organisme" in refusal(sample.firm)
    member = a_person(app, "Noé", "Brel", email="nb@example.org")
    assert "notez d’abord son départ" in refusal(member)
    app.dues.call_missing(CallMissing(campaign_id=1, called_on=app.today, due_on=app.today))
    leave(app, member, app.today)
    assert "doit encore la cotisation COT-2027" in refusal(member)
    app.events.register(Register(event_id=an_event(app, date(2027, 9, 7), "Rentrée"), name=GUEST))
    assert "inscription à «\u00a0Rentrée" in refusal(known(app, GUEST).id)
    asked = SaveRequest(person_id=sample.her, name=HER, kind=Right.ACCESS, received_on=app.today)
    app.privacy.save_request(asked)
    assert "envoyez-la d’abord" in refusal(sample.her)
    write_to(app, sample.her, kind="data_answer")
    text = app.member_letters.to([sample.her], "welcome")
    app.write_out(text, {sample.her: (Channel.EMAIL,)}, enclosures=(), sender="bureau@example.org")
    assert "n’est pas encore parti" in refusal(sample.her)
    assert app.members.member(sample.her).name == HER
    with pytest.raises(Refusal):
        app.anonymise([])


@on_a_file
def test_her_request_stays_in_the_register_answered_and_without_her_name(app: Application, sample: Sample) -> None:
    app.privacy.save_request(SaveRequest(person_id=sample.her, name=HER, kind=Right.ERASURE, received_on=app.today))
    (name,) = app.anonymise([sample.her]).names
    assert [(each.name, each.answered_on) for each in app.privacy.requests()] == [(name, app.today)]
    assert "déjà anonymisée" in app.privacy.plan_erasure([sample.her]).obstacles[0]


@on_a_file
def test_an_editor_that_was_open_does_not_write_her_back(app: Application, sample: Sample) -> None:
    shown = app.members.member(sample.her)
    app.anonymise([sample.her])
    with pytest.raises(Refusal):
        app.members.edit_member(EditMember(party_id=shown.id, version=shown.version, last_name=shown.last_name))


def test_sealed_minutes_keep_the_names_and_still_hold(demonstration: Path, tmp_path: Path) -> None:
    app = Application(Store.open(shutil.copy(demonstration, tmp_path / "demo.secretariat")))
    gone = [each.id for each in app.privacy.people() if each.tie is Tie.CONTACT]
    before = app.check()
    assert any("réunion" in each for each in app.privacy.plan_erasure(gone).by_law)
    app.anonymise(gone, with_documents=True)
    assert app.check() == before
    assert (before["register"], before["register_sealed"] > 0) == ("ok", True)
    app.let_go()
