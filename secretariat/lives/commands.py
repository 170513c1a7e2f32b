"""Merge two records; let a person change firm, or become the contact of one; record a death."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.base.identifiers import check_email


@dataclass(frozen=True, slots=True, kw_only=True)
class Merge:
    """Make one record of two; ``versions`` are those that were shown, of the kept and of the absorbed one.

    ``sources`` says, by the key of a point, the id of the record whose value is taken; ``staying`` holds the ids of the
    dues that remain where a year was called twice. What they leave unsaid is as it was proposed.
    """

    kept_id: int
    absorbed_id: int
    versions: tuple[int | None, int | None] = (None, None)
    sources: Mapping[str, int] = field(default_factory=dict)
    staying: frozenset[int] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeFirm:
    """End a contact, and make its person a contact of another organisation from a day on, which may lie ahead.

    ``successor_id`` is the contact who represents the former organisation in its place. ``registrations`` and
    ``clubs`` (mandates) are the ids of those that follow the person: other registrations stay, other clubs end.
    """

    contact_id: int
    version: int | None = None
    organisation_id: int
    since: date
    function: str = ""
    email: str = ""
    successor_id: int | None = None
    registrations: frozenset[int] = frozenset()
    clubs: frozenset[int] = frozenset()

    def __post_init__(self) -> None:
        _check_arrival(self)


@dataclass(frozen=True, slots=True, kw_only=True)
class BecomeContact:
    """Make a person who has a record a contact of an organisation; one who ``resigns`` is no member any more."""

    person_id: int
    organisation_id: int
    since: date
    function: str = ""
    email: str = ""
    resigns: bool = False

    def __post_init__(self) -> None:
        _check_arrival(self)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordDeath:
    """The person of a contact has died; ``successor_id`` is the contact who represents its organisation since."""

    contact_id: int
    version: int | None = None
    died_on: date
    successor_id: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.require("died_on")
        check.years()
        check.finish()


def _check_arrival(command: ChangeFirm | BecomeContact) -> None:
    check = FieldCheck(command)
    check.squeeze("function")
    check.require("organisation_id", N_("Choose the organisation."))
    check.require("since")
    check.read("email", check_email)
    check.years()
    check.finish()
