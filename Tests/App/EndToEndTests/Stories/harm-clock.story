# A clock is set a minute ahead.
see PAUSE
press j F a
see the clock of worker-2 is 60s ahead
press A
see Active faults
see the clock of worker-2
press esc H
see no faults
