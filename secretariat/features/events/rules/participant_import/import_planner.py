"""Decide the action for each line of a participant list, without side effects."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import groupby

from secretariat.core.name_comparison import NamesakeGroups
from secretariat.core.text_normalization import name_key
from secretariat.features.events.rules.events import EXPECTED, RegistrationState
from secretariat.features.events.rules.participant_import.directory_index import may_be_same_firm
from secretariat.features.events.rules.participant_import.later_answers import find_replaced_answers
from secretariat.features.events.rules.participant_import.left_out_payments import is_no_payment, iter_left_out
from secretariat.features.events.rules.participant_import.match_types import (
    FIRM_QUESTIONS,
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatch,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
    TicketOrderState,
    format_companion_name,
    parse_companion_host,
)
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportAnswers,
    ParticipantImportContext,
    ParticipantImportPlan,
    ParticipantImportStep,
    PlannedRegistration,
    RegistrationKey,
)
from secretariat.features.events.rules.participant_import.planned_payments import add_payment, plan_partial_refund
from secretariat.features.events.rules.participant_import.row_shares import RowPlace, share_row
from secretariat.features.events.rules.tickets import (
    ZERO,
    ParticipantPriceCategory,
    PriceSource,
    RegistrationChannel,
    TicketPaymentEntry,
)

_CANCELLED = RegistrationState.CANCELLED
_WAITING = RegistrationState.WAITING
_COMING = EXPECTED | {_WAITING}
_SKIP_ACTIONS = {
    TicketOrderState.DECLINED: ParticipantImportAction.DECLINED,
    TicketOrderState.ELSEWHERE: ParticipantImportAction.ELSEWHERE,
    TicketOrderState.UNANSWERED: ParticipantImportAction.UNANSWERED,
    TicketOrderState.UNCLEAR: ParticipantImportAction.UNCLEAR,
}


def plan_participant_import(
    context: ParticipantImportContext, answers: ParticipantImportAnswers
) -> ParticipantImportPlan:
    """Build the import plan of a participant list.

    Only a person's latest answer counts. Active orders are handled first, oldest first.
    """
    planner = _ParticipantImportPlanner(context, answers)
    replaced = find_replaced_answers(context.lines, answers)
    latest = [match for match in context.lines if match.line.id not in replaced]

    active = planner.share_rows([match for match in latest if match.line.is_active])
    active.sort(key=lambda match: (match.line.ordered_at is None, match.line.ordered_at))
    steps = planner.plan_active_orders(active)
    steps += [planner.plan_ended_order(match) for match in latest if not match.line.is_active]

    steps += planner.plan_dropped_companions(steps)
    steps += replaced.values()
    return ParticipantImportPlan(
        steps=tuple(steps),
        left_out=tuple(iter_left_out(context, steps)),
        drops_payments=any(iter_left_out(context, [step for step in steps if not is_no_payment(step)])),
    )


@dataclass
class _ParticipantImportPlanner:
    """Plan line by line, tracking the registrations as the earlier lines leave them."""

    context: ParticipantImportContext
    answers: ParticipantImportAnswers
    registrations: dict[RegistrationKey, PlannedRegistration] = field(default_factory=dict)
    by_ticket: dict[str, RegistrationKey] = field(default_factory=dict)
    by_person: defaultdict[int | None, list[RegistrationKey]] = field(default_factory=lambda: defaultdict(list))
    by_name: NamesakeGroups[RegistrationKey] = field(default_factory=NamesakeGroups)
    matched_lines: dict[RegistrationKey, list[ParticipantLine]] = field(default_factory=dict)  # their active orders
    tickets: set[str] = field(default_factory=set)  # tickets of those orders
    noted_refunds: set[TicketPaymentEntry] = field(default_factory=set)  # those that a negative line accounts for
    companions: Counter[str] = field(default_factory=Counter)  # the rank of the last one given to each name

    def __post_init__(self) -> None:
        for registration in self.context.registrations:
            self._index_registration(registration)
        lines = (match.line for match in self.context.lines)
        self._ended_tickets = {line.ticket for line in lines if not line.is_active and not line.kept}

    def share_rows(self, matches: Sequence[ParticipantMatch]) -> list[ParticipantMatch]:
        """Return the matches with the amounts of each row shared among its places."""
        unclaimed = {known.key: max(ZERO, known.paid_before_refunds) for known in self.context.registrations}
        companions = defaultdict(list)
        for known in self.context.registrations:
            if host := parse_companion_host(known.participant.name):
                companions[name_key(host)].append(known)

        shared = []
        for row, group in groupby(matches, key=lambda match: match.line.row):
            row_matches = list(group)
            if row and not row_matches[0].line.is_sold_ticket:
                places = list(map(self._find_row_place, row_matches))
                host_line = places[0].line
                keys = {place.known.key for place in places if place.known}
                former = [known for known in companions[name_key(host_line.name)] if known.key not in keys]
                lines = share_row(self.context, places, former if host_line.counts_places else [], unclaimed)
                row_matches = [match._replace(line=line) for match, line in zip(row_matches, lines, strict=True)]
            shared += row_matches
        return shared

    def _find_row_place(self, match: ParticipantMatch) -> RowPlace:
        step, registration = self._identify(match)
        category = self.context.get_price_category(step.participant or match.best_choice, match.line)
        return RowPlace(match.line, category, registration)

    def plan_active_orders(self, matches: Sequence[ParticipantMatch]) -> list[ParticipantImportStep]:
        """Return the steps of the valid orders. A row's payment waits whole while its person needs an answer."""
        steps = []
        open_rows = set()
        for match in matches:
            line = match.line
            if line.row in open_rows and not line.is_online:
                match = match._replace(line=replace(line, awaits_payer=True))
            steps.append(self._plan_active_order(match))
            if line.row and not line.is_companion and steps[-1].is_open:
                open_rows.add(line.row)
        return steps

    def _plan_active_order(self, match: ParticipantMatch) -> ParticipantImportStep:
        """Return the import step for a line whose ticket order is still valid."""
        line = match.line
        step, registration = self._identify(match)
        if registration is not None and registration.is_erased:
            return replace(step, action=ParticipantImportAction.ERASED, choices=())
        if not (line.name or line.email):
            return replace(step, action=ParticipantImportAction.NOBODY, choices=())
        if line.ticket and (line.ticket in self.tickets or line.ticket in self._ended_tickets):
            return replace(step, action=ParticipantImportAction.TWICE, choices=())
        self.tickets.add(line.ticket)

        if step.participant is None:  # the user has yet to choose who this is
            return step
        if registration is None:
            return self._finish_step(self._plan_registration(step, step.participant))
        if _is_outdated(line, registration):
            return replace(step, action=ParticipantImportAction.SUPERSEDED, choices=())

        if registration.state is _CANCELLED:
            new_step = self._plan_registration(step, step.participant, registration)
            if _was_withdrawn_by_hand(step, registration):
                return self._finish_step(
                    new_step, is_ticked_by_default=False, unticked_action=ParticipantImportAction.WITHDRAWN
                )
            return self._finish_step(new_step)

        is_first_ticket = not line.ticket or self._can_take_ticket(registration, line)
        has_other_email = _has_other_email(line, registration)
        is_same_place = is_first_ticket and registration.key not in self.matched_lines and not has_other_email
        if step.reason is ParticipantMatchReason.TICKET or is_same_place:
            return self._finish_step(self._plan_update(step, registration))

        earlier = self.matched_lines.get(registration.key, [])
        if not (line.ticket or has_other_email) and line.is_further_payment(earlier):
            listed_earlier = sum((other.paid for other in earlier), ZERO)
            step = add_payment(replace(step, before=registration), registration, listed_earlier)
            action = ParticipantImportAction.UPDATE if step.money else ParticipantImportAction.ALREADY
            return self._finish_step(replace(step, action=action))
        return self._plan_duplicate(step, registration, has_other_email=has_other_email)

    def plan_ended_order(self, match: ParticipantMatch) -> ParticipantImportStep:
        """Return the import step for a line that is cancelled, refunded, declined or for another event."""
        line = match.line
        step, registration = self._identify(match)
        # The user must say who this is, since the line may withdraw one of the candidates.
        if line.listed_state and step.participant is None and self._has_registered_choice(step):
            return step

        skip_action = _SKIP_ACTIONS.get(line.order, ParticipantImportAction.CANCELLED)
        choices = step.choices if step.reason is ParticipantMatchReason.CHOSEN else ()
        step = replace(step, action=skip_action, choices=choices)
        if registration is None or line.listed_state is None:
            return step
        if _is_outdated(line, registration):
            return replace(step, action=ParticipantImportAction.SUPERSEDED)

        if line.is_given_back and line.ticket not in registration.by_ticket:
            # Equal refunds of one ticket look like the tickets of one order.
            line = replace(line, ticket=line.first_ticket_of_order)
            step = replace(step, line=line)

        refund = ZERO
        if line.ticket and line.order is TicketOrderState.REFUNDED:
            refund = registration.by_ticket.get(line.ticket, ZERO)
        refund = max(ZERO, min(refund, registration.paid))
        if line.is_given_back and refund:
            refunded_part = self._claim_refund(line, registration, refund)
            if refunded_part < refund:
                return self._finish_step(plan_partial_refund(step, registration, refunded_part))

        return self._plan_withdrawal(replace(step, registration=registration), registration, refund)

    def _plan_withdrawal(
        self, step: ParticipantImportStep, registration: PlannedRegistration, refund: Decimal
    ) -> ParticipantImportStep:
        """Return the step that withdraws a registration or, if it is to stay, records only the answer or the refund."""
        line = step.line
        refunded = replace(
            registration, paid=registration.paid - refund, by_ticket={**registration.by_ticket, line.ticket: ZERO}
        )

        if line.order is TicketOrderState.DECLINED:
            may_leave = registration.state in _COMING
        else:
            may_leave = registration.state is not _CANCELLED
        if may_leave and registration.key not in self.matched_lines and registration.ticket in ("", line.ticket):
            withdrawal = replace(
                step,
                action=ParticipantImportAction.WITHDRAW,
                registration=replace(_record_answer(refunded, line), state=_CANCELLED),
                before=registration,
                money=-refund,
            )
            return self._finish_step(withdrawal, is_ticked_by_default=_is_withdrawal_sure(line, registration))

        if registration.state is _CANCELLED and not line.ticket and _is_later_answer(line, registration):
            step = replace(step, action=ParticipantImportAction.UPDATE, before=registration)
            return self._finish_step(replace(step, registration=_record_answer(registration, line)))
        if not refund:
            return step
        step = replace(step, action=ParticipantImportAction.UPDATE, before=registration)
        return self._finish_step(replace(step, registration=refunded, money=-refund))

    def plan_dropped_companions(self, steps: Sequence[ParticipantImportStep]) -> list[ParticipantImportStep]:
        """Return the withdrawals of the unnamed companions that a person's new answer no longer includes."""
        planned_keys = {step.registration.key for step in steps if step.registration}
        host_lines = {}
        for step in steps:
            if step.registration and not step.line.ticket and (step.line.counts_places or step.is_ticked_withdrawal):
                host_lines[name_key(step.name)] = step.line
                host_lines[name_key(step.line.name)] = step.line

        withdrawals = []
        for registration in self.context.registrations:
            host_key = name_key(parse_companion_host(registration.participant.name))
            host = host_lines.get(host_key) if host_key else None
            if host and registration.key not in planned_keys and registration.listed_state and not registration.ticket:
                line = ParticipantLine(
                    id=f"{host.id}-{registration.id}",
                    name=registration.participant.name,
                    number=host.number,
                    ordered_at=host.ordered_at,
                    order=TicketOrderState.DECLINED,
                )
                match = ParticipantMatch(line, ParticipantMatchReason.GUEST, (registration.participant,))
                withdrawals.append(self.plan_ended_order(match))
        return [step for step in withdrawals if step.action is ParticipantImportAction.WITHDRAW]

    def _can_take_ticket(self, registration: PlannedRegistration, line: ParticipantLine) -> bool:
        """Return whether a registration has no ticket, the line's ticket, or one whose order has ended."""
        return registration.ticket in ("", line.ticket) or registration.ticket in self._ended_tickets

    def _has_registered_choice(self, step: ParticipantImportStep) -> bool:
        for choice in step.choices:
            keys = self.by_person[choice.person_id] if choice.person_id else []
            if any(self.registrations[key].state is not _CANCELLED for key in keys):
                return True
        return False

    def _claim_refund(self, line: ParticipantLine, registration: PlannedRegistration, ticket_paid: Decimal) -> Decimal:
        """Return the part of ``ticket_paid`` that a negative line refunds; zero if that refund is already recorded.

        Each recorded refund accounts for one such line, unless the line is dated after both it and the sale. It is
        then added to ``noted_refunds``, so that no other line claims it.
        """
        amount = line.amount_with_options
        day = registration.get_refund_day(line)
        noted = [
            refund
            for refund in registration.refunds
            if refund.amount == -amount
            and refund not in self.noted_refunds
            and (day is None or not refund.ticket or refund.on >= day)
        ]

        if noted:
            self.noted_refunds.add(min(noted, key=lambda refund: refund.on))
            return ZERO
        return max(ZERO, min(amount, ticket_paid - line.kept))

    def _identify(self, match: ParticipantMatch) -> tuple[ParticipantImportStep, PlannedRegistration | None]:
        """Return a step with the person that the line names, if known, and their registration, if any."""
        line = match.line
        step = ParticipantImportStep(
            line=line, reason=match.reason, choices=match.choices, action=ParticipantImportAction.CHOOSE
        )
        if line.ticket in self.by_ticket:
            registration = self.registrations[self.by_ticket[line.ticket]]
            step = replace(step, reason=ParticipantMatchReason.TICKET, participant=registration.participant, choices=())
            return step, registration

        chosen = next((choice for choice in match.choices if choice.key == self.answers.chosen.get(line.id)), None)
        candidate = chosen
        if chosen is None and match.is_sure:
            candidate = match.best_choice

        # Somebody who is not recognised in the directory may already be registered under this name.
        if chosen is None and (candidate is None or candidate.person_id is None):
            namesake = self._find_registration_by_name(match)
            if namesake is not None:
                reason = ParticipantMatchReason.EMAIL if line.email else ParticipantMatchReason.NAME
                return replace(step, reason=reason, participant=namesake.participant, choices=()), namesake

        if candidate is None:
            return step, None
        step = replace(step, participant=candidate, reason=ParticipantMatchReason.CHOSEN if chosen else match.reason)
        return step, self._find_candidate_registration(candidate, is_chosen=chosen is not None)

    def _find_registration_by_name(self, match: ParticipantMatch) -> PlannedRegistration | None:
        """Return a registration with the line's name and e-mail address.

        If only the organisation is in doubt, any namesake whose address does not differ will do.
        """
        line = match.line
        namesakes = self._get_registrations(self.by_name[line.name or match.best_choice.name])
        for existing in namesakes:
            if line.email and existing.email.lower() == line.email.lower():
                return existing

        if match.reason in FIRM_QUESTIONS and not match.is_sure:
            return next((existing for existing in namesakes if not _has_other_email(line, existing)), None)
        return None

    def _find_candidate_registration(
        self, candidate: ParticipantCandidate, *, is_chosen: bool
    ) -> PlannedRegistration | None:
        """Return the candidate's own registration, else that of a namesake who may be the same person."""
        if candidate.person_id and (keys := self.by_person[candidate.person_id]):
            return self._get_registrations(keys)[0]

        is_presumed_guest = candidate.person_id is None and not is_chosen
        for existing in self._get_registrations(self.by_name[candidate.name]):
            may_be_same_person = existing.participant.person_id is None or is_presumed_guest
            if may_be_same_person and may_be_same_firm(
                candidate.organisation_name, existing.participant.organisation_name
            ):
                return existing
        return None

    def _get_registrations(self, keys: Sequence[RegistrationKey]) -> list[PlannedRegistration]:
        """Return the registrations with these keys, the cancelled ones last."""
        return sorted(
            (self.registrations[key] for key in keys), key=lambda registration: registration.state is _CANCELLED
        )

    def _plan_registration(
        self, step: ParticipantImportStep, candidate: ParticipantCandidate, before: PlannedRegistration | None = None
    ) -> ParticipantImportStep:
        """Return the step that registers a candidate, reusing the cancelled registration ``before`` if there is one."""
        line = step.line
        price_category = self.context.get_price_category(candidate, step.line)
        price, ticket_type = self.context.compute_price(line, price_category)
        email = line.own_email or next(filter(None, candidate.emails), "") or line.email

        registration = PlannedRegistration(
            key=line.id,
            participant=candidate,
            email=email,
            is_payers_email=email == line.email and line.is_payers_email,
            state=_WAITING if line.is_waiting else RegistrationState.REGISTERED,
            price=price,
            price_source=self.context.find_price_source(line, price_category),
            ticket_type=ticket_type,
            ticket=line.ticket,
            options=line.options,
            note=line.note,
            listed_state=line.listed_state,
            listed_at=line.ordered_at,
            channel=RegistrationChannel.FILE if line.is_from_table else RegistrationChannel.PASTED,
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

        action = ParticipantImportAction.WAIT if line.is_waiting else ParticipantImportAction.REGISTER
        if self.context.is_over and line.came is not False and not line.is_waiting:
            action = ParticipantImportAction.PRESENT
            registration = replace(registration, state=RegistrationState.PRESENT)
        step = replace(
            self._flag_unexpected_price(step, price_category, ticket_type),
            participant=candidate,
            action=action,
            before=before,
            is_late=price_category is ParticipantPriceCategory.LATE,
        )
        return add_payment(step, registration)

    def _flag_unexpected_price(
        self, step: ParticipantImportStep, price_category: ParticipantPriceCategory, ticket_type: str
    ) -> ParticipantImportStep:
        """Return the step marked if its order charged a guest the member price, or a member the guest price."""
        return replace(
            step,
            is_guest_at_member_price=self.context.is_guest_at_member_price(step.line, price_category),
            is_member_at_guest_price=not ticket_type
            and self.context.is_member_at_guest_price(step.line, price_category),
        )

    def _plan_update(self, step: ParticipantImportStep, registration: PlannedRegistration) -> ParticipantImportStep:
        """Return the step that updates an existing registration with only the data on the line."""
        line = step.line
        prices = self.context.prices
        can_take_ticket = self._can_take_ticket(registration, line)
        options = registration.options
        if can_take_ticket or not line.ticket:
            options = {**registration.options, **line.options}
        price_change = prices.compute_options_price(options) - prices.compute_options_price(registration.options)
        after = replace(
            registration,
            options=options,
            email=registration.email or line.own_email,
            price=registration.price + price_change,
        )

        if line.ticket and can_take_ticket and registration.ticket != line.ticket:
            after = replace(after, ticket=line.ticket)
            # A price entered by hand is kept.
            if registration.ticket or registration.price in (prices.member, prices.guest):
                step, after = self._price_from_line(step, after)
        elif line.states_price and not line.ticket and registration.price_source is not PriceSource.HAND:
            repriced_step, repriced = self._price_from_line(step, after)
            if repriced.price != after.price:
                step = repriced_step
                after = repriced

        is_present = (
            self.context.is_over and _proves_attendance(step) and registration.state is not RegistrationState.PRESENT
        )
        # Only a changed answer moves a person, so that the same list does not undo a change made here.
        is_changed = bool(line.status) and registration.listed_state not in (None, line.listed_state)
        if is_changed or _is_later_answer(line, registration):
            after = _record_answer(after, line)
        if is_changed and registration.state in _COMING:
            after = replace(after, state=line.listed_state or registration.state)
        if is_present:
            after = replace(after, state=RegistrationState.PRESENT)

        if registration.state is _WAITING and after.state is RegistrationState.REGISTERED:
            step = replace(step, action=ParticipantImportAction.REGISTER, before=registration)
            return add_payment(step, after)

        step = add_payment(replace(step, before=registration), after)
        if is_present:
            action = ParticipantImportAction.PRESENT
        elif step.registration == registration:
            action = ParticipantImportAction.ALREADY
        else:
            action = ParticipantImportAction.UPDATE
        return replace(step, action=action)

    def _price_from_line(
        self, step: ParticipantImportStep, registration: PlannedRegistration
    ) -> tuple[ParticipantImportStep, PlannedRegistration]:
        """Return the step and the registration once the line's price has replaced the earlier one."""
        line = step.line
        price_category = self.context.get_price_category(registration.participant, line)
        line = replace(line, options=registration.options)
        price, ticket_type = self.context.compute_price(line, price_category)
        price_source = registration.price_source
        if line.amount is not None or line.total is not None:
            price_source = self.context.find_price_source(line, price_category)
        registration = replace(registration, price=price, ticket_type=ticket_type, price_source=price_source)
        return self._flag_unexpected_price(step, price_category, ticket_type), registration

    def _plan_duplicate(
        self, step: ParticipantImportStep, registration: PlannedRegistration, *, has_other_email: bool
    ) -> ParticipantImportStep:
        """Return the step for a name that is already registered: an extra place or a mistake.

        The user must choose if the line has a paid ticket or a different e-mail address.
        """
        line = step.line
        name = registration.participant.name
        rank = self.companions[name] + 1
        while self.by_name[format_companion_name(name, rank)]:
            rank += 1

        # The choice is between another person, by default an unnamed companion, and the same one.
        if has_other_email and step.participant is not None:
            other = step.participant._replace(kind=ParticipantCandidateKind.OTHER)
        else:
            other = ParticipantCandidate(
                ParticipantCandidateKind.OTHER,
                format_companion_name(name, rank),
                None,
                registration.participant.organisation_id,
                registration.participant.organisation_name,
            )
        same = registration.participant._replace(kind=ParticipantCandidateKind.SAME)
        step = replace(step, choices=(other, same) if line.paid or has_other_email else (same, other), is_twice=True)

        chosen = self.answers.twice.get(line.id)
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
                add_payment(replace(step, action=ParticipantImportAction.UPDATE, before=registration), registration)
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
        if step.line.is_active:
            self.matched_lines.setdefault(step.registration.key, []).append(step.line)
        if step.action is ParticipantImportAction.ALREADY:
            return step

        is_ticked = self.answers.ticked.get(step.line.id, is_ticked_by_default and not step.questions_price)
        awaits_tick = not is_ticked and step.line.id not in self.answers.ticked and unticked_action is None
        if is_ticked:
            self._index_registration(step.registration)
        elif unticked_action is not None:
            step = replace(step, action=unticked_action)
        return replace(step, can_tick=True, is_ticked=is_ticked, awaits_tick=awaits_tick)

    def _index_registration(self, registration: PlannedRegistration) -> None:
        if registration.key not in self.registrations:
            self.by_person[registration.participant.person_id].append(registration.key)
            self.by_name[registration.participant.name].append(registration.key)
        self.registrations[registration.key] = registration
        for ticket in (registration.ticket, *registration.by_ticket):
            if ticket:
                self.by_ticket[ticket] = registration.key


def _was_withdrawn_by_hand(step: ParticipantImportStep, registration: PlannedRegistration) -> bool:
    """Return whether a cancelled registration came from this ticket, or from a file that did not cancel it."""
    if step.reason is ParticipantMatchReason.TICKET:
        return True
    is_answer_in_file = step.line.is_from_table and not step.line.ticket
    return is_answer_in_file and registration.is_imported and registration.listed_state is not _CANCELLED


def _has_other_email(line: ParticipantLine, registration: PlannedRegistration) -> bool:
    """Return whether a line may be about a namesake of a guest, because their addresses differ."""
    emails = {registration.own_email, line.own_email.lower()}
    return registration.participant.person_id is None and "" not in emails and len(emails) > 1


def _is_outdated(line: ParticipantLine, registration: PlannedRegistration) -> bool:
    """Return whether an earlier import had a more recent answer. A ticket's date is not that of its status."""
    if line.ticket or line.ordered_at is None or registration.listed_at is None:
        return False
    return line.ordered_at < registration.listed_at and not _has_other_email(line, registration)


def _proves_attendance(step: ParticipantImportStep) -> bool:
    """Return whether a line imported after the event shows that a registered person came."""
    line = step.line
    if line.is_waiting:
        return False
    if line.came is not None:
        return line.came
    # Importing a file again after the event does not prove that the ticket holders attended.
    return step.reason is not ParticipantMatchReason.TICKET and not line.ticket


def _is_later_answer(line: ParticipantLine, registration: PlannedRegistration) -> bool:
    return bool(line.ordered_at and registration.listed_at and line.ordered_at > registration.listed_at)


def _record_answer(registration: PlannedRegistration, line: ParticipantLine) -> PlannedRegistration:
    return replace(registration, listed_state=line.listed_state, listed_at=line.ordered_at or registration.listed_at)


def _is_withdrawal_sure(line: ParticipantLine, registration: PlannedRegistration) -> bool:
    """Return whether a withdrawal is ticked by default.

    It is not for someone who is present, may pay another way, may be a namesake, or was registered by hand since.
    """
    if registration.ticket != line.ticket or registration.state is RegistrationState.PRESENT:
        return False
    if line.ticket:
        return True

    answered_on = line.ordered_on
    registered_on = registration.registered_on
    is_by_hand = registration.channel is RegistrationChannel.TYPED
    is_overruled = is_by_hand and answered_on and registered_on and answered_on < registered_on
    return not (is_overruled or _has_other_email(line, registration))
