"""Build sample lists, attendance sheets and minutes for the PDF tests."""

from __future__ import annotations

import io
from dataclasses import replace

from secretariat.features.meetings.pdf.minutes import MinutesContent, write_minutes
from secretariat.pdf.attendance_sheet import AttendanceSheetContent, AttendanceSheetRow
from secretariat.pdf.printed_list import Align, PdfColumn, PrintedList, write_listing
from secretariat.pdf.signature_blocks import DocumentSignatory
from tests.helpers.pdf.pdf_samples import HEAD

SIGNATORIES = (
    DocumentSignatory(role="La présidente", name="Hélène Fournier"),
    DocumentSignatory(role="Le secrétaire", name="P. D."),
)


def build_listing_pdf(**changes) -> bytes:  # type: ignore[no-untyped-def]
    values = {
        "letterhead": HEAD,
        "title": "Adhérents à jour",
        "columns": (
            PdfColumn(title="N°", width=1),
            PdfColumn(title="Organisation", width=4),
            PdfColumn(title="Dû", align=Align.RIGHT),
        ),
        "rows": [(f"{n:04d}", f"Organisation {n}", f"{n},00\u00a0€") for n in range(120)],
    }
    file = io.BytesIO()
    write_listing(file, PrintedList(**(values | changes)), invariant=True)
    return file.getvalue()


def build_sample_attendance_sheet(count: int) -> AttendanceSheetContent:
    return AttendanceSheetContent(
        letterhead=HEAD,
        title="Feuille de présence",
        rows=[
            AttendanceSheetRow(
                number=f"{n:04d}",
                name=f"Organisation {n} " + "au nom très long " * (n % 4) * 2,
                detail="Claire Aubert",
                votes="1",
                note="représentée par Thomas Hamon" if n % 5 == 0 else "",
            )
            for n in range(count)
        ],
        facts=("Assemblée générale ordinaire du 17 juin 2027", "Amphi Cassin"),
        spare_line_count=2,
        totals=(("Présents", ""), ("Représentés", "6")),
        certification="La présente feuille est certifiée exacte.",
        signatories=SIGNATORIES,
    )


BODY = """# Débats

L’assemblée peut **valablement** délibérer, *à bon droit*.

1. premier point
2. deuxième point
   - sous-point

| Résolution | Pour | Contre |
|---|---:|---:|
| Rapport moral | 57 | 40 |

Un texte <script>brut</script> & fin.
"""


def build_sample_minutes_pdf(body: str = BODY, **changes) -> bytes:  # type: ignore[no-untyped-def]
    minutes = MinutesContent(
        letterhead=HEAD,
        title="Procès-verbal de l’assemblée générale",
        state="Projet",
        facts=(("Lieu", "Amphi Cassin"), ("Quorum", "Atteint")),
        body=body,
        signatories=SIGNATORIES,
        mark="Empreinte 7ead81a4",
    )
    file = io.BytesIO()
    write_minutes(file, replace(minutes, **changes), invariant=True)
    return file.getvalue()
