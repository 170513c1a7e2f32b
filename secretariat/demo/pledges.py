"""A charter in its second version, and a manifesto that others signed too."""

from __future__ import annotations

from datetime import date, timedelta
from random import Random
from typing import Any

from secretariat.association.rules import Territory
from secretariat.demo.figures import Profile
from secretariat.demo.meetings import board_days
from secretariat.pledges.commands import NoteApproach, SavePledge, SaveSignature, SignTogether
from secretariat.pledges.rules import Means, PledgeKind

_SEED, _MOST = 40, 400
_FIRST, _MANIFESTO = 700, 120  # days ago
_SIGNED, _OUTDATED, _SUPPORTING = 121 / 184, 40 / 184, 47 / 184  # TV-NET-09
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
_OTHERS = (
    ("Club des entreprises du Port", "Maëlle Rocheteau", "présidente", "bureau@club-du-port.example"),
    ("Fédération des artisans réunis", "Tanguy Lervier", "secrétaire général", "contact@artisans-reunis.example"),
    ("Lycée professionnel des Salines", "Odile Vauquelin", "proviseure", "direction@lycee-salines.example"),
)


def save_pledges(services: Any, figures: Profile, today: date) -> None:
    """Two thirds of the members signed the version in force; nobody signed before he joined."""
    pledges, random = services.pledges, Random(_SEED)

    def ago(days: int) -> date:
        return today - timedelta(days=days)

    def sign(pledge_id: int, ids: list[int], days: int, means: Means = Means.PAPER, *, is_public: bool = True) -> None:
        if ids:
            pledges.sign_together(
                SignTogether(
                    pledge_id=pledge_id, line_ids=tuple(ids), signed_on=ago(days), means=means, is_public=is_public
                )
            )

    def write(pledge_id: int | None, lines: tuple[str, ...], days: int) -> int:
        return int(
            pledges.save_pledge(
                SavePledge(
                    id=pledge_id,
                    title="Charte des adhérents",
                    text="\n".join(lines),
                    dated_on=ago(days),
                    adopted_by="Conseil d’administration",
                )
            )
        )

    charter = write(None, _CHARTER[:4], _FIRST)
    members = list(pledges.sheet(charter).lines[:_MOST])
    random.shuffle(members)
    count = len(members)
    early, settled = (
        {each.id for each in pledges.sheet(charter, ago(days)).lines} for days in (_FIRST - 20, _MANIFESTO)
    )
    first = [each.id for each in members if each.id in early][: count * 3 // 4]
    outdated = set(first[: round(count * _OUTDATED)])
    sign(charter, first, _FIRST - 20, Means.FORM)
    adopted = (today - board_days(figures, today)[-2]).days
    write(charter, _CHARTER, adopted)
    second = [each.id for each in members if each.id in settled and each.id not in outdated]
    second = sorted(second, key=lambda each: each not in first)[: round(count * _SIGNED)]
    random.shuffle(second)
    half, most, public = len(second) // 2, len(second) * 4 // 5, len(second) * 19 // 20
    sign(charter, second[:half], adopted - 7, Means.MEETING)
    sign(charter, second[half:most], adopted - 22, Means.FORM)
    sign(charter, second[most:public], 19)
    sign(charter, second[public:], 12, is_public=False)

    manifesto = pledges.save_pledge(
        SavePledge(
            kind=PledgeKind.MANIFESTO,
            title="Manifeste pour le numérique de proximité",
            text="\n".join(_DEMANDS),
            dated_on=ago(_MANIFESTO),
            adopted_by="Bureau",
        )
    )
    firms = [each.id for each in reversed(members) if each.id in settled and not each.is_person]
    sign(manifesto, firms[: round(count * _SUPPORTING)], _MANIFESTO - 9, Means.FORM)
    for rank, (name, signer, capacity, email) in enumerate(_OTHERS):
        pledges.save_signature(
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
    is_metropole = figures.territory is Territory.METROPOLE
    officials = (
        ("Présidence du conseil régional", "Députée de la circonscription")
        if is_metropole
        else ("Présidence de la province Sud",)
    )
    for rank, official in enumerate(officials):
        pledges.note_approach(
            NoteApproach(pledge_id=manifesto, made_on=ago(60 - 21 * rank), made_by="La coprésidente", official=official)
        )
