"""What is held on one person, for how long, and the register of requests (GDPR-1, GDPR-3, GDPR-4)."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Invalid, NotFound
from secretariat.events.commands import Register
from secretariat.members.commands import AddConsent
from secretariat.members.records import Party
from secretariat.members.rules import Channel, Purpose, State
from secretariat.notes.commands import AddNote
from secretariat.privacy.commands import SaveRequest, SaveYears
from secretariat.privacy.reads.declared import BY_TABLE, HOLDINGS
from secretariat.privacy.reads.holdings import column_of
from secretariat.privacy.rules import Right, Tie
from secretariat.store.base import Base
from tests.helpers.reading import pages_of
from tests.helpers.tables import assert_undoable
from tests.services import dues_sample
from tests.services.books_sample import go_to
from tests.services.privacy_sample import CONTACT, GUEST, Sample, a_person, an_event, known, leave, lived, write_to

pytestmark = pytest.mark.both_databases

on_a_file = pytest.mark.parametrize("target", ["sqlite"], indirect=True)
_ADD = "declare it in secretariat/privacy/reads/declared.py"


@pytest.fixture
def sample(app: Application) -> Sample:
    return lived(app)


def test_every_table_is_declared_once() -> None:
    """Those without a version are the store's own: the journal and the attachments have their own erasers."""
    records = {name for name, table in Base.metadata.tables.items() if "version" in table.c}
    assert sorted(each.name for each in HOLDINGS) == sorted(records), _ADD
    assert Base.metadata.tables.keys() - records == {
        "journal_entry",
        "journal_change",
        "counter",
        "attachment",
        "attachment_text",
    }


def test_every_link_to_a_party_and_every_text_of_somebodys_row_is_accounted_for() -> None:
    forgotten = []
    for holding in HOLDINGS:
        links = {column_of(each) for each in (*holding.whose, *holding.beside)}
        keys = (key.parent for key in holding.table.foreign_keys if key.column.table is Party.__table__)
        forgotten += [str(column) for column in keys if column not in links]
        texts = holding.texts if holding.has_owners else ()
        forgotten += [f"{holding.name}.{name}" for name in texts if name not in holding.fates]
    assert not forgotten, _ADD


def test_a_table_is_declared_behind_those_that_it_takes_its_owners_from() -> None:
    order = list(BY_TABLE)
    for holding in HOLDINGS:
        for column in map(column_of, holding.whose):
            is_own = column.table is holding.table
            source = [key.column.table for key in column.foreign_keys] if is_own else [column.table]
            assert all(order.index(each.name) < order.index(holding.name) for each in source), column


def test_everything_held_on_a_former_member_is_on_the_paper_and_in_the_data(
    app: Application, sample: Sample, tmp_path: Path
) -> None:
    app.privacy.write_dossier(sample.her, tmp_path / "elle.pdf")
    app.privacy.write_dossier(sample.her, tmp_path / "elle.json")
    pages = " ".join(pages_of((tmp_path / "elle.pdf").read_bytes()).split())
    for said in (
        "luthière",
        "23/04/1971",
        "Trégarantec",
        "ancienne@kermesse.example",
        "Photos",
        "Parle de son divorce",
        "attestation.txt",
        "sans gluten",
        "VIR QUILLEVERE",
        "Virement",
        "Lettre libre",
        "à remercier",
        "juin 2030",
        "CNIL",
    ):
        assert said in pages
    assert GUEST not in pages
    data = json.loads((tmp_path / "elle.json").read_bytes())["data"]
    assert data["party"]["rows"][0]["born_on"] == "1971-04-23"
    assert data["payment"]["rows"][0]["amount"] == "45.00"
    with pytest.raises(NotFound):
        app.privacy.dossier(999_999)


@on_a_file
@pytest.mark.parametrize(("name", "address"), [(GUEST, "od@ailleurs.example"), (CONTACT, "av@brume.example")])
def test_a_guest_and_a_contact_are_answered_by_the_desk_and_the_request_is_closed_when_it_has_left(
    app: Application, sample: Sample, name: str, address: str
) -> None:
    person = known(app, name)
    app.privacy.save_request(SaveRequest(person_id=person.id, name=name, kind=Right.ACCESS, received_on=app.today))
    text = app.member_letters.to([person.id], "data_answer")
    app.outbox.take_back(app.write_out(text, {person.id: (Channel.EMAIL,)}, enclosures=(), sender="a@example.org"))
    assert len(app.privacy.waiting().requests) == 1
    (row,) = app.outbox.messages(write_to(app, person.id, kind="data_answer"))
    sent = app.outbox.content(row.id)
    assert (sent.address, "adhérent," in sent.text) == (address, False)
    assert [Path(each.name).suffix for each in sent.files] == [".pdf", ".json"]
    assert address in pages_of(sent.files[0].content)
    assert [each.answered_on for each in app.privacy.requests()] == [app.today]


def test_the_clock_runs_from_the_last_dealings_by_what_somebody_was(app: Application, clock: FixedClock) -> None:
    dues_sample.prepare(app)
    gone, back, reader = (a_person(app, "Anne", name) for name in ("Ribot", "Sorel", "Tissot"))
    for each in (gone, back, reader):
        leave(app, each, date(2023, 2, 1))
    a_person(app, "Anne", "Urvoy", state=State.PROSPECT)
    app.events.register(Register(event_id=an_event(app, date(2025, 3, 4)), person_id=back))
    app.events.register(Register(event_id=an_event(app, date(2024, 2, 29)), name=GUEST))
    app.members.add_consent(AddConsent(party_id=reader, purpose=Purpose.NEWSLETTER, given_on=date(2023, 2, 1)))
    until = {each.name: each.until for each in app.privacy.people()}
    assert until.pop("Anne Urvoy") is not None
    assert until == {
        "Anne Ribot": date(2026, 2, 1),
        "Anne Sorel": date(2028, 3, 4),
        "Anne Tissot": None,
        GUEST: date(2027, 2, 28),
    }
    lapsed = [each for each in app.privacy.lapsed() if each.tie is not Tie.PROSPECT]
    assert [each.name for each in lapsed] == ["Anne Ribot", GUEST]
    assert app.privacy.waiting().lapsed_count == len(app.privacy.lapsed())
    assert_undoable(app, lambda: app.privacy.keep_longer([each.id for each in app.privacy.lapsed()], "Litige"))
    assert not app.privacy.lapsed()
    go_to(clock, date(2028, 6, 2))
    assert {"Anne Ribot", "Anne Sorel", GUEST} <= {each.name for each in app.privacy.lapsed()}
    app.notes.add_note(AddNote(party_id=gone, text="A rappelé"))
    assert_undoable(app, lambda: app.privacy.save_years(SaveYears(years={Tie.GUEST: 10})))
    assert {"Anne Ribot", GUEST}.isdisjoint(each.name for each in app.privacy.lapsed())
    with pytest.raises(Invalid):
        SaveYears(years={Tie.GUEST: 11})


@on_a_file
def test_the_first_page_tells_the_list_once_a_year_and_not_at_each_one(app: Application, clock: FixedClock) -> None:
    dues_sample.prepare(app)
    leave(app, a_person(app, "Anne", "Ribot"), date(2024, 2, 1))
    assert (len(app.privacy.lapsed()), app.privacy.waiting().lapsed_count) == (1, 0)
    go_to(clock, date(2028, 1, 1))
    assert app.privacy.waiting().lapsed_count == 1


@on_a_file
def test_guests_of_one_name_are_two_when_their_addresses_are(app: Application) -> None:
    dues_sample.prepare(app)
    for day, email in enumerate(("a@example.org", "b@example.org", "A@example.org"), start=1):
        app.events.register(Register(event_id=an_event(app, date(2027, 3, day)), name=GUEST, email=email))
    assert sorted(len(each.registration_ids) for each in app.privacy.people()) == [1, 2]
    for day, name in enumerate(("Maëlle Le Bihan", "Maelle Lebihan", "LEBIHAN, Maëlle"), start=4):
        app.events.register(Register(event_id=an_event(app, date(2027, 3, day)), name=name, email="m@example.org"))
    assert sorted(len(each.registration_ids) for each in app.privacy.people()) == [1, 2, 3]


@on_a_file
@pytest.mark.parametrize(
    ("names", "email", "count"),
    [
        (("Anne Martin Durand", "Anne DURAND-MARTIN"), "a@example.org", 1),
        (("Anne Martin", "Anne Martin Durand"), "accueil@example.org", 2),
        (("Anne-Marie Roy", "Marie-Anne Roy"), "", 2),
    ],
)
def test_the_same_words_in_another_order_are_one_guest_where_the_address_bears_it_out(
    app: Application, names: tuple[str, str], email: str, count: int
) -> None:
    dues_sample.prepare(app)
    for day, name in enumerate(names, start=1):
        app.events.register(Register(event_id=an_event(app, date(2027, 3, day)), name=name, email=email))
    assert len(app.privacy.people()) == count


def test_a_request_is_due_in_one_month_or_in_three(app: Application) -> None:
    dues_sample.prepare(app)
    asked = SaveRequest(name="Inconnu", kind=Right.OBJECTION, received_on=date(2027, 1, 31))
    request_id = assert_undoable(app, lambda: app.privacy.save_request(asked))
    assert app.privacy.waiting().requests[0].due_on == date(2027, 2, 28)
    app.privacy.save_request(replace(asked, id=request_id, is_extended=True))
    assert app.privacy.requests()[0].due_on == date(2027, 4, 30)
    for wrong in ({"name": " "}, {"answered_on": date(2027, 1, 30)}, {"answered_on": date(2027, 6, 2)}, {"email": "x"}):
        with pytest.raises(Invalid) as raised:
            app.privacy.save_request(replace(asked, **wrong))  # type: ignore[arg-type]
        assert raised.value.errors.keys() == wrong.keys()
    assert_undoable(app, lambda: app.privacy.remove_request(request_id))


@on_a_file
def test_a_refusal_ends_a_consent_or_is_kept_for_who_was_never_asked(app: Application) -> None:
    firm = dues_sample.prepare(app)["Brume"]
    agreed = AddConsent(party_id=firm, purpose=Purpose.IMAGE, given_on=date(2027, 1, 5), wording="Sur le site")
    app.members.add_consent(agreed)
    for purpose in (Purpose.IMAGE, Purpose.NEWSLETTER):
        app.members.add_consent(AddConsent(party_id=firm, purpose=purpose, given_on=date(2027, 3, 1), is_refused=True))
    kept = app.members.member(firm).consents
    assert {(each.purpose, each.given_on.month, each.withdrawn_on, each.wording) for each in kept} == {
        ("image", 1, date(2027, 3, 1), "Sur le site"),
        ("newsletter", 3, date(2027, 3, 1), ""),
    }
    with pytest.raises(Invalid):
        app.members.add_consent(replace(agreed, given_on=date(2027, 6, 2)))
