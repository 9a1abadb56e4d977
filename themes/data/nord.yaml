# Cool blues of the north.
name: nord
appearance: dark
palette:
  base: "#2e3440"
  mantle: "#272c36"
  surface: "#3b4252"
  surface2: "#4c566a"
  line: "#616e88"
  dim: "#8b95a9"
  subtext: "#d8dee9"
  text: "#e5e9f0"
  red: "#dc868f"
  green: "#a3be8c"
  blue: "#88aed3"
  purple: "#b0a3e0"
  cyan: "#88c0d0"
  gold: "#ebcb60"
  amber: "#f0a070"
roles:
  bg: { rgb: base }
  text: { rgb: text, ansi: default }
  dim: { rgb: dim, ansi: bright-black, mono: dim }
  title: { rgb: cyan, ansi: bright-white, style: bold }
  border: { rgb: line, ansi: bright-black }
  border-focused: { rgb: cyan, ansi: bright-blue }
  header: { rgb: subtext, ansi: default, style: bold }
  hint: { rgb: subtext, ansi: default }
  hint-key: { rgb: cyan, ansi: cyan, style: bold }
  selection: { rgb: text, on: surface2, ansi: bright-white, on-ansi: blue, style: bold, mono: reverse }
  selection-inactive: { rgb: text, on: surface, ansi: default, mono: underline }
  popup: { rgb: text, on: mantle, ansi: default }
  input: { rgb: text, ansi: default }
  input-cursor: { rgb: base, on: text, ansi: black, on-ansi: white, mono: reverse }
  ghost: { rgb: dim, ansi: bright-black }
  ok: { rgb: green, ansi: green, mono: "" }
  warn: { rgb: amber, ansi: yellow, style: bold, mono: bold }
  error: { rgb: red, ansi: bright-red, style: "bold underline", mono: "bold reverse" }
  info: { rgb: cyan, ansi: cyan, mono: "" }
  leader: { rgb: gold, ansi: bright-yellow, style: bold }
  follower: { rgb: cyan, ansi: cyan }
  candidate: { rgb: amber, ansi: yellow }
  terminating: { rgb: amber, ansi: yellow }
  pending: { rgb: amber, ansi: yellow }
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
  mark: { rgb: red, ansi: bright-red }
  tab: { rgb: dim, ansi: bright-black }
  tab-active: { rgb: base, on: cyan, ansi: black, on-ansi: blue, style: bold, mono: "bold reverse" }
  heat: { ramp: [line, blue, green, amber, red], steps: 16, ansi: [blue, cyan, yellow, red] }
