"""Test long meeting documents: an attendance sheet of four hundred members, and a resolution of three pages."""

from __future__ import annotations

import io
import re
from itertools import combinations
from typing import NamedTuple

import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.members.commands import NewContact, NewMemberData
from secretariat.features.members.rules.members import ContactRoleKind, State
from tests.helpers.minute_book import sealed_pdf
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.board_sample import prepare_board
from tests.helpers.services.holding import go_to_meeting_day, name_chair, record_vote, tick
from tests.helpers.services.meetings_sample import HONORARY, prepare
from tests.helpers.services.voting_sample import add_resolution

pytestmark = pytest.mark.release  # scenarios across features

MEMBERS = 400
LONG_NAME = "Groupement des entreprises numériques, des écoles et des laboratoires du Massif central et de ses vallées"
MM = 72 / 25.4


class Box(NamedTuple):
    """The bounds of a piece of text, in points."""

    left: float
    bottom: float
    right: float
    top: float


def list_text_boxes(page: pypdfium2.PdfPage) -> list[Box]:
    text = page.get_textpage()
    return [Box(*text.get_rect(rank)) for rank in range(text.count_rects())]


def overlap(first: Box, second: Box) -> bool:
    """Return whether two pieces of text overlap by more than a point."""
    width = min(first.right, second.right) - max(first.left, second.left)
    height = min(first.top, second.top) - max(first.bottom, second.bottom)
    return width > 1 and height > 1.5


def is_crossed_by_rule(box: Box, rule_heights: list[float]) -> bool:
    return any(box.bottom < height - 1 < box.top - 2 for height in rule_heights)


def list_rule_heights(page: pypdfium2.PdfPage) -> list[float]:
    """Return the y coordinates of the page's horizontal table rules."""
    heights = []
    for path in page.get_objects(filter=[pypdfium2.raw.FPDF_PAGEOBJ_PATH]):
        left, bottom, right, top = path.get_bounds()
        if top - bottom < 1.5 and right - left > 150 * MM:
            heights.append((top + bottom) / 2)
    return heights


def add_voting_members(app: Application, count: int) -> tuple[int, ...]:
    """Add members who may vote; every ninth has a name of several lines."""
    return tuple(
        app.members.add_members_in_bulk(
            [
                NewMemberData(
                    name=f"{LONG_NAME} n° {rank}" if rank % 9 == 0 else f"Atelier {rank:03d}",
                    category_id=HONORARY,
                    state=State.ACTIVE,
                    contacts=(
                        NewContact(
                            first_name="Maxime", last_name=f"Person{rank:03d}", roles=(ContactRoleKind.REPRESENTATIVE,)
                        ),
                    ),
                )
                for rank in range(count)
            ]
        )
    )


def test_attendance_sheet_of_four_hundred_members_is_complete_without_overlapping_text(
    app: Application,
) -> None:
    sample = prepare(app)
    people = add_voting_members(app, MEMBERS)

    # Twenty members hold two proxies each.
    for rank in range(0, 60, 3):
        for giver in (rank + 1, rank + 2):
            app.proxies.record(
                RecordProxy(meeting_id=sample.meeting_id, giver_id=people[giver], holder_id=people[rank])
            )

    # Every page has its number, and every page of rows has the column headings.
    file = io.BytesIO()
    count = app.meetings.print_attendance_sheet(sample.meeting_id, file)
    pages = [flat(page) for page in texts(file.getvalue())]
    assert len(pages) == count
    row_pages = [page for page in pages if "Person" in page]
    assert len(row_pages) > 20
    assert all("Adhérent et représentant" in page for page in row_pages)
    assert all(f"Page {rank} sur {count}" in page for rank, page in enumerate(pages, start=1))

    for rank in range(MEMBERS):
        # The member and its representative are on the same page: the row was not split.
        # A holder of proxies is also named, in brackets, on the rows of those who gave them.
        (page,) = [page for page in row_pages if re.search(rf"Maxime Person{rank:03d}(?!\))", page)]
        assert (f"{LONG_NAME} n° {rank}" if rank % 9 == 0 else f"Atelier {rank:03d}") in page
    assert any("Pouvoirs d’Atelier 004 et d’Atelier 005" in page for page in row_pages)

    # All text is inside the margins, clear of other text and of the table's rules.
    document = pypdfium2.PdfDocument(file.getvalue())
    for number, page in enumerate(document, start=1):
        width, height = page.get_size()
        boxes = list_text_boxes(page)
        rule_heights = list_rule_heights(page)
        for left, bottom, right, top in boxes:
            assert 10 * MM < left < right < width - 10 * MM, number
            assert 5 * MM < bottom < top < height - 5 * MM, number
        assert [pair for pair in combinations(boxes, 2) if overlap(*pair)] == [], number
        assert [box for box in boxes if is_crossed_by_rule(box, rule_heights)] == [], number
    document.close()


def test_the_minutes_print_a_resolution_of_three_pages_whole(app: Application, clock: FixedClock) -> None:
    meeting, _people = prepare_board(app)
    lines = [
        f"{n}. Les dispositions numéro {n} des statuts *modifiés* sont approuvées [sans réserve] & publiées : 5 < {n}."
        for n in range(3, 400, 3)
    ]
    item = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Statuts"))
    resolution = add_resolution(app, meeting, "Statuts", text="\n".join(lines), agenda_item_id=item)
    go_to_meeting_day(app, clock, meeting)
    tick(app, meeting)
    record_vote(app, meeting, resolution, 17)
    name_chair(app, meeting, "Alix Renard", "Inès Carlier")

    # The sealed PDF has every line, in order.
    signed = app.minute_book.finish(meeting)
    pages = [flat(page) for page in texts(sealed_pdf(app, meeting))]
    full_text = " ".join(pages)
    last_position = -1
    for line in lines:
        position = full_text.find(line, last_position + 1)
        assert position > last_position, line
        last_position = position

    # The text takes three pages; the result follows it, and the code is on the last page only.
    assert sum("Les dispositions numéro" in page for page in pages) >= 3
    assert [page for page in pages if signed.fingerprint[:16] in page.replace(" ", "")] == pages[-1:]
    assert "Résolution adoptée" in full_text[last_position:]
    # Nobody signs a page that holds the signatures alone.
    assert all("Fait le " in page for page in pages if "Secrétaire de séance" in page)
