import KubeAPI

/// The figures of a room, without which places were found to have enough of it, or which was chosen.
struct RoomFigures {
  struct Place {
    let name: String
    let free: Double
    /// Whether its row names something other than this resource, such as a taint.
    var isBarred: Bool = false
    var score: Int64?
  }

  let needed: Double?
  let places: [Place]

  init(_ room: Basis.Room) {
    needed = room.needed?.thousandths
    places = room.places.map { row in
      let taken = row.used.thousandths + (row.held?.amount.thousandths ?? 0)
      var place = Place(name: row.name, free: row.capacity.thousandths - taken)
      switch row.verdict {
      case .chosen(let score)?, .fits(let score, _)?: place.score = score
      case .refused(let misfit)?: place.isBarred = misfit != .tooLittle(resource: room.resource)
      case nil: break
      }
      return place
    }
  }
}

extension Basis.Value {
  var thousandths: Double {
    switch self {
    case .count(let number), .percent(let number): Double(number) * 1000
    case .quantity(let quantity): Double(quantity.milliValue)
    default: 0
    }
  }
}
