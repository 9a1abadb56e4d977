import Engine
import Inspection

/// The two verdicts on the control plane that an ending has rows for.
package struct ControlLevels {
  package let writes: ClusterAbility.Level
  package let repairs: ClusterAbility.Level

  package init(of world: World) {
    let ability = ClusterAbility(of: world)
    writes = ability.writes
    repairs = ability.repairs(despite: StaleCaches(in: world).holders)
  }

  var areWhole: Bool { writes == .whole && repairs == .whole }
}
