"""Define the routes to the screens of the privacy feature."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.routes import WindowRoute


@dataclass(frozen=True)
class PersonalDataRoute(WindowRoute):
    """List all people in the database, or show the data held on one person."""

    person_id: int | None = None


@dataclass(frozen=True)
class DataRequestsRoute(WindowRoute):
    """Open the register of personal data requests."""

    request_id: int | None = None


class PeopleToEraseRoute(WindowRoute):
    """List the people whose retention period is over."""
