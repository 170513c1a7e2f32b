"""Test that lists of members and of payments, however titled and ordered, give the same accounts as the forms."""

import shutil
from datetime import date, timedelta
from decimal import Decimal
from random import Random
from typing import NamedTuple

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.list_kinds import ListKind
from tests.helpers import member_imports
from tests.helpers.families import add_person
from tests.helpers.services.online_club import Club
from tests.helpers.setup_cache import skip_file_checks
from tests.helpers.stress_rounds import rounds

pytestmark = pytest.mark.release

NAMES = ("Marc Leroy", "Karim Said", "Rose Noel", "Odile Garnier", "Theo Quentin", "Sonia Vidal")
RATES = {"Adulte": 120, "Enfant": 80}
ACTIVITIES = {"": 0, "Judo": 150, "Danse": 95}
FIRST_DAY = date(2026, 9, 1)
METHODS = {PaymentMethod.CASH: ("Espèces", "esp"), PaymentMethod.TRANSFER: ("Virement", "VIR")}
TITLES = {
    ColumnRole.AMOUNT_DUE: ("Montant dû", "À payer", "Cotisation", "Total", "Somme demandée", "Prix"),
    ColumnRole.PAYMENT: ("Montant payé", "Payé", "Réglé", "Montant", "Versé", "Reçu", "Encaissé", "Somme"),
    ColumnRole.PAYMENT_DATE: ("Date de paiement", "Payé le", "Date du règlement", "Date paiement"),
    ColumnRole.PAYMENT_METHOD: ("Mode de paiement", "Mode", "Moyen de paiement", "Mode de règlement"),
}
AMOUNT_FORMATS = ("{}", "{},00", "{} €", "{}.00")


class Paid(NamedTuple):
    day: date
    amount: int
    method: PaymentMethod


class Member(NamedTuple):
    name: str
    rate: str
    activity: str
    payments: list[Paid]

    @property
    def price(self):
        return RATES[self.rate] + ACTIVITIES[self.activity]


def draw_members(random, most_payments):
    members = []
    for rank, name in enumerate(NAMES):
        member = Member(name, random.choice(list(RATES)), random.choice(list(ACTIVITIES)), [])
        first = random.choice((member.price, member.price, 50))
        amounts = [first, member.price - first][: 1 if rank < 2 else random.randint(0, most_payments)]
        for number, amount in enumerate(filter(None, amounts)):
            day = FIRST_DAY + timedelta(days=random.randrange(30) + 40 * number)
            member.payments.append(Paid(day, amount, random.choice(list(METHODS))))
        members.append(member)
    return members


def create_club(app):
    club = Club(app)
    prices = [PricedActivity(name=name, amount=Decimal(price)) for name, price in ACTIVITIES.items() if name]
    app.dues.save_activities(prices)
    return club


@pytest.fixture
def typing_club(empty_file, tmp_path):
    with skip_file_checks():
        store = Store.open(shutil.copy(empty_file, tmp_path / "typed.secretariat"), actor="Camille", workstation="1")
    store.stop_background_checkpoints()
    app = Application(store)
    yield create_club(app)
    with skip_file_checks():
        app.close_without_backup()


def type_in_forms(app, members):
    rate_ids = {rate.name: rate.category_id for rate in app.dues.rates()}
    activity_ids = {activity.name: (activity.activity_id,) for activity in app.dues.activities()}
    for member in members:
        party_id = add_person(
            app,
            member.name,
            joined_on=FIRST_DAY,
            category_id=rate_ids[member.rate],
            activity_ids=activity_ids.get(member.activity, ()),
        )
        for day, amount, method in member.payments:
            app.dues.record_payment(
                RecordPayment(party_id=party_id, paid_on=day, amount=Decimal(amount), method=method, is_another=True)
            )


def describe_person(member):
    first_name, last_name = member.name.split()
    return {"Nom": last_name, "Prénom": first_name}


def describe_payment(random, paid):
    return {
        ColumnRole.PAYMENT: random.choice(AMOUNT_FORMATS).format(paid.amount),
        ColumnRole.PAYMENT_DATE: f"{paid.day:%d/%m/%Y}",
        ColumnRole.PAYMENT_METHOD: random.choice(METHODS[paid.method]),
    }


def draw_lists(random, members, *, has_payment_list):
    """Return the kind and the rows of each list; a row has its cells by title or by role."""
    gives_price = random.random() < 0.5
    enrolments = []
    payments = []
    for member in members:
        row = describe_person(member) | {"Tarif": member.rate, "Activités": member.activity}
        if gives_price:
            row[ColumnRole.AMOUNT_DUE] = str(member.price)
        for paid in member.payments:
            if has_payment_list:
                payments.append(describe_person(member) | describe_payment(random, paid))
            else:
                row |= describe_payment(random, paid)
        enrolments.append(row)

    lists = [(ListKind.ENROLMENTS, enrolments), (ListKind.PAYMENTS, payments)]
    return [(kind, rows) for kind, rows in lists if rows]


def write_list(random, path, rows):
    """Write rows in any order, under any titles, and return the true role of each title that has one."""
    keys = list(dict.fromkeys(key for row in rows for key in row))
    random.shuffle(keys)
    random.shuffle(rows)
    titles = [random.choice(TITLES[key]) if key in TITLES else key for key in keys]
    lines = [titles, *([row.get(key, "") for key in keys] for row in rows)]
    path.write_text("\n".join(";".join(cells) for cells in lines), encoding="utf-8")
    return {title: str(key) for title, key in zip(titles, keys, strict=True) if key in TITLES}


def import_truthfully(app, path, kind, roles):
    """Import a list, answering only what is asked."""
    options = {"mapping_overrides": {}}
    while has_questions(preview := member_imports.import_file(app, path, dry_run=True, **options)):
        asked = {column.header: roles[column.header] for column in preview.figure_columns if column.is_open}
        assert asked.keys() - options["mapping_overrides"].keys() or "kind" not in options, "a question came back"
        options["mapping_overrides"] |= asked
        if preview.is_kind_open:
            options["kind"] = kind
    member_imports.import_file(app, path, **options)


def has_questions(report):
    assert [*report.value_questions, *report.season.lowered_dues, *report.form_questions] == []
    return report.is_kind_open or any(column.is_open for column in report.figure_columns)


def read_accounts(club):
    payments = sorted((row.name, row.paid_on, row.amount, row.method) for row in club.app.dues.payments())
    return club.dues(), payments, club.figures()


@pytest.mark.parametrize("seed", range(rounds(12, 200)))
def test_lists_answered_truthfully_give_the_accounts_of_the_forms(app, typing_club, tmp_path, seed):
    random = Random(seed)
    has_payment_list = bool(seed % 2)
    members = draw_members(random, most_payments=2 if has_payment_list else 1)
    type_in_forms(typing_club.app, members)
    club = create_club(app)

    paths = []
    for kind, rows in draw_lists(random, members, has_payment_list=has_payment_list):
        paths.append(tmp_path / f"{len(paths)}.csv")
        roles = write_list(random, paths[-1], rows)
        print(paths[-1].read_text(encoding="utf-8"))
        import_truthfully(app, paths[-1], kind, roles)
    assert read_accounts(club) == read_accounts(typing_club)

    for path in paths:
        assert not has_questions(member_imports.import_file(app, path))
    assert read_accounts(club) == read_accounts(typing_club)
