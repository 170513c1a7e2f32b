"""What was erased is nowhere any more, and accounts, counts and sealed minutes hold."""

from __future__ import annotations

import shutil
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.application.integrity_checks import build_integrity_report
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.attachments import attachment
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.dues.commands import AdjustDue, RecordPayment
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rules.members import Channel
from secretariat.features.privacy.commands import SaveDataRequest
from secretariat.features.privacy.erasure import ErasureBlockedError
from secretariat.features.privacy.rules.data_rights import DataSubjectRight, RetentionCategory
from secretariat.features.tasks.commands import AddNote
from secretariat.features.tasks.models import PartyFile
from tests.helpers.services import dues_sample
from tests.helpers.services.accounting_sample import YEAR, set_clock_date
from tests.helpers.services.privacy_sample import (
    CONTACT,
    GUEST,
    MEMBER_NAME,
    PERSONAL_VALUES,
    PrivacySample,
    add_event,
    add_person_member,
    attach_file,
    find_person,
    find_values_in,
    find_values_in_tables,
    prepare_former_member,
    read_database_files,
    resign_member,
    send_email_to,
)

pytestmark = pytest.mark.both_databases

on_a_file = pytest.mark.parametrize("target", ["sqlite"], indirect=True)
SOUGHT = ("Quillévéré", "06 39 98 12 34", "divorce")


@pytest.fixture
def sample(app: Application) -> PrivacySample:
    return prepare_former_member(app)


def without_the_banks_file(app: Application) -> None:
    """As when it was too large to be kept: the law keeps it, so that it would hold her name."""
    with app.store.write() as unit:
        statement = unit.session.scalars(select(BankStatement)).one()
        unit.session.execute(attachment.delete().where(attachment.c.digest == statement.digest))
        statement.digest = None


def figures(app: Application, sample: PrivacySample) -> object:
    return (
        build_integrity_report(app),
        app.closing.accounts(YEAR).figures,
        app.events.detail(sample.event).row.counts,
    )


def test_nothing_holds_what_was_erased_and_the_locked_accounts_hold(app: Application, sample: PrivacySample) -> None:
    without_the_banks_file(app)
    app.closing.lock(date(2027, 3, 31))
    before = figures(app, sample)
    assert {value for _table, value in find_values_in_tables(app)} >= set(PERSONAL_VALUES) - {"39 98 12 34"}
    assert find_values_in(b"".join(read_database_files(app).values()))
    assert all(app.search.find(query).results for query in SOUGHT)
    erased = app.anonymise([sample.member], with_documents=True)
    assert (erased.names, erased.is_wiped) == (("Personne anonymisée n°\u00a01",), True)
    assert not find_values_in_tables(app)
    assert not {
        name: values for name, content in read_database_files(app).items() if (values := find_values_in(content))
    }
    if (backup := app.backup_now()) is not None:
        assert not find_values_in(backup.path.read_bytes())
    assert figures(app, sample) == before
    record = app.members.member(sample.member)
    assert (record.name, record.city, record.departement) == (erased.names[0], "", "63")
    assert app.notes.notes_of(sample.firm)[0].text == f"Venus par {erased.names[0]} ([effacé]), à remercier"
    assert not any(app.search.find(query).results for query in SOUGHT)
    assert MEMBER_NAME not in [person.name for person in app.privacy.people()]


@on_a_file
def test_it_is_told_in_the_history_and_never_undone(app: Application, sample: PrivacySample) -> None:
    earlier = {entry.id for entry in app.history(table="party", row_id=sample.member)}
    app.anonymise([sample.member])
    assert app.history(limit=1)[0].label == "Données effacées\u00a0: Personne anonymisée n°\u00a01"
    for entry_id in (None, *earlier):
        with pytest.raises(NothingToUndoError):
            app.undo(entry_id)
    app.undo(next(entry.id for entry in app.history() if CONTACT in entry.label))  # what was not about her still is
    app.close()
    again = Application(Store.open(app.store.target))
    assert again.store.check_integrity() == "ok"
    again.close_without_backup()


@on_a_file
def test_what_the_law_keeps_is_told_before_and_goes_after_ten_years(
    app: Application, sample: PrivacySample, clock: FixedClock
) -> None:
    due = next(row for row in app.dues.campaign_detail().rows if row.party_id == sample.member)
    badge = AdjustDue(id=due.id, version=due.version, amount=due.called + 1, reason=f"Badge de {MEMBER_NAME}")
    app.dues.adjust_due(badge)  # puts her name on a line of the invoice
    app.dues.record_payment(RecordPayment(party_id=sample.member, paid_on=app.today, amount=Decimal(1)))
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE))
    retention_text = " ".join(app.privacy.plan_erasure([sample.member]).by_law)
    assert "Factures (1)\u00a0: à conserver dix ans, jusqu’au 01/06/2037" in retention_text
    assert "(1)\u00a0: à conserver dix ans, jusqu’au 04/02/2037" in retention_text
    app.anonymise([sample.member], with_documents=True)
    assert {table for table, _value in find_values_in_tables(app)} == {"invoice", "attachment"}
    set_clock_date(clock, date(2037, 6, 2))
    assert MEMBER_NAME in [person.name for person in app.privacy.expired_people()]
    app.anonymise([sample.member])
    assert not find_values_in_tables(app)
    assert MEMBER_NAME not in [person.name for person in app.privacy.expired_people()]


@on_a_file
def test_what_others_were_sent_is_still_read_and_their_documents_go_only_when_asked(
    app: Application, sample: PrivacySample
) -> None:
    attach_file(app, sample.firm, "convention.txt", "Signée par Ysolde Quillévéré".encode())
    attach_file(app, sample.firm, "message.eml", b"From: <yq@kermesse.example>\r\nSubject: Bonjour\r\n\r\nMerci\r\n")
    assert app.privacy.plan_erasure([sample.member]).documents == (
        "convention.txt · Atelier Brume",
        "Pièces jointes de l’envoi «\u00a0Message simple\u00a0»",
    )
    app.anonymise([sample.member])
    with app.store.read() as unit:
        assert list(unit.session.scalars(select(PartyFile.name))) == ["convention.txt"]
    messages = {
        row.party_id: app.outbox.message_content(row.id) for row in app.outbox.messages(app.outbox.mailings()[0].id)
    }
    assert "Bonjour Atelier Brume, et bravo à Personne anonymisée" in messages[sample.firm].text
    assert messages[sample.firm].files[0].content.startswith(b"%PDF")  # it was packed with hers in mind
    assert (messages[sample.member].text, messages[sample.member].files, messages[sample.member].address) == (
        "",
        (),
        "",
    )


@on_a_file
def test_a_guest_a_former_contact_and_a_deleted_record_are_erased_together(
    app: Application, sample: PrivacySample
) -> None:
    app.members.delete_members([add_person_member(app, "Tugdual", "Kerzérho", email="tk@loin.example")])
    app.members.remove_contact(app.members.member(sample.firm).contacts[0].id)
    other = add_event(app, date(2027, 4, 6))
    app.events.register(RegisterParticipant(event_id=other, name="DRATZKOW Ombeline"))
    people = [find_person(app, name) for name in (GUEST, CONTACT, "Tugdual Kerzérho")]
    assert [person.tie for person in people] == [
        RetentionCategory.GUEST,
        RetentionCategory.CONTACT,
        RetentionCategory.DELETED,
    ]
    assert len(app.anonymise([person.id for person in people]).names) == 3
    values = ("Ombeline", "Dratzkow", "od@ailleurs", "Aurèle", "Vasseneix", "av@brume", "Tugdual", "Kerzérho", "tk@lo")
    assert not find_values_in_tables(app, values)
    assert [person.name for person in app.privacy.people()] == [MEMBER_NAME]
    assert app.events.detail(other).row.counts.registered == 1


@on_a_file
def test_a_namesake_and_a_shared_telephone_are_left_to_who_else_bears_them(app: Application) -> None:
    firm = dues_sample.prepare(app)["Brume"]
    gone, other = (
        add_person_member(app, "Jean", "Petit", email=f"{letter}@petit.example", phone="0536490001") for letter in "ab"
    )
    note_text = "Jean Petit a écrit de a@petit.example ; Jean, petit déjeuner"
    app.notes.add_note(AddNote(party_id=firm, text=note_text))
    resign_member(app, gone)
    assert len(app.privacy.plan_erasure([gone]).shared) == 2
    before = app.members.member(other)
    app.anonymise([gone])
    assert app.members.member(other) == before
    assert app.members.member(gone).phone == ""
    assert app.notes.notes_of(firm)[0].text == note_text.replace("a@petit.example", "[effacé]")
    assert [entry.label for entry in app.history() if "Jean Petit" in entry.label] == ["Adhérent Jean Petit ajouté"]


@on_a_file
def test_a_family_name_that_stays_because_another_bears_it_is_told_before(app: Application) -> None:
    dues_sample.prepare(app)
    resign_member(app, gone := add_person_member(app, "Zoé", "Saulnier"))
    assert not app.privacy.plan_erasure([gone]).shared
    add_person_member(app, "Yves", "Saulnier")
    (warning,) = app.privacy.plan_erasure([gone]).shared
    assert "nom de famille que Zoé Saulnier" in warning


@on_a_file
def test_all_that_is_to_be_done_first_is_told_at_once(app: Application, sample: PrivacySample) -> None:
    app.events.register(
        RegisterParticipant(event_id=add_event(app, date(2027, 9, 7), "Rentrée"), person_id=sample.contact)
    )
    first, second = app.privacy.plan_erasure([sample.contact]).obstacles
    assert ("encore un contact" in first, "Rentrée" in second) == (True, True)


@on_a_file
def test_who_sat_on_the_board_keeps_the_name_alone(app: Application, sample: PrivacySample) -> None:
    with app.store.write() as unit:
        board = unit.add(Committee(kind=CommitteeKind.BOARD, name="Conseil"))
        unit.add(
            Mandate(body_id=board.id, person_id=sample.member, starts_on=date(2016, 1, 1), ended_on=date(2019, 1, 1))
        )
    assert MEMBER_NAME in app.privacy.plan_erasure([sample.member]).by_law[0]
    app.anonymise([sample.member], with_documents=True)
    assert app.members.member(sample.member).name == MEMBER_NAME
    names = {"Ysolde", "Quillévéré", "quillevere", "Trégarantec", "tregarantec"}
    assert {value for _table, value in find_values_in_tables(app)} <= names


@on_a_file
def test_whoever_is_still_tied_is_refused_with_what_to_do_first(app: Application, sample: PrivacySample) -> None:
    def find_obstacle(*ids: int) -> str:
        (obstacle,) = app.privacy.plan_erasure(ids).obstacles
        with pytest.raises(ErasureBlockedError) as raised:
            app.anonymise(ids)
        assert obstacle in str(raised.value)
        return obstacle

    assert "encore un contact d’Atelier Brume" in find_obstacle(sample.member, sample.contact)
    assert "est une organisation" in find_obstacle(sample.firm)
    member = add_person_member(app, "Noé", "Brel", email="nb@example.org")
    assert "Enregistrez d’abord son départ" in find_obstacle(member)
    resign_member(app, member, app.today)
    assert "doit encore la cotisation COT-2027" in find_obstacle(member)
    app.events.register(RegisterParticipant(event_id=add_event(app, date(2027, 9, 7), "Rentrée"), name=GUEST))
    assert "inscription à «\u00a0Rentrée" in find_obstacle(find_person(app, GUEST).id)
    asked = SaveDataRequest(
        person_id=sample.member, name=MEMBER_NAME, kind=DataSubjectRight.ACCESS, received_on=app.today
    )
    app.privacy.save_request(asked)
    assert "Envoyez-la d’abord" in find_obstacle(sample.member)
    send_email_to(app, sample.member, kind="data_answer")
    text = app.member_letters.build_letters([sample.member], "welcome")
    queue_mailing(app, text, {sample.member: (Channel.EMAIL,)}, enclosures=(), sender="bureau@example.org")
    assert "est en attente d’envoi" in find_obstacle(sample.member)
    assert app.members.member(sample.member).name == MEMBER_NAME
    with pytest.raises(UserError):
        app.anonymise([])


@on_a_file
def test_her_request_stays_in_the_register_answered_and_without_her_name(
    app: Application, sample: PrivacySample
) -> None:
    app.privacy.save_request(
        SaveDataRequest(person_id=sample.member, name=MEMBER_NAME, kind=DataSubjectRight.ERASURE, received_on=app.today)
    )
    (name,) = app.anonymise([sample.member]).names
    assert [(request.name, request.answered_on) for request in app.privacy.requests()] == [(name, app.today)]
    assert "déjà anonymisée" in app.privacy.plan_erasure([sample.member]).obstacles[0]


@on_a_file
def test_an_editor_that_was_open_does_not_write_her_back(app: Application, sample: PrivacySample) -> None:
    shown = app.members.member(sample.member)
    app.anonymise([sample.member])
    with pytest.raises(UserError):
        app.members.edit_member(EditMember(party_id=shown.id, version=shown.version, last_name=shown.last_name))


def test_sealed_minutes_keep_the_names_and_still_hold(demonstration: Path, tmp_path: Path) -> None:
    app = Application(Store.open(shutil.copy(demonstration, tmp_path / "demo.secretariat")))
    gone = [person.id for person in app.privacy.people() if person.tie is RetentionCategory.CONTACT]
    before = build_integrity_report(app)
    assert any("réunion" in reason for reason in app.privacy.plan_erasure(gone).by_law)
    app.anonymise(gone, with_documents=True)
    assert build_integrity_report(app) == before
    assert (before["register"], before["register_sealed"] > 0) == ("ok", True)
    app.close_without_backup()
