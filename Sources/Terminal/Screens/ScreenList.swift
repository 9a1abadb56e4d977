extension ScreenID {
  /// Every screen, in the order of the tabs.
  package static let screens: [any Screen.Type] = [
    OverviewScreen.self, TopologyScreen.self, NodesScreen.self, PodsScreen.self, EtcdScreen.self,
    ControlScreen.self, NetworkScreen.self, TraceScreen.self, NextScreen.self, BeliefsScreen.self,
    ResourcesScreen.self, HistoryScreen.self, SlowMotionScreen.self,
  ]

  /// The screens that have a tab.
  package static let allCases: [ScreenID] = screens.map { $0.id }.filter { !$0.key.isEmpty }
}
