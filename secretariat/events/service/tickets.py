"""Places at an event: who holds them, what they cost, and what was paid (decision 055)."""

from __future__ import annotations

from decimal import Decimal

from sqlalchemy import select

from secretariat.association.actions import reading
from secretariat.association.records import Association
from secretariat.base.errors import Invalid, Refusal, SamePayment
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_
from secretariat.base.money import check_amount, currency
from secretariat.base.text import as_name, bare, squeeze
from secretariat.events import reads
from secretariat.events.commands.tickets import EditRegistration, NotePayment, Renaming, SetOffers
from secretariat.events.reads import places
from secretariat.events.reads.lists import directory
from secretariat.events.reads.tickets import footing_of, late_pay_as_guests, prices_of
from secretariat.events.records import Event, EventOption, Registration, RegistrationPayment
from secretariat.events.rows import RegistrationRow
from secretariat.events.rules.lists.lines import ListLine
from secretariat.events.rules.lists.recognising import Sort, recognise
from secretariat.events.rules.tickets import ZERO, Money, paid_of
from secretariat.events.service.desk import AlreadyRegistered, locked, twin
from secretariat.events.service.lists import ListActions
from secretariat.members.changes.names import call, renamed
from secretariat.members.records import Party
from secretariat.members.rules.names import split_full_name
from secretariat.store.following import refuse_overtaken
from secretariat.store.units import WriteUnit


class NothingToKeep(Refusal):
    """Nothing is to be given back for a place."""


class TicketsService(ListActions):
    """Lists that come in, corrections of a registration, tariffs, options and payments."""

    late_pay_as_guests = reading(late_pay_as_guests)
    to_give_back = reading(places.to_give_back)
    owed_places = reading(places.owed_places)
    cheques_unseen = reading(places.cheques_unseen)

    def edit_registration(self, command: EditRegistration) -> None:
        """Correct who holds a place and what it costs. A name that is put right is looked for in the directory again.

        Of a person of the directory it must be said whether the name was misspelt, which corrects their record too, or
        somebody else comes. Raises ``Invalid``.
        """
        with self._store.write(N_("Registration of {name} changed"), name=as_name(command.name)) as unit:
            event = locked(unit, unit.get(Registration, command.registration_id).event_id)
            row = unit.edit(Registration, command.registration_id, command.version)
            email = command.email
            if (bare(command.name), command.organisation_name) != (row.folded_name, row.organisation_name):
                email = _identify(unit, row, command)
            elif command.name != row.name and row.person_id and command.renaming is Renaming.MISSPELT:
                _rename(unit, row, command.name)
            row.name, row.folded_name, row.email = as_name(command.name), bare(command.name), email
            row.tariff, row.options, row.note = command.tariff, dict(command.options) or None, command.note
            if command.price is None:
                prices = prices_of(unit.session, event)
                place = prices.of_place(footing_of(unit.session, row, event, prices), command.tariff)
                row.price = place + prices.of_options(command.options)
            else:
                row.price = _amount(unit, "price", command.price)

    def note_payment(self, command: NotePayment) -> None:
        """Note money that came for a place, or went back. It is no payment of dues, and in no account.

        Raises ``Invalid`` for a day to come, and for more given back than was paid; ``SamePayment``.
        """
        with self._store.write("") as unit:
            row, amount = _place(unit, command.registration_id), _amount(unit, "amount", command.amount)
            code = reads.zone_and_currency(unit.session)[1]
            if command.paid_on > self._today(unit):
                raise Invalid({"paid_on": Refusal(N_("This day is still to come: note the money once it has moved."))})
            if command.is_refund and amount > row.paid:
                said = N_("Only {amount} was paid: no more is given back.")
                raise Invalid({"amount": Refusal(said, amount=money(row.paid, code))})
            new = Money(-amount if command.is_refund else amount, command.paid_on, command.method, id=0)
            if not command.is_another:
                _refuse_same(row, new, command.paid, code)
            said = N_("{amount} given back to {name}") if command.is_refund else N_("{amount} received from {name}")
            unit.label(said, amount=money(amount, code), name=row.name)
            unit.save(RegistrationPayment, None, command, amount=new.amount)

    def forget_payment(self, payment_id: int) -> None:
        """Take away what was noted by mistake. Raises ``NotFound``."""
        with self._store.write("") as unit:
            payment = unit.get(RegistrationPayment, payment_id)
            unit.label(N_("Payment of {name} taken away"), name=unit.get(Registration, payment.registration_id).name)
            unit.delete(payment)

    def keep_overpaid(self, registration_id: int) -> None:
        """Note that the association keeps what it would have to give back. Raises :class:`NothingToKeep`."""
        with self._store.write("") as unit:
            row = _place(unit, registration_id)
            if row.left >= 0:
                raise NothingToKeep(N_("Nothing is to be given back to {name}."), name=row.name)
            shown = money(-row.left, reads.zone_and_currency(unit.session)[1])
            unit.label(N_("{amount} of {name} kept by the association"), amount=shown, name=row.name)
            unit.get(Registration, row.id).kept -= row.left

    def set_offers(self, command: SetOffers) -> None:
        """Give an event its tariffs and options; those who are registered keep their price. Raises ``Invalid``."""
        with self._store.write("") as unit:
            event = locked(unit, command.event_id)
            refuse_overtaken(command.over, (prices_of(unit.session, event).offers, late_pay_as_guests(unit.session)))
            unit.label(N_("Tariffs and options of “{title}” changed"), title=event.title)
            offers = [
                offer._replace(name=squeeze(offer.name), price=_amount(unit, f"price_{at}", offer.price))
                for at, offer in enumerate(command.offers)
                if offer.name.strip()
            ]
            own = select(EventOption).filter_by(event_id=event.id).order_by(EventOption.id)
            rows = list(unit.session.scalars(own))
            for row in rows[len(offers) :]:
                unit.delete(row)
            for at, offer in enumerate(offers):
                row = rows[at] if at < len(rows) else EventOption(event_id=event.id)
                row.name, row.price, row.is_tariff = offer
                unit.add(row)
            for association in unit.session.scalars(select(Association)):
                association.late_pay_as_guests = command.late_pay_as_guests


def _place(unit: WriteUnit, registration_id: int) -> RegistrationRow:
    event = locked(unit, unit.get(Registration, registration_id).event_id)
    return next(row for row in reads.registration_rows(unit.session, event.id) if row.id == registration_id)


def _refuse_same(row: RegistrationRow, new: Money, shown: Decimal | None, code: str) -> None:
    """The same sum on the same day or beyond what is left, and any sum once the place is no longer as ``shown``."""
    if paid_of((*row.moneys, new)) == row.paid:  # a line of the bank stands for it
        return
    is_beyond = not min(ZERO, row.left) <= new.amount <= max(ZERO, row.left)
    for each in row.moneys:
        if each.amount == new.amount and (each.on == new.on or is_beyond):
            said = N_("{amount} from {name} are noted already, received on {date}.")
            back = N_("{amount} were given back to {name} already, on {date}.")
            raise SamePayment(
                said if new.amount > 0 else back,
                amount=money(abs(new.amount), code),
                name=row.name,
                date=short_date(each.on),
            )
    if shown not in (None, row.paid):
        raise SamePayment(
            N_("What {name} has paid changed meanwhile: it is {amount} now."),
            name=row.name,
            amount=money(row.paid, code),
        )


def _amount(unit: WriteUnit, field: str, amount: Decimal) -> Decimal:
    try:
        return check_amount(amount, currency(reads.zone_and_currency(unit.session)[1]))
    except Refusal as refusal:
        raise Invalid({field: refusal}) from refusal


def _identify(unit: WriteUnit, row: Registration, command: EditRegistration) -> str:
    """Tie a registration to whom its new name and organisation are, if the directory leaves no doubt; the address at
    which they are written to, which is never that of who was replaced."""
    is_renamed, email = bare(command.name) != row.folded_name, command.email
    if row.person_id is not None and is_renamed and command.renaming is None:
        raise Invalid({"renaming": Refusal(N_("Say whether the name was misspelt, or somebody else comes."))})
    known = directory(unit.session)
    person_id, firm = row.person_id, known.firm(command.organisation_name)
    firm_id = row.organisation_id if command.organisation_name == row.organisation_name else firm and firm.id
    if person_id is None or (is_renamed and command.renaming is Renaming.REPLACED):
        email = email if person_id is None or email != row.email else ""
        line = ListLine(id="", name=command.name, organisation=command.organisation_name, email=email)
        (found,) = recognise([line], known)
        who = found.choices[0] if found.is_sure and found.choices[0].sort is Sort.KNOWN else None
        person_id, firm_id = (who.person_id, who.organisation_id) if who else (None, firm_id)
        email = email or next(iter(who.emails if who else ()), "")
        organisation_name = (who and who.organisation_name) or command.organisation_name
    else:
        organisation_name = command.organisation_name
        if is_renamed:
            _rename(unit, row, command.name)
    after = Registration(id=row.id, person_id=person_id, name=command.name, organisation_name=organisation_name)
    event = unit.get(Event, row.event_id)
    if twin(unit, event, after) is not None:
        said = N_("{name} is already on the list of “{title}”.")
        raise Invalid({"name": AlreadyRegistered(said, name=as_name(command.name), title=event.title)})
    row.person_id, row.organisation_id, row.organisation_name = person_id, firm_id, organisation_name
    return email


def _rename(unit: WriteUnit, row: Registration, name: str) -> None:
    person, parts = unit.get(Party, row.person_id or 0), split_full_name(as_name(name))
    before, person.first_name, person.last_name = person.name, parts.first_name, parts.last_name
    call(person)
    renamed(unit, person, before)
