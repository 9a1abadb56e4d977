# Clear colours on a paper ground.
name: light
appearance: light
palette:
  base: "#eff1f5"
  mantle: "#f7f8fb"
  surface: "#ccd0da"
  surface2: "#c1c5d0"
  overlay: "#84879a"
  subtext: "#5c5f77"
  text: "#4c4f69"
  blue: "#1a5fec"
  sapphire: "#136f87"
  teal: "#14767c"
  green: "#2f7d21"
  red: "#d20f39"
  maroon: "#c02f3e"
  mauve: "#8839ef"
  gold: "#7a6400"
  amber: "#a84400"
roles:
  bg: { rgb: base }
  text: { rgb: text, ansi: default }
  dim: { rgb: "#6c6f85", ansi: bright-black, mono: dim }
  title: { rgb: blue, ansi: blue, style: bold }
  border: { rgb: "#8c8fa1", ansi: bright-black }
  border-focused: { rgb: blue, ansi: blue }
  header: { rgb: subtext, ansi: default, style: bold }
  hint: { rgb: subtext, ansi: default }
  hint-key: { rgb: sapphire, ansi: cyan, style: bold }
  selection: { rgb: text, on: surface2, ansi: white, on-ansi: blue, style: bold, mono: reverse }
  selection-inactive: { rgb: text, on: surface, ansi: default, mono: underline }
  popup: { rgb: text, on: mantle, ansi: default }
  input: { rgb: text, ansi: default }
  input-cursor: { rgb: base, on: text, ansi: white, on-ansi: black, mono: reverse }
  ghost: { rgb: overlay, ansi: bright-black }
  ok: { rgb: green, ansi: green, mono: "" }
  warn: { rgb: amber, ansi: magenta, style: bold, mono: bold }
  error: { rgb: red, ansi: red, style: "bold underline", mono: "bold reverse" }
  info: { rgb: sapphire, ansi: blue, mono: "" }
  leader: { rgb: gold, ansi: yellow, style: bold }
  follower: { rgb: teal, ansi: cyan }
  candidate: { rgb: amber, ansi: magenta }
  terminating: { rgb: amber, ansi: magenta }
  pending: { rgb: amber, ansi: magenta }
  changed: { rgb: mauve, ansi: magenta, mono: bold }
  accent1: { rgb: blue, ansi: blue }
  accent2: { rgb: mauve, ansi: magenta }
  accent3: { rgb: teal, ansi: cyan }
  accent4: { rgb: subtext, ansi: default }
  accent5: { rgb: sapphire, ansi: cyan }
  accent6: { rgb: green, ansi: green }
  graph: { rgb: sapphire, ansi: blue }
  graph-fill: { rgb: blue, ansi: blue }
  bar: { rgb: green, ansi: green }
  bar-track: { rgb: surface2, ansi: bright-black }
  mark: { rgb: maroon, ansi: red }
  tab: { rgb: overlay, ansi: bright-black }
  tab-active: { rgb: base, on: blue, ansi: white, on-ansi: blue, style: bold, mono: "bold reverse" }
  heat: { ramp: ["#bcc0cc", blue, green, amber, red], steps: 16, ansi: [blue, cyan, magenta, red] }
glyphs: { set: unicode }
