"""Find the files that mention people, and describe beforehand what their anonymisation would erase and keep."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_phone, format_short_date
from secretariat.core.progress import Progress
from secretariat.db.attachment_chunk_deduplication import assemble_blobs
from secretariat.db.attachments import attachment, load_attachment_content
from secretariat.db.journal_reading import CHUNK_SIZE, Values
from secretariat.db.model_base import Base, Record
from secretariat.db.personal_data import ErasurePolicy, LegalRetention, PersonalDataSpec
from secretariat.features.closing.models import AccountantExport
from secretariat.features.ledger.bank_models import BankLine, BankStatement
from secretariat.features.ledger.models import Account, Receivable, Transaction
from secretariat.features.ledger.rules import AccountKind
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.queries import HTML_MEDIA_TYPE, TEXT_MEDIA_TYPE
from secretariat.features.mail.rules import IN_PROGRESS_STATES
from secretariat.features.meetings.models import Meeting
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
from secretariat.features.privacy.rules import VOUCHER_YEARS, DataSubjectRight, years_after
from secretariat.features.privacy.rules.pii_matching_and_redaction import TraceKind

TextExtractor = Callable[[bytes, str], str]
"""Callable returning the text of (content, file name); empty if it cannot be read."""
_IS_WHOLE = attachment.c.file_name != ""  # excludes the deduplicated chunks of sent messages


@dataclass(slots=True, kw_only=True)
class FileMentions:
    """Hold the files that mention the people, grouped by how erasure treats them.

    ``saved_emails`` are deleted. ``documents`` and ``enclosures`` (ids of message parts by title) are deleted on
    request. ``kept`` are retained by law; ``outdated`` are accountant's files past their retention. ``messages`` were
    sent to others and are rewritten.
    """

    saved_emails: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    documents: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    kept: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    outdated: list[tuple[PersonalDataSpec, Values]] = field(default_factory=list)
    enclosures: dict[str, list[int]] = field(default_factory=dict)
    messages: set[int] = field(default_factory=set)
    removed: set[str] = field(default_factory=set)  # digests of attachments that are kept only for undo

    def list_optional_titles(self, session: Session) -> tuple[str, ...]:
        """Return the titles of the documents that are deleted only on request."""
        document_titles = (
            " · ".join(dict.fromkeys((_get_file_name(row), find_row_label(session, spec.table, row) or _(spec.title))))
            for spec, row in self.documents
        )
        return (*document_titles, *self.enclosures)


def find_file_mentions(scan: PersonalDataScan, extract_text: TextExtractor, progress: Progress) -> FileMentions:
    """Search stored files and sent messages for mentions of the scanned people.

    Skips their own files, and bank statements, whose lines already show whom they name.
    """
    session, mentions = scan.session, FileMentions()
    names = dict(session.execute(select(attachment.c.digest, attachment.c.file_name).where(_IS_WHOLE)).all())

    def mentions_people(digest: str | None) -> bool:
        progress.update(0, 0, _("Looking through the documents"))
        return digest in names and contains_trace(
            scan.traces, extract_text(load_attachment_content(session, str(digest)), names[digest])
        )

    for spec in (
        candidate
        for candidate in PERSONAL_DATA_SPECS
        if candidate.file is not None and candidate.kind is not BankStatement
    ):
        for row in map(dict, session.execute(select(spec.table)).mappings().all()):
            if row["id"] not in scan.owners[spec.name] and spec.file and mentions_people(row[spec.file.key]):
                group = mentions.saved_emails if is_saved_email(_get_file_name(row)) else mentions.documents
                group = mentions.outdated if spec.kind is AccountantExport else group
                (mentions.kept if scan.is_file_retained(spec, row) else group).append((spec, row))
    mentions.removed = {digest for digest in names.keys() - load_digests_in_use(session) if mentions_people(digest)}
    _search_sent_messages(scan, mentions, extract_text, progress)
    return mentions


def is_saved_email(name: str) -> bool:
    """Return whether a file name is that of a saved e-mail (.eml or .msg)."""
    return name.lower().endswith((".eml", ".msg"))


def load_digests_in_use(session: Session) -> set[str]:
    """Load the attachment digests referenced by any column whose name ends in ``digest``."""
    columns = (column for table in Base.metadata.tables.values() if "id" in table.c for column in table.columns)
    return {
        digest for column in columns if column.name.endswith("digest") for digest in session.scalars(select(column))
    }


def _get_file_name(row: Values) -> str:
    return str(row.get("file_name") or row.get("receipt_name") or row.get("name") or row.get("title"))


def _search_sent_messages(
    scan: PersonalDataScan, mentions: FileMentions, extract_text: TextExtractor, progress: Progress
) -> None:
    """Search the body of every message sent to others, and a sample of the attachments.

    The first and last attachments stand for a whole mailing; others are read only if their message mentions the people.
    """
    session, own_messages = scan.session, scan.owners[Message.__tablename__]
    query = select(MessageFile.__table__, Message.mailing_id).join(Message, Message.id == MessageFile.message_id)
    parts = [row for row in session.execute(query.order_by(MessageFile.id)) if row.message_id not in own_messages]
    texts = [row for row in parts if not row.name and row.media_type == TEXT_MEDIA_TYPE]
    for start in range(0, len(texts), CHUNK_SIZE):
        progress.update(start, len(texts), _("Looking through what was sent"))
        batch = texts[start : start + CHUNK_SIZE]
        for part, content in zip(batch, _load_contents(session, [row.pieces for row in batch]), strict=True):
            mentions.messages |= {part.message_id} if contains_trace(scan.traces, content.decode()) else set()
    parts_by_slot = defaultdict(list)
    for part in (row for row in parts if row.name or row.media_type not in (TEXT_MEDIA_TYPE, HTML_MEDIA_TYPE)):
        parts_by_slot[part.mailing_id, part.position, part.media_type].append(part)
    mentioning_ids = mentions.messages | scan.mentions[Message.__tablename__].keys()

    def mentions_people(part: Any) -> bool:
        progress.update(0, 0, _("Looking through what was sent"))
        return contains_trace(
            scan.traces, [part.name, extract_text(next(_load_contents(session, [part.pieces])), part.name)]
        )

    for (mailing_id, _position, _kind), slot_parts in parts_by_slot.items():
        is_all = mentions_people(slot_parts[0]) and mentions_people(slot_parts[-1])
        if ids := [
            row.id for row in slot_parts if is_all or (row.message_id in mentioning_ids and mentions_people(row))
        ]:
            title = _("Attachments of “{title}”", title=session.get_one(Mailing, mailing_id).title)
            mentions.enclosures.setdefault(title, []).extend(ids)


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
    return ErasurePlan(
        people=tuple(scan.people),
        obstacles=tuple(iter_erasure_obstacles(scan)),
        erased=erased,
        mention_count=mentions,
        by_law=tuple(_describe_legal_retention(scan, file_mentions)),
        shared=tuple(_describe_shared_traces(scan)),
        documents=file_mentions.list_optional_titles(scan.session),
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


def _describe_legal_retention(scan: PersonalDataScan, file_mentions: FileMentions) -> Iterator[str]:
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
    retained += (
        *file_mentions.kept,
        *(voucher for voucher in iter_voucher_files(scan) if scan.is_file_retained(*voucher)),
    )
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
