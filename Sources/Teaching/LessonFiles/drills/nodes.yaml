# Drills of the topic "nodes". The manual's page "drills" describes the format.
