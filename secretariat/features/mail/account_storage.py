"""Keep the sending accounts in the association's file, and what this computer may do with them in its settings.

Anybody who writes to a shared file can name any server in it. An account is therefore used only on a computer whose
user has confirmed those very settings, for this association. Secrets stay in the keyring.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import asdict, fields
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.credentials import forget_password, save_password
from secretariat.core.email_validation import check_email
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import InvalidIdentifierError
from secretariat.core.workstation_settings import Settings
from secretariat.db.change_feed import Changes
from secretariat.db.store import Store
from secretariat.features.association.user_accounts import load_association_key
from secretariat.features.mail.models import StoredMailAccount

if TYPE_CHECKING:
    from secretariat.features.mail.accounts import MailAccount

DRAFTS = "drafts"
"""The choice of sender that stands for drafts, sent with the user's own mail program."""
_TABLE = StoredMailAccount.__tablename__
_HARMLESS_OPTIONS = ("name", "has_paid_plan")  # changing them sends neither a secret nor the replies anywhere else
_CONTROL_CHARACTER = re.compile(r"[\x00-\x1f\ud800-\udfff]")
_MAX_PORT = 65_535


class MailAccountStorage:
    """List, save and remove the sending accounts. Listing reads no database, so the window may do it at any time."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self._settings = Settings()
        self._association_key = ""
        self._entries: list[dict[str, Any]] = []
        self._unsubscribe: Callable[[], None] | None = None

    def load_and_watch(self, settings: Settings) -> None:
        """Load the accounts and keep them up to date, with the choices that ``settings`` hold for this computer."""
        self._settings = settings
        self._reload()
        self._unsubscribe = self._unsubscribe or self._store.changes.subscribe(self._follow_changes)

    def list_all(self) -> tuple[MailAccount, ...]:
        """Return the association's accounts: the chosen one, then the latest. Do not connect with these."""
        return self._build_accounts(self._entries)

    def list_confirmed(self) -> tuple[MailAccount, ...]:
        """Return the accounts that this computer may use; one whose mailbox was not confirmed here only sends."""
        confirmed = self._get_choices().get("confirmed", ())
        entries = []
        for entry in self._entries:
            send_only = _without_mailbox(entry)
            if _hash_connection(send_only) in confirmed:
                entries.append(entry if _hash_connection(entry) in confirmed else send_only)
        return self._build_accounts(entries)

    def is_confirmed(self, account: MailAccount) -> bool:
        """Return whether this computer may send from an account's address."""
        return any(account.address == confirmed.address for confirmed in self.list_confirmed())

    def find_account_to_set_up(self) -> MailAccount | None:
        """Return the account to show in the dialog: preferably one that waits for its password; None without any."""
        confirmed = self.list_confirmed()
        without_password = [account for account in confirmed if not account.has_credentials]
        candidates = without_password or confirmed or self.list_all()
        return candidates[0] if candidates else None

    def find_known_account(self, address: str) -> MailAccount | None:
        """Return the account with this address that this computer has used for any association, or None."""
        known = self.list_used_here()
        return next((account for account in known if account.address.lower() == address.lower()), None)

    def list_used_here(self) -> tuple[MailAccount, ...]:
        """Return the accounts of all associations on this computer. Do not connect with these."""
        entries = [entry for choices in self._settings.mail.values() for entry in choices.get("used", {}).values()]
        return (*self.list_confirmed(), *self._build_accounts(entries))

    @property
    def chosen_sender(self) -> str:
        """Return the address last chosen here for this association, ``DRAFTS``, or an empty string."""
        return str(self._get_choices().get("sender", ""))

    def choose_sender(self, sender: str) -> None:
        self._update_choices(sender=sender)

    @property
    def asked_sender_details(self) -> frozenset[str]:
        """Return the values of ``SenderDetail`` about which this computer's user has answered."""
        return frozenset(self._get_choices().get("asked", ()))

    def mark_sender_details_asked(self, details: Iterable[str]) -> None:
        self._update_choices(asked=sorted(self.asked_sender_details.union(details)))

    def save(self, account: MailAccount) -> None:
        """Add an account or replace the one with its address, then confirm and choose it on this computer."""
        entry = _serialize(account)
        with self._store.write(N_("Sending address saved")) as unit:
            if (stored := _find_stored(unit.session, account.address)) is None:
                unit.add(StoredMailAccount(address=account.address, options=_drop_address(entry)))
            else:
                unit.edit(StoredMailAccount, stored.id).options = _drop_address(entry)

        self._confirm(entry)
        self.choose_sender(account.address)

    def remove(self, address: str) -> None:
        """Remove an account for everybody."""
        with self._store.write(N_("Sending address removed")) as unit:
            if (stored := _find_stored(unit.session, address)) is not None:
                unit.delete(stored)

        used = self._get_choices().get("used", {})
        self._update_choices(used={key: entry for key, entry in used.items() if key != address})

    def _build_accounts(self, entries: list[dict[str, Any]]) -> tuple[MailAccount, ...]:
        """Build accounts, the chosen one first, without invalid values or the options of a later version."""
        if not entries:
            return ()
        from secretariat.features.mail.accounts import MailAccount

        accounts = []
        for entry in entries:
            options = _select_valid_options(entry, [field.name for field in fields(MailAccount)])
            with suppress(TypeError, ValueError):  # no address or no server
                accounts.append(MailAccount(**options))

        return tuple(sorted(accounts, key=lambda account: account.address != self.chosen_sender))

    def _confirm(self, entry: dict[str, Any]) -> None:
        # Earlier confirmations are kept, so that undoing a change gives back a working account.
        digests = {_hash_connection(entry), _hash_connection(_without_mailbox(entry))}
        choices = self._get_choices()
        self._update_choices(
            confirmed=sorted(digests.union(choices.get("confirmed", ()))),
            used=choices.get("used", {}) | {entry["address"]: entry},
        )

    def _get_choices(self) -> dict[str, Any]:
        """Return what this computer's settings hold about the association's mail. Any key may be missing.

        - ``sender``: see ``chosen_sender``;
        - ``confirmed``: the digests (``_hash_connection``) of the settings that the user has confirmed;
        - ``used``: the entries of the accounts confirmed here, by address;
        - ``asked``: see ``asked_sender_details``.
        """
        return self._settings.mail.get(self._association_key, {})

    def _update_choices(self, **values: object) -> None:
        self._settings.mail[self._association_key] = self._get_choices() | values
        self._settings.save()

    def _follow_changes(self, changes: Changes) -> None:
        if _TABLE in changes.tables or not self._association_key:  # a new file has no key before its first action
            self._reload()

    def _reload(self) -> None:
        with self._store.read() as unit:
            self._association_key = load_association_key(unit.session)
            rows = unit.session.scalars(select(StoredMailAccount).order_by(StoredMailAccount.id.desc()))
            self._entries = [row.options | {"address": row.address} for row in rows if isinstance(row.options, dict)]


def save_mail_account(storage: MailAccountStorage, account: MailAccount, password: str) -> bool:
    """Save a mail account and return whether the keyring stored its password.

    If not, the password is requested again at the next start.
    """
    for previous in storage.list_confirmed():
        if previous.address == account.address and previous.client_id not in ("", account.client_id):
            previous.create_sign_in().forget()

    is_stored = save_password(account.keyring_key, password)  # first, since saving the account may start a delivery
    storage.save(account)
    return is_stored


def remove_mail_account(storage: MailAccountStorage, account: MailAccount) -> None:
    """Remove a mail account from the association, and its password from this computer unless another uses it."""
    is_confirmed = storage.is_confirmed(account)  # otherwise a password under this name is another association's
    storage.remove(account.address)
    if is_confirmed and all(other.keyring_key != account.keyring_key for other in storage.list_used_here()):
        forget_password(account.keyring_key)
        if account.uses_microsoft:
            account.create_sign_in().forget()


def _select_valid_options(entry: Mapping[str, Any], names: Iterable[str]) -> dict[str, Any]:
    return {name: entry[name] for name in names if name in entry and _is_valid_option(name, entry[name])}


def _is_valid_option(key: str, value: object) -> bool:
    """Return whether a stored value is usable for a field of an account."""
    if key == "has_paid_plan":
        return isinstance(value, bool)
    if key == "port":
        return isinstance(value, int) and 0 < value <= _MAX_PORT
    if not isinstance(value, str) or _CONTROL_CHARACTER.search(value):
        return False
    if key == "address" or (key == "reply_to" and value):
        try:
            check_email(value)
        except InvalidIdentifierError:
            return False
        return value == value.strip()
    return True


def _find_stored(session: Session, address: str) -> StoredMailAccount | None:
    return session.scalar(select(StoredMailAccount).where(StoredMailAccount.address == address).limit(1))


def _serialize(account: MailAccount) -> dict[str, Any]:
    """Return an account's fields as the plain values that the file gives back."""
    return dict(json.loads(json.dumps(asdict(account))))


def _drop_address(entry: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in entry.items() if key != "address"}


def _without_mailbox(entry: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of an account's entry that only sends, and reads no bounces."""
    return entry | {"incoming": ""}


def _hash_connection(entry: Mapping[str, Any]) -> str:
    """Return a digest of all that decides where an account connects, as whom, and where replies go."""
    options = {key: value for key, value in entry.items() if value != "" and key not in _HARMLESS_OPTIONS}
    return sha256(json.dumps(options, sort_keys=True).encode()).hexdigest()
