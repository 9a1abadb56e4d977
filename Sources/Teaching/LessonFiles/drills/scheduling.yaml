# Drills of the topic "scheduling". The manual's page "drills" describes the format.
