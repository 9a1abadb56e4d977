# A theme of one's own lies beside the configuration.
file orrery/themes/mine.yaml
name: mine
appearance: dark
roles:
  text: {rgb: "#ffffff", ansi: white}
end
# A broken theme that is not selected does no harm.
file orrery/themes/draft.yaml
roles:
  nonsense: red
end
file orrery/config.yaml
theme: mine
end
see PAUSE
press T
see mine
