"""Find the existing members that resemble one who is being entered."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key_from_normalized, normalize, sort_name
from secretariat.features.members.models import (
    Membership,
    Party,
)
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rows import (
    SimilarRow,
)

_MIN_SIMILARITY = 88
_MIN_SIMILARITY_OTHER_POSTCODE = 95
_EXACT_MATCH_SCORE = 100
_MIN_COMPARED_NAME_LENGTH = 3
_MAX_SIMILAR_MEMBERS = 5
_MAX_ROTATIONS = 5
_MAX_MATCHES_PER_SEARCH = 20


def find_similar_members(
    session: Session, *, name: str, postcode: str = "", siret: str = "", email: str = "", except_id: int | None = None
) -> tuple[SimilarRow, ...]:
    """Return up to five existing members that may duplicate the one being entered, best match first.

    An equal SIRET or e-mail is a match. Otherwise the normalized names must be close, and closer still if the postcodes
    differ.
    """
    query = select_current_memberships(
        Party.id, Membership.number, Party.name, Party.sort_key, Party.postcode, Party.city, Party.siret, Party.email
    ).join(Party, Party.id == Membership.party_id)
    rows = [row for row in session.execute(query) if row.id != except_id]

    scores: dict[int, int] = {}  # by index in ``rows``
    for index, row in enumerate(rows):
        if (siret and row.siret == siret) or (email and row.email.lower() == email.lower()):
            scores[index] = _EXACT_MATCH_SCORE

    for index, score in _iter_close_names(name, [row.sort_key for row in rows]):
        is_near = not postcode or not rows[index].postcode or rows[index].postcode == postcode
        if is_near or score >= _MIN_SIMILARITY_OTHER_POSTCODE:
            scores[index] = max(scores.get(index, 0), int(score))

    best_indexes = sorted(scores, key=lambda index: (-scores[index], rows[index].name))[:_MAX_SIMILAR_MEMBERS]
    return tuple(
        SimilarRow(
            party_id=rows[index].id,
            number=rows[index].number,
            name=rows[index].name,
            postcode=rows[index].postcode,
            city=rows[index].city,
            score=scores[index],
        )
        for index in best_indexes
    )


def _iter_close_names(name: str, sort_keys: Sequence[str]) -> Iterator[tuple[int, float]]:
    """Yield (index, similarity out of 100) for the sort keys that resemble a name. An index may come several times."""
    from rapidfuzz import fuzz, process

    wanted = _strip_punctuation(sort_name(name))
    if len(wanted) < _MIN_COMPARED_NAME_LENGTH:
        return

    # Compare the words in any order, then without their spaces, so that « Le Goff » finds « Legoff ».
    searches = [(wanted, [_strip_punctuation(key) for key in sort_keys], fuzz.token_sort_ratio)]
    name_keys = [name_key_from_normalized(key) for key in sort_keys]
    searches += [(rotation, name_keys, fuzz.ratio) for rotation in _rotate_words(wanted)]

    for typed, choices, scorer in searches:
        matches = process.extract(
            typed, choices, scorer=scorer, limit=_MAX_MATCHES_PER_SEARCH, score_cutoff=_MIN_SIMILARITY
        )
        for _choice, score, index in matches:
            yield index, score


def _strip_punctuation(name: str) -> str:
    """Normalize a name and remove its punctuation: « Tramontane I.A. » becomes « tramontane ia »."""
    return " ".join(normalize(name).replace(".", "").replace("'", " ").replace("-", " ").split())


def _rotate_words(name: str) -> set[str]:
    """Return the word rotations of a name, without spaces: « yannlegoff », « legoffyann », « goffyannle »."""
    parts = name.split()
    return {"".join(parts[index:] + parts[:index]) for index in range(min(len(parts), _MAX_ROTATIONS))}
