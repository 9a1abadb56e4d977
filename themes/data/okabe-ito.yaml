# Colours that stay apart for every kind of colour vision.
name: okabe-ito
appearance: dark
resting: grey
palette:
  base: "#14161a"
  mantle: "#0e1013"
  surface: "#262a31"
  surface2: "#3a4049"
  line: "#6b7480"
  dim: "#8f98a3"
  subtext: "#c5ccd4"
  text: "#eef1f4"
  red: "#f0683c"
  green: "#56b4e9"
  blue: "#5aa0dc"
  purple: "#b59df0"
  cyan: "#2fbf95"
  gold: "#f0e442"
  amber: "#e69f00"
roles:
  bg: { rgb: base }
  text: { rgb: text, ansi: default }
  dim: { rgb: dim, ansi: bright-black, mono: dim }
  title: { rgb: text, ansi: bright-white, style: bold }
  border: { rgb: line, ansi: bright-black }
  border-focused: { rgb: blue, ansi: bright-blue }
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
  warn: { rgb: amber, ansi: yellow, mono: bold }
  error: { rgb: red, ansi: bright-red, style: bold, mono: "bold reverse" }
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
  tab-active: { rgb: base, on: blue, ansi: black, on-ansi: blue, style: bold, mono: "bold reverse" }
  card-off: "#521c10"
  box: "#0068a8"
  box-quiet: "#0c4468"
  box-leader: gold
  box-stale-leader: "#5c5818"
  box-waiting: "#eb9100"
  box-unwell: "#503400"
  box-alarm: "#c83c14"
  workloads: ["#2fbfb5", "#a880ff", "#56b4e9", "#e070e8", "#8ca0d8"]
  heat: { ramp: [line, blue, cyan, amber, red], steps: 16, ansi: [blue, cyan, yellow, red] }
