"""Test the list of members, the record of one member, the key figures and the search."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime, time
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import event

from secretariat.application import Application
from secretariat.core.errors import NotFoundError
from secretariat.core.routes import MemberRoute
from secretariat.core.text_normalization import matches_search_key
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.dues.models import Campaign, Due, Scale
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.receiving import receive_money
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.members.commands import (
    AddContact,
    BulkChange,
    ChangeState,
    EditMember,
    NewContact,
    NewMemberData,
    Readmit,
    SaveCategory,
    SetHeadcount,
)
from secretariat.features.members.rules.members import ContactRoleKind, State
from secretariat.features.members_tab.member_display_status import MemberStatus
from secretariat.features.members_tab.rows import GatheringKind, MemberRow
from secretariat.hookspecs.search import SearchEntry, SearchGroup
from tests.helpers.setup_cache import cached_setup
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

MARCH = date(2027, 3, 1)


def build_member(name: str, category: int, **changes: object) -> NewMemberData:
    values: dict[str, object] = {"joined_on": date(2020, 1, 1), "name": name, "category_id": category}
    return NewMemberData(**(values | changes))  # type: ignore[arg-type]


@pytest.fixture
def cluster(app: Application) -> dict[str, int]:
    return _create_cluster(app)


@cached_setup
def _create_cluster(app: Application) -> dict[str, int]:
    """Create four members: one who has paid, one who is late, a candidate, and one with only a name."""
    companies = app.members.save_category(SaveCategory(name="Entreprises"))
    julien = NewContact(
        first_name="Julien",
        last_name="Marchand",
        email="jm@cobalt.fr",
        function="Gérant",
        roles=(ContactRoleKind.REPRESENTATIVE,),
    )
    rows = [
        build_member(
            "SAS Cobalt Sécurité",
            companies,
            number="0047",
            siret="12345678200010",
            phone="+33549000000",
            postcode="16000",
            city="Angoulême",
            headcount=22,
            headcount_on=date(2027, 1, 1),
            domains=("Cybersécurité", "Audit"),
            contacts=(julien,),
        ),
        build_member(
            "Abeille Data", companies, postcode="86000", city="Poitiers", headcount=8, headcount_on=date(2026, 1, 1)
        ),
        build_member("Bocage", companies, postcode="86000", city="Poitiers", state=State.CANDIDATE, joined_on=None),
        build_member("Œuvre d’Été", companies),
    ]
    ids = dict(zip(("cobalt", "abeille", "bocage", "oeuvre"), app.members.add_members_in_bulk(rows), strict=True))

    with app.store.write("Dues") as unit:
        scale = unit.add(Scale(name="2027", effective_on=date(2027, 1, 1)))
        campaign = unit.add(
            Campaign(
                year=2027,
                starts_on=date(2027, 1, 1),
                ends_on=date(2027, 12, 31),
                called_on=date(2027, 1, 15),
                due_on=date(2027, 2, 28),
                scale_id=scale.id,
            )
        )
        for rank, name in enumerate(("cobalt", "abeille"), start=1):
            due = unit.add(
                Due(
                    campaign_id=campaign.id,
                    party_id=ids[name],
                    membership_id=ids[name],
                    reference=f"COT-2027-000{rank}",
                    category_id=companies,
                    full_amount=Decimal(600),
                    amount=Decimal(600),
                    starts_on=date(2027, 1, 1),
                    ends_on=date(2027, 12, 31),
                    called_on=date(2027, 1, 15),
                    due_on=date(2027, 2, 28),
                )
            )
            if name == "cobalt":
                payment = Payment(
                    party_id=ids[name],
                    number="R-1",
                    paid_on=date(2027, 3, 12),
                    amount=Decimal(600),
                    method=PaymentMethod.TRANSFER,
                )
                receive_money(unit, payment, [SplitDraft(Decimal(600), due.id)])
    return ids


def load_rows_by_id(app: Application, on: date | None = None) -> dict[int, MemberRow]:
    return {row.id: row for row in app.overview.rows(on)}


def count_statements(app: Application, action: Callable[[], object]) -> int:
    sent: list[str] = []

    def note(_connection: object, _cursor: object, statement: str, *_rest: object) -> None:
        sent.append(statement)

    event.listen(app.store.engine, "before_cursor_execute", note)
    try:
        action()
    finally:
        event.remove(app.store.engine, "before_cursor_execute", note)
    return len(sent)


def test_a_row_holds_the_representative_headcount_dues_and_domains_of_its_member(
    app: Application, cluster: dict[str, int]
) -> None:
    row = load_rows_by_id(app)[cluster["cobalt"]]
    assert (row.number, row.representative, row.headcount, row.departement) == ("0047", "Julien Marchand", 22, "16")
    assert (row.dues_status, row.status, row.called, row.balance) == (
        DuesStatus.UP_TO_DATE,
        MemberStatus.UP_TO_DATE,
        Decimal(600),
        Decimal(0),
    )
    assert (row.domains, row.category, row.college) == (("Audit", "Cybersécurité"), "Entreprises", "")


def test_rows_show_a_late_member_a_candidate_and_an_unknown_headcount(
    app: Application, cluster: dict[str, int]
) -> None:
    late = load_rows_by_id(app)[cluster["abeille"]]
    assert (late.status, late.balance, late.headcount) == (MemberStatus.LATE, Decimal(600), 8)
    assert load_rows_by_id(app)[cluster["bocage"]].status is MemberStatus.CANDIDATE
    assert load_rows_by_id(app)[cluster["oeuvre"]].headcount is None


def test_rows_for_a_past_day_have_the_headcount_and_status_of_that_day(
    app: Application, cluster: dict[str, int]
) -> None:
    before = load_rows_by_id(app, date(2026, 6, 1))
    assert (before[cluster["cobalt"]].headcount, before[cluster["abeille"]].headcount) == (None, 8)
    assert load_rows_by_id(app, MARCH)[cluster["cobalt"]].status is MemberStatus.LATE


def test_rows_are_sorted_by_name_without_legal_form_or_accents(app: Application, cluster: dict[str, int]) -> None:
    assert [row.name for row in app.overview.rows()] == [
        "Abeille Data",
        "Bocage",
        "SAS Cobalt Sécurité",
        "Œuvre d’Été",
    ]


@pytest.mark.parametrize(
    "word",
    [
        "0047",
        "securite",
        "marchand",
        "angouleme",
        "16000",
        "12345678200010",
        "0549000000",
        "cybersecurite",
        "entreprises",
        "a jour",
        "22",
    ],
)
def test_every_column_is_searched_without_accents(app: Application, cluster: dict[str, int], word: str) -> None:
    matching_ids = [row.id for row in app.overview.rows() if matches_search_key(word, row.search_key)]
    assert cluster["cobalt"] in matching_ids


def test_archived_members_are_listed_separately(app: Application, cluster: dict[str, int]) -> None:
    app.members.archive_members([cluster["abeille"]])
    assert cluster["abeille"] not in load_rows_by_id(app)
    assert [row.id for row in app.overview.rows(archived=True)] == [cluster["abeille"]]


def test_a_member_who_came_back_is_listed_once(app: Application, cluster: dict[str, int]) -> None:
    party = cluster["abeille"]
    app.members.change_state(ChangeState(party_id=party, state=State.RESIGNED, since=date(2027, 4, 1)))
    assert load_rows_by_id(app)[party].status is MemberStatus.RESIGNED

    category = app.members.categories()[0].id
    app.members.readmit(Readmit(party_id=party, category_id=category, joined_on=date(2027, 5, 1)))
    assert [row.joined_on for row in app.overview.rows() if row.id == party] == [date(2027, 5, 1)]


def test_the_list_takes_the_same_number_of_statements_for_any_number_of_members(
    app: Application, cluster: dict[str, int]
) -> None:
    few = count_statements(app, app.overview.rows)
    category = app.members.categories()[0].id
    app.members.add_members_in_bulk([build_member(f"Société {index}", category, headcount=2) for index in range(60)])
    assert count_statements(app, app.overview.rows) == few <= 55


def test_a_member_with_no_overdue_due_is_up_to_date_in_the_list_and_the_key_figures(
    app: Application, cluster: dict[str, int]
) -> None:
    for day, expected in (
        (date(2027, 2, 28), {"cobalt", "abeille", "oeuvre"}),  # called, and the term has not come
        (date(2027, 3, 1), {"oeuvre"}),
        (date(2027, 3, 12), {"cobalt", "oeuvre"}),
    ):
        rows = load_rows_by_id(app, day)
        assert {name for name, id_ in cluster.items() if rows[id_].is_up_to_date} == expected
        counts = app.overview.counts(day)
        assert (counts.up_to_date, counts.late) == (len(expected), 3 - len(expected))


def test_key_figures_count_active_members_only(app: Application, cluster: dict[str, int]) -> None:
    counts = app.overview.counts()
    assert (counts.members, counts.jobs_represented, counts.departement_count) == (3, 30, 2)
    assert (counts.up_to_date, counts.late) == (2, 1)

    app.members.set_headcount(SetHeadcount(party_id=cluster["cobalt"], count=25, counted_on=MARCH))
    app.members.change_state(ChangeState(party_id=cluster["abeille"], state=State.RESIGNED, since=date(2027, 4, 1)))
    counts = app.overview.counts()
    assert (counts.members, counts.jobs_represented) == (2, 25)


def test_describing_a_change_takes_as_many_statements_for_one_member_as_for_all(
    app: Application, cluster: dict[str, int]
) -> None:
    other = app.members.save_category(SaveCategory(name="Partenaires"))
    entries = []
    for party_ids in ((cluster["cobalt"],), tuple(cluster.values())):
        app.members.bulk_change(BulkChange(party_ids=party_ids, category_id=other))
        entries.append(app.history(limit=1)[0].id)
    counted = [count_statements(app, lambda id_=id_: app.overview.describe_changes([id_])) for id_ in entries]

    # The first change had already moved one of the four members.
    assert len(app.overview.describe_changes(entries)[entries[1]]) == 3
    assert counted[0] == counted[1]


def test_the_detail_of_a_member_gives_headcount_dues_and_attendance(app: Application, cluster: dict[str, int]) -> None:
    party = cluster["cobalt"]
    noon = datetime(2027, 4, 2, 12, tzinfo=ZoneInfo("Europe/Paris"))
    with app.store.write("Attended") as unit:
        meetup = unit.add(Event(uid="e1", title="Petit déjeuner", starts_at=noon, ends_at=noon, changed_at=noon))
        unit.add(
            Registration(
                event_id=meetup.id,
                organisation_id=party,
                name="Julien Marchand",
                folded_name="julien marchand",
                state=RegistrationState.PRESENT,
                registered_at=noon,
            )
        )
        body = unit.add(Committee(kind=CommitteeKind.ASSEMBLY, name="Assemblée générale"))
        meeting = unit.add(
            Meeting(
                reference="AGO-2026-1",
                committee_id=body.id,
                kind=MeetingKind.ORDINARY,
                title="AG 2026",
                held_on=date(2026, 6, 12),
                starts=time(18),
            )
        )
        unit.add(
            Attendance(meeting_id=meeting.id, party_id=party, name="Julien Marchand", presence=AttendanceStatus.PRESENT)
        )

    detail = app.overview.detail(party)
    assert (detail.detail.name, detail.headcount, detail.headcount_on) == ("SAS Cobalt Sécurité", 22, date(2027, 1, 1))
    assert (detail.status, detail.dues_status.standing) == (MemberStatus.UP_TO_DATE, DuesStatus.UP_TO_DATE)
    assert [(row.reference, row.balance) for row in detail.dues] == [("COT-2027-0001", Decimal(0))]
    assert [(row.occasion, row.held_on, row.presence) for row in detail.attended] == [
        (GatheringKind.EVENT, date(2027, 4, 2), "Présent"),
        (GatheringKind.MEETING, date(2026, 6, 12), "Présent"),
    ]


@pytest.mark.usefixtures("cluster")
def test_the_detail_of_an_unknown_member_is_not_found(app: Application) -> None:
    with pytest.raises(NotFoundError):
        app.overview.detail(9999)


def test_the_history_says_in_french_what_changed(app: Application, cluster: dict[str, int]) -> None:
    party = cluster["oeuvre"]
    category = app.members.save_category(SaveCategory(name="Écoles"))
    app.members.edit_member(
        EditMember(
            party_id=party, version=1, city="Niort", postcode="79000", category_id=category, notes="Confidentiel"
        )
    )
    app.members.edit_member(EditMember(party_id=party, version=2, city="Poitiers"))
    app.undo()
    app.members.change_state(ChangeState(party_id=party, state=State.SUSPENDED, since=date(2027, 5, 1)))
    app.members.add_contact(AddContact(organisation_id=party, contact=NewContact(last_name="Roy")))

    history = app.overview.detail(party).history
    assert [line.label.replace("\u00a0", " ") for line in history] == [
        "Contact Roy ajouté à Œuvre d’Été",
        "Œuvre d’Été : état « Suspendu »",
        "Adhérent Œuvre d’Été modifié",
        "4 adhérents ajoutés",
    ]
    assert {line.actor for line in history} == {"Camille Morel"}
    changed = {detail.replace("\u00a0", " ") for detail in history[2].details}
    assert changed >= {
        "Ville : — → Niort",
        "Catégorie : Entreprises → Écoles",
        "Notes : modifié",
        "Département : — → 79",
    }
    assert not any("Confidentiel" in detail for detail in changed)


def test_one_member_is_shown_in_a_constant_number_of_statements(app: Application, cluster: dict[str, int]) -> None:
    for name in ("cobalt", "abeille"):
        app.members.edit_member(EditMember(party_id=cluster[name], version=1, city="Niort"))
    counted = {
        count_statements(app, lambda name=name: app.overview.detail(cluster[name])) for name in ("cobalt", "abeille")
    }
    assert len(counted) == 1
    assert counted.pop() <= 46


def test_the_search_finds_members_persons_events_and_meetings(app: Application, cluster: dict[str, int]) -> None:
    noon = datetime(2027, 4, 2, 12, tzinfo=ZoneInfo("Europe/Paris"))
    with app.store.write("Event") as unit:
        unit.add(Event(uid="e1", title="Forum de la sécurité", starts_at=noon, ends_at=noon, changed_at=noon))
        body = unit.add(Committee(kind=CommitteeKind.ASSEMBLY, name="Assemblée générale"))
        unit.add(
            Meeting(
                reference="AGO-2027-1",
                committee_id=body.id,
                kind=MeetingKind.ORDINARY,
                title="Assemblée générale ordinaire",
                held_on=date(2027, 6, 17),
                starts=time(18),
            )
        )

    def search(text: str) -> tuple[SearchEntry, ...]:
        return tuple(answer.entry for answer in app.search.find(text).results)

    assert [(row.group, row.title) for row in search("Sécurité")] == [
        (SearchGroup.PEOPLE, "SAS Cobalt Sécurité"),
        (SearchGroup.OCCASIONS, "Forum de la sécurité"),
    ]

    (person,) = search("marchand JULIEN")
    julien = next(
        contact for contact in app.members.member(cluster["cobalt"]).contacts if contact.last_name == "Marchand"
    )
    assert (person.route, person.detail) == (
        MemberRoute(cluster["cobalt"], julien.person_id),
        "Gérant · SAS Cobalt Sécurité",
    )

    assert [row.route for row in search("0047")] == [MemberRoute(cluster["cobalt"])]
    assert [row.route for row in search("123 456 782 00010")] == [MemberRoute(cluster["cobalt"])]
    assert [row.title for row in search("assemblee ordinaire")] == ["Assemblée générale ordinaire"]
    assert {row.route for row in search("poitiers")} == {
        MemberRoute(cluster["abeille"]),
        MemberRoute(cluster["bocage"]),
    }
    assert search("  ") == ()
    assert search("100%") == ()


def test_a_deleted_member_leaves_the_list_and_comes_back_by_undo(app: Application, cluster: dict[str, int]) -> None:
    assert_undoable(app, lambda: app.members.delete_members([cluster["bocage"]]))
    assert cluster["bocage"] not in load_rows_by_id(app)
    app.undo()
    assert cluster["bocage"] in load_rows_by_id(app)


def test_the_list_and_the_convocation_use_the_same_email_address(app: Application, cluster: dict[str, int]) -> None:
    """Test that both use the contact's address when the company has none."""
    app.association.create_association(CreateAssociation(name="Arvenne", city="Clairvent"))
    companies = app.members.categories()[0].id
    anne = NewContact(
        first_name="Anne", last_name="Roux", email="anne@quai.example.org", roles=(ContactRoleKind.REPRESENTATIVE,)
    )
    quai = app.members.add_member(build_member("Quai Libre", companies, contacts=(anne,)))
    meeting = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2027, 6, 24), starts=time(18, 30))
    )

    listed = {row.id: row.email for row in app.overview.rows()}
    convened = {row.id: row.email for row in app.meetings.convocation_draft(meeting).recipients}
    assert listed[quai] == "anne@quai.example.org"
    assert len(convened) > 1
    assert {id_: listed[id_] for id_ in convened} == convened


@pytest.mark.parametrize("typed", ["bocage", "au bon pain", "saint benoit", "st-benoit", "société bon pain"])
def test_a_renamed_member_is_found_by_both_names_and_its_town_by_both_spellings(
    app: Application, cluster: dict[str, int], typed: str
) -> None:
    before = app.members.member(cluster["bocage"])
    edited = EditMember(party_id=before.id, version=before.version, name="Au Bon Pain", city="St Benoît")
    app.members.edit_member(edited)
    assert MemberRoute(before.id) in [answer.route for answer in app.search.find(typed).results]
    assert "Au Bon Pain" in [row.name for row in app.overview.rows() if matches_search_key(typed, row.search_key)]
    assert before.name in app.members.member(before.id).format_extra_fields(()).values()


def test_correcting_one_letter_of_a_name_records_no_former_name(app: Application, cluster: dict[str, int]) -> None:
    before = app.members.member(cluster["bocage"])
    app.members.edit_member(EditMember(party_id=before.id, version=before.version, name=f"{before.name}s"))
    assert app.members.member(before.id).former_names == ()
