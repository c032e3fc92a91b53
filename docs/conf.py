"""Settings of Sphinx for `make docs`. The source folder is the root of the repository, so links work as on GitHub."""

import json
import re
import tomllib
from collections import Counter
from functools import cache
from pathlib import Path

from docutils import nodes
from latex2mathml.converter import convert
from pygments.lexers import TextLexer
from sphinx.search.en import SearchEnglish
from sphinx.util.logging import getLogger

ROOT = Path(__file__).resolve().parents[1]
# the pages that are the index of a folder
FOLDERS = {"results": "studies", "catalogue": "catalogue", "columns": "columns", "api": "api"}

project = "accord"
release = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]["version"]
extensions = ["myst_parser"]
root_doc = "docs/README"
include_patterns = ["README.md", "CONTRIBUTING.md", "CHANGELOG.md", "docs/**.md"]
include_patterns += [
    f"{name}/README.md" for name in ("agents", "models", "experiments", "analysis", "benchmarks")
]
exclude_patterns = [".*", "build", "results"]  # Sphinx would search these large folders
myst_enable_extensions = ["dollarmath", "html_image"]
myst_dmath_allow_space = myst_dmath_allow_digits = False  # as on GitHub, "$5 or $6" is not an equation
myst_heading_anchors = 6
highlight_language = "none"
smartquotes = False  # it would turn --out into a dash
templates_path = ["site/templates"]
html_theme = "pydata_sphinx_theme"
html_title = f"accord {release}"
html_theme_options = {"navbar_center": [], "footer_start": [], "secondary_sidebar_items": ["page-toc"]}
html_context = {"default_mode": "auto"}  # light or dark, as the system
html_sidebars = {"**": ["manual"]}
html_static_path = ["site/static"]
html_css_files = ["manual.css"]
html_extra_path = ["site/root"]
html_math_renderer = "mathml"
html_search_scorer = str(ROOT / "docs/site/scorer.js")
html_copy_source = html_use_index = False


def group_pages(contents):
    """Return the entries of the navigation, with a group for each heading of the list of all pages."""
    groups = {}
    section, caption = "", ""
    pattern = r"^(##+) (.+)|^- \[([^]\n]+)\]\(([\w./-]+)\.md\)"
    for level, heading, title, target in re.findall(pattern, contents, re.MULTILINE):
        if level:
            section = heading if level == "##" else section
            caption = heading if level == "##" else f"{section}: {heading}"
        else:
            groups.setdefault(caption, []).append(f"{title} <{target}>")
    groups.setdefault("Reference", []).append("contents")
    return groups


def add_navigation(app, page, source):
    """Append a hidden table of contents to the front page, or to the index of a folder."""
    groups = {}
    if folder := FOLDERS.get(page.removeprefix("docs/")):
        groups[""] = dict.fromkeys(re.findall(rf"\]\(({folder}/[\w-]+)\.md", source[0]))
    elif page == root_doc:
        groups = group_pages(Path(app.srcdir, "docs/contents.md").read_text(encoding="utf-8"))
    for caption, entries in groups.items():
        options = [":hidden:", f":caption: {json.dumps(caption)}"] if caption else [":hidden:"]
        source[0] += "\n".join(["\n\n```{toctree}", *options, "", *entries, "```\n"])


def add_word_counts(app, page, *_):
    """Tell the search how often each page repeats a word. The index of Sphinx knows only whether the word occurs."""
    if page == "search":
        stem, counts = cache(SearchEnglish({}).stem), {}
        for name in sorted(app.env.found_docs):
            text = re.sub(r"\]\([^)]*\)", "", Path(app.env.doc2path(name)).read_text(encoding="utf-8"))
            stems = Counter(map(stem, re.findall(r"\w{3,}", text.lower())))
            counts[name] = {word: count for word, count in stems.items() if count > 1}
        app.add_js_file(None, body=f"const WORD_COUNTS = {json.dumps(counts, separators=(',', ':'))};")


def write_equation(writer, node):
    """Write an equation as MathML, which browsers typeset without scripts or fonts from the network."""
    tag, display = ("div", "block") if isinstance(node, nodes.math_block) else ("span", "inline")
    # GitHub's environment `aligned` is unknown to latex2mathml, which has the equivalent `split`
    mathml = convert(node.astext().replace("{aligned}", "{split}"), display=display)
    if unknown := re.findall(r"\\[a-zA-Z]+|&(?!#?\w+;)", mathml):
        getLogger(__name__).warning("cannot typeset %s in an equation", ", ".join(unknown), location=node)
    writer.body.append(f'<{tag} class="equation">{mathml}</{tag}>')
    raise nodes.SkipNode


def setup(app):
    """Register the functions above."""
    app.add_lexer("csv", TextLexer)
    app.add_html_math_renderer("mathml", (write_equation, None), (write_equation, None))
    app.connect("source-read", add_navigation)
    app.connect("html-page-context", add_word_counts)
