"""Create a demo charter with two versions, and a manifesto that non-members signed too."""

from __future__ import annotations

from datetime import date, timedelta
from random import Random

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
_SIGNED = 121 / 184
_OUTDATED = 40 / 184
_SUPPORTING = 47 / 184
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
_OUTSIDE_SIGNATORIES = (
    ("Club des entreprises du Port", "Maëlle Rocheteau", "présidente", "bureau@club-du-port.example"),
    ("Fédération des artisans réunis", "Tanguy Lervier", "secrétaire général", "contact@artisans-reunis.example"),
    ("Lycée professionnel des Salines", "Odile Vauquelin", "proviseure", "direction@lycee-salines.example"),
)


def create_demo_charters(services: Application, profile: DemoProfile, today: date) -> None:
    """Create a charter and a manifesto with their signatures.

    Two thirds of the members sign the charter's current version; none signs before joining.
    """
    charters = services.service(ChartersService)
    random = Random(_SEED)

    def ago(days: int) -> date:
        return today - timedelta(days=days)

    def sign(
        pledge_id: int, ids: list[int], days: int, means: SigningMethod = SigningMethod.PAPER, *, is_public: bool = True
    ) -> None:
        if ids:
            charters.record_signatures(
                RecordSignatures(
                    pledge_id=pledge_id, line_ids=tuple(ids), signed_on=ago(days), means=means, is_public=is_public
                )
            )

    def save_version(pledge_id: int | None, lines: tuple[str, ...], days: int) -> int:
        return int(
            charters.save_charter(
                SaveCharter(
                    id=pledge_id,
                    title="Charte des adhérents",
                    text="\n".join(lines),
                    dated_on=ago(days),
                    adopted_by="Conseil d’administration",
                )
            )
        )

    charter = save_version(None, _CHARTER[:4], _CHARTER_AGE)
    members = list(charters.detail(charter).lines[:_MAX_MEMBERS])
    random.shuffle(members)
    count = len(members)
    early, settled = (
        {line.id for line in charters.detail(charter, ago(days)).lines} for days in (_CHARTER_AGE - 20, _MANIFESTO_AGE)
    )
    first_signers = [member.id for member in members if member.id in early][: count * 3 // 4]
    outdated = set(first_signers[: round(count * _OUTDATED)])
    sign(charter, first_signers, _CHARTER_AGE - 20, SigningMethod.FORM)
    adopted = (today - compute_board_dates(profile, today)[-2]).days
    save_version(charter, _CHARTER, adopted)
    second_signers = [member.id for member in members if member.id in settled and member.id not in outdated]
    second_signers = sorted(second_signers, key=lambda member_id: member_id not in first_signers)[
        : round(count * _SIGNED)
    ]
    random.shuffle(second_signers)
    half = len(second_signers) // 2
    most = len(second_signers) * 4 // 5
    public = len(second_signers) * 19 // 20
    sign(charter, second_signers[:half], adopted - 7, SigningMethod.MEETING)
    sign(charter, second_signers[half:most], adopted - 22, SigningMethod.FORM)
    sign(charter, second_signers[most:public], 19)
    sign(charter, second_signers[public:], 12, is_public=False)

    manifesto = charters.save_charter(
        SaveCharter(
            kind=CharterKind.MANIFESTO,
            title="Manifeste pour le numérique de proximité",
            text="\n".join(_DEMANDS),
            dated_on=ago(_MANIFESTO_AGE),
            adopted_by="Bureau",
        )
    )
    firms = [member.id for member in reversed(members) if member.id in settled and not member.is_person]
    sign(manifesto, firms[: round(count * _SUPPORTING)], _MANIFESTO_AGE - 9, SigningMethod.FORM)
    for rank, (name, signer, capacity, email) in enumerate(_OUTSIDE_SIGNATORIES):
        charters.save_signature(
            SaveSignature(
                pledge_id=manifesto,
                name=name,
                signer=signer,
                capacity=capacity,
                email=email,
                signed_on=ago(100 - 9 * rank),
                is_public=True,
                is_signer_public=not rank,
            )
        )
    is_metropole = profile.territory is Territory.METROPOLE
    if is_metropole:
        officials = ["Présidence du conseil régional", "Députée de la circonscription"]
    else:
        officials = ["Présidence de la province Sud"]
    for rank, official in enumerate(officials):
        charters.record_approach(
            RecordLobbyingApproach(
                pledge_id=manifesto, made_on=ago(60 - 21 * rank), made_by="La coprésidente", official=official
            )
        )


@DEMO_STEPS.implement(FEATURE, order=61)
def _create_demo_charters(demo: DemoContext) -> None:
    create_demo_charters(demo.app, demo.profile, demo.today)
