"""Create a demo charter with two versions, and a manifesto that non-members signed too."""

from __future__ import annotations

from datetime import date, timedelta
from random import Random
from typing import NamedTuple

from secretariat.application import Application
from secretariat.demo.association_profiles import DemoProfile
from secretariat.demo.context import DemoContext
from secretariat.features.association.rules import Territory
from secretariat.features.charters import FEATURE
from secretariat.features.charters.commands import RecordLobbyingApproach, RecordSignatures, SaveCharter, SaveSignature
from secretariat.features.charters.rules import CharterKind, SigningMethod
from secretariat.features.charters.service import ChartersService
from secretariat.features.meetings.demo.meetings import compute_board_dates
from secretariat.hookspecs.demo import DEMO_STEPS

_SEED = 40
_MAX_MEMBERS = 400
_CHARTER_AGE = 700  # days
_MANIFESTO_AGE = 120  # days
# The shares of the members who sign the charter's current version, only its first, and the manifesto.
_SIGNED_SHARE = 121 / 184
_OUTDATED_SHARE = 40 / 184
_SUPPORTING_SHARE = 47 / 184
_CHARTER = (
    "Nous disons clairement ce que nous savons faire.",
    "Nous protégeons les données que l’on nous confie.",
    "Nous payons nos partenaires à la date convenue.",
    "Nous accueillons au moins un stagiaire ou un apprenti par an.",
    "Nous concevons des services utilisables par tous.",
    "Nous faisons durer le matériel.",
)
_DEMANDS = (
    "Les entreprises du numérique de notre territoire peinent à recruter, et nos jeunes partent se former ailleurs. Nous demandons aux élus :",
    "1. d’ouvrir deux formations en alternance aux métiers de la sécurité informatique ;",
    "2. de découper les marchés publics en lots à la portée des petites entreprises ;",
    "3. de raccorder à la fibre toutes les zones d’activité d’ici trois ans.",
)


class _OutsideSignatory(NamedTuple):
    name: str
    signer: str
    capacity: str
    email: str
    days_ago: int
    is_signer_public: bool = False


_OUTSIDE_SIGNATORIES = (
    _OutsideSignatory(
        "Club des entreprises du Port",
        signer="Maëlle Rocheteau",
        capacity="présidente",
        email="bureau@club-du-port.example",
        days_ago=100,
        is_signer_public=True,
    ),
    _OutsideSignatory(
        "Fédération des artisans réunis",
        signer="Tanguy Lervier",
        capacity="secrétaire général",
        email="contact@artisans-reunis.example",
        days_ago=91,
    ),
    _OutsideSignatory(
        "Lycée professionnel des Salines",
        signer="Odile Vauquelin",
        capacity="proviseure",
        email="direction@lycee-salines.example",
        days_ago=82,
    ),
)


def create_demo_charters(services: Application, profile: DemoProfile, today: date) -> None:
    """Create a charter and a manifesto with their signatures.

    Two thirds of the members sign the charter's current version; none signs before joining.
    """
    charters = services.service(ChartersService)
    random = Random(_SEED)

    charter_id = _save_charter_version(charters, None, _CHARTER[:4], today - timedelta(days=_CHARTER_AGE))
    members = list(charters.detail(charter_id).lines[:_MAX_MEMBERS])
    random.shuffle(members)
    first_signed_on = today - timedelta(days=_CHARTER_AGE - 20)
    early_ids = {line.id for line in charters.detail(charter_id, first_signed_on).lines}
    settled_ids = {line.id for line in charters.detail(charter_id, today - timedelta(days=_MANIFESTO_AGE)).lines}

    first_signer_ids = [member.id for member in members if member.id in early_ids][: len(members) * 3 // 4]
    outdated_ids = set(first_signer_ids[: round(len(members) * _OUTDATED_SHARE)])
    _sign(charters, charter_id, first_signer_ids, first_signed_on, SigningMethod.FORM)

    # Those who signed the first version come first among the signatories of the second.
    signer_ids = [member.id for member in members if member.id in settled_ids and member.id not in outdated_ids]
    signer_ids.sort(key=lambda member_id: member_id not in first_signer_ids)
    signer_ids = signer_ids[: round(len(members) * _SIGNED_SHARE)]
    random.shuffle(signer_ids)
    adopted_on = compute_board_dates(profile, today)[-2]  # the last board meeting but one
    _create_second_version(charters, charter_id, signer_ids, adopted_on, today)

    firm_ids = [member.id for member in reversed(members) if member.id in settled_ids and not member.is_person]
    manifesto_id = _create_manifesto(charters, firm_ids[: round(len(members) * _SUPPORTING_SHARE)], today)
    _record_approaches(charters, manifesto_id, profile.territory, today)


def _save_charter_version(
    charters: ChartersService, charter_id: int | None, lines: tuple[str, ...], dated_on: date
) -> int:
    return charters.save_charter(
        SaveCharter(
            id=charter_id,
            title="Charte des adhérents",
            text="\n".join(lines),
            dated_on=dated_on,
            adopted_by="Conseil d’administration",
        )
    )


def _sign(
    charters: ChartersService,
    pledge_id: int,
    line_ids: list[int],
    signed_on: date,
    means: SigningMethod = SigningMethod.PAPER,
    *,
    is_public: bool = True,
) -> None:
    if line_ids:
        charters.record_signatures(
            RecordSignatures(
                pledge_id=pledge_id, line_ids=tuple(line_ids), signed_on=signed_on, means=means, is_public=is_public
            )
        )


def _create_second_version(
    charters: ChartersService, charter_id: int, signer_ids: list[int], adopted_on: date, today: date
) -> None:
    """Add the charter's second version, which is signed in four waves. The last one refuses publication."""
    _save_charter_version(charters, charter_id, _CHARTER, adopted_on)

    # Where each of the first three waves ends in the list.
    first_end = len(signer_ids) // 2
    second_end = len(signer_ids) * 4 // 5
    third_end = len(signer_ids) * 19 // 20
    _sign(charters, charter_id, signer_ids[:first_end], adopted_on + timedelta(days=7), SigningMethod.MEETING)
    _sign(charters, charter_id, signer_ids[first_end:second_end], adopted_on + timedelta(days=22), SigningMethod.FORM)
    _sign(charters, charter_id, signer_ids[second_end:third_end], today - timedelta(days=19))
    _sign(charters, charter_id, signer_ids[third_end:], today - timedelta(days=12), is_public=False)


def _create_manifesto(charters: ChartersService, member_ids: list[int], today: date) -> int:
    """Create a manifesto signed by some members and by outsiders, and return its id."""
    dated_on = today - timedelta(days=_MANIFESTO_AGE)
    manifesto_id = charters.save_charter(
        SaveCharter(
            kind=CharterKind.MANIFESTO,
            title="Manifeste pour le numérique de proximité",
            text="\n".join(_DEMANDS),
            dated_on=dated_on,
            adopted_by="Bureau",
        )
    )

    _sign(charters, manifesto_id, member_ids, dated_on + timedelta(days=9), SigningMethod.FORM)
    for signatory in _OUTSIDE_SIGNATORIES:
        charters.save_signature(
            SaveSignature(
                pledge_id=manifesto_id,
                name=signatory.name,
                signer=signatory.signer,
                capacity=signatory.capacity,
                email=signatory.email,
                signed_on=today - timedelta(days=signatory.days_ago),
                is_public=True,
                is_signer_public=signatory.is_signer_public,
            )
        )
    return manifesto_id


def _record_approaches(charters: ChartersService, manifesto_id: int, territory: Territory, today: date) -> None:
    if territory is Territory.METROPOLE:
        days_ago_by_official = {"Présidence du conseil régional": 60, "Députée de la circonscription": 39}
    else:
        days_ago_by_official = {"Présidence de la province Sud": 60}

    for official, days_ago in days_ago_by_official.items():
        made_on = today - timedelta(days=days_ago)
        charters.record_approach(
            RecordLobbyingApproach(
                pledge_id=manifesto_id, made_on=made_on, made_by="La coprésidente", official=official
            )
        )


@DEMO_STEPS.implement(FEATURE, order=61)
def _create_demo_charters(demo: DemoContext) -> None:
    create_demo_charters(demo.app, demo.profile, demo.today)
