/// The last step in rendering trace text.
package enum Wording {
  #if PlantedBugs
    /// Tests replace all rendered text to prove that no decision depends on it.
    @TaskLocal package static var replacement: (@Sendable (String) -> String)?
  #endif

  package static func rendered(_ text: String) -> String {
    #if PlantedBugs
      if let replacement { return replacement(text) }
    #endif
    return text
  }
}
