"""Load the correspondence for each route that opens the composer."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from secretariat.application import Application
from secretariat.core.routes import (
    ChartersRoute,
    ComposerRoute,
    EditTemplateRoute,
    EventRoute,
    IdentitySettingsRoute,
    MeetingRoute,
    MemberDuesRoute,
    MemberRoute,
    NotifyOpinionsRoute,
    PressRoute,
    RequestHeadcountsRoute,
    RequestProjectNewsRoute,
    RequestSignaturesRoute,
    Route,
    SendConvocationRoute,
    SendDuesCallRoute,
    SendDuesCertificatesRoute,
    SendDuesCorrectionsRoute,
    SendFormalNoticeRoute,
    SendInvoicesRoute,
    SendMinutesRoute,
    SendPressReleaseRoute,
    SendReceiptsRoute,
    SendRemindersRoute,
    SendSignatureCertificatesRoute,
    WriteToMembersRoute,
    WriteToParticipantsRoute,
)
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.charters.documents import CharterLetters
from secretariat.features.dues.rows import PayerRow
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.template_samples import build_template_sample
from secretariat.features.mail.text.template_engine import MergeField, MergeFieldOrigin
from secretariat.features.mail.ui.composer.recipient_selection import ComposerRecipient, build_composer_recipients
from secretariat.features.press.text import RELEASE

CorrespondenceLoader = Callable[[Application, Mapping[int, str]], Correspondence]
"""Load a correspondence, given the manually added members as {party id: contact name}."""


def build_correspondence_loader(route: ComposerRoute) -> CorrespondenceLoader:
    """Return the function that loads the text and recipients for a composer route."""
    match route:
        case EditTemplateRoute(name, is_copy):
            return lambda app, _added: build_template_sample(app, name, is_copy=is_copy)
        case SendConvocationRoute(meeting_id, is_erratum):
            return lambda app, _added: app.meetings.convocation_letters(meeting_id, is_erratum=is_erratum)
        case SendMinutesRoute(meeting_id):
            return lambda app, _added: app.minute_book.build_minutes_letters(meeting_id)
        case SendDuesCallRoute(year):
            return lambda app, _added: app.dues_letters.prepare_calls(year)
        case RequestHeadcountsRoute():
            return lambda app, _added: app.dues_letters.prepare_headcount_requests()
        case SendDuesCorrectionsRoute():
            return lambda app, _added: app.dues_letters.prepare_corrections()
        case SendFormalNoticeRoute(party_ids):
            return lambda app, _added: app.dues_letters.prepare_formal_notices(party_ids)
        case SendRemindersRoute(party_ids):
            return lambda app, _added: app.dues_letters.prepare_reminders(party_ids)
        case SendReceiptsRoute(payment_ids):
            return lambda app, _added: app.dues_letters.prepare_receipts(payment_ids)
        case SendInvoicesRoute(invoice_ids):
            return lambda app, _added: app.dues_letters.prepare_invoices(invoice_ids)
        case SendDuesCertificatesRoute(year, party_ids):
            return lambda app, _added: app.dues_letters.prepare_certificates(year, party_ids)
        case NotifyOpinionsRoute(meeting_id, project_id):
            return lambda app, _added: app.projects.build_notifications(meeting_id, project_id)
        case RequestProjectNewsRoute(project_id):
            return lambda app, _added: app.projects.build_news_requests(project_id)
        case WriteToParticipantsRoute(event_id, kind, only):
            return lambda app, _added: app.event_letters.prepare_mailing(event_id, kind, only)
        case SendSignatureCertificatesRoute(pledge_id, only):
            return lambda app, _added: app.charter_documents.build_certificates(pledge_id, only)
        case RequestSignaturesRoute(pledge_id, only):
            return lambda app, _added: app.charter_documents.build_requests(pledge_id, only)
        case SendPressReleaseRoute(release_id):
            return lambda app, _added: app.press_documents.build_letters(release_id)
        case WriteToMembersRoute(party_ids, kind, _draft, key):
            return lambda app, added: _with_enclosure_selected(
                app.member_letters.build_letters((*party_ids, *added), kind, added), key
            )
    return lambda app, added: app.member_letters.build_letters(added, people=added)


def _with_enclosure_selected(text: Correspondence, key: str) -> Correspondence:
    ticked = tuple(
        replace(enclosure, is_selected=True) if enclosure.key == key else enclosure for enclosure in text.enclosures
    )
    return replace(text, enclosures=ticked) if key else text


def find_merge_field_route(field: MergeField, text: Correspondence, party_id: int) -> Route:
    """Return the route to the screen that edits a merge field's value; for a guest, the event."""
    about = text.about_id or 0
    if field.origin is MergeFieldOrigin.ASSOCIATION:
        return IdentitySettingsRoute()
    if field.origin is MergeFieldOrigin.MEETING:
        return MeetingRoute(about)
    if isinstance(text, CharterLetters) and (field.origin is MergeFieldOrigin.PLEDGE or party_id < 0):
        return ChartersRoute(text.detail.charter.id, party_id)
    if field.origin is MergeFieldOrigin.PLEDGE:
        return ChartersRoute()
    if text.template is RELEASE:
        return PressRoute("" if field.origin is MergeFieldOrigin.PRESS else "contacts")
    if field.origin is MergeFieldOrigin.EVENT or party_id < 0:
        return EventRoute(about)
    return MemberDuesRoute(party_id) if field.origin is MergeFieldOrigin.DUES else MemberRoute(party_id)


def get_preselected_party_ids(route: Route | None) -> tuple[int, ...]:
    """Return the ids of the recipients that a route preselects; empty means all."""
    return route.party_ids if isinstance(route, SendConvocationRoute) else ()


def is_single_recipient_route(route: Route | None) -> bool:
    """Return whether the route writes to one member, so that no recipient list is needed."""
    return isinstance(route, WriteToMembersRoute) and len(route.party_ids) == 1


def can_add_recipients(route: Route | None) -> bool:
    """Return whether the user may add recipients to those of the route."""
    return type(route) in (ComposerRoute, WriteToMembersRoute)


@dataclass(frozen=True, slots=True)
class ComposerData:
    """Hold all the data that the composer shows for a correspondence.

    ``members`` are those who can be added; ``changed`` is the author and time of the template's last change.
    """

    text: Correspondence
    readers: dict[int, ComposerRecipient]
    association: AssociationDetail
    members: tuple[PayerRow, ...]
    accounts_without_password: tuple[MailAccount, ...]
    withdrawn_ids: frozenset[int]
    changed: tuple[str, datetime] | None

    @classmethod
    def load(cls, app: Application, text: Correspondence) -> ComposerData:
        """Load the composer's data for a correspondence, rerouting bounced addresses."""
        text = text.without_bounced_addresses(app.outbox.bounced_addresses())
        readers, withdrawn_ids = build_composer_recipients(text.addressees), app.outbox.withdrawn_mailing_ids()
        changed = app.association.template_last_change(text.kind)
        return cls(
            text,
            readers,
            app.association.detail(),
            app.dues.payers(),
            list_accounts_without_password(app),
            withdrawn_ids,
            changed,
        )


def list_accounts_without_password(app: Application) -> tuple[MailAccount, ...]:
    """Return the mail accounts whose password still has to be entered."""
    return tuple(account for account in app.accounts() if not account.has_password)
