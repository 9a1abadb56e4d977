/// A bug planted in a member to prove that a check detects it. Only tests set one.
public enum RaftBug: Sendable, Hashable, CaseIterable {
  /// A leader commits an entry from an older term once a majority stores it, violating Raft thesis
  /// §3.6.2. Another leader may still overwrite that entry.
  case commitsOlderTerms
  /// Pre-votes are granted without checking the leader's lease or the candidate's log.
  case grantsEveryPreVote
  /// A leader answers reads without asking whether it still leads.
  case readsWithoutQuorum

  /// Whether this build has the bugs' code: debug builds do, and those with the `PlantedBugs` trait.
  public static var isCompiled: Bool {
    #if PlantedBugs
      true
    #else
      false
    #endif
  }
}
