"""Adapts the manual, which is written to be read in the repository, to MkDocs."""

import logging
import posixpath
import re
from pathlib import Path

from mkdocs.structure.files import File

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
DOCS = ROOT / "docs"
LINK = re.compile(r"\[([^\[\]\n]*)\]\(([^)\s#]*)(#[^)\s]*)?\)")
CODE_OR_LINK = re.compile(r"(?ms:^```.*?^```)|(?m:^ {4}.*)|`[^`\n]*`|" + LINK.pattern)
BLOCK = re.compile(r"(?P<table>\|)|(?P<list>(?:[*-]|\d+\.) )")

log = logging.getLogger("mkdocs.hooks")


def name(path):
    return path.relative_to(DOCS).as_posix()


def title(page):
    return page.read_text(encoding="utf-8").partition("\n")[0].lstrip("# ")


def targets(page, text):
    """The local files and folders that a text of this page links to."""
    return [(page.parent / link[2]).resolve() for link in CODE_OR_LINK.finditer(text) if is_local(link[2])]


def is_local(target):
    return bool(target) and not re.match(r"[a-z]+:", target)


def entry(target):
    """A page in the navigation. The pages in a folder of the same name follow it, in the order of its links."""
    folder = target.with_suffix("")
    if not folder.is_dir():
        return name(target)
    index = folder / "README.md" if target.is_dir() else target
    pages = sorted(folder.rglob("*.md"))
    if index.exists():
        pages = [page for page in targets(index, index.read_text(encoding="utf-8")) if page in pages] + pages
    label = title(index) if index.exists() else folder.name.capitalize()
    return {label: [name(page) for page in dict.fromkeys([index, *pages])]}


def on_config(config):
    """Each heading of the index is a tab, and each line with a bold label a group."""
    index = DOCS / "README.md"
    config.nav = [{"Home": "README.md"}]
    for section in index.read_text(encoding="utf-8").split("\n## ")[1:]:
        heading, *lines = section.splitlines()
        tab = []
        for line in lines:
            entries = [entry(target) for target in targets(index, line) if target.suffix == ".md" or target.is_dir()]
            label = re.match(r"\* \*\*(.+?):\*\*", line)
            tab += [{label[1]: entries}] if label else entries
        config.nav.append({heading: tab})


def copy_of(source):
    """Where the site has a file from outside docs/. The suffix makes a browser show it instead of saving it."""
    return "source/" + re.sub(r"(^|/)\.", r"\1_", source.relative_to(ROOT).as_posix()) + ".txt"


def on_files(files, config):
    """Adds the style sheet, an index of each linked folder, and a copy of each linked source file."""
    files.append(File.generated(config, "site.css", abs_src_path=str(HERE / "site.css")))
    linked = {target for page in DOCS.rglob("*.md") for target in targets(page, page.read_text(encoding="utf-8"))}
    for target in sorted(linked):
        if not target.is_relative_to(DOCS):
            if target.is_file():
                files.append(File.generated(config, copy_of(target), abs_src_path=str(target)))
        elif target.is_dir() and not (target / "README.md").exists():
            items = "".join(f"* [{title(page)}]({page.name})\n" for page in sorted(target.glob("*.md")))
            text = f"# {target.name.capitalize()}\n\n{items}"
            files.append(File.generated(config, name(target / "README.md"), content=text))


def relink(link, page):
    if not is_local(link[2]):
        return link[0]
    target = (page.parent / link[2]).resolve()
    if target.is_relative_to(DOCS):
        return f"[{link[1]}]({posixpath.join(link[2], 'README.md')})" if target.is_dir() else link[0]
    if target.is_file():
        return f"[{link[1]}]({'../' * name(page).count('/')}{copy_of(target)})"
    if not target.exists():
        log.warning("%s links to %s, which does not exist", name(page), link[2])
    return link[1]  # a folder of sources has no page


def separate_blocks(markdown):
    """Unlike GitHub, Python-Markdown needs an empty line before a table or a list, and after a table.

    It also needs four spaces before the content of a list item.
    """
    lines, previous, fenced = [], None, False
    for line in markdown.splitlines():
        fenced ^= line.startswith("```")
        if not fenced:
            line = re.sub(r"^ {2,3}(?=\S)", "    ", line)
        block = BLOCK.match(line)
        kind = block.lastgroup if block else previous if line.startswith(" ") else None
        if not fenced and kind != previous and (kind or previous == "table"):
            lines.append("")
        lines.append(line)
        previous = kind
    return "\n".join(lines)


def on_page_markdown(markdown, page, **_):
    return separate_blocks(CODE_OR_LINK.sub(lambda link: relink(link, DOCS / page.file.src_uri), markdown))


def on_page_content(html, **_):
    """GitHub needs a backslash before a pipe in a table, even in code. Python-Markdown would show it."""
    return re.sub(r"(?s)<td>.*?</td>", lambda cell: cell[0].replace(r"\|", "|"), html)
