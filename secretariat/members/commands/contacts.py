"""Change contacts, consents, categories, colleges and saved lists."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.association.rules import Territory
from secretariat.base.fields import FieldCheck, changing
from secretariat.base.i18n import N_
from secretariat.base.identifiers import check_email, check_phone
from secretariat.base.text import fold, squeeze
from secretariat.members.commands.parts import NewContact, checked_contact
from secretariat.members.rules import exact_share
from secretariat.members.rules.criteria import Criterion
from secretariat.members.rules.extra import ExtraKind


@dataclass(frozen=True, slots=True, kw_only=True)
class AddContact:
    """Tie a person to an organisation."""

    organisation_id: int
    contact: NewContact
    territory: Territory = Territory.METROPOLE

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        object.__setattr__(self, "contact", checked_contact(check, "", self.contact, self.territory))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
@changing(NewContact, but=("person_id", "since"))
class EditContact:
    """Change a contact and its person; ``roles`` become those given, from ``roles_since`` on (today)."""

    contact_id: int
    version: int | None = None
    territory: Territory = Territory.METROPOLE
    roles_since: date | None = None

    if TYPE_CHECKING:

        def __init__(self, **given: Any) -> None: ...
        def __getattr__(self, name: str) -> Any: ...

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        check.require("last_name", N_("A person needs a family name."))
        check.read("email", check_email)
        for phone in ("phone", "mobile"):
            check.read(phone, lambda text: check_phone(text, self.territory.value))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class AddConsent:
    """Record that a person agreed to a use on a day, in these words; or that he refuses it (GDPR-1)."""

    party_id: int
    purpose: str
    given_on: date
    wording: str = ""
    is_refused: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("purpose")
        check.require("given_on")
        check.years()
        check.require("purpose", N_("Say what the consent is for."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCategory:
    """Add a category of members, or change the one of ``id``."""

    id: int | None = None
    version: int | None = None
    name: str
    position: int = 0
    is_voting: bool = True
    is_honorary: bool = False
    votes: int = 1

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name")
        check.require("name")
        check.between("votes", 0, 1000)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveOwnField:
    """Add a field to those of the members, or change the one of ``id``; a choice needs ``choices``."""

    id: int | None = None
    version: int | None = None
    name: str
    kind: ExtraKind = ExtraKind.TEXT
    choices: tuple[str, ...] = ()
    position: int = 0

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name")
        check.require("name")
        check.word("kind", ExtraKind)
        choices = tuple({fold(each): squeeze(each) for each in self.choices if each.strip()}.values())
        object.__setattr__(self, "choices", choices if self.kind is ExtraKind.CHOICE else ())
        if self.kind is ExtraKind.CHOICE and len(choices) < 2:
            check.refuse("choices", N_("Type at least two choices, each followed by Enter."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveList:
    """Save criteria under a name, or change the list of ``id``."""

    id: int | None = None
    version: int | None = None
    name: str
    criteria: tuple[Criterion, ...]

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name")
        check.require("name")
        if not self.criteria:
            check.refuse("criteria", N_("Add at least one criterion."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCollege:
    """Add a college of voters, or change the one of ``id``; ``weight``: its exact share (« 3/5 », « 60 % »; AG-28)."""

    id: int | None = None
    version: int | None = None
    name: str
    position: int = 0
    weight: str = ""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("name")
        check.require("name")
        check.read("weight", lambda text: str(exact_share(text)))
        check.finish()
