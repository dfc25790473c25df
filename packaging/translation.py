#!/usr/bin/env python3
"""packaging/translation.py [FILE...]: marks these Chinese pages as translations of today's English ones.

It writes the English page's hash into the first line of each FILE. In every translation, it also points each link of
the English page to the Chinese page if there is one, and else to the English page or the picture.
"""
import hashlib
import os
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
DOCS = ROOT / "docs"
LINK = re.compile(r"(?<=\]\()[^)#:\s]+(?=[)#])")
MARK = re.compile(r"\A<!-- English: \w* -->\n")


def translation_of(file):
    if file == ROOT / "README.md":
        return ROOT / "README.zh.md"
    return DOCS / "zh" / file.relative_to(DOCS) if file.is_relative_to(DOCS) else file


def relinked(text, english, chinese):
    links = {}
    for link in LINK.findall(english.read_text("utf-8")):
        target = (english.parent / link).resolve()
        best = translation_of(target) if translation_of(target).is_file() else target
        for form in (link, os.path.relpath(target, chinese.parent)):
            links[form] = os.path.relpath(best, chinese.parent)
    # The README's link to its other language is the translator's own.
    links.pop("README.md" if chinese.parent == ROOT else None, None)
    return LINK.sub(lambda link: links.get(link[0], link[0]), text)


def main(names):
    pages = {translation_of(page): page for page in [ROOT / "README.md", *DOCS.rglob("*.md")]}
    pages = {chinese: english for chinese, english in pages.items() if chinese.is_file()}
    renewed = {Path(name).resolve() for name in names}
    for file in renewed - pages.keys():
        sys.exit(f"{file} is no translation of an English page. Name a file below docs/zh, or README.zh.md.")
    for chinese, english in pages.items():
        before = chinese.read_text("utf-8")
        text = relinked(before, english, chinese)
        if chinese in renewed:
            text = f"<!-- English: {hashlib.sha256(english.read_bytes()).hexdigest()[:16]} -->\n" + MARK.sub("", text)
        if text != before:
            chinese.write_text(text, "utf-8")


if __name__ == "__main__":
    main(sys.argv[1:])
