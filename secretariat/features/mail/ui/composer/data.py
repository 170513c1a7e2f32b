"""Load the correspondence for each route that opens the composer."""

from __future__ import annotations

from datetime import datetime

from secretariat.application import Application
from secretariat.core.routes import MemberRoute, Route
from secretariat.core.structs import Struct
from secretariat.features.association.routes import IdentitySettingsRoute
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.common_message import exclude_unsubscribed
from secretariat.features.mail.composer_hookspecs import RECIPIENT_GROUPS, RecipientGroup
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.routes import ComposerRoute, WriteToMembersRoute
from secretariat.features.mail.templates import get_letter_template
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin
from secretariat.features.mail.ui.composer.base_page import list_accounts_without_password
from secretariat.features.mail.ui.composer.recipients import ComposerRecipient, build_composer_recipients
from secretariat.features.members.rows import PayerRow


def find_merge_field_route(field: MergeField, text: Correspondence, party_id: int) -> Route:
    """Return the route to the screen that edits a merge field's value."""
    if field.origin is MergeFieldOrigin.ASSOCIATION:
        return IdentitySettingsRoute()
    return get_letter_template(text.kind).find_field_route(field, text, party_id) or MemberRoute(party_id)


def is_single_recipient_route(route: Route | None) -> bool:
    """Return whether the route writes to one member, so that no recipient list is needed."""
    return isinstance(route, WriteToMembersRoute) and len(route.party_ids) == 1


def can_add_recipients(route: Route | None) -> bool:
    """Return whether the user may add recipients to those of the route."""
    return type(route) in (ComposerRoute, WriteToMembersRoute)


class ComposerData(Struct, frozen=True):
    """Hold all the data that the composer shows for a correspondence.

    ``members`` and ``groups`` can be added; ``changed`` is the author and time of the template's last change.
    """

    text: Correspondence
    readers: dict[int, ComposerRecipient]
    association: AssociationDetail
    members: tuple[PayerRow, ...]
    groups: tuple[RecipientGroup, ...]
    accounts_without_password: tuple[MailAccount, ...]
    withdrawn_ids: frozenset[int]
    changed: tuple[str, datetime] | None

    @classmethod
    def load(cls, app: Application, text: Correspondence, *, with_groups: bool = False) -> ComposerData:
        """Load the composer's data for a correspondence, rerouting bounced addresses."""
        text = text.without_bounced_addresses(app.outbox.bounced_addresses())
        text = exclude_unsubscribed(text, app.outbox.unsubscribed_ids())
        readers = build_composer_recipients(text.addressees)
        withdrawn_ids = app.outbox.withdrawn_mailing_ids()
        changed = app.association.template_last_change(text.kind)
        return cls(
            text=text,
            readers=readers,
            association=app.association.detail(),
            members=app.members.picker_rows(),
            groups=tuple(group for load in RECIPIENT_GROUPS.all() if with_groups for group in load(app)),
            accounts_without_password=list_accounts_without_password(app),
            withdrawn_ids=withdrawn_ids,
            changed=changed,
        )
