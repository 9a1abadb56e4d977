# F lists what can happen to a machine, each with its price.
see PAUSE
press j F
see Faults for worker-2
see Power off
see Isolate from the network
see Drain | evicts
press m
see Shut down (stop gracefully)
press esc
gone More faults
press esc
gone Faults for
