# Big mode from the start, in ASCII.
run --paused --masters 1 --workers 2 --big --ascii
see nodes 3/3
press Z
gone nodes 3/3
