"""Texts, their editions and signatures: one method per action."""

from __future__ import annotations

from datetime import date
from mimetypes import guess_type
from pathlib import Path

from sqlalchemy import func, select

from secretariat.association.actions import Actions, reading
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_
from secretariat.mailing.records import Mailing
from secretariat.notes.changes import open_record
from secretariat.pledges import reads
from secretariat.pledges.commands import NoteApproach, SavePledge, SaveSignature, SignTogether, WithdrawSignature
from secretariat.pledges.records import Approach, Edition, Pledge, Signature
from secretariat.pledges.rows import EditionRow, Lobbying, PledgeRow, PledgeSheet, SignatoryLine, SignatureRow
from secretariat.pledges.rules import Commitment, PledgeKind, name_key
from secretariat.store.attachments import attachment, content_of, keep, read_attached
from secretariat.store.units import WriteUnit

_TO_COME = N_("This day is still to come: record what has happened.")


def _wrong(field: str, message: str, **values: object) -> Invalid:
    return Invalid({field: Refusal(message, **values)})


class PledgesService(Actions):
    """Keeps charters and manifestos, and who signed which version."""

    pledges = reading(reads.pledges)
    signatories = reading(reads.signatories)

    def sheet(self, pledge_id: int, on: date | None = None) -> PledgeSheet:
        """A text today, or on another day. Raises ``NotFound``."""
        with self._store.read() as unit:
            return reads.sheet(unit.session, pledge_id, on or self._today(unit))

    def of_party(self, party_id: int) -> tuple[tuple[PledgeRow, SignatoryLine], ...]:
        """Where a party stands today with each text."""
        with self._store.read() as unit:
            return reads.of_party(unit.session, party_id, self._today(unit))

    def lobbying(self) -> Lobbying:
        """The officials who were approached, counted over the last twelve months."""
        with self._store.read() as unit:
            return reads.lobbying(unit.session, self._today(unit))

    def save_pledge(self, command: SavePledge) -> int:
        """Add a text or an edition, or correct one; its id. Raises ``Invalid``, ``NotFound``, ``StaleRecord``."""
        with self._store.write("") as unit:
            if command.dated_on > self._today(unit):
                raise _wrong("dated_on", _TO_COME)
            editions = () if command.id is None else reads.pledge(unit.session, command.id).editions
            _refuse_other_kind(unit, command)
            is_correction = command.is_correction and bool(editions)
            before = editions[:-1] if is_correction else editions
            if before and command.dated_on < before[-1].dated_on:
                raise _wrong(
                    "dated_on",
                    N_("Version {number} is of {date}: the next one cannot be older."),
                    number=before[-1].number,
                    date=date_text(before[-1].dated_on),
                )
            if before and not is_correction and command.text.split() == before[-1].text.split():
                raise _wrong(
                    "text",
                    N_("This is the text of version {number}: change it, or tick that nobody signs again."),
                    number=before[-1].number,
                )
            pledge = unit.save(
                Pledge, command.id, command, is_open=command.is_open or command.kind is PledgeKind.MANIFESTO
            )
            edition = unit.get(Edition, editions[-1].id) if is_correction else Edition(pledge_id=pledge.id)
            if is_correction:
                first = unit.session.scalar(
                    select(func.min(Signature.signed_on)).where(Signature.edition_id == edition.id)
                )
                if first is not None and first < command.dated_on:
                    raise _wrong(
                        "dated_on",
                        N_("This version was signed on {date} already: it cannot be more recent."),
                        date=date_text(first),
                    )
            edition.number = len(before) + 1
            edition.text, edition.dated_on = command.text.strip(), command.dated_on
            edition.adopted_by = command.adopted_by
            unit.add(edition)
            if editions:
                unit.touch(pledge)
            said = (
                N_("“{title}” corrected: the signatures hold")
                if is_correction
                else N_("“{title}”: version {number} recorded")
            )
            unit.label(said, title=pledge.title, number=edition.number)
            return pledge.id

    def remove_edition(self, pledge_id: int) -> None:
        """Remove the edition in force, with the only one its text. Raises ``Refusal`` once it was signed or sent."""
        with self._store.write("") as unit:
            text = reads.pledge(unit.session, pledge_id)
            unit.label(N_("“{title}”: version {number} removed"), title=text.title, number=text.edition.number)
            sent = select(Mailing.id).where(
                Mailing.about_table == Edition.__tablename__, Mailing.about_id == text.edition.id
            )
            used = Refusal(
                N_("Version {number} was signed or sent: it stays. Correct it, or make a new version."),
                number=text.edition.number,
            )
            if unit.session.scalar(sent.limit(1)):
                raise used
            unit.delete(unit.get(Edition, text.edition.id), while_used=used)
            if len(text.editions) == 1:
                unit.delete(unit.get(Pledge, pledge_id))
            else:
                unit.touch(unit.get(Pledge, pledge_id))

    def save_signature(self, command: SaveSignature) -> int:
        """Record a signature or correct one; its id. Raises ``Invalid``, ``Refusal``, ``Archived``, ``StaleRecord``."""
        with self._store.write("") as unit:
            sheet = reads.sheet(unit.session, command.pledge_id, self._today(unit))
            pledge, number = sheet.pledge, command.number or sheet.pledge.edition.number
            edition = next((each for each in pledge.editions if each.number == number), None)
            if edition is None:
                raise _wrong("number", N_("This text has no version {number}."), number=number)
            kept = None if command.id is None else unit.get(Signature, command.id)
            party_id = command.party_id if kept is None else kept.party_id
            party = open_record(unit, party_id) if party_id and kept is None else None
            party_id = party.id if party else party_id
            line = next(
                (each for each in sheet.lines if each.id == party_id or _is_named(each, command, party_id)), None
            )
            name = line.name if line else party.name if party else command.name
            if kept is None and not pledge.is_open and not (line and line.is_member):
                raise _wrong(
                    "name",
                    N_("“{name}” is no member, and only members sign this text: open it to all first."),
                    name=name,
                )
            _refuse_twice(name, [each for each in (line.signatures if line else ()) if each.number == number], command)
            is_person = line.is_person if line and line.id > 0 else command.is_person
            _refuse_day(sheet, edition, command.signed_on)
            _refuse_opinion(pledge, [name] * is_person, command.has_consented)
            party_id = party_id or (line.id if line and line.id > 0 else None)
            _refuse_publishing(unit, {party_id or 0: name}, command)
            unit.label(N_("Signature of {name} recorded"), name=name)
            return unit.save(
                Signature,
                command.id,
                command,
                edition_id=edition.id,
                party_id=party_id,
                is_person=is_person,
                **({"name": "", "email": ""} if party_id else {}),
            ).id

    def sign_together(self, command: SignTogether) -> int:
        """Record many signatures as one action; how many. Who has signed already stays as he is. Raises ``Refusal``."""
        with self._store.write("") as unit:
            sheet, wanted = reads.sheet(unit.session, command.pledge_id, self._today(unit)), set(command.line_ids)
            if wanted - {each.id for each in sheet.lines if each.is_counted}:
                raise Refusal(N_("One of them is no member, or no longer: take him out of the selection."))
            lines = [each for each in sheet.lines if each.id in wanted and each.commitment is not Commitment.SIGNED]
            if not lines:
                raise Refusal(N_("All of them have signed this version already."))
            _refuse_day(sheet, sheet.pledge.edition, command.signed_on)
            _refuse_opinion(sheet.pledge, [each.name for each in lines if each.is_person], command.has_consented)
            _refuse_publishing(unit, {each.id: each.name for each in lines}, command)
            for each in lines:
                if (last := each.signature) and last.withdrawn_on and last.withdrawn_on > command.signed_on:
                    raise _wrong(
                        "signed_on",
                        N_("{name} took a signature back on {date}: a new one cannot be older."),
                        name=each.name,
                        date=date_text(last.withdrawn_on),
                    )
            unit.insert_rows(
                Signature,
                [
                    {
                        "edition_id": sheet.pledge.edition.id,
                        "party_id": each.id if each.id > 0 else None,
                        "name": "" if each.id > 0 else each.name,
                        "email": "" if each.id > 0 else each.signatures[0].email,
                        "is_person": each.is_person,
                        "signer": each.representative,
                        "capacity": each.function,
                        "signed_on": command.signed_on,
                        "means": command.means,
                        "is_public": command.is_public,
                        "has_consented": command.has_consented and each.is_person,
                    }
                    for each in lines
                ],
            )
            said = N_("Signature of {name} recorded") if len(lines) == 1 else N_("{count} signatures recorded")
            unit.label(said, name=lines[0].name if len(lines) == 1 else "", count=len(lines))
            return len(lines)

    def withdraw(self, command: WithdrawSignature) -> None:
        """Note that a signature was taken back. Raises ``Invalid``, ``NotFound``, ``StaleRecord``."""
        with self._store.write(N_("Signature taken back")) as unit:
            signature = unit.load(Signature, command.id, command.version)
            if command.withdrawn_on > self._today(unit):
                raise _wrong("withdrawn_on", _TO_COME)
            if command.withdrawn_on < signature.signed_on:
                raise _wrong(
                    "withdrawn_on",
                    N_("It was signed on {date}: it cannot have been taken back before."),
                    date=date_text(signature.signed_on),
                )
            signature.withdrawn_on = command.withdrawn_on

    def remove_signature(self, signature_id: int) -> None:
        """Remove one that was recorded by mistake. Raises ``NotFound``."""
        with self._store.write(N_("Signature deleted")) as unit:
            unit.delete(unit.get(Signature, signature_id))

    def keep_proof(self, signature_id: int, path: Path) -> None:
        """Keep the signed sheet with a signature. Raises what ``read_attached`` does."""
        self._keep(Signature, signature_id, path)

    def keep_document(self, edition_id: int, path: Path) -> None:
        """Keep the text as it was laid out with an edition; it goes with the request to sign."""
        self._keep(Edition, edition_id, path)

    def _keep(self, kind: type[Signature | Edition], row_id: int, path: Path) -> None:
        content, media_type = read_attached(path), guess_type(path.name)[0] or "application/octet-stream"
        with self._store.write("") as unit:
            unit.label(N_("“{file}” kept"), file=path.name)
            _row(unit, kind, row_id).digest = keep(unit.session, content, file_name=path.name, media_type=media_type)

    def file(self, digest: str) -> tuple[str, bytes]:
        """The name and the bytes of a proof or a document. Raises ``NotFound``."""
        with self._store.read() as unit:
            content = content_of(unit.session, digest)
            return str(
                unit.session.scalar(select(attachment.c.file_name).where(attachment.c.digest == digest))
            ), content

    def note_approach(self, command: NoteApproach) -> int:
        """Count one more approach to an official; its id. Raises ``Invalid``, ``NotFound``."""
        with self._store.write(N_("Approach recorded")) as unit:
            unit.get(Pledge, command.pledge_id)
            if command.made_on > self._today(unit):
                raise _wrong("made_on", _TO_COME)
            return unit.save(Approach, None, command).id

    def remove_approach(self, approach_id: int) -> None:
        """Remove one that was noted by mistake. Raises ``NotFound``."""
        with self._store.write(N_("Approach deleted")) as unit:
            unit.delete(unit.get(Approach, approach_id))


def _row(unit: WriteUnit, kind: type[Signature | Edition], row_id: int) -> Signature | Edition:
    return unit.get(Signature, row_id) if kind is Signature else unit.get(Edition, row_id)


def _holds_on(withdrawn_on: date | None, day: date) -> bool:
    return withdrawn_on is None or withdrawn_on > day


def _is_named(line: SignatoryLine, command: SaveSignature, party_id: int | None) -> bool:
    """Whether somebody who was typed by name has a line already; namesakes among persons differ by their address."""
    if party_id is not None or line.is_person != command.is_person or name_key(line.name) != name_key(command.name):
        return False
    return not line.is_person or (line.id < 0 and line.signatures[0].email.casefold() == command.email.casefold())


def _refuse_other_kind(unit: WriteUnit, command: SavePledge) -> None:
    if command.id is not None and unit.get(Pledge, command.id).kind is not command.kind:
        signed = select(Signature.id).join(Edition).where(Edition.pledge_id == command.id)
        if unit.session.scalar(signed.limit(1)):
            raise _wrong("kind", N_("A text that was signed keeps its kind: make a new text instead."))


def _refuse_twice(name: str, given: list[SignatureRow], command: SaveSignature) -> None:
    """Two signatures of one edition never hold on the same day."""
    until = next((each.withdrawn_on for each in given if each.id == command.id), None)
    if until is not None and until < command.signed_on:
        said = N_("It was taken back on {date}: it cannot have been given later.")
        raise _wrong("signed_on", said, date=date_text(until))
    for each in given:
        if (
            each.id != command.id
            and _holds_on(each.withdrawn_on, command.signed_on)
            and _holds_on(until, each.signed_on)
        ):
            raise _wrong(
                "name",
                N_("{name} signed version {number} on {date} already."),
                name=name,
                number=each.number,
                date=date_text(each.signed_on),
            )


def _refuse_day(sheet: PledgeSheet, edition: EditionRow, signed_on: date) -> None:
    if signed_on > sheet.on:
        raise _wrong("signed_on", _TO_COME)
    if signed_on < edition.dated_on:
        raise _wrong(
            "signed_on",
            N_("Version {number} is of {date}: it cannot have been signed before."),
            number=edition.number,
            date=date_text(edition.dated_on),
        )


def _refuse_publishing(unit: WriteUnit, names: dict[int, str], command: SaveSignature | SignTogether) -> None:
    for party_id, day in reads.leaves_taken_back(unit.session).items() if command.is_public else ():
        if party_id in names and command.signed_on <= day:
            said = N_("{name} took back the leave to publish its name on {date}: give it again in its record first.")
            raise _wrong("is_public", said, name=names[party_id], date=date_text(day))


def _refuse_opinion(pledge: PledgeRow, persons: list[str], has_consented: bool) -> None:
    if persons and pledge.kind is PledgeKind.MANIFESTO and not has_consented:
        raise _wrong(
            "has_consented",
            N_("Signing a manifesto tells an opinion of {name}: ask for express consent, or let an organisation sign."),
            name=persons[0],
        )
