"""Test that a renewal for the next season changes nothing in the current one."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.meetings.queries.voters import load_voters
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.members.queries.membership_cards import load_cards_draft
from secretariat.features.members_tab.dashboard import load_member_figures
from secretariat.features.members_tab.member_filter_fields import find_missing_member_fields
from secretariat.features.members_tab.queries.member_list import load_joining_details
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.merge.commands import MergeRecords
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.services.online_orders import (
    OrderedMember,
    SampleOrder,
    build_members_list,
    build_payments_list,
    import_members_list,
)

MEMBERS = """Nom;Prénom;Tarif;E-mail;Date de naissance;Responsable légal
Aubert;Alice;Adulte;alice@example.org;;
Aubert;Léo;Enfant;;01/02/2015;Alice Aubert
Aubert;Zoé;Enfant;;01/02/2018;Alice Aubert
Duval;Emma;Enfant;;01/02/2009;
"""
JUNE = date(2027, 6, 20)
BEFORE_ENTRY = date(2026, 9, 5)
CHILDREN = [OrderedMember("Léo Aubert", "Enfant", 40), OrderedMember("Zoé Aubert", "Enfant", 40)]
ORDER = SampleOrder(601, JUNE, "Alice Aubert", CHILDREN)


@pytest.fixture
def club(app: Application) -> Application:
    app.store.clock = FixedClock(datetime(2026, 9, 10, 10, tzinfo=UTC))
    create_club(app, (Rate(name="Adulte", amount=Decimal(60)), Rate(name="Enfant", amount=Decimal(40))))
    import_members_list(app, MEMBERS.encode())
    app.store.clock = FixedClock(datetime(2027, 6, 25, 10, tzinfo=UTC))
    return app


def find_member_row(club: Application, first_name: str) -> MemberRow:
    (row,) = (row for row in club.overview.rows() if row.first_name == first_name)
    return row


@pytest.mark.parametrize(("day", "year"), [(JUNE, 2027), (BEFORE_ENTRY, 2026)], ids=["renewal", "running season"])
def test_an_order_sets_the_joining_date_only_of_the_members_that_it_adds(
    club: Application, day: date, year: int
) -> None:
    order = ORDER._replace(day=day, members=[*CHILDREN, OrderedMember("Hana Henry", "Adulte", 60)])
    import_members_list(club, build_members_list(order), year=year)
    assert find_member_row(club, "Léo").joined_on is None
    assert find_member_row(club, "Hana").joined_on is not None


def test_a_list_of_payments_does_not_set_a_joining_date(club: Application) -> None:
    content = build_payments_list(ORDER._replace(day=BEFORE_ENTRY, payer="Emma Duval"))
    (email,) = (cell for cell in content.decode().split(";") if "@" in cell)
    source = club.imports.read_source(content, payers=(email,))
    member_imports.run(club, ImportMembers(source=source, mapping=source.mapping))

    emma = find_member_row(club, "Emma")
    assert emma.email == email
    assert emma.joined_on is None


def test_a_listed_joining_date_is_ignored_if_the_member_had_joined_before_it(club: Application) -> None:
    content = "Nom;Prénom;Date d'adhésion\nAubert;Léo;20/06/2027\nAubert;Zoé;05/09/2026\n"
    import_members_list(club, content.encode(), year=2027)
    assert find_member_row(club, "Léo").joined_on is None
    assert find_member_row(club, "Zoé").joined_on == BEFORE_ENTRY


@pytest.mark.parametrize(("kept", "absorbed"), [("Emma", "Manon"), ("Manon", "Emma")])
def test_merging_a_duplicate_created_by_an_order_does_not_set_a_joining_date(
    club: Application, kept: str, absorbed: str
) -> None:
    order = ORDER._replace(members=[OrderedMember("Manon Roy", "Adulte", 60)])
    import_members_list(club, build_members_list(order), year=2027)

    kept_id = find_member_row(club, kept).id
    club.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=find_member_row(club, absorbed).id))
    assert [row.joined_on for row in club.overview.rows() if row.id == kept_id] == [None]
    assert club.annual_report.report(2026).value("members") == 4


def test_a_renewal_at_another_rate_leaves_the_current_seasons_rate_everywhere(club: Application) -> None:
    child_rate_id = find_member_row(club, "Emma").category_id
    order = ORDER._replace(members=[OrderedMember("Emma Duval", "Adulte", 60)])
    import_members_list(club, build_members_list(order), year=2027)

    emma = find_member_row(club, "Emma")
    assert emma.category == "Enfant"
    assert [row.category for row in club.overview.rows(year=2027) if row.id == emma.id] == ["Adulte"]

    with club.store.read() as unit:
        (card,) = load_cards_draft(unit.session, JUNE, [emma.id]).cards
        voters = {voter.party_id: voter for voter in load_voters(unit.session, JUNE, False, held_on=JUNE)}
    child_count = club.annual_report.report(2026).value(f"category:{child_rate_id}")
    assert child_count == 3
    assert card.category == "Enfant"
    assert voters[emma.id].category == "Enfant"

    with club.store.read() as unit:
        assert load_joining_details(unit.session, [emma.id], JUNE) == {emma.id: (None, "Enfant")}


def test_a_member_who_orders_for_others_is_the_payer(club: Application) -> None:
    import_members_list(club, build_members_list(ORDER), year=2027)
    assert [(payment.name, payment.amount) for payment in club.dues.payments()] == [("Alice Aubert", 80)]


def test_children_are_reached_through_their_guardian(club: Application) -> None:
    assert load_member_figures(club, JUNE).unreachable_count == 1
    listed = [row.name for row in club.overview.rows() if "address_and_email" in find_missing_member_fields(row)]
    assert listed == ["Emma Duval"]
