"""Tell whether an e-mail address belongs to an office or to a person."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import normalize, split_words

_GENERAL_MAILBOX = re.compile(
    "accueil|admin|administration|bonjour|bureau|commercial|communication|compta|comptabilite|contact|direction"
    "|facturation|factures?|hello|infos?|mairie|presidence|presidente?|rh|secretariat"
)


def is_general_email(email: str) -> bool:
    """Return whether an address belongs to an office, as « contact@… » does, and so outlasts whoever reads it."""
    return any(map(_GENERAL_MAILBOX.fullmatch, split_words(email.partition("@")[0])))


def is_personal_email(email: str, first_name: str, last_name: str) -> bool:
    """Return whether an address is made of a person's family name, first name or initials, as « jd@… » is."""
    first = split_words(first_name)
    last = split_words(last_name)
    if first and last:
        first_initials = "".join(word[0] for word in first)
        last_initials = "".join(word[0] for word in last)
        local_part = "".join(split_words(email.partition("@")[0]))
        if local_part in (first_initials + last_initials, "".join(first), "".join(first) + last_initials):
            return True
    return email_contains_name(email, last_name)


def email_contains_name(email: str, last_name: str) -> bool:
    """Return whether the local part of an e-mail address contains the family name, as in « c.aubert@… »."""
    name = re.sub(r"\W", "", normalize(last_name))
    return len(name) > 2 and name in re.sub(r"[\W_]", "", email.partition("@")[0].lower())
