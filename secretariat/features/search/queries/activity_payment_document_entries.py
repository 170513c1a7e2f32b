"""Load search entries for events, notes, tasks, payments, mailings and stored documents."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime
from functools import cache, partial
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_long_date, format_money, join_details
from secretariat.core.routes import (
    AllTasksRoute,
    EventRoute,
    MailingRoute,
    MeetingRoute,
    MemberJournalRoute,
    MemberRoute,
    NewsletterRoute,
    PaymentRoute,
    Route,
    StatutesRoute,
)
from secretariat.db.attachments import attachment_text
from secretariat.features.association.models import StatuteText
from secretariat.features.association.queries import load_time_zone
from secretariat.features.dues.models import Payment
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.dues.text import PAYMENT_METHOD_LABELS
from secretariat.features.events.models import CustomEventKind, Event, Registration
from secretariat.features.events.queries.registration_balances import load_registration_balances
from secretariat.features.events.rows.registration_balances import group_ticket_payments
from secretariat.features.mail.models import Mailing
from secretariat.features.meetings.minute_book.models import SignedDocument
from secretariat.features.meetings.minute_book.rules import SealKind
from secretariat.features.meetings.models import Annex, MeetingDocument
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries import select_current_memberships
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.newsletter.models import Tender
from secretariat.features.search.queries.meeting_and_minutes_entries import load_searched_meetings
from secretariat.features.search.rows import SearchEntry, SearchEntrySource, StoredFilePage
from secretariat.features.search.rules import SearchGroup
from secretariat.features.tasks.models import Note, PartyFile, Task


def iter_event_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each event, with its venue and description."""
    query = select(
        Event.id,
        Event.title,
        Event.starts_at,
        Event.time_zone,
        Event.place,
        Event.city,
        Event.host,
        Event.description,
        Event.kind,
        CustomEventKind.name,
    )
    rows = session.execute(query.outerjoin(CustomEventKind, CustomEventKind.id == Event.kind_id))
    for id_, title, starts_at, zone, venue, city, host, description, kind, custom_kind in rows:
        day = starts_at.astimezone(ZoneInfo(zone)).date()
        detail = join_details(format_long_date(day), venue)
        yield SearchEntry(
            SearchGroup.OCCASIONS,
            EventRoute(id_),
            SearchEntrySource(title, detail),
            title,
            description,
            detail,
            day,
            facts=join_details(venue, city, host, custom_kind),
            about=join_details(_("Event"), _(kind.label)),
        )


def _build_note_entry(
    route: Route, owner: str, category: str, text: str, day: date | None = None, author: str = ""
) -> SearchEntry:
    source = SearchEntrySource(
        owner or category, join_details(category if owner else "", format_long_date(day) if day else "", author)
    )
    detail = join_details(owner, author or category)
    return SearchEntry(
        SearchGroup.NOTES,
        route,
        source,
        text=text.strip(),
        detail=detail,
        day=day,
        about=f"{owner} {category} {author}",
    )


def iter_note_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield search entries for notes, tasks, members' remarks and custom fields, and registration notes."""
    zone = ZoneInfo(load_time_zone(session))
    notes_query = select(Note.id, Note.party_id, Party.name, Note.kind, Note.at, Note.author, Note.subject, Note.text)
    for id_, party_id, name, kind, at, author, subject, text in session.execute(
        notes_query.join(Party, Party.id == Note.party_id)
    ):
        route = MemberJournalRoute(party_id, note_id=id_)
        yield _build_note_entry(route, name, _(kind.label), f"{subject}\n{text}", at.astimezone(zone).date(), author)
    tasks = select(Task.party_id, Party.name, Task.text, Task.progress, Task.due_on, Task.done_at).outerjoin(Party)
    for owner_id, name, text, progress, due_on, done_at in session.execute(tasks):
        category = _("Task done") if done_at else _("To do")
        yield _build_note_entry(
            MemberRoute(owner_id) if owner_id else AllTasksRoute(),
            name or "",
            category,
            f"{text}\n{progress}".strip(),
            due_on,
        )
    records_query = select(Party.id, Party.name, Party.notes, Party.extra).where(
        (Party.notes != "") | (Party.extra != {}), Party.id.in_(select_current_memberships(Membership.party_id))
    )
    for party_id, name, text, extra in session.execute(records_query):
        fields = (
            _("{name}: {value}", name=get_extra_title(key), value=format_extra_value(value))
            for key, value in extra.items()
        )
        yield _build_note_entry(MemberRoute(party_id), name, _("On the record"), "\n".join((text, *fields)))
    remarks = select(Event.id, Event.title, Event.starts_at, Registration.name, Registration.note, Registration.id)
    for id_, title, at, name, text, registration_id in session.execute(
        remarks.join(Event, Event.id == Registration.event_id).where(Registration.note != "")
    ):
        yield _build_note_entry(
            EventRoute(id_, registration_id), title, _("Registration"), text, at.astimezone(zone).date(), name
        )


def iter_payment_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry per payment, found by amount or number; the payer's name only narrows results."""
    query = select(
        Payment.id,
        Party.name,
        Payment.payer,
        Payment.number,
        Payment.paid_on,
        Payment.amount,
        Payment.method,
        Payment.cheque_number,
        Payment.reference,
        Payment.note,
        Payment.cancelled_on,
    ).outerjoin(Party, Party.id == Payment.party_id)
    format_amount, category = cache(partial(format_money, currency=load_currency(session))), _("Payment")
    rows, method_labels = session.execute(query), {method: _(label) for method, label in PAYMENT_METHOD_LABELS.items()}
    for id_, name, payer, number, day, amount, method, cheque, reference, note, cancelled_on in rows:
        method_text = f"{method_labels[method]} {cheque}".strip()
        detail = join_details(name or payer, method_text, _("cancelled") if cancelled_on else "")
        route, source = PaymentRoute(id_), SearchEntrySource(name or payer, join_details(category, number))
        yield SearchEntry(
            SearchGroup.PAYMENTS,
            route,
            source,
            format_amount(amount),
            join_details(reference, note),
            detail,
            day,
            codes=(number, cheque) if cheque else (number,),
            about=f"{category} {detail}",
        )


def iter_ticket_payment_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each payment or refund of event tickets."""
    format_amount, category = cache(partial(format_money, currency=load_currency(session))), _("Payment")
    for paid, tickets in group_ticket_payments(load_registration_balances(session)):
        first, names = tickets[0], ", ".join(ticket.name for ticket in tickets)
        payer, amount = first.organisation_name or names, format_amount(abs(paid.amount))
        detail = join_details(payer, _(PAYMENT_METHOD_LABELS[paid.method]), first.title)
        yield SearchEntry(
            SearchGroup.PAYMENTS,
            EventRoute(first.event_id),
            SearchEntrySource(payer, join_details(first.title, names)),
            amount if paid.amount > 0 else _("{amount} refunded", amount=amount),
            detail=detail,
            day=paid.on,
            about=f"{category} {detail} {names}",
        )


def iter_mailing_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield search entries for the titles of mailings and of the newsletter's calls for tenders."""
    category = _("Calls for tenders")
    for title, until in session.execute(select(Tender.title, Tender.answer_by)):
        yield SearchEntry(
            SearchGroup.DOCUMENTS,
            NewsletterRoute(),
            SearchEntrySource(category),
            text=title,
            detail=category,
            day=until,
            about=category,
        )
    zone, category = ZoneInfo(load_time_zone(session)), _("Mailings")
    for id_, title, at in session.execute(select(Mailing.id, Mailing.title, Mailing.created_at)):
        day = at.astimezone(zone).date()
        yield SearchEntry(
            SearchGroup.DOCUMENTS,
            MailingRoute(id_),
            SearchEntrySource(category, format_long_date(day)),
            text=title,
            detail=category,
            day=day,
        )


def iter_stored_files(session: Session) -> Iterator[tuple[StoredFilePage, str, Route, str, date]]:
    """Yield (file, title, route to its owner, owner's name, date) for each document stored by users."""
    meetings, zone = load_searched_meetings(session), ZoneInfo(load_time_zone(session))
    for kind in (MeetingDocument, Annex):
        query = select(kind.meeting_id, kind.title, kind.file_name, kind.digest).where(kind.digest.is_not(None))
        for meeting_id, title, name, digest in session.execute(query):
            meeting = meetings[meeting_id]
            yield StoredFilePage(digest or "", name), title, MeetingRoute(meeting_id), meeting.source.title, meeting.day
    errata = select(SignedDocument.meeting_id, SignedDocument.pdf_digest, SignedDocument.signed_on)
    for meeting_id, digest, day in session.execute(errata.where(SignedDocument.kind == SealKind.ERRATUM)):
        title = _("Erratum of {date}", date=format_date(day))
        yield (
            StoredFilePage(digest, f"{title}.pdf"),
            title,
            MeetingRoute(meeting_id),
            meetings[meeting_id].source.title,
            day,
        )
    party_files = select(PartyFile, Party.name).join(Party, Party.id == PartyFile.party_id)
    for file, owner in session.execute(party_files):
        route = MemberJournalRoute(file.party_id, file_id=file.id)
        yield StoredFilePage(file.digest, file.name), file.name, route, owner, file.added_at.astimezone(zone).date()
    statutes = select(StatuteText.digest, StatuteText.file_name, StatuteText.effective_on)
    for digest, name, day in session.execute(statutes):
        yield StoredFilePage(digest, name), _("Statutes"), StatutesRoute(), name, day


def load_extracted_texts(session: Session) -> dict[str, list[str]]:
    """Load the page texts already extracted from documents, by digest."""
    return dict(session.execute(select(attachment_text.c.digest, attachment_text.c.pages)).all())


def iter_document_entries(session: Session, texts: Mapping[str, Sequence[str]]) -> Iterator[SearchEntry]:
    """Yield a search entry for each document's title, and for each of its pages in ``texts`` (by digest)."""
    for file, title, route, owner, day in iter_stored_files(session):
        pages = texts.get(file.digest)
        is_unreadable = pages is not None and not any(pages)
        unreadable_note = _("text cannot be read (picture)") if pages else _("text cannot be read")
        source = SearchEntrySource(title, join_details(owner, format_long_date(day)))
        yield SearchEntry(
            SearchGroup.DOCUMENTS,
            route,
            source,
            title,
            detail=join_details(owner, unreadable_note if is_unreadable else ""),
            day=day,
            facts=file.name,
            about=owner,
            after=pages[0] if pages else "",
            file=file,
        )
        for number, text in enumerate(pages or (), 1):
            page = _("page {number}", number=number) if len(pages or ()) > 1 else ""
            if text:
                yield SearchEntry(
                    SearchGroup.DOCUMENTS,
                    route,
                    source,
                    text=text,
                    detail=join_details(title, page),
                    day=day,
                    about=f"{title} {owner}",
                    heading=page,
                    file=file._replace(page=number),
                )
