"""Declare the letters about dues: their samples, and the checks made when they are queued and sent."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import Route
from secretariat.features.dues import FEATURE
from secretariat.features.dues.queries.stale_letters import (
    has_account_changed,
    has_cancelled_invoice,
    has_debt_changed,
    has_new_headcounts,
    has_other_debt_changed,
    has_price_list_changed,
    has_renewal_price_changed,
    has_renewed,
    has_reversed_payment,
)
from secretariat.features.dues.routes import MemberDuesRoute
from secretariat.features.dues.service.account_statements import AccountStatementService
from secretariat.features.dues.service.mailing_follow_up import check_no_concurrent_reminders, on_calls_sent
from secretariat.features.dues.text.letter_template_types import (
    ACCOUNT_STATEMENT,
    CERTIFICATE,
    DUES_CALL,
    DUES_REMINDER,
    FORMAL_NOTICE,
    HEADCOUNT_REQUEST,
    PAYMENT_REMINDER,
    RECEIPT,
    RENEWAL,
    RENEWAL_NOTICE,
)
from secretariat.features.mail.composer_hookspecs import MAX_SAMPLE_RECIPIENTS, LetterTemplate
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.hookspecs import MAILING_KINDS, MailingKind, StaleChecks
from secretariat.features.mail.rules.kinds import COPY_MAILING_KIND
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.rules.recipient_ids import has_party_record
from secretariat.features.mail.stale_mail import MEMBERS_ONLY
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, TemplateType

if TYPE_CHECKING:
    from secretariat.application import Application

_SAMPLE_SEASON_COUNT = 2
_DEBT_CHECKS: StaleChecks = {**MEMBERS_ONLY, has_debt_changed: StaleReason.OWED}
_PAYMENT_CHECKS: StaleChecks = {has_reversed_payment: StaleReason.PAYMENT}


def _iter_samples(app: Application, template: TemplateType) -> Iterator[Correspondence]:
    """Yield letters made from the association's own data, with which a template can be previewed."""
    letters = app.dues_letters
    years = [campaign.year for campaign in app.dues.campaign_detail().campaigns][:_SAMPLE_SEASON_COUNT]

    if template is DUES_CALL:
        yield from map(letters.prepare_calls, years)
    elif template is CERTIFICATE:
        yield from map(letters.prepare_certificates, years)
    elif template is DUES_REMINDER:
        yield letters.prepare_reminders()
    elif template is FORMAL_NOTICE:
        yield letters.prepare_formal_notices()
    elif template is PAYMENT_REMINDER:
        yield letters.prepare_payment_reminders([debt.id for debt in app.dues.other_debts()[:MAX_SAMPLE_RECIPIENTS]])
    elif template in (RENEWAL, RENEWAL_NOTICE):
        prepare = letters.prepare_renewals if template is RENEWAL else letters.prepare_renewal_notices
        year = app.association.period().year
        next_year = year + 1
        yield from map(prepare, (year, next_year))
    elif template is RECEIPT:
        yield letters.prepare_receipts([row.id for row in app.dues.payments()[:MAX_SAMPLE_RECIPIENTS]])
    elif template is ACCOUNT_STATEMENT:
        for member in app.members.current_memberships()[:MAX_SAMPLE_RECIPIENTS]:
            yield app.service(AccountStatementService).prepare_letter(member.party_id)
    else:
        yield letters.prepare_headcount_requests()


def find_dues_field_route(field: MergeField, _text: Correspondence, party_id: int) -> Route | None:
    """Return the member's dues as the place to edit a merge field that comes from them."""
    return MemberDuesRoute(party_id) if field.origin is MergeFieldOrigin.DUES and has_party_record(party_id) else None


_declare = partial(LetterTemplate, group=N_("Dues"), iter_samples=_iter_samples, find_field_route=find_dues_field_route)
KINDS = (
    _declare(template=DUES_CALL, stale_checks=_DEBT_CHECKS, on_sent=on_calls_sent),
    _declare(
        template=RENEWAL,
        stale_checks={**MEMBERS_ONLY, has_renewed: StaleReason.RENEWED, has_renewal_price_changed: StaleReason.PRICE},
    ),
    _declare(
        template=RENEWAL_NOTICE,
        stale_checks={**MEMBERS_ONLY, has_renewed: StaleReason.RENEWED, has_price_list_changed: StaleReason.PRICE},
    ),
    _declare(
        template=HEADCOUNT_REQUEST,
        stale_checks={**MEMBERS_ONLY, has_new_headcounts: StaleReason.ANSWERED},
        is_for_organisations=True,
    ),
    _declare(template=DUES_REMINDER, stale_checks=_DEBT_CHECKS, on_queued=check_no_concurrent_reminders),
    _declare(template=FORMAL_NOTICE, stale_checks=_DEBT_CHECKS, on_queued=check_no_concurrent_reminders),
    _declare(template=PAYMENT_REMINDER, stale_checks={has_other_debt_changed: StaleReason.OWED}),
    _declare(template=RECEIPT, stale_checks=_PAYMENT_CHECKS),
    _declare(template=CERTIFICATE, stale_checks={**MEMBERS_ONLY, **_PAYMENT_CHECKS}),
    _declare(template=ACCOUNT_STATEMENT, stale_checks={has_account_changed: StaleReason.OWED}),
    MailingKind(name=COPY_MAILING_KIND, stale_checks={has_cancelled_invoice: StaleReason.OWED}),
)
MAILING_KINDS.add(FEATURE, KINDS, order=20)
