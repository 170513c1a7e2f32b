"""Provide fixtures that show the meetings page alone, on the meetings sample."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.context import UiContext
from secretariat.ui.theme import Theme
from tests.helpers.services.meetings_sample import (
    MeetingSample,
    prepare,
)
from tests.helpers.ui.page_setup import Settle, make_settle, meetings_page, new_file, recording_context

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    yield from new_file(tmp_path, FixedClock(NOON))


@pytest.fixture
def clock(app: Application) -> FixedClock:
    assert isinstance(app.clock, FixedClock)
    return app.clock


@pytest.fixture
def sample(app: Application) -> MeetingSample:
    return prepare(app)


@pytest.fixture
def notice_texts() -> list[str]:
    return []


@pytest.fixture
def context(app: Application, runner: JobRunner, app_theme: Theme, notice_texts: list[str]) -> Iterator[UiContext]:
    yield from recording_context(app, runner, app_theme, notice_texts)


@pytest.fixture
def settle(runner: JobRunner) -> Settle:
    return make_settle(runner)


@pytest.fixture
def page(context: UiContext, sample: MeetingSample, settle: Settle) -> Iterator[MeetingsPage]:
    yield from meetings_page(context, settle)
