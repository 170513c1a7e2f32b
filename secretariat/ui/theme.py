"""Manage the theme: light, dark or system colours, three text sizes and high contrast."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from pathlib import Path

from PySide6.QtCore import QObject, QStandardPaths, Qt, Signal
from PySide6.QtGui import QColor, QFont, QFontDatabase, QPalette
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.core.resources import read_icon_svg, resource_path
from secretariat.core.tones import OptionalTone
from secretariat.ui.design_tokens import ButtonKind, LabelRole, high_contrast, load_design_tokens

FAMILY = "Inter"
FALLBACKS = ["Segoe UI Variable", "Segoe UI", "Noto Sans", "DejaVu Sans"]
SCHEMES = ("system", "light", "dark")
TEXT_SIZES = (100, 112, 125)

_loaded: set[str] = set()  # the font files that Qt has
_current: Theme | None = None
_restyle_callbacks: list[Callable[[], None]] = []


def load_first_font() -> None:
    """Load only the regular font face, for the first paint at startup."""
    _load(resource_path("fonts", "inter", "Inter-Regular.ttf"))


@cache
def _set_fusion_style() -> None:
    """Replace the system's style, once per process: doing so again would restyle every widget."""
    _application().setStyle("Fusion")


@cache
def load_fonts() -> None:
    """Register all bundled fonts with Qt, once per process. Without them the fallback fonts are used."""
    for file in sorted(resource_path("fonts").rglob("*.ttf")):
        _load(file)


def _load(file: Path) -> None:
    if str(file) not in _loaded:
        QFontDatabase.addApplicationFont(str(file))
        _loaded.add(str(file))


def make_font(pixels: int, weight: int = 400) -> QFont:
    """Create the application font with a pixel size and a CSS weight."""
    font = QFont()
    font.setFamilies([FAMILY, *FALLBACKS])
    font.setPixelSize(pixels)
    font.setWeight(QFont.Weight(weight))
    # Keep text widths equal on all systems: by default Windows snaps each letter to whole pixels.
    font.setHintingPreference(QFont.HintingPreference.PreferVerticalHinting)
    return font


def with_tabular_figures(font: QFont) -> QFont:
    """Return a copy of a font with equal-width digits. Use it for numbers only: it also widens hyphens."""
    tabular = QFont(font)
    tabular.setFeature(QFont.Tag("tnum"), 1)
    return tabular


def current() -> Theme:
    """Return the active theme, or a default light one before :meth:`Theme.apply` is called."""
    global _current
    if _current is None:
        _current = Theme()
    return _current


def on_restyle(callback: Callable[[], None]) -> Callable[[], None]:
    """Register a function to call whenever any theme is applied, before widgets are repainted. Use as a decorator."""
    _restyle_callbacks.append(callback)
    return callback


class Theme(QObject):
    """Provide the active colours, fonts and sizes. Emits ``changed`` after restyling."""

    changed = Signal()

    def __init__(self, scheme: str = "light", text_size: int = 100) -> None:
        super().__init__()
        self._scheme = scheme if scheme in SCHEMES else "system"
        self._size = text_size if text_size in TEXT_SIZES else 100
        self._colours: dict[str, str] = {}
        self._cache: dict[str, QColor] = {}
        self._fonts: dict[tuple[str, int | None], QFont] = {}
        self._folder: Path | None = None
        self._is_applying = False
        self._choose_colours()

    @property
    def scheme(self) -> str:
        """Return the chosen colour scheme: ``system``, ``light`` or ``dark``."""
        return self._scheme

    @property
    def size(self) -> int:
        """Return the text size in percent: 100, 112 or 125."""
        return self._size

    def hex(self, name: str) -> str:
        """Return the colour of a token as ``#RRGGBB``."""
        return self._colours[name]

    def color(self, name: str) -> QColor:
        """Return the colour of a token. The object is shared and must not be modified."""
        colour = self._cache.get(name)
        if colour is None:
            colour = QColor(self._colours[name])
            self._cache[name] = colour
        return colour

    def px(self, pixels: int) -> int:
        """Scale a pixel length by the chosen text size."""
        return round(pixels * self._size / 100)

    def font(self, step: str, weight: int | None = None) -> QFont:
        """Return the font of a type scale step (``body``, ``small``…), optionally with another weight."""
        font = self._fonts.get((step, weight))
        if font is None:
            font_step = load_design_tokens().steps[step]
            font = make_font(self.px(font_step.px), weight or font_step.weight)
            self._fonts[(step, weight)] = font
        return font

    def apply_minimal(self) -> None:
        """Activate only the colours and the regular font, for the first paint. :meth:`apply` does the rest."""
        global _current
        _current = self
        load_first_font()
        self._choose_scheme()

    def apply(self) -> None:
        """Apply this theme to the application, and follow later changes of the system's colour scheme."""
        global _current
        app = _application()
        load_fonts()
        _set_fusion_style()
        _current = self
        self._fonts.clear()
        self.restyle()
        app.styleHints().colorSchemeChanged.connect(self._on_system_scheme_changed, Qt.ConnectionType.UniqueConnection)

    def choose(self, *, scheme: str | None = None, text_size: int | None = None) -> None:
        """Change the scheme or the text size of the running program."""
        if scheme in SCHEMES:
            self._scheme = scheme
        if text_size in TEXT_SIZES:
            self._size = text_size
        self.restyle()

    def restyle(self) -> None:
        """Apply the palette, fonts and style sheet to all widgets, then emit ``changed``."""
        from secretariat.ui.design_tokens import build_stylesheet

        app = _application()
        self._is_applying = True
        self._choose_scheme()
        app.setFont(self.font("body"))
        app.setPalette(self._build_palette())

        qss = build_stylesheet(self, self._write_icon_files())
        # A sheet on each window would build pages faster. But on Windows a tooltip has no parent, so Qt would
        # lay its text out as HTML before the sheet's plain-text rule reached it.
        if qss != app.styleSheet():  # setting it restyles every widget, even if it is unchanged
            app.setStyleSheet("")  # replacing a sheet in one step takes Qt about five times as long
            app.setStyleSheet(qss)

        for callback in _restyle_callbacks:
            callback()
        for widget in app.allWidgets():
            widget.update()
        self._is_applying = False
        self.changed.emit()

    def _on_system_scheme_changed(self) -> None:
        if not self._is_applying and self._scheme == "system":
            self.restyle()

    def _choose_scheme(self) -> None:
        qt_schemes = {"light": Qt.ColorScheme.Light, "dark": Qt.ColorScheme.Dark}
        _application().styleHints().setColorScheme(qt_schemes.get(self._scheme, Qt.ColorScheme.Unknown))
        self._choose_colours()

    def _choose_colours(self) -> None:
        app = QApplication.instance()
        hints = app.styleHints() if isinstance(app, QApplication) else None

        is_dark = self._scheme == "dark"
        if hints is not None and self._scheme == "system":
            is_dark = hints.colorScheme() == Qt.ColorScheme.Dark
        colours = load_design_tokens().dark if is_dark else load_design_tokens().light
        if hints is not None and hints.accessibility().contrastPreference() == Qt.ContrastPreference.HighContrast:
            colours = high_contrast(colours)

        self._colours = colours
        self._cache.clear()
        self._fonts.clear()

    def _build_palette(self) -> QPalette:
        role = QPalette.ColorRole
        group = QPalette.ColorGroup
        role_tokens = {
            role.Window: "window",
            role.WindowText: "text",
            role.Base: "surface",
            role.AlternateBase: "window",
            role.Text: "text",
            role.Button: "surface",
            role.ButtonText: "text",
            role.BrightText: "on_accent",
            role.PlaceholderText: "text3",
            role.Link: "accent_text",
            role.LinkVisited: "accent_text",
            role.Highlight: "accent",
            role.HighlightedText: "on_accent",
            role.Accent: "accent",
            role.ToolTipBase: "inverse",
            role.ToolTipText: "on_inverse",
            role.Light: "surface",
            role.Midlight: "sunken",
            role.Mid: "border",
            role.Dark: "border_strong",
            role.Shadow: "text",
        }

        faint = {role.WindowText, role.Text, role.ButtonText, role.PlaceholderText, role.Link, role.LinkVisited}
        palette = QPalette()
        for colour_role, name in role_tokens.items():
            palette.setColor(group.Active, colour_role, self.color(name))
            palette.setColor(group.Inactive, colour_role, self.color(name))
            palette.setColor(group.Disabled, colour_role, self.color("text3" if colour_role in faint else name))

        palette.setColor(group.Disabled, role.Base, self.color("window"))
        palette.setColor(group.Disabled, role.Highlight, self.color("sunken"))
        palette.setColor(group.Disabled, role.HighlightedText, self.color("text3"))
        return palette

    def _write_icon_files(self) -> dict[str, str]:
        """Write the themed icons that a style sheet can only read from files; return their paths by name."""
        specs = {
            "tick": ("check", "on_accent"),
            "dash": ("minus", "on_accent"),
            "down": ("down", "text2"),
            "down_off": ("down", "text3"),
            "up": ("up", "text2"),
            "left": ("left", "text2"),
            "right": ("right", "text2"),
            "calendar": ("calendar", "text2"),
        }

        folder = self._ensure_icon_folder()
        paths: dict[str, str] = {}
        for sign, (name, token) in specs.items():
            colour = self.hex(token)
            is_bold = token == "on_accent"
            file = folder / f"{name}-{colour.lstrip('#')}-{'bold' if is_bold else 'line'}.svg"
            if not file.is_file():
                drawing = read_icon_svg(name).replace("#000000", colour)
                if is_bold:
                    drawing = drawing.replace('stroke-width="1.5"', 'stroke-width="2.4"')
                file.write_text(drawing, encoding="utf-8")
            paths[sign] = file.as_posix()
        return paths

    def _ensure_icon_folder(self) -> Path:
        import tempfile

        if self._folder is None or not self._folder.is_dir():
            cache_location = QStandardPaths.writableLocation(QStandardPaths.StandardLocation.CacheLocation)
            folder = Path(cache_location or tempfile.gettempdir()) / "theme"
            try:
                folder.mkdir(parents=True, exist_ok=True)
                (folder / ".written").touch()
            except OSError:
                folder = Path(tempfile.mkdtemp(prefix="theme-"))
            self._folder = folder
        return self._folder


def set_prop(
    widget: QWidget,
    *,
    kind: ButtonKind | None = None,
    role: LabelRole | None = None,
    tone: OptionalTone | None = None,
    **values: object,
) -> None:
    """Change dynamic properties that the style sheet reads, and restyle the widget if one really changed."""
    typed = {"kind": kind, "role": role, "tone": tone}
    values.update({name: value for name, value in typed.items() if value is not None})

    changed = False
    for name, value in values.items():
        if widget.property(name) != value:
            widget.setProperty(name, value)
            changed = True

    if changed and widget.testAttribute(Qt.WidgetAttribute.WA_WState_Polished):  # else it is styled when first shown
        widget.style().unpolish(widget)
        widget.style().polish(widget)
        widget.update()


def _application() -> QApplication:
    app = QApplication.instance()
    if not isinstance(app, QApplication):
        raise RuntimeError("the theme needs a QApplication")
    return app
