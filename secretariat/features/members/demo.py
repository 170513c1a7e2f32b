"""Generate the demo members reproducibly: organisations with contacts, addresses and identifiers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from random import Random
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.demo import sample_names
from secretariat.demo.association_profiles import DemoProfile, generate_headcounts
from secretariat.demo.context import DemoContext
from secretariat.features.association.rules import Territory
from secretariat.features.members import FEATURE
from secretariat.features.members.commands import NewConsent, NewContact, NewMemberData, SaveCategory, SaveCollege
from secretariat.features.members.models import Headcount
from secretariat.features.members.rules.members import Channel, ContactRoleKind, PartyKind, Purpose, State
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.application import Application

HONORARY = 6
CANDIDATES = 4
FORMER = 9


def generate_demo_members(
    random: Random,
    profile: DemoProfile,
    *,
    today: date,
    active_count: int,
    categories: Mapping[str, int],
    colleges: Mapping[str, int],
) -> list[NewMemberData]:
    """Generate the active members, then applicants and former members. Numbers are assigned on saving."""
    names = _iter_company_names(random, profile)
    communes = sample_names.COMMUNES if profile.territory is Territory.METROPOLE else sample_names.CALEDONIAN_COMMUNES
    jobs = profile.jobs if active_count == profile.members else round(profile.jobs * active_count / profile.members)
    counts = generate_headcounts(random, active_count, jobs)
    members = []
    for index in range(active_count + CANDIDATES + FORMER):
        is_active = index < active_count
        kind = _get_category_key(index)
        name, form = (
            (profile.localize(sample_names.PUBLIC_BODIES[index // 13]), "") if kind == "public" else next(names)
        )
        count = counts[index] if is_active else random.randint(1, 60)
        joined = _pick_joining_date(random, today, index)
        state, since, left_on = _pick_membership_state(random, today, index - active_count, joined)
        if left_on:
            joined = min(joined, left_on - timedelta(days=500))
        members.append(
            _generate_member(
                random,
                profile,
                communes,
                index,
                name,
                form,
                kind,
                count,
                joined,
                state,
                since,
                left_on,
                today,
                categories,
                colleges,
            )
        )
    if active_count == profile.members:
        _adjust_public_headcounts(members, counts, largest=jobs // 18)
    return members


def _adjust_public_headcounts(members: list[NewMemberData], counts: list[int], largest: int) -> None:
    """Give each public body a plausible headcount by swapping with the company closest to that size."""
    public, firms = (
        [index for index in range(len(counts)) if _get_category_key(index) == kind] for kind in ("public", "company")
    )
    for public_index, staff in zip(public, sample_names.PUBLIC_STAFF, strict=False):
        _gap, firm_index = min((abs(counts[index] - min(staff, largest)), index) for index in firms)
        counts[public_index], counts[firm_index] = counts[firm_index], counts[public_index]
        for index in (public_index, firm_index):
            members[index] = replace(members[index], headcount=counts[index])


def _get_category_key(index: int) -> str:
    if index % 13 == 6 and index // 13 < len(sample_names.PUBLIC_BODIES):
        return "public"
    if index % 31 == 17 and index // 31 < HONORARY:
        return "honorary"
    return "company"


def _iter_company_names(random: Random, profile: DemoProfile) -> Iterator[tuple[str, str]]:
    pairs = [
        (profile.localize(head), tail)
        for head in sample_names.COMPANY_PREFIXES
        for tail in sample_names.COMPANY_SUFFIXES
    ]
    random.shuffle(pairs)
    serial = 0
    while True:
        suffix = "" if serial == 0 else f" {serial + 1}"
        for head, tail in pairs:
            yield f"{head} {tail}{suffix}", random.choice(sample_names.LEGAL_FORMS)
        serial += 1


def _pick_joining_date(random: Random, today: date, index: int) -> date:
    if index % 20 == 11:  # nine or so joined during the year; in January the board has admitted nobody yet
        last = today if today.month > 1 else date(today.year - 1, 12, 20)
        start = date(last.year, 1, 1)
        return start + timedelta(days=random.randint(0, (last - start).days))
    return date(
        today.year - random.randint(1, 12), random.choice((1, 1, 2, 3, 4, 5, 6, 9, 10, 11)), random.randint(1, 28)
    )


def _pick_membership_state(
    random: Random, today: date, inactive_index: int, joined: date
) -> tuple[State, date, date | None]:
    if inactive_index < 0:
        return State.ACTIVE, joined, None
    if inactive_index < CANDIDATES:
        return State.CANDIDATE, today - timedelta(days=random.randint(3, 40)), None
    left_on = date(today.year - 1, random.randint(3, 12), random.randint(1, 28))
    if inactive_index % 2 and left_on.replace(year=today.year) < today:  # every year has its departures
        left_on = left_on.replace(year=today.year)
    elif inactive_index % 2:
        left_on = left_on.replace(year=today.year - 2)
    return random.choice((State.RESIGNED, State.RESIGNED, State.STRUCK_OFF, State.DISSOLVED)), left_on, left_on


def _generate_member(
    random: Random,
    profile: DemoProfile,
    communes: tuple[tuple[str, str, int], ...],
    index: int,
    name: str,
    form: str,
    kind: str,
    count: int,
    joined: date,
    state: State,
    since: date,
    left_on: date | None,
    today: date,
    categories: Mapping[str, int],
    colleges: Mapping[str, int],
) -> NewMemberData:
    # Each commune appears once before weights decide, so that every département is there.
    if index < len(communes):
        postcode, city, _weight = communes[index]
    else:
        postcode, city, _weight = random.choices(communes, weights=[commune[2] for commune in communes])[0]
    is_metropole = profile.territory is Territory.METROPOLE
    domain = normalize(name).replace("’", "").replace("&", "").replace(".", "").replace("'", "")
    host = "-".join(domain.split()) + ".example"
    contacts = _generate_contacts(random, profile, index, host, count)
    return NewMemberData(
        kind=PartyKind.ORGANISATION,
        name=name,
        legal_form=form,
        siret=_generate_siret(random) if is_metropole else "",
        ridet="" if is_metropole else f"{random.randint(100_000, 1_599_999):07d}001",
        ape=random.choice(("6201Z", "6202A", "6209Z", "6311Z", "7112B", "8559A")) if kind == "company" else "",
        email=f"contact@{host}",
        phone=_generate_phone(random, profile),
        website=f"https://www.{host}",
        street=f"{random.randint(1, 98)}{random.choice(('', '', '', ' bis'))}, "
        + profile.localize(random.choice(sample_names.STREETS)),
        locality=f"BP {random.randint(10, 4990)}" if index % 9 == 4 else "",
        postcode=postcode,
        city=city,
        channel=Channel.PAPER if index % 6 == 3 else Channel.EMAIL,
        headcount=count,
        headcount_on=date(today.year, 1, 1) if joined < date(today.year, 1, 1) else joined,
        category_id=categories[kind],
        college_id=colleges[kind],
        joined_on=None if state is State.CANDIDATE else joined,
        left_on=left_on,
        admitted_by="Conseil d’administration" if state is not State.CANDIDATE else "",
        state=state,
        state_since=since,
        domains=tuple(random.sample(sample_names.DOMAINS[: profile.domains], k=random.randint(1, 4))),
        contacts=contacts,
        consents=_build_consents(index, joined),
    )


def _build_consents(index: int, joined: date) -> tuple[NewConsent, ...]:
    """Return a member's consents: recent members allow publication, and a few opted out of the newsletter."""
    if index % 20 == 11:
        return (NewConsent(purpose=Purpose.PUBLICATION, given_on=joined),)
    if index % 30 == 9 or index % 26 == 20:
        return (NewConsent(purpose=Purpose.NEWSLETTER, given_on=joined, withdrawn_on=joined),)
    return ()


def _generate_contacts(
    random: Random, profile: DemoProfile, index: int, host: str, count: int
) -> tuple[NewContact, ...]:
    roles: list[tuple[ContactRoleKind, ...]] = [(ContactRoleKind.REPRESENTATIVE, ContactRoleKind.CONVOCATIONS)]
    if count > 9:
        roles.append((ContactRoleKind.ALTERNATE,))
    if count > 25 or index % 5 == 0:
        roles.append((ContactRoleKind.INVOICING,))
    functions = {
        ContactRoleKind.REPRESENTATIVE: "",
        ContactRoleKind.ALTERNATE: "Responsable technique",
        ContactRoleKind.INVOICING: "Comptabilité",
    }
    contacts = []
    used: set[tuple[str, str]] = set()
    for contact_roles in roles:
        civility, first = random.choice(sample_names.FIRST_NAMES)
        last = profile.localize(random.choice(sample_names.LAST_NAMES))
        if (first, last) in used:
            last = next(other for other in sample_names.LAST_NAMES if (first, other) not in used)
        used.add((first, last))
        local = normalize(f"{first[0]}.{last}").replace(" ", "").replace("'", "").replace("’", "").replace("-", "")
        contacts.append(
            NewContact(
                civility=civility,
                first_name=first,
                last_name=last,
                email=f"{local}@{host}",
                phone=_generate_phone(random, profile) if random.random() < 0.5 else "",
                function=functions[contact_roles[0]]
                or _inflect_job_title(random.choice(sample_names.JOB_TITLES), civility),
                roles=contact_roles,
            )
        )
    return tuple(contacts)


def _generate_phone(random: Random, profile: DemoProfile) -> str:
    """Return a number from the range reserved for fiction; New Caledonia has none, so an unassigned one."""
    if profile.territory is Territory.METROPOLE:
        return f"+3353649{random.randint(0, 9999):04d}"
    return f"+68729{random.randint(0, 9999):04d}"


def _generate_siret(random: Random) -> str:
    body = f"9{random.randint(0, 9_999_999):07d}"
    siren = body + _compute_luhn_digit(body)
    establishment = siren + "0001"
    return establishment + _compute_luhn_digit(establishment)


def _compute_luhn_digit(digits: str) -> str:
    """Return the Luhn check digit to append (ID-1)."""
    total = 0
    for position, digit in enumerate(reversed(digits)):
        value = int(digit) * (2 if position % 2 == 0 else 1)
        total += value - 9 if value > 9 else value
    return str(-total % 10)


def _inflect_job_title(function: str, civility: str) -> str:
    """Put a job title in the gender of the civility, for example « Gérante » for « Mme »."""
    forms = {word: pair[civility == "Mme"] for pair in sample_names.GENDERED_FORMS for word in pair}
    return " ".join(forms.get(word, word) for word in function.split(" "))


def create_demo_categories(app: Application) -> tuple[Mapping[str, int], Mapping[str, int]]:
    """Create the member categories and the colleges, and return the ids of both by category key."""
    names = {"company": "Entreprises", "public": "Écoles et collectivités", "honorary": "Membres d’honneur"}
    categories = {
        key: app.members.save_category(SaveCategory(name=name, position=position, is_honorary=key == "honorary"))
        for position, (key, name) in enumerate(names.items())
    }
    colleges = {
        key: app.members.save_college(SaveCollege(name=name, position=position))
        for position, (key, name) in enumerate((("company", "Entreprises"), ("public", "Écoles et collectivités")))
    }
    return categories, {**colleges, "honorary": colleges["company"]}


def save_demo_members(app: Application, members: Sequence[NewMemberData]) -> None:
    """Save the members with a headcount on their joining date, so that the reports of earlier years have jobs."""
    party_ids = app.members.add_members_in_bulk(members)
    rows = [
        {"party_id": party_id, "counted_on": member.joined_on, "count": member.headcount}
        for party_id, member in zip(party_ids, members, strict=True)
        if member.joined_on not in (None, member.headcount_on)
    ]
    with app.store.write(N_("Earlier headcounts recorded")) as unit:
        unit.insert_rows(Headcount, rows)


@DEMO_STEPS.implement(FEATURE, order=20)
def _create_demo_members(demo: DemoContext) -> None:
    demo.categories, colleges = create_demo_categories(demo.app)
    demo.members = generate_demo_members(
        demo.random,
        demo.profile,
        today=demo.today,
        active_count=demo.member_count,
        categories=demo.categories,
        colleges=colleges,
    )
    save_demo_members(demo.app, demo.members)
