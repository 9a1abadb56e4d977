extension [ImageProfile] {
  /// Whether the image can be pulled, but neither these profiles nor the built-in ones describe it.
  public func leavesAssumed(_ image: String) -> Bool {
    let repository = ImageLibrary.repository(of: image)
    let hasOwnProfile = contains { $0.names.contains(repository) }
    guard !hasOwnProfile, ImageLibrary.shared.profile(of: image) == nil else { return false }
    return !image.isMarkedAbsent && !OfficialImages.isMisspelt(repository)
  }
}
