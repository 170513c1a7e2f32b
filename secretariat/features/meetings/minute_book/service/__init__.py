"""Sign, approve and seal minutes, and correct them with errata (decision 050)."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any, NoReturn
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date, format_list
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import load_attachment_content, store_attachment
from secretariat.db.change_journal import RowChange
from secretariat.db.model_base import Base
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import query_method
from secretariat.features.meetings import queries as meeting_queries
from secretariat.features.meetings.minute_book import queries
from secretariat.features.meetings.minute_book.documents import build_erratum_document, build_minute_book_listing
from secretariat.features.meetings.minute_book.models import Seal, SignedDocument
from secretariat.features.meetings.minute_book.queries import find_last_seal, find_last_signed_document
from secretariat.features.meetings.minute_book.queries.minutes_approval import find_approving_meeting, load_approval_row
from secretariat.features.meetings.minute_book.queries.snapshot_for_sealing import (
    APPROVAL_COLUMNS,
    MEETING_TABLES,
    build_meeting_snapshot,
    load_embedded_annexes,
)
from secretariat.features.meetings.minute_book.rows import ApprovalRow, SealRow, SignedDocumentRow
from secretariat.features.meetings.minute_book.rules import (
    CONTENT_FORMAT,
    SealKind,
    compute_chain_fingerprint,
    format_fingerprint_footer,
    format_signed_name,
    to_canonical_json,
)
from secretariat.features.meetings.minute_book.service.generate_official_documents import (
    MinutesOutputActions,
    check_minutes_signed,
)
from secretariat.features.meetings.minute_book.service.integrity_verification import MinuteBookVerificationActions
from secretariat.features.meetings.minutes import queries as minutes_queries
from secretariat.features.meetings.minutes.documents import build_full_minutes
from secretariat.features.meetings.minutes.queries import load_annexes, load_checks_for_facts
from secretariat.features.meetings.minutes.rules.attendance_text import format_signing_line
from secretariat.features.meetings.minutes.rules.fact_placeholders import add_signing_line, extract_rewordings
from secretariat.features.meetings.minutes.rules.minutes_generator import is_linked_to_facts, render_minutes
from secretariat.features.meetings.minutes.service.save_text_and_annexes import get_or_create_minutes
from secretariat.features.meetings.models import Meeting, MeetingDocument, MeetingMinutes
from secretariat.features.meetings.pdf.minutes import MinutesContent, write_minutes
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft
from secretariat.features.meetings.rules import (
    HELD_MEETING_STATES,
    LOCKED_MINUTES,
    MeetingState,
    MinutesState,
    awaits_closing,
)
from secretariat.features.meetings.service import mark_meeting_ended
from secretariat.features.meetings.service.base_and_state_checks import (
    MeetingSealedError,
    check_minutes_not_sealed,
    check_minutes_not_signed,
)
from secretariat.features.meetings.voting.models import BallotMark, CandidateVotes, ElectionRound, Resolution
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.printed_list import write_listing


class SealUndoError(UserError):
    """A seal and the data that it covers cannot be undone."""


class SignatureUndoError(UserError):
    """Only the latest signature can be undone."""


_SIGNATURE_TABLES = frozenset({Meeting.__tablename__, MeetingMinutes.__tablename__})


def _build_paths() -> dict[str, tuple[tuple[str, str], ...]]:
    """Map each table to the ``(column, referenced table)`` pairs that lead to its meeting."""
    meeting = Meeting.__tablename__
    paths: dict[str, tuple[tuple[str, str], ...]] = {
        model.__tablename__: ((column, parent.__tablename__ if parent else meeting),)
        for model, column, parent in MEETING_TABLES
    }
    to_round = ("round_id", ElectionRound.__tablename__)
    return paths | {
        MeetingMinutes.__tablename__: (("meeting_id", meeting),),
        MeetingDocument.__tablename__: (("meeting_id", meeting),),
        CandidateVotes.__tablename__: (to_round,),
        BallotMark.__tablename__: (("resolution_id", Resolution.__tablename__), to_round),
    }


_PATHS = _build_paths()


def check_replay_allowed(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Reject an undo or redo that changes a sealed or signed meeting.

    Raises ``SealUndoError`` or ``MinutesLockedError``. Undoing the signature itself, stored in the meeting and minutes
    rows, is allowed.
    """
    if signature_changes := [change for change in changes if change.table == SignedDocument.__tablename__]:
        _check_last_signature(unit.session, signature_changes)
    for meeting_id, tables in _group_tables_by_meeting(unit.session, changes).items():
        meeting = unit.session.get(Meeting, meeting_id)
        if meeting is None:
            continue
        try:
            check_minutes_not_sealed(meeting)
        except MeetingSealedError as error:
            raise SealUndoError(error.message, **error.values) from None
        if not tables & _SIGNATURE_TABLES:
            check_minutes_not_signed(meeting)


def _check_last_signature(session: Session, signature_changes: Sequence[RowChange]) -> None:
    """Allow undo and redo only at the end of the signature chain.

    There may be several changes, because an erratum can archive legacy minutes with it.
    """
    values, last, seal = (
        signature_changes[0].after or signature_changes[0].before,
        find_last_signed_document(session),
        find_last_seal(session),
    )
    is_last = last is not None and last.id in {change.first_id for change in signature_changes}
    is_next = values["previous"] == (last.fingerprint if last else "")
    if not (is_last or is_next) or values["after_seal"] != (seal.number if seal else 0):
        raise SignatureUndoError(
            N_("This signature cannot be undone because other minutes were signed or sealed since.")
        )


def _group_tables_by_meeting(session: Session, changes: Sequence[RowChange]) -> dict[int, set[str]]:
    """Return the names of the changed tables by meeting id."""
    tables: dict[int, set[str]] = {}
    for change in changes:
        values = {**(change.before or {}), **(change.after or {})} if change.operation != "block" else {}
        meeting_id = _find_meeting_id(session, change.table, change.first_id, values)
        if meeting_id is not None:
            tables.setdefault(meeting_id, set()).add(change.table)
    return tables


def _find_meeting_id(session: Session, table: str, row_id: int, values: Mapping[str, Any]) -> int | None:
    if table == Meeting.__tablename__:
        return row_id
    columns = Base.metadata.tables[table].c
    for column, parent_table in _PATHS.get(table, ()):
        parent_id = values.get(column)
        if parent_id is None:
            parent_id = session.scalar(select(columns[column]).where(columns.id == row_id))
        if parent_id is not None:
            return _find_meeting_id(session, parent_table, int(parent_id), {})
    return None


KEEP_SEAL = "register.keep_seal"
_LOCK_SERIES = "signed"  # A counter used only as a lock between workstations.


def archive_signed_document(
    unit: WriteUnit, meeting: Meeting, signed_on: date, today: date, *, erratum: str = "", is_generated: bool = False
) -> SignedDocument:
    """Add the minutes, or an ``erratum``, to the signature chain and store the fingerprinted PDF."""
    session, kind = unit.session, SealKind.ERRATUM if erratum else SealKind.MINUTES
    session.flush()
    session.expire_all()  # Hash the values as the database returns them, which is how they are verified.
    content: dict[str, Any] = {}
    draft = load_minutes_draft(session, meeting, today)
    facts = minutes_queries.load_meeting_facts(session, meeting, now=unit.now, today=today)
    if erratum:
        content["text"] = erratum
        document = build_erratum_document(draft, facts, erratum, queries.load_signed_document_rows(session, meeting)[0])
    else:
        content["facts"] = build_meeting_snapshot(session, meeting)
        del content["facts"]["convocations"]  # A returned convocation can still be handled in the outbox.
        for name in APPROVAL_COLUMNS:
            del content["facts"]["minutes"][name]
        content["annexes"] = [annex.digest for annex in load_annexes(session, meeting.id) if annex.digest]
        document = replace(
            build_full_minutes(draft, facts, is_generated=is_generated),
            annexes=load_embedded_annexes(session, meeting.id),
        )
    return append_signed_document(unit, meeting, kind, signed_on, content, document)


def append_signed_document(
    unit: WriteUnit,
    meeting: Meeting,
    kind: SealKind,
    signed_on: date,
    values: Mapping[str, Any],
    document: MinutesContent,
) -> SignedDocument:
    """Chain ``values`` after the last signature, and store the document as a PDF that bears their fingerprint."""
    session = unit.session
    unit.take_number(_LOCK_SERIES)
    last, seal = queries.find_last_signed_document(session), queries.find_last_seal(session)
    previous, after_seal = last.fingerprint if last else "", seal.number if seal else 0
    content = _build_base_content(unit, meeting, kind, last) | {
        "signed_on": signed_on.isoformat(),
        "after_seal": after_seal,
        "quotes": _build_quotes(seal),
        **values,
    }
    text, pdf = to_canonical_json(content), io.BytesIO()
    fingerprint = compute_chain_fingerprint(previous, text)
    write_minutes(
        pdf,
        replace(
            document,
            mark=format_fingerprint_footer(format_signed_name(kind, meeting.reference, signed_on), fingerprint),
        ),
    )
    digest = store_attachment(
        session, pdf.getvalue(), file_name=f"{meeting.reference}.pdf", media_type="application/pdf"
    )
    return unit.add(
        SignedDocument(
            meeting_id=meeting.id,
            kind=kind,
            signed_on=signed_on,
            after_seal=after_seal,
            content=text,
            previous=previous,
            fingerprint=fingerprint,
            pdf_digest=digest,
        )
    )


def seal_document(unit: WriteUnit, meeting: Meeting, document: SignedDocument, today: date) -> Seal:
    """Enter a signed document in the minute book under the next number, keeping its signed PDF."""
    unit.take_number(_LOCK_SERIES)
    session, number = unit.session, unit.take_number(queries.SERIES)
    session.flush()
    session.expire_all()
    last, is_minutes = queries.find_last_seal(session), document.kind is SealKind.MINUTES
    title = _("Erratum: {title}", title=meeting.title) if document.kind is SealKind.ERRATUM else meeting.title
    if document.kind is SealKind.SHORT and (version := len(queries.load_signed_records(session, meeting.id))) > 1:
        title = _("{title} (version {number})", title=title, number=version)
    content = _build_base_content(unit, meeting, document.kind, last) | {
        "number": number,
        "title": title,
        "sealed_on": today.isoformat(),
        "pdf": document.pdf_digest,
        "quotes": _build_quotes(document, queries.find_last_signed_document(session)),
    }
    if is_minutes:
        minutes = build_meeting_snapshot(session, meeting)["minutes"]
        content["facts"] = {"minutes": {name: minutes[name] for name in APPROVAL_COLUMNS}}
    previous, text = last.fingerprint if last else "", to_canonical_json(content)
    unit.set_undo_handler(KEEP_SEAL, number=number)
    return unit.add(
        Seal(
            number=number,
            meeting_id=meeting.id,
            kind=document.kind,
            title=title,
            content=text,
            previous=previous,
            fingerprint=compute_chain_fingerprint(previous, text),
            pdf_digest=document.pdf_digest,
            sealed_at=unit.now,
        )
    )


def _build_base_content(
    unit: WriteUnit, meeting: Meeting, kind: SealKind, last: Seal | SignedDocument | None
) -> dict[str, Any]:
    return {
        "format": CONTENT_FORMAT,
        "kind": kind.value,
        "meeting_id": meeting.id,
        "reference": meeting.reference,
        "association": association_queries.load_association_detail(unit.session).name,
        "previous_pdf": last.pdf_digest if last else "",
    }


def _build_quotes(*documents: Seal | SignedDocument | None) -> dict[str, str]:
    return {document.fingerprint: document.pdf_digest for document in documents if document is not None}


def reject_unsealing(unit: WriteUnit, values: Mapping[str, Any]) -> NoReturn:
    raise SealUndoError(
        N_("Entry no. {number} cannot be removed from the minute book. To correct it, add an erratum."),
        number=values["number"],
    )


class MinutesStateError(UserError):
    """The minutes cannot move from their current state to the requested one."""


class MeetingNotHeldError(MinutesStateError):
    """The meeting is not recorded as held."""


class MinutesIncompleteError(MinutesStateError):
    """The minutes lack mandatory information (AG-34)."""


class EmptyErratumError(UserError):
    """The text of the erratum is empty."""


class MinuteBookService(MinutesOutputActions, MinuteBookVerificationActions):
    """Take minutes from draft to signed, approved and sealed."""

    entries = query_method(queries.load_seal_rows)

    def approval(self, meeting_id: int) -> ApprovalRow:
        """Return the signature, approval and sealing status of the minutes of a meeting."""
        with self._store.read() as unit:
            return load_approval_row(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def sign(
        self, meeting_id: int, on: date | None = None, *, place: str = "", is_held: bool = False
    ) -> SignedDocumentRow:
        """Sign the minutes on a date (default today) at a ``place``, if given: lock their text and archive them as PDF.

        ``is_held`` also records that the meeting took place. Minutes approved while still a draft become approved at
        once. Raises ``MeetingNotHeldError``, ``MinutesIncompleteError`` or ``MinutesStateError``.
        """
        with self._store.write("") as unit:
            session, meeting, today = unit.session, unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Minutes of “{title}” signed"), title=meeting.title)
            _check_formal(session, meeting)
            if meeting.minutes_state in LOCKED_MINUTES:
                raise MinutesStateError(N_("The minutes of “{title}” are already signed."), title=meeting.title)
            _ensure_held(unit, meeting, today, is_held=is_held)
            if (day := on or today) < meeting.held_on:
                raise MinutesStateError(
                    N_("Minutes cannot be signed before the meeting. Choose {date} or a later date."),
                    date=format_date(meeting.held_on),
                )
            facts = minutes_queries.load_meeting_facts(session, meeting, now=unit.now, today=today)
            checks = load_checks_for_facts(session, meeting, facts, today)
            if lacking := [check.text for check in checks if check.is_required and not check.is_met]:
                raise MinutesIncompleteError(
                    N_("Complete the minutes before signing them. Missing: {things}."), things=format_list(lacking)
                )
            minutes = get_or_create_minutes(unit, meeting)
            is_generated, minutes.rewordings = is_linked_to_facts(facts, minutes.body), extract_rewordings(minutes.body)
            signing_line = format_signing_line(collapse_spaces(place), day)
            minutes.body, minutes.signed_on = add_signing_line(render_minutes(facts, minutes.body), signing_line), day
            minutes.chaired_by = minutes.chaired_by or (facts.signing_chair.text if facts.signing_chair else "")
            minutes.secretary = minutes.secretary or (facts.signing_secretary.text if facts.signing_secretary else "")
            if minutes.approved_on is None and (later := find_approving_meeting(session, meeting)) is not None:
                minutes.approved_on, minutes.approved_in_id = later.held_on, later.id
            meeting.minutes_state = MinutesState.APPROVED if minutes.approved_on else MinutesState.SIGNED
            archive_signed_document(unit, meeting, day, today, is_generated=is_generated)
            document = queries.load_signed_document_rows(session, meeting)[0]
        self.record_fingerprint()
        return document

    def approve(self, meeting_id: int, in_meeting_id: int | None = None, on: date | None = None) -> None:
        """Mark signed minutes as approved without a recorded vote.

        The date defaults to that of the approving meeting, else today. Raises ``MinutesStateError``.
        """
        with self._store.write("") as unit:
            meeting = unit.load(Meeting, meeting_id)
            unit.label(N_("Minutes of “{title}” approved"), title=meeting.title)
            check_minutes_not_sealed(meeting)
            check_minutes_signed(meeting)
            if meeting.minutes_state is MinutesState.APPROVED:
                raise MinutesStateError(N_("The minutes of “{title}” are already approved."), title=meeting.title)
            later = None if in_meeting_id is None else unit.get(Meeting, in_meeting_id)
            if later is not None and (later.id == meeting.id or later.held_on < meeting.held_on):
                raise MinutesStateError(
                    N_("“{title}” cannot approve these minutes. Choose a later meeting."), title=later.title
                )
            if (day := on or (later.held_on if later else self._today(unit))) < meeting.held_on:
                raise MinutesStateError(
                    N_("Minutes cannot be approved before the meeting. Choose {date} or a later date."),
                    date=format_date(meeting.held_on),
                )
            minutes = _load_minutes(unit, meeting)
            minutes.approved_on, minutes.approved_in_id = day, in_meeting_id
            meeting.minutes_state = MinutesState.APPROVED

    def seal(self, meeting_id: int, *, is_held: bool = False) -> SealRow:
        """Enter the minutes and their errata in the minute book for good; return the minutes' entry.

        Minutes signed by an earlier program version are archived now and may need ``is_held``, as in :meth:`sign`.
        """
        with self._store.write("") as unit:
            meeting, today = unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Minutes of “{title}” sealed"), title=meeting.title)
            if meeting.minutes_state is MinutesState.SEALED:
                raise MinutesStateError(N_("The minutes of “{title}” are already sealed."), title=meeting.title)
            check_minutes_signed(meeting)
            if load_approval_row(unit.session, meeting, today).next_step is not MinutesState.SEALED:
                raise MinutesStateError(
                    N_("The minutes of “{title}” must be approved by a later meeting before they are sealed."),
                    title=meeting.title,
                )
            _ensure_held(unit, meeting, today, is_held=is_held)
            _archive_legacy_minutes(unit, meeting, today)
            for document in queries.load_signed_records(unit.session, meeting_id):
                seal_document(unit, meeting, document, today)
            meeting.minutes_state = MinutesState.SEALED
            row = queries.load_seal_rows(unit.session, meeting_id)[0]
        self.record_fingerprint()
        return row

    def add_erratum(self, meeting_id: int, text: str) -> SignedDocumentRow:
        """Archive a correction of signed minutes, and seal it if the minutes are sealed."""
        if not text.strip():
            raise EmptyErratumError(N_("Enter the text of the erratum."))
        with self._store.write("") as unit:
            meeting, today = unit.load(Meeting, meeting_id), self._today(unit)
            unit.label(N_("Erratum to “{title}” added"), title=meeting.title)
            _check_formal(unit.session, meeting)
            check_minutes_signed(meeting)
            if not queries.load_signed_document_rows(unit.session, meeting):
                _ensure_held(unit, meeting, today, is_held=False)
                _archive_legacy_minutes(unit, meeting, today)
            signed = archive_signed_document(unit, meeting, today, today, erratum=text.strip())
            if meeting.minutes_state is MinutesState.SEALED:
                seal_document(unit, meeting, signed, today)
            else:
                # Detects a concurrent seal and stops the signature from being undone first.
                unit.touch(meeting)
            document = queries.load_signed_document_rows(unit.session, meeting)[-1]
        self.record_fingerprint()
        return document

    def archived_pdf(self, seal_id: int) -> bytes:
        """Return the archived PDF of a minute book entry."""
        with self._store.read() as unit:
            return load_attachment_content(unit.session, unit.get(Seal, seal_id).pdf_digest)

    def print_minute_book(self, target: Target) -> int:
        """Write the index of the minute book, with fingerprints, as PDF; return the page count."""
        with self._store.read() as unit:
            session, association = unit.session, association_queries.load_association_detail(unit.session)
            listing = build_minute_book_listing(
                association,
                association_queries.load_logo(session),
                queries.load_seal_rows(session),
                ZoneInfo(association.time_zone),
                queries.load_latest_citation(session),
            )
        return write_listing(target, listing)


def _check_formal(session: Session, meeting: Meeting) -> None:
    if meeting_queries.is_short_minutes_started(session, meeting.id):
        raise MinutesStateError(
            N_("“{title}” has meeting notes. Open them, then choose “Finish” or “Correct”."), title=meeting.title
        )


def _load_minutes(unit: WriteUnit, meeting: Meeting) -> MeetingMinutes:
    minutes = meeting_queries.load_minutes_record(unit.session, meeting.id)
    assert minutes is not None
    return minutes


def _ensure_held(unit: WriteUnit, meeting: Meeting, today: date, *, is_held: bool) -> None:
    """Check that the meeting took place, recording it if ``is_held``. A past date is not enough."""
    if meeting.state in HELD_MEETING_STATES:
        return
    if meeting.state is MeetingState.CANCELLED:
        raise MinutesStateError(N_("“{title}” was cancelled and has no minutes."), title=meeting.title)
    if awaits_closing(meeting.state, meeting.minutes_state):
        raise MinutesStateError(N_("The meeting “{title}” is still open. Close it first."), title=meeting.title)
    if not is_held and meeting.held_on <= today:
        raise MeetingNotHeldError(N_("Mark “{title}” as held first."), title=meeting.title)
    mark_meeting_ended(unit, meeting, MeetingState.CLOSED, today)


def _archive_legacy_minutes(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Archive minutes signed by an earlier program version, which archived only when sealing."""
    if not queries.load_signed_records(unit.session, meeting.id):
        archive_signed_document(unit, meeting, _load_minutes(unit, meeting).signed_on or today, today)
