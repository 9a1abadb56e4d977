import Basics
import Inspection
import KubeAPI
import Story
import TerminalCore

/// For each workload, one slot per desired replica.
struct WorkloadSlots {
  let picture: ClusterPicture
  var sketch: SubjectSketch?

  /// A row that has no room for so many slots says `6/8` for `want 8, ready 6`.
  private static let mostSlotsBeforeWords: Int = 16

  /// What all rows have in common, so that they line up.
  private struct Columns {
    let nameWidth: Int
    let mostDesired: Int
    let remarkWidth: Int
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let all = picture.workloads
    let pods = canvas.context.observation.pods
    // A stage leaves out what it is not about.
    let isStaged = canvas.context.parts.stage != nil
    var order = all.indices.filter { !isStaged || !all[$0].isFolded }
    let listed = order.count
    var summary = counted(pods.count - pods.userCount, "system pod")
    let unready = pods.count - pods.userCount - (pods.tally.ready - pods.readyCount)
    if canvas.context.snapshot.health.frozenBy != nil {
      summary += ", state unknown"
    } else if unready > 0 {
      summary += ", \(unready) not ready"
    }
    let subject = order.filter { all[$0].isSubject }
    // The subject has the first rows, so that nothing moves it.
    order = subject + order.filter { !all[$0].isSubject }
    if listed > rect.height {
      // Workloads that are short of pods are the last to be left out, and then the subject.
      let short = order.filter { all[$0].isShortOfPods }
      let wanted = (short + subject.prefix(1) + order.filter { !all[$0].isWhole }).unique
      let ranked = (wanted + order).unique
      // A summary does not take the row of a workload that matters.
      let keepsSummary = rect.height > 1 && wanted.count != rect.height
      let kept = ranked.prefix(keepsSummary ? rect.height - 1 : rect.height)
      summary = Self.summary(ofHidden: order.filter { !kept.contains($0) }.map { all[$0] })
      order = order.filter(kept.contains)
    }
    let nameWidth = min(
      (order.map { all[$0].reference.key.name.count }.max() ?? 0) + 1,
      max(rect.width / 3, rect.width - 32))
    let columns = Columns(
      nameWidth: nameWidth, mostDesired: all.map { $0.desired }.max() ?? 0,
      remarkWidth: order.compactMap { remarks(on: all[$0], canvas).last?.count }.max() ?? 0)
    let tiles = PodTiles(cluster: picture, picture: PictureContext(canvas))
    for (row, index) in order.enumerated() {
      render(index, columns, tiles, &canvas, in: rect.row(row))
    }
    guard order.count < rect.height else { return }
    canvas.line(summary, .dim, in: rect, row: order.count)
  }

  private static func summary(ofHidden workloads: [ClusterPicture.Workload]) -> String {
    let more = "\(workloads.count) more"
    let lasting = workloads.filter { $0.reference.kind != .job && $0.desired > 0 }
    let short = workloads.count(where: \.isShortOfPods)
    guard short == 0 else { return "\(more), \(short) of them short of pods" }
    return lasting.count(where: \.isWhole) == workloads.count ? more + ", all ready" : more
  }

  /// From the longest form to the shortest.
  private func remarks(on workload: ClusterPicture.Workload, _ canvas: borrowing Canvas) -> [String]
  {
    guard case .service(let service, _, let targets)? = sketch,
      let target = targets.first(where: { $0.workload == workload.reference })
    else { return workload.remarks }
    guard target.hasEndpoints else { return [target.labels.escapingControls, ""] }
    let arrow = canvas.glyphs.alphabet == .ascii ? "<" : "◀"
    return ["\(arrow) Service \(service.key.name)", "\(arrow) Service", arrow]
  }

  private func render(
    _ index: Int, _ columns: Columns, _ tiles: PodTiles, _ canvas: inout Canvas, in rect: Rect
  ) {
    let workload = picture.workloads[index]
    let colour = canvas.theme.workload(index, revision: workload.newestRevision).text
    let (name, rest) = rect.cut(left: columns.nameWidth)
    let isLit = canvas.context.isActedOn(workload.reference.kind, workload.reference.key)
    canvas.frame.buffer.line(
      canvas.wholeWords(name.width - 1).name(workload.reference.key.name), in: name,
      style: colour.adding(isLit ? [.bold, .underline] : .bold),
      ellipsis: canvas.glyphs.ellipsis)
    // The slots have room for a rollout's surge, so that the counts stay where they are.
    let most = columns.mostDesired
    let digits = 2 * String(most).count + 1
    let wordsWidth = "want , ready ".count + digits
    // The words give way to a slot for each pod.
    let hasWords = rest.width - wordsWidth >= min(most, Self.mostSlotsBeforeWords)
    let countsWidth = hasWords ? wordsWidth : "/".count + digits
    let spare = rest.width - countsWidth
    let leastSlots = min(most + 2, 8)
    let hasRemarks = columns.remarkWidth > 0 && spare - columns.remarkWidth >= leastSlots
    // Without a remark, the counts need no blank after them.
    let room = hasRemarks ? spare - columns.remarkWidth : spare + 1
    let (slots, words) = rest.cut(left: max(min(max(min(most, rest.width) * 3 + 1, 16), room), 4))
    let working = workload.working
    let noun = workload.reference.kind == .job ? "done" : workload.dead > 0 ? "alive" : "ready"
    let shortage: Role = workload.dead > 0 || working == 0 ? .error : .warn
    let role: Role = working >= workload.desired ? .text : shortage
    let count = Span("\(working)", canvas.colour(role).adding(.bold))
    let sentence = [canvas.span("want \(workload.desired), \(noun) "), count]
    canvas.line(hasWords ? sentence : [count, canvas.span("/\(workload.desired)")], in: words)
    let remarks =
      workload.dead > 0
      ? ["but etcd says \(workload.ready)", "etcd says \(workload.ready)"]
      : remarks(on: workload, canvas)
    let end = words.cut(left: countsWidth).rest
    canvas.line(
      (remarks + [""]).fitting(end.width),
      workload.hasFailed ? .error : workload.dead > 0 ? .warn : .info, in: end)
    let signs =
      picture.hasTiles ? signs(of: workload, tiles, columns: slots.width - 1, canvas) : nil
    guard let signs else {
      return canvas.frame.buffer.bar(
        slots.cut(right: 1).rest, value: working, of: max(workload.desired, 1),
        glyphs: canvas.glyphs, style: colour, trackStyle: canvas.theme[.barTrack])
    }
    canvas.frame.buffer.spans(signs, in: slots)
  }

  /// The pods of a rollout by their versions, oldest first: `v1 ■■■■ v2 ■□`, or else `v1:4 v2:2`.
  private func versions(of workload: ClusterPicture.Workload, _ tiles: PodTiles, columns: Int)
    -> [Span]?
  {
    var drawn: [Span] = []
    var counted: [Span] = []
    for revision in Set(workload.tiles.map(\.revision)).sorted() {
      let own = workload.tiles.filter { $0.revision == revision }
      let staying = own.filter { !$0.isTerminating }
      let ink = tiles.picture.theme.workload(own[0].workload ?? 0, revision: revision).text
      let gap = drawn.isEmpty ? "" : " "
      drawn.append(Span("\(gap)v\(revision) ", ink))
      drawn += (staying + own.filter(\.isTerminating)).map(tiles.sign)
      counted.append(Span("\(gap)v\(revision):\(staying.count)", ink))
    }
    return [drawn, counted].first { $0.width <= columns }
  }

  /// Nil if they do not fit.
  private func signs(
    of workload: ClusterPicture.Workload, _ tiles: PodTiles, columns: Int,
    _ canvas: borrowing Canvas
  )
    -> [Span]?
  {
    if workload.isMixed, workload.reference.kind != .statefulSet {
      return versions(of: workload, tiles, columns: columns)
    }
    guard max(workload.desired, workload.tiles.count) <= columns else { return nil }
    var signs: [Span] = []
    if workload.reference.kind == .statefulSet {
      // Each ordinal has one slot, which a pod keeps until it is gone.
      let owners = workload.tiles.map { Int($0.key.name.split(separator: "-").last ?? "") ?? 0 }
      let set: StatefulSet? = canvas.context.cluster.object(.statefulSet, workload.reference.key)?
        .view()
      let first = set?.ordinals.lowerBound ?? 0
      let ordinals = Set(owners).union(first..<first + workload.desired).sorted()
      let isNumbered = ordinals.reduce(-1) { $0 + String($1).count + 2 } <= columns
      for ordinal in ordinals {
        let sign =
          owners.firstIndex(of: ordinal).map { tiles.sign(workload.tiles[$0]) }
          ?? canvas.mark(.missing)
        signs.append(Span(sign.text + (isNumbered ? String(ordinal) : ""), sign.style))
      }
    } else {
      // A pod that is going away no longer fills a slot, so it comes after the empty ones.
      let current = workload.tiles.filter { !$0.isTerminating }
      for tile in current { signs.append(tiles.sign(tile)) }
      for _ in 0..<(workload.hasFailed ? 0 : max(workload.desired - current.count, 0)) {
        signs.append(canvas.mark(.missing))
      }
      for tile in workload.tiles where tile.isTerminating { signs.append(tiles.sign(tile)) }
    }
    guard signs.width <= columns else { return nil }
    let gap = signs.width + signs.count - 1 <= columns ? " " : ""
    return signs.map { Span($0.text + gap, $0.style) }
  }
}

extension ClusterPicture.Workload {
  fileprivate var isShortOfPods: Bool { reference.kind != .job && ready - dead < desired }
}
