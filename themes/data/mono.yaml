# No colour at all: meaning by weight, reverse video and shape.
name: mono
appearance: any
roles:
  bg: default
  dim: { rgb: default, style: dim, mono: dim }
  title: { rgb: default, style: bold, mono: bold }
  border: { rgb: default, style: dim }
  border-focused: { rgb: default, style: bold, mono: bold }
  header: { rgb: default, style: "bold underline", mono: "bold underline" }
  hint-key: { rgb: default, style: bold, mono: bold }
  selection: { rgb: default, style: reverse, mono: reverse }
  selection-inactive: { rgb: default, style: underline, mono: underline }
  input-cursor: { rgb: default, style: reverse, mono: reverse }
  ok: { rgb: default, mono: "" }
  warn: { rgb: default, style: bold, mono: bold }
  error: { rgb: default, style: "bold reverse", mono: "bold reverse" }
  info: { rgb: default, mono: "" }
  leader: { rgb: default, style: bold, mono: bold }
  terminating: { rgb: default, style: bold, mono: bold }
  changed: { rgb: default, style: italic, mono: bold }
  tab-active: { rgb: default, style: "bold reverse", mono: "bold reverse" }
  heat: { ramp: [default, default, default, default], steps: 4, ansi: [default, default, default, default] }
