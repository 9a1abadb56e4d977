# Big mode shows a status board.
see PAUSE
press Z
see nodes 3/3
press Z
gone nodes 3/3
