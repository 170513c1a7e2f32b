"""Whatever is removed goes with what hangs on it, or is refused in a sentence: never an « imprévu »."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.db.errors import UndoDependencyError
from secretariat.db.model_base import Base
from secretariat.db.store import Store
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.service.meetings import MeetingInUseError
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.volunteering.service import VolunteeringService
from tests.helpers.tables import assert_undoable

_SERVICES = (
    "association",
    "members",
    "events",
    "committees",
    "meetings",
    "voting",
    "live_meeting",
    "decisions",
)
_TRIED = 12  # of each table, the first ones and the last ones


def _opened(demonstration: Path, folder: Path) -> Application:
    return Application(Store.open(shutil.copy(demonstration, folder / "demo.secretariat")))


def test_every_removal_of_the_demonstration_is_done_or_refused(demonstration: Path, tmp_path: Path) -> None:
    app = _opened(demonstration, tmp_path)
    walked = 0
    vague = set[str]()
    for service in (
        *(getattr(app, name) for name in _SERVICES),
        *map(app.service, (NewsletterService, VolunteeringService)),
    ):
        for name in (attribute for attribute in dir(service._service) if attribute.startswith(("remove_", "delete_"))):
            kind = name.partition("_")[2].replace("committee", "body")  # the name of its table
            tables = [table for called, table in Base.metadata.tables.items() if f"_{called}".endswith(f"_{kind}")]
            if not tables or kind == "block":  # which is named by its week
                continue
            with app.store.read() as unit:
                ids = sorted({id_ for table in tables for id_ in unit.session.scalars(select(table.c.id))})
            for id_ in dict.fromkeys((*ids[:_TRIED], *ids[-_TRIED:])):
                walked += 1
                try:
                    getattr(service, name)(id_)
                except UserError as error:
                    if isinstance(error, UndoDependencyError):  # which does not say what to remove first
                        vague.add(name)
    assert walked > 100
    assert not vague
    assert app.store.check_integrity() == "ok"
    app.close()


def test_a_point_goes_with_its_vote_and_a_meeting_with_all_of_them(demonstration: Path, tmp_path: Path) -> None:
    app = _opened(demonstration, tmp_path)
    drafts = (row.id for row in app.meetings.meetings() if row.state is MeetingState.DRAFT)
    meeting = next(meeting_id for meeting_id in drafts if app.voting.elections(meeting_id))
    first, *others = app.voting.resolutions(meeting)
    assert first.agenda_item_id is not None
    item = first.agenda_item_id
    assert_undoable(app, lambda: app.meetings.remove_agenda_item(item))
    assert [(resolution.id, resolution.number) for resolution in app.voting.resolutions(meeting)] == [
        (resolution.id, resolution.number - 1) for resolution in others
    ]
    with pytest.raises(MeetingInUseError):
        app.meetings.remove_meeting(meeting)
    for proxy in app.proxies.detail(meeting).rows:
        app.proxies.remove(proxy.id)
    assert_undoable(app, lambda: app.meetings.remove_meeting(meeting))
    assert meeting not in [row.id for row in app.meetings.meetings()]
    app.close()
