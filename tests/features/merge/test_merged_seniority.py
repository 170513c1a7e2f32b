"""Test the joining date of a member whose two records are merged."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.members.commands import AddMember, ChangeState
from secretariat.features.members.models import Category, Membership
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.queries.member_change_history import describe_party_changes
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.mail_sample import add_association

EARLY = date(2015, 1, 1)
LATE = date(2026, 12, 1)


def add_duplicates(app: Application, older_state: State) -> tuple[int, int]:
    """Return the ids of the older record and of the newer one."""
    add_association(app)
    with app.store.write("Category added") as unit:
        unit.add(Category(id=1, name="Adhérents"))
    older = app.members.add_member(AddMember(category_id=1, name="Quillon", joined_on=EARLY))
    if older_state is not State.ACTIVE:
        app.members.change_state(ChangeState(party_id=older, state=older_state, since=date(2018, 1, 1)))
    return older, app.members.add_member(AddMember(category_id=1, name="Ateliers Quillon", joined_on=LATE))


@pytest.mark.parametrize("keeps_older", [False, True])
@pytest.mark.parametrize("older_state", [State.ACTIVE, State.SUSPENDED])
def test_a_merge_keeps_the_earlier_joining_date(app: Application, older_state: State, keeps_older: bool) -> None:
    older, newer = add_duplicates(app, older_state)
    kept, absorbed = (older, newer) if keeps_older else (newer, older)
    merge_id = merge(app, kept, absorbed)
    assert app.members.member(kept).membership.joined_on == EARLY
    app.merge.unmerge(merge_id)
    assert [app.members.member(party).membership.joined_on for party in (older, newer)] == [EARLY, LATE]


def test_a_merge_does_not_count_the_years_after_a_resignation(app: Application) -> None:
    older, newer = add_duplicates(app, State.RESIGNED)
    merge(app, newer, older)
    assert app.members.member(newer).membership.joined_on == LATE


@pytest.mark.parametrize(
    ("older_state", "expected"),
    [(State.ACTIVE, "01/01/2015"), (State.SUSPENDED, "Suspendu"), (State.RESIGNED, "Démission")],
)
def test_the_preview_of_a_merge_names_the_joining_date_kept_or_the_state_lost(
    app: Application, older_state: State, expected: str
) -> None:
    older, newer = add_duplicates(app, older_state)
    effects = app.merge.compare(older, newer, kept_id=newer).effects
    assert any(expected in effect.title + effect.detail for effect in effects)


def test_a_member_without_a_joining_date_is_kept_rather_than_a_later_record(app: Application) -> None:
    older, newer = add_duplicates(app, State.ACTIVE)
    with app.store.write("Date removed") as unit:
        unit.session.query(Membership).filter_by(party_id=older).one().joined_on = None
    assert app.merge.compare(newer, older).kept.id == older


def test_the_history_of_a_merge_does_not_say_that_the_duplicate_was_dissolved(app: Application) -> None:
    older, newer = add_duplicates(app, State.ACTIVE)
    merge(app, newer, older)
    entry_id = app.history()[0].id
    with app.store.read() as unit:
        details = " ".join(describe_party_changes(unit.session, [entry_id])[entry_id])
    assert "01/01/2015" in details
    assert "Dissous" not in details
