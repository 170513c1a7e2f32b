"""Test the geometry of label sheets, whose printed cells must fall into the cut-outs."""

from __future__ import annotations

from xml.etree import ElementTree

import pytest

from secretariat.pdf.label_sheet_geometry import (
    LABEL_SHEETS,
    OffsetTooLargeError,
    StartCellOutsideError,
    UnknownLabelSheetError,
    check_label_placement,
    get_label_sheet,
    locate_cell,
)
from tests.helpers.real_files import REAL_FILES, needs_real_files

pytestmark = pytest.mark.quick

_TEMPLATES = REAL_FILES / "glabels_avery-iso-templates.xml"


@pytest.mark.parametrize(
    ("number", "start", "page", "x", "y"),
    [
        (1, 1, 1, 7.20, 15.15),
        (3, 1, 1, 139.28, 15.15),
        (4, 1, 1, 7.20, 53.25),
        (21, 1, 1, 139.28, 243.75),
        (22, 1, 2, 7.20, 15.15),
        (1, 5, 1, 73.24, 53.25),
        (18, 5, 2, 7.20, 15.15),
    ],
)
def test_labels_fall_into_their_cells(number: int, start: int, page: int, x: float, y: float) -> None:
    assert locate_cell(LABEL_SHEETS["L7160"], number, start) == (page, pytest.approx(x), pytest.approx(y))


def test_ten_cards_fill_a_sheet() -> None:
    sheet = LABEL_SHEETS["C32011"]
    corners = [locate_cell(sheet, number)[1:] for number in range(1, 11)]
    assert corners == [(x, y) for y in (13.5, 67.5, 121.5, 175.5, 229.5) for x in (15, 110)]
    assert (corners[-1][0] + sheet.width, corners[-1][1] + sheet.height) == (195, 283.5)


@pytest.mark.parametrize("reference", LABEL_SHEETS)
def test_every_cell_lies_on_the_paper(reference: str) -> None:
    sheet = LABEL_SHEETS[reference]
    _page, x, y = locate_cell(sheet, sheet.cell_count)
    # Sheet 3475 is 0.15 mm wider than the paper, as its maker says.
    assert x + sheet.width <= 210.16
    assert y + sheet.height <= 297.0


def test_an_unknown_sheet_is_refused() -> None:
    with pytest.raises(UnknownLabelSheetError, match="L9999"):
        get_label_sheet("L9999")


def test_a_start_cell_outside_the_sheet_is_refused() -> None:
    with pytest.raises(StartCellOutsideError):
        check_label_placement(LABEL_SHEETS["C32011"], 11, (0, 0))


def test_an_offset_beyond_five_millimetres_is_refused() -> None:
    check_label_placement(LABEL_SHEETS["C32011"], 10, (5.0, -5.0))
    with pytest.raises(OffsetTooLargeError):
        check_label_placement(LABEL_SHEETS["C32011"], 1, (0.0, 5.1))


@pytest.mark.gate
@needs_real_files(f"the Avery templates of gLabels as {_TEMPLATES.name}", _TEMPLATES.name)
@pytest.mark.parametrize(
    "reference", ["L7160", "L7163", "L7159", "L7161", "L7162", "L7164", "L7165", "L7173", "C32011"]
)
def test_geometry_agrees_with_the_templates_of_glabels(reference: str) -> None:
    template = _read_template_geometry(reference)
    if template is None:
        pytest.skip("not among the templates")
    sheet = LABEL_SHEETS[reference]
    ours = (sheet.x0, sheet.y0, sheet.dx, sheet.dy, sheet.width, sheet.height, sheet.columns, sheet.rows)
    # Programs differ by a millimetre on the same sheet; a wrong row or column differs by tens.
    assert ours == pytest.approx(template, abs=1.5)


def _read_template_geometry(reference: str) -> tuple[float, ...] | None:
    """Return (x0, y0, dx, dy, width, height, columns, rows) of a gLabels template, or ``None`` if it has none."""
    templates = {template.get("part"): template for template in ElementTree.parse(_TEMPLATES).getroot()}
    template = templates.get(reference)
    if template is None:
        return None

    template = templates.get(template.get("equiv"), template)
    for shape in template:
        layout = next((child for child in shape if child.tag.endswith("Layout")), None)
        if layout is not None and shape.get("width"):
            offsets = [_parse_millimetres(layout.get(key)) for key in ("x0", "y0", "dx", "dy")]
            sizes = [_parse_millimetres(shape.get(key)) for key in ("width", "height")]
            return (*offsets, *sizes, int(layout.get("nx")), int(layout.get("ny")))
    return None


def _parse_millimetres(text: str | None) -> float:
    value = "".join(sign for sign in text or "0" if sign.isdigit() or sign in ".-")
    unit = (text or "").removeprefix(value)
    return float(value) * {"mm": 1.0, "in": 25.4, "pt": 25.4 / 72, "cm": 10.0}.get(unit, 25.4 / 72)
