"""Provide the club of the tests of classes."""

import pytest

from secretariat.application import Application
from tests.helpers.dance_club import DanceClub


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)
