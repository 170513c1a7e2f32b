"""From the people of an event to their badges."""

from __future__ import annotations

from secretariat.association.rows import AssociationSheet
from secretariat.association.rules.codes import badge_code
from secretariat.base.fields import made_from
from secretariat.base.formats import date_text
from secretariat.base.i18n import _, pgettext
from secretariat.documents.badges import Badge, Badges
from secretariat.documents.membership_card import CardIssuer
from secretariat.events.printing import family_first
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.events.rules import TAKES_A_PLACE
from secretariat.members.rules.names import split_full_name


def wearers(sheet: EventSheet) -> list[RegistrationRow]:
    """Who gets a badge: everybody who has a place, in order of family names, as they are laid out on a table."""
    return sorted((row for row in sheet.registrations if row.state in TAKES_A_PLACE), key=family_first)


def badges(
    association: AssociationSheet, logo: bytes | None, sheet: EventSheet, *, only: int | None = None, blank: int = 0
) -> Badges:
    """The badges of an event, or ``only`` that of one registration, then ``blank`` ones to fill in at the door."""
    named = (_badge(association.card_key, row) for row in wearers(sheet) if only in (None, row.id))
    return Badges(
        issuer=made_from(CardIssuer, association, logo=logo),
        title=sheet.row.title,
        day=date_text(sheet.row.starts_on),
        badges=(*named, *(Badge(),) * blank),
    )


def _badge(key: str, row: RegistrationRow) -> Badge:
    name = split_full_name(row.name)
    is_organisation = row.person_id is None and row.organisation_id is not None and not row.organisation_name
    is_split = bool(name.first_name) and not is_organisation
    member = pgettext("she", "Member") if row.is_feminine else _("Member")
    guest = pgettext("she", "Guest") if row.is_feminine else _("Guest")
    return Badge(
        first_name=name.first_name if is_split else row.name,
        last_name=name.last_name if is_split else "",
        organisation=row.organisation_name,
        role=member if row.member_number else guest,
        is_member=bool(row.member_number),
        token=badge_code(key, row.event_id, str(row.id)),
    )
