"""Read dates, counts and names from the papers of an assembly."""

import io
import re
from dataclasses import dataclass
from datetime import date, timedelta

import docx

from secretariat.application import Application
from secretariat.core.locale_formatting import format_date
from tests.helpers.assemblies.history import FOUNDERS, LATER_MEMBERS
from tests.helpers.pdf.pdf_samples import flat, texts

_OFFICER_SECTIONS = {
    "Nouveaux dirigeants": "new",
    "Changements de fonction": "changed",
    "Dirigeants inchangés": "unchanged",
    "En fonction": "unchanged",  # on a list without any change
    "Dirigeants sortants": "leaving",
}


@dataclass(frozen=True, kw_only=True)
class Papers:
    """Hold the text of each paper, on one line."""

    minutes: str
    word_copy: str
    extract: str
    officers: str


def print_papers(app: Application, meeting_id: int) -> Papers:
    """Write the real files of finished minutes, and return their text."""
    book = app.minute_book
    _guide, minutes, *_others, officers = (content for _name, content in book.build_filing_pack(meeting_id).files)

    extract = io.BytesIO()
    book.print_extract(meeting_id, [1], extract, with_elections=True)

    word_copy = io.BytesIO()
    book.export_minutes_docx(meeting_id, word_copy)

    return Papers(
        minutes=read_pdf(minutes),
        word_copy=flat(" ".join(paragraph.text for paragraph in docx.Document(word_copy).paragraphs)),
        extract=read_pdf(extract.getvalue()),
        officers=read_pdf(officers),
    )


def read_pdf(content: bytes) -> str:
    return flat(" ".join(texts(content)))


def build_date_pattern(day: date) -> str:
    """Return a regular expression for a day in words, without a year or with the right one."""
    day_and_month, year = flat(format_date(day)).rsplit(" ", 1)
    return rf"\b{day_and_month}(?: {year})?(?! \d{{4}})"


def read_count(text: str, noun: str) -> int:
    """Return the first number written just before ``noun``, or 0 if there is none."""
    match = re.search(rf"\b(?P<number>\d+|une?) {noun}", text)
    if match is None:
        return 0
    number = match["number"]
    return int(number) if number.isdigit() else 1


def read_names(text: str, verb: str) -> set[str]:
    """Return the members named in the sentences that contain ``verb``."""
    sentences = " ".join(sentence for sentence in text.split(". ") if verb in sentence)
    return {name for name in (*FOUNDERS, *LATER_MEMBERS) if name in sentences}


def read_officers(text: str) -> dict[str, tuple[str, str]]:
    """Return ``(section, function)`` by name, from the list for the prefecture."""
    _heading, *parts = re.split(f"({'|'.join(_OFFICER_SECTIONS)})", text)

    officers = {}
    for title, rows in zip(parts[::2], parts[1::2], strict=True):
        for last_name, first_name, function in re.findall(r"([A-Z]{4,}) (\w+) (\w+)", rows):
            name = f"{first_name} {last_name.title()}"
            assert name not in officers, f"{name} is listed twice"
            officers[name] = (_OFFICER_SECTIONS[title], function)
    return officers


def read_report_officers(app: Application, year: int) -> tuple[date, dict[str, str]]:
    """Return the day for which an activity report lists the officers, and their titles by name."""
    content = io.BytesIO()
    app.annual_report.write_pdf(app.annual_report.report(year), content)
    day, _colon, text = read_pdf(content.getvalue()).partition("En fonction au ")[2].partition(":")

    officers = {}
    for title, names in re.findall(r"(Président|Trésorier|Secrétaire) : (\w+ \w+(?: et \w+ \w+)?)", text):
        officers |= dict.fromkeys(names.split(" et "), title)
    days = (date(year, 1, 1) + timedelta(days=count) for count in range(731))
    return next(last_on for last_on in days if flat(format_date(last_on)) == day.strip()), officers
