# Build one folder with the program, its resources, migrations and supported languages. This spec is used on
# Windows, Wine and Linux. See docs/releasing.md.
import re
import sys
from importlib.util import find_spec
from pathlib import Path, PurePath

sys.path[:0] = [SPECPATH, str(Path(SPECPATH, "packaging"))]

import bundled
from icon import write_icon
from PyInstaller.config import CONF
from PyInstaller.utils.hooks import collect_data_files, collect_delvewheel_libs_directory, collect_submodules

from secretariat import __version__
from secretariat.core.catalogues import compile_beside

if find_spec("sqlcipher3") is None:
    sys.exit("A built program must open protected files. Build it with a Python for which sqlcipher3 has a wheel.")

root = Path(SPECPATH)
is_windows = sys.platform == "win32"
# Strip comments and source locations from the catalogues; only translators need them.
locale = Path(CONF["workpath"], "locale")
locale.mkdir(parents=True, exist_ok=True)
for po in (root / "resources" / "locale").glob("*.po"):
    lines = po.read_bytes().splitlines(keepends=True)
    (locale / po.name).write_bytes(b"".join(line for line in lines if not line.startswith(b"#")))
    compile_beside(locale / po.name)
(locale / "reworded.json").write_bytes((root / "resources" / "locale" / "reworded.json").read_bytes())

datas = [
    (str(locale), "secretariat/resources/locale"),
    *(
        (str(resource), "secretariat/resources" + (f"/{resource.name}" if resource.is_dir() else ""))
        for resource in (root / "resources").iterdir()
        if resource.name != "locale"
    ),
    (str(root / "secretariat" / "db" / "migrations"), "secretariat/db/migrations"),
]
datas += collect_data_files("odfdo", includes=["templates/*"])
datas += collect_data_files("docx", includes=["templates/*.*"])
if is_windows:
    datas += collect_data_files("tzdata", excludes=["**/*.py"])
# rapidfuzz ships the same C++ library as Hunspell. PyInstaller would keep only that copy, which Hunspell cannot find.
datas, binaries = collect_delvewheel_libs_directory("hunspell", "chunspell.libs", datas=datas)

# Keep LGPL libraries in separate files so that users can replace them.
replaceable = ["PySide6", "shiboken6", "shibokensupport", "psycopg", "pycountry", "stdnum"]
analysis = Analysis(
    [str(root / "secretariat" / "__main__.py")],
    pathex=[str(root)],
    binaries=binaries,
    datas=datas,
    hiddenimports=[
        *collect_submodules("secretariat"),
        "holidays.countries.france",
        *collect_submodules("schwifty.checksum"),
        # Each member state's VAT numbers, imported by name.
        *filter(find_spec, (f"stdnum.{country}{part}" for country in bundled.VAT_COUNTRIES for part in ("", ".vat"))),
        "logging.config",  # imported by migrations, which are bundled as data
        "psycopg",
        "psycopg_binary",
    ],
    excludes=[
        "tkinter",
        "numpy",
        "pandas",
        "matplotlib",
        "IPython",
        "setuptools",
        "pkg_resources",
        "pip",
        "pytest",
        "hypothesis",
        "pygments",
        "doctest",
        "lib2to3",
        "greenlet",
        "PySide6.QtQml",
        "PySide6.QtQuick",
        "PySide6.QtOpenGL",
        "PySide6.QtOpenGLWidgets",
        "PySide6.QtDBus",
        "PySide6.QtTest",
        "PySide6.QtUiTools",
        "PIL.ImageTk",
        "PIL.ImageQt",
        "PIL._avif",
        "PIL._webp",
        "PIL._imagingcms",
        "PIL._imagingtk",
        "PIL._imagingft",
        "sqlalchemy.dialects.mysql",
        "sqlalchemy.dialects.oracle",
        "sqlalchemy.dialects.mssql",
        "alembic.testing",
        "sqlalchemy.testing",
        "lxml.objectify",
        "lxml.html",
        "lxml.isoschematron",
        "lxml.sax",
        "rapidfuzz.fuzz_cpp_avx2",
        "rapidfuzz.distance.metrics_cpp_avx2",  # optional AVX2 variants
        "multiprocessing",
        "xmlrpc",
        "pdb",
        "unittest",
        "pydoc_data",
    ],
    # schwifty discovers its checksum modules by listing their files. python-docx opens its templates through
    # docx/parts/.., so that folder must exist.
    module_collection_mode={
        **{name: "pyc" for name in replaceable},
        "schwifty.checksum": "pyz+py",
        "docx.parts": "pyz+py",
    },
    noarchive=False,
)

LOCALES = {"root", "fr", "fr_FR", "fr_NC", "en", "en_001", "en_150", "en_GB", "en_US"}
QT_TRANSLATIONS = {"qtbase_fr.qm", "qtbase_en.qm"}
PLUGINS = re.compile(
    r"(lib)?(qwindows|qoffscreen|qxcb|composeplatforminputcontextplugin|ibusplatforminputcontextplugin"
    r"|qxdgdesktopportal|cupsprintersupport|qsvg|qsvgicon|qjpeg|qgif|qico)\.(dll|so)"
)
UNUSED = re.compile(
    r"(opengl32sw|(lib)?Qt6?(Qml|Quick|OpenGL|Pdf|VirtualKeyboard|Wayland|WlShell|Egl|EGL|Labs|Designer|Test)\w*"
    r"|lib(gtk|gdk)-3|libgdk_pixbuf-2|metrics_cpp)[\w.-]*",  # metrics_cpp: unused string distances
    re.IGNORECASE,
)
# Data files to keep from libraries that ship worldwide data.
DATA_USED = {
    "dateutil": set(),
    "pycountry": {"iso3166-1.json"},
    "stdnum": set(),
}
# Keep the bank registries of nearby countries only. The German one takes a megabyte, and IBANs are validated by
# their check digits even without a registry.
BANKS = re.compile(r"(generated|manual)_(fr|mc|be|lu|ch|es|it|ad|pt|nl)(\.v2)?\.json")


def wanted(entry):
    """Return whether to bundle a collected file; unused locales, plug-ins and data are dropped."""
    path = PurePath(entry[0].replace("\\", "/"))
    parts = path.parts
    name = path.name
    if "locale-data" in parts:
        return path.stem in LOCALES
    if parts[0] == "PySide6" and "translations" in parts:
        return name in QT_TRANSLATIONS
    if parts[0] == "PySide6" and "plugins" in parts:
        return PLUGINS.fullmatch(name) is not None
    if parts[0] == "alembic" and "templates" in parts:
        return False
    if parts[:2] == ("holidays", "locale"):
        return "fr" in parts
    if parts[:2] == ("schwifty", "bank_registry"):
        return BANKS.fullmatch(name) is not None
    if parts[0].endswith(".dist-info"):
        return name in {"METADATA", "entry_points.txt"}  # licences are copied to a folder of their own
    if parts[0] in DATA_USED:
        return parts[-1] in DATA_USED[parts[0]] or path.suffix in {".pyc", ".pyd", ".so"}
    return UNUSED.fullmatch(name) is None


analysis.binaries = [entry for entry in analysis.binaries if wanted(entry)]
analysis.datas = [entry for entry in analysis.datas if wanted(entry)]
# Bundle package metadata so that « À propos » can show the licences.
report = bundled.Report(analysis, root, __version__)
analysis.datas += report.metadata()


def build_executables():
    """Build the executable and, on Windows, a second one for the console; both share ``secretariat.pkg``."""
    archive = PYZ(analysis.pure)
    shared = {"exclude_binaries": True, "upx": False}
    if not is_windows:
        return [EXE(archive, analysis.scripts, name="secretariat", console=True, **shared)]
    shared["icon"] = str(write_icon(root / "resources" / "icons" / "app.svg", Path(workpath, "secretariat.ico")))
    shared["manifest"] = str(root / "packaging" / "secretariat.manifest")
    return [
        EXE(
            archive,
            analysis.scripts,
            name=name,
            console=is_console,
            append_pkg=False,
            disable_windowed_traceback=True,
            version=bundled.version_resource(name, __version__),
            **shared,
        )
        for name, is_console in (("secretariat", False), ("secretariat-console", True))
    ]


finished = Path(DISTPATH, "secretariat")
COLLECT(
    *build_executables(),
    analysis.binaries,
    analysis.datas,
    name=finished.name,
    upx=False,
    strip=sys.platform.startswith("linux"),
)
if is_windows:  # shells prefer a .com to an .exe of the same name
    (finished / "secretariat-console.exe").replace(finished / "secretariat.com")
    (finished / "secretariat-console.pkg").unlink()
report.write(finished)
