"""Name the files that rows refer to, and load the vouchers that concern given people."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.db.attachments import attachment
from secretariat.db.journal_reading import Values
from secretariat.db.model_base import Base
from secretariat.db.personal_data import PersonalDataSpec
from secretariat.features.closing.models import AccountantExport
from secretariat.features.ledger.bank_models import BankLine, BankStatement
from secretariat.features.ledger.models import Account, Invoice, Receivable, Transaction
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.features.mail.models import Message, MessageFile
from secretariat.features.members.models import ImportMapping
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PersonalDataScan,
    find_row_label,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.queries.text_pictures import load_picture_places

TableRow = tuple[PersonalDataSpec, Values]
"""The declaration of a table, and one of its rows."""


def get_file_digest(spec: PersonalDataSpec, row: Values) -> str:
    """Return the digest of a row's file, or an empty string if it has none."""
    assert spec.file is not None
    return str(row.get(spec.file.key) or "")


def get_row_file_name(spec: PersonalDataSpec, row: Values) -> str:
    """Return the name that a row gives to its file, or an empty string."""
    return next((str(row[column.key]) for column in spec.file_named_by if row.get(column.key)), "")


def list_file_titles(session: Session, files: Iterable[TableRow]) -> list[str]:
    """Return the name and place of each file that is still stored."""
    titles = []
    for spec, row in files:
        stored_name = session.scalar(select(attachment.c.file_name).filter_by(digest=get_file_digest(spec, row)))
        if not stored_name:
            continue

        name = get_row_file_name(spec, row) or stored_name
        place = find_row_label(session, spec.table, row) or _(spec.title)
        titles.append(name if name == place else f"{name} · {place}")
    return titles


def is_saved_email(name: str) -> bool:
    """Return whether a file name is that of a saved e-mail (.eml or .msg)."""
    return name.lower().endswith((".eml", ".msg"))


def load_digests_in_use(session: Session) -> set[str]:
    """Load the attachment digests referenced by any column whose name ends in ``digest``, or shown by a text."""
    digests = set(load_picture_places(session))
    for table in Base.metadata.tables.values():
        # An import remembers the digest of its source only to recognise it.
        if table is ImportMapping.__table__ or "id" not in table.c:
            continue
        for column in table.columns:
            if column.name.endswith("digest"):
                digests.update(session.scalars(select(column)))
    return digests


def load_online_statements_with_files(scan: PersonalDataScan) -> dict[int, Values]:
    """Load the payment-site statements whose source file was stored, because it was read as a bank's.

    These files may contain form answers, and no law requires keeping them.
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
    retained_by_number = {row["number"]: row for row in invoices.values() if scan.is_retained_by_law(spec, row)}

    copies = {}
    for part_id, part in scan.rows[MessageFile.__tablename__].items():
        if not part["name"]:  # the body of the message
            continue
        number = messages[part["message_id"]]["paper"]
        if number in retained_by_number:
            copies[part_id] = retained_by_number[number]
    return copies


def iter_voucher_files(scan: PersonalDataScan) -> Iterator[TableRow]:
    """Yield the people's supporting documents, and the statements and accountant's exports that cover them."""
    statement_spec = get_data_spec(BankStatement)
    bank_lines = scan.get_affected_rows(get_data_spec(BankLine)).values()
    statement_ids = {row["statement_id"] for row in bank_lines} - load_online_statements_with_files(scan).keys()
    statements = load_rows_by_column(scan.session, statement_spec.table, statement_ids)
    yield from ((statement_spec, row) for row in statements.values() if row["digest"])

    for spec in (get_data_spec(Transaction), get_data_spec(Receivable)):
        yield from ((spec, row) for row in scan.rows[spec.name].values() if row["receipt_digest"])

    days = [row["booked_on"] for row in bank_lines]
    days += [row["called_on"] for row in scan.rows[Receivable.__tablename__].values()]
    days += [row["paid_on"] for row in scan.rows[Transaction.__tablename__].values()]
    for export in scan.session.execute(select(AccountantExport.__table__)).mappings().all():
        if any(export["first_on"] <= day <= export["last_on"] for day in days):
            yield get_data_spec(AccountantExport), dict(export)
