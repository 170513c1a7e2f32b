"""Format the steps of a participant import for the window and the command line."""

from __future__ import annotations

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.participant_import.match_types import (
    FIRM_QUESTIONS,
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportStep,
)

_ACTION_LABELS = {
    ParticipantImportAction.CHOOSE: N_("To choose"),
    ParticipantImportAction.WAIT: N_("Waiting list"),
    ParticipantImportAction.WITHDRAW: N_("Unregister"),
    ParticipantImportAction.TWICE: N_("Listed twice"),
    ParticipantImportAction.WITHDRAWN: N_("Already unregistered"),
    ParticipantImportAction.CANCELLED: N_("Order cancelled"),
    ParticipantImportAction.DECLINED: N_("Does not come"),
    ParticipantImportAction.ELSEWHERE: N_("Another event"),
    ParticipantImportAction.NOBODY: N_("Line without a name"),
    ParticipantImportAction.ERASED: N_("Anonymised person, not imported"),
    ParticipantImportAction.SUPERSEDED: N_("Earlier answer"),
    ParticipantImportAction.UNANSWERED: N_("No answer yet"),
    ParticipantImportAction.UNCLEAR: N_("Needs clarifying"),
}


def format_step_action(step: ParticipantImportStep, currency: str) -> str:
    """Return the label of an import step's action, such as « Inscrire, rendre 45,00 € »."""
    is_feminine = step.participant is not None and step.participant.is_feminine
    if step.action in _ACTION_LABELS:
        return _(_ACTION_LABELS[step.action])
    if step.action is ParticipantImportAction.ALREADY:
        if step.registration is not None and step.registration.state is RegistrationState.WAITING:
            return _("Already waiting")
        return pgettext("she", "Already registered") if is_feminine else pgettext("he", "Already registered")

    if step.questions_price and step.before and step.registration:
        former = format_money(step.before.price, currency)
        return _("Price: {new} instead of {former}", new=format_money(step.registration.price, currency), former=former)

    verb = _format_verb(step, is_feminine=is_feminine)
    if has_balance(step):
        template = _("{verb}, {amount} left") if step.left > 0 else _("{verb}, {amount} to refund")
        return template.format(verb=verb, amount=format_money(abs(step.left), currency))
    if step.is_member_at_guest_price:
        return _("{verb}, check guest price", verb=verb)
    if step.is_guest_at_member_price:
        return _("{verb}, check member price", verb=verb)
    return verb


def _format_verb(step: ParticipantImportStep, *, is_feminine: bool) -> str:
    if step.action is ParticipantImportAction.PRESENT:
        return pgettext("she", "Mark as present") if is_feminine else pgettext("he", "Mark as present")
    if step.action is not ParticipantImportAction.UPDATE:
        return pgettext("list", "Register")

    if step.replaced_payment:
        return _("Payment already recorded")
    if step.money > 0:
        return _("Record the payment")
    if step.money < 0:
        return pgettext("place", "Note the refund")
    return _("Update")


def has_balance(step: ParticipantImportStep) -> bool:
    """Return whether an import step's payment differs from the price.

    False if the line mentions no payment: the price is then simply due.
    """
    mentions_payment = step.line.amount is not None or step.line.received is not None or step.line.is_settled
    return mentions_payment and step.can_tick and bool(step.left)


def format_match_reason(step: ParticipantImportStep) -> str:
    """Describe how an imported participant was identified, such as « E-mail » or « 2 homonymes »."""
    if step.is_twice and step.reason is not ParticipantMatchReason.CHOSEN:
        return _("Same name")
    if step.action in (ParticipantImportAction.NOBODY, ParticipantImportAction.ELSEWHERE):
        return ""
    if step.participant is None and not step.choices:
        return ""
    if step.reason is ParticipantMatchReason.NAMESAKES:
        count = len({candidate.person_id for candidate in step.choices} - {None})
        return ngettext("{count} namesake", "{count} namesakes", count)
    return _(step.reason.label)


def format_firm_question(step: ParticipantImportStep) -> str:
    """Return « De chez Ondaine Systèmes ? » if the user has to confirm the participant's firm, else an empty string."""
    if step.action is not ParticipantImportAction.CHOOSE or step.reason not in FIRM_QUESTIONS or step.is_twice:
        return ""
    return _("From {firm}?", firm=step.choices[0].organisation_name)


def format_candidate(candidate: ParticipantCandidate, step: ParticipantImportStep) -> tuple[str, str]:
    """Return the title and the detail of one choice for a line."""
    if candidate.kind is ParticipantCandidateKind.KNOWN:
        if candidate.name == step.line.name and candidate.organisation_name:
            return candidate.organisation_name, candidate.function
        return candidate.name, join_details(candidate.organisation_name, candidate.function)
    if candidate.kind is ParticipantCandidateKind.NEW_CONTACT:
        return _("New contact"), candidate.organisation_name
    if candidate.kind is ParticipantCandidateKind.SAME:
        return _("The same person"), _("One place only")
    if candidate.kind is ParticipantCandidateKind.OTHER:
        return _("One more person"), candidate.name
    if step.reason in FIRM_QUESTIONS and candidate is step.choices[-1]:
        return _("No, a guest"), candidate.organisation_name
    has_namesakes = any(choice.kind is ParticipantCandidateKind.KNOWN for choice in step.choices)
    title = _("Somebody else") if has_namesakes else _("For this event only")
    return title, candidate.organisation_name


def format_step_firm(step: ParticipantImportStep) -> str:
    """Return the organisation of an imported participant, with a mention if its dues are late."""
    firm = step.participant.organisation_name if step.participant else step.line.organisation
    if question := format_firm_question(step):
        return question
    if step.is_late:
        return _("{name}, late with dues", name=firm) if firm else _("late with dues")
    return firm
