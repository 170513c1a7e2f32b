"""Give each signatory's image to a person, and say which offices sign letters and tax receipts. No mandate is created.

A signatory is the only person of that name, or the only one of them with a mandate. Any other gets a record of her own,
which the user may merge. The mandates now give the title of an officer, so one that says more becomes a kept item, as
does a second image.
"""

import json
import re
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.migration_keeping import format_fields, keep_item, read_rows

revision = "0081"
down_revision = "0080"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
_NO_OFFICE = r"\b(ancien\w*|ex|honneur|honoraire)\b|secretaire (administrati|de direction|salarie|comptable)"
# The first match wins. A deputy holds an office, but not one of those that sign.
_OFFICES = {
    r"vice.?(pres|tresor|secret)|(tresor|secret)\w* adj": "",
    r"president|\bpdte?\b": "president",
    r"tresorier|treasurer": "treasurer",
    r"secretaire|secretary": "secretary",
}
_BARE_TITLE = r"(l[ae] )?(co.?|vice.?)?(presidente?|tresoriere?|secretaire)"
_OFFICES_BY_FUNCTION = {
    "president": "president",
    "co_president": "president",
    "treasurer": "treasurer",
    "secretary": "secretary",
}

_signatories = sa.table(
    "signatory",
    *map(sa.column, ("id", "name", "title", "position", "signature_digest")),
    sa.column("is_default", sa.Boolean),
)


def upgrade() -> None:
    signatures = op.create_table(
        "signature",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("person_id", _ID, nullable=False),
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("is_usual", sa.Boolean(), nullable=False),
        sa.Column("digest", sa.String()),
        sa.PrimaryKeyConstraint("id", name="pk_signature"),
        sa.ForeignKeyConstraint(["person_id"], ["party.id"], name="fk_signature_person_id"),
        sa.UniqueConstraint("person_id", name="uq_signature_person_id"),
        sqlite_autoincrement=True,
    )
    op.add_column(
        "association", sa.Column("signing_offices", sa.Text(), nullable=False, server_default='["president"]')
    )
    op.add_column("tax_entitlement", sa.Column("signed_by", sa.String(), nullable=False, server_default=""))

    connection = op.get_bind()
    query = sa.select(_signatories).order_by(_signatories.c.is_default.desc(), "position", "id")
    signatories = connection.execute(query).all()
    rows: dict[int, dict[str, Any]] = {}
    usual_offices = set()
    for signatory in signatories:
        row = _add_signature(rows, signatory.name, signatory.title)
        row["digest"] = row["digest"] or signatory.signature_digest
        if signatory.signature_digest not in (None, row["digest"]):
            _keep("Autre signature", signatory.name, signatory.title, row["person_id"], signatory.signature_digest)
        elif signatory.title != row["title"] and not _is_given_by_mandate(signatory.name, signatory.title):
            _keep("Fonction d’un signataire", signatory.name, signatory.title, row["person_id"])

        office = _find_office(signatory.name, signatory.title)
        if office and signatory.is_default:
            usual_offices.add(office)
        elif signatory.is_default:
            row["is_usual"] = True

    receipt_signers = sa.text("SELECT signatory_name, signatory_title FROM tax_entitlement WHERE signatory_name <> ''")
    for name, title in connection.execute(receipt_signers).all():
        choice = _find_office(name, title) or f"person:{_add_signature(rows, name, title)['person_id']}"
        connection.execute(sa.text("UPDATE tax_entitlement SET signed_by = :choice"), {"choice": choice})

        person_id = _find_person(name)
        is_on_signature = person_id in rows and rows[person_id]["title"] == title
        if person_id is None or not (is_on_signature or _is_given_by_mandate(name, title)):
            _keep("Signataire des reçus fiscaux", name, title, person_id)

    _keep_replaced_images({row["digest"] for row in rows.values()})
    op.bulk_insert(signatures, list(rows.values()))
    if any(signatory.is_default for signatory in signatories):
        association = sa.table("association", sa.column("signing_offices", sa.Text()))
        op.execute(association.update().values(signing_offices=json.dumps(sorted(usual_offices))))


def _keep(what: str, name: str, title: str, person_id: int | None, digest: str | None = None) -> None:
    text = format_fields(("Nom", name), ("Fonction", title))
    person_name = name if person_id is None else ""
    keep_item("Signatures", what, text, party_id=person_id, person_name=person_name, digest=digest)


def _keep_replaced_images(digests_in_use: set[str | None]) -> None:
    """Keep the images of the signatories whom an election replaced, which it held in case it was cancelled."""
    for election in read_rows("SELECT mandate_changes FROM election WHERE mandate_changes IS NOT NULL ORDER BY id"):
        for former in (json.loads(election.mandate_changes) or {}).get("removed_signatories", ()):
            digest = former.get("signature_digest")
            is_stored = digest and read_rows("SELECT 1 FROM attachment WHERE digest = :digest", digest=digest)
            if is_stored and digest not in digests_in_use:
                digests_in_use.add(digest)
                name = former["name"]
                _keep("Signature d’un ancien signataire", name, former["title"], _find_person(name), digest)


def _is_given_by_mandate(name: str, title: str) -> bool:
    """Return whether a title says no more than the person's mandate does."""
    if not title:
        return True
    mandate = _find_mandate(name)
    if mandate is None:
        return False

    folded = normalize(title)
    if re.sub(r"^l[ae] ", "", folded) == normalize(mandate.title):
        return True
    is_same_office = _find_office(name, title) == _OFFICES_BY_FUNCTION.get(mandate.function, "")
    return is_same_office and re.fullmatch(_BARE_TITLE, folded) is not None


def _add_signature(rows: dict[int, dict[str, Any]], name: str, title: str) -> dict[str, Any]:
    """Return the row of the person of that name, after adding it to ``rows`` if she has none."""
    person_id = _find_person(name) or _add_person(name)
    empty = {"version": 1, "person_id": person_id, "title": "", "is_usual": False, "digest": None}
    row = rows.setdefault(person_id, empty)
    if _find_office(name, title) is None:
        row["title"] = row["title"] or title
    return row


def _find_office(name: str, title: str) -> str | None:
    """Return the office that a title names, or else the one that the person holds. A deputy's is empty."""
    folded = normalize(title)
    named = [office for pattern, office in _OFFICES.items() if re.search(pattern, folded)]
    if named and not re.search(_NO_OFFICE, folded):
        return named[0]

    mandate = _find_mandate(name)
    return None if mandate is None else _OFFICES_BY_FUNCTION.get(mandate.function, "")


def _find_mandate(name: str) -> Any:
    query = sa.text(
        "SELECT mandate.function, mandate.title FROM mandate JOIN body ON body.id = mandate.body_id"
        " WHERE person_id = :person_id AND ended_on IS NULL AND body.kind IN ('board', 'bureau')"
        " AND mandate.function NOT IN ('member', 'leader') ORDER BY starts_on DESC, mandate.id"
    )
    return op.get_bind().execute(query, {"person_id": _find_person(name)}).first()


def _find_person(name: str) -> int | None:
    query = sa.text(
        "SELECT id, name, id IN (SELECT person_id FROM mandate) AS has_mandate FROM party"
        " WHERE kind = 'person' AND id NOT IN (SELECT absorbed_id FROM party_merge)"
    )
    namesakes = [row for row in op.get_bind().execute(query) if _split_name(row.name) == _split_name(name)]
    if len(namesakes) > 1:
        namesakes = [row for row in namesakes if row.has_mandate]
    return int(namesakes[0].id) if len(namesakes) == 1 else None


def _split_name(name: str) -> list[str]:
    return sorted(set(re.findall(r"\w+", normalize(name))) - {"m", "mme", "monsieur", "madame"})


def _add_person(name: str) -> int:
    connection = op.get_bind()
    parties = sa.Table("party", sa.MetaData(), autoload_with=connection, resolve_fks=False)
    values: dict[str, Any] = {column.name: "" for column in parties.c if not column.nullable and column.name != "id"}
    *first_names, last_name = name.split()
    values |= {
        "version": 1,
        "kind": "person",
        "name": name,
        "first_name": " ".join(first_names),
        "last_name": last_name,
        "sort_key": normalize(" ".join((last_name, *first_names))),
        "folded_name": name_key(name),
        "country": "FR",
        "is_departement_manual": False,
        "channel": "email",
        "extra": "{}",
        "is_archived": False,
    }
    return int(connection.scalar(sa.insert(parties).values(values).returning(parties.c.id)))
