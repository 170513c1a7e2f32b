"""Test the copy of a person's data, retention periods and the register of requests (GDPR-1, GDPR-3, GDPR-4)."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, ValidationError
from secretariat.db.model_base import Base
from secretariat.db.personal_data import get_mapped_column
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import AddConsent
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import Channel, Purpose, State
from secretariat.features.privacy.commands import SaveDataRequest, SaveRetentionYears
from secretariat.features.privacy.queries.reminders import load_privacy_reminders
from secretariat.features.privacy.queries.rows_mentioning_people import PERSONAL_DATA_SPECS, SPECS_BY_TABLE
from secretariat.features.privacy.rules.data_rights import DataSubjectRight, RetentionCategory
from secretariat.features.tasks.commands import AddNote
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services import dues_sample
from tests.helpers.services.accounting_sample import set_clock_date
from tests.helpers.services.privacy_sample import (
    CONTACT,
    GUEST,
    PrivacySample,
    add_event,
    add_person_member,
    find_person,
    prepare_former_member,
    resign_member,
    send_email_to,
)
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

sqlite_only = pytest.mark.parametrize("target", ["sqlite"], indirect=True)
HINT = "declare it through the PERSONAL_DATA hook of its feature"


@pytest.fixture
def sample(app: Application) -> PrivacySample:
    return prepare_former_member(app)


def test_every_table_is_declared_once_for_personal_data() -> None:
    """Leave out the store's own tables, which have no version: the journal and attachments have their own erasers."""
    records = {name for name, table in Base.metadata.tables.items() if "version" in table.c}
    assert sorted(spec.name for spec in PERSONAL_DATA_SPECS) == sorted(records), HINT
    assert Base.metadata.tables.keys() - records == {
        "journal_entry",
        "journal_change",
        "counter",
        "attachment",
        "attachment_text",
    }


def test_every_link_to_a_party_and_every_text_column_of_an_owned_table_is_declared() -> None:
    forgotten = []
    for spec in PERSONAL_DATA_SPECS:
        links = {get_mapped_column(link) for link in (*spec.whose, *spec.beside)}
        keys = (key.parent for key in spec.table.foreign_keys if key.column.table is Party.__table__)
        forgotten += [str(column) for column in keys if column not in links]
        texts = spec.text_columns if spec.has_owners else ()
        forgotten += [f"{spec.name}.{name}" for name in texts if name not in spec.column_specs]
    assert not forgotten, HINT


def test_a_table_is_declared_after_the_tables_that_give_its_owners() -> None:
    order = list(SPECS_BY_TABLE)
    for spec in PERSONAL_DATA_SPECS:
        for column in map(get_mapped_column, spec.whose):
            is_own = column.table is spec.table
            source = [key.column.table for key in column.foreign_keys] if is_own else [column.table]
            assert all(order.index(source_table.name) < order.index(spec.name) for source_table in source), column


def test_the_pdf_and_json_copies_hold_all_the_data_of_a_former_member(
    app: Application, sample: PrivacySample, tmp_path: Path
) -> None:
    app.privacy.write_dossier(sample.member, tmp_path / "elle.pdf")
    app.privacy.write_dossier(sample.member, tmp_path / "elle.json")

    pages = " ".join(extract_pdf_text((tmp_path / "elle.pdf").read_bytes()).split())
    for phrase in (
        "luthière",
        "23/04/1971",
        "Trégarantec",
        "ancienne@kermesse.example",
        "Droit à l’image",
        "Parle de son divorce",
        "attestation.txt",
        "sans gluten",
        "VIR QUILLEVERE",
        "Virement",
        "Message simple",
        "à remercier",
        "juin 2030",
        "CNIL",
    ):
        assert phrase in pages
    assert GUEST not in pages

    data = json.loads((tmp_path / "elle.json").read_bytes())["data"]
    assert data["party"]["rows"][0]["born_on"] == "1971-04-23"
    assert data["ledger_transaction"]["rows"][0]["amount"] == "45.00"


@pytest.mark.usefixtures("sample")
def test_the_copy_of_an_unknown_person_is_not_found(app: Application) -> None:
    with pytest.raises(NotFoundError):
        app.privacy.dossier(999_999)


@pytest.mark.release
@sqlite_only
@pytest.mark.parametrize(("name", "address"), [(GUEST, "od@ailleurs.example"), (CONTACT, "av@brume.example")])
def test_an_access_request_of_a_guest_or_contact_is_closed_once_the_answer_is_sent(
    app: Application, sample: PrivacySample, name: str, address: str
) -> None:
    person = find_person(app, name)
    app.privacy.save_request(
        SaveDataRequest(person_id=person.id, name=name, kind=DataSubjectRight.ACCESS, received_on=app.today)
    )

    # An answer that is withdrawn before it is sent leaves the request open.
    text = app.member_letters.build_letters([person.id], "data_answer")
    app.outbox.withdraw(queue_mailing(app, text, {person.id: (Channel.EMAIL,)}, enclosures=(), sender="a@example.org"))
    assert len(app.store.query(load_privacy_reminders, app.today).requests) == 1

    (row,) = app.outbox.messages(send_email_to(app, person.id, kind="data_answer"))
    sent = app.outbox.message_content(row.id)
    assert sent.address == address
    assert "adhérent," not in sent.text
    assert [Path(file.name).suffix for file in sent.files] == [".pdf", ".json"]
    assert address in extract_pdf_text(sent.files[0].content)
    assert [request.answered_on for request in app.privacy.requests()] == [app.today]


def test_retention_runs_from_the_last_activity_and_follows_extensions_and_settings(
    app: Application, clock: FixedClock
) -> None:
    dues_sample.prepare(app)
    inactive, attendee, reader = (add_person_member(app, "Anne", name) for name in ("Ribot", "Sorel", "Tissot"))
    for party_id in (inactive, attendee, reader):
        resign_member(app, party_id, date(2023, 2, 1))
    add_person_member(app, "Anne", "Urvoy", state=State.PROSPECT)
    app.events.register(RegisterParticipant(event_id=add_event(app, date(2025, 3, 4)), person_id=attendee))
    app.events.register(RegisterParticipant(event_id=add_event(app, date(2024, 2, 29)), name=GUEST))
    app.members.add_consent(AddConsent(party_id=reader, purpose=Purpose.NEWSLETTER, given_on=date(2023, 2, 1)))

    until = {person.name: person.until for person in app.privacy.people()}
    assert until.pop("Anne Urvoy") is not None
    assert until == {
        "Anne Ribot": date(2026, 2, 1),
        "Anne Sorel": date(2028, 3, 4),
        "Anne Tissot": None,
        GUEST: date(2027, 2, 28),
    }

    lapsed = [
        person for person in app.privacy.expired_people() if person.relationship is not RetentionCategory.PROSPECT
    ]
    assert [person.name for person in lapsed] == ["Anne Ribot", GUEST]
    assert app.store.query(load_privacy_reminders, app.today).lapsed_count == len(app.privacy.expired_people())

    # An extension takes them off the list, until it expires too.
    assert_undoable(
        app, lambda: app.privacy.extend_retention([person.id for person in app.privacy.expired_people()], "Litige")
    )
    assert not app.privacy.expired_people()
    set_clock_date(clock, date(2028, 6, 2))
    assert {"Anne Ribot", "Anne Sorel", GUEST} <= {person.name for person in app.privacy.expired_people()}

    # A new note counts as activity, and a longer period for guests applies at once.
    app.tasks.add_note(AddNote(party_id=inactive, text="A rappelé"))
    assert_undoable(
        app, lambda: app.privacy.save_retention_years(SaveRetentionYears(years={RetentionCategory.GUEST: 10}))
    )
    assert {"Anne Ribot", GUEST}.isdisjoint(person.name for person in app.privacy.expired_people())


def test_a_retention_period_above_ten_years_is_rejected() -> None:
    with pytest.raises(ValidationError):
        SaveRetentionYears(years={RetentionCategory.GUEST: 11})


@sqlite_only
def test_the_home_page_counts_expired_people_only_from_the_next_yearly_review(
    app: Application, clock: FixedClock
) -> None:
    dues_sample.prepare(app)
    resign_member(app, add_person_member(app, "Anne", "Ribot"), date(2024, 2, 1))
    assert len(app.privacy.expired_people()) == 1
    assert app.store.query(load_privacy_reminders, app.today).lapsed_count == 0
    set_clock_date(clock, date(2028, 1, 1))
    assert app.store.query(load_privacy_reminders, app.today).lapsed_count == 1


@sqlite_only
def test_guests_are_told_apart_by_email_and_grouped_across_spellings(app: Application) -> None:
    dues_sample.prepare(app)
    for day, email in enumerate(("a@example.org", "b@example.org", "A@example.org"), start=1):
        app.events.register(RegisterParticipant(event_id=add_event(app, date(2027, 3, day)), name=GUEST, email=email))
    assert sorted(len(person.registration_ids) for person in app.privacy.people()) == [1, 2]

    # Three spellings with one address make one more guest.
    for day, name in enumerate(("Maëlle Le Bihan", "Maelle Lebihan", "LEBIHAN, Maëlle"), start=4):
        app.events.register(
            RegisterParticipant(event_id=add_event(app, date(2027, 3, day)), name=name, email="m@example.org")
        )
    assert sorted(len(person.registration_ids) for person in app.privacy.people()) == [1, 2, 3]


@sqlite_only
@pytest.mark.parametrize(
    ("names", "email", "count"),
    [
        (("Anne Martin Durand", "Anne DURAND-MARTIN"), "a@example.org", 1),
        (("Anne Martin", "Anne Martin Durand"), "accueil@example.org", 2),
        (("Anne-Marie Roy", "Marie-Anne Roy"), "", 2),
    ],
)
def test_reordered_names_are_one_guest_only_when_the_email_is_the_same(
    app: Application, names: tuple[str, str], email: str, count: int
) -> None:
    dues_sample.prepare(app)
    for day, name in enumerate(names, start=1):
        app.events.register(RegisterParticipant(event_id=add_event(app, date(2027, 3, day)), name=name, email=email))
    assert len(app.privacy.people()) == count


def test_a_request_is_due_in_one_month_or_in_three(app: Application) -> None:
    dues_sample.prepare(app)
    request = SaveDataRequest(name="Inconnu", kind=DataSubjectRight.OBJECTION, received_on=date(2027, 1, 31))
    request_id = assert_undoable(app, lambda: app.privacy.save_request(request))
    assert app.store.query(load_privacy_reminders, app.today).requests[0].due_on == date(2027, 2, 28)

    app.privacy.save_request(replace(request, id=request_id, is_extended=True))
    assert app.privacy.requests()[0].due_on == date(2027, 4, 30)

    assert_undoable(app, lambda: app.privacy.remove_request(request_id))


@pytest.mark.parametrize(
    "wrong",
    [
        pytest.param({"name": " "}, id="no name"),
        pytest.param({"answered_on": date(2027, 1, 30)}, id="answered before it was received"),
        pytest.param({"answered_on": date(2027, 6, 2)}, id="answered in the future"),
        pytest.param({"email": "x"}, id="invalid email"),
    ],
)
def test_an_invalid_request_is_refused_on_its_field(app: Application, wrong: dict[str, object]) -> None:
    dues_sample.prepare(app)
    request = SaveDataRequest(name="Inconnu", kind=DataSubjectRight.OBJECTION, received_on=date(2027, 1, 31))
    with pytest.raises(ValidationError) as raised:
        app.privacy.save_request(replace(request, **wrong))  # type: ignore[arg-type]
    assert raised.value.errors.keys() == wrong.keys()


@sqlite_only
def test_a_refusal_ends_an_earlier_consent_or_is_recorded_on_its_own(app: Application) -> None:
    firm = dues_sample.prepare(app)["Brume"]
    agreed = AddConsent(party_id=firm, purpose=Purpose.IMAGE, given_on=date(2027, 1, 5), wording="Sur le site")
    app.members.add_consent(agreed)
    for purpose in (Purpose.IMAGE, Purpose.NEWSLETTER):
        app.members.add_consent(AddConsent(party_id=firm, purpose=purpose, given_on=date(2027, 3, 1), is_refused=True))

    consents = app.members.member(firm).consents
    assert {
        (consent.purpose, consent.given_on.month, consent.withdrawn_on, consent.wording) for consent in consents
    } == {
        ("image", 1, date(2027, 3, 1), "Sur le site"),
        ("newsletter", 3, date(2027, 3, 1), ""),
    }


@sqlite_only
def test_a_consent_dated_in_the_future_is_refused(app: Application) -> None:
    firm = dues_sample.prepare(app)["Brume"]
    with pytest.raises(ValidationError):
        app.members.add_consent(
            AddConsent(party_id=firm, purpose=Purpose.IMAGE, given_on=date(2027, 6, 2), wording="Sur le site")
        )


def test_a_request_for_no_more_messages_unsubscribes_until_the_person_agrees_again(app: Application) -> None:
    firm = dues_sample.prepare(app)["Brume"]
    request = SaveDataRequest(person_id=firm, name="Brume", kind=DataSubjectRight.OBJECTION, received_on=app.today)
    request_id = assert_undoable(app, lambda: app.privacy.save_request(request))
    assert app.outbox.unsubscribed_ids() == {firm}

    app.members.add_consent(AddConsent(party_id=firm, purpose=Purpose.NEWSLETTER, given_on=app.today, wording="Oui"))
    app.privacy.save_request(replace(request, id=request_id, answered_on=app.today))
    assert app.outbox.unsubscribed_ids() == set()
