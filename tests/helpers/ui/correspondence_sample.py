"""Provide a correspondence to the demo members that covers every case of the composer."""

from __future__ import annotations

import io
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, ClassVar, Self

import pypdfium2

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.i18n import Reason
from secretariat.core.progress import Progress
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import Addressee, Enclosure, MailAttachment
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.letter_content import Letter, LetterList, LetterListItem, LetterParagraphs
from tests.helpers.rich_text import parse_line

_AGENDA = ("Rapport moral", "Rapport d’activité 2026", "Comptes 2026", "Quitus aux administrateurs", "Budget 2027")
LETTER = TemplateType(name="some text", label="Convocation", fields=add_common_fields({}))


@dataclass(frozen=True, kw_only=True)
class SampleCorrespondence(Correspondence):
    """Imitate a convocation; every fifth recipient gets the second version."""

    letter_key: ClassVar[str] = "own"

    def with_body(self, body: str) -> Self:
        return replace(self, body=body)

    def build_merge_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return {"person": addressee.person}

    def format_variant_name(self, addressee: Addressee) -> str:
        return "Sans droit de vote" if addressee.party_id % 5 == 0 else "Votants"

    def format_status(self, addressees: Collection[Addressee]) -> tuple[str, str]:
        return "Dans les délais", "ok"

    def build_letter(self, addressee: Addressee, *, by_email: bool) -> Letter:
        if addressee.party_id % 17 == 0:
            raise UserError("Il manque le prénom")
        return Letter(
            subject=self.subject,
            parts=(
                LetterParagraphs(
                    paragraphs=(
                        "Monsieur, cher adhérent,",
                        parse_line(
                            "Vous êtes convoqué à l’assemblée générale ordinaire de "
                            "l’association Arvenne Numérique, qui se tiendra le **jeudi 7 janvier 2027 à 18 h 30**, "
                            "Amphi Cassin, 2, allée des Tilleuls, Niort."
                        ),
                        *self.body.split("\n\n"),
                    )
                ),
                LetterList(title="Ordre du jour", points=tuple(LetterListItem(title=title) for title in _AGENDA)),
                LetterParagraphs(paragraphs=(parse_line("**Majorité.** Plus de la moitié des suffrages exprimés."),)),
            ),
        )

    def build_enclosures(self, addressee: Addressee, keys: Collection[str]) -> tuple[MailAttachment, ...]:
        return tuple(
            MailAttachment(name=f"{key}.pdf", content=build_blank_pdf(2 if key == "own" else 6))
            for key in keys
            if any(enclosure.key == key for enclosure in self.enclosures)
        )

    def write_pages(
        self, target: Target, addressees: Sequence[Addressee], keys: Collection[str], progress: Progress | None = None
    ) -> None:
        content = build_blank_pdf(len(addressees))
        if isinstance(target, io.BytesIO):
            target.write(content)
        else:
            Path(str(target)).write_bytes(content)


def build_blank_pdf(pages: int) -> bytes:
    document = pypdfium2.PdfDocument.new()
    for _page in range(pages):
        document.new_page(595, 842)
    buffer = io.BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def load_sample_correspondence(app: Application, _route: object, _added: object) -> SampleCorrespondence:
    """Build a correspondence to all members, some by post and two excluded."""
    rows = app.overview.rows()
    exclusions: dict[int, Reason] = {
        rows[3].id: ("E-mail refusé le 4 déc., adresse incomplète", {}),
        rows[7].id: ("Remise en main propre le 16 déc.", {}),
    }
    unreachable_id = rows[3].id

    recipients = tuple(
        Addressee(
            party_id=row.id,
            name=row.name,
            sort_key=row.sort_key,
            number=row.number,
            person=row.representative,
            email=row.email,
            address_lines=(row.name, "1 RUE DES TILLEULS", "79000 NIORT"),
            channel=Channel.PAPER if index % 6 == 1 else Channel.EMAIL,
            exclusion_reason=exclusions.get(row.id),
            may_be_included=row.id != unreachable_id,
        )
        for index, row in enumerate(rows)
    )

    return SampleCorrespondence(
        template=LETTER,
        subject="Convocation à l’assemblée générale ordinaire, jeudi 7 janvier 2027",
        body="À bientôt.",
        title="Convoquer à l’assemblée générale ordinaire 2027",
        subtitle="jeudi 7 janvier 2027 à 18 h 30 · à envoyer au plus tard le mardi 22 décembre",
        addressees=recipients,
        enclosures=(
            Enclosure(key="own", label="Convocation et pouvoir"),
            Enclosure(key="accounts", label="Comptes 2026", is_personal=False),
            Enclosure(key="card", label="Carte d’adhérent 2027", is_selected=False),
        ),
    )
