# Clear colours on a deep blue-grey ground.
name: dark
appearance: dark
resting: grey
palette:
  base: "#16161e"
  mantle: "#101017"
  surface: "#262837"
  surface2: "#3a3d52"
  overlay: "#767ea6"
  subtext: "#b9c0dc"
  text: "#e4e8fb"
  blue: "#7aa2f7"
  sapphire: "#74c7ec"
  teal: "#4fc3c7"
  green: "#9ece6a"
  red: "#ff6b81"
  mauve: "#c49af0"
  gold: "#f5c542"
  amber: "#ffa066"
roles:
  bg: { rgb: base }
  text: { rgb: text, ansi: default }
  dim: { rgb: "#8d94b3", ansi: bright-black, mono: dim }
  title: { rgb: text, ansi: bright-white, style: bold }
  border: { rgb: "#464a63", ansi: bright-black }
  border-focused: { rgb: blue, ansi: bright-blue }
  header: { rgb: subtext, ansi: white, style: bold }
  hint: { rgb: subtext, ansi: default }
  hint-key: { rgb: sapphire, ansi: cyan, style: bold }
  selection: { rgb: text, on: surface2, ansi: bright-white, on-ansi: blue, style: bold, mono: reverse }
  selection-inactive: { rgb: text, on: surface, ansi: default, mono: underline }
  popup: { rgb: text, on: mantle, ansi: default }
  input: { rgb: text, ansi: default }
  input-cursor: { rgb: base, on: text, ansi: black, on-ansi: white, mono: reverse }
  ghost: { rgb: overlay, ansi: bright-black }
  ok: { rgb: green, ansi: green, mono: "" }
  warn: { rgb: amber, ansi: yellow, style: bold, mono: bold }
  error: { rgb: red, ansi: bright-red, mono: "bold reverse" }
  info: { rgb: sapphire, ansi: cyan, mono: "" }
  leader: { rgb: gold, ansi: bright-yellow, style: bold }
  follower: { rgb: subtext, ansi: default }
  candidate: { rgb: amber, ansi: yellow }
  terminating: { rgb: amber, ansi: yellow }
  pending: { rgb: amber, ansi: yellow }
  changed: { rgb: mauve, ansi: bright-magenta, mono: bold }
  accent1: { rgb: blue, ansi: bright-blue }
  accent2: { rgb: mauve, ansi: magenta }
  accent3: { rgb: teal, ansi: cyan }
  accent4: { rgb: subtext, ansi: default }
  accent5: { rgb: sapphire, ansi: cyan }
  accent6: { rgb: green, ansi: green }
  graph: { rgb: sapphire, ansi: cyan }
  graph-fill: { rgb: blue, ansi: blue }
  bar: { rgb: green, ansi: green }
  bar-track: { rgb: surface2, ansi: bright-black }
  mark: { rgb: red, ansi: bright-red }
  tab: { rgb: overlay, ansi: bright-black }
  tab-active: { rgb: base, on: blue, ansi: black, on-ansi: blue, style: bold, mono: "bold reverse" }
  card: surface
  card-off: "#4d1b29"
  box: "#3d59a1"
  box-quiet: "#2e4072"
  box-leader: gold
  box-stale-leader: "#4d4127"
  box-actor: "#ffffff"
  box-waiting: amber
  box-unwell: "#663c22"
  box-alarm: red
  box-off: "#702b3c"
  box-plain: { rgb: subtext, on: surface2 }
  wire: { rgb: "#69729c", ansi: bright-black }
  workloads: [teal, mauve, "#5cc2f5", "#e070e8", "#8c96ff"]
  heat: { ramp: [surface2, blue, green, amber, red], steps: 16, ansi: [blue, cyan, yellow, red] }
glyphs: { set: unicode }
