"""Load the members' photographs, and find the member after whom a picture is named."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.name_comparison import NamesakeGroups
from secretariat.db.attachments import attachment
from secretariat.db.id_chunks import chunk_ids
from secretariat.features.members.models import MemberPhoto, Membership, Party
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.members import PartyKind

_SEPARATORS = re.compile(r"[\s_.-]+")


def load_photos(session: Session, party_ids: Collection[int]) -> dict[int, bytes]:
    """Load the JPEG of each of these parties that has a photograph, by party id."""
    query = select(MemberPhoto.party_id, attachment.c.content).join(
        attachment, attachment.c.digest == MemberPhoto.digest
    )
    return {
        party_id: bytes(content)
        for chunk in chunk_ids(party_ids)
        for party_id, content in session.execute(query.where(MemberPhoto.party_id.in_(chunk)))
    }


class PhotoOwnerFinder:
    """Match file names with the members who are persons, apart from archived and anonymised ones."""

    def __init__(self, session: Session) -> None:
        self._by_name = NamesakeGroups[int]()
        self._by_number: defaultdict[str, set[int]] = defaultdict(set)

        query = (
            select_current_memberships(Membership.party_id, Membership.number, Party.name)
            .join(Party, Party.id == Membership.party_id)
            .where(Party.kind == PartyKind.PERSON, Party.is_archived.is_(False), Party.folded_name != "")
        )
        for party_id, number, name in session.execute(query):
            self._by_name[name].append(party_id)
            if key := _compute_number_key(number):
                self._by_number[key].add(party_id)

    def find(self, stem: str) -> set[int]:
        """Return the party ids that fit a file name without its extension: a number, a name, or both."""
        words = _SEPARATORS.split(stem.strip())
        if party_ids := self._find_by_number(stem) | self._find_by_name(words):
            return party_ids
        # A number beside other words needs its member's name: a camera calls any picture « IMG_0042 ».
        number_first = self._find_by_number(words[0]) & self._find_by_name(words[1:])
        return number_first or self._find_by_number(words[-1]) & self._find_by_name(words[:-1])

    def _find_by_number(self, number: str) -> set[int]:
        return self._by_number[_compute_number_key(number)]

    def _find_by_name(self, words: list[str]) -> set[int]:
        return set(self._by_name[" ".join(words)])


def _compute_number_key(number: str) -> str:
    return number.strip().lstrip("0").casefold()
