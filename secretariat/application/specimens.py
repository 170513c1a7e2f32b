"""A letter of any kind to look at while its model is changed: to real readers, else to somebody invented."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from secretariat.application.wordings import example, wording_named
from secretariat.association.reads import stationery
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.fields import made_from
from secretariat.base.i18n import _
from secretariat.directory.phrases import COPIED, LETTER, NEW_MODEL, OWN
from secretariat.dues.phrases.wordings import (
    CERTIFICATE,
    DUES_CALL,
    DUES_CORRECTION,
    DUES_REMINDER,
    FORMAL_NOTICE,
    HEADCOUNT_REQUEST,
    RECEIPT,
)
from secretariat.dues.phrases.wordings import WORDINGS as DUES
from secretariat.events.phrases import WORDINGS as EVENTS
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.mailing.printing import Correspondence, WrittenLetters
from secretariat.mailing.rows import Addressee, addressee
from secretariat.meetings.phrases.wordings import CANCELLATION, CONVOCATION, MINUTES, PROXY
from secretariat.meetings.printing.convening import ConvocationLetters, convocation_letters
from secretariat.meetings.printing.example import DRAFT
from secretariat.meetings.rules import LOCKED_MINUTES
from secretariat.members.rows import Reader
from secretariat.members.rules import State
from secretariat.pledges.phrases import REQUEST
from secretariat.pledges.phrases import WORDINGS as PLEDGES
from secretariat.press.phrases import RELEASE
from secretariat.projects.phrases.wordings import WORDINGS as PROJECTS

if TYPE_CHECKING:
    from secretariat.application.core import Application

_READERS, _TRIED = 200, 12  # of a specimen, and the meetings or events that are looked at for one
_LAST = 99  # of the pages of a letter


def specimen(app: Application, name: str, *, is_copy: bool = False) -> Correspondence:
    """A text of this kind, none of its readers set aside; a copy is a new model that begins with that text."""
    if is_copy:
        text = specimen(app, name if name.startswith(OWN) or wording_named(name) in COPIED else LETTER.name)
        return replace(text, wording=NEW_MODEL, title=_(NEW_MODEL.label), subject="", called="", kinds=())
    kind = wording_named(name)
    for text in _texts(app, kind):
        reached = [replace(each, aside=None) for each in text.addressees if each.may_be_included]
        if text.kind == name and reached:
            return replace(text, addressees=tuple(reached[:_READERS]), obstacle="")
    return _invented(app, kind)


def _texts(app: Application, kind: WordingKind) -> Iterator[Correspondence]:
    """What might be written now in a kind of text, the likeliest first."""
    letters = app.dues_letters
    if kind in (CONVOCATION, PROXY, CANCELLATION):
        held = sorted(app.meetings.meetings(), key=lambda row: row.kind not in ASSEMBLIES)[:_TRIED]
        yield from (_as(kind, app.meetings.convocation_letters(row.id)) for row in held)
    elif kind is MINUTES:
        signed = [row.id for row in app.meetings.meetings() if row.minutes_state in LOCKED_MINUTES]
        yield from map(app.register.minutes_letters, signed[:_TRIED])
    elif kind in EVENTS:
        near = sorted(app.events.year_rows(app.today.year), key=lambda row: abs(row.starts_at - app.clock.now()))
        yield from (app.event_letters.about(row.id, kind.name) for row in near[:_TRIED])
    elif kind in PROJECTS:
        voted = [each for each in app.projects.projects() if each.current and each.current.is_complete][:_TRIED]
        yield from (app.projects.notifications(each.current.meeting_id) for each in voted if each.current)
        yield from (app.projects.news_requests(each.id) for each in voted)
    elif kind in PLEDGES:
        make = app.pledge_papers.requests if kind is REQUEST else app.pledge_papers.certificates
        yield from (make(each.id) for each in app.pledges.pledges()[:_TRIED])
    elif kind is RELEASE:
        yield from (app.press_papers.letters(each.id) for each in app.press.releases()[:_TRIED])
    elif kind in DUES:
        years = [each.year for each in app.dues.campaign_sheet().campaigns][:2]
        if kind in (DUES_CALL, CERTIFICATE):
            yield from map(letters.calls if kind is DUES_CALL else letters.certificates, years)
        elif kind in (DUES_REMINDER, FORMAL_NOTICE):
            yield letters.reminders() if kind is DUES_REMINDER else letters.notices()
        elif kind in (HEADCOUNT_REQUEST, DUES_CORRECTION):
            if years:
                yield letters.corrections() if kind is DUES_CORRECTION else letters.headcount_requests()
        elif kind is RECEIPT:
            yield letters.receipts([row.id for row in app.dues.payments()[:_READERS]])
        else:
            latest = {bool(row.cancels): row.id for row in app.dues.invoices().rows}
            yield from (letters.invoices([each]) for each in latest.values())
    else:
        active = [row.id for row in app.directory.rows() if row.state is State.ACTIVE]
        yield app.member_letters.to(active[:_READERS], kind.name)


def _as(kind: WordingKind, text: Correspondence) -> Correspondence:
    """The proxy form of a convocation that has one, where that is asked for."""
    if kind is not PROXY or not isinstance(text, ConvocationLetters):
        return text
    meeting = text.draft.meeting
    if meeting.kind not in ASSEMBLIES or not meeting.statutes.proxies_allowed:
        return text
    return replace(text, wording=PROXY, subject="", body=text.draft.wordings[PROXY.name], page=_LAST)


@dataclass(frozen=True, kw_only=True)
class _InventedLetters(WrittenLetters):
    """What only a real letter could say is called by its name."""

    def values(self, addressee: Addressee) -> Mapping[str, Any]:
        known = {name: value for name, value in super().values(addressee).items() if value != ""}
        return {**example(self.wording, f"{self.subject} {self.body}"), **known}


def _invented(app: Application, kind: WordingKind) -> Correspondence:
    """On the paper of the association."""
    with app.store.read() as unit:
        paper = stationery(unit.session, app.today, app.store.person)
    texts, said = app.association, _("An invented example: nobody can get this letter yet")
    subject = texts.subject(kind.name)
    if kind in (CONVOCATION, PROXY):
        wordings = {each.name: texts.wording(each.name) for each in (CONVOCATION, PROXY)}
        draft = replace(
            DRAFT, association=paper.association, logo=paper.logo, signatories=paper.signatories, wordings=wordings
        )
        made = convocation_letters(draft, subject, {}, is_erratum=False, now=app.clock.now())
        return replace(_as(kind, made), remark=said)
    (member,) = DRAFT.recipients
    reader = made_from(Reader, member, party_id=member.id)
    return _InventedLetters(
        wording=kind,
        subject=subject,
        body=texts.wording(kind.name),
        title=_(kind.label),
        remark=said,
        stationery=paper,
        readers={reader.party_id: reader},
        addressees=(addressee(reader),),
    )
