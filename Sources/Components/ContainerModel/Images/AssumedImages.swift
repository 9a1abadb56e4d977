extension [ImageProfile] {
  /// Whether the image can be pulled, but neither these profiles nor the built-in ones describe it.
  public func leavesAssumed(_ image: String) -> Bool {
    let repository = ImageLibrary.repository(of: image)
    let hasOwnProfile = contains { $0.names.contains(repository) }
    guard !hasOwnProfile, ImageLibrary.shared.profile(of: image) == nil else { return false }
    let isAbsent = image.isMarkedAbsent || image.isTaggedNotFound
    return !isAbsent && !OfficialImages.isMisspelt(repository)
  }
}

extension String {
  /// Whether an image is written as `NAME:404`, after HTTP's "not found". Docker Hub keeps one-word
  /// names for its official images, whose tags are versions. In any other repository, 404 may be
  /// the number of a build.
  var isTaggedNotFound: Bool {
    hasSuffix(":404") && !ImageLibrary.repository(of: self).contains("/")
  }
}
