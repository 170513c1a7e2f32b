"""Plan and carry out the anonymisation of people."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.privacy.models import DataRequest, Erasure
from secretariat.features.privacy.mutations.anonymize_change_history import anonymize_history
from secretariat.features.privacy.mutations.anonymize_rows import RowAnonymizer
from secretariat.features.privacy.mutations.erase_files import remove_rows_and_files
from secretariat.features.privacy.queries.erasure_plan import build_erasure_plan, iter_erasure_obstacles
from secretariat.features.privacy.queries.files_mentioning_people import find_file_mentions, is_saved_email
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PersonalDataScan,
    get_data_spec,
    load_rows_by_column,
)
from secretariat.features.privacy.rows import ErasurePlan
from secretariat.features.privacy.rules import format_pseudonym
from secretariat.features.privacy.rules.pii_matching_and_redaction import TraceMatcher
from secretariat.features.privacy.service.answer_access_request import load_selected_subjects
from secretariat.formats.table_types import UnreadableFileError
from secretariat.formats.text_extraction import extract_all_text, extract_text_and_stamps


class ErasureBlockedError(UserError):
    """Raised when the association still has dealings with a person to be anonymised."""


def preview_erasure(session: Session, person_ids: Collection[int], today: date, progress: Progress) -> ErasurePlan:
    """Build the erasure plan; if there are obstacles, return only those, without searching files."""
    scan = PersonalDataScan(
        session, load_selected_subjects(session, person_ids, today), today, progress, keeping_names=True
    )
    if blockers := tuple(iter_erasure_obstacles(scan)):
        return ErasurePlan(people=tuple(scan.people), obstacles=blockers)
    return build_erasure_plan(scan, find_file_mentions(scan, _extract_text, progress))


def anonymise(
    unit: WriteUnit, person_ids: Collection[int], today: date, with_documents: bool, progress: Progress
) -> tuple[tuple[str, ...], TraceMatcher]:
    """Anonymise people in tables, files and history; return their pseudonyms and former traces."""
    scan = PersonalDataScan(
        unit.session, load_selected_subjects(unit.session, person_ids, today), today, progress, keeping_names=True
    )
    for obstacle in iter_erasure_obstacles(scan):
        raise ErasureBlockedError(N_("Nobody was made anonymous. {reason}"), reason=obstacle)
    file_mentions = find_file_mentions(scan, _extract_text, progress)
    pseudonyms = {}
    for person in scan.people:
        erasure = unit.add(
            Erasure(party_id=person.id if person.id > 0 else None, erased_on=today, erased_by=unit.actor)
        )
        pseudonyms[person.id] = format_pseudonym(erasure.id)
    eraser = RowAnonymizer(unit, scan, pseudonyms)
    eraser.rewrite_rows()
    _close_requests(eraser, today)
    remove_rows_and_files(eraser, file_mentions, with_documents=with_documents)
    anonymize_history(eraser, progress)
    unit.is_undoable = unit.merges_with_open_editors = False
    if len(pseudonyms) == 1:
        unit.label(N_("Personal data erased: {name}"), name=next(iter(pseudonyms.values())))
    else:
        unit.label(N_("Personal data of {count} people erased"), count=len(pseudonyms))
    return tuple(pseudonyms.values()), scan.traces


def _close_requests(eraser: RowAnonymizer, today: date) -> None:
    """Mark the open requests of the anonymised people as answered today."""
    spec = get_data_spec(DataRequest)
    for row in load_rows_by_column(eraser.unit.session, spec.table, eraser.scan.rows[spec.name]).values():
        if row["answered_on"] is None:
            eraser.write(spec, row, {"answered_on": today, "answer": row["answer"] or _("Data erased")})


def _extract_text(content: bytes, name: str) -> str:
    """Extract a file's text; for a saved e-mail, also its headers and Outlook's UTF-16 strings."""
    if not is_saved_email(name):
        return extract_all_text(content)
    texts = [extract_all_text(content), *(content.decode(encoding, "ignore") for encoding in ("utf-8", "utf-16-le"))]
    with suppress(UnreadableFileError):
        texts += extract_text_and_stamps(content).pages
    return "\n".join(texts)
