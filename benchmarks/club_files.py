"""Invent the people of a club, and write the lists, orders and bank statements that its secretary would import."""

from __future__ import annotations

import csv
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from random import Random

from PIL import Image

from secretariat.core.text_normalization import normalize
from secretariat.demo.sample_names import COMMUNES, FIRST_NAMES, STREETS

PRICES = {"Adulte": 150, "Jeune": 120}
CLASS_NAME = "Danse"
CLASS_PRICE = 90
_NAME_STARTS = ("Aub", "Barr", "Berth", "Bouch", "Chauv", "Delm", "Ferr", "Gaill", "Joub", "Lamb", "Mor", "Pasq", "Riv")
_NAME_MIDDLES = ("", "al", "an", "ar", "el", "er", "ill", "in", "ol", "onn", "ur")
_NAME_ENDS = ("ard", "eau", "et", "ier", "in", "on", "ot", "aud", "ert", "ault", "oux", "y", "is", "ac")
_SUPPLIERS = ("PRLV SEPA ELECTRICITE", "CB PAPETERIE DU CENTRE", "PRLV SEPA ASSURANCE", "VIR SALAIRE ANIMATEUR")
_PAYMENT_WEIGHTS = {"cheque": 30, "transfer": 30, "online": 25, "late": 15}


@dataclass(frozen=True, kw_only=True)
class Person:
    """A member of the invented club. ``payment`` is how she pays the last season."""

    last_name: str
    first_name: str
    born_on: date
    address: tuple[str, str, str]
    email: str
    parent_first_name: str
    payment: str

    @property
    def rate(self) -> str:
        return "Jeune" if self.parent_first_name else "Adulte"

    @property
    def identity(self) -> list[str]:
        return [self.last_name.upper(), self.first_name, f"{self.born_on:%d/%m/%Y}"]


def invent_people(count: int, random: Random) -> list[Person]:
    """Return people who live alone or, for most of them, in families of two to four. No two have the same name."""
    all_first_names = sorted({name for _civility, name in FIRST_NAMES})
    people: dict[tuple[str, str], Person] = {}
    while len(people) < count:
        last_name = "".join(map(random.choice, (_NAME_STARTS, _NAME_MIDDLES, _NAME_ENDS)))
        first_names = random.sample(all_first_names, random.choice((1, 1, 1, 1, 1, 2, 2, 3, 4)))
        if any((last_name, first_name) in people for first_name in first_names):
            continue

        postcode, city, _weight = random.choice(COMMUNES)
        address = (f"{len(people) + 1} {random.choice(STREETS)}", postcode, city)
        email = f"{last_name.lower()}{len(people)}@example.org" if random.random() < 0.9 else ""
        for rank, first_name in enumerate(first_names):
            birth_year = random.randint(2012, 2018) if rank else random.randint(1950, 1990)
            people[last_name, first_name] = Person(
                last_name=last_name,
                first_name=first_name,
                born_on=date(birth_year, random.randint(1, 12), rank + 3),
                address=address,
                email=email,
                parent_first_name=first_names[0] if rank else "",
                payment=random.choices(list(_PAYMENT_WEIGHTS), list(_PAYMENT_WEIGHTS.values()))[0],
            )
    return list(people.values())[:count]


def write_member_list(file: Path, people: Iterable[Person], year: int, random: Random, *, is_past: bool) -> None:
    """Write a season's list. Everybody has paid a past season; otherwise only those who pay by cheque."""
    rows = []
    for person in people:
        payment: list[object] = ["", "", ""]
        if is_past or person.payment == "cheque":
            method = "Chèque" if person.payment == "cheque" else "Virement"
            payment = [PRICES[person.rate], method, _pick_day(year, 9, random)]
        parent = f"{person.parent_first_name} {person.last_name}" if person.parent_first_name else ""
        rows.append([*person.identity, person.rate, *person.address, person.email, parent, *payment])
    header = "NOM;Prénom;Né(e) le;Formule;Adresse;CP;Ville;Mail;Parent;Payé;Mode de paiement;Date de paiement"
    _write_csv(file, header, rows)


def write_orders(file: Path, people: Iterable[Person], year: int, random: Random) -> None:
    """Write the HelloAsso export of those who pay online."""
    rows = []
    for rank, person in enumerate(person for person in people if person.payment == "online"):
        order = [year * 100_000 + rank, _pick_day(year, 9, random), "Validé"]
        payer = [person.last_name, person.parent_first_name or person.first_name, person.email, "Carte bancaire"]
        rows.append([*order, person.last_name, person.first_name, *payer, person.rate, f"{PRICES[person.rate]},00"])
    header = (
        "Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;Nom payeur;"
        "Prénom payeur;Email payeur;Moyen de paiement;Tarif;Montant tarif"
    )
    _write_csv(file, header, rows)


def write_statement(file: Path, people: Sequence[Person], year: int, dues_list: str, random: Random) -> None:
    """Write October's statement: the transfers, half of which quote their due, and one expense for four members."""
    references = {name.strip(): text for text, name in re.findall(r"^(COT-[\d-]+) +([^€]+)", dues_list, re.MULTILINE)}
    rows = []
    for rank, person in enumerate(person for person in people if person.payment == "transfer"):
        reference = "" if rank % 2 else references.get(f"{person.first_name} {person.last_name.upper()}", "")
        label = f"VIR SEPA {normalize(person.last_name)} {normalize(person.first_name)} COTISATION {reference}".upper()
        rows.append([_pick_day(year, 10, random), label, "", f"{PRICES[person.rate]},00"])
    for rank in range(len(people) // 4):
        amount = f"{random.randint(8, 300)},{random.randrange(100):02d}"
        rows.append([_pick_day(year, 10, random), f"{random.choice(_SUPPLIERS)} {rank}", amount, ""])
    _write_csv(file, "Date;Libellé;Débit;Crédit", sorted(rows))


def write_pupils(file: Path, people: Iterable[Person], paid_on: date | None) -> None:
    """Write the list of one class. With ``paid_on``, it says that all but the late payers have paid for everything."""
    rows = []
    for person in people:
        payment: list[object] = []
        if paid_on and person.payment != "late":
            payment = [PRICES[person.rate] + CLASS_PRICE, "Virement", f"{paid_on:%d/%m/%Y}"]
        rows.append([*person.identity, person.rate, CLASS_NAME, *payment])
    header = "NOM;Prénom;Né(e) le;Formule;Activités"
    _write_csv(file, f"{header};Payé;Mode de paiement;Date de paiement" if paid_on else header, rows)


def write_new_details(file: Path, people: Iterable[Person]) -> None:
    """Write a list in which everybody has moved, has another phone and e-mail address, and a licence."""
    rows = []
    for rank, person in enumerate(people):
        street, postcode, city = person.address
        email = person.email.replace(".org", ".net")
        rows.append([*person.identity, f"1{street}", postcode, city, email, f"0611{rank:06}", f"L{rank}"])
    _write_csv(file, "NOM;Prénom;Né(e) le;Adresse;CP;Ville;Mail;Portable;Licence", rows)


def write_photos(folder: Path, people: Iterable[Person]) -> None:
    """Write a small picture named after each person."""
    folder.mkdir()
    for rank, person in enumerate(people):
        picture = Image.new("RGB", (300, 400), (rank % 16 * 16, rank // 16 % 16 * 16, rank // 256 % 16 * 16))
        picture.save(folder / f"{person.first_name} {person.last_name}.jpg")


def write_departures(file: Path, people: Iterable[Person], left_on: date) -> None:
    rows = ([*person.identity, "Démissionnaire", f"{left_on:%d/%m/%Y}"] for person in people)
    _write_csv(file, "NOM;Prénom;Né(e) le;Statut;Date de départ", rows)


def _pick_day(year: int, month: int, random: Random) -> str:
    return f"{date(year, month, 2) + timedelta(random.randrange(28)):%d/%m/%Y}"


def _write_csv(file: Path, header: str, rows: Iterable[Sequence[object]]) -> None:
    with file.open("w", encoding="utf-8-sig", newline="") as stream:
        csv.writer(stream, delimiter=";").writerows([header.split(";"), *rows])
