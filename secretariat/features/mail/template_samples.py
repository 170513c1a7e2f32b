"""Build sample letters for previewing a template, with real recipients if possible, else a fictional one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _
from secretariat.features.association.queries import load_stationery
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.charters.text import REQUEST
from secretariat.features.charters.text import TEMPLATES as CHARTERS
from secretariat.features.dues.text.letter_template_types import (
    CERTIFICATE,
    DUES_CALL,
    DUES_CORRECTION,
    DUES_REMINDER,
    FORMAL_NOTICE,
    HEADCOUNT_REQUEST,
    RECEIPT,
)
from secretariat.features.dues.text.letter_template_types import TEMPLATES as DUES
from secretariat.features.events.letter_templates import TEMPLATES as EVENTS
from secretariat.features.mail.correspondence import Correspondence, LetterCorrespondence
from secretariat.features.mail.rows import Addressee, build_addressee
from secretariat.features.mail.template_types_and_examples import build_example_fields, get_template_type
from secretariat.features.mail.text.template_engine import TemplateType
from secretariat.features.meetings.documents.convocation_letters import ConvocationLetters, build_convocation_letters
from secretariat.features.meetings.documents.sample_convocation import SAMPLE_DRAFT
from secretariat.features.meetings.rules import LOCKED_MINUTES
from secretariat.features.meetings.text.letter_templates import CANCELLATION, CONVOCATION, MINUTES, PROXY
from secretariat.features.member_directory.member_letter_templates import (
    COPYABLE_TEMPLATES,
    CUSTOM_TEMPLATE_PREFIX,
    LETTER,
    NEW_TEMPLATE,
)
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules import State
from secretariat.features.press.text import RELEASE
from secretariat.features.projects.text.letter_templates import TEMPLATES as PROJECTS

if TYPE_CHECKING:
    from secretariat.application.facade import Application

_MAX_RECIPIENTS, _MAX_CANDIDATES = 200, 12  # per sample; candidates are meetings, events, etc.
_LAST_PAGE = 99  # beyond the length of any letter


def build_template_sample(app: Application, name: str, *, is_copy: bool = False) -> Correspondence:
    """Build sample letters for the template ``name``, with no recipient marked as excluded.

    With ``is_copy``, the sample is for a new custom template that starts from that template's text.
    """
    if is_copy:
        sample = build_template_sample(
            app,
            name
            if name.startswith(CUSTOM_TEMPLATE_PREFIX) or get_template_type(name) in COPYABLE_TEMPLATES
            else LETTER.name,
        )
        return replace(sample, template=NEW_TEMPLATE, title=_(NEW_TEMPLATE.label), subject="", called="", kinds=())
    kind = get_template_type(name)
    for sample in _iter_real_samples(app, kind):
        recipients = [
            replace(recipient, exclusion_reason=None) for recipient in sample.addressees if recipient.may_be_included
        ]
        if sample.kind == name and recipients:
            return replace(sample, addressees=tuple(recipients[:_MAX_RECIPIENTS]), obstacle="")
    return _build_fictional_sample(app, kind)


def _iter_real_samples(app: Application, kind: TemplateType) -> Iterator[Correspondence]:
    """Yield the letters that could be written now with a template type, most relevant first."""
    letters = app.dues_letters
    if kind in (CONVOCATION, PROXY, CANCELLATION):
        meetings = sorted(app.meetings.meetings(), key=lambda row: row.kind not in ASSEMBLIES)[:_MAX_CANDIDATES]
        yield from (_select_proxy_form(kind, app.meetings.convocation_letters(row.id)) for row in meetings)
    elif kind is MINUTES:
        signed = [row.id for row in app.meetings.meetings() if row.minutes_state in LOCKED_MINUTES]
        yield from map(app.minute_book.build_minutes_letters, signed[:_MAX_CANDIDATES])
    elif kind in EVENTS:
        nearest_events = sorted(
            app.events.year_rows(app.today.year), key=lambda row: abs(row.starts_at - app.clock.now())
        )
        yield from (app.event_letters.prepare_mailing(row.id, kind.name) for row in nearest_events[:_MAX_CANDIDATES])
    elif kind in PROJECTS:
        voted = [
            project
            for project in app.projects.projects()
            if project.current_opinion and project.current_opinion.is_complete
        ][:_MAX_CANDIDATES]
        yield from (
            app.projects.build_notifications(project.current_opinion.meeting_id)
            for project in voted
            if project.current_opinion
        )
        yield from (app.projects.build_news_requests(project.id) for project in voted)
    elif kind in CHARTERS:
        build_letters = (
            app.charter_documents.build_requests if kind is REQUEST else app.charter_documents.build_certificates
        )
        yield from (build_letters(charter.id) for charter in app.charters.charters()[:_MAX_CANDIDATES])
    elif kind is RELEASE:
        yield from (app.press_documents.build_letters(release.id) for release in app.press.releases()[:_MAX_CANDIDATES])
    elif kind in DUES:
        years = [campaign.year for campaign in app.dues.campaign_detail().campaigns][:2]
        if kind in (DUES_CALL, CERTIFICATE):
            yield from map(letters.prepare_calls if kind is DUES_CALL else letters.prepare_certificates, years)
        elif kind in (DUES_REMINDER, FORMAL_NOTICE):
            yield letters.prepare_reminders() if kind is DUES_REMINDER else letters.prepare_formal_notices()
        elif kind in (HEADCOUNT_REQUEST, DUES_CORRECTION):
            if years:
                yield letters.prepare_corrections() if kind is DUES_CORRECTION else letters.prepare_headcount_requests()
        elif kind is RECEIPT:
            yield letters.prepare_receipts([row.id for row in app.dues.payments()[:_MAX_RECIPIENTS]])
        else:
            latest = {bool(row.cancels): row.id for row in app.dues.invoices().rows}
            yield from (letters.prepare_invoices([invoice_id]) for invoice_id in latest.values())
    else:
        active = [row.id for row in app.overview.rows() if row.state is State.ACTIVE]
        yield app.member_letters.build_letters(active[:_MAX_RECIPIENTS], kind.name)


def _select_proxy_form(kind: TemplateType, sample: Correspondence) -> Correspondence:
    """Return the convocation's proxy form if ``kind`` asks for it and there is one, else ``sample``."""
    if kind is not PROXY or not isinstance(sample, ConvocationLetters):
        return sample
    meeting = sample.draft.meeting
    if meeting.kind not in ASSEMBLIES or not meeting.statutes.proxies_allowed:
        return sample
    return replace(sample, template=PROXY, subject="", body=sample.draft.templates[PROXY.name], page=_LAST_PAGE)


@dataclass(frozen=True, kw_only=True)
class _FictionalLetters(LetterCorrespondence):
    """Show the label of each merge field that only a real letter could fill."""

    def build_merge_values(self, addressee: Addressee) -> Mapping[str, Any]:
        filled_values = {name: value for name, value in super().build_merge_values(addressee).items() if value != ""}
        return {**build_example_fields(self.template, f"{self.subject} {self.body}"), **filled_values}


def _build_fictional_sample(app: Application, kind: TemplateType) -> Correspondence:
    """Build a sample letter to a fictional recipient on the association's letterhead."""
    with app.store.read() as unit:
        letter_stationery = load_stationery(unit.session, app.today, app.store.person)
    service, remark = app.association, _("An invented example: nobody can get this letter yet")
    subject = service.subject(kind.name)
    if kind in (CONVOCATION, PROXY):
        templates = {template_type.name: service.template(template_type.name) for template_type in (CONVOCATION, PROXY)}
        draft = replace(
            SAMPLE_DRAFT,
            association=letter_stationery.association,
            logo=letter_stationery.logo,
            signatories=letter_stationery.signatories,
            templates=templates,
        )
        sample = build_convocation_letters(draft, subject, {}, is_erratum=False, now=app.clock.now())
        return replace(_select_proxy_form(kind, sample), remark=remark)
    (member,) = SAMPLE_DRAFT.recipients
    reader = copy_fields(MemberAddressee, member, party_id=member.id)
    return _FictionalLetters(
        template=kind,
        subject=subject,
        body=service.template(kind.name),
        title=_(kind.label),
        remark=remark,
        stationery=letter_stationery,
        readers={reader.party_id: reader},
        addressees=(build_addressee(reader),),
    )
