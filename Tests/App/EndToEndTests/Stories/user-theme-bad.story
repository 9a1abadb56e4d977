# A mistake in the selected theme is one line with its place.
size 200 24
file orrery/themes/mine.yaml
name: mine
roles:
  nonsense: red
end
file orrery/config.yaml
theme: mine
end
see mine.yaml:3:3: unknown role "nonsense"
ends 2
