"""Describe what anonymisation would erase and keep, beforehand, as it cannot be undone."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator

from sqlalchemy import select

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.db.journal_reading import Values
from secretariat.db.model_base import Record
from secretariat.db.personal_data import ErasurePolicy, LegalRetention, PersonalDataSpec
from secretariat.features.accounting.models import AccountantExport, BankAccount, BankLine, BankStatement
from secretariat.features.dues.models import Due, Payment
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules import IN_PROGRESS_STATES
from secretariat.features.meetings.models import Meeting
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.queries.files_mentioning_people import FileMentions
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PERSONAL_DATA_SPECS,
    PersonalDataScan,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.rows import ErasurePlan
from secretariat.features.privacy.rules import VOUCHER_YEARS, DataSubjectRight, years_after
from secretariat.features.privacy.rules.pii_matching_and_redaction import TraceKind

_MAX_LISTED_NAMES = 4


def build_erasure_plan(scan: PersonalDataScan, file_mentions: FileMentions) -> ErasurePlan:
    """Build the erasure preview from the scanned rows and files."""
    erased: Counter[str] = Counter()
    mentions = len(file_mentions.messages) + len(file_mentions.saved_emails)
    for spec in PERSONAL_DATA_SPECS:
        loses_data = spec.delete_on_erasure or any(
            column.policy is not ErasurePolicy.STAYS for column in spec.column_specs.values()
        )
        own = [row for row in scan.rows[spec.name].values() if loses_data and not scan.is_retained_by_law(spec, row)]
        erased.update({_(spec.title): len(own)} if own and spec.title else {})
        mentions += sum(not scan.is_retained_by_law(spec, row) for row in scan.mentions[spec.name].values())
    return ErasurePlan(
        people=tuple(scan.people),
        obstacles=tuple(iter_erasure_obstacles(scan)),
        erased=erased,
        mention_count=mentions,
        by_law=tuple(_describe_legal_retention(scan, file_mentions)),
        shared=tuple(_describe_shared_traces(scan)),
        documents=file_mentions.list_optional_titles(scan.session),
    )


def iter_erasure_obstacles(scan: PersonalDataScan) -> Iterator[str]:
    """Yield a message for each issue to resolve before the people can be anonymised."""
    names = {person.id: person.name for person in scan.people}
    reasons = (reason for person in scan.people for reason in filter(None, (person.obstacle, *person.other_obstacles)))
    yield from dict.fromkeys(_(message, **values) for message, values in reasons)
    for key in _find_owners(scan, Message, lambda row: row["state"] in IN_PROGRESS_STATES):
        yield _("An e-mail to {name} has not left yet: let it leave, or hold it back, first.", name=names[key])
    for key in _find_owners(
        scan, DataRequest, lambda row: row["kind"] is DataSubjectRight.ACCESS and not row["answered_on"]
    ):
        yield _("{name} asked for a copy of the data: send it first.", name=names[key])


def _find_owners(scan: PersonalDataScan, kind: type[Record], predicate: Callable[[Values], bool]) -> list[int]:
    name = get_data_spec(kind).name
    return sorted({scan.owners[name][id_] for id_, row in scan.rows[name].items() if predicate(row)})


def load_online_statements_with_files(scan: PersonalDataScan) -> dict[int, Values]:
    """Load the payment-site statements whose source file an earlier version stored.

    These files contain form answers, and no law requires keeping them.
    """
    query = select(BankStatement.id).join(BankAccount).where(BankAccount.is_online, BankStatement.digest.is_not(None))
    return load_rows_by_column(scan.session, get_data_spec(BankStatement).table, set(scan.session.scalars(query)))


def iter_voucher_files(scan: PersonalDataScan) -> Iterator[tuple[PersonalDataSpec, Values]]:
    """Yield (spec, row) for the bank statements and accounting exports covering their payments."""
    session = scan.session
    lines = scan.get_affected_rows(get_data_spec(BankLine)).values()
    statement_ids = {row["statement_id"] for row in lines} - load_online_statements_with_files(scan).keys()
    statements = load_rows_by_column(session, get_data_spec(BankStatement).table, statement_ids)
    yield from ((get_data_spec(BankStatement), row) for row in statements.values() if row["digest"])
    days = [row["booked_on"] for row in lines]
    for kind, day in ((Due, Due.called_on), (Payment, Payment.paid_on)):
        days += (row[day.key] for row in scan.rows[kind.__tablename__].values())
    for row in map(dict, session.execute(select(AccountantExport.__table__)).mappings().all()):
        if any(row["first_on"] <= day <= row["last_on"] for day in days):
            yield get_data_spec(AccountantExport), row


def _describe_legal_retention(scan: PersonalDataScan, file_mentions: FileMentions) -> Iterator[str]:
    if officers := [person.name for person in scan.people if person.is_officer]:
        yield _(
            "The name of who sat on the board, with the dates of the mandate: {names}.",
            names=_format_short_list(officers),
        )
    retained = [
        (table_spec, row)
        for table_spec in PERSONAL_DATA_SPECS
        for row in scan.get_affected_rows(table_spec).values()
        if scan.is_retained_by_law(table_spec, row)
    ]
    retained += (
        *file_mentions.kept,
        *(voucher for voucher in iter_voucher_files(scan) if scan.is_retained_by_law(*voucher)),
    )
    meeting_ids = {
        scan.meeting_ids_by_row[table_spec.name][row["id"]]
        for table_spec, row in retained
        if table_spec.law is LegalRetention.MEETING
    }
    if meeting_ids:
        held = select(Meeting.title).where(Meeting.id.in_(meeting_ids)).order_by(Meeting.held_on.desc(), Meeting.id)
        yield ngettext(
            "The minutes, the attendance sheet and the pouvoirs of {count} meeting that was held: {titles}.",
            "The minutes, the attendance sheets and the pouvoirs of {count} meetings that were held: {titles}.",
            len(meeting_ids),
            titles=_format_short_list(list(scan.session.scalars(held))),
        )
    for spec in (table_spec for table_spec in PERSONAL_DATA_SPECS if table_spec.law is LegalRetention.VOUCHER):
        days = {row["id"]: row[spec.dated.key] for table_spec, row in retained if table_spec is spec and spec.dated}
        if days:
            until = format_short_date(years_after(max(days.values()), VOUCHER_YEARS))
            yield _("{title} ({count}): ten years, until {date}.", title=_(spec.title), count=len(days), date=until)
    if any(table_spec.law is LegalRetention.STATUTES for table_spec, _row in retained):
        yield _("The statutes and the identity of the association, where this name stands.")


def _describe_shared_traces(scan: PersonalDataScan) -> Iterator[str]:
    if names := scan.traces.list_shared(TraceKind.NAME):
        yield _(
            "Somebody else is called {names} too: where a free text does not tell which of them is meant, the name "
            "stays.",
            names=_format_short_list(names),
        )
    if same_surname := [name for name in scan.traces.list_shared(TraceKind.POLITE) if name not in names]:
        yield _(
            "Others bear the family name of {names}: after a mere “Mr” or “Ms” it stays in free texts. Read the notes "
            "and tasks of their organisation again.",
            names=_format_short_list(same_surname),
        )
    if values := scan.traces.list_shared(TraceKind.VALUE):
        yield _("What others use too stays on their own records: {values}.", values=_format_short_list(values))


def _format_short_list(names: list[str] | tuple[str, ...]) -> str:
    more = len(names) - _MAX_LISTED_NAMES
    return format_list(
        [*names[:_MAX_LISTED_NAMES], ngettext("{count} other", "{count} others", more)] if more > 1 else names
    )
