# Build one folder with the program, its resources, migrations and supported languages. This spec is used on
# Windows, Wine and Linux. See packaging/README.md.
import ast
import os
import re
import sys
from importlib.util import find_spec
from pathlib import Path, PurePath

sys.path[:0] = [SPECPATH, str(Path(SPECPATH, "packaging"))]

import bundled
from icon import write_icon
from one_openssl import with_one_openssl
from PyInstaller.config import CONF
from PyInstaller.utils.hooks import collect_data_files, collect_submodules

from secretariat import __version__
from secretariat.core.catalogues import compile_beside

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

# Keep LGPL libraries in separate files so that users can replace them.
replaceable = ["PySide6", "shiboken6", "shibokensupport", "psycopg", "pycountry", "stdnum"]
analysis = Analysis(
    [str(root / "secretariat" / "__main__.py")],
    pathex=[str(root)],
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
        "reportlab.graphics",
        "lxml.objectify",
        "lxml.html",
        "lxml.isoschematron",
        "lxml.sax",
        "rapidfuzz.fuzz_cpp_avx2",
        "rapidfuzz.distance.metrics_cpp_avx2",  # optional AVX2 variants
        "_hashlib",  # the built-in hash implementations are enough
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

# Lightweight replacements for modules with many unused imports.
REPLACED = {
    "holidays.countries": root / "packaging" / "replaced" / "holidays" / "countries" / "__init__.py",
}
# Packages whose docstrings are stripped to save space.
WORDY = {
    "secretariat",
    "sqlalchemy",
    "alembic",
    "odfdo",
    "icalendar",
    "dns",
    "xlsxwriter",
    "jinja2",
    "babel",
    "more_itertools",
    "PIL",
    "phonenumbers",
    "holidays",
    "dateutil",
    "asyncio",
    "email",
}
LEFT_OUT = re.compile(
    r"holidays\.(countries\.(?!france$)|financial\.)\w+|PIL\.(?!(Bmp|Gif|Jpeg|Png|Ppm)I)\w+ImagePlugin"
)


def wanted(entry):
    """Return whether to bundle a collected file; unused locales, plug-ins and data are dropped."""
    path = PurePath(entry[0].replace("\\", "/"))
    parts, name = path.parts, path.name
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
if is_windows:
    analysis.binaries = with_one_openssl(analysis.binaries, Path(workpath))
analysis.datas = [entry for entry in analysis.datas if wanted(entry)]


def with_other_sources(entries, sources):
    """Return ``entries`` with the modules in ``sources`` replaced, keeping the cached code of the others."""
    changed = [entry for entry in entries if entry[0] not in sources]
    changed += [(name, str(source), "PYMODULE") for name, source in sources.items()]
    compiled = CONF["code_cache"].get(id(entries), {})
    CONF["code_cache"][id(changed)] = {name: code for name, code in compiled.items() if name not in sources}
    return changed


def without_docstrings(name, source):
    """Compile libraries as ``python -OO`` does; strip docstrings from our modules but keep their assertions."""
    if not name.startswith("secretariat"):
        return compile(Path(source).read_bytes(), source, "exec", dont_inherit=True, optimize=2)
    tree = ast.parse(Path(source).read_bytes())
    for node in ast.walk(tree):
        if isinstance(node, ast.ClassDef) and node.decorator_list:
            continue  # a dataclass without a docstring generates one at every start
        if isinstance(node, (ast.Module, ast.ClassDef, ast.FunctionDef)) and ast.get_docstring(node, clean=False):
            node.body = node.body[1:] or [ast.copy_location(ast.Pass(), node.body[0])]
    return compile(tree, source, "exec", dont_inherit=True)


analysis.pure[:] = [entry for entry in analysis.pure if not LEFT_OUT.fullmatch(entry[0])]
CONF["code_cache"].setdefault(id(analysis.pure), {}).update(
    (name, without_docstrings(name, source))
    for name, source, _kind in analysis.pure
    if name.partition(".")[0] in WORDY and str(source).endswith(".py")
)
modules = with_other_sources(analysis.pure, REPLACED)
# Bundle package metadata so that « À propos » can show the licences.
report = bundled.Report(analysis, root, __version__)
analysis.datas += report.metadata()


def programs(version, modules, name="secretariat"):
    """Build the executable and, on Windows, a second one for the console; both share ``name.pkg``."""
    archive = PYZ(modules, name=str(Path(workpath, f"{name}.pyz")))
    shared = {"exclude_binaries": True, "upx": False}
    if not is_windows:
        return [EXE(archive, analysis.scripts, name=name, console=True, **shared)]
    shared["icon"] = str(write_icon(root / "resources" / "icons" / "app.svg", Path(workpath, "secretariat.ico")))
    shared["manifest"] = str(root / "packaging" / "secretariat.manifest")
    return [
        EXE(
            archive,
            analysis.scripts,
            name=exe_name,
            console=is_console,
            append_pkg=False,
            disable_windowed_traceback=True,
            version=bundled.version_resource(exe_name, version),
            **shared,
        )
        for exe_name, is_console in ((name, False), (f"{name}-console", True))
    ]


def join(folder, name):
    """Rename the Windows console executable to ``name.com``, which shells prefer, and delete its duplicate package."""
    if is_windows:
        Path(folder, f"{name}-console.exe").replace(Path(folder, f"{name}.com"))
        Path(folder, f"{name}-console.pkg").unlink()


finished = Path(DISTPATH, "secretariat")
COLLECT(
    *programs(__version__, modules),
    analysis.binaries,
    analysis.datas,
    name=finished.name,
    upx=False,
    strip=sys.platform.startswith("linux"),
)
join(finished, "secretariat")
report.write(finished)

# Build an older version for the upgrade test in packaging/try_windows.sh; only the executables differ.
older = os.environ.get("SECRETARIAT_OLDER")
if older and is_windows:
    package = Path(workpath, "older", "__init__.py")
    package.parent.mkdir(parents=True, exist_ok=True)
    package.write_text(
        f'"""A lower version, for the tests of upgrades."""\n\n__version__ = "{older}"\n', encoding="utf-8"
    )
    COLLECT(*programs(older, with_other_sources(modules, {"secretariat": package}), "older"), name="older", upx=False)
    join(Path(DISTPATH, "older"), "older")
