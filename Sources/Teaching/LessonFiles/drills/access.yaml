# Drills of the topic "access". The manual's page "drills" describes the format.
