import KubeAPI
import TerminalCore
import Widgets

/// What the token says that one of the scene's commands has printed.
struct TokenCard {
  let answers: [String]
  let picture: PictureContext

  /// The least, with a blank row above.
  static let rows: Int = 5

  var box: Box {
    let theme = picture.theme
    let content: Box
    if let claims = answers.compactMap(Self.claims).last, let subject = claims["sub"]?.stringValue {
      let isNew = answers.last.flatMap(Self.claims) != nil && picture.context.closeUp().isAnswered
      let says = [["token"], ["I am " + subject, subject]]
      let signature = picture.tile([["signed"], ["by the API server"]], theme[.boxLeader])
      content = .row([
        picture.tile(says, theme[isNew ? .boxActor : .boxPlain]), signature.width(.exactly(21)),
      ])
    } else {
      content = picture.tile([["no token yet"]], theme[.boxOff])
    }
    return Box.column([.blank(rows: 1), content.height(.rest)]).height(.rest)
  }

  private static func claims(inToken text: String) -> JSONValue? {
    let parts = text.split(whereSeparator: { $0 == "." || $0.isNewline })
    guard parts.count == 3, let bytes = Base64.decodeURL(String(parts[1])) else { return nil }
    return try? JSONParser.parse(bytes)
  }
}
