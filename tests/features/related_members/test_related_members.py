"""Test the report on links between the voters of an assembly, which gives facts and sources but no judgement."""

from __future__ import annotations

import io
from dataclasses import asdict
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.features.association.commands import CreateAssociation, SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.ledger.models import Payment
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.live_meeting.commands import OpenLiveMeeting
from secretariat.features.meetings.models.live_meeting import AttendeeMovement
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.presence import MovementKind
from secretariat.features.members.commands import NewMemberData, SaveCategory
from secretariat.features.members.models import Contact, Party
from secretariat.features.related_members.commands import SetRelatedMembersLimits
from secretariat.features.related_members.rules import (
    MemberRelationKind,
    RelatedMembersLimits,
    SharedMemberFact,
    group_related_members,
)
from secretariat.features.related_members.service import AssemblyRequiredError, RelatedMembersService
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.meetings_sample import prepare
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

HELD = datetime(2027, 6, 17, 18, 30, tzinfo=ZoneInfo("Europe/Paris"))


def create_members_and_assembly(app: Application, facts: list[dict[str, Any]], **rules: Any) -> tuple[list[int], int]:
    """Create one member for each set of field values, and an assembly; return their ids."""
    app.association.create_association(CreateAssociation(name="Arvenne", city="Niort", email="a@arvenne.example"))
    for name, value in {"max_proxies": 2, **rules}.items():
        app.association.set_statute(
            SetStatute(
                meeting_kind=MeetingKind.ORDINARY,
                name=name,
                value=value,
                article="art. 9",
                effective_on=date(2020, 1, 1),
            )
        )

    usual = {"category_id": app.members.save_category(SaveCategory(name="Entreprises")), "joined_on": date(2020, 3, 1)}
    ids = app.members.add_members_in_bulk(
        [NewMemberData(name=f"Firme {rank:03}", **usual | overrides) for rank, overrides in enumerate(facts)]
    )
    return list(ids), app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=HELD.date(), starts=time(18, 30), room="Siège")
    )


def give_proxies(app: Application, meeting: int, givers: list[int], holders: list[int]) -> None:
    for giver, holder in zip(givers, holders, strict=False):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=giver, holder_id=holder, dated_on=app.today))


def open_assembly(app: Application, clock: FixedClock, meeting: int, present: list[int]) -> None:
    clock.instant = HELD
    with app.store.write("Came") as unit:
        for party_id in present:
            unit.add(
                AttendeeMovement(meeting_id=meeting, party_id=party_id, rank=1, kind=MovementKind.ARRIVED, at=unit.now)
            )
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting, chaired_by="Alix Renard"))


def report_text(app: Application, meeting: int) -> str:
    buffer = io.BytesIO()
    app.service(RelatedMembersService).print_findings(buffer, meeting)
    (text,) = texts(buffer.getvalue())
    return flat(text)


def test_a_group_with_an_eighth_of_the_votes_and_a_surge_of_newcomers_are_reported_but_not_a_smaller_group(
    app: Application, clock: FixedClock
) -> None:
    service = app.service(RelatedMembersService)

    # Groups of five and of three share a mail domain. Of the 15 late members, the first joined a day too early to count
    # as a newcomer.
    facts: list[dict[str, Any]] = [{"email": "x@a.example"}] * 5 + [{"email": "x@b.example"}] * 3 + [{}] * 161
    late = [{"joined_on": date(2027, 3, 18)}, *[{"joined_on": date(2027, 3, 19)}] * 14]
    ids, meeting = create_members_and_assembly(app, facts + late)
    give_proxies(app, meeting, ids[100:108], [*ids[:5], *ids[:2], ids[5]])

    assert [(group.proxies, group.votes) for group in service.findings(meeting).groups] == [(7, 12), (1, 4)]

    open_assembly(app, clock, meeting, ids[:88])
    text = report_text(app, meeting)
    for phrase in (
        "Cette page est réservée au bureau.",
        "Votants inscrits : 184. Voix en séance, pouvoirs compris : 96.",
        "Groupe A : 5 adhérents (2,7 % des votants), 7 pouvoirs, 12 voix sur 96 (12,5 %).",
        "Adresses e-mail identiques après le @ : a.example (d’après les fiches des adhérents et leurs contacts)",
        "14 votants sur 184 (7,6 %) ont été admis",
        "Les statuts (art. 9) limitent à 2 le nombre de pouvoirs par personne",
    ):
        assert phrase in text

    findings = service.findings(meeting)
    assert findings.groups[0].is_over_limit
    assert findings.is_surge
    assert findings.smaller_groups == 1
    assert not any(word in text for word in ("Groupe B", "b.example", "soupçon", "suspect"))


def test_a_shared_company_iban_or_parent_makes_a_group_but_an_address_or_mail_provider_does_not(
    app: Application,
) -> None:
    same_town = {"postcode": "79000", "city": "Niort"}
    ids, meeting = create_members_and_assembly(
        app,
        [
            {"siret": "91234567500017"},
            {"siret": "91234567500025", "iban": "FR7699999000010001234567809"},
            {"iban": "FR7699999000010001234567809"},
            {},
            {},
            {},
            {"street": "2, rue Haute", "email": "a@gmail.com", **same_town},
            {"street": "2 rue haute", "email": "b@gmail.com", **same_town},
            {"email": "a@arvenne.example"},
            {"email": "b@arvenne.example"},
        ],
    )
    with app.store.write("Group") as unit:
        unit.get(Party, ids[4]).parent_id = ids[3]
        unit.get(Party, ids[5]).parent_id = ids[4]

    findings = app.service(RelatedMembersService).findings(meeting)
    assert [(set(row.group.party_ids), [link.kind for link in row.group.links]) for row in findings.groups] == [
        (set(ids[:3]), [MemberRelationKind.COMPANY, MemberRelationKind.PAYER]),
        (set(ids[3:6]), [MemberRelationKind.PARENT]),
    ]
    assert [(link.kind, link.party_ids) for link in findings.weak_links] == [
        (MemberRelationKind.ADDRESS, set(ids[6:8]))
    ]
    assert "1234567809" not in report_text(app, meeting).replace(" ", "")


def test_a_shared_representative_or_payer_links_members(app: Application) -> None:
    sample = prepare(app)
    abeille, tramontane, perdue = (sample.members[name] for name in ("Abeille", "Tramontane", "Perdue"))
    with app.store.write("Ties") as unit:
        for party in unit.session.query(Party):
            party.email = party.street = ""
        contacts = {contact.organisation_id: contact for contact in unit.session.query(Contact)}
        contacts[tramontane].person_id = contacts[abeille].person_id
        payment = unit.session.query(Payment).filter_by(party_id=perdue, amount=Decimal(300)).one()
        payment.party_id = abeille

    (row,) = app.service(RelatedMembersService).findings(sample.meeting_id).groups
    assert [(link.kind, link.display_text, link.party_ids) for link in row.group.links] == [
        (MemberRelationKind.REPRESENTATIVE, "Claire Aubert", {abeille, tramontane}),
        (MemberRelationKind.PAYER, "Abeille Data", {abeille, perdue}),
    ]


def test_a_sponsor_of_many_newcomers_and_a_holder_of_many_proxies_are_reported(app: Application) -> None:
    service = app.service(RelatedMembersService)
    ids, meeting = create_members_and_assembly(
        app, [{"joined_on": date(2027, 5, 2), "extra": {"sponsor": "Paul Roy"}}] * 5 + [{}] * 3
    )
    give_proxies(app, meeting, ids[:3], [ids[7]] * 3)
    text = report_text(app, meeting)
    for phrase in (
        "Paul Roy parraine 5 de ces nouveaux votants.",
        "3 pouvoirs sont donnés à Firme 007.",
        "1 de ces pouvoirs dépasse la limite",
    ):
        assert phrase in text
    assert service.findings(meeting).groups == ()

    # With the limit raised to six newcomers, the sponsor is no longer reported.
    assert_undoable(
        app, lambda: service.set_limits(SetRelatedMembersLimits(**asdict(RelatedMembersLimits(sponsored=6))))
    )
    assert "parraine" not in report_text(app, meeting)


@pytest.mark.parametrize(("present", "is_reported"), [(11, True), (12, False)])
def test_a_small_group_is_reported_when_the_quorum_depends_on_it(
    app: Application, clock: FixedClock, present: int, is_reported: bool
) -> None:
    ids, meeting = create_members_and_assembly(app, [{"email": "x@a.example"}] * 2 + [{}] * 18, quorum="1/2")
    app.service(RelatedMembersService).set_limits(
        SetRelatedMembersLimits(**asdict(RelatedMembersLimits(group_percent=50)))
    )
    open_assembly(app, clock, meeting, ids[:present])
    assert ("Sans les voix de ce groupe, le quorum ne serait pas atteint." in report_text(app, meeting)) is is_reported


def test_printing_the_report_writes_nothing(app: Application) -> None:
    _ids, meeting = create_members_and_assembly(app, [{}])
    before = app.history()
    assert "Aucun lien trouvé entre les votants" in report_text(app, meeting)
    assert app.history() == before


def test_findings_are_refused_for_a_board_meeting(app: Application) -> None:
    create_members_and_assembly(app, [{}])
    body = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    board = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.BOARD, held_on=HELD.date(), starts=time(9), body_id=body)
    )
    with pytest.raises(AssemblyRequiredError):
        app.service(RelatedMembersService).findings(board)


def test_limits_out_of_range_are_rejected() -> None:
    with pytest.raises(ValidationError) as refused:
        SetRelatedMembersLimits(group_percent=0, newcomers_percent=101, days=None, sponsored=5, proxies=3)
    assert set(refused.value.errors) == {"group_percent", "newcomers_percent", "days"}


@given(st.lists(st.frozensets(st.integers(0, 15), min_size=2, max_size=3), max_size=8))
def test_groups_never_overlap_and_each_link_lies_in_one(sets: list[frozenset[int]]) -> None:
    groups, weak = group_related_members(
        [SharedMemberFact(kind=MemberRelationKind.PAYER, display_text="", party_ids=party_ids) for party_ids in sets]
    )
    assert sum(len(group.party_ids) for group in groups) == len(frozenset().union(*sets))
    assert weak == ()
    assert all(sum(party_ids <= group.party_ids for group in groups) == 1 for party_ids in sets)
