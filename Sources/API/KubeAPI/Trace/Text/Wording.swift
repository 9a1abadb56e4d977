/// The last step in rendering trace text.
package enum Wording {
  #if PlantedBugs
    package struct Replacement: Sendable {
      let apply: @Sendable (String) -> String

      package init(_ apply: @escaping @Sendable (String) -> String) { self.apply = apply }
    }

    /// Tests replace all rendered text to prove that no decision depends on it.
    @TaskLocal package static var replacement: Replacement?
  #endif

  package static func rendered(_ text: String) -> String {
    #if PlantedBugs
      if let replacement { return replacement.apply(text) }
    #endif
    return text
  }
}
