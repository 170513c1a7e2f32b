"""What is said of the lines of a list, in the window and on the command line."""

from __future__ import annotations

from secretariat.base.formats import money
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.events.rules import RegistrationState
from secretariat.events.rules.lists.recognising import By
from secretariat.events.rules.lists.steps import Deed, Step

_DEEDS = {
    Deed.CHOOSE: N_("To choose"),
    Deed.WAIT: N_("Waiting list"),
    Deed.WITHDRAW: N_("Withdraw the registration"),
    Deed.TWICE: N_("Said twice"),
    Deed.WITHDRAWN: N_("Withdrawn here"),
    Deed.CANCELLED: N_("Order cancelled"),
    Deed.DECLINED: N_("Does not come"),
    Deed.ELSEWHERE: N_("Another event"),
    Deed.NOBODY: N_("Line without a name"),
}


def deed_text(step: Step, currency: str) -> str:
    """« Inscrire », « Inscrire, rendre 45,00 € », « Déjà inscrite »."""
    is_she = step.who is not None and step.who.is_feminine
    if step.deed in _DEEDS:
        return _(_DEEDS[step.deed])
    if step.deed is Deed.ALREADY:
        if step.seat is not None and step.seat.state is RegistrationState.WAITING:
            return _("Waiting already")
        return pgettext("she", "Registered already") if is_she else pgettext("he", "Registered already")
    if step.deed is Deed.UPDATE:
        paying = _("Note the payment") if step.money > 0 else pgettext("place", "Note the refund")
        verb = _("Payment noted already") if step.same else paying if step.money else _("Bring up to date")
    elif step.deed is Deed.PRESENT:
        verb = pgettext("she", "Note as present") if is_she else pgettext("he", "Note as present")
    else:
        verb = pgettext("list", "Register")
    if not has_balance(step):
        return verb
    said = _("{verb}, {amount} left") if step.left > 0 else _("{verb}, give {amount} back")
    return said.format(verb=verb, amount=money(abs(step.left), currency))


def has_balance(step: Step) -> bool:
    """Whether what was paid is not the price; of a line that speaks of no money, the price is simply to be paid."""
    is_told = step.line.amount is not None or step.line.is_settled
    return is_told and step.can_tick and bool(step.left)


def by_text(step: Step) -> str:
    """« E-mail », « 2 homonymes »."""
    if step.is_twice and step.by is not By.CHOSEN:
        return _("Same name")
    if step.deed in (Deed.NOBODY, Deed.ELSEWHERE) or (step.who is None and not step.choices):
        return ""
    if step.by is By.NAMESAKES:
        count = len({each.person_id for each in step.choices} - {None})
        return ngettext("{count} namesake", "{count} namesakes", count)
    return _(step.by.label)


def firm_text(step: Step) -> str:
    """« Atelier Brume, cotisation en retard », « entreprise non indiquée »."""
    firm = step.who.organisation_name if step.who else step.line.organisation
    if step.is_late:
        return _("{name}, late with dues", name=firm) if firm else _("late with dues")
    return firm or ("" if step.who else _("firm not given"))
