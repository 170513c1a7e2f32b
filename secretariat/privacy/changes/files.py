"""The files of people who become anonymous, and the copies of what was sent."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import delete, select, update

from secretariat.bank.records import BankStatement
from secretariat.books.records import Handover
from secretariat.dues.records import Invoice
from secretariat.mailing.records import Message, MessageFile
from secretariat.privacy.changes.tables import Eraser
from secretariat.privacy.reads.declared import HOLDINGS, holding_of
from secretariat.privacy.reads.finding import rows_of
from secretariat.privacy.reads.gone import Values, chunks
from secretariat.privacy.reads.holdings import Holding
from secretariat.privacy.reads.papers import Papers, digests_in_use
from secretariat.privacy.reads.plans import files_of_sites, vouchers
from secretariat.store.attachments import attachment
from secretariat.store.pieces import Packer, forget_pieces, joined, keep_pieces


def remove_rows_and_files(eraser: Eraser, papers: Papers, *, with_documents: bool) -> None:
    """Their rows that go, with their files; of the others' files saved e-mails, and the rest ``with_documents``."""
    found, session = eraser.found, eraser.unit.session
    digests = set(papers.removed)
    outdated = {_detach(eraser, holding_of(BankStatement), row) for row in files_of_sites(found).values()}
    _rewrite_texts(eraser, papers)
    for holding, row in (*papers.letters, *(papers.documents if with_documents else ())):
        digests.add(_detach(eraser, holding, row))
    for holding, row in (*vouchers(found), *papers.outdated):
        if not found.is_kept(holding, row):
            outdated.add(_detach(eraser, holding, row))
    invoices = set(_copies_of_invoices(eraser))
    for holding in reversed(HOLDINGS):
        own = found.rows[holding.name]
        if holding.file is not None:
            digests |= {row[holding.file.key] for row in (own | found.gone[holding.name]).values()}
        if holding.goes:
            eraser.remove(holding, own.keys() - (invoices if holding.kind is MessageFile else set()))
    if with_documents:
        eraser.remove(holding_of(MessageFile), [id_ for ids in papers.enclosures.values() for id_ in ids])
    for some in chunks((digests - digests_in_use(session) | outdated) - {None}):
        session.execute(delete(attachment).where(attachment.c.digest.in_(some)))
    forget_pieces(session, session.scalars(select(MessageFile.pieces)))
    _rename(eraser)


def _detach(eraser: Eraser, holding: Holding, row: Values) -> str:
    """Take its file from a row, or remove the row that is nothing without; the digest."""
    assert holding.file is not None
    name = holding.file.key
    if holding.table.c[name].nullable:
        eraser.write(holding, rows_of(eraser.unit.session, holding.table, [row["id"]])[row["id"]], {name: None})
    elif holding.kind is not Handover:
        eraser.remove(holding, [row["id"]])
    return str(row[name])


def _copies_of_invoices(eraser: Eraser) -> Iterator[int]:
    """The parts of their messages that are invoices which the law keeps."""
    found, holding = eraser.found, holding_of(Invoice)
    messages = found.rows[Message.__tablename__]
    invoices = rows_of(found.session, holding.table, {row["paper"] for row in messages.values()}, "number")
    kept = {row["number"] for row in invoices.values() if found.is_kept(holding, row)}
    for part_id, part in found.rows[MessageFile.__tablename__].items():
        if part["name"] and messages[part["message_id"]]["paper"] in kept:
            yield part_id


def _rewrite_texts(eraser: Eraser, papers: Papers) -> None:
    """What was written to others, and named them, now names who they have become."""
    session, holding, packer = eraser.unit.session, holding_of(MessageFile), Packer()
    for row in rows_of(session, holding.table, papers.messages, "message_id").values():
        if not row["name"]:
            (content,) = joined(session, [row["pieces"]], {})
            text = eraser.found.traces.replaced(content.decode(), eraser.called)
            pieces, fresh = packer.pack(text.encode(), like=row["media_type"])
            keep_pieces(session, fresh)
            eraser.write(holding, row, {"pieces": pieces})


def _rename(eraser: Eraser) -> None:
    """A file that stays has no name of theirs."""
    session, traces = eraser.unit.session, eraser.found.traces
    named = select(attachment.c.digest, attachment.c.file_name).where(attachment.c.file_name != "")
    for digest, name in session.execute(named).all():
        if (other := traces.replaced(name, eraser.called) or digest) != name:
            session.execute(update(attachment).where(attachment.c.digest == digest).values(file_name=other))
