import KubeAPI
import TerminalCore
import Widgets

/// What the token says that one of the scene's commands has printed.
struct TokenCard {
  let answers: [String]
  let picture: PictureContext

  /// The least, with a blank row above.
  static let rows: Int = 5
  private static let signatureColumns: Int = 21

  var box: Box { Box.column([.blank(rows: 1), content.height(.rest)]).height(.rest) }

  private var content: Box {
    let theme = picture.theme
    let newestClaims = answers.compactMap(Self.claims).last
    guard let subject = newestClaims?["sub"]?.stringValue else {
      return picture.tile([["no token yet"]], theme[.boxOff])
    }
    let isLastAnswer = answers.last.flatMap(Self.claims) != nil
    let isNew = isLastAnswer && picture.context.closeUp().isAnswered
    let says = [["token"], ["I am " + subject, subject]]
    let body = picture.tile(says, theme[isNew ? .boxActor : .boxPlain])
    let signature = picture.tile([["signed"], ["by the API server"]], theme[.boxLeader])
    return .row([body, signature.width(.exactly(Self.signatureColumns))])
  }

  private static func claims(inToken text: String) -> JSONValue? {
    // A header, the claims and a signature.
    let parts = text.split(whereSeparator: { $0 == "." || $0.isNewline })
    guard parts.count == 3, let bytes = Base64.decodeURL(String(parts[1])) else { return nil }
    return try? JSONParser.parse(bytes)
  }
}
