"""What is read for each place that opens the desk."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from secretariat.application import Application
from secretariat.application.specimens import specimen
from secretariat.association.rows import AssociationSheet
from secretariat.directory.places import (
    Acknowledging,
    AskingHeadcounts,
    AskingNews,
    AskingSignatures,
    CallingDues,
    Certifying,
    CertifyingSignatures,
    Convening,
    DuesOf,
    GivingNotice,
    Identity,
    Invoicing,
    NotifyingOpinions,
    OneEvent,
    OneMeeting,
    OneMember,
    Place,
    Pledges,
    Press,
    Reminding,
    Rewording,
    SendingMinutes,
    SendingRelease,
    TellingCorrections,
    Writing,
    WritingToGuests,
    WritingToMembers,
)
from secretariat.dues.rows import PayerRow
from secretariat.mailing.accounts import Account
from secretariat.mailing.phrases.wordings import MergeField, Origin
from secretariat.mailing.printing import Correspondence
from secretariat.pledges.printing import PledgeLetters
from secretariat.press.phrases import RELEASE
from secretariat.ui.mailing.desk_readers import Reader, readers_of

Read = Callable[[Application, Mapping[int, str]], Correspondence]
"""Makes the text; beside the readers that the place names it is given those who were added by name."""


def reading(place: Writing) -> Read:
    """Who makes the text, and of what."""
    match place:
        case Rewording(name, is_copy):
            return lambda app, _added: specimen(app, name, is_copy=is_copy)
        case Convening(meeting_id, is_erratum):
            return lambda app, _added: app.meetings.convocation_letters(meeting_id, is_erratum=is_erratum)
        case SendingMinutes(meeting_id):
            return lambda app, _added: app.register.minutes_letters(meeting_id)
        case CallingDues(year):
            return lambda app, _added: app.dues_letters.calls(year)
        case AskingHeadcounts():
            return lambda app, _added: app.dues_letters.headcount_requests()
        case TellingCorrections():
            return lambda app, _added: app.dues_letters.corrections()
        case GivingNotice(party_ids):
            return lambda app, _added: app.dues_letters.notices(party_ids)
        case Reminding(party_ids):
            return lambda app, _added: app.dues_letters.reminders(party_ids)
        case Acknowledging(payment_ids):
            return lambda app, _added: app.dues_letters.receipts(payment_ids)
        case Invoicing(invoice_ids):
            return lambda app, _added: app.dues_letters.invoices(invoice_ids)
        case Certifying(year, party_ids):
            return lambda app, _added: app.dues_letters.certificates(year, party_ids)
        case NotifyingOpinions(meeting_id, project_id):
            return lambda app, _added: app.projects.notifications(meeting_id, project_id)
        case AskingNews(project_id):
            return lambda app, _added: app.projects.news_requests(project_id)
        case WritingToGuests(event_id, kind, only):
            return lambda app, _added: app.event_letters.about(event_id, kind, only)
        case CertifyingSignatures(pledge_id, only):
            return lambda app, _added: app.pledge_papers.certificates(pledge_id, only)
        case AskingSignatures(pledge_id, only):
            return lambda app, _added: app.pledge_papers.requests(pledge_id, only)
        case SendingRelease(release_id):
            return lambda app, _added: app.press_papers.letters(release_id)
        case WritingToMembers(party_ids, kind, _draft, key):
            return lambda app, added: _enclosing(app.member_letters.to((*party_ids, *added), kind, added), key)
    return lambda app, added: app.member_letters.to(added, people=added)


def _enclosing(text: Correspondence, key: str) -> Correspondence:
    ticked = tuple(replace(each, is_on=True) if each.key == key else each for each in text.enclosures)
    return replace(text, enclosures=ticked) if key else text


def place_of(field: MergeField, text: Correspondence, party_id: int) -> Place:
    """Where the value that a field has for a reader is changed; what is known of a guest stands with his event."""
    about = text.about_id or 0
    if field.origin is Origin.ASSOCIATION:
        return Identity()
    if field.origin is Origin.MEETING:
        return OneMeeting(about)
    if isinstance(text, PledgeLetters) and (field.origin is Origin.PLEDGE or party_id < 0):
        return Pledges(text.sheet.pledge.id, party_id)
    if field.origin is Origin.PLEDGE:
        return Pledges()
    if text.wording is RELEASE:
        return Press("" if field.origin is Origin.PRESS else "contacts")
    if field.origin is Origin.EVENT or party_id < 0:
        return OneEvent(about)
    return DuesOf(party_id) if field.origin is Origin.DUES else OneMember(party_id)


def only(place: Place | None) -> tuple[int, ...]:
    """Those of all readers who are meant; without any, everybody."""
    return place.party_ids if isinstance(place, Convening) else ()


def is_for_one(place: Place | None) -> bool:
    """Whether one writes to one person, who needs no list."""
    return isinstance(place, WritingToMembers) and len(place.party_ids) == 1


def may_add(place: Place | None) -> bool:
    """Whether others than those whom the place names can be written to."""
    return type(place) in (Writing, WritingToMembers)


@dataclass(frozen=True, slots=True)
class Opened:
    """All that the desk shows of a text: who may read it, whose it is, who else could be written to, the accounts whose
    password is still to be typed, and who last changed the model."""

    text: Correspondence
    readers: dict[int, Reader]
    association: AssociationSheet
    members: tuple[PayerRow, ...]
    untyped: tuple[Account, ...]
    held_back: frozenset[int]
    changed: tuple[str, datetime] | None

    @classmethod
    def of(cls, app: Application, text: Correspondence) -> Opened:
        """Read beside a text what stands around it."""
        text = text.avoiding(app.outbox.refused_addresses())
        readers, held_back = readers_of(text.addressees), app.outbox.held_back()
        changed = app.association.wording_changed(text.kind)
        return cls(text, readers, app.association.sheet(), app.dues.payers(), untyped(app), held_back, changed)


def untyped(app: Application) -> tuple[Account, ...]:
    """The accounts whose password is still to be typed."""
    return tuple(account for account in app.accounts() if not account.has_password)
