"""A text for the members of the demonstration that knows every case of the desk."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, ClassVar, Self

import pypdfium2

from secretariat.application import Application
from secretariat.base.errors import Refusal
from secretariat.base.i18n import Reason
from secretariat.base.progress import Progress
from secretariat.documents.letter_parts import AgendaItem, Letter, Points, Words
from secretariat.documents.target import Target
from secretariat.mailing.phrases.fields import with_common
from secretariat.mailing.phrases.wordings import WordingKind
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.rows import Addressee, Enclosure, File
from secretariat.members.rules import Channel

_AGENDA = ("Rapport moral", "Rapport d’activité 2026", "Comptes 2026", "Quitus aux administrateurs", "Budget 2027")
LETTER = WordingKind(name="some text", label="Convocation", fields=with_common({}))


@dataclass(frozen=True, kw_only=True)
class SomeText(Correspondence):
    """Every fifth reader gets the second version."""

    own: ClassVar[str] = "own"

    def with_body(self, body: str) -> Self:
        return replace(self, body=body)

    def values(self, addressee: Addressee) -> Mapping[str, Any]:
        return {"person": addressee.person}

    def version(self, addressee: Addressee) -> str:
        return "Sans voix" if addressee.party_id % 5 == 0 else "Votants"

    def standing(self, chosen: Collection[Addressee]) -> tuple[str, str]:
        return "Dans les délais", "ok"

    def letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        if addressee.party_id % 17 == 0:
            raise Refusal("Il manque le prénom")
        return Letter(
            subject=self.subject,
            parts=(
                Words(
                    paragraphs=(
                        "Monsieur, cher adhérent,",
                        "Vous êtes convoqué à l’assemblée générale ordinaire de "
                        "l’association Arvenne Numérique, qui se tiendra le <b>jeudi 7 janvier 2027 à 18 h 30</b>, "
                        "Amphi Cassin, 2, allée des Tilleuls, Niort.",
                        *self.body.split("\n\n"),
                    )
                ),
                Points(title="Ordre du jour", points=tuple(AgendaItem(title=each) for each in _AGENDA)),
                Words(paragraphs=("<b>Majorité.</b> Plus de la moitié des suffrages exprimés.",)),
            ),
        )

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        return tuple(
            File(name=f"{key}.pdf", content=blank(2 if key == "own" else 6))
            for key in keys
            if any(each.key == key for each in self.enclosures)
        )

    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        content = blank(len(addressees))
        if isinstance(target, io.BytesIO):
            target.write(content)
        else:
            Path(str(target)).write_bytes(content)


def blank(pages: int) -> bytes:
    """A PDF of empty pages."""
    document = pypdfium2.PdfDocument.new()
    for _page in range(pages):
        document.new_page(595, 842)
    made = io.BytesIO()
    document.save(made)
    return made.getvalue()


def read_text(app: Application, _added: tuple[int, ...] = ()) -> SomeText:
    """To everybody, some on paper, two of them set aside."""
    rows = app.directory.rows()
    aside: dict[int, tuple[Reason, bool]] = {
        rows[3].id: (("E-mail refusé le 4 déc., adresse incomplète", {}), False),
        rows[7].id: (("Remise en main propre le 16 déc.", {}), True),
    }
    readers = tuple(
        Addressee(
            party_id=row.id,
            name=row.name,
            sort_key=row.sort_key,
            number=row.number,
            person=row.representative,
            email=row.email,
            address_lines=(row.name, "1 rue des Tilleuls", "79000 NIORT"),
            channel=Channel.PAPER if at % 6 == 1 else Channel.EMAIL,
            aside=aside[row.id][0] if row.id in aside else None,
            may_be_included=row.id not in aside or aside[row.id][1],
        )
        for at, row in enumerate(rows)
    )
    return SomeText(
        wording=LETTER,
        subject="Convocation à l’assemblée générale ordinaire, jeudi 7 janvier 2027",
        body="À bientôt.",
        title="Convoquer à l’assemblée générale ordinaire 2027",
        subtitle="jeudi 7 janvier 2027 à 18 h 30 · dernier jour d’envoi : mardi 22 décembre",
        addressees=readers,
        enclosures=(
            Enclosure(key="own", label="Convocation et pouvoir"),
            Enclosure(key="accounts", label="Comptes 2026", is_own=False),
            Enclosure(key="card", label="Carte de membre 2027", is_on=False),
        ),
    )
