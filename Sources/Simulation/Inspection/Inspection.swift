// Inspection reads a `World` and returns plain values: observations, pending work, each component's
// view of an object, history and traffic. Inspecting a world never affects its digest.
