#!/usr/bin/env python3
"""Rewrites the schema files from a Kubernetes checkout: extract-schema.py CHECKOUT.

Takes names, types, list types, merge keys and protobuf numbers, and no descriptions.
"""
import re
import sys
import textwrap
from pathlib import Path

# Where two packages use one type name, the earlier keeps it and the later is qualified.
PACKAGES = {"discovery": "api/discovery/v1", "core": "api/core/v1",
            "meta": "apimachinery/pkg/apis/meta/v1",
            "autoscaling": "api/autoscaling/v2", "autoscalingv1": "api/autoscaling/v1"}
PACKAGES |= {group: f"api/{group}/v1" for group in """apps coordination batch networking
    policy rbac storage scheduling node certificates admissionregistration authentication
    authorization events flowcontrol resource""".split()}
PACKAGES["apiextensions"] = "apiextensions-apiserver/pkg/apis/apiextensions/v1"
PACKAGES["apiregistration"] = "kube-aggregator/pkg/apis/apiregistration/v1"
ESSENTIAL = """core.Namespace core.Node core.Pod core.Service core.ConfigMap core.Secret core.Event
    core.ServiceAccount discovery.EndpointSlice coordination.Lease apps.Deployment
    apps.ReplicaSet""".split()
SCALARS = {name: name for name in "string int32 int64 bool float64".split()} | {
    "[]byte": "bytes", "Quantity": "quantity", "Time": "time", "MicroTime": "microTime",
    "IntOrString": "intOrString", "FieldsV1": "any=v1.FieldsV1", "UID": "string=types.UID",
    "RawExtension": "any=runtime.RawExtension", "Duration": "string=v1.Duration"}
SCALARS |= {name: "any=v1." + name for name in """JSON JSONSchemaPropsOrArray JSONSchemaPropsOrBool
    JSONSchemaPropsOrStringArray""".split()}
COMMENTS = r"((?:^[ \t]*//.*\n)*)"

structs, aliases, enums, numbers, atomic = {}, {}, {}, {}, set()


def read(package, folder):
    text = "".join(path.read_text() for path in sorted(folder.glob("types*.go"))
                   if not re.search("_test|swagger", path.name))
    pattern = COMMENTS + r"^type (\w+) (?:struct ?\{(\}|(?s:.*?)^\})|(\S+))"
    for tags, name, body, alias in re.findall(pattern, text, re.M):
        key = f"{package}.{name}"
        if alias:
            aliases[key] = alias
        else:
            structs[key] = re.findall(COMMENTS + r"^\t(?:(\w+) +)?([^\s/]+) +`(.*)`", body, re.M)
        if re.search(r"\+(struct|map)Type=atomic", tags):
            atomic.add(key)
        if re.search(r"\+(k8s:)?enum", tags):
            constant = rf'^(?:\t|const )\w+ +(?:{name} += |= {name}\()"(.*?)"'
            enums[key] = sorted(set(re.findall(constant, text, re.M)))
    proto = (folder / "generated.proto").read_text()
    for name, body in re.findall(r"^message (\w+) \{(.*?)^\}", proto, re.M | re.S):
        for field, number in re.findall(r"^  [^/\n]* (\w+) = (\d+);", body, re.M):
            numbers[f"{package}.{name}", field.lower()] = number


def resolve(go, package):
    prefix, _, name = go.rpartition(".")
    return {"": package, "metav1": "meta"}.get(prefix, "core") + "." + name


def label(key):
    name = key.split(".")[1]
    return name if key == next(k for k in structs if k.endswith("." + name)) else key


def go_name(key):
    name = key.split(".")[1]
    first = next(k for k in aliases if k.endswith("." + name))
    return "v1." + name if enums.get(first) == enums.get(key) else key


def shape(go, package, used):
    if go in SCALARS:
        return SCALARS[go]
    if go.startswith("*"):
        return "*" + shape(go[1:], package, used)
    if go.startswith("[]"):
        return "[" + shape(go[2:], package, used) + "]"
    if go.startswith("map["):
        return "{" + shape(go.split("]", 1)[1], package, used) + "}"
    key = resolve(go, package)
    package, name = key.split(".")
    if name in SCALARS:
        return SCALARS[name]
    used.append(key)
    if key in structs:
        return label(key)
    inner = shape(aliases[key], package, used)
    if inner[0] == "[" or inner[0] == "{" and "=" in inner:
        return inner
    return inner.split("=")[0] + "=" + go_name(key)


def is_embedded(key):
    """Whether a kind is also a field's type, as a claim is in a StatefulSet. Lists do not count."""
    return key in kinds and any(
        resolve(go.lstrip("[]*"), owner.split(".")[0]) == key
        for owner, body in structs.items() if not owner.endswith("List") for _, _, go, _ in body)


def fields(key, used, outer=""):
    package = key.split(".")[0]
    for tags, member, go, literal in structs[key]:
        tag = dict(re.findall(r'(\w+):"(.*?)"', literal))
        name, *options = tag["json"].split(",")
        if go.endswith("TypeMeta") and is_embedded(key):
            # Protobuf has no place for these two, so they have no number.
            yield from ((field, field + ":string#") for field in ("apiVersion", "kind"))
        if go.endswith("TypeMeta") or name == "-":
            continue
        spellings = re.findall(r"name=(\w+)", tag.get("protobuf", ""))
        spellings += [name, member, go.split(".")[-1]]
        number = outer + next(filter(None, (numbers.get((key, s.lower())) for s in spellings)))
        if not name:
            yield from fields(resolve(go, package), used, number + ".")
            continue
        word = shape(go, package, used)
        named = None if "[" in go else resolve(go.lstrip("*"), package)
        is_struct = go[0] != "*" and named in structs
        is_struct |= word in ("quantity", "intOrString", "time", "microTime")
        is_written = "omitzero" not in options and ("omitempty" not in options or is_struct)
        is_required = "+required" in tags or "omitempty" not in options and "+optional" not in tags
        word += ["", "+", "!?", "!"][2 * is_written + is_required]
        if "merge" in tag.get("patchStrategy", "") and word[0] == "[":
            word += "@" + tag.get("patchMergeKey", "")
        if "retainKeys" in tag.get("patchStrategy", ""):
            word += "~"
        if re.search(r"\+listType=(map|set)", tags):
            word += "%" + ",".join(re.findall(r"\+listMapKey=(\w+)", tags))
        elif re.search(r"\+(struct|map)Type=atomic", tags) or named in atomic:
            word += "^"
        yield name, f"{name}:{word}#{number}"


def reachable(roots):
    found, pending = {}, list(roots)
    while pending:
        key = pending.pop()
        if key not in found:
            found[key] = [w for _, w in sorted(fields(key, pending))] if key in structs else None
    return found


def write(file, rows):
    lines = (textwrap.fill(" ".join([name] + words), 100, subsequent_indent="  ",
                           break_long_words=False, break_on_hyphens=False)
             for name, words in sorted(rows.items()))
    (Path(__file__).parent / "data" / file).write_text("\n".join(lines) + "\n")


for package, path in PACKAGES.items():
    read(package, Path(sys.argv[1]) / "staging/src/k8s.io" / path)
# Two of these are defined by another package's constants.
enums["discovery.AddressType"] = ["FQDN", "IPv4", "IPv6"]
kinds = [key for key, body in structs.items() if not key.startswith("meta.")
         and any(go == "metav1.ObjectMeta" for _, _, go, _ in body)]
essential = reachable(ESSENTIAL)
everything = reachable(kinds + ["meta.DeleteOptions", "meta.Status"])
write("essential-types.txt", {label(k): v for k, v in essential.items() if k in structs})
write("other-types.txt",
      {label(k): v for k, v in everything.items() if k in structs and k not in essential})
write("enums.txt", {go_name(k): [v.replace(" ", "~") or '""' for v in enums[k]]
                    for k in everything if enums.get(k)})
write("packages.txt", {
    "io.k8s." + path.replace("/", "."):
    sorted(label(k) for k in everything if k in structs and k.startswith(package + "."))
    for package, path in PACKAGES.items() if package != "core"})
