"""Store the enrolment link and required papers, and move image rights to the consents."""

import json
import re
from datetime import date

import sqlalchemy as sa
from alembic import op

from secretariat.core.clock import read_system_date
from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, split_words
from secretariat.db.change_journal import unpack_row_values
from secretariat.db.migration_keeping import keep_item

revision = "0061"
down_revision = "0060"

_IMAGE_TITLE = re.compile(
    r"(autorisation (de |du )?)?droits? (a l |d |a )?images?"
    r"|(autorisation|accord|consentement) (de |d )?(image|photo)s?( (et )?videos?)?"
)
_IMAGE_YES = YES_WORDS | {"ok", "accepte", "accord", "autorise", "j accepte", "j autorise", "signe"}
_IMAGE_NO = NO_WORDS | {"refus", "refuse", "je refuse", "je n autorise pas", "non autorise"}


def upgrade() -> None:
    _add_enrolment_link()
    _add_required_papers()
    _add_undated_consents()
    _move_image_rights_to_consents(op.get_bind())


def _add_enrolment_link() -> None:
    op.add_column("association", sa.Column("enrolment_url", sa.String(), nullable=False, server_default=""))


def _add_required_papers() -> None:
    op.add_column("own_field", sa.Column("validity", sa.String(32), nullable=True))
    op.add_column("own_field", sa.Column("validity_years", sa.Integer(), nullable=True))
    op.add_column("own_field", sa.Column("audience", sa.String(32), nullable=True))


def _add_undated_consents() -> None:
    op.add_column("consent", sa.Column("is_undated", sa.Boolean(), nullable=False, server_default=sa.false()))


def _find_image_field(connection: sa.Connection) -> tuple[int, str] | None:
    """Return the id and name of the field that alone holds the general answer about image rights, or None."""
    fields = connection.execute(sa.text("SELECT id, name FROM own_field")).all()
    related = [field for field in fields if _IMAGE_TITLE.search(" ".join(split_words(field.name)))]
    # A second field, such as « Droit à l'image retiré le », may restrict the first.
    if len(related) != 1:
        return None

    field_id, name = related[0]
    return (field_id, name) if _IMAGE_TITLE.fullmatch(" ".join(split_words(name))) else None


def _move_image_rights_to_consents(connection: sa.Connection) -> None:
    """Replace the custom field « Droit à l'image » by consents, unless none of its values is an answer."""
    field = _find_image_field(connection)
    if field is None:
        return

    field_id, name = field
    records = connection.execute(sa.text("SELECT id, extra, notes FROM party ORDER BY id")).all()
    records = [record for record in records if name in json.loads(record.extra)]
    if records and all(_read_image_answer(json.loads(record.extra)[name]) is None for record in records):
        return

    for party_id, stored, notes in records:
        extra = json.loads(stored)
        value = extra.pop(name)
        if value not in (None, "") and not _store_image_answer(connection, party_id, name, value):
            text = {True: "Oui", False: "Non"}.get(value, value)
            notes = f"{notes}\n{name}\u00a0: {text}".strip()
        connection.execute(
            sa.text("UPDATE party SET extra = :extra, notes = :notes WHERE id = :id"),
            {"extra": json.dumps(extra, ensure_ascii=False, sort_keys=True), "notes": notes, "id": party_id},
        )

    _keep_choices(connection, field_id, name)
    connection.execute(sa.text("DELETE FROM own_field WHERE id = :id"), {"id": field_id})
    _redirect_image_criteria(connection, name)
    _forbid_replay_of_field(connection, name)


def _keep_choices(connection: sa.Connection, field_id: int, name: str) -> None:
    """Keep the answers that a field offered, unless they only say yes or no."""
    stored = connection.execute(sa.text("SELECT choices FROM own_field WHERE id = :id"), {"id": field_id}).scalar_one()
    choices = json.loads(stored)
    if any(_read_image_answer(choice) is None for choice in choices):
        keep_item("Adhérents", f"Choix proposés par le champ «\u00a0{name}\u00a0»", "\n".join(choices))


def _read_image_answer(value: object) -> bool | date | None:
    """Return a yes or a no, the past day on which a consent was signed, or None for anything else."""
    text = " ".join(split_words(str(value)))
    if text in _IMAGE_YES | _IMAGE_NO:
        return text in _IMAGE_YES

    try:
        day = date.fromisoformat(str(value))
    except ValueError:
        return None
    return day if day <= read_system_date() else None


def _store_image_answer(connection: sa.Connection, party_id: int, name: str, value: object) -> bool:
    """Store a field's value as a consent. Return False if it is unclear or contradicts one; a refusal then wins."""
    answer = _read_image_answer(value)
    if answer is None:
        return False

    consent = sa.Table("consent", sa.MetaData(), autoload_with=connection, resolve_fks=False)
    is_hers = (consent.c.party_id == party_id) & (consent.c.purpose == "image")
    withdrawals = connection.scalars(sa.select(consent.c.withdrawn_on).where(is_hers)).all()
    today = read_system_date()
    if withdrawals:
        if not answer:
            connection.execute(
                consent.update().where(is_hers, consent.c.withdrawn_on.is_(None)).values(withdrawn_on=today)
            )
        if (
            isinstance(answer, date)
            and answer not in connection.scalars(sa.select(consent.c.given_on).where(is_hers)).all()
        ):
            return False  # no consent holds that date
        return (None in withdrawals) == bool(answer)

    connection.execute(
        consent.insert().values(
            version=1,
            party_id=party_id,
            purpose="image",
            wording=f"Repris du champ {name}",
            is_undated=not isinstance(answer, date),
            given_on=answer if isinstance(answer, date) else today,
            withdrawn_on=None if answer else today,
        )
    )
    return True


def _redirect_image_criteria(connection: sa.Connection, name: str) -> None:
    """Make the saved lists that tested a field test the consent."""
    for list_id, stored in connection.execute(sa.text("SELECT id, criteria FROM saved_list")).all():
        criteria = json.loads(stored)
        for criterion in criteria:
            if criterion[0] != f"extra.{name}":
                continue
            criterion[0] = "image_rights"
            if (answer := _read_image_answer(criterion[-1])) is not None:
                test = "is_not" if criterion[1] in ("is_not", "lacks") else "is"
                criterion[1:] = [test, "yes" if answer else "no"]

        connection.execute(
            sa.text("UPDATE saved_list SET criteria = :criteria WHERE id = :id"),
            {"criteria": json.dumps(criteria, ensure_ascii=False), "id": list_id},
        )


def _forbid_replay_of_field(connection: sa.Connection, name: str) -> None:
    """Refuse to undo or redo the actions that wrote a field: they would bring it back beside the consent."""
    changes = sa.text(
        "SELECT entry.id, entry.undoes, change.before, change.after FROM journal_change AS change"
        " JOIN journal_entry AS entry ON entry.id = change.entry_id"
        " WHERE change.table_name IN ('party', 'saved_list', 'own_field')"
    )
    for entry_id, undone_id, before, after in connection.execute(changes).all():
        values = json.dumps([unpack_row_values(before), unpack_row_values(after)], ensure_ascii=False, default=str)
        if name in values:
            connection.execute(
                sa.text("UPDATE journal_entry SET is_undoable = :no WHERE id = :id"),
                {"no": False, "id": undone_id or entry_id},
            )
