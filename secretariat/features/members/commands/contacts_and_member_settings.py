"""Define the commands for contacts, consents, categories, custom fields, colleges and saved lists."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.core.field_copying_and_validation import FieldValidator, with_optional_fields
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import check_email, check_phone
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.features.association.rules import Territory
from secretariat.features.members.commands.contact_inputs_and_validation import NewContact, validate_contact
from secretariat.features.members.rules import parse_exact_share
from secretariat.features.members.rules.extra_fields import ExtraKind
from secretariat.features.members.rules.filter_criteria import Criterion


@dataclass(frozen=True, slots=True, kw_only=True)
class AddContact:
    """Add a person as a contact of an organisation."""

    organisation_id: int
    contact: NewContact
    territory: Territory = Territory.METROPOLE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        object.__setattr__(self, "contact", validate_contact(check, "", self.contact, self.territory))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
@with_optional_fields(NewContact, exclude=("person_id", "since"))
class EditContact:
    """Change a contact and its person. ``roles`` replaces the roles from ``roles_since`` (default: today)."""

    contact_id: int
    version: int | None = None
    territory: Territory = Territory.METROPOLE
    roles_since: date | None = None

    if TYPE_CHECKING:

        def __init__(self, **values: Any) -> None: ...
        def __getattr__(self, name: str) -> Any: ...

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("last_name", N_("A person needs a family name."))
        check.parse("email", check_email)
        for phone in ("phone", "mobile"):
            check.parse(phone, lambda text: check_phone(text, self.territory.value))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class AddConsent:
    """Record a person's consent to a purpose, with its date and text, or an opt-out (GDPR-1)."""

    party_id: int
    purpose: str
    given_on: date
    wording: str = ""
    is_refused: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("purpose")
        check.require("given_on")
        check.check_years()
        check.require("purpose", N_("Say what the consent is for."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCategory:
    """Add a member category, or change the one with this ``id``."""

    id: int | None = None
    version: int | None = None
    name: str
    position: int = 0
    is_voting: bool = True
    is_honorary: bool = False
    votes: int = 1

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        check.check_range("votes", 0, 1000)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCustomField:
    """Add a custom member field, or change the one with this ``id``. A choice field needs ``choices``."""

    id: int | None = None
    version: int | None = None
    name: str
    kind: ExtraKind = ExtraKind.TEXT
    choices: tuple[str, ...] = ()
    position: int = 0

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        check.parse_choice("kind", ExtraKind)
        choices = tuple(
            {normalize(choice): collapse_spaces(choice) for choice in self.choices if choice.strip()}.values()
        )
        object.__setattr__(self, "choices", choices if self.kind is ExtraKind.CHOICE else ())
        if self.kind is ExtraKind.CHOICE and len(choices) < 2:
            check.add_error("choices", N_("Type at least two choices, each followed by Enter."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveList:
    """Save member filter criteria under a name, or change the saved list with this ``id``."""

    id: int | None = None
    version: int | None = None
    name: str
    criteria: tuple[Criterion, ...]

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        if not self.criteria:
            check.add_error("criteria", N_("Add at least one criterion."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCollege:
    """Add a college of voters, or change the one with this ``id``.

    ``weight`` is its exact share, e.g. « 3/5 » or « 60 % » (AG-28).
    """

    id: int | None = None
    version: int | None = None
    name: str
    position: int = 0
    weight: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        check.parse("weight", lambda text: str(parse_exact_share(text)))
        check.finish()
