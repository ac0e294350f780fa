"""The light and dark colour themes of all views, and the CSS that switches between them.

The state colours are the Okabe-Ito palette, which is colour-blind safe. Each has a variant for strokes and text with at
least 4.5:1 contrast to the theme's background, because yellow on white and blue on black would be hard to see.
"""

from __future__ import annotations

from typing import Literal

Theme = Literal["light", "dark", "auto"]

#: Maps each colour token to its (light, dark) values.
COLOURS: dict[str, tuple[str, str]] = {
    "panel": ("#f6f7f9", "#16181c"),
    "card": ("#ffffff", "#202329"),
    "line": ("#d5d9e0", "#3a3f48"),
    "hairline": ("#e7eaef", "#2c3038"),
    "ink": ("#1c2129", "#e8eaee"),
    "muted": ("#586171", "#a3abb8"),
    "faint": ("#838c9b", "#737c8a"),
    "accent": ("#0072b2", "#56b4e9"),
    "actor": ("#5636e8", "#b3a6ff"),
    "off": ("#2b303c", "#07080a"),
    "track": ("#e4e7ec", "#343942"),
    "well": ("#eef0f3", "#101215"),
    "shadow": ("#00000038", "#00000066"),
    "highlight": ("#e69f002e", "#e69f002e"),
    "selection": ("#56b4e933", "#56b4e933"),
    "on-dark": ("#ffffff", "#ffffff"),
    "on-light": ("#1c2129", "#14161a"),
    "green": ("#009e73", "#009e73"),
    "green-line": ("#00795a", "#1fc497"),
    "yellow": ("#f0e442", "#f0e442"),
    "yellow-line": ("#756b00", "#f0e442"),
    "sky": ("#56b4e9", "#56b4e9"),
    "sky-line": ("#1a6fa3", "#56b4e9"),
    "orange": ("#e69f00", "#e69f00"),
    "orange-line": ("#8c5e00", "#f0b429"),
    "vermillion": ("#d55e00", "#d55e00"),
    "vermillion-line": ("#b04b00", "#ff7f2a"),
    "purple": ("#cc79a7", "#cc79a7"),
    "purple-line": ("#a34d7e", "#dd93bb"),
    "blue": ("#0072b2", "#0072b2"),
    "blue-line": ("#005a8d", "#4ba3d9"),
    "grey": ("#999999", "#8a8f98"),
    "grey-line": ("#6b7078", "#a3a8b0"),
}

#: The tokens that follow the user's palette where the system forces colours. The states keep their colours.
_FORCED = {
    **dict.fromkeys(("panel", "card", "well"), "Canvas"),
    **dict.fromkeys(("ink", "muted"), "CanvasText"),
    "accent": "LinkText",
    **{
        token: f"color-mix(in srgb,CanvasText {share}%,Canvas)"
        for token, share in (("faint", 65), ("line", 45), ("track", 25), ("hairline", 15))
    },
}

FONT = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Helvetica Neue', 'DejaVu Sans', sans-serif"
MONO = "ui-monospace, SFMono-Regular, Menlo, Consolas, 'DejaVu Sans Mono', monospace"


def colour(token: str, theme: Theme) -> str:
    """Return a colour for an SVG or HTML attribute.

    In the ``auto`` theme, it is a CSS variable that falls back to the light colour.

    >>> colour("accent", "light"), colour("accent", "auto")
    ('#0072b2', 'var(--k8s-accent,#0072b2)')
    """
    light, dark = COLOURS[token]
    if theme == "auto":
        return f"var(--k8s-{token},{light})"
    return dark if theme == "dark" else light


def variables(theme: Literal["light", "dark"]) -> str:
    """Return the CSS variable declarations of one theme: ``--k8s-ink:#1c2129;...``."""
    index = 1 if theme == "dark" else 0
    return "".join(f"--k8s-{token}:{pair[index]};" for token, pair in COLOURS.items())


def theme_css(selector: str) -> str:
    """Return CSS that gives ``selector`` the theme of the page that it is on.

    The page's declared theme (JupyterLab, nbconvert, VS Code and marimo mark their bodies) overrides the system's
    setting, and the element's own ``data-theme`` overrides both.

    Where the system forces colours, it sets the text, the surfaces and the theme, whatever the page declares. The
    browser's own adjustment is off, because it removes the fills that show states and leaves SVG and canvas unchanged.
    """
    light, dark = variables("light"), variables("dark")
    marked_light = (
        f'[data-jp-theme-light="true"] {selector},body.vscode-light {selector},body[data-theme="light"] {selector},'
        f'body.vscode-high-contrast-light {selector},{selector * 3}[data-theme="light"]'
    )
    # VS Code's light high-contrast theme sets both classes.
    marked_dark = (
        f'[data-jp-theme-light="false"] {selector},body.vscode-dark {selector},body[data-theme="dark"] {selector},'
        f"body.vscode-high-contrast:not(.vscode-high-contrast-light) {selector},"
        f'{selector * 3}[data-theme="dark"]'
    )
    return (
        f"{selector}{{{light}color-scheme:light}}"
        f"@media (prefers-color-scheme:dark){{{selector}{{{dark}color-scheme:dark}}}}"
        f"{marked_light}{{{light}color-scheme:light}}"
        f"{marked_dark}{{{dark}color-scheme:dark}}"
        f"@media (forced-colors:active){{{selector}{{forced-color-adjust:none}}"
        f"{selector * 4}:not([data-theme]){{{_forced()}}}}}"
    )


def _forced() -> str:
    """Return the declarations for forced colours. The system's scheme chooses between a state's two colours."""
    values = {token: f"light-dark({light},{dark})" for token, (light, dark) in COLOURS.items() if light != dark}
    declared = "".join(f"--k8s-{token}:{value};" for token, value in (values | _FORCED).items())
    return f"{declared}color-scheme:light dark;color:CanvasText"


def report_css(rules: str) -> str:
    """Return the style sheet of a standalone HTML report: the system's theme, followed by ``rules``.

    ``--paper`` is the background of the page, and ``--card`` is the background of a box on it.
    """
    light = f"{variables('light')}--paper:var(--k8s-card);--card:var(--k8s-panel)"
    dark = f"{variables('dark')}--paper:var(--k8s-panel);--card:var(--k8s-card)"
    return f":root{{color-scheme:light dark;{light}}}@media (prefers-color-scheme:dark){{:root{{{dark}}}}}{rules}"
