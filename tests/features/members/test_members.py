"""Test adding, editing and removing members, and changing their state."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import event, select

from secretariat.application import Application
from secretariat.core.date_parsing import InvalidDateError
from secretariat.core.errors import NotFoundError, StaleRecordError, ValidationError
from secretariat.db.change_journal import journal_entry
from secretariat.features.association.rules import Territory
from secretariat.features.members.commands import (
    AddConsent,
    AddMember,
    BulkChange,
    ChangeState,
    EditMember,
    NewAddress,
    NewContact,
    NewMemberData,
    Readmit,
    SaveCategory,
    SaveCollege,
    SaveCustomField,
    SetHeadcount,
)
from secretariat.features.members.models import Party
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rules.errors import (
    InUseError,
    NameTakenError,
    NoCategoryError,
    NumberTakenError,
    WrongStateError,
)
from secretariat.features.members.rules.extra_fields import ExtraKind
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind, PartyKind, State
from tests.helpers import member_imports
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


@pytest.fixture
def category_id(app: Application) -> int:
    return app.members.save_category(SaveCategory(name="Entreprises"))


def build_member(category_id: int, **changes: object) -> AddMember:
    values: dict[str, object] = {"name": "Cobalt Sécurité", "category_id": category_id, "joined_on": date(2019, 3, 1)}
    return AddMember(**(values | changes))  # type: ignore[arg-type]


def build_complete_member(category_id: int) -> AddMember:
    return build_member(
        category_id,
        short_name="COB",
        siret="123 456 782 00010",
        ape="62.01Z",
        email="Contact@Cobalt.FR",
        phone="05 49 00 00 00",
        street="14, rue des Tisserands",
        postcode="16 000",
        city="Angoulême",
        headcount=22,
        headcount_on=date(2027, 1, 1),
        domains=("Cybersécurité", "Audit", "cybersecurite"),
        contacts=(
            NewContact(
                first_name="Julien",
                last_name="Marchand",
                email="j.marchand@cobalt.fr",
                roles=(ContactRoleKind.REPRESENTATIVE, ContactRoleKind.CONVOCATIONS),
            ),
            NewContact(first_name="Céline", last_name="Weber", roles=(ContactRoleKind.INVOICING,)),
        ),
        addresses=(NewAddress(kind=AddressKind.BILLING, street="BP 12", postcode="16000", city="Angoulême"),),
    )


def test_a_member_with_contacts_addresses_and_headcount_is_added_in_one_undo_step(
    app: Application, category_id: int
) -> None:
    party_id = assert_undoable(app, lambda: app.members.add_member(build_complete_member(category_id)))

    detail = app.members.member(party_id)
    assert detail.membership is not None
    assert (detail.name, detail.siret, detail.email, detail.phone) == (
        "Cobalt Sécurité",
        "12345678200010",
        "Contact@cobalt.fr",
        "+33549000000",
    )
    assert detail.departement == "16"
    assert not detail.is_departement_manual
    assert (detail.membership.state, detail.membership.state_since) == (State.ACTIVE, date(2019, 3, 1))
    assert [(contact.name, contact.roles) for contact in detail.contacts] == [
        ("Julien Marchand", (ContactRoleKind.REPRESENTATIVE, ContactRoleKind.CONVOCATIONS)),
        ("Céline Weber", (ContactRoleKind.INVOICING,)),
    ]
    assert len(detail.domains) == 2
    assert [(headcount.counted_on, headcount.count) for headcount in detail.headcounts] == [(date(2027, 1, 1), 22)]
    assert [address.kind for address in detail.addresses] == [AddressKind.BILLING]


def test_all_invalid_fields_are_reported_together(category_id: int) -> None:
    with pytest.raises(ValidationError) as error:
        build_member(
            category_id,
            name="",
            siret="12345678200011",
            postcode="2A004",
            iban="FR7612345",
            headcount=-1,
            left_on=date(2018, 1, 1),
            contacts=(NewContact(first_name="Zoé", email="zoe"),),
        )

    assert set(error.value.errors) == {
        "name",
        "siret",
        "postcode",
        "iban",
        "headcount",
        "left_on",
        "contacts.0.last_name",
        "contacts.0.email",
    }


def test_a_person_may_be_a_member(app: Application, category_id: int) -> None:
    command = build_member(category_id, kind=PartyKind.PERSON, name="", first_name="Anne", last_name="Le Goff")
    detail = app.members.member(app.members.add_member(command))
    assert detail.name == "Anne Le Goff"
    with app.store.read() as unit:
        assert unit.get(Party, detail.id).sort_key == "le goff anne"


def test_a_person_needs_a_last_name(category_id: int) -> None:
    with pytest.raises(ValidationError):
        build_member(category_id, kind=PartyKind.PERSON, last_name="")


def test_caledonian_members_have_six_digit_phones_and_a_ridet(app: Application, category_id: int) -> None:
    command = build_member(
        category_id,
        territory=Territory.CALEDONIE,
        phone="26.12.34",
        ridet="0 123 456.001",
        postcode="98800",
        city="Nouméa",
    )
    detail = app.members.member(app.members.add_member(command))
    assert (detail.phone, detail.ridet, detail.departement) == ("+687261234", "0123456001", "Sud")


def test_automatic_numbers_continue_after_the_highest_supplied_number(app: Application, category_id: int) -> None:
    numbers = []
    for index, supplied in enumerate(("", "0041", "", "A-7", "")):
        party = app.members.add_member(build_member(category_id, name=f"Société {supplied or index}", number=supplied))
        membership = app.members.member(party).membership
        numbers.append(membership.number if membership else "")
    assert numbers == ["0001", "0041", "0042", "A-7", "0043"]
    assert app.members.next_number() == "0044"


def import_second_member(app: Application, category_id: int, folder: Path, number: str) -> list[str]:
    """Add a first member, import another with the given number, and return the warnings of the import."""
    app.members.add_member(build_member(category_id, name="Première"))
    file = folder / "liste.csv"
    file.write_text(f"Raison sociale;Numéro adhérent\nTest A;{number}\n", encoding="utf-8")

    report = member_imports.import_file(app, file)
    assert report.new == 1
    return [warning for line in report.lines for warning in line.warnings]


@pytest.mark.parametrize("number", ["90708947800016", "9223372036854775807"])
def test_an_imported_number_of_fourteen_digits_or_more_gets_a_warning(
    app: Application, category_id: int, tmp_path: Path, number: str
) -> None:
    warnings = import_second_member(app, category_id, tmp_path, number)
    assert any(number in warning for warning in warnings)


@pytest.mark.parametrize("number", ["90708947800016", "9223372036854775807", "5412345678901"])
def test_an_imported_number_of_more_than_nine_digits_does_not_shift_the_next_number(
    app: Application, category_id: int, tmp_path: Path, number: str
) -> None:
    import_second_member(app, category_id, tmp_path, number)
    assert app.members.next_number() in ("0002", "0003")


@pytest.mark.parametrize("number", ["90708947800016", "9223372036854775807", "612345678", "5412345678901"])
def test_numbering_resumes_after_the_import_of_a_long_number_is_undone(
    app: Application, category_id: int, tmp_path: Path, number: str
) -> None:
    import_second_member(app, category_id, tmp_path, number)

    app.undo()

    assert app.members.next_number() in ("0002", "0003")
    app.members.add_member(build_member(category_id, name="Deuxième"))  # the number is free: this does not raise


def test_a_member_number_cannot_be_used_twice(app: Application, category_id: int) -> None:
    first = app.members.add_member(build_member(category_id))
    with pytest.raises(NumberTakenError):
        app.members.add_member(build_member(category_id, name="Autre", number="0001"))
    with pytest.raises(NumberTakenError):
        app.members.add_members_in_bulk(
            [NewMemberData(name=name, number="9", category_id=category_id) for name in "ab"]
        )

    second = app.members.add_member(build_member(category_id, name="Autre"))
    with pytest.raises(NumberTakenError):
        app.members.edit_member(EditMember(party_id=second, version=1, number="0001"))

    # A member may keep its own number.
    app.members.edit_member(EditMember(party_id=first, version=1, number="0001"))


def test_a_member_needs_a_category_that_exists(app: Application) -> None:
    with pytest.raises(NoCategoryError):
        app.members.add_member(build_member(12))


def test_many_members_are_one_undo_step(app: Application, category_id: int) -> None:
    before = dump_tables(app.store)
    rows = [
        NewMemberData(
            name=f"Société {index}",
            category_id=category_id,
            headcount=index,
            domains=("Cloud", f"Domaine {index % 3}"),
            contacts=(NewContact(first_name="Ada", last_name=f"Roy{index}", roles=(ContactRoleKind.REPRESENTATIVE,)),),
        )
        for index in range(40)
    ]

    ids = assert_undoable(app, lambda: app.members.add_members_in_bulk(rows))
    assert [app.members.member(member_id).name for member_id in (ids[0], ids[39])] == ["Société 0", "Société 39"]

    app.undo()
    assert dump_tables(app.store) == before


def test_bulk_insertion_takes_no_more_statements_for_a_hundred_members_than_for_ten(
    app: Application, category_id: int
) -> None:
    statement_counts = []
    for size in (10, 100):
        rows = [
            NewMemberData(name=f"S{size} {index}", category_id=category_id, headcount=3, domains=("Cloud",))
            for index in range(size)
        ]
        statement_counts.append(count_statements(app, lambda rows=rows: app.members.add_members_in_bulk(rows)))
    assert statement_counts[0] >= statement_counts[1]


def test_the_same_person_may_represent_several_organisations(app: Application, category_id: int) -> None:
    someone = NewContact(
        first_name="Julien", last_name="Marchand", email="jm@cobalt.fr", roles=(ContactRoleKind.REPRESENTATIVE,)
    )
    first = app.members.add_member(build_member(category_id, contacts=(someone,)))
    second = app.members.add_member(build_member(category_id, name="Corail", contacts=(someone,)))
    persons = {app.members.member(member_id).contacts[0].person_id for member_id in (first, second)}
    assert len(persons) == 1
    assert [contact.organisation_id for contact in app.members.member(persons.pop()).represents] == [first, second]


def test_a_contact_is_recognised_whatever_the_case_of_the_email(app: Application, category_id: int) -> None:
    persons = set()
    for name, email in (("Cobalt", "Jm@cobalt.fr"), ("Corail", "jM@cobalt.fr")):
        contact = NewContact(first_name="Julien", last_name="Marchand", email=email)
        party_id = app.members.add_member(build_member(category_id, name=name, contacts=(contact,)))
        persons.add(app.members.member(party_id).contacts[0].person_id)
    assert len(persons) == 1


def test_only_the_given_fields_change(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_complete_member(category_id))
    college = app.members.save_college(SaveCollege(name="Collège A"))
    command = EditMember(
        party_id=party,
        version=1,
        name="Cobalt SAS",
        postcode="79000",
        city="Niort",
        college_id=college,
        domains=("Data",),
    )

    assert_undoable(app, lambda: app.members.edit_member(command))

    detail = app.members.member(party)
    assert detail.membership is not None
    assert (detail.name, detail.city, detail.departement, detail.email) == (
        "Cobalt SAS",
        "Niort",
        "79",
        "Contact@cobalt.fr",
    )
    assert detail.domains == ("Data",)
    assert detail.membership.college == "Collège A"


def test_a_departement_set_by_hand_stays_until_it_is_emptied(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_complete_member(category_id))
    app.members.edit_member(EditMember(party_id=party, version=1, departement="17"))
    app.members.edit_member(EditMember(party_id=party, version=2, postcode="86000", city="Poitiers"))
    assert app.members.member(party).departement == "17"
    app.members.edit_member(EditMember(party_id=party, version=3, departement=""))
    assert app.members.member(party).departement == "86"


def test_addresses_are_replaced(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_complete_member(category_id))
    postal = NewAddress(kind=AddressKind.POSTAL, street="1 quai Nord", postcode="17000", city="La Rochelle")
    command = EditMember(party_id=party, version=1, addresses=(postal,))
    assert_undoable(app, lambda: app.members.edit_member(command))
    assert [(row.kind, row.city) for row in app.members.member(party).addresses] == [
        (AddressKind.POSTAL, "La Rochelle")
    ]


def test_a_record_changed_elsewhere_is_refused(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_member(category_id))
    app.members.edit_member(EditMember(party_id=party, version=1, city="Niort"))
    with other_workstation(app) as other, pytest.raises(StaleRecordError):
        other.members.edit_member(EditMember(party_id=party, version=1, city="Poitiers"))


def test_a_member_is_not_its_own_group() -> None:
    with pytest.raises(ValidationError):
        EditMember(party_id=4, version=1, parent_id=4)


def test_headcounts_keep_their_history(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_complete_member(category_id))

    # The second count replaces the first, which is of the same day.
    for count, day in ((25, date(2027, 5, 1)), (26, date(2027, 5, 1)), (18, date(2026, 1, 1))):
        command = SetHeadcount(party_id=party, count=count, counted_on=day)
        assert_undoable(app, lambda command=command: app.members.set_headcount(command))
    assert [row.count for row in app.members.member(party).headcounts] == [26, 22, 18]


def test_a_negative_headcount_is_refused() -> None:
    with pytest.raises(ValidationError):
        SetHeadcount(party_id=1, count=-3, counted_on=date(2027, 1, 1))


def test_striking_off_needs_a_decision(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_member(category_id))
    with pytest.raises(ValidationError) as error:
        ChangeState(party_id=party, state=State.STRUCK_OFF, since=date(2027, 5, 1))
    assert set(error.value.errors) == {"decided_by", "reason"}

    command = ChangeState(
        party_id=party,
        state=State.STRUCK_OFF,
        since=date(2027, 5, 1),
        decided_by="Conseil d’administration",
        reason="Cotisation 2026 impayée",
    )
    assert_undoable(app, lambda: app.members.change_state(command))

    membership = app.members.member(party).membership
    assert membership is not None
    assert (membership.state, membership.left_on) == (State.STRUCK_OFF, date(2027, 5, 1))
    assert [(row.state, row.reason) for row in membership.states] == [
        (State.STRUCK_OFF, "Cotisation 2026 impayée"),
        (State.ACTIVE, ""),
    ]


@pytest.mark.parametrize(
    ("state", "since"),
    [
        (State.CANDIDATE, date(2027, 5, 1)),  # an active member is no candidate any more
        (State.SUSPENDED, date(2018, 5, 1)),  # before having joined
        (State.SUSPENDED, date(2072, 6, 2)),  # a mistyped year
    ],
)
def test_a_state_that_cannot_follow_is_refused(app: Application, category_id: int, state: State, since: date) -> None:
    party = app.members.add_member(build_member(category_id))
    with pytest.raises((WrongStateError, InvalidDateError)):
        app.members.change_state(ChangeState(party_id=party, state=state, since=since))


def test_a_readmitted_member_keeps_the_record_and_gets_a_new_membership(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_member(category_id))
    comeback = Readmit(party_id=party, category_id=category_id, joined_on=date(2027, 5, 1))

    # A current member cannot be readmitted.
    with pytest.raises(WrongStateError):
        app.members.readmit(comeback)

    # Once it has left, a change of state does not bring it back, nor does a date before its departure.
    app.members.change_state(ChangeState(party_id=party, state=State.RESIGNED, since=date(2026, 12, 31)))
    with pytest.raises(WrongStateError):
        app.members.change_state(ChangeState(party_id=party, state=State.ACTIVE, since=date(2027, 1, 2)))
    with pytest.raises(WrongStateError):
        app.members.readmit(Readmit(party_id=party, category_id=category_id, joined_on=date(2026, 6, 1)))

    assert_undoable(app, lambda: app.members.readmit(comeback))

    periods = app.members.member(party).memberships
    assert [(row.number, row.joined_on, row.left_on) for row in periods] == [
        ("0001", date(2027, 5, 1), None),
        ("0001", date(2019, 3, 1), date(2026, 12, 31)),
    ]

    # A readmission cannot start in a state of departure.
    with pytest.raises(ValidationError):
        Readmit(party_id=party, category_id=category_id, joined_on=date(2027, 5, 1), state=State.RESIGNED)


def test_an_imported_former_member_has_both_its_states(app: Application, category_id: int) -> None:
    (party,) = app.members.add_members_in_bulk(
        [
            NewMemberData(
                name="Ancien",
                category_id=category_id,
                joined_on=date(2015, 1, 1),
                left_on=date(2020, 6, 30),
                state=State.DISSOLVED,
            )
        ]
    )
    membership = app.members.member(party).membership
    assert membership is not None
    assert [(row.state, row.since) for row in membership.states] == [
        (State.DISSOLVED, date(2020, 6, 30)),
        (State.ACTIVE, date(2015, 1, 1)),
    ]


def test_a_bulk_change_is_previewed_and_applied_as_one_undo_step(app: Application, category_id: int) -> None:
    schools = app.members.save_category(SaveCategory(name="Écoles"))
    ids = tuple(
        app.members.add_member(build_member(category_id, name=name, domains=("Cloud",) if name == "Alpilo" else ()))
        for name in ("Alpilo", "Baliza", "Corail")
    )
    app.members.edit_member(EditMember(party_id=ids[2], version=1, category_id=schools))

    command = BulkChange(
        party_ids=ids,
        category_id=schools,
        channel=Channel.PAPER,
        add_domains=("Cloud", "Data"),
        remove_domains=("Audit",),
    )

    summary = app.members.preview_bulk_change(command)
    assert (summary.member_count, summary.changed_count) == (3, 3)
    assert [(line.field, line.changed_count, line.same_count) for line in summary.lines] == [
        ("category_id", 2, 1),
        ("channel", 3, 0),
        ("add_domains", 2, 1),
        ("add_domains", 3, 0),
        ("remove_domains", 0, 3),
    ]

    assert assert_undoable(app, lambda: app.members.bulk_change(command)) == 3
    for party in ids:
        detail = app.members.member(party)
        assert detail.membership is not None
        assert detail.membership.category == "Écoles"
        assert (detail.channel, detail.domains) == (Channel.PAPER, ("Cloud", "Data"))


def test_several_departures_are_named_as_such(app: Application, category_id: int) -> None:
    ids = [app.members.add_member(build_member(category_id, name=name)) for name in ("Alpilo", "Baliza")]
    app.members.change_state(*(ChangeState(party_id=id_, state=State.RESIGNED, since=date(2027, 1, 1)) for id_ in ids))

    with app.store.read() as unit:
        messages = unit.session.scalars(select(journal_entry.c.message).order_by(journal_entry.c.id)).all()
    assert messages[-1] == "Departure of {count} members recorded"


def test_no_state_changes_if_one_member_cannot_take_it(app: Application, category_id: int) -> None:
    ids = tuple(app.members.add_member(build_member(category_id, name=name)) for name in ("Alpilo", "Baliza"))
    app.members.change_state(ChangeState(party_id=ids[0], state=State.RESIGNED, since=date(2027, 1, 1)))
    commands = [ChangeState(party_id=id_, state=State.SUSPENDED, since=date(2027, 5, 1)) for id_ in reversed(ids)]

    before = dump_tables(app.store)
    with pytest.raises(WrongStateError):
        app.members.change_state(*commands)
    assert dump_tables(app.store) == before


@pytest.mark.parametrize(
    "values",
    [
        pytest.param({"party_ids": (), "channel": Channel.PAPER}, id="no member"),
        pytest.param({"party_ids": (1,)}, id="nothing to change"),
    ],
)
def test_an_incomplete_bulk_change_is_refused(values: dict[str, Any]) -> None:
    with pytest.raises(ValidationError):
        BulkChange(**values)


def test_the_case_of_persons_names_is_tidied(app: Application, category_id: int) -> None:
    ids = [
        app.members.add_member(
            build_member(category_id, kind=PartyKind.PERSON, name="", first_name=first, last_name=last)
        )
        for first, last in (("jean-éric", "DE LA TOUR"), ("ANNE", "McLeod"))
    ]
    ids.append(app.members.add_member(build_member(category_id, name="SNCF")))
    assert_undoable(app, lambda: app.members.tidy_names(ids))
    assert [app.members.member(party_id).name for party_id in ids] == ["Jean-Éric de La Tour", "Anne McLeod", "SNCF"]


def test_archiving_and_unarchiving_a_member_can_be_undone(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_member(category_id))
    assert_undoable(app, lambda: app.members.archive_members([party]))
    assert app.members.member(party).is_archived
    assert_undoable(app, lambda: app.members.archive_members([party], archived=False))
    assert not app.members.member(party).is_archived


def test_deleting_a_member_leaves_no_row_and_can_be_undone(app: Application, category_id: int) -> None:
    empty = dump_tables(app.store)
    party = app.members.add_member(build_complete_member(category_id))
    assert_undoable(app, lambda: app.members.delete_members([party]))

    # The member's domains stay in the association's list of domains.
    left = dump_tables(app.store)
    left.pop("competence_domain")
    empty.pop("competence_domain")
    assert left == empty
    with pytest.raises(NotFoundError):
        app.members.member(party)


def test_deleting_a_member_keeps_a_person_who_is_also_another_members_contact(
    app: Application, category_id: int
) -> None:
    someone = NewContact(
        first_name="Julien", last_name="Marchand", email="jm@cobalt.fr", roles=(ContactRoleKind.REPRESENTATIVE,)
    )
    first = app.members.add_member(build_member(category_id, contacts=(someone,)))
    second = app.members.add_member(build_member(category_id, name="Corail", contacts=(someone,), parent_id=first))
    app.members.delete_members([first])
    detail = app.members.member(second)
    assert detail.contacts[0].name == "Julien Marchand"
    assert detail.parent_id is None


def test_a_member_whose_contact_holds_a_mandate_cannot_be_deleted(app: Application, category_id: int) -> None:
    from secretariat.features.committees.models import Committee, Mandate
    from secretariat.features.committees.rules import CommitteeKind

    party = app.members.add_member(build_complete_member(category_id))
    person = app.members.member(party).contacts[0].person_id

    with app.store.write("Mandate") as unit:
        body = unit.add(Committee(kind=CommitteeKind.BOARD, name="CA"))
        unit.add(Mandate(committee_id=body.id, person_id=person, organisation_id=party, starts_on=date(2026, 1, 1)))

    before = dump_tables(app.store)
    with pytest.raises(InUseError):
        app.members.delete_members([party])
    assert dump_tables(app.store) == before


def test_a_refusal_withdraws_a_consent_and_a_consent_needs_a_purpose(app: Application, category_id: int) -> None:
    party = app.members.add_member(build_complete_member(category_id))
    person = app.members.member(party).contacts[0].person_id
    command = AddConsent(party_id=person, purpose="Lettre d’information", given_on=date(2027, 1, 5))
    assert_undoable(app, lambda: app.members.add_consent(command))

    opt_out = AddConsent(party_id=person, purpose=command.purpose, given_on=date(2027, 6, 1), is_refused=True)
    assert_undoable(app, lambda: app.members.add_consent(opt_out))
    assert [row.withdrawn_on for row in app.members.member(person).consents] == [date(2027, 6, 1)]

    with pytest.raises(ValidationError):
        AddConsent(party_id=person, purpose="", given_on=date(2027, 1, 5))


def test_similar_records_are_found_by_name_or_siret(app: Application, category_id: int) -> None:
    existing_id = app.members.add_member(
        build_member(category_id, name="Tramontane I.A.", siret="12345678200010", postcode="86000", city="Poitiers")
    )
    app.members.add_member(build_member(category_id, name="Abeille Data"))

    similar = app.members.find_similar
    assert [row.party_id for row in similar("Tramontane IA", postcode="86000")] == [existing_id]
    assert [row.score for row in similar("Autre nom", siret="12345678200010")] == [100]
    assert similar("Tramontane IA", except_id=existing_id) == ()
    assert similar("Mistral") == ()
    assert similar("Tramontagne", postcode="17000") == ()


def test_a_category_needs_a_unique_name_and_is_removed_only_if_unused(app: Application, category_id: int) -> None:
    schools = assert_undoable(app, lambda: app.members.save_category(SaveCategory(name="Écoles", position=2)))

    with pytest.raises(NameTakenError):
        app.members.save_category(SaveCategory(name="ecoles"))
    with pytest.raises(ValidationError):
        SaveCategory(name=" ")

    version = app.members.categories()[1].version
    app.members.save_category(SaveCategory(id=schools, version=version, name="Écoles", votes=2, position=1))

    app.members.add_member(build_member(category_id))
    with pytest.raises(InUseError):
        app.members.remove_category(category_id)
    assert_undoable(app, lambda: app.members.remove_category(schools))
    assert [(row.name, row.used_count) for row in app.members.categories()] == [("Entreprises", 1)]


def test_a_college_needs_a_unique_name_and_is_removed_only_if_unused(app: Application, category_id: int) -> None:
    college = assert_undoable(app, lambda: app.members.save_college(SaveCollege(name="Collège A")))

    with pytest.raises(NameTakenError):
        app.members.save_college(SaveCollege(name="college a"))
    with pytest.raises(ValidationError):
        SaveCollege(name="")

    party = app.members.add_member(build_member(category_id, college_id=college))
    with pytest.raises(InUseError):
        app.members.remove_college(college)
    app.members.edit_member(EditMember(party_id=party, version=1, college_id=None))
    assert_undoable(app, lambda: app.members.remove_college(college))


def count_statements(app: Application, action: object) -> int:
    """Return the number of SQL statements that ``action`` executes."""
    statements: list[str] = []

    def record_statement(_connection: object, _cursor: object, statement: str, *_rest: object) -> None:
        statements.append(statement)

    event.listen(app.store.engine, "before_cursor_execute", record_statement)
    try:
        action()  # type: ignore[operator]
    finally:
        event.remove(app.store.engine, "before_cursor_execute", record_statement)
    return len(statements)


def test_one_member_is_read_with_the_same_number_of_statements_however_much_it_holds(
    app: Application, category_id: int
) -> None:
    sparse_id = app.members.add_member(build_member(category_id, name="Sobre"))
    complete_id = app.members.add_member(build_complete_member(category_id))
    statement_counts = [
        count_statements(app, lambda member_id=member_id: app.members.member(member_id))
        for member_id in (sparse_id, complete_id)
    ]
    assert statement_counts[0] == statement_counts[1] <= 17


def test_an_organisation_is_turned_into_a_person_and_back(app: Application, category_id: int) -> None:
    party_id = app.members.add_member(build_member(category_id, name="AUBERT Claire", email="claire@example.org"))
    app.members.save_custom_field(SaveCustomField(name="Jumeau", kind=ExtraKind.MEMBER))
    friend = app.members.add_member(build_member(category_id, name="Tannerie", extra={"Jumeau": "AUBERT Claire"}))

    app.members.toggle_member_kind(party_id)
    detail = app.members.member(party_id)
    assert (detail.kind, detail.first_name, detail.last_name) == (PartyKind.PERSON, "Claire", "AUBERT")
    assert (detail.name, detail.email) == ("Claire AUBERT", "claire@example.org")
    assert [row.name for row in app.members.find_similar("Claire Aubert")] == ["Claire AUBERT"]
    assert app.members.member(friend).extra == {"Jumeau": "Claire AUBERT"}

    app.members.toggle_member_kind(party_id)
    detail = app.members.member(party_id)
    assert (detail.kind, detail.name, detail.last_name) == (PartyKind.ORGANISATION, "Claire AUBERT", "")

    app.undo()
    assert app.members.member(party_id).kind is PartyKind.PERSON


def test_turning_an_organisation_into_a_person_extracts_the_profession_from_its_name(
    app: Application, category_id: int
) -> None:
    party_id = app.members.add_member(build_member(category_id, name="AUBERT Claire, architecte"))
    app.members.toggle_member_kind(party_id)
    detail = app.members.member(party_id)
    assert (detail.name, detail.profession) == ("Claire AUBERT", "architecte")


def test_an_organisation_with_contacts_cannot_be_turned_into_a_person(app: Application, category_id: int) -> None:
    contact = NewContact(first_name="Claire", last_name="Aubert")
    party_id = app.members.add_member(build_member(category_id, name="Tannerie du Port", contacts=(contact,)))
    with pytest.raises(InUseError, match="contacts"):
        app.members.toggle_member_kind(party_id)


def test_the_mail_of_a_representative_without_an_address_does_not_go_to_the_billing_contact(
    app: Application, category_id: int
) -> None:
    contacts = (
        NewContact(first_name="Julien", last_name="Marchand", roles=(ContactRoleKind.REPRESENTATIVE,)),
        NewContact(last_name="Weber", email="compta@cobalt.fr", roles=(ContactRoleKind.INVOICING,)),
    )
    party_id = app.members.add_member(build_member(category_id, contacts=contacts))

    with app.store.read() as unit:
        convened = load_addressees(unit.session, date(2027, 1, 1))[party_id]
        billed = load_addressees(unit.session, date(2027, 1, 1), DUES_RECIPIENT_ROLES)[party_id]

    assert (convened.representative, convened.email, convened.channel) == ("Julien Marchand", "", Channel.PAPER)
    assert billed.email == "compta@cobalt.fr"
