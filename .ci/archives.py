"""Show the papers of the demonstration to an outside checker, veraPDF: each must be PDF/UA-1 and PDF/A-3a.

The checker is the one on the path, else it is installed under ``build`` where ``micromamba`` is at hand. Where it
cannot be had that is told, and is no reason to refuse a change.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from secretariat.__main__ import main as secretariat
from secretariat.application import Application
from secretariat.meetings.rules import MinutesState
from secretariat.meetings.writing.commands import AddAnnex
from secretariat.store.store import Store

ROOT = Path(__file__).resolve().parents[1]
NORMS = {"ua1": "PDF/UA-1", "3a": "PDF/A-3a"}


def main() -> int:
    """0 when the checker finds nothing or cannot be had, else 1, and what it found."""
    checker = _checker()
    if checker is None:
        print("veraPDF is not here and could not be installed: the papers were NOT checked")
        return 0
    with tempfile.TemporaryDirectory() as folder:
        papers = write_papers(Path(folder))
        found = [_passes(checker, norm, papers) for norm in NORMS]
    return 0 if all(found) else 1


def write_papers(folder: Path) -> list[Path]:
    """Cards, convocations, and the papers of each meeting at which something was voted."""
    file = folder / "demonstration.secretariat"
    os.environ["SECRETARIAT_HOME"] = str(folder)
    secretariat(["demo", str(file), "--no-window", "--members", "40"])
    app = Application(Store.open(file))
    try:
        app.print_cards(folder / "cards.pdf")
        app.print_convocations(app.next_assembly_reference(), folder / "convocations.pdf")
        app.print_attendance_sheet(app.next_assembly_reference(), folder / "attendance-to-sign.pdf")
        for meeting in app.meetings.meetings():
            numbers = [each.number for each in app.voting.resolutions(meeting.id) if each.figures]
            if numbers and app.register.approval(meeting.id).next_step is MinutesState.SIGNED:
                annex = AddAnnex(meeting_id=meeting.id, title="Budget", file_name="budget.csv", content=b"Poste;Euros")
                app.writing.add_annex(annex)
                (folder / "signed-annexed.pdf").write_bytes(app.register.paper_pdf(app.register.sign(meeting.id)))
            if numbers:
                app.print_minutes(meeting.reference, folder / f"minutes-{meeting.reference}.pdf")
                app.print_attendance_sheet(meeting.reference, folder / f"attendance-{meeting.reference}.pdf")
                extract = ["extract", meeting.reference, "--resolutions", ",".join(map(str, numbers))]
                secretariat(["--db", str(file), *extract, str(folder / f"extract-{meeting.reference}.pdf")])
    finally:
        app.store.close()
    papers = sorted(folder.glob("*.pdf"))
    kinds = {paper.stem.partition("-")[0] for paper in papers}
    assert kinds == {"cards", "convocations", "attendance", "minutes", "extract", "signed"}, kinds
    return papers


def _checker() -> str | None:
    own = ROOT / "build" / "verapdf"
    path = f"{os.environ['PATH']}{os.pathsep}{own / 'bin'}"
    if not shutil.which("verapdf", path=path) and shutil.which("micromamba"):
        install = ["timeout", "600", "micromamba", "create", "-qy", "-p", str(own), "-c", "conda-forge", "verapdf"]
        subprocess.run(install, capture_output=True, check=False)
    return shutil.which("verapdf", path=path)


def _passes(checker: str, norm: str, papers: list[Path]) -> bool:
    path = f"{Path(checker).parent}{os.pathsep}{os.environ['PATH']}"  # its Java lies beside it
    run = [checker, "--flavour", norm, "--format", "text", "--verbose", *map(str, papers)]
    said = subprocess.run(run, capture_output=True, text=True, check=False, env={**os.environ, "PATH": path})
    passed = sum(line.startswith("PASS") for line in said.stdout.splitlines())
    print(f"{NORMS[norm]}: {passed} of {len(papers)} papers without an error")
    if passed < len(papers):
        print(said.stdout, said.stderr)
    return passed == len(papers)


if __name__ == "__main__":
    sys.exit(main())
