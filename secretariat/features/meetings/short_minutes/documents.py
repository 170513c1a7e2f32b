"""Build the printed short minutes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from secretariat.core.i18n import _, document_language, ngettext
from secretariat.core.locale_formatting import format_date, format_short_date, join_details
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.finished_minutes.rows import format_version_line
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes, VotePassage
from secretariat.features.meetings.minutes.rules.attendance_text import format_overruled_proxy
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_paragraphs
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.rules.proxies import WAIVABLE_DEFECTS
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.short_minutes.rows import ListedPerson, ShortMinutes, ShortMinutesPage
from secretariat.features.meetings.text.meeting_phrases import format_meeting_time, format_of_meeting
from secretariat.pdf.signature_blocks import DocumentSignatory

_SIGNING_OFFICES = (
    MandateFunction.PRESIDENT,
    MandateFunction.CO_PRESIDENT,
    MandateFunction.LEADER,
    MandateFunction.SECRETARY,
)
_DAY_MONTH_LENGTH = len("31/12")
_DAYS_IN_YEAR = 365


def build_short_minutes_document(
    page: ShortMinutesPage, association: AssociationDetail, logo: bytes | None, signed_on: date | None = None
) -> MinutesContent:
    """Build the printable minutes: a draft, unless they are finished or being signed on ``signed_on``."""
    content = page.content
    earlier = page.versions
    if page.is_finished:  # The last version is the one being printed.
        signed_on = page.versions[-1].signed_on
        earlier = page.versions[:-1]

    parts = [*_iter_attendance_lines(page), page.quorum, *_iter_followed_lines(content), content.text.strip()]
    if page.elections:
        parts += ["## " + _("Election of officers"), *map(escape_markdown_paragraphs, page.elections)]

    state = _("Draft for review")
    signers = []
    if signed_on is not None:
        state = format_version_line(earlier, signed_on)
        day = format_date(signed_on)
        if association.city:
            parts.append(_("Written in {city}, on {date}.", city=escape_markdown_inline(association.city), date=day))
        else:
            parts.append(_("Written on {date}.", date=day))
        signers = _list_signatories(page)

    return MinutesContent(
        letterhead=build_letterhead(association, logo),
        title=format_document_title(page),
        subtitle=join_details(capitalise_first(format_meeting_time(content.held_on, content.starts)), content.place),
        held_on=content.held_on,
        state=state,
        body="\n\n".join(filter(None, parts)) + "\n",
        signatories=tuple(signers),
    )


def _list_signatories(page: ShortMinutesPage) -> list[DocumentSignatory]:
    """List the presidents, leaders and secretaries who were present, or else one line to fill in by hand."""
    signers = []
    for person in page.content.people:
        office = None if person.party_id is None else page.offices.get(person.party_id)
        if person.is_present and office in _SIGNING_OFFICES:
            signers.append(DocumentSignatory(role=person.title, name=person.name))
    return signers or [DocumentSignatory(role=_("Name and position of the signatory:"), name="", must_sign=True)]


def build_quotable_notes(document: MinutesContent, reference: str, page: ShortMinutesPage) -> QuotableMinutes:
    """Collect the passages of short minutes that an extract quotes: who attended, and the elections."""
    title = _("Election of officers")
    text = "\n\n".join(map(escape_markdown_paragraphs, page.elections))
    return QuotableMinutes(
        document=document,
        reference=reference,
        of_meeting=format_of_meeting(page.content.body.kind, page.title),
        held_on=page.content.held_on,
        attendance="\n\n".join(filter(None, (*_iter_attendance_lines(page), page.quorum))),
        votes=(VotePassage(number=None, title=title, heading=title, text=text),) if text else (),
    )


def format_document_title(page: ShortMinutesPage) -> str:
    if page.content.body.kind is MeetingKind.BUREAU:
        return _("Notes of the bureau meeting")
    if page.content.body.kind is MeetingKind.BOARD:
        return _("Notes of the board meeting")
    return _("Meeting notes: {name}", name=page.title)


@document_language()
def format_file_stem(page: ShortMinutesPage) -> str:
    return f"{page.content.held_on.isoformat()} {format_document_title(page)}"


def format_followed_heading(content: ShortMinutes) -> str:
    since = min(task.since for task in content.followed)
    day = format_short_date(since)
    if (content.held_on - since).days < _DAYS_IN_YEAR:
        day = day[:_DAY_MONTH_LENGTH]
    return _("Tasks to follow up since {date}", date=day)


def format_office(person: ListedPerson) -> str:
    """Return the office as it follows a name, « présidente »; empty for an ordinary member."""
    is_plain = person.title.casefold() in ("membre", "member")
    return "" if is_plain else person.title[:1].lower() + person.title[1:]


def _format_person(person: ListedPerson) -> str:
    proxy = _("proxy to {name}", name=person.represented_by) if person.represented_by else ""
    details = ", ".join(filter(None, (format_office(person), proxy)))
    return f"{person.name} ({details})" if details else person.name


def _iter_attendance_lines(page: ShortMinutesPage) -> Iterator[str]:
    void_ids = {proxy.giver_id for _name, proxy in page.void_proxies}
    listed = []
    for person in page.content.people:
        if person.represented_by and person.party_id in void_ids:
            listed.append(replace(person, presence=AttendanceStatus.ABSENT, represented_by=""))
        else:
            listed.append(person)

    members = [person for person in listed if not person.is_guest]
    present = [person for person in members if person.is_present]
    guests = [person for person in listed if person.is_guest and person.is_present]

    def select(presence: AttendanceStatus) -> list[ListedPerson]:
        return [person for person in listed if person.presence is presence]

    # If no member is present, the guests are listed as the people present.
    for label, people in (
        (_("People present:"), present or guests),
        (_("People represented:"), select(AttendanceStatus.REPRESENTED)),
        (_("People excused:"), select(AttendanceStatus.EXCUSED)),
        (_("People absent:"), select(AttendanceStatus.ABSENT)),
        (ngettext("Guest:", "Guests:", len(guests)), guests if present else []),
    ):
        if people:
            yield f"**{label}** " + escape_markdown_inline(", ".join(map(_format_person, people)))

    for name, proxy in page.proxies:
        if proxy.waived is not None:
            yield escape_markdown_inline(format_overruled_proxy(name, _(WAIVABLE_DEFECTS[proxy.waived])))


def _iter_followed_lines(content: ShortMinutes) -> Iterator[str]:
    if content.followed:
        yield f"## {format_followed_heading(content)}"
        lines = (
            _("Done: {task}", task=task.text) if task.is_done else _("Still to do: {task}", task=task.text)
            for task in content.followed
        )
        yield "\n".join(f"- {escape_markdown_inline(line)}" for line in lines)
