"""Tell which of the parents' e-mail addresses on a line is the guardian's."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.core.name_comparison import is_named_in
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key
from secretariat.features.members.commands import NewContact


class KnownParentEmails(Struct, frozen=True, kw_only=True):
    """Hold in lower case the addresses that the records have for a child's guardian and for the other parent."""

    guardian: str = ""
    other: str = ""


def find_guardian_email(emails: Sequence[str], guardian: NewContact, known: KnownParentEmails) -> int | None:
    """Return which of two addresses, one for each parent, is the guardian's; None if nothing tells.

    One of them may be empty. It is the guardian's if the other is known to be the other parent's.
    """
    first, second = (email.lower() for email in emails)
    if first == second:
        return 0

    # From the surest sign to the weakest. A family name alone tells nothing, since both parents may bear it.
    signs = (
        [_has_first_name(email, guardian) for email in (first, second)],
        [bool(email) and email == known.guardian for email in (first, second)],
        [bool(email) and email == known.other for email in (second, first)],
        [_has_initial_and_last_name(email, guardian) for email in (first, second)],
    )
    for matches in signs:
        if matches.count(True) == 1:
            return matches.index(True)
    return None


def get_mailbox_words(email: str) -> str:
    """Return what precedes the « @ », with spaces in place of digits and punctuation."""
    return re.sub(r"[\d._+-]+", " ", email.partition("@")[0])


def _has_first_name(email: str, person: NewContact) -> bool:
    """Return whether an address is like « carole45@… », « vidal.carole@… » or « carolevidal@… »."""
    if not person.first_name:
        return False
    mailbox = get_mailbox_words(email)
    full_names = (name_key(person.first_name + person.last_name), name_key(person.last_name + person.first_name))
    return is_named_in(person.first_name, mailbox) or name_key(mailbox) in full_names


def _has_initial_and_last_name(email: str, person: NewContact) -> bool:
    """Return whether an address is like « c.vidal@… » or « cvidal45@… »."""
    short_name = name_key(person.first_name[:1] + person.last_name)
    return bool(person.first_name) and name_key(get_mailbox_words(email)) == short_name
