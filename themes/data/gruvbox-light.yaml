# Warm earth colours on a light ground.
name: gruvbox-light
appearance: light
palette:
  base: "#fbf1c7"
  mantle: "#f2e5bc"
  surface: "#ebdbb2"
  surface2: "#d5c4a1"
  line: "#a89984"
  dim: "#7c6f64"
  subtext: "#504945"
  text: "#3c3836"
  red: "#9d0006"
  green: "#66630c"
  blue: "#076678"
  purple: "#5e45a3"
  cyan: "#3b6e50"
  gold: "#756000"
  amber: "#a34400"
roles:
  bg: { rgb: base }
  text: { rgb: text, ansi: default }
  dim: { rgb: dim, ansi: bright-black, mono: dim }
  title: { rgb: text, ansi: default, style: bold }
  border: { rgb: line, ansi: bright-black }
  border-focused: { rgb: blue, ansi: blue }
  header: { rgb: subtext, ansi: default, style: bold }
  hint: { rgb: subtext, ansi: default }
  hint-key: { rgb: cyan, ansi: cyan, style: bold }
  selection: { rgb: text, on: surface2, ansi: white, on-ansi: blue, style: bold, mono: reverse }
  selection-inactive: { rgb: text, on: surface, ansi: default, mono: underline }
  popup: { rgb: text, on: mantle, ansi: default }
  input: { rgb: text, ansi: default }
  input-cursor: { rgb: base, on: text, ansi: white, on-ansi: black, mono: reverse }
  ghost: { rgb: dim, ansi: bright-black }
  ok: { rgb: green, ansi: green, mono: "" }
  warn: { rgb: amber, ansi: magenta, style: bold, mono: bold }
  error: { rgb: red, ansi: red, style: "bold underline", mono: "bold reverse" }
  info: { rgb: blue, ansi: cyan, mono: "" }
  leader: { rgb: gold, ansi: yellow, style: bold }
  follower: { rgb: cyan, ansi: cyan }
  candidate: { rgb: amber, ansi: magenta }
  terminating: { rgb: amber, ansi: magenta }
  pending: { rgb: amber, ansi: magenta }
  changed: { rgb: purple, ansi: magenta, mono: bold }
  accent1: { rgb: blue, ansi: blue }
  accent2: { rgb: purple, ansi: magenta }
  accent3: { rgb: cyan, ansi: cyan }
  accent4: { rgb: subtext, ansi: default }
  accent5: { rgb: cyan, ansi: cyan }
  accent6: { rgb: green, ansi: green }
  graph: { rgb: blue, ansi: cyan }
  graph-fill: { rgb: blue, ansi: blue }
  bar: { rgb: green, ansi: green }
  bar-track: { rgb: surface2, ansi: bright-black }
  mark: { rgb: red, ansi: red }
  tab: { rgb: dim, ansi: bright-black }
  tab-active: { rgb: base, on: blue, ansi: white, on-ansi: blue, style: bold, mono: "bold reverse" }
  heat: { ramp: [line, blue, green, amber, red], steps: 16, ansi: [blue, cyan, magenta, red] }
