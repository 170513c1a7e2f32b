"""Delete or rewrite the files and stored mail of people being anonymised."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import delete, select, update

from secretariat.db.attachment_chunk_deduplication import (
    BlobPacker,
    assemble_blobs,
    delete_unused_blob_pieces,
    store_blob_pieces,
)
from secretariat.db.attachments import attachment
from secretariat.db.journal_reading import Values, chunk_ids
from secretariat.db.personal_data import PersonalDataSpec
from secretariat.features.accounting.models import AccountantExport, BankStatement
from secretariat.features.dues.models import Invoice
from secretariat.features.mail.models import Message, MessageFile
from secretariat.features.privacy.mutations.anonymize_rows import RowAnonymizer
from secretariat.features.privacy.queries.erasure_plan import iter_voucher_files, load_online_statements_with_files
from secretariat.features.privacy.queries.files_mentioning_people import FileMentions, load_digests_in_use
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    get_data_spec,
    load_rows_by_column,
)


def remove_rows_and_files(eraser: RowAnonymizer, affected_files: FileMentions, *, with_documents: bool) -> None:
    """Delete the anonymised people's removable rows and files, and clean the files naming them.

    Other parties' saved e-mails that name them are deleted too; other documents only ``with_documents``.
    """
    scan, session = eraser.scan, eraser.unit.session
    digests = set(affected_files.removed)
    outdated = {
        _detach_file(eraser, get_data_spec(BankStatement), row)
        for row in load_online_statements_with_files(scan).values()
    }
    _anonymize_message_bodies(eraser, affected_files)
    for spec, row in (*affected_files.saved_emails, *(affected_files.documents if with_documents else ())):
        digests.add(_detach_file(eraser, spec, row))
    for spec, row in (*iter_voucher_files(scan), *affected_files.outdated):
        if not scan.is_retained_by_law(spec, row):
            outdated.add(_detach_file(eraser, spec, row))
    invoices = set(_iter_retained_invoice_parts(eraser))
    for spec in reversed(PERSONAL_DATA_SPECS):
        own = scan.rows[spec.name]
        if spec.file is not None:
            digests |= {row[spec.file.key] for row in (own | scan.deleted_rows[spec.name]).values()}
        if spec.delete_on_erasure:
            eraser.remove(spec, own.keys() - (invoices if spec.kind is MessageFile else set()))
    if with_documents:
        eraser.remove(get_data_spec(MessageFile), [id_ for ids in affected_files.enclosures.values() for id_ in ids])
    for chunk in chunk_ids((digests - load_digests_in_use(session) | outdated) - {None}):
        session.execute(delete(attachment).where(attachment.c.digest.in_(chunk)))
    delete_unused_blob_pieces(session, session.scalars(select(MessageFile.pieces)))
    _anonymize_file_names(eraser)


def _detach_file(eraser: RowAnonymizer, spec: PersonalDataSpec, row: Values) -> str:
    """Clear a row's file, or delete the row if it requires one; return the file's digest."""
    assert spec.file is not None
    name = spec.file.key
    if spec.table.c[name].nullable:
        eraser.write(spec, load_rows_by_column(eraser.unit.session, spec.table, [row["id"]])[row["id"]], {name: None})
    elif spec.kind is not AccountantExport:
        eraser.remove(spec, [row["id"]])
    return str(row[name])


def _iter_retained_invoice_parts(eraser: RowAnonymizer) -> Iterator[int]:
    """Yield the ids of message attachments that are invoices under legal retention."""
    scan, spec = eraser.scan, get_data_spec(Invoice)
    messages = scan.rows[Message.__tablename__]
    invoices = load_rows_by_column(scan.session, spec.table, {row["paper"] for row in messages.values()}, "number")
    retained_numbers = {row["number"] for row in invoices.values() if scan.is_retained_by_law(spec, row)}
    for part_id, part in scan.rows[MessageFile.__tablename__].items():
        if part["name"] and messages[part["message_id"]]["paper"] in retained_numbers:
            yield part_id


def _anonymize_message_bodies(eraser: RowAnonymizer, affected_files: FileMentions) -> None:
    """Replace the people's names by their pseudonyms in messages sent to others."""
    session, spec, packer = eraser.unit.session, get_data_spec(MessageFile), BlobPacker()
    for row in load_rows_by_column(session, spec.table, affected_files.messages, "message_id").values():
        if not row["name"]:
            (content,) = assemble_blobs(session, [row["pieces"]], {})
            text = eraser.scan.traces.redact(content.decode(), eraser.pseudonyms)
            pieces, fresh = packer.pack(text.encode(), similarity_key=row["media_type"])
            store_blob_pieces(session, fresh)
            eraser.write(spec, row, {"pieces": pieces})


def _anonymize_file_names(eraser: RowAnonymizer) -> None:
    """Remove the people's names from the names of the remaining files."""
    session, traces = eraser.unit.session, eraser.scan.traces
    named = select(attachment.c.digest, attachment.c.file_name).where(attachment.c.file_name != "")
    for digest, name in session.execute(named).all():
        if (new_name := traces.redact(name, eraser.pseudonyms) or digest) != name:
            session.execute(update(attachment).where(attachment.c.digest == digest).values(file_name=new_name))
