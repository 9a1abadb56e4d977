# Black and strong colours on white: every text has a contrast of at least 7:1.
name: high-contrast-light
appearance: light
contrast: high
palette:
  base: "#ffffff"
  mantle: "#ffffff"
  surface: "#e4e4e4"
  surface2: "#d0d0d0"
  line: "#404040"
  dim: "#404040"
  subtext: "#000000"
  text: "#000000"
  red: "#a00000"
  green: "#005000"
  blue: "#0000a8"
  purple: "#6a0080"
  cyan: "#00505f"
  gold: "#524600"
  amber: "#7a3000"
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
  info: { rgb: cyan, ansi: cyan, mono: "" }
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
  graph: { rgb: cyan, ansi: cyan }
  graph-fill: { rgb: blue, ansi: blue }
  bar: { rgb: green, ansi: green }
  bar-track: { rgb: surface2, ansi: bright-black }
  mark: { rgb: red, ansi: red }
  tab: { rgb: dim, ansi: bright-black }
  tab-active: { rgb: base, on: blue, ansi: white, on-ansi: blue, style: bold, mono: "bold reverse" }
  heat: { ramp: [line, blue, green, amber, red], steps: 16, ansi: [blue, cyan, magenta, red] }
