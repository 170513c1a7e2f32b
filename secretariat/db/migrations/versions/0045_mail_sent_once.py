"""Store what is needed to send each message once, to the right person."""

import re

import sqlalchemy as sa
from alembic import op

from secretariat.db.change_journal import unpack_row_values
from secretariat.db.migration_keeping import format_fields, keep_item

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    _mark_parent_copies()
    _add_message_seat()
    _clear_emails_of_former_contacts()


def _mark_parent_copies() -> None:
    op.add_column("message", sa.Column("is_parent_copy", sa.Boolean(), nullable=False, server_default=sa.false()))


def _clear_emails_of_former_contacts() -> None:
    """Take off an organisation's record the e-mail address that an import copied from a contact who has left."""
    general = re.compile(
        "accueil|admin|administration|bonjour|bureau|commercial|communication|compta|comptabilite|contact|direction"
        "|facturation|factures?|hello|infos?|mairie|presidence|presidente?|rh|secretariat"
    )
    execute = op.get_bind().execute
    emails = {id_: email.lower() for id_, email in execute(sa.text("SELECT id, email FROM party"))}
    contacts = "SELECT organisation_id, person_id, email FROM contact WHERE until IS"
    current = execute(sa.text(f"{contacts} NULL")).all()
    in_use = {(firm_id, email.lower() or emails[person_id]) for firm_id, person_id, email in current}
    former = [tuple(row) for row in execute(sa.text(f"{contacts} NOT NULL"))]
    # A contact removed on the day of the import is only in the journal. One whose addition was undone never left.
    deleted = (
        "SELECT c.before FROM journal_change c JOIN journal_entry e ON e.id = c.entry_id"
        " WHERE c.table_name = 'contact' AND c.operation = 'delete' AND e.kind != 'undo' AND e.undone_by IS NULL"
    )
    for packed in execute(sa.text(deleted)).scalars().all():
        if packed and (row := unpack_row_values(bytes(packed))):
            former.append((row.get("organisation_id"), row.get("person_id"), row.get("email") or ""))
    for firm_id, person_id, work_email in former:
        email = emails.get(firm_id)
        if not email or email not in (work_email.lower(), emails.get(person_id)) or (firm_id, email) in in_use:
            continue
        if not any(map(general.fullmatch, re.split(r"[\W_]", email.partition("@")[0]))):
            _move_email_to_list(firm_id, person_id)
            emails[firm_id] = ""


def _move_email_to_list(firm_id: int, person_id: int | None) -> None:
    connection = op.get_bind()
    ids = {"firm_id": firm_id, "person_id": person_id}
    if connection.scalar(sa.text("SELECT 1 FROM erasure WHERE party_id = :person_id"), ids) is None:
        email = connection.scalar(sa.text("SELECT email FROM party WHERE id = :firm_id"), ids)
        text = format_fields(("E-mail retiré de la fiche, car son titulaire est parti", email))
        # The item goes with the person's record, if she still has one.
        has_record = connection.scalar(sa.text("SELECT 1 FROM party WHERE id = :person_id"), ids)
        owner_id, other_id = (person_id, firm_id) if has_record else (firm_id, None)
        keep_item("Adhérents", "E-mail d’un ancien contact", text, party_id=owner_id, person_id=other_id)
    connection.execute(sa.text("UPDATE party SET email = '' WHERE id = :firm_id"), ids)


def _add_message_seat() -> None:
    op.add_column("message", sa.Column("seat", sa.String(), nullable=False, server_default=""))
    op.execute(
        "UPDATE message SET seat = (SELECT seat FROM mailing WHERE mailing.id = message.mailing_id)"
        " WHERE state IN ('waiting', 'later')"
    )
