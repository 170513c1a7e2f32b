"""Keep what a migration has no field for, in the list « Conservé d'une version antérieure ».

Released migrations call these functions, so what they store must not change. Their French is not in the catalogue, for
the same reason.

See docs/design/storage.md#schema.
"""

from __future__ import annotations

from datetime import UTC, date, datetime
from typing import Any
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

from secretariat.core.text_normalization import to_single_line

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def create_kept_item_table() -> None:
    """Create the table, unless an earlier revision of this upgrade already had something to keep."""
    if sa.inspect(op.get_bind()).has_table("kept_item"):
        return

    op.create_table(
        "kept_item",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("area", sa.String(), nullable=False),
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("dated_on", sa.Date(), nullable=True),
        sa.Column("party_id", _ID, nullable=True),
        sa.Column("person_id", _ID, nullable=True),
        sa.Column("person_name", sa.String(), nullable=False),
        sa.Column("digest", sa.String(), nullable=True),
        sa.Column("file_name", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_kept_item")),
        sa.ForeignKeyConstraint(["party_id"], ["party.id"], name=op.f("fk_kept_item_party_id")),
        sa.ForeignKeyConstraint(["person_id"], ["party.id"], name=op.f("fk_kept_item_person_id")),
        sqlite_autoincrement=True,
    )
    for column in ("party_id", "person_id"):
        op.create_index(f"ix_kept_item_{column}", "kept_item", [column])


def keep_item(
    area: str,
    title: str,
    text: str = "",
    *,
    on: date | str | None = None,
    party_id: int | None = None,
    person_id: int | None = None,
    person_name: str = "",
    digest: str | None = None,
    file_name: str = "",
) -> None:
    """Add an item to the list.

    Args:
        area: The part of the program from which it comes, such as « Presse ».
        on: Its date or instant, as either database returns it.
        party_id: The record that it concerns. It is deleted with that record, and when that person is erased.
        person_id: A second person, whose erasure deletes it too. For more people, keep one item for each.
        person_name: The person concerned, if she has no record.
        digest: Its attachment, if that is still stored; ``file_name`` replaces the name under which it was stored.
    """
    create_kept_item_table()
    stored_name = _read_value("SELECT file_name FROM attachment WHERE digest = :key", digest)
    item = {
        "version": 1,
        "area": area,
        "title": to_single_line(title),
        "text": text,
        "dated_on": to_date(on),
        "party_id": _read_value("SELECT id FROM party WHERE id = :key", party_id),
        "person_id": _read_value("SELECT id FROM party WHERE id = :key", person_id),
        "person_name": to_single_line(person_name),
        "digest": None if stored_name is None else digest,
        "file_name": to_single_line(file_name or stored_name or ""),
    }
    columns = (sa.column(name, sa.Date if name == "dated_on" else None) for name in item)
    op.get_bind().execute(sa.insert(sa.table("kept_item", *columns)).values(item))


def keep_template(area: str, name: str, title: str) -> None:
    """Add a letter template to the list, as it was typed, if it was customised. For revisions 0014 to 0093."""
    for template in read_rows("SELECT subject, body FROM wording WHERE name = :name", name=name):
        if text := join_paragraphs(format_fields(("Objet", template.subject)), template.body):
            keep_item(area, f"Modèle de courrier\u00a0: {title}", text)


def read_rows(query: str, **values: Any) -> list[Any]:
    """Return the rows of an SQL query, whose columns are attributes."""
    return list(op.get_bind().execute(sa.text(query), values))


def format_fields(*fields: tuple[str, object]) -> str:
    """Return a line « Label : value » for each field. None, False and an empty text are left out."""
    lines = []
    for label, value in fields:
        if value is None or value is False or value == "":
            continue
        separator = "\n" if "\n" in str(value) else " "
        lines.append(f"{label}\u00a0:{separator}{'oui' if value is True else value}")
    return "\n".join(lines)


def join_paragraphs(*paragraphs: str) -> str:
    """Join the texts that are not blank, with an empty line between them."""
    return "\n\n".join(paragraph for paragraph in paragraphs if paragraph.strip())


def format_day(value: date | str | None) -> str:
    """Return a stored date or instant as « 31/12/2026 », or an empty string for None."""
    day = to_date(value)
    return "" if day is None else f"{day.day:02}/{day.month:02}/{day.year:04}"


def format_instant(value: datetime | str | None) -> str:
    """Return a stored instant as « 31/12/2026 à 18 h 30 », in the association's time, or an empty string for None."""
    return f"{_to_local_time(value):%d/%m/%Y} à {_to_local_time(value):%H h %M}" if value else ""


def format_cents(cents: int | None) -> str:
    """Return a stored amount as « 1 234,50 € », in the association's currency, or an empty string for None."""
    if cents is None:
        return ""

    currency = op.get_bind().scalar(sa.text("SELECT currency FROM association")) or "EUR"
    units, hundredths = divmod(abs(int(cents)), 100)
    amount = f"{'-' if cents < 0 else ''}{units:,}".replace(",", "\u00a0")
    if hundredths or currency != "XPF":
        amount += f",{hundredths:02}"
    symbol = {"EUR": "€", "XPF": "F CFP"}.get(currency, currency)
    return f"{amount}\u00a0{symbol}"


def to_date(value: date | str | None) -> date | None:
    """Return the day of a stored date or instant. SQLite gives both as text."""
    if not value:
        return None
    if len(str(value)) > len("2026-12-31"):
        return _to_local_time(str(value)).date()
    return date.fromisoformat(str(value))


def _to_local_time(value: datetime | str) -> datetime:
    instant = datetime.fromisoformat(str(value))
    zone = op.get_bind().scalar(sa.text("SELECT time_zone FROM association")) or "Europe/Paris"
    return instant.replace(tzinfo=instant.tzinfo or UTC).astimezone(ZoneInfo(zone))


def _read_value(query: str, key: object) -> Any:
    return None if key is None else op.get_bind().scalar(sa.text(query), {"key": key})
