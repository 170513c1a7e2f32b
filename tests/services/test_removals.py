"""Whatever is removed goes with what hangs on it, or is refused in a sentence: never an « imprévu »."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.base.errors import Refusal
from secretariat.meetings.rules import MeetingState
from secretariat.meetings.service import MeetingInUse
from secretariat.store.base import Base
from secretariat.store.faults import StillUsed
from secretariat.store.store import Store
from tests.helpers.tables import assert_undoable

_SERVICES = ("association", "members", "events", "bodies", "meetings", "voting", "sitting", "decisions", "newsletter")
_TRIED = 12  # of each table, the first ones and the last ones


def _opened(demonstration: Path, folder: Path) -> Application:
    return Application(Store.open(shutil.copy(demonstration, folder / "demo.secretariat")))


def test_every_removal_of_the_demonstration_is_done_or_refused(demonstration: Path, tmp_path: Path) -> None:
    app, walked, vague = _opened(demonstration, tmp_path), 0, set[str]()
    for service in (getattr(app, name) for name in _SERVICES):
        for name in (each for each in dir(service._service) if each.startswith(("remove_", "delete_"))):
            kind = name.partition("_")[2]
            tables = [table for called, table in Base.metadata.tables.items() if f"_{called}".endswith(f"_{kind}")]
            if not tables or kind == "block":  # which is named by its week
                continue
            with app.store.read() as unit:
                ids = sorted({id_ for table in tables for id_ in unit.session.scalars(select(table.c.id))})
            for id_ in dict.fromkeys((*ids[:_TRIED], *ids[-_TRIED:])):
                walked += 1
                try:
                    getattr(service, name)(id_)
                except Refusal as refusal:
                    if isinstance(refusal, StillUsed):  # which does not say what to remove first
                        vague.add(name)
    assert walked > 100
    assert not vague
    assert app.store.integrity() == "ok"
    app.close()


def test_a_point_goes_with_its_vote_and_a_meeting_with_all_of_them(demonstration: Path, tmp_path: Path) -> None:
    app = _opened(demonstration, tmp_path)
    drafts = (each.id for each in app.meetings.meetings() if each.state is MeetingState.DRAFT)
    meeting = next(each for each in drafts if app.voting.elections(each))
    first, *others = app.voting.resolutions(meeting)
    assert first.agenda_item_id is not None
    item = first.agenda_item_id
    assert_undoable(app, lambda: app.meetings.remove_agenda_item(item))
    assert [(each.id, each.number) for each in app.voting.resolutions(meeting)] == [
        (each.id, each.number - 1) for each in others
    ]
    with pytest.raises(MeetingInUse):
        app.meetings.remove_meeting(meeting)
    for proxy in app.proxies.desk(meeting).rows:
        app.proxies.remove(proxy.id)
    assert_undoable(app, lambda: app.meetings.remove_meeting(meeting))
    assert meeting not in [each.id for each in app.meetings.meetings()]
    app.close()
