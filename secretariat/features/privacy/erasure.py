"""Preview and carry out the anonymisation of people, which leaves no undo copy."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.db.journal_actions import ERASED_MESSAGE, MANY_ERASED_MESSAGE
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Contact, Erasure, Household, HouseholdMember
from secretariat.features.members.rules.members import format_pseudonym
from secretariat.features.privacy.file_erasure import remove_rows_and_files
from secretariat.features.privacy.journal_erasure import anonymize_history
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.queries.erasure_obstacles import iter_erasure_obstacles, iter_people_obstacles
from secretariat.features.privacy.queries.erasure_plan import build_erasure_plan
from secretariat.features.privacy.queries.files_mentioning_people import find_file_mentions
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PersonalDataScan,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.queries.selected_subjects import load_selected_subjects
from secretariat.features.privacy.queries.stored_files import is_saved_email
from secretariat.features.privacy.row_anonymizer import RowAnonymizer
from secretariat.features.privacy.rows import STILL_A_CONTACT, ErasurePlan
from secretariat.features.privacy.rules.personal_traces import TraceMatcher
from secretariat.formats.table_types import UnreadableFileError
from secretariat.formats.text_extraction import FileText, extract_all_text, extract_pdf_or_email_pages

# Among the values of an erasure's journal entry, so that a restore repeats it with the same choices.
WITH_DOCUMENTS = "with_documents"
WITH_FIRM_DETAILS = "with_firm_details"


class ErasureBlockedError(UserError):
    """Raised when the association still has dealings with a person to be anonymised."""


def _list_blocking_contacts(scan: PersonalDataScan, obstacles: Collection[str]) -> tuple[int, ...]:
    """List the ids of the people's current contacts, or none if there are other obstacles too."""
    contact_obstacles = {
        _(message, **values) for message, values in iter_people_obstacles(scan) if message == STILL_A_CONTACT
    }
    if set(obstacles) != contact_obstacles:
        return ()

    contacts = scan.rows[Contact.__tablename__]
    return tuple(id_ for id_, contact in contacts.items() if (contact["until"] or date.max) >= scan.today)


def preview_erasure(session: Session, person_ids: Collection[int], today: date, progress: Progress) -> ErasurePlan:
    """Build the erasure plan; if there are obstacles, return only those, without searching files."""
    scan = PersonalDataScan(
        session, load_selected_subjects(session, person_ids, today), today, progress, keeping_names=True
    )
    if blockers := tuple(iter_erasure_obstacles(scan)):
        return ErasurePlan(
            people=tuple(scan.people), obstacles=blockers, contact_ids=_list_blocking_contacts(scan, blockers)
        )
    return build_erasure_plan(scan, find_file_mentions(scan, _extract_text, progress))


def anonymise(
    unit: WriteUnit,
    person_ids: Collection[int],
    today: date,
    with_documents: bool,
    progress: Progress,
    *,
    with_firm_details: bool,
) -> tuple[tuple[str, ...], TraceMatcher]:
    """Anonymise people in tables, files and history; return their pseudonyms and former traces.

    Raises ``ErasureBlockedError`` with the first obstacle, if there is one.
    """
    scan = PersonalDataScan(
        unit.session,
        load_selected_subjects(unit.session, person_ids, today),
        today,
        progress,
        keeping_names=True,
        with_firm_details=with_firm_details,
    )
    obstacle = next(iter_erasure_obstacles(scan), None)
    if obstacle is not None:
        raise ErasureBlockedError(N_("Nobody was anonymised. {reason}"), reason=obstacle)

    erasures = {
        person.id: Erasure(party_id=person.id if person.has_record else None, erased_on=today, erased_by=unit.actor)
        for person in scan.people
    }
    unit.add_all(list(erasures.values()))
    pseudonyms = {person_id: format_pseudonym(erasure.id) for person_id, erasure in erasures.items()}

    erase_scanned_people(unit, scan, pseudonyms, progress, with_documents=with_documents)
    return tuple(pseudonyms.values()), scan.traces


def erase_scanned_people(
    unit: WriteUnit, scan: PersonalDataScan, pseudonyms: Mapping[int, str], progress: Progress, *, with_documents: bool
) -> None:
    """Give the people of a scan their ``pseudonyms``, by person id, in tables, files and history. Labels the action."""
    file_mentions = find_file_mentions(scan, _extract_text, progress)
    eraser = RowAnonymizer(unit, scan, pseudonyms)
    with unit.batch():
        eraser.rewrite_rows()
        _close_requests(eraser, scan.today)
    remove_rows_and_files(eraser, file_mentions, with_documents=with_documents)
    _dissolve_households_of_one(eraser)
    anonymize_history(eraser, progress)

    unit.is_undoable = unit.merges_with_open_editors = False
    choices = {WITH_DOCUMENTS: with_documents, WITH_FIRM_DETAILS: scan.with_firm_details}
    if len(pseudonyms) == 1:
        unit.label(ERASED_MESSAGE, name=next(iter(pseudonyms.values())), **choices)
    else:
        unit.label(MANY_ERASED_MESSAGE, count=len(pseudonyms), **choices)


def _dissolve_households_of_one(eraser: RowAnonymizer) -> None:
    household_ids = {row["household_id"] for row in eraser.scan.rows[HouseholdMember.__tablename__].values()}
    links = load_rows_by_column(
        eraser.unit.session, get_data_spec(HouseholdMember).table, household_ids, "household_id"
    )
    sizes = Counter(link["household_id"] for link in links.values())
    dissolved_ids = {id_ for id_ in household_ids if sizes[id_] <= 1}
    link_ids = [id_ for id_, link in links.items() if link["household_id"] in dissolved_ids]
    eraser.remove(get_data_spec(HouseholdMember), link_ids)
    eraser.remove(get_data_spec(Household), dissolved_ids)


def _close_requests(eraser: RowAnonymizer, today: date) -> None:
    """Mark the open requests of the anonymised people as answered today."""
    spec = get_data_spec(DataRequest)
    for row in load_rows_by_column(eraser.unit.session, spec.table, eraser.scan.rows[spec.name]).values():
        if row["answered_on"] is None:
            eraser.write(spec, row, {"answered_on": today, "answer": row["answer"] or _("Data erased")})


def _extract_text(content: bytes, name: str) -> FileText:
    """Extract a file's text; for a saved e-mail, also its headers and Outlook's UTF-16 strings."""
    extracted = extract_all_text(content)
    if not is_saved_email(name):
        return extracted

    texts = [extracted.text, *(content.decode(encoding, "ignore") for encoding in ("utf-8", "utf-16-le"))]
    with suppress(UnreadableFileError):
        texts += extract_pdf_or_email_pages(content)
    return extracted._replace(text="\n".join(texts))
