"""In whose name the desk writes: an address of this seat, or drafts that the mail program sends."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from secretariat.association.rows import AssociationSheet
from secretariat.base.i18n import _
from secretariat.base.paths import ensure_folder
from secretariat.mailing.accounts import Account, kept_accounts
from secretariat.mailing.rules.providers import host_at
from secretariat.ui.mailing.desk_words import duration

DRAFTS, _CHOICE, _FOLDER = "drafts", "sender", "drafts_folder"


@dataclass(frozen=True, slots=True)
class Sender:
    """``key`` is the address that e-mails leave from, as the outbox takes it; the rest is what readers see."""

    key: str
    name: str
    address: str


class Senders:
    """Those that can be chosen; the choice is kept for the next text."""

    def __init__(self, settings: Any) -> None:
        self._settings = settings
        self._association: AssociationSheet | None = None
        self._untyped: tuple[Account, ...] = ()

    def set_association(self, association: AssociationSheet, untyped: tuple[Account, ...]) -> None:
        """Whose letters these are, until an address is chosen; and the accounts whose password nothing has kept."""
        self._association, self._untyped = association, untyped

    def untyped(self) -> Account | None:
        """The account that is chosen, where its password has to be typed before anything leaves."""
        return next((each for each in self._untyped if each.address == self.chosen()), None)

    @property
    def prefers_drafts(self) -> bool:
        return self._settings.ui.get(_CHOICE) == DRAFTS

    @property
    def folder(self) -> Path | None:
        """Where drafts are written, if that was said and is still there; else each sending asks."""
        kept = self._settings.ui.get(_FOLDER)
        return Path(kept) if kept and Path(kept).is_dir() else None

    def keep_folder(self, folder: Path) -> None:
        """Write drafts there from now on. Refuses a folder that cannot be made."""
        self._settings.ui[_FOLDER] = str(ensure_folder(folder))

    @property
    def is_ready(self) -> bool:
        """Whether it was said how e-mails leave this seat."""
        return self.prefers_drafts or bool(kept_accounts(self._settings))

    def options(self) -> list[tuple[str, str]]:
        """What can be chosen, by key."""
        found = [(each.address, each.name or each.address) for each in kept_accounts(self._settings)]
        drafts = [(DRAFTS, _("Drafts to send myself"))] if self.is_ready else []
        return [*found, *drafts] or [("", self._association.name if self._association else "")]

    def choose(self, key: str) -> None:
        """Write from another address from now on."""
        self._settings.ui[_CHOICE] = key
        self._settings.save()

    def follow_sheet(self) -> None:
        """The sheet of the account was answered, and has chosen the sender: its password is known."""
        self._untyped = tuple(each for each in self._untyped if each.address != self.chosen())

    def chosen(self) -> str:
        """The key of the choice."""
        keys = [key for key, _text in self.options()]
        choice = self._settings.ui.get(_CHOICE)
        return str(choice) if choice in keys else keys[0]

    def sender(self) -> Sender:
        """Who writes."""
        key = self.chosen()
        account = next((each for each in kept_accounts(self._settings) if each.address == key), None)
        if account is not None:
            return Sender(key, account.name or account.address, account.address)
        association = self._association
        return Sender("", association.name, association.email) if association else Sender("", "", "")

    def lasts(self, emails: int, now: datetime) -> str:
        """How long so many e-mails take from the chosen address; drafts take as long as somebody wants."""
        if self.prefers_drafts:
            return ""
        account = next((each for each in kept_accounts(self._settings) if each.address == self.chosen()), None)
        host = host_at(account.server) if account is not None else None
        return duration(emails, now, most=host.most, hours=host.hours) if host is not None else duration(emails, now)
