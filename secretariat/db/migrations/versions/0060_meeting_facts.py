"""Store each fact of a meeting once, so that its papers agree."""

import json
import re

import sqlalchemy as sa
from alembic import op

from secretariat.core.text_normalization import build_firm_key, name_key, normalize, sort_name

revision = "0060"
down_revision = "0059"


def upgrade() -> None:
    _drop_recto_setting()
    _add_attendance_totals()
    _add_blank_proxy_practice()
    _keep_voting_weights()
    _record_postponements()
    _describe_finished_minutes()
    _unify_term_limit()
    _name_company_groups()


def _drop_recto_setting() -> None:
    op.execute("ALTER TABLE association DROP COLUMN letters_on_recto")


def _add_blank_proxy_practice() -> None:
    op.add_column("meeting", sa.Column("blank_proxies", sa.String(32), nullable=True))


def _add_attendance_totals() -> None:
    op.add_column("meeting", sa.Column("attendance_totals", sa.Text(), nullable=True))
    op.add_column("meeting", sa.Column("lists_attendees", sa.Boolean(), nullable=False, server_default=sa.false()))
    # Minutes that are begun or finished keep their list of names.
    op.execute("UPDATE meeting SET lists_attendees = TRUE WHERE minutes_state <> 'none'")


def _keep_voting_weights() -> None:
    pass


def _record_postponements() -> None:
    pass


def _describe_finished_minutes() -> None:
    pass


def _unify_term_limit() -> None:
    pass


_GROUP_TITLES = ("Groupe d’appartenance", "Group it belongs to")
_OTHER_GROUP_TITLE = "Autre groupe"
_NOT_A_GROUP = (
    r"\W*|non|aucune?( groupe)?|neant|sans( objet)?|(sans|hors) groupe|independante?|n[/.]?[ac]\.?"
    r"|(commission|comite|college|groupe de travail|gt|conseil d.administration)\b.*"
    r"|bureau|ca|oui|membres?|adherents?|(groupe )?(\w|\d+)"
)


def _name_company_groups() -> None:
    """Link the companies whose group an import kept in a custom field, because that group was not a member."""
    connection = op.get_bind()
    field_names = set(connection.scalars(sa.text("SELECT name FROM own_field")))
    title = next((title for title in _GROUP_TITLES if title in field_names), None)
    if title is None:
        return

    party = sa.Table("party", sa.MetaData(), autoload_with=connection)
    rows = connection.execute(party.select().order_by(party.c.id)).all()
    absorbed_ids = set(connection.scalars(sa.text("SELECT absorbed_id FROM party_merge")))
    companies = {row.id: row for row in rows if row.kind == "organisation" and row.id not in absorbed_ids}
    if not companies:
        return
    company_ids = {build_firm_key(row.name): row.id for row in reversed(companies.values())}
    group_ids: dict[str, int] = {}

    # Any other text is kept, under a title that the real field does not have. So is one whose company has a parent.
    new_title = title if _OTHER_GROUP_TITLE in field_names else _OTHER_GROUP_TITLE
    is_field_used = False
    for row in rows:
        extra = json.loads(row.extra)
        text = extra.pop(title, None)
        if text is None:
            continue

        parent_id = row.parent_id
        is_name = isinstance(text, str) and not re.fullmatch(_NOT_A_GROUP, normalize(text))
        if row.id in companies and parent_id is None and is_name:
            key = build_firm_key(re.sub(r"(?i)\b(groupe?|holding)\b", "", text).strip()) or name_key(text)
            parent_id = company_ids.get(build_firm_key(text)) or group_ids.get(key) or _insert_group(party, text)
            group_ids.setdefault(key, parent_id)
        else:
            extra[new_title] = text
            is_field_used = True

        update = party.update().where(party.c.id == row.id)
        packed = json.dumps(extra, ensure_ascii=False, sort_keys=True)
        connection.execute(update.values(parent_id=None if parent_id == row.id else parent_id, extra=packed))

    # Undoing an earlier action could bring the text back, or look for the field that goes.
    entry = sa.table("journal_entry", sa.column("is_undoable", sa.Boolean))
    connection.execute(entry.update().values(is_undoable=False))

    field = sa.table("own_field", sa.column("name"))
    if is_field_used:
        connection.execute(field.update().where(field.c.name == title).values(name=new_title))
    else:
        connection.execute(field.delete().where(field.c.name == title))


def _insert_group(party: sa.Table, name: str) -> int:
    """Insert an organisation without a membership, and return its id."""
    values: dict[str, object] = {column.name: "" for column in party.c if isinstance(column.type, sa.String)}
    values |= {"name": name, "sort_key": sort_name(name), "folded_name": name_key(name), "version": 1}
    values |= {"kind": "organisation", "country": "FR", "channel": "email", "extra": "{}"}
    values |= {"is_archived": False, "is_departement_manual": False}
    primary_key = op.get_bind().execute(party.insert().values(values)).inserted_primary_key
    assert primary_key is not None
    return int(primary_key[0])
