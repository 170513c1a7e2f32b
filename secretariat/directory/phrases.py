"""The texts of letters to members, and what they may say of a membership."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache

from secretariat.base.i18n import N_
from secretariat.mailing.phrases.fields import with_common
from secretariat.mailing.phrases.wordings import MergeField, Origin, WordingKind
from secretariat.privacy.rules import ANSWER

_FIELDS = with_common(
    {
        "joined_on": MergeField(
            label=N_("Day of joining"),
            is_personal=True,
            if_so=N_("the day of joining is known"),
            if_not=N_("the day of joining is not known"),
        ),
        "category": MergeField(label=N_("Category of the member"), is_personal=True),
    },
    Origin.MEMBER,
)

LETTER = WordingKind(name="letter", label=N_("Free letter"), fields=_FIELDS, hint="Écrivez ici votre message")
WELCOME = WordingKind(name="welcome", label=N_("Welcome"), fields=_FIELDS)
CERTIFICATE = WordingKind(
    name="membership_certificate", label=N_("Certificate of membership"), fields=_FIELDS, must_say=(("member",),)
)
DATA_ANSWER = WordingKind(name=ANSWER, label=N_("Answer to a request for data"), fields=_FIELDS)
WORDINGS = (LETTER, WELCOME, CERTIFICATE, DATA_ANSWER)
COPIED = (LETTER, WELCOME, CERTIFICATE)
"""The texts that a model of the association's own may begin with: they can be written to any member as they are."""
OWN = f"{LETTER.name}:"
"""What the name of a letter begins with that the association keeps as a model; its title follows."""
NEW_MODEL = WordingKind(name=OWN, label=N_("New model"), fields=_FIELDS, hint=LETTER.hint)


@cache
def own_letter(name: str) -> WordingKind:
    """A letter that the association keeps as a model."""
    return WordingKind(name=name, label=name.removeprefix(OWN), fields=_FIELDS, hint=LETTER.hint)


def own_letters(names: Iterable[str]) -> tuple[WordingKind, ...]:
    """Those among the texts of these names, by their titles."""
    return tuple(own_letter(name) for name in sorted(names) if name.startswith(OWN))
