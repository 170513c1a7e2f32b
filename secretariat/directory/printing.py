"""Letters to members, and to whoever asked for a copy of his data."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from typing import Any, Self

from secretariat.base.formats import date_text
from secretariat.base.i18n import _
from secretariat.mailing.phrases.wordings import own_fields_in
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee, File
from secretariat.members.rules.extra import extra_text
from secretariat.privacy.printing import data_of, paper_of
from secretariat.privacy.rows import Dossier

DATA, PORTABLE = "data", "portable"
"""The keys of the paper on which everything stands that is kept of the reader, and of the same for another program."""


@dataclass(frozen=True, kw_only=True)
class MemberLetters(WrittenLetters):
    """A letter to members; ``since`` tells since when and in which category each is one, ``extras`` what his record
    holds in the fields of the association's own.

    ``strangers`` are no members, or no longer, and are not greeted as such. ``dossier`` goes through the whole file
    for one reader, so it is asked only when his papers are made.
    """

    since: Mapping[int, tuple[date | None, str]]
    extras: Mapping[int, Mapping[str, Any]] = field(default_factory=dict)
    strangers: frozenset[int] = frozenset()
    dossier: Callable[[int], Dossier] | None = None

    def with_body(self, body: str) -> Self:
        made = super().with_body(body)
        is_blank = bool(self.wording.hint) and self.wording.hint in body
        return replace(made, obstacle=_("Write your message first: “Change the text”.") if is_blank else "")

    def is_member(self, addressee: Addressee) -> bool:
        return addressee.party_id not in self.strangers

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        joined_on, category = self.since.get(addressee.party_id, (None, ""))
        values = {"joined_on": date_text(joined_on) if joined_on else "", "category": category}
        held = self.extras.get(addressee.party_id, {})
        values |= {name: extra_text(held[title]) if title in held else "" for name, title in self._own.items()}
        return values

    @cached_property
    def _own(self) -> dict[str, str]:
        named = own_fields_in(" ".join((*self.wording.fields, self.subject, self.body)))
        return {name: each.label for name, each in named.items()}

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        asked = (make for key, make in ((DATA, paper_of), (PORTABLE, data_of)) if key in keys)
        made = (make(self.dossier(addressee.party_id), self.stationery) for make in asked if self.dossier)
        return (*super().enclosed(addressee, keys), *made)
