"""Test fingerprints, article numbers, and that every change to the chain of seals is detected."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.features.meetings.minutes.rules.hash_chain import (
    ChainLink,
    FingerprintEvidence,
    NoFingerprintError,
    compute_chain_fingerprint,
    extract_fingerprints,
    find_first_broken_link,
    format_fingerprint_citation,
    format_fingerprint_footer,
    parse_article_numbers,
    parse_typed_fingerprint,
    to_canonical_json,
)
from secretariat.features.meetings.minutes.rules.version_content import matches_sealed
from secretariat.features.meetings.rules.states import MinutesKind

pytestmark = pytest.mark.quick


@given(st.binary(min_size=32, max_size=32), st.sampled_from((" ", "\r\n", "\n> ", "\u00a0")))
def test_fingerprint_is_extracted_however_its_lines_are_broken(digest: bytes, space: str) -> None:
    fingerprint = digest.hex()
    page = f"Page 1 sur 2 {format_fingerprint_footer('PV', fingerprint)}"
    assert extract_fingerprints(page) == [FingerprintEvidence(fingerprint=fingerprint[:16], page=page)]

    earlier = f"Pour le vérifier : code {fingerprint}"  # as 1.2.0 printed it
    assert extract_fingerprints(earlier) == [FingerprintEvidence(fingerprint=fingerprint, page=earlier)]

    quoted = format_fingerprint_citation("Signé le 24/06/2027", fingerprint).replace(" ", space)
    assert extract_fingerprints(f"20270624 Bonjour, {quoted} 12345678") == [
        FingerprintEvidence(fingerprint=fingerprint)
    ]
    assert parse_typed_fingerprint(quoted.upper()).fingerprint == fingerprint


@given(st.binary(min_size=32, max_size=32))
def test_hexadecimal_text_in_a_link_is_not_taken_for_a_fingerprint(digest: bytes) -> None:
    assert extract_fingerprints(f"https://visio.example/{digest.hex()}") == []


@pytest.mark.parametrize(
    "text",
    ["", "0123 4567 89ab cde", "0123456789abcdeg", "0" * 65],
    ids=["empty", "too short", "not hexadecimal", "too long"],
)
def test_fingerprint_of_wrong_length_or_with_other_characters_is_refused(text: str) -> None:
    with pytest.raises(NoFingerprintError):
        parse_typed_fingerprint(text)


@pytest.mark.parametrize(
    ("text", "articles"),
    [
        ("Modification de l’article 12 des statuts", ("12",)),
        ("Les articles 9, 10 et 12 bis sont ainsi rédigés ; l’art. 9 entre en vigueur.", ("9", "10", "12 bis")),
        ("Vu l’article 5 de la loi de 1901, l’article 1er et l’article 14.2 sont modifiés.", ("1", "14.2")),
        ("L’article 3 du règlement intérieur", ()),
        ("Une part 12 fois plus grande", ()),
    ],
)
def test_a_resolution_names_the_articles_of_the_statutes_that_it_changes(text: str, articles: tuple[str, ...]) -> None:
    assert parse_article_numbers(text) == articles


def build_chain(count: int, kind: str) -> list[ChainLink]:
    """Build a chain of seals or of signed documents, which share their PDFs."""
    links: list[ChainLink] = []
    previous = ""
    previous_pdf = ""

    for number in range(1, count + 1):
        stated = {"number": number, "meeting_id": number, "title": f"{kind} {number}"}
        content = to_canonical_json({**stated, "format": 2, "previous_pdf": previous_pdf})
        pdf = f"pdf{number}"

        link = ChainLink(
            number=number,
            kind=MinutesKind.MINUTES,
            meeting=f"Réunion {number}",
            content=content,
            previous=previous,
            fingerprint=compute_chain_fingerprint(previous, content),
            pdf_digest=pdf,
            pdf_found=pdf,
            stated=stated,
            is_marked=True,
        )

        links.append(link)
        previous = link.fingerprint
        previous_pdf = pdf
    return links


@pytest.mark.parametrize("count", [0, 3])
def test_unchanged_chain_is_valid(count: int) -> None:
    assert find_first_broken_link(build_chain(count, "seal"), count, build_chain(count, "document")) is None


def test_a_field_added_since_sealing_is_ignored_but_an_added_vote_is_not() -> None:
    sealed = {"resolutions": [{"number": 1}]}
    assert matches_sealed(sealed, {"resolutions": [{"number": 1, "new": None}], "others": [1]})
    assert not matches_sealed(sealed, {"resolutions": [{"number": 1}, {"number": 2}]})
    assert not matches_sealed(sealed, {"resolutions": [{}]})


@given(st.integers(min_value=1, max_value=6), st.data())
def test_one_changed_character_breaks_the_chain_at_its_link(count: int, data: st.DataObject) -> None:
    links = build_chain(count, "seal")
    index = data.draw(st.integers(min_value=0, max_value=count - 1))
    name = data.draw(st.sampled_from(("content", "fingerprint", "previous", "pdf_found", "pdf_digest")))
    text = getattr(links[index], name) or "x"
    position = data.draw(st.integers(min_value=0, max_value=len(text) - 1))
    changed = text[:position] + chr(ord(text[position]) ^ 1) + text[position + 1 :]
    links[index] = replace(links[index], **{name: changed})  # type: ignore[arg-type]

    broken = find_first_broken_link(links, count, build_chain(count, "document"))
    assert broken is not None
    assert broken.number == index + 1


@pytest.mark.parametrize("removed", [1, 2, 3])
def test_missing_link_is_reported_by_its_number(removed: int) -> None:
    seals = [link for link in build_chain(3, "seal") if link.number != removed]
    broken = find_first_broken_link(seals, 3, build_chain(3, "document"))
    assert broken is not None
    assert broken.number == removed
    assert str(removed) in str(broken)


def test_canonical_json_does_not_depend_on_key_order() -> None:
    assert to_canonical_json({"b": 1, "a": "é"}) == to_canonical_json({"a": "é", "b": 1}) == '{"a":"é","b":1}'
