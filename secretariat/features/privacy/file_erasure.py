"""Delete the removable rows and the files of anonymised people, and erase their names from other files."""

from __future__ import annotations

from sqlalchemy import delete, select, update

from secretariat.db.attachment_chunk_deduplication import (
    BlobPacker,
    assemble_blobs,
    delete_unused_blob_pieces,
    store_blob_pieces,
)
from secretariat.db.attachments import attachment
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.journal_reading import Values
from secretariat.db.personal_data import PersonalDataSpec
from secretariat.features.closing.models import AccountantExport
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.ledger.models import Transaction
from secretariat.features.mail.models import MessageFile
from secretariat.features.mail.queries.contents import is_body
from secretariat.features.meetings.models.voting import OnlineVote
from secretariat.features.privacy.queries.files_mentioning_people import FileMentions
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.queries.stored_files import (
    get_file_digest,
    iter_voucher_files,
    load_digests_in_use,
    load_online_statements_with_files,
    load_retained_invoice_copies,
)
from secretariat.features.privacy.queries.text_pictures import load_sent_pictures
from secretariat.features.privacy.row_anonymizer import RowAnonymizer


def remove_rows_and_files(eraser: RowAnonymizer, affected_files: FileMentions, *, with_documents: bool) -> None:
    """Delete the anonymised people's removable rows and files, and clean the files naming them.

    Other parties' saved e-mails that name them are deleted too; other documents only ``with_documents``.
    """
    scan = eraser.scan
    session = eraser.unit.session
    deleted_if_unused = set(affected_files.removed)  # these two sets hold file digests
    deleted_anyway = set()
    for row in load_online_statements_with_files(scan).values():
        deleted_anyway.add(_detach_file(eraser, get_data_spec(BankStatement), row))
    _anonymize_message_bodies(eraser, affected_files)

    documents = list(affected_files.saved_emails)
    if with_documents:
        documents += affected_files.documents
    for spec, row in documents:
        digest = _detach_file(eraser, spec, row)
        if spec.kind is OnlineVote:  # a vote import still refers to its deleted file
            deleted_anyway.add(digest)
        else:
            deleted_if_unused.add(digest)

    for spec, row in (*iter_voucher_files(scan), *affected_files.outdated):
        if scan.is_file_retained(spec, row):
            continue
        digest = _detach_file(eraser, spec, row)
        if spec.kind is Transaction:  # another transaction may have the same receipt
            deleted_if_unused.add(digest)
        else:
            deleted_anyway.add(digest)
    deleted_anyway -= {get_file_digest(spec, row) for spec, row in affected_files.kept}

    deleted_if_unused |= _remove_owned_rows(eraser)
    if with_documents:
        eraser.remove(get_data_spec(MessageFile), [id_ for ids in affected_files.enclosures.values() for id_ in ids])

    if affected_files.pictures:
        deleted_if_unused |= affected_files.pictures - load_sent_pictures(session).keys()

    for chunk in chunk_ids((deleted_if_unused - load_digests_in_use(session)) | deleted_anyway):
        session.execute(delete(attachment).where(attachment.c.digest.in_(chunk)))
    delete_unused_blob_pieces(session, session.scalars(select(MessageFile.pieces)))
    _anonymize_file_names(eraser)


def _remove_owned_rows(eraser: RowAnonymizer) -> set[str]:
    """Delete the people's rows that are declared ``delete_on_erasure``; return the digests of all their files."""
    scan = eraser.scan
    invoice_copy_ids = set(load_retained_invoice_copies(scan))
    digests = set()
    for spec in reversed(PERSONAL_DATA_SPECS):
        owned_rows = scan.rows[spec.name]
        if spec.file is not None:
            digests |= {get_file_digest(spec, row) for row in (owned_rows | scan.deleted_rows[spec.name]).values()}
        if spec.delete_on_erasure:
            ids = set(owned_rows)
            if spec.kind is MessageFile:
                ids -= invoice_copy_ids
            eraser.remove(spec, ids)
    return digests


def _detach_file(eraser: RowAnonymizer, spec: PersonalDataSpec, row: Values) -> str:
    """Clear a row's file, or delete the row if it requires one; return the file's digest."""
    assert spec.file is not None
    name = spec.file.key
    if spec.table.c[name].nullable:
        current_row = load_rows_by_column(eraser.unit.session, spec.table, [row["id"]])[row["id"]]
        eraser.write(spec, current_row, {name: None})
    elif spec.kind not in (AccountantExport, OnlineVote):  # the accounts and the votes need these rows
        eraser.remove(spec, [row["id"]])
    return str(row[name])


def _anonymize_message_bodies(eraser: RowAnonymizer, affected_files: FileMentions) -> None:
    """Replace the people's names by their pseudonyms in messages sent to others."""
    session = eraser.unit.session
    spec = get_data_spec(MessageFile)
    packer = BlobPacker()
    for row in load_rows_by_column(session, spec.table, affected_files.messages, "message_id").values():
        if not is_body(row["name"], row["media_type"]):
            continue

        (content,) = assemble_blobs(session, [row["pieces"]], {})
        text = eraser.scan.traces.redact(content.decode(), eraser.pseudonyms)
        pieces, new_pieces = packer.pack(text.encode(), similarity_key=row["media_type"])
        store_blob_pieces(session, new_pieces)
        eraser.write(spec, row, {"pieces": pieces})


def _anonymize_file_names(eraser: RowAnonymizer) -> None:
    """Remove the people's names from the names of the remaining files."""
    session = eraser.unit.session
    traces = eraser.scan.traces
    named = select(attachment.c.digest, attachment.c.file_name).where(attachment.c.file_name != "")
    for digest, name in session.execute(named).all():
        new_name = traces.redact(name, eraser.pseudonyms) or digest
        if new_name != name:
            session.execute(update(attachment).where(attachment.c.digest == digest).values(file_name=new_name))
