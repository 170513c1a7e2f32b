"""The settings of the association: one method per action."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import fields
from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association import reads
from secretariat.association.actions import Actions, reading
from secretariat.association.changes import record_rules
from secretariat.association.commands import CreateAssociation, SaveSignatory, SetStatute, SetWording, UpdateAssociation
from secretariat.association.phrases import delivered_subject, delivered_wording
from secretariat.association.records import Association, Signatory, StatuteParameter, Wording
from secretariat.association.rules import PARAMETER_OF, Period, membership_period
from secretariat.base.apart import Perished
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.fields import KEPT, made_from
from secretariat.base.i18n import N_, _
from secretariat.documents.pictures import clean_picture
from secretariat.store.attachments import keep
from secretariat.store.store import Store
from secretariat.store.units import WriteUnit


class AssociationExists(Refusal):
    """The file has its association already."""


class CurrencyInUse(Refusal):
    """Amounts are kept in the present currency."""


class AssociationService(Actions):
    """Reads and changes the association's identity, statutes, signatories and wordings.

    ``has_amounts`` tells whether the file holds any amount; ``followed`` stands around a change of the statutes, so
    that the resolutions that wait follow it: the features that know stand above this one.
    """

    sheet = reading(reads.association_sheet)
    logo = reading(reads.logo)
    statutes = reading(reads.statutes_on)
    statute_rows = reading(reads.statute_rows)
    signatories = reading(reads.signatories)
    wording = reading(reads.wording)
    subject = reading(reads.subject)
    wording_changed = reading(reads.wording_changed)
    changed_wordings = reading(reads.changed_wordings)

    def __init__(
        self,
        store: Store,
        *,
        has_amounts: Callable[[Session], bool] = lambda _session: False,
        followed: Callable[[WriteUnit], AbstractContextManager[object]] = nullcontext,
    ) -> None:
        super().__init__(store)
        self._has_amounts, self._followed = has_amounts, followed

    def exists(self) -> bool:
        """Whether the file holds its association yet."""
        with self._store.read() as unit:
            return unit.session.get(Association, 1) is not None

    def create_association(self, command: CreateAssociation) -> None:
        """Found the association of a new file, with the key of its cards. Raises ``AssociationExists``."""
        with self._store.write(N_("{name} created"), name=command.name) as unit:
            unit.is_undoable = False
            if unit.session.get(Association, 1) is not None:
                raise AssociationExists(N_("This file holds an association already. Create another file."))
            key, departements = secrets.token_hex(32), list(command.departements)
            unit.add(made_from(Association, command, id=1, card_key=key, departements=departements))

    def update_association(self, command: UpdateAssociation) -> None:
        """Change identity or settings. Raises ``CurrencyInUse``, ``StaleRecord``."""
        with self._store.write(N_("Association settings changed")) as unit:
            row = unit.edit(Association, reads.association_row(unit.session).id, command.version)
            if command.currency not in (KEPT, row.currency) and self._has_amounts(unit.session):
                raise CurrencyInUse(
                    N_("The currency can no longer change: amounts are recorded in {currency}. Create another file."),
                    currency=row.currency,
                )
            for each in fields(command):
                value = getattr(command, each.name)
                if each.name == "version" or value is KEPT:
                    continue
                setattr(row, each.name, list(value) if isinstance(value, tuple) else value)

    def set_logo(self, image: bytes | None) -> None:
        """Keep the image of the logo inside the file, or take it away."""
        message = N_("Logo removed") if image is None else N_("Logo changed")
        made = _image("logo", image)
        with self._store.write(message) as unit:
            row = reads.association_row(unit.session)
            row.logo_digest = None if made is None else keep(unit.session, **made)

    def period(self, on: date | None = None) -> Period:
        """The membership year of the association that holds a day (today)."""
        with self._store.read() as unit:
            sheet = reads.association_sheet(unit.session)
        day = on or self._store.clock.today(sheet.time_zone)
        return membership_period(sheet.year_kind, sheet.year_start_month, day)

    def set_statute(self, command: SetStatute, *others: SetStatute) -> None:
        """Record a rule from a day on, or several at once; the same rule of the same day is corrected."""
        rule = _(PARAMETER_OF[command.name].label)
        with self._store.write(N_("Statutes changed: {rule}"), rule=rule) as unit, self._followed(unit):
            record_rules(unit, (command, *others))

    def remove_statute(self, statute_id: int) -> None:
        """Take a recorded rule away; the one before it, or the law, holds again."""
        with self._store.write(N_("Rule of the statutes removed")) as unit, self._followed(unit):
            unit.delete(unit.load(StatuteParameter, statute_id))

    def save_signatory(self, command: SaveSignatory) -> int:
        """Add or change a signatory; its id."""
        with self._store.write(N_("Signatory {name} recorded"), name=command.name) as unit:
            return unit.save(Signatory, command.id, command).id

    def set_signature(self, signatory_id: int, image: bytes | None) -> None:
        """Keep the image of a signature, or take it away."""
        made = _image("signature", image)
        with self._store.write(N_("Signature changed")) as unit:
            row = unit.load(Signatory, signatory_id)
            row.signature_digest = None if made is None else keep(unit.session, **made)

    def remove_signatory(self, signatory_id: int) -> None:
        with self._store.write(N_("Signatory removed")) as unit:
            unit.delete(unit.load(Signatory, signatory_id))

    def set_wording(self, command: SetWording) -> None:
        """Change the text of a letter and its subject; what is empty is as it was delivered."""
        body, subject = (text if text.strip() else "" for text in (command.body, command.subject))
        with suppress(NotFound):  # a model of the association's own was never delivered
            if body == delivered_wording(command.name) and subject in ("", delivered_subject(command.name)):
                body = subject = ""
        with self._store.write(N_("Wording of the letters changed")) as unit:
            row = unit.session.scalar(select(Wording).where(Wording.name == command.name))
            if command.over is not None and row is not None:
                now = reads.subject(unit.session, row.name), reads.wording(unit.session, row.name)
                if now not in (command.over, (command.subject, command.body)):
                    raise WordingChanged(N_("This model was changed since you began"))
            if title := command.name.partition(":")[2]:  # a model of the association's own
                said = N_("Model “{title}” kept") if body else N_("Model “{title}” deleted")
                unit.label(said, title=title)
            if not body and not subject:
                if row is not None:
                    unit.delete(row)
            elif row is None:
                unit.add(Wording(name=command.name, body=body, subject=subject))
            else:
                row.body, row.subject = body, subject


class WordingChanged(Refusal):
    """A text would take the place of another than the one that it was typed over."""


class NotAnImage(Refusal):
    """Only whole PNG and JPEG images are printed."""


def _image(name: str, content: bytes | None) -> dict[str, Any] | None:
    """What is kept of a picture."""
    if content is None:
        return None
    try:
        content = clean_picture(content)
    except Perished:
        raise NotAnImage(N_("The logo or the signature cannot be read. Choose a PNG or JPEG picture.")) from None
    extension, kind = ("png", "image/png") if content.startswith(b"\x89PNG") else ("jpg", "image/jpeg")
    return {"content": content, "file_name": f"{name}.{extension}", "media_type": kind}
