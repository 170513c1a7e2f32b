# One folder with the program, its resources, its migrations and only the languages it speaks: the same file for
# Windows, for Wine and for Linux. packaging/README.md tells how it is used.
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
from secretariat.base.catalogues import compile_beside

root = Path(SPECPATH)
is_windows = sys.platform == "win32"
# The catalogues go without the places of their messages, which only translators read.
locale = Path(CONF["workpath"], "locale")
locale.mkdir(parents=True, exist_ok=True)
for po in (root / "resources" / "locale").glob("*.po"):
    lines = po.read_bytes().splitlines(keepends=True)
    (locale / po.name).write_bytes(b"".join(line for line in lines if not line.startswith(b"#")))
    compile_beside(locale / po.name)

datas = [
    (str(locale), "secretariat/resources/locale"),
    *(
        (str(each), "secretariat/resources" + (f"/{each.name}" if each.is_dir() else ""))
        for each in (root / "resources").iterdir()
        if each.name != "locale"
    ),
    (str(root / "secretariat" / "store" / "migrations"), "secretariat/store/migrations"),
]
datas += collect_data_files("odfdo", includes=["templates/*"])
if is_windows:
    datas += collect_data_files("tzdata", excludes=["**/*.py"])

# Libraries under the LGPL stand in files of their own, so that a user may replace them.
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
        "logging.config",  # of migrations, which are read as files
        "psycopg",
        "psycopg_binary",
    ],
    excludes=[
        "tkinter", "numpy", "pandas", "matplotlib", "IPython", "setuptools", "pkg_resources", "pip", "pytest", "hypothesis", "pygments",
        "doctest", "lib2to3", "greenlet",
        "PySide6.QtQml", "PySide6.QtQuick", "PySide6.QtOpenGL", "PySide6.QtOpenGLWidgets", "PySide6.QtDBus",
        "PySide6.QtTest", "PySide6.QtUiTools",
        "PIL.ImageTk", "PIL.ImageQt", "PIL._avif", "PIL._webp", "PIL._imagingcms", "PIL._imagingtk", "PIL._imagingft",
        "sqlalchemy.dialects.mysql", "sqlalchemy.dialects.oracle", "sqlalchemy.dialects.mssql",
        "alembic.testing", "sqlalchemy.testing",
        "reportlab.graphics", "lxml.objectify", "lxml.html", "lxml.isoschematron", "lxml.sax",
        "rapidfuzz.fuzz_cpp_avx2", "rapidfuzz.distance.metrics_cpp_avx2",  # the same for newer processors
        "_hashlib",  # Python's own sums do
        "charset_normalizer", "multiprocessing", "xmlrpc", "pdb", "unittest", "pydoc_data",
    ],
    # schwifty lists the files of its checksums to find them.
    module_collection_mode={**{name: "pyc" for name in replaceable}, "schwifty.checksum": "pyz+py"},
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
    r"|lib(gtk|gdk)-3|libgdk_pixbuf-2|metrics_cpp)[\w.-]*",  # metrics: distances that are measured by nothing here
    re.IGNORECASE,
)
# Of libraries that carry the data of the whole world, what is read here.
DATA_USED = {
    "dateutil": set(),
    "pycountry": {"iso3166-1.json"},
    "stdnum": set(),
}
# Lists of banks of the countries that are near; the German one alone is a megabyte, and their accounts are checked by
# their own digits all the same.
BANKS = re.compile(r"(generated|manual)_(fr|mc|be|lu|ch|es|it|ad|pt|nl)(\.v2)?\.json")

# Modules that bring a lot which is never used here, and what takes their place.
REPLACED = {
    "holidays.countries": root / "packaging" / "replaced" / "holidays" / "countries" / "__init__.py",
}
# Packages with many docstrings, which nobody reads here.
WORDY = {
    "secretariat", "sqlalchemy", "alembic", "odfdo", "icalendar", "dns", "xlsxwriter", "jinja2", "babel", "more_itertools",
    "PIL", "phonenumbers", "holidays", "dateutil", "asyncio", "email",
}
LEFT_OUT = re.compile(r"holidays\.(countries\.(?!france$)|financial\.)\w+|PIL\.(?!(Bmp|Gif|Jpeg|Png|Ppm)I)\w+ImagePlugin")


def wanted(entry):
    """Whether a collected file is of use: locales and plug-ins that are not ours weigh more than the program."""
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
    """``entries`` with the modules of ``sources`` read from other files; the rest is not compiled again."""
    changed = [entry for entry in entries if entry[0] not in sources]
    changed += [(name, str(source), "PYMODULE") for name, source in sources.items()]
    compiled = CONF["code_cache"].get(id(entries), {})
    CONF["code_cache"][id(changed)] = {name: code for name, code in compiled.items() if name not in sources}
    return changed


def without_docstrings(name, source):
    """The code of a module as ``python -OO`` makes it, which libraries expect; ours keeps its assertions."""
    if not name.startswith("secretariat"):
        return compile(Path(source).read_bytes(), source, "exec", dont_inherit=True, optimize=2)
    tree = ast.parse(Path(source).read_bytes())
    for node in ast.walk(tree):
        if isinstance(node, ast.ClassDef) and node.decorator_list:
            continue  # a dataclass without one would write its own at each start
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
# What is shipped says under which licence, in « À propos » too: its metadata comes along.
report = bundled.Report(analysis, root, __version__)
analysis.datas += report.metadata()


def programs(version, modules, name="secretariat"):
    """The windowed program and, on Windows, where that prints nothing, one for the commands: they share ``name.pkg``."""
    archive = PYZ(modules, name=str(Path(workpath, f"{name}.pyz")))
    shared = {"exclude_binaries": True, "upx": False}
    if not is_windows:
        return [EXE(archive, analysis.scripts, name=name, console=True, **shared)]
    shared["icon"] = str(write_icon(root / "resources" / "icons" / "app.svg", Path(workpath, "secretariat.ico")))
    shared["manifest"] = str(root / "packaging" / "secretariat.manifest")
    return [
        EXE(
            archive, analysis.scripts, name=each, console=is_console, append_pkg=False, disable_windowed_traceback=True,
            version=bundled.version_resource(each, version), **shared,
        )
        for each, is_console in ((name, False), (f"{name}-console", True))
    ]


def join(folder, name):
    """``name.com`` is what a console starts for ``name``, and reads the package of that name as ``name.exe`` does."""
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

# A build of a lower version to upgrade from, asked for by packaging/try_windows.sh: only the programs differ.
older = os.environ.get("SECRETARIAT_OLDER")
if older and is_windows:
    package = Path(workpath, "older", "__init__.py")
    package.parent.mkdir(parents=True, exist_ok=True)
    package.write_text(f'"""A lower version, for the tests of upgrades."""\n\n__version__ = "{older}"\n', encoding="utf-8")
    COLLECT(*programs(older, with_other_sources(modules, {"secretariat": package}), "older"), name="older", upx=False)
    join(Path(DISTPATH, "older"), "older")
