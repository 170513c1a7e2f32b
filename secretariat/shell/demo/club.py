"""Build the demonstration of a walking club: about 60 people, with families and a September season."""

from __future__ import annotations

import calendar
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from functools import partial
from itertools import cycle, islice
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import normalize
from secretariat.demo import sample_names
from secretariat.demo.backdating import backdated
from secretariat.demo.portraits import draw_portrait
from secretariat.demo.schedule import compute_next_assembly_date
from secretariat.features.annual_report.demo import DemoChapter, write_demo_report
from secretariat.features.annual_report.rules import PRESIDENT_CHAPTER
from secretariat.features.association.commands import CreateAssociation, SetStatute
from secretariat.features.association.rows import CardDesign
from secretariat.features.association.rules import MeetingKind, MembershipPeriod, MembershipYearKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.service import ClassService
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.commands import SaveBoard
from secretariat.features.committees.rules import MandateFunction, list_held_offices
from secretariat.features.dues.commands import CallDues, RecordPayment, SaveEnrolment, SaveScale, StartSeason
from secretariat.features.dues.demo import leave_to_renew
from secretariat.features.dues.rules.classes import Slot
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.events.commands.events import BulkEvent, BulkRegistration, EventFields, RegisterParticipant
from secretariat.features.events.rules.events import EventKind, RegistrationState
from secretariat.features.ledger.demo import clear_demo_transactions, create_demo_book
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.demo.held_meeting import HeldMeeting
from secretariat.features.meetings.demo.statutes import iter_customary_statutes
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.commands import (
    AddConsent,
    BulkChange,
    ChangeCardStyle,
    ChangeState,
    EditMember,
    NewGuardian,
    NewMemberData,
    SaveCategory,
    SaveCustomField,
)
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import ExtraKind, PaperAudience, PaperValidity
from secretariat.features.members.rules.members import PartyKind, Purpose, State
from secretariat.features.tasks.commands import SaveTask
from secretariat.importing.payment_questions import PaymentAnswers

if TYPE_CHECKING:
    from secretariat.application import Application


class _Person(NamedTuple):
    civility: str
    first_name: str
    last_name: str


class _Officer(NamedTuple):
    function: MandateFunction
    person: _Person


class _Relative(NamedTuple):
    civility: str
    first_name: str
    age: int


class _Family(NamedTuple):
    last_name: str
    relatives: tuple[_Relative, ...]  # adults first


class _Activity(NamedTuple):
    name: str
    price: int
    takers: slice  # of the list of members
    slots: tuple[Slot, ...]
    teacher: str
    capacity: int


class _Mailing(NamedTuple):
    days_ago: int
    subject: str
    text: str
    class_name: str = ""  # without one, it goes to all members


class _BureauMeeting(NamedTuple):
    weeks_ago: int
    notes: str
    has_excused_officer: bool = False
    is_draft: bool = False


_ADULT_AGE = 18
_ADULT = "Adulte"
_YOUTH = "Jeune"
_FAMILY = "Famille"
_PRICES_BY_RATE = {_ADULT: 35, _YOUTH: 15, _FAMILY: 60}
_ACTIVITIES = (
    _Activity(
        "Marche nordique",
        price=20,
        takers=slice(0, None, 6),
        slots=(
            Slot(weekday=calendar.TUESDAY, starts=time(18), ends=time(19, 30), place="Chemin de halage"),
            Slot(weekday=calendar.SATURDAY, starts=time(9, 30), ends=time(11), place="Place de l’Église"),
        ),
        teacher="Sylvie Renaud",
        capacity=15,
    ),
    _Activity(
        "Orientation",
        price=10,
        takers=slice(7, None, 9),
        slots=(Slot(weekday=calendar.WEDNESDAY, starts=time(14), ends=time(16), place="Forêt de Chizé"),),
        teacher="Yann Moreau",
        capacity=12,
    ),
)
_MAILINGS = (
    _Mailing(
        days_ago=34,
        subject="Le programme des sorties",
        text="Le programme des prochaines sorties est affiché à la salle des fêtes. Nous partons à 9 h de la place de "
        "l’Église, un dimanche sur trois.",
    ),
    _Mailing(
        days_ago=16,
        subject="Marche nordique\u00a0: prêt de bâtons",
        text="Le club a acheté six paires de bâtons. Demandez-les à Sylvie au début de la séance.",
        class_name="Marche nordique",
    ),
    _Mailing(
        days_ago=6,
        subject="Orientation\u00a0: pensez à votre boussole",
        text="Mercredi, nous partons en petits groupes. Apportez une boussole et de bonnes chaussures.",
        class_name="Orientation",
    ),
)
_DISCOUNT = Discount(percent=50, reason="Animation des sorties")
_ORDER_HEADER = (
    "Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;"
    "Nom payeur;Prénom payeur;Email payeur;Moyen de paiement;Tarif;Montant tarif"
)
_FIRST_ORDER_NUMBER = 70_412_301
_LEVELS = ("Balade", "Randonnée", "Marche sportive")
_PARENTAL_PERMISSION = "Autorisation parentale"
_MISSING_PERMISSION_COUNT = 2
_TOWNS = (("79510", "Coulon"), ("79510", "Coulon"), ("79460", "Magné"), ("79000", "Niort"))
_HALL_STREET = "2, place de la Coutume"
_HALL_POSTCODE = "79510"
_HALL_CITY = "Coulon"
_WALKS = ("Les conches du marais", "Le chemin de halage", "La forêt de Chizé", "Le tour de Magné", "Les bords de Sèvre")
_PRESIDENT = _Person("Mme", "Hélène", "Barreau")
_OFFICERS = (
    _Officer(MandateFunction.PRESIDENT, _PRESIDENT),
    _Officer(MandateFunction.TREASURER, _Person("M.", "Marc", "Texier")),
    _Officer(MandateFunction.SECRETARY, _Person("Mme", "Camille", "Morel")),
)
_FAMILIES = (
    _Family(
        "Aubert",
        relatives=(
            _Relative("Mme", "Claire", age=42),
            _Relative("M.", "Thomas", age=44),
            _Relative("Mme", "Zoé", age=12),
            _Relative("M.", "Hugo", age=9),
        ),
    ),
    _Family(
        "Khelifi",
        relatives=(
            _Relative("Mme", "Nadia", age=47),
            _Relative("M.", "Karim", age=49),
            _Relative("Mme", "Inès", age=17),
        ),
    ),
    _Family("Perrot", relatives=(_Relative("Mme", "Élodie", age=38), _Relative("M.", "Mathis", age=11))),
    _Family("Chauvet", relatives=(_Relative("Mme", "Monique", age=68), _Relative("M.", "Gérard", age=71))),
    _Family("Drouet", relatives=(_Relative("Mme", "Annie", age=64), _Relative("M.", "Michel", age=66))),
    _Family("Le Goff", relatives=(_Relative("Mme", "Maud", age=55), _Relative("M.", "Loïc", age=57))),
    _Family("Ferrand", relatives=(_Relative("Mme", "Odile", age=73), _Relative("M.", "Bernard", age=74))),
    _Family(
        "Picard",
        relatives=(
            _Relative("Mme", "Sophie", age=45),
            _Relative("M.", "Julien", age=46),
            _Relative("Mme", "Léa", age=14),
        ),
    ),
)
_BUREAU_MEETINGS = (
    _BureauMeeting(
        weeks_ago=9,
        notes="## 1. Programme des sorties\n\nLes animateurs proposent une sortie toutes les trois semaines.\n\n"
        "**✓ Décision\u00a0:** avancer le départ à 9 h toute l’année.\n\n"
        "## 2. Trousses de secours\n\nLes deux trousses sont incomplètes.\n\n"
        "**→ À faire\u00a0:** Marc complète les trousses de secours, avant le {due}.",
    ),
    _BureauMeeting(
        weeks_ago=5,
        notes="## 1. Balisage\n\nDeux panneaux manquent sur le chemin de halage.\n\n"
        "**→ À faire\u00a0:** Hélène écrit à la mairie, avant le {due}.\n\n"
        "## 2. Formation des animateurs\n\n**✓ Décision\u00a0:** payer le stage de deux animateurs, 180 €.",
        has_excused_officer=True,
    ),
    _BureauMeeting(
        weeks_ago=1,
        notes="## 1. Cotisations\n\nQuelques adhérents n’ont pas encore réglé leur cotisation.\n\n"
        "## 2. Repas de fin de saison\n\nDeux formules sont possibles\u00a0:\n\n- un pique-nique\n- un traiteur\n\n"
        "**→ À faire\u00a0:** Camille demande un devis au traiteur, avant le {due}.",
        is_draft=True,
    ),
)
_LONE_CHILD = _Person("M.", "Samuel", "Vasseur")  # his guardian is no member
_LONE_CHILD_AGE = 15
_SINGLE_COUNT = 38
_NEWCOMER_COUNT = 6
_LEAVER_COUNT = 2
_NEXT_OUTING_REGISTRATION_COUNT = 12
_PRESIDENT_WORD = (
    "Chères marcheuses, chers marcheurs,\n\n"
    "Sous le soleil ou sous la pluie, nous nous sommes retrouvés un dimanche sur trois place de l’Église. Ce qui me "
    "réjouit le plus, c’est de voir les enfants marcher à côté de leurs grands-parents.\n\n"
    "Merci à celles et ceux qui reconnaissent les parcours, et à la commune de Coulon qui nous prête la salle des "
    "fêtes.\n\nHélène Barreau"
)
_REPORT_CHAPTERS = (
    DemoChapter(
        title="Marcher à son rythme",
        after=PRESIDENT_CHAPTER,
        text="Chaque sortie propose trois allures\u00a0: balade, randonnée et marche sportive. Les groupes partent ensemble "
        "et se retrouvent à l’arrivée. Les familles et les personnes qui reprennent une activité nous rejoignent ainsi "
        "plus facilement.",
        picture="Les peupliers du marais",
    ),
    DemoChapter(
        title="Nos projets",
        after="bodies",
        text="- Former deux accompagnateurs aux premiers secours.\n- Organiser un week-end de marche sur l’île de Ré.",
    ),
)


def build_club_demo(app: Application, random: Random, progress: Progress) -> None:
    """Fill an empty database with the club, its last two seasons and its coming general assembly."""
    app.association.create_association(
        CreateAssociation(
            name="Les Marcheurs du Marais",
            tagline="Club de randonnée pour tous les âges",
            member_kind=MemberKind.PERSONS,
            year_kind=MembershipYearKind.FIXED,
            year_start_month=9,
            rna="W791000001",
            email="contact@marcheurs-du-marais.example",
            phone="+33536490001",
            enrolment_url="https://marcheurs-du-marais.example/adhesion",
            iban="FR7699999000010001234567809",
            bic="AAAAFRPPXXX",
            is_demonstration=True,
            street=_HALL_STREET,
            postcode=_HALL_POSTCODE,
            city=_HALL_CITY,
        )
    )
    app.association.set_colour("#2E7D32")
    app.cards.change_style(ChangeCardStyle(design=CardDesign.BAND, line="05 36 49 00 01 · marcheurs-du-marais.example"))

    season = app.association.period()
    club = _ClubBuilder(app, random, app.today, season, app.association.period(season.starts_on - timedelta(days=1)))
    steps: tuple[Callable[[], None], ...] = (
        club.add_members,
        club.add_photos,
        club.add_parental_permissions,
        club.add_image_rights,
        club.add_last_season,
        club.start_season,
        club.add_discounts,
        club.add_payments,
        club.add_online_orders,
        partial(create_demo_book, app, is_club=True),
        partial(clear_demo_transactions, app),
        club.add_events,
        club.add_assemblies,
        club.add_bureau_meetings,
        club.add_tasks,
        club.add_report,
        club.add_mailings,
        # Everyday work comes last, because « Recent changes » shows the latest actions.
        club.register_for_next_outing,
        club.correct_address,
        club.add_todays_payment,
    )

    for done, step in enumerate(steps):
        progress.update(done, len(steps), _("Preparing the demonstration"))
        step()
    progress.update(len(steps), len(steps), _("Preparing the demonstration"))


@dataclass
class _ClubBuilder:
    app: Application
    random: Random
    today: date
    season: MembershipPeriod
    last_season: MembershipPeriod
    categories: dict[str, int] = field(default_factory=dict)
    members: dict[int, NewMemberData] = field(default_factory=dict)  # by party id, the officers first
    child_ids: list[int] = field(default_factory=list)  # the lone child last
    leaver_ids: list[int] = field(default_factory=list)
    unrenewed_ids: list[int] = field(default_factory=list)
    online_payer_ids: list[int] = field(default_factory=list)
    walk_leader_ids: list[int] = field(default_factory=list)

    def add_members(self) -> None:
        service = self.app.members
        for position, name in enumerate(_PRICES_BY_RATE):
            category = SaveCategory(name=name, position=position, is_per_household=name == _FAMILY)
            self.categories[name] = service.save_category(category)
        service.save_custom_field(SaveCustomField(name="Niveau", kind=ExtraKind.CHOICE, choices=_LEVELS))

        self._add_singles()
        self._add_households()
        self._add_lone_child()

    def _add_singles(self) -> None:
        """Add the adults who live alone, the officers first, and choose those whom later steps treat apart."""
        officers = [officer.person for officer in _OFFICERS]
        taken_names = {person.last_name for person in (*officers, _LONE_CHILD)}
        taken_names.update(family.last_name for family in _FAMILIES)
        last_names = [name for name in sample_names.LAST_NAMES if name not in taken_names][:_SINGLE_COUNT]
        others = [
            _Person(civility, first_name, last_name)
            for (civility, first_name), last_name in zip(cycle(sample_names.FIRST_NAMES), last_names)
        ]

        singles = [self._build_member(_ADULT, person, self.random.randint(28, 78)) for person in officers + others]
        for index in range(len(singles) - _NEWCOMER_COUNT, len(singles)):
            singles[index] = replace(singles[index], joined_on=self._pick_early_day(self.season))
        for index in (5, 14, 23):  # they get their letters by post
            singles[index] = replace(singles[index], email="")
        single_ids = self._save_members(singles)

        self.leaver_ids = single_ids[10 : 10 + _LEAVER_COUNT]
        self.unrenewed_ids = single_ids[19:23]
        self.online_payer_ids = single_ids[31:34]  # without an activity, since their orders have no option
        self.walk_leader_ids = single_ids[6:8]

        lines = tuple(
            BoardLine(person=party_id, seat=Seat.BUREAU, offices=list_held_offices(officer.function, ""))
            for officer, party_id in zip(_OFFICERS, single_ids, strict=False)
        )
        self.app.committees.save_board(SaveBoard(lines=lines))

    def _add_households(self) -> None:
        """Add the families. Each shares the address of its first adult, who is the guardian of its children."""
        families = [self._build_family(family) for family in _FAMILIES]
        party_ids = iter(self._save_members([member for family in families for member in family]))
        households = [list(islice(party_ids, len(family))) for family in families]
        self.app.members.accept_families(households)

        for family, household in zip(_FAMILIES, households, strict=True):
            for party_id, relative in zip(household, family.relatives, strict=True):
                if relative.age < _ADULT_AGE:
                    self.app.members.set_guardian(party_id, household[0])
                    self.child_ids.append(party_id)

    def _build_family(self, family: _Family) -> list[NewMemberData]:
        head, *others = [
            self._build_member(_FAMILY, _Person(relative.civility, relative.first_name, family.last_name), relative.age)
            for relative in family.relatives
        ]
        housemates = [
            replace(
                other, email="", street=head.street, postcode=head.postcode, city=head.city, joined_on=head.joined_on
            )
            for other in others
        ]
        return [head, *housemates]

    def _add_lone_child(self) -> None:
        child = replace(self._build_member(_YOUTH, _LONE_CHILD, _LONE_CHILD_AGE), email="")
        (child_id,) = self._save_members([child])
        guardian = NewGuardian(first_name="Céline", last_name=_LONE_CHILD.last_name, email="celine.vasseur@example.org")
        self.app.members.set_guardian(child_id, guardian)
        self.child_ids.append(child_id)

    def _list_officer_ids(self) -> list[int]:
        return list(self.members)[: len(_OFFICERS)]

    def _build_member(self, rate: str, person: _Person, age: int) -> NewMemberData:
        random = self.random
        civility, first_name, last_name = person
        postcode, city = random.choice(_TOWNS)
        mailbox = f"{_keep_letters(first_name)}.{_keep_letters(last_name)}"

        return NewMemberData(
            kind=PartyKind.PERSON,
            civility=civility,
            first_name=first_name,
            last_name=last_name,
            born_on=self.today - timedelta(days=round(365.25 * age) + random.randint(20, 340)),
            email=f"{mailbox}@example.org",
            # These numbers are reserved for fiction.
            mobile=f"+3363998{random.randint(0, 9999):04d}" if age >= _ADULT_AGE else "",
            street=f"{random.randint(1, 48)}, {random.choice(sample_names.STREETS[:-1])}",
            postcode=postcode,
            city=city,
            category_id=self.categories[rate],
            joined_on=date(self.last_season.year - random.randint(1, 4), 9, random.randint(5, 28)),
            extra={"Niveau": random.choice(_LEVELS)},
        )

    def _save_members(self, members: list[NewMemberData]) -> list[int]:
        party_ids = self.app.members.add_members_in_bulk(members)
        self.members.update(zip(party_ids, members, strict=True))
        return party_ids

    def _pick_early_day(self, season: MembershipPeriod) -> date:
        """Pick a day in a season's first weeks, when people join and pay, but not after today."""
        return min(season.starts_on + timedelta(days=self.random.randint(4, 45)), self.today)

    def add_photos(self) -> None:
        """Import the portraits as a folder, which takes one transaction for all."""
        with TemporaryDirectory(prefix="secretariat-", ignore_cleanup_errors=True) as folder:
            for member in self.members.values():
                name = _format_name(member)
                age = self.today.year - (member.born_on or self.today).year
                portrait = draw_portrait(name, age, has_long_hair=member.civility == "Mme")
                portrait.save(Path(folder, f"{normalize(name)}.jpg"), quality=95)
            self.app.photos.import_folder(Path(folder))

    def add_parental_permissions(self) -> None:
        """Require a paper from the children each season, which a few have not handed in."""
        service = self.app.members
        service.save_custom_field(
            SaveCustomField(
                name=_PARENTAL_PERMISSION,
                kind=ExtraKind.DATE,
                position=1,  # the list of members shows only the first field
                validity=PaperValidity.SEASON,
                audience=PaperAudience.MINORS,
            )
        )
        service.bulk_change(
            BulkChange(
                party_ids=tuple(self.child_ids[:-_MISSING_PERMISSION_COUNT]),
                custom_field=_PARENTAL_PERMISSION,
                custom_value=self.season.starts_on.isoformat(),
            )
        )

    def add_image_rights(self) -> None:
        """Record the parents' answers about photographs. Only the lone child's mother refuses."""
        for party_id in self.child_ids:
            consent = AddConsent(
                party_id=party_id,
                purpose=Purpose.IMAGE,
                given_on=self.season.starts_on,
                is_refused=party_id == self.child_ids[-1],
            )
            self.app.members.add_consent(consent)

    def add_last_season(self) -> None:
        """Record last season as fully paid; two members left at its end."""
        dues = self.app.dues
        last = self.last_season
        lines = tuple(
            ScaleLineRow(category_id=self.categories[name], amount=Decimal(price))
            for name, price in _PRICES_BY_RATE.items()
        )
        scale = SaveScale(name=f"Tarifs {last.label}", effective_on=last.starts_on, lines=lines)
        with self._at_season_start():
            scale_id = dues.save_scale(scale)

        dues.call_dues(
            CallDues(
                year=last.year,
                label=last.label,
                starts_on=last.starts_on,
                ends_on=last.ends_on,
                called_on=last.starts_on,
                due_on=last.starts_on + timedelta(days=60),
                scale_id=scale_id,
            )
        )
        dues.record_payments(self._build_payments(last, unpaid_share=0))

        for party_id in self.leaver_ids:
            self.app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=last.ends_on))

    def start_season(self) -> None:
        """Confirm the rates of the running season, so that « Nouvelle saison… » prepares the next one."""
        dues = self.app.dues
        year = self.season.year
        with self._at_season_start():
            dues.start_season(StartSeason(year=year, rates=dues.season_draft(year).rates))
            self._add_activities()

    def _at_season_start(self) -> AbstractContextManager[None]:
        """Go back to the season's first day: prices that were set today would make nobody late for thirty days."""
        return backdated(self.app.store, datetime.combine(self.season.starts_on, time(), self.app.zone))

    def _add_activities(self) -> None:
        dues = self.app.dues
        dues.save_activities(
            [PricedActivity(name=activity.name, amount=Decimal(activity.price)) for activity in _ACTIVITIES]
        )
        ids = {row.name: row.activity_id for row in dues.activities() if row.activity_id}
        for activity in _ACTIVITIES:
            party_ids = tuple(self.members)[activity.takers]
            self.app.members.bulk_change(BulkChange(party_ids=party_ids, add_activity_ids=(ids[activity.name],)))
            schedule = SaveSchedule(
                activity_id=ids[activity.name],
                year=self.season.year,
                slots=activity.slots,
                teacher=activity.teacher,
                capacity=activity.capacity,
            )
            self.app.service(ClassService).save_schedule(schedule)

    def add_discounts(self) -> None:
        party_ids = tuple(self.walk_leader_ids)
        edit = EnrolmentEdit(discount=_DISCOUNT)
        command = SaveEnrolment(party_ids=party_ids, year=self.season.year, edit=edit, is_choice_only=True)
        self.app.dues.save_enrolment(command)

    def add_payments(self) -> None:
        """Record this season's payments. About one member in seven still owes, and a few have not renewed."""
        payments = self._build_payments(self.season, unpaid_share=0.15)
        skipped_ids = {*self.unrenewed_ids, *self.online_payer_ids}
        self.app.dues.record_payments([payment for payment in payments if payment.party_id not in skipped_ids])
        leave_to_renew(self.app, self.unrenewed_ids, self.season.year)

    def add_online_orders(self) -> None:
        """Import a HelloAsso list with the orders of last week, whose money has not been paid out yet."""
        lines = [_ORDER_HEADER]
        price = _PRICES_BY_RATE[_ADULT]
        for rank, party_id in enumerate(self.online_payer_ids):
            member = self.members[party_id]
            day = max(self.today - timedelta(days=7 - rank), self.season.starts_on)
            order = f"{_FIRST_ORDER_NUMBER + rank};{day:%d/%m/%Y};Validé"
            name = f"{member.last_name};{member.first_name}"
            lines.append(f"{order};{name};{name};{member.email};Carte bancaire;{_ADULT};{price},00")

        source = replace(self.app.imports.read_source("\n".join(lines).encode()), file_name="HelloAsso.csv")
        answers = ImportAnswers(payments=PaymentAnswers(has_instalments=False))
        self.app.imports.run(ImportMembers(source=source, mapping=source.mapping, answers=answers))

    def _build_payments(self, season: MembershipPeriod, unpaid_share: float) -> list[RecordPayment]:
        officer_ids = self._list_officer_ids()
        payments = []
        for due in self.app.dues.campaign_detail(season.year).rows:
            if due.balance <= 0 or (due.party_id not in officer_ids and self.random.random() < unpaid_share):
                continue

            method = self.random.choice((PaymentMethod.CHEQUE, PaymentMethod.TRANSFER, PaymentMethod.CASH))
            payments.append(
                RecordPayment(
                    party_id=due.party_id,
                    paid_on=max(self._pick_early_day(season), self.members[due.party_id].joined_on or date.min),
                    amount=due.balance,
                    method=method,
                    allocation={due.id: due.balance},
                )
            )

        return sorted(payments, key=lambda payment: payment.paid_on)

    def add_events(self) -> None:
        """Plan a walk every third Sunday and a meal in June, and tick who came to those that are past."""
        events = []
        walks = cycle(_WALKS)
        for season in (self.last_season, self.season):
            first_walk_on = season.starts_on + timedelta(weeks=1, days=calendar.SUNDAY - season.starts_on.weekday())
            for weeks in range(0, 40, 3):
                walk_on = first_walk_on + timedelta(weeks=weeks)
                events.append(_build_event(next(walks), EventKind.OUTING, walk_on, hour=9))
            meal_on = first_walk_on + timedelta(weeks=41, days=-1)  # a Saturday
            events.append(_build_event("Repas de fin de saison", EventKind.PARTY, meal_on, hour=19))

        # In summer, the season's programme is over.
        if max(event.details.starts_on for event in events if event.details.kind is EventKind.OUTING) <= self.today:
            sunday = self.today + timedelta(weeks=1, days=calendar.SUNDAY - self.today.weekday())
            events.append(_build_event("Balade d’été", EventKind.OUTING, sunday, hour=9))

        self.app.events.add_events_in_bulk(
            [replace(event, registrations=self._pick_attendees(event.details.starts_on)) for event in events]
        )

    def _pick_attendees(self, day: date) -> tuple[BulkRegistration, ...]:
        if day >= self.today:
            return ()
        party_ids = self.random.sample(self._list_member_ids(day), k=self.random.randint(14, 26))
        return tuple(
            BulkRegistration(
                name=_format_name(self.members[party_id]),
                person_id=party_id,
                email=self.members[party_id].email,
                state=RegistrationState.PRESENT,
                registered_at=self.app.clock.now(),
                is_walk_in=True,
            )
            for party_id in party_ids
            if day < self.season.starts_on or party_id not in self.leaver_ids
        )

    def _list_member_ids(self, on: date) -> list[int]:
        return [party_id for party_id, member in self.members.items() if (member.joined_on or on) <= on]

    def add_assemblies(self) -> None:
        """Hold last year's general assembly with its minutes, and prepare the next one."""
        self._set_statutes()

        coming_on = compute_next_assembly_date(self.today) + timedelta(days=1)
        held_on = coming_on - timedelta(weeks=52)
        if held_on.month in (9, 10):  # too few members have paid by then to make a quorum
            held_on += timedelta(weeks=9)

        assembly = SaveMeeting(
            kind=MeetingKind.ORDINARY,
            held_on=held_on,
            starts=time(19),
            ends=time(21),
            room="Salle des fêtes",
            with_typical_agenda=True,
            street=_HALL_STREET,
            postcode=_HALL_POSTCODE,
            city=_HALL_CITY,
        )
        self._hold_assembly(self.app.meetings.save_meeting(assembly), held_on)
        self._add_election(self.app.meetings.save_meeting(replace(assembly, held_on=coming_on)))

    def _set_statutes(self) -> None:
        rules = [
            rule
            for rule in iter_customary_statutes(SINCE_ALWAYS)
            if rule.meeting_kind is MeetingKind.ORDINARY
            and "remote" not in rule.name
            and rule.name != "minutes_approved"  # rare in a club
        ]
        quorum = SetStatute(meeting_kind=MeetingKind.ORDINARY, name="quorum", value="1/4", article="art. 9")
        self.app.association.set_statute(quorum, *rules)

    def _hold_assembly(self, meeting_id: int, held_on: date) -> None:
        """Convene and record a past assembly, then finish its minutes."""
        app = self.app
        for item in app.meetings.detail(meeting_id).agenda:
            if item.title.startswith(("Élection", "Approbation du procès-verbal")):  # no seat was vacant that year
                app.meetings.remove_agenda_item(item.id)
        meeting = HeldMeeting(app=app, meeting_id=meeting_id, held_on=held_on)
        resolution_ids = app.voting.create_resolutions_from_agenda(meeting_id)
        voter_ids = meeting.convene(days_before=21)

        # The officers who may vote come, and so does one voter in two.
        present_ids = sorted({*voter_ids[::2], *set(voter_ids).intersection(self._list_officer_ids())})
        meeting.tick(present_ids)
        for rank, resolution_id in enumerate(resolution_ids, start=1):
            meeting.vote(resolution_id, len(present_ids), abstentions=1 if rank % 3 == 2 else 0)

        meeting.write_minutes(f"{_PRESIDENT.first_name} {_PRESIDENT.last_name}")
        meeting.finish_minutes()

    def _add_election(self, meeting_id: int) -> None:
        """Put the officers up for re-election."""
        title = "Élection des dirigeants"
        item_id = self.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title))
        self.app.voting.record_election(
            RecordElection(
                meeting_id=meeting_id,
                committee_id=self.app.committees.committees()[0].id,
                agenda_item_id=item_id,
                is_held=False,
                candidates=tuple(StatedCandidate(person=person_id) for person_id in self._list_officer_ids()),
            )
        )

    def add_bureau_meetings(self) -> None:
        """Write the notes of the last three monthly meetings; the latest is still a draft."""
        app = self.app
        days_since_tuesday = (self.today.weekday() - calendar.TUESDAY) % 7
        for meeting in _BUREAU_MEETINGS:
            day = self.today - timedelta(weeks=meeting.weeks_ago, days=days_since_tuesday)
            meeting_id = app.meetings.save_meeting(
                SaveMeeting(kind=MeetingKind.BUREAU, held_on=day, starts=time(18, 30), room="Maison des associations")
            )
            for rank, officer in enumerate(app.meetings.attendance(meeting_id)):
                is_excused = meeting.has_excused_officer and rank == 1
                presence = AttendanceStatus.EXCUSED if is_excused else AttendanceStatus.PRESENT
                app.meetings.record_presence(
                    RecordPresence(meeting_id=meeting_id, presence=presence, party_id=officer.party_id)
                )

            app.minutes.save_text(
                meeting_id, None, meeting.notes.format(due=format_short_date(day + timedelta(weeks=3)))
            )
            for task in app.minutes.page(meeting_id).followed:
                app.minutes.tick_task(meeting_id, task.id)
            if not meeting.is_draft:
                app.minute_book.finish(meeting_id)

    def add_tasks(self) -> None:
        for text, days in (("Réserver la salle pour le repas de juin", 12), ("Renouveler l’assurance du club", 25)):
            self.app.tasks.save_task(SaveTask(text=text, due_on=self.today + timedelta(days=days)))

    def add_report(self) -> None:
        write_demo_report(self.app, self.app.annual_report.reporting_year(), _PRESIDENT_WORD, _REPORT_CHAPTERS)

    def add_mailings(self) -> None:
        """Record a few messages as sent in the last weeks, to everybody and to each class."""
        app = self.app
        pupil_ids = {row.name: tuple(row.pupils) for row in app.service(ClassService).classes().rows}
        for mailing in _MAILINGS:
            sent_at = datetime.combine(self.today - timedelta(days=mailing.days_ago), time(18, 12), app.zone)
            with backdated(app.store, sent_at):
                letters = app.member_letters.build_letters(pupil_ids.get(mailing.class_name, app.members.active_ids()))
                letters = replace(letters, subject=mailing.subject).with_body(f"{{{{ greeting }}}}\n\n{mailing.text}")
                readers = [reader for reader in letters.addressees if reader.exclusion_reason is None]
                channels = {reader.party_id: (reader.channel,) for reader in readers}
                app.outbox.mark_sent(queue_mailing(app, letters, channels, enclosures=(), held_s=0))

    def register_for_next_outing(self) -> None:
        coming = self.app.events.rows(self.today + timedelta(days=1), self.today + timedelta(weeks=52))
        outing = next(event for event in coming if event.kind is EventKind.OUTING)
        absent_ids = {*self.leaver_ids, *self.unrenewed_ids}
        walker_ids = [party_id for party_id in self._list_member_ids(self.today) if party_id not in absent_ids]

        for party_id in self.random.sample(walker_ids, k=_NEXT_OUTING_REGISTRATION_COUNT):
            self.app.events.register(RegisterParticipant(event_id=outing.id, person_id=party_id))

    def correct_address(self) -> None:
        member = self.app.members.member(self.walk_leader_ids[0])
        self.app.members.edit_member(EditMember(party_id=member.id, version=member.version, street="7, rue du Port"))

    def add_todays_payment(self) -> None:
        due = self.app.dues.debts()[-1]
        self.app.dues.record_payment(
            RecordPayment(
                party_id=due.party_id,
                paid_on=self.today,
                amount=due.balance,
                method=PaymentMethod.CASH,
                allocation={due.id: due.balance},
            )
        )


def _format_name(member: NewMemberData) -> str:
    return f"{member.first_name} {member.last_name}"


def _keep_letters(name: str) -> str:
    return "".join(character for character in normalize(name) if character.isalpha())


def _build_event(title: str, kind: EventKind, day: date, hour: int) -> BulkEvent:
    place = "Salle des fêtes" if kind is EventKind.PARTY else "Départ place de l’Église"
    details = EventFields(
        title=title, kind=kind, starts_on=day, starts=time(hour), ends_on=day, ends=time(hour + 3), place=place
    )
    return BulkEvent(details=details)
