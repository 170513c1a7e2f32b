"""Verify the minute book internally and against fingerprints kept elsewhere (docs/design/meetings.md#seals)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.db.attachments import load_attachment_content
from secretariat.features.association.base_service import BaseService
from secretariat.features.meetings.minutes.book_rows import EvidenceCheck, MinuteBookVerification
from secretariat.features.meetings.minutes.fingerprint_log import (
    load_recorded_fingerprints,
    record_latest_fingerprint,
)
from secretariat.features.meetings.minutes.queries.hash_chain import (
    find_missing_sealed_meeting,
    load_chain_links,
    load_references_in_correction,
    load_undone_fingerprints,
)
from secretariat.features.meetings.minutes.queries.seals import count_issued_seal_numbers
from secretariat.features.meetings.minutes.rules.hash_chain import (
    MIN_FINGERPRINT_DIGITS,
    BrokenLink,
    ChainLink,
    FingerprintEvidence,
    NoFingerprintError,
    extract_fingerprints,
    find_first_broken_link,
    format_fingerprint,
    matches_archived_pages,
    parse_typed_fingerprint,
)
from secretariat.formats.text_extraction import extract_pdf_or_email_pages


class MinuteBookVerificationActions(BaseService):
    """Verify the minute book without changing the database."""

    def verify(self) -> BrokenLink | None:
        """Verify the hash chains of the minutes; return the first broken link, or None if intact."""
        with self._store.read() as unit:
            return _find_broken_link(unit.session, *load_chain_links(unit.session))

    def verify_against(
        self, sources: Sequence[Path | str] = (), progress: Progress | None = None
    ) -> MinuteBookVerification:
        """Verify the minute book and compare it with this workstation's log and with external sources.

        A source is the path of a PDF or an e-mail, or a fingerprint as text. Raises ``NoFingerprintError`` if
        it has no fingerprint, and ``UserError`` if it is unreadable.
        """
        parsed_sources = [_read_source(source, progress) for source in sources]

        with self._store.read() as unit:
            session = unit.session
            seals, signed = load_chain_links(session)
            chain_links = (*seals, *signed)
            broken = _find_broken_link(session, seals, signed)

            checks = [
                _compare_source(session, chain_links, name, fingerprints, progress)
                for name, fingerprints in parsed_sources
            ]
            checks += _compare_local_log(session, chain_links)
            in_correction = load_references_in_correction(session)

        return MinuteBookVerification(
            count=len({link.pdf_digest for link in chain_links}),
            broken=broken,
            evidence_checks=tuple(checks),
            in_correction=in_correction,
        )

    def record_fingerprint(self) -> None:
        """Add the latest fingerprint of the file to this workstation's log."""
        record_latest_fingerprint(self._store)

    def reset_fingerprint_log(self) -> None:
        """Restart this workstation's log from the current file, e.g. after restoring a backup on purpose."""
        self._store.check_permission(Permission.COMMON)
        record_latest_fingerprint(self._store, reset=True)


def _find_broken_link(session: Session, seals: Sequence[ChainLink], signed: Sequence[ChainLink]) -> BrokenLink | None:
    broken = find_first_broken_link(seals, count_issued_seal_numbers(session), signed)
    if broken is None and (title := find_missing_sealed_meeting(session)) is not None:
        message = N_("The minutes of “{title}” are marked as sealed but are not in the minute book.")
        return BrokenLink(number=len(seals) + 1, reason=(message, {"title": title}))
    return broken


def _read_source(source: Path | str, progress: Progress | None) -> tuple[str, list[FingerprintEvidence]]:
    """Return the display name of a source and the fingerprints that it contains."""
    if isinstance(source, str):
        return _("The fingerprint entered"), [parse_typed_fingerprint(source)]

    pages = extract_pdf_or_email_pages(source, progress)
    fingerprints = []
    for index, page in enumerate(pages):
        fingerprints += [replace(evidence, earlier_pages=pages[:index]) for evidence in extract_fingerprints(page)]
    if not fingerprints:
        raise NoFingerprintError(
            N_("No fingerprint was found in “{file}”. If it is a scan, enter the code on its last page."),
            file=source.name,
        )
    return _("“{file}”", file=source.name), fingerprints


def _compare_source(
    session: Session,
    chain_links: Sequence[ChainLink],
    source_name: str,
    fingerprints: Sequence[FingerprintEvidence],
    progress: Progress | None,
) -> EvidenceCheck:
    """Check that each fingerprint of a source is in the chains, and that its pages match the archived PDF."""
    matched: list[ChainLink] = []
    archived_pages: dict[str, tuple[str, ...]] = {}
    for evidence in fingerprints:
        link = next((link for link in chain_links if link.fingerprint.startswith(evidence.fingerprint)), None)
        if link is None:
            return EvidenceCheck(agrees=False, text=_describe_unknown(session, source_name, evidence.fingerprint))

        if evidence.page and link.pdf_found:
            if link.pdf_digest not in archived_pages:
                pdf = load_attachment_content(session, link.pdf_digest)
                archived_pages[link.pdf_digest] = extract_pdf_or_email_pages(pdf, progress)
            if not matches_archived_pages(evidence, archived_pages[link.pdf_digest]):
                message = _(
                    "{paper}: {witness} has the right fingerprint, but its text differs from the archived PDF.",
                    paper=link.name,
                    witness=source_name,
                )
                return EvidenceCheck(agrees=False, text=message)
        matched.append(link)

    message = _(
        "{witness} matches the minute book. Last meeting verified: {meeting}.",
        witness=source_name,
        meeting=matched[-1].meeting,
    )
    return EvidenceCheck(agrees=True, text=message)


def _describe_unknown(session: Session, source_name: str, fingerprint: str) -> str:
    values = {"witness": source_name, "fingerprint": format_fingerprint(fingerprint[:MIN_FINGERPRINT_DIGITS])}
    if any(undone.startswith(fingerprint) for undone in load_undone_fingerprints(session)):
        return _(
            "{witness} has the fingerprint {fingerprint}…, which belongs to a signature that was undone.", **values
        )
    return _("{witness} has the fingerprint {fingerprint}…, which is not in the minute book.", **values)


def _compare_local_log(session: Session, chain_links: Sequence[ChainLink]) -> Iterator[EvidenceCheck]:
    """Yield the first logged document that is missing, or else a confirmation if any was logged."""
    digest_by_fingerprint = {link.fingerprint: link.pdf_digest for link in chain_links}
    logged = load_recorded_fingerprints(session)
    missing = [entry for entry in logged if digest_by_fingerprint.get(entry.fingerprint) != entry.pdf_digest]
    undone = load_undone_fingerprints(session) - digest_by_fingerprint.keys() if missing else set()
    lost = next((entry for entry in missing if entry.fingerprint not in undone), None)
    if lost is not None:
        message = _("“{name}” was changed or deleted since this computer last read it.", name=lost.about)
        yield EvidenceCheck(agrees=False, text=message, is_workstation=True)
    elif logged:
        yield EvidenceCheck(
            agrees=True, text=_("The documents read earlier on this computer are unchanged."), is_workstation=True
        )
