"""Draw the bars of a chart with ReportLab, on a page or as a picture. Lengths are in mm."""

from __future__ import annotations

import io
from collections.abc import Iterator
from typing import Any, NamedTuple

from PIL import Image
from reportlab.graphics.charts.barcharts import HorizontalBarChart, VerticalBarChart
from reportlab.graphics.shapes import Drawing, Group, Line, Rect, String, UserNode
from reportlab.lib.colors import HexColor

from secretariat.core.locale_formatting import format_number
from secretariat.pdf.accessibility_tags import picture_mark
from secretariat.pdf.booklet import BarChart
from secretariat.pdf.canvas import ARTIFACT, PdfCanvas
from secretariat.pdf.colours import ICON_CONTRAST, darken
from secretariat.pdf.enclosures import pdfium_lock
from secretariat.pdf.fonts import Face, load_pdf_font, measure_text
from secretariat.pdf.page_rasterizer import RenderedPdfPage, rasterize_page
from secretariat.pdf.styles import BORDER, HAIRLINE, INK, MM, TEXT_WIDTH, WHITE
from secretariat.pdf.text_wrapping import break_lines
from secretariat.pdf.writer import PdfWriter

TEXT_SIZE = 8.5
_LINE_HEIGHT = 4.2
_ROW_PADDING = 1.2
_MAX_LABEL_WIDTH = 58.0
_SERIES_TITLE_WIDTH = 30.0
_VERTICAL_HEIGHT = 40.0
_HEADROOM = 3.0  # for the label of the highest tick
_AXIS_SIZE = 7.5
_MAX_TICKS = 5
_PIXELS_PER_MM = 10


class ChartGeometry(NamedTuple):
    """The widths of the columns of a chart's table, and the size of its bars' drawing.

    The drawing of a vertical chart spans the table, above it. That of a horizontal one fills the second column,
    whose rows are all ``line_count`` lines high.
    """

    widths: list[float]
    width: float
    height: float
    line_count: int = 1


def measure_chart(chart: BarChart) -> ChartGeometry:
    if chart.is_vertical:
        width = (TEXT_WIDTH - _SERIES_TITLE_WIDTH) / len(chart.labels)
        return ChartGeometry([_SERIES_TITLE_WIDTH, *[width] * len(chart.labels)], TEXT_WIDTH, _VERTICAL_HEIGHT)

    figure_widths = [_measure_column(series.title, *series.texts) for series in chart.series]
    label_width = min(_MAX_LABEL_WIDTH, _measure_column(chart.subject, *chart.labels))
    width = TEXT_WIDTH - label_width - sum(figure_widths)
    line_count = max(len(break_lines(label, TEXT_SIZE, label_width - 2 * _ROW_PADDING)) for label in chart.labels)
    height = len(chart.labels) * (line_count * _LINE_HEIGHT + 2 * _ROW_PADDING)
    return ChartGeometry([label_width, width, *figure_widths], width, height, line_count)


def _measure_column(*texts: str) -> float:
    return max(measure_text(text, Face.SEMIBOLD, TEXT_SIZE) for text in texts) / MM + 7.0


def choose_bar_colour(accent: str) -> str:
    """Return the shade of a colour in which a filled bar differs from a hollow one, even in greys."""
    return darken(accent, ICON_CONTRAST)


def draw_bars(canvas: PdfCanvas, chart: BarChart, accent: str, left: float, top: float) -> None:
    """Draw a chart's bars and axes as one figure, whose alternative text is the chart's title."""
    geometry = measure_chart(chart)
    bottom = top + geometry.height
    canvas.tag(picture_mark(chart.title, left, canvas.height - bottom, geometry.width, geometry.height))
    canvas.add_operators("q Q", is_read=True)  # a figure needs content; screen readers get its numbers from the table

    # Our pages are not ReportLab canvases, so its shapes are copied, in points from the bottom left corner.
    with canvas.artifact(ARTIFACT):
        for shape, dx, dy in _iter_shapes(_build_drawing(chart, geometry, accent), 0.0, 0.0):
            x = left + dx / MM
            y = bottom - dy / MM
            if isinstance(shape, String):
                canvas.draw_text(x + shape.x / MM, y - shape.y / MM, shape.text, size=shape.fontSize)
            elif isinstance(shape, Line):
                ends = (x + shape.x1 / MM, y - shape.y1 / MM, x + shape.x2 / MM, y - shape.y2 / MM)
                canvas.draw_rule(*ends, stroke=_format_colour(shape.strokeColor))
            elif isinstance(shape, Rect) and shape.width and shape.height:
                box = (x + shape.x / MM, y - (shape.y + shape.height) / MM, shape.width / MM, shape.height / MM)
                canvas.draw_rect(*box, fill=_format_colour(shape.fillColor), stroke=_format_colour(shape.strokeColor))


def render_bars(chart: BarChart, accent: str) -> bytes:
    """Return a chart's bars and axes as a PNG of the size that ``measure_chart`` gives."""
    file = io.BytesIO()
    with PdfWriter(file, title=chart.title, author="") as pdf:
        canvas = pdf.new_canvas()
        draw_bars(canvas, chart, accent, 0.0, 0.0)
        pdf.add_page(canvas)
    with pdfium_lock:
        page = RenderedPdfPage(*rasterize_page(file.getvalue(), 0, _PIXELS_PER_MM / MM))

    geometry = measure_chart(chart)
    image = Image.frombytes("RGBX", (page.width, page.height), page.pixels)
    box = (0, 0, round(geometry.width * _PIXELS_PER_MM), round(geometry.height * _PIXELS_PER_MM))
    png = io.BytesIO()
    image.crop(box).convert("RGB").save(png, "PNG")
    return png.getvalue()


def _build_drawing(chart: BarChart, geometry: ChartGeometry, accent: str) -> Any:
    bars = VerticalBarChart() if chart.is_vertical else HorizontalBarChart()
    colour = HexColor(choose_bar_colour(accent))
    styles = ((colour, colour), (HexColor(WHITE), HexColor(INK)))
    step = 1 if chart.is_vertical else -1  # ReportLab starts at the bottom, and the table at the top
    bars.data = []
    for index, (series, style) in enumerate(list(zip(chart.drawn_series, styles, strict=False))[::step]):
        bars.data.append([max(0.0, length) for length in series.lengths[::step]])
        bars.bars[index].fillColor, bars.bars[index].strokeColor = style
    bars.barSpacing = 1.5  # relative to a bar's width of 10, like the space between two labels' bars
    bars.groupSpacing = max(9, 50 / len(chart.labels)) if chart.is_vertical else 12

    axis = bars.valueAxis
    axis.valueMin = 0
    axis.visibleAxis = axis.visibleTicks = bars.categoryAxis.visibleTicks = False
    bars.categoryAxis.strokeColor = HexColor(BORDER)
    bars.x = bars.y = 0
    if chart.is_vertical:
        bars.x = geometry.widths[0] * MM
        bars.y = 1.5 * MM
        bars.width = geometry.width * MM - bars.x
        bars.height = (geometry.height - _HEADROOM) * MM - bars.y
        _add_scale(axis, max(map(max, bars.data)))
    else:
        bars.x = 0.5 * MM
        bars.width = (geometry.width - 1.0) * MM
        bars.height = geometry.height * MM
        axis.visibleLabels = False
        axis.valueMax = max(map(max, bars.data))
    return Drawing(geometry.width * MM, geometry.height * MM, bars)


def _add_scale(axis: Any, highest: float) -> None:
    axis.visibleGrid = True
    axis.gridStrokeColor = HexColor(HAIRLINE)
    axis.maximumTicks = _MAX_TICKS
    axis.rangeRound = "ceiling"
    if highest <= _MAX_TICKS:
        axis.valueStep = 1  # there is no half member
    axis.labelTextFormat = lambda tick: format_number(round(tick))
    axis.labels.fontName = load_pdf_font(Face.REGULAR.value).fontName
    axis.labels.fontSize = _AXIS_SIZE


def _iter_shapes(node: Any, dx: float, dy: float) -> Iterator[tuple[Any, float, float]]:
    """Yield each shape of a drawing with the origin of its group. These charts rotate and scale nothing."""
    if isinstance(node, UserNode):
        yield from _iter_shapes(node.provideNode(), dx, dy)
    elif isinstance(node, Group):
        *_linear_part, right, up = node.transform
        for child in node.contents:
            yield from _iter_shapes(child, dx + right, dy + up)
    else:
        yield node, dx, dy


def _format_colour(colour: Any) -> str:
    return f"#{colour.int_rgb():06X}"
