"""Find the files that mention people, and describe beforehand what their anonymisation would erase and keep."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_phone, format_short_date
from secretariat.core.progress import Progress
from secretariat.db.attachment_chunk_deduplication import assemble_blobs
from secretariat.db.attachments import attachment, load_attachment_content
from secretariat.db.journal_reading import Values, load_deleted_rows
from secretariat.db.model_base import Base, Record
from secretariat.db.personal_data import ErasurePolicy, LegalRetention, PersonalDataSpec
from secretariat.features.association.models import AssociationSignatory
from secretariat.features.closing.models import AccountantExport
from secretariat.features.ledger.bank_models import BankLine, BankStatement
from secretariat.features.ledger.models import Account, Invoice, Receivable, Transaction
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.queries import HTML_MEDIA_TYPE, TEXT_MEDIA_TYPE
from secretariat.features.mail.rules.message_states import IN_PROGRESS_STATES
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import NamedVote
from secretariat.features.members.models import ImportMapping, MemberPhoto
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    PersonalDataScan,
    contains_trace,
    find_row_label,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.rows import ErasurePlan
from secretariat.features.privacy.rules.data_rights import VOUCHER_YEARS, DataSubjectRight, years_after
from secretariat.features.privacy.rules.personal_traces import TraceKind
from secretariat.formats.text_extraction import FileText

TextExtractor = Callable[[bytes, str], FileText]
"""Callable returning the text of (content, file name)."""
_FILE_SPECS = tuple(spec for spec in PERSONAL_DATA_SPECS if spec.file is not None)
_MESSAGES_PER_STEP = 500  # bodies read between two updates of the progress
_IS_WHOLE = attachment.c.file_name != ""  # excludes the deduplicated chunks of sent messages


@dataclass(slots=True, kw_only=True)
class FileMentions:
    """Hold the files that mention the people, grouped by how erasure treats them.

    ``saved_emails`` are deleted. ``documents`` and ``enclosures`` (ids of message parts by title) are deleted on
    request. ``kept`` are retained by law; ``outdated`` are statements and accountant's files past their retention.
    ``messages`` were sent to others and are rewritten. ``unread`` are the titles of the files that could not be read
    in full, and showed no mention; they stay.
    """

    saved_emails: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    documents: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    kept: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    outdated: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    enclosures: dict[str, list[int]] = field(default_factory=dict)
    messages: set[int] = field(default_factory=set)
    removed: set[str] = field(default_factory=set)  # digests of attachments that are kept only for undo
    unread: list[str] = field(default_factory=list)


def find_file_mentions(scan: PersonalDataScan, extract_text: TextExtractor, progress: Progress) -> FileMentions:
    """Search stored files and sent messages for mentions of the scanned people, skipping their own files."""
    session = scan.session
    mentions = FileMentions()
    names = dict(session.execute(select(attachment.c.digest, attachment.c.file_name).where(_IS_WHOLE)).all())
    unread_digests: set[str] = set()

    @cache
    def mentions_people(digest: str) -> bool:
        progress.update(0, 0, _("Looking through the documents"))
        text, is_complete = extract_text(load_attachment_content(session, digest), names[digest])
        if not is_complete:
            unread_digests.add(digest)
        return contains_trace(scan.traces, [names[digest], text])

    files = [file for file in _iter_files_of_others(scan) if get_file_digest(*file) in names]
    # One stored file may serve twice, such as a votes file that is also an annex of the minutes.
    retained_digests = {get_file_digest(*file) for file in files if scan.is_file_retained(*file)}
    for spec, row in files:
        digest = get_file_digest(spec, row)
        if not mentions_people(digest):
            if digest in unread_digests:
                mentions.unread += _list_file_titles(session, [(spec, row)])
        elif digest in retained_digests:
            mentions.kept.append((spec, row))
        elif spec.kind in (AccountantExport, BankStatement):
            mentions.outdated.append((spec, row))
        elif is_saved_email(_get_file_name(row)):
            mentions.saved_emails.append((spec, row))
        else:
            mentions.documents.append((spec, row))
    own_digests = {get_file_digest(spec, row) for spec in _FILE_SPECS for row in scan.deleted_rows[spec.name].values()}
    # A portrait shows only its owner, so those of other members need no search and no warning.
    former_photos = {
        row["digest"] for row, _at in load_deleted_rows(session, get_data_spec(MemberPhoto).table).values()
    }
    for digest in sorted(names.keys() - load_digests_in_use(session) - own_digests - former_photos):
        if mentions_people(digest):
            mentions.removed.add(digest)
        elif digest in unread_digests:
            mentions.unread.append(" · ".join((names[digest], _("History"))))
    _search_sent_messages(scan, mentions, extract_text, progress)
    return mentions


def _iter_files_of_others(scan: PersonalDataScan) -> Iterator[tuple[PersonalDataSpec, Values]]:
    """Yield the rows whose file may mention the people without being theirs."""
    for spec in _FILE_SPECS:
        if spec.kind in (AssociationSignatory, MemberPhoto):  # somebody else's signature or face
            continue
        skipped = load_online_statements_with_files(scan) if spec.kind is BankStatement else scan.owners[spec.name]
        for row in scan.session.execute(select(spec.table).order_by(spec.table.c.id)).mappings().all():
            if row["id"] not in skipped and get_file_digest(spec, values := dict(row)):
                yield spec, values


def get_file_digest(spec: PersonalDataSpec, row: Values) -> str:
    """Return the digest of a row's file, or an empty string if it has none."""
    assert spec.file is not None
    return str(row.get(spec.file.key) or "")


def _list_file_titles(session: Session, files: Iterable[tuple[PersonalDataSpec, Values]]) -> list[str]:
    """Return the name and place of each file that is still stored."""
    titles = []
    for spec, row in files:
        if stored_name := session.scalar(select(attachment.c.file_name).filter_by(digest=get_file_digest(spec, row))):
            place = find_row_label(session, spec.table, row) or _(spec.title)
            titles.append(" · ".join(dict.fromkeys((_get_file_name(row) or stored_name, place))))
    return titles


def is_saved_email(name: str) -> bool:
    """Return whether a file name is that of a saved e-mail (.eml or .msg)."""
    return name.lower().endswith((".eml", ".msg"))


def load_digests_in_use(session: Session) -> set[str]:
    """Load the attachment digests referenced by any column whose name ends in ``digest``."""
    # An import remembers the digest of its source only to recognise it.
    tables = (table for table in Base.metadata.tables.values() if table is not ImportMapping.__table__)
    columns = (column for table in tables if "id" in table.c for column in table.columns)
    return {
        digest for column in columns if column.name.endswith("digest") for digest in session.scalars(select(column))
    }


def _get_file_name(row: Values) -> str:
    return str(row.get("file_name") or row.get("receipt_name") or row.get("name") or row.get("title") or "")


def _search_sent_messages(
    scan: PersonalDataScan, mentions: FileMentions, extract_text: TextExtractor, progress: Progress
) -> None:
    """Search the body of every message sent to others, and a sample of the attachments.

    The first and last attachments stand for a whole mailing; others are read only if their message mentions the people.
    """
    session = scan.session
    own_messages = scan.owners[Message.__tablename__]
    query = select(MessageFile.__table__, Message.mailing_id).join(Message, Message.id == MessageFile.message_id)
    parts = [row for row in session.execute(query.order_by(MessageFile.id)) if row.message_id not in own_messages]
    texts = [row for row in parts if not row.name and row.media_type == TEXT_MEDIA_TYPE]
    for start in range(0, len(texts), _MESSAGES_PER_STEP):
        progress.update(start, len(texts), _("Looking through what was sent"))
        batch = texts[start : start + _MESSAGES_PER_STEP]
        for part, content in zip(batch, _load_contents(session, [row.pieces for row in batch]), strict=True):
            mentions.messages |= {part.message_id} if contains_trace(scan.traces, content.decode()) else set()
    parts_by_slot = defaultdict(list)
    for part in (row for row in parts if row.name or row.media_type not in (TEXT_MEDIA_TYPE, HTML_MEDIA_TYPE)):
        parts_by_slot[part.mailing_id, part.position, part.media_type].append(part)
    mentioning_ids = mentions.messages | scan.mentions[Message.__tablename__].keys()
    unread_ids: set[int] = set()

    def mentions_people(part: Any) -> bool:
        progress.update(0, 0, _("Looking through what was sent"))
        content = next(_load_contents(session, [part.pieces]))
        text, is_complete = extract_text(content, part.name)
        if part.name and not is_complete:
            unread_ids.add(part.id)
        return contains_trace(scan.traces, [part.name, text])

    for (mailing_id, _position, _kind), slot_parts in parts_by_slot.items():
        is_all = mentions_people(slot_parts[0]) and mentions_people(slot_parts[-1])
        if ids := [
            row.id for row in slot_parts if is_all or (row.message_id in mentioning_ids and mentions_people(row))
        ]:
            title = _("Attachments of “{title}”", title=session.get_one(Mailing, mailing_id).title)
            mentions.enclosures.setdefault(title, []).extend(ids)
        elif slot_parts[0].id in unread_ids:
            mentions.unread.append(f"{slot_parts[0].name} · {session.get_one(Mailing, mailing_id).title}")


def _load_contents(session: Session, pieces: list[list[object]]) -> Iterator[bytes]:
    try:
        return iter(assemble_blobs(session, pieces, {}))
    except NotFoundError:  # a repaired database may lack some chunks
        return (
            (next(_load_contents(session, [part_pieces])) for part_pieces in pieces) if len(pieces) > 1 else iter([b""])
        )


_MAX_LISTED_NAMES = 4


def build_erasure_plan(scan: PersonalDataScan, file_mentions: FileMentions) -> ErasurePlan:
    """Build the erasure preview from the scanned rows and files."""
    erased: Counter[str] = Counter()
    mentions = len(file_mentions.messages) + len(file_mentions.saved_emails)
    for spec in PERSONAL_DATA_SPECS:
        loses_data = spec.delete_on_erasure or any(
            column.policy is not ErasurePolicy.STAYS for column in spec.column_specs.values()
        )
        own = [row for row in scan.rows[spec.name].values() if loses_data and not scan.is_retained_by_law(spec, row)]
        erased.update({_(spec.title): len(own)} if own and spec.title else {})
        mentions += sum(not scan.is_retained_by_law(spec, row) for row in scan.mentions[spec.name].values())
    kept_files = [*file_mentions.kept, *(file for file in iter_voucher_files(scan) if scan.is_file_retained(*file))]
    kept_titles = tuple(dict.fromkeys(_list_file_titles(scan.session, kept_files)))
    return ErasurePlan(
        people=tuple(scan.people),
        obstacles=tuple(iter_erasure_obstacles(scan)),
        erased=erased,
        mention_count=mentions,
        by_law=tuple(_describe_legal_retention(scan, kept_files)),
        shared=tuple(_describe_shared_traces(scan)),
        documents=(*_list_file_titles(scan.session, file_mentions.documents), *file_mentions.enclosures),
        kept_files=kept_titles,
        unread_files=tuple(title for title in file_mentions.unread if title not in kept_titles),
        firm_details=tuple(
            _("{field}: {value}", field=name, value=value if "@" in value else format_phone(value))
            for name, value in scan.firm_details
        ),
    )


def iter_erasure_obstacles(scan: PersonalDataScan) -> Iterator[str]:
    """Yield a message for each issue to resolve before the people can be anonymised."""
    names = {person.id: person.name for person in scan.people}
    reasons = (reason for person in scan.people for reason in filter(None, (person.obstacle, *person.other_obstacles)))
    yield from dict.fromkeys(_(message, **values) for message, values in reasons)
    for key in _find_owners(scan, Message, lambda row: row["state"] in IN_PROGRESS_STATES):
        yield _("An e-mail to {name} is waiting to be sent. Send it or cancel it first.", name=names[key])
    for key in _find_owners(
        scan, DataRequest, lambda row: row["kind"] is DataSubjectRight.ACCESS and not row["answered_on"]
    ):
        yield _("{name} asked for a copy of the data: send it first.", name=names[key])


def _find_owners(scan: PersonalDataScan, kind: type[Record], predicate: Callable[[Values], bool]) -> list[int]:
    name = get_data_spec(kind).name
    return sorted({scan.owners[name][id_] for id_, row in scan.rows[name].items() if predicate(row)})


def load_online_statements_with_files(scan: PersonalDataScan) -> dict[int, Values]:
    """Load the payment-site statements whose source file an earlier version stored.

    These files contain form answers, and no law requires keeping them.
    """
    query = (
        select(BankStatement.id)
        .join(Account)
        .where((Account.kind == AccountKind.ONLINE).label("is_online"), BankStatement.digest.is_not(None))
    )
    return load_rows_by_column(scan.session, get_data_spec(BankStatement).table, set(scan.session.scalars(query)))


def load_retained_invoice_copies(scan: PersonalDataScan) -> dict[int, Values]:
    """Load the invoices under legal retention that were sent to the people, by id of the message attachment."""
    spec = get_data_spec(Invoice)
    messages = scan.rows[Message.__tablename__]
    invoices = load_rows_by_column(scan.session, spec.table, {row["paper"] for row in messages.values()}, "number")
    retained = {row["number"]: row for row in invoices.values() if scan.is_retained_by_law(spec, row)}
    return {
        part_id: retained[number]
        for part_id, part in scan.rows[MessageFile.__tablename__].items()
        if part["name"] and (number := messages[part["message_id"]]["paper"]) in retained
    }


def iter_voucher_files(scan: PersonalDataScan) -> Iterator[tuple[PersonalDataSpec, Values]]:
    """Yield (spec, row) for their supporting documents, and the statements and exports that cover them."""
    session = scan.session
    lines = scan.get_affected_rows(get_data_spec(BankLine)).values()
    statement_ids = {row["statement_id"] for row in lines} - load_online_statements_with_files(scan).keys()
    statements = load_rows_by_column(session, get_data_spec(BankStatement).table, statement_ids)
    yield from ((get_data_spec(BankStatement), row) for row in statements.values() if row["digest"])
    for spec in (get_data_spec(Transaction), get_data_spec(Receivable)):
        yield from ((spec, row) for row in scan.rows[spec.name].values() if row["receipt_digest"])
    days = [row["booked_on"] for row in lines]
    for kind, day in ((Receivable, Receivable.called_on), (Transaction, Transaction.paid_on)):
        days += (row[day.key] for row in scan.rows[kind.__tablename__].values())
    for row in map(dict, session.execute(select(AccountantExport.__table__)).mappings().all()):
        if any(row["first_on"] <= day <= row["last_on"] for day in days):
            yield get_data_spec(AccountantExport), row


def _describe_legal_retention(
    scan: PersonalDataScan, kept_files: Iterable[tuple[PersonalDataSpec, Values]]
) -> Iterator[str]:
    if officers := [person.name for person in scan.people if person.is_officer]:
        yield _(
            "The names of former board members, with the dates of their mandate: {names}.",
            names=_format_short_list(officers),
        )
    retained = [
        (table_spec, row)
        for table_spec in PERSONAL_DATA_SPECS
        for row in scan.get_affected_rows(table_spec).values()
        if scan.is_retained_by_law(table_spec, row)
    ]
    retained += (file for file in kept_files if scan.is_file_retained(*file))
    # The copy of a company's invoice names the contact who received it, though the invoice's row does not.
    retained += ((get_data_spec(Invoice), invoice) for invoice in load_retained_invoice_copies(scan).values())
    meeting_ids = {
        scan.meeting_ids_by_row[table_spec.name][row["id"]]
        for table_spec, row in retained
        if table_spec.law is LegalRetention.MEETING
    }
    if meeting_ids:
        held = select(Meeting.title).where(Meeting.id.in_(meeting_ids)).order_by(Meeting.held_on.desc(), Meeting.id)
        yield ngettext(
            "The minutes, the attendance sheet and the pouvoirs of {count} meeting that was held: {titles}.",
            "The minutes, the attendance sheets and the pouvoirs of {count} meetings that were held: {titles}.",
            len(meeting_ids),
            titles=_format_short_list(list(scan.session.scalars(held))),
        )
    if any(table_spec.kind is NamedVote for table_spec, _row in retained):
        yield _("The votes cast by name at these meetings.")
    for spec in (table_spec for table_spec in PERSONAL_DATA_SPECS if table_spec.dated is not None):
        days = {row["id"]: row[spec.dated.key] for table_spec, row in retained if table_spec is spec and spec.dated}
        if days:
            until = format_short_date(years_after(max(days.values()), VOUCHER_YEARS))
            title = _("Supporting documents of transactions") if spec.kind is Transaction else _(spec.title)
            yield _("{title} ({count}): ten years, until {date}.", title=title, count=len(days), date=until)
    if any(table_spec.law is LegalRetention.STATUTES for table_spec, _row in retained):
        yield _("The statutes and the association’s details that mention this name.")


def _describe_shared_traces(scan: PersonalDataScan) -> Iterator[str]:
    if names := scan.traces.list_shared(TraceKind.NAME):
        yield _(
            "Another person is also named {names}. The name stays in texts that could be about that person.",
            names=_format_short_list(names),
        )
    if same_surname := [name for name in scan.traces.list_shared(TraceKind.POLITE) if name not in names]:
        yield _(
            "Other people share the family name of {names}. It stays in texts where it only follows “Mr” or “Ms”. "
            "Check the related notes and tasks.",
            names=_format_short_list(same_surname),
        )
    asked = {value for _name, value in scan.firm_details}
    if values := [value for value in scan.traces.list_shared(TraceKind.VALUE) if value not in asked]:
        yield _(
            "These details stay on the records of other people who use them: {values}.",
            values=_format_short_list(values),
        )


def _format_short_list(names: list[str] | tuple[str, ...]) -> str:
    more = len(names) - _MAX_LISTED_NAMES
    return format_list(
        [*names[:_MAX_LISTED_NAMES], ngettext("{count} other", "{count} others", more)] if more > 1 else names
    )
