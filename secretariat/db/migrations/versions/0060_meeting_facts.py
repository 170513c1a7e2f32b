"""Store each fact of a meeting once, so that its papers agree."""

import json
import re
import zlib
from datetime import date
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.core.text_normalization import build_firm_key, name_key, normalize, sort_name
from secretariat.db.migration_keeping import format_fields, keep_item, read_rows

revision = "0060"
down_revision = "0059"


def upgrade() -> None:
    _drop_recto_setting()
    _add_attendance_totals()
    _add_blank_proxy_practice()
    _keep_voting_weights()
    _record_postponements()
    _describe_voted_texts()
    _add_correction_state()
    _unify_term_limit()
    _add_mandate_confirmation()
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
    op.add_column("category", sa.Column("former_votes", sa.Text(), nullable=True))
    op.add_column("roll_line", sa.Column("weight", sa.Integer(), nullable=False, server_default="1"))
    op.add_column("roll_line", sa.Column("is_admitted", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.execute("UPDATE roll_line SET weight = votes WHERE votes > 1")
    op.execute(
        "UPDATE roll_line SET is_admitted = may_vote"
        " WHERE correction IN ('Droit de vote confirmé', 'Right to vote confirmed')"
    )

    # A barred member's votes were not stored. Take her category's, on the rolls that are known to be weighted.
    op.execute(
        "UPDATE roll_line SET weight = COALESCE((SELECT c.votes FROM membership m"
        " JOIN category c ON c.id = m.category_id WHERE m.id = roll_line.membership_id AND c.votes > 1), 1)"
        " WHERE votes = 0 AND roll_id IN (SELECT roll_id FROM roll_line WHERE votes > 1)"
    )


def _record_postponements() -> None:
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    table = op.create_table(
        "postponement",
        sa.Column("id", identifier, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("meeting_id", identifier, sa.ForeignKey("meeting.id"), nullable=False, index=True),
        sa.Column("planned_on", sa.Date(), nullable=False),
        sa.Column("convened_on", sa.Date(), nullable=True),
        sa.Column("convened_way", sa.String(), nullable=False),
        sa.Column("last_mailing_id", sa.Integer(), nullable=True),
        sqlite_autoincrement=True,
    )

    # Minutes that were ever finished keep the convocation that they quote.
    query = sa.text(
        "SELECT id, held_on, state FROM meeting WHERE minutes_state IN ('none', 'draft') AND state <> 'cancelled'"
        " AND id NOT IN (SELECT meeting_id FROM signed_paper) AND id NOT IN (SELECT meeting_id FROM seal)"
    )
    for meeting in op.get_bind().execute(query.columns(held_on=sa.Date())).all():
        _recover_postponements(table, meeting.id, meeting.held_on, meeting.state)


def _recover_postponements(table: sa.Table, meeting_id: int, held_on: date, state: str) -> None:
    """Record the former dates that the outbox announced for a meeting, and date its final convocation."""
    connection = op.get_bind()
    query = sa.text(
        "SELECT g.id, MAX(m.sent_on) AS sent_on, COUNT(*) - COUNT(m.sent_on) AS unsent_count"
        " FROM mailing g JOIN message m ON m.mailing_id = g.id WHERE g.kind = 'convocation'"
        " AND g.about_table = 'meeting' AND g.about_id = :id AND m.state <> 'withdrawn' GROUP BY g.id ORDER BY g.id"
    )

    # Consecutive mailings that gave the same date are one convocation.
    convocations: list[tuple[date, list[sa.Row[Any]]]] = []
    for mailing in connection.execute(query.columns(sent_on=sa.Date()), {"id": meeting_id}).all():
        planned_on = _find_announced_date(meeting_id, mailing.id) or held_on
        if convocations and convocations[-1][0] == planned_on:
            convocations[-1][1].append(mailing)
        elif mailing.sent_on is not None or planned_on == held_on:
            convocations.append((planned_on, [mailing]))

    final = None
    if convocations and convocations[-1][0] == held_on:
        _planned_on, (final, *_later) = convocations.pop()
    if not convocations:
        return

    for planned_on, mailings in convocations:
        values = {"planned_on": planned_on, "convened_on": mailings[0].sent_on, "last_mailing_id": mailings[-1].id}
        connection.execute(table.insert().values(version=1, meeting_id=meeting_id, convened_way="", **values))

    convened_on = None
    if final is not None:
        # It was sent as a correction, but it is the convocation from which notice runs.
        connection.execute(sa.text("UPDATE mailing SET is_erratum = :no WHERE id = :id"), {"no": False, "id": final.id})
        convened_on = None if final.unsent_count else final.sent_on
    if convened_on is None and state == "convened":
        state = "draft"

    update = sa.text("UPDATE meeting SET convened_on = :day, state = :state WHERE id = :id")
    connection.execute(update.bindparams(sa.bindparam("day", convened_on, sa.Date()), state=state, id=meeting_id))


def _find_announced_date(meeting_id: int, mailing_id: int) -> date | None:
    """Find in the journal the date that a meeting had when a mailing was written; None if it has not moved since."""
    query = sa.text(
        'SELECT c."before" FROM journal_change c JOIN journal_entry e ON e.id = c.entry_id'
        " WHERE c.table_name = 'meeting' AND c.first_id = :meeting AND c.operation = 'update'"
        " AND e.at > (SELECT created_at FROM mailing WHERE id = :mailing) ORDER BY c.id"
    )
    for stored in op.get_bind().scalars(query, {"meeting": meeting_id, "mailing": mailing_id}).all():
        packed = bytes(stored or b"j{}")
        before = json.loads(zlib.decompress(packed[1:]) if packed[:1] == b"z" else packed[1:])
        if before.get("held_on"):
            return date.fromisoformat(before["held_on"])
    return None


def _describe_voted_texts() -> None:
    op.add_column("resolution", sa.Column("own_subject", sa.String(32), nullable=True))
    op.add_column("agenda_item", sa.Column("declined_subject", sa.String(32), nullable=True))
    op.add_column("agenda_item", sa.Column("is_dropped", sa.Boolean(), nullable=False, server_default=sa.false()))

    # Minutes now print the text of an item without a vote, which must not pass a mere proposal off as a decision.
    # Nothing recorded which votes were dropped, so meetings already held or written up print what they did before.
    op.execute(
        "UPDATE agenda_item SET is_dropped = TRUE WHERE ballot = 'none' AND (details LIKE 'L_assemblée %' "
        "OR meeting_id IN (SELECT id FROM meeting WHERE minutes_state <> 'none' OR state IN ('open', 'closed')))"
    )


def _add_correction_state() -> None:
    op.add_column("minutes", sa.Column("correction_identity", sa.Text(), nullable=True))
    op.add_column("minutes", sa.Column("correction_hash", sa.String(), nullable=True))


def _add_mandate_confirmation() -> None:
    op.add_column("mandate", sa.Column("confirmed_on", sa.Date(), nullable=True))


def _unify_term_limit() -> None:
    """Keep one limit of consecutive terms, under the board: its own if it has one, or else that of the assembly."""
    connection = op.get_bind()
    rules = sa.table(
        "statute_parameter", sa.column("meeting_kind"), sa.column("name"), sa.column("is_silent", sa.Boolean)
    )
    kinds = ("board", "ordinary", "mixed", "extraordinary", "bureau")
    is_limit = (rules.c.name == "max_successive_mandates") & rules.c.meeting_kind.in_(kinds)

    stated_kinds = set(connection.scalars(sa.select(rules.c.meeting_kind).where(is_limit, ~rules.c.is_silent)))
    kept_kind = next((kind for kind in kinds if kind in stated_kinds), "board")
    _keep_other_term_limits(kept_kind, kinds)
    connection.execute(rules.delete().where(is_limit, rules.c.meeting_kind != kept_kind))
    connection.execute(rules.update().where(is_limit).values(meeting_kind="board"))


def _keep_other_term_limits(kept_kind: str, kinds: tuple[str, ...]) -> None:
    query = "SELECT * FROM statute_parameter WHERE name = 'max_successive_mandates' AND NOT is_silent ORDER BY id"
    rules = [rule for rule in read_rows(query) if rule.meeting_kind in kinds]
    kept = {(rule.value, rule.article) for rule in rules if rule.meeting_kind == kept_kind}
    for rule in rules:
        if (rule.value, rule.article) not in kept:
            text = format_fields(
                ("Règle", json.loads(rule.value or "null") or "sans limite"), ("Article", rule.article)
            )
            keep_item("Statuts", "Autre nombre maximal de mandats consécutifs", text)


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
            if text != connection.scalar(sa.select(party.c.name).where(party.c.id == parent_id)):
                keep_item("Adhérents", "Groupe d’appartenance, tel qu’il avait été saisi", text, party_id=row.id)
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
