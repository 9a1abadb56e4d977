# Drills of the topic "control-plane". The manual's page "drills" describes the format.
