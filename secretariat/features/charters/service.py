"""Provide the service that edits charters and signatures."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import normalize
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method, today_query_method
from secretariat.features.association.paper_files import read_paper_file
from secretariat.features.charters import queries
from secretariat.features.charters.commands import RecordSignatures, SaveCharter, SaveSignature
from secretariat.features.charters.models import Charter, CharterSignature
from secretariat.features.charters.rows import CharterDetail
from secretariat.features.charters.rules import (
    CharterKind,
    SignatureLike,
    build_signatory_key,
    is_publication_refused,
    is_withdrawn_by,
)
from secretariat.features.charters.signatory_export import export_signatories
from secretariat.features.members.models import Party
from secretariat.features.members.queries.consents import load_publication_withdrawals
from secretariat.features.members.queries.merges import resolve_merged_party_id
from secretariat.features.members.queries.payers import load_payer_rows
from secretariat.features.members.rules.members import PartyKind


class ChartersService(BaseService):
    """The charters and their signatures."""

    charters = query_method(queries.load_charters)
    details = today_query_method(queries.load_charter_details)
    signature_dates = today_query_method(queries.load_signature_dates)
    members = today_query_method(load_payer_rows)
    load_file = query_method(queries.load_file)

    def detail(self, charter_id: int, on: date | None = None) -> CharterDetail:
        """Return a charter with its signatures on a day, by default today. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return queries.load_charter_detail(unit.session, on or self._today(unit), charter_id)

    @document_language()
    def export_public_list(self, charter_id: int, target: Path) -> int:
        """Write the signatories who agreed to be named, and return their number. Raises ``UserError``."""
        return export_signatories(target, self.detail(charter_id))

    def save_charter(self, command: SaveCharter) -> int:
        """Add or correct a charter, and return its id. Its signatures stay.

        Raises ``ValidationError``, ``NotFoundError``, ``StaleRecordError``, or the errors of ``read_attachment_file``.
        """
        with self._store.write(N_("Charter saved: {title}"), title=command.title) as unit:
            _check_title_is_free(unit, command)
            _check_not_future(self._today(unit), dated_on=command.dated_on)
            charter = unit.save(Charter, command.id, command, **_store_file(unit, command.file), skipped=("file",))

            if charter.kind is CharterKind.MANIFESTO:
                _check_signatories_consented(unit, charter)
            return charter.id

    def remove_charter(self, charter_id: int) -> None:
        """Delete a charter with its signatures. Raises ``NotFoundError``."""
        with self._store.write() as unit:
            charter = unit.get(Charter, charter_id)
            unit.label(N_("Charter deleted, with its signatures: {title}"), title=charter.title)
            for signature in unit.session.scalars(select(CharterSignature).filter_by(charter_id=charter_id)).all():
                unit.delete(signature)
            unit.delete(charter)

    def save_signature(self, command: SaveSignature) -> int:
        """Record, correct or withdraw a signature, and return its id.

        Raises ``ValidationError``, ``NotFoundError``, ``StaleRecordError``, or the errors of ``read_attachment_file``.
        """
        with self._store.write() as unit:
            charter = unit.get(Charter, command.charter_id)
            stored = None if command.id is None else unit.get(CharterSignature, command.id)
            _check_not_future(self._today(unit), signed_on=command.signed_on, withdrawn_on=command.withdrawn_on)

            name = command.name
            if command.party_id is not None:
                party = unit.get(Party, resolve_merged_party_id(unit.session, command.party_id))
                name = party.name
                is_person = party.kind is PartyKind.PERSON
                command = replace(command, party_id=party.id, is_person=is_person, name="", email="")
                if command.is_public and not (stored and stored.is_public):
                    _check_publication_allowed(unit, [party], command.signed_on)

            _check_no_overlap(unit, command, stored, name)
            if command.is_person and command.withdrawn_on is None:
                _check_opinion_consent(charter, [name], command.has_consented)

            if command.withdrawn_on and not (stored and stored.withdrawn_on):
                unit.label(N_("Signature withdrawn"))
            else:
                unit.label(N_("Signature of {name} recorded"), name=name)
            return unit.save(
                CharterSignature, command.id, command, **_store_file(unit, command.file), skipped=("file",)
            ).id

    def record_signatures(self, command: RecordSignatures) -> int:
        """Record as one action the signatures of those members who have not signed yet, and return their number.

        An agreement to be named also goes to the signatures that were already there. Raises ``ValidationError``,
        ``NotFoundError``, or ``UserError`` if there is nothing to record.
        """
        with self._store.write() as unit:
            charter = unit.get(Charter, command.charter_id)
            _check_not_future(self._today(unit), signed_on=command.signed_on)

            latest = queries.load_party_signatures(unit.session, charter.id)
            parties = []
            agreed_count = 0
            for party_id in dict.fromkeys(command.party_ids):
                party = unit.get(Party, party_id)
                earlier = latest.get(party_id)
                if earlier is None or is_withdrawn_by(earlier, command.signed_on):
                    parties.append(party)
                elif earlier.withdrawn_on is not None:
                    raise _build_overlap_error(earlier, party.name)
                elif command.is_public and not earlier.is_public:
                    _check_publication_allowed(unit, [party], earlier.signed_on)
                    earlier.is_public = True
                    agreed_count += 1

            if not parties and agreed_count:
                unit.label(N_("Agreement to be named publicly recorded"))
                return 0
            if not parties:
                raise UserError(N_("All the selected members have already signed."))

            person_names = [party.name for party in parties if party.kind is PartyKind.PERSON]
            _check_opinion_consent(charter, person_names, command.has_consented)
            if command.is_public:
                _check_publication_allowed(unit, parties, command.signed_on)

            rows = [_build_signature_values(party, command) for party in parties]
            unit.insert_rows(CharterSignature, rows)
            if len(parties) == 1:
                unit.label(N_("Signature of {name} recorded"), name=parties[0].name)
            else:
                unit.label(N_("{count} signatures recorded"), count=len(parties))
            return len(parties)

    def remove_signature(self, signature_id: int) -> None:
        """Delete a signature recorded by mistake. Raises ``NotFoundError``."""
        with self._store.write(N_("Signature deleted")) as unit:
            unit.delete(unit.get(CharterSignature, signature_id))


def _build_signature_values(party: Party, command: RecordSignatures) -> dict[str, object]:
    is_person = party.kind is PartyKind.PERSON
    return {
        "charter_id": command.charter_id,
        "party_id": party.id,
        "is_person": is_person,
        "signed_on": command.signed_on,
        "is_public": command.is_public,
        "has_consented": command.has_consented and is_person,
    }


def _store_file(unit: WriteUnit, file: str) -> dict[str, str]:
    """Store the file at a path, and return the column to set; none for an empty path."""
    if not file:
        return {}
    path = Path(file)
    content = read_paper_file(path)
    digest = store_attachment(unit.session, content, file_name=path.name, media_type=guess_media_type(path.name))
    return {"digest": digest}


def _build_field_error(field: str, message: str, **values: object) -> ValidationError:
    return ValidationError({field: UserError(message, **values)})


def _check_title_is_free(unit: WriteUnit, command: SaveCharter) -> None:
    """Refuse a title that another charter has, since lists and imports name a charter by it."""
    titles = {id_: normalize(title) for id_, title in unit.session.execute(select(Charter.id, Charter.title))}
    title = normalize(command.title)
    is_unchanged = command.id is not None and title == titles.get(command.id)
    if not is_unchanged and title in titles.values():
        raise _build_field_error("title", N_("Another charter has this title. Add its year, for example."))


def _check_not_future(today: date, **days: date | None) -> None:
    for field, day in days.items():
        if day is not None and day > today:
            raise _build_field_error(field, N_("This date is in the future. Enter today or an earlier date."))


def _check_no_overlap(unit: WriteUnit, command: SaveSignature, stored: CharterSignature | None, name: str) -> None:
    """Check that no two signatures of one signatory stand on the same day."""
    key = build_signatory_key(command)
    if stored is not None and build_signatory_key(stored) == key and stored.signed_on == command.signed_on:
        is_reinstated = stored.withdrawn_on is not None and command.withdrawn_on is None
        if not is_reinstated:
            return  # a merged record may hold two, and each must remain editable

    query = select(CharterSignature).filter_by(charter_id=command.charter_id, party_id=command.party_id)
    for other in unit.session.scalars(query):
        is_apart = is_withdrawn_by(other, command.signed_on) or is_withdrawn_by(command, other.signed_on)
        if other is not stored and build_signatory_key(other) == key and not is_apart:
            raise _build_overlap_error(other, name)


def _build_overlap_error(other: SignatureLike, name: str) -> ValidationError:
    if other.withdrawn_on is None:
        return _build_field_error("name", N_("{name} has already signed. Edit that signature in the list."), name=name)
    message = N_("{name} withdrew their signature on {date}. Enter a later date for the new one.")
    return _build_field_error("signed_on", message, name=name, date=format_date(other.withdrawn_on))


def _check_publication_allowed(unit: WriteUnit, parties: Sequence[Party], signed_on: date | None) -> None:
    refusals = load_publication_withdrawals(unit.session)
    for party in parties:
        if is_publication_refused(signed_on, refusals.get(party.id)):
            message = N_(
                "{name} withdrew consent to publication on {date}. Record their new consent in their record first."
            )
            raise _build_field_error("is_public", message, name=party.name, date=format_date(refusals[party.id]))


def _check_opinion_consent(charter: Charter, person_names: Sequence[str], has_consented: bool) -> None:
    if person_names and charter.kind is CharterKind.MANIFESTO and not has_consented:
        message = N_(
            "Signing a manifesto reveals an opinion. Ask {name} for explicit consent, or have an organisation sign."
        )
        raise _build_field_error("has_consented", message, name=person_names[0])


def _check_signatories_consented(unit: WriteUnit, manifesto: Charter) -> None:
    """Refuse to turn into a manifesto a text that persons signed without their explicit consent (NET-43)."""
    query = select(CharterSignature.id).filter_by(
        charter_id=manifesto.id, is_person=True, has_consented=False, withdrawn_on=None
    )
    if unit.session.scalar(query.limit(1)) is not None:
        message = N_("Individuals signed this text without explicit consent. Create a separate manifesto.")
        raise _build_field_error("kind", message)
