"""Test the count under the list of members."""

from secretariat.application import Application
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.ui.list_totals_text import format_visible_member_count
from tests.helpers.club import create_club
from tests.helpers.families import add_person


def test_former_members_are_not_counted_as_part_of_the_members(app: Application) -> None:
    create_club(app)
    add_person(app, "Anne Roy")
    app.members.change_state(ChangeState(party_id=add_person(app, "Paul Faure"), state=State.RESIGNED, since=app.today))
    rows = app.overview.rows()

    assert format_visible_member_count(rows, [row for row in rows if row.has_left]) == "1 ancien"
