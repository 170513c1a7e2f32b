"""Declare the letters about meetings: their samples, and the checks made when they are queued and sent."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import fields, replace
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_, _
from secretariat.core.routes import Route
from secretariat.features.association.queries import load_stationery
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind, Statutes
from secretariat.features.mail.composer_hookspecs import MAX_SAMPLE_RECORDS, LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, TemplateType
from secretariat.features.meetings import FEATURE
from secretariat.features.meetings.documents.convocation_content import offers_proxy_form
from secretariat.features.meetings.documents.convocation_letters import ConvocationLetters, build_convocation_letters
from secretariat.features.meetings.documents.sample_convocation import SAMPLE_DRAFT, build_sample_convocation_values
from secretariat.features.meetings.minutes.mailing_check import check_mailed_minutes_current, were_minutes_corrected
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.meetings.rules.states import MinutesKind, MinutesState
from secretariat.features.meetings.service.convocation_sending import (
    check_convocation_mailing,
    is_convocation_stale,
    on_convocations_sent,
)
from secretariat.features.meetings.text.letter_templates import (
    CANCELLATION,
    CONVOCATION,
    MINUTES,
    MINUTES_REVIEW,
    PROXY,
    SHORT_CONVOCATION,
    SHORT_MINUTES,
    SHORT_MINUTES_DRAFT,
)

if TYPE_CHECKING:
    from secretariat.application import Application

_LAST_PAGE = 99  # beyond the length of any letter
_NO_MEETING_ID = 0  # matches no meeting, whereas a route without an id shows the one already displayed
_NO_RULES = Statutes(unsaid=frozenset(field.name for field in fields(Statutes)))


def _iter_samples(app: Application, template: TemplateType) -> Iterator[Correspondence]:
    meetings = app.meetings.meetings()
    kind = MinutesKind.SHORT if template in (SHORT_MINUTES, SHORT_MINUTES_DRAFT) else MinutesKind.MINUTES
    states = {row.id: row.minutes_state for row in meetings if row.minutes_kind is kind}

    if template in (MINUTES, SHORT_MINUTES):
        finished = [id_ for id_, state in states.items() if state is MinutesState.SEALED]
        yield from map(app.minute_book.build_minutes_letters, finished[:MAX_SAMPLE_RECORDS])
    elif template in (MINUTES_REVIEW, SHORT_MINUTES_DRAFT):
        drafts = [id_ for id_, state in states.items() if state is MinutesState.DRAFT]
        yield from map(app.minute_book.build_review_letters, drafts[:MAX_SAMPLE_RECORDS])
    else:
        is_short = template is SHORT_CONVOCATION
        suitable = [row for row in meetings if template is CANCELLATION or row.is_informal == is_short]
        assemblies_first = sorted(suitable, key=lambda row: row.kind not in ASSEMBLIES)
        for row in assemblies_first[:MAX_SAMPLE_RECORDS]:
            yield _select_proxy_form(template, app.meetings.convocation_letters(row.id))


def _select_proxy_form(template: TemplateType, sample: Correspondence) -> Correspondence:
    """Return the convocation's proxy form if ``template`` asks for it and there is one, else ``sample``."""
    if template is not PROXY or not isinstance(sample, ConvocationLetters):
        return sample
    if not offers_proxy_form(sample.draft.meeting):
        return sample
    return replace(sample, template=PROXY, subject="", body=sample.draft.templates[PROXY.name], page=_LAST_PAGE)


def _build_fictional_convocation(app: Application, template: TemplateType) -> Correspondence:
    with app.store.read() as unit:
        stationery = load_stationery(unit.session, app.today, app.store.person)

    meeting = SAMPLE_DRAFT.meeting
    if template is SHORT_CONVOCATION:
        meeting = replace(meeting, kind=MeetingKind.BUREAU, title=_(MeetingKind.BUREAU.label), statutes=_NO_RULES)
    draft = replace(
        SAMPLE_DRAFT,
        meeting=meeting,
        association=stationery.association,
        logo=stationery.logo,
        signers=stationery.signers,
        pictures=stationery.pictures,
        templates={
            name: app.association.template(name) for name in (CONVOCATION.name, SHORT_CONVOCATION.name, PROXY.name)
        },
    )

    subject = app.association.subject(template.name)
    return _select_proxy_form(
        template, build_convocation_letters(draft, subject, {}, is_erratum=False, now=app.clock.now())
    )


def _find_field_route(field: MergeField, text: Correspondence, _party_id: int) -> Route | None:
    return MeetingRoute(text.about_id or _NO_MEETING_ID) if field.origin is MergeFieldOrigin.MEETING else None


_declare = partial(
    LetterTemplate,
    group=N_("Meetings"),
    iter_samples=_iter_samples,
    build_example_values=build_sample_convocation_values,
    find_field_route=_find_field_route,
)
KINDS = (
    _declare(
        template=CONVOCATION,
        stale_checks={**MEMBERS_ONLY, is_convocation_stale: StaleReason.MEETING},
        on_queued=check_convocation_mailing,
        on_sent=on_convocations_sent,
        build_fictional_sample=_build_fictional_convocation,
        is_checked=False,
    ),
    _declare(template=SHORT_CONVOCATION, build_fictional_sample=_build_fictional_convocation, is_checked=False),
    _declare(template=PROXY, build_fictional_sample=_build_fictional_convocation),
    _declare(template=CANCELLATION, stale_checks={is_convocation_stale: StaleReason.MEETING}),
    _declare(
        template=MINUTES,
        stale_checks={were_minutes_corrected: StaleReason.TEXT},
        on_queued=check_mailed_minutes_current,
    ),
    _declare(template=MINUTES_REVIEW),
    _declare(template=SHORT_MINUTES_DRAFT),
    _declare(
        template=SHORT_MINUTES,
        stale_checks={were_minutes_corrected: StaleReason.TEXT},
        on_queued=check_mailed_minutes_current,
    ),
)
MAILING_KINDS.add(FEATURE, KINDS, order=10)
