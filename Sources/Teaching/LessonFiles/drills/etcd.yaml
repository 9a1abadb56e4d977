# Drills of the topic "etcd". The manual's page "drills" describes the format.
