# N shows who notices that a worker is gone.
see PAUSE
press j f N
see worker-2 | NotReady | OFF
see LAST  The node controller marks worker-2 NotReady
