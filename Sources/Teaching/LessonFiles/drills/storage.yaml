# Drills of the topic "storage". The manual's page "drills" describes the format.
