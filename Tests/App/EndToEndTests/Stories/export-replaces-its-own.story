# A picture replaces an earlier one of Orrery's, whether it is still or animated.
see PAUSE
press :
type export $DIR/picture.svg
press enter
see written:
holds picture.svg <title>Orrery: Overview</title>
press :
type cast $DIR/picture.svg
press enter
see casting to
press :
type cast off
press enter
see the cast is in
holds picture.svg <animate
press 5
see Members
press :
type export $DIR/picture.svg
press enter
see written:
holds picture.svg <title>Orrery: etcd</title>
