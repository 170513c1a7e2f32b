"""Provide typical invented statutes as text and as a PDF."""

from __future__ import annotations

from io import BytesIO
from textwrap import wrap

from reportlab.pdfgen.canvas import Canvas

PAGES = (
    """Statuts de l’association
Article 7 - Membres
Ont le droit de vote les membres à jour de leur cotisation au jour de l’assemblée. Pour voter, il faut être membre \
depuis au moins six mois. Chaque membre dispose d’une voix.
Article 9 - Conseil d’administration
L’association est dirigée par un conseil composé de 11 à 16 membres, élus pour trois ans et renouvelés par tiers. \
En cas de vacance, le conseil pourvoit provisoirement au remplacement de ses membres.
Article 10 - Réunions du conseil
La présence de la moitié au moins des membres du conseil est nécessaire pour délibérer valablement. Les décisions \
sont prises à la majorité des membres présents. En cas de partage, la voix du président est prépondérante.""",
    """Article 11 - Assemblée générale ordinaire
Quinze (15) jours francs au moins avant la date fixée, les membres sont convoqués par le secrétaire.
Article 12 - Quorum
L’assemblée générale ordinaire ne délibère valablement que si le quart au moins des membres à jour de leur \
cotisation est présent ou représenté. À défaut, une seconde assemblée est convoquée à huit jours d’intervalle et \
délibère quel que soit le nombre de présents.
Article 13 - Votes
Tout membre peut se faire représenter par un autre membre. Nul ne peut détenir plus de trois pouvoirs. Les décisions \
sont prises à la majorité des suffrages exprimés. Le scrutin secret peut être demandé par le quart des présents.
Article 18 - Assemblée générale extraordinaire
Elle ne délibère valablement que si la moitié plus un des membres sont présents. Les statuts sont modifiés à la \
majorité des deux tiers des membres présents ou représentés.""",
)


def statutes_pdf(pages: tuple[str, ...] = PAGES, *, is_scan: bool = False) -> bytes:
    """Return the statutes as a PDF; with ``is_scan`` the pages hold a drawing and no text."""
    buffer = BytesIO()
    canvas = Canvas(buffer)
    for page in pages:
        if not is_scan:
            lines = [line for paragraph in page.splitlines() for line in wrap(paragraph, 80)]
            for index, line in enumerate(lines):
                canvas.drawString(60, 780 - 16 * index, line)
        canvas.rect(20, 20, 550, 800)
        canvas.showPage()
    canvas.save()
    return buffer.getvalue()
