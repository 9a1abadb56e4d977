import Branching
import Engine
import KubeAPI

/// The hops of the user's read: the call, the checks, etcd and the answer.
struct ReadHops {
  private typealias Hop = SlowMotion.Hop
  private typealias Message = SlowMotion.Message

  let replay: RequestReplay

  private var request: APIRequest { replay.request }
  private var labels: [String] {
    guard request.verb == .get else { return [request.kind.plural] }
    return ["\(request.kind.kind) \(request.name)", request.kind.kind]
  }

  var motion: SlowMotion? {
    SlowMotion("Read: get \(request.kind.singular)", [call] + replay.moments.compactMap(hop))
  }

  private var call: Hop {
    let line = "GET \(request.path)"
    let fate: Message.Fate = replay.server == nil ? .isLost : .arrives
    return Hop(
      .client, "sends \(line)", ["\(request.clientName) makes a REST call: \(line)."],
      by: replay.client, in: replay.moments[0].world
    ).sending([Message(from: replay.client, to: replay.server, label: ["GET"], fate: fate)])
  }

  private func hop(at moment: RequestReplay.Moment) -> Hop? {
    switch moment.event {
    case .received:
      CheckHops(replay, from: WriteSender(replay, from: nil), isFromPod: false, at: moment).hop
    case .read(let revision): storage(at: moment, found: revision)
    case .answered(let answer): self.answer(answer, in: moment.world)
    default: nil
    }
  }

  private func storage(at moment: RequestReplay.Moment, found revision: Int64?) -> Hop {
    let outcome =
      revision.map { "returns the \(request.kind.kind), as written at revision \($0)" }
      ?? "has no such key"
    let sentence =
      "The API server asks etcd on \(moment.world.hostName(of: moment.process)), which \(outcome)."
    let label = revision == nil ? ["no such key", "none"] : labels
    return Hop(.read, outcome, [sentence], by: moment.process, in: moment.world)
      .sending([Message(from: moment.process, to: replay.server, label: label)])
  }

  private func answer(_ answer: APIResponse, in world: World) -> Hop {
    let error = answer.refusal.map { "the error \($0.code)" }
    let words = "gets " + (error ?? "the \(request.kind.kind)")
    let label = answer.refusal.map { ["\($0.code) \($0.reason.rawValue)", "error"] } ?? ["200 OK"]
    return Hop(.response, words, ["\(request.clientName) \(words)."], by: replay.client, in: world)
      .sending([Message(from: replay.server, to: replay.client, label: label)])
      .failing(error != nil)
  }
}
