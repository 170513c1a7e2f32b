"""The steps of minutes, and the chain of seals: every change of a link is found."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.meetings.register.rules import Link, SealKind, canonical, fingerprint_of, first_broken, next_step
from secretariat.meetings.register.rules.amendments import articles_in
from secretariat.meetings.register.rules.witnesses import Borne, NoFingerprint, borne_by, own_mark, quoted_mark, typed
from secretariat.meetings.rules import MinutesState


def test_minutes_are_signed_then_approved_where_the_statutes_ask_for_it_then_sealed() -> None:
    signed, approved, sealed = MinutesState.SIGNED, MinutesState.APPROVED, MinutesState.SEALED
    assert [next_step(each, asks_approval=True) for each in MinutesState] == [signed, signed, approved, sealed, None]
    assert [next_step(each, asks_approval=False) for each in MinutesState] == [signed, signed, sealed, sealed, None]


@given(st.binary(min_size=32, max_size=32), st.sampled_from((" ", "\r\n", "\n> ", "\u00a0")))
def test_a_fingerprint_is_found_again_however_its_lines_were_broken(digest: bytes, space: str) -> None:
    fingerprint = digest.hex()
    page = f"Page 1 sur 2 {own_mark('PV', fingerprint)}"
    assert borne_by(page) == [Borne(fingerprint=fingerprint, page=page)]
    quoted = quoted_mark("Signé le 24/06/2027", fingerprint).replace(" ", space)
    assert borne_by(f"20270624 Bonjour, {quoted} 12345678") == [Borne(fingerprint=fingerprint)]
    assert typed(quoted.upper()).fingerprint == fingerprint
    assert borne_by(f"https://visio.example/{fingerprint}") == []


@pytest.mark.parametrize("text", ["", "0123 4567 89ab cde", "0123456789abcdeg", "0" * 65])
def test_too_few_or_other_signs_are_no_fingerprint(text: str) -> None:
    with pytest.raises(NoFingerprint):
        typed(text)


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
    assert articles_in(text) == articles


def chain(count: int) -> tuple[Link, ...]:
    links: list[Link] = []
    previous, previous_pdf = "", ""
    for number in range(1, count + 1):
        facts = {"minutes": {"body": f"Texte {number}"}, "movement": [{"id": number, "at": "15 h"}]}
        stated = {"number": number, "meeting_id": number, "title": f"Réunion {number}"}
        content = canonical({**stated, "previous_pdf": previous_pdf, "facts": facts})
        pdf = f"pdf{number}"
        link = Link(
            number=number,
            kind=SealKind.MINUTES,
            meeting=f"Réunion {number}",
            content=content,
            previous=previous,
            fingerprint=fingerprint_of(previous, content),
            pdf_digest=pdf,
            pdf_found=pdf,
            stated=stated,
            facts=facts,
            is_marked=True,
        )
        links.append(link)
        previous, previous_pdf = link.fingerprint, pdf
    return tuple(links)


def test_a_whole_chain_holds_with_columns_that_came_later() -> None:
    links = chain(3)
    assert first_broken(links, 3) is None
    assert links[0].facts is not None
    later = replace(links[0], facts={**links[0].facts, "new_table": [1], "minutes": {"body": "Texte 1", "new": None}})
    assert first_broken((later, *links[1:]), 3) is None
    assert first_broken((), 0) is None


@given(st.integers(min_value=1, max_value=6), st.data())
def test_one_character_changed_anywhere_is_found_at_its_link(count: int, data: st.DataObject) -> None:
    links = list(chain(count))
    at = data.draw(st.integers(min_value=0, max_value=count - 1))
    name = data.draw(st.sampled_from(("content", "fingerprint", "previous", "pdf_found", "pdf_digest")))
    text = getattr(links[at], name) or "x"
    place = data.draw(st.integers(min_value=0, max_value=len(text) - 1))
    changed = text[:place] + chr(ord(text[place]) ^ 1) + text[place + 1 :]
    links[at] = replace(links[at], **{name: changed})  # type: ignore[arg-type]
    broken = first_broken(links, count)
    assert broken is not None
    assert broken.number == at + 1


@pytest.mark.parametrize("gone", [1, 2, 3])
def test_a_link_taken_out_is_named(gone: int) -> None:
    broken = first_broken([link for link in chain(3) if link.number != gone], 3)
    assert broken is not None
    assert broken.number == gone
    assert str(gone) in str(broken)


def test_the_same_facts_make_the_same_text() -> None:
    assert canonical({"b": 1, "a": "é"}) == canonical({"a": "é", "b": 1}) == '{"a":"é","b":1}'
