"""Build the name badges of an event's participants."""

from __future__ import annotations

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.signed_qr_codes import build_badge_code
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.events.documents import last_name_sort_key
from secretariat.features.events.pdf.name_badges import Badge, EventBadges
from secretariat.features.events.rows import EventDetail, RegistrationRow
from secretariat.features.events.rules import OCCUPYING_STATES
from secretariat.features.members.membership_card_pdf import CardIssuer
from secretariat.features.members.rules.name_parsing import split_full_name


def list_badge_holders(detail: EventDetail) -> list[RegistrationRow]:
    """Return the expected and present participants of an event, sorted by family name."""
    return sorted((row for row in detail.registrations if row.state in OCCUPYING_STATES), key=last_name_sort_key)


def build_badges(
    association: AssociationDetail, logo: bytes | None, detail: EventDetail, *, only: int | None = None, blank: int = 0
) -> EventBadges:
    """Build the badges of an event, or of the registration id ``only``, plus ``blank`` empty badges."""
    named = (_build_badge(association.card_key, row) for row in list_badge_holders(detail) if only in (None, row.id))
    return EventBadges(
        issuer=copy_fields(CardIssuer, association, logo=logo),
        title=detail.row.title,
        day=format_date(detail.row.starts_on),
        badges=(*named, *(Badge(),) * blank),
    )


def _build_badge(key: str, row: RegistrationRow) -> Badge:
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
        token=build_badge_code(key, row.event_id, str(row.id)),
    )
