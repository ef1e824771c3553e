"""Says what others made of a release, and under which licences.

bill.py ASSETS PACKAGES SOURCE OUT BOM... writes sbom.cdx.json and THIRD-PARTY-NOTICES.txt into OUT, from the packages of each program as the CycloneDX tool
lists them (BOM), project.assets.json of a program that brings its own .NET (ASSETS), the folder of NuGet's packages, and that of the sources.
"""

import json
import re
import sys
from pathlib import Path
from urllib.parse import quote

from runtime_packs import runtime_packs

assets_file, packages, source, out, *bom_files = map(Path, sys.argv[1:])
texts = Path(__file__).parent / "licences"
font_folder = source / "src" / "Approvals.Web" / "Fonts"


def folder(component: dict) -> Path:
    return packages / component["name"].lower() / component["version"].lower()


def nuspec(component: dict, element: str) -> str:
    text = next(folder(component).glob("*.nuspec")).read_text(encoding="utf-8-sig")
    found = re.search(rf"<{element}[^>]*>([^<]*)</", text)
    return " ".join(found.group(1).split()) if found else ""


def fonts() -> list[dict[str, object]]:
    """The fonts in the server, which come from npm packages."""
    listed = json.loads((font_folder / "fonts.json").read_text())
    return [
        {
            "type": "file",
            "bom-ref": font["purl"],
            "name": font["name"],
            "version": font["purl"].rsplit("@", 1)[1],
            "purl": font["purl"],
            "licenses": [{"license": {"id": "OFL-1.1"}}],
        }
        for font in listed
    ]


def bundled_npm_packages() -> list[dict[str, object]]:
    """The packages in the npm archive, which contains their license files."""
    lock = source / "clients" / "typescript" / "package-lock.json"
    bundled: list[dict[str, object]] = []
    for path, package in json.loads(lock.read_text())["packages"].items():
        if not package.get("inBundle"):
            continue
        name = path.rsplit("node_modules/", 1)[1]
        purl = f"pkg:npm/{quote(name)}@{package['version']}"
        bundled.append({
            "type": "library",
            "bom-ref": purl,
            "name": name,
            "version": package["version"],
            "purl": purl,
            "licenses": [{"expression": package["license"]}],
        })
    return bundled


def licence(component: dict) -> str:
    """The SPDX expression, or an empty string if the package has a custom license. The BOM drops the operators of an expression."""
    if declared := nuspec(component, 'license type="expression"'):
        return declared
    for entry in component.get("licenses", []):
        if known := entry.get("expression") or entry.get("license", {}).get("id"):
            return known
    return ""


def text_file(identifier: str) -> Path:
    return source / "LICENSE" if identifier == "Apache-2.0" else texts / f"{identifier}.txt"


def chosen(expression: str) -> list[str]:
    """The licenses that apply under an SPDX expression. Of several alternatives, this is the first whose texts we have."""
    if "(" in expression.strip("()"):
        sys.exit(f"error: The license expression '{expression}' is nested, which this script cannot read.")
    alternatives = [part.split(" AND ") for part in expression.strip("()").split(" OR ")]
    return next((parts for parts in alternatives if all(text_file(part).exists() for part in parts)), alternatives[0])


def license_text(file: Path, name: str) -> str:
    text = file.read_text(encoding="utf-8").strip() if file.exists() else ""
    return text or sys.exit(f"error: The license text {file} is missing or empty. {name} requires it.")


def own_texts(component: dict) -> list[str]:
    files = sorted(file for file in folder(component).iterdir() if re.match(r"(licen[cs]e|notice|third-party-?notices)(\.(txt|md))?$", file.name, re.IGNORECASE))
    return [file.read_text(encoding="utf-8-sig").replace("\r\n", "\n").strip() for file in files]


boms = [json.loads(file.read_text(encoding="utf-8-sig")) for file in bom_files]
bom = boms[0]
components = {component["bom-ref"]: component for part in boms for component in part["components"]}
components |= {component["bom-ref"]: component for component in runtime_packs(assets_file)}
components = sorted(components.values(), key=lambda component: component["name"].lower())
for component in components:
    if not component.get("licenses"):
        component["licenses"] = [{"license": {"name": "See THIRD-PARTY-NOTICES.txt"}}]
bom["components"] = components + fonts() + bundled_npm_packages()
# Both programs have the name of the product there, so what they need is joined.
needs = {}
for dependency in (dependency for part in boms for dependency in part["dependencies"]):
    needs.setdefault(dependency["ref"], set()).update(dependency.get("dependsOn", []))
bom["dependencies"] = [{"ref": reference, "dependsOn": sorted(needs[reference])} for reference in sorted(needs)]
# Neither the day nor a random number, because the same commit gives the same files.
bom["metadata"].pop("timestamp", None)
bom.pop("serialNumber", None)
(out / "sbom.cdx.json").write_text(json.dumps(bom, indent=2, ensure_ascii=False) + "\n", encoding="utf-8")

lines = ["Approvals includes the following third-party software. The license texts follow the list.", ""]
shared, own = {}, {}
for component in components:
    identifier, given = licence(component), own_texts(component)
    name = f"{component['name']} {component['version']}"
    lines += [f"{name}: {identifier or 'custom license'}", f"    {nuspec(component, 'copyright') or nuspec(component, 'authors')}"]
    for text in given:
        own.setdefault(text, []).append(name)
    if identifier:
        shared |= {part: license_text(text_file(part), name) for part in chosen(identifier)}
    elif not given:
        sys.exit(f"error: {name} declares no license and contains no license text.")
for font in fonts():
    name = f"{font['name']} {font['version']}"
    lines += [f"{name}: OFL-1.1"]
    file = font_folder / f"{font['name']}-LICENSE.txt".replace(" ", "-")
    own[license_text(file, name)] = [name]
for title, text in [*sorted(shared.items()), *((", ".join(names), text) for text, names in own.items())]:
    lines += ["", "=" * 80, title, "=" * 80, "", text]
(out / "THIRD-PARTY-NOTICES.txt").write_text("\n".join(lines) + "\n", encoding="utf-8")
