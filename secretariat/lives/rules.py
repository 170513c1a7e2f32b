"""Which of two values is proposed, who is the same person in two records, and what is refused."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol

from secretariat.base.errors import Refusal
from secretariat.base.text import bare
from secretariat.members.rules import ENDED, State


class CannotMerge(Refusal):
    """These two records are not made one, or not now."""


class OtherKinds(CannotMerge):
    """One is a person, the other an organisation."""


class CannotSeparate(Refusal):
    """A merge is not taken back, or not now."""


class UnderWay(CannotMerge, CannotSeparate):
    """A meeting that counts one of the records is in session."""


class CannotMove(Refusal):
    """A person does not go to that organisation."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Value:
    """What one record holds of one point, as it is read, with a ``note`` that says whose or of when it is.

    ``age`` is greater for what is more recent. One that ``is_weak`` is what any new record has, or a contact's.
    """

    text: str
    note: str = ""
    age: int = 0
    is_weak: bool = False


def is_better(value: Value, than: Value) -> bool:
    """Something is better than nothing, what was chosen than what is weak, and then the more recent."""
    return (bool(value.text), not value.is_weak, value.age) > (bool(than.text), not than.is_weak, than.age)


def liveliness(state: State) -> int:
    """Of two memberships of one member the livelier one goes on: a member, then who applies, then who left."""
    return 0 if state in ENDED else 2 if state in (State.ACTIVE, State.SUSPENDED) else 1


class Someone(Protocol):
    """A contact as an organisation knows it."""

    @property
    def first_name(self) -> str: ...
    @property
    def last_name(self) -> str: ...
    @property
    def email(self) -> str: ...


def is_same_person(one: Someone, other: Someone) -> bool:
    """The same name, or the same e-mail and half a name: colleagues who share « accueil@ » stay two."""
    firsts, lasts = (bare(one.first_name), bare(other.first_name)), (bare(one.last_name), bare(other.last_name))
    if firsts[0] + lasts[0] and firsts[0] + lasts[0] in (firsts[1] + lasts[1], lasts[1] + firsts[1]):
        return True
    if not one.email or one.email.lower() != other.email.lower():
        return False
    short, long = sorted(firsts, key=len)
    return bool(short and short == long) or (long.startswith(short) and (lasts[0] == lasts[1] or not all(lasts)))
