"""Provide the service that edits charters, editions and signatures."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import Any

from sqlalchemy import func, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date
from secretariat.db.attachments import attachment, load_attachment_content, read_attachment_file, store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.charters import queries
from secretariat.features.charters.commands import (
    RecordLobbyingApproach,
    RecordSignatures,
    SaveCharter,
    SaveSignature,
    WithdrawSignature,
)
from secretariat.features.charters.models import Charter, CharterEdition, CharterSignature, LobbyingApproach
from secretariat.features.charters.rows import (
    CharterDetail,
    CharterRow,
    EditionRow,
    LobbyingSummary,
    SignatoryLine,
    SignatureRow,
)
from secretariat.features.charters.rules import CharterKind, SignatureStatus, organisation_name_key
from secretariat.features.mail.models import Mailing
from secretariat.features.members.queries.consents import load_publication_withdrawals
from secretariat.features.tasks.mutations import load_writable_party

_FUTURE_DATE_MESSAGE = N_("This date is in the future. Enter today or an earlier date.")


@dataclass(frozen=True, slots=True, kw_only=True)
class _Signatory:
    """Describe who a signature is for, whether or not the charter already lists them."""

    party_id: int | None
    name: str
    is_person: bool
    is_member: bool = False
    signatures: tuple[SignatureRow, ...] = ()


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})


class ChartersService(BaseService):
    """Manage charters and manifestos and the signatures of their editions."""

    charters = query_method(queries.load_charters)
    signatories = query_method(queries.load_signatory_organisations)

    def detail(self, pledge_id: int, on: date | None = None) -> CharterDetail:
        """Return a charter with its signatories on a date (default today). Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return queries.load_charter_detail(unit.session, pledge_id, on or self._today(unit))

    def party_charters(self, party_id: int) -> tuple[tuple[CharterRow, SignatoryLine], ...]:
        """Return a party's current signature status for each charter."""
        with self._store.read() as unit:
            return queries.load_party_charters(unit.session, party_id, self._today(unit))

    def signature_dates(self) -> list[tuple[CharterRow, dict[int, date]]]:
        """Pair each charter with the dates of its valid signatures, by party id."""
        with self._store.read() as unit:
            return queries.load_signature_dates(unit.session, self._today(unit))

    def lobbying(self) -> LobbyingSummary:
        """Return the approaches to officials, with the count over the last twelve months."""
        with self._store.read() as unit:
            return queries.load_lobbying_summary(unit.session, self._today(unit))

    def save_charter(self, command: SaveCharter) -> int:
        """Add a charter or an edition, or correct the current edition; return the charter id.

        Raises ``ValidationError``, ``NotFoundError`` or ``StaleRecordError``.
        """
        with self._store.write() as unit:
            if command.dated_on > self._today(unit):
                raise _build_field_error("dated_on", _FUTURE_DATE_MESSAGE)

            editions = () if command.id is None else queries.load_charter(unit.session, command.id).editions
            _check_kind_change(unit, command)
            is_correction = command.is_correction and bool(editions)
            earlier_editions = editions[:-1] if is_correction else editions
            if earlier_editions:
                _check_follows_edition(earlier_editions[-1], command)

            charter = unit.save(
                Charter, command.id, command, is_open=command.is_open or command.kind is CharterKind.MANIFESTO
            )
            if is_correction:
                edition = unit.get(CharterEdition, editions[-1].id)
                _check_adopted_before_signed(unit, edition, command)
            else:
                edition = CharterEdition(pledge_id=charter.id)

            edition.number = len(earlier_editions) + 1
            edition.text = command.text.strip()
            edition.dated_on = command.dated_on
            edition.adopted_by = command.adopted_by
            unit.add(edition)
            if editions:
                unit.touch(charter)

            if is_correction:
                message = N_("“{title}” corrected, signatures kept")
            else:
                message = N_("“{title}”: version {number} recorded")
            unit.label(message, title=charter.title, number=edition.number)
            return charter.id

    def remove_edition(self, pledge_id: int) -> None:
        """Delete the current edition, and the charter too if it has no other.

        Raises ``UserError`` if the edition was signed or sent.
        """
        with self._store.write() as unit:
            charter = queries.load_charter(unit.session, pledge_id)
            unit.label(N_("“{title}”: version {number} removed"), title=charter.title, number=charter.edition.number)

            sent = select(Mailing.id).where(
                Mailing.about_table == CharterEdition.__tablename__, Mailing.about_id == charter.edition.id
            )
            in_use_error = UserError(
                N_("Version {number} was signed or sent and cannot be deleted. Correct it or create a new version."),
                number=charter.edition.number,
            )
            if unit.session.scalar(sent.limit(1)):
                raise in_use_error

            unit.delete(unit.get(CharterEdition, charter.edition.id), while_used=in_use_error)
            if len(charter.editions) == 1:
                unit.delete(unit.get(Charter, pledge_id))
            else:
                unit.touch(unit.get(Charter, pledge_id))

    def save_signature(self, command: SaveSignature) -> int:
        """Record or correct a signature and return its id.

        Raises ``ValidationError``, ``ArchivedPartyError`` or ``StaleRecordError``.
        """
        with self._store.write() as unit:
            detail = queries.load_charter_detail(unit.session, command.pledge_id, self._today(unit))
            charter = detail.charter
            edition = _get_edition(charter, command.number or charter.edition.number)
            signatory = _identify_signatory(unit, detail, command)

            if command.id is None:
                _check_may_sign(charter, signatory)
            _check_no_overlap(signatory, edition, command)
            _check_signature_date(detail, edition, command.signed_on)
            if signatory.is_person:
                _check_opinion_consent(charter, [signatory.name], command.has_consented)

            values: dict[str, Any] = {"party_id": signatory.party_id, "is_person": signatory.is_person}
            if signatory.party_id is not None:
                _check_publication_consent(unit, {signatory.party_id: signatory.name}, command)
                values |= {"name": "", "email": ""}  # the party's record holds them
            unit.label(N_("Signature of {name} recorded"), name=signatory.name)
            return unit.save(CharterSignature, command.id, command, edition_id=edition.id, **values).id

    def record_signatures(self, command: RecordSignatures) -> int:
        """Record several signatures as one action and return their number, skipping existing ones.

        Raises ``UserError`` if a selected party may not sign or all have already signed.
        """
        with self._store.write() as unit:
            detail = queries.load_charter_detail(unit.session, command.pledge_id, self._today(unit))
            selected_ids = set(command.line_ids)
            if selected_ids - {line.id for line in detail.lines if line.is_counted}:
                raise UserError(N_("One of the selected lines is not a current member. Untick it."))

            lines = [
                line
                for line in detail.lines
                if line.id in selected_ids and line.commitment is not SignatureStatus.SIGNED
            ]
            if not lines:
                raise UserError(N_("All the selected members have already signed this version."))

            _check_signature_date(detail, detail.charter.edition, command.signed_on)
            _check_opinion_consent(
                detail.charter, [line.name for line in lines if line.is_person], command.has_consented
            )
            _check_publication_consent(unit, {line.id: line.name for line in lines}, command)
            for line in lines:
                _check_not_before_withdrawal(line, command.signed_on)

            rows = [_build_signature_values(line, detail.charter.edition, command) for line in lines]
            unit.insert_rows(CharterSignature, rows)
            message = N_("Signature of {name} recorded") if len(lines) == 1 else N_("{count} signatures recorded")
            unit.label(message, name=lines[0].name if len(lines) == 1 else "", count=len(lines))
            return len(lines)

    def withdraw(self, command: WithdrawSignature) -> None:
        """Record the withdrawal of a signature.

        Raises ``ValidationError`` for an impossible date, ``NotFoundError`` or ``StaleRecordError``.
        """
        with self._store.write(N_("Signature withdrawn")) as unit:
            signature = unit.load(CharterSignature, command.id, command.version)
            if command.withdrawn_on > self._today(unit):
                raise _build_field_error("withdrawn_on", _FUTURE_DATE_MESSAGE)
            if command.withdrawn_on < signature.signed_on:
                raise _build_field_error(
                    "withdrawn_on",
                    N_("The signature is dated {date}. It cannot have been withdrawn earlier."),
                    date=format_date(signature.signed_on),
                )
            signature.withdrawn_on = command.withdrawn_on

    def remove_signature(self, signature_id: int) -> None:
        """Delete a signature recorded by mistake. Raises ``NotFoundError``."""
        with self._store.write(N_("Signature deleted")) as unit:
            unit.delete(unit.get(CharterSignature, signature_id))

    def attach_proof(self, signature_id: int, path: Path) -> None:
        """Attach the signed form to a signature.

        Raises ``UserError`` for an empty or oversized file, and ``InfrastructureError`` if it is unreadable.
        """
        self._attach_file(CharterSignature, signature_id, path)

    def attach_document(self, edition_id: int, path: Path) -> None:
        """Attach the laid-out text to an edition; it is enclosed with requests to sign.

        Raises ``UserError`` for an empty or oversized file, and ``InfrastructureError`` if it is unreadable.
        """
        self._attach_file(CharterEdition, edition_id, path)

    def _attach_file(self, kind: type[CharterSignature | CharterEdition], row_id: int, path: Path) -> None:
        content = read_attachment_file(path)
        media_type = guess_media_type(path.name)
        with self._store.write() as unit:
            unit.label(N_("“{file}” attached"), file=path.name)
            digest = store_attachment(unit.session, content, file_name=path.name, media_type=media_type)
            _load_record(unit, kind, row_id).digest = digest

    def load_attachment(self, digest: str) -> tuple[str, bytes]:
        """Return the file name and content of a proof or document. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            content = load_attachment_content(unit.session, digest)
            name = unit.session.scalar(select(attachment.c.file_name).where(attachment.c.digest == digest))
            return str(name), content

    def record_approach(self, command: RecordLobbyingApproach) -> int:
        """Record a lobbying approach to an official and return its id.

        Raises ``ValidationError`` for a future date, or ``NotFoundError``.
        """
        with self._store.write(N_("Lobbying contact recorded")) as unit:
            unit.get(Charter, command.pledge_id)
            if command.made_on > self._today(unit):
                raise _build_field_error("made_on", _FUTURE_DATE_MESSAGE)
            return unit.save(LobbyingApproach, None, command).id

    def remove_approach(self, approach_id: int) -> None:
        """Delete a lobbying approach recorded by mistake. Raises ``NotFoundError``."""
        with self._store.write(N_("Lobbying contact deleted")) as unit:
            unit.delete(unit.get(LobbyingApproach, approach_id))


def _load_record(
    unit: WriteUnit, kind: type[CharterSignature | CharterEdition], row_id: int
) -> CharterSignature | CharterEdition:
    return unit.get(CharterSignature, row_id) if kind is CharterSignature else unit.get(CharterEdition, row_id)


def _get_edition(charter: CharterRow, number: int) -> EditionRow:
    for edition in charter.editions:
        if edition.number == number:
            return edition
    raise _build_field_error("number", N_("This text has no version {number}."), number=number)


def _identify_signatory(unit: WriteUnit, detail: CharterDetail, command: SaveSignature) -> _Signatory:
    """Identify the signatory by party, or else by typed name. A corrected signature keeps its party."""
    party_id = command.party_id
    name = command.name
    if command.id is not None:
        party_id = unit.get(CharterSignature, command.id).party_id
    elif party_id:
        party = load_writable_party(unit, party_id)
        party_id = party.id
        name = party.name

    for line in detail.lines:
        if line.id == party_id or _matches_typed_name(line, command, party_id):
            return _Signatory(
                party_id=line.party_id,
                name=line.name,
                is_person=line.is_person,
                is_member=line.is_member,
                signatures=line.signatures,
            )
    return _Signatory(party_id=party_id or None, name=name, is_person=command.is_person)


def _build_signature_values(line: SignatoryLine, edition: EditionRow, command: RecordSignatures) -> dict[str, Any]:
    return {
        "edition_id": edition.id,
        "party_id": line.party_id,
        "name": line.name if line.is_outsider else "",
        "email": line.latest_signature.email if line.is_outsider else "",
        "is_person": line.is_person,
        "signer": line.representative,
        "capacity": line.function,
        "signed_on": command.signed_on,
        "means": command.means,
        "is_public": command.is_public,
        "has_consented": command.has_consented and line.is_person,
    }


def _is_valid_on(withdrawn_on: date | None, day: date) -> bool:
    return withdrawn_on is None or withdrawn_on > day


def _matches_typed_name(line: SignatoryLine, command: SaveSignature, party_id: int | None) -> bool:
    """Return whether a line is the signatory typed by name; persons must also match by e-mail."""
    if party_id is not None or line.is_person != command.is_person:
        return False
    if organisation_name_key(line.name) != organisation_name_key(command.name):
        return False
    if not line.is_person:
        return True
    return line.is_outsider and line.latest_signature.email.casefold() == command.email.casefold()


def _check_kind_change(unit: WriteUnit, command: SaveCharter) -> None:
    if command.id is not None and unit.get(Charter, command.id).kind is not command.kind:
        signed = select(CharterSignature.id).join(CharterEdition).where(CharterEdition.pledge_id == command.id)
        if unit.session.scalar(signed.limit(1)):
            raise _build_field_error(
                "kind", N_("The type of a signed text cannot be changed. Create a new charter instead.")
            )


def _check_follows_edition(previous: EditionRow, command: SaveCharter) -> None:
    if command.dated_on < previous.dated_on:
        raise _build_field_error(
            "dated_on",
            N_("Version {number} is dated {date}. The new version cannot be earlier."),
            number=previous.number,
            date=format_date(previous.dated_on),
        )
    if not command.is_correction and command.text.split() == previous.text.split():
        raise _build_field_error(
            "text",
            N_("The text is the same as version {number}. Edit it, or tick “Keep the existing signatures”."),
            number=previous.number,
        )


def _check_adopted_before_signed(unit: WriteUnit, edition: CharterEdition, command: SaveCharter) -> None:
    first_signed_on = unit.session.scalar(
        select(func.min(CharterSignature.signed_on)).where(CharterSignature.edition_id == edition.id)
    )
    if first_signed_on is not None and first_signed_on < command.dated_on:
        raise _build_field_error(
            "dated_on",
            N_("This version was already signed on {date}. It cannot have been adopted later."),
            date=format_date(first_signed_on),
        )


def _check_may_sign(charter: CharterRow, signatory: _Signatory) -> None:
    if not charter.is_open and not signatory.is_member:
        message = N_("“{name}” is not a member. Use “Correct the text” to allow non-members to sign.")
        raise _build_field_error("name", message, name=signatory.name)


def _check_not_before_withdrawal(line: SignatoryLine, signed_on: date) -> None:
    """Check that a new signature does not predate the withdrawal of the latest one, whatever its edition."""
    withdrawn_on = line.signature.withdrawn_on if line.signature else None
    if withdrawn_on is not None and _is_valid_on(withdrawn_on, signed_on):
        message = N_("{name} withdrew their signature on {date}. The new signature cannot be earlier.")
        raise _build_field_error("signed_on", message, name=line.name, date=format_date(withdrawn_on))


def _check_no_overlap(signatory: _Signatory, edition: EditionRow, command: SaveSignature) -> None:
    """Check that no two signatures of one edition are valid on the same date."""
    signatures = [signature for signature in signatory.signatures if signature.number == edition.number]
    until = next((signature.withdrawn_on for signature in signatures if signature.id == command.id), None)
    if until is not None and until < command.signed_on:
        message = N_("This signature was withdrawn on {date}. Enter an earlier signature date.")
        raise _build_field_error("signed_on", message, date=format_date(until))

    for signature in signatures:
        overlaps = _is_valid_on(signature.withdrawn_on, command.signed_on) and _is_valid_on(until, signature.signed_on)
        if overlaps and signature.id != command.id:
            raise _build_field_error(
                "name",
                N_("{name} already signed version {number} on {date}."),
                name=signatory.name,
                number=signature.number,
                date=format_date(signature.signed_on),
            )


def _check_signature_date(detail: CharterDetail, edition: EditionRow, signed_on: date) -> None:
    if signed_on > detail.on:
        raise _build_field_error("signed_on", _FUTURE_DATE_MESSAGE)
    if signed_on < edition.dated_on:
        raise _build_field_error(
            "signed_on",
            N_("Version {number} is dated {date}. It cannot have been signed earlier."),
            number=edition.number,
            date=format_date(edition.dated_on),
        )


def _check_publication_consent(
    unit: WriteUnit, names: dict[int, str], command: SaveSignature | RecordSignatures
) -> None:
    if not command.is_public:
        return
    for party_id, day in load_publication_withdrawals(unit.session).items():
        if party_id in names and command.signed_on <= day:
            message = N_(
                "{name} withdrew consent to publication on {date}. Record their new consent in their record first."
            )
            raise _build_field_error("is_public", message, name=names[party_id], date=format_date(day))


def _check_opinion_consent(charter: CharterRow, persons: list[str], has_consented: bool) -> None:
    if persons and charter.kind is CharterKind.MANIFESTO and not has_consented:
        raise _build_field_error(
            "has_consented",
            N_(
                "Signing a manifesto reveals an opinion. Ask {name} for explicit consent, or have an organisation sign."
            ),
            name=persons[0],
        )
