"""Test the PDF of printed convocations: its layout (address window, agenda, proxy form) and how it is written."""

from __future__ import annotations

import io
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import Any

import pypdf
import pytest
import zxingcpp

from secretariat.core.errors import OperationCancelledError
from secretariat.core.progress import Progress
from secretariat.features.meetings.pdf.convocation import build_convocation_pdfs, write_convocations
from secretariat.features.meetings.pdf.convocation_content import Convocation, ConvocationRecipient, LetterListItem
from secretariat.pdf.front_pages import read_front_pages
from secretariat.pdf.signature_blocks import DocumentSignatory
from secretariat.pdf.writer import NothingToPrintError
from tests.helpers.pdf.pdf_samples import (
    HEAD,
    PARTICIPATION,
    convocation,
    find_printed_bounds,
    flat,
    fonts,
    picture,
    recipient,
    render_grey_page,
    texts,
)
from tests.helpers.pdf.tagged_pdf import read_tagged_elements
from tests.helpers.rich_text import parse_line

# The area searched for ink around the envelope's window: left, top, right and bottom, in millimetres.
AROUND_WINDOW = (90, 35, 205, 95)
ADDRESSES = {
    "two lines": ("ABEILLE DATA", "63170 CLAIRVENT CEDEX"),
    "six lines": (
        "ÉCOLE DU PIXEL",
        "Madame Inès ÇAĞLAYAN",
        "5 RUE DES TISSERANDS",
        "BP 40012",
        "ZI",
        "63170 CLAIRVENT gjpqy",
    ),
    "seven lines": (
        "ÉTABLISSEMENT",
        "Madame Ångström",
        "Service",
        "Bâtiment",
        "5 RUE",
        "BP 40012",
        "63170 CLAIRVENT Qgjpqy",
    ),
    "long lines": (
        "ÉTABLISSEMENT PUBLIC DE COOPÉRATION INTERCOMMUNALE DU HAUT-PAYS D’ARVENNE",
        "W" * 38,
        "63170 CLAIRVENT",
    ),
}


def _build_pdf(
    recipients: list[ConvocationRecipient] | None = None, content: Convocation | None = None, **options: Any
) -> bytes:
    file = io.BytesIO()
    write_convocations(file, content or convocation(), recipients or [recipient()], invariant=True, **options)
    return file.getvalue()


@pytest.mark.parametrize("lines", list(ADDRESSES.values()), ids=list(ADDRESSES))
def test_address_fits_in_the_envelope_window(lines: tuple[str, ...]) -> None:
    data = _build_pdf(
        [recipient(address_lines=lines)], content=convocation(letterhead=replace(HEAD, is_demonstration=True))
    )
    box = find_printed_bounds(render_grey_page(data), *AROUND_WINDOW)
    assert box is not None

    # The address must stay between 110 and 190 mm from the left and 55 and 79 mm from the top, within rounding.
    left, top, right, bottom = box
    assert left >= 109.9
    assert top >= 54.95
    assert right <= 190.1
    assert bottom <= 79.05
    for line in lines:
        assert line in texts(data)[0].replace("\n", " ")  # A long line is wrapped.


def test_long_letterhead_stays_out_of_the_envelope_window() -> None:
    long = tuple("Une très longue ligne d’adresse de l’expéditeur, qui doit passer à la ligne" for _ in range(2))
    content = convocation(letterhead=replace(HEAD, address_lines=long), case_line="Dossier suivi par " + "X" * 60)
    page = render_grey_page(_build_pdf([recipient(address_lines=())], content=content))
    assert find_printed_bounds(page, *AROUND_WINDOW) is None


def test_six_address_lines_are_printed_four_millimetres_apart() -> None:
    page = render_grey_page(_build_pdf([recipient(address_lines=("HHH",) * 6)]))

    # Each line is searched for in its own strip; « H » has no descender, so its bottom is the baseline.
    line_boxes = [find_printed_bounds(page, 105, 55 + 4 * rank, 200, 58.3 + 4 * rank) for rank in range(6)]
    assert [box and box[3] for box in line_boxes] == pytest.approx([58 + 4 * rank for rank in range(6)], abs=0.2)


def _assert_in_order(text: str, phrases: list[str]) -> None:
    start = 0
    for phrase in phrases:
        assert phrase in text
        position = text.find(phrase, start)
        assert position >= 0, phrase
        start = position


def test_text_of_both_pages_is_in_reading_order() -> None:
    first, second = (flat(text) for text in texts(_build_pdf()))

    _assert_in_order(
        first,
        [
            "Arvenne Numérique",
            "Clairvent, le 1er juin",
            "Convocation à l’",
            "Sur première",
            "0003",
            "ABEILLE DATA",
            "CEDEX",
            "Madame, cher",
            "Vous êtes",
            "Ordre du jour",
            "1. Point numéro 1",
            "7. Point numéro 7",
            "Quorum.",
            "Pouvoir.",
            "salutations",
            "La présidente",
            "Hélène Fournier",
            "Page 1 sur 2",
        ],
    )
    _assert_in_order(
        second,
        [
            "Comment participer",
            "En salle",
            "À distance",
            "4F7K 2Q9D",
            "Candidatures",
            "à découper",
            "Ma réponse",
            "je serai présent(e)",
            "Pouvoir",
            "N° 0003",
            "Je soussignée",
            "ABEILLE DATA 3",
            "Nom et prénom",
            "pour me représenter",
            "Fait à",
            "Bon pour pouvoir",
            "Signature",
            "Retour par courrier",
            "Page 2 sur 2",
        ],
    )


def test_proxy_form_carries_the_barcode_of_its_member() -> None:
    people = [recipient(n) for n in range(1, 5)]
    data = _build_pdf(people)
    for rank, person in enumerate(people):
        assert [code.text for code in zxingcpp.read_barcodes(render_grey_page(data, 2 * rank + 1))] == [
            person.proxy_token
        ]

    # The code is a square of 16 mm in the bottom left corner.
    assert find_printed_bounds(render_grey_page(data, 1), 19, 255.5, 37, 273) == pytest.approx(
        (20, 256, 36, 272), abs=0.25
    )


def test_each_letter_has_its_own_proxy_form() -> None:
    pages = texts(_build_pdf([recipient(n) for n in range(1, 30)]))
    assert len(pages) == 58
    for number in range(1, 30):
        assert f"N° {number:04d}" in pages[2 * number - 1]
        assert f"ABEILLE DATA {number}," in flat(pages[2 * number - 1])


def test_long_agenda_is_printed_in_full_over_several_pages() -> None:
    agenda = tuple(
        LetterListItem(title=f"Résolution {n} sur le point {n}", details=(f"Texte {n}. " + f"mot{n} " * 90, f"Fin{n}."))
        for n in range(1, 41)
    )
    content = convocation(
        agenda=agenda, signatories=(DocumentSignatory(role="La présidente", name="H F", image=picture()),)
    )
    file = io.BytesIO()
    (count,) = write_convocations(file, content, [recipient()])

    pages = texts(file.getvalue())
    assert count == len(pages) > 5
    whole = flat(" ".join(pages[:-1]))
    for n in range(1, 41):
        assert f"Résolution {n} sur" in whole
        assert whole.count(f"mot{n} ") == 90
        assert f"Fin{n}." in whole

    assert f"Page {count - 1} sur {count}" in pages[-2]

    # The text of every continuation page stops above the footer (figures in millimetres).
    for page in range(1, count - 1):
        box = find_printed_bounds(render_grey_page(file.getvalue(), page), 19, 21, 191, 278)
        assert box is not None
        assert box[3] < 276


def test_one_paragraph_of_several_pages_is_printed_whole() -> None:
    words = [f"mot{n}" for n in range(3000)]
    whole = flat(" ".join(texts(_build_pdf([recipient(opening=(" ".join(words),))]))))
    assert all(f"{word} " in whole for word in words)


def test_markup_typed_in_the_directions_is_printed_literally() -> None:
    ways = (replace(PARTICIPATION.ways[0], lines=("Salle <b>Cassin</b>, porte B",)), *PARTICIPATION.ways[1:])
    page = texts(_build_pdf(content=convocation(participation=replace(PARTICIPATION, ways=ways))))[1]
    assert "Salle <b>Cassin</b>, porte B" in flat(page)


def test_reply_form_has_no_proxy_part_when_proxies_are_forbidden() -> None:
    content = convocation(participation=replace(PARTICIPATION, allows_proxies=False, ways=PARTICIPATION.ways[:2]))
    page = texts(_build_pdf(content=content))[1]
    assert "Ma réponse" in page
    assert "je donne pouvoir" not in page
    assert "Je soussignée" not in page


def test_long_candidacy_text_moves_the_reply_form_to_its_own_page() -> None:
    content = convocation(participation=replace(PARTICIPATION, candidacy_text=("Un siège est à pourvoir. " * 60,)))
    pages = texts(_build_pdf(content=content))
    assert len(pages) == 3
    assert flat(pages[1]).count("Un siège est à pourvoir.") == 60
    assert "Je soussignée" in pages[2]


def test_long_giver_description_leaves_the_barcode_readable() -> None:
    person = recipient(
        giver=parse_line("Je soussignée **Claire AUBERT**, " + "représentant une organisation, " * 14).runs
    )
    data = _build_pdf([person])
    assert flat(texts(data)[1]).count("représentant une organisation") == 14
    assert [code.text for code in zxingcpp.read_barcodes(render_grey_page(data, 1))] == [person.proxy_token]


def test_each_letter_and_each_proxy_form_starts_a_sheet() -> None:
    content = convocation(participation=replace(PARTICIPATION, candidacy_text=("Un siège est à pourvoir. " * 60,)))
    starts: list[tuple[int, int]] = []
    file = io.BytesIO()
    counts = write_convocations(
        file,
        content,
        [recipient(1), recipient(2)],
        pages_of=lambda _who, *page_range: starts.append(page_range),
    )

    assert counts == (3, 3)
    assert starts == [(1, 3), (4, 3)]
    assert read_front_pages(file.getvalue(), 6) == [1, 3, 4, 6]


def test_amounts_keep_their_narrow_space() -> None:
    data = _build_pdf([recipient(opening=("Soit 1\u202f250,00\u00a0€ ; œuvre.",))])
    assert "1\u202f250,00" in texts(data)[0]


def test_fonts_are_embedded_even_for_special_characters() -> None:
    data = _build_pdf([recipient(opening=("Soit 1\u202f250,00\u00a0€ ; œuvre.",))])
    used_fonts = list(fonts(data))
    assert used_fonts
    assert all(is_embedded and "Inter" in name for name, is_embedded in used_fonts)


def test_pdf_metadata_has_the_title_language_and_author() -> None:
    reader = pypdf.PdfReader(io.BytesIO(_build_pdf()))
    assert reader.metadata is not None
    assert reader.metadata.title == "Convocation à l’assemblée générale ordinaire"
    assert reader.metadata.author == "Arvenne Numérique"
    assert reader.trailer["/Root"]["/Lang"] == "fr-FR"


def test_demonstration_is_marked_on_every_page() -> None:
    content = convocation(letterhead=replace(HEAD, is_demonstration=True))
    pages = texts(_build_pdf(content=content))
    assert len(pages) == 2
    assert all("DÉMONSTRATION" in page and "sans valeur" in page for page in pages)


def test_the_same_letters_give_the_same_bytes() -> None:
    people = [recipient(n) for n in range(5)]
    assert _build_pdf(people) == _build_pdf(people)


def test_cancelled_printing_leaves_the_existing_file_unchanged(tmp_path: Path) -> None:
    target = tmp_path / "convocations.pdf"
    target.write_bytes(b"before")
    progress = Progress()
    with pytest.raises(OperationCancelledError):
        write_convocations(
            target,
            convocation(),
            [recipient(n) for n in range(20)],
            progress=progress,
            pages_of=lambda _who, first, _count: progress.cancel() if first > 10 else None,
        )
    assert [path.name for path in tmp_path.iterdir()] == ["convocations.pdf"]
    assert target.read_bytes() == b"before"


def test_progress_is_reported_after_each_letter() -> None:
    updates: list[tuple[int, int]] = []

    class RecordingProgress(Progress):
        def update(self, done: int, total: int, text: str = "") -> None:
            updates.append((done, total))

    _build_pdf([recipient(n) for n in range(3)], progress=RecordingProgress())
    assert updates == [(1, 3), (2, 3), (3, 3)]


def test_pdfs_built_in_a_batch_match_those_built_one_by_one() -> None:
    people = [recipient(n) for n in range(1, 30)]
    together = build_convocation_pdfs(convocation(), people)
    for number in (0, 1, 28):
        alone = _build_pdf([people[number]])
        assert texts(together[number]) == texts(alone)
        assert read_tagged_elements(together[number]) == read_tagged_elements(alone)
        assert len(together[number]) < 1.1 * len(alone)


def test_printing_without_recipients_is_refused(tmp_path: Path) -> None:
    with pytest.raises(NothingToPrintError):
        write_convocations(tmp_path / "c.pdf", convocation(), [])
    assert list(tmp_path.iterdir()) == []


def test_pdfs_written_by_two_threads_at_once_are_identical() -> None:
    people = [recipient(n) for n in range(40)]
    expected = _build_pdf(people)
    with ThreadPoolExecutor(2) as pool:
        assert set(pool.map(lambda _rank: _build_pdf(people), range(6))) == {expected}


def test_proxy_form_stays_on_the_second_page_with_an_online_vote_and_two_elections() -> None:
    room = replace(PARTICIPATION.ways[0], lines=("Amphi Cassin", "2, allée des Tilleuls, Niort", "À 18 h 30"))
    full = replace(
        PARTICIPATION,
        ways=(room, *PARTICIPATION.ways[1:]),
        video_link="https://visio.example/ag",
        advance_title="Vote avant la séance",
        advance_text=("Les statuts vous permettent de voter en ligne. " * 4,),
        candidacy_text=(
            "Les candidatures sont reçues au siège. " * 5,
            "Élection au conseil : 5 sièges à pourvoir.",
            "Élection du vérificateur aux comptes : 1 siège à pourvoir.",
        ),
    )

    data = _build_pdf(content=convocation(participation=full))
    _letter, reply_page = texts(data)
    assert "vérificateur" in reply_page
    assert "Pouvoir" in reply_page


def test_a_long_address_line_is_wrapped() -> None:
    address = ADDRESSES["long lines"]
    lines = texts(_build_pdf([recipient(address_lines=address)]))[0].splitlines()
    name = address[0]
    assert name not in lines
    assert name in " ".join(lines)
