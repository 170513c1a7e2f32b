"""Decide the action for each line of a participant list, from the event and the user's answers, without side
effects.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from secretariat.core.text_normalization import NamesakeGroups
from secretariat.features.events.rules import EXPECTED, OCCUPYING_STATES, RegistrationState
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
    TicketOrderState,
    format_companion_name,
)
from secretariat.features.events.rules.participant_import.person_matching import (
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatch,
    ParticipantMatchReason,
    may_be_same_firm,
)
from secretariat.features.events.rules.participant_import.plan_types import (
    ADDING_ACTIONS,
    ParticipantImportAction,
    ParticipantImportAnswers,
    ParticipantImportContext,
    ParticipantImportPlan,
    ParticipantImportStep,
    PlannedRegistration,
)
from secretariat.features.events.rules.tickets import ZERO, ParticipantPriceCategory, RegistrationChannel
from secretariat.features.finance.rules import PaymentMethod

_CANCELLED = RegistrationState.CANCELLED
_COMING = EXPECTED | {RegistrationState.WAITING}


def plan_participant_import(
    context: ParticipantImportContext, answers: ParticipantImportAnswers
) -> ParticipantImportPlan:
    """Build the import plan of a participant list.

    Active orders are handled first, oldest first, and take the remaining places.
    """
    planner = _ParticipantImportPlanner(context, answers)
    active = [match for match in context.lines if match.line.order is TicketOrderState.STANDS]
    active.sort(key=lambda match: match.line.ordered_on or date.max)
    steps = [planner.plan_active_order(match) for match in active]
    steps += [
        planner.plan_ended_order(match) for match in context.lines if match.line.order is not TicketOrderState.STANDS
    ]
    return _allocate_places(context, steps)


@dataclass
class _ParticipantImportPlanner:
    """Plan line by line, tracking the registrations as the earlier lines leave them."""

    context: ParticipantImportContext
    answers: ParticipantImportAnswers
    registrations: dict[object, PlannedRegistration] = field(default_factory=dict)
    by_ticket: dict[str, object] = field(default_factory=dict)
    by_person: defaultdict[int | None, list[object]] = field(default_factory=lambda: defaultdict(list))
    by_name: NamesakeGroups[object] = field(default_factory=NamesakeGroups)
    matched_keys: set[object] = field(default_factory=set)  # registrations matched by an active order
    tickets: set[str] = field(default_factory=set)  # tickets of those orders
    # negative lines, by registration and amount
    refunds: Counter[tuple[object, Decimal]] = field(default_factory=Counter)
    companions: Counter[str] = field(default_factory=Counter)

    def __post_init__(self) -> None:
        for registration in self.context.registrations:
            self._index_registration(registration)
        lines = (match.line for match in self.context.lines)
        self._ended_tickets = {
            line.ticket for line in lines if line.order is not TicketOrderState.STANDS and not line.kept
        }

    def plan_active_order(self, match: ParticipantMatch) -> ParticipantImportStep:
        """Return the import step for a line whose ticket order is still valid."""
        line = match.line
        step, registration = self._identify(match)
        if not (line.name or line.email):
            return replace(step, action=ParticipantImportAction.NOBODY, choices=())
        if line.ticket and (line.ticket in self.tickets or line.ticket in self._ended_tickets):
            return replace(step, action=ParticipantImportAction.TWICE, choices=())
        self.tickets.add(line.ticket)
        if step.participant is None:
            return step
        if registration is None:
            return self._finish_step(self._plan_registration(step, step.participant))
        if registration.state is _CANCELLED:
            new_step = self._plan_registration(step, step.participant, registration)
            was_withdrawn = step.reason is ParticipantMatchReason.TICKET or (
                line.number and not line.ticket and registration.is_imported
            )
            return (
                self._finish_step(
                    new_step, is_ticked_by_default=False, unticked_action=ParticipantImportAction.WITHDRAWN
                )
                if was_withdrawn
                else self._finish_step(new_step)
            )
        is_first_ticket = (
            registration.ticket in ("", line.ticket) or registration.ticket in self._ended_tickets or not line.ticket
        )
        has_other_email = registration.who.person_id is None and "" not in (
            emails := {registration.own_email, line.own_email.lower()}
        )
        has_other_email = has_other_email and len(emails) > 1
        if step.reason is ParticipantMatchReason.TICKET or (
            is_first_ticket and registration.key not in self.matched_keys and not has_other_email
        ):
            return self._finish_step(self._plan_update(step, registration))
        return self._plan_duplicate(step, registration, has_other_email=has_other_email)

    def plan_ended_order(self, match: ParticipantMatch) -> ParticipantImportStep:
        """Return the import step for a line that is cancelled, refunded, declined or for another event."""
        line = match.line
        step, registration = self._identify(match)
        skip_action = {
            TicketOrderState.DECLINED: ParticipantImportAction.DECLINED,
            TicketOrderState.ELSEWHERE: ParticipantImportAction.ELSEWHERE,
        }.get(line.order, ParticipantImportAction.CANCELLED)
        step = replace(step, action=skip_action, choices=())
        if registration is None or line.order is TicketOrderState.ELSEWHERE:
            return step
        refund = (
            registration.by_ticket.get(line.ticket, ZERO)
            if line.ticket and line.order is TicketOrderState.REFUNDED
            else ZERO
        )
        refund = max(ZERO, min(refund, registration.paid))
        if line.is_given_back and refund and (part := self._compute_refund(line, registration, refund)) < refund:
            return self._finish_step(_plan_partial_refund(step, registration, part))
        after = replace(
            registration, paid=registration.paid - refund, by_ticket={**registration.by_ticket, line.ticket: ZERO}
        )
        step = replace(step, registration=registration)
        may_leave = (
            registration.state in _COMING
            if line.order is TicketOrderState.DECLINED
            else registration.state is not _CANCELLED
        )
        if may_leave and registration.key not in self.matched_keys and registration.ticket in ("", line.ticket):
            # Unticked by default for a person registered by hand, who may pay another way, or already present.
            is_wanted = registration.ticket == line.ticket and registration.state is not RegistrationState.PRESENT
            withdrawal = replace(
                step,
                action=ParticipantImportAction.WITHDRAW,
                registration=replace(after, state=_CANCELLED),
                before=registration,
                money=-refund,
            )
            return self._finish_step(withdrawal, is_ticked_by_default=is_wanted)
        return (
            self._finish_step(
                replace(
                    step, action=ParticipantImportAction.UPDATE, registration=after, before=registration, money=-refund
                )
            )
            if refund
            else step
        )

    def _compute_refund(
        self, line: ParticipantLine, registration: PlannedRegistration, ticket_paid: Decimal
    ) -> Decimal:
        """Return the part of ``ticket_paid`` that a negative line refunds.

        Each refund already recorded accounts for one such line.
        """
        amount = line.amount_with_options
        self.refunds[registration.key, amount] += 1
        is_noted = self.refunds[registration.key, amount] <= registration.refunds.count(amount)
        return ZERO if is_noted else max(ZERO, min(amount, ticket_paid - line.kept))

    def _identify(self, match: ParticipantMatch) -> tuple[ParticipantImportStep, PlannedRegistration | None]:
        """Return a step with the person that the line names, if known, and their registration, if any."""
        line = match.line
        step = ParticipantImportStep(
            line=line, reason=match.reason, choices=match.choices, action=ParticipantImportAction.CHOOSE
        )
        if line.ticket in self.by_ticket:
            registration = self.registrations[self.by_ticket[line.ticket]]
            return replace(
                step, reason=ParticipantMatchReason.TICKET, participant=registration.who, choices=()
            ), registration
        chosen = next((choice for choice in match.choices if choice.key == self.answers.chosen.get(line.id)), None)
        candidate = chosen or (match.choices[0] if match.is_sure else None)
        if candidate is None or candidate.person_id is None:
            registrations = self._get_registrations(self.by_name[line.name or match.choices[0].name])
            same = [
                existing for existing in registrations if line.email and existing.email.lower() == line.email.lower()
            ]
            if same and chosen is None:
                return replace(step, reason=ParticipantMatchReason.EMAIL, participant=same[0].who, choices=()), same[0]
        if candidate is None:
            return step, None
        step = replace(step, participant=candidate, reason=ParticipantMatchReason.CHOSEN if chosen else match.reason)
        namesakes = [
            existing
            for existing in self._get_registrations(self.by_name[candidate.name])
            if may_be_same_firm(candidate.organisation_name, existing.who.organisation_name)
            and (existing.who.person_id is None or (candidate.person_id is None and chosen is None))
        ]
        return step, next(
            iter(
                (self._get_registrations(self.by_person[candidate.person_id]) if candidate.person_id else [])
                + namesakes
            ),
            None,
        )

    def _get_registrations(self, keys: Sequence[object]) -> list[PlannedRegistration]:
        return sorted(
            (self.registrations[key] for key in keys), key=lambda registration: registration.state is _CANCELLED
        )

    def _plan_registration(
        self, step: ParticipantImportStep, candidate: ParticipantCandidate, before: PlannedRegistration | None = None
    ) -> ParticipantImportStep:
        line, footing = step.line, self.context.get_pricing_status(candidate, step.line)
        price, tariff = self.context.compute_price(line, footing)
        email = line.own_email or next(filter(None, candidate.emails), "") or line.email
        registration = PlannedRegistration(
            key=line.id,
            who=candidate,
            email=email,
            is_payers_email=email == line.email and line.is_payers_email,
            state=RegistrationState.REGISTERED,
            price=price,
            tariff=tariff,
            ticket=line.ticket,
            options=line.options,
            note=line.note,
            channel=RegistrationChannel.FILE if line.number else RegistrationChannel.PASTED,
        )
        if before is not None:
            registration = replace(
                registration,
                key=before.key,
                id=before.id,
                paid=before.paid,
                by_ticket=before.by_ticket,
                at_bank=before.at_bank,
                by_hand=before.by_hand,
            )
        is_present = self.context.is_over and line.came is not False
        step = replace(
            step,
            participant=candidate,
            action=ParticipantImportAction.PRESENT if is_present else ParticipantImportAction.REGISTER,
            before=before,
        )
        step = replace(step, is_late=footing is ParticipantPriceCategory.LATE)
        return _add_payment(
            step, replace(registration, state=RegistrationState.PRESENT) if is_present else registration
        )

    def _plan_update(self, step: ParticipantImportStep, registration: PlannedRegistration) -> ParticipantImportStep:
        """Return the step that updates an existing registration with only the data on the line."""
        line, prices = step.line, self.context.prices
        is_own = registration.ticket in ("", line.ticket) or registration.ticket in self._ended_tickets
        options = {**registration.options, **line.options} if is_own or not line.ticket else registration.options
        after = replace(registration, options=options, email=registration.email or line.own_email)
        after = replace(
            after,
            price=registration.price
            + prices.compute_options_price(options)
            - prices.compute_options_price(registration.options),
        )
        if line.ticket and is_own and registration.ticket != line.ticket:
            after = replace(after, ticket=line.ticket)
            # a price entered by hand is kept
            if registration.ticket or registration.price in (prices.member, prices.guest):
                price, tariff = self.context.compute_price(
                    replace(line, options=options), self.context.get_pricing_status(registration.who, line)
                )
                after = replace(after, price=price, tariff=tariff)
        # Importing a file again after the event does not prove that the ticket holders attended.
        has_come = (
            line.came if line.came is not None else step.reason is not ParticipantMatchReason.TICKET and not line.ticket
        )
        is_present = self.context.is_over and has_come and registration.state is not RegistrationState.PRESENT
        after = replace(after, state=RegistrationState.PRESENT) if is_present else after
        step = _add_payment(replace(step, before=registration), after)
        return replace(
            step,
            action=ParticipantImportAction.PRESENT
            if is_present
            else ParticipantImportAction.ALREADY
            if step.registration == registration
            else ParticipantImportAction.UPDATE,
        )

    def _plan_duplicate(
        self, step: ParticipantImportStep, registration: PlannedRegistration, *, has_other_email: bool
    ) -> ParticipantImportStep:
        """Return the step for a name that is already registered: an extra place or a mistake.

        The user must choose if the line has a paid ticket or a different e-mail address.
        """
        line, name = step.line, registration.who.name
        rank = self.companions[name] + 1
        while self.by_name[placeholder_name := format_companion_name(name, rank)]:
            rank += 1
        other = ParticipantCandidate(
            ParticipantCandidateKind.OTHER,
            placeholder_name,
            None,
            registration.who.organisation_id,
            registration.who.organisation_name,
        )
        if has_other_email and step.participant is not None:
            other = step.participant._replace(sort=ParticipantCandidateKind.OTHER)
        same = registration.who._replace(sort=ParticipantCandidateKind.SAME)
        chosen = self.answers.twice.get(line.id)
        step = replace(step, choices=(other, same) if line.paid or has_other_email else (same, other), is_twice=True)
        if chosen == other.key:
            self.companions[name] = rank
            return self._finish_step(
                self._plan_registration(replace(step, reason=ParticipantMatchReason.CHOSEN), other)
            )
        if chosen is None and (has_other_email or (line.paid and line.ticket)):
            return replace(step, participant=None)
        step = replace(step, participant=same)
        if line.paid and line.ticket:
            return self._finish_step(
                _add_payment(replace(step, action=ParticipantImportAction.UPDATE, before=registration), registration)
            )
        return replace(step, action=ParticipantImportAction.TWICE, registration=registration)

    def _finish_step(
        self,
        step: ParticipantImportStep,
        *,
        is_ticked_by_default: bool = True,
        unticked_action: ParticipantImportAction | None = None,
    ) -> ParticipantImportStep:
        """Tick a step according to the user's answer; later lines see the effect of a ticked step."""
        assert step.registration is not None
        if step.line.order is TicketOrderState.STANDS:
            self.matched_keys.add(step.registration.key)
        if step.action is ParticipantImportAction.ALREADY:
            return step
        is_ticked = self.answers.ticked.get(step.line.id, is_ticked_by_default)
        if is_ticked:
            self._index_registration(step.registration)
        return replace(
            step,
            can_tick=True,
            is_ticked=is_ticked,
            action=step.action if is_ticked else unticked_action or step.action,
        )

    def _index_registration(self, registration: PlannedRegistration) -> None:
        if registration.key not in self.registrations:
            self.by_person[registration.who.person_id].append(registration.key)
            self.by_name[registration.who.name].append(registration.key)
        self.registrations[registration.key] = registration
        self.by_ticket.update(
            dict.fromkeys(filter(None, (registration.ticket, *registration.by_ticket)), registration.key)
        )


def _add_payment(step: ParticipantImportStep, registration: PlannedRegistration) -> ParticipantImportStep:
    """Return the step with the line's payment that is not recorded yet, counted once per ticket.

    A manual payment with the same amount and method is taken as the same payment if both together would exceed the
    price.
    """
    line: ParticipantLine = step.line
    listed_amount = registration.price if line.is_settled else line.paid
    money = (
        (ZERO if line.ticket in registration.by_ticket else listed_amount)
        if line.ticket
        else max(ZERO, listed_amount - registration.paid)
    )
    if not money:
        return replace(step, registration=registration)
    by_ticket: Mapping[str, Decimal] = (
        {**registration.by_ticket, line.ticket: money} if line.ticket else registration.by_ticket
    )
    already_banked = min(money, registration.at_bank) if line.is_online else ZERO
    paid = replace(
        registration,
        paid=registration.paid + money - already_banked,
        at_bank=registration.at_bank - already_banked,
        by_ticket=by_ticket,
    )
    if line.ticket and paid.paid > registration.price:
        for payment in registration.by_hand:
            if payment.amount == money and len({payment.method, line.method} - {PaymentMethod.UNKNOWN}) <= 1:
                others = tuple(other for other in registration.by_hand if other is not payment)
                return replace(
                    step,
                    registration=replace(paid, paid=paid.paid - money, by_hand=others),
                    money=money,
                    replaced_payment=payment,
                )
    return replace(step, registration=paid, money=money - already_banked)


def _plan_partial_refund(
    step: ParticipantImportStep, registration: PlannedRegistration, refund: Decimal
) -> ParticipantImportStep:
    """Return a step that keeps the registration and deducts the refund from its price.

    An overpayment that was to be refunded anyway is not deducted.
    """
    ticket, overpaid = (
        step.line.ticket,
        registration.paid if registration.state is _CANCELLED else max(ZERO, registration.paid - registration.price),
    )
    after = replace(
        registration,
        paid=registration.paid - refund,
        price=registration.price - max(ZERO, refund - overpaid),
        by_ticket={**registration.by_ticket, ticket: registration.by_ticket[ticket] - refund},
    )
    return replace(
        step,
        action=ParticipantImportAction.UPDATE if refund else ParticipantImportAction.ALREADY,
        registration=after,
        before=registration,
        money=-refund,
    )


def _allocate_places(
    context: ParticipantImportContext, steps: Sequence[ParticipantImportStep]
) -> ParticipantImportPlan:
    """Give freed places to the existing waiting list, then the rest to the imported lines in order."""
    withdrawn_states = [
        step.before.state
        for step in steps
        if step.is_ticked and step.action is ParticipantImportAction.WITHDRAW and step.before
    ]
    states = Counter(registration.state for registration in context.registrations) - Counter(withdrawn_states)
    taken = sum(states[state] for state in OCCUPYING_STATES)
    if context.capacity is not None and context.promotes_waiting:
        taken += max(0, min(context.capacity - taken, states[RegistrationState.WAITING]))
    count, waiting, placed = taken, set(), []
    for step in steps:
        is_full = context.capacity is not None and count >= context.capacity and not context.is_over
        if step.registration is not None and (
            step.registration.key in waiting or (step.action is ParticipantImportAction.REGISTER and is_full)
        ):
            waiting.add(step.registration.key)
            deed = ParticipantImportAction.WAIT if step.action is ParticipantImportAction.REGISTER else step.action
            step = replace(step, action=deed, registration=replace(step.registration, state=RegistrationState.WAITING))
        elif (
            step.is_ticked
            and step.action in ADDING_ACTIONS
            and not (step.before and step.before.state in OCCUPYING_STATES)
        ):
            count += 1
        placed.append(step)
    return ParticipantImportPlan(steps=tuple(placed), taken=taken, added=count - taken)
