"""Test, for every field of the catalogue, that the preview shows a cell's value and that the import stores it."""

from pathlib import Path
from typing import NamedTuple

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.text_normalization import name_key
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportLine
from secretariat.features.members.fields.existing_member_values import load_existing_members
from secretariat.features.members.fields.importable_fields import FIELDS
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.models import Consent
from tests.helpers import member_imports
from tests.helpers.services.import_files import create_association, csv_file


class Sample(NamedTuple):
    """A cell to import for one field, with what is expected if it differs from the cell."""

    cell: str
    stored_key: str = ""  # the field that receives the value, if it is another one
    stored: str = ""  # the stored text
    shown: str = ""  # the text in the preview
    beside: tuple[tuple[str, str], ...] = ()  # the other cells that this one needs, as (key, cell)


# By key, or by the last part of the key of a contact's or an address's field.
SAMPLES = {
    "number": Sample("Z900"),
    "kind": Sample("Personne", shown="Prénom", beside=(("name", "Eva Quorin"),)),
    "name": Sample("Zéphyr"),
    "listed_name": Sample("Bernard Jade", "last_name", "Bernard"),
    "full_name": Sample("Yanis Thomas", "last_name", "Thomas"),
    "civility": Sample("Mme"),
    "first_name": Sample("Odile"),
    "last_name": Sample("Urvoy"),
    "function": Sample("Gérante", "contact.1.function", beside=(("last_name", "Vidal"),)),
    "short_name": Sample("ZPH"),
    "legal_form": Sample("SCOP"),
    "siret": Sample("732 829 320 00074"),
    "siren": Sample("552100554", "notes"),
    "nic": Sample("00048", "siret", beside=(("siren", "356000000"),)),
    "ridet": Sample("0 123 456.001"),
    "vat_number": Sample("FR44732829320"),
    "ape": Sample("62.01Z"),
    "ape_version": Sample("2025", beside=(("ape", "62.10Y"),)),
    "founded_on": Sample("03/04/1999"),
    "born_on": Sample("05/06/1970"),
    "profession": Sample("Luthière"),
    "nationality": Sample("Belge"),
    "turnover_bracket": Sample("Moins de 2 M€"),
    "parent": Sample("Groupe Zénith"),
    "email": Sample("odile@example.org"),
    "phone": Sample("05 49 00 00 01"),
    "mobile": Sample("06 39 98 00 01"),
    "website": Sample("https://example.org"),
    "channel": Sample("Papier"),
    "attention": Sample("Service achats"),
    "building": Sample("Bâtiment C"),
    "street": Sample("4 rue Haute"),
    "locality": Sample("BP 12"),
    "postcode": Sample("79000"),
    "city": Sample("Niort"),
    "country": Sample("Belgique", stored="BE"),
    "departement": Sample("17"),
    "category": Sample("Partenaire"),
    "college": Sample("Écoles"),
    "turnover": Sample("850000"),
    "turnover_on": Sample("30/06/2024", beside=(("turnover", "12000"),)),
    "headcount": Sample("417"),
    "headcount_on": Sample("30/06/2024", beside=(("headcount", "12"),)),
    "joined_on": Sample("07/08/2019"),
    "left_on": Sample("09/10/2024"),
    "state": Sample("Suspendu"),
    "state_since": Sample("11/12/2024", beside=(("state", "Suspendu"),)),
    "admitted_by": Sample("Bureau"),
    "admitted_on": Sample("01/02/2019"),
    "domains": Sample("Optique"),
    "iban": Sample("FR76 3000 6000 0112 3456 7890 189"),
    "accepts_newsletter": Sample("Non", "refusals", "newsletter", "Refuse la lettre"),
    "accepts_image": Sample("Non", "refusals", "image", "image"),
    "unsubscribed": Sample("Oui", "refusals", "newsletter", "Refuse la lettre"),
    "refuses_email": Sample("Oui", "channel", "Papier"),
    "deceased": Sample("Oui", "state", "Décédé"),
    "former_names": Sample("Alizé"),
    "consents": Sample("Appels d’offres : Accord du 01/02/2024", stored="tenders", shown="Appels d’offres"),
    "notes": Sample("Rappeler en mai"),
    "extra": Sample("Alto"),
    "billing_email": Sample("compta@example.org", "contact.1.email"),
    "ordered_on": Sample("13/03/2024", "joined_on"),
    "roles": Sample("Suppléant"),
    "since": Sample("15/04/2021"),
}
PERSON_KEYS = (
    "civility",
    "first_name",
    "last_name",
    "born_on",
    "profession",
    "nationality",
    "deceased",
    "accepts_image",
)
NAMING_KEYS = ("kind", "name", "listed_name", "full_name", "first_name", "last_name")
# Every contact has the same fields, and the status of an order only keeps a line out.
KEYS = [field.key for field in FIELDS if field.number <= 1 and field.key != "order_status"]


def get_sample(key: str) -> Sample:
    return SAMPLES[key.rpartition(".")[2]]


def build_identity(key: str) -> dict[str, str]:
    """Return the cells that name the member on whom a field is tried."""
    if key in ("listed_name", "full_name"):
        return {}
    name = f"Essai{KEYS.index(key)}"
    return {"first_name": "Anne", "last_name": name} if key in PERSON_KEYS else {"name": name}


def build_line(key: str) -> dict[str, str]:
    cells = build_identity(key)
    if key.startswith("contact.") and key != "contact.1.name":
        cells["contact.1.last_name"] = "Vidal"
    sample = get_sample(key)
    return cells | dict(sample.beside) | {key: sample.cell}


def import_lines(app: Application, path: Path, lines: list[dict[str, str]]) -> list[ImportLine]:
    """Import lines given by field key, and return their preview."""
    rows = [KEYS, *([line.get(key, "") for key in KEYS] for line in lines)]
    source = app.imports.read_source(csv_file(path, rows), has_header=True, anyway=True)
    mapping = MemberColumnMapping(keys=tuple(KEYS))
    preview = list(member_imports.preview(app, source, mapping).lines)
    member_imports.run(app, ImportMembers(source=source, mapping=mapping))
    return preview


def load_stored_texts(app: Application) -> dict[str, dict[str, str]]:
    """Return each member's formatted values by field key, by member name."""
    texts = {}
    with app.store.read() as unit:
        for member in load_existing_members(unit.session, None, app.today).values():
            values = member.values | {"former_names": member.former_names}
            for key in KEYS:
                if key.startswith("contact.") and member.contacts:
                    values[key] = getattr(member.contacts[0], key.rpartition(".")[2])

            member_texts = {key: format_field_value(key, value) for key, value in values.items()}
            for consent in unit.session.scalars(select(Consent).where(Consent.party_id == member.party_id)):
                member_texts["refusals" if consent.withdrawn_on else "consents"] = consent.purpose
            texts[values["name"]] = member_texts
    return texts


@pytest.mark.release
@pytest.mark.parametrize("is_known", [False, True], ids=["new member", "existing member"])
def test_each_field_is_previewed_and_stored(app: Application, tmp_path: Path, is_known: bool) -> None:
    """Test every field. An existing member may keep her value, provided that the preview warns of it."""
    create_association(app)
    keys = KEYS
    if is_known:
        keys = [key for key in KEYS if key not in (*NAMING_KEYS, "ordered_on")]  # her order is a renewal
        import_lines(app, tmp_path / "before.csv", [build_identity(key) for key in keys])

    preview = import_lines(app, tmp_path / "list.csv", [build_line(key) for key in keys])

    stored_texts = load_stored_texts(app)
    problems = []
    for key, line in zip(keys, preview, strict=True):
        sample = get_sample(key)
        expected = sample.stored or sample.cell
        stored = stored_texts.get(line.name, {}).get(sample.stored_key or key, "")
        is_stored = name_key(expected) in name_key(stored)
        is_shown = name_key(sample.shown or expected) in name_key(" ".join(line.changes))
        is_reported = is_known and line.warnings
        if is_stored != is_shown or not (is_stored or is_reported):
            problems.append(f"{key}: stored {stored!r}, shown {line.changes}, {line.warnings + line.reasons}")
    assert not problems, "\n".join(problems)
