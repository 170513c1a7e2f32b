"""Export the full records of members, in a form that the import reads back."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from pathlib import Path

from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.member_kind import MemberKind
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import matches_search_key
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.features.association.queries import load_currency, load_member_kind
from secretariat.features.dues.queries.listed_season import load_listed_day
from secretariat.features.dues.queries.rates import load_activities, load_rates
from secretariat.features.dues.queries.season_list import load_season_list
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.mail.text.merge_fields import format_civility_call
from secretariat.features.member_import.exported_prices import format_exported_price
from secretariat.features.members.fields.consent_cells import format_consent
from secretariat.features.members.fields.existing_member_values import load_existing_members
from secretariat.features.members.fields.export_headers import (
    format_extra_header,
    get_dues_headers,
    get_export_header,
    get_mail_merge_headers,
    get_price_headers,
    get_season_headers,
)
from secretariat.features.members.fields.importable_fields import FIELDS, MAX_CONTACTS
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.consents import load_consents
from secretariat.features.members.queries.dues_options import (
    load_activity_names,
    load_rate_names,
)
from secretariat.features.members.queries.family_directory import load_family_contacts
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rows import ExistingMember
from secretariat.features.members.rules.extra_fields import convert_extra_to_cell, format_extra_value, get_extra_title
from secretariat.features.members.rules.family_mail import NO_FAMILY_CONTACT, FamilyContact
from secretariat.features.members.rules.field_definitions import OrganisationField
from secretariat.features.members.rules.members import PartyKind, get_category_title
from secretariat.features.members.season_rows import SeasonMember
from secretariat.features.members.text import format_discount
from secretariat.features.members_tab.export_cells import format_export_cell, get_export_cell, use_plain_spaces
from secretariat.features.members_tab.queries.list_columns import load_guardians, load_household_names
from secretariat.features.members_tab.queries.member_list import load_member_rows
from secretariat.features.members_tab.queries.membership_cells import load_membership_cells
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.vcard_export import iter_exported_vcards
from secretariat.formats.table_writer import EXTENSIONS, UnknownExtensionError, Value, write_table
from secretariat.formats.vcards import write_vcards
from secretariat.formats.workbook_writer import CELL_LIMIT

VCARD_EXTENSION = ".vcf"
# Details that the prefecture requires of officers. A column is omitted if no contact has a value.
_OFFICER_FIELDS = frozenset(field.key for field in FIELDS if field.form is PartyKind.PERSON)


class MemberExportResult(Struct, frozen=True, kw_only=True):
    """Hold the number of exported members and warnings about truncated data."""

    count: int
    notes: tuple[str, ...] = ()


class _MemberTable(Struct, frozen=True):
    """Hold the headers and the cells of an export, with one row for each member."""

    members: Sequence[ExistingMember]
    headers: list[str]
    rows: list[list[Value]]

    def add_column(self, header: str, values_by_party_id: Mapping[int, Value]) -> None:
        self.headers.append(header)
        for member, row in zip(self.members, self.rows, strict=True):
            row.append(values_by_party_id.get(member.party_id))


def search_member_rows(session: Session, on: date, search: str, *, is_past: bool = False) -> list[MemberRow]:
    """Return the members whose record contains every word of the search, in list order."""
    return [row for row in load_member_rows(session, on, is_past=is_past) if matches_search_key(search, row.search_key)]


def export_members(
    session: Session,
    target: Path,
    on: date,
    *,
    search: str = "",
    progress: Progress | None = None,
    only: Collection[int] | None = None,
    with_former: bool = True,
    year: int | None = None,
) -> MemberExportResult:
    """Export all fields of the members under headers that the import recognises, or as vCards for ``.vcf``.

    The last two columns, salutation and envelope address, are for mail merges. Raises ``UnknownExtensionError``,
    ``InfrastructureError`` for a failed write, or ``OperationCancelledError``.

    Args:
        only: Party ids to export; by default all members that match ``search``.
        year: The starting year of the season whose states, rates and dues are exported, if not that of the date.
    """
    if target.suffix.lower() not in (*EXTENSIONS, VCARD_EXTENSION):
        raise UnknownExtensionError(
            N_("The format of “{file}” is unknown. End the file name with .csv, .xlsx, .ods or .vcf."),
            file=target.name,
        )

    day = load_listed_day(session, on, year)
    ids = only
    if ids is None:
        matching_rows = search_member_rows(session, day, search, is_past=day < on)
        ids = [row.id for row in matching_rows if with_former or row.is_listed]

    members = [*load_existing_members(session, ids, on).values()]
    in_season = load_members_on(session, day, list(ids), with_coming=day >= on)
    _complete_member_values(session, members, in_season, day, on)

    keys, extras = _select_columns(members)
    member_kind = load_member_kind(session)
    has_only_persons = all(member.values["kind"] is PartyKind.PERSON for member in members)
    if not member_kind.has_organisations and has_only_persons:
        keys = [key for key in keys if key not in (*OrganisationField, "name")]

    family_contacts = load_family_contacts(session, on)
    if target.suffix.lower() == VCARD_EXTENSION:
        write_vcards(target, iter_exported_vcards(members, keys, family_contacts), progress=progress)
        return MemberExportResult(count=len(members))

    table = _build_field_table(members, keys, extras, member_kind)
    computed_columns: list[tuple[str, Mapping[int, Value]]] = [
        *_iter_linked_columns(session, on, member_kind),
        *_iter_season_columns(session, day, in_season),
    ]
    dues_columns = list(_iter_dues_columns(session, on, year))
    if dues_columns:
        computed_columns += dues_columns
        computed_columns += _iter_price_columns(session, day, in_season)
    for header, values in computed_columns:
        table.add_column(header, values)
    _add_mail_columns(session, table, ids, on, family_contacts)

    write_table(target, table.headers, table.rows, title=_("Members"), progress=progress)
    max_length = CELL_LIMIT if target.suffix.lower() == ".xlsx" else None
    return MemberExportResult(count=len(members), notes=tuple(_iter_truncation_warnings(table, max_length)))


def _complete_member_values(
    session: Session, members: Sequence[ExistingMember], in_season: Mapping[int, SeasonMember], day: date, today: date
) -> None:
    """Write into each member's values her rate and membership as of ``day``, her consents and her former names."""
    dated_cells = {} if day == today else load_membership_cells(session, in_season, day, is_past=day < today)
    rate_names = load_rate_names(session)
    consents = {id_: "\n".join(map(format_consent, rows)) for id_, rows in load_consents(session).items()}

    for member in members:
        member.values["category"] = rate_names[in_season[member.party_id].category_id]
        member.values.update(dated_cells.get(member.party_id, {}))
        member.values["consents"] = consents.get(member.party_id)
        member.values["former_names"] = "\n".join(member.former_names)


def _build_field_table(
    members: Sequence[ExistingMember], keys: Sequence[str], extras: Sequence[str], member_kind: MemberKind
) -> _MemberTable:
    """Build the columns of the record's fields, followed by those of the custom fields."""
    headers = [get_category_title(member_kind) if key == "category" else get_export_header(key) for key in keys]
    headers += [format_extra_header(get_extra_title(name)) for name in extras]

    rows = []
    for member in members:
        row = [get_export_cell(member, key) for key in keys]
        row += [convert_extra_to_cell(member.values["extra"].get(name)) for name in extras]
        rows.append(row)
    return _MemberTable(members, headers, rows)


def _add_mail_columns(
    session: Session, table: _MemberTable, ids: Collection[int], on: date, family_contacts: Mapping[int, FamilyContact]
) -> None:
    """Add the guardian's phone and the e-mail used for mailings, where used, then the columns for mail merges."""
    if family_contacts:
        table.headers.extend((_("Guardian’s phone"), _("E-mail used for mailings")))
    table.headers.extend(get_mail_merge_headers())

    recipients = load_addressees(session, on, party_ids=ids if len(ids) <= MAX_IDS_IN_QUERY else None)
    for member, row in zip(table.members, table.rows, strict=True):
        recipient = recipients[member.party_id]
        if family_contacts:
            parent_phone = family_contacts.get(member.party_id, NO_FAMILY_CONTACT).phone
            row += (format_export_cell("phone", parent_phone), recipient.email or None)
        row += (format_civility_call(recipient), "\n".join(recipient.address_lines) or None)


def _iter_linked_columns(session: Session, on: date, member_kind: MemberKind) -> Iterator[tuple[str, dict[int, str]]]:
    """Yield the header and the texts by party id of households and guardians, where used."""
    households = load_household_names(session)
    guardians = load_guardians(session, on)
    guardian_names = {minor_id: guardian.name for minor_id, guardian in guardians.items()}
    for header, names in ((_("Household"), households), (_("Legal guardian"), guardian_names)):
        if names or not member_kind.has_organisations:
            yield header, names

    if emails := {minor_id: guardian.email for minor_id, guardian in guardians.items() if guardian.email}:
        yield _("Guardian’s e-mail"), emails


def _iter_dues_columns(session: Session, on: date, year: int | None) -> Iterator[tuple[str, Mapping[int, Value]]]:
    """Yield the header and the amounts by party id of a season's dues. A household's are on one line only."""
    rows = load_season_list(session, year, on).rows
    dues = {row.due.party_id: row.due for row in rows if row.due and not row.is_cancelled}
    if not dues:
        return

    due_header, paid_header, settled_header = get_dues_headers()
    yield due_header, {party_id: due.called + due.settled for party_id, due in dues.items()}
    yield paid_header, {party_id: due.paid for party_id, due in dues.items()}
    yield settled_header, {party_id: due.settled for party_id, due in dues.items() if due.settled}


def _iter_price_columns(
    session: Session, day: date, members: Mapping[int, SeasonMember]
) -> Iterator[tuple[str, dict[int, str]]]:
    """Yield the header and the texts by party id of the prices of rates and activities, before any discount."""
    rate_header, activity_header = get_price_headers()
    rates = {
        rate.category_id: format_exported_price(rate.name, rate.amount, is_per_household=rate.is_per_household)
        for rate in load_rates(session, day)
    }
    if rates:
        yield rate_header, {party_id: rates.get(member.category_id, "") for party_id, member in members.items()}

    activities = load_activities(session, load_period(session, day).year)
    cells = {}
    for party_id, member in members.items():
        taken = [activity for activity in activities if activity.activity_id in member.activity_ids]
        cells[party_id] = "\n".join(
            format_exported_price(item.name, item.amount, is_supplement=item.is_supplement) for item in taken
        )
    if any(cells.values()):
        yield activity_header, cells


def _iter_season_columns(
    session: Session, day: date, members: Mapping[int, SeasonMember]
) -> Iterator[tuple[str, dict[int, str]]]:
    """Yield the header and the texts by party id of the season, of who is enrolled, of activities and discounts."""
    season = load_period(session, day)
    season_header, enrolled_header = get_season_headers()
    yield season_header, dict.fromkeys(members, season.label)
    yield enrolled_header, {id_: format_extra_value(member.is_enrolled) for id_, member in members.items()}

    names = load_activity_names(session)
    if activities := {id_: member.name_activities(names) for id_, member in members.items() if member.activity_ids}:
        yield _("Activities"), {party_id: ", ".join(taken.values()) for party_id, taken in activities.items()}

    if discounts := {id_: member.discount for id_, member in members.items() if member.discount}:
        currency = load_currency(session)
        texts = {
            party_id: use_plain_spaces(format_discount(discount, currency, season))
            for party_id, discount in discounts.items()
        }
        yield _("Discount"), texts


def _iter_truncation_warnings(table: _MemberTable, max_length: int | None) -> Iterator[str]:
    """Yield a warning for each value or contact list that the file cannot hold in full."""
    for member, row in zip(table.members, table.rows, strict=True):
        name = member.values["name"]
        for field, value in zip(table.headers, row, strict=True):
            if max_length is not None and isinstance(value, str) and len(value) > max_length:
                yield _(
                    "The field “{field}” of {name} is too long for Excel and was cut. Export to .csv or .ods to get "
                    "all of it.",
                    name=name,
                    field=field,
                )
        if len(member.contacts) > MAX_CONTACTS:
            yield _("Only the first {count} contacts of {name} were exported.", name=name, count=MAX_CONTACTS)


def _select_columns(members: Sequence[ExistingMember]) -> tuple[list[str], list[str]]:
    """Return (field keys, custom field titles) to export, omitting unused contact and address columns."""
    contact_count = min(max((len(member.contacts) for member in members), default=0), MAX_CONTACTS)
    contacts = [contact for member in members for contact in member.contacts]
    unused_officer_fields = {
        name for name in _OFFICER_FIELDS if not any(getattr(contact, name) for contact in contacts)
    }
    unused_prefixes = _find_unused_prefixes(members)

    keys = []
    for field in FIELDS:
        prefix, _dot, rest = field.key.partition(".")
        if not field.is_written or prefix in unused_prefixes:
            continue
        if prefix == "contact":
            _number, _dot, name = rest.rpartition(".")
            if field.number > contact_count or name in unused_officer_fields:
                continue
        keys.append(field.key)

    extras = sorted({title for member in members for title in (member.values["extra"] or {})})
    return keys, extras


def _find_unused_prefixes(members: Sequence[ExistingMember]) -> set[str]:
    """Return the prefixes of the optional fields' keys, such as ``billing``, for which no member has a value."""
    unused = set()
    for address_kind in ("postal", "billing"):
        if not any(f"{address_kind}.city" in member.values for member in members):
            unused.add(address_kind)
    for key in ("consents", "former_names"):
        if not any(member.values[key] for member in members):
            unused.add(key)
    return unused
