"""Build the three files of a HelloAsso club: the list of members, the list of payments and the bank's payout."""

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from secretariat.application import Application
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from secretariat.importing.payment_questions import PaymentAnswers
from tests.helpers import member_imports
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines

Amount = Decimal | int | str
CARD = "Carte bancaire"


class OrderedMember(NamedTuple):
    """Describe one membership. ``name`` is « Prénom Nom »; ``price`` is the rate's, before options and ``promo``."""

    name: str
    rate: str
    price: Amount
    options: Mapping[str, Amount] = {}
    promo: Amount = 0
    status: str = ""

    @property
    def total(self) -> Decimal:
        return sum(map(Decimal, self.options.values()), Decimal(self.price) - Decimal(self.promo))


class SampleOrder(NamedTuple):
    """Describe an order. ``instalments`` are the (date, amount) paid so far, without the gift; by default one."""

    reference: int
    day: date
    payer: str
    members: Sequence[OrderedMember]
    gift: Amount = 0
    instalments: Sequence[tuple[date, Amount]] = ()
    method: str = CARD
    status: str = ""
    refunded_on: date | None = None  # no list shows it


def _format(amount: Amount) -> str:
    return f"{Decimal(amount):.2f}".replace(".", ",") if amount else ""


def _format_payer(order: SampleOrder) -> str:
    first, last = order.payer.split(" ", 1)
    return f"{last};{first};payeur{sum(order.payer.encode())}@example.org"


def _list_option_names(orders: Sequence[SampleOrder]) -> list[str]:
    """List the options that somebody took, each once, in the order in which they appear."""
    names = []
    for order in orders:
        for member in order.members:
            names += [name for name in member.options if name not in names]
    return names


def build_members_list(*orders: SampleOrder, with_gifts: bool = True) -> bytes:
    """Build the list of members, with two columns for each option that somebody took."""
    options = _list_option_names(orders)
    header = (
        "Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;Nom payeur;"
        "Prénom payeur;Email payeur;Moyen de paiement;Tarif;Montant tarif;Code Promo;Montant code promo"
    )
    header += "".join(f";{name};Montant {name}" for name in options)
    if with_gifts:
        header += ";Don supplémentaire"

    lines = [header]
    for order in orders:
        for member in order.members:
            first, last = member.name.split(" ", 1)
            cells = [str(order.reference), f"{order.day:%d/%m/%Y} 10:00", member.status or order.status or "Validé"]
            cells += [last, first, _format_payer(order), order.method, member.rate, _format(member.price) or "0,00"]
            cells += ["FRATRIE" if member.promo else "", _format(member.promo)]
            for name in options:
                cells += ["Oui" if name in member.options else "Non", _format(member.options.get(name, 0))]
            if with_gifts:
                cells.append(_format(order.gift))
            lines.append(";".join(cells))
    return "\n".join((*lines, "")).encode()


def build_payments_list(*orders: SampleOrder) -> bytes:
    """Build the list of payments, in which a gift comes with the first instalment."""
    header = (
        "Référence commande;Référence paiement;Montant total;Date du paiement;Statut du paiement;Nom payeur;"
        "Prénom payeur;Email payeur;Campagne;Type de campagne;Montant du tarif;Don supplémentaire;Moyen de paiement"
    )

    lines = [header]
    for order in orders:
        status = "Payé" if order.method == CARD else "Hors Ligne"
        instalments = order.instalments or [(order.day, sum(member.total for member in order.members))]
        for day, amount in instalments:
            gift = Decimal(order.gift if day == order.day else 0)
            lines.append(
                f"{order.reference};{order.reference}{day:%m%d};{_format(Decimal(amount) + gift)};"
                f"{day:%d/%m/%Y} 10:00:00;{order.status or status};{_format_payer(order)};Inscriptions;Adhésion;"
                f"{_format(amount)};{_format(gift)};{order.method}"
            )
    return "\n".join((*lines, "")).encode()


def answer_truthfully(orders: Sequence[SampleOrder], exported_on: date) -> PaymentAnswers:
    """Return what the treasurer knows of some orders, and their lists do not say."""
    refunded = [order for order in orders if order.refunded_on or order.status == "Remboursé"]
    return PaymentAnswers(
        refund_dates={str(order.reference): order.refunded_on or exported_on for order in refunded},
        has_instalments=any(order.instalments for order in orders),
        exported_on=exported_on,
    )


def import_members_list(app: Application, content: bytes, **answers: Any) -> ImportReport:
    """Import a list of members with its payments; ``answers`` are those of ``ImportAnswers``, such as ``year``."""
    source = app.imports.read_source(content)
    return member_imports.run(
        app, ImportMembers(source=source, mapping=source.mapping, answers=ImportAnswers(**answers))
    )


def import_payout(app: Application, day: date, amount: Amount) -> None:
    """Import a bank statement with one payout, and accept what is proposed for it."""
    for row in import_bank_lines(app, f"{day:%d/%m/%Y};VIR SEPA HELLOASSO VERSEMENT;;{_format(amount)}"):
        if "HELLOASSO" in row.line.text:
            accept_first_proposals(app, row)
