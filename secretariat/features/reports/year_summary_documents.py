"""Word and draw a member's yearly summary (« Votre année avec nous »)."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal
from functools import cache

from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_duration, format_hours
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import normalize, split_words
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.events.rules import format_kind_plural
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.rules import Gender, infer_gender
from secretariat.features.reports.rows import AllMembersYear, MemberEventVisit, MemberYear, OpenEvent
from secretariat.features.reports.rules import TimeGiven
from secretariat.features.reports.text import format_report_year
from secretariat.pdf.accessibility_tags import CHAPTER, PARAGRAPH, TITLE, StructureMark
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.bulk_letter_writer import build_series_pdfs, write_series
from secretariat.pdf.cached_canvas import (
    END,
    MIDDLE,
    CachedTextPainter,
    PdfTextStyle,
    build_bar_operators,
    build_box_operators,
    draw_operators,
)
from secretariat.pdf.canvas import SharedDrawing
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import Letterhead, draw_footer
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.styles import BORDER, HAIRLINE, INK_FAINT, INK_SOFT, MARGIN, MM, PANEL, RIGHT, TEXT_WIDTH, WHITE
from secretariat.pdf.text_wrapping import break_lines, fit_lines
from secretariat.pdf.writer import PdfWriter

MAX_KIND_ROWS, MAX_NAME_ROWS, MAX_COST_ROWS = 6, 4, 4
"""Numbers of rows that fit on the page, besides one row that groups the rest."""

_ROW, _MONTH, _FIRST_MONTH, _DISC, _LEAST_BOX = 7.4, 10.0, 63.0, 5.2, 26.0
_HEADING, _PLAIN, _SOFT = PdfTextStyle(11.5, Face.BOLD), PdfTextStyle(9.5), PdfTextStyle(9.5, fill=INK_SOFT)
_STRONG, _SUM = PdfTextStyle(9.5, Face.SEMIBOLD), PdfTextStyle(9.5, Face.SEMIBOLD, anchor=END)
_AMOUNT, _SOFT_AMOUNT = PdfTextStyle(9.5, anchor=END), PdfTextStyle(9.5, fill=INK_SOFT, anchor=END)
_SMALL, _SMALL_END = PdfTextStyle(8.5, fill=INK_SOFT), PdfTextStyle(8.5, fill=INK_SOFT, anchor=END)
_CAPTION, _IN_DISC = PdfTextStyle(7.5, fill=INK_FAINT, anchor=END), PdfTextStyle(8.5, Face.SEMIBOLD, WHITE, MIDDLE)
_TITLE, _MONTH_NAME = PdfTextStyle(18.0, Face.BOLD), PdfTextStyle(7.5, fill=INK_FAINT, anchor=MIDDLE)


@dataclass(frozen=True, slots=True, kw_only=True)
class YearSummaryTexts:
    """Hold the texts common to a year's summaries: ``months`` are twelve short names, ``cost_columns`` two titles."""

    letterhead: Letterhead
    title: str
    year: str
    months: tuple[str, ...]
    people_title: str
    costs_title: str
    cost_columns: tuple[str, str]
    correction: str
    signer: str


@dataclass(frozen=True, slots=True, kw_only=True)
class YearSummaryPage:
    """Hold one member's formatted summary. Empty sections are omitted.

    Attributes:
        figures: (value, label) pairs.
        matrix: (name, twelve monthly counts) rows.
        events: (date, name, count) rows, used instead of ``matrix``.
        people: (name, count) rows.
        costs: (name, amount paid, guest price) rows; the last is the total.
        coming: (date, name) of upcoming events.
        call: Sentence that names the person to call.
    """

    reference: str
    title: str
    sentence: str
    figures: tuple[tuple[str, str], ...] = ()
    events_title: str = ""
    matrix: tuple[tuple[str, tuple[int, ...]], ...] = ()
    events: tuple[tuple[str, str, int], ...] = ()
    people: tuple[tuple[str, int], ...] = ()
    costs: tuple[tuple[str, str, str], ...] = ()
    costs_remark: str = ""
    coming_title: str = ""
    coming_remark: str = ""
    coming: tuple[tuple[str, str], ...] = ()
    call: str = ""


def write_year_summaries(
    target: Target, texts: YearSummaryTexts, pages: Sequence[YearSummaryPage], progress: Progress | None = None
) -> int:
    """Write the members' year summaries into one PDF and return their number.

    Raises ``NothingToPrintError`` or ``PdfWriteError``; can be cancelled through ``progress``.
    """
    writers: list[YearSummaryWriter] = []

    def make_writer(pdf: PdfWriter) -> Callable[[YearSummaryPage], int]:
        writers[:] = writers or [YearSummaryWriter(pdf, texts)]
        return writers[0].write

    return len(
        write_series(
            target,
            pages,
            make_writer,
            title=texts.title,
            author=texts.letterhead.name,
            on_recto=False,
            progress=progress,
            invariant=False,
            pages_of=None,
        )
    )


def build_year_summary_pdfs(texts: YearSummaryTexts, pages: Sequence[YearSummaryPage]) -> list[bytes]:
    """Return each member's year summary as a separate PDF, for e-mail attachments."""
    return build_series_pdfs(
        pages, lambda pdf: YearSummaryWriter(pdf, texts).write, title=texts.title, author=texts.letterhead.name
    )


def compute_figure_box_widths(labels: tuple[str, ...]) -> tuple[float, ...]:
    """Return the widths in mm of the key figure boxes, which are 4 mm apart.

    They are equal, unless the last needs more for its label, which may name a committee.
    """
    available, others = TEXT_WIDTH - 4.0 * (len(labels) - 1), len(labels) - 1
    needed = measure_text(labels[-1], _SMALL.face, _SMALL.size) / MM + 6.0
    last = available / len(labels)
    if needed > last:
        last = min(needed + 2.0, available - _LEAST_BOX * others)
    return (*((available - last) / others for _other in range(others)), last)


class YearSummaryWriter:
    """Write one year's member summaries into a PDF."""

    def __init__(self, pdf: PdfWriter, texts: YearSummaryTexts) -> None:
        self._pdf, self._texts, self._accent = pdf, texts, texts.letterhead.accent
        self._text, self._box, self._stroke = (
            CachedTextPainter(pdf).text,
            cache(build_box_operators),
            cache(build_bar_operators),
        )
        self._frame, self._grid, self._disc = (
            cache(self._build_frame),
            cache(self._build_grid),
            cache(self._build_count_disc),
        )
        self._widths = cache(compute_figure_box_widths)
        self._figure = PdfTextStyle(20.0, Face.BOLD, self._accent)
        self._artifacts: list[str] = []
        self._content: list[tuple[StructureMark, str]] = []

    def write(self, page: YearSummaryPage, number: int = 1, count: int = 1) -> int:
        """Write one summary, numbered as page ``number`` of ``count``, and return the page count (1)."""
        text, texts = self._text, self._texts
        self._artifacts, self._content = [], [(TITLE, text(MARGIN, 47.0, page.title, _TITLE))]
        self._add_paragraph(text(RIGHT, 26.2, page.reference, _SMALL_END, 62.0))
        lines, size = break_lines(page.sentence, 10.5, TEXT_WIDTH), 10.5
        if len(lines) > 2:
            lines, size, _scale = fit_lines(page.sentence, Face.REGULAR, 10.25, 8.0, TEXT_WIDTH, 2)
        style = PdfTextStyle(size, fill=INK_SOFT)
        self._add_paragraph(
            *[text(MARGIN, 55.3 + 5.3 * rank, line[0][1].rstrip(), style) for rank, line in enumerate(lines)]
        )
        y = self._draw_figures(page.figures) if page.figures else 60.0
        if page.matrix or page.events:
            self._content.append((CHAPTER, text(MARGIN, y + 12.0, page.events_title, _HEADING)))
            y = self._draw_matrix(page, y + 20.8) if page.matrix else self._draw_events(page, y + 15.5)
            y = max(self._draw_people(page, y + 13.0), self._draw_costs(page, y + 13.0))
        if page.coming:
            y = self._draw_upcoming(page, y + 10.5)
        if page.call:
            y += 12.0
            self._add_paragraph(text(MARGIN, y, page.call, PdfTextStyle(11.5, Face.SEMIBOLD)))
        available = TEXT_WIDTH - 3.0 - min(62.0, measure_text(texts.signer, Face.SEMIBOLD, 9.5) / MM)
        self._add_paragraph(
            text(MARGIN, y + 9.8, texts.correction, _SOFT, available), text(RIGHT, y + 9.8, texts.signer, _SUM, 62.0)
        )
        canvas = self._pdf.new_canvas()
        canvas.draw_shared(self._frame(number, count))
        draw_operators(canvas, self._artifacts, self._content, is_brief=self._pdf.is_brief)
        self._pdf.add_page(canvas)
        return 1

    def _add_paragraph(self, *operators: str) -> None:
        self._content.append((PARAGRAPH, " ".join(operators)))

    def _build_frame(self, number: int, count: int) -> SharedDrawing:
        """Return the shared drawing of the header and footer."""
        canvas, head, text = self._pdf.new_canvas(), self._texts.letterhead, self._text
        left = (
            MARGIN
            + 4.0
            + draw_emblem(
                self._pdf, canvas, name=head.name, logo=head.logo, accent=head.accent, x=MARGIN, y=15.0, side=13.0
            )
        )
        canvas.tag(PARAGRAPH)
        operators = (
            text(left, 20.4, head.name, PdfTextStyle(14.0, Face.BOLD), 160.0 - left),
            text(left, 26.2, head.tagline, _SMALL, 125.0 - left),
            text(RIGHT, 20.4, self._texts.year, PdfTextStyle(14.0, Face.BOLD, head.accent, END), 28.0),
        )
        canvas.add_operators(f"q {' '.join(operators)} Q", is_read=True)
        if head.is_demonstration:
            draw_demonstration_tag(canvas, x=RIGHT, y=30.0, size=7.0, align="right")
        draw_footer(canvas, head, number, count)
        return self._pdf.share(canvas)

    def _draw_figures(self, figures: Sequence[tuple[str, str]]) -> float:
        x, text = MARGIN, self._text
        for (value, label), wide in zip(figures, self._widths(tuple(figure[1] for figure in figures)), strict=True):
            self._artifacts.append(self._box(x, 68.0, wide, 18.0, PANEL, 2.0))
            self._add_paragraph(
                text(x + 4.0, 77.4, value, self._figure, wide - 6), text(x + 4.0, 82.6, label, _SMALL, wide - 6)
            )
            x += wide + 4.0
        return 86.0

    def _build_grid(self, top: float, rows: int, has_months: bool) -> str:
        months = enumerate(self._texts.months if has_months else ())
        return "\n".join(
            (
                *(
                    build_box_operators(MARGIN, top + rank * _ROW, TEXT_WIDTH, 0.18, HAIRLINE)
                    for rank in range(rows + 1)
                ),
                *(self._text(_FIRST_MONTH + rank * _MONTH, top - 1.9, name, _MONTH_NAME, 9.5) for rank, name in months),
            )
        )

    def _build_count_disc(self, month: int, y: float, count: int) -> str:
        x = _FIRST_MONTH + month * _MONTH
        disc = build_bar_operators(x - _DISC / 2, y - 1.15, _DISC, _DISC, self._accent)
        return f"{disc} {self._text(x, y - 0.1, str(count), _IN_DISC, _DISC - 0.8)}"

    def _draw_matrix(self, page: YearSummaryPage, top: float) -> float:
        text, disc = self._text, self._disc
        self._artifacts.append(self._grid(top, len(page.matrix), True))
        for rank, (name, counts) in enumerate(page.matrix):
            y = top + rank * _ROW + 4.9
            self._artifacts += [disc(month, y, count) for month, count in enumerate(counts) if count]
            self._add_paragraph(self._build_row_label(y, name), text(RIGHT, y, str(sum(counts)), _SUM))
        return top + len(page.matrix) * _ROW

    def _build_row_label(self, y: float, name: str) -> str:
        """Return the operators for a row's label, on two small lines if the label is long."""
        if measure_text(name, Face.REGULAR, 8.5) <= 38.0 * MM:
            return self._text(MARGIN, y, name, _PLAIN, 38.0)
        first, *others = [line[0][1] for line in break_lines(name, 7.5, 38.0)]
        small = PdfTextStyle(7.5)
        if not others:
            return self._text(MARGIN, y, name, small, 39.0)
        rest = others[0].rstrip() + "…" * (len(others) > 1)
        return f"{self._text(MARGIN, y - 1.6, first, small, 39.0)} {self._text(MARGIN, y + 1.3, rest, small, 39.0)}"

    def _draw_events(self, page: YearSummaryPage, top: float) -> float:
        text = self._text
        self._artifacts.append(self._grid(top, len(page.events), False))
        for rank, (day, name, count) in enumerate(page.events):
            y = top + rank * _ROW + 4.9
            self._add_paragraph(
                text(MARGIN, y, day, _STRONG, 44.0),
                text(66.0, y, name, _PLAIN, 116.0),
                text(RIGHT, y, str(count), _SUM),
            )
        return top + len(page.events) * _ROW

    def _draw_people(self, page: YearSummaryPage, y: float) -> float:
        if not page.people:
            return y - 13.0
        text, most = self._text, max(count for _name, count in page.people)
        self._content.append((CHAPTER, text(MARGIN, y, self._texts.people_title, _HEADING)))
        y += 1.2
        for name, count in page.people:
            y += 6.6
            wide = max(3.0, round(34.0 * count / most))
            self._artifacts.append(self._stroke(54.0, y - 1.2, wide, 3.0, self._accent))
            self._add_paragraph(text(MARGIN, y, name, _PLAIN, 32.0), text(56.0 + wide, y, str(count), _STRONG))
        return y

    def _draw_costs(self, page: YearSummaryPage, y: float) -> float:
        text, texts, x = self._text, self._texts, 102.0 if page.people else MARGIN
        self._content.append((CHAPTER, text(x, y, texts.costs_title, _HEADING)))
        if page.costs:
            y += 5.9
            paid, guest = texts.cost_columns
            self._add_paragraph(text(166.0, y, paid, _CAPTION), text(RIGHT, y, guest, _CAPTION))
            for name, paid, guest in page.costs[:-1]:
                y += 5.5
                self._add_paragraph(
                    text(x, y, name, _PLAIN, 146.0 - x),
                    text(166.0, y, paid, _AMOUNT, 19.0),
                    text(RIGHT, y, guest, _SOFT_AMOUNT, 22.0),
                )
            y += 7.0
            name, paid, guest = page.costs[-1]
            self._artifacts.append(self._box(x, y - 4.5, RIGHT - x, 0.2, BORDER))
            self._add_paragraph(
                text(x, y, name, _STRONG), text(166.0, y, paid, _SUM, 30.0), text(RIGHT, y, guest, _SOFT_AMOUNT, 22.0)
            )
        if page.costs_remark:
            y += 5.4 if page.costs else 7.8
            self._add_paragraph(text(x, y, page.costs_remark, _SMALL if page.costs else _SOFT, RIGHT - x))
        return y

    def _draw_upcoming(self, page: YearSummaryPage, top: float) -> float:
        text, high = self._text, 14.6 + 5.8 * len(page.coming)
        self._artifacts += [
            self._box(MARGIN, top, TEXT_WIDTH, high, PANEL, 1.5),
            self._box(MARGIN, top, 1.2, high, self._accent),
        ]
        self._content.append((CHAPTER, text(26.0, top + 7.4, page.coming_title, _HEADING, 58.0)))
        if page.coming_remark:
            self._add_paragraph(text(185.0, top + 7.4, page.coming_remark, _SMALL_END, 98.0))
        for rank, (day, name) in enumerate(page.coming):
            y = top + 14.7 + 5.8 * rank
            self._add_paragraph(text(26.0, y, day, _STRONG, 49.0), text(77.0, y, name, _PLAIN, 108.0))
        return top + high


def format_summary_opening(member: MemberYear, span: AccountingPeriod) -> str:
    """Write the opening that thanks a member for visits and volunteer hours, or invites them.

    Example: « Merci. Vous êtes venus 31 fois, à quatre, et Nadia Nasri a donné 14 heures au club Cyber. »
    """
    gender = infer_gender(member.civility) if member.is_person else None
    hours_clause, count = _format_hours_given(member), len(member.visits)
    if not count:
        seen = _pick_gender_form(
            gender,
            (
                pgettext("a man", "seen"),
                pgettext("a woman", "seen"),
                pgettext("anybody", "seen"),
                pgettext("several", "seen"),
            ),
        )
        if hours_clause:
            return _("Thank you: {given}. You are also welcome at our events.", given=hours_clause)
        if member.was_seen:
            return _(
                "We have not {seen} you in {year}. We would be glad to welcome you at our events.",
                seen=seen,
                year=format_report_year(span.first_on),
            )
        return _(
            "We have not {seen} you yet. We would be glad to welcome you at our events.",
            seen=seen,
        )
    came = _pick_gender_form(
        gender,
        (
            pgettext("a man", "came"),
            pgettext("a woman", "came"),
            pgettext("anybody", "came"),
            pgettext("several", "came"),
        ),
    )
    clauses = [ngettext("You {came} once", "You {came} {count} times", count, came=came)]
    if (people := len({visit.who for visit in member.visits})) > 1:
        in_words = _("two three four five six seven eight nine ten").split()
        clauses.append(
            _(
                "{people} of you",
                people=in_words[people - 2] if people <= 10 else locale_formatting.format_number(people),
            )
        )
    if hours_clause:
        clauses.append(_("and {given}", given=hours_clause))
    return _("Thank you. {facts}. Here is what we did together.", facts=", ".join(clauses))


def _pick_gender_form(gender: Gender | None, forms: tuple[str, str, str, str]) -> str:
    return forms[(Gender.MAN, Gender.WOMAN, Gender.NONE, None).index(gender)]


def _format_hours_given(member: MemberYear) -> str:
    """Describe the volunteer hours, naming the top contributor if that is allowed."""
    minutes = Counter[tuple[int, str]]()
    for entry in member.hours:
        minutes[entry.person_id, entry.person] += entry.minutes
    if not minutes:
        return ""
    (((_id, name), top_minutes),) = minutes.most_common(1)
    values = {"time": format_hours(minutes.total()), "to_whom": format_hours_beneficiary(member.hours)}
    if member.is_person or not name:
        return _("you gave {time} {to_whom}", **values)
    if len(minutes) == 1:
        return _("{name} gave {time} {to_whom}", name=name, **values)
    return _("you gave {time} {to_whom}, {most} of them by {name}", most=format_hours(top_minutes), name=name, **values)


def format_hours_beneficiary(hours: Sequence[TimeGiven]) -> str:
    """Name the beneficiary of volunteer hours: « au club Cyber » or « à l'association ».

    A committee is named only if it got all the hours and its French article is known.
    """
    body, *others = {entry.body for entry in hours}
    first = normalize(body).partition(" ")[0]
    name = body[:1].lower() + body[1:]
    if not others and first in ("club", "conseil", "bureau", "comite", "groupe"):
        return pgettext("masculine", "to the {body}", body=name)
    if not others and first == "commission":
        return pgettext("feminine", "to the {body}", body=name)
    return _("to the association")


def format_visit_group_name(visits: Sequence[MemberEventVisit]) -> str:
    """Name a group of visits after its only event, else its club, else its event kind."""
    first = visits[0]
    if all(visit.event_id == first.event_id for visit in visits):
        return first.title
    return first.group or _get_kind_plural(first) or first.kind_name


def format_visit_count(visits: Sequence[MemberEventVisit]) -> str:
    """Count visits: « 6 petits déjeuners » if one per event, else « Conférences, 8 places »."""
    name = format_visit_group_name(visits)
    if name == _get_kind_plural(visits[0]) and len({visit.event_id for visit in visits}) == len(visits):
        return f"{len(visits)}{locale_formatting.NO_BREAK}{name.lower()}"
    short = name if len(name) <= 20 or name == _get_kind_plural(visits[0]) else visits[0].kind_name
    return ngettext("{name}, {count} place", "{name}, {count} places", len(visits), name=short)


def _get_kind_plural(visit: MemberEventVisit) -> str:
    return format_kind_plural(visit.kind, visit.kind_name)


def format_weekday_and_time(moment: datetime) -> str:
    """Format a date and time without the year: « vendredi 15 janvier, 14 h »."""
    return (
        f"{locale_formatting.format_weekday(moment.date())} {locale_formatting.format_day_month(moment.date())}, "
        f"{locale_formatting.format_time(moment.time())}"
    )


def format_signer_with_title(name: str, title: str) -> str:
    """Join a name and a title without its article: « Hélène Fournier, présidente »."""
    article, _space, rest = title.partition(" ")
    title = rest if article.casefold() in ("le", "la") else title
    return f"{name}, {title[:1].lower()}{title[1:]}" if title else name


def format_contact_invitation(stationery: Stationery) -> str:
    """Invite the reader to call or e-mail the current user, else the default signatory."""
    association = stationery.association
    name = stationery.actor or next(
        (signatory.name for signatory in stationery.signatories if signatory.is_default), association.name
    )
    if association.phone:
        return _(
            "To talk about it, call {name} on {phone}.",
            name=name,
            phone=locale_formatting.format_phone(association.phone),
        )
    if association.email:
        return _("To talk about it, write to {name}: {email}", name=name, email=association.email)
    return _("To talk about it, ask for {name}.", name=name)


_MAX_LISTED_VISITS, _MAX_SUGGESTED_EVENTS = 3, 3
_MIN_NOTABLE_SAVING = {"EUR": Decimal(30), "XPF": Decimal(3580)}
_domain_search_key = cache(lambda domain: f" {' '.join(split_words(domain))} ")


def build_summary_labels(year: AllMembersYear, stationery: Stationery) -> YearSummaryTexts:
    """Build the letterhead and labels shared by all members' yearly summaries."""
    signer = next((signatory for signatory in stationery.signatories if signatory.is_default), None)
    return YearSummaryTexts(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=_("Your year with us"),
        year=format_report_year(year.span.first_on),
        months=tuple(locale_formatting.format_short_month(add_months(year.span.first_on, rank)) for rank in range(12)),
        people_title=_("Your participants"),
        costs_title=_("Your costs"),
        cost_columns=(pgettext("who pays", "you"), pgettext("who pays", "a guest")),
        correction=_("If you notice a mistake or a missing visit, reply to this letter and we will correct it."),
        signer=format_signer_with_title(signer.name, signer.title) if signer else stationery.association.name,
    )


def build_member_year_page(member: MemberYear, year: AllMembersYear, stationery: Stationery) -> YearSummaryPage:
    """Build one member's yearly summary; a member who attended nothing gets a short one."""
    visits, association = member.visits, stationery.association
    coming, remark = _suggest_events(member, year.coming)
    first_day = year.span.first_on
    years = {event.starts_at.year - (event.starts_at.month < first_day.month) for event in coming}
    reference = (
        _("as of {date}", date=locale_formatting.format_day_month(year.today))
        if year.today < year.span.last_on
        else "",
        _("Member no. {number}", number=member.number) if member.number else "",
    )
    page = YearSummaryPage(
        reference=" · ".join(filter(None, reference)),
        sentence=format_summary_opening(member, year.span),
        title=_("{name}, your first year with us", name=member.name)
        if member.is_first_year
        else _("{name}, your year with us", name=member.name),
        coming_title=_("In {year}, for you", year=format_report_year(first_day.replace(year=min(years))))
        if len(years) == 1
        else _("Upcoming events for you"),
        coming_remark=remark,
        coming=tuple(
            (format_weekday_and_time(event.starts_at), ", ".join(filter(None, (event.title, event.city))))
            for event in coming
        ),
    )
    if not visits:
        return replace(page, call=format_contact_invitation(stationery))
    kinds, first_month = _group_visits(visits), year.span.first_on.month
    costs, costs_remark = _build_cost_table(kinds, member.dues, association.currency)
    page = replace(
        page,
        figures=_build_key_figures(member),
        costs=costs,
        costs_remark=costs_remark,
        people=() if member.is_person else _count_visits_by_person(visits),
    )
    if len(visits) <= _MAX_LISTED_VISITS:
        events = Counter((visit.event_id, visit.on, visit.title) for visit in visits)
        listed = tuple((locale_formatting.format_date(on), title, count) for (_id, on, title), count in events.items())
        return replace(page, events_title=_("Your events"), events=listed)
    rows = [(format_visit_group_name(group), group) for group in kinds[:MAX_KIND_ROWS]]
    if others := [visit for group in kinds[MAX_KIND_ROWS:] for visit in group]:
        rows.append((pgettext("gatherings", "Others"), others))
    matrix = []
    for name, group in rows:
        months = [0] * 12
        for visit in group:
            months[visit.on.month - first_month] += 1
        matrix.append((name, tuple(months)))
    return replace(page, events_title=_("Your events, month by month"), matrix=tuple(matrix))


def _group_visits(visits: Sequence[MemberEventVisit]) -> list[list[MemberEventVisit]]:
    """Group visits by club or committee, else by event kind; largest group first."""
    groups = defaultdict(list)
    for visit in visits:
        groups[visit.group, "" if visit.group else visit.kind].append(visit)
    return sorted(groups.values(), key=lambda group: -len(group))


def _build_key_figures(member: MemberYear) -> tuple[tuple[str, str], ...]:
    visits = member.visits
    events, people = len({visit.event_id for visit in visits}), len({visit.who for visit in visits})
    figures = [
        (locale_formatting.format_number(len(visits)), ngettext("participation", "participations", len(visits))),
        (locale_formatting.format_number(events), ngettext("gathering", "gatherings", events)),
    ]
    if not member.is_person:
        figures.append(
            (locale_formatting.format_number(people), ngettext("person who came", "persons who came", people))
        )
    if minutes := sum(entry.minutes for entry in member.hours):
        caption = ngettext(
            "given {to_whom}",
            "given {to_whom}",
            minutes // 60,
            to_whom=format_hours_beneficiary(member.hours),
        )
        figures.append((format_duration(minutes), caption))
    return tuple(figures)


def _count_visits_by_person(visits: Sequence[MemberEventVisit]) -> tuple[tuple[str, int], ...]:
    """Count visits for the top four people, then for the rest, including those not to be named."""
    names, counts = {visit.who: visit.name for visit in visits}, Counter(visit.who for visit in visits)
    named = [(names[who], count) for who, count in counts.most_common() if names[who]][:MAX_NAME_ROWS]
    if rest := len(counts) - len(named):
        others_label = (
            ngettext("and {count} other person", "and {count} other persons", rest)
            if named
            else ngettext("{count} person", "{count} persons", rest)
        )
        named.append((others_label, len(visits) - sum(count for _name, count in named)))
    return tuple(named)


def _build_cost_table(
    kinds: Sequence[Sequence[MemberEventVisit]], dues: Decimal | None, currency: str
) -> tuple[tuple[tuple[str, str, str], ...], str]:
    """Return (label, member price, guest price) rows with a total, and a remark on the saving."""
    priced = [
        priced_visits
        for group in kinds
        if (priced_visits := [visit for visit in group if visit.price or visit.guest_price])
    ]
    if not priced:
        return (), _("Nothing more than your dues.") if dues else _("Everything was free of charge.")
    rows = [(format_visit_count(group), group) for group in priced[:MAX_COST_ROWS]]
    if others := [visit for group in priced[MAX_COST_ROWS:] for visit in group]:
        rows.append((ngettext("{count} other place", "{count} other places", len(others)), others))
    rows.append((_("All in all"), [visit for group in priced for visit in group]))
    sums = [
        (
            name,
            sum((visit.price for visit in group), Decimal(0)),
            sum((visit.guest_price for visit in group), Decimal(0)),
        )
        for name, group in rows
    ]
    _name, paid, guest = sums[-1]
    remark, saving = "", locale_formatting.format_short_money(guest - paid, currency)
    if guest - paid > _MIN_NOTABLE_SAVING[currency]:
        remark = (
            _(
                "That is a saving of {less}, for dues of {dues}.",
                less=saving,
                dues=locale_formatting.format_short_money(dues, currency),
            )
            if dues
            else _("That is a saving of {less}.", less=saving)
        )
    return tuple(
        (
            name,
            locale_formatting.format_short_money(paid, currency) if paid else pgettext("in the dues", "included"),
            locale_formatting.format_short_money(guest, currency),
        )
        for name, paid, guest in sums
    ), remark


def _suggest_events(member: MemberYear, coming: Sequence[OpenEvent]) -> tuple[list[OpenEvent], str]:
    """Return up to three upcoming events by date, and the reason for choosing them.

    Prefers the member's clubs, then the member's domains, then popular events. Events of admission-only groups are
    suggested only to their members.
    """

    def rank(event: OpenEvent) -> tuple[int, int]:
        if event.body_id in member.groups:
            return 0, 0
        return (
            (1, 0)
            if any(_domain_search_key(domain) in event.words for domain in member.domains)
            else (2, -event.registered)
        )

    chosen = sorted(
        (event for event in coming if not event.is_by_admission or event.body_id in member.groups), key=rank
    )
    del chosen[_MAX_SUGGESTED_EVENTS:]
    remark = _("suggested from your clubs") if chosen and rank(chosen[0])[0] == 0 else ""
    if domains := [
        domain for domain in member.domains if any(_domain_search_key(domain) in event.words for event in chosen)
    ]:
        remark = _("suggested from your fields: {domains}", domains=", ".join(domains[:3]))
    return sorted(chosen, key=lambda event: event.starts_at), remark
